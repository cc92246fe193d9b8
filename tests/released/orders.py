"""Records the orders at a SIMULATED provider: a paid report, an open order, and a spent budget."""

import time
from datetime import datetime

from example_server import ADAPTER_TOKEN, run_example
from release import Json, Release, caller, select_fields

PAID_VIN = "LSVTGD019N0000109"
OPEN_VIN = "LSVTGD019N0000111"
UNORDERED_VIN = "LSVTGD019N0000112"


def describe_source(adapter: str) -> dict[str, str]:
    """The provider's settings, which the replay repeats."""
    settings = {"PROFILE": "provider", "BASE_URL": adapter, "TOKEN": ADAPTER_TOKEN, "NAME": "Acme Reports"}
    settings |= {"SIMULATED": "true", "COMMERCIAL": "true", "DAILY_ORDERS": "2", "RETRIES": "0"}
    return {f"TONGGUAN_MAINTENANCE__SERVICE__SOURCES__ACME__{name}": value for name, value in settings.items()}


def look_up(release: Release, vin: str) -> Json:
    request = {"vin": vin, "sources": ["acme"], "purpose": "PURPOSE_EXPORT_CLEARANCE", "wait": "20s"}
    consent = {"id": "mandate-1", "basis": "BASIS_EXPORTER_MANDATE", "given": {"year": 2026, "month": 3, "day": 1}}
    body = {**request, "consent": consent}
    call = release.send(caller("exporter", "91654004MA8TGD002K"), "POST", "/v1/maintenance/histories:lookup", body)
    assert call["status"] == 200, call

    # A later version may word a finding differently.
    if findings := call["answer"].get("findings"):
        call["answer"]["findings"] = [{"code": finding["code"]} for finding in findings]
    return select_fields(call, ["outcome", "records", "findings"])


def wait_for_report(release: Release, vin: str) -> None:
    for _ in range(60):
        answer = look_up(release, vin)["answer"]
        if "records" in answer:
            return
        time.sleep(1)
    raise TimeoutError(answer)


def record_orders(release: Release, start: datetime) -> None:
    """The adapter is down during the recorded lookups, as it is during their replay."""
    database = str(release.folder / "adapter.sqlite")
    with (
        run_example("invented_provider.py") as (_, provider),
        run_example("provider_adapter.py", "--provider", provider, "--database", database) as (adapter, address),
        release.serve(start, describe_source(address)),
    ):
        wait_for_report(release, PAID_VIN)

        adapter.kill()
        adapter.wait()
        look_up(release, OPEN_VIN)

        # In this order, a lost count lets the first car order, and a lost key makes the second one count again.
        for vin in (UNORDERED_VIN, OPEN_VIN, PAID_VIN):
            release.record("orders", look_up(release, vin))
