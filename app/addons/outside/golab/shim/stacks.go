// SPDX-License-Identifier: MIT

// When a node stops answering, its goroutine stacks are reduced to the lines of the student's code at which it blocks.

package labrpc

import (
	"bytes"
	"log"
	"os"
	"path/filepath"
	"reflect"
	"regexp"
	"runtime"
	"runtime/pprof"
	"sort"
	"strconv"
	"strings"
	"time"
)

const (
	tapLabel    = "raftarium"
	tapPatience = 400 * time.Millisecond
	// The course fails a test that takes longer than tapTestLimit, but only when the test ends. In virtual time, one
	// that seems to be deadlocked by then is ended at once, because waiting for Go's own limit would cost real minutes.
	tapTestLimit = 120 * time.Second
	tapDeadlock  = 30 * time.Second
)

var (
	// One group of the goroutine profile: "3 @ 0x43a0d6 0x44a3cc", and then `# labels: {"raftarium":"5"}`.
	tapGroup = regexp.MustCompile(`(?m)^(\d+) @(.*)\n(?:# labels: .*"` + tapLabel + `":"(\d+)")?`)
	// The course's own files, as in "src/raft/config.go" and "src/tester1/srv.go".
	tapCourseFile = regexp.MustCompile(
		`/((lab)?rpc|labgob|tester\d*|kvtest\d*)/|/(config|persister|proxy|test|\w*_test)\.go$|/raft\d*/server\.go$`)
	// The first function that a stack contains, from its top, tells how the goroutine waits.
	tapWaits = [][2]string{
		{"runtime.SimLoop", "running"}, {"runtime.SimPoint", "delayed"},
		{"Mutex).Lock", "lock"}, {"Mutex).RLock", "lock"}, {"Cond).Wait", "cond"}, {"WaitGroup).Wait", "receive"},
		{"runtime.chansend", "send"}, {"runtime.chanrecv", "receive"}, {"runtime.selectgo", "select"},
		{"time.Sleep", "sleep"},
	}
)

// The nodes whose Make has not returned, by their number.
var tapMaking = map[int]*tapNode{}

// enterMake notes that Make begins, and returns what ends it. Both need tapMutex.
func (node *tapNode) enterMake(arguments []reflect.Value) (leave func()) {
	for k := 0; k < len(arguments) && node.cluster == nil; k++ {
		if arguments[k].Kind() == reflect.Int {
			node.number = int(arguments[k].Int())
			break
		}
	}
	since, number := time.Now(), node.number
	node.busy[&since], tapMaking[number] = true, node
	return func() {
		delete(node.busy, &since)
		if tapMaking[number] == node {
			delete(tapMaking, number)
		}
	}
}

// tapWatch runs until nodes returns nil. It also notices when the machine does not let this process run.
func tapWatch(nodes func() map[int]*tapNode, stalled func(time.Duration)) {
	const period, longStall = 50 * time.Millisecond, 100 * time.Millisecond
	for isOpen := true; isOpen; {
		before := time.Now()
		time.Sleep(period)
		late := time.Since(before) - period
		tapMutex.Lock()
		if late > longStall {
			stalled(late)
		}
		isOpen = nodes() != nil
		tapReportWaitingClerks()
		deadlocked := -1
		for _, node := range tapWatched(nodes()) {
			// The pause between two dumps of a node doubles, so that a long deadlock does not fill the recording.
			busy := node.busyFor()
			if late <= longStall && busy > tapPatience && time.Since(node.dumped) > tapPatience<<node.dumps {
				node.dumps, node.dumped = node.dumps+1, time.Now()
				node.dump()
			}
			if tapIsVirtual && busy > tapDeadlock && node.isOverTime() {
				deadlocked = node.number
			}
		}
		tapMutex.Unlock()
		if deadlocked >= 0 {
			log.Fatal(TapFailf("test timed out after %v: a call into S%d has not returned", tapTestLimit, deadlocked))
		}
	}
}

// isOverTime is false without a test, because Raftarium then decides when the node's run ends.
func (node *tapNode) isOverTime() bool {
	c := node.cluster
	if c == nil {
		c = tapOnlyCluster()
	}
	return c != nil && c.orders == nil && time.Since(c.began) > tapTestLimit
}

// tapWatched adds the nodes that are still in Make.
func tapWatched(nodes map[int]*tapNode) []*tapNode {
	list := tapInOrder(nodes)
	for _, node := range tapInOrder(tapMaking) {
		if nodes != nil && nodes[node.number] == nil && tapParent == nil {
			list = append(list, node)
		}
	}
	return list
}

func tapInOrder(nodes map[int]*tapNode) (list []*tapNode) {
	for _, node := range nodes {
		list = append(list, node)
	}
	sort.Slice(list, func(a, b int) bool { return list[a].number < list[b].number })
	return list
}

// busyFor returns the age of the oldest open call into the node.
func (node *tapNode) busyFor() (longest time.Duration) {
	for since := range node.busy {
		if age := time.Since(*since); age > longest {
			longest = age
		}
	}
	return longest
}

