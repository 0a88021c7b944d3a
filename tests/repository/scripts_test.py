#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""./run and ./test on machines of all kinds: what they install, what they ask for, and when they are silent.
dpkg-query, apt-get, pacman, sudo and id are played by small scripts; nothing is installed."""
import json
import os
import re
import shutil
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path

TOP = Path(__file__).resolve().parents[2]
TOOLS = ("bash", "sed", "tr", "xargs", "mkdir", "dirname", "tail", "env", "readlink", "cat")
LIST = "# a comment\ncmake   # another\n\nninja-build\nzlib1g-dev\n"


class ScriptsTest(unittest.TestCase):
    def setUp(self):
        folder = tempfile.TemporaryDirectory()
        self.addCleanup(folder.cleanup)
        self.top = Path(folder.name)
        self.bin = self.top / "bin"
        self.bin.mkdir()
        (self.top / "resources").mkdir()
        (self.top / "resources/debian-packages.txt").write_text(LIST)
        (self.top / "resources/page").mkdir()
        (self.top / "resources/page/debian-packages.txt").write_text("")
        (self.top / "resources/packaging").mkdir()
        (self.top / "resources/packaging/debian-packages.txt").write_text("")
        shutil.copytree(TOP / ".ci", self.top / ".ci")
        for name in TOOLS:
            (self.bin / name).symlink_to(shutil.which(name))
        self.play("apt-get", f'echo "apt-get $*" >> {self.top}/calls')
        self.play("id", "echo 1000")

    def play(self, name, script):
        path = self.bin / name
        path.write_text(f"#!/bin/sh\n{script}\n")
        path.chmod(0o755)

    def installed(self, *names):
        self.play("dpkg-query", "\n".join(f'echo "{name} ii "' for name in names) + "\necho 'zlib1g-dev rc '\n")

    def install(self):
        script = f'set -euo pipefail; top={self.top}; source "$top/.ci/common.sh"; install_missing; say done'
        return subprocess.run([str(self.bin / "bash"), "-c", script], env={"PATH": str(self.bin)}, text=True,
                              stdin=subprocess.DEVNULL, capture_output=True, check=False)

    def calls(self):
        path = self.top / "calls"
        return path.read_text() if path.exists() else ""

    def test_nothing_missing_is_silent_and_asks_no_package_manager(self):
        self.play("dpkg-query", "for name in cmake ninja-build zlib1g-dev; do echo $name ii; done")
        done = self.install()
        self.assertEqual((done.returncode, done.stdout, done.stderr, self.calls()), (0, "", "done\n", ""))

    def test_a_package_that_another_provides_is_not_missing(self):
        self.play("dpkg-query", "echo 'cmake ii  ninja-build (= 1), zlib1g-dev'")
        self.assertEqual((self.install().returncode, self.calls()), (0, ""))

    def test_root_installs_what_is_missing_and_no_more(self):
        self.installed("cmake")
        self.play("id", "echo 0")
        done = self.install()
        self.assertEqual(done.returncode, 0, done.stderr)
        self.assertIn("Installing, with what they need (some minutes): ninja-build zlib1g-dev\n", done.stderr)
        update, install = self.calls().splitlines()
        self.assertTrue(update.endswith(" update"), update)
        self.assertTrue(install.endswith(" install -y --no-install-recommends ninja-build zlib1g-dev"), install)

    def test_a_person_with_sudo_installs_with_it(self):
        self.installed("cmake", "ninja-build")
        self.play("sudo", f'[ "$1" = -n ] && exit 0; echo sudo >> {self.top}/calls; exec "$@"')
        self.assertEqual(self.install().returncode, 0)
        self.assertEqual(self.calls().count("sudo\napt-get"), 2)

    def test_without_root_the_exact_command_is_printed(self):
        self.installed("cmake", "ninja-build")
        for sudo in (None, "exit 1"):  # no sudo, or one that asks for a password where nobody can type it
            if sudo:
                self.play("sudo", sudo)
            done = self.install()
            self.assertEqual((done.returncode, self.calls()), (1, ""))
            self.assertIn("\n    apt-get update && apt-get install -y --no-install-recommends zlib1g-dev\n", done.stderr)
            self.assertIn("portable archive", done.stderr)

    def test_a_failed_installation_stops_and_shows_why(self):
        self.installed("cmake", "ninja-build")
        self.play("id", "echo 0")
        self.play("apt-get", 'case "$*" in *install*) echo "E: no room left"; exit 100;; esac')
        done = self.install()
        self.assertEqual(done.returncode, 1)
        self.assertRegex(done.stderr, "(?s)E: no room left.*portable archive")
        self.assertNotIn("done", done.stderr)

    def build(self):
        shutil.copy(TOP / "run", self.top / "run")
        self.play("nproc", "echo 1")
        return subprocess.run([str(self.bin / "bash"), str(self.top / "run"), "--build-only"], text=True, check=False,
                              env={"PATH": str(self.bin)}, stdin=subprocess.DEVNULL, capture_output=True)

    def offer(self, qt, condition="true"):
        """apt knows this version of Qt while the condition holds, and sudo asks for no password."""
        self.installed()
        self.play("sudo", f'echo sudo >> {self.top}/calls; [ "$1" = -n ] || exec "$@"')
        self.play("dpkg", f'exec {shutil.which("dpkg")} "$@"')
        self.play("apt-cache", f'{condition} || exit 100\ncase $3 in qt6-base-dev) echo "Version: {qt}";; esac')

    def test_without_apt_it_points_to_the_archive_first_and_builds_with_what_is_there(self):
        (self.bin / "apt-get").unlink()
        for cmake, status, ending in ((None, 1, "cmake ninja-build zlib1g-dev"),
                                      ("echo no Qt; exit 1", 1, "no Qt.*portable archive.*"), ("true", 0, "Building .*")):
            if cmake:
                self.play("cmake", cmake)
            done = self.build()
            self.assertEqual(done.returncode, status, done.stderr)
            self.assertRegex(done.stderr.strip(), f"(?s)^This script cannot install.*no apt.*portable archive.*libzip.*{ending}$")

    @unittest.skipUnless(shutil.which("dpkg"), "dpkg compares the versions")
    def test_an_old_system_is_told_before_sudo_is_asked(self):
        self.offer("6.2.4+dfsg-2ubuntu1.1")
        done = self.build()
        self.assertEqual((done.returncode, self.calls()), (1, ""))
        self.assertRegex(done.stderr, "(?s)^This script cannot install.*portable archive")
        self.assertEqual(re.findall(r"apt offers (\S+)", done.stderr), ["qt6-base-dev"])
        self.play("cmake", "true")  # The person has installed newer tools by hand.
        self.assertEqual((self.build().returncode, self.calls()), (0, ""))

    @unittest.skipUnless(shutil.which("dpkg"), "dpkg compares the versions")
    def test_an_old_system_with_an_empty_index_is_told_before_anything_is_installed(self):
        self.offer("6.2.4-1", condition=f"[ -e {self.top}/calls ]")
        done = self.build()
        self.assertEqual(done.returncode, 1)
        self.assertTrue(self.calls().endswith(" update\n"), self.calls())
        self.assertIn("portable archive", done.stderr)
        self.assertNotIn("Installing", done.stderr)

    @unittest.skipUnless(shutil.which("dpkg"), "dpkg compares the versions")
    def test_the_versions_that_cmake_accepts_are_installed(self):
        qt = re.search(r"package\(Qt6 ([\d.]+)", (TOP / "CMakeLists.txt").read_text())[1]
        for version in (qt, "6.10.2+dfsg-1"):
            self.offer(version)
            self.assertIn("Installing", self.install().stderr)
        self.offer("1")
        self.assertEqual(re.findall(r"needs ([\d.]+) or newer", self.install().stderr), [qt])

    def test_a_missing_or_old_cmake_is_named(self):
        needed = re.search(r"required\(VERSION ([\d.]+)", (TOP / "CMakeLists.txt").read_text())[1]
        self.play("dpkg-query", "for name in cmake ninja-build zlib1g-dev; do echo $name ii; done")
        for version, is_named in ((None, True), ("3.25.1", True), ("4.3.9", True), (needed, False), ("5.0.1", False)):
            if version:
                self.play("cmake", f'echo "cmake version {version}"; [ "$1" = --version ]')
            done = self.build()
            self.assertEqual((done.returncode, f"needs CMake {needed} or newer" in done.stderr), (1, is_named), version)

    def test_only_the_engine_needs_clang(self):
        shutil.copy(TOP / "run", self.top / "run")
        shutil.copy(TOP / "resources/page/debian-packages.txt", self.top / "resources/page")
        self.play("id", "echo 0")
        self.installed()
        self.play("cmake", "exit 1")
        for option in ("--web", "--portable", "--shared", "--build-only"):
            (self.top / "calls").write_text("")
            subprocess.run([str(self.bin / "bash"), str(self.top / "run"), option], env={"PATH": str(self.bin)},
                           capture_output=True, check=False)
            self.assertIn(" ninja-build ", self.calls())
            self.assertEqual(" clang-22 " in self.calls(), option != "--build-only")

    def pack(self, option):
        shutil.copy(TOP / "run", self.top / "run")
        self.play("../resources/packaging/portable.sh", 'echo "$2/archive$3"')
        self.play("dpkg-query", "for name in cmake ninja-build zlib1g-dev; do echo $name ii; done")
        self.play("cmake", f'echo "cmake $*" >> {self.top}/calls')
        self.play("nproc", "echo 1")
        done = subprocess.run([str(self.bin / "bash"), str(self.top / "run"), option], text=True,
                              env={"PATH": str(self.bin)}, capture_output=True, check=False)
        self.assertEqual(done.returncode, 0, done.stderr)
        return done.stderr

    def test_shared_builds_no_program(self):
        self.assertIn("/build/packages/archive--shared\n", self.pack("--shared"))
        self.assertEqual(re.findall("--target (.*) -- ", self.calls()), ["webassembly"])

    def test_portable_builds_both_programs_and_packs_them(self):
        self.assertIn("/build/packages/archive\n", self.pack("--portable"))
        self.assertRegex(self.calls(), "-DRAFTARIUM_WEB=ON\n.* --target raftarium raftarium-cli .*\n.* portableenvironment ")

    def test_an_optional_package_is_installed_where_apt_knows_it(self):
        (self.top / "resources/debian-packages.txt").write_text("cmake\nplugins?\n")
        self.installed("cmake")
        self.play("id", "echo 0")
        self.play("apt-cache", "exit 100")
        self.assertEqual((self.install().returncode, self.calls()), (0, ""))
        self.installed()
        self.play("apt-cache", f'[ -e {self.top}/calls ] && echo "Package: $2"')  # only after an update
        self.assertEqual(self.install().returncode, 0)
        self.assertTrue(self.calls().endswith("--no-install-recommends cmake plugins\n"), self.calls())

    def test_macos_gets_the_homebrew_command_and_then_the_window(self):
        shutil.copy(TOP / "run", self.top / "run")
        (self.top / "build/bin").mkdir(parents=True)
        self.play("../build/bin/raftarium", '[ "$1" = --has-display ] || echo window "$@"')
        self.play("uname", "echo Darwin")
        self.play("readlink-without-f", "exit 1")
        (self.bin / "readlink-without-f").replace(self.bin / "readlink")
        self.play("sysctl", '[ "$2" = hw.ncpu ] && echo 8 || echo 8589934592')
        (self.bin / "awk").symlink_to(shutil.which("awk"))
        for status, answer in ((1, ""), (0, "window\n")):
            done = subprocess.run([str(self.bin / "bash"), "./run"], cwd=self.top, env={"PATH": str(self.bin)}, text=True,
                                  capture_output=True, check=False)
            self.assertEqual((done.returncode, done.stdout), (status, answer), done.stderr)
            self.assertIn("\n    brew install cmake ninja", done.stderr)
            self.play("cmake", f'echo "cmake $*" >> {self.top}/calls')
        self.assertIn("--parallel 3 ", self.calls())
        self.assertNotIn("apt-get", self.calls())

    def in_msys2(self, *command, missing="", **variables):
        shutil.copy(TOP / "run", self.top / "run")
        (self.top / "build/bin").mkdir(parents=True, exist_ok=True)
        (self.top / "calls").write_text("")
        self.play("../build/bin/raftarium", '[ "$1" = --has-display ] || echo window "$@"')
        self.play("uname", "echo MINGW64_NT-10.0-26100")
        self.play("nproc", "echo 1")
        for name in ("cmake", "ctest"):
            self.play(name, f'echo "{name} $*" >> {self.top}/calls')
        variables = {"MSYSTEM": "UCRT64", "MINGW_PACKAGE_PREFIX": "ucrt", "MISSING": missing, **variables}
        return subprocess.run([str(self.bin / "bash"), *command], cwd=self.top, env={"PATH": str(self.bin), **variables},
                              text=True, capture_output=True, check=False)

    def play_pacman(self, status=0):
        """As the real one does, -T prints the names that are missing, and then fails."""
        self.play("pacman", f'''[ "$1" = -T ] || {{ echo "pacman $*" >> {self.top}/calls; exit {status}; }}
            for name; do case " $MISSING " in *" $name "*) echo $name; status=127;; esac; done; exit ${{status:-0}}''')

    def test_msys2_installs_what_is_missing_and_shows_the_window(self):
        self.play_pacman()
        done = self.in_msys2("./run", "--nodes", "3", missing="ucrt-cc ucrt-qt6-charts ucrt-python")
        self.assertEqual((done.returncode, done.stdout), (0, "window --nodes 3\n"), done.stderr)
        self.assertRegex(self.calls(), "^pacman -S --needed --noconfirm ucrt-cc ucrt-qt6-charts\ncmake --preset release")
        self.assertEqual(self.in_msys2("./run", "--build-only").returncode, 0)
        self.assertRegex(self.calls(), "^cmake ")

    def test_msys2_runs_the_tests_after_a_plain_build(self):
        self.play_pacman()
        self.assertEqual(self.in_msys2(".ci/msys2", missing="ucrt-python").returncode, 0)
        self.assertRegex(self.calls(), "ucrt-python\ncmake --preset release\ncmake --build .*\nctest --preset release\n$")

    def test_msys2_says_what_to_do_where_it_cannot_build(self):
        def refusal(*arguments, **variables):
            done = self.in_msys2("./run", *arguments, **variables)
            self.assertEqual(done.returncode, 1)
            self.assertNotIn("cmake", self.calls())
            return done.stderr

        self.assertIn("Install MSYS2", refusal(MSYSTEM="MINGW64"))  # Git Bash
        self.play_pacman(status=1)
        self.assertIn('Open "MSYS2 UCRT64"', refusal(MSYSTEM="MSYS", MINGW_PACKAGE_PREFIX=""))
        self.assertIn("pacman -Suy", refusal(missing="ucrt-cc"))
        for option in ("--web", "--packages", "--portable", "--shared"):
            self.assertIn("WSL", refusal(option))

    def test_help_installs_and_builds_nothing(self):
        for script in ("run", "test"):
            for option in ("--help", "-h"):
                done = subprocess.run([str(TOP / script), option], env=dict(os.environ, DISPLAY=""), text=True,
                                      capture_output=True, check=False)
                self.assertEqual((done.returncode, done.stderr), (0, ""))
                self.assertIn(f"Usage: ./{script}", done.stdout)

    def test_only_the_tests_install_their_tools_and_no_script_changes_the_flags(self):
        (self.top / "tests").mkdir()
        (self.top / "tests/debian-packages.txt").write_text("python3\n")
        (self.bin / "python3").symlink_to(sys.executable)
        self.installed("cmake", "ninja-build")
        self.play("id", "echo 0")
        self.play("cmake", f'echo "cmake $*" >> {self.top}/calls; exit 1')
        for script, packages, options in (("run", "", " -DRAFTARIUM_TESTS=OFF"), ("test", " python3", "")):
            shutil.copy(TOP / script, self.top / script)
            subprocess.run([str(self.bin / "bash"), str(self.top / script)], env={"PATH": str(self.bin)},
                           capture_output=True, check=False)
            self.assertTrue(self.calls().endswith(f"recommends zlib1g-dev{packages}\ncmake --preset release{options}\ncmake --version\n"), self.calls())

    def prepare_test(self):
        shutil.copy(TOP / "test", self.top / "test")
        (self.top / "build").mkdir()
        for path in [*TOP.glob("tests/**/debian-packages.txt"), *TOP.glob("resources/*/debian-packages.txt")]:
            (self.top / path.relative_to(TOP)).parent.mkdir(parents=True, exist_ok=True)
            shutil.copy(path, self.top / path.relative_to(TOP))
        self.play("dpkg-query", "for name in cmake ninja-build zlib1g-dev python3; do echo $name ii; done")
        self.play("apt-cache", "true")
        self.play("id", "echo 0")
        self.play("nproc", "echo 1")
        self.play("locale", "true")
        self.play("cmake", f'case "$*" in *_WEB=*) echo engine >> {self.top}/calls;; esac')
        for name in ("tee", "sort"):
            (self.bin / name).symlink_to(shutil.which(name))
        shutil.copy(TOP / ".ci/needed.py", self.top / ".ci")
        (self.bin / "python3").symlink_to(sys.executable)
        self.play_ctest("echo '100% tests passed, 0 tests failed out of 1'")

    def play_ctest(self, script, labels=()):
        listing = json.dumps({"tests": [{"properties": [{"name": "LABELS", "value": labels}]}]})
        self.play("ctest", f'''case "$*" in
                --help) exec {shutil.which("ctest")} --help;;
                *"-R *"*) echo "RegularExpression::compile(): Error in compile."; echo '{{"tests": []}}'; exit;;
                *--print-labels*) echo "All Labels:"; exit;;
                *--show-only*) echo '{listing}'; exit;;
            esac; echo "ctest $*" >> {self.top}/calls\n{script}''')

    def call_test(self, *command, status=0):
        (self.top / "calls").write_text("")
        done = subprocess.run([str(self.bin / "bash"), *command], cwd=self.top, env={"PATH": str(self.bin)}, text=True,
                              capture_output=True, check=False)
        self.assertEqual(done.returncode, status, done.stderr)
        return done

    def test_the_chosen_tests_install_only_what_they_need(self):
        self.prepare_test()
        for command, labels, packages, preset in (
                ("test", ["core", "utilities"], "sqlite3 zsh groff-base", "release"),
                ("test -R rules", ["core"], "", "release-ci"),
                ("test -R outside_tap", ["tools", "go"], "golang-go", "release-ci"),
                ("test -L page", ["page"], "chromium .* clang-22 .*", "release-ci"),
                ("test --lint", ["lint"], "flake8 .* clang-22 .*", "release-lint"),
                ("test --packaging", ["packaging"], "lintian .* patchelf .* clang-22 .*", "release-packaging"),
                ("test --windows", ["windows"], "clang-22 wine64", "release-windows"),
                (".ci/run", ["etcd", "tshark", "page", "lint"], "etcd-server .* tshark .* lld-22 .*", "release-ci"),
                ("test --part asan-core", ["core"], "clang-22 .*", "asan-ubsan")):
            self.play_ctest("true", labels)
            self.call_test(*command.split())
            self.assertRegex("".join(re.findall("--no-install-recommends (.*)", self.calls())), f"^{packages}$")
            self.assertIn(f"ctest --preset {preset} -j ", self.calls())
            self.assertEqual("engine" in self.calls(), bool({"page", "packaging"} & set(labels)))

    def test_the_plain_command_names_exactly_the_groups_that_it_leaves_out(self):
        self.prepare_test()
        presets = {each["name"]: each for each in json.loads((TOP / "CMakePresets.json").read_text())["testPresets"]}
        large = set(re.findall(r"\w+", presets["light"]["filter"]["exclude"]["label"])) - {"long"}
        self.assertEqual(set(re.findall(r"test -L (\w+)", self.call_test("test").stdout)), large)
        self.assertNotIn("left out", self.call_test("test", "--ci").stdout)
        (self.bin / "apt-get").unlink()
        for name in ("sqlite3", "zsh", "groff"):
            self.play(name, "true")
        self.assertEqual(set(re.findall(r"test -L (\w+)", self.call_test("test").stdout)), large | {"xvfb"})
        self.assertRegex(self.calls(), r"release-long -j 2 -LE \^\(long\|go\|.*\|xvfb\)")

    def test_the_jobs_follow_the_cores(self):
        self.prepare_test()
        self.play("nproc", "echo 12")
        self.call_test("test")
        self.assertIn(" -j 13", self.calls())

    def test_all_is_the_parts_that_the_help_names_and_each_runs_alone(self):
        self.prepare_test()
        names = re.findall(r"(?m)^  (\w[\w-]*) ", self.call_test("test", "--help").stdout)
        self.assertGreater(len(names), 5)
        alone = []
        for name in names:
            self.call_test("test", "--part", name)
            [call] = re.findall("ctest .*", self.calls())
            alone.append(call)
        self.play_ctest('echo "0% tests passed"; [ $2 != release-ci ]')  # A failed part does not stop the others.
        summary = self.call_test("test", "--all", status=1).stdout.splitlines()[-len(names):]
        self.assertEqual(summary, [f"{name}: 0% tests passed" for name in names])
        self.assertEqual(re.findall("ctest .*", self.calls()), alone)
        self.assertEqual(len(set(alone)), len(names))
        for wrong in ["--part"], ["--part", "asan"], ["--part="]:
            self.assertIn(" ".join(names), self.call_test("test", *wrong, status=1).stderr)
            self.assertEqual(self.calls(), "")

    def test_its_own_options_may_follow_those_of_ctest(self):
        self.prepare_test()
        self.call_test("test", "-R", "name", "-j4", "--no-tests=ignore", "-V", "--part", "seeds-core", "--", "--lint")
        self.assertIn("ctest --preset release-seeds -j 2 -L ^core$ -R name -j4 --no-tests=ignore -V --lint\n", self.calls())

    def test_an_option_of_ctest_that_lists_no_tests_works(self):
        self.prepare_test()
        self.assertIn("All Labels:", self.call_test("test", "--print-labels").stdout)

    def test_a_mistake_in_the_arguments_builds_and_tests_nothing(self):
        self.prepare_test()
        for arguments, message in (
                ("consensus", "use -R"), ("--lint a.cpp", "a.cpp"), ("-R a b", '"b"'), ("--lnit", "option --lnit"),
                ("-r a", "option -r"), ("--verb", "option --verb"), ("-R", "needs a value"),
                ("-R *a*", "regular expression"), ("--part labs --part=ci", "only once")):
            self.assertIn(message, self.call_test("test", *arguments.split(), status=1).stderr)
            self.assertNotRegex(self.calls(), "--build|ctest")

    def test_a_filter_that_matches_no_test_of_any_part_fails(self):
        self.prepare_test()
        self.play_ctest('[ $2 != tsan ] || echo "100% tests passed"')
        self.call_test("test", "--all", "-R", "name")
        self.play_ctest("true")
        self.assertIn("No test has run", self.call_test("test", "--all", "-R", "name", status=1).stdout)

    def test_it_ends_with_its_stages_its_five_slowest_tests_and_the_count(self):
        self.prepare_test()
        count = "86% tests passed, 1 tests failed out of 7"
        lines = [f"  {n}/7 Test   #{n}: name_{n} ......{result}  {seconds}.25 sec" for n, (result, seconds) in enumerate(
            [("   Passed", 9), ("***Timeout", 120), ("   Passed", 0), ("   Passed", 1030), ("   Passed", 10),
             ("   Passed", 3), ("   Passed", 4)], 1)]
        self.play_ctest("".join(f"echo '{line}'\n" for line in [*lines, count, "Total Test time = 9999.00 sec"]) + "exit 8")
        ending = self.call_test("test", status=1).stdout.split("Stages:")[1]
        self.assertRegex(" ".join(ending.split()),
                         r"^\d+ s installing packages \d+ s configuring \d+ s installing the tests' programs "
                         r"\d+ s building \d+ s testing Slowest tests: "
                         f"1030 s name_4 120 s name_2 10 s name_5 9 s name_1 4 s name_7 These groups .* {count}$")

    def test_run_shows_the_window_or_the_terminal(self):
        shutil.copy(TOP / "run", self.top / "run")
        (self.top / "CMakePresets.json").write_text("{}")
        (self.top / "build/bin").mkdir(parents=True)
        (self.top / "build/build.ninja").write_text("")
        self.play("dpkg-query", "for name in cmake ninja-build zlib1g-dev; do echo $name ii; done")
        self.play("cmake", f'echo "cmake $*" >> {self.top}/calls')
        for name in ("nproc", "awk", "locale"):
            (self.bin / name).symlink_to(shutil.which(name))
        for program in ("raftarium", "raftarium-cli"):
            self.play(f"../build/bin/{program}", f'[ "$1" != --has-display ] || exit $GONE; echo {program} "$@"; pwd')
        here = str(Path("/").resolve())
        for display, arguments, answer in (
                ({}, ["--nodes", "3"], f"raftarium-cli live --nodes 3\n{here}\n"),
                ({"DISPLAY": ":0"}, ["--nodes", "3"], f"raftarium --nodes 3\n{here}\n"),
                ({"WAYLAND_DISPLAY": "wayland-0"}, [], f"raftarium\n{here}\n"),
                ({"DISPLAY": ":0"}, ["--", "--help"], f"raftarium --help\n{here}\n"),
                ({"DISPLAY": ":0", "GONE": "1"}, [], f"raftarium-cli live\n{here}\n"),
                ({"DISPLAY": ":0"}, ["--build-only"], "")):
            done = subprocess.run([str(self.bin / "bash"), str(self.top / "run"), *arguments], cwd="/", text=True,
                                  env={"PATH": str(self.bin), "GONE": "0", **display}, capture_output=True, check=False)
            self.assertEqual((done.returncode, done.stdout), (0, answer), done.stderr)
            self.assertEqual("no display" in done.stderr, "raftarium-cli" in answer)
        self.assertEqual(self.calls().count("--target raftarium raftarium-cli"), 6)

    def test_the_first_window_does_not_wait_for_the_command_line(self):
        shutil.copy(TOP / "run", self.top / "run")
        (self.top / "build/bin").mkdir(parents=True)
        os.mkfifo(self.top / "opened")
        self.play("dpkg-query", "for name in cmake ninja-build zlib1g-dev; do echo $name ii; done")
        self.play("nproc", "echo 1")
        self.play("cmake", f'case "$*" in *raftarium-cli*) cat {self.top}/opened >> {self.top}/calls;; esac')
        self.play("../build/bin/raftarium", f'[ "$1" = --has-display ] || {{ echo built > {self.top}/opened; exit 3; }}')
        done = subprocess.run([str(self.bin / "bash"), str(self.top / "run")], capture_output=True, timeout=60,
                              env={"PATH": str(self.bin), "DISPLAY": ":0"}, check=False)
        self.assertEqual((done.returncode, self.calls()), (3, "built\n"))


if __name__ == "__main__":
    unittest.main()
