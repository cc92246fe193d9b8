"""The newest PostgreSQL with TLS, compared with psql; PgBouncer; a managed service without a superuser."""

import re
import subprocess
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path

import pytest
from installation import REPOSITORY, ROLES, Installation, free_port, running
from postgres import PASSWORD, UNPRIVILEGED, Postgres, password_of, psql, running_postgres, unprivileged_folder


def create_certificate(folder: Path, name: str, *extensions: str) -> None:
    command = [
        "openssl",
        "req",
        "-new",
        "-x509",
        "-days",
        "2",
        "-nodes",
        "-subj",
        "/CN=localhost",
        "-keyout",
        f"{name}.key",
        "-out",
        f"{name}.crt",
    ]
    command += [option for extension in extensions for option in ("-addext", extension)]
    subprocess.run(command, cwd=folder, check=True, capture_output=True, **UNPRIVILEGED)


def tls_settings(folder: Path) -> tuple[str, ...]:
    return ("ssl=on", f"ssl_cert_file={folder}/server.crt", f"ssl_key_file={folder}/server.key")


@pytest.fixture(scope="module")
def server() -> Iterator[Postgres]:
    """A server whose certificate names `localhost`, but not 127.0.0.1."""
    with unprivileged_folder() as folder:
        for name in ("server", "other"):
            create_certificate(folder, name, "basicConstraints=critical,CA:FALSE", "subjectAltName=DNS:localhost")
        with running_postgres(folder, *tls_settings(folder)) as postgres:
            postgres.create_databases()
            yield postgres


@pytest.fixture
def fresh_server() -> Iterator[Postgres]:
    """A server for one suite, because a suite binds its databases to its keys."""
    with unprivileged_folder() as folder, running_postgres(folder) as postgres:
        postgres.create_databases()
        yield postgres


def migrate_registry(installation: Installation, url: str) -> subprocess.CompletedProcess[str]:
    installation.variables["TONGGUAN_REGISTRY__DATABASE__URL"] = url
    return installation.run("migrate", "registry", check=False)


@pytest.mark.parametrize(
    ("host", "query", "is_accepted"),
    [
        ("localhost", "sslmode=require", True),
        ("localhost", "sslrootcert=system", False),
        ("localhost", "sslmode=require&sslrootcert=system", False),
        ("localhost", "sslmode=require&sslrootcert={folder}/other.crt", False),
        ("127.0.0.1", "sslmode=require&sslrootcert={folder}/server.crt", True),
        ("127.0.0.1", "sslmode=verify-full&sslrootcert={folder}/server.crt", False),
        ("localhost", "sslmode=verify-full&sslrootcert={folder}/server.crt", True),
        ("localhost", "sslmode=disable&channel_binding=require", False),
        ("localhost", "sslMode=verify-full", False),
        ("localhost", "host=127.0.0.1,localhost&port={port},{port}", True),
    ],
)
def test_url_is_accepted_as_psql_accepts_it(
    installation: Installation, server: Postgres, host: str, query: str, is_accepted: bool
) -> None:
    url = server.url("registry").replace("127.0.0.1", host) + "?" + query.format(folder=server.folder, port=server.port)

    ours = migrate_registry(installation, url)
    theirs = psql(url, "-c", "select 1")

    assert (theirs.returncode == 0) == is_accepted, theirs.stderr
    assert (ours.returncode == 0) == is_accepted, ours.stderr
    assert PASSWORD not in ours.stdout + ours.stderr


@pytest.mark.parametrize(
    ("query", "named"),
    [
        ("channel_binding=require", "cannot enforce channel_binding"),
        ("sslmode=verify-full&sslrootcert=absent.crt", "absent.crt"),
        ("sslrootcert=system", "certificate"),
    ],
)
def test_refusal_names_its_cause(installation: Installation, server: Postgres, query: str, named: str) -> None:
    installation.variables["TONGGUAN_REGISTRY__DATABASE__URL"] = f"{server.url('registry')}?{query}"

    severity, message = installation.diagnose("registry database")

    assert severity == "wrong"
    assert named in message and "not reachable" not in message


