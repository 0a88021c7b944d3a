// SPDX-License-Identifier: MIT

// Package raft is a correct Raft in the form of a student's solution. variants.py patches this file by its text.
package raft

import (
	"bytes"
	"encoding/gob"
	"math/rand"
	"sync"
	"sync/atomic"
	"time"

	"lab/labrpc"
)

const (
	heartbeatInterval = 100 * time.Millisecond
	minTimeout        = 300 * time.Millisecond
	maxTimeout        = 600 * time.Millisecond
	nobody            = -1
)

const (
	follower = iota
	candidate
	leader
)

type ApplyMsg struct {
	CommandValid  bool
	Command       interface{}
	CommandIndex  int
	SnapshotValid bool
	Snapshot      []byte
	SnapshotTerm  int
	SnapshotIndex int
}

type LogEntry struct {
	Term    int
	Command interface{}
}

type RequestVoteArgs struct{ Term, CandidateId, LastLogIndex, LastLogTerm int }

type RequestVoteReply struct {
	Term        int
	VoteGranted bool
}

type AppendEntriesArgs struct {
	Term, LeaderId, PrevLogIndex, PrevLogTerm, LeaderCommit int

	Entries []LogEntry
}

type AppendEntriesReply struct {
	Term          int
	Success       bool
	ConflictIndex int
}

type InstallSnapshotArgs struct {
	Term, LeaderId, LastIncludedIndex, LastIncludedTerm int

	Data []byte
}

type InstallSnapshotReply struct{ Term int }

type Raft struct {
	mu        sync.Mutex
	peers     []*labrpc.ClientEnd
	persister *Persister
	me        int
	dead      int32
	applyCh   chan ApplyMsg
	applyCond *sync.Cond

	currentTerm, votedFor int
	log                   []LogEntry // log[0] has only the term of the snapshot's last entry
	base                  int        // the index of log[0]
	snapshot              []byte

	role, votes                     int
	commitIndex, lastApplied        int
	snapshotPending                 bool
	nextIndex, matchIndex           []int
	electionDeadline, nextHeartbeat time.Time
}

func Make(peers []*labrpc.ClientEnd, me int, persister *Persister, applyCh chan ApplyMsg) *Raft {
	rf := &Raft{peers: peers, me: me, persister: persister, applyCh: applyCh, votedFor: nobody, log: []LogEntry{{}}}
	rf.applyCond = sync.NewCond(&rf.mu)
	rf.readPersist(persister.ReadRaftState())
	rf.snapshot = persister.ReadSnapshot()
	rf.commitIndex, rf.lastApplied = rf.base, rf.base // the service reads the snapshot itself
	rf.resetElectionTimer()
	go rf.ticker()
	go rf.applier()
	return rf
}

func (rf *Raft) GetState() (int, bool) {
	rf.mu.Lock()
	defer rf.mu.Unlock()
	return rf.currentTerm, rf.role == leader
}

func (rf *Raft) Start(command interface{}) (int, int, bool) {
	rf.mu.Lock()
	if rf.role != leader {
		rf.mu.Unlock()
		return -1, -1, false
	}
	defer rf.mu.Unlock()
	rf.log = append(rf.log, LogEntry{rf.currentTerm, command})
	rf.persist()
	rf.broadcast()
	return rf.lastIndex(), rf.currentTerm, true
}

func (rf *Raft) Kill() {
	atomic.StoreInt32(&rf.dead, 1)
	rf.applyCond.Signal()
}

func (rf *Raft) killed() bool { return atomic.LoadInt32(&rf.dead) == 1 }

func (rf *Raft) lastIndex() int { return rf.base + len(rf.log) - 1 }

func (rf *Raft) entry(index int) LogEntry {
	return rf.log[index-rf.base]
}

func min(a, b int) int {
	if a < b {
		return a
	}
	return b
}

func max(a, b int) int { return -min(-a, -b) }

type savedState struct {
	Term, VotedFor, Base int
	Log                  []LogEntry
}

func (rf *Raft) persist() {
	var buffer bytes.Buffer
	state := savedState{Term: rf.currentTerm, VotedFor: rf.votedFor, Base: rf.base, Log: rf.log}
	if err := gob.NewEncoder(&buffer).Encode(state); err != nil {
		panic(err)
	}
	rf.persister.Save(buffer.Bytes(), rf.snapshot)
}

func (rf *Raft) readPersist(data []byte) {
	var state savedState
	if gob.NewDecoder(bytes.NewReader(data)).Decode(&state) == nil {
		rf.currentTerm = state.Term
		rf.votedFor = state.VotedFor
		rf.base, rf.log = state.Base, state.Log
	}
}

