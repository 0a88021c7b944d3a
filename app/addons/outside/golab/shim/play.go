// SPDX-License-Identifier: MIT

package labrpc

import (
	"fmt"
	"math/rand"
	"os"
	"reflect"
	"strconv"
	"sync"
	"time"
)

// A tapPlayer runs a lab's Raft without its tester. It uses reflection, because the persister and the apply message
// are in different packages from year to year.
type tapPlayer struct {
	network    *Network
	makeRaft   reflect.Value
	rafts      []interface{} // nil while a node is down
	isPaused   []bool
	persisters []reflect.Value
	applied    map[int]int // the highest index of each node, under tapMutex
	ends       int
	mutex      sync.Mutex
	waiting    map[int]tapLine // appends, by index
}

// In real time, a node's goroutines are like all others. Lockstep (lockstep.go) must know whose they are.
var (
	tapPlayInLockstep func(*tapPlayer, *tapCluster)
	tapWithin         = func(node int, f func()) { f() }
	tapDetach         = func() {} // This goroutine goes on even if the node that started it is paused or killed.
	tapRandomSeed     = func() int64 { return time.Now().UnixNano() }
)

func tapSetting(name string) int {
	number, _ := strconv.Atoi(os.Getenv("RAFTARIUM_" + name))
	return number
}

// TapPlay runs a cluster and follows Raftarium's orders ("start", "kill" and "append") until Raftarium ends.
func TapPlay(makeRaft interface{}) {
	// Labs rely on the tester for this. Before Go 1.20, they would otherwise draw the same timeouts in every run.
	rand.Seed(tapRandomSeed())
	if !tapIsCourseMake(reflect.TypeOf(makeRaft)) {
		tapOtherSignature("Make")
	}
	wrapped := reflect.New(reflect.TypeOf(makeRaft))
	wrapped.Elem().Set(reflect.ValueOf(makeRaft))
	TapMake(wrapped.Interface())
	p := &tapPlayer{
		network:  MakeNetwork(),
		makeRaft: wrapped.Elem(),
		rafts:    make([]interface{}, tapSetting("NODES")),
		isPaused: make([]bool, tapSetting("NODES")),
		applied:  map[int]int{},
		waiting:  map[int]tapLine{},
	}
	c := tapLock(p.network)
	c.title, c.orders, c.requests = "Play", make(chan tapLine, 1<<12), map[int]reqMsg{}
	tapMutex.Unlock()
	for range p.rafts {
		p.persisters = append(p.persisters, reflect.New(p.makeRaft.Type().In(2).Elem()))
	}
	if tapPlayInLockstep != nil {
		tapPlayInLockstep(p, c)
		return
	}
	for node := range p.rafts {
		p.start(node)
	}
	for {
		select {
		case <-c.closed:
			return
		case order := <-c.orders:
			switch order.Type {
			case "start":
				p.start(order.To)
			case "kill":
				p.kill(order.To)
			case "append":
				p.offer(order)
			}
		}
	}
}

// TapRehearse plays in place of the program's tests, if Raftarium wants to learn how this Raft speaks.
func TapRehearse(makeRaft interface{}) {
	if tapSetting("REHEARSAL") != 0 && tapIsCourseMake(reflect.TypeOf(makeRaft)) {
		go TapPlay(makeRaft) // During init, this goroutine is tied to its thread.
		select {}
	}
}

func (p *tapPlayer) tell(line tapLine) {
	tapLock(p.network).tell(line)
	tapMutex.Unlock()
}

