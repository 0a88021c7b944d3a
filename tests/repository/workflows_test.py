# SPDX-License-Identifier: MIT
"""Runs the scripts that GitHub's workflows call. Small scripts play Homebrew and GitHub's command line.

usage: workflows_test.py FOLDER_OF_THE_PROGRAMS [TEST ...]
"""
import os
import re
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path

SOURCE = Path(__file__).resolve().parents[2]
BIN = Path(sys.argv.pop(1)).resolve()
RELEASE = {
    "Linux": ["./raftarium-1.2.3-linux-x86_64.tar.gz", "./raftarium-cli-1.2.3-linux-x86_64.tar.gz"],
    **{f"Debian {number}": [f"./{name}_1.2.3+deb{number}_amd64.deb"
                            for name in ("raftarium", "raftarium-cli", "libraftarium-dev")] for number in (12, 13)},
    "Windows": ["./raftarium-1.2.3-windows-x86_64.zip"],
    "macOS": ["./raftarium-1.2.3-macos-arm64.zip"],
}
RELEASE_FILES = sum(RELEASE.values(), [])


class ScriptCase(unittest.TestCase):
    def setUp(self):
        self.place = Path(self.enterContext(tempfile.TemporaryDirectory()))
        for name in ("brew", "gh"):
            (self.place / name).write_text('#!/bin/sh\nprintf "%s\\n" "$@"\n')
            (self.place / name).chmod(0o755)

    def script(self, name, *arguments, code=0, **variables):
        done = subprocess.run([SOURCE / ".ci" / name, *arguments], cwd=self.place, encoding="utf-8", check=False,
                              env={**os.environ, "PATH": f"{self.place}:{os.environ['PATH']}", **variables},
                              stdin=subprocess.DEVNULL, capture_output=True)
        self.assertEqual(done.returncode, code, done.stdout[-4000:] + done.stderr[-4000:])
        return done


class Site(ScriptCase):
    def test_the_site_has_the_course_and_needs_the_engine(self):
        self.script("site", BIN, "my site", GITHUB_REPOSITORY="")
        page = (self.place / "my site/index.html").read_text(encoding="utf-8")
        self.assertIn("<html", page)
        self.assertIn('"manual":""', page)
        self.assertIn("./run --web", self.script("site", "elsewhere", "my site", code=1).stderr)

    def test_the_published_site_links_to_the_docs_of_its_commit(self):
        self.script("site", BIN, "site", GITHUB_SERVER_URL="https://example.org", GITHUB_REPOSITORY="a/b",
                    GITHUB_SHA="c0ffee")
        self.assertIn('"manual":"https://example.org/a/b/blob/c0ffee/docs/README.md"',
                      (self.place / "site/index.html").read_text(encoding="utf-8"))


class Workflows(ScriptCase):
    def test_steps_call_only_our_scripts(self):
        text = "".join(file.read_text() for file in (SOURCE / ".github/workflows").iterdir())
        commands = re.findall(r"^[ -]*run: (.*)", text, re.M)
        self.assertIn(".ci/run", commands)
        for command in commands:
            self.assertRegex(command, r"^(\./|\.ci/)[^;&|{]+$")
            self.assertTrue(os.access(SOURCE / command.split()[0], os.X_OK), command)

    def test_no_system_waits_for_another(self):
        text = (SOURCE / ".github/workflows/packages.yml").read_text().partition("\njobs:\n")[2]
        jobs = dict(re.findall(r"^  (\w+):.*\n((?:    .*\n)+)", text, re.M))
        self.assertEqual(set(jobs), {"debian", "linux", "shared", "windows", "macos"})
        self.assertEqual(set(re.findall(r"needs: (.*)", text)), {"shared"})
        self.assertEqual(re.findall(r"run: (.*)", jobs["shared"]), ["./run --shared"])

    def test_the_short_run(self):
        self.assertIn("The short run passed.", self.script("smoke", BIN).stderr)
        self.script("smoke", self.place, code=127)

    def test_homebrew_installs_the_libraries(self):
        words = set(self.script("homebrew", "librsvg").stdout.split())
        self.assertLessEqual({"install", "libzip", "rapidjson", "librsvg"}, words)
        self.assertEqual({word for word in words if word.startswith("qt")},
                         {"qtbase", "qtsvg", "qtcharts", "qttools", "qttranslations"})

    def release(self, tag="v1.2.3", absent=(), code=0):
        """Drafts a release from all files but the absent ones. Returns the log and the arguments of gh."""
        for name in RELEASE_FILES:
            (self.place / name).touch()
        for name in absent:
            (self.place / name).unlink()
        done = self.script("release", tag, ".", code=code)
        log, _, arguments = done.stdout.partition("release\ncreate\n")
        return log + done.stderr, arguments

    def test_a_complete_release_is_a_draft_with_every_file(self):
        log, arguments = self.release()
        self.assertEqual(log, "")
        self.assertEqual(arguments.split(), ["--draft", "--verify-tag", "--generate-notes", "--notes", "--", "v1.2.3",
                                             *RELEASE_FILES])

    def test_a_release_names_the_missing_system_and_has_the_others(self):
        for system, files in RELEASE.items():
            log, arguments = self.release(absent=files[-1:])
            notes, attached = arguments.split("\n--\nv1.2.3\n")
            self.assertEqual(attached.split(), [name for name in RELEASE_FILES if name not in files])
            for text in (log, notes):
                self.assertEqual([name for name in RELEASE if name in text], [system])

    def test_there_is_no_draft_without_files_or_for_another_version(self):
        for log, arguments in (self.release(absent=RELEASE_FILES, code=1), self.release(tag="v1.2.4", code=1)):
            self.assertIn("there is no draft", log)
            self.assertEqual(arguments, "")


if __name__ == "__main__":
    unittest.main()
