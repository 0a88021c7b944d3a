#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""Checks on Debian that the sources still suit Windows. Debian has MinGW and Wine, but no Qt for Windows.

usage: check.py platform BUILD_DIRECTORY    compiles the platform layer with MinGW, and runs its tests under Wine
       check.py syntax BUILD_DIRECTORY      parses all other sources as for Windows, with this system's headers of Qt
"""
import json
import os
import re
import shlex
import subprocess
import sys
import tempfile
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

SOURCE = Path(__file__).resolve().parents[2]
TARGET = "x86_64-w64-mingw32"
WINE = Path("/usr/lib/wine")
WARNINGS = ["-Wall", "-Wextra", "-Wpedantic", "-Wconversion", "-Wsign-conversion", "-Wshadow", "-Werror"]
MACROS = ["-D" + name for name in re.findall(
    r"add_compile_definitions\((.*)\)", (SOURCE / "resources/cmake/windows.cmake").read_text("utf-8"))[0].split()]
# They stand among the C library's headers, which the compiler must not see.
LIBRARY_HEADERS = ("blake2.h", "gif_lib.h", "protozero", "sqlite3.h", "zconf.h", "zip.h", "zipconf.h", "zlib.h")


def succeeds(*command, **options):
    return subprocess.run(command, stdin=subprocess.DEVNULL, check=False, **options).returncode == 0


def check_platform(place):
    unit, program = place / "unit.cpp", place / "platform_test.exe"
    sources = sorted((SOURCE / "raftcore/platform/windows").glob("*.cpp"))
    unit.write_text("".join(f'#include "{each}"\n' for each in sources), encoding="utf-8")
    if not succeeds(f"{TARGET}-g++-posix", "-std=c++20", *WARNINGS, *MACROS, f"-I{SOURCE}", unit,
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


def windows_units(build):
    """Each unit of the two programs, with the macros and include paths that it has in this build."""
    for entry in json.loads((build / "compile_commands.json").read_text("utf-8")):
        words = shlex.split(entry["command"])
        output = words[words.index("-o") + 1]
        if output.startswith(("raftcore/", "ui/", "app/")) and not output.startswith("raftcore/platform/") \
                and "qrc_" not in output and "_autogen" not in entry["file"]:
            flags = [word for before, word in zip(words, words[1:])
                     if word.startswith(("-D", "-I", "-isystem")) or before == "-isystem"]
            yield entry["file"], flags
            if "/raftcore_scenario.dir/" in output:
                yield str(SOURCE / "tests/windows/live_test.cpp"), flags


def check_syntax(place, build):
    """Clang is twice as fast here as MinGW's compiler, and it reads the same headers."""
    for name in LIBRARY_HEADERS:
        (place / name).symlink_to(Path("/usr/include", name))
    clang = ["clang++-22", f"--target={TARGET}", "-std=c++20", *WARNINGS[:4], "-Wno-sign-conversion", "-Werror",
             "-Wno-unused-lambda-capture", "-Wno-missing-field-initializers", *MACROS, "-isystem", place,
             "-Wno-deprecated-declarations"]  # Clang finds one inside MinGW's std::stable_sort.
    units = dict(windows_units(build))

    def header_of(flags):
        return ("ui/precompiled.h" if "-DQT_WIDGETS_LIB" in flags
                else "raftcore/precompiled.h" if "-DQT_CORE_LIB" in flags else "")

    def variant_of(flags):
        return header_of(flags), *sorted({flag for flag in flags if re.match("-DQT_NO_(CAST|KEY|FOREACH)", flag)})

    def precompile(variant):
        flags = next(flags for flags in units.values() if variant_of(flags) == variant)
        paths = [flag for flag in flags if not flag.startswith("-D")]
        return succeeds(*clang, *paths, *variant[1:], "-xc++-header", "-fpch-instantiate-templates",
                        SOURCE / variant[0], "-o", precompiled[variant])

    def parses(file):
        variant = variant_of(units[file])
        header = ["-include-pch", precompiled[variant]] if variant in precompiled else []
        return succeeds(*clang, *units[file], *header, "-fsyntax-only", file)

    variants = {variant_of(flags) for flags in units.values() if header_of(flags)}
    precompiled = {variant: place / f"{number}.pch" for number, variant in enumerate(variants)}
    with ThreadPoolExecutor(os.cpu_count()) as pool:
        results = list(pool.map(parses, units)) if all(list(pool.map(precompile, precompiled))) else []
    print(f"{sum(results)} of {len(units)} units suit Windows")
    return bool(results) and all(results)


if __name__ == "__main__":
    if len(sys.argv) != 3 or sys.argv[1] not in ("platform", "syntax"):
        sys.exit(__doc__)
    with tempfile.TemporaryDirectory(dir=sys.argv[2]) as temporary:
        scratch = Path(temporary).resolve()
        is_fine = check_platform(scratch) if sys.argv[1] == "platform" else check_syntax(scratch, scratch.parent)
    sys.exit(0 if is_fine else 1)
