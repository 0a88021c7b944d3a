# SPDX-License-Identifier: MIT
"""The base of tests that run raftarium-cli in an empty folder. The program is the first argument."""
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path

PROGRAM = sys.argv[1]


class CommandCase(unittest.TestCase):
    def setUp(self):
        folder = tempfile.TemporaryDirectory()
        self.addCleanup(folder.cleanup)
        self.folder = Path(folder.name)

    def call(self, *words, code=0, given=None):
        done = subprocess.run([PROGRAM, *words], cwd=self.folder, input=given, text=True, capture_output=True,
                              check=False)
        self.assertEqual(done.returncode, code, done.stdout + done.stderr)
        return done
