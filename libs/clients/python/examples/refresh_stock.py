"""Checks a stock as a job, and runs the job again when a webhook says that rules, tariffs or rates have changed.

docs/guides/integration.md explains this program. It reads the variables TONGGUAN and TOKEN.
"""

import argparse
import contextlib
import os
import threading
import time
from collections.abc import Iterator
from http import HTTPStatus
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer

import samples
from standardwebhooks.webhooks import Webhook, WebhookVerificationError

import tongguan
from tongguan.common.v1.operation_pb2 import Operation
from tongguan.gateway.v1 import readiness_pb2 as readiness
from tongguan.gateway.v1.events_pb2 import CreateEndpointRequest, DeleteEndpointRequest, Endpoint

MARKETS = ["RU"]
POLL_SECONDS = 600


class Receiver(ThreadingHTTPServer):
    """Stands for your web application."""

    webhook: Webhook
    notified: threading.Event


class WebhookHandler(BaseHTTPRequestHandler):
    server: Receiver

    def do_POST(self) -> None:
        try:
            # The signature covers the bytes as they were sent, so verify them before you parse them.
            body = self.rfile.read(int(self.headers.get("content-length", 0)))
            event = self.server.webhook.verify(body, dict(self.headers))
        except (WebhookVerificationError, ValueError):
            self.send_error(HTTPStatus.UNAUTHORIZED)
            return

        print("verified", event["type"], flush=True)
        self.send_response_only(HTTPStatus.NO_CONTENT)
        self.end_headers()
        self.server.notified.set()


@contextlib.contextmanager
def subscribe(client: tongguan.Client) -> Iterator[threading.Event]:
    """Receives webhooks on a free local port, and yields a flag that each verified message sets."""
    with Receiver(("127.0.0.1", 0), WebhookHandler) as receiver:
        endpoint = client.webhooks.CreateEndpoint(
            CreateEndpointRequest(
                url=f"http://127.0.0.1:{receiver.server_port}/",
                kind_prefixes=["market.", "exchange_rates."],
                signatures=[Endpoint.SIGNATURE_V1],
            )
        )
        receiver.webhook = Webhook(endpoint.secret)
        receiver.notified = threading.Event()
        threading.Thread(target=receiver.serve_forever, daemon=True).start()
        print("listening on", endpoint.url)

        try:
            yield receiver.notified
        finally:
            receiver.shutdown()
            client.webhooks.DeleteEndpoint(DeleteEndpointRequest(endpoint=endpoint.id))


def get_job(client: tongguan.Client, name: str) -> readiness.ReadinessJob:
    return client.readiness.GetReadinessJob(readiness.GetReadinessJobRequest(job=name))


def show_results(client: tongguan.Client, job: str) -> None:
    """Waits for the job and prints its answers. A marketplace would store them under their keys."""
    while not (state := get_job(client, job)).operation.done:
        time.sleep(0.5)
    if state.operation.state != Operation.STATE_SUCCEEDED:
        raise RuntimeError(f"{job} did not succeed: {state.operation}")
    if state.rows_incomplete:
        print("a service did not answer, so the earlier answers stay")
        return

    request = readiness.ReadReadinessResultsRequest(job=job, short=True, language="en")
    for row in client.readiness.ReadReadinessResults(request):
        if row.HasField("problem"):
            print(row.readiness.key, "was refused:", row.problem.message)
        for market in row.readiness.answer.markets:
            print(row.readiness.key, market.line)


def wait_until_outdated(client: tongguan.Client, job: str, notified: threading.Event) -> None:
    """Asks the job after each event, because an event may repeat or concern another market."""
    print("waiting for a change", flush=True)
    state = get_job(client, job)
    while not state.outdated:
        # The timeout covers a lost message.
        notified.wait(POLL_SECONDS)
        notified.clear()

        # A job that met an outage must run again: it lacks answers, or cannot tell whether it is outdated.
        state = get_job(client, job)
        if state.rows_incomplete or not state.HasField("outdated"):
            return


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--once", action="store_true", help="exit after the first refresh")
    arguments = parser.parse_args()

    stock = [samples.listing("A1", age_years=7, price_cny=48_000), samples.listing("A2", age_years=4, price_cny=72_000)]
    with tongguan.connect(os.environ["TONGGUAN"], os.environ["TOKEN"]) as client, subscribe(client) as notified:
        request = readiness.StartReadinessJobRequest(markets=MARKETS, listings=stock)
        job = client.readiness.StartReadinessJob(request).result
        show_results(client, job)

        while True:
            wait_until_outdated(client, job, notified)

            # With the old job's name as the idempotency key, two receivers start only one new job.
            job = client.readiness.RerunReadinessJob(readiness.RerunReadinessJobRequest(job=job, request_id=job)).name
            show_results(client, job)
            if arguments.once:
                break


if __name__ == "__main__":
    with contextlib.suppress(KeyboardInterrupt):
        main()
