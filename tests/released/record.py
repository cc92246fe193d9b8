"""Records the databases and REST calls of a released program, for `tests/journeys/released.rs`.

    python3 tests/released/record.py PROGRAM DOSSIERS ARCHIVE [POSTGRES_URL]

DOSSIERS is the folder with the sample dossiers of that release. POSTGRES_URL names an empty database.
Needs a C compiler, and with PostgreSQL `psql` and `pg_dump`. All keys are constants and protect nothing.
"""

import hashlib
import json
import os
import re
import subprocess
import sys
import tarfile
import tempfile
import threading
import time
import urllib.error
import urllib.request
from datetime import UTC, datetime
from http.server import BaseHTTPRequestHandler, HTTPServer
from pathlib import Path
from typing import Any

Json = dict[str, Any]

SERVICES = ["registry", "maintenance", "destinations", "inspection", "clearance", "gateway"]
ROLES = ["exporter", "marketplace_agent", "inspection_body", "licence_officer", "customs_officer"]
ROLES += ["rule_editor", "auditor", "operator", "integrator"]
# Each sample, and the state in which its case is left.
CARS = {
    "01-kz-petrol-sedan": "CERTIFIED",
    "06-kz-semi-trailer": "READY",
    "03-kg-plug-in-hybrid": "DRAFT",
    "26-uz-mortgaged": "REFUSED",
    "22-uz-contract-without-after-sales": "NEEDS_INFORMATION",
}
# PKCS#8 headers, each followed by 32 bytes.
P256 = bytes.fromhex("3041020100301306072a8648ce3d020106082a8648ce3d030107042730250201010420")
ED25519 = bytes.fromhex("302e020100300506032b657004220420")
KEYS = {
    "clearance-keys/issuer-es256.pk8": P256 + b"\1" * 32,
    "clearance-keys/root-es256.pk8": P256 + b"\2" * 32,
    "clearance-keys/log-ed25519.pk8": ED25519 + b"\3" * 32,
    "gateway-webhooks.key": b"04" * 32,
    "maintenance-raw.key": b"05" * 32,
    "registry-vault.key": b"06" * 32,
    "clearance-keys/documents.key": b"07" * 32,
}
SAMPLES_DAY = datetime(2026, 3, 2, 4, tzinfo=UTC)
# Sets the program's clock back to the day of the samples. libfaketime crashes with the program's allocator.
CLOCK = """
#include <sys/syscall.h>
#include <time.h>
#include <unistd.h>
int clock_gettime(clockid_t clock, struct timespec *now) {
    int result = syscall(SYS_clock_gettime, clock, now);
    if (clock == CLOCK_REALTIME) now->tv_sec -= BEHIND;
    return result;
}
"""
SOLD_CAR = "02-*.json"
SCAN = b"%PDF-1.7\n1 0 obj << >> stream\nBT (A scan) Tj ET\nendstream endobj\nstartxref\n9\n%%EOF\n"
INVOICE_VALUES = {
    "exporter.address": "霍尔果斯市亚欧路28号",
    "exporter.name_en": "Silk Road Motors Co., Ltd.",
    "exporter.address_en": "28 Yaou Road, Khorgos",
    "buyer.name": "Sample Motors",
    "buyer.address": "2 Sample Street, Almaty",
    "contract.incoterm": "FCA",
    "contract.currency": "USD",
}
NO_SUCH_ID = "01a29436-3818-703f-958a-b54a1ccf8cba"


