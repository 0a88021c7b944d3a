// SPDX-License-Identifier: MIT

//go:build faketime
// +build faketime

// The probes follow the path that each goroutine takes through the student's Raft, and report it together with the
// state that it leaves behind (probestate.go). virtual/tool/probes.go inserts their calls, and docs/reference/trace-format.md
// describes their reports.
//
// In virtual time only one goroutine runs, until it blocks. So the probes need no lock. They never block, draw no
// random number and call none of the student's code, so a seed gives the same run with and without them.
//
// The race detector must not see what they read. Code that it does not see must not use a sync.Pool (as fmt and regexp
// do), because the detector would then miss how an object came to another goroutine.

package labrpc

import (
	"os"
	"runtime"
	"strconv"
)

// A ProbeFunction is a function of the student's.
type ProbeFunction struct {
	Name, File string
	Line       int
	IsMake     bool
}

// A ProbeSite is a run of lines without a branch.
type ProbeSite struct {
	Function *ProbeFunction
	From, To int
	Branch   int    // the line of the "if" or "case" that leads here, or 0
	Return   int    // the line of its "return", or 0
	Fields   string // the fields of the Raft that it assigns, as in " log entries "

	// What its first statement does.
	Writes, Locks, Unlocks, Blocks bool

	seenIn int // the number of the last path that came here
}

// A probePath lists each site once, in the order of their first visits.
type probePath struct {
	number, size int
	sites        [96]*ProbeSite // a handler with its helpers has about 20
	function     *ProbeFunction // the one that the path is named after
	last         *ProbeSite     // in that function
}

// A probeStep lasts as long as a goroutine is inside a handler, or inside a function that sends requests.
type probeStep struct {
	probePath
	owner  *ProbeFunction
	watch  *probeWatch // nil until a reply has come, and after it has been dealt with
	method string      // of that reply; empty in a handler
	peer   int
	since  int64
}

var (
	probesAreOn = os.Getenv("RAFTARIUM_PROBES") != "0"

	probeNumbers int // of paths
	probeThreads int32
	probeThread  int32      // the goroutine that passed the latest probe
	probeCurrent *probePath // its path
	probeLoose   probePath  // the path of a goroutine outside any step, since it last waited or unlocked
	probeSteps   = []*probeStep{nil}
	probeUnused  []int32

	// The assignments since the state was last read. Only the latest ones are kept.
	probeWrites     [64]*ProbeSite
	probeWriteCount int
)

// A probeReport waits until the race detector looks again, because the tap's own data is guarded by tapMutex.
type probeReport struct {
	node *tapNode
	line tapLine
}

var probeReports []probeReport

// probeUnseen runs f out of the race detector's sight, and then sends what it has reported.
func probeUnseen(f func()) {
	probeHide(true)
	f()
	reports := probeReports
	probeReports = nil
	probeHide(false)
	if len(reports) > 0 {
		tapMutex.Lock()
		defer tapMutex.Unlock()
		for _, report := range reports {
			report.node.saw(report.line)
		}
	}
}

func (path *probePath) restart(function *ProbeFunction) {
	probeNumbers++
	path.number, path.size, path.function, path.last = probeNumbers, 0, function, nil
}

// probeResume notices that another goroutine runs. What the previous one has written belongs to the previous path.
func probeResume() *probeStep {
	local := runtime.SimLocal()
	if local[0] == 0 {
		probeThreads++
		local[0] = probeThreads
	}
	step := probeSteps[local[1]]
	if local[0] != probeThread {
		probeReadAll()
		probeThread = local[0]
		probeFollow(step)
	}
	probeSwitchRunner()
	return step
}

func probeFollow(step *probeStep) {
	probeLoose.restart(nil)
	if probeCurrent = &probeLoose; step != nil && (step.watch != nil || step.owner.IsMake) {
		probeCurrent = &step.probePath
	}
}

// ProbeAt is called at the start of each site.
//
//go:norace
func ProbeAt(site *ProbeSite) {
	if !probesAreOn {
		return
	}
	if site.Unlocks || site.Blocks || probeThread == 0 || runtime.SimLocal()[0] != probeThread {
		probePause(site.Unlocks, site.Blocks)
	}
	if site.Writes {
		if probeWriteCount == 0 || probeWrites[(probeWriteCount-1)%len(probeWrites)] != site {
			probeWrites[probeWriteCount%len(probeWrites)] = site
			probeWriteCount++
		}
	}
	probeRunning.pass(site)
	path := probeCurrent
	if site.seenIn != path.number && path.size < len(path.sites) {
		site.seenIn, path.sites[path.size] = path.number, site
		path.size++
	}
	if site.Locks && path.function == nil {
		path.function = site.Function
	}
	if site.Function == path.function || path.function == nil {
		path.last = site
	}
}

// ProbeUnlock is called before a deferred Unlock.
func ProbeUnlock() {
	if probesAreOn {
		probePause(true, false)
	}
}

