// SPDX-License-Identifier: MIT

// A test can end without a word from its tester: the lab calls log.Fatal, or a clerk waits until Go's time limit.

package labrpc

import (
	"bytes"
	"log"
	"os"
	"path/filepath"
	"regexp"
	"runtime"
	"runtime/pprof"
	"sort"
	"strconv"
	"strings"
	"time"
)

// No test keeps a clerk from a majority for this long.
const tapClerkPatience = 30 * time.Second

var (
	tapLogPrefix = regexp.MustCompile(`^(\d{4}/\d\d/\d\d )?(\d\d:\d\d:\d\d(\.\d+)? )?`) // "2009/11/10 23:00:16 "

	tapOpenCalls   = map[int]time.Time{} // when each began, by its number
	tapTurnedAway  = map[string]tapReply{}
	tapToldWaitsOf *tapCluster
)

type tapReply struct {
	node *tapNode
	line tapLine
}

// A tapLog passes the output of the log package on, and reports the message with which log.Fatal ends the program.
type tapLog struct{}

func init() { log.SetOutput(tapLog{}) }

func (tapLog) Write(message []byte) (int, error) {
	var counters [6]uintptr
	for k, count := 0, runtime.Callers(2, counters[:3]); k < count; k++ {
		if strings.HasPrefix(runtime.FuncForPC(counters[k]-1).Name(), "log.Fatal") {
			tapReportExit(counters[:runtime.Callers(k+3, counters[:])], string(message))
			break
		}
	}
	return os.Stderr.Write(message)
}

func tapReportExit(callers []uintptr, message string) {
	_, shim, _, _ := runtime.Caller(0)
	lab := filepath.Dir(filepath.Dir(shim))
	var places []string // The innermost is often a helper such as Assert, so its caller is named too.
	for frames, hasMore := runtime.CallersFrames(callers), true; hasMore && len(places) < 2; {
		var frame runtime.Frame
		frame, hasMore = frames.Next()
		if !strings.HasPrefix(frame.File, lab+"/") || tapCourseFile.MatchString(frame.File[len(lab):]) {
			break
		}
		places = append(places, tapPlace(frame.Function, frame.File, frame.Line))
	}
	if len(places) == 0 { // the tester's, which has its own hook
		return
	}
	tapMutex.Lock()
	defer tapMutex.Unlock()
	if c := tapOnlyCluster(); c != nil {
		c.isOver = false
		c.tell(tapLine{Type: "saw", From: -1, What: "panic", Count: 1, Text: strings.Join(places, " ← "),
			Detail: tapShort(strings.TrimSpace(tapLogPrefix.ReplaceAllString(message, "")))})
		c.end("failed")
	}
}

// tapKeepRefusal remembers the last reply of each sort to a request, for as long as few requests are turned away.
func tapKeepRefusal(raft interface{}, line tapLine) {
	const maxKept = 1000
	tapMutex.Lock()
	defer tapMutex.Unlock()
	if len(tapTurnedAway) >= maxKept {
		tapTurnedAway = map[string]tapReply{}
	}
	if node := tapOwners[raft]; node != nil {
		line.What = "turns-away"
		tapTurnedAway[line.Detail] = tapReply{node, line}
	}
}

// tapReportWaitingClerks tells once in a test what keeps its clerks waiting. It needs tapMutex.
func tapReportWaitingClerks() {
	isLate := false
	for _, since := range tapOpenCalls {
		isLate = isLate || time.Since(since) > tapClerkPatience
	}
	if !isLate || tapToldWaitsOf == tapReadIn {
		return
	}
	tapToldWaitsOf = tapReadIn
	var replies []string
	for reply := range tapTurnedAway {
		replies = append(replies, reply)
	}
	sort.Strings(replies)
	for _, reply := range replies {
		tapTurnedAway[reply].node.saw(tapTurnedAway[reply].line)
	}

	var profile bytes.Buffer
	tapAlone(func() { pprof.Lookup("goroutine").WriteTo(&profile, 1) })
	var lines []tapLine
	places := map[string]int{}
	for _, group := range tapGroup.FindAllStringSubmatch(profile.String(), -1) {
		line, _ := tapBlocked(group[2])
		if line.Text == "" || tapIsInRaft(group[2]) {
			continue
		}
		if places[line.Text+line.Detail] == 0 {
			lines = append(lines, tapLine{Type: "saw", From: -1, What: "waits", Text: line.Text, Detail: line.Detail})
			places[line.Text+line.Detail] = len(lines)
		}
		count, _ := strconv.Atoi(group[1])
		lines[places[line.Text+line.Detail]-1].Count += count
	}
	for _, line := range lines {
		tapReadIn.tell(line)
	}
}

// tapIsInRaft tells a Raft's stack from a service's. Their labels do not, because a service starts with its Raft.
func tapIsInRaft(addresses string) bool {
	for _, word := range strings.Fields(addresses) {
		counter, _ := strconv.ParseUint(word, 0, 64)
		if strings.Contains(runtime.FuncForPC(uintptr(counter)-1).Name(), ".(*Raft).") {
			return true
		}
	}
	return false
}
