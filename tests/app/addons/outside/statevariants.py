# SPDX-License-Identifier: MIT
"""Planted bugs that the probes find, and correct styles whose state is hard to read, as in variants.py."""
from variants import GO_BUGS, GO_STYLES, ONE_ENTRY, after, before, patched

LEASE = [
    after("electionDeadline, nextHeartbeat time.Time\n", "\theardLeader time.Time\n"),
    before("rf.resetElectionTimer()\n\treturn true", "rf.heardLeader = time.Now()\n\t"),
    before("rf.observeTerm(args.Term)\n\treply.Term",
           "if rf.role == leader || time.Since(rf.heardLeader) < minTimeout {\n"
           "\t\treply.Term = rf.currentTerm\n\t\treturn\n\t}\n\t")]


def rivals(gap):
    """S0 and S1 time out first, this many milliseconds apart."""
    return before("go rf.ticker()", "if rf.electionDeadline = time.Now().Add(maxTimeout); me < 2 {\n"
                  f"\t\trf.electionDeadline = time.Now().Add(minTimeout + "
                  f"time.Duration(me*{gap}+5)*time.Millisecond)\n\t}}\n\t")


def bug(name):
    return GO_BUGS[name][1]


# The findings that each one must get, its name, a test that shows it with some seed, and its patches.
STATE_BUGS = [
    ("state-not-persisted", "entries", "TestRestart", bug("follower-log-not-persisted")),
    ("state-not-persisted", "vote", "TestVoterRestarts", bug("vote-not-persisted")),
    ("state-lost-in-restart", "term", "TestRestart", bug("term-not-restored")),
    ("state-lost-in-restart", "snapshot-index", "TestInstall", [(" Base: rf.base,", "")]),
    ("wrong-snapshot-saved", "old-bytes", "TestInstall", [
        ("args.LastIncludedTerm, args.Data)", "args.LastIncludedTerm, rf.snapshot)\n\t\trf.received = args.Data"),
        after("\tsnapshotPending                 bool\n", "\treceived []byte\n"),
        ("Snapshot: rf.snapshot,", "Snapshot: rf.received,")]),
    ("wrong-snapshot-sent", "raft-state", "TestInstall",
     [("rf.log[0].Term, rf.snapshot}", "rf.log[0].Term, rf.persister.ReadRaftState()}")]),
    ("wrong-snapshot-applied", "raft-state", "TestInstall",
     [("Snapshot: rf.snapshot,", "Snapshot: rf.persister.ReadRaftState(),")]),
    ("snapshot-moves-back", "late-copy", "TestSnapshotLag", bug("old-snapshot-installed") + [
        ("rf.commitIndex, rf.lastApplied = args.LastIncludedIndex, args.LastIncludedIndex",
         "rf.commitIndex = max(rf.commitIndex, args.LastIncludedIndex)\n"
         "\t\trf.lastApplied = max(rf.lastApplied, args.LastIncludedIndex)"),
        before("rf.acknowledge(peer, args.LastIncludedIndex)",
               "time.AfterFunc(7*heartbeatInterval, func() { rf.sendSnapshot(peer, args) })\n\t\t")]),
    ("snapshot-not-installed", "ignored", "TestInstall", [
        (" && args.LastIncludedIndex > rf.commitIndex", " && args.LastIncludedIndex < rf.commitIndex"),
        ("rf.acknowledge(peer, args.LastIncludedIndex)", "rf.nextIndex[peer] = args.LastIncludedIndex + 1")]),
    ("vote-not-cleared", "kept", "TestLeaderFails", bug("vote-not-cleared")),
    ("term-not-adopted", "denial-returns-early", "TestLongAway", [
        ("\trf.observeTerm(reply.Term)\n", ""),
        before("rf.observeTerm(args.Term)\n\treply.Term",
               "if !rf.isUpToDate(args.LastLogIndex, args.LastLogTerm) {\n\t\treturn\n\t}\n\t")]),
    ("leader-ignores-higher-term", "with-lease", "TestReElection", LEASE + bug("reply-term-ignored")),
    ("denies-up-to-date-log", "equal-log", "TestBasic", [("index >= rf.lastIndex())", "index > rf.lastIndex())")]),
    ("wrong-last-log", "one-short", "TestLeaderFails",
     [("rf.me, rf.lastIndex(), rf.entry", "rf.me, max(rf.lastIndex()-1, 0), rf.entry")]),
    ("candidate-ignores-leader", "stays", "TestBasic", [
        rivals(0), ("\trf.role = follower\n", ""),
        ("commit > rf.commitIndex {", "commit > rf.commitIndex && rf.role == follower {")]),
    ("vote-not-recorded", "missing", "TestBasic", [rivals(0), ("\t\trf.votedFor = args.CandidateId\n", "")]),
    ("vote-cleared-in-term", "by-ticker", "TestElection", [
        rivals(30), before("if rf.role == leader && time",
                           "if vote := &rf.votedFor; rf.role == follower {\n\t\t\t*vote = nobody\n\t\t}\n\t\t")]),
    ("votes-for-older-log", "by-length", "TestConflict", bug("log-compared-by-length")),
    ("prevlogterm-not-compared", "never", "TestConflict", bug("prev-term-not-compared")),
    ("conflict-not-deleted", "never", "TestLastConflict", bug("conflicts-not-deleted")),
    ("entries-misplaced", "appended-again", "TestInstall",
     [("append(rf.log[:index-rf.base], entries[k:]...)", "append(rf.log, entries...)")]),
    ("entries-misplaced", "only-first", "TestLag", [("entries[k:]...)", "entries[k])")]),
    ("truncates-without-conflict", "always", "TestSnapshotRestart", bug("follower-always-truncates")),
    ("matchindex-too-high", "own-log", "TestLag", ONE_ENTRY[:1] + bug("match-index-from-own-log")),
    ("matchindex-not-raised", "missing", "TestBasic",
     [("rf.matchIndex[peer], rf.nextIndex[peer] = index, index+1", "rf.nextIndex[peer] = index + 1")]),
    ("commits-beyond-match", "own-end", "TestRejoin", bug("commit-beyond-new-entries")),
    # These are found from messages, and the probes add the place.
    ("nextindex-not-lowered", "place", "TestLag", bug("next-index-never-lowered")),
    ("backtracking-too-slow", "place", "TestLongLag", bug("next-index-lowered-slowly")),
    ("committed-beyond-leadercommit", "place", "TestAgreement",
     [("min(args.LeaderCommit, prev+len(entries))", "prev + len(entries)")]),
    ("accepted-stale-term", "place", "TestConflict", bug("stale-leader-accepted")),
    ("committed-without-majority", "place", "TestAgreement", bug("commit-with-half")),
]

