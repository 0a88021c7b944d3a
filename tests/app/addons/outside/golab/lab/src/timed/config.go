// SPDX-License-Identifier: MIT

package raft

import (
	"bytes"
	"encoding/gob"
	"log"
	"math/rand"
	"sync"
	"testing"
	"time"

	"lab/labrpc"
)

const patience = 5 * time.Second

type options struct {
	unreliable, snapshots bool
	latency               time.Duration
}

// A config is the tester. It has the names and failure messages of the course's tester, because the tap looks for them.
type config struct {
	options
	t         *testing.T
	net       *labrpc.Network
	saved     []*Persister
	connected []bool
	endnames  [][]int
	ends      int
	busy      []sync.Mutex // while one is held, that service takes nothing from applyCh

	mu    sync.Mutex
	rafts []*Raft // nil while a node is down; only the test's goroutine writes here
	logs  [][]int // what each service has applied; a no-op and the unused index 0 hold 0
	first map[int]applied
}

type applied struct{ server, command int }

func makeConfig(t *testing.T, n int, opts options) *config {
	rand.Seed(time.Now().UnixNano())
	cfg := &config{options: opts, t: t, saved: make([]*Persister, n), connected: make([]bool, n),
		endnames: make([][]int, n), busy: make([]sync.Mutex, n), rafts: make([]*Raft, n), logs: make([][]int, n),
		first: map[int]applied{}}
	cfg.net = labrpc.MakeNetwork()
	cfg.net.Unreliable, cfg.net.Latency, cfg.net.LongDelays = opts.unreliable, opts.latency, true
	for i := range cfg.rafts {
		cfg.saved[i] = MakePersister()
		cfg.start1(i)
	}
	cfg.connect(cfg.others()...)
	return cfg
}

func (cfg *config) cleanup() {
	for _, rf := range cfg.rafts {
		if rf != nil {
			rf.Kill()
		}
	}
}

// others returns all servers but the given ones.
func (cfg *config) others(except ...int) (servers []int) {
	for i := range cfg.rafts {
		isOther := true
		for _, server := range except {
			isOther = isOther && server != i
		}
		if isOther {
			servers = append(servers, i)
		}
	}
	return servers
}

func (cfg *config) start1(i int) {
	var ends []*labrpc.ClientEnd
	cfg.endnames[i] = nil
	for j := range cfg.rafts {
		cfg.ends++
		cfg.endnames[i] = append(cfg.endnames[i], cfg.ends)
		ends = append(ends, cfg.net.MakeEnd(cfg.ends))
		cfg.net.Connect(cfg.ends, j)
	}
	state := []int{0}
	if snapshot := cfg.saved[i].ReadSnapshot(); len(snapshot) > 0 {
		state = decodeSnapshot(snapshot)
	}
	applyCh := make(chan ApplyMsg)
	rf := Make(ends, i, cfg.saved[i], applyCh)
	cfg.mu.Lock()
	cfg.rafts[i], cfg.logs[i] = rf, state
	cfg.mu.Unlock()
	go cfg.applier(i, rf, applyCh)
	server := labrpc.MakeServer()
	server.AddService(labrpc.MakeService(rf))
	cfg.net.AddServer(i, server)
}

func (cfg *config) crash1(i int) {
	cfg.disconnect(i)
	cfg.net.DeleteServer(i)
	rf := cfg.rafts[i]
	cfg.mu.Lock()
	cfg.rafts[i] = nil
	cfg.mu.Unlock()
	cfg.saved[i] = cfg.saved[i].Copy() // the killed Raft may go on writing to the old one
	rf.Kill()
}

// restart stops all of these servers before it starts the first one again.
func (cfg *config) restart(servers ...int) {
	for _, i := range servers {
		cfg.crash1(i)
	}
	for _, i := range servers {
		cfg.start1(i)
	}
	cfg.connect(servers...)
}

func (cfg *config) connect(servers ...int)    { cfg.setConnected(servers, true) }
func (cfg *config) disconnect(servers ...int) { cfg.setConnected(servers, false) }

func (cfg *config) setConnected(servers []int, on bool) {
	for _, i := range servers {
		cfg.connected[i] = on
		for j := range cfg.rafts {
			cfg.net.Enable(cfg.endnames[i][j], on && cfg.connected[j])
			cfg.net.Enable(cfg.endnames[j][i], on && cfg.connected[j])
		}
	}
}

func decodeSnapshot(snapshot []byte) (state []int) {
	if gob.NewDecoder(bytes.NewReader(snapshot)).Decode(&state) != nil {
		log.Fatalf("snapshot decode error")
	}
	return state
}

