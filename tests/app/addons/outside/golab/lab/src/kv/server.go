// SPDX-License-Identifier: MIT

// Package kv is a correct key-value service in the form of the labs up to 2024. The recordings' script patches its text.
package kv

import (
	"bytes"
	"encoding/gob"
	"sync"
	"time"

	"lab/labrpc"
	raft "lab/timed"
)

const (
	OK             = "OK"
	ErrWrongLeader = "ErrWrongLeader"
	ErrTimeout     = "ErrTimeout"
	patience       = 2 * time.Second
)

type Op struct {
	Kind, Key, Value string
	Clerk, Serial    int
}

type Reply struct{ Err, Value string }

type outcome struct {
	op    Op
	value string
}

type state struct {
	Values  map[string]string
	Serials map[int]int // each clerk's last write
}

type KVServer struct {
	mu       sync.Mutex
	rf       *raft.Raft
	applyCh  chan raft.ApplyMsg
	interval int // between snapshots, in entries; 0 for none
	state    state
	waiting  map[int]chan outcome
}

func StartKVServer(ends []*labrpc.ClientEnd, me int, persister *raft.Persister, interval int) *KVServer {
	gob.Register(Op{})
	kv := &KVServer{applyCh: make(chan raft.ApplyMsg), interval: interval, waiting: map[int]chan outcome{}}
	kv.restore(persister.ReadSnapshot())
	kv.rf = raft.Make(ends, me, persister, kv.applyCh)
	go kv.applier()
	return kv
}

func (kv *KVServer) Get(args *Op, reply *Reply) {
	*reply = kv.submit(*args)
}

func (kv *KVServer) PutAppend(args *Op, reply *Reply) {
	*reply = kv.submit(*args)
}

func (kv *KVServer) submit(op Op) Reply {
	done := make(chan outcome, 1)
	kv.mu.Lock()
	index, _, isLeader := kv.rf.Start(op)
	kv.waiting[index] = done
	kv.mu.Unlock()
	if !isLeader {
		return Reply{Err: ErrWrongLeader}
	}
	select {
	case applied := <-done:
		if applied.op != op {
			return Reply{Err: ErrWrongLeader}
		}
		return Reply{OK, applied.value}
	case <-time.After(patience):
		return Reply{Err: ErrTimeout}
	}
}

func (kv *KVServer) applier() {
	for message := range kv.applyCh {
		kv.mu.Lock()
		if message.SnapshotValid {
			kv.restore(message.Snapshot)
		} else {
			kv.apply(message.CommandIndex, message.Command.(Op))
		}
		kv.mu.Unlock()
	}
}

func (kv *KVServer) apply(index int, op Op) {
	result := outcome{op: op}
	if op.Kind == "Get" {
		result.value = kv.state.Values[op.Key]
	} else if op.Serial > kv.state.Serials[op.Clerk] {
		kv.state.Serials[op.Clerk] = op.Serial
		if op.Kind == "Put" {
			delete(kv.state.Values, op.Key)
		}
		kv.state.Values[op.Key] += op.Value
	}
	if done := kv.waiting[index]; done != nil {
		delete(kv.waiting, index)
		done <- result
	}
	if kv.interval > 0 && index%kv.interval == 0 {
		var buffer bytes.Buffer
		gob.NewEncoder(&buffer).Encode(kv.state)
		kv.rf.Snapshot(index, buffer.Bytes())
	}
}

func (kv *KVServer) restore(snapshot []byte) {
	kv.state = state{map[string]string{}, map[int]int{}}
	gob.NewDecoder(bytes.NewReader(snapshot)).Decode(&kv.state)
}
