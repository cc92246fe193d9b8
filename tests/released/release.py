"""Runs a released program, and records its answers."""

import hashlib
import json
import os
import subprocess
import time
import urllib.error
import urllib.request
from collections.abc import Iterator
from contextlib import contextmanager
from datetime import datetime
from pathlib import Path
from typing import Any

Json = dict[str, Any]

# Sets the program's clock back to the day of the samples. libfaketime crashes with the program's allocator.
CLOCK = """
#include <sys/syscall.h>
#include <time.h>
#include <unistd.h>
int clock_gettime(clockid_t clock, struct timespec *now) {
    int result = syscall(SYS_clock_gettime, clock, now);
    if (clock == CLOCK_REALTIME) now->tv_sec -= BEHIND;
    return result;
}
"""
# As a bearer: the call has no `authorization` header.
ANONYMOUS = ""


class Release:
    """The program, and the calls that it has answered."""

    def __init__(self, program: str, folder: Path, settings: dict[str, str]) -> None:
        self.program = program
        self.folder = folder
        self.environment = {
            **os.environ,
            **settings,
            "LD_PRELOAD": str(folder / "clock.so"),
            "TONGGUAN_SERVER__LISTEN": "127.0.0.1:0",
            "TONGGUAN_ADMIN__LISTEN": "127.0.0.1:0",
            "TONGGUAN_TELEMETRY__LOG": "warn",
            "TONGGUAN_GATEWAY__SERVICE__WEBHOOK_PRIVATE_ADDRESSES": "true",
        }
        self.calls: dict[str, list[Json]] = {"writes": [], "reads": [], "routes": [], "access": [], "orders": []}
        self.tokens: dict[str, str] = {}
        self.address = ""

    @contextmanager
    def serve(self, start: datetime, settings: dict[str, str] | None = None) -> Iterator[None]:
        """Runs the server with a clock that begins at `start`, and with these settings besides its own."""
        behind = int(time.time() - start.timestamp())
        compiler = ["cc", "-shared", "-fPIC", f"-DBEHIND={behind}", "-o", self.environment["LD_PRELOAD"], "-xc", "-"]
        subprocess.run(compiler, input=CLOCK, text=True, check=True)
        self.tokens.clear()

        environment = self.environment | (settings or {})
        process = subprocess.Popen(
            [self.program, "serve"], cwd=self.folder, env=environment, stdout=subprocess.PIPE, text=True
        )
        try:
            assert process.stdout is not None
            self.address = next(line.split()[1] for line in process.stdout if "gRPC" in line)
            yield
        finally:
            process.terminate()
            process.wait()

    def run_command(self, *arguments: str) -> str:
        command = [self.program, *arguments]
        return subprocess.check_output(command, cwd=self.folder, env=self.environment, text=True).strip()

    def token(self, caller: Json) -> str:
        words = [f"--role={role}" for role in caller["roles"]]
        words += [f"--{name}={caller[name]}" for name in ("tenant", "organisation") if caller[name]]
        key = " ".join(words)
        if key not in self.tokens:
            self.tokens[key] = self.run_command("token", "--person", *words)
        return self.tokens[key]

    def send(self, caller: Json, method: str, path: str, body: Json | None = None, bearer: str | None = None) -> Json:
        """Calls with a token for `caller`, or with `bearer` if there is one."""
        call: Json = {"caller": caller, "method": method, "path": path, "body": body}
        if bearer is not None:
            call["bearer"] = bearer

        headers = {"content-type": "application/json"}
        if bearer != ANONYMOUS:
            headers["authorization"] = f"Bearer {bearer or self.token(caller)}"
        data = None if body is None else json.dumps(body).encode()
        request = urllib.request.Request(f"http://{self.address}{path}", data, headers, method=method)

        try:
            with urllib.request.urlopen(request, timeout=30) as response:
                if response.headers["content-type"] == "application/pdf":
                    return {**call, "status": response.status, "answer": hashlib.sha256(response.read()).hexdigest()}
                endless = path.endswith((":watch", ":stream"))
                unread = endless or path.endswith(".csv")
                return {**call, "status": response.status, "answer": None if unread else json.load(response)}
        except urllib.error.HTTPError as error:
            return {**call, "status": error.code, "answer": None if method == "HEAD" else json.load(error)}

    def send_file(self, caller: Json, method: str, path: str, file: bytes, media_type: str) -> None:
        headers = {"authorization": f"Bearer {self.token(caller)}", "content-type": media_type}
        request = urllib.request.Request(f"http://{self.address}{path}", file, headers, method=method)
        urllib.request.urlopen(request, timeout=30).close()

    def upload(self, caller: Json, file: bytes) -> str:
        sha256 = hashlib.sha256(file).hexdigest()
        self.send_file(caller, "PUT", f"/v1/documentFiles/{sha256}", file, "application/pdf")
        return sha256

    def record(self, kind: str, call: Json) -> Any:
        assert call["status"] == 200, call
        self.calls[kind].append(call)
        return call["answer"]

    def record_refusal(self, call: Json, reason: str) -> None:
        """Records that a secret opens nothing."""
        assert call["status"] != 200 and call["answer"]["details"][0]["reason"] == reason, call
        self.calls["access"].append({**call, "answer": {"details": [{"reason": reason}]}})

    def write(self, caller: Json, path: str, body: Json) -> Any:
        key = {"request_id": f"request-{len(self.calls['writes'])}"}
        return self.record("writes", self.send(caller, "POST", path, {**key, **body}))

    def post(self, caller: Json, path: str, body: Json, bearer: str | None = None) -> Any:
        """A write without an idempotency key. It is not recorded, because its repetition may answer differently."""
        call = self.send(caller, "POST", path, body, bearer)
        assert call["status"] == 200, call
        return call["answer"]

    def read(self, caller: Json, path: str) -> Any:
        return self.record("reads", self.send(caller, "GET", path))

    def read_fields(self, caller: Json, path: str, names: list[str]) -> Any:
        return self.record("reads", select_fields(self.send(caller, "GET", path), names))

    def wait(self, caller: Json, case: str, state: str) -> None:
        for _ in range(300):
            found = self.send(caller, "GET", case)["answer"]
            if found["state"] == f"CASE_STATE_{state}":
                return
            time.sleep(0.1)
        raise TimeoutError(found)


def select_fields(call: Json, names: list[str]) -> Json:
    """Keeps only these fields of the answer, because a later version may work out the others differently."""
    answer = {name: value for name, value in call["answer"].items() if name in names}
    assert answer, call
    return {**call, "answer": answer}


def caller(role: str, organisation: str = "", tenant: str = "acme") -> Json:
    return {"tenant": tenant, "roles": [role], "organisation": organisation}
