"""A PostgreSQL server of a test, from the programs in the folder that POSTGRES_BIN names."""

import os
import shutil
import subprocess
import tempfile
from collections.abc import Iterator
from contextlib import contextmanager
from dataclasses import dataclass
from pathlib import Path
from typing import Any

from installation import REPOSITORY, ROLES, free_port, running, wait_for

PASSWORD = "made-up-password"
# PostgreSQL and PgBouncer refuse to run as root.
UNPRIVILEGED: dict[str, Any] = {"user": "nobody"} if os.geteuid() == 0 else {}


def password_of(user: str) -> str:
    return f"{PASSWORD}-{user}"


def program(name: str) -> Path:
    return Path(os.environ["POSTGRES_BIN"]) / name


@contextmanager
def unprivileged_folder() -> Iterator[Path]:
    with tempfile.TemporaryDirectory(prefix="tongguan-outside-") as folder:
        if UNPRIVILEGED:
            shutil.chown(folder, **UNPRIVILEGED)
        yield Path(folder)


def psql(url: str, *arguments: str) -> subprocess.CompletedProcess[str]:
    environment = {name: value for name, value in os.environ.items() if not name.startswith("PG")}
    return subprocess.run(
        [program("psql"), "--no-psqlrc", url, *arguments],
        env=environment | {f"TONGGUAN_DB_PASSWORD_{role.upper()}": password_of(role) for role in ROLES},
        capture_output=True,
        text=True,
    )


@dataclass
class Postgres:
    port: int
    folder: Path

    def url(self, user: str, database: str | None = None) -> str:
        return f"postgres://{user}:{password_of(user)}@127.0.0.1:{self.port}/{database or user}"

    def create_databases(self, user: str = "postgres") -> None:
        result = psql(self.url(user, "postgres"), "--file", str(REPOSITORY / "deploy/postgres/init.sql"))
        assert result.returncode == 0, result.stderr


@contextmanager
def running_postgres(folder: Path, *settings: str) -> Iterator[Postgres]:
    """Starts a server in a folder of `unprivileged_folder`. Its superuser is `postgres`."""
    password_file = folder / "password"
    password_file.write_text(password_of("postgres"))
    password_file.chmod(0o644)
    initdb = [program("initdb"), folder / "data", "-U", "postgres", "-A", "password", "--pwfile", password_file]
    subprocess.run(
        [*initdb, "-E", "UTF8", "--locale=C", "--no-sync"], check=True, capture_output=True, cwd=folder, **UNPRIVILEGED
    )

    server = Postgres(free_port(), folder)
    settings += ("listen_addresses=127.0.0.1", f"port={server.port}", "unix_socket_directories=", "max_connections=200")
    command = [program("postgres"), "-D", folder / "data", *(f"--{setting}" for setting in settings)]
    with running(command, server.port, folder / "postgres.log", cwd=folder, **UNPRIVILEGED):
        wait_for("PostgreSQL", lambda: psql(server.url("postgres"), "-c", "select 1").returncode == 0)
        yield server