func (p *tapPlayer) start(node int) {
	first := p.ends
	var peers []*ClientEnd
	for peer := range p.rafts {
		peers = append(peers, p.network.MakeEnd(p.ends))
		p.network.Connect(p.ends, peer)
		p.ends++
	}
	applied := reflect.MakeChan(reflect.ChanOf(reflect.BothDir, p.makeRaft.Type().In(3).Elem()), 0)
	service := &tapService{number: node, channel: applied, made: make(chan struct{})}
	tapMutex.Lock()
	service.earlier = p.applied[node]
	tapMutex.Unlock()
	service.interval = tapSetting("SNAPSHOTS")
	if service.interval > 0 && !tapHasSnapshots(p.makeRaft.Type().Out(0), tapMessageType(applied.Type())) {
		service.interval = 0
		defer p.tell(tapLine{Type: "saw", From: node, What: "no-snapshots"})
	}
	if read := p.persisters[node].MethodByName("ReadSnapshot"); read.IsValid() {
		service.restore(read.Call(nil)[0].Bytes())
	}
	go p.apply(service)
	arguments := []reflect.Value{reflect.ValueOf(peers), reflect.ValueOf(node), p.persisters[node], applied}
	p.rafts[node] = p.makeRaft.Call(arguments)[0].Interface()
	service.raft = p.rafts[node]
	close(service.made)
	server := MakeServer()
	server.AddService(MakeService(p.rafts[node]))
	p.network.AddServer(node, server)
	for end := first; end < first+len(peers); end++ {
		p.network.Enable(end, true)
	}
}

func (p *tapPlayer) kill(node int) {
	if raft, ok := p.remove(node).(interface{ Kill() }); ok {
		go raft.Kill()
	}
}

func (p *tapPlayer) remove(node int) (raft interface{}) {
	p.network.DeleteServer(node)
	// The killed Raft may still write to its persister, so the next life gets a copy.
	for _, name := range []string{"Copy", "Checkpoint"} {
		if method := p.persisters[node].MethodByName(name); method.IsValid() {
			p.persisters[node] = method.Call(nil)[0]
		}
	}
	raft, p.rafts[node] = p.rafts[node], nil
	return raft
}

// offer tries the chosen node and then the others, as a lab's clerk does. It reports "taken" if another node
// accepts the command, and "refused" if none does.
func (p *tapPlayer) offer(order tapLine) {
	p.mutex.Lock()
	defer p.mutex.Unlock()
	for k := range p.rafts {
		node, index, isLeader := (order.To+k)%len(p.rafts), 0, false
		if raft := p.rafts[node]; raft != nil && !p.isPaused[node] {
			start := func(command interface{}) (int, int, bool) {
				index, term, isLeader := tapSubmitter(raft, "Start")(command)
				if isLeader && node != order.To {
					p.tell(tapLine{Type: "taken", ID: order.ID, From: node})
				}
				return index, term, isLeader
			}
			tapWithin(node, func() { index, _, isLeader = TapRaft(raft).submit(order.Text, start) })
		}
		if isLeader {
			p.waiting[index] = order
			return
		}
	}
	p.tell(tapLine{Type: "refused", ID: order.ID})
}

func (p *tapPlayer) apply(service *tapService) {
	for message, ok := service.channel.Recv(); ok; message, ok = service.channel.Recv() {
		TapApply(service.channel.Interface(), message.Interface())
		message = reflect.Indirect(message)
		line := tapApplied(message)
		tapMutex.Lock()
		if line.Index > p.applied[service.number] {
			p.applied[service.number] = line.Index
		}
		tapMutex.Unlock()
		if line.Detail != "invalid" {
			go p.confirm(line.Index, line.Text) // the Raft may hold the lock that offer is waiting for
		}
		if tapSetting("EXAM") != 0 || tapSetting("SNAPSHOTS") != 0 {
			service.take(line, message)
		}
	}
}

func (p *tapPlayer) confirm(index int, command string) {
	tapDetach()
	p.mutex.Lock()
	defer p.mutex.Unlock()
	if order, ok := p.waiting[index]; ok && tapShort(order.Text) == command {
		p.tell(tapLine{Type: "applied", ID: order.ID, Text: fmt.Sprint(index)})
		delete(p.waiting, index)
	}
}
