"""Checks that no service gets the key that signs tokens or another's password, and that each states its `sslmode`.

    credentials.py RENDERED…

Reads deploy/compose.yaml, and the named files of Kubernetes objects.
"""

import json
import os
import re
import subprocess
import sys
import tempfile
from collections.abc import Iterator
from pathlib import Path
from typing import Any

import yaml

Object = dict[str, Any]

DEPLOY = Path(__file__).parents[2] / "deploy"
SERVICES = ("registry", "inspection", "maintenance", "destinations", "clearance", "gateway")
INNER_SERVICES = tuple(service for service in SERVICES if service != "gateway")

# The only containers of Compose that mount each of these volumes.
VOLUME_USERS = {
    "keys": {"gateway", "backup", *(f"identity-{service}" for service in INNER_SERVICES)},
    "postgres": {"postgres"},
    "postgres-socket": {"postgres", "logins"},
    "login-all": {"logins", "migrate", "backup"},
    **{f"login-{service}": {"logins", service} for service in SERVICES},
    **{f"identity-{service}": {f"identity-{service}", service} for service in INNER_SERVICES},
}


def check_compose() -> Iterator[str]:
    containers = yaml.safe_load((DEPLOY / "compose.yaml").read_text())["services"]

    for volume, expected in VOLUME_USERS.items():
        users = {
            name
            for name, container in containers.items()
            if any(mount.startswith(f"{volume}:") for mount in container.get("volumes", []))
        }
        if users != expected:
            yield f"the volume {volume} is mounted by {sorted(users)}, and must be by {sorted(expected)}"

    for name, container in containers.items():
        for variable, value in container.get("environment", {}).items():
            if "PASSWORD" in variable and not variable.endswith("_FILE"):
                yield f"{name} has a password in {variable}"
            if variable.endswith("__DATABASE__URL") and not re.match(r"postgres://\w+@.*[?&]sslmode=", value):
                yield f"{variable} of {name} must have an sslmode and no password"


def check_generated_passwords() -> Iterator[str]:
    """Runs the script of Compose's job `logins`, with stand-ins for the programs that need root or a server."""
    with tempfile.TemporaryDirectory() as temporary:
        folder = Path(temporary)
        for name in (*SERVICES, "all", "bin"):
            (folder / name).mkdir()
        for program, script in {"chown": "true", "psql": "env"}.items():
            (folder / "bin" / program).write_text(f"#!/bin/sh\n{script}\n")
            (folder / "bin" / program).chmod(0o755)

        environment = {"PATH": f"{folder}/bin:{os.environ['PATH']}"}
        output = subprocess.check_output(["sh", DEPLOY / "postgres/logins.sh", folder], env=environment, text=True)
        passwords = dict(re.findall(r"^TONGGUAN_DB_PASSWORD_(\w+)=(\w{32})$", output, re.MULTILINE))

        if len(set(passwords.values())) != len(SERVICES):
            yield "two logins share a password, or one has none"
        for service in SERVICES:
            expected = f"postgres:5432:{service}:{service}:{passwords.get(service.upper())}\n"
            if (folder / service / "pgpass").read_text() != expected:
                yield f"the password file of {service} must hold its own password, and nothing else"


def find_pod(workload: Object) -> Object | None:
    match workload["kind"]:
        case "Pod":
            return workload["spec"]
        case "Deployment" | "StatefulSet" | "Job":
            return workload["spec"]["template"]["spec"]
        case "CronJob":
            return workload["spec"]["jobTemplate"]["spec"]["template"]["spec"]
    return None


def check_pod(name: str, pod: Object, sslmode: str) -> Iterator[str]:
    secrets = set(re.findall(r'"tongguan-(keys|databases|(?:db|login|identity)-\w+)"', json.dumps(pod)))
    databases = {f"db-{service}" for service in SERVICES}
    allowed = {
        **{service: {f"db-{service}", f"identity-{service}"} for service in INNER_SERVICES},
        "gateway": {"db-gateway", "keys"},
        "postgres": {"databases"},
        "migrate": databases,
        "restore": databases,
        "backup": {*databases, "keys"},
    }.get(name, set())

    for secret in sorted(secrets - allowed):
        yield f"{name} gets the secret tongguan-{secret}"
    if name in SERVICES and not secrets >= allowed:
        yield f"{name} lacks one of its secrets {sorted(allowed)}"

    for container in pod["containers"]:
        variables = {variable["name"]: variable.get("value") for variable in container.get("env", [])}
        has_database = any(variable.endswith("__DATABASE__URL") for variable in variables)
        if has_database and variables.get("PGSSLMODE") != sslmode:
            yield f"{name} must have PGSSLMODE={sslmode}"


def check_kubernetes(file: Path) -> Iterator[str]:
    objects = [document for document in yaml.safe_load_all(file.read_text()) if document]
    has_trial_database = any(document["kind"] == "StatefulSet" for document in objects)
    sslmode = "disable" if has_trial_database else "verify-full"

    for document in objects:
        if pod := find_pod(document):
            yield from check_pod(document["metadata"]["name"].removeprefix("tongguan-"), pod, sslmode)

        if document["kind"] == "Cluster":
            logins = document["spec"]["managed"]["roles"]
            if len({login["passwordSecret"]["name"] for login in logins}) != len(logins):
                yield "two logins of CloudNativePG share a password"


def main(files: list[str]) -> None:
    violations = [f"compose.yaml: {violation}" for violation in check_compose()]
    violations += [f"logins.sh: {violation}" for violation in check_generated_passwords()]
    for file in map(Path, files):
        violations += [f"{file.name}: {violation}" for violation in check_kubernetes(file)]

    if violations:
        sys.exit("\n".join(violations))


if __name__ == "__main__":
    main(sys.argv[1:])
