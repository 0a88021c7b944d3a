# SPDX-License-Identifier: MIT
"""The pinned recordings: the mistake that each one plants, the test that shows it, and the findings it must get."""
from collections.abc import Sequence
from dataclasses import dataclass, replace

from statevariants import STATE_BUGS, STATE_STYLES
from variants import (BACK_UP, CALL_APPEND, GO_BUGS, GO_STYLES, ONE_ENTRY,
                      PYTHON_BUGS, PYTHON_STYLES, UP_TO_DATE, after, before)


@dataclass
class Pin:
    codes: str  # the first proven and the first likely finding, and "also-CODE", joined by "+"; or "none"
    variant: str
    test: str | None  # None for a Maelstrom node
    patches: list[tuple[str, str]]
    flags: tuple[str, ...] = ()  # of go test, or of exec
    real_time: bool = False
    probes: bool = False  # without them, the causes must follow from the messages and from what the tester saw
    package: str = "timed"
    file: str = "raft.go"
    tries: int = 10
    everywhere: tuple[tuple[str, str], ...] = ()  # texts that are replaced after the patches, wherever they occur
    client: Sequence[tuple[str, str]] = ()  # patches of client.go
    is_item: bool = False  # `test` is an item of the exam

    @property
    def name(self) -> str:
        return f"{self.codes}.{self.variant}.raftlog.gz"


def bug(name: str) -> list[tuple[str, str]]:
    return GO_BUGS[name][1]


def known(codes: str, name: str, test: str | None = None, **options) -> Pin:
    return Pin(codes, name, test or GO_BUGS[name][0], bug(name), **options)


def maelstrom(codes: str, name: str, patches: list[tuple[str, str]], *flags: str) -> Pin:
    return Pin(codes, "maelstrom-" + name, None, patches, flags, tries=4)


def service(codes: str, name: str, test: str, *patches: tuple[str, str], file: str = "server.go") -> Pin:
    package = "kv" if file == "server.go" else "kv/rsm"
    return Pin(codes, "kv-" + name, test, list(patches), package=package, file=file)


NO_FILTER = ("} else if op.Serial > kv.state.Serials[op.Clerk] {", "} else {")
ANY_COMMAND = ("if applied.op != op {", "if false {")
IS_FREE = "rf.votedFor == nobody || rf.votedFor == args.CandidateId"
CLOSE_TIMEOUTS = ("= 600 * time", "= 360 * time")
START = "rf.log = append(rf.log, LogEntry{rf.currentTerm, command})"
HANDLER = "func (rf *Raft) AppendEntries(args *AppendEntriesArgs, reply *AppendEntriesReply) {\n"
COPY = "append([]LogEntry{}, rf.log[prev+1-rf.base:]...)"
FOLLOWER_COMMIT = "min(args.LeaderCommit, prev+len(entries))"
CONFLICT = "(index > rf.base && rf.entry(index).Term != entry.Term)"
INSTALL = "rf.compact(args.LastIncludedIndex, args.LastIncludedTerm, args.Data)"
SEND_ENTRIES = "go rf.sendEntries(peer, &AppendEntriesArgs{rf.currentTerm, rf.me, prev, rf.entry(prev).Term, "
ONLY_WITH_HEARTBEATS = ("rf.broadcast()\n\treturn rf.lastIndex()", "return rf.lastIndex()")
THREE_BROADCASTS = before("return rf.lastIndex(), rf.currentTerm, true", "rf.broadcast()\n\trf.broadcast()\n\t")
TRIMMED_INDEX = ("rf.me, rf.lastIndex(), rf.entry", "rf.me, len(rf.log) - 1, rf.entry")
ONLY_FIRST_PANICS = [("entries[k:]...)", "entries[k])")]
# The leader does not step down, and does not say its term, which would prove that at once.
DEAF_LEADER = [
    ("if term <= rf.currentTerm {", "if term <= rf.currentTerm || rf.role == leader {"),
    ("\t*replyTerm = rf.currentTerm\n",
     "\tif rf.role == leader {\n\t\treturn false\n\t}\n\t*replyTerm = rf.currentTerm\n")]

