// SPDX-License-Identifier: MIT

//go:build faketime
// +build faketime

// In virtual time, lines go to standard output at once. Reporting takes no time, and lets no other goroutine run.

package labrpc

import (
	"math/rand"
	"runtime"
	"time"
)

const tapIsVirtual = true

func tapAlone(f func()) { runtime.SimAlone(f) }

// tapChargeEncoding lets the time pass that a lab needs to encode its log. A short one is in the cost of a goroutine
// switch. Without this, the churn tests would build logs several times as long as in real time, and take longer.
func tapChargeEncoding(entries int) {
	const shortLog, costOfEntry = 50, time.Microsecond
	if entries > shortLog {
		runtime.SimSpend(int64(entries-shortLog) * int64(costOfEntry))
	}
}

var tapByLabels = map[uintptr]*tapNode{}

func tapNoteLabels(node *tapNode) { tapByLabels[runtime.SimLabels()] = node }

// tapCurrentNode returns the node for which this goroutine works, or nil. It needs tapMutex.
func tapCurrentNode() *tapNode { return tapByLabels[runtime.SimLabels()] }

// tapOwnNode returns the node of a server that runs as a daemon, and nil in the tester.
func tapOwnNode() *tapNode { return tapDaemonNodes[runtime.SimProcess()] }

func init() {
	const longDelay = 20 * time.Millisecond // shorter ones are too many to show
	runtime.SimOnFork = func() { rand.Seed(int64(runtime.SimRandom())) }
	runtime.SimOnDelay = func(duration int64) {
		if time.Duration(duration) < longDelay {
			return
		}
		var callers [1]uintptr
		runtime.Callers(3, callers[:])
		frame, _ := runtime.CallersFrames(callers[:]).Next()
		tapMutex.Lock()
		defer tapMutex.Unlock()
		if node := tapCurrentNode(); node != nil {
			node.saw(tapLine{What: "delay", Count: int(duration / 1000), Text: tapPlace(frame.Function, frame.File, frame.Line)})
		}
	}
}

type tapLink struct{ entries tapEntries }

func (c *tapCluster) connect(hello tapLine) {
	c.link, c.began = &tapLink{}, time.Now()
	hello.At = runtime.SimNow() / 1000
	c.link.send(hello)
}

// Of some forks, Raftarium needs only the tester's verdict, which is the exit code.
var tapIsMute = tapSetting("MUTE") != 0

func (link *tapLink) send(line tapLine) {
	if tapIsMute {
		return
	}
	runtime.SimWrite(line.encode(&link.entries))
	runtime.SimStop() // In lockstep, Raftarium may want to react.
}

func (*tapLink) close(closed chan struct{}) { close(closed) }
