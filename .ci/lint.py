#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""Runs the linters on every file that .ci/unlinted.txt does not list, or on those of them that are named.

usage, at the top of the repository: .ci/lint.py [--deep] BUILD_DIRECTORY [FILE_OR_FOLDER ...]
"""
import json
import os
import re
import subprocess
import sys
from pathlib import Path

import condaforge
import units

CLANG_TIDY = "clang-tidy-22"  # skips system headers, where older versions spend most of their time
# How many states the analyzer visits in one function. Most functions have fewer than the first limit, and the few
# others take most of the time. The second limit, for --deep, is Clang's own for its shallow mode.
QUICK_STATES, DEEP_STATES = 10_000, 75_000
CLANG_FORMAT = "clang-format-22"
FOLDERS = (".ci", "app", "raftcore", "resources", "tests", "translations", "ui")
LANGUAGES = {".cpp": "c++", ".h": "c++", ".py": "python", ".sh": "shell", ".bash": "shell", ".js": "js", ".go": "go"}


def language_of(file: Path) -> str | None:
    if not file.suffix and re.match(rb"#!.*\b(ba)?sh\b", file.read_bytes()):
        return "shell"
    return LANGUAGES.get(file.suffix)


def new_files() -> list[Path]:
    """Needs no git history, so that a shallow clone or an archive gets the same checks."""
    old = set(Path(".ci/unlinted.txt").read_text(encoding="utf-8").splitlines())
    files = [*Path().iterdir(), *(file for folder in FOLDERS for file in Path(folder).rglob("*"))]
    return sorted(file for file in files if file.is_file() and str(file) not in old and language_of(file))


def with_includes(file: Path) -> set[Path]:
    found, waiting = {file}, [file]
    while waiting:
        for header in map(Path, units.INCLUDE.findall(waiting.pop().read_text(encoding="utf-8"))):
            if header not in found and header.is_file():
                found.add(header)
                waiting.append(header)
    return found


def passes(command: list[str]) -> bool:
    try:
        done = subprocess.run(command, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True, check=False)
    except FileNotFoundError:
        print(f"{command[0]} is not installed", flush=True)
        return False
    is_clean = done.returncode == 0 and not (command[0] == "gofmt" and done.stdout)
    if not is_clean:
        print(done.stdout, flush=True)
    return is_clean


def tidy_passes(files: list[Path], build: Path, states: int) -> bool:
    """A header is checked with a new source that includes it, or else as if it were a source."""
    compiled = units.compilations(build)
    includes = {file: with_includes(file) for file in files}
    covered = {header for file in files if file.suffix == ".cpp" for header in includes[file] - {file}}

    def check_of(sources: list[Path]) -> units.Check:
        file = units.joined(sources, build / "lint")
        read = sorted({each for source in sources for each in includes[source]}.intersection(files))
        flags = ["-xc++", "-w", "-Wno-everything", *units.flags_of(sources, compiled),
                 *(units.for_windows(build) if "windows" in sources[0].parts else units.for_this_system())]
        command = [CLANG_TIDY, "--quiet", "--warnings-as-errors=*", "--config-file=.clang-tidy", "--header-filter=.*",
                   f"--line-filter={json.dumps([{'name': f'/{each}'} for each in read])}", str(file),
                   "--", "-Xclang", "-analyzer-config", "-Xclang", f"mode=shallow,max-nodes={states}", *flags]
        return units.Check(command, file, flags, (Path(".clang-tidy"),))

    checks = [check_of(sources) for sources in units.grouped(set(files) - covered, compiled)]
    return units.count_clean(checks, passes) == len(checks)


def files_named(name: str, linted: list[Path]) -> list[Path]:
    path = Path(os.path.relpath(Path(name).resolve()))
    if not path.exists():
        sys.exit(f"{name} does not exist.")
    files = [file for file in linted if file.is_relative_to(path)]
    if not files:
        print(f"Skipping {name}: it is listed in .ci/unlinted.txt, or no linter reads it.")
    return files


def main(build: Path, named: list[str], is_deep: bool) -> int:
    if not (build / "compile_commands.json").is_file():
        sys.exit(f"{build} is not a build directory. Name one first, or make one with:\n"
                 "    cmake --preset release && cmake --build build --target mocs")
    files = new_files()
    if named:
        files = sorted({file for name in named for file in files_named(name, files)})
    if not files:
        sys.exit("Lint: there is no file to check")
    cpp, python, shell, scripts, go = ([file for file in files if language_of(file) == each]
                                       for each in ("c++", "python", "shell", "js", "go"))
    linters = condaforge.javascript_linters(build) if scripts else Path()
    os.environ["CONDA_PREFIX"] = str(linters)  # Their launchers need it.
    os.environ["NODE_PATH"] = str(linters / "lib/node_modules")  # for the configuration, which imports ESLint
    checks = [
        ([CLANG_FORMAT, "--dry-run", "--Werror"], cpp),
        (["flake8", "--max-line-length=120"], python),
        (["mypy", "--strict", "--follow-imports=silent", f"--cache-dir={build}/mypy"],
         [file for file in python if file.parts[0] != "tests"]),
        (["shellcheck", "--external-sources"], shell),
        ([f"{linters}/bin/eslint", "--config=.ci/eslint.config.js", "--max-warnings=0"], scripts),
        *(([f"{linters}/bin/tsc", "--project"], [folder])
          for folder in {file.parent for file in scripts if file.parts[0] not in ("tests", ".ci")}),
        (["gofmt", "-d"], go),  # the tap's test runs go vet, because the shim compiles only inside a lab
    ]
    results = [passes([*command, *map(str, inputs)]) for command, inputs in checks if inputs]
    is_clean = tidy_passes(cpp, build, DEEP_STATES if is_deep else QUICK_STATES) and all(results)
    print(f"Lint: {len(files)} files, {'clean' if is_clean else 'FAILED'}")
    return 0 if is_clean else 1


if __name__ == "__main__":
    arguments = [each for each in sys.argv[1:] if each != "--deep"]
    if not arguments or any(each.startswith("-") for each in arguments) or not Path(".ci").is_dir():
        sys.exit(__doc__)
    sys.exit(main(Path(arguments[0]), arguments[1:], "--deep" in sys.argv))
