# SPDX-License-Identifier: MIT
"""Runs `raftarium-cli tap` with real Go. Usage: python3 -m golab.tap CLI [TEST…]"""
import json
import os
import shutil
import subprocess
import sys
import unittest

from case import HERE, Case, events_of, violations


class Tap(Case):
    def setUp(self):
        super().setUp()
        self.copy_lab()
        self.cwd = self.root / "src/raft"

    def tap(self, code, tests, *options):
        return self.cli(code, "tap", *options, "--", "go", "test", "-run", tests)

    def test_correct_raft_raises_no_alarm_and_its_files_stay(self):
        def files():
            return {path: path.read_bytes() for path in self.root.rglob("*") if path.is_file()}
        before = files()
        output = self.tap(0, "Bug|Churn", "--verbose").stdout
        self.assertEqual(output.count("violations 0"), 10)
        self.assertIn("judge 9 of", output)
        self.assertEqual(files(), before)

    def test_each_planted_bug_is_a_warning_without_probes(self):
        self.env["BUGS"] = "on"
        events = events_of(self.tap(0, "Bug", "--json").stdout)
        self.assertEqual(violations(events), [])
        self.assertEqual([(event["text"], event["detail"]) for event in events if event.get("what") == "unconfirmed"], [
            ("granted-two-votes", "S2"), ("candidate-granted-vote", "S0"), ("two-leaders", "S4"),
            ("granted-to-stale-log", "S2"), ("led-without-committed-entry", "S4"), ("led-without-majority", "S1"),
            ("accepted-stale-term", "S2"), ("replied-with-lower-term", "S1"), ("led-despite-higher-term", "S0"),
            ("accepted-despite-mismatch", "S1"), ("committed-without-majority", "S0"),
            ("committed-earlier-term", "S0")])

    def test_recording_has_the_same_warning(self):
        self.env["BUGS"] = "on"
        for done in self.tap(0, "Mismatch", "--trace", "r"), self.cli(0, "why", "r"):
            self.assertRegex(done.stdout, "Warning: .*S1 accepted a request despite a mismatch.*AppendEntries rule 2")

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

    def test_network_and_constructor_under_other_names(self):
        """As in the lab of CMU 15-440, which lives in a GOPATH."""
        home = self.root / "cmu/src/example.org/course"
        shutil.copytree(self.root / "src/labrpc", home / "rpc")
        self.cwd = shutil.copytree(self.root / "src/timed", home / "raft")
        shutil.rmtree(self.root / "src")
        for path in home.rglob("*.go"):
            text = path.read_text().replace("lab/labrpc", "example.org/course/rpc").replace("labrpc", "rpc")
            text = text.replace(" Make(", " NewPeer(").replace("Start(", "PutCommand(")
            path.write_text(text.replace("applyCh chan ApplyMsg) *Raft", "applyCh chan ApplyMsg, _ ...int) *Raft"))
        self.tap(0, "Idle", "--virtual", "--trace", "r")
        seen = {event.get("what") for event in events_of((self.cwd / "r").read_text())}
        self.assertLessEqual({"start", "apply", "passed"}, seen)
        source = self.cwd / "raft.go"  # Only a failure is run again with probes.
        source.write_text(source.read_text().replace("rf.role = leader\n", 'rf.role = leader; panic("planted")\n'))
        self.tap(1, "Idle", "--virtual", "--seed", "1", "--trace", "probed")
        self.assertIn("made", {event.get("what") for event in events_of((self.cwd / "probed").read_text())})

    def test_panic_is_diagnosed_however_the_tests_are_started(self):
        for flags in ["."], ["-json"], ["-trimpath"], ["-cover"]:
            done = self.cli(1, "tap", "--", "go", "test", "-run", "Panic", *flags)
            self.assertRegex(done.stdout, r"Proven: The program panic.*planted")
            self.assertEqual("With -cover" in done.stderr, flags == ["-cover"])
            self.assertIn("With --virtual", done.stdout.splitlines()[-1])

    def test_respelled_network(self):
        network = self.root / "src/labrpc/labrpc.go"
        self.assertIn("endname", network.read_text())
        network.write_text(network.read_text().replace("endname", "endName"))
        self.assertIn("term 1, leader S0", self.tap(0, "Commands").stdout)

    def use_layout_of_2026(self):
        shutil.copytree(HERE / "golab/lab2026", self.root / "src", dirs_exist_ok=True)

    def test_server_is_built_from_the_present_code(self):
        self.use_layout_of_2026()
        stale = self.root / "src/main/raftd"
        for is_missing in True, False:
            self.assertIn("server built from the code", self.tap(0, "Server").stdout)
            self.assertEqual(stale.exists(), not is_missing)
            stale.write_text("#!/bin/sh\necho stale\n")
            stale.chmod(0o700)
        (self.root / "src/main/raftd.go").write_text("package main\nfunc main() { nothing() }\n")
        self.assertIn("undefined: nothing", self.tap(3, "Server").stdout)
        self.assertIn("echo stale", stale.read_text())

    def test_play_with_annotations(self):
        self.use_layout_of_2026()
        source = self.cwd / "raft.go"
        source.write_text(source.read_text().replace('"lab/labrpc"', '"lab/labrpc"\n"lab/tester1"').replace(
            "r.votedFor = r.me", 'r.votedFor = r.me; tester.Annotate("campaign", r.me)'))
        self.assertEqual(self.until([{"kind": "role", "to": "leader"}], "tap", "--play")[0], 0)

    def test_saved_go_flags_are_kept(self):
        self.env.pop("GOFLAGS", None)
        self.env["XDG_CONFIG_HOME"] = str(self.root / "config")
        for name, test in ("", "TestCommands"), (str(self.root / "goenv"), "TestBugOldLeader"):
            self.env["GOENV"] = name
            subprocess.run(["go", "env", "-w", f"GOFLAGS=-run={test} -count=2"], env=self.env, check=True)
            self.assertEqual(self.cli(0, "tap").stdout.count(test + ": time"), 2)

    def test_go_is_asked_for_its_saved_flags(self):
        """This Go saves them where the one of macOS does."""
        go = self.root / "bin/go"
        go.parent.mkdir()
        go.write_text('#!/bin/sh\nGOENV="$SAVED" exec "$REAL_GO" "$@"\n')
        go.chmod(0o755)
        self.env.pop("GOFLAGS", None)
        self.env.update(SAVED=str(self.root / "Library/Application Support/go/env"), REAL_GO=shutil.which("go"),
                        PATH=f"{go.parent}:{self.env['PATH']}")
        subprocess.run([go, "env", "-w", "GOFLAGS=-run=TestCommands -count=2"], env=self.env, check=True)
        self.assertEqual(self.cli(0, "tap").stdout.count("TestCommands: time"), 2)

    def test_until_failure(self):
        self.assertIn("Runs: 2", self.tap(0, "Commands", "--until-failure", "--max-runs", "2").stdout)
        self.assertIn("Run 2 of 100 failed", self.tap(1, "Commands|Flaky", "--until-failure").stderr)
        self.assertEqual([path.name for path in self.cwd.glob("*.raftlog*")], ["TestFlaky.raftlog.gz"])

    def test_shim_is_clean_under_vet(self):
        copy = ("import json, os, shutil\n"
                "for to, of in json.load(open(os.environ['GOTMPDIR'] + '/overlay'))['Replace'].items():"
                " shutil.copy(of, to)")
        self.cli(3, "tap", "--play", "--", sys.executable, "-c", copy)
        self.assertTrue((self.root / "src/labrpc/raftarium_tap.go").exists())
        subprocess.run(["go", "vet", "./..."], cwd=self.root / "src", check=True)

    def test_vet_refuses_what_go_test_refuses(self):
        (self.cwd / "util.go").write_text(
            'package raft\nimport "log"\nfunc DPrintf(format string, a ...interface{}) { log.Printf(format, a...) }\n'
            'func report() { DPrintf("%d %d", 1) }\n')
        for flags in [], ["-cover"]:
            done = self.cli(3, "tap", "--", "go", "test", *flags, "-run", "Commands")
            self.assertRegex(done.stdout + done.stderr, r"util\.go:4.*DPrintf format %d reads arg #2")
        self.env["GOFLAGS"] = "-vet=off"
        self.assertIn("term 1, leader S0", self.tap(0, "Commands").stdout)

    def test_play(self):
        self.survives_faults("tap", "--play")

    def test_broken_labs(self):
        self.assertIn("panic: planted", self.tap(1, "Panic", "--until-failure").stdout)
        self.cli(0, "trace", "check", "TestPanic.raftlog.gz")
        (self.cwd / "bad.go").write_text("package raft\nvar x = nothing\n")
        self.assertIn("undefined: nothing", self.tap(3, ".", "--quiet").stderr)
        shutil.rmtree(self.root / "src/labrpc")
        self.assertIn("no labrpc/labrpc.go", self.tap(3, ".").stderr)


if __name__ == "__main__":
    unittest.main()
