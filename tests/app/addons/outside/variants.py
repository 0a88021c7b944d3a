# SPDX-License-Identifier: MIT
"""Planted bugs and correct styles, as (old, new) patches to golab/lab/src/timed/raft.go and to maelstrom_node.py."""


def patched(source, changes):
    for old, new in changes:
        assert source.count(old) == 1, f"{old!r} occurs {source.count(old)} times"
        source = source.replace(old, new)
    return source


def after(old, more):
    return old, old + more


def before(old, more):
    return old, more + old


CALL_VOTE = 'if !rf.peers[peer].Call("Raft.RequestVote", args, &reply) {'
CALL_APPEND = 'ok := rf.peers[peer].Call("Raft.AppendEntries", args, &reply)\n'
BACK_UP = "max(reply.ConflictIndex, rf.matchIndex[peer]+1)"
STEP_BACK = "max(args.PrevLogIndex, rf.matchIndex[peer]+1)"
ANNOUNCE = "rf.broadcast() // announces the new leader"
UP_TO_DATE = "term > ownTerm || (term == ownTerm && index >= rf.lastIndex())"
MISMATCH = "prev > rf.base && rf.entry(prev).Term != args.PrevLogTerm"
COMPACT = "rf.compact(index, rf.entry(index).Term, snapshot)"
DENIAL_RESETS_TIMER = before("isFree := ", "rf.resetElectionTimer()\n\t")
ONE_ENTRY = [
    ("rf.log[prev+1-rf.base:]...", "rf.log[prev+1-rf.base:min(prev+2-rf.base, len(rf.log))]..."),
    after("\t\trf.advanceCommit()\n", "\t\tif index < rf.lastIndex() {\n\t\t\trf.replicate(peer)\n\t\t}\n")]
# Entries travel in requests of their own, beside the heartbeats.
EMPTY_HEARTBEATS = [("\tgo rf.sendEntries(", "\tif len(entries) > 0 {\n\t\tgo rf.sendEntries(peer, &AppendEntriesArgs{"
                     "rf.currentTerm, rf.me, prev, rf.entry(prev).Term, rf.commitIndex, nil})\n\t}\n"
                     "\tgo rf.sendEntries(")]

