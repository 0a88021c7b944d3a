// SPDX-License-Identifier: MIT

package raft

import (
	"encoding/gob"
	"fmt"
	"math/rand"
	"os"
	"testing"
	"time"

	"lab/labrpc"
)

func join(network *labrpc.Network, me int, disk *Persister, bug string) *Raft {
	var peers []*labrpc.ClientEnd
	for peer := 0; peer < 5; peer++ {
		name := new(int)
		peers = append(peers, network.MakeEnd(name))
		network.Connect(name, fmt.Sprint(os.Getenv("PREFIX"), peer))
		network.Enable(name, true)
	}
	r, server := newRaft(peers, me, disk, bug), labrpc.MakeServer()
	server.AddService(labrpc.MakeService(r))
	network.AddServer(fmt.Sprint(os.Getenv("PREFIX"), me), server)
	return r
}

func populate(network *labrpc.Network, bug string) (nodes []*Raft) {
	for me := 0; me < 5; me++ {
		nodes = append(nodes, join(network, me, &Persister{}, bug))
	}
	return nodes
}

// led returns five nodes. Node 0 leads term 1 with the votes of 1 and 2, and has one entry that it has not sent.
func led(t *testing.T, bug string) ([]*Raft, *labrpc.Network) {
	network := labrpc.MakeNetwork()
	s := populate(network, bug)
	s[0].campaign(1, 2)
	s[0].Start("a")
	return s, network
}

func TestBugTwoVotes(t *testing.T) {
	s, _ := led(t, "forget vote")
	s[0].log = s[0].log[:1]
	s[4].campaign(2, 0)
	s[0].replicate(1)
	s[4].replicate(3)
}

func TestBugStaleLog(t *testing.T) {
	s, _ := led(t, "skip log comparison")
	s[0].replicate(1, 2, 1)
	s[4].campaign()
	s[4].campaign(2, 3)
	s[4].Start("b")
	s[4].replicate(3)
}

func TestBugNoMajority(t *testing.T) {
	s, _ := led(t, "miscount votes")
	s[1].campaign(2)
	s[1].replicate(2)
}

func TestBugOldLeader(t *testing.T) {
	s, _ := led(t, "accept old leader")
	s[1].campaign(2)
	s[0].replicate(2)
}

func TestBugKeptTerm(t *testing.T) {
	s, _ := led(t, "keep term")
	s[0].campaign(3, 4)
	s[0].replicate(1)
	s[0].campaign(3, 4)
	s[0].replicate(1)
}

func TestBugReplyTerm(t *testing.T) {
	s, _ := led(t, "ignore reply terms")
	s[1].campaign()
	for round := 0; round < 200 && s[0].leads; round++ {
		s[0].replicate(1)
		time.Sleep(20 * time.Millisecond)
	}
}

func TestBugMismatch(t *testing.T) {
	s, _ := led(t, "skip consistency check")
	s[0].replicate(1)
	s[2].campaign(3, 4)
	s[2].Start("b")
	s[2].campaign(3, 4)
	s[2].Start("c")
	s[2].replicate(1)
}

func TestBugEarlyCommit(t *testing.T) {
	s, _ := led(t, "miscount replicas")
	s[0].replicate(1, 1)
}

func TestBugFigure8(t *testing.T) {
	s, _ := led(t, "count old entries")
	s[0].campaign(1, 2)
	s[0].replicate(1, 1, 2, 2, 1)
}

// Handlers overlap, messages are lost and reordered, and killed nodes keep sending.
func TestChurn(t *testing.T) {
	s, network := led(t, "")
	network.Unreliable = true
	for step := 0; step < 2000; step++ {
		r := s[rand.Intn(5)]
		if choice := rand.Intn(100); choice < 2 {
			network.DeleteServer(fmt.Sprint(os.Getenv("PREFIX"), r.me))
			s[r.me] = join(network, r.me, r.Copy(), "")
			go r.campaign(r.others()...)
		} else if choice < 7 {
			go r.campaign(r.others()...)
		} else if choice < 40 {
			r.Start(step)
		}
		for _, peer := range r.others() {
			go r.replicate(peer)
		}
		time.Sleep(300 * time.Microsecond)
	}
}

type rich struct {
	Text   string
	Unset  int
	Nested interface{}
	Table  map[int][2]float64
	Bytes  []byte
}

func TestCommands(t *testing.T) {
	gob.Register(rich{})
	gob.Register(Reply{})
	s, _ := led(t, "")
	s[0].Start(rich{"é\n", 0, Reply{-300, true}, map[int][2]float64{7: {0.5, 2}}, []byte("abc")})
	s[0].Start(nil)
	s[0].replicate(1)
}

func TestFlaky(t *testing.T) {
	led(t, "")
	if os.Mkdir("ran-once", 0700) != nil {
		t.Fatal("fails the second time")
	}
}

func TestPanic(t *testing.T) {
	led(t, "")
	panic("planted")
}

func BenchmarkRPC(b *testing.B) {
	leader := populate(labrpc.MakeNetwork(), "")[0]
	leader.campaign(1, 2)
	b.ResetTimer()
	for k := 0; k < b.N; k++ {
		if k%4 == 0 {
			leader.Start(k)
		}
		leader.replicate(1 + k%4)
	}
}
