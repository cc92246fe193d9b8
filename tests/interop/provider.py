"""Runs `tongguan source test` against the example adapter, with the configuration of the manual.

Arguments: the program, and the root of the repository. PYTHONPATH must name `tests/released`.
"""

import json
import re
import subprocess
import sys
import tempfile
from pathlib import Path
from urllib.request import urlopen

from example_server import ADAPTER_TOKEN, run_example

program, root = sys.argv[1], Path(sys.argv[2])
FLOODED_VIN = "LSVTGD019N0000009"


def test_source(folder: str, provider: str, *arguments: str) -> str:
    """Starts the adapter, tests it, and kills it."""
    manual = (root / "docs/operation/maintenance-records.md").read_text()
    Path(folder, "tongguan.toml").write_text(manual.split("```toml\n")[1].split("```")[0])

    database = str(Path(folder, "orders.sqlite"))
    with run_example("provider_adapter.py", "--provider", provider, "--database", database) as (_, adapter):
        source = "TONGGUAN_MAINTENANCE__SERVICE__SOURCES__ACME__"
        environment = {source + "BASE_URL": adapter, source + "TOKEN": ADAPTER_TOKEN, source + "TIMEOUT_MS": "30000"}
        command = [program, "source", "test", "acme", FLOODED_VIN, *arguments]
        result = subprocess.run(command, cwd=folder, env=environment, capture_output=True, text=True, timeout=120)
    assert result.returncode == 0, result
    return result.stdout


with tempfile.TemporaryDirectory() as folder, run_example("invented_provider.py") as (_, provider):
    printed = test_source(folder, provider)
    for expected in ("ONE PAID ORDER", '"R-1001": FOUND, SIMULATED; records: 2', "23500 km", "flood", "PASSED"):
        assert expected in printed, (expected, printed)

    # A restarted adapter still knows the key.
    test_source(folder, provider, "--order-key", re.findall(r"--order-key (\S+)", printed)[0])
    with urlopen(provider + "/orders", timeout=20) as response:
        assert json.load(response) == {"orders": ["R-1001"]}
