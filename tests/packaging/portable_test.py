# SPDX-License-Identifier: MIT
"""Packs the portable archive, and uses it as students and Gradescope do.

usage: portable_test.py BUILD_DIRECTORY [TEST ...]
"""
import json
import os
import re
import shutil
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path

SOURCE = Path(__file__).resolve().parents[2]
BUILD = Path(sys.argv.pop(1)).resolve()
LAB = SOURCE / "tests/raftcore/outside/golab/lab/src"
PACKED = tempfile.TemporaryDirectory()
TOP = Path(PACKED.name).resolve() / "root/odd: name/raftarium-cli"
CLI = TOP / "bin/raftarium-cli"
ENVIRONMENT = {**{name: value for name, value in os.environ.items() if not name.startswith("LD_")},
               "LC_ALL": "C.UTF-8", "LANGUAGE": "en"}


def call(*command, cwd=None, **variables):
    done = subprocess.run(command, cwd=cwd, env={**ENVIRONMENT, **variables}, encoding="utf-8", errors="replace",
                          stdin=subprocess.DEVNULL, capture_output=True, check=False)
    assert done.returncode == 0, f"{command}: {done.returncode}\n{done.stdout[-4000:]}{done.stderr[-4000:]}"
    return done.stdout


def archive():
    [file] = Path(PACKED.name).glob("*.tar.gz")
    return file


def setUpModule():
    unittest.addModuleCleanup(PACKED.cleanup)
    call(SOURCE / "resources/packaging/portable.sh", BUILD, PACKED.name)
    TOP.parent.mkdir(parents=True)
    call("tar", "-xzf", archive(), cwd=TOP.parent)


class Case(unittest.TestCase):
    def setUp(self):
        self.place = Path(self.enterContext(tempfile.TemporaryDirectory()))


class Archive(Case):
    def isolated(self):
        """The command that runs the launcher in a root with nothing but the archive and a shell."""
        root = TOP.parents[1]
        shutil.copy("/bin/dash", root / "sh")
        inside = Path("/", TOP.relative_to(root))
        chroot = shutil.which("chroot", path="/usr/sbin:/usr/bin:/sbin:/bin")
        for enter in ([chroot], ["unshare", "--map-root-user", chroot]):
            if subprocess.run([*enter, "/", "true"], capture_output=True, check=False).returncode == 0:
                (root / "libraries").symlink_to(inside / "lib")  # The shell needs a C library too.
                return [*enter, root, inside / "lib/ld.so", "--library-path", "/libraries", "/sh",
                        inside / "bin/raftarium-cli"]
        print("This user cannot chroot. The same commands run in place, and the test of the loaded files stands in.")
        return [CLI]

    def test_an_empty_root_runs_the_lab_grades_and_exports(self):
        root, cli = TOP.parents[1], self.isolated()
        lab = ("lab", "--nodes", "3", "--seed", "7", "--for", "3s", "--append", "10/s", "--json")
        self.assertEqual(call(*cli, *lab, cwd=root), call(BUILD / "bin/raftarium-cli", *lab))

        call(*cli, "scenario", "handout", "e01", "--solution", "--student", "Zoë", "-o", "Zoë.json", cwd=root)
        call("cmake", "-E", "tar", "cf", "in.zip", "--format=zip", "Zoë.json", cwd=root)
        [row] = json.loads(call(*cli, "grade", "e01", "in.zip", "--json", cwd=root))["submissions"]
        self.assertEqual((row["student"], row["result"]), ("Zoë", "solved"))

        # Equal pages show that the program found its engine. With /proc, it finds it by another path.
        export = ("scenario", "export", "e01", "-o")
        call(BUILD / "bin/raftarium-cli", *export, "built.html", cwd=root)
        call(*cli, *export, "isolated.html", cwd=root)
        call(CLI, *export, "unpacked.html", cwd=root)
        self.assertEqual(len({(root / f"{name}.html").read_bytes() for name in ("built", "isolated", "unpacked")}), 1)

    def test_a_link_or_a_relative_path_starts_it(self):
        (self.place / "link").symlink_to(CLI)
        version = call(BUILD / "bin/raftarium-cli", "--version")
        self.assertEqual(call("./link", "--version", cwd=self.place), version)
        self.assertEqual(call("sh", "raftarium-cli", "--version", cwd=CLI.parent), version)

    def test_it_loads_only_its_own_files_and_its_children_load_none_of_them(self):
        shutil.copytree(LAB, self.place / "src")
        script = 'env >environment; cat /proc/$$/maps >child; cat /proc/$PPID/maps >guard; exec go test -run Commands'
        lab = self.place / "src/raft"
        output = call(os.path.relpath(CLI, lab), "tap", "--", "sh", "-c", script, cwd=lab, LD_LIBRARY_PATH="/theirs")
        self.assertIn("TestCommands: time", output)
        self.assertEqual(re.findall("^LD_.*", (lab / "environment").read_text(), re.M), ["LD_LIBRARY_PATH=/theirs"])
        self.assertNotIn(str(TOP), (lab / "child").read_text())
        # The guard is raftarium-cli once more. A line of its map ends like "r-xp 00026000 08:01 42   /lib/libc.so.6".
        loaded = set(re.findall(r" r-xp [^/\n]*(/.*)", (lab / "guard").read_text()))
        self.assertEqual({Path(file).parent for file in loaded}, {TOP / "lib", TOP / "libexec"})

    def test_every_library_has_its_license_and_source(self):
        licenses, notice = TOP / "share/licenses", (TOP / "NOTICE").read_text()
        for library in set(TOP.glob("lib/*")) - {TOP / "lib/ld.so"}:
            owners = re.findall(r"^[a-z0-9.+-]+(?=:)", call("dpkg-query", "--search", f"*/{library.name}"), re.M)
            self.assertTrue(any((licenses / f"{owner}.copyright").is_file() for owner in owners), library.name)
        for name in ("LGPL-2.1", "LGPL-3", "GPL-3", "Apache-2.0"):
            self.assertIn("Version", (licenses / "common-licenses" / name).read_text())
        for source in ("glibc", "qt6-base", "libzip"):
            self.assertIn(f"\napt-get source {source}=", notice)
        self.assertEqual((licenses / "wasi-libc.copyright").exists(), (BUILD / "share/raftarium/engine.wasm").exists())
        self.assertEqual({file.name for file in TOP.rglob("LICENSE*")},
                         {"LICENSE", "LICENSE.protozero", "LICENSE.rapidjson"})


