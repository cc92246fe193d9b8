"""Checks the links of all Markdown files, the pages that other files name, and the manual's index.

Prints each fault, and exits 1 if there is one.
"""

import re
import subprocess
import sys
from collections import Counter
from collections.abc import Iterator
from pathlib import Path
from urllib.parse import unquote, urlsplit

ROOT = Path(__file__).resolve().parent.parent
# The gateway joins these parts with generated text, which has the headings that they link to.
PARTS_OF_API_REFERENCE = ":!services/gateway/src/api_docs/manual"
FENCED_BLOCK = re.compile(r"^ *```.*?^ *```", re.MULTILINE | re.DOTALL)
CODE_SPAN = re.compile(r"`[^`\n]*`")
HEADING = re.compile(r"^#+ +(.+)$", re.MULTILINE)
LINK = re.compile(r"\]\(([^)\s]+)[^)]*\)")
INDEX = ROOT / "docs/README.md"


def list_pages() -> list[Path]:
    command = ["git", "ls-files", "-z", "--cached", "--others", "--exclude-standard", "*.md", PARTS_OF_API_REFERENCE]
    names = subprocess.check_output(command, cwd=ROOT, text=True).split("\0")
    return sorted({(ROOT / name).resolve() for name in names if (ROOT / name).is_file()})


def read_prose(page: Path) -> str:
    """Returns the page with empty lines in place of its code blocks, so that line numbers stay."""
    return FENCED_BLOCK.sub(lambda block: "\n" * block[0].count("\n"), page.read_text(encoding="utf-8"))


def list_anchors(page: Path) -> Iterator[str]:
    """Yields the anchors that GitHub gives the headings; it numbers a repeated one."""
    repeats: Counter[str] = Counter()
    for heading in HEADING.findall(read_prose(page)):
        anchor = re.sub(r"[^\w\- ]", "", LINK.sub("", heading).strip().lower()).replace(" ", "-")
        yield f"{anchor}-{repeats[anchor]}" if repeats[anchor] else anchor
        repeats[anchor] += 1


def find_fault(page: Path, link: str) -> str | None:
    address = urlsplit(link)
    # An absolute path is an address of the running suite.
    if address.scheme or link.startswith("/"):
        return None

    target = page.parent / unquote(address.path) if address.path else page
    if not target.exists():
        return "no such file"
    if address.fragment and target.suffix == ".md" and unquote(address.fragment) not in list_anchors(target):
        return "no such heading"
    return None


def find_broken_links(page: Path) -> Iterator[str]:
    prose = CODE_SPAN.sub("", read_prose(page))
    for link in LINK.finditer(prose):
        if fault := find_fault(page, link[1]):
            line = prose.count("\n", 0, link.start()) + 1
            yield f"{page.relative_to(ROOT)}:{line}: {link[1]}: {fault}"


def find_missing_named_pages() -> Iterator[str]:
    """Finds the pages that messages, help texts, scripts and comments name, and that do not exist."""
    command = ["git", "grep", "-InoE", r"[^ ]*docs/[a-z0-9./-]+\.md"]
    for line in subprocess.check_output(command, cwd=ROOT, text=True).splitlines():
        file, number, mention = line.split(":", 2)
        path = mention[mention.rindex("docs/") :]
        if "://" not in mention and not (ROOT / path).is_file():
            yield f"{file}:{number}: {path}: no such file"


def find_pages_missing_from_index() -> Iterator[str]:
    listed = {INDEX.parent / urlsplit(link).path for link in LINK.findall(read_prose(INDEX))}
    for page in sorted(set(INDEX.parent.glob("*/**/*.md")) - listed):
        yield f"{page.relative_to(ROOT)}: the index does not list this page"


def main() -> int:
    pages = list_pages()
    faults = [link for page in pages for link in find_broken_links(page)]
    faults += [*find_missing_named_pages(), *find_pages_missing_from_index()]

    print(*faults, f"{len(pages)} pages, {len(faults)} faults", sep="\n")
    return 1 if faults else 0


if __name__ == "__main__":
    sys.exit(main())
