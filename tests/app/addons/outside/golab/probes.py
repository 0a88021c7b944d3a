# SPDX-License-Identifier: MIT
"""Runs the probes on correct programs in virtual time. Usage: python3 -m golab.probes CLI [TEST…]"""
import json
import subprocess
import unittest

from case import CLI, Case, events_of
from statevariants import styled

PROBES_REPORTS = {"fields", "state", "made", "handled", "replied", "snapshot-bytes"}
USUAL_FIELDS = {"term": "currentTerm", "vote": "votedFor", "role": "role", "commit": "commitIndex",
                "applied": "lastApplied",
                "snapshot": "base", "log": "log", "next": "nextIndex", "match": "matchIndex"}


def witnessed(events, what):
    return [event for event in events if event.get("kind") == "witnessed" and event["what"] == what]


def words(text):
    return {key: value.split("@")[0] for key, value in (word.split("=") for word in text.split())}


class Probes(Case):
    def record(self, style, test, *, seed=1, options=(), flags=(), probes="1", constructor=""):
        self.copy_lab(lambda source: styled(source, style))
        package = self.cwd
        if constructor:
            for file, old in ((package / "raft.go", "func Make("), (package / "config.go", ":= Make(")):
                file.write_text(file.read_text().replace(old, old.replace("Make", constructor)))
        self.source = (package / "raft.go").read_text().split("\n")
        trace = self.root / "run.raftlog"
        trace.unlink(missing_ok=True)
        command = [CLI, "tap", "--virtual", "--seed", str(seed), "--trace", trace, *options, "--", "go", "test", *flags,
                   "-run", test]
        done = subprocess.run(command, cwd=package, capture_output=True, text=True, check=False, timeout=500,
                              env={**self.env, "RAFTARIUM_PROBES": probes})
        self.assertEqual(done.returncode, 0, done.stdout + done.stderr)
        return events_of(trace.read_text())

    def assert_reads(self, events, **fields):
        """The fields are found, and their values are what the nodes tell the tester."""
        longest = max((event["text"] for event in witnessed(events, "fields")), key=len)
        self.assertEqual(words(longest), {**USUAL_FIELDS, **fields})
        states, answers = {}, 0
        for event in events:
            what = event.get("what") if event.get("kind") == "witnessed" else None
            if what == "state":
                states[event["node"]] = words(event["text"])
            elif what in ("leads", "follows"):
                state = states[event["node"]]
                self.assertEqual((int(state["term"]), state["role"] == "leader"), (event["term"], what == "leads"),
                                 event)
            elif what == "start":
                self.assertEqual(states[event["node"]]["last"], f"{event['index']}:{event['term']}", event)
                answers += 1
            elif what == "apply":
                self.assertGreaterEqual(int(states[event["node"]]["commit"]), event["index"], event)
        self.assertGreater(answers, 10)
        self.assertTrue(any(state["snapshot"] != "0:0" for state in states.values()))

    def test_the_run_is_the_same_without_them(self):
        def outside(events):
            return [{**event, "n": 0} for event in events
                    if event.get("kind") in ("sent", "delivered", "lost", "witnessed")
                    and event.get("what") not in PROBES_REPORTS]

        for seed in (1, 2):  # an even seed has delays
            probed, plain = (self.record("plain", "TestUnreliableChurn", seed=seed, probes=switch) for switch in "10")
            self.assertGreater(len(witnessed(probed, "handled")), 100)
            self.assertFalse([event for event in plain if event.get("what") in PROBES_REPORTS])
            self.assertEqual(outside(probed), outside(plain))

    def test_a_write_has_its_line_and_no_source_is_recorded(self):
        events = self.record("plain", "TestSnapshotLag")
        self.assert_reads(events)
        self.assertIn("progress", events[0]["known"])
        lines = set()
        for event in witnessed(events, "state"):
            for word in event["text"].split():
                if "@raft.go:" in word:
                    line = self.source[int(word.split(":")[-1]) - 1]
                    self.assertIn("rf." + USUAL_FIELDS[word.split("=")[0]], line)
                    lines.add(line)
        self.assertGreater(len(lines), 10)
        self.assertNotIn("rf.", json.dumps(events))
        checksums = {event["text"].split()[1] for event in witnessed(events, "snapshot-bytes")
                     if event["text"].startswith("give")}
        stages = {event["text"].split()[0] for event in witnessed(events, "snapshot-bytes")
                  if event["text"].split()[1] in checksums}
        self.assertEqual(stages, {"give", "persist", "send", "apply"})

    def test_styles_are_read(self):
        for style, fields in (("role-objects", {"next": "role.nextIndex", "match": "role.matchIndex"}),
                              ("atomics-two-locks", {}),
                              ("nested-log", {"log": "log.entries", "snapshot": "log.offset"})):
            with self.subTest(style):
                self.assert_reads(self.record(style, "TestSnapshotRestart"), **fields)

    def test_make_may_have_another_name(self):
        events = self.record("plain", "TestSnapshotRestart", constructor="NewRaft")
        self.assert_reads(events)
        self.assertTrue(witnessed(events, "apply"))
        self.assertTrue(all(event["detail"].startswith("NewRaft ") for event in witnessed(events, "made")))

    def test_fields_can_be_named(self):
        unnamed = words(witnessed(self.record("unusual-names", "TestElection"), "fields")[0]["text"])
        self.assertEqual(set(USUAL_FIELDS) - set(unnamed), {"term", "commit"})
        named = self.record("unusual-names", "TestSnapshotRestart",
                            options=["--field", "epoch=currentTerm,agreed=commitIndex"])
        self.assert_reads(named, term="epoch", commit="agreed")

    def test_the_race_detector_does_not_see_them(self):
        self.assert_reads(self.record("role-objects", "TestSnapshotRestart", flags=["-race"]), next="role.nextIndex",
                          match="role.matchIndex")


if __name__ == "__main__":
    unittest.main()
