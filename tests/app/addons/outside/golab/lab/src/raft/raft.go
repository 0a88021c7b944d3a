// SPDX-License-Identifier: MIT

// Package raft is Figure 2 with bugs that can be switched on. Tests call campaign and replicate in place of timers.
package raft

import (
	"math/rand"
	"os"
	"sync"
	"time"

	"lab/labrpc"
)

type Entry struct {
	Term    int
	Command interface{}
}

type ApplyMsg struct {
	Command      interface{}
	CommandIndex int
}

type VoteArgs struct{ Term, CandidateID, LastLogIndex, LastLogTerm int }

type AppendArgs struct {
	Term, PrevLogIndex, PrevLogTerm int
	Entries                         []Entry
	LeaderCommit                    int
}

type Reply struct {
	Term    int
	Success bool
}

// A Persister holds the durable state itself, and its lock guards the whole Raft.
type Persister struct {
	sync.Mutex
	term, votedFor int
	log            []Entry
}

func (p *Persister) Copy() *Persister {
	p.Lock()
	defer p.Unlock()
	return &Persister{term: p.term, votedFor: p.votedFor, log: append([]Entry{}, p.log...)}
}

type Raft struct {
	*Persister
	bug          string
	peers        []*labrpc.ClientEnd
	me, commit   int
	leads, heard bool
	next, match  map[int]int
	applied      chan ApplyMsg
}

func newRaft(peers []*labrpc.ClientEnd, me int, disk *Persister, bug string) *Raft {
	if disk.log == nil {
		disk.log = []Entry{{}}
	}
	return &Raft{Persister: disk, peers: peers, me: me, bug: bug}
}

// Make starts timers that never stop, not even when the node is killed.
func Make(peers []*labrpc.ClientEnd, me int, disk *Persister, applied chan ApplyMsg) *Raft {
	r := newRaft(peers, me, disk, "")
	r.applied = applied
	go func() {
		for tick := 0; ; tick++ {
			time.Sleep(time.Duration(20+rand.Intn(60)) * time.Millisecond)
			r.Lock()
			if tick%8 == 7 && !r.heard && !r.leads {
				go r.campaign(r.others()...)
			}
			r.heard = r.heard && tick%8 != 7
			r.Unlock()
			for _, peer := range r.others() {
				go r.replicate(peer)
			}
		}
	}()
	return r
}

var planted = os.Getenv("BUGS") != ""

func (r *Raft) has(bug string) bool { return planted && r.bug == bug }
func (r *Raft) last() int           { return len(r.log) - 1 }

func (r *Raft) others() (peers []int) {
	for peer := range r.peers {
		if peer != r.me {
			peers = append(peers, peer)
		}
	}
	return peers
}

func (r *Raft) see(term int) {
	if term > r.term {
		r.term, r.votedFor, r.leads = term, -1, false
	}
}

func (r *Raft) commitTo(index int) {
	for r.commit < index {
		if r.commit++; r.applied != nil {
			r.applied <- ApplyMsg{r.log[r.commit].Command, r.commit}
		}
	}
}

func (r *Raft) call(peer int, method string, args interface{}) (reply Reply, ok bool) {
	r.Unlock()
	ok = r.peers[peer].Call("Raft."+method, args, &reply)
	r.Lock()
	if !r.has("ignore reply terms") {
		r.see(reply.Term)
	}
	return reply, ok
}

func (r *Raft) Start(command interface{}) (int, int, bool) {
	r.Lock()
	defer r.Unlock()
	if r.leads {
		r.log = append(r.log, Entry{r.term, command})
	}
	return r.last(), r.term, r.leads
}

func (r *Raft) campaign(voters ...int) {
	r.Lock()
	defer r.Unlock()
	r.see(r.term + 1)
	r.votedFor = r.me
	args, votes := VoteArgs{r.term, r.me, r.last(), r.log[r.last()].Term}, 1
	for _, voter := range voters {
		if reply, _ := r.call(voter, "RequestVote", &args); reply.Success {
			votes++
		}
		if r.term == args.Term && !r.leads && (votes > len(r.peers)/2 || r.has("miscount votes")) {
			r.leads, r.next, r.match = true, map[int]int{}, map[int]int{}
			for peer := range r.peers {
				r.next[peer] = len(r.log)
			}
		}
	}
}

func (r *Raft) RequestVote(args *VoteArgs, reply *Reply) {
	r.Lock()
	defer r.Unlock()
	reply.Term = r.term // before the update, as in many solutions
	r.see(args.Term)
	own := r.log[r.last()].Term
	upToDate := args.LastLogTerm > own || (args.LastLogTerm == own && args.LastLogIndex >= r.last())
	free := r.votedFor == -1 || r.votedFor == args.CandidateID || r.has("forget vote")
	if args.Term == r.term && free && (upToDate || r.has("skip log comparison")) {
		r.votedFor, r.heard, reply.Success = args.CandidateID, true, true
	}
}

func (r *Raft) replicate(followers ...int) {
	r.Lock()
	defer r.Unlock()
	for _, peer := range followers {
		if !r.leads {
			return
		}
		prev, end := r.next[peer]-1, r.last()
		args := AppendArgs{r.term, prev, r.log[prev].Term, append([]Entry{}, r.log[prev+1:]...), r.commit}
		if reply, ok := r.call(peer, "AppendEntries", &args); !ok || r.term != args.Term {
			continue
		} else if !reply.Success {
			r.next[peer] = prev/2 + 1
			continue
		}
		r.next[peer], r.match[peer] = end+1, end
		replicas := 1
		for _, match := range r.match {
			if match >= end {
				replicas++
			}
		}
		isCurrent := r.log[end].Term == r.term || r.has("count old entries")
		if isCurrent && (replicas > len(r.peers)/2 || r.has("miscount replicas")) {
			r.commitTo(end)
		}
	}
}

func (r *Raft) AppendEntries(args *AppendArgs, reply *Reply) {
	r.Lock()
	defer r.Unlock()
	if !r.has("keep term") {
		r.see(args.Term)
	}
	if reply.Term = r.term; args.Term < r.term && !r.has("accept old leader") {
		return
	}
	r.heard = true
	index := args.PrevLogIndex
	if index > r.last() || (r.log[index].Term != args.PrevLogTerm && !r.has("skip consistency check")) {
		return
	}
	for _, entry := range args.Entries {
		if index++; index > r.last() || r.log[index].Term != entry.Term {
			r.log = append(r.log[:index], entry)
		}
	}
	if args.LeaderCommit < index {
		index = args.LeaderCommit
	}
	r.commitTo(index)
	reply.Success = true
}
