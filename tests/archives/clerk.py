"""What a clerk does in the console, on the default port."""

from pathlib import Path
from urllib.parse import urlencode
from urllib.request import HTTPCookieProcessor, ProxyHandler, build_opener

from installation import EXPORTER, TIMEOUT_SECONDS, wait_for

CONSOLE = "http://127.0.0.1:7070/console"
COMPANY = "远航 二手车出口有限公司"
ACCOUNT = {"login": "clerk", "password": "kettle umbrella granite 47"}


class Browser:
    """Stands in for the system's browser: `xdg-open` in its folder records each link."""

    def __init__(self, folder: Path) -> None:
        self.links = folder / "links"
        self.links.write_text("")
        self.links.chmod(0o666)
        (folder / "xdg-open").write_text('#!/bin/sh\necho "$1" >>"${0%/*}/links"\n')
        (folder / "xdg-open").chmod(0o755)

    def take_link(self) -> str:
        link = wait_for("the browser to be opened", lambda: self.links.read_text().strip())
        self.links.write_text("")
        return link


def submit(url: str, fields: dict[str, str]) -> str:
    """Sends a form in a new session, and returns the page "Company" of that session."""
    opener = build_opener(ProxyHandler({}), HTTPCookieProcessor())
    opener.open(url, urlencode(fields).encode(), TIMEOUT_SECONDS).close()
    with opener.open(f"{CONSOLE}/company", timeout=TIMEOUT_SECONDS) as page:
        return page.read().decode()


def set_up(link: str) -> str:
    return submit(link.partition("?")[0], {"company_name": COMPANY, "company_code": EXPORTER, **ACCOUNT})


def sign_in() -> str:
    return submit(f"{CONSOLE}/sign-in", ACCOUNT)