PINS = [
    # Violations
    Pin("also-granted-two-votes", "voter-forgets", "TestElection", [(IS_FREE, "rf.votedFor != rf.me"), CLOSE_TIMEOUTS]),
    Pin("candidate-granted-vote", "always-free", "TestElection", [(IS_FREE, "true"), CLOSE_TIMEOUTS]),
    Pin("two-leaders", "unreadable-votes", "TestElection", [
        (IS_FREE, "true"), CLOSE_TIMEOUTS, ("LastLogTerm int }", "LastLogTerm int; Urgent bool }"),
        ("rf.entry(rf.lastIndex()).Term}", "rf.entry(rf.lastIndex()).Term, true}")]),
    known("granted-to-stale-log", "log-compared-by-length", "TestConflict"),
    known("led-without-majority+stale-votes", "votes-counted-across-terms", probes=True),
    Pin("led-without-majority+term-raised-on-winning", "winner-counts-on", "TestBasic", [
        after("rf.role = leader\n", "\trf.currentTerm++\n")], probes=True),
    Pin("led-without-majority+former-leader-sends", "role-not-checked", "TestLeaderFails", [
        after("\trf.observeTerm(replyTerm)\n", "\tif replyTerm > requestTerm {\n\t\trf.broadcast()\n\t}\n")],
        probes=True),
    Pin("led-without-majority+stale-votes", "follower-counts-vote", "TestElection", bug("stale-vote-reply-used") + [
        before("rf.mu.Lock()\n\tdefer rf.mu.Unlock()\n\trf.observeTerm(args.Term)",
               "if args.Term == 1 {\n\t\tdefer time.Sleep(time.Second)\n\t}\n\t")], probes=True),
    known("accepted-stale-term", "stale-leader-accepted", "TestConflict"),
    Pin("replied-with-lower-term", "term-of-log", "TestLongLag", [
        ("*replyTerm = rf.currentTerm", "*replyTerm = rf.entry(rf.lastIndex()).Term")]
        + bug("next-index-lowered-slowly")),
    Pin("led-despite-higher-term", "deaf-leader", "TestLeaderFails", DEAF_LEADER),
    known("accepted-despite-mismatch", "prev-term-not-compared", "TestConflict"),
    known("committed-without-majority", "commit-with-half"),
    known("committed-earlier-term", "old-term-committed", "TestOldEntry", probes=True),
    known("led-without-committed-entry", "last-log-term-is-current", "TestConflict"),
    known("forgot-term", "term-not-persisted"),
    Pin("state-not-persisted", "probed-never-saves", "TestRestart", [
        ("rf.persister.Save(buffer.Bytes(), rf.snapshot)", "")], probes=True),
    Pin("state-lost-in-restart", "probed-never-reads", "TestRestart", [
        ("rf.readPersist(persister.ReadRaftState())\n\trf.snapshot = persister.ReadSnapshot()", "")], probes=True),
    known("forgot-vote", "vote-not-persisted", "TestVoterRestarts", probes=True),
    known("forgot-entries", "log-not-persisted"),
    known("forgot-entries", "log-not-restored"),
    known("truncated-on-stale-request", "follower-always-truncates"),
    Pin("two-commands", "start-overwrites", "TestConflict", [before(
        START, "if rf.lastIndex() > rf.commitIndex {\n\t\trf.log = rf.log[:len(rf.log)-1]\n\t}\n\t")]),
    Pin("entries-do-not-fit", "entries-shared", "TestConflict", [
        ("go rf.sendEntries(peer, &", "go rf.repeat(peer, &"), (COPY, "rf.log[prev+1-rf.base:]"),
        ("log: []LogEntry{{}}", "log: make([]LogEntry, 1, 100)"), before("// Elections\n", """\
func (rf *Raft) repeat(peer int, args *AppendEntriesArgs) {
    rf.sendEntries(peer, args)
    if len(args.Entries) > 2 {
        time.Sleep(50 * time.Millisecond)
        rf.peers[peer].Call("Raft.AppendEntries", args, &AppendEntriesReply{})
    }
}

""")]),
    Pin("data-race", "unlocked-state", "TestBasic", [
        ("rf.mu.Lock()\n\tdefer rf.mu.Unlock()\n\treturn rf.currentTerm", "return rf.currentTerm"),
        before("if rf.role == leader && time", "rf.role += 0\n\t\trf.currentTerm = max(rf.currentTerm, 0)\n\t\t")],
        flags=("-race",), real_time=True, tries=2),
    # A violation that does not explain the failure
    Pin("nextindex-not-lowered+also-candidate-granted-vote", "two-bugs", "TestLag", [
        (IS_FREE, "rf.votedFor == nobody || rf.votedFor == rf.me"),
        after("\trf.resetElectionTimer()\n\tgo rf.ticker()", "\n\trf.electionDeadline = time.Now().Add(minTimeout)"),
        ("go rf.sendRequestVote(peer, &args)",
         "peer := peer\n\t\t\ttime.AfterFunc(time.Duration(rf.me*rf.me)*5*time.Millisecond, "
         "func() { rf.sendRequestVote(peer, &args) })")] + bug("next-index-never-lowered")),

    # Locks
    known("lock-taken-twice", "lock-taken-twice", "TestBasic", flags=("-timeout", "3s")),
    known("lock-held-during-apply", "lock-held-while-applying", "TestInstall"),
    known("lock-held-during-rpc", "lock-held-during-rpc", "TestFollowerFails"),
    known("lock-never-released", "return-without-unlock", "TestBasic", flags=("-timeout", "3s")),
    Pin("lock-never-released", "break-without-unlock", "TestBasic", [before(
        "ok := rf.peers[peer].Call(\"Raft.AppendEntries\"",
        "for {\n\t\trf.mu.Lock()\n\t\tif len(args.Entries) > 0 {\n\t\t\tbreak\n\t\t}\n"
        "\t\trf.mu.Unlock()\n\t\tbreak\n\t}\n\t")], flags=("-timeout", "3s")),
    Pin("lock-never-released", "helper-keeps-lock", "TestBasic", [
        before("ok := rf.peers[peer].Call(\"Raft.AppendEntries\"",
               "if len(args.Entries) > 0 {\n\t\ttake := rf.mu.Lock\n\t\ttake()\n\t}\n\t")],
        flags=("-timeout", "3s")),
    Pin("lock-held-while-waiting", "waits-for-helper", "TestBasic", [before(
        START, "done := make(chan bool)\n\tgo func() {\n\t\trf.GetState()\n\t\tdone <- true\n\t}()\n\t<-done\n\t")],
        flags=("-timeout", "3s")),
    Pin("lock-order", "two-mutexes", "TestBasic", [
        after("\tmu        sync.Mutex\n", "\tlogMu     sync.Mutex\n"),
        before(START,
               "go rf.flush()\n\ttime.Sleep(time.Millisecond)\n\trf.logMu.Lock()\n\tdefer rf.logMu.Unlock()\n\t"),
        before("// Elections\n", "func (rf *Raft) flush() {\n\trf.logMu.Lock()\n\tdefer rf.logMu.Unlock()\n"
                                 "\trf.mu.Lock()\n\tdefer rf.mu.Unlock()\n\trf.persist()\n}\n\n")],
        flags=("-timeout", "3s")),
    Pin("endless-loop", "index-not-lowered", "TestBasic", [("index > rf.commitIndex; index-- {", "index > 0; {")],
        flags=("-timeout", "3s")),
    Pin("handler-blocked", "nobody-receives", "TestBasic", [after(HANDLER, "\tmake(chan bool) <- true\n")]),
    Pin("restart-blocked", "make-applies", "TestInstall", [
        before("go rf.ticker()", "if rf.base > 0 {\n\t\tapplyCh <- rf.snapshotMsg()\n\t}\n\t")],
        flags=("-timeout", "4s")),
    Pin("restart-blocked", "kill-waits", "TestVoterRestarts", [
        ("= 100 * time", "= 280 * time"), after("atomic.StoreInt32(&rf.dead, 1)\n", "\t<-make(chan bool)\n")],
        flags=("-timeout", "21s")),
    Pin("stopped-answering", "handler-sleeps", "TestBasic", [after(HANDLER, "\ttime.Sleep(time.Hour)\n")]),

    # Elections
    known("no-election", "timer-never-fires"),
    known("vote-not-cleared", "vote-not-cleared", "TestLeaderFails"),
    Pin("denies-every-vote", "equal-log-refused", "TestElection", [
        ("index >= rf.lastIndex())", "index > rf.lastIndex())")]),
    Pin("denies-up-to-date-log", "equal-log-refused-later", "TestLeaderFails", [
        (UP_TO_DATE, "ownTerm == 0 || term > ownTerm || index > rf.lastIndex()")]),
    Pin("wrong-last-log", "last-index-too-low", "TestLeaderFails", [
        ("rf.me, rf.lastIndex(), rf.entry", "rf.me, max(rf.lastIndex()-1, 0), rf.entry")]),
    known("timeouts-not-random", "timeout-not-random"),
    known("timer-reset-by-denied-request", "denial-resets-timer-eager-candidates", "TestLag"),
    known("silent-winner", "heartbeats-never-sent"),
    known("waits-for-all-votes", "needs-all-votes", "TestLeaderFails"),
    Pin("votes-requested-in-turn", "one-goroutine", "TestReElection", [(
        "for peer := range rf.peers {\n\t\tif peer != rf.me {\n\t\t\tgo rf.sendRequestVote(peer, &args)\n\t\t}\n\t}",
        "go func() {\n\t\tfor peer := range rf.peers {\n\t\t\tif peer != rf.me {\n"
        "\t\t\t\trf.sendRequestVote(peer, &args)\n\t\t\t}\n\t\t}\n\t}()")]),
    Pin("election-timeout-too-short", "timer-not-restarted", "TestElection", [
        ("rf.resetElectionTimer()\n\targs := ", "args := "), ("Sleep(10 * ", "Sleep(30 * "), CLOSE_TIMEOUTS],
        flags=("-timeout", "1500ms")),
    Pin("election-timeout-too-long", "five-seconds", "TestElection", [
        ("= 300 * time", "= 4920 * time"), ("= 600 * time", "= 5000 * time")]),
    Pin("term-not-adopted", "term-cached", "TestElection", [
        ("return rf.currentTerm, rf.role == leader",
         "if rf.role != leader {\n\t\treturn 0, false\n\t}\n\treturn rf.currentTerm, true")]),

    # Leaders
    Pin("term-not-adopted", "probed-deaf-leader", "TestLeaderFails", DEAF_LEADER + [
        before("rf.nextHeartbeat = time.Now().Add(heartbeatInterval)", "defer rf.pause()\n\t"),
        before("// Elections\n", "func (rf *Raft) pause() {\n\tif rf.currentTerm == 1 {\n"
                                 "\t\trf.nextHeartbeat = time.Now().Add(time.Second)\n\t}\n}\n\n")], probes=True),
    Pin("wrong-term-reported", "term-plus-one", "TestElection", [
        ("return rf.currentTerm, rf.role == leader",
         "if rf.role == leader {\n\t\treturn rf.currentTerm + 1, true\n\t}\n\treturn rf.currentTerm, false")]),
    Pin("claims-unwon-term", "candidate-leads", "TestReElection", [
        ("return rf.currentTerm, rf.role == leader", "return rf.currentTerm, rf.role != follower")]),
    Pin("denies-leadership", "wrong-role", "TestElection", [
        ("return rf.currentTerm, rf.role == leader", "return rf.currentTerm, rf.role == leader+1")]),
    known("heartbeat-does-not-reset-timer", "heartbeat-does-not-reset-timer"),
    Pin("candidate-ignores-leader", "stays-candidate", "TestSteadyLeader", [
        ("rf.role = follower\n\trf.resetElectionTimer()",
         "if rf.role != candidate {\n\t\trf.resetElectionTimer()\n\t}"),
        ("= 600 * time", "= 400 * time")]),
    known("slow-heartbeats", "heartbeats-slow"),
    Pin("slow-heartbeats", "old-leader-not-told", "TestShortReturn", [
        ("= 100 * time.Millisecond", "= time.Second"), ("= 300 * time", "= 1500 * time"),
        ("= 600 * time", "= 2000 * time")]),
    Pin("heartbeat-does-not-reset-timer", "not-on-mismatch", "TestLongLag", bug("next-index-lowered-slowly") + [
        ("rf.resetElectionTimer()\n\treturn true", "return true"), ("= 100 * time", "= 50 * time"),
        before("reply.Success = true", "rf.resetElectionTimer()\n\t")]),
    Pin("leader-fell-silent", "loop-ends", "TestElection", [
        ("rf.nextHeartbeat = time.Now().Add(heartbeatInterval)",
         "rf.nextHeartbeat = time.Now().Add(heartbeatInterval)\n\tif rf.votes++; rf.votes > 5 {\n"
         "\t\trf.nextHeartbeat = time.Now().Add(time.Hour)\n\t}")]),
    Pin("leader-waits-for-reply", "one-round-at-a-time", "TestFollowerFails", [
        after("\trole, votes ", ", calls "), before("rf.nextHeartbeat = time.Now().Add(heartbeatInterval)",
                                                    "if rf.calls > 0 {\n\t\treturn\n\t}\n\t"),
        before(SEND_ENTRIES, "rf.calls++\n\t"), before("if !ok || !rf.stillLeads", "rf.calls--\n\t")]),
    Pin("leader-starts-election", "timer-runs-on", "TestElection", [("rf.role != leader && time", "time")]),

    # Replication
    known("nextindex-not-lowered", "next-index-never-lowered", "TestLag"),
    Pin("nextindex-stuck", "hint-from-end", "TestLag", [(BACK_UP, "rf.lastIndex() - 2")]),
    Pin("nextindex-stuck", "probed-hint-too-high", "TestLag", [
        ("reply.ConflictIndex = rf.lastIndex() + 1", "reply.ConflictIndex = rf.lastIndex() + 2")], probes=True),
    Pin("field-not-sent", "lower-case-commit", "TestBasic", [], everywhere=(("LeaderCommit", "leaderCommit"),)),
    Pin("field-not-sent", "lower-case-grant", "TestElection", [], everywhere=(("VoteGranted", "voteGranted"),)),
    known("backtracking-too-slow", "next-index-lowered-slowly", "TestLongLag"),
    known("entry-without-term", "entry-without-term", "TestBasic"),
    Pin("wrong-prevlogterm", "current-term-sent", "TestLeaderFails", [
        ("prev, rf.entry(prev).Term, ", "prev, min(prev, 1) * rf.currentTerm, "), (BACK_UP,
                                                                                   "max(args.PrevLogIndex, 2)")]),
    Pin("rejects-matching-request", "check-off-by-one", "TestBasic", [
        ("if prev > rf.lastIndex() {", "if prev > 0 && prev >= rf.lastIndex() {")]),
    Pin("nextindex-not-advanced", "same-entry-again", "TestBasic", ONE_ENTRY[:1] + [
        ("rf.matchIndex[peer], rf.nextIndex[peer] = index, index+1", "rf.matchIndex[peer] = index")]),
    Pin("nextindex-not-advanced", "whole-log-again", "TestFewBytes", [
        ("rf.matchIndex[peer], rf.nextIndex[peer] = index, index+1", "rf.matchIndex[peer] = index"),
        THREE_BROADCASTS]),
    Pin("entry-never-sent", "no-entries", "TestBasic", [(COPY, "[]LogEntry{}")]),
    Pin("replication-too-slow", "one-entry-a-heartbeat", "TestLongLag", ONE_ENTRY[:1] + [ONLY_WITH_HEARTBEATS]),
    Pin("replication-too-slow", "only-with-heartbeats", "TestManyCommands", [ONLY_WITH_HEARTBEATS], flags=("-timeout",
                                                                                                           "2s")),
    Pin("entries-sent-twice", "three-broadcasts", "TestFewBytes", [
        THREE_BROADCASTS, ("= 100 * time", "= 150 * time")]),
    known("too-many-heartbeats", "heartbeats-too-frequent"),
    Pin("time-limit", "correct", "TestManyCommands", [], flags=("-timeout", "1500ms")),
    Pin("slow-machine", "process-stopped", "TestElection", [
        after('\t"math/rand"\n', '\t"os/exec"\n'), after("\tgo rf.applier()\n", """\
    if me == 0 { // the test stops itself for longer than the tester waits
        time.AfterFunc(150*time.Millisecond,
                       func() { exec.Command("sh", "-c", "kill -STOP $PPID; sleep 6; kill -CONT $PPID").Run() })
    }
""")], real_time=True, tries=2),

    # Committing and applying
    known("commit-not-advanced", "leader-never-commits", "TestBasic"),
    Pin("commit-needs-too-many", "leader-not-counted", "TestFollowerFails", [("replicas := 1", "replicas := 0")]),
    Pin("commit-needs-too-many+also-wrong-term-reported", "start-returns-no-term", "TestFollowerFails", [
        ("replicas := 1", "replicas := 0"),
        ("return rf.lastIndex(), rf.currentTerm, true", "return rf.lastIndex(), 0, true")]),
    Pin("leadercommit-not-sent", "always-zero", "TestBasic", [("rf.commitIndex, entries}", "0, entries}")]),
    Pin("applier-stuck", "never-started", "TestBasic", [("\tgo rf.applier()\n", "")]),
    Pin("applier-stuck", "probed-skips", "TestBasic", [
        ("command := rf.entry(rf.lastApplied).Command\n",
         "command := rf.entry(rf.lastApplied).Command\n\t\t\tif command != nil { continue }\n")], probes=True),
    known("follower-does-not-apply", "leader-commit-ignored", "TestBasic"),
    Pin("follower-does-not-apply", "first-commit-only", "TestBasic", [(FOLLOWER_COMMIT, "min(args.LeaderCommit, 1)")]),
    known("leader-does-not-apply", "leader-does-not-apply", "TestBasic"),
    Pin("command-not-valid", "flag-unset", "TestBasic", [("CommandValid: true, ", "")]),
    known("start-index-off", "start-returns-wrong-index", "TestBasic"),
    Pin("start-index-off", "first-index", "TestFirstIndex", bug("start-returns-wrong-index")),
    Pin("apply-index-off", "index-plus-one", "TestBasic", [
        ("CommandIndex: rf.lastApplied}", "CommandIndex: rf.lastApplied + 1}")]),
    known("applied-out-of-order+several-appliers", "several-appliers"),
    Pin("applied-out-of-order+several-appliers", "same-command-twice", "TestSameCommand", [
        ("rf.applyCh <- message", "go func(message ApplyMsg) { rf.applyCh <- message }(message)")]),
    Pin("applies-without-majority", "start-commits", "TestNoMajority", [
        before("return rf.lastIndex(), rf.currentTerm, true",
               "if rf.lastIndex() > 1 {\n\t\trf.commitIndex = rf.lastIndex()\n"
               "\t\trf.nextHeartbeat = time.Now().Add(time.Second)\n"
               "\t\trf.applyCond.Signal()\n\t}\n\t")]),
    Pin("applies-without-majority", "own-index-kept-apart", "TestAgreement", bug("commit-with-half") + [
        ("rf.commitIndex, entries}", "min(rf.commitIndex, 3), entries}")]),
    Pin("conflict-not-deleted", "probed-last-entry-kept", "TestLastConflict", [
        (CONFLICT, "(index > rf.base && index < rf.lastIndex() && rf.entry(index).Term != entry.Term)")],
        probes=True),
    Pin("applied-different-commands+entries-misplaced", "appends-again", "TestBasic", [
        ("for k, entry := range entries {",
         "rf.log = append(rf.log, entries...)\n\tfor k, entry := range entries[:0] {")]),
    Pin("commits-beyond-match", "probed-commit-first", "TestConflict", [before(
        "if prev > rf.lastIndex() {",
        "rf.commitIndex = max(rf.commitIndex, min(args.LeaderCommit, rf.lastIndex()))\n\trf.applyCond.Signal()\n\t")],
        probes=True),
    Pin("prevlogterm-not-compared", "probed-heartbeat-skips-check", "TestStaleTail",
        bug("heartbeat-skips-check") + [("rf.commitIndex, entries}", "min(rf.commitIndex, 2), entries}")],
        probes=True),
    Pin("applied-different-commands+commits-earlier-term", "never-announced", "TestFigure8",
        bug("old-term-committed") + [("rf.commitIndex, entries}", "min(rf.commitIndex, 1), entries}")]),
    known("applied-different-commands", "commit-beyond-new-entries"),

    # Panics
    known("panic+prevlogindex-beyond-log", "index-out-of-range", "TestLag"),
    Pin("panic+lastlogindex-beyond-log", "voter-reads-index", "TestLag", [
        ("ownTerm := rf.entry(rf.lastIndex()).Term", "ownTerm := rf.entry(index).Term")]),
    Pin("commit-beyond-log+panic", "probed-commit-not-limited", "TestLag", ONE_ENTRY + [
        (FOLLOWER_COMMIT, "args.LeaderCommit")], probes=True),
    Pin("panic+nextindex-below-one", "failed-call-lowers", "TestFollowerFails", [
        before("if !ok || !rf.stillLeads", "if !ok && rf.role == leader {\n\t\trf.nextIndex[peer]--\n\t}\n\t"),
        ("if prev < rf.base {", "if rf.base > 0 && prev < rf.base {"), (COPY, "rf.log[max(prev+1, 1):]"),
        (CALL_APPEND, "ok := rf.call(peer, args, &reply)\n"), before("// Elections\n", """\
func (rf *Raft) call(peer int, args *AppendEntriesArgs, reply *AppendEntriesReply) bool {
    done := make(chan bool, 1)
    go func() { done <- rf.peers[peer].Call("Raft.AppendEntries", args, reply) }()
    select {
    case ok := <-done:
        return ok
    case <-time.After(5 * time.Millisecond):
        return false
    }
}

""")]),
    Pin("panic", "only-first-stored", "TestLag", ONLY_FIRST_PANICS),
    Pin("entries-misplaced+panic", "probed-only-first", "TestLag", ONLY_FIRST_PANICS, probes=True),
    Pin("nextindex-below-one", "probed-late-reply", "TestLeaderFails", [
        before("if !ok || !rf.stillLeads",
               "if ok && !reply.Success {\n\t\trf.observeTerm(reply.Term)\n"
               "\t\trf.nextIndex[peer] = reply.ConflictIndex\n"
               "\t\t_ = rf.entry(rf.nextIndex[peer] - 1)\n\t}\n\t")],
        probes=True),
    Pin("nextindex-beyond-log", "probed-entries-added", "TestBasic", [THREE_BROADCASTS, after(
        "args.PrevLogIndex+len(args.Entries))\n", "\t\trf.nextIndex[peer] += len(args.Entries)\n")], probes=True),
    Pin("index-inside-snapshot", "probed-applied-not-raised", "TestInstall", [
        ("rf.commitIndex, rf.lastApplied = args.LastIncludedIndex, args.LastIncludedIndex",
         "rf.commitIndex = args.LastIncludedIndex")], probes=True),
    Pin("panic+stale-snapshot-not-ignored", "sent-twice", "TestInstall", [
        (" && args.LastIncludedIndex > rf.commitIndex {",
         " {\n\t\t_ = rf.log[:min(args.LastIncludedIndex-rf.base-1, 1)]"),
        before("rf.acknowledge(peer, args.LastIncludedIndex)", "go rf.sendSnapshot(peer, args)\n\t\t")]),
    Pin("panic+index-inside-snapshot", "no-snapshot-check", "TestInstall", [
        ("if prev < rf.base {", "if prev < 0 {")]),
    Pin("panic+lastapplied-not-restored", "starts-at-zero", "TestInstall", bug("last-applied-not-restored")[:1]),

    # Snapshots
    known("lastapplied-not-restored", "last-applied-not-restored", "TestInstall"),
    known("snapshot-overtakes-entries", "snapshot-overtakes-entries"),
    Pin("old-snapshot-applied", "snapshot-repeated", "TestInstall", [after(
        "<- message\n\t\t}\n\t\trf.mu.Lock()",
        "\n\t\trf.snapshotPending = rf.base > 0 && batch[len(batch)-1].CommandValid")]),
    Pin("snapshot-not-applied", "applier-not-told", "TestInstall", [("\t\trf.snapshotPending = true\n", "")]),
    known("snapshot-not-sent", "snapshot-never-sent", "TestInstall"),
    Pin("snapshot-not-installed", "log-not-replaced", "TestInstall", [
        (INSTALL, "rf.snapshot = args.Data"), (" && args.LastIncludedIndex > rf.commitIndex", ""),
        ("\t\trf.commitIndex, rf.lastApplied = args.LastIncludedIndex, args.LastIncludedIndex\n"
         "\t\trf.snapshotPending = true\n", "")]),
    Pin("nextindex-stuck-after-snapshot", "reply-ignored", "TestInstall", [
        ("rf.acknowledge(peer, args.LastIncludedIndex)", "rf.advanceCommit()")]),
    Pin("rejects-before-snapshot", "follower-refuses", "TestSlowService", [
        before("if prev > rf.lastIndex() {",
               "if prev < rf.base {\n\t\treply.ConflictIndex = prev + 1\n\t\treturn\n\t}\n\t"),
        ("rf.nextIndex[peer] = rf.lastIndex() + 1", "rf.nextIndex[peer] = rf.base + 1"),
        ("if index > rf.base {", "if index > rf.base && rf.role != leader {")]),
    known("snapshot-does-not-trim", "snapshot-does-not-trim"),
    Pin("wrong-snapshot-sent", "probed-index-lowered", "TestInstall", bug("snapshot-off-by-one"), probes=True),
    Pin("applied-out-of-order+snapshot-off-by-one", "skips-after-snapshot", "TestFirstSnapshot", [
        ("CommandIndex: rf.lastApplied}", "CommandIndex: rf.lastApplied + min(rf.base, 1)}")]),
    Pin("state-lost-in-restart", "probed-no-placeholder-saved", "TestRestart", [
        ("rf.base, rf.log = state.Base, state.Log", "rf.base = state.Base"),
        ("Log: rf.log}", "Log: rf.log[1:]}")], probes=True),
    known("snapshot-dropped", "persist-drops-snapshot", "TestInstall"),
    Pin("snapshot-not-restored", "probed-not-kept", "TestSnapshotRestart", [
        ("rf.snapshot = persister.ReadSnapshot()", "persister.ReadSnapshot()"),
        ("if index > rf.base {", "if index > rf.base && index < 20 {")] + ONE_ENTRY, probes=True),
    Pin("wrong-snapshot-applied", "probed-index-plus-one", "TestInstall", [
        ("SnapshotIndex: rf.base}", "SnapshotIndex: rf.base + 1}")], probes=True),
    Pin("state-lost-in-restart", "probed-keeps-rejecting", "TestRestartAfterInstall", [("Base: rf.base, ", "")],
        probes=True),
    Pin("wrong-last-log", "probed-without-restart", "TestElectionAfterSnapshot", [TRIMMED_INDEX], probes=True),
    Pin("state-lost-in-restart", "probed-base-not-read", "TestSnapshotRestart", [
        ("rf.base, rf.log = state.Base, state.Log", "rf.log = state.Log")], probes=True),
    Pin("wrong-snapshot-applied", "probed-bytes-not-applied", "TestInstall", [("Snapshot: rf.snapshot, ", "")],
        probes=True),

    # Key-value services
    service("request-applied-twice", "no-filter", "TestUnreliable", NO_FILTER),
    service("duplicates-not-in-snapshot", "values-only", "TestResendAfterRestart",
            ("Encode(kv.state)", "Encode(state{Values: kv.state.Values})")),
    service("entry-applied-twice", "snapshot-index-low", "TestSnapshotRestart", NO_FILTER,
            ("Snapshot(index, ", "Snapshot(index-1, ")),
    service("reply-for-other-command", "write", "TestWriteInMinority", ANY_COMMAND),
    service("reply-for-other-command", "read", "TestReadAcrossTerms", ANY_COMMAND),
    service("reply-for-other-command", "submit", "TestSubmitInMinority", ("applied.op == op", "true"), file="rsm.go"),
    service("reply-before-apply", "write", "TestWriteInMinority",
            before("\tselect {", '\tif op.Kind != "Get" {\n\t\treturn Reply{Err: OK}\n\t}\n')),
    service("stale-read", "local-get", "TestReadInMinority", after(
        "Get(args *Op, reply *Reply) {\n",
        "\tif _, leads := kv.rf.GetState(); leads {\n\t\t*reply = Reply{OK, kv.state.Values[args.Key]}\n"
        "\t\treturn\n\t}\n")),
    service("write-dropped", "filter-off-by-one", "TestUnreliable", after("> kv.state.Serials[op.Clerk]", "+1")),
    service("write-dropped", "values-not-restored", "TestSnapshotRestart",
            after("Decode(&kv.state)\n", "\tkv.state.Values = map[string]string{}\n")),
    service("write-dropped", "version-stuck", "TestVersions", (
        "kv.values[args.Key] = Reply{Value: args.Value, Version: held.Version + 1}",
        "if held.Version == 0 {\n\t\tkv.values[args.Key] = Reply{Value: args.Value, Version: 1}\n\t}"),
            file="service.go"),
    service("resent-put-denied", "never-maybe", "TestVersions", after("&& wasResent", " && false"), file="service.go"),
    service("none", "unreliable", "TestUnreliable"),
    service("none", "restart", "TestResendAfterRestart"),
    service("none", "minority", "TestWriteInMinority"),
    service("none", "versions", "TestVersions", file="service.go"),

    # Maelstrom nodes have no tester, so their causes follow from the messages alone.
    maelstrom("no-election", "timer-never-fires", PYTHON_BUGS["timer-never-fires"], "--for", "5s", "--requests", "0"),
    maelstrom("commit-not-advanced", "leader-never-commits", PYTHON_BUGS["leader-never-commits"], "--for", "5s",
              "--requests", "1"),
    maelstrom("slow-heartbeats", "heartbeats-slow", PYTHON_BUGS["heartbeats-slow"], "--for", "6s", "--requests", "0"),
    maelstrom("committed-without-majority", "commit-with-half", PYTHON_BUGS["commit-with-half"], "--for", "3s",
              "--isolate", "leader@1500ms"),
    maelstrom("accepted-stale-term", "stale-leader-accepted", PYTHON_BUGS["stale-leader-accepted"]
              + PYTHON_BUGS["reply-term-ignored"], "--for", "4s", "--isolate", "leader@1500ms", "--heal-at", "3s"),
    maelstrom("answer-from-nowhere", "invents-values", [('"value": self.store[key]}', '"value": -7}')],
              "--for", "3s", "--requests", "15"),
    maelstrom("no-order-explains", "keeps-first-value", [
        ('self.store[key] = body["to" if body["type"] == "cas" else "value"]',
         'self.store.setdefault(key, body["to" if body["type"] == "cas" else "value"])')], "--for", "4s", "--requests",
         "15"),

    # The trail of a failure
    Pin("wrong-last-log", "probed-last-term-is-current", "TestConflict", bug("last-log-term-is-current"), probes=True),
    Pin("several-appliers", "probed-snapshot-lowers", "TestFirstSnapshot", [
        after("if index > rf.base {", "\n\t\trf.lastApplied = index - 1")], probes=True),
    Pin("term-not-adopted", "probed-term-falls", "TestLeaderFails", [
        ("if term <= rf.currentTerm {", "if term == rf.currentTerm {")], probes=True),
    Pin("two-commands+panic", "probed-own-check-exits", "TestBasic", [
        ('"math/rand"', '"log"\n\t"math/rand"'),
        before("rf.mu.Unlock()\n\t\treturn -1", START + "\n\t\t"),
        after("func (rf *Raft) becomeLeader() {\n", "\tif rf.lastIndex() > 0 && rf.entry(1).Term == 0 {\n"
              '\t\tlog.Fatalf("an entry without a term")\n\t}\n')], probes=True),
    Pin("lastapplied-not-restored+panic", "probed-no-position", "TestSnapshotRestart", [
        ("rf.commitIndex, rf.lastApplied = rf.base, rf.base", "rf.commitIndex = rf.base"),
        before("return rf.log[index-rf.base]", 'if index < rf.base {\n\t\tpanic("gone")\n\t}\n\t')], probes=True),
    # The probes see neither the snapshot's index nor the calls of Snapshot(), so a trimmed log looks short.
    Pin("panic", "hidden-snapshot", "TestSnapshotRestart", [
        ("base                  int ", "skew                  int "),
        ("Snapshot(index int, snapshot []byte)", "Snapshot(index int, snapshot []uint8)"),
        ("rf.commitIndex, rf.lastApplied = rf.base, rf.base", "rf.commitIndex = 0"),
        before("return rf.log[index-rf.base]", 'if index < rf.base {\n\t\tpanic("gone")\n\t}\n\t')],
        probes=True, everywhere=(("rf.base", "rf.skew"),)),
    Pin("nextindex-below-one+panic", "probed-exit-after-reply", "TestLag", [
        ('"math/rand"', '"os"\n\t"math/rand"'),
        ("max(reply.ConflictIndex, rf.matchIndex[peer]+1)", "0"),
        ("rf.acknowledge(peer, args.PrevLogIndex+len(args.Entries))", "rf.acknowledge(peer, args.PrevLogIndex+len("
         "args.Entries))\n\t\trf.nextIndex[peer] = rf.lastIndex() + 1"),
        after("prev := rf.nextIndex[peer] - 1\n", '\tif prev < 0 {\n\t\tprintln("bad")\n\t\tos.Exit(1)\n\t}\n')],
        probes=True),
    Pin("snapshot-not-installed", "probed-old-log-kept", "TestInstall", [
        (INSTALL, "old := rf.log[1:]\n\t\t" + INSTALL + "\n\t\trf.log = append(rf.log[:1], old...)")], probes=True),
    Pin("follower-does-not-apply", "probed-heartbeat-does-not-commit", "TestBasic", [
        ("commit > rf.commitIndex {", "commit > rf.commitIndex && len(entries) > 0 {")], probes=True),
    Pin("commits-earlier-term", "probed-old-term", "TestOldEntry", bug("old-term-committed"), probes=True),
    Pin("matchindex-too-high", "probed-old-reply", "24-reply-from-earlier-term", [
        *bug("stale-append-reply-used"), ("= index, index+1", "= index, min(index, rf.lastIndex())+1")],
        probes=True, is_item=True),
    Pin("snapshot-dropped", "named-node", "34-restart-after-snapshot", [
        ("rf.persister.Save(buffer.Bytes(), rf.snapshot)", "rf.persister.Save(buffer.Bytes(), nil)")], is_item=True),
    Pin("none", "hung-kv-clerk", "TestWriteInMinority", [
        ("return Reply{OK, applied.value}", 'return Reply{Err: "ErrTimeout"}')],
        ("-timeout", "35s"), package="kv", file="server.go", tries=1),
    # The clerk takes an error for a value. The shim knows the second one as a refusal.
    *(Pin("none", "failed-kv-" + name, "TestUnreliable", [
        ("return Reply{OK, applied.value}",
         f'if op.Kind == "Get" {{\n\t\t\treturn Reply{{Err: "{error}"}}\n\t\t}}\n'
         '\t\treturn Reply{OK, applied.value}')],
        package="kv", file="server.go", client=[("reply.Err == OK", f'(reply.Err == OK || reply.Err == "{error}")')])
      for name, error in (("unknown-error", "ErrOutOfDate"), ("refusal", "ErrRetry"))),

    # Correct styles
    *(Pin(codes, "probed-" + name, test, patches, probes=True) for codes, name, test, patches in STATE_BUGS),
    *(Pin("none", "probed-" + name, "TestTour", patches, probes=True, everywhere=tuple(everywhere))
      for name, (patches, everywhere) in STATE_STYLES.items()),
    # The field that has the usual name counts otherwise than the log, but only from the second snapshot on.
    Pin("none", "probed-misread-snapshot", "TestSnapshotRestart", [
        ("base                  int ", "skew, lastIncludedIndex int "),
        after("rf.snapshot = index, log, snapshot\n", "\trf.lastIncludedIndex = index - index/15\n"),
        after("= state.Base, state.Log\n", "\t\trf.lastIncludedIndex = state.Base - state.Base/15\n")],
        probes=True, everywhere=(("rf.base", "rf.skew"),)),
    Pin("none", "plain", "TestTour", []),
    *(Pin("none", name, "TestTour", patches) for name, patches in GO_STYLES.items()),
    *(maelstrom("none", name, patches, "--for", "4s", "--requests", "2", "--isolate", "leader@1500ms", "--heal-at",
                "3s")
      for name, patches in PYTHON_STYLES.items()),
]
# The probes add a place to these.
PINS += [replace(pin, codes=pin.codes.split("+")[-1], variant="probed-" + pin.variant, probes=True)
         for pin in PINS if pin.variant in ("failed-call-lowers", "role-not-checked", "current-term-sent",
                                            "leader-not-counted")]
