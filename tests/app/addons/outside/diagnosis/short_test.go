// SPDX-License-Identifier: MIT

// record.py adds these tests to the fixture. Each is just long enough for a few causes, which keeps recordings small.

package raft

import (
	"testing"
	"time"
)

// begin returns three servers that have agreed on one command, with their leader and one of the followers.
func begin(t *testing.T, opts options) (cfg *config, leader, follower int) {
	opts.latency = time.Millisecond
	cfg = makeConfig(t, 3, opts)
	t.Cleanup(cfg.cleanup)
	cfg.one(101, 3)
	leader = cfg.checkOneLeader()
	return cfg, leader, cfg.others(leader)[0]
}

func TestBasic(t *testing.T) {
	cfg, leader, _ := begin(t, options{})
	if index, _, _ := cfg.rafts[leader].Start(102); index != 2 {
		t.Fatalf("got index %v but expected 2", index)
	}
	cfg.one(103, 3)
}

func TestFirstIndex(t *testing.T) {
	cfg := makeConfig(t, 3, options{})
	defer cfg.cleanup()
	if index, _, _ := cfg.rafts[cfg.checkOneLeader()].Start(101); index != 1 {
		t.Fatalf("got index %v but expected 1", index)
	}
}

// The course's tester also submits a command again if it has to wait.
func TestSameCommand(t *testing.T) {
	cfg, _, follower := begin(t, options{})
	cfg.disconnect(follower)
	cfg.one(102, 2)
	cfg.one(102, 2)
	cfg.connect(follower)
	time.Sleep(300 * time.Millisecond)
}

func TestSteadyLeader(t *testing.T) {
	cfg := makeConfig(t, 3, options{latency: 50 * time.Millisecond}) // two nodes can be candidates at once
	defer cfg.cleanup()
	term, _ := cfg.rafts[cfg.checkOneLeader()].GetState()
	time.Sleep(700 * time.Millisecond)
	if cfg.checkTerms() != term {
		t.Fatalf("term changed too often")
	}
}

func TestFollowerFails(t *testing.T) {
	cfg, _, follower := begin(t, options{})
	cfg.disconnect(follower)
	time.Sleep(150 * time.Millisecond)
	cfg.one(102, 2)
}

func TestLeaderFails(t *testing.T) {
	cfg, leader, _ := begin(t, options{})
	cfg.disconnect(leader)
	cfg.checkOneLeader()
	cfg.one(102, 2)
	cfg.connect(leader)
	time.Sleep(300 * time.Millisecond)
	cfg.checkTerms()
	cfg.one(103, 3)
}

func TestNoMajority(t *testing.T) {
	cfg, leader, _ := begin(t, options{})
	cfg.disconnect(cfg.others(leader)...)
	index, _, _ := cfg.rafts[leader].Start(102)
	time.Sleep(300 * time.Millisecond)
	if count := cfg.nCommitted(index, 102); count > 0 {
		t.Fatalf("%v committed but no majority", count)
	}
}

// A new leader must repair a follower that has missed entries, and that has meanwhile raised its term.
func lag(t *testing.T, missed int, away time.Duration) {
	cfg, leader, follower := begin(t, options{})
	cfg.disconnect(follower)
	cfg.submit(leader, missed)
	cfg.one(102, 2)
	time.Sleep(away)
	cfg.disconnect(leader)
	cfg.connect(follower)
	cfg.one(103, 2)
}

func TestLag(t *testing.T)      { lag(t, 3, 0) }
func TestLongLag(t *testing.T)  { lag(t, 60, 0) }
func TestLongAway(t *testing.T) { lag(t, 1, 8*time.Second) }

// The old leader comes back with entries that the others have replaced.
func conflict(t *testing.T, own int) {
	cfg, first, _ := begin(t, options{})
	cfg.disconnect(first)
	cfg.submit(first, own)
	cfg.one(102, 2)
	second := cfg.checkOneLeader()
	cfg.disconnect(second)
	cfg.connect(first)
	cfg.one(103, 2)
	cfg.connect(second)
	cfg.one(104, 3)
}

func TestConflict(t *testing.T)     { conflict(t, 3) }
func TestLastConflict(t *testing.T) { conflict(t, 1) }

// The only node that can win has an entry of an earlier term.
func TestOldEntry(t *testing.T) {
	cfg, leader, follower := begin(t, options{})
	cfg.disconnect(cfg.others(leader)...)
	cfg.submit(leader, 1)
	cfg.restart(leader)
	cfg.connect(follower)
	cfg.checkOneLeader()
	time.Sleep(400 * time.Millisecond)
	cfg.one(102, 2)
}

// An old leader is back for less than a second.
func TestShortReturn(t *testing.T) {
	cfg := makeConfig(t, 3, options{})
	defer cfg.cleanup()
	first := cfg.checkOneLeader()
	time.Sleep(2 * time.Second)
	cfg.disconnect(first)
	cfg.checkOneLeader()
	cfg.connect(first)
	time.Sleep(450 * time.Millisecond)
	cfg.disconnect(cfg.others(first)...)
	if _, leader, _ := cfg.survey(); leader >= 0 {
		t.Fatalf("expected no leader, but %v claims to be leader", leader)
	}
}

