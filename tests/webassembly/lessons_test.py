#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""Every lesson and exercise has the same events and sentences in WebAssembly as in the native build.

usage: lessons_test.py NATIVE_PROGRAM MODULE TRANSLATIONS
"""
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path

HERE = Path(__file__).resolve().parent
RESOURCES = HERE.parents[1] / "resources"
NATIVE, MODULE, TRANSLATIONS = sys.argv[1:4]


def lines_of(*command):
    with tempfile.TemporaryFile("w+", encoding="utf-8") as output:  # Node.js makes a pipe non-blocking
        subprocess.run(command, stdout=output, check=True)
        output.seek(0)
        return output.read().splitlines()


class LessonsTest(unittest.TestCase):
    def test_the_transcripts_are_equal(self):
        self.assertTrue(Path(MODULE).exists(), "the module was not built: configure with -DRAFTARIUM_WEB=ON")
        exercises = sorted(RESOURCES.glob("exercises/*.json"))
        files = sorted(RESOURCES.glob("scenarios/[0-9]*.json")) + exercises
        native = lines_of(NATIVE, TRANSLATIONS, *files)
        portable = lines_of("sh", HERE.parent / "support/node.sh", "--no-warnings", HERE / "wasi.js",
                            MODULE, TRANSLATIONS, *files)
        for expected, found in zip(native, portable):
            self.assertEqual(found, expected)
        self.assertEqual(len(portable), len(native))

        runs = [line for line in portable if line.startswith("run ")]
        self.assertEqual([file for file in files if not any(f"run {file} " in run for run in runs)], [])
        self.assertEqual([run for run in runs if not run.endswith(" 0 failures")], [])
        solved = [line for line in portable if line.startswith("grade ") and line.endswith(": solved")]
        self.assertEqual(len(solved), len(exercises))
        for question in ("Why is there no leader?", "Warum gibt es keinen Leader?", "为什么没有领导者？"):
            self.assertTrue(question in portable, question)
        print(f"{len(runs)} runs and {len(portable)} different lines are equal")


if __name__ == "__main__":
    unittest.main(argv=sys.argv[:1])
