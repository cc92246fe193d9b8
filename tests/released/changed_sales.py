"""Records sales that changed after their invoices and buyer links were issued."""

import json
from pathlib import Path

from accounts import COMPANY_CODE, COMPANY_NAME, EXPORTER, start_session
from cases import inspect, load_dossier, officer_for, register
from release import ANONYMOUS, Json, Release, caller, select_fields

OFFICER = officer_for(EXPORTER)
# The stored fields of a car. The server computes tasks and charges for each request, so the recording omits them.
CAR_FIELDS = ["caseId", "vin", "reference", "contractId", "contractNumber", "buyerName", "price", "currency"]
CAR_FIELDS += ["caseState", "batchId", "licenceNumber", "certificateId", "certificateState", "saleCancelled"]
CAR_FIELDS += ["invoiceNumbers"]
# Without VIN and stage, because a later version may follow a link from a closed case to its successor.
BUYER_VIEW_FIELDS = ["language", "exporterName", "destination", "expireTime", "files"]
SIGNED_CONTRACT = (
    b"%PDF-1.7\n1 0 obj << >> stream\nBT (A signed contract) Tj ET\nendstream endobj\nstartxref\n9\n%%EOF\n"
)


class ChangedSales:
    """The sales of the company that has accounts. Each car's `reference` says what happens to it."""

    def __init__(self, release: Release, dossiers: Path) -> None:
        self.release = release
        self.dossiers = dossiers
        self.bodies: dict[str, str] = {}
        self.contract_ids: list[str] = []
        self.case_ids: list[str] = []
        self.batch_paths: list[str] = []
        self.links: list[Json] = []

    def license_until_midnight(self) -> str:
        """Licenses a car that must leave today, and will miss its ship."""
        today = {"year": 2026, "month": 3, "day": 1}
        car = load_dossier(self.dossiers, "07-ae-battery-electric")
        car["trip"]["departure"] = today

        case_id = self.add_car(self.create_contract(car, "Gulf Sample Cars LLC"), car, "renewed", "21000")
        self.issue_invoice([case_id])
        self.license_car(case_id, car, {"issued": today, "valid_until": today})
        return case_id

    def renew_sale(self, case_id: str) -> None:
        self.release.wait(EXPORTER, f"/v1/cases/{case_id}", "EXPIRED")

        contract_id = self.release.send(EXPORTER, "GET", f"/v1/cars/{case_id}")["answer"]["contractId"]
        terms = self.release.send(EXPORTER, "GET", f"/v1/contracts/{contract_id}")["answer"]
        terms["departure"] = {"year": 2026, "month": 3, "day": 21}
        self.release.post(EXPORTER, f"/v1/contracts/{contract_id}:update", {"contract": terms})

        self.case_ids += self.post_batch("/v1/cars:batchRenew", {"case_ids": [case_id]})

    def move_sales(self) -> None:
        """Moves a licensed car and a draft to another buyer, who gets a new invoice."""
        car = load_dossier(self.dossiers, "08-sa-petrol-suv")
        contract_id = self.create_contract(car, "Jeddah Sample Trading")
        licensed = self.add_car(contract_id, car, "moved with a licence", "11000")
        draft = self.add_car(
            contract_id, load_dossier(self.dossiers, "42-sa-model-year-2019"), "moved as a draft", "7000"
        )
        self.issue_invoice([licensed, draft])
        self.license_car(licensed, car)

        # As the console does: it cancels the sale of a licensed car before the move, and any other sale after it.
        move = {
            "contract_id": self.create_contract(car, "Dammam Sample Motors"),
            "cars": [{"case_id": licensed, "price": "11500"}, {"case_id": draft, "price": "7200"}],
        }
        self.post_batch("/v1/cars:batchCancelSales", {"case_ids": [licensed]})
        moved = self.post_batch("/v1/cars:batchMove", move)
        self.post_batch("/v1/cars:batchCancelSales", {"case_ids": [draft]})

        self.case_ids += moved
        self.issue_invoice(moved)

    def cancel_sale(self) -> None:
        """Cancels the sale of a licensed car. Its invoice is revised, because another car stays on it."""
        car = load_dossier(self.dossiers, "12-vn-suv-through-hai-phong")
        contract_id = self.create_contract(car, "Hai Phong Sample Auto")
        cancelled = self.add_car(contract_id, car, "cancelled", "13000")
        remaining = self.add_car(
            contract_id, load_dossier(self.dossiers, "41-ae-postponed-age-limit"), "still sold", "6000"
        )
        self.issue_invoice([cancelled, remaining])
        self.license_car(cancelled, car)
        self.amend_licence(contract_id, cancelled)

        self.post_batch("/v1/cars:batchCancelSales", {"case_ids": [cancelled]})

    def amend_licence(self, contract_id: str, case_id: str) -> None:
        """Corrects the buyer's name and the price of a car, and then the licence that it got last."""
        name, price = "Hai Phong Sample Auto Co.", "13100"
        terms = self.release.send(EXPORTER, "GET", f"/v1/contracts/{contract_id}")["answer"]
        terms["buyer"]["name"] = name
        self.release.post(EXPORTER, f"/v1/contracts/{contract_id}:update", {"contract": terms, "same_buyer": True})
        self.post_batch("/v1/cars:batchUpdate", {"cars": [{"case_id": case_id, "price": price}]})

        amendment = {"cars": [{"case_id": case_id, "buyer_name": name, "price": price}]}
        self.release.post(EXPORTER, f"{self.batch_paths[-1]}:amendReportedLicence", amendment)

    def correct_vin(self) -> None:
        """Corrects the VIN of a car that is held for its mileage, so that evidence stays under the old VIN."""
        car = load_dossier(self.dossiers, "10-ke-ambulance")
        case_id = self.add_car(self.create_contract(car, "Mombasa Sample Clinic"), car, "VIN corrected", "15000")
        self.issue_invoice([case_id])
        self.submit_car(case_id, car, "NEEDS_INFORMATION")

        right_car = load_dossier(self.dossiers, "37-ke-over-age")
        register(self.release, right_car, EXPORTER)
        corrected = self.release.post(EXPORTER, f"/v1/cars/{case_id}:correctVin", {"vin": right_car["vehicle"]["vin"]})
        self.case_ids.append(corrected["caseId"])

    def return_application(self) -> None:
        """Has an officer return an application. The car also gets a withdrawn link."""
        car = load_dossier(self.dossiers, "09-jo-battery-electric")
        case_id = self.add_car(self.create_contract(car, "Zarqa Sample Cars"), car, "returned", "17000")
        self.issue_invoice([case_id])
        self.release.post(EXPORTER, f"/v1/buyerLinks/{self.create_link(case_id)}:withdraw", {})

        batch = self.apply_for_licence(case_id, car)
        self.release.write(OFFICER, f"{batch}:return", {"reason": "The contract lacks the buyer's seal."})

    def sign_contract(self) -> None:
        """Issues a sales contract with the company's clauses, files two scans of it, and revises it for a new price."""
        release = self.release
        clauses = {"after_sales": {"zh": "卖方供应配件。", "en": "The Seller supplies parts."}}
        release.post(EXPORTER, "/v1/company:save", {"company": {"clauses": clauses}, "update_mask": "clauses"})

        car = load_dossier(self.dossiers, "43-jo-chinese-specification")
        contract_id = self.create_contract(car, "Aqaba Sample Motors")
        case_id = self.add_car(contract_id, car, "contract revised", "8000")
        inspect(release, car, EXPORTER, self.bodies)

        paper = release.post(EXPORTER, "/v1/papers:issue", {"kind": "sales-contract", "contract_id": contract_id})
        scan = {"sha256": release.upload(EXPORTER, SIGNED_CONTRACT), "sealed": True}
        release.post(EXPORTER, f"/v1/paperPrints/{paper['paperId']}:attachScan", scan)
        scan["sha256"] = release.upload(EXPORTER, SIGNED_CONTRACT + b"\n")
        release.post(EXPORTER, f"/v1/paperPrints/{paper['paperId']}:attachScan", scan)

        self.post_batch("/v1/cars:batchUpdate", {"cars": [{"case_id": case_id, "price": "7900"}]})
        release.post(EXPORTER, "/v1/papers:issue", {"paper_id": paper["paperId"]})

    def clear_declaration(self) -> None:
        """Takes a licence through a whole declaration, and takes a wrong arrival back."""
        release, customs = self.release, caller("customs_officer", tenant="customs")
        car = self.load_as_own_car("15-uz-181-days-no-letter")
        case_id = self.add_car(self.create_contract(car, "Tashkent Sample Autos"), car, "declared", "9000")
        self.license_car(case_id, car)
        licensed = release.send(EXPORTER, "GET", f"/v1/cars/{case_id}")["answer"]

        declaration = {
            "declaration_number": "516620260000000001",
            "licence_number": licensed["licenceNumber"],
            "exporter_code": COMPANY_CODE,
            "destination": car["destination"],
            "commodity_code": car["trip"]["commodity_code"],
            "quantity": 1,
            "cars": [{"vin": licensed["vin"]}],
            "accept_test": True,
        }
        for step in ("reserve", "clear"):
            release.post(customs, f"/v1/exportDeclarations:{step}", {"declaration": declaration})
        departure = {"date": {"year": 2026, "month": 3, "day": 2}, "port": "Nansha"}
        release.post(customs, "/v1/exportDeclarations:recordExit", {"declaration": declaration, **departure})

        certificate = f"/v1/certificates/{licensed['certificateId']}"
        qr_text = release.send(customs, "GET", certificate)["answer"]["qrText"]
        release.post(customs, "/v1/certificates:recordArrival", {"qr_text": qr_text, "accept_test": True})
        release.post(customs, f"{certificate}:takeBackArrival", {"reason": "The ship has not arrived yet."})

    def suspend_certificate(self) -> None:
        """Reports a certified car stolen, so that its case stores the grounds of a suspension."""
        car = self.load_as_own_car("17-kz-180-days-with-letter")
        case_id = self.add_car(self.create_contract(car, "Almaty Sample Cars"), car, "suspended", "14000")
        self.license_car(case_id, car)

        self.release.post(OFFICER, f"/v1/vehicles/{car['vehicle']['vin']}:recordStatus", {"letters": ["C"]})
        # Reading the car stores its suspension.
        self.release.send(EXPORTER, "GET", f"/v1/cars/{case_id}")
        assert self.release.send(EXPORTER, "GET", f"/v1/cases/{case_id}")["answer"]["suspendedBecause"]

    def record_reads(self) -> None:
        release = self.release
        release.read_fields(EXPORTER, "/v1/company", ["clauses", "etag"])
        for contract_id in self.contract_ids:
            release.read(EXPORTER, f"/v1/contracts/{contract_id}")
        for path in [*self.batch_paths, "/v1/issuedPapers"]:
            release.read(EXPORTER, path)

        for case_id in self.case_ids:
            car = release.read_fields(EXPORTER, f"/v1/cars/{case_id}", CAR_FIELDS)
            for path in (f"/v1/cases/{case_id}", f"/v1/cases/{case_id}/events", f"/v1/cars/{case_id}/buyerLinks"):
                release.read(EXPORTER, path)
            if certificate_id := car.get("certificateId"):
                release.read(EXPORTER, f"/v1/certificates/{certificate_id}")

        for link in self.links:
            self.record_buyer_view(link["secret"])

    def record_buyer_view(self, secret: str) -> None:
        """Records what a link shows and which invoice it gives, or that it has ended."""
        release = self.release
        view = release.send(EXPORTER, "POST", "/v1/buyerLinks:read", {"secret": secret}, ANONYMOUS)
        if view["status"] != 200:
            release.record_refusal(view, "BUYER_LINK_INVALID")
            return

        (invoice,) = release.record("access", select_fields(view, BUYER_VIEW_FIELDS))["files"]
        if invoice.get("available"):
            request = {"secret": secret, "kind": "invoice"}
            download = release.send(EXPORTER, "POST", "/v1/buyerLinks:download", request, ANONYMOUS)
            release.record("access", select_fields(download, ["paperNumber", "printNumber", "revision"]))

    def load_as_own_car(self, name: str) -> Json:
        """Loads the sample of another exporter, with this company in its place."""
        car = load_dossier(self.dossiers, name)
        text = json.dumps(car, ensure_ascii=False)
        own: Json = json.loads(
            text.replace(car["exporter"]["code"], COMPANY_CODE).replace(car["exporter"]["name"], COMPANY_NAME)
        )
        return own

    def post_batch(self, path: str, request: Json) -> list[str]:
        """Makes a call that must succeed for each car, and returns the ids of their cases."""
        results = self.release.post(EXPORTER, path, request)["results"]
        assert not any(result.get("problem") for result in results), results
        return [result["caseId"] for result in results]

    def create_contract(self, car: Json, buyer: str) -> str:
        terms = {
            "number": f"NS-2026-{len(self.contract_ids) + 1:04}",
            "date": car["trip"]["contract_date"],
            "buyer": {"name": buyer, "address": "1 Sample Street", "kind": "company", "purpose": "commercial"},
            "destination": car["destination"],
            "currency": "USD",
            "incoterm": "FOB",
            "payment": "remittance",
            "transport_mode": "sea",
            "customs_office": "南沙海关",
            "departure": car["trip"]["departure"],
            "arrival": car["trip"]["arrival"],
            "after_sales_terms": True,
        }
        contract_id: str = self.release.write(EXPORTER, "/v1/contracts", {"contract": terms})["contractId"]
        self.contract_ids.append(contract_id)
        return contract_id

    def add_car(self, contract_id: str, car: Json, reference: str, price: str) -> str:
        register(self.release, car, EXPORTER)
        new_car = {
            "vin": car["vehicle"]["vin"],
            "reference": reference,
            "price": price,
            "commodity_code": car["trip"]["commodity_code"],
            "facts": {name: value for name, value in car["facts"].items() if name.startswith(("vehicle.", "trip."))},
        }
        (case_id,) = self.post_batch(f"/v1/contracts/{contract_id}/cars:batchAdd", {"cars": [new_car]})
        self.case_ids.append(case_id)
        return case_id

    def issue_invoice(self, case_ids: list[str]) -> None:
        """Issues one invoice, and gives the buyer a link to each of its cars."""
        self.release.post(EXPORTER, "/v1/papers:issue", {"kind": "invoice", "case_ids": case_ids})
        for case_id in case_ids:
            self.create_link(case_id)

    def create_link(self, case_id: str) -> str:
        session = start_session(self.release, "clerk")
        link = self.release.post(EXPORTER, f"/v1/cars/{case_id}/buyerLinks", {"downloads": ["invoice"]}, session)
        self.links.append(link)
        return str(link["linkId"])

    def submit_car(self, case_id: str, car: Json, state: str) -> None:
        inspect(self.release, car, EXPORTER, self.bodies)
        for document in car["documents"]:
            self.release.write(EXPORTER, f"/v1/cases/{case_id}/documents", {"document": document})

        self.post_batch("/v1/cars:batchSubmit", {"case_ids": [case_id]})
        self.release.wait(EXPORTER, f"/v1/cases/{case_id}", state)

    def apply_for_licence(self, case_id: str, car: Json) -> str:
        self.submit_car(case_id, car, "READY")

        (batch,) = self.release.post(EXPORTER, "/v1/licenceBatches:form", {"case_ids": [case_id]})["batches"]
        path = f"/v1/licenceBatches/{batch['batchId']}"
        self.release.write(EXPORTER, f"{path}:submit", {})
        self.batch_paths.append(path)
        return path

    def license_car(self, case_id: str, car: Json, dates: Json | None = None) -> None:
        batch = self.apply_for_licence(case_id, car)

        licence = {
            "licence_number": f"26-19-{len(self.batch_paths):06}",
            "issuer": "SIMULATED",
            "issued": {"year": 2026, "month": 3, "day": 2},
            "quantity": 1,
        }
        self.release.write(EXPORTER, f"{batch}:reportLicence", licence | (dates or {}))
        self.release.wait(EXPORTER, f"/v1/cases/{case_id}", "CERTIFIED")
