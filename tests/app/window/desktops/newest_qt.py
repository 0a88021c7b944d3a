#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""Runs the tests of the layout and the random user with the libraries of the newest Qt, which MSYS2 and Homebrew ship.
Qt keeps its binary interface, so nothing is compiled again.

usage: newest_qt.py BUILD_DIRECTORY CTEST
"""
import json
import os
import subprocess
import sys
from pathlib import Path

sys.path.insert(0, str(Path(__file__).resolve().parents[4] / ".ci"))
import condaforge  # noqa: E402

TESTS = "^(ui_theme_.*|ui_manual_window|app_window_(room|arranging|elections|desktop|random|random_scripts))$"


def main(build, ctest):
    libraries = condaforge.newest_qt(build) / "lib"
    environment = dict(os.environ, LD_LIBRARY_PATH=str(libraries), QT_QPA_PLATFORM="offscreen")
    loaded = subprocess.check_output(["ldd", build / "bin/raftarium"], env=environment, text=True)
    assert f"{libraries}/libQt6Widgets" in loaded, loaded
    print(f"With {(libraries / 'libQt6Widgets.so.6').resolve().name}", flush=True)
    # A second ctest in this directory would overwrite the files of the one that runs us.
    listed = subprocess.check_output([ctest, "--show-only=json-v1", "-R", TESTS], cwd=build / "tests")
    tests = json.loads(listed)["tests"]
    failed = [test["name"] for test in tests if subprocess.call(test["command"], env=environment) != 0]
    print(f"{len(tests) - len(failed)} of {len(tests)} tests passed", *failed)
    return 0 if tests and not failed else 1


if __name__ == "__main__":
    if len(sys.argv) != 3:
        sys.exit(__doc__)
    sys.exit(main(Path(sys.argv[1]), sys.argv[2]))
