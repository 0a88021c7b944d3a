# SPDX-License-Identifier: MIT
"""Runs `raftarium-cli exec` with real Python. Usage: python3 -m maelstrom.nodes CLI [TEST…]"""
import signal
import subprocess
import sys
import time
import unittest
from pathlib import Path

from case import CLI, EXAMPLE, Case, violations

INIT = """read line; echo '{"dest":"c0","body":{"type":"init_ok"}}'; """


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

    def test_a_field_that_no_message_has_is_named(self):
        fields = "--field", "Epoch=term", "--field", "prev_log_index=prevLogIndex"
        process = subprocess.Popen([CLI, "exec", "--quiet", "--for", "90s", *fields, sys.executable, EXAMPLE],
                                   env=self.env, stdout=subprocess.DEVNULL, stderr=subprocess.PIPE, text=True)
        with process:
            first = process.stderr.readline()
            process.send_signal(signal.SIGINT)
            self.assertIn("a field or type “Epoch”", first)
            self.assertNotIn("prev_log_index", process.stderr.read())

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
        writes = [word for k in range(60) for word in ("--write", f"set x 1@{k}s,node=n0")]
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

    def test_commands_at_and_after_the_end(self):
        # The node never comes up, so the run fails however fast the machine is.
        errors = self.cli(3, "exec", "--disks", "--nodes", "2", "--for", "200ms", "--restart", "n1@200ms",
                          "--restart", "n2@200001us", "--", "sleep", "600").stderr
        self.assertIn("n1 is still starting", errors)
        self.assertIn("1 command will be skipped, because the run ends at 200 ms", errors)
        self.assertNotIn("n2", errors)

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
