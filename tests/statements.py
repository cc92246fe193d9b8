"""Fails if the product has an SQL statement that no test has sent to PostgreSQL.

    python3 tests/statements.py SERVER_LOG

The server must have logged every statement. A statement of the product is a string literal in its Rust code that
begins like one. So this check does not see the conditions that a query builder appends.
"""

import re
import sys
from collections.abc import Iterator
from pathlib import Path

ROOT = Path(__file__).resolve().parent.parent
EXCEPTIONS = ROOT / "tests/statements-not-sent.txt"

# Comments and characters are matched too, so that a quotation mark in them begins no string.
RUST_TOKEN = re.compile(
    r"""//[^\n]*|'\\?.'|r(#+)"(?P<raw>.*?)"\1|"(?P<plain>(?:[^"\\]|\\.)*)\"""",
    re.DOTALL,
)
SQL_BEGINNING = re.compile(r"select |insert into |update \w+ (\w+ )?set |delete from |with (recursive )?\w+ (as |\()")
UNIT_TESTS = re.compile(r"^#\[cfg\((all\()?test\b.*\]\n(pub\S* )?mod \w+ \{", re.MULTILINE)
LOG_ENTRY = re.compile(r"LOG:  (?:statement|execute [^:]*): (.*)", re.DOTALL)


def normalise(sql: str) -> str:
    return " ".join(sql.split())


def list_product_statements() -> Iterator[tuple[str, str]]:
    """Yields the file and the text of each statement."""
    for file in sorted([*ROOT.glob("services/*/src/**/*.rs"), *ROOT.glob("libs/*/src/**/*.rs")]):
        name = file.relative_to(ROOT).as_posix()
        if file.stem == "tests" or "/tests/" in name or name.startswith("libs/testkit/"):
            continue
        code = UNIT_TESTS.split(file.read_text(), maxsplit=1)[0]
        for token in RUST_TOKEN.finditer(code):
            text = token["raw"] or re.sub(r"\\\n\s*", "", token["plain"] or "").replace('\\"', '"')
            if SQL_BEGINNING.match(sql := normalise(text)):
                yield name, sql


def read_sent_statements(log: Path) -> set[str]:
    # The further lines of an entry begin with a tab.
    entries = set(log.read_text(errors="replace").replace("\n\t", " ").splitlines())
    return {normalise(found[1]) for entry in entries if (found := LOG_ENTRY.search(entry))}


def is_sent(sql: str, sent: str) -> bool:
    """`sent` has one statement in each line. A placeholder of `format!` stands for any text."""
    parts = re.split(r"\{\w*\}", sql)
    return re.search(".*".join(map(re.escape, parts)), sent) is not None


def read_exceptions() -> list[tuple[str, str]]:
    """Each has a file, and the beginning of its statements; an empty one means all of them."""
    lines = (line for line in EXCEPTIONS.read_text().splitlines() if line and not line.startswith("#"))
    return [(file, beginning) for file, _, beginning in (line.partition(" ") for line in lines)]


def main(log: str) -> int:
    sent = "\n".join(read_sent_statements(Path(log)))
    statements = list(list_product_statements())

    faults = []
    excepted = set()
    for file, beginning in read_exceptions():
        matching = {(name, sql) for name, sql in statements if name == file and sql.startswith(beginning)}
        excepted |= matching
        if not matching:
            faults.append(f"{EXCEPTIONS.name} names a statement that is gone: {file} {beginning}")

    expected = [statement for statement in statements if statement not in excepted]
    faults += [f"{file}: sent by no test: {sql}" for file, sql in expected if not is_sent(sql, sent)]

    for fault in faults:
        print(fault)
    print(f"result: {len(expected)} statements, {len(excepted)} exceptions, {len(faults)} faults")
    return 1 if faults else 0


if __name__ == "__main__":
    sys.exit(main(*sys.argv[1:]))
