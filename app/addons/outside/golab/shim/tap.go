// SPDX-License-Identifier: MIT

// Raftarium adds these files to a lab's labrpc package with "go test -overlay". They use no language feature after
// Go 1.13, because the lab's go.mod decides the version.
//
// The shim writes one tapLine per line, to a socket (socket.go) or to standard output (virtual.go). It reports:
//
//	new, end      a cluster of ID nodes, with the test's name or result
//	up, down      node From
//	open, cut     the test's link From → To
//	call, reply   the two messages of RPC ID
//	handling      the request has reached its handler
//	done          the RPC is over; Text says why its latest message was lost, if it was
//	saw           what the tester saw of node From, or of no node if it is -1 (witness.go)
//
// Raftarium sends "wait" while it injects faults, and then answers each message with "deliver" or "drop". After
// "pass", messages do not wait, and are decoded and reported in the background. In play mode, "again" hands request ID
// to its receiver once more, as RPC Count. Nobody waits for that reply.

package labrpc

import (
	"encoding/json"
	"fmt"
	"runtime"
	"strconv"
	"strings"
	"sync"
	"time"
)

type tapLine struct {
	Type   string `json:"type"`
	ID     int    `json:"id,omitempty"`
	From   int    `json:"from,omitempty"`
	To     int    `json:"to,omitempty"`
	Text   string `json:"text,omitempty"`
	Token  string `json:"token,omitempty"`
	Waits  bool   `json:"waits,omitempty"`
	At     int64  `json:"at,omitempty"` // microseconds since "new", because Raftarium may read the line much later
	What   string `json:"what,omitempty"`
	Index  int    `json:"index,omitempty"`
	Term   int    `json:"term,omitempty"`
	Count  int    `json:"count,omitempty"`
	Detail string `json:"detail,omitempty"`
	gob    []byte // is written as "body" and "entries" (entries.go)
}

func (line tapLine) encode(entries *tapEntries) []byte {
	text, _ := json.Marshal(line)
	if line.gob == nil {
		return append(text, '\n')
	}
	text = text[:len(text)-1]
	if body := tapGobToJSON(line.gob, entries); body != nil {
		text = append(append(text, `,"body":`...), body...)
	}
	if len(entries.fresh) > 0 {
		text = append(append(append(text, `,"entries":[`...), entries.fresh[1:]...), ']')
		entries.fresh = entries.fresh[:0]
	}
	return append(text, "}\n"...)
}

type tapEnd struct {
	from *tapNode
	to   int
}

type tapCall struct {
	tapEnd
	cluster *tapCluster
	id      int
	verdict chan bool // for its latest message; nil if that does not wait
	over    bool
	isCopy  bool
}

type tapCluster struct {
	title, group string
	size         int
	link         *tapLink       // nil unless it is being recorded
	orders       chan tapLine   // in play mode
	requests     map[int]reqMsg // in play mode: the newest ones, by id
	network      *Network
	closed       chan struct{}
	began        time.Time
	waits        bool
	isOver       bool // the tester is shutting the servers down
	calls        int
	nodes        map[int]*tapNode
	ends         map[interface{}]tapEnd
	enabled      map[interface{}]bool
	fresh        map[string]map[string]interface{} // ends without an owner, by goroutine and destination
	verdicts     map[int]chan bool
}

// The capacity of its reply channel marks a tapped RPC, even after the caller has given up on it.
const tapMark = 3

const tapRemembered = 2048 // requests

var (
	tapMutex    sync.Mutex // guards all of the above, and so orders the lines
	tapClusters = map[*Network]*tapCluster{}
	tapCalls    = map[chan replyMsg]*tapCall{}
	tapUnnamed  *tapCluster // has no test to end it
)

// tapLock returns the network's cluster with tapMutex held.
func tapLock(rn *Network) *tapCluster {
	tapMutex.Lock()
	if tapClusters[rn] == nil {
		tapClusters[rn] = &tapCluster{
			network:  rn,
			nodes:    map[int]*tapNode{},
			ends:     map[interface{}]tapEnd{},
			enabled:  map[interface{}]bool{},
			fresh:    map[string]map[string]interface{}{},
			verdicts: map[int]chan bool{},
		}
	}
	return tapClusters[rn]
}

// TapTest ties a network to the test that created it.
func TapTest(test interface {
	Name() string
	Failed() bool
	Cleanup(func())
}, rn *Network) *Network {
	c := tapLock(rn)
	defer tapMutex.Unlock()
	c.title = test.Name()
	test.Cleanup(func() {
		result := "passed"
		if test.Failed() || strings.Contains(tapStack(1<<16), "\npanic(") {
			result = "failed"
		}
		tapMutex.Lock()
		defer tapMutex.Unlock()
		c.end(result)
		delete(tapClusters, rn)
	})
	return rn
}

func tapStack(size int) string {
	buffer := make([]byte, size)
	return string(buffer[:runtime.Stack(buffer, false)])
}

func tapGoroutine() string {
	return strings.Fields(tapStack(40))[1]
}

