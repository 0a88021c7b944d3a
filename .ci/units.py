# SPDX-License-Identifier: MIT
"""Runs a check that needs Clang's parser on the sources of a build, in large units, and remembers clean results.

Paths are relative to the top of the repository, which must be the working directory.
"""
import contextlib
import functools
import hashlib
import json
import os
import re
import shlex
import shutil
import subprocess
import time
from collections.abc import Callable, Iterable
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path
from typing import NamedTuple

import condaforge

CLANG = "clang++-22"
INCLUDE = re.compile(r'^#include "([^"]+)"', re.MULTILINE)
CACHE = Path(os.environ.get("XDG_CACHE_HOME") or Path.home() / ".cache", "raftarium", "checks")
CACHE_SECONDS = 30 * 24 * 3600  # A clean result that has not been used for so long is deleted.
# Like GCC in common.sh, Clang saves almost a tenth of its time with these settings of glibc's malloc.
MALLOC = "glibc.malloc.hugetlb=1:glibc.malloc.top_pad=67108864:glibc.malloc.tcache_count=1000"


class Compilation(NamedTuple):
    unit: Path
    flags: list[str]  # include paths and macros


class Check(NamedTuple):
    command: list[str]
    file: Path  # the source that the command parses
    flags: list[str]  # those with which it parses that source
    settings: tuple[Path, ...] = ()  # other files that decide the result


@functools.cache
def for_this_system() -> list[str]:
    """Clang's flags for the C++ library of the GCC in the PATH. By itself, it would take the system's."""
    file = subprocess.check_output(["g++", "-print-file-name=crtbegin.o"], text=True).strip()
    return [f"--gcc-install-dir={Path(file).parent}"]


@functools.cache
def for_windows(build: Path) -> list[str]:
    """Clang's flags for MinGW's headers, but not for those that belong to the compiler itself."""
    report = subprocess.run([condaforge.mingw(build), "-xc++", "-E", "-v", os.devnull], capture_output=True, text=True,
                            check=True).stderr
    folders = re.findall(r"^ (/.*(?:/include/c\+\+\S*|/sysroot/usr/include))$", report, re.MULTILINE)
    macros = re.findall(r"add_compile_definitions\((.*)\)", Path("resources/cmake/windows.cmake").read_text("utf-8"))
    return ["--target=x86_64-w64-mingw32", "-nostdlibinc", *(f"-D{each}" for each in macros[0].split()),
            *(f"-idirafter{each}" if each.endswith("/usr/include") else f"-isystem{each}" for each in folders)]


def link_library_headers(folder: Path) -> None:
    """Our libraries' headers stand among those of the C library, which a compiler for another system must not see."""
    folder.mkdir(exist_ok=True)
    for name in "blake2.h", "gif_lib.h", "protozero", "sqlite3.h", "zconf.h", "zip.h", "zipconf.h", "zlib.h":
        if not (folder / name).is_symlink():
            (folder / name).symlink_to(Path("/usr/include", name))


def compilations(build: Path) -> dict[Path, Compilation]:
    """How each source is compiled. A unity build lists only the files that include the sources."""
    found = {}
    for entry in json.loads((build / "compile_commands.json").read_text(encoding="utf-8")):
        words = shlex.split(entry["command"].replace(" -isystem ", " -isystem"))
        kept = [word for word in words if word.startswith(("-D", "-I", "-isystem", "-std=", "-fPI"))]
        file = Path(entry["file"])
        sources = INCLUDE.findall(file.read_text(encoding="utf-8")) if file.parent.name == "Unity" else [file]
        for source in sources:
            found[Path(os.path.relpath(source))] = Compilation(file, kept)
    return found


def nearest(file: Path, compiled: dict[Path, Compilation]) -> Compilation:
    """A file that this build does not compile takes after its nearest neighbor."""
    return compiled.get(file) or compiled[max(compiled, key=lambda other: len(os.path.commonpath([file, other])))]


def unit_of(file: Path, compiled: dict[Path, Compilation]) -> Path:
    """The units are those of the build. A header joins its neighbors, and an uncompiled source stays alone."""
    if file.is_relative_to("raftcore/platform/windows"):
        return file.parent
    is_product_header = file.suffix == ".h" and file.parts[0] != "tests"
    return nearest(file, compiled).unit if file in compiled or is_product_header else file


def grouped(files: Iterable[Path], compiled: dict[Path, Compilation]) -> list[list[Path]]:
    """The largest unit comes first. Its sources keep the build's order, because a macro reaches the later ones."""
    order = {file: place for place, file in enumerate(compiled)}
    units: dict[Path, list[Path]] = {}
    for file in sorted(files, key=lambda file: (order.get(file, len(order)), file)):
        units.setdefault(unit_of(file, compiled), []).append(file)
    return sorted(units.values(), key=len, reverse=True)


def joined(sources: list[Path], folder: Path) -> Path:
    """A file with all these sources. The static analyzer looks into included sources only if it has such a name."""
    if len(sources) == 1:
        return sources[0].resolve()
    folder.mkdir(exist_ok=True)
    file = folder.resolve() / f"UnifiedSource-{'-'.join(sources[0].parts)}"
    file.write_text("".join(f'#include "{each}"\n' for each in sources), encoding="utf-8")
    return file


def flags_of(sources: list[Path], compiled: dict[Path, Compilation]) -> list[str]:
    flags: list[str] = []
    for file in sources:
        needs_qt = file == Path("tests/windows/live_test.cpp")
        flags += nearest(Path("raftcore/network/udpport.cpp") if needs_qt else file, compiled).flags
    return list(dict.fromkeys(flags))


@functools.cache
def digest_of(file: Path) -> bytes:
    return hashlib.sha256(file.read_bytes()).digest()


def cache_key(check: Check) -> str | None:
    """A hash of the command, its program and every file that it reads. The place of the clone is no part of it."""
    program = shutil.which(check.command[0])
    if not program or not shutil.which(CLANG):
        return None
    listing = subprocess.run([CLANG, *check.flags, "-M", "-MT", "unit", check.file], capture_output=True, text=True,
                             check=False)
    if listing.returncode != 0:
        return None
    # As in "unit: a.cpp /usr/my\ headers/b.h \", on several lines.
    read = [Path(re.sub(r"\\(.)", r"\1", name)) for name in re.findall(r"(?:\\.|[^\s\\])+", listing.stdout)[1:]]
    key = hashlib.sha256("\0".join(check.command).replace(os.getcwd(), "").encode())
    for each in [Path(program), *check.settings, *read]:
        key.update(digest_of(each))
    return key.hexdigest()


def count_clean(checks: list[Check], passes: Callable[[list[str]], bool]) -> int:
    """Gives the command of each check to `passes`, unless it has passed before on this machine."""
    def is_clean(check: Check) -> bool:
        key = cache_key(check)
        if not (key and os.path.exists(CACHE / key)) and not passes(check.command):
            return False
        if key:
            with contextlib.suppress(OSError):  # Without a cache, the next run only takes longer.
                CACHE.mkdir(parents=True, exist_ok=True)
                (CACHE / key).touch()
        return True

    with contextlib.suppress(OSError):
        for result in CACHE.iterdir():
            if result.stat().st_mtime < time.time() - CACHE_SECONDS:
                result.unlink()
    os.environ.setdefault("GLIBC_TUNABLES", MALLOC)
    with ThreadPoolExecutor(os.cpu_count()) as pool:
        return sum(pool.map(is_clean, checks))
