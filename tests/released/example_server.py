"""Runs the example servers of the Python client, for the recorder and for `tests/interop/provider.py`."""

import os
import subprocess
import sys
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path

EXAMPLES = Path(__file__).resolve().parents[2] / "libs/clients/python/examples"
ADAPTER_TOKEN = "token-of-the-recording"


@contextmanager
def run_example(name: str, *arguments: str) -> Iterator[tuple[subprocess.Popen[str], str]]:
    """Runs an example on a free port until the block ends, and yields its process and its address."""
    command = [sys.executable, str(EXAMPLES / name), "--port", "0", *arguments]
    environment = {**os.environ, "ADAPTER_TOKEN": ADAPTER_TOKEN}
    with subprocess.Popen(command, stdout=subprocess.PIPE, text=True, env=environment) as process:
        try:
            assert process.stdout is not None
            yield process, process.stdout.readline().split()[-1]
        finally:
            process.kill()
