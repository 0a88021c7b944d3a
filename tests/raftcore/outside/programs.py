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
        shutil.copytree(HERE / "golab/lab/src", self.root / "src")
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

    def test_play(self):
        self.survives_faults("tap", "--play")

    def test_broken_labs(self):
        self.assertIn("panic: planted", self.tap(1, "Panic", "--until-failure").stdout)
        self.cli(0, "trace", "check", "TestPanic.raftlog.gz")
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

    def variant(self, *changes):
        source = EXAMPLE.read_text()
        for old, new in zip(changes[::2], changes[1::2]):
            self.assertIn(old, source)
            source = source.replace(old, new)
        (self.root / "node.py").write_text(source)
        return sys.executable, "node.py"

    def test_any_body_reaches_its_node(self):
        send = '{**body, "msg_id": self.sent}'
        receive = 'body = message["body"]\n'
        for wrap, unwrap, judged in [
                ('{"wrapped": %s}', 'body.get("wrapped", body)', "judge 2 of"),
                ('[%s]', 'body[0] if isinstance(body, list) else body', "judge 2 of"),
                ('{k.replace("type", "kind"): v for k, v in %s.items()}',
                 '{k.replace("kind", "type"): v for k, v in body.items()}', "judge 10 of")]:
            node = self.variant(send, f"({wrap % send} if dest in self.peers else {send})",
                                receive, f'{receive}        body = message["body"] = {unwrap}\n')
            steps = [{"kind": "response", "ok": True}]
            self.assertEqual(self.until(steps, "exec", "--trace", "r", *node)[0], 0)
            self.assertIn(judged, self.cli(0, "trace", "check", "r").stdout)

    def test_repeated_requests_and_cached_replies(self):
        node = self.variant(
            'print(json.dumps({"src": self.name, "dest": dest, "body": {**body, "msg_id": self.sent}}), flush=True)',
            'self.said.append(json.dumps({"src": self.name, "dest": dest, "body": {**body, "msg_id": self.sent}}))\n'
            '        self.cache[dest, body.get("in_reply_to")] = self.said[-1]\n'
            '        print(self.said[-1], random.choice(self.said), sep="\\n", flush=True)',
            "self.sent = 0", "self.sent, self.said, self.cache = 0, [], {}",
            '        if body.get("term", 0) > self.term:',
            '        if (message["src"], body["msg_id"]) in self.cache:\n'
            '            return print(self.cache[message["src"], body["msg_id"]], flush=True)\n'
            '        if body.get("term", 0) > self.term:')
        leads, accepted = {"kind": "role", "to": "leader"}, {"kind": "response", "ok": True}
        faults = [word for k in range(2, 60, 3) for word in ("--isolate", f"leader,for=1500ms@{k}s")]
        code, events = self.until([leads, accepted, leads] + [accepted] * 20, "exec", "--requests", "20",
                                  "--trace", "r", *faults, *node)
        self.assertEqual((code, violations(events)), (0, []))
        self.assertIn("judge 10 of", self.cli(0, "trace", "check", "r").stdout)

    def test_keys_are_integers_and_names_stay_apart(self):
        node = self.variant('key = body["key"]', 'key = body["key"] + 0')
        writes = [word for k in range(2, 60) for word in ("--write", f"cas 1000000000 0 1@{k}s")]
        steps = [{"kind": "response", "result": "ok"}, {"result": "error: no such key: 1000000000"}]
        code, events = self.until(steps, "exec", "--requests", "0", "--append", "10/s", *writes, *node)
        self.assertEqual(code, 0)
        self.assertTrue(any(event["entry"]["data"].startswith("set k") for event in events if "entry" in event))

    def test_error_text_is_shown(self):
        node = self.variant('self.on_client(message)', 'self.reply(message, type="error", code=12, text="no\\x1bpe")')
        process = self.start("exec", "--for", "90s", *node)
        self.assertRegex(next(line for line in process.stdout if "rejects" in line), "error 12: no[^\x1b]+pe")

    def test_error_in_reply_to_init_is_shown(self):
        script = """read line; echo '{"dest":"c0","body":{"type":"error","code":13,"text":"no disk"}}'; sleep 600"""
        self.assertIn("error 13: no disk", self.cli(3, "exec", "--", "sh", "-c", script).stderr)

    def test_messages_before_init_ok_and_names_from_n0(self):
        node = self.variant('    node.reply(init, type="init_ok")\n', """
    assert init["body"]["node_ids"] == ["n0", "n1", "n2"]
    time.sleep(0.3 * int(node.name[1:]))
    for name in init["body"]["node_ids"]:
        print(json.dumps({"src": node.name, "dest": name, "body": {"type": "hello"}}), flush=True)
    greeted = 0
    while greeted < 3:
        greeted += json.loads(sys.stdin.readline())["body"]["type"] == "hello"
    node.reply(init, type="init_ok")
""")
        steps = [{"kind": "response", "ok": True, "node": "n0"}]
        writes = [word for k in range(60) for word in ("--write", f"set x 1,node=n0@{k}s")]
        self.assertEqual(self.until(steps, "exec", "--first-node", "0", *writes, *node)[0], 0)

    def test_etcd_gets_no_configuration_file(self):
        for words in (["--config-file", "x"], ["--config-file=x"], ["-config-file", "x"], ["-config-file=x"],
                      ["ETCD_CONFIG_FILE=x", "true"], ["-c", "true --config-file x"]):
            self.assertIn("loopback", self.cli(2, "etcd", "--", "false", *words).stderr)
        self.env["ETCD_CONFIG_FILE"] = "x"
        self.assertIn("file: []", self.cli(3, "etcd", "--", "sh", "-c", 'echo "file: [$ETCD_CONFIG_FILE]"').stderr)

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
