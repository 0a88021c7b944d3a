#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""The real linters find a fault in each kind of new file, and leave older files alone."""
import json
import os
import shutil
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path

TOP = Path(__file__).resolve().parents[2]
UNTIDY = "inline int* nothing()\n{\n    return 0;\n}\n"
UNTYPED = "def same(value):\n    return value\n"


class LintTest(unittest.TestCase):
    def setUp(self):
        folder = tempfile.TemporaryDirectory()
        self.addCleanup(folder.cleanup)
        self.home = Path(folder.name).resolve()
        self.environment = dict(os.environ, XDG_CACHE_HOME=str(self.home / "cache"))
        self.clone("first")

    def clone(self, name):
        self.top = self.home / name
        self.top.mkdir()
        for name in (".clang-tidy", ".clang-format"):
            shutil.copy(TOP / name, self.top)
        for name in (".ci/eslint.config.js", "resources/page/tsconfig.json"):
            self.write(name, (TOP / name).read_text())
        unity = self.write("build/Unity/unity.cxx",
                           "".join(f'#include "{self.top}/ui/{name}.cpp"\n' for name in ("new", "other")))
        command = f'c++ -I"{self.top}" -isystem {self.home}/system -std=c++23 -c "{unity}"'
        self.write("build/compile_commands.json", json.dumps([{"file": str(unity), "command": command}]))
        self.write(".ci/unlinted.txt", "ui/old.h\n.ci/eslint.config.js\n")
        self.write("ui/old.h", UNTIDY.replace("\n", "  "))

    def write(self, name, text):
        path = self.top / name
        path.parent.mkdir(parents=True, exist_ok=True)
        path.write_text(text)
        return path

    def expect(self, status, text, arguments=("build",)):
        done = subprocess.run([sys.executable, str(TOP / ".ci/lint.py"), *arguments], cwd=self.top, text=True,
                              env=self.environment, capture_output=True, check=False)
        self.assertEqual(done.returncode, status, done.stdout + done.stderr)
        self.assertIn(text, done.stdout + done.stderr)

    def test_a_named_file_gets_the_checks_of_a_whole_run(self):
        untyped = self.write("tests/new.py", UNTYPED)
        self.write("app/new.py", "import os\n")
        for names in [untyped], ["tests"], ["./tests/new.py", "ui/old.h"]:
            self.expect(0, "1 files, clean", ["build", *names])
        self.expect(1, "F401", ["build", "app"])

    def test_wrong_arguments_are_refused(self):
        self.write("README.md", "")
        self.expect(1, "usage", ["--help"])
        self.expect(1, "not a build directory", ["ui/old.h"])
        self.expect(1, "does not exist", ["build", "ui/missing.cpp"])
        self.expect(1, "no file to check", ["build", "README.md"])

    def test_old_headers_and_untyped_tests_pass(self):
        self.write("ui/new.cpp", '#include "ui/old.h"\n')
        self.write("tests/new.py", UNTYPED)
        self.expect(0, "2 files, clean")

    def test_each_linter_fails_a_new_file(self):
        for name, text, finding in (
                ("ui/new.cpp", UNTIDY, "modernize-use-nullptr"),
                ("tests/alone.h", UNTIDY, "modernize-use-nullptr"),
                ("tests/new.cpp", "int   spaced;\n", "clang-format"),
                ("tests/new.py", "import os\n", "F401"),
                ("app/new.py", UNTYPED, "no-untyped-def"),
                ("resources/page/new.js", "debugger;\n", "no-debugger"),
                ("resources/page/new.js", "function same(value) { return value; }\nsame(1);\n", "TS7006"),
                ("resources/page/new.js", "missing();\n", "TS2304"),
                ("tests/new.go", "package   main\n", "+package main"),
                ("script", "#!/bin/sh\nls $1\n", "SC2086")):
            with self.subTest(name):
                path = self.write(name, text)
                self.expect(1, finding)
                path.unlink()

    def test_each_source_of_a_unit_is_checked_and_analyzed(self):
        self.write("ui/new.cpp", UNTIDY)
        self.write("ui/other.cpp", "int crash()\n{\n    int* nowhere = nullptr;\n    return *nowhere;\n}\n")
        self.expect(1, "modernize-use-nullptr")
        self.expect(1, "clang-analyzer-core.NullDereference")

    def test_a_changed_header_is_checked_again(self):
        self.write("ui/new.cpp", '#include "ui/new.h"\n')
        self.write("ui/new.h", "#pragma once\n")
        self.expect(0, "clean")
        self.write("ui/new.h", UNTIDY)
        self.expect(1, "modernize-use-nullptr")

    def test_a_changed_header_of_the_system_is_checked_again(self):
        self.write("ui/new.cpp", "#include <handle.h>\n\nHandle none = 0;\n")
        self.write("../system/handle.h", "using Handle = int;\n")
        self.expect(0, "clean")
        self.write("../system/handle.h", "using Handle = int*;\n")
        self.expect(1, "modernize-use-nullptr")

    def test_another_clone_checks_only_what_differs(self):
        calls = self.home / "calls"
        spy = self.write("../bin/clang-tidy-22", f'#!/bin/sh\necho >>{calls}\n{shutil.which("clang-tidy-22")} "$@"\n')
        spy.chmod(0o755)
        self.environment["PATH"] = f"{spy.parent}:{os.environ['PATH']}"
        for clone, comment, expected in ("one", "a", 2), ("with a space", "a", 2), ("changed", "b", 3):
            self.clone(clone)
            self.write("ui/new.cpp", '#include "ui/old.h"\n')
            self.write("ui/other.cpp", f"// {comment}\n")
            self.write("tests/new.cpp", "// It stays the same.\n")
            self.expect(0, "3 files, clean")
            self.assertEqual(len(calls.read_text()), expected, clone)

    def test_no_cache_is_needed(self):
        self.environment["XDG_CACHE_HOME"] = str(self.top / "ui/old.h")  # a file
        self.write("ui/new.cpp", '#include "ui/old.h"\n')
        self.expect(0, "clean")


if __name__ == "__main__":
    unittest.main()
