"""Records a job, a webhook, a catalogue of models, and the answer of every route."""

import re
import threading
import time
from http.server import BaseHTTPRequestHandler, HTTPServer

from release import Json, Release, caller

ROLES = ["exporter", "marketplace_agent", "inspection_body", "licence_officer", "customs_officer"]
ROLES += ["rule_editor", "auditor", "operator", "integrator"]
NO_SUCH_ID = "01a29436-3818-703f-958a-b54a1ccf8cba"


class Receiver(BaseHTTPRequestHandler):
    """Accepts a message of a webhook."""

    def do_POST(self) -> None:
        self.rfile.read(int(self.headers["content-length"]))
        self.send_response(204)
        self.end_headers()


def use_gateway(release: Release) -> None:
    """Stores a job, and a webhook that was told of its end."""
    integrator = caller("marketplace_agent")
    receiver = HTTPServer(("127.0.0.1", 0), Receiver)
    threading.Thread(target=receiver.serve_forever, daemon=True).start()
    webhook = {"url": f"http://127.0.0.1:{receiver.server_port}/", "kind_prefixes": ["readiness_job."]}
    webhook["signatures"] = ["SIGNATURE_V1", "SIGNATURE_V1A"]
    endpoint = release.write(caller("integrator"), "/v1/webhooks/endpoints", webhook)

    listing = {"key": "listing-1", "vin": "LSVTGD014N0000001"}
    job = release.write(integrator, "/v1/readinessJobs", {"markets": ["KZ", "KE"], "listings": [listing]})
    path = f"/v1/readinessJobs/{job['name'].rsplit('/', 1)[-1]}"
    while not release.send(integrator, "GET", path)["answer"]["operation"].get("done"):
        time.sleep(0.1)
    release.read(integrator, f"{path}/results")

    deliveries = f"/v1/webhooks/endpoints/{endpoint['id']}/deliveries"
    while "DELIVERED" not in str(release.send(caller("integrator"), "GET", deliveries)["answer"]):
        time.sleep(0.1)
    for path in ("/v1/webhooks/endpoints", deliveries):
        release.read(caller("integrator"), path)


def upload_catalogue(release: Release) -> None:
    """Stores a catalogue of one invented model."""
    seller = caller("marketplace_agent", tenant="catalogued")
    models = "车型名称,能源类型,排量(mL),最大功率(kW)\n远行 2022款 2.0T 豪华型,汽油,1984,140\n"
    release.send_file(seller, "POST", "/v1/modelCatalogue:upload", models.encode(), "text/csv")
    release.read(seller, "/v1/modelCatalogue")


def call_every_route(release: Release) -> None:
    """Calls each route of the release's OpenAPI document in an empty sandbox, with an unknown id and an empty body."""
    everybody = {"tenant": "sandbox-routes", "roles": ROLES, "organisation": "91654004MA8TGD002K"}
    values = {"vin": "LSVTGD014N0000001", "market": "KZ", "source": "xinjiang", "code": everybody["organisation"]}
    values["form"] = "csv"

    def value(name: re.Match[str]) -> str:
        return str(next((one for end, one in values.items() if name[1].lower().endswith(end)), NO_SUCH_ID))

    for template, methods in release.send(everybody, "GET", "/openapi.json")["answer"]["paths"].items():
        for method in map(str.upper, methods):
            body: Json | None = {} if method in ("POST", "PATCH") else None
            call = release.send(everybody, method, re.sub(r"\{(\w+)\}", value, template), body)
            release.calls["routes"].append({**call, "answer": call["answer"] if call["status"] != 200 else None})
