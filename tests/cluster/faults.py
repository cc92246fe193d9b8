"""Plays faults of the database cluster while all six roles write to it, and compares what was kept.

    TOKEN=… PGPASSWORD=… faults.py play PREFIX         plays them; PREFIX begins the names of the network namespaces
    faults.py healthy                                  exits 0 if all three databases follow one primary
    faults.py primary                                  prints the address of the primary

The writes go through two gateways. Each has a request id and is repeated with the same id until it is acknowledged. Exits 1
if a write was lost or doubled, if a role acknowledged nothing for 30 seconds, or if `/readyz` was wrong for longer than its
limits below.
"""

import contextlib
import itertools
import json
import os
import pathlib
import signal
import subprocess
import sys
import threading
import time
import urllib.error
import urllib.request
from collections import Counter
from collections.abc import Callable, Iterator
from dataclasses import dataclass, field
from typing import Any

DATABASES = {"db1": "10.77.0.11", "db2": "10.77.0.12", "db3": "10.77.0.13"}
# `near` knows all databases by address and still sees a primary that was cut off; `far` connects through HAProxy.
CLIENTS = {"near": "10.77.0.31", "far": "10.77.0.32"}
REGISTRY_PORT, GATEWAY_PORT, ADMIN = 7070, 7075, 1000
WRITERS = 3  # for each gateway
EVENTS = 3  # of one vehicle in the registry, so that each role is written to again within a second
LONGEST_PAUSE = 30.0  # seconds without writes of a role
# Seconds in which `/readyz` may be wrong: Patroni takes 10 to see that it was cut off, and roles ask every 5.
LONGEST_UNTRUTH = 20.0

SUBMIT = "/v1/cars:batchSubmit"
# CANCELLED, UNKNOWN, DEADLINE_EXCEEDED, RESOURCE_EXHAUSTED, INTERNAL and UNAVAILABLE, in the result of one car.
TRANSIENT_CODES = {1, 2, 4, 8, 13, 14}

VEHICLE = {
    "brand": "new",
    "model": "T1",
    "category": "VEHICLE_CATEGORY_M1",
    "vehicle_type": "K33",
    "use_nature": "A",
    "colour": "A",
    "powertrain": "POWERTRAIN_ICE",
    "first_registered": {"year": 2024, "month": 5, "day": 1},
}
READING = {"date": {"year": 2025, "month": 5, "day": 1}, "source": "SOURCE_DECLARED"}
EXPORTER = {
    "code": "91310000MA1FL0AB1X",
    "name": "SIMULATED exporter",
    "kind": "KIND_TRADING",
    "filing_valid_until": {"year": 2099, "month": 12, "day": 31},
}
CONSENT = {"id": "cluster-test", "basis": "BASIS_EXPORTER_MANDATE", "given": {"year": 2025, "month": 5, "day": 1}}
ACCREDITATION = {
    "scheme": "SCHEME_CMA",
    "number": "CMA-SAMPLE-1",
    "valid_from": {"year": 2025, "month": 1, "day": 1},
    "valid_until": {"year": 2099, "month": 12, "day": 31},
    "scopes": [{"standard": "WM/T 8-2022", "categories": ["VEHICLE_CATEGORY_M1"]}],
}

# Where each role keeps the writes that it acknowledged, and the text by which one is found. The registry is asked itself.
# Destinations stores a decision for each case that clearance decides.
KEPT = {
    "inspection": "select organisation from bodies",
    "maintenance": "select vin from lookups where consent = 'cluster-test'",
    "clearance": "select vin from cases",
    # A job's cars are packed; the request that started it names the VIN.
    "gateway": "select substr(split_part(key, chr(10), 2), 1, 17) from idempotency"
    " join readiness_blocks on job_id = (response::json->>'id')::uuid where method = 'StartReadinessJob'",
}


