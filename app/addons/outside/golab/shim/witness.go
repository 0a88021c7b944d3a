// SPDX-License-Identifier: MIT

// The overlay makes the course's files call the exported functions here, so that Raftarium sees what the tester sees.
// They only watch: a relay between a Raft and its applyCh would add a buffer, and hide the deadlocks we look for.

package labrpc

import (
	"context"
	"fmt"
	"reflect"
	"runtime/pprof"
	"strconv"
	"time"
)

// A tapNode is one life of a node. A killed Raft keeps running, but nothing that it does may count.
type tapNode struct {
	number  int
	server  *Server
	cluster *tapCluster // nil until its server is added
	early   []tapLine   // what it did until then
	label   string      // of its goroutines
	labeled context.Context
	process *tapProcess // nil unless it runs in a process of its own
	isMade  bool        // TapMake has seen it
	latest  map[string]string
	busy    map[*time.Time]bool // since when each open call into it has run
	dumps   uint
	dumped  time.Time
}

var (
	tapLives  int
	tapBorn   = map[string]*tapNode{}      // nodes without a server, by the goroutine that starts them
	tapOwners = map[interface{}]*tapNode{} // by Raft, persister and applyCh
	tapKilled = map[interface{}]bool{}     // the addresses of the persisters and applyChs of killed nodes
)

// tapSawSnapshot is replaced where the probes run. owner is a persister or an applyCh.
var tapSawSnapshot = func(stage string, owner interface{}, index int, data []byte) {}

// tapNewborn returns the node that this goroutine is starting. Goroutines that it starts inherit the node's label.
func tapNewborn() *tapNode {
	caller := tapGoroutine()
	if tapBorn[caller] == nil {
		tapLives++
		node := &tapNode{label: strconv.Itoa(tapLives), latest: map[string]string{}, busy: map[*time.Time]bool{}}
		node.labeled = pprof.WithLabels(context.Background(), pprof.Labels(tapLabel, node.label))
		pprof.SetGoroutineLabels(node.labeled)
		tapNoteLabels(node)
		tapBorn[caller] = node
	}
	return tapBorn[caller]
}

// tapAdopt ends the start of this goroutine's node.
func tapAdopt() *tapNode {
	node := tapNewborn()
	delete(tapBorn, tapGoroutine())
	pprof.SetGoroutineLabels(context.Background())
	return node
}

// kill is called when the tester has removed the node from the network.
func (node *tapNode) kill() {
	for key, owner := range tapOwners {
		if _, isAddress := key.(uintptr); isAddress && owner == node {
			tapKilled[key] = true
		}
	}
	node.forget()
}

func (node *tapNode) forget() {
	for key, owner := range tapOwners {
		if owner == node {
			delete(tapOwners, key)
		}
	}
}

func (node *tapNode) saw(line tapLine) {
	const maxEarly = 10000
	line.Type = "saw"
	if node.process == nil || node.cluster != nil { // Until the node is added, only its own process knows its number.
		line.From = node.number
	}
	switch {
	case tapParent != nil:
		tapParent.Encode(line)
	case node.cluster == nil && line.What == "waits" && line.Detail == "make": // It may never be added.
		if c := tapOnlyCluster(); c != nil {
			c.tell(line)
		}
	case node.cluster == nil && len(node.early) < maxEarly:
		node.early = append(node.early, line)
	case node.cluster != nil && node.cluster.isUp(node):
		node.cluster.tell(line)
	}
}

// tapSaw reports for the owner of key. A line with a topic is left out if it repeats that topic's last line.
func tapSaw(key interface{}, topic string, line tapLine) {
	tapMutex.Lock()
	defer tapMutex.Unlock()
	node := tapOwners[key]
	if node == nil {
		return
	}
	if topic != "" {
		content := fmt.Sprint(line.What, line.Index, line.Term, line.Count, line.Text)
		if node.latest[topic] == content {
			return
		}
		node.latest[topic] = content
	}
	node.saw(line)
}

// enter notes that a call into the node begins, and returns what ends it. Both need tapMutex.
func (node *tapNode) enter() (leave func()) {
	since := time.Now()
	node.busy[&since] = true
	pprof.SetGoroutineLabels(node.labeled)
	return func() {
		delete(node.busy, &since)
		pprof.SetGoroutineLabels(context.Background())
	}
}

func tapInside(raft interface{}, call func()) {
	tapMutex.Lock()
	defer tapMutex.Unlock()
	if node := tapOwners[raft]; node != nil {
		defer node.enter()()
	}
	tapUnlocked(call)
}

