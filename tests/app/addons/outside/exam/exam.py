# SPDX-License-Identifier: MIT
"""Examines planted bugs and correct styles. Usage: python3 -m exam.exam CLI [TEST…]

It tries a sample of them, or all if RAFTARIUM_ALL_VARIANTS is set. RAFTARIUM_EXAM_SEEDS is the number of seeds.
"""
import gzip
import json
import os
import signal
import subprocess
import sys
import time
import unittest
from xml.etree import ElementTree

from case import CLI, EXAMPLE, HERE, TRIES_EVERY_SEED, Case, events_of, violations
from variants import (EMPTY_HEARTBEATS, GO_BUGS, GO_STYLES, GO_STYLES_WITHOUT_SNAPSHOTS, PYTHON_BUGS, PYTHON_STYLES,
                      before, patched)

TRIES_ALL = bool(os.environ.get("RAFTARIUM_ALL_VARIANTS"))
SEEDS = [str(seed + 1) for seed in range(int(os.environ.get("RAFTARIUM_EXAM_SEEDS", 3 if TRIES_ALL else 1)))]

# Its heartbeats carry no entries, so it sends an old one only along with a new one.
LAZY = [("\tgo rf.sendEntries(",
         "if rf.entry(rf.lastIndex()).Term != rf.currentTerm {\nentries = nil\n}\ngo rf.sendEntries(")]