# Each bug has the test that it fails in at least 4 of 5 runs, or None if the tests seldom or never notice it.
GO_BUGS = {
    # Elections
    "vote-not-cleared": ("TestReElection", [("\trf.votedFor = nobody\n", "")]),
    "timeout-not-random": ("TestElection", [
        ('\t"math/rand"\n', ""), (" + time.Duration(rand.Int63n(int64(maxTimeout-minTimeout)))", "")]),
    "timer-never-fires": ("TestElection", [before("if rf.role == leader && time", "rf.resetElectionTimer()\n\t\t")]),
    "denial-resets-timer": (None, [DENIAL_RESETS_TIMER]),
    # Candidates that retry sooner than followers time out turn the delay of the previous bug into starvation.
    "denial-resets-timer-eager-candidates": ("TestBackup", [
        DENIAL_RESETS_TIMER,
        before("args := RequestVoteArgs{", "rf.electionDeadline = time.Now().Add(time.Until(rf.electionDeadline) / 3)"
               "\n\t")]),
    "needs-all-votes": ("TestReElection", [("rf.votes > len(rf.peers)/2", "rf.votes == len(rf.peers)")]),
    "waits-for-all-vote-replies": ("TestReElection", [
        before("args := RequestVoteArgs{", "var replies sync.WaitGroup\n\treplies.Add(len(rf.peers) - 1)\n\t"),
        ("(peer, &args)", "(peer, &args, &replies)"),
        after("peer int, args *RequestVoteArgs", ", replies *sync.WaitGroup"),
        (CALL_VOTE, 'ok := rf.peers[peer].Call("Raft.RequestVote", args, &reply)\n\treplies.Done()\n'
                    "\tif replies.Wait(); !ok {")]),
    "log-compared-by-length": ("TestRejoin", [
        ("\townTerm := rf.entry(rf.lastIndex()).Term\n", ""), (UP_TO_DATE, "index >= rf.lastIndex()")]),
    "log-not-compared": ("TestBackup", [(" && rf.isUpToDate(args.LastLogIndex, args.LastLogTerm)", "")]),
    "votes-counted-across-terms": ("TestReElection", [("rf.votes = 1", "rf.votes++")]),
    "duplicate-vote-counted": ("TestReElection", [after(
        "rf.becomeLeader()\n\t\t}",
        " else {\n\t\t\ttime.AfterFunc(heartbeatInterval, func() { rf.sendRequestVote(peer, args) })\n\t\t}")]),
    "stale-vote-reply-used": (None, [(" && rf.role == candidate && rf.currentTerm == args.Term", "")]),
    "last-log-term-is-current": ("TestRejoin", [
        ("rf.me, rf.lastIndex(), rf.entry(rf.lastIndex()).Term}", "rf.me, rf.lastIndex(), rf.currentTerm}")]),
    "heartbeat-clears-vote": (None, [("rf.role = follower\n", "rf.role, rf.votedFor = follower, nobody\n")]),
    # Heartbeats and terms
    "heartbeats-slow": ("TestElection", [("= 100 * time.Millisecond", "= time.Second")]),
    "heartbeats-start-late": ("TestElection", [(ANNOUNCE, "rf.nextHeartbeat = time.Now().Add(maxTimeout)")]),
    "heartbeats-never-sent": ("TestElection", [
        (ANNOUNCE, ""), ("if rf.role == leader && time.Now().After(rf.nextHeartbeat) {\n\t\t\trf.broadcast()\n"
                         "\t\t} else ", "")]),
    "heartbeats-too-frequent": ("TestIdle", [
        ("= 100 * time.Millisecond", "= 5 * time.Millisecond"), ("Sleep(10 * ", "Sleep(")]),
    "heartbeat-does-not-reset-timer": ("TestElection", [("rf.resetElectionTimer()\n\treturn true", "return true")]),
    "stale-leader-accepted": ("TestRejoin", [("if term < rf.currentTerm {\n\t\treturn false\n\t}\n\t", "")]),
    "reply-term-ignored": (None, [("\trf.observeTerm(reply.Term)\n", ""), ("\trf.observeTerm(replyTerm)\n", "")]),
    # Replication
    "next-index-never-lowered": ("TestBackup", [(BACK_UP, "args.PrevLogIndex + 1")]),
    "next-index-lowered-slowly": ("TestBackup", [(BACK_UP, STEP_BACK)]),
    "entry-without-term": ("TestAgreement", [("LogEntry{rf.currentTerm, ", "LogEntry{0, ")]),
    "prev-term-not-compared": ("TestRejoin", [(MISMATCH, "false")]),
    "heartbeat-skips-check": ("TestRejoin", [before(MISMATCH, "len(entries) > 0 && ")]),
    "conflicts-not-deleted": ("TestRejoin", [(" || (index > rf.base && rf.entry(index).Term != entry.Term)", ""),
                                             ("for k, entry := range", "for k := range")]),
    "follower-always-truncates": ("TestSnapshotRestart", [before(
        "for k, entry := range", "if prev >= rf.base {\n\t\trf.log = rf.log[:prev+1-rf.base]\n\t}\n\t")]),
    "match-index-from-own-log": (None, [("args.PrevLogIndex+len(args.Entries)", "rf.lastIndex()")]),
    "stale-append-reply-used": (None, [
        ("return rf.role == leader && rf.currentTerm == requestTerm", "return true")]),
    # Committing and applying
    "leader-never-commits": ("TestAgreement", [("\t\trf.advanceCommit()\n", "")]),
    "commit-with-half": ("TestAgreement", [("replicas > len", "replicas >= len")]),
    "old-term-committed": (None, [(" && rf.entry(index).Term == rf.currentTerm", "")]),
    "leader-commit-ignored": ("TestAgreement", [("min(args.LeaderCommit, ", "min(rf.commitIndex, ")]),
    # This does no harm as long as each request reaches to the end of the leader's log.
    "commit-beyond-new-entries": ("TestRejoin", ONE_ENTRY + [("prev+len(entries))", "rf.lastIndex())")]),
    "commit-beyond-heartbeat": (None, EMPTY_HEARTBEATS + [("prev+len(entries))", "rf.lastIndex())")]),
    "commit-to-end-of-log": (None, [("commit := min(args.LeaderCommit, prev+len(entries)); commit >",
                                     "commit := rf.lastIndex(); args.LeaderCommit >")]),
    "applier-stuck": ("TestAgreement", [("= commit\n\t\trf.applyCond.Signal()", "= commit")]),
    "leader-does-not-apply": ("TestAgreement", [("= index\n\t\t\trf.applyCond.Signal()", "= index")]),
    "several-appliers": ("TestSnapshotLag", [after("\tgo rf.applier()\n", "\tgo rf.applier()\n")]),
    "start-returns-wrong-index": ("TestAgreement", [("return rf.lastIndex(), ", "return rf.lastIndex() + 1, ")]),
    # Locks and panics
    "lock-held-during-rpc": ("TestRejoin", [
        (CALL_APPEND + "\trf.mu.Lock()\n", "rf.mu.Lock()\n\t" + CALL_APPEND)]),
    "lock-held-while-applying": ("TestSnapshotLag", [
        ("\t\trf.mu.Unlock() // the service may call Snapshot before it takes the next message\n", ""),
        ("<- message\n\t\t}\n\t\trf.mu.Lock()", "<- message\n\t\t}")]),
    "lock-taken-twice": ("TestAgreement", [
        ("if rf.role != leader {", "if _, isLeader := rf.GetState(); !isLeader {")]),
    "return-without-unlock": ("TestAgreement", [("rf.mu.Unlock()\n\t\treturn -1", "return -1")]),
    "index-out-of-range": ("TestBackup", [
        ("if prev > rf.lastIndex() {\n\t\treply.ConflictIndex = rf.lastIndex() + 1\n\t\treturn\n\t}\n\t", "")]),
    # Persistence
    "term-not-persisted": ("TestRestart", [("{Term: rf.currentTerm, ", "{")]),
    "term-not-restored": ("TestRestart", [("\t\trf.currentTerm = state.Term\n", "")]),
    "vote-not-persisted": (None, [("= args.CandidateId\n\t\trf.persist()", "= args.CandidateId")]),
    "vote-not-restored": (None, [("\t\trf.votedFor = state.VotedFor\n", "")]),
    "log-not-persisted": ("TestRestart", [("Log: rf.log}", "Log: rf.log[:1]}")]),
    "log-not-restored": ("TestRestart", [("\t\trf.base, rf.log = state.Base, state.Log\n", "")]),
    "follower-log-not-persisted": ("TestRestart", [("rf.persist()\n\t\t\tbreak", "break")]),
    # Snapshots
    "snapshot-overtakes-entries": ("TestSnapshotLag", [
        ("rf.snapshotPending = true", "go func(message ApplyMsg) { rf.applyCh <- message }(rf.snapshotMsg())")]),
    # The second patch is how a student silences the panic that the first one causes.
    "last-applied-not-restored": ("TestSnapshotRestart", [
        ("rf.commitIndex, rf.lastApplied = rf.base, rf.base", "rf.commitIndex = rf.base"),
        ("return rf.log[index-rf.base]", "return rf.log[max(index-rf.base, 0)]")]),
    "snapshot-does-not-trim": ("TestSnapshotLag", [(COMPACT, "rf.snapshot = snapshot\n\t\trf.persist()")]),
    "snapshot-off-by-one": ("TestSnapshotRestart", [
        (COMPACT, "rf.compact(index-1, rf.entry(index-1).Term, snapshot)")]),
    "snapshot-never-sent": ("TestSnapshotLag", [(
        "go rf.sendSnapshot(peer, &InstallSnapshotArgs{rf.currentTerm, rf.me, rf.base, rf.log[0].Term, rf.snapshot})"
        "\n\t\treturn", "prev = rf.base")]),
    "persist-drops-snapshot": ("TestSnapshotRestart", [("Bytes(), rf.snapshot)", "Bytes(), nil)")]),
    "installed-snapshot-not-kept": (None, [
        before("rf.compact(args.", "kept := rf.snapshot\n\t\t"),
        ("LastIncludedTerm, args.Data)", "LastIncludedTerm, kept)"),
        ("\tsnapshot              []byte\n", "\tsnapshot, installed []byte\n"),
        before("rf.snapshotPending = true", "rf.installed = args.Data\n\t\t"),
        ("Snapshot: rf.snapshot,", "Snapshot: rf.installed,")]),
    "installed-snapshot-not-persisted": (None, [
        ("index, log, snapshot\n\trf.persist()", "index, log, snapshot"), after(COMPACT, "\n\t\trf.persist()")]),
    "old-snapshot-installed": (None, [(" && args.LastIncludedIndex > rf.commitIndex", "")]),
    "snapshot-drops-later-entries": (None, [before("rf.compact(args.", "rf.log = rf.log[:1]\n\t\t")]),
}

