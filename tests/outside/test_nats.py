"""A NATS server that asks for a login."""

import json
from collections.abc import Iterator
from contextlib import contextmanager
from dataclasses import dataclass

import pytest
from installation import Installation, free_port, running, send, wait_for

VEHICLE_LIST = "vin,brand,model,category,vehicle_type,use_nature,colour,powertrain,first_registered\nLSVWY4180KN246094,VW,T1,M1,K33,A,A,ICE,2019-05\n"


@dataclass
class Nats:
    port: int
    monitor_port: int

    def stored_messages(self) -> int:
        return int(send(f"http://127.0.0.1:{self.monitor_port}/jsz").json()["messages"])


@contextmanager
def running_nats(installation: Installation, *options: str) -> Iterator[Nats]:
    server = Nats(free_port(), free_port())
    command = ["nats-server", "-a", "127.0.0.1", "-p", str(server.port), "-m", str(server.monitor_port), "-sd", "nats", *options]
    with running(command, server.port, installation.folder / "nats.log", cwd=installation.folder):
        yield server


def publish_to(installation: Installation, server: Nats, login: str) -> None:
    address = json.dumps(f"nats://{login}127.0.0.1:{server.port}")
    installation.configure(f'[gateway.service.nats]\nservers = [{address}]\ntenants = ["acme"]\n')


@pytest.mark.parametrize(
    ("options", "login"),
    [(("--user", "cars", "--pass", "p@ss/word"), "cars:p%40ss%2Fword@"), (("--auth", "made-up-token"), "made-up-token@")],
)
def test_events_reach_a_server_with_a_login(installation: Installation, options: tuple[str, ...], login: str) -> None:
    with running_nats(installation, "-js", *options) as server:
        publish_to(installation, server, login)
        (installation.folder / "cars.csv").write_text(VEHICLE_LIST)

        assert installation.diagnose("NATS")[0] == "good"

        with installation.serving():
            installation.run("import", "cars.csv", "--tenant", "acme", "--server", installation.url)
            wait_for("an event in the stream", server.stored_messages)

        assert installation.diagnose("NATS")[0] == "good"
        assert login not in installation.run("config").stdout


@pytest.mark.parametrize("login", ["", "cars:wrong-password@"])
def test_doctor_reports_a_refused_login(installation: Installation, login: str) -> None:
    with running_nats(installation, "-js", "--user", "cars", "--pass", "right-password") as server:
        publish_to(installation, server, login)

        severity, message = installation.diagnose("NATS")

    assert severity == "wrong"
    assert "authorization" in message.lower() and "wrong-password" not in message


def test_doctor_reports_a_server_without_jetstream(installation: Installation) -> None:
    with running_nats(installation) as server:
        publish_to(installation, server, "")

        assert installation.diagnose("NATS")[0] == "wrong"
