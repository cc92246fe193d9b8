#!/usr/bin/env python3
"""Measures the list of cars and the console's to-do list, for an exporter that has 10,000 cars.

Usage: car_list_latency.py ADDRESS TOKEN CREDIT_CODE [CARS]

The token needs the role `exporter` and that organisation. Use an installation that you can throw away: the cars stay in it.
"""

import json
import statistics
import sys
import time
import urllib.request
from collections.abc import Callable
from typing import Any

CARS = int(sys.argv[4]) if len(sys.argv) > 4 else 10_000
CARS_PER_CONTRACT = 200
READS = 20

VIN_WEIGHTS = [8, 7, 6, 5, 4, 3, 2, 10, 0, 9, 8, 7, 6, 5, 4, 3, 2]
VIN_VALUES = dict(zip("0123456789ABCDEFGHJKLMNPRSTUVWXYZ", "012345678912345678123457923456789"))

Json = dict[str, Any]


def call(path: str, body: Json | None = None) -> Json:
    address, token = sys.argv[1:3]
    data = None if body is None else json.dumps(body).encode()
    request = urllib.request.Request(address + path, data, {"Authorization": f"Bearer {token}"})
    with urllib.request.urlopen(request) as response:
        result: Json = json.load(response)

    problems = [item["problem"] for item in result.get("results", []) if "problem" in item]
    if problems:
        sys.exit(f"{path}: {problems[0]}")
    return result


def make_vin(serial: int) -> str:
    vin = f"LSVAB2010N{serial:07}"
    total = sum(int(VIN_VALUES[letter]) * weight for letter, weight in zip(vin, VIN_WEIGHTS))
    return vin[:8] + "0123456789X"[total % 11] + vin[9:]


def make_vehicle(vin: str) -> Json:
    return {
        "vin": vin,
        "brand": "大众牌",
        "model": "SVW7147DRD",
        "category": "VEHICLE_CATEGORY_M1",
        "vehicleType": "K33",
        "useNature": "A",
        "powertrain": "POWERTRAIN_ICE",
        "fuel": "FUEL_PETROL",
        "steering": "STEERING_LEFT",
        "engineCc": 1395,
        "manufactured": {"year": 2022, "month": 5},
        "firstRegistered": {"year": 2022, "month": 6, "day": 15},
    }


def add_contract(first_serial: int) -> str:
    """Registers the cars of one contract and takes them on. Returns the id of the contract."""
    terms = {
        "number": f"HT-{first_serial}",
        "date": {"year": 2026, "month": 2, "day": 5},
        "buyer": {"name": "Alatau Motors LLP", "kind": "company", "purpose": "commercial"},
        "destination": "KZ",
        "currency": "USD",
    }
    contract: str = call("/v1/contracts", {"contract": terms})["contractId"]

    vins = [make_vin(first_serial + offset) for offset in range(CARS_PER_CONTRACT)]
    call("/v1/vehicles:batchRegister", {"vehicles": [make_vehicle(vin) for vin in vins]})
    call(f"/v1/contracts/{contract}/cars:batchAdd", {"cars": [{"vin": vin, "price": "9400"} for vin in vins]})
    return contract


def measure(path: str, read: Callable[[str], object] = call) -> None:
    milliseconds = []
    for _ in range(READS):
        started = time.perf_counter()
        read(path)
        milliseconds.append((time.perf_counter() - started) * 1000)
    print(f"median {statistics.median(milliseconds):4.0f} ms, slowest {max(milliseconds):4.0f} ms  {path}")


def main() -> None:
    contracts = call("/v1/contracts").get("contracts")
    if not contracts:
        call("/v1/company:save", {"company": {"code": sys.argv[3], "name": "示例汽车出口有限公司"}})
        for first_serial in range(0, CARS, CARS_PER_CONTRACT):
            add_contract(first_serial)
        contracts = call("/v1/contracts")["contracts"]

    measure("/v1/cars")
    measure("/v1/cars?withCharges=true")
    measure("/v1/cars?stage=STAGE_LICENSED")
    measure("/v1/cars?query=0004711")
    measure(f"/v1/cars?contractId={contracts[-1]['contractId']}")
    measure("/v1/contracts")

    address, token = sys.argv[1:3]
    browser = urllib.request.build_opener(urllib.request.HTTPCookieProcessor())
    browser.open(f"{address}/console/sign-in", f"token={token}".encode())
    for page in ("/console", "/console/next-steps"):
        measure(page, lambda path: browser.open(address + path).read())


if __name__ == "__main__":
    main()