STYLES = GO_STYLES | {"lazy": LAZY, "empty-heartbeats": EMPTY_HEARTBEATS}
BUGS = {name: patches for name, (_, patches) in GO_BUGS.items()} | {
    "old-term-committed-lazily": LAZY + GO_BUGS["old-term-committed"][1],
    "short-log-never-repaired": [("reply.ConflictIndex = rf.lastIndex() + 1", "reply.ConflictIndex = prev + 1")],
    "leader-not-counted": [("replicas := 1", "replicas := 0")],
    "snapshot-not-restored": [("\trf.snapshot = persister.ReadSnapshot()\n", "")],
    "candidate-not-persisted": [("rf.votes = 1\n\trf.persist()", "rf.votes = 1")],
    "overwrite-not-persisted": [
        ("rf.log = append(rf.log[:index-rf.base], entries[k:]...)\n\t\t\trf.persist()",
         "length := len(rf.log)\nrf.log = append(rf.log[:index-rf.base], entries[k:]...)\n"
         "if len(rf.log) != length {\nrf.persist()\n}")],
    "candidate-ignores-snapshot": [("rf.me, rf.lastIndex(), rf.entry(", "rf.me, len(rf.log) - 1, rf.entry(")],
    "voter-ignores-snapshot": [("ownTerm && index >= rf.lastIndex()", "ownTerm && index >= len(rf.log)-1")],
    "commit-beyond-long-request": [
        ("rf.log[prev+1-rf.base:]...", "rf.log[prev+1-rf.base:min(prev+101-rf.base, len(rf.log))]..."),
        ("prev+len(entries))", "rf.lastIndex())")],
    "lock-kept-on-rare-path": [
        ("if index > rf.matchIndex[peer] {", "if index < rf.matchIndex[peer] {\nrf.mu.Lock()\n}\n"
                                             "if index > rf.matchIndex[peer] {")],
}
# For each bug, items of which it fails one. A bug that is not listed takes the whole exam.
ITEMS_OF_BUG = {
    "vote-not-cleared": "re-election",
    "timeout-not-random": "re-election",
    "timer-never-fires": "steady-leader",
    "denial-resets-timer": "stale-candidate",
    "denial-resets-timer-eager-candidates": "stale-candidate",
    "needs-all-votes": "silent-peer",
    "waits-for-all-vote-replies": "silent-peer",
    "log-compared-by-length": "longer-older-log",
    "log-not-compared": "longer-older-log",
    "votes-counted-across-terms": "half-the-votes,longer-older-log,shorter-newer-log",
    "duplicate-vote-counted": "doubled-vote",
    "stale-vote-reply-used": "late-vote",
    "last-log-term-is-current": "longer-older-log",
    "heartbeat-clears-vote": "heartbeat-between-votes",
    "heartbeats-slow": "steady-leader",
    "heartbeats-start-late": "prompt-heartbeat",
    "heartbeats-never-sent": "steady-leader",
    "heartbeats-too-frequent": "steady-leader",
    "heartbeat-does-not-reset-timer": "steady-leader",
    "stale-leader-accepted": "old-leader-writes",
    "reply-term-ignored": "higher-term-in-reply",
    "next-index-never-lowered": "diverged-heartbeat",
    "next-index-lowered-slowly": "far-behind",
    "entry-without-term": "first-write",
    "prev-term-not-compared": "diverged-heartbeat",
    "heartbeat-skips-check": "diverged-heartbeat",
    "conflicts-not-deleted": "diverged-heartbeat",
    "follower-always-truncates": "late-duplicate",
    "match-index-from-own-log": "late-acknowledgment",
    "stale-append-reply-used": "reply-from-earlier-term",
    "leader-never-commits": "first-write",
    "commit-with-half": "half-the-replicas",
    "old-term-committed": "figure-8-overwritten",
    "old-term-committed-lazily": "figure-8-overwritten",
    "leader-commit-ignored": "followers-learn-commit",
    "commit-beyond-new-entries": "commit-beyond-match",
    "commit-beyond-heartbeat": "commit-beyond-match",
    "commit-to-end-of-log": "figure-7,figure-8-overwritten,short-requests",
    "applier-stuck": "followers-apply",
    "leader-does-not-apply": "followers-apply",
    "several-appliers": "snapshot-while-applying",
    "start-returns-wrong-index": "first-write",
    "lock-held-during-rpc": "silent-peer",
    "lock-held-while-applying": "snapshot-catch-up",
    "lock-taken-twice": "first-write",
    "return-without-unlock": "diverged-heartbeat,restart-all",
    "index-out-of-range": "figure-7,figure-8-overwritten",
    "term-not-persisted": "restart-all",
    "term-not-restored": "restart-all",
    "vote-not-persisted": "restart-between-votes",
    "vote-not-restored": "restart-between-votes",
    "log-not-persisted": "restart-all",
    "log-not-restored": "restart-all",
    "follower-log-not-persisted": "follower-restarts",
    "snapshot-overtakes-entries": "snapshot-while-applying",
    "last-applied-not-restored": "restart-after-snapshot",
    "snapshot-does-not-trim": "log-is-trimmed",
    "snapshot-off-by-one": "snapshot-catch-up",
    "snapshot-never-sent": "snapshot-catch-up",
    "persist-drops-snapshot": "restart-after-snapshot",
    "installed-snapshot-not-kept": "restart-after-snapshot",
    "installed-snapshot-not-persisted": "restart-after-snapshot",
    "old-snapshot-installed": "old-snapshot",
    "snapshot-drops-later-entries": "snapshot-keeps-entries",
    "short-log-never-repaired": "follower-lacks-entries",
    "leader-not-counted": "silent-peer",
    "snapshot-not-restored": "restart-after-snapshot",
    "candidate-not-persisted": "candidate-restarts",
    "overwrite-not-persisted": "restart-after-overwrite",
    "candidate-ignores-snapshot": "election-after-snapshot",
    "voter-ignores-snapshot": "election-after-snapshot",
    "commit-beyond-long-request": "short-requests",
    "lock-kept-on-rare-path": "random-network",
}
SAMPLE = {"heartbeat-clears-vote", "old-term-committed", "lock-held-while-applying", "lock-kept-on-rare-path",
          "commit-beyond-long-request", "old-term-committed-lazily", "snapshot-not-restored", "no-op",
          "commit-beyond-heartbeat", "installed-snapshot-not-kept", "installed-snapshot-not-persisted"}
ITEM_OF_RULE = {
    "stepDownOnHigherTerm": "higher-term-in-reply", "randomTimeouts": "steady-leader",
    "oneVoteATerm": "heartbeat-between-votes", "durableVote": "restart-between-votes",
    "persistVotes": "restart-between-votes",
    "electionRestriction": "longer-older-log", "countVotersOnce": "doubled-vote", "strictMajority": "half-the-votes",
    "timerOnlyForGoodReason": "stale-candidate", "logMatchingCheck": "diverged-heartbeat",
    "truncateOnConflictOnly": "late-duplicate", "commitWithinMatch": "commit-beyond-match",
    "answerWhatWasAsked": "acknowledged-too-much", "durableEntries": "follower-restarts",
    "commitOwnTermOnly": "figure-8-overwritten", "ignoreStaleReplies": "late-vote,reply-from-earlier-term"}