// TapMake wraps the function that its argument points to, which has the parameters of the lab's Make.
func TapMake(pointer interface{}) {
	variable := reflect.ValueOf(pointer).Elem()
	original := reflect.ValueOf(variable.Interface())
	variable.Set(reflect.MakeFunc(original.Type(), func(arguments []reflect.Value) []reflect.Value {
		tapMutex.Lock()
		node := tapOwnNode()
		if node == nil {
			node = tapNewborn()
		} else if tapParent != nil {
			tapParent.Encode(tapLine{Type: "made"})
		}
		node.isMade = true
		leave := node.enterMake(arguments)
		for _, argument := range arguments {
			if kind := argument.Kind(); kind == reflect.Ptr || kind == reflect.Chan {
				tapOwners[argument.Pointer()] = node
				delete(tapKilled, argument.Pointer())
			}
		}
		tapMutex.Unlock()
		call := original.Call
		if original.Type().IsVariadic() {
			call = original.CallSlice
		}
		results := call(arguments)
		tapMutex.Lock()
		defer tapMutex.Unlock()
		leave()
		tapOwners[results[0].Interface()] = node
		return results
	}))
}

func tapCommandText(command interface{}) string {
	if text, ok := command.(string); ok {
		return tapShort(text)
	}
	return tapShort(fmt.Sprint(command))
}

// tapField returns the first of these fields that a struct has. Their names differ from year to year.
func tapField(value reflect.Value, names ...string) interface{} {
	for _, name := range names {
		if field := value.FieldByName(name); field.IsValid() && field.CanInterface() {
			return field.Interface()
		}
	}
	return nil
}

// TapApply reports a message that the tester has received from applyCh. It returns false if its sender has been
// killed, and the tester then skips the message. The tester of 2025 would book it to the restarted node, and complain
// that this one applies out of order. No Raft can prevent that, because Kill may come just before it sends.
func TapApply(channel, message interface{}) (counts bool) {
	tapMutex.Lock()
	isKilled := tapKilled[reflect.ValueOf(channel).Pointer()]
	tapMutex.Unlock()
	if isKilled {
		return false
	}
	value := reflect.Indirect(reflect.ValueOf(message))
	if value.Kind() == reflect.Struct {
		line := tapApplied(value)
		if snapshot, _ := tapField(value, "Snapshot").([]byte); line.What == "apply-snapshot" {
			tapSawSnapshot("apply", reflect.ValueOf(channel).Pointer(), line.Index, snapshot)
		}
		tapSaw(reflect.ValueOf(channel).Pointer(), "", line)
	}
	return true
}

func tapApplied(value reflect.Value) tapLine {
	line := tapLine{What: "apply"}
	if tapField(value, "SnapshotValid", "UseSnapshot") == true && tapField(value, "CommandValid") != true {
		snapshot, _ := tapField(value, "Snapshot").([]byte)
		line.What, line.Count = "apply-snapshot", len(snapshot)
		line.Index, _ = tapField(value, "SnapshotIndex", "Index").(int)
	} else {
		line.Text = tapCommandText(tapField(value, "Command"))
		line.Index, _ = tapField(value, "CommandIndex", "Index").(int)
		switch {
		case !tapIsCourseMessage(value):
			line.Detail = "other-type"
		case tapField(value, "CommandValid") == false:
			line.Detail = "invalid"
		default:
			line.Detail = "valid"
		}
	}
	return line
}

// tapIsCourseMessage says whether we know what an ApplyMsg means. Without a flag of the course's, any further field may
// say that the message is no command.
func tapIsCourseMessage(value reflect.Value) bool {
	_, hasIndex := tapField(value, "CommandIndex", "Index").(int)
	_, hasFlag := tapField(value, "CommandValid", "UseSnapshot").(bool)
	return hasIndex && value.FieldByName("Command").IsValid() && (hasFlag || value.NumField() == 2)
}

// TapPersister reports that a persister has been written ("persist"), written without touching its snapshot
// ("persist-state"), or read ("restore").
func TapPersister(what string, persister interface{}, state, snapshot []byte) {
	outline, entries := tapGobOutline(state)
	tapChargeEncoding(entries)
	keepsSnapshot := 0
	if what == "persist-state" {
		what, keepsSnapshot = "persist", 1
	}
	line := tapLine{What: what, Index: keepsSnapshot, Count: len(state), Text: outline, Detail: strconv.Itoa(len(snapshot))}
	tapSaw(reflect.ValueOf(persister).Pointer(), what, line)
	tapSawSnapshot(what, reflect.ValueOf(persister).Pointer(), 0, snapshot)
}

// A TapCaller calls a Raft in the tester's place.
type TapCaller struct{ raft interface{} }