// tapSplit turns "server-0-2" into "server-0-" and 2.
func tapSplit(server interface{}) (string, int) {
	name := fmt.Sprint(server)
	group := strings.TrimRight(name, "0123456789")
	number, _ := strconv.Atoi(name[len(group):])
	return group, number
}

func (c *tapCluster) begin(first *tapNode) {
	if tapUnnamed != nil {
		tapUnnamed.end("")
	}
	if c.title == "" {
		tapUnnamed = c
	}
	hello := tapLine{Type: "new", ID: c.size, Text: c.title}
	if first.isMade {
		hello.What = "made"
	}
	for _, line := range first.early {
		if line.What == "fields" {
			hello.Detail = line.Text
		}
	}
	c.closed = make(chan struct{})
	c.connect(hello)
	go tapWatch(func() map[int]*tapNode {
		if c.link == nil || c.isOver {
			return nil
		}
		return c.nodes
	}, func(late time.Duration) {
		c.tell(tapLine{Type: "saw", From: -1, What: "stall", Count: int(late / time.Microsecond)})
	})
}

// end releases tapMutex while it waits for Raftarium.
func (c *tapCluster) end(result string) {
	link := c.link
	if link == nil {
		return
	}
	c.isOver = false
	c.tell(tapLine{Type: "end", Text: result})
	c.link = nil
	for _, node := range c.nodes {
		node.forget()
	}
	tapMutex.Unlock()
	link.close(c.closed)
	tapMutex.Lock()
}

func (c *tapCluster) obey(order tapLine) {
	switch order.Type {
	case "wait", "pass":
		tapMutex.Lock()
		c.waits = order.Type == "wait"
		tapMutex.Unlock()
	case "deliver", "drop":
		tapMutex.Lock()
		if verdict := c.verdicts[order.ID]; verdict != nil {
			verdict <- order.Type == "deliver"
			delete(c.verdicts, order.ID)
		}
		tapMutex.Unlock()
	case "again":
		go c.repeat(order.ID, order.Count)
	default:
		c.orders <- order
	}
}

func (c *tapCluster) tell(line tapLine) {
	if c.link != nil && !c.isOver {
		line.At = int64(time.Since(c.began) / time.Microsecond)
		c.link.send(line)
	}
}

func (c *tapCluster) tellLink(name interface{}) {
	if end, known := c.ends[name]; known && c.isUp(end.from) {
		line := tapLine{Type: "cut", From: end.from.number, To: end.to}
		if c.enabled[name] {
			line.Type = "open"
		}
		c.tell(line)
	}
}

func (c *tapCluster) isUp(node *tapNode) bool {
	return node != nil && c.nodes[node.number] == node
}

func (c *tapCluster) isFresh(name interface{}) bool {
	for _, ends := range c.fresh {
		for _, end := range ends {
			if end == name {
				return true
			}
		}
	}
	return false
}

func (c *tapCluster) stop(number int) {
	if c.nodes[number] != nil {
		c.nodes[number].kill()
		delete(c.nodes, number)
		c.tell(tapLine{Type: "down", From: number})
	}
}

func (rn *Network) Connect(end interface{}, server interface{}) {
	c := tapLock(rn)
	defer tapMutex.Unlock()
	tapNewborn()
	caller := tapGoroutine()
	if c.fresh[caller] == nil {
		c.fresh[caller] = map[string]interface{}{}
	}
	c.fresh[caller][fmt.Sprint(server)] = end
	rn.untappedConnect(end, server)
}

func (rn *Network) Enable(end interface{}, enabled bool) {
	c := tapLock(rn)
	defer tapMutex.Unlock()
	if enabled {
		c.enabled[end] = true
	} else {
		delete(c.enabled, end)
	}
	c.tellLink(end)
	rn.untappedEnable(end, enabled)
}

// AddServer also finds out whose ends are whose: testers connect a server's ends just before they add it.
// Only the group of the first server is recorded.
func (rn *Network) AddServer(name interface{}, server *Server) {
	c := tapLock(rn)
	defer tapMutex.Unlock()
	rn.untappedAddServer(name, server)
	group, number := tapSplit(name)
	node := tapAdopt()
	node.number, node.server, node.cluster = number, server, c
	peers, highest := map[interface{}]int{}, number
	for destination, end := range c.fresh[tapGoroutine()] {
		if other, to := tapSplit(destination); other == group && to != number {
			peers[end] = to
			if to > highest {
				highest = to
			}
		}
	}
	delete(c.fresh, tapGoroutine())
	if c.size == 0 {
		c.group, c.size = group, len(peers)+1
		c.begin(node)
	}
	if group != c.group {
		return
	}
	if len(peers)+1 != c.size || highest >= c.size {
		c.end("unclear")
	}
	c.stop(number)
	c.nodes[number] = node
	c.tell(tapLine{Type: "up", From: number})
	for _, line := range node.early {
		node.saw(line)
	}
	node.early = nil
	for end, to := range peers {
		c.ends[end] = tapEnd{node, to}
		c.tellLink(end)
	}
}