RULES_FOR_PROGRESS = {"stepDownOnHigherTerm", "randomTimeouts", "timerOnlyForGoodReason"}
# The entries of this node hold a client's request in a form that Raftarium cannot read, and so do its no-ops.
OWN_SPELLING = PYTHON_STYLES["no-op"] + [
    ('"command": None', '"command": "nothing"'), ('"command": request', '"command": json.dumps(request)[::-1]'),
    ('= self.log[self.commit_index]["command"]',
     '= self.log[self.commit_index]["command"]\n'
     '            request = None if request == "nothing" else json.loads(request[::-1])')]


def outcomes(report):
    return [(item["result"], item["cause"], item["points"]) for item in report["items"]]


class ExamCase(Case):
    def lab(self, patches):
        self.copy_lab(lambda source: patched(source, patches))

    def node(self, patches):
        path = self.root / "node.py"
        path.write_text(patched(EXAMPLE.read_text(), patches))
        return "--disks", "--", sys.executable, "-S", path

    def item(self, name, steps, **cluster):
        path = self.root / f"{name}.json"
        path.write_text(json.dumps({"scenario": 1, "title": name, "cluster": {"nodes": 3, **cluster}, "steps": steps}))
        return "--items", path

    def results(self, *arguments):
        done = subprocess.run([CLI, "exam", "--json", *arguments], cwd=self.cwd, env=self.env, capture_output=True,
                              text=True)
        self.assertIn(done.returncode, (0, 1, 3), done.stderr)
        report = json.loads(done.stdout)
        self.assertEqual(done.returncode == 1, report["failed"] > 0)
        return report

    def recording(self, item):
        return events_of(gzip.decompress((self.cwd / item["recording"]).read_bytes()).decode())[1:]

    def assert_fails(self, items, *arguments):
        report = self.results(*(["--only", items] if items else []), *arguments)
        self.assertGreater(report["failed"], 0, report["items"])
        return report

    def assert_fails_nothing(self, report, causes):
        self.assertEqual([item for item in report["items"] if item["cause"] not in (None, *causes)
                          or item["result"] == "failed"], [])
        self.assertGreater(report["passed"], 2 * report["notStaged"])


