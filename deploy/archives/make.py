#!/usr/bin/env python3
"""Makes a release archive: the program, its starter, the manual and all licences, with a checksum beside it.

The program is built with the profile `dist`, unless --program names one. The archive's path is printed.
"""

import argparse
import hashlib
import json
import os
import re
import shutil
import subprocess
import sys
import tarfile
import tempfile
from dataclasses import dataclass
from pathlib import Path
from typing import Any

HERE = Path(__file__).resolve().parent
ROOT = HERE.parents[1]
LICENCE_FILE = re.compile(r"licen[cs]e|copying|copyright|notice|unlicense", re.IGNORECASE)
# Debian's notices of the libraries that MinGW links into a program.
MINGW_NOTICES = [Path("/usr/share/doc", name, "copyright") for name in ("mingw-w64-common", "gcc-mingw-w64-base")]


@dataclass(frozen=True)
class Platform:
    name: str
    starter: str
    program: str = "tongguan"

    @property
    def is_windows(self) -> bool:
        return self.program.endswith(".exe")


PLATFORMS = {
    "x86_64-unknown-linux-gnu": Platform("linux-x86_64", "tongguan.sh"),
    "aarch64-unknown-linux-gnu": Platform("linux-arm64", "tongguan.sh"),
    "x86_64-pc-windows-gnu": Platform("windows-x86_64", "Tongguan.cmd", "tongguan.exe"),
    "aarch64-apple-darwin": Platform("macos-arm64", "Tongguan.command"),
    "x86_64-apple-darwin": Platform("macos-x86_64", "Tongguan.command"),
}


def read_output(*command: str) -> str:
    return subprocess.check_output(command, cwd=ROOT, encoding="utf-8").strip()


def build_program(target: str, target_folder: Path) -> Path:
    # The program keeps the paths of its sources for its messages, and they must not name the folders of this machine.
    cargo_home = Path(os.environ.get("CARGO_HOME", Path.home() / ".cargo"))
    renamed = [f"{ROOT}=/src", f"{cargo_home}=/cargo"]
    environment = os.environ | {
        "CARGO_INCREMENTAL": "0",
        "CARGO_PROFILE_DIST_STRIP": "symbols",
        "CARGO_ENCODED_RUSTFLAGS": "\x1f".join(f"--remap-path-prefix={pair}" for pair in renamed),
        "CFLAGS": " ".join(f"-ffile-prefix-map={pair}" for pair in renamed if " " not in pair),
    }
    command = ["cargo", "build", "--locked", "--profile", "dist", "--target", target, "--package", "tongguan"]
    subprocess.run(command, cwd=ROOT, env=environment, check=True)
    return target_folder / target / "dist" / PLATFORMS[target].program


def list_linked_crates(target: str, packages: list[dict[str, Any]]) -> list[dict[str, Any]]:
    """The crates of others that the program for this target contains."""
    options = ["--locked", "--package", "tongguan", "--target", target, "--edges", "normal", "--prefix", "none"]
    linked = {tuple(line.split()[:2]) for line in read_output("cargo", "tree", *options).splitlines()}
    return [crate for crate in packages if crate["source"] and (crate["name"], "v" + crate["version"]) in linked]


def is_licence_file(path: Path) -> bool:
    is_named_so = any(LICENCE_FILE.match(name) for name in (path.name, path.parent.name))
    return is_named_so and path.is_file() and path.suffix != ".rs"


def read_standard_text(crate: dict[str, Any]) -> str:
    """The text of a licence that a crate offers, but does not ship."""
    for name in re.split(" OR |/", crate["license"]):
        if (HERE / "licences" / f"{name}.txt").exists():
            return (HERE / "licences" / f"{name}.txt").read_text(encoding="utf-8").strip()
        if name == "Apache-2.0":
            return (ROOT / "LICENSE").read_text(encoding="utf-8").strip()
    sys.exit(f"{crate['name']} ships no text of its licence {crate['license']}; add it to {HERE / 'licences'}")


def format_crate_licences(crates: list[dict[str, Any]]) -> str:
    """Names each crate with its licence, and then prints each distinct text once, also those of bundled C code."""
    names = []
    files_by_text: dict[str, list[str]] = {}
    for crate in sorted(crates, key=lambda crate: (crate["name"], crate["version"])):
        name = f"{crate['name']} {crate['version']}"
        names.append("; ".join(filter(None, [f"{name}: {crate['license']}", *crate["authors"], crate["repository"]])))

        folder = Path(crate["manifest_path"]).parent
        paths = [path for path in sorted(folder.rglob("*")) if is_licence_file(path)]
        for path in paths:
            text = path.read_text(encoding="utf-8", errors="replace").strip()
            files_by_text.setdefault(text, []).append(f"{name}: {path.relative_to(folder).as_posix()}")
        if not paths:
            holders = ", ".join(crate["authors"]) or f"the authors of {crate['name']}"
            files_by_text.setdefault(read_standard_text(crate), []).append(f"{name}: Copyright (c) {holders}")

    introduction = "The program contains these crates. The texts of their licences follow the list."
    texts = ["\n".join(["=" * 100, *files, "", text]) for text, files in files_by_text.items()]
    return "\n\n".join([introduction, "\n".join(names), *texts]) + "\n"


