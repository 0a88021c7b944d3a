// SPDX-License-Identifier: MIT

package raft

import "sync"

// A Persister is a node's disk.
type Persister struct {
	mu        sync.Mutex
	raftstate []byte
	snapshot  []byte
}

func MakePersister() *Persister {
	return &Persister{}
}

func clone(data []byte) []byte { return append([]byte{}, data...) }

func (ps *Persister) Save(raftstate []byte, snapshot []byte) {
	ps.mu.Lock()
	defer ps.mu.Unlock()
	ps.raftstate, ps.snapshot = clone(raftstate), clone(snapshot)
}

func (ps *Persister) Copy() *Persister {
	ps.mu.Lock()
	defer ps.mu.Unlock()
	return &Persister{raftstate: ps.raftstate, snapshot: ps.snapshot}
}

func (ps *Persister) ReadRaftState() []byte {
	ps.mu.Lock()
	defer ps.mu.Unlock()
	return clone(ps.raftstate)
}

func (ps *Persister) ReadSnapshot() []byte {
	return clone(ps.Copy().snapshot)
}

func (ps *Persister) RaftStateSize() int {
	return len(ps.Copy().raftstate)
}
