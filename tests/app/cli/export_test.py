# SPDX-License-Identifier: MIT
"""Follows the advice of each refused export for etcd's specification. usage: export_test.py RAFTARIUM_CLI"""
import os
import re
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path

CLI = Path(sys.argv.pop(1)).resolve()
TRIES_FEW_SEEDS = "RAFTARIUM_FEW_SEEDS" in os.environ  # plain ./test sets it
RUNS = ["--append 20/s --loss 30% --isolate leader,for=600ms,every=1s@1s",
        "--append 100/s --snapshot-entries 20 --kept-entries 0 --jitter 30ms --loss 10% "
        "--isolate leader,for=600ms,every=900ms@1s",
        "--append 200/s --disk-latency 5ms --kill leader,for=500ms,every=1s@1s"]


class Remedies(unittest.TestCase):
    def setUp(self) -> None:
        self.trace = Path(self.enterContext(tempfile.TemporaryDirectory())) / "run.raftlog"

    def refusal(self, *options: str) -> str:
        done = subprocess.run([CLI, "trace", "export", "--format", "etcd-tla", self.trace, *options],
                              capture_output=True, encoding="utf-8", check=False)
        return done.stderr if done.returncode != 0 else ""

    def test_each_remedy_works(self) -> None:
        named: set[str] = set()
        for run in RUNS:
            for seed in range(1, 2 if TRIES_FEW_SEEDS else 7):
                remedies: list[str] = []
                while True:
                    options = " ".join([run, *remedies]).split()
                    subprocess.run([CLI, "lab", "--for", "4s", "--seed", str(seed), *options, "--trace", self.trace],
                                   capture_output=True, check=True)
                    if not (said := self.refusal()):
                        break
                    advice = re.search(r"record the run with (.*)\. To export .*, add --to (\w+)\.", said)
                    assert advice, said
                    self.assertEqual(self.refusal("--to", advice[2]), "")
                    self.assertNotIn(advice[1], remedies, said)
                    remedies.append(advice[1])
                named.update(remedies)
        remedies_that_exist = {"--off preVote", "--snapshot-entries 0", "--disk-latency 0ms",
                               "--rule saveCommitIndex=on@0s"}
        self.assertTrue(named)
        self.assertEqual(named, named & remedies_that_exist if TRIES_FEW_SEEDS else remedies_that_exist)


if __name__ == "__main__":
    unittest.main()