func (rn *Network) DeleteServer(name interface{}) {
	c := tapLock(rn)
	defer tapMutex.Unlock()
	if group, number := tapSplit(name); group == c.group {
		c.stop(number)
	}
	rn.untappedDeleteServer(name)
}

func (call *tapCall) send(line tapLine) {
	c := call.cluster
	line.ID, line.Waits, call.verdict = call.id, c.waits && !c.isOver && !call.isCopy, nil
	if line.Waits {
		call.verdict = make(chan bool, 1)
		c.verdicts[call.id] = call.verdict
	}
	c.tell(line)
}

// await waits for the verdict on the latest message. It releases tapMutex meanwhile.
func (call *tapCall) await() {
	verdict, deliver := call.verdict, true
	if verdict == nil || call.over {
		return
	}
	tapMutex.Unlock()
	select {
	case deliver = <-verdict:
	case <-call.cluster.closed:
	}
	if !deliver {
		time.Sleep(50 * time.Millisecond) // like a timeout, so that the caller does not retry in a tight loop
	}
	tapMutex.Lock()
	if !deliver {
		call.finish("loss")
	}
}

func (call *tapCall) finish(loss string) {
	if !call.over {
		call.over = true
		call.cluster.tell(tapLine{Type: "done", ID: call.id, Text: loss})
	}
}

// tapRequest takes one RPC through the lab's own network. What it reports as lost never arrives.
func (rn *Network) tapRequest(req reqMsg) {
	tapDetach()
	tapMutex.Lock()
	c := tapClusters[rn]
	if c == nil || c.link == nil || c.ends[req.endname].from == nil {
		isEarly := c != nil && (c.link != nil || c.size == 0) &&
			strings.HasPrefix(req.svcMeth, "Raft.") && c.isFresh(req.endname)
		tapMutex.Unlock()
		if isEarly { // its node has not been added yet, and no message may arrive unreported
			time.Sleep(time.Millisecond)
			req.replyCh <- replyMsg{}
		} else {
			rn.untappedProcessReq(req)
		}
		return
	}
	if c.calls++; c.requests != nil {
		c.requests[c.calls] = req
		delete(c.requests, c.calls-tapRemembered)
	}
	call := &tapCall{tapEnd: c.ends[req.endname], cluster: c, id: c.calls}
	if call.over = !c.isUp(call.from); !call.over {
		call.send(tapLine{Type: "call", From: call.from.number, To: call.to, Text: req.svcMeth, gob: req.args})
	}
	call.await()
	if c.nodes[call.to] == nil {
		call.finish("receiver-down")
	} else if !c.enabled[req.endname] {
		call.finish("cut")
	}
	caller := req.replyCh
	req.replyCh = make(chan replyMsg, tapMark)
	tapCalls[req.replyCh] = call
	tapMutex.Unlock()

	rn.untappedProcessReq(req)
	reply := <-req.replyCh

	tapMutex.Lock()
	delete(tapCalls, req.replyCh)
	if !reply.ok {
		call.finish("loss")
	}
	call.await()
	if !c.isUp(call.from) {
		call.finish("receiver-down")
	}
	reply.ok = !call.over
	call.finish("")
	tapMutex.Unlock()
	caller <- reply
}

// repeat delivers a copy of an earlier request.
func (c *tapCluster) repeat(original, id int) {
	tapMutex.Lock()
	defer tapMutex.Unlock()
	req, isKnown := c.requests[original]
	call := &tapCall{tapEnd: c.ends[req.endname], cluster: c, id: id, isCopy: true}
	if isKnown {
		req.replyCh = make(chan replyMsg, tapMark)
		tapCalls[req.replyCh] = call
		tapUnlocked(func() {
			c.network.untappedProcessReq(req)
			<-req.replyCh
		})
		delete(tapCalls, req.replyCh)
	}
	call.finish("rule")
}

// tapDispatch surrounds the RPC's handler.
func tapDispatch(server *Server, req reqMsg, handle func() replyMsg) replyMsg {
	if cap(req.replyCh) != tapMark {
		return handle()
	}
	tapMutex.Lock()
	defer tapMutex.Unlock()
	call := tapCalls[req.replyCh]
	if call == nil || call.over {
		return replyMsg{}
	}
	node := call.cluster.nodes[call.to]
	if node == nil || node.server != server {
		return replyMsg{}
	}
	call.cluster.tell(tapLine{Type: "handling", ID: call.id})
	var reply replyMsg
	leave := node.enter()
	tapUnlocked(func() { tapWithin(node.number, func() { reply = handle() }) })
	leave()
	if !reply.ok || call.over || !call.cluster.isUp(node) {
		return replyMsg{}
	}
	call.send(tapLine{Type: "reply", gob: reply.reply})
	return reply
}

func tapUnlocked(call func()) {
	tapMutex.Unlock()
	returned := false
	defer func() {
		if !returned && !tapIsVirtual {
			time.Sleep(100 * time.Millisecond) // lets the message that caused the panic reach Raftarium
		}
		tapMutex.Lock()
	}()
	call()
	returned = true
}