def add_licences(folder: Path, target: str, packages: list[dict[str, Any]]) -> None:
    shutil.copyfile(ROOT / "LICENSE", folder / "LICENSE.txt")

    licences = folder / "licences"
    licences.mkdir()
    crates = format_crate_licences(list_linked_crates(target, packages))
    (licences / "crates.txt").write_text(crates, encoding="utf-8")
    shutil.copyfile(ROOT / "libs/fonts/files/README.md", licences / "fonts.md")
    shutil.copyfile(ROOT / "libs/fonts/files/OFL.txt", licences / "OFL.txt")

    toolchain = Path(read_output("rustc", "--print", "sysroot"))
    shutil.copyfile(toolchain / "share/doc/rust/COPYRIGHT-library.html", licences / "rust-library.html")
    if PLATFORMS[target].is_windows:
        for notice in MINGW_NOTICES:
            shutil.copyfile(notice, licences / f"{notice.parent.name}.txt")


def add_program_and_manual(folder: Path, platform: Platform, program: Path, version: str) -> None:
    # In a subfolder, because a double click on the program itself would keep the data beside it.
    (folder / "bin").mkdir(parents=True)
    shutil.copyfile(program, folder / "bin" / platform.program)
    (folder / "bin" / platform.program).chmod(0o755)

    # The command interpreter of Windows misreads a script with other line ends.
    line_end = "\r\n" if platform.is_windows else "\n"
    starter = (HERE / ("start.cmd" if platform.is_windows else "start.sh")).read_text(encoding="utf-8")
    (folder / platform.starter).write_text(starter, encoding="utf-8", newline=line_end)
    (folder / platform.starter).chmod(0o755)

    # With a byte order mark, an old Notepad recognises the Chinese text too.
    readme = (HERE / "README.txt").read_text(encoding="utf-8").format(version=version, starter=platform.starter)
    (folder / "README.txt").write_text(readme, encoding="utf-8-sig", newline=line_end)
    shutil.copytree(ROOT / "docs", folder / "docs")
    shutil.copyfile(ROOT / "CHANGELOG.md", folder / "CHANGELOG.md")


def remove_owner(member: tarfile.TarInfo) -> tarfile.TarInfo:
    member.uid = member.gid = 0
    member.uname = member.gname = ""
    return member


def pack(folder: Path, platform: Platform, output: Path) -> Path:
    output.mkdir(parents=True, exist_ok=True)
    if platform.is_windows:
        archive = Path(shutil.make_archive(str(output / folder.name), "zip", folder.parent, folder.name))
    else:
        archive = output / f"{folder.name}.tar.gz"
        with tarfile.open(archive, "w:gz") as file:
            file.add(folder, folder.name, filter=remove_owner)

    checksum = hashlib.sha256(archive.read_bytes()).hexdigest()
    Path(f"{archive}.sha256").write_text(f"{checksum}  {archive.name}\n", newline="\n")
    return archive


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("target", nargs="?", choices=PLATFORMS, help="by default that of this machine")
    parser.add_argument("--program", type=Path, help="a program for that target, which is packed as it is")
    parser.add_argument("--output", type=Path, help="the folder of the archive; by default target/archives")
    parser.add_argument("--tag", help="fail unless this tag, such as v1.2.3, names the program's version")
    arguments = parser.parse_args()

    target = arguments.target or read_output("rustc", "--print", "host-tuple")
    if target not in PLATFORMS:
        parser.error(f"there is no archive for {target}; name one of these targets: {', '.join(PLATFORMS)}")
    if arguments.program and not arguments.program.is_file():
        parser.error(f"{arguments.program} is not a file")
    platform = PLATFORMS[target]

    metadata = json.loads(read_output("cargo", "metadata", "--locked", "--format-version", "1"))
    version = next(crate["version"] for crate in metadata["packages"] if crate["name"] == "tongguan")
    if arguments.tag not in (None, f"v{version}"):
        parser.error(f"the tag is {arguments.tag}, but the program's version is {version}")
    target_folder = Path(metadata["target_directory"])

    with tempfile.TemporaryDirectory() as work:
        folder = Path(work, f"tongguan-{version}-{platform.name}")
        folder.mkdir()
        # First, so that a missing licence does not waste a build.
        add_licences(folder, target, metadata["packages"])
        add_program_and_manual(folder, platform, arguments.program or build_program(target, target_folder), version)
        print(pack(folder, platform, (arguments.output or target_folder / "archives").resolve()))


if __name__ == "__main__":
    try:
        main()
    except (OSError, subprocess.CalledProcessError) as error:
        sys.exit(f"no archive was made: {error}")
