"""Runs the program that TONGGUAN_BIN names, and other servers, on free loopback ports."""

import json
import os
import re
import socket
import subprocess
import time
import urllib.error
import urllib.request
from collections.abc import Callable, Iterator, Sequence
from contextlib import contextmanager
from dataclasses import dataclass, field
from pathlib import Path
from typing import Any, TypeVar

REPOSITORY = Path(__file__).resolve().parents[2]
ROLES = ("registry", "inspection", "maintenance", "destinations", "clearance", "gateway")
EXPORTER = "91310000MA1FL0AB1X"
# Only ends a test that would hang.
TIMEOUT_SECONDS = 300

T = TypeVar("T")


def free_port() -> int:
    """A port for a server that starts later.

    A closed connection keeps the port in TIME_WAIT for a minute. Meanwhile the system offers it to nobody else,
    but a server that names it can listen on it, because servers set SO_REUSEADDR.
    """
    with socket.create_server(("127.0.0.1", 0)) as listener, socket.create_connection(listener.getsockname()):
        listener.accept()[0].close()
        return int(listener.getsockname()[1])


def wait_for(what: str, attempt: Callable[[], T | None]) -> T:
    """Repeats `attempt` until it returns something true."""
    deadline = time.monotonic() + TIMEOUT_SECONDS
    while not (result := attempt()):
        assert time.monotonic() < deadline, f"gave up waiting for {what}"
        time.sleep(0.1)
    return result


def is_listening(port: int) -> bool:
    with socket.socket() as client:
        return client.connect_ex(("127.0.0.1", port)) == 0


@contextmanager
def running(command: Sequence[str | Path], port: int, log: Path, **options: Any) -> Iterator[None]:
    """Runs a server until the block ends. The block begins when the server listens at `port`."""
    with log.open("w") as output:
        process = subprocess.Popen(command, stdout=output, stderr=output, stdin=subprocess.DEVNULL, **options)
    try:
        wait_for(f"{command[0]} at port {port}", lambda: is_listening(port) or process.poll() is not None)
        assert process.poll() is None, log.read_text()
        yield
    finally:
        process.terminate()
        try:
            process.wait(20)
        except subprocess.TimeoutExpired:
            process.kill()
            process.wait()


@dataclass
class Response:
    status: int
    headers: dict[str, str]
    body: bytes

    def json(self) -> Any:
        return json.loads(self.body)


def send(url: str, method: str = "GET", body: bytes | None = None, headers: dict[str, str] | None = None) -> Response:
    request = urllib.request.Request(url, body, headers or {}, method=method)
    without_proxy = urllib.request.build_opener(urllib.request.ProxyHandler({}))
    try:
        response = without_proxy.open(request, timeout=TIMEOUT_SECONDS)
    except urllib.error.HTTPError as refusal:
        response = refusal

    with response:
        names = {name.lower(): value for name, value in response.headers.items()}
        return Response(response.status, names, response.read())


@dataclass
class Installation:
    """A folder with a configuration, as an operator has it."""

    folder: Path
    port: int = field(default_factory=free_port)
    variables: dict[str, str] = field(default_factory=dict)

    @property
    def url(self) -> str:
        return f"http://127.0.0.1:{self.port}"

    def configure(self, toml: str) -> None:
        (self.folder / "tongguan.toml").write_text(toml)

    def use_databases(self, url_of: Callable[[str], str]) -> None:
        for role in ROLES:
            self.variables[f"TONGGUAN_{role.upper()}__DATABASE__URL"] = url_of(role)

    def environment(self) -> dict[str, str]:
        inherited = {name: value for name, value in os.environ.items() if not re.match("PG|TONGGUAN_", name)}
        ports = {"TONGGUAN_SERVER__LISTEN": f"127.0.0.1:{self.port}", "TONGGUAN_ADMIN__LISTEN": "127.0.0.1:0"}
        return inherited | ports | self.variables

    def run(self, *arguments: str, check: bool = True) -> subprocess.CompletedProcess[str]:
        result = subprocess.run(
            [os.environ["TONGGUAN_BIN"], *arguments],
            cwd=self.folder,
            env=self.environment(),
            capture_output=True,
            text=True,
            timeout=TIMEOUT_SECONDS,
        )
        assert not check or result.returncode == 0, result.stdout + result.stderr
        return result

    @contextmanager
    def serving(self, *roles: str) -> Iterator[None]:
        command = [os.environ["TONGGUAN_BIN"], "serve", *roles]
        with running(command, self.port, self.folder / "serve.log", cwd=self.folder, env=self.environment()):
            wait_for("the first answer", lambda: send(f"{self.url}/readyz").status != 503)
            yield

    def token(self, *roles: str, tenant: str = "acme") -> str:
        options = [option for role in roles for option in ("--role", role)]
        return self.run("token", "--tenant", tenant, "--organisation", EXPORTER, "--person", *options).stdout.strip()

    def call(self, token: str, method: str, path: str, message: Any = None) -> Response:
        body = None if message is None else json.dumps(message).encode()
        headers = {"authorization": f"Bearer {token}", "content-type": "application/json"}
        return send(self.url + path, method, body, headers)

    def diagnose(self, part: str, *roles: str) -> tuple[str, str]:
        """Returns the severity and the message of what `doctor` finds about this part."""
        output = self.run("doctor", "--json", *roles, check=False).stdout
        findings = [finding for finding in json.loads(output) if finding["what"] == part]
        assert len(findings) == 1, output
        return findings[0]["weight"], findings[0]["found"]
