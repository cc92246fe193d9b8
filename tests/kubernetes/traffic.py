"""Causes the events whose metrics a quiet suite lacks: a refused car, a caller abroad, a cached answer, refused requests.

    traffic.py SERVER COMMAND...

COMMAND runs `tongguan` where the gateway runs. The tenant `acme` must have the sample car.
"""

import http.client
import pathlib
import subprocess
import sys
import urllib.parse

sys.path.insert(0, str(pathlib.Path(__file__).parents[1] / "containers"))

from car import Suite, file_case, read_dossier  # noqa: E402

# More than any port accepts.
OVERSIZED_BYTES = 1 << 32


def refuse_a_car(server: str, command: tuple[str, ...]) -> None:
    """Kenya admits no left-hand drive."""
    suite = Suite(server, "sandbox-refusal", command)
    dossier = read_dossier("acme")
    exporter = suite.token("exporter", dossier["exporter"]["code"])

    suite.call(exporter, "/v1/vehicles:batchRegister", {"vehicles": [dossier["vehicle"]]})
    trip = {"commodity_code": dossier["trip"]["commodity_code"]}
    case = file_case(suite, exporter, dossier, {"vin": dossier["vehicle"]["vin"], "destination": "KE", "trip": trip})
    print(suite.until(exporter, case, {"SUBMITTED", "GATHERING"})["state"])


def read_from_abroad(server: str, command: tuple[str, ...]) -> None:
    arguments = ["token", "--tenant", "acme", "--role", "auditor", "--region", "KZ"]
    token = subprocess.run([*command, *arguments], check=True, stdout=subprocess.PIPE, text=True).stdout.strip()
    Suite(server, "acme", command).call(token, "/v1/vehicles")


def repeat_a_check(server: str, command: tuple[str, ...]) -> None:
    suite = Suite(server, "acme", command)
    dossier = read_dossier("acme")
    exporter = suite.token("exporter", dossier["exporter"]["code"])

    for _ in range(4):
        suite.call(exporter, f"/v1/readiness/{dossier['vehicle']['vin']}?markets=KZ&short=true")
    suite.call(exporter, "/v1/events")


def ask_for_an_unknown_car(server: str, command: tuple[str, ...]) -> None:
    token = Suite(server, "acme", command).token("auditor", "")
    connection = http.client.HTTPConnection(urllib.parse.urlsplit(server).netloc, timeout=30)
    connection.request("GET", "/v1/vehicles/LSVWY4180KN246094", headers={"authorization": f"Bearer {token}"})
    print(connection.getresponse().status)


def announce_an_oversized_request(server: str) -> None:
    connection = http.client.HTTPConnection(urllib.parse.urlsplit(server).netloc, timeout=30)
    connection.request("POST", "/v1/vehicles", headers={"content-length": str(OVERSIZED_BYTES)})
    print(connection.getresponse().status)


def main(server: str, *command: str) -> None:
    refuse_a_car(server, command)
    read_from_abroad(server, command)
    repeat_a_check(server, command)
    ask_for_an_unknown_car(server, command)
    announce_an_oversized_request(server)


if __name__ == "__main__":
    main(*sys.argv[1:])
