// SPDX-License-Identifier: MIT

// The overlay makes a key-value lab call the exported functions here (../servicehooks.cpp). They follow
// a request from its clerk through a server's handler and the log, and back. Like those of witness.go, they only watch.

package labrpc

import (
	"fmt"
	"path/filepath"
	"reflect"
	"regexp"
	"runtime"
	"sort"
	"strings"
	"time"
)

const (
	// A longer string in a command or an RPC keeps only its end, where appended values differ.
	// app/addons/outside/diagnosis/keyvaluehistory.cpp has the same number.
	tapLongestLeaf = 48
	tapLongestText = 1 << 15 // of a value or a tester's message; the course's longest have about 20 KB
)

// A tapRequestInHand is a clerk's request that a goroutine is handling.
type tapRequestInHand struct {
	index, term int // what Start returned; 0 if it has not accepted the request
	isRefused   bool
}

// A tapCallOfKey is a clerk's call that has not returned.
type tapCallOfKey struct {
	key     string   // as a request's outline has it
	refusal tapReply // the latest reply to a request with that key, if it was a refusal
}

var (
	tapClerkCalls int
	tapCallsOfKey = map[int]*tapCallOfKey{} // by number
	tapLastRead   = map[string]string{}     // by key, in the cluster tapReadIn
	tapReadIn     *tapCluster
	tapInHand     = map[string]*tapRequestInHand{} // by goroutine
	// A reply that sends the clerk elsewhere, such as {Err:"ErrWrongLeader"}, {WrongLeader:true} or {Err:"ErrTimeout"}.
	tapRefusal = regexp.MustCompile(`(?i)(wrong|not?)_? ?leader|time_? ?d?_? ?out|shut_?down|killed|retry`)
)

func tapCapped(text string) string {
	if len(text) > tapLongestText {
		return text[:tapLongestText]
	}
	return text
}

// tapOutline writes what gob would send of a value, so that a command reads the same on every node: it follows
// pointers, and leaves out private fields, channels and zero values.
func tapOutline(value reflect.Value, depth int) string {
	const maxDepth, maxParts = 8, 16
	if !value.IsValid() || depth > maxDepth {
		return ""
	}
	var parts []string
	add := func(name string, part reflect.Value) {
		if text := tapOutline(part, depth+1); text != "" {
			parts = append(parts, name+text)
		}
	}
	switch value.Kind() {
	case reflect.Chan, reflect.Func:
		return ""
	case reflect.Ptr:
		return tapOutline(value.Elem(), depth+1)
	case reflect.Interface: // the type may be all that tells two requests apart
		held := reflect.Indirect(value.Elem())
		if held.Kind() == reflect.Struct {
			return held.Type().Name() + tapOutline(held, depth+1)
		}
		return tapOutline(held, depth+1)
	case reflect.Struct:
		for k := 0; k < value.NumField(); k++ {
			if field := value.Type().Field(k); field.PkgPath == "" {
				add(field.Name+":", value.Field(k))
			}
		}
	case reflect.Map:
		for _, key := range value.MapKeys() {
			add(tapOutline(key, depth+1)+":", value.MapIndex(key))
		}
		sort.Strings(parts)
	case reflect.Slice, reflect.Array:
		for k := 0; k < value.Len() && k < maxParts; k++ {
			add("", value.Index(k))
		}
	default:
		return tapLeaf(value)
	}
	if len(parts) > maxParts {
		parts = parts[:maxParts]
	} else if len(parts) == 0 {
		return ""
	}
	return "{" + strings.Join(parts, " ") + "}"
}

func tapLeaf(value reflect.Value) string {
	switch {
	case value.IsZero():
		return ""
	case value.Kind() != reflect.String:
		return fmt.Sprint(value)
	case value.Len() > tapLongestLeaf:
		return `"…` + value.String()[value.Len()-tapLongestLeaf:] + `"`
	}
	return `"` + value.String() + `"`
}

func tapOutlineOf(value interface{}) string {
	return tapOutline(reflect.ValueOf(value), 0)
}

// tapCallerPlace returns the place that called a hook, as in "server.go:31, Get".
func tapCallerPlace() string {
	counters := make([]uintptr, 1)
	frame, _ := runtime.CallersFrames(counters[:runtime.Callers(3, counters)]).Next()
	name := frame.Function[strings.LastIndex(frame.Function, ".")+1:]
	return fmt.Sprintf("%s:%d, %s", filepath.Base(frame.File), frame.Line, name)
}

// tapNumberOf returns a version, whichever integer type it has.
func tapNumberOf(value reflect.Value) int {
	if value = reflect.Indirect(value); value.Type().ConvertibleTo(reflect.TypeOf(0)) {
		return int(value.Convert(reflect.TypeOf(0)).Int())
	}
	return 0
}