func (cfg *config) applier(i int, rf *Raft, applyCh chan ApplyMsg) {
	for m := range applyCh {
		cfg.busy[i].Lock()
		snapshot := cfg.apply(i, rf, m)
		cfg.busy[i].Unlock()
		if snapshot != nil {
			rf.Snapshot(m.CommandIndex, snapshot)
		}
	}
}

// apply returns a snapshot if one is due.
func (cfg *config) apply(i int, rf *Raft, m ApplyMsg) []byte {
	cfg.mu.Lock()
	defer cfg.mu.Unlock()
	if cfg.rafts[i] != rf {
		return nil
	}
	if m.SnapshotValid {
		if cfg.logs[i] = decodeSnapshot(m.Snapshot); len(cfg.logs[i])-1 != m.SnapshotIndex {
			log.Fatalf("apply error: server %v got a snapshot of index %v as index %v",
				i, len(cfg.logs[i])-1, m.SnapshotIndex)
		}
		return nil
	}
	if !m.CommandValid {
		return nil
	}
	if m.CommandIndex != len(cfg.logs[i]) {
		log.Fatalf("apply error: server %v apply out of order %v", i, m.CommandIndex)
	}
	command, _ := m.Command.(int)
	if first, known := cfg.first[m.CommandIndex]; !known {
		cfg.first[m.CommandIndex] = applied{i, command}
	} else if first.command != command {
		log.Fatalf("apply error: commit index=%v server=%v %v != server=%v %v",
			m.CommandIndex, i, command, first.server, first.command)
	}
	cfg.logs[i] = append(cfg.logs[i], command)
	var buffer bytes.Buffer
	if !cfg.snapshots || m.CommandIndex%10 != 0 || gob.NewEncoder(&buffer).Encode(cfg.logs[i]) != nil {
		return nil
	}
	return buffer.Bytes()
}

func within(limit time.Duration, done func() bool) bool {
	for start := time.Now(); time.Since(start) < limit; time.Sleep(20 * time.Millisecond) {
		if done() {
			return true
		}
	}
	return false
}

// survey returns the highest term of the connected servers, its leader or -1, and whether all are in that term.
func (cfg *config) survey() (highest, leader int, agree bool) {
	leaders, terms := map[int][]int{}, map[int]bool{}
	for i, rf := range cfg.rafts {
		if cfg.connected[i] {
			term, isLeader := rf.GetState()
			if terms[term] = true; isLeader {
				leaders[term] = append(leaders[term], i)
			}
			if term > highest {
				highest = term
			}
		}
	}
	for term, servers := range leaders {
		if len(servers) > 1 {
			cfg.t.Fatalf("term %d has %d (>1) leaders", term, len(servers))
		}
	}
	return highest, append(leaders[highest], -1)[0], len(terms) == 1
}

func (cfg *config) checkOneLeader() (leader int) {
	if !within(patience, func() bool { _, leader, _ = cfg.survey(); return leader >= 0 }) {
		cfg.t.Fatalf("expected one leader, got none")
	}
	return leader
}

func (cfg *config) checkTerms() (term int) {
	if !within(patience, func() (agree bool) { term, _, agree = cfg.survey(); return agree }) {
		cfg.t.Fatalf("servers disagree on term")
	}
	return term
}

// nCommitted counts the servers that have applied this command at this index.
func (cfg *config) nCommitted(index, cmd int) (count int) {
	cfg.mu.Lock()
	defer cfg.mu.Unlock()
	for _, commands := range cfg.logs {
		if index < len(commands) && commands[index] == cmd {
			count++
		}
	}
	return count
}

// submit gives a server some commands, and does not wait for them.
func (cfg *config) submit(server, count int) {
	for rf := cfg.rafts[server]; count > 0; count-- {
		rf.Start(1000 + rand.Intn(9000))
	}
}

// one offers a command to each connected server in turn, until enough servers have applied it.
func (cfg *config) one(cmd, servers int) {
	next := 0
	if !within(patience, func() bool {
		for range cfg.rafts {
			next = (next + 1) % len(cfg.rafts)
			if rf := cfg.rafts[next]; cfg.connected[next] {
				if index, _, ok := rf.Start(cmd); ok {
					return within(time.Second, func() bool { return cfg.nCommitted(index, cmd) >= servers })
				}
			}
		}
		return false
	}) {
		cfg.t.Fatalf("one(%v) failed to reach agreement", cmd)
	}
}
