"""Records cases in several states, and a sale that goes as planned."""

import json
from pathlib import Path
from typing import Any

from release import Json, Release, caller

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


def officer_for(exporter: Json) -> Json:
    return caller("licence_officer", tenant=exporter["tenant"])


def load_dossier(dossiers: Path, name: str) -> Any:
    return json.loads((dossiers / f"{name}.json").read_text())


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
        release.write(officer_for(exporter), f"{vehicle}:recordTransferPendingExport", transfer)
    return vehicle


def inspect(release: Release, car: Json, exporter: Json, bodies: dict[str, str]) -> str:
    code = car["inspection_body"]["organisation"]
    if code not in bodies:
        bodies[code] = release.write(officer_for(exporter), "/v1/inspectionBodies", {"body": car["inspection_body"]})[
            "id"
        ]
    report = {"report": {**car["inspection"], "body": bodies[code]}}
    inspector = caller("inspection_body", code, exporter["tenant"])
    return f"/v1/inspections/{release.write(inspector, '/v1/inspections', report)['id']}"


def license_case(release: Release, exporter: Json, case_id: str) -> str:
    (formed,) = release.post(exporter, "/v1/licenceBatches:form", {"case_ids": [case_id]})["batches"]
    batch = f"/v1/licenceBatches/{formed['batchId']}"
    release.write(exporter, f"{batch}:submit", {})
    licence = {"licence_number": "SIMULATED-1", "issuer": "SIMULATED", "quantity": 1, "simulated": True}
    release.write(
        officer_for(exporter), f"{batch}:recordLicence", {**licence, "issued": {"year": 2026, "month": 3, "day": 2}}
    )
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


def open_case(release: Release, car: Json, exporter: Json) -> str:
    opening = {name: car[name] for name in ("destination", "exporter", "trip")}
    opening |= {"vin": car["vehicle"]["vin"], "declared_facts": car["facts"]}
    case_id: str = release.write(exporter, "/v1/cases", opening)["caseId"]
    for document in car["documents"]:
        release.write(exporter, f"/v1/cases/{case_id}/documents", {"document": document})
    return case_id


def submit_car(release: Release, exporter: Json, case_id: str) -> None:
    (result,) = release.post(exporter, "/v1/cars:batchSubmit", {"case_ids": [case_id]})["results"]
    assert not result.get("problem"), result


def settle_finding(release: Release, car: Json, bodies: dict[str, str]) -> None:
    """Stores a car that was declared as flooded, the settlement of that finding, and a reopened reading."""
    exporter = caller("exporter", car["exporter"]["code"])
    officer = caller("licence_officer", tenant="commerce")
    car["facts"]["vehicle.damage"] = ["flood"]
    register(release, car, exporter)
    inspect(release, car, exporter, bodies)
    case_id = open_case(release, car, exporter)
    case = f"/v1/cases/{case_id}"
    submit_car(release, exporter, case_id)
    release.wait(exporter, case, "REFUSED")
    # A finding can be settled once the case itself no longer states it.
    update = {"case_id": case_id, "facts": {"vehicle.damage": []}}
    (result,) = release.post(exporter, "/v1/cars:batchUpdate", {"cars": [update]})["results"]
    assert not result.get("problem"), result
    submit_car(release, exporter, case_id)
    release.wait(exporter, case, "NEEDS_INFORMATION")

    entries = release.send(officer, "GET", f"{case}/history")["answer"]["entries"]
    (entry_id,) = (entry["entryId"] for entry in entries if entry["kind"] == "FINDING")
    release.post(officer, f"{case}/history:settle", {"entry_id": entry_id, "reason": "It was another car's flood."})

    reading = {"entry_id": entries[0]["entryId"], "reason": "The reading was mistyped."}
    release.post(officer, f"{case}/history:settle", reading)
    release.post(officer, f"{case}/history:reopen", {**reading, "reason": "The reading was right after all."})
    release.read(officer, f"{case}/history")


def clear(release: Release, car: Json, state: str, bodies: dict[str, str]) -> None:
    exporter = caller("exporter", car["exporter"]["code"])
    paths = [register(release, car, exporter), inspect(release, car, exporter, bodies)]
    paths.append(f"{paths[0]}/events")
    case_id = open_case(release, car, exporter)
    case = f"/v1/cases/{case_id}"
    if state != "DRAFT":
        submit_car(release, exporter, case_id)
    if state == "CERTIFIED":
        release.wait(exporter, case, "READY")
        paths.append(license_case(release, exporter, case_id))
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

    # A later version may lay the invoice out differently, but must print the issued one.
    release.post(exporter, "/v1/papers:issue", {"kind": "invoice", "case_ids": [case_id]})
    printed = release.send(exporter, "POST", "/v1/papers:print", {"kind": "invoice", "case_ids": [case_id]})
    issue = {name: printed["answer"][name] for name in ("paperNumber", "printNumber")}
    release.record("writes", {**printed, "answer": issue})

    case = f"/v1/cases/{case_id}"
    document_id = release.read(exporter, case)["documents"][0]["documentId"]
    for path in ("/v1/company", contract, f"{case}/documents/{document_id}/file"):
        release.read(exporter, path)
    read_issued_papers(release, exporter)