class OurNodes(ExamCase):
    def test_they_pass(self):
        report = self.results("--ours")
        # The window plays an item with its own seed, so that one must be staged.
        self.assertEqual([item for item in report["items"] if (item["result"], item["attempts"]) != ("passed", 1)], [])
        self.assertGreaterEqual(report["passed"], 45)
        for seed in ["10", "20"] if TRIES_EVERY_SEED else []:
            self.assert_fails_nothing(self.results("--ours", "--seed", seed), [])

    def test_no_item_needs_their_forwarding(self):
        """Other programs need not forward a request, so a write to fixed nodes goes to every node that may lead."""
        unreachable = {"04-silent-peer": {"S3"}}
        left_out = []
        for path in sorted((HERE.parents[3] / "resources/exam").glob("*.json")):
            item = json.loads(path.read_text("utf-8"))
            nodes = {f"S{k + 1}" for k in range(item["cluster"]["nodes"])} - unreachable.get(path.stem, set())
            for step in item["steps"]:
                asked = {command["node"] for command in step.get("do", []) if command["do"] == "append"}
                if asked & nodes:
                    left_out.append((path.stem, nodes - asked))
        self.assertGreater(len(left_out), 20)
        self.assertEqual([each for each in left_out if each[1]], [])

    def test_they_fail_without_a_rule(self):
        for rule, items in ITEM_OF_RULE.items():
            for item in items.split(","):
                with self.subTest(rule):
                    report = self.assert_fails(item, "--ours", "--off", rule)
                    self.assertEqual(report["verdict"], "stalls" if rule in RULES_FOR_PROGRESS else "unsafe")

    def test_both_spellings_turn_a_rule_off(self):
        self.cli(1, "exam", "--ours", "--only", "late-duplicate", "--rule-off", "truncateOnConflictOnly")
        lab = "lab", "--for", "1s", "--json"
        without = events_of(self.cli(0, *lab, "--off", "preVote").stdout)[1:]
        self.assertEqual(without, events_of(self.cli(0, *lab, "--rule-off", "preVote").stdout)[1:])
        self.assertNotEqual(without, events_of(self.cli(0, *lab).stdout)[1:])

    def test_a_part_asks_only_what_is_due(self):
        def listed(*arguments):
            return {line[:2]: line.split()[1] for line in self.cli(0, "exam", "--list", *arguments).stdout.splitlines()}
        parts = listed()
        self.assertEqual([parts[number] for number in ("01", "04", "07", "26", "31")], ["A", "B", "C", "B", "D"])
        for name in "A", "b", "3C", "2D":
            self.assertEqual(listed("--part", name), {n: part for n, part in parts.items() if part <= name[-1].upper()})
        self.assertIn("A, B, C or D", self.cli(2, "exam", "--part", "E").stderr)
        self.assertIn("due in part A", self.cli(2, "exam", "--part", "A", "--only", "figure-7").stderr)
        self.assertIn("late-vote", self.cli(2, "exam", "--only", "late-vot").stderr)

    def test_an_item_that_is_not_staged_says_what_was_awaited(self):
        vote = {"event": "sent", "node": "old", "to": "S9", "msg": {"type": "request_vote_res", "term": 7}}
        mine = self.item("mine", [{"until": {"leaders": 1}, "as": {"old": "leader"}},
                                  {"until": {"all": [{"leaders": 1}, vote]}, "within": "1s"}], nodes=9)
        report = self.results("--ours", *mine)
        self.assertRegex(report["items"][0]["reason"],
                         r"within 1s: S\d sends a reply to RequestVote \(term 7\) to S9\.$")
        self.assertEqual(outcomes(report), [("not-staged", "bad-luck", 0)])  # Most items must be staged for a point.
        staged = self.item("staged", [{"until": {"leaders": 1}}])
        report = self.results("--ours", *mine, *staged, "--junit", "j.xml")
        self.assertEqual(outcomes(report), [("not-staged", "bad-luck", 1), ("passed", None, 1)])
        self.assertEqual([[part.tag for part in case] for case in ElementTree.parse(self.cwd / "j.xml").getroot()],
                         [["skipped"], []])


