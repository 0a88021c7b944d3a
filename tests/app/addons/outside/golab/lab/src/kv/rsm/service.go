// SPDX-License-Identifier: MIT

package rsm

import (
	"encoding/gob"
	"time"

	"lab/labrpc"
	raft "lab/timed"
)

type Args struct {
	Key, Value string // a Get has no value
	Version    uint64
}

type Reply struct {
	Value   string
	Version uint64
	Err     string
}

type KVServer struct {
	rsm    *RSM
	values map[string]Reply
}

func StartKVServer(ends []*labrpc.ClientEnd, me int, persister *raft.Persister) *KVServer {
	gob.Register(Args{})
	kv := &KVServer{values: map[string]Reply{}}
	kv.rsm = MakeRSM(ends, me, persister, kv.doOp)
	return kv
}

func (kv *KVServer) doOp(request interface{}) interface{} {
	args := request.(Args)
	held := kv.values[args.Key]
	if args.Value == "" {
		return Reply{held.Value, held.Version, OK}
	} else if args.Version != held.Version {
		return Reply{Err: ErrVersion}
	}
	kv.values[args.Key] = Reply{Value: args.Value, Version: held.Version + 1}
	return Reply{Err: OK}
}

func (kv *KVServer) Do(args *Args, reply *Reply) {
	if err, result := kv.rsm.Submit(*args); err == OK {
		*reply = result.(Reply)
	} else {
		reply.Err = err
	}
}

type Clerk struct {
	servers []*labrpc.ClientEnd
	leader  int
}

func (ck *Clerk) Get(key string) (string, uint64, string) {
	reply, _ := ck.call(Args{Key: key})
	return reply.Value, reply.Version, reply.Err
}

func (ck *Clerk) Put(key string, value string, version uint64) (err string) {
	reply, wasResent := ck.call(Args{key, value, version})
	if reply.Err == ErrVersion && wasResent {
		return ErrMaybe
	}
	return reply.Err
}

func (ck *Clerk) call(args Args) (Reply, bool) {
	for wasResent := false; ; wasResent = true {
		var reply Reply
		if ck.servers[ck.leader].Call("KVServer.Do", &args, &reply) && reply.Err != ErrWrongLeader {
			return reply, wasResent
		}
		ck.leader = (ck.leader + 1) % len(ck.servers)
		time.Sleep(20 * time.Millisecond)
	}
}