class Release:
    """The running program, and the calls that it has answered."""

    def __init__(self, program: str, folder: Path, settings: dict[str, str]) -> None:
        self.program = program
        behind = int(time.time() - SAMPLES_DAY.timestamp())
        library = folder / "clock.so"
        compiler = ["cc", "-shared", "-fPIC", f"-DBEHIND={behind}", "-o", str(library), "-xc", "-"]
        subprocess.run(compiler, input=CLOCK, text=True, check=True)
        self.folder = folder
        self.environment = {
            **os.environ,
            **settings,
            "LD_PRELOAD": str(library),
            "TONGGUAN_SERVER__LISTEN": "127.0.0.1:0",
            "TONGGUAN_ADMIN__LISTEN": "127.0.0.1:0",
            "TONGGUAN_TELEMETRY__LOG": "warn",
            "TONGGUAN_GATEWAY__SERVICE__WEBHOOK_PRIVATE_ADDRESSES": "true",
        }
        self.calls: dict[str, list[Json]] = {"writes": [], "reads": [], "routes": []}
        self.tokens: dict[str, str] = {}
        self.process = subprocess.Popen(
            [self.program, "serve"], cwd=folder, env=self.environment, stdout=subprocess.PIPE, text=True
        )
        assert self.process.stdout is not None
        self.address = next(line.split()[1] for line in self.process.stdout if "gRPC" in line)

    def stop(self) -> None:
        self.process.terminate()
        self.process.wait()

    def token(self, caller: Json) -> str:
        words = [f"--role={role}" for role in caller["roles"]]
        words += [f"--{name}={caller[name]}" for name in ("tenant", "organisation") if caller[name]]
        key = " ".join(words)
        if key not in self.tokens:
            command = [self.program, "token", "--person", *words]
            self.tokens[key] = subprocess.check_output(
                command, cwd=self.folder, env=self.environment, text=True
            ).strip()
        return self.tokens[key]

    def send(self, caller: Json, method: str, path: str, body: Json | None = None) -> Json:
        headers = {"authorization": f"Bearer {self.token(caller)}", "content-type": "application/json"}
        data = None if body is None else json.dumps(body).encode()
        request = urllib.request.Request(f"http://{self.address}{path}", data, headers, method=method)
        call: Json = {"caller": caller, "method": method, "path": path, "body": body}
        try:
            with urllib.request.urlopen(request, timeout=30) as response:
                if response.headers["content-type"] == "application/pdf":
                    return {**call, "status": response.status, "answer": hashlib.sha256(response.read()).hexdigest()}
                endless = path.endswith((":watch", ":stream"))
                unread = endless or path.endswith(".csv")
                return {**call, "status": response.status, "answer": None if unread else json.load(response)}
        except urllib.error.HTTPError as error:
            return {**call, "status": error.code, "answer": None if method == "HEAD" else json.load(error)}

    def upload(self, caller: Json, file: bytes) -> str:
        sha256 = hashlib.sha256(file).hexdigest()
        headers = {"authorization": f"Bearer {self.token(caller)}", "content-type": "application/pdf"}
        request = urllib.request.Request(
            f"http://{self.address}/v1/documentFiles/{sha256}", file, headers, method="PUT"
        )
        urllib.request.urlopen(request, timeout=30).close()
        return sha256

    def record(self, kind: str, call: Json) -> Any:
        assert call["status"] == 200, call
        self.calls[kind].append(call)
        return call["answer"]

    def write(self, caller: Json, path: str, body: Json) -> Any:
        key = {"request_id": f"request-{len(self.calls['writes'])}"}
        return self.record("writes", self.send(caller, "POST", path, {**key, **body}))

    def post(self, caller: Json, path: str, body: Json) -> Any:
        """A write without an idempotency key. It is not recorded, because its repetition may answer differently."""
        call = self.send(caller, "POST", path, body)
        assert call["status"] == 200, call
        return call["answer"]

    def read(self, caller: Json, path: str) -> Any:
        return self.record("reads", self.send(caller, "GET", path))

    def read_fields(self, caller: Json, path: str, names: list[str]) -> Any:
        """Records only these fields, because a later version may work out the others differently."""
        call = self.send(caller, "GET", path)
        return self.record("reads", {**call, "answer": {name: call["answer"][name] for name in names}})

    def wait(self, caller: Json, case: str, state: str) -> None:
        for _ in range(300):
            found = self.send(caller, "GET", case)["answer"]
            if found["state"] == f"CASE_STATE_{state}":
                return
            time.sleep(0.1)
        raise TimeoutError(found)


