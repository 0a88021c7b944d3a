// SPDX-License-Identifier: MIT

// Package rsm is a correct key-value service in the form of the labs since 2025: a server with versions, on a
// replicated state machine. The recordings' script patches its text.
package rsm

import (
	"encoding/gob"
	"sync"
	"time"

	"lab/labrpc"
	raft "lab/timed"
)

const (
	OK             = "OK"
	ErrVersion     = "ErrVersion"
	ErrMaybe       = "ErrMaybe"
	ErrWrongLeader = "ErrWrongLeader"
)

type Op struct {
	Me, ID  int
	Request interface{}
}

type outcome struct {
	op     Op
	result interface{}
}

type RSM struct {
	mu      sync.Mutex
	rf      *raft.Raft
	me, ids int
	waiting map[int]chan outcome
}

func MakeRSM(ends []*labrpc.ClientEnd, me int, persister *raft.Persister, do func(interface{}) interface{}) *RSM {
	gob.Register(Op{})
	applyCh := make(chan raft.ApplyMsg)
	rsm := &RSM{rf: raft.Make(ends, me, persister, applyCh), me: me, waiting: map[int]chan outcome{}}
	go rsm.reader(applyCh, do)
	return rsm
}

func (rsm *RSM) Raft() *raft.Raft { return rsm.rf }

func (rsm *RSM) reader(applyCh chan raft.ApplyMsg, do func(interface{}) interface{}) {
	for {
		message := <-applyCh
		op := message.Command.(Op)
		result := do(op.Request)
		rsm.mu.Lock()
		if done := rsm.waiting[message.CommandIndex]; done != nil {
			done <- outcome{op, result}
		}
		rsm.mu.Unlock()
	}
}

func (rsm *RSM) Submit(request interface{}) (string, interface{}) {
	done := make(chan outcome, 1)
	rsm.mu.Lock()
	rsm.ids++
	op := Op{rsm.me, rsm.ids, request}
	index, _, isLeader := rsm.rf.Start(op)
	rsm.waiting[index] = done
	rsm.mu.Unlock()
	if isLeader {
		select {
		case applied := <-done:
			if applied.op == op {
				return OK, applied.result
			}
		case <-time.After(2 * time.Second):
		}
	}
	return ErrWrongLeader, nil
}
