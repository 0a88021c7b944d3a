# SPDX-License-Identifier: MIT
"""Installs, packages and consumes Raftarium as its users do.

usage: packaging_test.py BUILD_DIRECTORY [TEST ...]
"""
import os
import re
import shutil
import subprocess
import sys
import sysconfig
import tempfile
import time
import unittest
from pathlib import Path

SOURCE = Path(__file__).resolve().parents[2]
BUILD = Path(sys.argv.pop(1)).resolve()
# A machine with a newer compiler may have put that one's C++ library first.
WITH_SYSTEM_LIBRARIES = ("env", f"LD_LIBRARY_PATH=/usr/lib/{sysconfig.get_config_var('MULTIARCH')}")


def without(*packages):
    return [f"-DCMAKE_DISABLE_FIND_PACKAGE_{package}=ON" for package in packages]


def reusing_objects(folder):
    launcher = f"{sys.executable};{SOURCE}/tests/packaging/reuse_objects.py;{BUILD};{folder}"
    return [] if os.environ.get("RAFTARIUM_COMPILE_ALL") else [f"-DCMAKE_CXX_COMPILER_LAUNCHER={launcher}"]


def public_headers():
    """Yields each target and header of the manual's table. A name without a folder is beside the one before it."""
    manual = (SOURCE / "docs/reference/embedding.md").read_text(encoding="utf-8")
    # | `Raftarium::node` | Qt Base | `node/client.h`, `clientsession.h` |
    for target, cells in re.findall(r"(?m)^\| `(Raftarium::\w+)`(.*)", manual):
        folder = ""
        for own_folder, name in re.findall(r"`([\w/]+/)?(\w+\.h)`", cells):
            folder = own_folder or folder
            yield target, f"raftcore/{folder}{name}"


class Case(unittest.TestCase):
    def setUp(self):
        self.place = Path(self.enterContext(tempfile.TemporaryDirectory()))

    def call(self, *command):
        done = subprocess.run(command, cwd=self.place, text=True, capture_output=True, check=False)
        self.assertEqual(done.returncode, 0, f"{command}\n{done.stdout[-4000:]}{done.stderr[-4000:]}")
        return done.stdout