def caller(role: str, organisation: str = "") -> Json:
    return {"tenant": "acme", "roles": [role], "organisation": organisation}


OFFICER = caller("licence_officer")


def register(release: Release, car: Json, exporter: Json) -> str:
    vehicle = f"/v1/vehicles/{car['vehicle']['vin']}"
    release.write(exporter, "/v1/vehicles", {"vehicle": car["vehicle"]})
    for reading in car.get("odometer_readings", []):
        release.write(exporter, f"{vehicle}/odometerReadings", {"reading": reading})
    for encumbrance in car.get("encumbrances", []):
        release.write(exporter, f"{vehicle}/encumbrances", {"encumbrance": encumbrance})
    release.write(exporter, f"{vehicle}:recordStatus", {"letters": car["status_letters"]})
    if "transfer" in car:
        transfer = {"transfer": car["transfer"], "document": car["vehicle"]["certificate_number"]}
        release.write(OFFICER, f"{vehicle}:recordTransferPendingExport", transfer)
    return vehicle


def inspect(release: Release, car: Json, bodies: dict[str, str]) -> str:
    code = car["inspection_body"]["organisation"]
    if code not in bodies:
        bodies[code] = release.write(OFFICER, "/v1/inspectionBodies", {"body": car["inspection_body"]})["id"]
    report = {"report": {**car["inspection"], "body": bodies[code]}}
    return f"/v1/inspections/{release.write(caller('inspection_body', code), '/v1/inspections', report)['id']}"


def license_case(release: Release, car: Json, exporter: Json, case_id: str) -> str:
    new = {"commodity_code": car["trip"]["commodity_code"], "destination": car["destination"]}
    created = release.write(exporter, "/v1/licenceBatches", {**new, "declared_quantity": 1, "case_ids": [case_id]})
    batch = f"/v1/licenceBatches/{created['batchId']}"
    release.write(exporter, f"{batch}:submit", {})
    licence = {"licence_number": "SIMULATED-1", "issuer": "SIMULATED", "quantity": 1, "simulated": True}
    release.write(OFFICER, f"{batch}:recordLicence", {**licence, "issued": {"year": 2026, "month": 3, "day": 2}})
    return batch


def issue_invoices(release: Release, exporter: Json, case_id: str) -> None:
    """Stores a void invoice, and a live one with a revision."""
    car = {"case_ids": [case_id]}

    def issue(price: str, paper_id: str = "") -> str:
        values = [{"name": name, "value": value} for name, value in (INVOICE_VALUES | {"car.price": price}).items()]
        release.post(exporter, "/v1/papers:setValues", car | {"values": values})
        issued = release.post(exporter, "/v1/papers:issue", {**car, "kind": "invoice", "paper_id": paper_id})
        return str(issued["paperId"])

    release.post(exporter, f"/v1/issuedPapers/{issue('12400')}:void", {"reason": "wrong price"})
    issue("12600", paper_id=issue("12500"))


def read_issued_papers(release: Release, exporter: Json) -> None:
    for paper in release.read(exporter, "/v1/issuedPapers")["papers"]:
        for revision in paper["revisions"]:
            release.read_fields(exporter, f"/v1/paperPrints/{revision['printNumber']}:download", ["printNumber"])


def file_bill_of_lading(release: Release, exporter: Json, case_id: str) -> None:
    scan = {"sha256": release.upload(exporter, SCAN + b"\n"), "code": "bill-of-lading", "case_ids": [case_id]}
    release.post(exporter, "/v1/cars:batchAttachScans", {"scans": [scan]})

    (document,) = release.read_fields(exporter, f"/v1/cars/{case_id}", ["filedDocuments"])["filedDocuments"]
    release.read(exporter, f"/v1/cases/{case_id}/documents/{document['documentId']}/file")


