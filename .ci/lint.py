#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""Runs the linters on every file that .ci/unlinted.txt does not list, or on the files that are named.

usage: lint.py [--deep] BUILD_DIRECTORY [FILE ...]
"""
import hashlib
import json
import os
import re
import shlex
import subprocess
import sys
import threading
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path
from typing import NamedTuple

CLANG_TIDY = "clang-tidy-22"  # skips system headers, where older versions spend most of their time
# How many states the analyzer visits in one function. Most functions have fewer than the first limit, and the few
# others take most of the time. The second limit, for --deep, is Clang's own for its shallow mode.
QUICK_STATES, DEEP_STATES = 10_000, 75_000
CLANG = "clang++-22"
CLANG_FORMAT = "clang-format-22"
FOLDERS = (".ci", "app", "raftcore", "resources", "tests", "translations", "ui")
LANGUAGES = {".cpp": "c++", ".h": "c++", ".py": "python", ".sh": "shell", ".bash": "shell", ".js": "js", ".go": "go"}
INCLUDE = re.compile(r'^#include "([^"]+)"', re.MULTILINE)
FOR_WINDOWS = ["--target=x86_64-w64-mingw32", "-DEDQUOT=1295"]  # as in resources/cmake/windows.cmake
PRECOMPILING = threading.Lock()


class Compilation(NamedTuple):
    unit: Path
    flags: list[str]  # include paths and macros


def language_of(file: Path) -> str | None:
    if not file.suffix and re.match(rb"#!.*\b(ba)?sh\b", file.read_bytes()):
        return "shell"
    return LANGUAGES.get(file.suffix)


def new_files() -> list[Path]:
    """Needs no git history, so that a shallow clone or an archive gets the same checks."""
    old = set(Path(".ci/unlinted.txt").read_text(encoding="utf-8").splitlines())
    files = [*Path().iterdir(), *(file for folder in FOLDERS for file in Path(folder).rglob("*"))]
    return sorted(file for file in files if file.is_file() and str(file) not in old and language_of(file))


def compilations(build: Path) -> dict[Path, Compilation]:
    """How each source is compiled. A unity build lists only the files that include the sources."""
    found = {}
    for entry in json.loads((build / "compile_commands.json").read_text(encoding="utf-8")):
        words = shlex.split(entry["command"])
        kept = [word for before, word in zip(words, words[1:])
                if word.startswith(("-D", "-I", "-isystem", "-std=", "-fPI")) or before == "-isystem"]
        file = Path(entry["file"])
        sources = INCLUDE.findall(file.read_text(encoding="utf-8")) if file.parent.name == "Unity" else [file]
        for source in sources:
            found[Path(os.path.relpath(source))] = Compilation(file, kept)
    return found


def with_includes(file: Path) -> set[Path]:
    found, waiting = {file}, [file]
    while waiting:
        for header in map(Path, INCLUDE.findall(waiting.pop().read_text(encoding="utf-8"))):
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


def precompiled(read: list[Path], flags: list[str], build: Path, made: set[Path]) -> list[str]:
    """The flags that spare a source from reading the trace's headers again, and Qt's if it uses them."""
    if Path("raftcore/trace/event.h") not in read or Path("raftcore/platform/windows/win32.h") in read:
        return []
    header = Path("ui/precompiled.h" if "-DQT_WIDGETS_LIB" in flags
                  else "raftcore/precompiled.h" if "-DQT_CORE_LIB" in flags else "raftcore/trace/clusterstate.h")
    macros = [flag for flag in flags if flag in ("-DQT_NO_CAST_FROM_ASCII", "-DQT_NO_KEYWORDS", "-DQT_NO_FOREACH")]
    result = build / "lint" / f"{header.parent.name}{''.join(macros)}.pch"
    with PRECOMPILING:
        if result not in made:
            others = [flag for flag in flags if not flag.startswith("-D")]
            subprocess.run([CLANG, "-xc++-header", "-w", "-fpch-instantiate-templates", *others, *macros, str(header),
                            "-o", str(result)], check=True)
            made.add(result)
    return ["-include-pch", str(result)]


def tidy_passes(files: list[Path], build: Path, states: int) -> bool:
    """Sources that are compiled as one unit are checked as one, because most of the time goes into their headers.
    A header is checked with a new source that includes it, or else by itself. Clean results are remembered."""
    compiled = compilations(build)
    includes = {file: with_includes(file) for file in files}
    covered = {header for file in files if file.suffix == ".cpp" for header in includes[file] - {file}}
    units: dict[Path, list[Path]] = {}
    for file in files:
        if file not in covered:
            units.setdefault(compiled[file].unit if file in compiled else file, []).append(file)
    (build / "lint").mkdir(exist_ok=True)
    made: set[Path] = set()

    def check(sources: list[Path]) -> bool:
        file = sources[0]
        nearest = file if file in compiled else max(compiled, key=lambda other: len(os.path.commonpath([file, other])))
        if file == Path("tests/windows/live_test.cpp"):  # It needs Qt's headers.
            nearest = Path("raftcore/network/udpport.cpp")
        if len(sources) > 1:  # The analyzer looks into included sources only if the unit has this name.
            file = build / "lint" / f"UnifiedSource-{'-'.join(file.parts)}"
            file.write_text("".join(f'#include "{each.resolve()}"\n' for each in sources), encoding="utf-8")
        read = sorted({each for source in sources for each in includes[source]})
        only = json.dumps([{"name": f"/{each}"} for each in read if each in files])
        command = [CLANG_TIDY, "--quiet", "--warnings-as-errors=*", "--config-file=.clang-tidy", "--header-filter=.*",
                   f"--line-filter={only}", str(file),
                   "--", "-xc++", "-w", "-Wno-everything",
                   "-Xclang", "-analyzer-config", "-Xclang", f"mode=shallow,max-nodes={states}",
                   *compiled[nearest].flags, *(FOR_WINDOWS if "windows" in file.parts else [])]
        digest = hashlib.sha256(repr(command).encode())
        for each in [Path(".clang-tidy"), *read]:
            digest.update(each.read_bytes())
        stamp = build / "lint" / digest.hexdigest()
        if not stamp.exists() and passes(command + precompiled(read, compiled[nearest].flags, build, made)):
            stamp.touch()
        return stamp.exists()

    with ThreadPoolExecutor(os.cpu_count()) as pool:
        return all(list(pool.map(check, sorted(units.values(), key=len, reverse=True))))


def main(build: Path, named: list[str], is_deep: bool) -> int:
    files = [Path(name) for name in named] or new_files()
    cpp, python, shell, scripts, go = ([file for file in files if language_of(file) == each]
                                       for each in ("c++", "python", "shell", "js", "go"))
    os.environ["NODE_PATH"] = "/usr/share/nodejs"  # Debian's modules, which a Node.js from elsewhere does not search
    # Like GCC in common.sh, clang-tidy saves almost a tenth of its time with these settings of glibc's malloc.
    os.environ.setdefault("GLIBC_TUNABLES",
                          "glibc.malloc.hugetlb=1:glibc.malloc.top_pad=67108864:glibc.malloc.tcache_count=1000")
    checks = [
        ([CLANG_FORMAT, "--dry-run", "--Werror"], cpp),
        (["flake8", "--max-line-length=120"], python),
        (["mypy", "--strict", "--follow-imports=silent", f"--cache-dir={build}/mypy"],
         [file for file in python if file.parts[0] != "tests"]),
        (["shellcheck", "--external-sources"], shell),
        (["eslint", "--format=unix", "--max-warnings=0"], scripts),
        *((["tsc", "--project"], [folder]) for folder in {file.parent for file in scripts if file.parts[0] != "tests"}),
        (["gofmt", "-d"], go),  # the tap's test runs go vet, because the shim compiles only inside a lab
    ]
    results = [passes([*command, *map(str, inputs)]) for command, inputs in checks if inputs]
    is_clean = tidy_passes(cpp, build, DEEP_STATES if is_deep else QUICK_STATES) and all(results)
    print(f"Lint: {len(files)} files, {'clean' if is_clean else 'FAILED'}")
    return 0 if is_clean else 1


if __name__ == "__main__":
    arguments = [each for each in sys.argv[1:] if each != "--deep"]
    if not arguments:
        sys.exit(__doc__)
    sys.exit(main(Path(arguments[0]), arguments[1:], "--deep" in sys.argv))