class Verdicts(ExamCase):
    def late(self, name, after):
        return self.item(name, [{"until": {"after": after}, "expect": [{"not": {"after": after}}]}])

    def last_line(self, code, *arguments):
        return self.cli(code, "exam", *arguments).stdout.splitlines()[-1]

    def test_the_worst_failure_decides_and_its_shortest_recording_is_kept(self):
        passes = self.item("passes", [{"until": {"leaders": 1}}])
        # Its expectations share a line of the file, and the deadline is not the one that it misses.
        fails = self.item("fails", [{"until": {"after": "1ms"}, "expect": [{"not": {"after": "1s"}}, {"leaders": 3}]}])
        stalls = *self.late("long", "30ms"), *self.late("short", "10ms"), *self.late("medium", "20ms")
        unsafe = "--items", EXAMPLE.parents[1] / "exam/26-figure-8-overwritten.json"
        arguments = "--ours", "--off", "commitOwnTermOnly", *passes
        self.assertRegex(self.last_line(0, *arguments), "^No harm found: the nodes passed 1 of 1 items")
        self.assertEqual([self.results(*arguments)[key] for key in ("verdict", "shortestRecording")],
                         ["no-harm-found", None])
        self.assertFalse((self.cwd / "exam-failures").exists())
        for items, verdict, shortest in ((fails, "fails", "fails"), (stalls, "stalls", "short"),
                                         (unsafe, "unsafe", "26-figure-8-overwritten")):
            arguments += items
            report = self.results(*arguments)
            self.assertEqual((report["verdict"], report["shortestRecording"]),
                             (verdict, "exam-failures/ours.raftlog.gz"))
            self.assertEqual(self.recording({"recording": report["shortestRecording"]})[0]["text"], shortest)
            self.assertRegex(self.last_line(1, *arguments),
                             f"^{verdict.title()}: .*, open exam-failures/ours.raftlog.gz in raftarium.$")

    def test_a_recording_that_could_not_be_saved_is_not_named(self):
        (self.cwd / "exam-failures").touch()
        arguments = "--ours", *self.late("late", "1ms")
        self.assertEqual(self.last_line(1, *arguments),
                         "Stalls: the nodes did not make progress in time, as the item late shows.")
        self.assertIsNone(self.results(*arguments)["shortestRecording"])

    def test_an_exam_that_staged_little_has_no_verdict(self):
        unlucky = [{"until": {"leaders": 3}, "within": "1ms"}]
        arguments = "--ours", *self.item("a", [{"until": {"leaders": 1}}]), *self.item("b", unlucky)
        self.assertIn("passed 1 of 2 items", self.last_line(0, *arguments))
        arguments += self.item("c", unlucky)
        self.assertRegex(self.last_line(0, *arguments), "^No verdict")
        self.assertIsNone(self.results(*arguments)["verdict"])

    def test_an_item_about_safety_needs_no_violation(self):
        for bug in "old-term-committed-lazily", "snapshot-drops-later-entries":
            self.lab(BUGS[bug])
            report = self.results("--only", ITEMS_OF_BUG[bug])
            self.assertEqual((report["verdict"], violations(self.recording(report["items"][0]))), ("unsafe", []))

    def test_a_crash_is_neither_unsafe_nor_a_stall(self):
        node = self.node([("self.on_client(message)", 'message["payload"]')])
        self.assertRegex(self.last_line(1, "--only", "first-write", *node),
                         "^Fails: .*, open exam-failures/15-first-write.raftlog.gz in raftarium.$")
        self.assertTrue((self.cwd / "exam-failures/15-first-write.raftlog.gz").exists())

    def test_it_stops_early_only_if_the_nodes_elect_no_leader(self):
        def begin(name, patch, *arguments):
            node = self.root / f"{name}.py"
            node.write_text(patched(EXAMPLE.read_text(), [patch]))
            return self.start("exam", "--jobs", "2", "--recordings", name, *arguments, "--", sys.executable, "-S", node)
        election = {"until": {"event": "role", "to": "leader"}}
        write = [election | {"do": [{"do": "append", "node": "leader", "entries": ["set x 1"]}]},
                 {"until": {"event": "response", "ok": True}, "within": "1ms"}]
        elections = [word for name in "abcdefgh" for word in self.item(name, [election])]
        candidacy = self.item("candidacy", [{"until": {"event": "role", "to": "candidate"}}])
        # Both exams wait for about 20 s, so they run at the same time.
        leaderless = begin("leaderless", ("len(self.votes) >= self.majority", "False"), *elections, *candidacy,
                           "--gradescope", "results.json")
        stuck = begin("stuck", ("            self.commit(index)\n", "            pass\n"), "--json",
                      *self.item("x", write), *self.item("y", write), *self.item("z", [election]))
        output = leaderless.communicate()[0]
        self.assertRegex(output, r"\nFAILED +h +Not tried, because the nodes elect no leader.\n")
        self.assertRegex(output.splitlines()[-1], "^Stalls: the nodes elected no leader, so the exam stopped early")
        self.assertTrue((self.cwd / output.split()[-3]).is_file())
        tests = json.loads((self.cwd / "results.json").read_text())["tests"]
        self.assertEqual([(test["score"], test["max_score"]) for test in tests], 8 * [(0, 1)] + [(1, 1)])
        report = json.loads(stuck.communicate()[0])
        self.assertEqual((report["verdict"], outcomes(report)),
                         ("stalls", 2 * [("failed", "stuck", 0)] + [("passed", None, 1)]))


