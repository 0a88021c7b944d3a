# SPDX-License-Identifier: MIT
"""How `tap` and `why` report a diagnosis. tst_pinned tests the causes themselves.

Usage: python3 -m diagnosis.reports CLI [TEST…]
"""
import json
import re
import unittest

from case import HERE, Case
from variants import CALL_VOTE, GO_BUGS, after, patched

UNCHECKED_HEARTBEAT = ("if prev > rf.base &&", "if len(entries) > 0 && prev > rf.base &&")


class Reports(Case):
    def plant(self, name, *more):
        known = GO_BUGS[name][1] if name in GO_BUGS else []
        self.copy_lab(lambda source: patched(source, known + list(more)))

    def findings(self, recording):
        return json.loads(self.cli(0, "why", "--json", recording).stdout)["findings"]

    def pinned(self, variant):
        [recording] = (HERE / "diagnosis/recordings").glob(f"*.{variant}.raftlog.gz")
        return recording

    def test_a_finding_has_its_fields(self):
        [finding] = self.findings(self.pinned("lock-taken-twice"))
        self.assertEqual(set(finding), {"code", "proven", "seen", "alsoFound", "node", "events", "text", "evidence",
                                        "place", "rule", "lesson"})
        place = finding["place"]
        self.assertEqual((place["file"], place["function"], place["path"]), ("raft.go", "GetState", []))
        self.assertIn(f"{finding['node']} waits at raft.go:{place['line']}, GetState", finding["evidence"])

    def test_a_second_bug_comes_last(self):
        recording = self.pinned("two-bugs")
        self.assertEqual([(each["proven"], each["alsoFound"]) for each in self.findings(recording)],
                         [(False, False), (False, True)])
        self.assertRegex(self.cli(0, "why", recording).stdout,
                         r"(?s)Likely cause: nextIndex.*Also found, but only a guess: S\d voted")

    def test_a_wrong_step_that_was_seen_is_told_from_a_guess(self):
        for variant, seen in (("probed-last-entry-kept", True), ("probed-skips", False)):
            first = self.findings(self.pinned(variant))[0]
            self.assertEqual((first["proven"], first["seen"]), (False, seen))

    def test_a_waiting_goroutine_shows_its_last_turn(self):
        self.plant("skips", after("command := rf.entry(rf.lastApplied).Command\n", "if command != nil { continue }\n"))
        lines = (self.cwd / "raft.go").read_text().splitlines()
        skip = 1 + lines.index("if command != nil { continue }")
        output = self.cli(1, "tap", "--virtual", "--seed", "1", "--", "go", "test", "-run", "TestAgreement").stdout
        self.assertRegex(output, rf"applier \(cond\)\. It last ran applier .*-{skip}, {skip + 3}")
        self.assertIn("ticker (sleep)", output)

    def test_a_call_without_a_pointer_is_named_with_its_line(self):
        for wrong, words in ("*args, &reply", "but Raft.RequestVote takes *"), ("args, reply", "pointer to the reply"):
            call = CALL_VOTE.replace("args, &reply", wrong)
            self.plant("by-value", (CALL_VOTE, call))
            line = 1 + (self.cwd / "raft.go").read_text().splitlines().index("\t" + call)
            output = self.cli(1, "tap", "--virtual", "--seed", "1", "--", "go", "test", "-run", "TestElection").stdout
            self.assertRegex(output, rf"panicked at raft\.go:{line}, .*{re.escape(words)}.*Put &")

    def test_a_call_of_an_unknown_handler_is_named_with_its_line(self):
        self.plant("typo", ('"Raft.RequestVote"', '"Raft.RequestVotes"'))
        output = self.cli(1, "tap", "--virtual", "--seed", "1", "--", "go", "test", "-run", "TestElection").stdout
        self.assertRegex(output, r"panicked at raft\.go:\d+, .*Raft\.RequestVotes, but there is no such handler")

    def test_stacks_are_reduced_to_the_students_lines(self):
        self.plant("lock-taken-twice")
        output = self.cli(1, "tap", "--", "go", "test", "-timeout", "6s", "-run", "TestAgreement").stdout
        self.assertRegex(output, r"raft\.go:\d+, GetState")
        self.assertLess(len(output.splitlines()), 60)

    def test_two_locks_with_one_field_name_are_not_the_same(self):
        self.plant("return-without-unlock",
                   ("applyCond *sync.Cond", "applyCond *sync.Cond\ntimer struct{ mu sync.Mutex }"),
                   ("func (rf *Raft) ticker() {", "func (rf *Raft) ticker() {\nrf.timer.mu.Lock()"))
        output = self.cli(1, "tap", "--virtual", "--seed", "1", "--", "go", "test", "-run", "TestAgreement").stdout
        self.assertIn("Likely cause: a path leaves a function or a loop without unlocking", output)

    def test_start_is_not_blamed_for_the_placeholder_of_a_log(self):
        self.plant("placeholder-sent", after("rf.log[prev+1-rf.base:]...)", """
            if len(entries) > 0 && prev > 0 {
                entries = append([]LogEntry{}, rf.log...)
            }"""))
        output = self.cli(1, "tap", "--virtual", "--seed", "1", "--", "go", "test", "-run", "TestAgreement").stdout
        self.assertIn("Likely cause: the entries of a request do not fit", output)

    def rename(self, **names):
        source = self.cwd / "raft.go"
        source.write_text(re.sub(r"\w+", lambda word: names.get(word[0], word[0]), source.read_text()))

    def test_a_field_in_lower_case_is_named(self):
        self.plant("lower-case")
        self.rename(LeaderCommit="leaderCommit")
        output = self.cli(1, "tap", "--virtual", "--seed", "1", "--", "go", "test", "-run", "TestAgreement").stdout
        self.assertIn("That message has no field LeaderCommit", output)

    def test_a_wrong_guess_about_a_field_blames_no_request(self):
        self.plant("renamed", UNCHECKED_HEARTBEAT)
        self.rename(nextIndex="sendFrom", PrevLogIndex="After", PrevLogTerm="AfterEpoch", LeaderCommit="Safe",
                    commitIndex="durable", currentTerm="epoch", Success="Fine")
        output = self.cli(1, "tap", "--virtual", "--seed", "1", "--", "go", "test", "-run", "TestRejoin").stdout
        self.assertNotIn("the entries of a request do not fit", output)

    def test_the_leader_is_not_blamed_for_an_unchecked_heartbeat(self):
        self.plant("unchecked-heartbeat", UNCHECKED_HEARTBEAT)
        output = self.cli(1, "exam", "--only", "25").stdout
        self.assertIn("Likely cause: the follower does not compare prevLogTerm", output)

    def test_repeated_runs_are_grouped(self):
        self.plant("timer-never-fires")
        report = json.loads(self.cli(1, "tap", "--json", "--runs", "2", "--jobs", "2", "--",
                                     "go", "test", "-run", "^TestElection$").stdout)
        self.assertEqual([(group["code"], group["count"]) for group in report["groups"]], [("no-election", 2)])
        recordings = [path.name for path in self.cwd.glob("*.raftlog*")]
        self.assertEqual(recordings, [report["groups"][0]["recording"]])
        self.assertEqual(self.findings(*recordings)[0]["code"], "no-election")


if __name__ == "__main__":
    unittest.main()
