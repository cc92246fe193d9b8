"""Records the databases and REST calls of a released program, for `tests/journeys/released.rs`.

    python3 tests/released/record.py PROGRAM DOSSIERS ARCHIVE [POSTGRES_URL]

DOSSIERS is the folder with the sample dossiers of that release. POSTGRES_URL names an empty database.
Needs a C compiler, our Python client, and with PostgreSQL `psql` and `pg_dump`.
All keys and passwords are constants and protect nothing.

The archive's `calls.json` has five lists of calls: `writes`, `reads`, `routes`, `orders` and `access`. The last one
uses passwords, API keys and buyer links. Its calls send their `bearer` in place of a token, or none if it is empty.
"""

import json
import re
import subprocess
import sys
import tarfile
import tempfile
from datetime import UTC, datetime, timedelta
from pathlib import Path

from accounts import record_accounts, record_api_keys, set_up_company
from cases import clear, load_dossier, sell, settle_finding
from changed_sales import ChangedSales
from gateway import call_every_route, upload_catalogue, use_gateway
from orders import record_orders
from release import Release

SERVICES = ["registry", "maintenance", "destinations", "inspection", "clearance", "gateway"]
# Each sample, and the state in which its case is left.
CARS = {
    "01-kz-petrol-sedan": "CERTIFIED",
    "06-kz-semi-trailer": "READY",
    "03-kg-plug-in-hybrid": "DRAFT",
    "26-uz-mortgaged": "REFUSED",
    "22-uz-contract-without-after-sales": "NEEDS_INFORMATION",
}
SOLD_CAR = "02-ru-battery-electric-by-rail"
FLOODED_CAR = "32-ae-flood-in-the-records"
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
# 23:00 in China. A licence that ends on this day has expired on the day of the samples.
EVENING_BEFORE = datetime(2026, 3, 1, 15, tzinfo=UTC)


def record_calls(release: Release, dossiers: Path) -> None:
    sales = ChangedSales(release, dossiers)
    with release.serve(EVENING_BEFORE):
        set_up_company(release)
        expiring_case_id = sales.license_until_midnight()

    record_orders(release, SAMPLES_DAY - timedelta(hours=1))

    with release.serve(SAMPLES_DAY):
        # These reads come first, because the replay certifies the first ready case and the first draft that it finds.
        bodies: dict[str, str] = {}
        for name, state in CARS.items():
            clear(release, load_dossier(dossiers, name), state, bodies)
        sell(release, load_dossier(dossiers, SOLD_CAR))
        settle_finding(release, load_dossier(dossiers, FLOODED_CAR), bodies)
        use_gateway(release)
        upload_catalogue(release)

        sales.renew_sale(expiring_case_id)
        sales.move_sales()
        sales.cancel_sale()
        sales.correct_vin()
        sales.return_application()
        sales.sign_contract()
        sales.clear_declaration()
        sales.suspend_certificate()
        sales.record_reads()

        record_accounts(release)
        record_api_keys(release)
        call_every_route(release)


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
        record_calls(release, Path(dossiers))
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