// The old leader comes back after a second election, so the first heartbeat names an index that it has too.
func TestStaleTail(t *testing.T) {
	cfg, first, _ := begin(t, options{})
	cfg.disconnect(first)
	cfg.submit(first, 3)
	cfg.one(102, 2)
	cfg.one(103, 1)
	third := cfg.others(first, cfg.checkOneLeader())[0]
	cfg.disconnect(third)
	time.Sleep(700 * time.Millisecond)
	cfg.connect(third)
	cfg.checkTerms()
	cfg.checkOneLeader()
	cfg.connect(first)
	time.Sleep(300 * time.Millisecond)
}

// Figure 8 with three servers: an entry of an earlier term reaches a majority, and is then replaced.
func TestFigure8(t *testing.T) {
	cfg, first, _ := begin(t, options{})
	cfg.disconnect(first)
	cfg.submit(first, 1)
	second := cfg.checkOneLeader()
	third := cfg.others(first, second)[0]
	cfg.disconnect(second)
	cfg.submit(second, 1)
	cfg.restart(first)
	time.Sleep(2 * time.Second)
	cfg.disconnect(first)
	cfg.restart(second)
	cfg.connect(third)
	cfg.one(102, 1)
}

// A voter restarts, and meets a node that has not heard of its term.
func TestVoterRestarts(t *testing.T) {
	cfg := makeConfig(t, 3, options{})
	defer cfg.cleanup()
	cfg.crash1(2)
	leader := cfg.checkOneLeader()
	cfg.disconnect(leader)
	cfg.start1(2)
	cfg.connect(2)
	time.Sleep(250 * time.Millisecond)
	cfg.restart(1 - leader)
	cfg.checkOneLeader()
}

// A follower needs a snapshot, and then restarts from it.
func TestInstall(t *testing.T) {
	cfg, leader, follower := begin(t, options{snapshots: true})
	cfg.submit(leader, 9)
	cfg.one(102, 3)
	cfg.disconnect(follower)
	cfg.submit(leader, 10)
	cfg.one(103, 2)
	cfg.connect(follower)
	cfg.one(104, 3)
	cfg.restart(follower)
	cfg.one(105, 3)
}

func TestElectionAfterSnapshot(t *testing.T) {
	cfg, leader, _ := begin(t, options{snapshots: true})
	cfg.submit(leader, 10)
	cfg.one(102, 3)
	cfg.disconnect(leader)
	cfg.checkOneLeader()
}

// A follower restarts with a snapshot that ends where its log does.
func TestRestartAfterInstall(t *testing.T) {
	cfg, leader, follower := begin(t, options{snapshots: true})
	cfg.disconnect(follower)
	cfg.submit(leader, 8)
	cfg.one(102, 2)
	cfg.connect(follower)
	time.Sleep(200 * time.Millisecond)
	cfg.restart(follower)
	cfg.one(103, 3)
}

// A new leader has no snapshot yet, and the follower has.
func TestSlowService(t *testing.T) {
	cfg, leader, follower := begin(t, options{snapshots: true})
	cfg.busy[follower].Lock()
	cfg.submit(leader, 10)
	cfg.one(102, 2)
	cfg.disconnect(leader)
	cfg.checkOneLeader()
	cfg.busy[follower].Unlock()
	cfg.one(103, 2)
}

func TestRestartWhileApplying(t *testing.T) {
	cfg, _, follower := begin(t, options{})
	cfg.busy[follower].Lock()
	cfg.one(102, 2)
	time.Sleep(200 * time.Millisecond)
	cfg.restart(follower)
	cfg.busy[follower].Unlock()
	cfg.one(103, 3)
}

func TestFirstSnapshot(t *testing.T) {
	cfg, _, _ := begin(t, options{snapshots: true})
	for cmd := 102; cmd < 115; cmd++ {
		cfg.one(cmd, 3)
	}
}

func TestFewBytes(t *testing.T) {
	cfg, _, _ := begin(t, options{})
	before := cfg.net.GetTotalCount()
	for cmd := 102; cmd <= 104; cmd++ {
		cfg.one(cmd, 3)
	}
	if count := cfg.net.GetTotalCount() - before; count > 16 {
		t.Fatalf("too many RPC bytes; got %v requests", count)
	}
}

func TestManyCommands(t *testing.T) {
	cfg, _, _ := begin(t, options{})
	for cmd := 102; cmd < 1000; cmd++ {
		cfg.one(cmd, 3)
	}
}

// A little of everything, for the correct styles.
func TestTour(t *testing.T) {
	cfg, first, _ := begin(t, options{snapshots: true, unreliable: true})
	cfg.disconnect(first)
	cfg.submit(first, 2)
	cfg.submit(cfg.checkOneLeader(), 10)
	cfg.one(102, 2)
	cfg.connect(first)
	cfg.one(103, 3)
	cfg.restart(0, 1, 2)
	cfg.one(104, 3)
}