GO_STYLES = {
    "no-op": [before(ANNOUNCE, "rf.log = append(rf.log, LogEntry{Term: rf.currentTerm})\n\trf.persist()\n\t")],
    "pre-vote": [("\t\t\trf.startElection()", "\t\t\trf.startPreVote()"), after("// Elections\n", """
func (rf *Raft) startPreVote() {
    rf.resetElectionTimer()
    args := RequestVoteArgs{rf.currentTerm + 1, rf.me, rf.lastIndex(), rf.entry(rf.lastIndex()).Term}
    votes, deadline := 1, rf.electionDeadline
    ask := func(peer int) {
        var reply RequestVoteReply
        rf.peers[peer].Call("Raft.PreVote", &args, &reply)
        rf.mu.Lock()
        defer rf.mu.Unlock()
        rf.observeTerm(reply.Term)
        if reply.VoteGranted && rf.role != leader && rf.currentTerm+1 == args.Term && rf.electionDeadline == deadline {
            if votes++; votes > len(rf.peers)/2 {
                rf.startElection()
            }
        }
    }
    for peer := range rf.peers {
        if peer != rf.me {
            go ask(peer)
        }
    }
}

func (rf *Raft) PreVote(args *RequestVoteArgs, reply *RequestVoteReply) {
    rf.mu.Lock()
    defer rf.mu.Unlock()
    reply.Term = rf.currentTerm
    reply.VoteGranted = args.Term > rf.currentTerm && rf.isUpToDate(args.LastLogIndex, args.LastLogTerm)
}
""")],
    "one-entry": ONE_ENTRY,
    "repeats-requests": [
        (CALL_VOTE, 'if !rf.call(peer, "Raft.RequestVote", args, &reply) {'),
        (CALL_APPEND, 'ok := rf.call(peer, "Raft.AppendEntries", args, &reply)\n'), before("// Elections\n", """\
func (rf *Raft) call(peer int, method string, args, reply interface{}) (ok bool) {
    for try := 0; try < 3 && !ok && !rf.killed(); try++ {
        ok = rf.peers[peer].Call(method, args, reply)
    }
    return ok
}

""")],
    "reply-term-unset": [
        ("\treply.Term = rf.currentTerm\n",
         "\tif args.Term < rf.currentTerm {\n\t\treply.Term = rf.currentTerm\n\t}\n"),
        ("*replyTerm = rf.currentTerm\n\tif term < rf.currentTerm {",
         "if term < rf.currentTerm {\n\t\t*replyTerm = rf.currentTerm")],
    "slow-timers": [("= 100 * time", "= 150 * time"), ("= 300 * time", "= 800 * time"),
                    ("= 600 * time", "= 1500 * time")],
    "odd-names": [
        ("CandidateId, LastLogIndex, LastLogTerm int", "CandidateId, TailPos, TailTerm int"),
        ("args.LastLogIndex, args.LastLogTerm", "args.TailPos, args.TailTerm"),
        ("VoteGranted bool", "Agreed bool"), ("if reply.VoteGranted", "if reply.Agreed"),
        ("reply.VoteGranted =", "reply.Agreed ="),
        ("PrevLogIndex, PrevLogTerm, LeaderCommit int", "PreIdx, PreTerm, LeaderCommitId int"),
        ("args.PrevLogIndex+len(args.Entries)", "args.PreIdx+len(args.Batch)"),
        ("args.PrevLogIndex+1", "args.PreIdx+1"), ("args.PrevLogIndex, args.Entries", "args.PreIdx, args.Batch"),
        ("Entries []LogEntry", "Batch []LogEntry"), ("args.PrevLogTerm", "args.PreTerm"),
        ("args.LeaderCommit", "args.LeaderCommitId")],
    "second-boolean": [
        before("Success       bool", "Conflict      bool\n\t"),
        ("} else if rf.nextIndex", "} else if reply.Conflict && rf.nextIndex"),
        before("reply.ConflictIndex = rf.", "reply.Conflict = true\n\t\t"),
        before("reply.ConflictIndex = first", "reply.Conflict = true\n\t\t")],
    "entry-with-flag": ONE_ENTRY + [
        ("Entries []LogEntry", "HasEntry bool\n\tEntry    LogEntry"),
        ("rf.commitIndex, entries}", "rf.commitIndex,\n\t\tlen(entries) > 0, append(entries, LogEntry{})[0]}"),
        ("len(args.Entries)", "len(args.entries())"), (", args.Entries", ", args.entries()"),
        after("// Replication\n", """
func (args *AppendEntriesArgs) entries() []LogEntry {
    if args.HasEntry {
        return []LogEntry{args.Entry}
    }
    return nil
}
""")],
    "no-fast-backtracking": [
        (BACK_UP, STEP_BACK + "\n\t\trf.replicate(peer)"), ("\tConflictIndex int\n", ""),
        ("\t\treply.ConflictIndex = rf.lastIndex() + 1\n", ""),
        ("\t\tfirst := prev\n\t\tfor first > rf.base+1 && rf.entry(first-1).Term == rf.entry(prev).Term {\n"
         "\t\t\tfirst--\n\t\t}\n\t\treply.ConflictIndex = first\n", "")],
    "no-snapshots": [(COMPACT, "return")],
}
GO_STYLES_WITHOUT_SNAPSHOTS = {"no-snapshots"}  # these skip the tests whose names begin with TestSnapshot

