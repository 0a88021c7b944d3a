// SPDX-License-Identifier: MIT

//go:build faketime
// +build faketime

// In virtual time, play mode runs in lockstep with Raftarium. One goroutine, the pilot, reads the orders from standard
// input while the clock and all other goroutines stand still. Besides those of tap.go and play.go, there are:
//
//	pause, resume   all goroutines of node To
//	stacks          report where the goroutines of all nodes wait
//	run             until time At, or until the first report; the answer has the time that it is then
//
// Each message takes several orders, so they are not JSON, but "TYPE TO ID COUNT AT TEXT" with the text in hex. The
// answer is "@AT".
//
// Each life of a node is a process of the runtime (virtual/runtime.go). A kill is thus a power cut: no goroutine of
// that life runs again, and Kill is not called. The pilot never calls the student's code, because that may block.

package labrpc

import (
	"bufio"
	"encoding/hex"
	"os"
	"runtime"
	"strconv"
	"strings"
	"time"
)

// A correct Make returns at once, and even one that waits for an election needs less than this.
const tapMakeLimit = 10 * time.Second

type tapLife struct {
	process int
	ended   chan struct{}
}

type tapLockstep struct {
	*tapPlayer
	cluster *tapCluster
	lives   []tapLife
}

func init() {
	tapPlayInLockstep = tapPilot
	tapRandomSeed = func() int64 { return int64(runtime.SimRandom()) }
}

func tapPilot(p *tapPlayer, c *tapCluster) {
	l := &tapLockstep{p, c, make([]tapLife, len(p.rafts))}
	tapWithin, tapDetach = l.within, func() { runtime.SimAdopt(0) }
	runtime.SimAlone(func() {
		tapMutex.Lock()
		c.size, c.waits = len(p.rafts), true
		c.begin(&tapNode{isMade: true})
		tapMutex.Unlock()
		go func() {
			for order := range c.orders {
				p.offer(order)
			}
		}()
		for node := range p.rafts {
			l.boot(node)
		}
		in := bufio.NewReader(os.Stdin)
		for line, err := in.ReadString('\n'); err == nil; line, err = in.ReadString('\n') {
			l.obey(tapParseOrder(line[:len(line)-1]))
		}
	})
	os.Exit(1) // Raftarium has gone, and the nodes must not run on without it.
}

func tapParseOrder(line string) tapLine {
	words := strings.Split(line, " ")
	number := func(k int) int64 {
		value, _ := strconv.ParseInt(words[k], 10, 64)
		return value
	}
	text, _ := hex.DecodeString(words[5])
	return tapLine{Type: words[0], To: int(number(1)), ID: int(number(2)), Count: int(number(3)), At: number(4), Text: string(text)}
}

func (l *tapLockstep) obey(order tapLine) {
	switch order.Type {
	case "run":
		l.run(order.At)
	case "stacks":
		tapMutex.Lock()
		l.cluster.dumpAll()
		tapMutex.Unlock()
	case "start":
		l.boot(order.To)
	case "kill":
		runtime.SimKill(l.lives[order.To].process)
		close(l.lives[order.To].ended)
		l.isPaused[order.To] = false
		l.remove(order.To)
	case "pause", "resume":
		l.isPaused[order.To] = order.Type == "pause"
		runtime.SimPause(l.lives[order.To].process, l.isPaused[order.To])
		l.excuse(order.To, time.Now())
	case "append":
		select {
		case l.cluster.orders <- order:
		default: // A call of Start hangs, so this request will time out like those before it.
		}
	default:
		l.cluster.obey(order)
	}
}

func (l *tapLockstep) run(until int64) {
	const never = 1000 * time.Hour
	for node, isPaused := range l.isPaused {
		if isPaused {
			l.excuse(node, time.Now().Add(never))
		}
	}
	now := runtime.SimRun(until * int64(time.Microsecond))
	runtime.SimWrite([]byte("@" + strconv.FormatInt(now/int64(time.Microsecond), 10) + "\n"))
	runtime.SimFlush()
}

// excuse counts the open calls into a node from a later time, because a node that is paused is not stuck.
func (l *tapLockstep) excuse(number int, from time.Time) {
	tapMutex.Lock()
	defer tapMutex.Unlock()
	if node := l.cluster.nodes[number]; node != nil {
		for since := range node.busy {
			*since = from
		}
	}
}

func (l *tapLockstep) boot(node int) {
	l.lives[node] = tapLife{runtime.SimSpawn(), make(chan struct{})}
	go func() {
		limit := time.AfterFunc(tapMakeLimit, func() {
			TapFailf("Make has not returned for %v on server %d", tapMakeLimit, node)
		})
		l.start(node)
		limit.Stop()
	}()
	runtime.SimAdopt(0)
}

// within runs f as a part of a node, and returns when it has returned or the node is killed.
func (l *tapLockstep) within(node int, f func()) {
	life, done := l.lives[node], make(chan struct{})
	runtime.SimAdopt(life.process)
	go func() {
		f()
		close(done)
	}()
	runtime.SimAdopt(0)
	select {
	case <-done:
	case <-life.ended:
	}
}
