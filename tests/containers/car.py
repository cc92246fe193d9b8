"""Clears a test car through a running suite, as an integrator would: over JSON, with tokens of the suite's own issuer.

    car.py SERVER TENANT COMMAND...

TENANT takes one such car. COMMAND runs `tongguan` where the suite runs. Prints the id of the certificate.

The papers are those of a sample dossier. In a sandbox, such as `sandbox-one`, the VIN is the sandbox's own for a car that may leave: on no day
do rules or dates refuse it. Every role must answer all the same. In other tenants the VIN is the dossier's, and the rules of today decide.
"""

import datetime
import hashlib
import json
import os
import pathlib
import struct
import subprocess
import sys
import time
import urllib.error
import urllib.request
import zlib

DOSSIER = pathlib.Path(__file__).parents[2] / "services/suite/dossiers/01-kz-petrol-sedan.json"
VIN = "000SANDBXR0000016"  # CASE_READY among the magic VINs
PATIENCE = 60  # seconds that a case has for each part of its way
# Dates before it are the car's past and stay as they are.
RECENT = datetime.date(2025, 12, 1)


def moved(value, days):
    """The dossier with all recent dates moved: it was written for one day."""
    if isinstance(value, list):
        return [moved(item, days) for item in value]
    if not isinstance(value, dict):
        return value
    if value.keys() == {"year", "month", "day"}:
        date = datetime.date(value["year"], value["month"], value["day"])
        if date >= RECENT:
            date += days
        return {"year": date.year, "month": date.month, "day": date.day}
    return {key: moved(item, days) for key, item in value.items()}


def read_dossier(tenant):
    dossier = json.loads(DOSSIER.read_text(encoding="utf-8"))
    dossier = moved(dossier, datetime.date.today() - datetime.date.fromisoformat(dossier["today"]))

    # Without the day of departure, which may be in the next year: a licence ends with its year.
    trip = dossier["trip"]
    dossier["trip"] = {"commodity_code": trip["commodity_code"]}
    if tenant.startswith("sandbox-"):
        return json.loads(json.dumps(dossier).replace(dossier["vehicle"]["vin"], VIN))

    dossier["trip"]["arrival"] = trip["arrival"]
    add_yearly_readings(dossier["odometer_readings"])
    return dossier


def add_yearly_readings(readings):
    """The simulated repair records end in 2024, and two years without a reading would send the case to an officer."""
    last = readings[-1]
    for year in range(RECENT.year, last["date"]["year"]):
        odometer = last["odometer"] | {"value": last["odometer"]["value"] - 500 * (last["date"]["year"] - year)}
        readings.insert(-1, last | {"odometer": odometer, "date": {"year": year, "month": 6, "day": 15}})


def picture(colour):
    """A PNG of one pixel; `colour` is three bytes."""

    def chunk(kind, content):
        return struct.pack(">I", len(content)) + kind + content + struct.pack(">I", zlib.crc32(kind + content))

    header = struct.pack(">IIBBBBB", 1, 1, 8, 2, 0, 0, 0)
    return b"\x89PNG\r\n\x1a\n" + chunk(b"IHDR", header) + chunk(b"IDAT", zlib.compress(b"\0" + colour)) + chunk(b"IEND", b"")


class Suite:
    def __init__(self, server, tenant, command):
        self.server, self.tenant, self.command = server, tenant, command

    def token(self, role, organisation):
        arguments = ["token", "--tenant", self.tenant, "--role", role, "--organisation", organisation, "--person"]
        return subprocess.run([*self.command, *arguments], check=True, stdout=subprocess.PIPE, text=True).stdout.strip()

    def call(self, token, path, body=None):
        headers = {"authorization": f"Bearer {token}", "content-type": "application/json"}
        data = None if body is None else json.dumps(body).encode()
        request = urllib.request.Request(self.server + path, data, headers)
        try:
            with urllib.request.urlopen(request, timeout=30) as answer:
                return json.load(answer)
        except urllib.error.HTTPError as error:
            sys.exit(f"{path}: {error.code} {error.read().decode()}")

    def upload(self, token, media_type, content):
        """Evidence travels as a stream, which JSON lacks: here as gRPC-Web, a header and one piece."""

        def field(number, value):  # of a message, shorter than 128 bytes
            return bytes([number << 3 | 2, len(value)]) + value

        messages = [field(1, field(1, media_type.encode())), field(2, content)]
        body = b"".join(b"\0" + struct.pack(">I", len(message)) + message for message in messages)
        headers = {"authorization": f"Bearer {token}", "content-type": "application/grpc-web+proto"}
        path = "/tongguan.inspection.v1.InspectionIntake/UploadEvidence"
        request = urllib.request.Request(self.server + path, body, headers)
        with urllib.request.urlopen(request, timeout=30) as answer:
            status, answered = answer.headers.get("grpc-message"), answer.read()
        digest = hashlib.sha256(content).hexdigest()
        if digest.encode() not in answered:
            sys.exit(f"the evidence was not stored: {status or answered}")
        return digest

    def until(self, token, case, passing):
        """The case once it has left these states."""
        end = time.monotonic() + PATIENCE
        while True:
            found = self.call(token, f"/v1/cases/{case}")
            if found["state"].removeprefix("CASE_STATE_") not in passing:
                return found
            if time.monotonic() > end:
                sys.exit(f"{case} is still {found['state']}")
            time.sleep(0.2)


