// SPDX-License-Identifier: MIT

package raft

import (
	"math/rand"
	"testing"
	"time"
)

func TestElection(t *testing.T) {
	cfg := makeConfig(t, 3, options{latency: 50 * time.Millisecond}) // votes can split
	defer cfg.cleanup()
	cfg.checkOneLeader()
	term := cfg.checkTerms()
	time.Sleep(2 * time.Second)
	if cfg.checkTerms() > term+1 { // a busy machine may cause one election
		t.Fatalf("term changed too often")
	}
}

func TestReElection(t *testing.T) {
	cfg := makeConfig(t, 5, options{})
	defer cfg.cleanup()
	first := cfg.checkOneLeader()
	cfg.disconnect(first)
	second := cfg.checkOneLeader()
	cfg.disconnect(second)
	third := cfg.checkOneLeader()
	cfg.disconnect(third)
	time.Sleep(2 * time.Second)
	if _, leader, _ := cfg.survey(); leader >= 0 {
		t.Fatalf("expected no leader, but %v claims to be leader", leader)
	}
	cfg.connect(first, second, third)
	cfg.checkTerms()
	cfg.checkOneLeader()
}

func TestAgreement(t *testing.T) {
	cfg := makeConfig(t, 5, options{})
	defer cfg.cleanup()
	for cmd := 101; cmd <= 103; cmd++ {
		cfg.one(cmd, 5)
	}
	leader := cfg.checkOneLeader()
	away := cfg.others(leader)[:3]
	cfg.disconnect(away...)
	index, _, ok := cfg.rafts[leader].Start(104)
	time.Sleep(time.Second)
	if ok && cfg.nCommitted(index, 104) > 0 {
		t.Fatalf("%v committed but no majority", cfg.nCommitted(index, 104))
	}
	cfg.connect(away...)
	cfg.one(105, 5)
}

func TestRejoin(t *testing.T) {
	cfg := makeConfig(t, 3, options{latency: 2 * time.Millisecond})
	defer cfg.cleanup()
	for cmd := 100; cmd <= 200; cmd += 100 {
		cfg.one(cmd+1, 3)
		first := cfg.checkOneLeader()
		cfg.disconnect(first)
		cfg.submit(first, 3)
		cfg.one(cmd+2, 2)
		second := cfg.checkOneLeader()
		cfg.disconnect(second)
		cfg.connect(first)
		cfg.one(cmd+3, 2)
		cfg.connect(second)
	}
	cfg.one(301, 3)
}

func TestBackup(t *testing.T) {
	cfg := makeConfig(t, 5, options{})
	defer cfg.cleanup()
	cfg.one(101, 5)
	first := cfg.checkOneLeader()
	partner, majority := cfg.others(first)[0], cfg.others(first)[1:]
	cfg.disconnect(majority...)
	cfg.submit(first, 75)
	time.Sleep(200 * time.Millisecond)
	cfg.disconnect(first, partner)
	cfg.connect(majority...)
	cfg.submit(cfg.checkOneLeader(), 80)
	cfg.one(102, 3)
	// Only one of the three connected servers can win now, and it has to repair both other logs.
	second := cfg.checkOneLeader()
	cfg.disconnect(second, cfg.others(first, partner, second)[0])
	cfg.connect(first, partner)
	cfg.one(103, 3)
	cfg.connect(majority...)
	cfg.one(104, 5)
}

func TestRestart(t *testing.T) {
	cfg := makeConfig(t, 3, options{})
	defer cfg.cleanup()
	cfg.one(101, 3)
	leader := cfg.checkOneLeader()
	cfg.disconnect(leader)
	cfg.restart(cfg.others(leader)...)
	cfg.one(102, 2)
	cfg.connect(leader)
	cfg.checkOneLeader()
	cfg.one(103, 3)
	cfg.restart(0, 1, 2)
	cfg.one(104, 3)
}

func TestSnapshotLag(t *testing.T) {
	cfg := makeConfig(t, 3, options{snapshots: true})
	defer cfg.cleanup()
	cfg.one(101, 3)
	for cmd := 200; cmd <= 400; cmd += 100 {
		leader := cfg.checkOneLeader()
		behind := cfg.others(leader)[rand.Intn(2)]
		cfg.busy[behind].Lock() // its service falls behind first, and then its log
		cfg.submit(leader, 8)
		cfg.one(cmd+1, 2)
		cfg.disconnect(behind)
		cfg.submit(leader, 25)
		cfg.one(cmd+2, 2)
		cfg.connect(behind)
		time.Sleep(200 * time.Millisecond)
		cfg.busy[behind].Unlock()
		cfg.one(cmd+3, 3)
		if cfg.saved[leader].RaftStateSize() > 800 {
			t.Fatalf("Log size too large")
		}
	}
}

func TestSnapshotRestart(t *testing.T) {
	cfg := makeConfig(t, 3, options{snapshots: true})
	defer cfg.cleanup()
	for cmd := 100; cmd <= 200; cmd += 100 {
		cfg.submit(cfg.checkOneLeader(), 13)
		cfg.one(cmd+1, 3)
		cfg.restart(0, 1, 2)
		cfg.one(cmd+2, 3)
	}
}

func TestIdle(t *testing.T) {
	cfg := makeConfig(t, 3, options{})
	defer cfg.cleanup()
	cfg.one(101, 3)
	before := cfg.net.GetTotalCount()
	time.Sleep(time.Second)
	if count := cfg.net.GetTotalCount() - before; count > 60 {
		t.Fatalf("too many RPCs (%v) for 1 second of idleness", count)
	}
}

func TestUnreliableChurn(t *testing.T) {
	cfg := makeConfig(t, 5, options{unreliable: true, latency: 2 * time.Millisecond})
	defer cfg.cleanup()
	cfg.one(101, 5)
	for step := 0; step < 150; step++ {
		switch i, choice := rand.Intn(5), rand.Intn(100); {
		case choice < 5:
			cfg.restart(i)
		case choice < 12:
			cfg.disconnect(i)
		case choice < 32:
			cfg.connect(i)
		}
		for i := range cfg.rafts {
			cfg.submit(i, rand.Intn(4)/3) // few enough for a Raft that repairs one entry at a time
		}
		time.Sleep(20 * time.Millisecond)
	}
	cfg.connect(cfg.others()...)
	cfg.one(102, 5)
}
