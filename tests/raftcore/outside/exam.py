#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""Examines the planted bugs and correct styles of variants.py. Usage: exam.py CLI [TEST…]

It tries a sample of them, or all if RAFTARIUM_ALL_VARIANTS is set.
"""
import json
import os
import shutil
import subprocess
import sys
import unittest
from concurrent.futures import ThreadPoolExecutor
from xml.etree import ElementTree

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
ITEM_OF_RULE = {
    "stepDownOnHigherTerm": "higher-term-in-reply", "randomTimeouts": "steady-leader",
    "oneVoteATerm": "heartbeat-between-votes", "durableVote": "restart-between-votes",
    "electionRestriction": "longer-older-log", "countVotersOnce": "doubled-vote", "strictMajority": "half-the-votes",
    "timerOnlyForGoodReason": "stale-candidate", "logMatchingCheck": "diverged-heartbeat",
    "truncateOnConflictOnly": "late-duplicate", "commitWithinMatch": "commit-beyond-match",
    "answerWhatWasAsked": "acknowledged-too-much", "durableEntries": "follower-restarts",
    "commitOwnTermOnly": "figure-8-overwritten", "ignoreStaleReplies": "late-vote,reply-from-earlier-term"}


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


class Exam(VariantCase):
    def results(self, folder, *arguments):
        done = self.run_in(folder, "exam", "--json", *arguments)
        self.assertIn(done.returncode, (0, 1, 3), done.stderr)
        report = json.loads(done.stdout)
        self.assertEqual(done.returncode == 1, report["failed"] > 0)
        return report

    def assert_fails(self, folder, items, *arguments):
        results = self.results(folder, "--only", items, *arguments)["items"]
        failed = [item for item in results if item["result"] == "failed"]
        self.assertTrue(failed, results)
        self.assertTrue("--ours" in arguments or (folder / failed[0]["recording"]).exists())

    def test_our_nodes_pass(self):
        report = self.results(self.cwd, "--ours")
        # The window plays an item with its own seed, so that one must be staged.
        self.assertEqual([item for item in report["items"] if (item["result"], item["attempts"]) != ("passed", 1)], [])
        self.assertGreaterEqual(report["passed"], 20)

    def test_our_nodes_fail_without_a_rule(self):
        for rule, items in ITEM_OF_RULE.items():
            for item in items.split(","):
                with self.subTest(rule):
                    self.assert_fails(self.cwd, item, "--ours", "--off", rule)

    def test_each_bug_in_go_fails_its_item(self):
        self.for_each([name for name in GO_BUGS if EXPECTED[name][1]],
                      lambda name: self.assert_fails(self.lab(name, GO_BUGS[name][1]), EXPECTED[name][1]))

    def test_each_bug_in_python_fails_its_item(self):
        def check(name):
            self.assert_fails(self.cwd, EXPECTED[name][1], "--recordings", name, *self.node(name, PYTHON_BUGS[name]))
        self.for_each(PYTHON_BUGS, check)

    def assert_passes(self, report, at_least):
        self.assertEqual([item for item in report["items"] if item["result"] == "failed"], [])
        self.assertGreaterEqual(report["passed"], at_least)

    def test_correct_styles_fail_nothing(self):
        self.for_each(GO_STYLES, lambda name: self.assert_passes(self.results(self.lab(name, GO_STYLES[name])), 24), 1)
        self.for_each(PYTHON_STYLES, lambda name: self.assert_passes(
            self.results(self.cwd, *self.node(name, PYTHON_STYLES[name])), 20), 1)

    def test_reports_for_graders(self):
        node = self.node("node", PYTHON_BUGS["old-term-committed"])
        output = self.cli(1, "exam", "--only", "first-write,figure-8-overwritten,old-snapshot", "--junit", "j.xml",
                          "--gradescope", "g.json", *node).stdout
        self.assertIn("Proven", output)
        suite = ElementTree.parse(self.cwd / "j.xml").getroot()
        self.assertEqual([[part.tag for part in case] for case in suite], [[], ["failure"], ["skipped"]])
        self.assertEqual([test["score"] for test in json.loads((self.cwd / "g.json").read_text())["tests"]], [1, 0, 1])
        self.cli(0, "exam", "--only", "first-write,old-snapshot,snapshot-catch-up", "--gradescope", "g.json", *node)
        self.assertEqual([test["score"] for test in json.loads((self.cwd / "g.json").read_text())["tests"]], [1, 0, 0])

    def test_what_cannot_be_staged_is_no_failure(self):
        self.assertIn("--disks", self.cli(3, "exam", "--only", "restart-all", "--", sys.executable, EXAMPLE).stdout)
        self.assertIn("no program at", self.cli(3, "exam", "--junit", "j.xml", "--", "./missing").stderr)
        self.assertEqual({case[0].tag for case in ElementTree.parse(self.cwd / "j.xml").getroot()}, {"error"})
        self.assertIn("late-vote", self.cli(2, "exam", "--only", "late-vot").stderr)

    def test_a_lecturers_own_item(self):
        def item(within, expected):
            return {"scenario": 1, "title": "Mine", "cluster": {"nodes": 3}, "steps": [
                {"until": {"event": "role", "to": "leader"}, "within": within, "expect": [{"leaders": expected}]}]}
        (self.cwd / "mine").mkdir()
        for name, scenario in {"a": item("20s", 1), "b": item("20s", 3), "c": item("1ms", 1)}.items():
            (self.cwd / f"mine/{name}.json").write_text(json.dumps(scenario))
        for program in ["--ours"], self.node("node", []):
            self.assertEqual([item["result"] for item in self.results(self.cwd, "--items", "mine", *program)["items"]],
                             ["passed", "failed", "not-staged"])


if __name__ == "__main__":
    unittest.main()
