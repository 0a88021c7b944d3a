# SPDX-License-Identifier: MIT
"""Configures the project as on systems that are laid out differently. It builds nothing.

usage: other_systems_test.py FOLDER_THAT_HAS_RAPIDJSON
"""
import shutil
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path

SOURCE = Path(__file__).resolve().parents[2]
RAPIDJSON = Path(sys.argv.pop(1), "rapidjson")


class OtherSystems(unittest.TestCase):
    def setUp(self):
        self.place = Path(self.enterContext(tempfile.TemporaryDirectory())).resolve()

    def cmake(self, *arguments, code=0):
        done = subprocess.run(["cmake", *arguments], cwd=self.place, text=True, capture_output=True, check=False)
        self.assertEqual(done.returncode, code, done.stdout + done.stderr)
        return done.stderr

    def configure(self, *options, code=0):
        return self.cmake("-GNinja", "-S", SOURCE, "-Bbuild", "-DRAFTARIUM_TESTS=OFF", *options, code=code)

    def test_homebrew_links_its_headers(self):
        prefix = self.place / "homebrew"
        headers = shutil.copytree(RAPIDJSON, prefix / "Cellar/rapidjson/1.1.0/include/rapidjson")
        (headers / "only_here.h").write_text("")
        (prefix / "include").mkdir()
        (prefix / "include/rapidjson").symlink_to("../Cellar/rapidjson/1.1.0/include/rapidjson")
        self.configure(f"-DCMAKE_PREFIX_PATH={prefix}", "-DRAFTARIUM_PROGRAMS=OFF", "-DRAFTARIUM_ENGINE=ON")
        copy = self.place / "build/include/rapidjson"
        self.assertFalse(copy.is_symlink())
        self.assertEqual({file.relative_to(copy) for file in copy.rglob("*.h")},
                         {file.relative_to(headers) for file in headers.rglob("*.h")})
        self.assertEqual((headers / "document.h").read_bytes(), (RAPIDJSON / "document.h").read_bytes())

    def test_without_clang_the_engine_is_refused_and_the_next_build_works(self):
        self.assertIn("needs Clang", self.configure("-DRAFTARIUM_CLANG=OFF", "-DRAFTARIUM_WEB=ON", code=1))
        self.configure()
        self.assertNotIn("build webassembly:", (self.place / "build/build.ninja").read_text())

    def test_the_newest_clang_with_libraries_for_webassembly_is_chosen(self):
        for version, runtime in ((18, __file__), (19, __file__), (20, self.place / "missing.a")):
            clang = self.place / f"clang++-{version}"
            clang.write_text('#!/bin/sh\ncat "$0.runtime"\n')
            clang.chmod(0o755)
            Path(f"{clang}.runtime").write_text(str(Path(runtime).resolve()))
        (self.place / "find.cmake").write_text('include("${FIND}")\nmessage("${RAFTARIUM_CLANG}")\n')
        found = self.cmake(f"-DFIND={SOURCE}/resources/cmake/clang.cmake", f"-DCMAKE_PROGRAM_PATH={self.place}",
                           "-DCMAKE_FIND_USE_SYSTEM_ENVIRONMENT_PATH=OFF", "-DRAFTARIUM_CLANG=/uninstalled/clang++-22",
                           "-P", "find.cmake")
        self.assertEqual(found, f"{self.place}/clang++-19\n")


if __name__ == "__main__":
    unittest.main()