class Library(Case):
    def consume(self, how, *options, has_qt=True):
        (self.place / "build/CMakeCache.txt").unlink(missing_ok=True)
        self.call("cmake", "-GNinja", "-S", SOURCE / "tests/packaging/consumer", "-Bbuild", f"-DHOW={how}",
                  f"-DSOURCE={SOURCE}", *options, *without("Qt6Gui", "Qt6Widgets", "Qt6Charts", "GIF", "Python3"),
                  *([] if has_qt else without("Qt6", "ZLIB")))
        self.call("cmake", "--build", "build")
        self.assertEqual(self.call(*WITH_SYSTEM_LIBRARIES, "build/majority"), "3\n")
        self.assertNotIn("Qt", self.call("ldd", "build/majority"))
        if has_qt:
            self.assertEqual(self.call(*WITH_SYSTEM_LIBRARIES, "build/first"), "450 cents to the bakery\n")
            for file in self.place.glob("S?.*"):  # The next run would print this entry too.
                file.unlink()
            self.assertEqual(self.call(*WITH_SYSTEM_LIBRARIES, "build/lab").count(" leads term "), 3)

    def test_find_package_in_a_moved_prefix(self):
        self.call("cmake", "--install", BUILD, "--prefix", self.place / "prefix")
        prefix = (self.place / "prefix").rename(self.place / "moved prefix")
        for file in prefix.rglob("*.cmake"):
            self.assertNotIn(str(SOURCE), file.read_text())
            self.assertNotRegex(file.read_text(), r'INTERFACE_\w+ "(?:[^"]*[;:])?/', "an absolute path")
        # The libraries that we depend on are elsewhere too, as on another machine.
        elsewhere = [prefix / "lib" / f"lib{name}.so" for name in ("b2", "sqlite3")]
        for library in elsewhere:
            library.symlink_to(self.call("c++", f"-print-file-name={library.name}").strip())
        self.consume("find_package", f"-DCMAKE_PREFIX_PATH={prefix}")
        for library in elsewhere:
            self.assertIn(str(library), self.call("ninja", "-C", "build", "-t", "commands", "first"))
        self.consume("find_package", f"-DCMAKE_PREFIX_PATH={prefix}", "-DCOMPONENTS=consensus", has_qt=False)

    def test_find_package_refuses_an_old_compiler(self):
        self.call("cmake", "--install", BUILD, "--prefix", self.place, "--component", "libraftarium-dev")
        (self.place / "old").mkdir()
        (self.place / "old/version").write_text("#define _GLIBCXX_RELEASE 15\n")
        with self.assertRaisesRegex(AssertionError, "Raftarium needs GCC 16 or newer"):
            self.consume("find_package", f"-DCMAKE_PREFIX_PATH={self.place}", f"-DCMAKE_CXX_FLAGS=-I{self.place}/old")

    def test_the_installed_headers_are_those_that_the_public_ones_need(self):
        prefix = self.place / "prefix"
        self.call("cmake", "--install", BUILD, "--prefix", prefix, "--component", "libraftarium-dev")
        project = ["cmake_minimum_required(VERSION 4.4)", "project(Headers CXX)", "find_package(Raftarium REQUIRED)"]
        for number, (target, header) in enumerate(public_headers()):
            (self.place / f"{number}.cpp").write_text(f'#include "{header}"\n')
            project += [f"add_library(only{number} OBJECT {number}.cpp)",
                        f"target_link_libraries(only{number} PRIVATE {target})"]
        (self.place / "CMakeLists.txt").write_text("\n".join(project))
        self.call("cmake", "-GNinja", "-S.", "-Bbuild", f"-DCMAKE_PREFIX_PATH={prefix}")
        self.call("cmake", "--build", "build", "--parallel", "2")
        compiled = self.call("ninja", "-C", "build", "-t", "deps")
        needed = set(re.findall(r"/include/raftarium/(raftcore/\S+)", compiled))
        include = prefix / "include/raftarium"
        installed = {file.relative_to(include).as_posix() for file in include.rglob("*") if file.is_file()}
        self.assertIn("raftcore/node/client.h", installed)
        self.assertEqual(installed, needed)

        shown = [SOURCE / "README.md", *SOURCE.glob("docs/*.md"), *SOURCE.glob("docs/reference/*.md"),
                 *SOURCE.glob("resources/examples/embedding/*.cpp")]
        for file in shown:
            included = re.findall(r'#include "(raftcore/.+?)"', file.read_text(encoding="utf-8"))
            self.assertEqual(set(included) - installed, set(), file)

    def test_a_subproject_leaves_its_parent_alone(self):
        for how, has_qt in (("add_subdirectory", True), ("FetchContent", True), ("FetchContent", False)):
            self.consume(how, *reusing_objects("raftarium"), has_qt=has_qt)
            self.assertIn("\nCMAKE_BUILD_TYPE:STRING=\n", (self.place / "build/CMakeCache.txt").read_text())
            self.assertEqual({folder.name for folder in (self.place / "build/raftarium").iterdir()}
                             & {"raftcore", "app", "ui", "tests"}, {"raftcore"})
            self.call("cmake", "--install", "build", "--prefix", self.place / "prefix")
            self.assertEqual(sorted(file.name for file in (self.place / "prefix").rglob("*")), ["bin", "majority"])


