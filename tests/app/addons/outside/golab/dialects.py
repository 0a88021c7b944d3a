# SPDX-License-Identifier: MIT
"""Correct labs that are unusual, and our own faults: neither may fail. Usage: python3 -m golab.dialects CLI [TEST…]"""
import json
import shutil
import unittest

from case import HERE, Case, events_of, violations
from variants import ANNOUNCE, COMPACT, GO_BUGS, after, before, patched

# These items wait for granted votes, rejected entries, a leaderCommit and a snapshot.
ITEMS = "heartbeat-between-votes,diverged-heartbeat,commit-beyond-match,followers-learn-commit,snapshot-catch-up"

NAMED_COMMAND = [("Start(command interface{})", "Start(command Cmd)"),
                 before("type LogEntry", "type Cmd interface{}\n\n")]
# The larger number says no, so that no guess would be right.
VOTE_AS_NUMBER = [
    ("VoteGranted bool", "VoteGranted int"), ("if reply.VoteGranted", "if reply.VoteGranted == 1"),
    ("reply.VoteGranted = true", "reply.VoteGranted = 1"), before("isFree := ", "reply.VoteGranted = 2\n\t")]
ANSWERS_AS_WORDS = [
    ("VoteGranted bool", "Info string"), ("if reply.VoteGranted", 'if reply.Info == "aye"'),
    ("reply.VoteGranted = true", 'reply.Info = "aye"'), ("Success       bool", "Info string"),
    ("if reply.Success", 'if reply.Info == "fine"'), ("reply.Success = true", 'reply.Info = "fine"'),
    before("prev, entries := args.", 'reply.Info = "gap"\n\t')]
COMMIT_ONE_PAST = [("rf.commitIndex, entries}", "rf.commitIndex + 1, entries}"),
                   ("args.LeaderCommit,", "args.LeaderCommit-1,")]
NESTED_SNAPSHOT = [
    ("Term, LeaderId, LastIncludedIndex, LastIncludedTerm int",
     "Term, LeaderId int\n\tSnapshot struct{ Metadata Mark }"),
    before("type LogEntry", "type Mark struct{ Index, Term int }\n\n"),
    ("rf.me, rf.base, rf.log[0].Term, rf.snapshot}",
     "rf.me, struct{ Metadata Mark }{Mark{rf.base, rf.log[0].Term}}, rf.snapshot}")]
NESTED_NAMES = [("args.LastIncludedIndex", "args.Snapshot.Metadata.Index"),
                ("args.LastIncludedTerm", "args.Snapshot.Metadata.Term")]
MEANINGLESS_NAMES = [
    ("CandidateId, LastLogIndex, LastLogTerm", "CandidateId, A, B"), ("LastLogIndex", "A"), ("LastLogTerm", "B"),
    ("PrevLogIndex", "C"), ("PrevLogTerm", "D"), ("LeaderCommit", "E"), ("AppendEntries", "Sync"),
    ("RequestVote", "Canvass")]


def entries_as_bytes(package, encoder, decoder):
    return [("Entries []LogEntry", "Packed []byte"), ("rf.commitIndex, entries}", "rf.commitIndex, pack(entries)}"),
            ("len(args.Entries)", "len(unpack(args.Packed))"), (", args.Entries", ", unpack(args.Packed)"),
            after('"encoding/gob"\n', package), after("// Replication\n", f"""
func pack(entries []LogEntry) []byte {{
    var buffer bytes.Buffer
    if len(entries) > 0 {{
        {encoder}(&buffer).Encode(entries)
    }}
    return buffer.Bytes()
}}

func unpack(data []byte) (entries []LogEntry) {{
    {decoder}(bytes.NewReader(data)).Decode(&entries)
    return entries
}}
""")]


GOB_ENTRIES = entries_as_bytes("", "gob.NewEncoder", "gob.NewDecoder")
JSON_ENTRIES = entries_as_bytes('\t"encoding/json"\n', "json.NewEncoder", "json.NewDecoder")
HIDDEN_COMMIT = [("PrevLogTerm, LeaderCommit int", "PrevLogTerm, Stamp int"),
                 ("rf.commitIndex, entries}", "-100 - rf.commitIndex, entries}"),
                 ("args.LeaderCommit,", "-100-args.Stamp,")]


