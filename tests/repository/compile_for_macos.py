#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""Compiles every source of both programs for aarch64-macos, with Zig's headers for macOS and this system's for Qt.
Nothing is linked or run.

usage: compile_for_macos.py BUILD_DIRECTORY ZIG
"""
import json
import os
import shlex
import subprocess
import sys
import tempfile
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

# They stand among the C library's headers, which the compiler must not see.
LIBRARY_HEADERS = ("blake2.h", "gif_lib.h", "protozero", "sqlite3.h", "zconf.h", "zip.h", "zipconf.h", "zlib.h")


def compiles(entry, zig, folder):
    words = shlex.split(entry["command"])
    flags = [word for before, word in zip(words, words[1:])
             if word.startswith(("-D", "-I", "-isystem", "-std=")) or before == "-isystem"]
    with tempfile.NamedTemporaryFile(suffix=".o") as output:
        command = [zig, "c++", "-target", "aarch64-macos", "-O0", "-g0", "-fno-sanitize=all", "-Werror",
                   "-Wno-nullability-completeness", *flags, "-isystem", folder, "-c", entry["file"], "-o", output.name]
        return subprocess.run(command, check=False).returncode == 0


def main(build, zig):
    entries = [entry for entry in json.loads((build / "compile_commands.json").read_text(encoding="utf-8"))
               if Path(entry["command"].split(" -o ")[1]).parts[0] in ("raftcore", "ui", "app")]
    with tempfile.TemporaryDirectory() as folder, ThreadPoolExecutor(os.cpu_count()) as pool:
        for name in LIBRARY_HEADERS:
            Path(folder, name).symlink_to(Path("/usr/include", name))
        results = list(pool.map(lambda entry: compiles(entry, zig, folder), entries))
    print(f"{sum(results)} of {len(results)} units compile for macOS")
    return 0 if results and all(results) else 1


if __name__ == "__main__":
    if len(sys.argv) != 3:
        sys.exit(__doc__)
    sys.exit(main(Path(sys.argv[1]), sys.argv[2]))