class Gradescope(Case):
    def upload(self, example):
        shutil.copytree(TOP / "share/doc/raftarium/examples/gradescope" / example, self.place / "source")
        shutil.copy(archive(), self.place / "source")
        shutil.copy(self.place / "source/run_autograder", self.place)
        (self.place / "submission").mkdir()
        (self.place / "results").mkdir()

    def set_up(self):
        call("bash", self.place / "source/setup.sh", AUTOGRADER=str(self.place))

    def results(self):
        call("./run_autograder", cwd=self.place, AUTOGRADER=str(self.place))
        return json.loads((self.place / "results/results.json").read_text(encoding="utf-8"))

    def score(self):
        return sum(test["score"] for test in self.results()["tests"])

    def test_homework(self):
        self.upload("homework")
        (self.place / "source/course").mkdir()
        exercise = shutil.copy(SOURCE / "resources/exercises/e01-choose-the-leader.json", self.place / "source/course")
        self.set_up()
        self.assertEqual(self.score(), 0)
        (self.place / "submission/notes.json").write_text("{")
        self.assertEqual(self.score(), 0)
        call(CLI, "scenario", "handout", exercise, "--solution", "--student", "ada", "-o", "submission/my work.json",
             cwd=self.place)
        self.assertEqual(self.score(), 8 + 2)

    def test_exam(self):
        self.upload("exam")
        shutil.copytree(LAB, self.place / "source/src", ignore=shutil.ignore_patterns("raft"))
        (self.place / "source/src/timed").rename(self.place / "source/src/raft")
        (self.place / "source/items").mkdir()
        shutil.copy(SOURCE / "resources/exam/15-first-write.json", self.place / "source/items")
        self.set_up()
        self.assertEqual(self.results()["score"], 0)

        submission = self.place / "submission/my lab"
        submission.mkdir()
        (submission / "raft.go").write_text("package raft\nfunc Make( {\n")
        self.assertEqual(self.score(), 0)

        shutil.copy(LAB / "timed/raft.go", submission)
        for name in ("config.go", "more_test.go"):
            (submission / name).write_text("This would not compile if the grader took it.")
        self.assertEqual(self.score(), 1)


if __name__ == "__main__":
    unittest.main()