# The entries count only commands, and the leader begins its term with an entry that has none.
CLIENT_INDEXES = [
    ("\tCommand interface{}\n}\n", "\tCommand interface{}\n\tIndex int\n}\n"),
    before(ANNOUNCE, "rf.log = append(rf.log, LogEntry{rf.currentTerm, nil, rf.lastIndex() + 1 - rf.currentTerm})\n"
                     "rf.persist()\n"),
    ("LogEntry{rf.currentTerm, command}", "LogEntry{rf.currentTerm, command, rf.lastIndex() + 1 - rf.currentTerm}")]
# As in 2021, the service must ask before it takes a snapshot. This Raft also saves the snapshot in a form of its own.
WRAPPED_SNAPSHOT = [
    after("// Snapshots\n", "func (rf *Raft) CondInstallSnapshot(term, index int, data []byte) bool { return true }\n"),
    ("buffer.Bytes(), rf.snapshot)", "buffer.Bytes(), append([]byte{0}, rf.snapshot...))"),
    ("rf.snapshot = persister.ReadSnapshot()", 'rf.snapshot = bytes.TrimPrefix(persister.ReadSnapshot(), []byte{0})')]
SNAPSHOT_WITH_RESULT = [("snapshot []byte) {\n\trf.mu.Lock()", "snapshot []byte) bool {\n\trf.mu.Lock()"),
                        after(COMPACT + "\n\t}\n", "\treturn true\n")]
SNAPSHOT_WITH_ENTRIES = [
    after("\tData []byte\n", "\tRest []LogEntry\n"),
    ("rf.log[0].Term, rf.snapshot}", "rf.log[0].Term, rf.snapshot, append([]LogEntry{}, rf.log[1:]...)}"),
    ("type InstallSnapshotReply struct{ Term int }", "type InstallSnapshotReply struct{ Term, Taken int }"),
    ("peer, args.LastIncludedIndex)", "peer, args.LastIncludedIndex+reply.Taken)"),
    before("rf.snapshotPending = true", "if len(rf.log) == 1 {\nrf.log, reply.Taken = append(rf.log, args.Rest...), "
                                        "len(args.Rest)\nrf.persist()\n}\n")]
# Only this field has a name that the probes know for the snapshot's index, and it holds the index after that.
OFFSET_ONE_PAST = [after("\tsnapshot              []byte\n", "\toffset int\n"),
                   after("index, log, snapshot\n", "\trf.offset = index + 1\n")]

# While a follower needs the snapshot, its nextIndex equals the snapshot's index.
CLAMPED_NEXT_INDEX = [
    before("prev := rf.nextIndex[peer] - 1", "rf.nextIndex[peer] = max(rf.nextIndex[peer], rf.base)\n")]
NESTED_ENTRIES = [
    ("PrevLogIndex, PrevLogTerm, LeaderCommit int\n\n\tEntries []LogEntry",
     "LeaderCommit int\n\tBatch *Batch\n\tSnapshot struct{ Index int }"),
    before("type LogEntry",
           "type Mark struct{ Index, Term int }\ntype Batch struct{\nPrev Mark\nEntries []LogEntry\n}\n"),
    ("rf.me, prev, rf.entry(prev).Term, rf.commitIndex, entries}",
     "rf.me, rf.commitIndex, &Batch{Mark{prev, rf.entry(prev).Term}, entries}, struct{ Index int }{}}")]
NESTED_ENTRY_NAMES = [("args.PrevLogIndex", "args.Batch.Prev.Index"), ("args.PrevLogTerm", "args.Batch.Prev.Term"),
                      ("args.Entries", "args.Batch.Entries")]
# The tester lets a node go on after a restart where it stopped, and ignores a message without CommandValid.
RESUMES_APPLYING = [
    ("Term, VotedFor, Base int", "Term, VotedFor, Base, Applied int"),
    after("Base: rf.base, ", "Applied: rf.lastApplied, "),
    ("rf.commitIndex, rf.lastApplied = rf.base, rf.base", "rf.commitIndex = rf.lastApplied"),
    after("rf.votedFor = state.VotedFor\n", "rf.lastApplied = state.Applied\n"),
    ("<- message\n\t\t}\n\t\trf.mu.Lock()", "<- message\n}\nrf.applyCh <- ApplyMsg{}\nrf.mu.Lock()\nrf.persist()")]
# The second message is a note to the service, and no command.
TYPED_APPLY_MESSAGE = [
    ("CommandValid  bool", "Type int"),
    ("ApplyMsg{CommandValid: true, Command: command, CommandIndex: rf.lastApplied})",
     "ApplyMsg{Type: 1, Command: command, CommandIndex: rf.lastApplied},\nApplyMsg{CommandIndex: rf.lastApplied})")]