def file_case(suite, token, dossier, opening):
    """Opens a case, attaches the dossier's documents and submits the car. Returns the id of the case."""
    case = suite.call(token, "/v1/cases", opening | {"exporter": dossier["exporter"]})["caseId"]
    for document in dossier["documents"]:
        suite.call(token, f"/v1/cases/{case}/documents", {"document": document})

    (result,) = suite.call(token, "/v1/cars:batchSubmit", {"caseIds": [case]})["results"]
    if "problem" in result:
        sys.exit(f"not submitted: {result}")
    return case


def clear(suite, dossier):
    """The way of one car; the id of its certificate."""
    exporter = suite.token("exporter", dossier["exporter"]["code"])
    inspector = suite.token("inspection_body", dossier["inspection_body"]["organisation"])
    officer = suite.token("licence_officer", "")

    known = {"odometerReadings": dossier["odometer_readings"], "statusLetters": dossier["status_letters"], "transfer": dossier["transfer"]}
    suite.call(exporter, "/v1/vehicles:batchRegister", {"vehicles": [dossier["vehicle"]], "known": [known]})

    body = suite.call(officer, "/v1/inspectionBodies", {"body": dossier["inspection_body"]})
    evidence = suite.upload(inspector, "image/png", picture(os.urandom(3)))
    report = dossier["inspection"] | {"body": body["id"]}
    report["evidence"][0]["sha256"] = evidence
    suite.call(inspector, "/v1/inspections", {"report": report})

    case = {
        "vin": dossier["vehicle"]["vin"],
        "destination": dossier["destination"],
        "trip": dossier["trip"],
        "declaredFacts": dossier["facts"],
    }
    case = file_case(suite, exporter, dossier, case)
    decided = suite.until(exporter, case, {"SUBMITTED", "GATHERING"})
    answered = {step["kind"] for step in decided["steps"] if step["outcome"] == "OUTCOME_ANSWERED"}
    if decided["state"] != "CASE_STATE_READY" or not answered >= {"REGISTRY", "INSPECTION", "MAINTENANCE", "RULES"}:
        reasons = [reason["textEn"] for reason in decided.get("decision", {}).get("reasons", []) if reason["weight"] != "WEIGHT_TELLS"]
        sys.exit(f"{decided['state']}; answers of {answered}; {reasons}")

    batch = suite.call(exporter, "/v1/licenceBatches:form", {"caseIds": [case]})["batches"][0]["batchId"]
    suite.call(exporter, f"/v1/licenceBatches/{batch}:submit", {})
    today = datetime.datetime.now(datetime.timezone(datetime.timedelta(hours=8)))
    licence = {
        "licenceNumber": f"SIMULATED-{batch[-12:]}",
        "issuer": "SIMULATED licence authority",
        "issued": {"year": today.year, "month": today.month, "day": today.day},
        "quantity": 1,
        "simulated": True,
    }
    suite.call(officer, f"/v1/licenceBatches/{batch}:recordLicence", licence)
    certified = suite.until(exporter, case, {"READY", "LICENSED"})
    return certified.get("certificateId") or sys.exit(f"not certified: {certified['state']}")


def main(server, tenant, *command):
    print(clear(Suite(server, tenant, command), read_dossier(tenant)))


if __name__ == "__main__":
    main(*sys.argv[1:])