# Each style has its patches, and then texts that it replaces everywhere.
STATE_STYLES = {
    "plain": ([], []),
    "lease": (LEASE, []),
    "pre-vote-no-op": (GO_STYLES["pre-vote"] + GO_STYLES["no-op"], []),
    # The role is an object, and only the leader's has the progress of the followers.
    "role-objects": ([
        ("const (\n\tfollower = iota\n\tcandidate\n\tleader\n)", """type part interface{}
type followerPart struct{}
type candidatePart struct{}
type leaderPart struct{ nextIndex, matchIndex map[int]int }

var follower, candidate part = followerPart{}, candidatePart{}

func (rf *Raft) leads() bool {
\t_, leads := rf.role.(*leaderPart)
\treturn leads
}"""),
        ("role, votes                     int", "role part\n\tvotes int"),
        ("\tnextIndex, matchIndex           []int\n", ""),
        ("votedFor: nobody,", "votedFor: nobody, role: follower,"),
        ("rf.role = leader\n\trf.nextIndex, rf.matchIndex = make([]int, len(rf.peers)), make([]int, len(rf.peers))",
         "rf.role = &leaderPart{map[int]int{}, map[int]int{}}")],
        [("rf.role == leader", "rf.leads()"), ("rf.role != leader", "!rf.leads()"),
         ("rf.nextIndex", "rf.role.(*leaderPart).nextIndex"), ("rf.matchIndex", "rf.role.(*leaderPart).matchIndex")]),
    # The role is an atomic number without names, and a second lock lets others run between the term and the vote.
    "atomics-two-locks": ([
        ("const (\n\tfollower = iota\n\tcandidate\n\tleader\n)", "var follower, candidate, leader int32 = 7, 3, 5"),
        ("role, votes                     int", "role int32\n\tvotes int\n\tvoteMu sync.Mutex"),
        ("votedFor: nobody,", "votedFor: nobody, role: follower,"),
        ("rf.role, rf.currentTerm = follower, term\n\trf.votedFor = nobody",
         "atomic.StoreInt32(&rf.role, follower)\n\trf.currentTerm = term\n\trf.voteMu.Lock()\n"
         "\trf.votedFor = nobody\n\trf.voteMu.Unlock()"),
        ("rf.role, rf.votedFor = candidate, rf.me",
         "rf.voteMu.Lock()\n\tatomic.StoreInt32(&rf.role, candidate)\n\trf.votedFor = rf.me\n\trf.voteMu.Unlock()"),
        ("rf.role = leader", "atomic.StoreInt32(&rf.role, leader)")], []),
    # The log is an object of its own, and the role is a text.
    "nested-log": ([
        ("const (\n\tfollower = iota\n\tcandidate\n\tleader\n)",
         'const follower, candidate, leader = "Follower", "Candidate", "Leader"\n\ntype Log struct {\n'
         '\tentries []LogEntry\n\toffset int\n}'),
        ("role, votes                     int", "role string\n\tvotes int"),
        ("[]LogEntry // log[0] has", "*Log // log[0] has"),
        ("\tbase                  int        // the index of log[0]\n", ""),
        ("log: []LogEntry{{}}}", "role: follower, log: &Log{entries: []LogEntry{{}}}}")],
        [("rf.log", "rf.log.entries"), ("rf.base", "rf.log.offset")]),
    # Only --field finds these.
    "unusual-names": ([], [("currentTerm", "epoch"), ("commitIndex", "agreed")]),
}


def styled(source, style):
    changes, everywhere = STATE_STYLES[style]
    source = patched(source, changes)
    for old, new in everywhere:
        assert old in source, old
        source = source.replace(old, new)
    return source
