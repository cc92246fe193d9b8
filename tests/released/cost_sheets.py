"""Writes the sums of a released program into `cost-sheets.json`, for `tests/journeys/released/cost_sheets.rs`.

    python3 tests/released/cost_sheets.py PROGRAM

A car's sums are its FOB price, its freight and its costs at the destination, which no tariff changes.
They are null if the release refused the sheet, or gave the car no price to the door.
"""

import json
import subprocess
import sys
import tempfile
from pathlib import Path
from typing import Any

RECORDING = Path(__file__).with_name("cost-sheets.json")


def price_car(program: str, sheet: str, facts: dict[str, Any]) -> str | None:
    with tempfile.TemporaryDirectory() as folder:
        Path(folder, "costs.csv").write_text(sheet)
        Path(folder, "car.json").write_text(json.dumps(facts))
        command = [program, "check", "car.json", "--to=AE", "--costs=costs.csv", "--json"]
        result = subprocess.run(command, cwd=folder, capture_output=True, text=True, check=False)
    if not result.stdout:
        assert "costs.csv: " in result.stderr, result.stderr
        return None

    (price,) = (market["charges"]["price"] for market in json.loads(result.stdout) if "charges" in market)
    sums = (price.get(name, {}).get("value", "0") for name in ("fob", "freight", "destinationCosts"))
    return " ".join(sums) if "landed" in price else None


def main(program: str) -> None:
    recording = json.loads(RECORDING.read_text())

    for sheet in recording["sheets"]:
        text = "\n".join(sheet["rows"])
        sheet["sums"] = [price_car(program, text, car) for car in recording["cars"]]
    RECORDING.write_text(json.dumps(recording, ensure_ascii=False, indent=1) + "\n")


if __name__ == "__main__":
    main(*sys.argv[1:])