func (rf *Raft) ticker() {
	for !rf.killed() {
		rf.mu.Lock()
		if rf.role == leader && time.Now().After(rf.nextHeartbeat) {
			rf.broadcast()
		} else if rf.role != leader && time.Now().After(rf.electionDeadline) {
			rf.startElection()
		}
		rf.mu.Unlock()
		time.Sleep(10 * time.Millisecond)
	}
}

func (rf *Raft) resetElectionTimer() {
	timeout := minTimeout + time.Duration(rand.Int63n(int64(maxTimeout-minTimeout)))
	rf.electionDeadline = time.Now().Add(timeout)
}

func (rf *Raft) observeTerm(term int) {
	if term <= rf.currentTerm {
		return
	}
	if rf.role == leader {
		rf.resetElectionTimer()
	}
	rf.role, rf.currentTerm = follower, term
	rf.votedFor = nobody
	rf.persist()
}

// Elections

func (rf *Raft) startElection() {
	rf.currentTerm++
	rf.role, rf.votedFor = candidate, rf.me
	rf.votes = 1
	rf.persist()
	rf.resetElectionTimer()
	args := RequestVoteArgs{rf.currentTerm, rf.me, rf.lastIndex(), rf.entry(rf.lastIndex()).Term}
	for peer := range rf.peers {
		if peer != rf.me {
			go rf.sendRequestVote(peer, &args)
		}
	}
}

func (rf *Raft) sendRequestVote(peer int, args *RequestVoteArgs) {
	var reply RequestVoteReply
	if !rf.peers[peer].Call("Raft.RequestVote", args, &reply) {
		return
	}
	rf.mu.Lock()
	defer rf.mu.Unlock()
	rf.observeTerm(reply.Term)
	if reply.VoteGranted && rf.role == candidate && rf.currentTerm == args.Term {
		if rf.votes++; rf.votes > len(rf.peers)/2 {
			rf.becomeLeader()
		}
	}
}

func (rf *Raft) isUpToDate(index, term int) bool {
	ownTerm := rf.entry(rf.lastIndex()).Term
	return term > ownTerm || (term == ownTerm && index >= rf.lastIndex())
}

func (rf *Raft) RequestVote(args *RequestVoteArgs, reply *RequestVoteReply) {
	rf.mu.Lock()
	defer rf.mu.Unlock()
	rf.observeTerm(args.Term)
	reply.Term = rf.currentTerm
	isFree := rf.votedFor == nobody || rf.votedFor == args.CandidateId
	if args.Term == rf.currentTerm && isFree && rf.isUpToDate(args.LastLogIndex, args.LastLogTerm) {
		rf.votedFor = args.CandidateId
		rf.persist()
		rf.resetElectionTimer()
		reply.VoteGranted = true
	}
}

func (rf *Raft) becomeLeader() {
	rf.role = leader
	rf.nextIndex, rf.matchIndex = make([]int, len(rf.peers)), make([]int, len(rf.peers))
	for peer := range rf.peers {
		rf.nextIndex[peer] = rf.lastIndex() + 1
	}
	rf.broadcast() // announces the new leader
}

// Replication

func (rf *Raft) broadcast() {
	rf.nextHeartbeat = time.Now().Add(heartbeatInterval)
	for peer := range rf.peers {
		if peer != rf.me {
			rf.replicate(peer)
		}
	}
}

func (rf *Raft) replicate(peer int) {
	prev := rf.nextIndex[peer] - 1
	if prev < rf.base {
		go rf.sendSnapshot(peer, &InstallSnapshotArgs{rf.currentTerm, rf.me, rf.base, rf.log[0].Term, rf.snapshot})
		return
	}
	entries := append([]LogEntry{}, rf.log[prev+1-rf.base:]...)
	go rf.sendEntries(peer, &AppendEntriesArgs{rf.currentTerm, rf.me, prev, rf.entry(prev).Term, rf.commitIndex, entries})
}

func (rf *Raft) sendEntries(peer int, args *AppendEntriesArgs) {
	var reply AppendEntriesReply
	ok := rf.peers[peer].Call("Raft.AppendEntries", args, &reply)
	rf.mu.Lock()
	defer rf.mu.Unlock()
	if !ok || !rf.stillLeads(args.Term, reply.Term) {
		return
	}
	if reply.Success {
		rf.acknowledge(peer, args.PrevLogIndex+len(args.Entries))
	} else if rf.nextIndex[peer] == args.PrevLogIndex+1 {
		rf.nextIndex[peer] = max(reply.ConflictIndex, rf.matchIndex[peer]+1)
	}
}

func (rf *Raft) stillLeads(requestTerm, replyTerm int) bool {
	rf.observeTerm(replyTerm)
	return rf.role == leader && rf.currentTerm == requestTerm
}

func (rf *Raft) acknowledge(peer, index int) {
	if index > rf.matchIndex[peer] {
		rf.matchIndex[peer], rf.nextIndex[peer] = index, index+1
		rf.advanceCommit()
	}
}