class GoLabs(ExamCase):
    def test_each_bug_fails_its_item(self):
        for name in BUGS.keys() if TRIES_ALL else sorted(SAMPLE & BUGS.keys())[::1 if TRIES_EVERY_SEED else 3]:
            self.lab(BUGS[name])
            for seed in SEEDS:
                with self.subTest(name, seed=seed):
                    self.assert_fails(ITEMS_OF_BUG.get(name), "--seed", seed)

    def test_correct_styles_fail_nothing(self):
        for name in STYLES.keys() if TRIES_ALL else sorted(SAMPLE & STYLES.keys()):
            self.lab(STYLES[name])
            causes = ["missing-feature"] if name in GO_STYLES_WITHOUT_SNAPSHOTS else []
            for seed in SEEDS:
                with self.subTest(name, seed=seed):
                    self.assert_fails_nothing(self.results("--seed", seed), causes)

    def test_staging_needs_no_lucky_timers_and_no_entries_in_heartbeats(self):
        # All nodes start the first election at once.
        self.lab(LAZY + [("\tgo rf.ticker()", "rf.electionDeadline = time.Now()\ngo rf.ticker()")])
        report = self.results("--only", "6,7,8,26,27,37")
        self.assertEqual([(item["result"], item["attempts"]) for item in report["items"]], 6 * [("passed", 1)])

    def test_a_missed_expectation_is_explained_and_its_recording_goes_once_it_is_met(self):
        self.lab(BUGS["denial-resets-timer"])
        output = self.cli(1, "exam", "--only", "stale-candidate", "--recordings", self.root / "kept").stdout
        self.assertRegex(output, r"(?s)expected that S\d starts an election.*cause: a denied request resets")
        others = [self.root / "kept" / name for name in ("20-late-duplicate.raftlog.gz", "notes.txt")]
        for path in others:
            path.touch()
        self.assertTrue((self.root / "kept/12-stale-candidate.raftlog.gz").exists())
        self.lab([])
        self.cli(0, "exam", "--only", "stale-candidate", "--recordings", self.root / "kept")
        self.assertEqual(sorted((self.root / "kept").iterdir()), others)

    def test_a_request_belongs_to_the_node_that_took_it(self):
        self.lab([])
        mine = self.item("mine", [
            {"until": {"event": "role", "to": "leader"}},
            {"until": {"after": "100ms"}, "do": [{"do": "append", "node": "follower-1", "entries": ["set ä 1"]}]},
            {"until": {"event": "response", "ok": True},
             "expect": [{"event": "response", "ok": True, "node": "leader"}]}])
        self.assertEqual(outcomes(self.results(*mine)), [("passed", None, 1)])

    def test_an_exam_that_ends_early_gives_no_tally_of_the_whole(self):
        self.lab([])
        quick, endless = self.item("a", [{"until": {"leaders": 1}}]), self.item("b", [
            {"until": {"after": "59min"}, "within": "1h"}])
        exam = self.start("exam", "--jobs", "1", *quick, *endless)
        self.assertIn("passed", exam.stdout.readline())
        exam.send_signal(signal.SIGINT)
        self.assertEqual((exam.stdout.read().strip(), exam.wait()),
                         ("Only 1 of 2 items were judged. Passed: 1, failed: 0.\n"
                          "No verdict: no item failed, but too few were examined.", 3))
        self.lab([("\trf.role = leader\n", "rf.role = king\n")])
        self.assertIn("undefined: king", self.results(*quick)["items"][0]["reason"])

    def test_a_seed_repeats_a_failure_and_its_picture_is_true(self):
        self.lab(BUGS["follower-always-truncates"])

        def attempt(*arguments):
            report = self.results(*arguments)
            return report["seed"], self.recording(report["items"][-1])[:-1]  # The end has a hash of the date.
        seed, events = attempt("--only", "20")
        self.assertEqual((seed, events), attempt("--only", "15,20", "--seed", "1", "--jobs", "1"))
        self.assertNotEqual(events, attempt("--only", "20", "--seed", "2")[1])
        violation = next(event for event in events if event["kind"] == "violation")
        self.assertEqual(violation["property"], "match is true")
        self.assertEqual([(event["node"], event["from"]) for event in events if event["kind"] == "truncate"],
                         [(violation["nodes"][0], 3)])

    def test_a_stuck_lab_fails_what_it_keeps_from_being_staged(self):
        self.lab(BUGS["leader-never-commits"])
        self.assertEqual(outcomes(self.results("--only", "late-duplicate")), [("failed", "stuck", 0)])
        self.assertEqual(self.results("--part", "A")["failed"], 0)

    def test_a_connected_majority_that_makes_no_progress_is_stuck(self):
        for bug, awaited in (("leader-not-counted", "completes a write"), ("needs-all-votes", "elects a leader"),
                             ("start-returns-wrong-index", "completes a write")):
            with self.subTest(bug):
                self.lab(BUGS[bug])
                report = self.results("--only", "longer-older-log")
                self.assertEqual(outcomes(report), [("failed", "stuck", 0)])
                self.assertIn(awaited, report["items"][0]["reason"])
                self.assertNotEqual(report["items"][0]["findings"], [])

    def test_a_standstill_shows_where_the_goroutines_wait(self):
        self.lab(BUGS["applier-stuck"])
        self.assertRegex(self.cli(1, "exam", "--only", "followers-apply").stdout,
                         r"S\d waits at raft\.go:\d+, applier \(cond\)")

    def test_evidence_comes_from_the_step_that_failed(self):
        self.lab([])
        mine = self.item("mine", [
            {"until": {"event": "role", "to": "leader"},
             "do": [{"do": "append", "node": "leader", "entries": ["set x 1"]}]},
            {"until": {"after": "1s"}, "caption": "Again.",
             "do": [{"do": "append", "node": "leader", "entries": ["set y 1"]}]},
            {"until": {"after": "1s"}, "expect": [{"leaders": 3}]}])
        output = self.cli(1, "exam", *mine).stdout
        self.assertRegex(output, "(?s)took “set y 1”.*sent leaderCommit 2")
        self.assertNotIn("as the leader of term", output)

    def test_an_impossible_message_is_shown_and_earns_no_point(self):
        self.lab([("rf.currentTerm = state.Term", "rf.currentTerm = -1")])
        report = self.results("--only", "15,38")
        self.assertEqual(outcomes(report), [("passed", None, 1), ("not-staged", "unreadable", 0)])
        self.assertIn('"Term":0', report["items"][1]["reason"])

    def test_missing_snapshots_earn_no_point(self):
        self.lab(GO_STYLES["no-snapshots"])
        report = self.results("--only", "15,16,31,42", "--junit", "j.xml", "--gradescope", "g.json")
        self.assertEqual(outcomes(report), 2 * [("passed", None, 1)] + 2 * [("not-staged", "missing-feature", 0)])
        tests = json.loads((self.cwd / "g.json").read_text())["tests"]
        self.assertEqual([(test["score"], test["max_score"]) for test in tests], [(1, 1), (1, 1), (0, 1), (0, 1)])
        suite = ElementTree.parse(self.cwd / "j.xml").getroot()
        self.assertEqual([(part.tag, part.get("type")) for case in suite for part in case],
                         2 * [("error", "missing-feature")])

    def test_an_entry_of_an_earlier_term_need_not_be_committed(self):
        self.lab([])
        mine = self.item("mine", [
            {"until": {"event": "role", "to": "leader"}, "as": {"old": "leader"},
             "do": [{"do": "append", "node": "old", "entries": ["set x 1"]}]},
            {"until": {"event": "append", "distinct": "node", "times": 3}, "do": [{"do": "isolate", "node": "old"}]},
            {"until": {"event": "role", "to": "leader"}, "do": [{"do": "heal-all"}]},
            {"until": {"any": [{"nodes": ["all"], "applied": 1}, {"after": "2s"}]},
             "expect": [{"not": {"after": "2s"}}]}],
            delay="2ms")
        item, = self.results(*mine)["items"]
        self.assertEqual((item["result"], item["reason"]),
                         ("not-staged", "Bad luck. The leader changed after the last write."))

    def test_it_says_why_it_falls_back_to_real_time(self):
        self.lab([])
        self.env["GOFLAGS"] = "-bench=None"
        done = self.cli(0, "exam", "--json", "--only", "first-write")
        self.assertRegex(done.stderr, r"^[^\n]*so this runs in real time\.\n$")
        self.assertEqual([json.loads(done.stdout)[name] for name in ("passed", "seed")], [1, None])

    def test_only_panics_at_one_place_have_the_same_reason(self):
        winning, starting = "\trf.role = leader\n", "\trf.log = append(rf.log, LogEntry{rf.c"
        self.lab([(winning, winning + 'if len(rf.peers) == 4 {\npanic("four")\n}\n'),
                  (starting, 'panic("start")\n' + starting)])
        output = self.cli(1, "exam", "--only", "15,16,18").stdout
        self.assertEqual([line for line in output.splitlines() if "same reason" in line],
                         ["16-followers-apply failed for the same reason as 15-first-write."])
        self.assertIn("four", output)