class Core(Case):
    def test_it_builds_and_runs_without_the_sources_of_the_addons(self):
        def left_out(folder, names):
            return [name for name in names
                    if name in (".git", "addons") or Path(folder) == SOURCE and name.startswith("build")]

        shutil.copytree(SOURCE, self.place / "source", ignore=left_out)
        self.call("cmake", "-GNinja", "-Ssource", "-Bbuild", "-DRAFTARIUM_ADDONS=OFF", *reusing_objects("."))
        self.call("cmake", "--build", "build", "--parallel", "2")
        self.call("cmake", "--install", "build", "--prefix", self.place)
        cli, window = self.place / "bin/raftarium-cli", self.place / "bin/raftarium"
        self.assertNotIn("libzip", self.call("readelf", "--dynamic", cli, window))

        self.call(cli, "scenario", "run", "07-figure-7")
        self.call(cli, "lab", "--for", "2s", "--kill", "leader@1s", "--trace", "run.raftlog")
        self.assertIn("crash", self.call(cli, "why", "run.raftlog"))
        self.assertIn("<html", self.call(cli, "trace", "export", "--format", "html", "run.raftlog"))
        recording = SOURCE / "tests/app/addons/outside/diagnosis/recordings/accepted-stale-term.probed-place.raftlog.gz"
        self.assertIn("cannot diagnose", self.call(cli, "why", recording))
        for command in "tap", "grade", "trace import run.raftlog", "trace export --format csv run.raftlog":
            refused = subprocess.run([cli, *command.split()], cwd=self.place, text=True, capture_output=True,
                                     check=False)
            self.assertEqual(refused.returncode, 2, command)
            self.assertRegex(refused.stderr, "no command|html")

        offscreen = ["env", "-i", f"HOME={self.place}", "LANG=C.UTF-8", "QT_QPA_PLATFORM=offscreen", window]
        self.assertNotIn("--tap", self.call(*offscreen, "--help-all"))
        with subprocess.Popen([*offscreen, "--data", self.place / "disks"]) as shown:
            while shown.poll() is None and len(list(self.place.glob("disks/S?.*"))) < 5:  # The window comes first.
                time.sleep(0.1)
            self.assertIsNone(shown.poll())
            shown.terminate()
        self.assertEqual(shown.returncode, 0)


