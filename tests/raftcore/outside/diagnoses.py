#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""Diagnoses and examines the planted bugs and correct styles of variants.py. Usage: diagnoses.py CLI [TEST…]

It tries a sample of them, or all if RAFTARIUM_ALL_VARIANTS is set.
"""
import json
import os
import shutil
import subprocess
import sys
import unittest
from concurrent.futures import ThreadPoolExecutor

from programs import CLI, EXAMPLE, HERE, Case
from variants import GO_BUGS, GO_STYLES, GO_STYLES_WITHOUT_SNAPSHOTS, PYTHON_BUGS, PYTHON_STYLES, patched

# For each bug: the finding that names it when its test fails, and items of the exam of which it fails one.
EXPECTED = {
    "vote-not-cleared": ("vote-not-cleared", "re-election"),
    "timeout-not-random": ("timeouts-not-random", "re-election"),
    "timer-never-fires": ("no-election", "steady-leader"),
    "denial-resets-timer": (None, "stale-candidate"),
    "denial-resets-timer-eager-candidates": ("timer-reset-by-denied-request", "stale-candidate"),
    "needs-all-votes": ("waits-for-all-votes", "silent-peer"),
    "waits-for-all-vote-replies": ("waits-for-all-votes", "silent-peer"),
    "log-compared-by-length": ("granted-to-stale-log", "longer-older-log"),
    "log-not-compared": ("granted-to-stale-log", "longer-older-log"),
    "votes-counted-across-terms": ("led-without-majority", "half-the-votes,longer-older-log,shorter-newer-log"),
    "duplicate-vote-counted": ("led-without-majority", "doubled-vote"),
    "stale-vote-reply-used": (None, "late-vote"),
    "last-log-term-is-current": ("wrong-last-log", "longer-older-log"),
    "heartbeat-clears-vote": (None, "heartbeat-between-votes"),
    "heartbeats-slow": ("slow-heartbeats", "steady-leader"),
    "heartbeats-start-late": ("silent-winner", "prompt-heartbeat"),
    "heartbeats-never-sent": ("silent-winner", "steady-leader"),
    "heartbeats-too-frequent": ("too-many-heartbeats", None),
    "heartbeat-does-not-reset-timer": ("heartbeat-does-not-reset-timer", "steady-leader"),
    "stale-leader-accepted": ("accepted-stale-term", "old-leader-writes"),
    "reply-term-ignored": (None, "higher-term-in-reply"),
    "next-index-never-lowered": ("nextindex-not-lowered", "diverged-heartbeat"),
    "next-index-lowered-slowly": ("backtracking-too-slow", None),
    "entry-without-term": ("entry-without-term", "first-write"),
    "prev-term-not-compared": ("accepted-despite-mismatch", "diverged-heartbeat"),
    "heartbeat-skips-check": ("accepted-despite-mismatch", "diverged-heartbeat"),
    "conflicts-not-deleted": ("conflict-not-deleted", "diverged-heartbeat"),
    "follower-always-truncates": ("truncated-on-stale-request", "late-duplicate"),
    "match-index-from-own-log": (None, "late-acknowledgment"),
    "stale-append-reply-used": (None, "reply-from-earlier-term"),
    "leader-never-commits": ("commit-not-advanced", "first-write"),
    "commit-with-half": ("committed-without-majority", "half-the-replicas"),
    "old-term-committed": (None, "figure-8-overwritten"),
    "leader-commit-ignored": ("follower-does-not-apply", "followers-learn-commit"),
    "commit-beyond-new-entries": ("commits-beyond-match", "commit-beyond-match"),
    "applier-stuck": ("follower-does-not-apply", "followers-apply"),
    "leader-does-not-apply": ("leader-does-not-apply", "followers-apply"),
    "several-appliers": ("several-appliers", None),
    "start-returns-wrong-index": ("start-index-off", "first-write"),
    "lock-held-during-rpc": ("lock-held-during-rpc", "silent-peer"),
    "lock-held-while-applying": ("lock-held-during-apply", "snapshot-catch-up"),
    "lock-taken-twice": ("lock-taken-twice", "first-write"),
    "return-without-unlock": ("lock-never-released", "diverged-heartbeat,restart-all"),
    "index-out-of-range": ("prevlogindex-beyond-log", "figure-7,figure-8-overwritten"),
    "term-not-persisted": ("state-not-persisted", "restart-all"),
    "term-not-restored": ("state-not-restored", "restart-all"),
    "vote-not-persisted": (None, "restart-between-votes"),
    "vote-not-restored": (None, "restart-between-votes"),
    "log-not-persisted": ("state-not-persisted", "restart-all"),
    "log-not-restored": ("state-not-restored", "restart-all"),
    "follower-log-not-persisted": ("state-not-persisted", "follower-restarts"),
    "snapshot-overtakes-entries": ("snapshot-overtakes-entries", None),
    "last-applied-not-restored": ("lastapplied-not-restored", "restart-after-snapshot"),
    "snapshot-does-not-trim": ("snapshot-does-not-trim", None),
    "snapshot-off-by-one": ("snapshot-off-by-one", "snapshot-catch-up"),
    "snapshot-never-sent": ("snapshot-not-sent", "snapshot-catch-up"),
    "persist-drops-snapshot": ("snapshot-dropped", "restart-after-snapshot"),
    "old-snapshot-installed": (None, "old-snapshot"),
    "snapshot-drops-later-entries": (None, "snapshot-keeps-entries"),
}
SAMPLE = {
    "vote-not-cleared", "heartbeat-clears-vote", "next-index-never-lowered", "heartbeat-skips-check",
    "leader-never-commits", "old-term-committed", "leader-commit-ignored", "lock-held-while-applying",
    "return-without-unlock", "term-not-restored", "vote-not-persisted", "snapshot-never-sent", "odd-names", "no-op"}


def codes_of(report):
    return [finding["code"] for finding in report["findings"]]


class VariantCase(Case):
    def lab(self, name, patches):
        source = shutil.copytree(HERE / "lab/src", self.root / name / "src") / "timed/raft.go"
        source.write_text(patched(source.read_text(), patches))
        return source.parent

    def node(self, name, patches):
        path = self.root / f"{name}.py"
        path.write_text(patched(EXAMPLE.read_text(), patches))
        return "--disks", "--", sys.executable, "-S", path

    def run_in(self, folder, *arguments):
        return subprocess.run([CLI, *arguments], cwd=folder, env=self.env, capture_output=True, text=True)

    def for_each(self, names, check, at_once=3):
        chosen = [name for name in names if name in SAMPLE or os.environ.get("RAFTARIUM_ALL_VARIANTS")]
        self.assertTrue(chosen)
        with ThreadPoolExecutor(at_once) as pool:
            for name, outcome in [(name, pool.submit(check, name)) for name in chosen]:
                with self.subTest(name):
                    outcome.result()


class Diagnosis(VariantCase):
    def test_each_bug_is_named(self):
        self.assertEqual({name for name, (code, _) in EXPECTED.items() if code},
                         {name for name, (test, _) in GO_BUGS.items() if test})

        def check(name):
            test, patches = GO_BUGS[name]
            lab = self.lab(name, patches)
            for _ in range(4):  # The timers may hide the bug, or let it show in another way.
                done = self.run_in(lab, "tap", "--trace", "r.raftlog.gz", "--force", "--",
                                   "go", "test", "-timeout", "30s", "-run", f"^{test}$")
                findings = json.loads(self.run_in(lab, "why", "--json", "r.raftlog.gz").stdout)["findings"]
                # A proven symptom may come before its cause.
                likely = [finding for finding in findings if not finding["proven"]]
                named = [finding for finding in findings[:1] + likely[:1] if finding["code"] == EXPECTED[name][0]]
                if named:
                    break
            self.assertTrue(named, done.stdout[-2000:])
            self.assertEqual(done.returncode, 1)
            self.assertIn(named[0]["text"][1:], done.stdout)
            self.assertLessEqual(len(likely), 3)
        self.for_each([name for name, (test, _) in GO_BUGS.items() if test], check)

    def test_correct_styles_get_no_finding(self):
        def check(name):
            tests = "Rejoin|TestRestart" + ("" if name in GO_STYLES_WITHOUT_SNAPSHOTS else "|SnapshotLag")
            lab = self.lab(name, GO_STYLES[name])
            done = self.run_in(lab, "tap", "--trace", "r", "--", "go", "test", "-run", tests)
            self.assertEqual(done.returncode, 0, done.stdout[-2000:])
            self.assertNotIn("skips some checks", done.stdout + done.stderr)
            self.assertEqual(codes_of(json.loads(self.run_in(lab, "why", "--json", "r").stdout)), [])
        self.for_each(GO_STYLES, check)

    def test_messages_alone_suffice(self):
        self.cwd = self.lab("lab", GO_BUGS["leader-never-commits"][1])
        self.cli(1, "tap", "--trace", "r", "--", "go", "test", "-run", "TestAgreement")
        header, *events = [json.loads(line) for line in (self.cwd / "r").read_text().splitlines()]
        header["known"] = [fact for fact in header["known"] if fact not in ("applies", "persister")]
        events = [{"n": event["n"], "t": event["t"], "kind": "note", "text": ""} if event["kind"] == "witnessed"
                  else event for event in events if event["kind"] != "end"]
        (self.cwd / "old").write_text("".join(json.dumps(line) + "\n" for line in [header, *events]))
        self.assertEqual(codes_of(json.loads(self.cli(0, "why", "--json", "old").stdout))[:1], ["commit-not-advanced"])

    def test_stacks_are_reduced_to_the_students_lines(self):
        self.cwd = self.lab("lab", GO_BUGS["lock-taken-twice"][1])
        output = self.cli(1, "tap", "--", "go", "test", "-timeout", "6s", "-run", "TestAgreement").stdout
        self.assertRegex(output, r"raft\.go:\d+, GetState")
        self.assertLess(len(output.splitlines()), 60)

    def test_repeated_runs_are_grouped(self):
        self.cwd = self.lab("lab", GO_BUGS["commit-with-half"][1])
        command = "tap", "--json", "--runs", "3", "--jobs", "2", "--", "go", "test", "-run"
        self.assertEqual(json.loads(self.cli(0, *command, "^TestElection$").stdout),
                         {"runs": 3, "failed": 0, "groups": []})
        self.cwd = self.lab("other", GO_BUGS["timer-never-fires"][1])
        report = json.loads(self.cli(1, *command, "^TestElection$").stdout)
        self.assertEqual([(group["code"], group["count"]) for group in report["groups"]], [("no-election", 3)])
        recordings = [path.name for path in self.cwd.glob("*.raftlog*")]
        self.assertEqual(recordings, [report["groups"][0]["recording"]])
        self.assertEqual(codes_of(json.loads(self.cli(0, "why", "--json", *recordings).stdout))[:1], ["no-election"])


if __name__ == "__main__":
    unittest.main()
