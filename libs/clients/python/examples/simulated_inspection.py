"""Plays the two parties that an exporter cannot replace: the inspection body, and the officer who admits it.

The body and its measurements are invented. This module reads the variables TONGGUAN, OFFICER_TOKEN and INSPECTOR_TOKEN.
"""

import os
import random

import samples

import tongguan
from tongguan.common.v1.vehicle_pb2 import VEHICLE_CATEGORY_M1
from tongguan.inspection.v1 import inspection_pb2 as inspection
from tongguan.registry.v1.registry_pb2 import VehicleDetails

BODY_CODE = "91654004MA8TGD012L"
STANDARD = "WM/T 8-2022"
VISUAL_CHECKS = {
    "identity": ["vin", "engine_number", "appearance", "assembly"],
    "history": ["structure", "flood", "fire"],
    "safety": ["lights", "steering", "brakes", "tyres", "seat_belts", "leaks"],
    "emission": ["visual", "obd"],
}


def admit_body() -> inspection.InspectionBody:
    """Registers the body in the tenant, unless an earlier run did."""
    accreditation = inspection.Accreditation(
        scheme=inspection.Accreditation.SCHEME_CMA,
        number="CMA-SAMPLE-650002",
        valid_from=samples.day(-365),
        valid_until=samples.day(5 * 365),
    )
    accreditation.scopes.add(standard=STANDARD, categories=[VEHICLE_CATEGORY_M1])
    body = inspection.InspectionBody(name="SIMULATED body", organisation=BODY_CODE, accreditations=[accreditation])

    with tongguan.connect(os.environ["TONGGUAN"], os.environ["OFFICER_TOKEN"]) as officer:
        admitted = officer.inspection.ListBodies(inspection.ListBodiesRequest(organisation=BODY_CODE)).bodies
        return admitted[0] if admitted else officer.inspection.RegisterBody(inspection.RegisterBodyRequest(body=body))


def measure(item: str, typical: float, unit: str, *positions: str) -> list[inspection.Measurement]:
    """Returns values near `typical`. They vary, because the service detects measurements copied from another car."""
    return [
        inspection.Measurement(
            item=item, position=position, unit=unit, value=round(typical * random.uniform(0.9, 1.1), 2)
        )
        for position in positions or [""]
    ]


def submit_report(body: inspection.InspectionBody, vehicle: VehicleDetails) -> None:
    report = inspection.InspectionReport(
        body=body.id,
        client=samples.EXPORTER_CODE,
        report_number=f"SAMPLE-{vehicle.vin}",
        standard=STANDARD,
        date=samples.day(),
        inspector="TG-001",
        vehicle=inspection.InspectedVehicle(
            vin=vehicle.vin,
            category=vehicle.category,
            engine_number=vehicle.engine_number,
            colour=vehicle.colour,
            powertrain=vehicle.powertrain,
            fuel=vehicle.fuel,
            curb_mass_kg=vehicle.curb_mass_kg,
            gross_mass_kg=vehicle.gross_mass_kg,
            axles=2,
            headlamps=2,
            max_speed_kmh=180,
            odometer=samples.ODOMETER,
        ),
        measurements=[
            *measure("brake.axle_ratio", 76, "%", "axle1", "axle2"),
            *measure("brake.imbalance", 8, "%", "axle1", "axle2"),
            *measure("brake.parking_ratio", 29, "%"),
            *measure("headlamp.high_beam", 26_000, "cd", "left", "right"),
            *measure("tyre.tread", 6, "mm", "axle1.left", "axle1.right", "axle2.left", "axle2.right"),
            *measure("emission.idle_co", 0.16, "%"),
            *measure("emission.idle_hc", 9, "ppm"),
        ],
        findings=[
            inspection.Finding(item=f"{group}.{item}", result=inspection.Finding.RESULT_CONFORMING)
            for group, items in VISUAL_CHECKS.items()
            for item in items
        ],
    )

    with tongguan.connect(os.environ["TONGGUAN"], os.environ["INSPECTOR_TOKEN"]) as inspector:
        inspector.inspection.SubmitInspection(inspection.SubmitInspectionRequest(report=report))
