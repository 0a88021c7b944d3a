// SPDX-License-Identifier: MIT

package kv

import (
	"math/rand"
	"time"

	"lab/labrpc"
)

type Clerk struct {
	servers            []*labrpc.ClientEnd
	id, serial, leader int
}

func MakeClerk(servers []*labrpc.ClientEnd) *Clerk {
	return &Clerk{servers: servers, id: 1 + rand.Intn(1<<30)}
}

func (ck *Clerk) Get(key string) string {
	return ck.call("KVServer.Get", Op{Kind: "Get", Key: key})
}

func (ck *Clerk) Put(key, value string) {
	ck.call("KVServer.PutAppend", Op{Kind: "Put", Key: key, Value: value})
}

func (ck *Clerk) Append(key string, value string) {
	ck.call("KVServer.PutAppend", Op{Kind: "Append", Key: key, Value: value})
}

func (ck *Clerk) call(method string, op Op) string {
	ck.serial++
	op.Clerk, op.Serial = ck.id, ck.serial
	for ; ; ck.leader = (ck.leader + 1) % len(ck.servers) {
		var reply Reply
		if ck.servers[ck.leader].Call(method, &op, &reply) && reply.Err == OK {
			return reply.Value
		}
		time.Sleep(20 * time.Millisecond)
	}
}