def organisation(serial: int) -> str:
    """A unified social credit code with its check character (GB 32100-2015)."""
    characters = "0123456789ABCDEFGHJKLMNPQRTUWXY"
    code = f"91310000MA{serial:07}"
    total = sum(characters.index(character) * 3**place for place, character in enumerate(code))
    return code + characters[-total % 31]


def writes_of_other_roles(vin: str, serial: int) -> dict[str, tuple[str, dict[str, Any]]]:
    """One write to each role but the registry: path and body. The keys are those of `KEPT`."""
    body = {"name": "SIMULATED body", "organisation": organisation(serial), "accreditations": [ACCREDITATION]}
    lookup = {"vin": vin, "consent": CONSENT, "purpose": "PURPOSE_EXPORT_CLEARANCE"}
    trip = {"commodity_code": "8703223010"}
    return {
        "inspection": ("/v1/inspectionBodies", {"body": body}),
        "maintenance": ("/v1/maintenance/lookups", {"lookup": lookup}),
        "clearance": ("/v1/cases", {"vin": vin, "destination": "KZ", "exporter": EXPORTER, "trip": trip}),
        "gateway": ("/v1/readinessJobs", {"markets": ["KZ"], "listings": [{"key": vin, "vin": vin}]}),
    }


def get(url: str, timeout: float = 2) -> Any:
    with urllib.request.urlopen(url, timeout=timeout) as answer:
        return json.load(answer)


def members() -> list[dict[str, Any]]:
    """The members of the cluster, as the first database that answers knows them."""
    for address in DATABASES.values():
        with contextlib.suppress(OSError, ValueError):
            found: list[dict[str, Any]] = get(f"http://{address}:8008/cluster")["members"]
            return found
    return []


def primary() -> str | None:
    """The name of the database that holds the leader lock and takes writes."""
    for name, address in DATABASES.items():
        with contextlib.suppress(OSError):
            urllib.request.urlopen(f"http://{address}:8008/primary", timeout=2).close()
            return name
    return None


def wait_for_primary() -> str:
    """The name of the primary, which may answer late on a busy machine."""
    end = time.monotonic() + 30
    while not (name := primary()):
        if time.monotonic() > end:
            sys.exit("no primary")
        time.sleep(0.5)
    return name


def healthy() -> bool:
    """Whether one database leads and both others can acknowledge its commits."""
    known = members()
    found = Counter((member["role"], member["state"]) for member in known)
    # A former primary streams its old history until it has been rewound.
    one_history = len({member.get("timeline") for member in known}) == 1
    return one_history and found == {("leader", "running"): 1, ("quorum_standby", "streaming"): 2}


def select(database: str, query: str) -> list[str]:
    """The only column of a query on the primary."""
    address = DATABASES[wait_for_primary()]
    command = ["psql", "-XAt", "-h", address, "-U", "postgres", "-d", database, "-c", query]
    return subprocess.check_output(command, text=True).splitlines()


def wait_for(condition: Callable[[], bool], seconds: float, what: str) -> None:
    end = time.monotonic() + seconds
    while not condition():
        if time.monotonic() > end:
            raise TimeoutError(f"after {seconds:.0f} seconds still not: {what}; {members()}")
        time.sleep(0.5)


