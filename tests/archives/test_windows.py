"""The archive for Windows under Wine, for a user with a Chinese name. Wine is not Windows."""

import json
import os
import shutil
import subprocess
import zipfile
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path

import pytest
from clerk import COMPANY, CONSOLE, Browser, set_up, sign_in
from installation import REPOSITORY, TIMEOUT_SECONDS, Installation, is_listening, send, wait_for

USER = "张 伟"
VIN = "LSVAU2A37N2100005"
VEHICLES = (
    "车架号,品牌,车型,车辆类别,车辆类型,使用性质,颜色,动力类型,初次登记日期\r\n"
    f"{VIN},大众,朗逸,M1,K33,A,A,汽油,2022-05-10\r\n"
)


class Computer:
    """A Wine prefix with the extracted archive."""

    def __init__(self, folder: Path) -> None:
        self.browser = Browser(folder)
        self.log = folder / "window.txt"
        self.environment = {
            "PATH": f"{folder}:{os.environ['PATH']}",
            "HOME": str(folder),
            "USER": USER,
            "LC_CTYPE": "C.UTF-8",
            "WINEPREFIX": str(folder / "prefix"),
            "WINEDEBUG": "-all",
            "WINEDLLOVERRIDES": "mscoree,mshtml=",
        }
        subprocess.run(["wine", "wineboot", "--init"], env=self.environment, check=True)
        subprocess.run(["wineserver", "--wait"], env=self.environment, check=True)

        drive = folder / "prefix/drive_c"
        library = drive / "windows/system32/bcryptprimitives.dll"
        if not library.exists():
            source = Path(__file__).with_name("random.c")
            subprocess.run(["x86_64-w64-mingw32-gcc", "-shared", "-o", library, source], check=True)

        self.home = drive / "users" / USER / "Tongguan-data"
        self.office = drive / "二手车 出口 (2027)"
        with zipfile.ZipFile(os.environ["ARCHIVE"]) as archive:
            archive.extractall(self.office)
        self.unpacked = next(self.office.iterdir())
        # A server that outlives its commands would hold their pipes open.
        self.switch_on()

    def switch_on(self) -> None:
        quiet = {"env": self.environment, "stdout": subprocess.DEVNULL, "stderr": subprocess.DEVNULL}
        subprocess.run(["wineserver", "--persistent"], check=True, **quiet)
        subprocess.run(["wine", "wineboot"], check=True, **quiet)

    def switch_off(self) -> None:
        subprocess.run(["wineserver", "--kill"], env=self.environment, check=True)

    def run(self, *command: str | Path, cwd: Path, codes: tuple[int, ...] = (0,)) -> str:
        result = subprocess.run(
            ["wine", *command],
            cwd=cwd,
            env=self.environment,
            input=b"\n",
            capture_output=True,
            timeout=TIMEOUT_SECONDS,
        )
        output = result.stdout.decode(errors="replace")
        errors = result.stderr.decode(errors="replace")
        assert result.returncode in codes, output + errors
        return output if result.returncode == 0 else output + errors

    def run_program(self, *arguments: str, cwd: Path, codes: tuple[int, ...] = (0,)) -> str:
        return self.run(self.unpacked / "bin/tongguan.exe", *arguments, cwd=cwd, codes=codes)

    def run_starter(self, *arguments: str, codes: tuple[int, ...] = (0,)) -> str:
        return self.run("cmd", "/c", "Tongguan.cmd", *arguments, cwd=self.unpacked, codes=codes)

    @contextmanager
    def serving(self) -> Iterator[str]:
        """Runs the starter as a double click does, and yields the link that it opens. Then kills the program."""
        with self.log.open("w") as window:
            starter = subprocess.Popen(
                ["wine", "cmd", "/c", "Tongguan.cmd"],
                cwd=self.unpacked,
                env=self.environment,
                stdin=subprocess.DEVNULL,
                stdout=window,
                stderr=window,
            )
        try:
            wait_for("the start", lambda: self.browser.links.read_text() or starter.poll() is not None)
            assert starter.poll() is None
            yield self.browser.take_link()
        finally:
            print(self.log.read_text(errors="replace"))
            subprocess.run(["pkill", "-KILL", "-f", r"tongguan\.exe"], check=False)
            starter.wait(TIMEOUT_SECONDS)
            wait_for("the port to close", lambda: not is_listening(7070))


@pytest.fixture(scope="module")
def prefix(tmp_path_factory):
    computer = Computer(tmp_path_factory.mktemp("wine"))
    yield computer
    computer.switch_off()


@pytest.fixture
def computer(prefix):
    shutil.rmtree(prefix.home, ignore_errors=True)
    return prefix


def enter_company_and_car(computer: Computer) -> None:
    with computer.serving() as link:
        assert COMPANY in set_up(link)
        (computer.home / "cars.csv").write_text(VEHICLES, encoding="gb18030")
        computer.run_starter("import", "cars.csv", "--tenant", "company")