func (rf *Raft) advanceCommit() {
	for index := rf.lastIndex(); index > rf.commitIndex; index-- {
		replicas := 1
		for _, match := range rf.matchIndex {
			if match >= index {
				replicas++
			}
		}
		if replicas > len(rf.peers)/2 && rf.entry(index).Term == rf.currentTerm {
			rf.commitIndex = index
			rf.applyCond.Signal()
		}
	}
}

// acceptLeader handles the term of a leader's request, and returns false if the request is stale.
func (rf *Raft) acceptLeader(term int, replyTerm *int) bool {
	rf.observeTerm(term)
	*replyTerm = rf.currentTerm
	if term < rf.currentTerm {
		return false
	}
	rf.role = follower
	rf.resetElectionTimer()
	return true
}

func (rf *Raft) AppendEntries(args *AppendEntriesArgs, reply *AppendEntriesReply) {
	rf.mu.Lock()
	defer rf.mu.Unlock()
	if !rf.acceptLeader(args.Term, &reply.Term) {
		return
	}
	prev, entries := args.PrevLogIndex, args.Entries
	if prev > rf.lastIndex() {
		reply.ConflictIndex = rf.lastIndex() + 1
		return
	}
	// Entries in the snapshot are committed, so they match.
	if prev > rf.base && rf.entry(prev).Term != args.PrevLogTerm {
		first := prev
		for first > rf.base+1 && rf.entry(first-1).Term == rf.entry(prev).Term {
			first--
		}
		reply.ConflictIndex = first
		return
	}
	for k, entry := range entries {
		index := prev + 1 + k
		if index > rf.lastIndex() || (index > rf.base && rf.entry(index).Term != entry.Term) {
			rf.log = append(rf.log[:index-rf.base], entries[k:]...)
			rf.persist()
			break
		}
	}
	if commit := min(args.LeaderCommit, prev+len(entries)); commit > rf.commitIndex {
		rf.commitIndex = commit
		rf.applyCond.Signal()
	}
	reply.Success = true
}

func (rf *Raft) applier() {
	rf.mu.Lock()
	defer rf.mu.Unlock()
	for !rf.killed() {
		var batch []ApplyMsg
		if rf.snapshotPending {
			rf.snapshotPending = false
			batch = append(batch, rf.snapshotMsg())
		}
		for rf.lastApplied < rf.commitIndex {
			rf.lastApplied++
			command := rf.entry(rf.lastApplied).Command
			batch = append(batch, ApplyMsg{CommandValid: true, Command: command, CommandIndex: rf.lastApplied})
		}
		if len(batch) == 0 {
			rf.applyCond.Wait()
			continue
		}
		rf.mu.Unlock() // the service may call Snapshot before it takes the next message
		for _, message := range batch {
			rf.applyCh <- message
		}
		rf.mu.Lock()
	}
}

// Snapshots

func (rf *Raft) snapshotMsg() ApplyMsg {
	return ApplyMsg{SnapshotValid: true, Snapshot: rf.snapshot, SnapshotTerm: rf.log[0].Term, SnapshotIndex: rf.base}
}

func (rf *Raft) Snapshot(index int, snapshot []byte) {
	rf.mu.Lock()
	defer rf.mu.Unlock()
	if index > rf.base {
		rf.compact(index, rf.entry(index).Term, snapshot)
	}
}

func (rf *Raft) compact(index, term int, snapshot []byte) {
	log := []LogEntry{{Term: term}}
	if index >= rf.base && index < rf.lastIndex() && rf.entry(index).Term == term {
		log = append(log, rf.log[index+1-rf.base:]...)
	}
	rf.base, rf.log, rf.snapshot = index, log, snapshot
	rf.persist()
}

func (rf *Raft) sendSnapshot(peer int, args *InstallSnapshotArgs) {
	var reply InstallSnapshotReply
	ok := rf.peers[peer].Call("Raft.InstallSnapshot", args, &reply)
	rf.mu.Lock()
	defer rf.mu.Unlock()
	if ok && rf.stillLeads(args.Term, reply.Term) {
		rf.acknowledge(peer, args.LastIncludedIndex)
	}
}

func (rf *Raft) InstallSnapshot(args *InstallSnapshotArgs, reply *InstallSnapshotReply) {
	rf.mu.Lock()
	defer rf.mu.Unlock()
	if rf.acceptLeader(args.Term, &reply.Term) && args.LastIncludedIndex > rf.commitIndex {
		rf.compact(args.LastIncludedIndex, args.LastIncludedTerm, args.Data)
		rf.commitIndex, rf.lastApplied = args.LastIncludedIndex, args.LastIncludedIndex
		rf.snapshotPending = true
		rf.applyCond.Signal()
	}
}
