# SPDX-License-Identifier: MIT
"""Packs the portable archives, and uses them as students and Gradescope do.

usage: portable_test.py BUILD_DIRECTORY [TEST ...]
"""
import json
import os
import re
import shutil
import socket
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path

from baredesktop import BareDesktop, wait_for

SOURCE = Path(__file__).resolve().parents[2]
BUILD = Path(sys.argv.pop(1)).resolve()
LAB = SOURCE / "tests/app/addons/outside/golab/lab/src"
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


def archive(name="raftarium-cli"):
    [file] = Path(PACKED.name).glob(f"{name}-[0-9]*-linux-*.tar.gz")
    return file


def without_license(files, licenses):
    names = {file.name for file in files}
    # A line looks like "zlib1g:amd64: /lib/x86_64-linux-gnu/libz.so.1".
    found = call("dpkg-query", "--search", *(f"*/{name}" for name in names))
    owned = re.findall(r"^([a-z0-9.+-]+):.*/(.*)", found, re.M)
    return names - {name for owner, name in owned if (licenses / f"{owner}.copyright").is_file()}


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
        self.assertEqual(without_license(set(TOP.glob("lib/*")) - {TOP / "lib/ld.so"}, licenses), set())
        self.assertEqual([*TOP.rglob("*Qt6Gui*"), *TOP.rglob("*Charts*")], [])
        for name in ("LGPL-2.1", "LGPL-3", "GPL-3", "Apache-2.0"):
            self.assertIn("Version", (licenses / "common-licenses" / name).read_text())
        for source in ("glibc", "qt6-base", "libzip"):
            self.assertIn(f"\napt-get source {source}=", notice)
        self.assertEqual((licenses / "wasi-libc.copyright").exists(), (BUILD / "share/raftarium/engine.wasm").exists())
        self.assertEqual({file.name for file in TOP.rglob("LICENSE*")},
                         {"LICENSE", "LICENSE.protozero", "LICENSE.rapidjson"})

    def test_the_shared_files_need_no_program_and_are_those_of_the_window(self):
        (self.place / "share").symlink_to(BUILD / "share")
        packed = call(SOURCE / "resources/packaging/portable.sh", self.place, self.place, "--shared").strip()
        self.assertEqual(Path(packed).name, archive("raftarium").name.partition("-linux-")[0] + "-shared.tar.gz")
        shared, window = (set(call("tar", "-tzf", file).splitlines()) for file in (packed, archive("raftarium")))
        self.assertLessEqual(shared, window)
        wanted = re.compile(r"engine\.wasm|/fonts[/-]|wasi-libc|wasm32|common-licenses")
        self.assertEqual(set(filter(wanted.search, window)) - shared, set())


