// SPDX-License-Identifier: MIT

package rsm

import (
	"fmt"
	"testing"

	"lab/kvtest"
	"lab/labrpc"
	raft "lab/timed"
)

// The fixture's network takes one receiver for each server.
type node struct {
	*raft.Raft
	*KVServer
}

func makeConfig(t *testing.T) *kvtest.Config {
	return kvtest.MakeConfig(t, 3, func(ends []*labrpc.ClientEnd, me int, persister *raft.Persister) kvtest.Server {
		kv := StartKVServer(ends, me, persister)
		return node{kv.rsm.Raft(), kv}
	})
}

func makeClerk(cfg *kvtest.Config, reached ...int) *Clerk {
	ends, _ := cfg.MakeEnds(reached...)
	return &Clerk{servers: ends}
}

func TestVersions(t *testing.T) {
	cfg := makeConfig(t)
	defer cfg.Cleanup()
	cfg.Net.Unreliable = true
	ck := makeClerk(cfg, 0, 1, 2)
	for puts := uint64(0); puts < 10; puts++ {
		err := ck.Put("k", fmt.Sprint("v", puts), puts)
		if _, version, _ := ck.Get("k"); version != puts+1 || err == ErrVersion {
			t.Fatalf("Wrong number of puts: server %d, last error %v", version, err)
		}
	}
}

func TestSubmitInMinority(t *testing.T) {
	cfg := makeConfig(t)
	defer cfg.Cleanup()
	old := cfg.Leader(0, 1, 2)
	cfg.Isolate(old)
	submit := func(server int, value string) string {
		err, _ := cfg.Servers[server].(node).rsm.Submit(Args{Key: "k", Value: value})
		return err
	}
	done := make(chan string)
	go func() { done <- submit(old, "minority") }()
	submit(cfg.Leader(cfg.Except(old)...), "majority")
	cfg.Isolate(-1)
	if <-done == OK {
		t.Fatalf("Submit in minority completed")
	}
}