// dumpAll releases tapMutex while it waits for other processes.
func (c *tapCluster) dumpAll() {
	var answers []chan struct{}
	for _, node := range tapWatched(c.nodes) {
		if answer := node.dump(); answer != nil {
			answers = append(answers, answer)
		}
	}
	tapUnlocked(func() {
		deadline := time.Now().Add(tapPatience)
		for _, answer := range answers {
			select {
			case <-answer:
			case <-time.After(time.Until(deadline)):
			}
		}
	})
}

// dump reports where the node is blocked. If another process must do that, the channel is closed when it has.
func (node *tapNode) dump() chan struct{} {
	if node.process != nil {
		return node.process.askForDump()
	}
	var profile bytes.Buffer
	tapAlone(func() { pprof.Lookup("goroutine").WriteTo(&profile, 1) })
	var lines []tapLine
	places, folder, isLocked := map[string]int{}, "", false
	turns := map[int][]tapLine{} // by the position of their place in lines
	for _, group := range tapGroup.FindAllStringSubmatch(profile.String(), -1) {
		if group[3] != node.label && tapParent == nil {
			continue
		}
		line, frames := tapBlocked(group[2])
		if frames == nil {
			continue
		}
		place := line.What + line.Text + line.Detail
		if places[place] == 0 {
			lines = append(lines, line)
			places[place] = len(lines)
		}
		count, _ := strconv.Atoi(group[1])
		lines[places[place]-1].Count += count
		// Goroutines of different functions may wait in the same helper.
		if turn := node.lastTurn(frames); turn.What != "" {
			turn.Text = line.Text
			turns[places[place]-1] = append(turns[places[place]-1], turn)
		}
		isLocked = isLocked || line.What == "holds"
		if line.Detail == "lock" {
			folder = filepath.Dir(frames[0].File)
		}
	}
	if folder != "" && !isLocked {
		lines = append(lines, tapLeaks(folder)...)
	}
	for k, line := range lines {
		node.saw(line)
		for _, turn := range turns[k] {
			node.saw(turn)
		}
	}
	return nil
}

// tapBlocked describes one stack, and returns the student's frames, innermost first, or nil if it tells nothing.
func tapBlocked(addresses string) (line tapLine, own []runtime.Frame) {
	var counters []uintptr
	for _, word := range strings.Fields(addresses) {
		counter, _ := strconv.ParseUint(word, 0, 64)
		counters = append(counters, uintptr(counter))
	}
	_, shim, _, _ := runtime.Caller(0)
	lab := filepath.Dir(filepath.Dir(shim)) + "/"
	isInMake := false
	frames := runtime.CallersFrames(counters)
	for hasMore := len(counters) > 0; hasMore; {
		var frame runtime.Frame
		frame, hasMore = frames.Next()
		isInMake = isInMake || strings.Contains(frame.Function, ".TapMake.")
		if strings.HasPrefix(frame.File, lab) && !tapCourseFile.MatchString(frame.File[len(lab)-1:]) {
			frame.File = filepath.Join(os.Getenv("RAFTARIUM_LAB"), frame.File[len(lab):]) // -trimpath hides the folder
			own = append(own, frame)
		} else if len(own) == 0 && strings.HasSuffix(frame.Function, "(*ClientEnd).Call") {
			line.Detail = "rpc"
		}
		for _, wait := range tapWaits {
			// Virtual time makes a goroutine nap with the usual sleep, and Cond.Wait ends by locking.
			isOpen := line.Detail == "" || (line.Detail == "sleep" && strings.HasPrefix(wait[0], "runtime.Sim")) ||
				wait[1] == "cond"
			if len(own) == 0 && isOpen && strings.Contains(frame.Function, wait[0]) {
				line.Detail = wait[1]
			}
		}
	}
	if len(own) == 0 || line.Detail == "delayed" {
		return line, nil
	}
	holder, wantsSame := tapLocksAt(own)
	line.What, line.Text = "waits", tapPlace(own[0].Function, own[0].File, own[0].Line)
	if holder >= 0 && line.Detail != "cond" {
		line.What = "holds"
		if holder > 0 {
			line.Text += " ← " + tapPlace(own[holder].Function, own[holder].File, own[holder].Line)
		}
	}
	switch {
	case isInMake:
		line.What, line.Detail = "waits", "make"
	case line.Detail == "lock" && wantsSame:
		line.Detail = "relock"
	case line.Detail == "send" && strings.Contains(strings.ToLower(tapSourceLine(own[0])), "apply"):
		line.Detail = "applyCh"
	case line.Detail == "":
		line.Detail = "running"
	}
	return line, own
}

// tapPlace turns "lab/raft.(*Raft).applier.func1" and its position into "raft.go:212, applier".
func tapPlace(function, file string, line int) string {
	function = filepath.Base(function)
	function = function[strings.Index(function, ".")+1:]
	if end := strings.Index(function, ")."); end >= 0 {
		function = function[end+2:]
	}
	return filepath.Base(file) + ":" + strconv.Itoa(line) + ", " + strings.Split(function, ".")[0]
}