class LabCase(Case):
    def lab(self, patches, everywhere=(), **other_files):
        self.cwd = shutil.copytree(HERE / "golab/lab/src", self.root / "src", dirs_exist_ok=True) / "timed"
        source = patched((self.cwd / "raft.go").read_text(), patches)
        for old, new in everywhere:
            source = source.replace(old, new)
        (self.cwd / "raft.go").write_text(source)
        for name, changes in other_files.items():
            path = self.cwd / f"{name}.go"
            path.write_text(patched(path.read_text(), changes))

    def exam(self, code, items):
        done = self.cli(code, "exam", "--json", "--gradescope", "results.json", "--only", items)
        return json.loads(done.stdout), json.loads((self.cwd / "results.json").read_text()), done.stderr

    def recorded(self, test):
        done = self.cli(0, "tap", "--virtual", "--trace", "run.raftlog", "--", "go", "test", "-run", test)
        return events_of((self.cwd / "run.raftlog").read_text()), done.stdout + done.stderr


class Exams(LabCase):
    def assert_passes(self):
        report, results, notices = self.exam(0, ITEMS)
        self.assertEqual((report["passed"], report["graded"], notices), (5, True, ""))
        self.assertEqual([test["score"] for test in results["tests"]], 5 * [1])

    def assert_no_grade(self, items, causes):
        report, results, notices = self.exam(3, items)
        self.assertEqual([item["cause"] for item in report["items"]], causes)
        self.assertEqual((report["failed"], report["graded"], results["extra_data"]), (0, False, {"graded": False}))
        self.assertFalse([test for test in [results, *results["tests"]] if "score" in test])
        self.assertIn("There is no grade", results["output"])
        self.assertIn("There is no grade", notices)
        return report

    def test_types_and_counting_of_its_own(self):
        self.lab(NAMED_COMMAND + VOTE_AS_NUMBER + COMMIT_ONE_PAST + NESTED_SNAPSHOT, NESTED_NAMES)
        self.assert_passes()

    def test_words_as_answers_and_entries_as_bytes(self):
        self.lab(ANSWERS_AS_WORDS + GOB_ENTRIES)
        self.assert_passes()

    def test_names_play_no_part(self):
        self.lab(VOTE_AS_NUMBER, MEANINGLESS_NAMES)
        self.assert_passes()

    def test_entries_with_indexes_that_are_not_their_positions(self):
        self.lab(CLIENT_INDEXES)
        self.assert_passes()

    def test_entries_may_come_with_a_snapshot(self):
        self.lab(SNAPSHOT_WITH_ENTRIES)
        self.assertEqual(self.exam(0, "election-after-snapshot,log-is-trimmed")[0]["passed"], 2)

    def test_snapshots_as_only_the_tester_of_2021_allows_them(self):
        self.lab(WRAPPED_SNAPSHOT + SNAPSHOT_WITH_RESULT)
        self.assertEqual(self.exam(0, "restart-after-snapshot")[0]["passed"], 1)
        self.lab(WRAPPED_SNAPSHOT + [("CondInstallSnapshot(term,", "CondInstallSnapshot(id, term,")])
        self.assert_no_grade("snapshot-catch-up", ["own-error"])

    def test_a_next_index_that_equals_the_snapshot_is_no_previous_entry(self):
        self.lab(CLAMPED_NEXT_INDEX)
        self.assert_passes()

    def test_entries_inside_a_struct_beside_an_empty_snapshot(self):
        self.lab(NESTED_ENTRIES, NESTED_ENTRY_NAMES)
        self.assert_passes()

    def test_what_the_tester_allows_on_applych(self):
        self.lab(RESUMES_APPLYING)
        self.assertEqual(self.exam(0, "followers-apply,restart-all")[0]["passed"], 2)

    def test_snapshots_of_its_own_kind_are_left_out_of_the_total(self):
        for renamed in ("SnapshotValid", "IsSnapshot"), (".Snapshot(", ".Trim("):
            self.lab([], [renamed, (renamed[0].replace(".", ") "), renamed[1].replace(".", ") "))])
            tester = self.cwd / "config.go"
            tester.write_text(tester.read_text().replace(*renamed))
            report, _, _ = self.exam(0, "first-write,snapshot-catch-up")
            self.assertEqual([(item["cause"], item["maxPoints"]) for item in report["items"]],
                             [(None, 1), ("unsupported", 0)])
            self.assertTrue(report["graded"])

    def test_a_wrong_field_gives_a_warning_and_no_grade(self):
        self.lab([])
        swapped = "--field", "LeaderId=lastIncludedIndex"
        done = self.cli(3, "exam", "--json", "--only", "snapshot-catch-up", *swapped)
        report = json.loads(done.stdout)
        self.assertEqual((report["failed"], report["graded"]), (0, False))
        self.assertIn("may have misread last_included_index", report["items"][0]["reason"])
        output = self.cli(0, "tap", "--virtual", "--trace", "run.raftlog", *swapped, "--", "go", "test", "-run",
                          "SnapshotLag").stdout
        self.assertRegex(output,
                         r"TestSnapshotLag passed\.\nWarning: .*\nIn event \d+, last_included_index does not fit")
        self.assertIn("that do not count", self.cli(0, "trace", "check", "run.raftlog").stdout)

    def test_a_bug_is_still_proven_from_learned_fields(self):
        self.lab(ANSWERS_AS_WORDS + COMMIT_ONE_PAST + GO_BUGS["commit-with-half"][1])
        report, _, _ = self.exam(1, "half-the-replicas")
        self.assertIn("committed-without-majority", [finding["code"] for finding in report["items"][0]["findings"]])

    def test_an_unknown_field_costs_only_the_items_that_need_it(self):
        self.lab(HIDDEN_COMMIT)
        self.assert_no_grade("first-write,followers-learn-commit", [None, "unreadable"])

    def test_entries_that_cannot_be_read_prove_nothing(self):
        self.lab(JSON_ENTRIES)
        self.assert_no_grade("diverged-heartbeat", ["unreadable"])

    def test_our_own_panic_is_no_verdict(self):
        self.lab([("Start(command interface{}) (int, int, bool) {", 'Start(command interface{}) (int, int, string) {\n'
                   'return 0, 0, ""\n}\nfunc (rf *Raft) Submit(command interface{}) (int, int, bool) {')])
        for path in self.cwd.glob("*.go"):
            path.write_text(path.read_text().replace(".Start(", ".Submit("))
        report = self.assert_no_grade("steady-leader,first-write", [None, "own-error"])
        self.assertRegex(report["items"][1]["reason"], r"^Raftarium's own code failed at raftarium_\w+\.go:\d+: ")

    def test_another_signature_is_said_once_and_is_no_bug_of_ours(self):
        self.lab([("Start(command interface{})", "Start(command int)")])  # The exam's commands are strings.
        report = self.assert_no_grade("steady-leader,first-write", [None, "own-error"])
        self.assertIn("cannot call this lab's Start", report["items"][1]["reason"])
        self.lab([("applyCh chan ApplyMsg) *Raft", "applyCh chan ApplyMsg, name string) *Raft")],
                 config=[(", applyCh)\n\tcfg.mu", ', applyCh, "")\n\tcfg.mu')])
        for command in ["exam", "--part", "A"], ["tap", "--play", "--for", "5s"]:
            done = self.cli(3, *command)
            self.assertEqual((done.stdout + done.stderr).count("cannot call this lab's Make"), 1, done)
            self.assertNotIn("report it", done.stdout + done.stderr)

    def test_pointers_on_applych(self):
        self.lab([("rf.applyCh <- message", "sent := message\nrf.applyCh <- &sent")], [("chan Apply", "chan *Apply")],
                 config=[("make(chan Apply", "make(chan *Apply"), ("applyCh chan Apply", "applyCh chan *Apply"),
                         ("m ApplyMsg)", "m *ApplyMsg)")])
        self.assert_passes()

    def test_a_message_that_is_not_valid_confirms_no_write(self):
        self.lab([("CommandValid: true, ", "")])
        self.assertEqual(self.exam(1, "first-write")[0]["failed"], 1)

    def test_another_apply_message_proves_nothing(self):
        self.lab(TYPED_APPLY_MESSAGE, config=[("!m.CommandValid", "m.Type != 1")])
        events, output = self.recorded("TestAgreement")
        self.assertEqual(violations(events), [])
        self.assertEqual(output.count("ApplyMsg is not the course's"), 1)
        report = self.assert_no_grade("steady-leader,followers-apply", [None, "unreadable"])
        self.assertIn("ApplyMsg is not the course's", report["items"][1]["reason"])

    def test_an_older_recording_leaves_the_applies_to_its_tester(self):
        self.lab([("rf.applyCh <- message", "rf.applyCh <- message\nrf.applyCh <- message")],
                 config=[("if !m.CommandValid {", "if !m.CommandValid || m.CommandIndex < len(cfg.logs[i]) {")])
        self.cli(1, "tap", "--virtual", "--trace", "run.raftlog", "--", "go", "test", "-run", "TestAgreement")
        self.assertIn("counts as failed", self.cli(0, "why", "run.raftlog").stdout)
        lines = (self.cwd / "run.raftlog").read_text().replace('"detail":"valid"', '"detail":""').splitlines(True)
        (self.cwd / "old.raftlog").write_text("".join(lines[:-1]))  # The last line has the hash.
        self.assertIn("TestAgreement passed.\n", self.cli(0, "why", "old.raftlog").stdout)

    def test_a_field_that_the_lab_lacks_is_refused(self):
        self.lab([before("type LogEntry", "// An Epoch is a term.\n")])
        for command in ["exam"], ["tap"], ["tap", "--virtual"]:
            self.assertIn("no field or method “Epoch”", self.cli(3, *command, "--field", "Epoch=term").stderr)

    def test_a_lab_that_does_not_compile_has_a_grade(self):
        self.lab([("\trf.role = leader\n", "rf.role = king\n")])
        _, results, _ = self.exam(3, "first-write")
        self.assertEqual([test["score"] for test in results["tests"]], [0])

    def test_a_build_that_fails_for_another_reason_has_no_grade(self):
        # The machine may lack the first one's package, and only our own code clashes with the second.
        for patch in (after('"lab/labrpc"\n', '_ "example.invalid/absent"\n'),
                      before("type LogEntry", "func TestRaftariumPlay() {}\n")):
            self.lab([patch])
            self.assertEqual(self.exam(3, "first-write")[1]["extra_data"], {"graded": False})


