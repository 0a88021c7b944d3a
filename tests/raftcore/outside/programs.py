#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""Runs `raftarium-cli tap` with real Go, and `exec` with real Python. Usage: programs.py CLI [TEST…]"""
import json
import os
import shutil
import signal
import subprocess
import sys
import tempfile
import time
import unittest
from pathlib import Path

CLI = os.path.abspath(sys.argv.pop(1))
HERE = Path(__file__).resolve().parent
EXAMPLE = HERE.parents[2] / "resources/examples/maelstrom_node.py"
INIT = """read line; echo '{"dest":"c0","body":{"type":"init_ok"}}'; """


def violations(events):
    return [(event["why"]["code"], *event["nodes"]) for event in events if event.get("kind") == "violation"]


def events_of(text):
    return [json.loads(line) for line in text.splitlines()]


class Case(unittest.TestCase):
    def setUp(self):
        self.root = self.cwd = Path(self.enterContext(tempfile.TemporaryDirectory()))
        self.scratch = self.root / "tmp"
        self.scratch.mkdir()
        self.env = {**os.environ, "TMPDIR": str(self.scratch), "LC_ALL": "C.UTF-8", "LANGUAGE": "en"}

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


class Tap(Case):
    def setUp(self):
        super().setUp()
        shutil.copytree(HERE / "lab/src", self.root / "src")
        self.cwd = self.root / "src/raft"

    def tap(self, code, tests, *options):
        return self.cli(code, "tap", *options, "--", "go", "test", "-run", tests)

    def test_correct_raft_raises_no_alarm_and_its_files_stay(self):
        def files():
            return {path: path.read_bytes() for path in self.root.rglob("*") if path.is_file()}
        before = files()
        output = self.tap(0, "Bug|Churn").stdout
        self.assertEqual(output.count("violations 0"), 10)
        self.assertIn("judge 8 of", output)
        self.assertEqual(files(), before)

    def test_each_planted_bug(self):
        self.env["BUGS"] = "on"
        self.assertEqual(violations(events_of(self.tap(1, "Bug", "--json").stdout)), [
            ("granted-two-votes", "S2"), ("candidate-granted-vote", "S0"), ("two-leaders", "S0", "S4"),
            ("granted-to-stale-log", "S2"), ("led-without-committed-entry", "S4"), ("led-without-majority", "S1"),
            ("accepted-stale-term", "S2"), ("replied-with-lower-term", "S1"), ("led-despite-higher-term", "S0"),
            ("accepted-despite-mismatch", "S1"), ("committed-without-majority", "S0"),
            ("committed-earlier-term", "S0")])

    def test_recording_has_the_same_verdict_and_proof(self):
        self.env["BUGS"] = "on"
        for done in self.tap(1, "Mismatch|Commands", "--trace", "r"), self.cli(1, "trace", "check", "r"):
            self.assertIn("Figure 2, AppendEntries rule 2", done.stdout)
            self.assertIn("S2 → S1 AppendEntries · term 3 · 1 entry after index 1 (term 2)", done.stdout)

    def test_commands_of_any_type_in_the_new_layout(self):
        self.cwd = self.cwd.rename(self.root / "src/raft1")
        self.env["PREFIX"] = "server-0-"
        self.env["TMPDIR"] = str(self.root / "with a space")
        os.mkdir(self.env["TMPDIR"])
        events = events_of(self.tap(0, "Commands", "--json").stdout)
        entries = [event["entry"] for event in events if event["kind"] == "append" and event["node"] == "S1"]
        self.assertEqual(json.loads(entries[1]["data"]), {
            "Text": "é\n", "Unset": 0, "Nested": {"Term": -300, "Success": True}, "Table": [7, ["0.5", "2"]],
            "Bytes": "3 bytes"})
        self.assertEqual(entries[2]["type"], "noop")

    def test_layouts_without_modules(self):
        (self.root / "src/go.mod").unlink()
        for old, new in ('"lab/labrpc"', '"../labrpc"'), ('"../labrpc"', '"labrpc"'):
            for path in self.cwd.glob("*.go"):
                path.write_text(path.read_text().replace(old, new))
            self.assertIn("term 1, leader S0", self.tap(0, "Commands").stdout)

    def test_until_failure(self):
        self.assertIn("Runs: 2", self.tap(0, "Commands", "--until-failure", "--max-runs", "2").stdout)
        self.assertIn("Run 2 of 100 failed", self.tap(1, "Commands|Flaky", "--until-failure").stderr)
        self.assertEqual([path.name for path in self.cwd.glob("*.raftlog")], ["TestFlaky.raftlog"])

    def test_shim_is_clean_under_vet(self):
        copy = ("import json, os, shutil\n"
                "for to, of in json.load(open(os.environ['GOTMPDIR'] + '/overlay'))['Replace'].items():"
                " shutil.copy(of, to)")
        self.cli(3, "tap", "--play", "--", sys.executable, "-c", copy)
        self.assertTrue((self.root / "src/labrpc/raftarium_tap.go").exists())
        subprocess.run(["go", "vet", "./..."], cwd=self.root / "src", check=True)

    def test_play(self):
        self.survives_faults("tap", "--play")

    def test_broken_labs(self):
        self.assertIn("panic: planted", self.tap(1, "Panic", "--until-failure").stdout)
        self.cli(0, "trace", "check", "TestPanic.raftlog")
        (self.cwd / "bad.go").write_text("package raft\nvar x = nothing\n")
        self.assertIn("undefined: nothing", self.tap(3, ".", "--quiet").stderr)
        shutil.rmtree(self.root / "src/labrpc")
        self.assertIn("no labrpc/labrpc.go", self.tap(3, ".").stderr)