def clear(release: Release, car: Json, state: str, bodies: dict[str, str]) -> None:
    exporter = caller("exporter", car["exporter"]["code"])
    paths = [register(release, car, exporter), inspect(release, car, bodies)]
    paths.append(f"{paths[0]}/events")
    opening = {name: car[name] for name in ("destination", "exporter", "trip")}
    opening |= {"vin": car["vehicle"]["vin"], "declared_facts": car["facts"]}
    case_id = release.write(exporter, "/v1/cases", opening)["caseId"]
    case = f"/v1/cases/{case_id}"
    for document in car["documents"]:
        release.write(exporter, f"{case}/documents", {"document": document})
    if state != "DRAFT":
        release.write(exporter, f"{case}:submit", {})
    if state == "CERTIFIED":
        release.wait(exporter, case, "READY")
        paths.append(license_case(release, car, exporter, case_id))
    release.wait(exporter, case, state)
    if certificate := release.read(exporter, case).get("certificateId"):
        paths.append(f"/v1/certificates/{certificate}")
        issue_invoices(release, exporter, case_id)
        file_bill_of_lading(release, exporter, case_id)
    for path in paths:
        release.read(exporter, path)


def sell(release: Release, car: Json) -> None:
    """Stores a company, a contract with one car, a scan and an issued invoice."""
    exporter = caller("exporter", car["exporter"]["code"])
    register(release, car, exporter)

    company = car["exporter"] | {
        "address": "霍尔果斯市亚欧路28号",
        "name_en": "Silk Road Motors Co., Ltd.",
        "address_en": "28 Yaou Road, Khorgos",
        "invoice_series": "HY-{year}-0041",
    }
    release.post(exporter, "/v1/company:save", {"company": company})
    terms = {
        "number": "HT-2026-0001",
        "date": {"year": 2026, "month": 2, "day": 5},
        "buyer": {"name": "Alatau Motors LLP", "address": "200 Raiymbek Avenue, Almaty", "kind": "company"},
        "destination": "KZ",
        "currency": "USD",
        "incoterm": "DAP",
        "payment": "remittance",
        "transport_mode": "road",
        "customs_office": "霍尔果斯海关",
        "departure": {"year": 2026, "month": 3, "day": 20},
        "arrival": {"year": 2026, "month": 3, "day": 26},
    }
    contract = f"/v1/contracts/{release.write(exporter, '/v1/contracts', {'contract': terms})['contractId']}"
    cars = {"cars": [{"vin": car["vehicle"]["vin"], "price": "9400.50"}]}
    case_id = release.post(exporter, f"{contract}/cars:batchAdd", cars)["results"][0]["caseId"]

    sha256 = release.upload(exporter, SCAN)
    scan = {"sha256": sha256, "code": "registration-certificate", "case_ids": [case_id]}
    release.post(exporter, "/v1/cars:batchAttachScans", {"scans": [scan]})

    # A later version may lay the invoice out differently, but must not issue it again.
    printed = release.send(exporter, "POST", "/v1/papers:print", {"kind": "invoice", "case_ids": [case_id]})
    issue = {name: printed["answer"][name] for name in ("paperNumber", "printNumber")}
    release.record("writes", {**printed, "answer": issue})

    case = f"/v1/cases/{case_id}"
    document_id = release.read(exporter, case)["documents"][0]["documentId"]
    for path in ("/v1/company", contract, f"{case}/documents/{document_id}/file"):
        release.read(exporter, path)
    read_issued_papers(release, exporter)


class Receiver(BaseHTTPRequestHandler):
    """Accepts a message of a webhook."""

    def do_POST(self) -> None:
        self.rfile.read(int(self.headers["content-length"]))
        self.send_response(204)
        self.end_headers()