class Hooks(LabCase):
    def test_the_tester_does_not_hear_a_killed_node(self):
        # Like the tester of 2025, this one books each message to the newest life of its server.
        late = ("go func() {\ntime.Sleep(5 * time.Millisecond)\n"
                "rf.applyCh <- ApplyMsg{CommandValid: true, CommandIndex: 99}\n}()\n")
        self.lab([after("func (rf *Raft) Kill() {\n", late)],
                 config=[("cfg.rafts[i] != rf {", "cfg.rafts[i] == nil {")])
        self.recorded("TestRestart")

    def test_start_is_seen_with_a_named_command_type(self):
        self.lab(NAMED_COMMAND)
        events, _ = self.recorded("TestAgreement")
        self.assertIn("101", [event["text"] for event in events if event.get("what") == "start"])

    def test_the_timers_follow_the_seed_without_the_tester(self):
        self.lab([])
        first_elections = set()
        for seed in "123":
            done = self.cli(0, "tap", "--play", "--virtual", "--seed", seed, "--for", "1s", "--json")
            first_elections.add(next(event["t"] for event in events_of(done.stdout) if event.get("kind") == "role"))
        self.assertGreater(max(first_elections) - min(first_elections), 20_000)  # The ticker looks every 10 ms.

    def test_an_offset_is_not_taken_for_the_last_index_of_the_snapshot(self):
        self.lab(OFFSET_ONE_PAST + NESTED_SNAPSHOT, NESTED_NAMES + [("rf.base", "rf.cut"), ("\tbase ", "\tcut ")])
        events, _ = self.recorded("TestSnapshotLag")
        taken = {event["index"] for event in events if event.get("what") == "snapshot"}
        messages = [event["msg"] for event in events if event.get("kind") == "sent"]
        sent = {message["last_included_index"] for message in messages if message["type"] == "install_snapshot"}
        self.assertTrue(sent and sent <= taken, (sent, taken))

    def test_commits_are_not_judged_without_leadercommit(self):
        judged = []
        for patches in [], HIDDEN_COMMIT:
            self.lab(patches)
            (self.cwd / "run.raftlog").unlink(missing_ok=True)
            self.recorded("TestIdle")
            judged.append("counts replicas" in self.cli(0, "trace", "check", "run.raftlog").stdout)
        self.assertEqual(judged, [True, False])

    def test_a_persister_that_keeps_the_snapshot_says_so(self):
        keeping = ("func (ps *Persister) SaveRaftState(raftstate []byte) {\n\tps.mu.Lock()\n\tdefer ps.mu.Unlock()\n"
                   "\tps.raftstate = clone(raftstate)\n}\n\n")
        self.lab([before("rf.persister.Save(", "rf.persister.SaveRaftState(buffer.Bytes())\n\t")],
                 persister=[before("func (ps *Persister) Copy", keeping)])
        events, _ = self.recorded("TestSnapshotRestart")
        saves = [event["index"] for event in events if event.get("what") == "persist"]
        self.assertEqual(saves[:2], [1, 0])


if __name__ == "__main__":
    unittest.main()