class MaelstromNodes(ExamCase):
    """These run in real time."""

    def test_each_bug_fails_its_item(self):
        for name in PYTHON_BUGS if TRIES_ALL else ["heartbeat-skips-check", "commit-beyond-long-request"]:
            with self.subTest(name):
                self.assert_fails(ITEMS_OF_BUG.get(name), *self.node(PYTHON_BUGS[name]))

    def test_a_bug_is_found_although_the_leader_is_late(self):
        """When a long log commits at once, a write can time out, and the followers can hear of the commit late."""
        late = [
            ("self.sent = 0", "self.sent, self.late_until = 0, 0"),
            before("while self.commit_index < index:",
                   "if self.leader == self.name and index > self.commit_index + 100:\n"
                   "            self.late_until = time.monotonic() + 1\n        "),
            ("self.reply(request, **result)",
             'if time.monotonic() > self.late_until or result["type"] != "write_ok":\n'
             "                    self.reply(request, **result)"),
            ("leader_commit=self.commit_index",
             "leader_commit=self.commit_index if time.monotonic() > self.late_until else 0")]
        self.assert_fails("short-requests", *self.node(PYTHON_BUGS["commit-beyond-long-request"] + late))

    def test_correct_styles_fail_nothing(self):
        styles = {"own-spelling": OWN_SPELLING, **(PYTHON_STYLES if TRIES_ALL else {})}
        sample = [] if TRIES_ALL else ["--only", "late-duplicate,diverged-heartbeat,restart-all"]
        for name, patches in styles.items():
            with self.subTest(name):
                self.assert_fails_nothing(self.results(*sample, *self.node(patches)), ["bad-luck", "unsupported"])

    def test_an_attempt_does_not_count_if_raftarium_was_late(self):
        started = self.root / "started"
        node = self.node([('type="init_ok")', f'type="init_ok")\n    Path({str(started)!r}).touch()')])
        never = self.item("never", [{"until": {"after": "1500ms"}, "expect": [{"leaders": 3}]}])
        exam = self.start("exam", "--json", *never, *node)
        while not started.exists() and exam.poll() is None:
            time.sleep(0.01)
        time.sleep(0.3)
        exam.send_signal(signal.SIGSTOP)
        time.sleep(0.4)
        exam.send_signal(signal.SIGCONT)
        item, = json.loads(exam.communicate()[0])["items"]
        self.assertGreaterEqual(item["lateAttempts"], 1)
        self.assertEqual((item["result"], item["attempts"] - item["lateAttempts"]), ("failed", 2))

    def test_idle_jobs_take_no_attempts_away(self):
        """With 64 busy jobs, no attempt would begin after 10 s."""
        never = self.item("never", [{"until": {"leaders": 3}, "within": "3400ms"}])
        item, = self.results("--jobs", "64", *never, *self.node([]))["items"]
        self.assertEqual((item["cause"], item["attempts"] - item["lateAttempts"]), ("bad-luck", 4))

    def test_a_nodes_own_words_are_shown(self):
        client = "self.on_client(message)"
        output = self.cli(1, "exam", "--only", "first-write", *self.node([(client, 'message["payload"]')])).stdout
        self.assertRegex(output, r"(?s)Traceback.*in receive.*\n    KeyError: 'payload'\n")
        write = self.item("write", [
            {"until": {"event": "role", "to": "leader"},
             "do": [{"do": "append", "node": "leader", "entries": ["set x 1"]}]},
            {"until": {"event": "response"}, "expect": [{"event": "response", "ok": True, "say": "it succeeds"}]}])
        refusal = 'self.reply(message, type="error", code=13, text="disk on fire")'
        output = self.cli(1, "exam", *write, *self.node([(client, refusal)])).stdout
        self.assertRegex(output, r"expected that it succeeds, but n\d answered “error 13: disk on fire”")
        self.assertNotIn("found no wrong step", output)

    def test_what_cannot_be_staged_is_no_failure_and_earns_nothing(self):
        report = self.results("--only", "restart-all,old-snapshot", "--", sys.executable, EXAMPLE)
        self.assertEqual(outcomes(report), [("not-staged", "missing-feature", 0), ("not-staged", "unsupported", 0)])
        self.assertEqual([item["maxPoints"] for item in report["items"]], [1, 0])
        self.assertIn("--disks", report["items"][0]["reason"])
        self.assertIn("no program at", self.cli(3, "exam", "--junit", "j.xml", "--", "./missing").stderr)
        self.assertEqual({case[0].tag for case in ElementTree.parse(self.cwd / "j.xml").getroot()}, {"error"})


if __name__ == "__main__":
    unittest.main()
