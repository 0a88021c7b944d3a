// SPDX-License-Identifier: MIT

package kv

import (
	"fmt"
	"testing"
	"time"

	"lab/kvtest"
	"lab/labrpc"
	raft "lab/timed"
)

// The fixture's network takes one receiver for each server.
type node struct {
	*raft.Raft
	*KVServer
}

func makeConfig(t *testing.T, interval int) *kvtest.Config {
	return kvtest.MakeConfig(t, 3, func(ends []*labrpc.ClientEnd, me int, persister *raft.Persister) kvtest.Server {
		kv := StartKVServer(ends, me, persister, interval)
		return node{kv.rf, kv}
	})
}

func makeClerk(cfg *kvtest.Config, reached ...int) *Clerk {
	ends, _ := cfg.MakeEnds(reached...)
	return MakeClerk(ends)
}

func check(t *testing.T, ck *Clerk, key, wanted string) {
	if got := ck.Get(key); got != wanted {
		t.Fatalf("get wrong value, key %v, wanted:\n%v\n, got\n%v\n", key, wanted, got)
	}
}

// The Put makes the value too long for a diagnosis to show all of it.
func appendAndCheck(t *testing.T, ck *Clerk, count int, between func()) {
	wanted := fmt.Sprintf("%0250d", 0)
	ck.Put("k", wanted)
	for j := 0; j < count; j++ {
		part := fmt.Sprintf("x 0 %d y", j)
		ck.Append("k", part)
		wanted += part
		between()
		check(t, ck, "k", wanted)
	}
}

// Lost replies put requests in the log twice.
func TestUnreliable(t *testing.T) {
	cfg := makeConfig(t, 0)
	defer cfg.Cleanup()
	cfg.Net.Unreliable = true
	appendAndCheck(t, makeClerk(cfg, 0, 1, 2), 10, func() {})
}

func TestSnapshotRestart(t *testing.T) {
	cfg := makeConfig(t, 2)
	defer cfg.Cleanup()
	appendAndCheck(t, makeClerk(cfg, 0, 1, 2), 3, cfg.RestartAll)
}

// The servers restart after they have applied an Append, and before its clerk hears of that.
func TestResendAfterRestart(t *testing.T) {
	cfg := makeConfig(t, 1)
	defer cfg.Cleanup()
	ck := makeClerk(cfg, 0, 1, 2)
	ck.Put("k", "a")
	done := make(chan bool)
	go func() { ck.Append("k", "x 0 0 y"); done <- true }()
	time.Sleep(3*cfg.Net.Latency + cfg.Net.Latency/2)
	cfg.RestartAll()
	<-done
	check(t, ck, "k", "ax 0 0 y")
}

// inMinority gives a leader that is cut off one request, and the others another, which takes its place in the log.
func inMinority(t *testing.T, lonely, others func(*Clerk), last string) {
	cfg := makeConfig(t, 0)
	defer cfg.Cleanup()
	ck := makeClerk(cfg, 0, 1, 2)
	ck.Put("k", "13")
	ck.Put("other", "99")
	old := cfg.Leader(0, 1, 2)
	cfg.Isolate(old)
	ends, names := cfg.MakeEnds(old)
	done := make(chan bool, 1)
	go func() { defer close(done); lonely(MakeClerk(ends)); done <- true }()
	others(makeClerk(cfg, cfg.Except(old)...))
	if len(done) > 0 {
		t.Fatalf("Request in minority completed")
	}
	cfg.Isolate(-1)
	for _, name := range names {
		cfg.Net.Enable(name, true)
	}
	<-done
	check(t, makeClerk(cfg, cfg.Except(old)...), "k", last)
}

func TestWriteInMinority(t *testing.T) {
	inMinority(t, func(ck *Clerk) { ck.Put("k", "15") }, func(ck *Clerk) { ck.Put("k", "14") }, "15")
}

func TestReadAcrossTerms(t *testing.T) {
	inMinority(t, func(ck *Clerk) { check(t, ck, "k", "13") }, func(ck *Clerk) { ck.Get("other") }, "13")
}

func TestReadInMinority(t *testing.T) {
	cfg := makeConfig(t, 0)
	defer cfg.Cleanup()
	makeClerk(cfg, 0, 1, 2).Put("k", "13")
	old := cfg.Leader(0, 1, 2)
	cfg.Isolate(old)
	makeClerk(cfg, cfg.Except(old)...).Put("k", "14")
	ck := makeClerk(cfg, 0, 1, 2)
	ck.leader = old
	check(t, ck, "k", "14")
}