PYTHON_STYLES = {
    "no-op": [
        after("dict.fromkeys(self.peers, 0)\n", '            self.log.append({"term": self.term, "command": None})\n'
                                                "            self.persist()\n"),
        before("result = self.apply(", "if request is None:\n                continue\n            ")],
    "one-entry": [
        ("first + 50", "first + 1"),
        before("self.match_index[peer] = max(", 'is_news = body["match_index"] > self.match_index[peer]\n            '),
        ("self.count_replicas()\n        else:", "self.count_replicas()\n"
         "            if is_news and self.next_index[peer] < len(self.log):\n"
         "                self.replicate()\n        else:")],
    "fast-timers": [("HEARTBEAT = 0.1", "HEARTBEAT = 0.03"), ("(0.5, 1.0)", "(0.15, 0.3)")],
    "no-forwarding": [('elif self.leader:\n            print(json.dumps({**request, "dest": self.leader}), flush=True)'
                       "\n        ", "")],
}

PY_LOAD = "self.term, self.voted_for, self.log = json"
PY_STALE_REPLY = 'elif body["term"] < self.term'
PY_BACK_UP = 'min(self.next_index[peer], body["retry_from"])'
PY_MISMATCH = 'self.log[index]["term"] != body["prev_log_term"]'

# A bug has the same name as in Go. These have no tests, so each value is only the patches.
PYTHON_BUGS = {
    "vote-not-cleared": [('body["term"], None, None', 'body["term"], self.voted_for, None')],
    "timeout-not-random": [("random.uniform(*ELECTION_TIMEOUT)", "ELECTION_TIMEOUT[0]")],
    "timer-never-fires": [("(0.5, 1.0)", "(500, 1000)")],
    "denial-resets-timer": [before("up_to_date = (", "self.reset_timer()\n        ")],
    "needs-all-votes": [("len(self.votes) >= self.majority", "len(self.votes) > len(self.peers)")],
    "log-compared-by-length": [('(body["last_log_term"], body["last_log_index"]) >= (self.log[-1]["term"], ',
                                'body["last_log_index"] >= (')],
    "log-not-compared": [(" or not up_to_date", "")],
    "votes-counted-across-terms": [("self.name, None, set()", "self.name, None, self.votes")],
    "duplicate-vote-counted": [
        ("set[str] = set()", "list[str] = []"), ("None, set()", "None, []"), ("votes.add(", "votes.append(")],
    "stale-vote-reply-used": [after(PY_STALE_REPLY, ' and body["type"] != "request_vote_res"')],
    "heartbeat-clears-vote": [("self.leader = leader", "self.leader, self.voted_for = leader, None")],
    "heartbeats-slow": [("HEARTBEAT = 0.1", "HEARTBEAT = 1.5")],
    "heartbeats-start-late": [("self.peers, 0)\n            self.replicate()", "self.peers, 0)")],
    "heartbeat-does-not-reset-timer": [("= leader\n        self.reset_timer()", "= leader")],
    "stale-leader-accepted": [('if body["term"] < self.term:\n            return rejection\n        ', "")],
    "reply-term-ignored": [after('body.get("term", 0) > self.term', ' and "in_reply_to" not in body')],
    "next-index-never-lowered": [(PY_BACK_UP, "self.next_index[peer]")],
    "prev-term-not-compared": [(" or " + PY_MISMATCH, "")],
    "heartbeat-skips-check": [(PY_MISMATCH, f'(body["entries"] and {PY_MISMATCH})')],
    "conflicts-not-deleted": [(' or self.log[index]["term"] != entry["term"]', "")],
    "follower-always-truncates": [before('for entry in body["entries"]', "del self.log[index + 1:]\n        ")],
    "match-index-from-own-log": [('max(self.match_index[peer], body["match_index"])', "len(self.log) - 1")],
    "stale-append-reply-used": [after(PY_STALE_REPLY, ' and body["type"] != "append_entries_res"')],
    "leader-never-commits": [("self.commit(index)", "pass")],
    "commit-with-half": [("[-self.majority]", "[1 - self.majority]")],
    "old-term-committed": [('if self.log[index]["term"] == self.term:\n            ', "")],
    "leader-commit-ignored": [('self.commit(min(body["leader_commit"], index))\n        ', "")],
    "commit-beyond-new-entries": PYTHON_STYLES["one-entry"] + [
        ('body["leader_commit"], index)', 'body["leader_commit"], len(self.log) - 1)')],
    "commit-beyond-long-request": [('body["leader_commit"], index)', 'body["leader_commit"], len(self.log) - 1)')],
    "commit-to-end-of-log": [('self.commit(min(body["leader_commit"], index))',
                              'self.commit(len(self.log) - 1 if body["leader_commit"] > self.commit_index else 0)')],
    "term-not-restored": [(PY_LOAD, "_, self.voted_for, self.log = json")],
    "vote-not-persisted": [("= candidate\n        self.persist()", "= candidate")],
    "vote-not-restored": [(PY_LOAD, "self.term, _, self.log = json")],
    "log-not-restored": [(PY_LOAD, "self.term, self.voted_for, _ = json")],
    "follower-log-not-persisted": [('if body["entries"]:\n            self.persist()\n        ', "")],
}
