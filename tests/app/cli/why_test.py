#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""raftarium-cli why, and the summaries of runs that end stuck. usage: why_test.py PROGRAM"""
import json
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path

PROGRAM = sys.argv[1]
STUCK = "The run ended stuck."


class WhyTest(unittest.TestCase):
    def setUp(self):
        folder = tempfile.TemporaryDirectory()
        self.addCleanup(folder.cleanup)
        self.folder = Path(folder.name)

    def call(self, arguments, code=0, **options):
        words = arguments.split() if isinstance(arguments, str) else arguments
        done = subprocess.run([PROGRAM, *words], cwd=self.folder, text=True, capture_output=True, check=False,
                              **options)
        self.assertEqual(done.returncode, code, done.stdout + done.stderr)
        return done.stdout if code < 2 else done.stderr

    def record(self, arguments):
        return self.call(f"{arguments} --quiet --trace run.raftlog --force")

    def ask(self, arguments=""):
        return json.loads(self.call(f"why run.raftlog --json {arguments}"))

    def test_the_default_is_the_cluster_at_the_end_and_steps_cite_their_events(self):
        summary = self.record("lab --nodes 3 --for 3s --kill S1@1s --kill S2@1.5s")
        answer = self.ask()
        self.assertEqual(answer["question"], "Why is there no leader?")
        events = [json.loads(line) for line in (self.folder / "run.raftlog").read_text().splitlines()[1:]]
        text = self.call("why run.raftlog")
        step, cause = answer["reasons"]
        cited = events[step["events"][0] - 1]
        self.assertEqual((cited["kind"], cited["node"], step["weight"]), ("role", "S3", "plain"))
        self.assertIn(f"{step['text']} ({step['citation']}) [event {cited['n']} at ", text)
        self.assertEqual(events[cause["experiment"]["without"][0] - 1]["command"]["do"], "kill")
        self.assertEqual(answer["help"], "Restart any one of S1 and S2.")
        self.assertIn(f"{STUCK} Why is there no leader?\n{answer['verdict']}\n", summary)
        self.assertEqual(self.ask("--entry 1")["question"], "Why is entry 1 committed?")
        self.assertEqual(self.call("why -", input=(self.folder / "run.raftlog").read_text()), text)

    def apply_a_write_twice(self, *more):
        self.call(["lab", "--nodes", "3", "--for", "1600ms", "--off", "sessions", "--client", "a,session",
                   "--cut", "S3->S2@990ms", "--write", "set x 1@1s,client=a,node=S2", "--read",
                   "get x@1050ms,client=b,node=S3", "--write", "set x 2@1100ms,client=b,node=S3", "--retry",
                   "a:2@1200ms,node=S3", "--read", "get x@1400ms,client=b,node=S3", "--trace", "run.raftlog",
                   *more], 1)

    def test_a_linearizability_check_that_gave_up_says_so(self):
        unanswered = [f"--write=cas x {2 + k % 6} {2 + k // 6}@1030ms,client=c{k},node=S2" for k in range(36)]
        self.apply_a_write_twice("--cut=S2->S3@1020ms", *unanswered)
        self.assertIn("reached its limit without a result: 1", self.call("trace check run.raftlog", 1))

    def test_a_write_that_is_applied_twice_is_not_linearizable(self):
        self.apply_a_write_twice()
        self.assertIn('"property":"linearizable"', (self.folder / "run.raftlog").read_text())
        self.assertIn("VIOLATION: client operations are linearizable", self.call("trace check run.raftlog", 1))

    def test_time_node_and_entry_choose_the_question(self):
        self.record("lab --nodes 3 --for 3s --append 10/s --kill follower-1@1s")
        leader = self.ask("--at 900ms --node leader")["question"].split()[2]
        down = next(node for node in ("S1", "S2", "S3") if "down" in self.ask(f"--node {node}")["question"])
        for arguments, question in (("--at 1ms", "Why is there no leader?"),
                                    ("--node LEADER", f"Why is {leader} the leader?"),
                                    (f"--node {down.lower()}", f"Why is {down} down?"),
                                    (f"--node {down} --at 550ms", f"Why is {down} in term 1?"),
                                    ("--entry 2", "Why is entry 2 committed?"),
                                    (f"--entry 20 --node {down}", f"Why is {down} missing entry 20?")):
            self.assertEqual(self.ask(arguments)["question"], question, arguments)
        self.assertEqual(self.ask("--at 1.5s")["atUs"], 1_500_000)

    def test_elections_by_hand_are_named_only_where_a_click_would_help(self):
        for faults, helps in (("--kill leader@1s", True), ("--isolate leader@1s", True), ("", False),
                              ("--pause-node leader@1s", True), ("--kill leader@1s --delay 400ms", True),
                              ("--kill leader@1s --hold-timer all@1s", True),
                              ("--kill leader@1s --time-out followers@2s", True),  # a split vote
                              ("--kill leader@1s --time-out follower-1@2990ms", False),
                              ("--kill leader@1s --kill follower-1@1s", False)):
            self.record(f"lab --nodes 3 --rules basic --for 3s --elections-by-hand on@0s --time-out S1@1ms {faults}")
            answer = self.call("why run.raftlog")
            self.assertEqual("What to do: Start an election" in answer, helps, answer)
            self.assertNotRegex(answer, "times out next|timer to expire|timer expires in|longer than the election")

    def test_mistakes_are_named(self):
        self.record("lab --nodes 3 --for 1s")
        for arguments, code, message in (("", 2, "expected one recording"), ("missing", 3, "No such file"),
                                         ("run.raftlog --at 1h", 2, "the recording ends at 1.000 s"),
                                         ("run.raftlog --at soon", 2, "not a duration"),
                                         ("run.raftlog --entry 0", 2, "not a log index"),
                                         ("run.raftlog --entry -3", 2, "not a log index"),
                                         ("run.raftlog --node S9", 2, "the nodes are S1, S2, and S3"),
                                         ("run.raftlog --node followers", 2, "matches several nodes")):
            self.assertIn(message, self.call(f"why {arguments}", code))

    def test_closing_a_live_cluster_is_not_what_happened_to_it(self):
        self.assertNotIn(STUCK, self.record("live --nodes 1 --memory --for 1s"))
        self.assertEqual(self.ask()["question"], "Why is S1 the leader?")
        summary = self.record("live --nodes 3 --memory --for 2s --kill S1@200ms --kill S2@200ms")
        self.assertIn(f"{STUCK} Why is there no leader?", summary)
        self.assertNotIn("closed", summary + self.call("why run.raftlog"))

    def test_only_a_run_that_cannot_go_on_is_stuck(self):
        for arguments in ("--for 1ms", "--for 3s --append 500/s", "--for 2s --kill-leader-at 1.9s",
                          "--for 3s --append 20/s --kill follower-1@1s",
                          "--for 2s --isolate leader@1.95s --append 99/s"):
            self.assertNotIn(STUCK, self.call(f"lab --quiet {arguments}"), arguments)
        for arguments, cause in (("--partition S1,S2|S3,S4|S5@1s", "partition"), ("--loss 100%@1s", "packet"),
                                 ("--append 9/s,node=leader --disk-stall all@1s", "stalled"),
                                 ("--rules figure-2 --kill followers@1s --append 5/s,node=leader", "the crash of")):
            self.assertIn(cause, self.call(f"lab --quiet --for 4s {arguments}").partition(STUCK)[2], arguments)

    def test_a_soak_that_fails_for_liveness_says_why(self):
        output = self.call("soak --seeds 65-65 --for 20s --rule-off checkQuorum --no-shrink", 1)
        self.assertIn("violates liveness", output)
        self.assertIn(f"{STUCK} Why", output)
        output = self.call("soak --jobs 1 --nodes 3 --seeds 150 --for 10s --rule-off checkQuorum", 1)
        self.assertIn("with “CheckQuorum” on", output.partition(STUCK)[2])

    def test_a_leader_that_cannot_commit_is_stuck_even_if_it_changes_or_no_entry_waits(self):
        for arguments, words in (("--append 10/s --rule-packet drop,types=append_entries@1s", "drops"),
                                 ("--pause-node all@1s", "Resume S1 and S2"),
                                 ("--hold-timer followers@0.5s --pause-node leader@1s", "Resume S")):
            summary = self.call(f"lab --nodes 3 --quiet --for 8s --delay 5ms {arguments} --write a@7s")
            self.assertIn(words, summary.partition(STUCK)[2], arguments)

    def test_a_crash_of_all_nodes_does_not_undo_a_commit(self):
        self.record("lab --nodes 3 --for 3s --write a@0.5s --kill all@1s --restart S1@1.5s")
        self.assertEqual(self.ask("--entry 2")["question"], "Why doesn't S1 know that entry 2 is committed?")
        self.record("lab --nodes 3 --for 3s --kill followers@0.5s --write a@0.51s,node=leader --kill leader@0.6s")
        self.assertEqual(self.ask("--entry 2")["question"], "Why is entry 2 not committed yet?")

    def test_the_fault_that_took_the_majority_is_named_and_not_one_that_slows_the_next_election(self):
        self.record("lab --nodes 3 --for 3s --delay 5ms --link-delay 80ms@0.5s --isolate leader@1s")
        self.assertIn("without the isolation of S3, the leader can commit", self.call("why run.raftlog --at 1.01s"))

    def test_a_timer_setting_is_checked_like_a_fault(self):
        self.record("lab --delay 12ms --jitter 3ms --disk-latency 5ms --rules basic --for 3s "
                    "--tune heartbeat=140ms@0.5s --loss 30%@0.5s")
        answer = self.ask()
        self.assertIn({"heartbeatUs": 50_000},
                      [each["experiment"]["timers"] for each in answer["reasons"] if each["experiment"]])

    def tell(self, faults: str, question: str = "") -> str:
        self.record(f"lab --delay 12ms --jitter 3ms --disk-latency 5ms --rules basic --for 3s {faults}")
        return self.call(f"why run.raftlog {question}")

    def test_a_leader_is_explained_by_its_own_election(self):
        for faults in ("--pause-node S4@1s --write x@1.05s,node=S4", "--slow-node S4=100ms@1s --append 20/s"):
            text = self.tell(faults, "--node S3")
            self.assertIn("S3 started an election for term 2 at 1.18", text)
            self.assertNotRegex(text, "S2 started")
            self.assertEqual(len(set(text.splitlines())), len(text.splitlines()), text)

    def test_the_candidate_that_can_win_comes_first(self):
        self.assertRegex(self.tell("--partition S4,S5|others@10ms", "--at 170ms"),
                         r"yet.\n.* S[123] is a candidate.*\n.* S[45] cannot get a majority")

    def test_the_words_fit_what_happens(self):
        for faults, question, said, unsaid in (
                ("--isolate S1@0.99s --transfer S1@1s", "--at 1.1s",
                 "S4 takes no writes while it transfers its leadership to S1", "can still commit"),
                ("--wipe S1,for=100ms@1s --kill S2@1s --kill S3@1s --write x@1.5s,node=S4", "",
                 "S1 lost its disk", "reaches"),
                ("--rule-packet drop,types=append_entries_res@1s --write x@1.1s,node=S1", "",
                 "No acknowledgment from S1, S2, S3, and S5 can reach S4", "reaches|cut off"),
                ("--write x@0.5s --kill all@1s --restart all@1.2s", "",
                 "S4 learns that entry 1 is committed only", "sooner"),
                ("--disk-slow all=5s@1s --write x@1.1s,node=S4", "--at 1.2s", "5 s per write", "held up"),
                ("--nodes 1 --disk-stall S1@1s --write x@1.5s", "", "disk of S1 is stalled", "too many|of 1 voters"),
                ("--nodes 4 --partition S1,S2|others@1s", "", "no new leader?", "yet|sooner"),
                ("", "", "first election timeout was shortened", "Checked")):
            text = self.tell(faults, question)
            self.assertIn(said, text)
            self.assertNotRegex(text, unsaid)

    def test_a_log_gets_no_answer_that_it_does_not_contain(self):
        (self.folder / "a.log").write_text("000010 VOTE S1 becomes leader of term 1\n"
                                           "000020 INFO S2 becomes follower in term 1\n")
        self.assertIn("trace import", self.call("why a.log", 3))
        self.call("trace import a.log -o run.raftlog")
        self.assertIn("does not record the entries", self.ask("--entry 1")["verdict"])
        self.assertNotRegex(self.call("why run.raftlog --node S2"), "not hearing|starts an election")

    def test_a_log_never_shows_that_there_was_no_leader(self):
        (self.folder / "a.log").write_text("10:00:01 S1 becomes candidate in term 2\n10:00:09 S1 waits\n")
        self.assertIn("guessing", self.call("trace import a.log -o a.raftlog"))
        for node in "", "--node S1":
            answer = self.call(f"why a.raftlog {node}")
            self.assertRegex(answer, r"(?s)Who is the leader\?.*there may have been one.*wrong guesses")
        self.assertNotIn("Without a leader", self.call("trace stats a.raftlog"))

    def test_a_log_shows_no_more_than_its_lines(self):
        (self.folder / "a.log").write_text("10:00:01 S1 becomes leader in term 2\n"
                                           "10:00:02 S1 -> S2 sends a heartbeat\n10:00:09 S1+boots\n")
        self.call("trace import a.log -o a.raftlog --pattern up:{node}+boots")
        self.assertIn("8 s: S1 ", answer := self.call("why a.raftlog"))
        self.assertNotRegex(answer, "stops|steps down")
        self.assertNotIn("missing", self.call("why a.raftlog --entry 5"))
        self.assertRegex(self.call("trace stats a.raftlog"), r"(?s)1 logged as sent.*down for unknown.*starts 2")

    def test_a_log_does_not_show_what_became_of_a_silent_node(self):
        (self.folder / "a.log").write_text("10:00:01 S1 becomes leader in term 2\n"
                                           "10:00:05 S2 becomes candidate in term 3\n"
                                           "10:00:09 S3 becomes leader in term 4\n")
        self.call("trace import a.log -o a.raftlog")
        self.assertRegex(self.call("trace stats a.raftlog"),
                         r"(?s)1 with no known winner.*S1 from 0 s to an unknown time.*S3 from 8 s until the"
                         r".*S1: [^\n]*leader for unknown[^\n]*starts unknown")

    def test_a_log_gives_no_time_finer_than_its_clock(self):
        lines = ["S1 becomes candidate in term 2", "S2 votes for S1 in term 2", "S1 becomes leader in term 2"]
        for seconds, duration, median in (("001", "about 1 s", 1000000), ("111", "less than 1 s", 0),
                                          ("", "unknown", None)):
            stamps = [f"10:00:0{second} " for second in seconds] or [""] * 3
            (self.folder / "a.log").write_text("\n".join(map(str.__add__, stamps, lines)))
            self.call("trace import a.log -o a.raftlog")
            self.assertRegex(self.call("trace stats a.raftlog"), f"Election durations +{duration}\n")
            stats = json.loads(self.call("trace stats a.raftlog --json"))
            self.assertEqual(stats["electionDurations"]["p50Us"], median)
            self.assertIn("only the order", answer := self.call("why a.raftlog"))
            self.assertEqual("0.002 s" in answer, not seconds)
            if seconds == "111":
                self.assertEqual(self.call("why a.raftlog --at 0s"), answer)

    def test_a_log_is_told_with_its_reasons(self):
        (self.folder / "a.log").write_text("".join(
            f"10:00:0{term}.5 I | raft: a became follower at term {term}\n"
            f"10:00:0{term}.5 I | raft: a [logterm: 5, index: 42, vote: 0] rejected MsgVote from b "
            f"[logterm: 5, index: 40] at term {term}\n" for term in (7, 8, 9)))
        self.call("trace import a.log -o a.raftlog")
        self.assertRegex(self.call("why a.raftlog"), r"(?s)term 7: the candidate's log.*term 8: the.*term 9: the")
        self.assertRegex(self.call("trace stats a.raftlog"), r"Elections +3 terms.*\nCandidacies +3\n")
        (self.folder / "a.log").write_text("raft: Rejecting vote request from c:1 since we have a leader: b:1")
        self.call("trace import a.log -o a.raftlog")
        self.assertIn("a has named b:1 as its leader", self.call("why a.raftlog"))

    def answer_for_log(self, text):
        (self.folder / "a.log").write_text(text)
        self.call("trace import a.log -o a.raftlog")
        return self.call("why a.raftlog")

    def test_an_outdated_leader_is_not_denied(self):
        self.answer_for_log("RAFT [a - g] Received a voteRequest &{term:27 lastTerm:26 candidate:b}\n"
                            "RAFT [a - g] Stepping down from leader, detected higher term: 27 vs 26\n")
        self.assertIn("a still acts as the leader, but a later term has begun", self.call("why a.raftlog --at 0s"))

    def test_etcd_announces_an_election_in_the_term_before(self):
        start = "10:00:01 store=1:1 range=4 [/Table/13-/Max): 1 is starting a new election at term 5\n"
        transfer = "10:00:02 range=4 4 [term 8] received MsgTimeoutNow from 3 and starts an election\n"
        self.assertIn("1 starts an election for term 6", self.answer_for_log(start))
        self.assertIn("or only a pre-vote", self.call("trace import a.log --json"))
        self.assertIn("4 starts an election for term 9", self.answer_for_log(transfer))
        for rest in (start, "10:00:01 range=4 1 became pre-candidate at term 5\n"):
            answer = self.answer_for_log(start + rest)
            self.assertIn("1 requests pre-votes", answer)
            self.assertNotIn("term 6", answer)

    def test_a_log_that_is_not_utf8_gets_one_warning(self):
        for text, code in (("S1 becomes leader in term 1 好\nS2 becomes follower 好\n", 0), ("节点\n节点\n", 3)):
            (self.folder / "a.log").write_text(text, encoding="gbk")
            done = subprocess.run([PROGRAM, "trace", "import", "a.log"], cwd=self.folder, text=True,
                                  capture_output=True, check=False)
            self.assertEqual((done.returncode, done.stderr.count("not UTF-8 (2 of 2)")), (code, 1), done.stderr)

    def test_a_log_without_terms_has_no_term_0(self):
        (self.folder / "a.log").write_text("10:00:01 S1 becomes candidate\n10:00:02 S1 becomes leader\n")
        self.call("trace import a.log -o a.raftlog")
        self.assertRegex(self.call("trace stats a.raftlog"), r"(?s)Terms +unknown.*term unknown: S1.*S1: term unknown")


if __name__ == "__main__":
    unittest.main(argv=sys.argv[:1])