class Debian(Case):
    def test_the_maintainer_is_whoever_packs(self):
        def maintainer(*variables, contact=""):
            (self.place / "ask.cmake").write_text(f"""set(CPACK_PACKAGE_CONTACT "{contact}")
                include("{SOURCE}/resources/packaging/maintainer.cmake")
                file(WRITE answer "${{CPACK_PACKAGE_CONTACT}}")""")
            self.call("env", "-i", f"PATH={os.environ['PATH']}", *variables, "cmake", "-P", "ask.cmake")
            return (self.place / "answer").read_text()

        self.assertEqual(maintainer("DEBEMAIL=A <a@example.org>", contact="B <b@example.org>"), "B <b@example.org>")
        self.assertEqual(maintainer("DEBEMAIL=A <a@example.org>"), "A <a@example.org>")
        self.assertRegex(maintainer("GIT_CONFIG_NOSYSTEM=1"), r"^(\S+) <\1@\S+>$")

    def test_the_version_names_the_distribution_and_rises_with_each_upgrade(self):
        def version(ours, system):
            (self.place / "etc").mkdir(exist_ok=True)
            (self.place / "etc/os-release").write_text(system.replace(" ", "\n") + "\n")
            (self.place / "ask.cmake").write_text(f"""include("{SOURCE}/resources/packaging/distribution.cmake")
                file(WRITE answer "${{CPACK_DEBIAN_PACKAGE_VERSION}}")""")
            self.call("cmake", f"-DCMAKE_SYSROOT={self.place}", f"-DCPACK_PACKAGE_VERSION={ours}", "-P", "ask.cmake")
            return (self.place / "answer").read_text()

        upgrades = ["0.5.0", version("0.6.0", 'ID=debian VERSION_ID="12" VERSION_CODENAME=bookworm'),
                    version("0.6.0", 'ID=debian VERSION_ID="13"'), version("0.6.1", 'ID=debian VERSION_ID="12"')]
        self.assertEqual(upgrades[1:3], ["0.6.0+deb12", "0.6.0+deb13"])
        for older, newer in zip(upgrades, upgrades[1:]):
            self.call("dpkg", "--compare-versions", older, "lt", newer)
        self.assertEqual(version("0.6.0", 'ID=ubuntu VERSION_ID="24.04"'), "0.6.0+ubuntu24.04")
        self.assertEqual(version("0.6.0", "ID=debian VERSION_CODENAME=forky"), "0.6.0+debforky")

    def test_packages(self):
        self.call("env", "DEBFULLNAME=The tests", "DEBEMAIL=tests@example.org",
                  "cpack", "--config", BUILD / "CPackConfig.cmake", "-B", self.place, "-D", "CPACK_PACKAGE_CONTACT=")
        packages = {file.name.split("_")[0]: file for file in self.place.glob("*.deb")}
        self.assertEqual(set(packages), {"raftarium", "raftarium-cli", "libraftarium-dev"})
        version = self.call("dpkg-deb", "--field", packages["raftarium-cli"], "Version").strip()
        self.assertRegex(version, r"^[\d.]+\+[a-z]")
        self.assertEqual({file.name.split("_")[1] for file in packages.values()}, {version})
        self.assertIn(f"raftarium-cli (= {version})", self.call("dpkg-deb", "-f", packages["raftarium"], "Depends"))
        self.call("lintian", "--fail-on", "error", *packages.values())  # an unstripped program is an error
        self.assertEqual(self.call("dpkg-deb", "--field", packages["raftarium"], "Maintainer").strip(),
                         "The tests <tests@example.org>")
        self.assertNotRegex(self.call("dpkg-deb", "--field", packages["raftarium-cli"], "Depends"), "gui|widgets|libgl")
        for package in packages.values():
            self.call("dpkg-deb", "--extract", package, ".")
        for pattern in ("applications/*.desktop", "icons/hicolor/scalable/apps/*.svg", "metainfo/*.xml",
                        "mime/packages/*.xml", "man/man1/raftarium.1.gz", "man/man1/raftarium-cli.1.gz",
                        "bash-completion/completions/raftarium-cli", "zsh/vendor-completions/_raftarium-cli"):
            self.assertTrue(list((self.place / "usr/share").glob(pattern)), pattern)
        for package, holders in (("raftarium", ["Milo Yip", "Mapbox", "Paweł Kuna"]),
                                 ("raftarium-cli", ["Milo Yip", "Mapbox"]), ("libraftarium-dev", ["Milo Yip"])):
            notices = (self.place / "usr/share/doc" / package / "copyright").read_text(encoding="utf-8")
            self.assertEqual([holder for holder in holders if holder not in notices], [], package)
        self.call("usr/bin/raftarium-cli", "scenario", "run", "07-figure-7")
        for program in "usr/bin/raftarium", "usr/bin/raftarium-cli":
            self.assertNotRegex(self.call("readelf", "--dynamic", program), "RPATH|RUNPATH")
            self.call(*WITH_SYSTEM_LIBRARIES, program, "--version")

    def test_a_run_path_that_the_compiler_wrote_is_not_shipped(self):
        program = self.place / "raftarium-cli/usr/bin/raftarium-cli"
        program.parent.mkdir(parents=True)
        shutil.copy(BUILD / "bin/raftarium-cli", program)
        self.call("patchelf", "--set-rpath", "/home/packer/toolchain/lib", program)
        self.call("cmake", "-DCPACK_COMPONENTS_ALL=raftarium-cli", f"-DCPACK_TEMPORARY_DIRECTORY={self.place}",
                  "-P", SOURCE / "resources/packaging/debianpolicy.cmake")
        self.assertNotRegex(self.call("readelf", "--dynamic", program), "RPATH|RUNPATH")


if __name__ == "__main__":
    unittest.main()