@dataclass
class Load:
    """Writers at both gateways, and what their roles say of themselves."""

    token: str
    # Request id: when it was acknowledged, and by which gateway.
    acknowledged: dict[str, tuple[float, str]] = field(default_factory=dict)
    # VINs that were written to.
    vins: list[str] = field(default_factory=list)
    refused: list[str] = field(default_factory=list)
    # For each gateway: when its registry was asked, and whether it was ready.
    ready: dict[str, list[tuple[float, bool]]] = field(default_factory=lambda: {client: [] for client in CLIENTS})
    stopped: threading.Event = field(default_factory=threading.Event)
    serials: Iterator[int] = field(default_factory=itertools.count)
    threads: list[threading.Thread] = field(default_factory=list)

    def start(self) -> None:
        for client in CLIENTS:
            tasks = [self.watch_readiness, *[self.write] * WRITERS]
            self.threads += [threading.Thread(target=task, args=(client,), daemon=True) for task in tasks]
        for thread in self.threads:
            thread.start()

    def stop(self) -> None:
        """Ends when the last write is acknowledged."""
        self.stopped.set()
        for thread in self.threads:
            thread.join(60)
            if thread.is_alive():
                sys.exit("a write was not acknowledged a minute after the last fault")

    def has_writes_of_all_clients(self) -> bool:
        writes = list(self.acknowledged.values())  # writers add to them meanwhile
        return {client for _, client in writes} == set(CLIENTS)

    def call(self, client: str, path: str, body: dict[str, Any] | None = None) -> Any:
        headers = {"authorization": f"Bearer {self.token}", "content-type": "application/json"}
        data = None if body is None else json.dumps(body).encode()
        request = urllib.request.Request(f"http://{CLIENTS[client]}:{GATEWAY_PORT}{path}", data, headers)
        with urllib.request.urlopen(request, timeout=10) as answer:
            return json.load(answer)

    def write(self, client: str) -> None:
        """Registers vehicles, writes to each role for them, and reads their odometers, one after the other."""
        while not self.stopped.is_set():
            serial = next(self.serials)
            vin = f"LTGD00000R1{serial:06}"
            self.vins.append(vin)
            self.until_acknowledged(client, "/v1/vehicles", f"{vin}-1", {"vehicle": VEHICLE | {"vin": vin}})
            for role, (path, body) in writes_of_other_roles(vin, serial).items():
                answer = self.until_acknowledged(client, path, f"{vin}-{role}", body)
                if role == "clearance" and answer:  # the case now asks every other role
                    self.until_acknowledged(client, SUBMIT, f"{vin}-submitted", {"case_ids": [answer["caseId"]]})
            for version in range(2, EVENTS + 1):
                if self.stopped.is_set():
                    return
                request = f"{vin}-{version}"
                reading = READING | {"odometer": {"value": version, "unit": "UNIT_KM"}, "document": request}
                self.until_acknowledged(client, f"/v1/vehicles/{vin}/odometerReadings", request, {"reading": reading})
                time.sleep(0.05)

    def until_acknowledged(self, client: str, path: str, request: str, body: dict[str, Any]) -> Any:
        for attempt in itertools.count():
            try:
                answer = self.call(client, path, {"request_id": request} | body)
            except urllib.error.HTTPError as error:
                if error.code < 500 and error.code not in (408, 429, 499):
                    self.refused.append(f"{request}: {error.code} {error.read().decode()[:300]}")
                    return None
            except (OSError, ValueError):
                pass
            else:
                problem = answer["results"][0].get("problem") if path == SUBMIT else None
                # A batch stores its key after its work, so a repetition can find the car submitted.
                if not problem or (attempt > 0 and problem.get("reason") == "ERROR_REASON_ILLEGAL_TRANSITION"):
                    self.acknowledged[request] = time.monotonic(), client
                    return answer
                if problem["code"] not in TRANSIENT_CODES:
                    self.refused.append(f"{request}: {problem}")
                    return None
            time.sleep(0.2)

    def watch_readiness(self, client: str) -> None:
        while not self.stopped.is_set():
            try:
                urllib.request.urlopen(f"http://{CLIENTS[client]}:{REGISTRY_PORT + ADMIN}/readyz", timeout=2).close()
                ready = True
            except OSError:
                ready = False
            self.ready[client].append((time.monotonic(), ready))
            time.sleep(0.5)

    def kept(self) -> Counter[str]:
        """How often each write is found."""
        found: Counter[str] = Counter()
        for vin in self.vins:
            for event in self.call("near", f"/v1/vehicles/{vin}/events?page_size=1000")["events"]:
                change = json.loads(event["changeJson"])
                registered = event["kind"] == "REGISTERED"
                found[f"{vin}-1" if registered else change["Odometer"]["reading"]["document"]] += 1
        bodies = {organisation(int(vin[-6:])): vin for vin in self.vins}
        for role, query in KEPT.items():
            found.update(f"{bodies.get(text, text)}-{role}" for text in select(role, query))
        submitted = select("clearance", "select vin from cases where state <> 'DRAFT'")
        found.update(f"{vin}-submitted" for vin in submitted)
        return found

    def pause(self, begun: float, ended: float) -> float:
        """The longest time in which one of the gateways acknowledged nothing for one of the roles."""
        times: dict[tuple[str, str], list[float]] = {(client, role): [] for client in CLIENTS for role in ["registry", *KEPT]}
        for request, (at, client) in list(self.acknowledged.items()):  # writers may still add to them
            role = request.rpartition("-")[2]
            times.get((client, "registry" if role.isdigit() else role), []).append(at)
        longest = 0.0
        for of_one in times.values():
            moments = [begun, *sorted(at for at in of_one if begun < at < ended), ended]
            longest = max(longest, *(after - before for before, after in itertools.pairwise(moments)))
        return longest

    def untruths(self, begun: float, ended: float) -> tuple[float, float]:
        """For how long a registry was ready without taking writes, and not ready while it took them."""
        idle = blamed = 0.0
        for client in CLIENTS:
            writes = [(at, "wrote") for at, by in self.acknowledged.values() if by == client]
            answers = [(at, "ready" if ready else "unready") for at, ready in self.ready[client]]
            wrote = resumed = was_ready = was_unready = begun
            for at, what in sorted(writes + answers):
                if not begun < at < ended:
                    continue
                if what == "wrote":
                    resumed = at if at - wrote > 2 else resumed
                    wrote = at
                elif what == "ready":
                    was_ready = at
                    idle = max(idle, at - max(wrote, was_unready))
                else:
                    was_unready = at
                    if at - wrote < 1:
                        blamed = max(blamed, at - max(resumed, was_ready))
        return idle, blamed


