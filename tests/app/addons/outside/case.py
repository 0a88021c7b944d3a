# SPDX-License-Identifier: MIT
"""What the tests of other programs share. It takes the path of raftarium-cli from the first argument."""
import json
import os
import shutil
import signal
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path

CLI = os.path.abspath(sys.argv.pop(1))
HERE = Path(__file__).resolve().parent
EXAMPLE = HERE.parents[3] / "resources/examples/maelstrom_node.py"
TRIES_EVERY_SEED = "RAFTARIUM_EVERY_SEED" in os.environ  # ./test --all sets it
# Go's cache knows a package by its folder too. So each test gets the same path, and the tap is compiled only once.
TEMPORARY = tempfile.TemporaryDirectory()


def violations(events):
    return [(event["why"]["code"], *event["nodes"]) for event in events if event.get("kind") == "violation"]


def events_of(text):
    return [json.loads(line) for line in text.splitlines()]


class Case(unittest.TestCase):
    def setUp(self):
        self.root = self.cwd = Path(TEMPORARY.name, "test")
        self.root.mkdir()
        self.addCleanup(shutil.rmtree, self.root)
        self.scratch = Path(self.enterContext(tempfile.TemporaryDirectory()))
        self.env = {**os.environ, "TMPDIR": str(self.scratch), "LC_ALL": "C.UTF-8", "LANGUAGE": "en"}

    def copy_lab(self, change=lambda source: source):
        """Replaces this test's lab with a new copy, passes its Raft through `change`, and works in its folder."""
        shutil.rmtree(self.root / "src", ignore_errors=True)
        self.cwd = shutil.copytree(HERE / "golab/lab/src", self.root / "src") / "timed"
        source = self.cwd / "raft.go"
        source.write_text(change(source.read_text()))

    def cli(self, code, *arguments):
        done = subprocess.run([CLI, *arguments], cwd=self.cwd, env=self.env, capture_output=True, text=True)
        self.assertEqual(done.returncode, code, done.stdout[-3000:] + done.stderr)
        self.assertEqual(list(self.scratch.iterdir()), [])
        return done

    def start(self, *arguments):
        process = subprocess.Popen([CLI, *arguments], cwd=self.cwd, env=self.env, stdout=subprocess.PIPE, text=True)
        self.enterContext(process)
        self.addCleanup(process.kill)
        return process

    def until(self, steps, command, *arguments):
        """Interrupts the run after it has had an event like each step, in order. Returns its exit code and events."""
        process, events = self.start(command, "--json", "--for", "90s", *arguments), []
        for line in process.stdout:
            events.append(json.loads(line))
            if steps and steps[0].items() <= events[-1].items():
                steps = steps[1:]
                if not steps:
                    process.send_signal(signal.SIGINT)
        self.assertEqual(steps, [])
        return process.wait(), events

    def survives_faults(self, command, *arguments):
        accepted = {"kind": "response", "ok": True}
        steps = [accepted, {"kind": "stopped"}, {"kind": "started"}, {"kind": "role", "to": "leader"}, accepted]
        code, events = self.until(steps, command, "--append", "10/s", "--loss", "5%@0s", "--chaos", "3",
                                  "--delay", "5ms", "--jitter", "5ms", *arguments)
        self.assertEqual((code, violations(events)), (0, []))
