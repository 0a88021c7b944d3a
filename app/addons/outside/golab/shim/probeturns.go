// SPDX-License-Identifier: MIT

//go:build faketime
// +build faketime

// A stack shows where a goroutine waits, but not what it did when it last woke. So the probes also keep the latest
// sites of each goroutine. A turn is what it ran between the last two times that it came to the place where it waits.

package labrpc

import (
	"path/filepath"
	"runtime"
	"strings"
)

// A probeRunner is one goroutine, while it works for one node.
type probeRunner struct {
	thread int32
	labels uintptr
	sites  [64]*ProbeSite // a ring; an applier or a ticker passes about 20 in a turn
	count  int
	at     int64 // when it passed the latest site
}

var (
	// Go reuses the record of a goroutine that has ended, so this map does not grow with the length of a test.
	probeRunners = map[*[2]int32]*probeRunner{}
	probeRunning *probeRunner
)

// probeSwitchRunner makes the calling goroutine the one whose sites are kept.
func probeSwitchRunner() {
	local, labels := runtime.SimLocal(), runtime.SimLabels()
	if probeRunning = probeRunners[local]; probeRunning == nil {
		probeRunning = &probeRunner{}
		probeRunners[local] = probeRunning
	}
	if r := probeRunning; r.thread != local[0] || r.labels != labels {
		r.thread, r.labels, r.count = local[0], labels, 0
	}
}

//go:norace
func (r *probeRunner) pass(site *ProbeSite) {
	r.sites[r.count%len(r.sites)], r.at = site, runtime.SimNow()
	r.count++
}

// turnUpTo returns the goroutine's last turn, or nil unless this line is the last that it reached in its function.
func (r *probeRunner) turnUpTo(frame runtime.Frame) *probePath {
	oldest := r.count - len(r.sites)
	if oldest < 0 {
		oldest = 0
	}
	siteAt := func(k int) *ProbeSite { return r.sites[k%len(r.sites)] }
	// The statement that waits may have called other functions for its arguments.
	end, left := r.count-1, map[*ProbeFunction]bool{}
	for ; end >= oldest && !siteAt(end).covers(frame); end-- {
		left[siteAt(end).Function] = true
	}
	if end < oldest || left[siteAt(end).Function] {
		return nil
	}
	begin := end
	for begin > oldest && siteAt(begin-1) != siteAt(end) {
		begin--
	}
	turn := &probePath{function: siteAt(end).Function}
	for ; begin <= end; begin++ {
		turn.sites[turn.size] = siteAt(begin)
		turn.size++
	}
	return turn
}

func (site *ProbeSite) covers(frame runtime.Frame) bool {
	name := strings.Replace(filepath.Base(frame.File), " ", "_", -1) // as virtual/tool/probes.go writes it
	return site.From <= frame.Line && frame.Line <= site.To && site.Function.File == name
}

// nameAfter gives a turn the name of the outermost of these callers that it ran through, and counts the frames up to
// that one. A literal would have the name of the function around it, such as Make, so it does not count.
func (turn *probePath) nameAfter(callers []runtime.Frame) (depth int) {
	for k, frame := range callers {
		for _, site := range turn.sites[:turn.size] {
			if site.covers(frame) && strings.HasSuffix(frame.Function, "."+site.Function.Name) {
				turn.function, depth = site.Function, k+1
			}
		}
	}
	return depth
}

// lastTurn describes how a goroutine of the node last came to the innermost of these frames that has probes. It prefers
// one that came through the same callers. It needs tapMutex.
func (node *tapNode) lastTurn(frames []runtime.Frame) (line tapLine) {
	probeHide(true)
	defer probeHide(false)
	var last *probeRunner
	for k, deepest := 0, -1; k < len(frames) && last == nil; k++ {
		for _, r := range probeRunners {
			if tapByLabels[r.labels] != node {
				continue
			}
			turn := r.turnUpTo(frames[k])
			if turn == nil {
				continue
			}
			depth := turn.nameAfter(frames[k+1:])
			if depth > deepest || (depth == deepest && (r.at > last.at || (r.at == last.at && r.thread > last.thread))) {
				last, deepest = r, depth
				line = tapLine{What: "ran", Index: int(runtime.SimNow()/1000 - r.at/1000), Detail: turn.text(false)}
			}
		}
	}
	return line
}
