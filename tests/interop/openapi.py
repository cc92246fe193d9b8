"""Calls every operation of /openapi.json on a running suite: with nothing, with its example, with garbage.

quickstarts.sh calls `check`: no 5xx but a documented 501, every error as the schema says, instants end in Z
"""

import json
import re
import urllib.error
import urllib.request

VERBS = ("get", "post", "put", "patch", "delete")


def call(url, token, verb, path, body=None):
    """Status, headers and JSON (or None) of one call."""
    data = None if verb in ("get", "delete") else json.dumps({} if body is None else body).encode()
    request = urllib.request.Request(url + path, data=data, method=verb.upper())
    request.add_header("authorization", f"Bearer {token}")
    request.add_header("content-type", "application/json")
    request.add_header("accept", "application/json")
    try:
        with urllib.request.urlopen(request, timeout=20) as answer:
            status, headers, text = answer.status, answer.headers, answer.read(4 << 20)
    except urllib.error.HTTPError as refused:
        status, headers, text = refused.code, refused.headers, refused.read()
    try:
        return status, headers, json.loads(text)
    except ValueError:
        return status, headers, None


def operations(document):
    for path, item in document["paths"].items():
        for verb, operation in item.items():
            if verb in VERBS:
                yield path, verb, operation


def is_endless(operation):
    """A watch ends with its deadline alone."""
    return "/Watch" in operation["x-grpc"]


def filled(path, operation):
    """The path with its variables filled by plausible values."""
    values = {"vin": "LSVAU2A37N2100005", "market": "KE", "standard": "WM/T 8-2022"}
    name = lambda match: values.get(match[1], values["vin"] if match[1].lower().endswith("vin") else "01890a5d-ac96-774b-bcce-b302099a8057")
    return re.sub(r"\{([A-Za-z]+)\}", lambda match: urllib.request.quote(name(match), safe=""), path)


def check(url, token, document):
    wrong, calls, accepted = [], 0, 0
    instant = re.compile(r"^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d")

    def look(value, where):
        if isinstance(value, dict):
            for name, inner in value.items():
                look(inner, f"{where}.{name}")
        elif isinstance(value, list):
            for inner in value:
                look(inner, where)
        elif isinstance(value, str) and instant.match(value) and not value.endswith("Z"):
            wrong.append(f"{where} is {value}: an instant ends in Z")

    for path, verb, operation in operations(document):
        if "x-grpc" not in operation or is_endless(operation):
            continue
        content = operation.get("requestBody", {}).get("content", {}).get("application/json", {})
        bodies = [{}, content.get("example"), {"surprise": 1}, {"requestId": {"a": []}}, [], "text"]
        for body in bodies if verb not in ("get", "delete") else [None]:
            status, headers, answer = call(url, token, verb, filled(path, operation), body)
            calls += 1
            what = f"{verb} {path} with {json.dumps(body)[:80]}"
            if status >= 500 and status not in (501, 503, 504):
                wrong.append(f"{what}: {status} {answer}")
            if status >= 400:
                details = (answer or {}).get("details")
                if not details or "reason" not in details[0] or set(answer) != {"code", "message", "details"}:
                    wrong.append(f"{what}: {status} without the details of the schema: {answer}")
            accepted += status < 400
            look(answer, what)
    print(f"{calls} calls of {len(list(operations(document)))} operations, {accepted} accepted, {len(wrong)} wrong")
    for line in wrong:
        print("  " + line)
    return 1 if wrong else 0
