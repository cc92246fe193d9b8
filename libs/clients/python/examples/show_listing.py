"""Prints what the page of a listing shows: whether the car may go to each market, and its import charges.

docs/guides/integration.md explains this program. It reads the variables TONGGUAN and TOKEN.
"""

import argparse
import os

import grpc
import samples

import tongguan
from tongguan.common.v1.answer_pb2 import ANSWER_YES, CarAnswer, MarketAnswer
from tongguan.gateway.v1.readiness_pb2 import CheckReadinessRequest, Listing

MARKETS = ["KZ", "KE"]
TEMPORARY_ERRORS = {grpc.StatusCode.UNAVAILABLE, grpc.StatusCode.DEADLINE_EXCEEDED, grpc.StatusCode.RESOURCE_EXHAUSTED}


def check_listing(client: tongguan.Client, listing: Listing) -> CarAnswer | None:
    """Returns the short answer, or None during an outage."""
    request = CheckReadinessRequest(listing=listing, markets=MARKETS, short=True, language="en")
    try:
        readiness = client.readiness.CheckReadiness(request)
    except tongguan.TongguanError as error:
        if error.code in TEMPORARY_ERRORS:
            return None
        raise

    # A service that did not answer may know of a theft or a failed inspection.
    if readiness.unreachable:
        return None
    return readiness.answer


def format_charges(market: MarketAnswer) -> str:
    likely = market.charges.likely
    return f"{likely.value} {likely.currency}" if market.charges.HasField("likely") else "no figure"


def list_assumptions(answer: CarAnswer) -> list[str]:
    assumptions = list(answer.main_assumptions)
    for market in [*answer.markets, *answer.private_buyer, answer.leaving_china]:
        assumptions += market.charges.likely_details.assumed
        assumptions += [condition.what for condition in market.conditions]
    return list(dict.fromkeys(assumptions))


def show_answer(answer: CarAnswer) -> None:
    # `markets` answers for a company. `private_buyer` has only the markets where a person fares differently.
    private_answers = {market.market: market for market in answer.private_buyer}
    for market in answer.markets:
        private = private_answers.get(market.market, market)
        print(market.line)
        if market.HasField("charges") or private.HasField("charges"):
            print(f"  charges: company {format_charges(market)}, private buyer {format_charges(private)}")
        if market.charges.rates_day:
            print(f"  estimated at the exchange rates of {market.charges.rates_day}")

    if answer.leaving_china.answer != ANSWER_YES:
        print("Leaving China:", answer.leaving_china.because)
    if assumptions := list_assumptions(answer):
        print("Assumed:", "; ".join(assumptions))


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--vin", default="", help="the VIN, if the listing has one")
    listing = samples.listing("A1", age_years=7, price_cny=48_000)
    listing.vin = parser.parse_args().vin

    with tongguan.connect(os.environ["TONGGUAN"], os.environ["TOKEN"]) as client:
        answer = check_listing(client, listing)

    if answer is None:
        print("The export check is not available. Please try again later.")
    else:
        show_answer(answer)


if __name__ == "__main__":
    main()
