"""Invented data for the examples. All dates follow today's, and each run has another car."""

import datetime
import random

from google.type.date_pb2 import Date

from tongguan.clearance.v1 import trade_pb2 as trade
from tongguan.clearance.v1.standing_pb2 import CREDIT_STATE_CLEAN
from tongguan.common.v1 import vehicle_pb2 as common
from tongguan.gateway.v1.readiness_pb2 import Listing
from tongguan.registry.v1 import registry_pb2 as registry

CHINA = datetime.timezone(datetime.timedelta(hours=8))
EXPORTER_CODE = "91654004MA8TGD002K"
EXPORTER_NAME = "示例汽车出口有限公司"
ODOMETER = common.Odometer(value=21_300, unit=common.Odometer.UNIT_KM)


def day(days_from_today: int = 0) -> Date:
    """Returns a day of the calendar in China, by which the services count."""
    date = datetime.datetime.now(CHINA) + datetime.timedelta(days=days_from_today)
    return Date(year=date.year, month=date.month, day=date.day)


def digits(count: int) -> str:
    return "".join(random.choices("0123456789", k=count))


def listing(key: str, *, age_years: int, price_cny: int) -> Listing:
    registered = day(-365 * age_years)
    car = Listing(key=key)
    car.facts.update(
        {
            "vehicle.make": "Volkswagen",
            "vehicle.body": "sedan",
            "vehicle.fuel": "petrol",
            "vehicle.engine_cc": 1498,
            "vehicle.power_kw": 83,
            "vehicle.first_registered": f"{registered.year}-{registered.month:02}",
            "trip.price": price_cny,
        }
    )
    return car


def company() -> trade.Company:
    return trade.Company(
        code=EXPORTER_CODE,
        name=EXPORTER_NAME,
        filing_valid_until=day(300),
        credit_state=CREDIT_STATE_CLEAN,
        unrectified_violations=False,
        appraisers=5,
    )


def contract() -> trade.Contract:
    return trade.Contract(
        number=f"SAMPLE-{digits(8)}",
        date=day(-7),
        buyer=trade.Buyer(name="Sample Motors LLP", kind="company", purpose="commercial"),
        destination="KZ",
        currency="USD",
        transport_mode="road",
        customs_office="霍尔果斯海关",
        after_sales_terms=True,
        # The car leaves today, so that its licence holds in late December too: a licence ends with its year.
        departure=day(),
        arrival=day(6),
    )


def vin(model_year: int) -> str:
    """Returns a random VIN with the check digit and the year code of GB 16735."""
    year_code = "ABCDEFGHJKLMNPRSTVWXY123456789"[(model_year - 2010) % 30]
    draft = f"LSVTGA210{year_code}2{digits(6)}"

    values = draft.translate(str.maketrans("ABCDEFGHJKLMNPRSTUVWXYZ", "12345678123457923456789"))
    weights = (8, 7, 6, 5, 4, 3, 2, 10, 0, 9, 8, 7, 6, 5, 4, 3, 2)
    remainder = sum(int(value) * weight for value, weight in zip(values, weights, strict=True)) % 11
    return draft[:8] + "0123456789X"[remainder] + draft[9:]


def vehicle() -> registry.VehicleDetails:
    """Returns what the registration certificate says."""
    manufactured = day(-600)
    return registry.VehicleDetails(
        vin=vin(manufactured.year),
        brand="大众牌",
        model="SVW71510BU",
        category=common.VEHICLE_CATEGORY_M1,
        vehicle_type="K33",  # a saloon
        use_nature="A",  # private use
        colour="A",  # white
        powertrain=common.POWERTRAIN_ICE,
        fuel=common.FUEL_PETROL,
        steering=common.STEERING_LEFT,
        engine_number=f"TG{digits(9)}",
        engine_cc=1498,
        power_kw=83,
        curb_mass_kg=1300,
        gross_mass_kg=1760,
        seats=5,
        emission_stage="china.6b",
        model_year=manufactured.year,
        manufactured=manufactured,
        first_registered=day(-560),
    )


def known_facts() -> registry.KnownFacts:
    """Returns the police status "normal", and the transfer to the exporter (转让待出口)."""
    transfer = registry.TransferPendingExport(
        exporter=EXPORTER_CODE, exporter_name=EXPORTER_NAME, date=day(-10), filing_valid_until=day(300)
    )
    return registry.KnownFacts(status_letters=["A"], transfer=transfer)


def scan(title: str) -> bytes:
    """Returns a placeholder for a scanned PDF. It has no page."""
    text = f"BT (SIMULATED {title}) Tj ET"
    return f"%PDF-1.7\n1 0 obj << >> stream\n{text}\nendstream endobj\nstartxref\n9\n%%EOF\n".encode()