class Hosts:
    """The hosts of the databases, each a network namespace."""

    def __init__(self, prefix: str) -> None:
        self.prefix = prefix

    def run(self, host: str, *command: str) -> None:
        subprocess.run(["ip", "netns", "exec", f"{self.prefix}-{host}", *command], check=True)

    def processes(self, host: str, name: str) -> list[int]:
        """PostgreSQL's processes of a host whose command line has the name."""
        listed = subprocess.check_output(["ip", "netns", "pids", f"{self.prefix}-{host}"], text=True)
        found = []
        for pid in map(int, listed.split()):
            with contextlib.suppress(OSError):
                process = pathlib.Path(f"/proc/{pid}")
                command = (process / "cmdline").read_text(encoding="utf-8", errors="replace")
                if (process / "comm").read_text().strip() == "postgres" and name in command:
                    found.append(pid)
        return found

    def signal(self, host: str, number: signal.Signals, name: str) -> None:
        for pid in self.processes(host, name):
            with contextlib.suppress(ProcessLookupError):
                os.kill(pid, number)

    @contextlib.contextmanager
    def cut(self, host: str, *addresses: str) -> Iterator[None]:
        """Drops all packets between a host and these addresses."""
        rules = [(chain, way, address) for address in addresses for chain, way in (("INPUT", "-s"), ("OUTPUT", "-d"))]
        for rule in rules:
            self.run(host, "iptables", "-A", rule[0], *rule[1:], "-j", "DROP")
        try:
            yield
        finally:
            self.run(host, "iptables", "-F")


def killed(hosts: Hosts, leader: str) -> None:
    """The processes of the primary are killed."""
    hosts.signal(leader, signal.SIGKILL, "")
    time.sleep(15)


def wait_for_successor(leader: str) -> None:
    wait_for(lambda: primary() not in (None, leader), 60, f"another primary than {leader}")
    time.sleep(5)


def silent(hosts: Hosts, leader: str) -> None:
    """The host of the primary neither sends nor receives."""
    with hosts.cut(leader, "10.77.0.0/24"):
        wait_for_successor(leader)


