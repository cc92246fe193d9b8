"""Takes one sold car from its contract to its certificate and its exit. Car, papers and licence are invented.

docs/guides/integration.md explains this program.
It reads the variables TONGGUAN, TOKEN, OFFICER_TOKEN and INSPECTOR_TOKEN.
"""

import argparse
import hashlib
import os
import time
from collections.abc import Iterable
from pathlib import Path

import samples
import simulated_inspection

import tongguan
from tongguan.clearance.v1 import certificate_pb2 as certificates
from tongguan.clearance.v1 import trade_pb2 as trade
from tongguan.clearance.v1.case_pb2 import CASE_STATE_CERTIFIED, CASE_STATE_READY, CaseState
from tongguan.clearance.v1.document_pb2 import UploadDocumentFileRequest
from tongguan.common.v1.answer_pb2 import Answer
from tongguan.gateway.v1.readiness_pb2 import CheckReadinessRequest, Listing
from tongguan.registry.v1 import registry_pb2 as registry

TIMEOUT_SECONDS = 60
DOCUMENTS = [
    "sales-contract",
    "registration-certificate",
    "inspection-report",
    "inspection-body-declaration",
    "exporter-declaration",
    "eaeu-emission-test",  # Kazakhstan does not accept China's emission stage without it
]


def raise_on_problem(results: Iterable[trade.CarResult | registry.RowResult]) -> None:
    """A batch call succeeds even if it refuses a car."""
    for result in results:
        if result.HasField("problem"):
            raise RuntimeError(f"{result.vin} was refused: {result.problem}")


def wait_for_state(client: tongguan.Client, case_id: str, state: CaseState.ValueType) -> trade.Car:
    deadline = time.monotonic() + TIMEOUT_SECONDS
    while (car := client.trade.GetCar(trade.GetCarRequest(case_id=case_id))).case_state != state:
        if time.monotonic() > deadline:
            raise TimeoutError(f"{car.vin} is {CaseState.Name(car.case_state)}; its next step is:\n{car.next_step}")
        time.sleep(0.2)
    return car


def open_case(client: tongguan.Client, vehicle: registry.VehicleDetails) -> str:
    """Registers the vehicle, adds it to a new contract, and returns the id of its case."""
    request = registry.BatchRegisterVehiclesRequest(vehicles=[vehicle], known=[samples.known_facts()])
    raise_on_problem(client.registry.BatchRegisterVehicles(request).results)

    contract = client.trade.CreateContract(trade.CreateContractRequest(contract=samples.contract()))
    car = trade.NewCar(vin=vehicle.vin, price="12400", commodity_code="8703223010")
    results = client.trade.BatchAddCars(trade.BatchAddCarsRequest(contract_id=contract.contract_id, cars=[car])).results
    raise_on_problem(results)
    return results[0].case_id


def attach_documents(client: tongguan.Client, case_id: str) -> None:
    for code in DOCUMENTS:
        content = samples.scan(f"{code} of {case_id}")
        sha256 = hashlib.sha256(content).hexdigest()
        header = UploadDocumentFileRequest(sha256=sha256, size_bytes=len(content))
        client.clearance.UploadDocumentFile(iter([header, UploadDocumentFileRequest(chunk=content)]))

        scan = trade.Scan(sha256=sha256, code=code, case_ids=[case_id], sealed=True)
        raise_on_problem(client.trade.BatchAttachScans(trade.BatchAttachScansRequest(scans=[scan])).results)


def report_licence(client: tongguan.Client, case_id: str) -> None:
    formed = client.trade.FormLicenceBatches(trade.FormLicenceBatchesRequest(case_ids=[case_id]))
    raise_on_problem(formed.results)

    # A real exporter now applies in the authority's own system, and gets the number there.
    today = samples.day()
    client.trade.ReportLicence(
        trade.ReportLicenceRequest(
            batch_id=formed.batches[0].batch_id,
            licence_number=f"{today.year % 100}-65-{samples.digits(6)}",
            issuer="SIMULATED licence authority",
            issued=today,
        )
    )


def report_exit(client: tongguan.Client, case_id: str) -> None:
    today = samples.day()
    declaration_number = f"9402{today.year}0{samples.digits(9)}"
    request = trade.BatchReportExitsRequest(case_ids=[case_id], date=today, declaration_number=declaration_number)
    raise_on_problem(client.trade.BatchReportExits(request).results)


def verify_certificate(qr_text: str, vin: str, side: certificates.Side.ValueType) -> str:
    """Returns the verdict that anybody gets, without a token."""
    request = certificates.VerifyCertificateRequest(qr_text=qr_text, seen=certificates.SeenOnCar(vin=vin), side=side)
    with tongguan.connect(os.environ["TONGGUAN"]) as public:
        return certificates.Verdict.Name(public.clearance.VerifyCertificate(request).verdict)


def sell_car(client: tongguan.Client, vehicle: registry.VehicleDetails, pdf: Path) -> None:
    case_id = open_case(client, vehicle)
    print("sold       ", vehicle.vin, "(invented; inspection, papers and licence are SIMULATED)")

    body = simulated_inspection.admit_body()
    order = trade.BatchRequestInspectionsRequest(case_ids=[case_id], inspection_body=body.organisation)
    raise_on_problem(client.trade.BatchRequestInspections(order).results)
    simulated_inspection.submit_report(body, vehicle)

    attach_documents(client, case_id)
    raise_on_problem(client.trade.BatchSubmitCars(trade.BatchSubmitCarsRequest(case_ids=[case_id])).results)
    car = wait_for_state(client, case_id, CASE_STATE_READY)
    print("decided    ", CaseState.Name(car.case_state))

    report_licence(client, case_id)
    car = wait_for_state(client, case_id, CASE_STATE_CERTIFIED)
    request = certificates.GetCertificateRequest(certificate_id=car.certificate_id, with_pdf=True)
    certificate = client.clearance.GetCertificate(request)
    pdf.write_bytes(certificate.pdf)
    print("certified  ", pdf)
    print("in China   ", verify_certificate(certificate.qr_text, car.vin, certificates.SIDE_EXPORT))

    report_exit(client, case_id)
    print("on arrival ", verify_certificate(certificate.qr_text, car.vin, certificates.SIDE_IMPORT))


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("pdf", type=Path, help="the file to write the certificate to")
    arguments = parser.parse_args()

    vehicle = samples.vehicle()
    with tongguan.connect(os.environ["TONGGUAN"], os.environ["TOKEN"]) as client:
        client.trade.SaveCompany(trade.SaveCompanyRequest(company=samples.company()))
        sell_car(client, vehicle, arguments.pdf)

        request = CheckReadinessRequest(listing=Listing(vin=vehicle.vin), short=True)
        china = client.readiness.CheckReadiness(request).answer.leaving_china
        print("its listing", Answer.Name(china.answer), *(remark.code for remark in china.remarks))


if __name__ == "__main__":
    main()
