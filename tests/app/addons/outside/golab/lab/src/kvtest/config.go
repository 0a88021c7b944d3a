// SPDX-License-Identifier: MIT

// Package kvtest runs the servers of a key-value service, as the course's tester does.
package kvtest

import (
	"math/rand"
	"testing"
	"time"

	"lab/labrpc"
	raft "lab/timed"
)

// A Server has the methods of its Raft and of its service.
type Server interface {
	GetState() (int, bool)
	Kill()
}

type StartFunc func(ends []*labrpc.ClientEnd, me int, persister *raft.Persister) Server

type Config struct {
	Net     *labrpc.Network
	Servers []Server
	t       *testing.T
	start   StartFunc
	saved   []*raft.Persister
	links   [][]int // the names of each server's ends
	ends    int
}

func MakeConfig(t *testing.T, n int, start StartFunc) *Config {
	rand.Seed(time.Now().UnixNano())
	cfg := &Config{Servers: make([]Server, n), t: t, start: start, saved: make([]*raft.Persister, n), links: make([][]int, n)}
	cfg.Net = labrpc.MakeNetwork()
	cfg.Net.Latency = 5 * time.Millisecond
	for i := range cfg.Servers {
		cfg.saved[i] = raft.MakePersister()
		cfg.start1(i)
	}
	cfg.Isolate(-1)
	return cfg
}

func (cfg *Config) Cleanup() {
	for _, server := range cfg.Servers {
		server.Kill()
	}
}

// MakeEnds returns new ends that reach only the given servers, and their names.
func (cfg *Config) MakeEnds(reached ...int) (ends []*labrpc.ClientEnd, names []int) {
	for i := range cfg.Servers {
		cfg.ends++
		ends, names = append(ends, cfg.Net.MakeEnd(cfg.ends)), append(names, cfg.ends)
		cfg.Net.Connect(cfg.ends, i)
	}
	for _, i := range reached {
		cfg.Net.Enable(names[i], true)
	}
	return ends, names
}

func (cfg *Config) start1(i int) {
	ends, names := cfg.MakeEnds()
	cfg.Servers[i], cfg.links[i] = cfg.start(ends, i, cfg.saved[i]), names
	server := labrpc.MakeServer()
	server.AddService(labrpc.MakeService(cfg.Servers[i]))
	cfg.Net.AddServer(i, server)
}

func (cfg *Config) RestartAll() {
	for i, server := range cfg.Servers {
		cfg.Net.DeleteServer(i)
		cfg.saved[i] = cfg.saved[i].Copy()
		server.Kill()
	}
	for i := range cfg.Servers {
		cfg.start1(i)
	}
	cfg.Isolate(-1)
}

// Isolate cuts one server off from the others, or none if it is -1. Its clerks still reach it.
func (cfg *Config) Isolate(server int) {
	for from, names := range cfg.links {
		for to, name := range names {
			cfg.Net.Enable(name, from != server && to != server)
		}
	}
}

// Except returns the other servers.
func (cfg *Config) Except(server int) (others []int) {
	for i := range cfg.Servers {
		if i != server {
			others = append(others, i)
		}
	}
	return others
}

// Leader waits until one of these servers leads.
func (cfg *Config) Leader(among ...int) int {
	for start := time.Now(); time.Since(start) < 5*time.Second; time.Sleep(20 * time.Millisecond) {
		for _, i := range among {
			if _, leads := cfg.Servers[i].GetState(); leads {
				return i
			}
		}
	}
	cfg.t.Fatalf("expected one leader, got none")
	return -1
}