class Exec(Case):
    def test_example_under_faults(self):
        self.survives_faults("exec", "--disks", sys.executable, EXAMPLE)

    def test_planted_bugs(self):
        for old, new, broken in [("len(self.votes) >= self.majority", "True", "quorum"),
                                 ('"value": self.store[key]', '"value": -1', "linearizable")]:
            (self.root / "node.py").write_text(EXAMPLE.read_text().replace(old, new))
            code, _ = self.until([{"property": broken}], "exec", "--requests", "40", "--delay", "50ms",
                                 sys.executable, "node.py")
            self.assertEqual(code, 1)

    def test_refusals(self):
        self.assertIn("--disks", self.cli(2, "exec", "cat", "--kill-leader-at", "1s").stderr)
        self.assertIn("no program at", self.cli(3, "exec", "./missing").stderr)
        (self.root / "script").write_text("#!/no/such/interpreter\n")
        self.assertIn("not executable", self.cli(3, "exec", "./script").stderr)
        (self.root / "script").chmod(0o700)
        self.assertIn("#! line", self.cli(3, "exec", "./script").stderr)

    def test_bad_children(self):
        scripts = {"exit 7": "exited with code 7", INIT + "kill -TERM $$": "SIGTERM",
                   "sleep 600": "did not answer init", INIT + "sleep 600": "it hangs", INIT + "yes ''": "floods",
                   "echo hello; sleep 600": "“hello”", "cat /dev/zero": "not a Maelstrom message"}
        runs = [subprocess.Popen([CLI, "exec", "--quiet", "--nodes", "1", "--trace", f"{k}.raftlog", "--", "sh", "-c",
                                  "echo last words >&2; " + script], cwd=self.cwd, env=self.env, text=True,
                                 stdout=subprocess.PIPE, stderr=subprocess.PIPE) for k, script in enumerate(scripts)]
        for run, errors, expected in zip(runs, [run.communicate()[1] for run in runs], scripts.values()):
            self.assertIn(expected, errors)
            self.assertIn("last words", errors)
            self.assertEqual(run.returncode, 3)
        self.cli(0, "trace", "check", "1.raftlog")

    def test_nothing_outlives_us(self):
        script = "trap '' TERM; (setsid sleep 600 & echo $! $$ $PPID > pids); " + INIT + "sleep 600"
        for ending in signal.SIGINT, signal.SIGKILL:
            process = self.start("exec", "--json", "--nodes", "1", "--requests", "0", "--", "sh", "-c", script)
            process.stdout.readline()
            remains = [Path("/proc", pid, "cwd") for pid in (self.root / "pids").read_text().split()]
            remains += self.scratch.iterdir()
            self.assertEqual([path.exists() for path in remains], [True] * 4)
            process.send_signal(ending)
            process.wait()
            for _ in range(600):
                time.sleep(0.05 if any(path.exists() for path in remains) else 0)
            self.assertEqual([path for path in remains if path.exists()], [])


if __name__ == "__main__":
    unittest.main()