@pytest.mark.parametrize(
    ("extensions", "advice"),
    [
        (("basicConstraints=critical,CA:TRUE", "subjectAltName=DNS:localhost"), "CA:FALSE"),
        (("basicConstraints=critical,CA:FALSE",), "subjectAltName"),
    ],
)
def test_certificate_that_only_libpq_accepts_gets_advice(
    installation: Installation, extensions: tuple[str, ...], advice: str
) -> None:
    with unprivileged_folder() as folder:
        create_certificate(folder, "server", *extensions)
        with running_postgres(folder, *tls_settings(folder)) as postgres:
            url = (
                postgres.url("postgres").replace("127.0.0.1", "localhost")
                + f"?sslmode=verify-full&sslrootcert={folder}/server.crt"
            )

            assert psql(url, "-c", "select 1").returncode == 0
            assert advice in migrate_registry(installation, url).stderr


def test_nul_in_a_text_is_no_server_error(installation: Installation, fresh_server: Postgres) -> None:
    paths = ["/v1/vehicles?exporter=a%00b", "/v1/vehicles?plate=a%00b", "/v1/inspectionBodies/a%00b", "/v1/markets/a%00b"]
    installation.use_databases(fresh_server.url)
    installation.run("migrate")

    with installation.serving():
        token = installation.token("operator")
        statuses = [installation.call(token, "GET", path).status for path in paths]

    assert 400 in statuses and set(statuses) <= {200, 400, 404}, statuses


def documented_pgbouncer_lines() -> str:
    lines = re.search(r"```ini\n\[pgbouncer\]\n(.*?)```", (REPOSITORY / "docs/operation/databases.md").read_text(), re.DOTALL)
    assert lines
    return lines[1]


@contextmanager
def through_pgbouncer(installation: Installation, server: Postgres, lines: str) -> Iterator[None]:
    port = free_port()
    with unprivileged_folder() as folder:
        (folder / "users.txt").write_text("".join(f'"{role}" "{password_of(role)}"\n' for role in ROLES))
        (folder / "pgbouncer.ini").write_text(
            f"[databases]\n* = host=127.0.0.1 port={server.port}\n"
            f"[pgbouncer]\nlisten_addr = 127.0.0.1\nlisten_port = {port}\nunix_socket_dir =\nauth_file = users.txt\n{lines}"
        )
        installation.use_databases(lambda role: server.url(role).replace(f":{server.port}/", f":{port}/"))

        with running(["pgbouncer", "pgbouncer.ini"], port, folder / "log", cwd=folder, **UNPRIVILEGED):
            yield


@pytest.mark.parametrize("lines", ["", documented_pgbouncer_lines()], ids=["defaults", "documented"])
def test_suite_serves_through_pgbouncer(installation: Installation, fresh_server: Postgres, lines: str) -> None:
    with through_pgbouncer(installation, fresh_server, lines):
        installation.run("migrate")
        with installation.serving():
            assert installation.call(installation.token("exporter"), "GET", "/v1/vehicles").status == 200
        assert installation.diagnose("registry database")[0] == "good"


def test_transaction_mode_keeps_no_lock_of_a_migration_and_doctor_names_it(installation: Installation, fresh_server: Postgres) -> None:
    # In turn, each transaction gets another session, as it does beside a busy replica.
    lines = "pool_mode = transaction\nserver_round_robin = 1\nmin_pool_size = 4\n"
    installation.variables |= {f"TONGGUAN_{role.upper()}__DATABASE__AUTO_MIGRATE": "true" for role in ROLES}

    with through_pgbouncer(installation, fresh_server, lines):
        for _ in range(3):
            with installation.serving():
                assert installation.call(installation.token("exporter"), "GET", "/v1/vehicles").status == 200
                installation.run("migrate")

        locks = psql(fresh_server.url("postgres"), "-Atc", "select count(*) from pg_locks where locktype = 'advisory'")
        assert locks.stdout.strip() == "0"
        assert "transaction mode" in installation.diagnose("registry database")[1]


def test_databases_are_created_without_a_superuser(installation: Installation) -> None:
    with unprivileged_folder() as folder, running_postgres(folder) as postgres:
        created = psql(postgres.url("postgres"), "-c", f"create role master login createdb createrole password '{password_of('master')}'")
        assert created.returncode == 0, created.stderr

        postgres.create_databases("master")
        postgres.create_databases("master")

        assert migrate_registry(installation, postgres.url("registry")).returncode == 0
        assert "permission denied" in psql(postgres.url("registry", "clearance"), "-c", "select 1").stderr