class Window(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        cls.desktop = cls.enterClassContext(BareDesktop())
        cls.home = cls.desktop.home
        cls.top = cls.home / "odd: Zoë's 日/raftarium"
        cls.top.parent.mkdir()
        cls.desktop.unpack(archive("raftarium"), cls.top.parent)
        (cls.home / "link").symlink_to(cls.top / "bin/raftarium")

    def start(self, *arguments, **options):
        return self.enterContext(self.desktop.start(self.home / "link", *arguments, **options))

    def test_a_live_election_and_its_film(self):
        desktop = self.desktop
        window = self.start("--nodes", "3", "--rate", "1", "--paused", "--size", "1024x700")
        with desktop.dialog("ctrl+r"):
            # Dead keys need the input method and the compose tables.
            desktop.do("key", "ctrl+a", "Z", "o", "dead_acute", "e", "Return")
        recording = wait_for("the recording", lambda: list(self.home.glob("Zo*")))[0]
        self.assertEqual(recording.name, "Zoé.raftlog")
        desktop.do("key", "space")
        wait_for("a leader", lambda: b'"to":"leader"' in recording.read_bytes())
        desktop.do("key", "space")
        self.assertEqual(json.loads(recording.read_bytes().splitlines()[0])["mode"], "live")

        with desktop.dialog("ctrl+k", *"Export", "space", *"video", "Return"):
            with desktop.dialog("Return"):
                desktop.do("key", "ctrl+a", *"film", "Return")
        wait_for("the film", (self.home / "film.gif").exists)
        film = (self.home / "film.gif").read_bytes()
        self.assertEqual((film[:6], film[-1:]), (b"GIF89a", b";"))
        self.assertGreater(film.count(b"\x21\xf9\x04"), 1)  # Each frame begins so.
        self.assertEqual(window.errors(), "")

    def test_a_lesson_in_chinese(self):
        # If the window preferred Wayland to XWayland, Qt would complain that nobody listens on this socket.
        self.enterContext(socket.socket(socket.AF_UNIX)).bind(str(self.home / "wayland-0"))
        window = self.start("--scenario", "figure-8", "--language", "zh_CN", WAYLAND_DISPLAY="wayland-0")
        wait_for("a Chinese title", lambda: re.search("[一-鿿]", self.desktop.title()))
        # Qt maps a font when it first draws with it. The bare root has no fonts but the archive's.
        fonts = {"NotoSansCJK-Regular.ttc", "Inter-Regular.otf"}
        wait_for("the fonts", lambda: fonts <= {file.name for file in window.mapped_files()})
        self.assertIn(self.top / "share/raftarium/translations/qtbase_zh_CN.qm", window.mapped_files())
        self.assertEqual([file for file in window.mapped_files("r-xp") if self.top not in file.parents], [])
        self.assertEqual(window.errors(), "")

    def test_a_tapped_lab_gets_the_variables_of_the_user_and_no_others(self):
        lab = self.home / "src/raft"
        shutil.copytree(LAB, lab.parent)
        self.desktop.give_to_user(lab.parent)
        # The window must not load this folder's plugin, as it would one of the desktop's Qt.
        theirs = self.home / "theirs"
        shutil.copytree(self.top / "lib/plugins/platforms", theirs / "platforms")
        variables = {"QT_PLUGIN_PATH": str(theirs), "LD_LIBRARY_PATH": "/theirs", "XLOCALEDIR": "/theirs"}
        script = "env >environment; go test -run Commands >output 2>&1; echo $? >status"
        window = self.start("--tap", "--", "sh", "-c", script, cwd=lab, **variables)
        status = wait_for("the lab's test", lambda: (lab / "status").exists() and (lab / "status").read_text())
        self.assertEqual(status, "0\n", (lab / "output").read_text())
        environment = (lab / "environment").read_text()
        inherited = re.findall("^((?:QT_|LD_|XKB_|XLOCALE|FONTCONFIG_).*?)=(.*)", environment, re.M)
        self.assertEqual(dict(inherited), variables)
        self.assertNotIn(self.top.parent.name, environment)
        self.assertEqual([file for file in window.mapped_files() if theirs in file.parents], [])

    def test_our_files_name_no_folder_of_the_machine_that_packed_them(self):
        ours = [*self.top.glob("libexec/*"), self.top / "lib/libportableenvironment.so"]
        self.assertNotRegex(call("readelf", "--dynamic", *ours), "RPATH|RUNPATH")

    def test_it_has_the_command_line_the_licenses_and_the_source(self):
        export = ("scenario", "export", "e01", "-o")
        call(BUILD / "bin/raftarium-cli", *export, "built.html", cwd=self.home)
        call(self.top / "bin/raftarium-cli", *export, "unpacked.html", cwd=self.home)
        self.assertEqual((self.home / "built.html").read_bytes(), (self.home / "unpacked.html").read_bytes())

        files = {*self.top.glob("lib/**/lib*.so*"), *self.top.glob("share/raftarium/*/*")}
        files.remove(self.top / "lib/libportableenvironment.so")
        self.assertEqual(without_license(files, self.top / "share/licenses"), set())
        self.assertIn("\napt-get source qt6-charts=", (self.top / "NOTICE").read_text())
        [source] = self.top.glob("share/source/*.tar.gz")
        place = Path(self.enterContext(tempfile.TemporaryDirectory()))
        call("tar", "-xzf", source, cwd=place)
        call("cmake", "--preset", "release", "-DRAFTARIUM_TESTS=OFF", cwd=place)  # fails if a listed source is missing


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
