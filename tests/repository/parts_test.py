#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""The parts of ./test --all choose their tests by labels. This fails for a test that no part would repeat or run.

usage: parts_test.py BUILD_DIRECTORY CTEST
"""
import json
import re
import subprocess
import sys
import unittest
from pathlib import Path

TOP = Path(__file__).resolve().parents[2]
BUILD, CTEST = sys.argv[1:3]
ONLY_IN_CI = {"lint", "packaging", "benchmarks", "windows"}


def labels_of_parts(preset):
    """Reads rows such as "labs   release-long   labs   every planted bug …"."""
    return set(re.findall(rf"(?m)^\S+ +{preset} +(\w+) ", (TOP / "test").read_text(encoding="utf-8")))


class Parts(unittest.TestCase):
    def test_each_test_is_in_one_part_of_each_preset_and_no_part_is_empty(self):
        # A second ctest in the build directory itself would overwrite the files of the one that runs us.
        listed = subprocess.check_output([CTEST, "--show-only=json-v1"], cwd=Path(BUILD, "tests"))
        labels = {test["name"]: {label for each in test["properties"] if each["name"] == "LABELS"
                                 for label in each["value"]} for test in json.loads(listed)["tests"]}
        for preset in "release-long", "release-seeds", "asan-ubsan", "tsan":
            with self.subTest(preset):
                parts = labels_of_parts(preset)
                tests = {name: own & parts for name, own in labels.items()
                         if ("long" in own) == (preset == "release-long") and ("long" in own or not own & ONLY_IN_CI)}
                self.assertEqual([name for name, own in tests.items() if len(own) != 1], [])
                self.assertEqual(set().union(*tests.values()), parts)


if __name__ == "__main__":
    unittest.main(argv=sys.argv[:1])
