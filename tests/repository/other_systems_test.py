# SPDX-License-Identifier: MIT
"""Configures the project as on systems that are laid out differently. It builds nothing.

usage: other_systems_test.py FOLDER_THAT_HAS_RAPIDJSON
"""
import re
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

    def test_a_packagers_flags_are_the_last_word(self):
        self.configure("-DCMAKE_BUILD_TYPE=Release", "-DCMAKE_CXX_FLAGS_RELEASE=-Os", "-DCMAKE_LINKER_TYPE=BFD")
        rules = (self.place / "build/build.ninja").read_text()
        self.assertEqual(set(re.findall(r" (-O\w|-fuse-ld=\w+)", rules)), {"-Os", "-fuse-ld=bfd"})


if __name__ == "__main__":
    unittest.main()
