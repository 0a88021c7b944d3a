#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""Compiles every source of both programs for aarch64-macos, with Zig's headers for macOS and those of the newest Qt,
which Homebrew ships. Nothing is linked or run.

usage: compile_for_macos.py BUILD_DIRECTORY [ZIG]
"""
import os
import subprocess
import sys
import tempfile
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

SOURCE = Path(__file__).resolve().parents[2]
sys.path.insert(0, str(SOURCE / ".ci"))
import condaforge  # noqa: E402
import units  # noqa: E402

# Zig would link its own C++ library, which has everything. The macro leaves only what Apple ships with macOS 15.
AS_ON_A_MAC = ["-target", "aarch64-macos.15.0", "-U_LIBCPP_HAS_VENDOR_AVAILABILITY_ANNOTATIONS",
               "-D_LIBCPP_HAS_VENDOR_AVAILABILITY_ANNOTATIONS=1"]
NOT_ON_A_MAC = "#include <charconv>\nvoid read(const char* text, double& x) { std::from_chars(text, text + 1, x); }\n"


def errors_in(file, flags, zig, folder):
    with tempfile.TemporaryDirectory(dir=folder) as work:
        command = [zig, "c++", *AS_ON_A_MAC, "-O0", "-g0", "-fno-sanitize=all", "-Werror",
                   "-Wno-nullability-completeness", "-Wno-deprecated-declarations",  # Qt 6.4 lacks the successors.
                   *flags, "-isystem", folder, "-c", file, "-o", f"{work}/unit.o"]
        done = subprocess.run(command, env=dict(os.environ, ZIG_GLOBAL_CACHE_DIR=work, ZIG_LOCAL_CACHE_DIR=work),
                              stderr=subprocess.PIPE, text=True, check=False)
        return "" if done.returncode == 0 else f"{file}:\n{done.stderr}"


def product_units(build, qt):
    """Configures a build with this Qt, and returns the flags of each unit of our sources."""
    for command in (["cmake", "-S", SOURCE, "-B", build, "-G", "Ninja", f"-DCMAKE_PREFIX_PATH={qt}"],
                    ["cmake", "--build", build, "--target", "mocs"]):
        done = subprocess.run(command, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True, check=False)
        if done.returncode != 0:
            sys.exit(done.stdout)
    os.chdir(SOURCE)
    return {each.unit: each.flags for file, each in units.compilations(build).items()
            if file.parts[0] in ("raftcore", "ui", "app")}


def main(build, zig):
    with tempfile.TemporaryDirectory() as scratch, ThreadPoolExecutor(os.cpu_count()) as pool:
        flags = product_units(Path(scratch, "build"), condaforge.newest_qt(build))
        folder = Path(scratch, "headers")
        units.link_library_headers(folder)
        wrong = Path(folder, "wrong.cpp")
        wrong.write_text(NOT_ON_A_MAC, encoding="utf-8")
        if "from_chars" not in errors_in(wrong, ["-std=c++23"], zig, folder):
            sys.exit("This Zig does not refuse what macOS lacks, so it would prove nothing.")
        errors = list(pool.map(lambda unit: errors_in(unit, flags[unit], zig, folder), flags))
    print(f"{''.join(errors)}{errors.count('')} of {len(errors)} units compile for macOS")
    return 0 if errors and not any(errors) else 1


if __name__ == "__main__":
    if len(sys.argv) not in (2, 3):
        sys.exit(__doc__)
    directory = Path(sys.argv[1]).resolve()
    sys.exit(main(directory, sys.argv[2] if sys.argv[2:] else condaforge.zig(directory)))