// TapClerk reports that a clerk's Get, Put or Append begins. Its arguments are the key, then a write's value, and since
// 2025 its version. The function that it returns takes pointers to the results: a Get's value, and since 2025 its
// version, and an error.
func TapClerk(what string, key string, arguments ...interface{}) func(results ...interface{}) {
	line := tapLine{Type: "saw", From: -1, What: what, Detail: tapShort(key)}
	if len(arguments) > 0 {
		line.Text = tapCapped(fmt.Sprint(arguments[0]))
	}
	if len(arguments) > 1 {
		line.Index = tapNumberOf(reflect.ValueOf(arguments[1]))
	}
	tapMutex.Lock()
	defer tapMutex.Unlock()
	c := tapOnlyCluster()
	if c == nil {
		return func(...interface{}) {}
	}
	if c != tapReadIn {
		tapReadIn, tapLastRead, tapClerkCalls = c, map[string]string{}, 0
		tapOpenCalls, tapTurnedAway = map[int]time.Time{}, map[string]tapReply{}
		tapCallsOfKey = map[int]*tapCallOfKey{}
	}
	tapClerkCalls++
	call := &tapCallOfKey{key: tapOutlineOf(key)}
	tapCallsOfKey[tapClerkCalls] = call
	line.Count, tapOpenCalls[tapClerkCalls] = tapClerkCalls, time.Now()
	c.tell(line)
	return func(results ...interface{}) {
		end := tapLine{Type: "saw", From: -1, What: "returns", Count: line.Count}
		text := func(k int) string { return fmt.Sprint(reflect.ValueOf(results[k]).Elem()) }
		tapMutex.Lock()
		defer tapMutex.Unlock()
		if c != tapReadIn { // a clerk of an earlier test
			return
		}
		delete(tapOpenCalls, line.Count)
		delete(tapCallsOfKey, line.Count)
		if last := call.refusal; last.node != nil { // The clerk may have taken it for a result.
			last.node.saw(last.line)
		}
		if what == "get" {
			// Appends make values long, so only what differs from the key's previous value is reported.
			value, previous := text(0), tapLastRead[line.Detail]
			for end.Term < len(value) && end.Term < len(previous) && value[end.Term] == previous[end.Term] {
				end.Term++
			}
			end.Text = tapCapped(value[end.Term:])
			tapLastRead[line.Detail] = value[:end.Term] + end.Text
		}
		if len(results) == 3 {
			end.Index, end.Detail = tapNumberOf(reflect.ValueOf(results[1])), text(2)
		} else if len(arguments) > 1 && len(results) == 1 {
			end.Detail = text(0)
		}
		c.tell(end)
	}
}

// TapHandler is called when a server begins to handle a clerk's request. The function that it returns takes pointers
// to the reply. A refusal is reported only if a call ends with it, because a clerk that looks for the leader causes
// thousands of them.
func TapHandler(raft, request interface{}) func(reply ...interface{}) {
	goroutine, inHand := tapGoroutine(), &tapRequestInHand{}
	line := tapLine{What: "answers", Text: tapCallerPlace()}
	line.Detail = tapOutline(reflect.ValueOf(&request).Elem(), 0)
	tapMutex.Lock()
	defer tapMutex.Unlock()
	if tapInHand[goroutine] != nil { // a handler has called Submit
		return func(...interface{}) {}
	}
	tapInHand[goroutine] = inHand
	return func(reply ...interface{}) {
		tapMutex.Lock()
		delete(tapInHand, goroutine)
		tapMutex.Unlock()
		var parts []string
		for _, part := range reply {
			parts = append(parts, tapOutlineOf(part))
		}
		text := strings.TrimSpace(strings.Join(parts, " "))
		isRefusal := inHand.isRefused || tapRefusal.MatchString(text)
		tapNoteReply(raft, line, text, isRefusal)
		if !isRefusal {
			line.Index, line.Term, line.Detail = inHand.index, inHand.term, line.Detail+"\n"+text
			tapSaw(raft, "", line)
		} else {
			line.Detail += "\n" + text
			tapKeepRefusal(raft, line)
		}
	}
}

// tapNoteReply gives a reply to the open calls whose key is in its request.
func tapNoteReply(raft interface{}, request tapLine, reply string, isRefusal bool) {
	tapMutex.Lock()
	defer tapMutex.Unlock()
	var refusal tapReply
	if isRefusal {
		refusal = tapReply{tapOwners[raft], tapLine{What: "turns-away", Text: request.Text, Detail: request.Detail + "\n" + reply}}
	}
	for _, call := range tapCallsOfKey {
		if strings.Contains(request.Detail, call.key) {
			call.refusal = refusal
		}
	}
}

// A TapService calls a Raft in the place of its service.
type TapService struct{ Raft interface{} }

func (s TapService) Start(command interface{}) (index int, term int, isLeader bool) {
	text := tapOutlineOf(command)
	index, term, isLeader = tapSubmitter(s.Raft, "Start")(command)
	if isLeader {
		tapSaw(s.Raft, "", tapLine{What: "start", Index: index, Term: term, Text: text, Detail: tapCallerPlace()})
	}
	goroutine := tapGoroutine()
	tapMutex.Lock()
	defer tapMutex.Unlock()
	if inHand := tapInHand[goroutine]; inHand != nil && isLeader {
		*inHand = tapRequestInHand{index: index, term: term}
	} else if inHand != nil {
		inHand.isRefused = true
	}
	return index, term, isLeader
}

func (s TapService) Snapshot(index int, data []byte) {
	tapSaw(s.Raft, "", tapLine{What: "snapshot", Index: index, Count: len(data)})
	s.Raft.(tapSnapshotter).Snapshot(index, data)
}

// TapServiceApply reports a message that a service has received, if the channel is an applyCh.
func TapServiceApply(channel, message interface{}) {
	value := reflect.Indirect(reflect.ValueOf(message))
	if reflect.ValueOf(channel).Kind() != reflect.Chan || value.Kind() != reflect.Struct || value.IsZero() {
		return // a closed channel gives the zero value
	}
	line := tapApplied(value)
	if line.What == "apply" {
		line.Text = tapOutlineOf(tapField(value, "Command"))
	}
	if line.What == "apply" && line.Detail == "" {
		line.Detail = tapCallerPlace()
	}
	tapSaw(reflect.ValueOf(channel).Pointer(), "", line)
}
