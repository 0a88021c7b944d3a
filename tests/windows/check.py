#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""Checks on Debian that the sources still suit Windows. It has MinGW and Wine for that, but no Qt for Windows.

usage: check.py platform BUILD_DIRECTORY    compiles the platform layer with MinGW, and runs its tests under Wine
       check.py syntax BUILD_DIRECTORY      parses all other sources as for Windows, with this system's headers of Qt
"""
import os
import subprocess
import sys
import tempfile
from pathlib import Path

sys.path.insert(0, str(Path(__file__).resolve().parents[2] / ".ci"))
import condaforge  # noqa: E402
import units  # noqa: E402

SOURCE = Path(__file__).resolve().parents[2]
WINE = Path("/usr/lib/wine")
WARNINGS = ["-Wall", "-Wextra", "-Wpedantic", "-Wconversion", "-Wsign-conversion", "-Wshadow", "-Werror"]


def succeeds(*command, **options):
    return subprocess.run(command, stdin=subprocess.DEVNULL, check=False, **options).returncode == 0


def check_platform(build, place):
    unit, program = place / "unit.cpp", place / "platform_test.exe"
    sources = sorted((SOURCE / "raftcore/platform/windows").glob("*.cpp"))
    unit.write_text("".join(f'#include "{each}"\n' for each in sources), encoding="utf-8")
    macros = [flag for flag in units.for_windows(build) if flag.startswith("-D")]
    if not succeeds(condaforge.mingw(build), "-std=c++23", *WARNINGS, *macros, f"-I{SOURCE}", unit,
                    SOURCE / "tests/windows/platform_test.cpp", "-static", "-lwinmm", "-lws2_32", "-o", program):
        return False
    # Wine gets no display and no home of the user's, and does not offer to install .NET or a browser.
    environment = {"PATH": os.environ["PATH"], "HOME": str(place), "TMPDIR": str(place), "LC_ALL": "C.UTF-8",
                   "WINEPREFIX": str(place / "wine"), "WINEDEBUG": "-all",
                   "WINEDLLOVERRIDES": "mscoree=;mshtml=;winemenubuilder.exe="}
    try:
        return succeeds(WINE / "wine64", program, env=environment, cwd=place, timeout=400)
    finally:
        for option in ("--kill", "--wait"):  # These reach only the server of this prefix.
            succeeds(WINE / "wineserver64", option, env=environment)


def check_syntax(build):
    """Clang is twice as fast here as MinGW's compiler, and it reads the same headers."""
    place = build / "windows"
    units.link_library_headers(place)
    compiled = units.compilations(build)
    files = [file for file in compiled if file.parts[0] in ("raftcore", "ui", "app")
             and not file.is_relative_to("raftcore/platform")]

    def check_of(sources):
        file = units.joined(sources, place)
        flags = [*units.for_windows(build), f"-isystem{place}", *units.flags_of(sources, compiled)]
        warnings = [*WARNINGS[:4], "-Wno-sign-conversion", "-Werror", "-Wno-unused-lambda-capture",
                    "-Wno-missing-field-initializers"]
        return units.Check([units.CLANG, *flags, *warnings, "-fsyntax-only", str(file)], file, flags)

    checks = [check_of(sources) for sources in units.grouped([*files, Path("tests/windows/live_test.cpp")], compiled)]
    clean = units.count_clean(checks, lambda command: succeeds(*command))
    print(f"{clean} of {len(checks)} units, with {len(files)} sources, suit Windows")
    return bool(files) and clean == len(checks)


if __name__ == "__main__":
    if len(sys.argv) != 3 or sys.argv[1] not in ("platform", "syntax"):
        sys.exit(__doc__)
    directory = Path(sys.argv[2]).resolve()
    os.chdir(SOURCE)
    if sys.argv[1] == "syntax":
        sys.exit(0 if check_syntax(directory) else 1)
    with tempfile.TemporaryDirectory(dir=directory) as temporary:
        sys.exit(0 if check_platform(directory, Path(temporary)) else 1)