def split(hosts: Hosts, leader: str) -> None:
    """The primary is seen by one client, and neither by the other one, nor by the databases, nor by etcd."""
    others = [address for name, address in DATABASES.items() if name != leader]
    with hosts.cut(leader, *others, CLIENTS["far"], "10.77.0.21", "10.77.0.22", "10.77.0.23"):
        wait_for_successor(leader)


def lagging(hosts: Hosts, leader: str) -> None:
    """A standby receives nothing for a while, and the primary is killed meanwhile."""
    late = next(name for name in DATABASES if name != leader)
    hosts.signal(late, signal.SIGSTOP, "walreceiver")
    try:
        time.sleep(10)
        killed(hosts, leader)
    finally:
        hosts.signal(late, signal.SIGCONT, "walreceiver")


FAULTS: dict[str, Callable[[Hosts, str], None]] = {
    "primary killed": killed,
    "host silent": silent,
    "network split": split,
    "standby lags": lagging,
}


# Of the table: title and width. The last two are the longest times, in seconds, in which `/readyz` was wrong.
COLUMNS = {
    "fault": 14,
    "s without writes": 18,
    "acknowledged": 14,
    "lost": 6,
    "doubled": 9,
    "ready, no writes": 18,
    "writes, not ready": 19,
}


def print_row(*cells: object) -> None:
    print("".join(str(cell).rjust(width) for cell, width in zip(cells, COLUMNS.values(), strict=False)))


def all_ready() -> bool:
    """Whether each of the six roles is ready. None of them is ever restarted."""
    for port in range(REGISTRY_PORT, GATEWAY_PORT + 1):
        try:
            urllib.request.urlopen(f"http://{CLIENTS['near']}:{port + ADMIN}/readyz", timeout=2).close()
        except OSError:
            return False
    return True


def play(prefix: str) -> bool:
    hosts, load = Hosts(prefix), Load(os.environ["TOKEN"])
    wait_for(healthy, 60, "a healthy cluster")
    load.start()
    wait_for(load.has_writes_of_all_clients, 30, "writes through both gateways")
    played: list[tuple[str, float, float]] = []
    failure = ""
    for name in [*FAULTS, *FAULTS]:
        leader = wait_for_primary()
        begun = time.monotonic()
        try:
            FAULTS[name](hosts, leader)
            wait_for(healthy, 90, "a healthy cluster")
            wait_for(all_ready, 30, "all roles ready")
        except TimeoutError as error:
            failure = f"{name}: {error}"
        played.append((name, begun, time.monotonic()))
        pause = load.pause(*played[-1][1:])
        print(f"{name}: {leader} led, now {primary()}; writes paused for {pause:.1f} s", flush=True)
        if failure:
            print(failure)
            break
    load.stop()

    found = load.kept()
    print("\n" + "".join(title.rjust(width) for title, width in COLUMNS.items()))
    passed = not load.refused and not failure
    for name, begun, ended in played:
        written = [request for request, (at, _) in load.acknowledged.items() if begun < at < ended]
        lost, doubled = sum(not found[request] for request in written), sum(found[request] > 1 for request in written)
        pause, (idle, blamed) = load.pause(begun, ended), load.untruths(begun, ended)
        passed = passed and not lost and not doubled and pause < LONGEST_PAUSE and max(idle, blamed) < LONGEST_UNTRUTH
        print_row(name, f"{pause:.1f}", len(written), lost, doubled, f"{idle:.1f}", f"{blamed:.1f}")
    lost, doubled = sum(not found[request] for request in load.acknowledged), sum(count > 1 for count in found.values())
    print_row("all", "", len(load.acknowledged), lost, doubled)
    for refusal in load.refused[:5]:
        print(f"refused: {refusal}")
    return passed and not lost and not doubled


def main(command: str, prefix: str = "") -> int:
    if command == "healthy":
        return not healthy()
    if command == "primary":
        print(DATABASES[wait_for_primary()])
        return 0
    return not play(prefix)


if __name__ == "__main__":
    sys.exit(main(*sys.argv[1:]))