// TapRaft is put around the receiver of each call of Start, GetState and Snapshot.
func TapRaft(raft interface{}) TapCaller { return TapCaller{raft} }

func (c TapCaller) Start(command interface{}) (index int, term int, isLeader bool) {
	return c.submit(command, tapSubmitter(c.raft, "Start"))
}

// PutCommand is CMU's name for Start.
func (c TapCaller) PutCommand(command interface{}) (index int, term int, isLeader bool) {
	return c.submit(command, tapSubmitter(c.raft, "PutCommand"))
}

// tapSubmitter returns a method such as Start. It uses reflection, because a lab may give its own names to the types.
func tapSubmitter(raft interface{}, name string) func(interface{}) (int, int, bool) {
	method := reflect.ValueOf(raft).MethodByName(name)
	return func(command interface{}) (int, int, bool) {
		if !method.IsValid() || method.Type().NumIn() != 1 || method.Type().NumOut() != 3 {
			tapOtherSignature(name)
		}
		wanted, argument := method.Type().In(0), reflect.ValueOf(command)
		if command == nil {
			argument = reflect.Zero(wanted)
		} else if argument.Kind() == wanted.Kind() {
			argument = argument.Convert(wanted)
		} else if !argument.Type().AssignableTo(wanted) {
			tapOtherSignature(name)
		}
		results := method.Call([]reflect.Value{argument})
		integer := reflect.TypeOf(0)
		return int(results[0].Convert(integer).Int()), int(results[1].Convert(integer).Int()), results[2].Bool()
	}
}

func (c TapCaller) submit(command interface{}, start func(interface{}) (int, int, bool)) (index int, term int, isLeader bool) {
	text := tapCommandText(command)
	tapInside(c.raft, func() { index, term, isLeader = start(command) })
	if isLeader {
		tapSaw(c.raft, "", tapLine{What: "start", Index: index, Term: term, Text: text})
	} else {
		tapSaw(c.raft, "refusal", tapLine{What: "refusal", Text: text})
	}
	return index, term, isLeader
}

func (c TapCaller) GetState() (term int, isLeader bool) {
	tapInside(c.raft, func() { term, isLeader = c.raft.(interface{ GetState() (int, bool) }).GetState() })
	line := tapLine{What: "follows", Term: term}
	if isLeader {
		line.What = "leads"
	}
	tapSaw(c.raft, "", line)
	return term, isLeader
}

type tapSnapshotter interface{ Snapshot(index int, data []byte) }

// tapSnapshotMethod returns an invalid value if this Raft has no Snapshot with the course's parameters. It may have
// results, which the course's tester ignores too.
func tapSnapshotMethod(raft interface{}) reflect.Value {
	if method := reflect.ValueOf(raft).MethodByName("Snapshot"); method.IsValid() {
		if t := method.Type(); t.NumIn() == 2 && t.In(0) == reflect.TypeOf(0) && t.In(1) == reflect.TypeOf([]byte{}) {
			return method
		}
	}
	return reflect.Value{}
}

func (c TapCaller) Snapshot(index int, data []byte) {
	tapSaw(c.raft, "", tapLine{What: "snapshot", Index: index, Count: len(data)})
	tapInside(c.raft, func() {
		tapSnapshotMethod(c.raft).Call([]reflect.Value{reflect.ValueOf(index), reflect.ValueOf(data)})
	})
}

// TapFail ends the recording before the tester reports a failure, which may end the process. It returns the message.
func TapFail(arguments ...interface{}) string {
	text := fmt.Sprintln(arguments...)
	return TapFailf("%s", text[:len(text)-1])
}

// TapFailf is TapFail with a format.
func TapFailf(format string, arguments ...interface{}) string {
	text := fmt.Sprintf(format, arguments...)
	tapMutex.Lock()
	defer tapMutex.Unlock()
	if c := tapOnlyCluster(); c != nil {
		if !c.isOver {
			c.dumpAll()
		}
		c.isOver = false
		c.tell(tapLine{Type: "saw", From: -1, What: "failed", Text: tapCapped(text)})
		c.end("failed")
	}
	return text
}

// TapTeardown is called when the tester begins to shut its servers down, which is not a part of the test.
func TapTeardown() {
	tapMutex.Lock()
	defer tapMutex.Unlock()
	if c := tapOnlyCluster(); c != nil {
		c.isOver = true
	}
}

// tapOnlyCluster returns nil if tests run in parallel, because the caller could belong to any of them.
func tapOnlyCluster() (only *tapCluster) {
	for _, c := range tapClusters {
		if c.link != nil && only != nil {
			return nil
		} else if c.link != nil {
			only = c
		}
	}
	return only
}
