#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""raftarium-cli break, and changed lines in other commands. usage: break_test.py PROGRAM"""
import json
import sys
import unittest

from commandcase import CommandCase


class BreakTest(CommandCase):
    def ask(self, *words):
        return json.loads(self.call("break", "--json", *words).stdout)

    def test_figure_8_is_found_and_its_scenario_does_the_harm(self):
        answer = self.ask("--off", "commitOwnTermOnly", "--scenario", "run.json")
        self.assertEqual((answer["verdict"], answer["harm"], answer["nodes"]), ("unsafe", "committed-entry-lost", 3))
        self.assertEqual(answer["moves"][2::3], ["S2 stands for election and reaches S1 and S3.",
                                                 "S2 stands for election and reaches S1."])
        self.assertIn("With the true rule, S1 would not have", self.call("scenario", "run", "run.json").stdout)

    def test_the_size_decides_about_a_quorum(self):
        for nodes, verdict in (("2", "no-harm-found"), ("4", "unsafe")):
            self.assertEqual(self.ask("--change", "votes=2", "--nodes", nodes)["verdict"], verdict)
        answer = self.ask("--change", "votes=3", "--change", "copies=1", "--nodes", "3")
        self.assertEqual((answer["verdict"], answer["harm"]), ("stalls", None))

    def test_a_rule_beyond_the_moves_leads_to_its_lesson(self):
        answer = self.ask("--off", "sessions")
        self.assertEqual((answer["verdict"], answer["moves"]), ("unsafe", []))
        self.call("scenario", "run", answer["lesson"])

    def test_a_rule_beyond_basic_is_not_dropped(self):
        self.assertEqual(self.ask("--off", "checkQuorum")["lesson"], "22-one-way-link")

    def test_an_undecided_case_offers_the_other_run(self):
        words = "--off", "oneVoteATerm", "--nodes", "2"
        answer = self.ask(*words)
        self.assertEqual((answer["verdict"], answer["undecided"]), ("no-harm-found", True))
        self.assertEqual(self.ask(*answer["unsafeWith"])["verdict"], "unsafe")
        self.assertIn("\n\nUndecided: ", self.call("break", *words).stdout)

    def test_a_scenario_with_contradictory_changes_is_refused(self):
        for cluster, cause in (({"on": ["votes=2", "votes=4"]}, "same line"), ({"on": ["votes=-1"]}, "votes=-1"),
                               ({"on": ["voteByTerm"], "off": ["electionRestriction"]}, "same line")):
            lesson = {"scenario": 1, "title": "T", "cluster": cluster, "steps": [{"caption": "C"}]}
            (self.folder / "s.json").write_text(json.dumps(lesson), encoding="utf-8")
            self.assertIn(cause, self.call("scenario", "run", "s.json", code=2).stderr)

    def test_wrong_arguments_are_named(self):
        for words, cause in ((["--change", "voteByIndx"], "voteByIndex"), (["--change", "votes"], "votes="),
                             (["--change", "votes=0"], "votes="), (["--nodes", "8"], "7"),
                             (["--change", "votes=-1"], "votes="),
                             (["--change", "voteByIndex", "--off", "electionRestriction"], "same line"),
                             (["--change", "votes=4", "--nodes", "3"], "quorum of 4"),
                             (["--off", "voteByIndex"], "--change"), (["--change", "oneVoteATerm"], "--off"),
                             (["--change", "voteByIndex", "--change", "voteByTerm"], "voteByTerm")):
            with self.subTest(words):
                self.assertIn(cause, self.call("break", *words, code=2).stderr)

    def test_a_live_cluster_follows_a_change_and_its_recording_has_it(self):
        self.call("live", "--nodes", "3", "--rules", "basic", "--change", "voteOnlyIfBetter", "--for", "1s",
                  "--trace", "run.raftlog")
        header, *events = map(json.loads, (self.folder / "run.raftlog").read_text(encoding="utf-8").splitlines())
        self.assertIn("voteOnlyIfBetter", header["rulesOff"])
        roles = {event["to"] for event in events if event.get("kind") == "role"}
        self.assertEqual(roles - {"follower"}, {"candidate"})


if __name__ == "__main__":
    unittest.main(argv=sys.argv[:1])
