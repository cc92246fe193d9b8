"""Runs the chart's monitoring objects on a plain Prometheus, in place of the Prometheus Operator.

    monitoring.py configure OBJECTS FOLDER    writes prometheus.yaml and rules.yaml from the PodMonitor and the PrometheusRule
    monitoring.py check OBJECTS SERVER        fails if a query of a dashboard, or a metric in a rule, has no data

OBJECTS is a file with the objects as JSON, one after the other.
"""

import json
import os
import pathlib
import re
import sys
import urllib.parse
import urllib.request
from collections.abc import Iterator
from typing import Any

Object = dict[str, Any]

# A metric's name with its labels, in a query.
SELECTOR = re.compile(r"\b(?:tongguan[_:][\w:]+|rpc_server_\w+|db_client_connection_(?:count|max)|target_info)\b(?:\{[^}]*\})?")
# Labels that only a fault, or a bank's rates, give a series: the metric must have data without them.
FAULT_LABELS = re.compile(r'\{(rpc_(response_)?status_code=~"UNAVAILABLE|reason="overloaded"|outcome="unavailable"|source!="reference")[^}]*\}')
# Only one process on SQLite backs itself up and reports these, and the chart starts none.
BACKUP_METRICS = {"tongguan_backup_age_seconds", "tongguan_disk_free_bytes"}


def read_objects(path: str) -> dict[str, Object]:
    """The objects by their kind."""
    text = pathlib.Path(path).read_text(encoding="utf-8").strip()
    objects = {}
    while text:
        value, end = json.JSONDecoder().raw_decode(text)
        for item in value.get("items", [value]):
            objects[item["kind"]] = item
        text = text[end:].strip()
    return objects


def keep(label: str, value: str) -> Object:
    return {"action": "keep", "source_labels": ["__meta_kubernetes_pod_" + re.sub(r"\W", "_", label)], "regex": value}


def configure(objects: dict[str, Object], folder: str) -> None:
    monitor = objects["PodMonitor"]
    endpoint = monitor["spec"]["podMetricsEndpoints"][0]

    relabelings = [keep(f"label_{name}", value) for name, value in monitor["spec"]["selector"]["matchLabels"].items()]
    relabelings.append(keep("container_port_name", endpoint["port"]))
    for step in endpoint["relabelings"]:
        relabelings.append({"source_labels": step["sourceLabels"], "target_label": step["targetLabel"], "replacement": step["replacement"]})

    discovery = {"role": "pod", "kubeconfig_file": os.environ["KUBECONFIG"], "namespaces": {"names": [monitor["metadata"]["namespace"]]}}
    config = {
        "global": {"scrape_interval": "3s", "evaluation_interval": "3s"},
        "rule_files": ["rules.yaml"],
        "scrape_configs": [{"job_name": "pods", "metrics_path": endpoint["path"], "kubernetes_sd_configs": [discovery], "relabel_configs": relabelings}],
    }
    pathlib.Path(folder, "prometheus.yaml").write_text(json.dumps(config), encoding="utf-8")
    pathlib.Path(folder, "rules.yaml").write_text(json.dumps(objects["PrometheusRule"]["spec"]), encoding="utf-8")


def find_expressions(value: object) -> Iterator[str]:
    if isinstance(value, list):
        for item in value:
            yield from find_expressions(item)
    elif isinstance(value, dict):
        if "expr" in value:
            yield value["expr"]
        yield from find_expressions(list(value.values()))


def has_data(server: str, query: str) -> bool:
    with urllib.request.urlopen(f"{server}/api/v1/query?{urllib.parse.urlencode({'query': query})}", timeout=30) as response:
        return bool(json.load(response)["data"]["result"])


def check(objects: dict[str, Object], server: str) -> bool:
    dashboards = [json.loads(text) for text in objects["ConfigMap"]["data"].values()]
    panels = [query.replace("$__range", "1h").replace("$role", ".+") for query in find_expressions(dashboards)]

    # An alert that does not fire returns nothing, so the metrics that it reads are asked for.
    rules = list(find_expressions(objects["PrometheusRule"]["spec"]))
    selectors = {FAULT_LABELS.sub("", selector) for rule in rules for selector in SELECTOR.findall(rule)} - BACKUP_METRICS

    empty = [query for query in panels + sorted(selectors) if not has_data(server, query)]
    for query in empty:
        print(f"no data: {query}")
    print(f"{len(panels)} queries of dashboards and {len(selectors)} metrics of {len(rules)} rules, {len(empty)} without data")
    return bool(panels and selectors) and not empty


if __name__ == "__main__":
    command, objects_file, place = sys.argv[1:]
    if command == "configure":
        configure(read_objects(objects_file), place)
    else:
        sys.exit(0 if check(read_objects(objects_file), place) else 1)
