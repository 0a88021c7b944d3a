#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""raftarium-cli position, and the warning about an impossible start. usage: position_test.py PROGRAM"""
import json
import subprocess
import sys
import unittest

from commandcase import PROGRAM, CommandCase


class PositionTest(CommandCase):
    def ask(self, *words):
        return json.loads(self.call("position", "--json", *words).stdout)

    def test_json_has_the_three_answers(self):
        answer = self.ask("3 4 / 3 3 / 3 5 / 3 5 5 / 3", "--down", "s4")
        self.assertIs(answer["possible"], True)
        self.assertEqual(answer["electable"], ["S1", "S3"])
        self.assertEqual([(each["index"], each["term"], each["fate"]) for each in answer["entries"]],
                         [(1, 3, "safe"), (2, 3, "doomed"), (2, 4, "open"), (2, 5, "open"), (3, 5, "open")])
        self.assertEqual([each["name"] for each in answer["nodes"]], ["S4", "S3", "S1", "S2", "S5"])
        self.assertIs(self.ask("1 3 2 / ? / ?")["possible"], False)
        self.assertIsNone(self.ask("1 2 2 term 4 vote S2 / 1 2 / 1 2 2 / 1 2 2 / 1 2 3")["possible"])

    def test_the_grid_shows_the_terms_that_it_assumes(self):
        grid = self.call("position", "1 2 leader / 1 term 4 / 1").stdout.splitlines()[1:4]
        self.assertEqual([" ".join(line.split()) for line in grid],
                         ["S1 1 2 leader (term 4 assumed)", "S2 1 term 4", "S3 1 (term 4 assumed)"])

    def test_json_has_the_repairs_and_the_scenario_plays_them(self):
        self.assertEqual(self.ask("1 / 1 / 1")["repairs"], [])
        logs = "4 6 6 6 leader nextIndex 4 / 4 5 5 / ?"
        self.assertEqual([each["nextIndex"] for each in self.ask(logs)["repairs"][0]["exchanges"]], [3, 2, 5])
        self.assertEqual(self.ask(logs, "--fast-backtracking", "--scenario", "repair.json")["repairs"], [{
            "follower": "S2", "matchIndex": 4, "exchanges": [
                {"prevLogIndex": 3, "prevLogTerm": 6, "success": False, "nextIndex": 2, "conflictTerm": 5,
                 "conflictIndex": 2},
                {"prevLogIndex": 1, "prevLogTerm": 4, "success": True, "nextIndex": 5, "deletedFrom": 2,
                 "commitIndex": 4}]}])
        self.call("scenario", "run", "repair.json")
        for change, cause in (({"leader": "S2"}, "vote for itself"), ({"nextIndex": [1, 6, 1]}, "up to 5")):
            lesson = json.loads((self.folder / "repair.json").read_text())
            lesson["cluster"].update(change)
            (self.folder / "wrong.json").write_text(json.dumps(lesson))
            self.assertIn(cause, self.call("scenario", "run", "wrong.json", code=2).stderr)

    def test_logs_may_begin_with_a_dash_or_lack_quotes(self):
        for words in (["- / 1 1 / 1"], ["-/1 1/1"], "- / 1 1 / 1".split(), ["-\n1 1\n1"], ["--", "- / 1 1 / 1"]):
            self.assertEqual(self.ask(*words)["logs"], "- / 1 1 / 1")
        self.assertEqual(self.ask("(a) 1 (b) 1 (c) 1", "--down", "(a),c")["logs"], "1 down / 1 / 1 down")

    def test_a_dash_alone_reads_standard_input(self):
        saved = "\ufeffS1: [1:add] [2:mov]\r\nS2: [1:add]\r\nS3: -\r\n"
        self.assertEqual(json.loads(self.call("position", "-", "--json", given=saved).stdout)["logs"], "1 2 / 1 / -")
        for given, cause in (("", "no logs"), ("1 " * 6000, "more than"), ("1 " * 100000, "longer than")):
            self.assertIn(cause, self.call("position", "-", given=given, code=2).stderr)

    def test_bad_input_is_refused(self):
        for words, cause in (([], "no logs"), (["1 / 1", "--down", "S3"], "S1 to S2"), (["1/" * 10], "at most 9 nodes"),
                             (["1 / 1 \x1b[31mx"], "is not a term"), ([sys.executable], "- < FILE")):
            error = self.call("position", *words, code=2).stderr
            self.assertIn(cause, error)
            self.assertNotIn("\x1b", error)

    def test_text_that_is_not_utf8_is_refused(self):
        done = subprocess.run([PROGRAM, "position", "-"], input="S1：1 1\nS2：1".encode("gbk"), capture_output=True,
                              check=False)
        self.assertEqual(done.returncode, 2)
        self.assertIn(b"save it as UTF-8", done.stderr)

    def test_a_time_of_day_is_no_node(self):
        for time in ("10:42", "9:05", "10:42:07", "10:42 PM", "9:05:59am"):
            error = self.call("position", "-", given=f"S1: 1 1\n {time} \nS2: 1", code=2).stderr
            self.assertIn(f"“{time}” looks like a time of day", error)
        self.assertEqual(self.ask("# 10:42\nS2: 1\nS1: 1 1")["logs"], "1 1 / 1")
        self.assertEqual(self.ask("1:10 2:10\n1:10 2:11")["logs"], "10 10 / 10 11")

    def test_the_scenario_runs_from_empty_disks(self):
        self.assertIs(self.ask("1 / 1 / 2", "--scenario", "how.json")["possible"], True)
        lesson = json.loads((self.folder / "how.json").read_text())
        self.assertNotIn("disks", lesson["cluster"])
        self.assertEqual([each["log"] for each in lesson["expect"]], [[1], [1], [2]])
        self.call("scenario", "run", "how.json")
        self.call("position", "1 2 / 1 3 / 1 4", "--scenario", "none.json", code=1)
        self.assertFalse((self.folder / "none.json").exists())

    def test_an_impossible_start_gets_a_warning_and_still_runs(self):
        cluster = {"nodes": 3, "disks": {"S1": {"term": 2, "log": [2]}}}
        (self.folder / "mine.json").write_text(json.dumps({"scenario": 1, "title": "t", "cluster": cluster,
                                                           "steps": [{"caption": "c"}]}))
        self.assertRegex(self.call("scenario", "check", "mine.json").stderr, "warning: .* only 1 of 3 nodes")
        self.call("scenario", "run", "mine.json")
        self.assertEqual(self.call("scenario", "check", "3.1", "3.2").stderr, "")


if __name__ == "__main__":
    unittest.main(argv=sys.argv[:1])