def assert_company_and_car(token: str) -> None:
    assert COMPANY in sign_in()
    vehicle = send(f"http://127.0.0.1:7070/v1/vehicles/{VIN}", headers={"authorization": f"Bearer {token.strip()}"})
    assert "朗逸" in vehicle.body.decode()


def assert_windows_has_company_and_car(computer: Computer) -> None:
    with computer.serving() as link:
        assert link == CONSOLE
        assert_company_and_car(computer.run_starter("token", "--role", "exporter", "--tenant", "company"))


def test_demo_gives_every_expected_result_and_can_be_repeated(computer):
    for _ in range(2):
        results = json.loads(computer.run_starter("demo", "--json"))["results"]

        assert len(results) > 50
        assert [result["name"] for result in results if result["unexpected"]] == []


def test_chinese_list_in_a_folder_with_spaces_gets_the_answers_of_linux(computer):
    cars = (REPOSITORY / "docs/stock.zh.csv").read_text(encoding="utf-8-sig")
    (computer.office / "库存 清单.csv").write_text(cars, encoding="gb18030", newline="\r\n")
    options = ["--to", "RU,KZ,KE", "--all", "--lang", "zh"]
    on_linux = Installation(computer.office).run("check", "库存 清单.csv", *options, check=False).stdout
    workbook = computer.office / "结果 表.xlsx"

    path = f"C:\\{computer.office.name}\\库存 清单.csv"
    on_windows = computer.run_program(
        "check", path, *options, "--result", workbook.name, cwd=computer.office, codes=(1,)
    )

    answers = [line for line in on_linux.splitlines() if line.strip().startswith(("俄罗斯", "哈萨克斯坦", "肯尼亚"))]
    assert len(answers) > 5
    assert [line for line in answers if line not in on_windows] == []
    assert zipfile.is_zipfile(workbook)


def test_second_double_click_opens_the_running_console(computer):
    with computer.serving():
        computer.run_starter()

        assert COMPANY in set_up(computer.browser.take_link())


def test_double_click_on_the_program_itself_makes_no_second_installation(computer):
    error = computer.run_program(cwd=computer.unpacked / "bin", codes=(2,))

    assert "Tongguan.cmd" in error
    assert not (computer.unpacked / "bin/data").exists()


def test_restart_after_a_kill_has_all_data_and_makes_the_daily_backup(computer):
    enter_company_and_car(computer)

    with computer.serving():
        assert_company_and_car(computer.run_starter("token", "--role", "exporter", "--tenant", "company"))
        wait_for("the daily backup", lambda: list(computer.home.glob("data-backups/*.daily.*/backup.json")))
        findings = json.loads(computer.run_starter("doctor", "--json"))

    assert [finding for finding in findings if finding["weight"] == "wrong"] == []


def test_backup_of_the_running_suite_is_restored(computer):
    enter_company_and_car(computer)
    with computer.serving():
        computer.run_program("backup", f"C:\\{computer.office.name}\\备份 一", cwd=computer.home)
    shutil.rmtree(computer.home / "data")

    computer.run_program("restore", f"C:\\{computer.office.name}\\备份 一", "--original-is-stopped", cwd=computer.home)

    assert_windows_has_company_and_car(computer)


def test_lost_database_leaves_an_error_with_a_command_for_the_starter(computer):
    enter_company_and_car(computer)
    (computer.home / "data/registry.db").unlink()

    error = computer.run_starter(codes=(1,))

    assert 'Tongguan.cmd" restore' in error
    assert "Press any key" in error


@pytest.mark.parametrize("by_backup", [False, True], ids=["folder", "backup"])
def test_data_go_to_linux_and_back(computer, tmp_path, by_backup):
    linux = Installation(tmp_path, port=7070)
    enter_company_and_car(computer)

    if by_backup:
        computer.run_starter("backup", "to-linux")
        linux.run("restore", str(computer.home / "to-linux"), "--original-is-stopped")
    else:
        shutil.copytree(computer.home / "data", tmp_path / "data")
    with linux.serving():
        assert_company_and_car(linux.token("exporter", tenant="company"))

    shutil.rmtree(computer.home / "data")
    if by_backup:
        linux.run("backup", str(computer.home / "to-windows"))
        computer.run_starter("restore", "to-windows", "--original-is-stopped")
    else:
        shutil.copytree(tmp_path / "data", computer.home / "data")
    assert_windows_has_company_and_car(computer)


def test_certificates_and_their_log_are_checked_on_the_other_system(computer, tmp_path):
    linux = Installation(tmp_path)
    computer.run_program("demo", "--folder", "of-windows/data", cwd=tmp_path)
    linux.run("demo", "--folder", "of-linux/data")

    on_linux = Installation(tmp_path / "of-windows").run("log", "fsck").stdout
    on_windows = computer.run_program("log", "fsck", cwd=tmp_path / "of-linux")

    assert int(on_linux.split()[0]) == int(on_windows.split()[0]) > 10
