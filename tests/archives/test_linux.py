"""The archive for Linux, started by a user without rights on a Debian without added packages."""

import json
import os
import pty
import signal
import subprocess
from pathlib import Path

import pytest
from clerk import COMPANY, CONSOLE, Browser, set_up, sign_in
from installation import TIMEOUT_SECONDS

NOBODY = 65534
HOME = "/home/张 伟"


@pytest.fixture(scope="module")
def system(tmp_path_factory):
    root = tmp_path_factory.mktemp("debian")
    subprocess.run(["tar", "-C", root, "-xf", os.environ["BARE_DEBIAN"]], check=True)
    subprocess.run(["mount", "-t", "proc", "proc", root / "proc"], check=True)
    home = root / HOME[1:]
    for version in ("old version", "new version"):
        (home / version).mkdir(parents=True)
        subprocess.run(["tar", "-C", home / version, "--strip-components=1", "-xf", os.environ["ARCHIVE"]], check=True)
    os.chown(home, NOBODY, NOBODY)
    root.chmod(0o755)
    return root


def start(system: Path, version: str, *arguments: str, **options) -> subprocess.Popen:
    chroot = ["/usr/sbin/chroot", f"--userspec={NOBODY}:{NOBODY}", system]
    environment = {"HOME": HOME, "PATH": "/usr/local/bin:/usr/bin"}
    options = {"stdin": subprocess.DEVNULL, "stdout": subprocess.PIPE} | options
    command = [*chroot, f"{HOME}/{version}/tongguan.sh", *arguments]
    return subprocess.Popen(command, env=environment, start_new_session=True, **options)


def test_demo_gives_every_expected_result(system):
    demo = start(system, "old version", "demo", "--json")

    output, _ = demo.communicate(timeout=TIMEOUT_SECONDS)

    results = json.loads(output)["results"]
    assert demo.returncode == 0
    assert len(results) > 50
    assert [result["name"] for result in results if result["unexpected"]] == []


def test_new_version_finds_the_company_of_the_old_one(system):
    browser = Browser(system / "usr/local/bin")
    old = start(system, "old version")
    assert COMPANY in set_up(browser.take_link())

    assert start(system, "new version").wait(TIMEOUT_SECONDS) == 0
    assert browser.take_link() == CONSOLE

    os.killpg(old.pid, signal.SIGHUP)
    old.communicate(timeout=TIMEOUT_SECONDS)
    new = start(system, "new version")
    assert browser.take_link() == CONSOLE
    assert COMPANY in sign_in()
    os.killpg(new.pid, signal.SIGHUP)
    new.communicate(timeout=TIMEOUT_SECONDS)


def test_error_stays_on_the_screen_until_enter(system):
    configuration = system / HOME[1:] / "Tongguan-data/tongguan.toml"
    start(system, "new version", "--version").communicate(timeout=TIMEOUT_SECONDS)
    configuration.write_text("[sever]\n")
    keyboard, terminal = pty.openpty()

    starter = start(system, "new version", stdin=terminal, stderr=subprocess.PIPE, text=True)
    error = "".join(starter.stderr.readline() for _ in range(3))
    configuration.unlink()

    assert "sever" in error and "Press Enter" in error
    assert starter.poll() is None
    os.write(keyboard, b"\n")
    assert starter.wait(TIMEOUT_SECONDS) == 2
