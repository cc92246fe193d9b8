"""Generates the messages and the gRPC stubs from the schema while pip builds the package."""

from __future__ import annotations

import os
import re
import shutil
import subprocess
import sys
import sysconfig
import tempfile
from pathlib import Path
from typing import Any

from hatchling.builders.hooks.plugin.interface import BuildHookInterface

# A method that only the services of an installation may call, with its comment, as `buf format` lays it out.
PEER_METHOD = re.compile(
    r"""
    (?:^[ ]{2}//.*\n)*
    ^[ ]{2}rpc[ ].*\n
    (?:[ ]{4}.*\n)*
    [ ]{4}option[ ]\(common\.v1\.scope\)[ ]=[ ]"\w+\.peer";\n
    (?:[ ]{4}.*\n)*
    [ ]{2}}\n
    """,
    re.MULTILINE | re.VERBOSE,
)


def find_schema(root: Path) -> Path:
    """Returns the folder `proto`: a source distribution carries a copy, a clone has it three folders up."""
    for folder in (root, *root.parents[2:3]):
        if (folder / "proto" / "tongguan").is_dir():
            return folder / "proto"
    raise FileNotFoundError(
        f"{root} has no schema. Build from a whole clone of the repository or from a source distribution: "
        'pip install "git+URL#subdirectory=libs/clients/python"'
    )


def copy_public_schema(schema: Path, target: Path) -> None:
    """Copies the schema without its peer methods. protoc has no option that leaves a method out."""
    shutil.copytree(schema, target, dirs_exist_ok=True, copy_function=shutil.copyfile)
    for file in target.glob("tongguan/**/*.proto"):
        file.write_text(PEER_METHOD.sub("", file.read_text(encoding="utf-8")), encoding="utf-8")


def generate(schema: Path, output: Path) -> None:
    """Writes modules and type stubs. google/api and google/type are left out: googleapis-common-protos has them."""
    files = sorted(str(file.relative_to(schema)) for file in schema.glob("tongguan/**/*.proto"))
    options = [f"--{kind}_out={output}" for kind in ("python", "grpc_python")]
    # mypy-protobuf writes the stubs: unlike protoc's own, they pass mypy in strict mode and keep the schema's comments.
    options += [f"--{kind}_out=quiet:{output}" for kind in ("mypy", "mypy_grpc")]
    # protoc finds its plugins on PATH, and a virtual environment need not be activated.
    path = os.pathsep.join([sysconfig.get_path("scripts"), os.environ.get("PATH", os.defpath)])

    with tempfile.TemporaryDirectory() as public_schema:
        copy_public_schema(schema, Path(public_schema))
        command = [sys.executable, "-m", "grpc_tools.protoc", f"-I{public_schema}", *options, *files]
        subprocess.run(command, check=True, env={**os.environ, "PATH": path})


class GenerateFromSchema(BuildHookInterface[Any]):
    """The build hook that pyproject.toml names."""

    def initialize(self, version: str, build_data: dict[str, Any]) -> None:
        """Adds the schema to a source distribution, and the generated modules to a wheel."""
        root = Path(self.root)
        schema = find_schema(root)
        if self.target_name == "sdist":
            build_data["force_include"][str(schema)] = "proto"
        elif version == "editable":  # imports come from src/ then, so the modules must be there; git ignores them
            generate(schema, root / "src")
        else:
            self.generated = tempfile.TemporaryDirectory()
            generate(schema, Path(self.generated.name))
            build_data["force_include"][str(Path(self.generated.name, "tongguan"))] = "tongguan"

    def finalize(self, version: str, build_data: dict[str, Any], artifact_path: str) -> None:
        """Removes the temporary folder."""
        if hasattr(self, "generated"):
            self.generated.cleanup()