// probePause reads the state where others can next see it. A goroutine that waits has dealt with its reply.
func probePause(unlocks, blocks bool) {
	probeUnseen(func() {
		step := probeResume()
		if !unlocks && !blocks {
			return
		}
		probeReadAll()
		if blocks && step != nil && step.method != "" {
			step.finish()
		}
		probeFollow(step)
	})
}

// ProbeEnter begins a step. raft is nil unless the function is a handler. The result goes to ProbeLeave.
func ProbeEnter(function *ProbeFunction, raft interface{}) (isOutermost bool) {
	if !probesAreOn {
		return false
	}
	probeUnseen(func() {
		if isOutermost = probeResume() == nil; !isOutermost {
			return
		}
		probeReadAll()
		if len(probeUnused) == 0 {
			probeUnused, probeSteps = append(probeUnused, int32(len(probeSteps))), append(probeSteps, &probeStep{})
		}
		slot := probeUnused[len(probeUnused)-1]
		runtime.SimLocal()[1], probeUnused = slot, probeUnused[:len(probeUnused)-1]
		step := probeSteps[slot]
		step.owner, step.watch, step.method = function, probeWatchOf(raft), ""
		step.restart(function)
		probeFollow(step)
	})
	return isOutermost
}

// ProbeLeave ends a step.
func ProbeLeave(isOutermost bool) {
	if isOutermost {
		probeUnseen(func() {
			probeResume().finish()
			local := runtime.SimLocal()
			probeUnused, local[1] = append(probeUnused, local[1]), 0
			probeFollow(nil)
		})
	}
}

func (step *probeStep) finish() {
	probeReadAll()
	if step.watch == nil {
		return
	}
	line := tapLine{What: "handled", Count: step.number}
	if step.method == "" {
		step.watch.read() // It may have written in a way that no probe notices.
	} else {
		line.What, line.Text = "replied", step.method+" "+strconv.Itoa(step.peer)
		line.Index = int(runtime.SimNow()/1000 - step.since/1000)
	}
	if step.function == nil {
		step.function = step.owner
	}
	line.Detail = step.text(true)
	step.watch.report(line)
	step.watch, step.method = nil, ""
}

type probeCaller interface {
	Call(method string, args interface{}, reply interface{}) bool
}

// A ProbeEnd sends a request in the student's place.
type ProbeEnd struct{ end probeCaller }

// ProbePeer is put around the receiver of each Call.
func ProbePeer(end probeCaller) ProbeEnd { return ProbeEnd{end} }

// Call begins the path on which the caller deals with the reply.
func (e ProbeEnd) Call(method string, args interface{}, reply interface{}) bool {
	if !probesAreOn {
		return e.end.Call(method, args, reply)
	}
	probeSending(method, args)
	probePause(false, true)
	ok := e.end.Call(method, args, reply)
	probeUnseen(func() {
		if step := probeResume(); ok && step != nil && step.watch == nil {
			if step.watch, step.peer = probeSenderOf(e.end); step.watch != nil {
				step.method, step.since = method, runtime.SimNow()
				step.restart(nil)
				probeFollow(step)
			}
		}
	})
	return ok
}

// text returns a path such as "RequestVote elect.go:24 25-27 27?28-29 raft.go:80-83 ^29".
func (path *probePath) text(isOver bool) string {
	if path == nil || (path.function == nil && path.size == 0) {
		return ""
	}
	function := path.function
	if function == nil {
		function = path.sites[0].Function
	}
	file, text := function.File, make([]byte, 0, 192)
	text = append(append(append(append(text, function.Name...), ' '), file...), ':')
	text = strconv.AppendInt(text, int64(function.Line), 10)
	probeNumbers++ // Other goroutines have used the sites' marks, so the path may have repeats.
	for k := 0; k < path.size; k++ {
		site := path.sites[k]
		if site.seenIn == probeNumbers {
			continue
		}
		site.seenIn = probeNumbers
		to := site.To
		for ; k+1 < path.size && path.sites[k+1].follows(site.Function, to); k++ {
			path.sites[k+1].seenIn, to = probeNumbers, path.sites[k+1].To
		}
		if text = append(text, ' '); site.Function.File != file {
			file = site.Function.File
			text = append(append(text, file...), ':')
		}
		if site.Branch != 0 {
			text = append(strconv.AppendInt(text, int64(site.Branch), 10), '?')
		}
		if text = strconv.AppendInt(text, int64(site.From), 10); to != site.From {
			text = strconv.AppendInt(append(text, '-'), int64(to), 10)
		}
	}
	if last := path.last; isOver && last != nil && last.Function == function && last.Return != 0 {
		text = strconv.AppendInt(append(text, " ^"...), int64(last.Return), 10)
	}
	return string(text)
}

func (site *ProbeSite) follows(function *ProbeFunction, line int) bool {
	return site.Function == function && site.Branch == 0 && (site.From == line || site.From == line+1)
}