def use_gateway(release: Release) -> None:
    """Stores a job, and a webhook that was told of its end."""
    integrator = caller("marketplace_agent")
    receiver = HTTPServer(("127.0.0.1", 0), Receiver)
    threading.Thread(target=receiver.serve_forever, daemon=True).start()
    webhook = {"url": f"http://127.0.0.1:{receiver.server_port}/", "kind_prefixes": ["readiness_job."]}
    webhook["signatures"] = ["SIGNATURE_V1", "SIGNATURE_V1A"]
    endpoint = release.write(caller("integrator"), "/v1/webhooks/endpoints", webhook)

    listing = {"key": "listing-1", "vin": "LSVTGD014N0000001"}
    job = release.write(integrator, "/v1/readinessJobs", {"markets": ["KZ", "KE"], "listings": [listing]})
    path = f"/v1/readinessJobs/{job['name'].rsplit('/', 1)[-1]}"
    while not release.send(integrator, "GET", path)["answer"]["operation"].get("done"):
        time.sleep(0.1)
    release.read(integrator, f"{path}/results")

    deliveries = f"/v1/webhooks/endpoints/{endpoint['id']}/deliveries"
    while "DELIVERED" not in str(release.send(caller("integrator"), "GET", deliveries)["answer"]):
        time.sleep(0.1)
    for path in ("/v1/webhooks/endpoints", deliveries):
        release.read(caller("integrator"), path)


def call_every_route(release: Release) -> None:
    """Calls each route of the release's OpenAPI document in an empty sandbox, with an unknown id and an empty body."""
    everybody = {"tenant": "sandbox-routes", "roles": ROLES, "organisation": "91654004MA8TGD002K"}
    values = {"vin": "LSVTGD014N0000001", "market": "KZ", "source": "xinjiang", "code": everybody["organisation"]}
    values["form"] = "csv"

    def value(name: re.Match[str]) -> str:
        return str(next((one for end, one in values.items() if name[1].lower().endswith(end)), NO_SUCH_ID))

    for template, methods in release.send(everybody, "GET", "/openapi.json")["answer"]["paths"].items():
        for method in map(str.upper, methods):
            body: Json | None = {} if method in ("POST", "PATCH") else None
            call = release.send(everybody, method, re.sub(r"\{(\w+)\}", value, template), body)
            release.calls["routes"].append({**call, "answer": call["answer"] if call["status"] != 200 else None})


def main(program: str, dossiers: str, archive: str, postgres: str = "") -> None:
    settings = {}
    for service in SERVICES if postgres else []:
        subprocess.run(["psql", "-q", postgres, "-c", f"create schema {service}"], check=True)
        settings[f"TONGGUAN_{service.upper()}__DATABASE__URL"] = f"{postgres}?options=-csearch_path%3D{service}"
        settings[f"TONGGUAN_{service.upper()}__DATABASE__AUTO_MIGRATE"] = "true"
    with tempfile.TemporaryDirectory() as temporary:
        data = Path(temporary, "data")
        (data / "clearance-keys").mkdir(parents=True)
        for name, key in KEYS.items():
            (data / name).write_bytes(key)
            (data / name).chmod(0o600)
        release = Release(program, data.parent, settings)
        try:
            bodies: dict[str, str] = {}
            for name, state in CARS.items():
                clear(release, json.loads(Path(dossiers, f"{name}.json").read_text()), state, bodies)
            sell(release, json.loads(next(Path(dossiers).glob(SOLD_CAR)).read_text()))
            use_gateway(release)
            call_every_route(release)
        finally:
            release.stop()
        (data / "calls.json").write_text(json.dumps(release.calls, ensure_ascii=False))
        if postgres:
            dump = subprocess.check_output(["pg_dump", "--inserts", "--no-owner", postgres], text=True)
            # These two commands are for `psql` alone.
            (data / "dump.sql").write_text(re.sub(r"(?m)^\\(un)?restrict .*$", "", dump))
        with tarfile.open(archive, "w:gz") as tar:
            for file in sorted(data.iterdir()):
                if file.name != "issuer.p8" and not file.name.endswith("-shm"):
                    tar.add(file, file.name)


if __name__ == "__main__":
    main(*sys.argv[1:])
