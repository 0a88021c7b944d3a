// SPDX-License-Identifier: MIT

//go:build faketime
// +build faketime

// Reads the variables of each Raft without its lock, and reports them whenever one has changed.

package labrpc

import (
	"reflect"
	"strconv"
	"strings"
)

// A ProbeLab is what the instrumenter knows about the student's package.
type ProbeLab struct {
	Files     string        // with their checksums, as in "raft.go=1c291ca3 util.go=0e3a8f11"
	RoleNames []string      // of its constants that may be roles
	Roles     []interface{} // their values
}

// In a probeState, the first entry has index 1, whatever the lab calls it.
type probeState struct {
	numbers     [probeLog]int // a role is an index of probeRoles
	next, match []int
	terms       []int // of the entries after the snapshot
}

var probeRoles = []string{"", "follower", "candidate", "leader", "precandidate"}

const (
	probeFollower = iota + 1
	probeCandidate
	probeLeader
)

// A probePersistent has the variables that Figure 2 wants on the disk. The log counts by its length and last term.
type probePersistent struct{ term, vote, snapshot, length, lastTerm int }

// A probeWatch is one life of a Raft.
type probeWatch struct {
	node     *tapNode
	lab      *ProbeLab
	raft     reflect.Value
	peers    []uintptr
	me       int
	fields   [probeFieldCount]probeField
	roleType reflect.Type
	told     probeState
	isTold   bool
	saved    probePersistent // when the persister was last written
	given    int             // the index of its latest Snapshot()
	slice    [2]uintptr      // the address and length of the log
	next     []int           // when it was last read, in any role
}

// Labs count in many ways. The first Raft of a program is empty, and its later ones count as it does.
var probeCounting struct {
	isKnown       bool
	empty         [probeLog]int
	dummies       int  // the length of an empty log
	shift         int  // 1 if the lab calls its first entry 0
	past          int  // 1 if commitIndex and lastApplied name the entry after the one that is meant
	snapshotShift int  // the same for the snapshot's index
	hasSnapshots  bool // until then, an entry's position is its index
	keptEntries   int  // 1 if the snapshot's last entry stays in the log
	knowsKept     bool
	ownShift      int // of the indexes that entries store
	ownIndexes    int // 1 if entries store their indexes, -1 if they do not, and 0 until that is known
	roles         map[int]int
}

var probeWatches []*probeWatch

// ProbeMade is called when Make returns, inside its step.
func ProbeMade(lab *ProbeLab, raft, peers interface{}, me int) {
	if !probesAreOn {
		return
	}
	tapMutex.Lock()
	node := tapCurrentNode()
	tapMutex.Unlock()
	probeUnseen(func() {
		w := &probeWatch{node: node, lab: lab, raft: probeInside(reflect.ValueOf(raft)), me: me}
		ends := reflect.ValueOf(peers)
		step := probeResume()
		if node == nil || w.raft.Kind() != reflect.Struct || ends.Kind() != reflect.Slice || step == nil {
			return
		}
		probeReadAll()
		for k := 0; k < ends.Len(); k++ {
			w.peers = append(w.peers, probeAddress(ends.Index(k)))
		}
		alive := []*probeWatch{w}
		for _, other := range probeWatches {
			if c := other.node.cluster; c == nil || (c.link != nil && c.isUp(other.node)) {
				alive = append(alive, other)
			}
		}
		probeWatches = alive
		w.find()
		if !probeCounting.isKnown {
			w.learnCounting()
		}
		w.saved = w.persistent()
		w.read()
		w.report(tapLine{What: "made", Count: step.number, Detail: step.text(false)})
	})
}

func probeAddress(value reflect.Value) uintptr {
	if value = probeInside(value); value.CanAddr() {
		return value.UnsafeAddr()
	}
	return 0
}

func probeWatchOf(raft interface{}) *probeWatch {
	address := probeAddress(reflect.ValueOf(raft))
	for _, w := range probeWatches {
		if address != 0 && probeAddress(w.raft) == address {
			return w
		}
	}
	return nil
}

func probeSenderOf(end probeCaller) (w *probeWatch, peer int) {
	address := probeAddress(reflect.ValueOf(end))
	for _, w := range probeWatches {
		for peer, each := range w.peers {
			if each == address {
				return w, peer
			}
		}
	}
	return nil, 0
}

func (w *probeWatch) report(line tapLine) {
	probeReports = append(probeReports, probeReport{w.node, line})
}

func (w *probeWatch) value(variable int) reflect.Value { return w.fields[variable].of(w.raft) }

func (w *probeWatch) has(variable int) bool { return w.fields[variable].name != "" }

func (w *probeWatch) names() (text string) {
	for k, field := range w.fields {
		if k == probeSnapshot && !w.has(k) && w.storesIndexes() {
			field.name = w.fields[probeLog].name
		}
		if field.name != "" {
			text += " " + probeVariables[k].key + "=" + field.name
		}
	}
	return strings.TrimSpace(text)
}

// find says which variables it has recognized, if that is news.
func (w *probeWatch) find() {
	before := w.names()
	probeFind(&w.fields, w.raft, probeField{})
	if names := w.names(); names != before || !w.isTold {
		w.report(tapLine{What: "fields", Text: names, Detail: w.lab.Files})
	}
}

func (w *probeWatch) learnCounting() {
	c := &probeCounting
	c.isKnown, c.roles = true, map[int]int{}
	for k := range c.empty {
		c.empty[k] = probeNumber(w.value(k))
	}
	if log := w.value(probeLog); log.IsValid() && log.Len() > 0 {
		c.dummies, c.keptEntries = 1, 1
	} else if w.has(probeCommit) && c.empty[probeCommit] == -1 {
		c.shift = 1
	}
	if log := w.value(probeLog); c.empty[probeCommit] == 1 && c.empty[probeApplied] == 1 && log.IsValid() && log.Len() <= 1 {
		c.past = 1
	}
	role := probeInside(w.value(probeRole))
	for _, mustBeTyped := range []bool{true, false} {
		for k, constant := range w.lab.Roles {
			value := reflect.ValueOf(constant)
			fits := role.IsValid() && (value.Type() == role.Type() || !mustBeTyped) && probeIsInteger(value.Kind())
			if fits && c.roles[probeNumber(value)] == 0 {
				c.roles[probeNumber(value)] = probeRoleNumber(probeRoleIn(w.lab.RoleNames[k]))
			}
		}
		if len(c.roles) > 0 {
			return
		}
	}
	c.roles[c.empty[probeRole]] = probeFollower
}

func probeRoleNumber(role string) (number int) {
	for probeRoles[number] != role {
		number++
	}
	return number
}

// role returns 0 if it cannot tell. Numbers without a name are learned from the first election.
func (w *probeWatch) role(now *probeState) int {
	value, before := probeInside(w.value(probeRole)), &w.told.numbers
	switch value.Kind() {
	case reflect.Invalid:
		return 0
	case reflect.String:
		return probeRoleNumber(probeRoleIn(value.String()))
	case reflect.Struct:
		if w.roleType != value.Type() { // This object may have variables that the others lack.
			w.roleType = value.Type()
			w.find()
		}
		return probeRoleNumber(probeRoleIn(value.Type().Name()))
	}
	number, roles := probeNumber(value), probeCounting.roles
	if roles[number] == 0 && len(roles) == 1 && now.numbers[probeVote] == w.me {
		roles[number] = probeCandidate
	} else if roles[number] == 0 && len(roles) == 2 && before[probeRole] == probeCandidate {
		roles[number] = probeLeader
	}
	return roles[number]
}

func (w *probeWatch) progress(variable int, into []int) []int {
	list := w.value(variable)
	if !list.IsValid() || list.Len() == 0 {
		return nil
	}
	into = append(into, make([]int, len(w.peers))...)
	if list.Kind() == reflect.Map {
		for each := list.MapRange(); each.Next(); {
			if peer := probeNumber(each.Key()); 0 <= peer && peer < len(into) {
				into[peer] = probeNumber(each.Value()) + probeCounting.shift
			}
		}
		return into
	}
	for peer := 0; peer < len(into) && peer < list.Len(); peer++ {
		into[peer] = probeNumber(list.Index(peer)) + probeCounting.shift
	}
	return into
}

func probeReadAll() {
	if probeWriteCount > 0 {
		for _, w := range probeWatches {
			w.read()
		}
		probeWriteCount = 0
	}
}

// writer returns the latest assignment to a variable since the state was last read, or nil.
func (w *probeWatch) writer(variable int) *ProbeSite {
	for k := probeWriteCount - 1; w.has(variable) && k >= 0 && k >= probeWriteCount-len(probeWrites); k-- {
		if site := probeWrites[k%len(probeWrites)]; strings.Contains(site.Fields, w.fields[variable].last) {
			return site
		}
	}
	return nil
}

func probeAreEqual(a, b []int) bool {
	for k := 0; k < len(a) && len(a) == len(b); k++ {
		if a[k] != b[k] {
			return false
		}
	}
	return len(a) == len(b)
}

// These save an allocation each time that nothing has changed.
var probeNextBuffer, probeMatchBuffer [16]int

func (w *probeWatch) read() {
	now := probeState{numbers: w.told.numbers}
	n := &now.numbers
	n[probeTerm], n[probeVote] = probeNumber(w.value(probeTerm)), probeNumber(w.value(probeVote))
	if n[probeVote] < 0 || n[probeVote] >= len(w.peers) {
		n[probeVote] = -1
	}
	n[probeRole] = w.role(&now)
	n[probeCommit] = probeNumber(w.value(probeCommit)) + probeCounting.shift - probeCounting.past
	n[probeApplied] = probeNumber(w.value(probeApplied)) + probeCounting.shift - probeCounting.past
	if n[probeRole] == probeLeader || n[probeRole] == 0 {
		now.next, now.match = w.progress(probeNext, probeNextBuffer[:0]), w.progress(probeMatch, probeMatchBuffer[:0])
		w.next = append(w.next[:0], now.next...)
	} else if !w.isTold || w.writer(probeNext) != nil { // A former leader may still act on a late reply.
		next := w.progress(probeNext, probeNextBuffer[:0])
		if w.isTold && !probeAreEqual(next, w.next) {
			now.next = next
		}
		w.next = append(w.next[:0], next...)
	}
	var changed [probeFieldCount]bool
	from := w.readLog(&now)
	changed[probeLog] = from > 0
	changed[probeNext] = now.next != nil && !probeAreEqual(now.next, w.told.next)
	changed[probeMatch] = now.match != nil && !probeAreEqual(now.match, w.told.match)
	for k := range n {
		changed[k] = n[k] != w.told.numbers[k]
	}
	if w.isTold && changed == [probeFieldCount]bool{} {
		return
	}
	now.next, now.match = append(w.told.next[:0], now.next...), append(w.told.match[:0], now.match...)
	w.told, w.isTold = now, true
	line := tapLine{What: "state", Text: w.text(&changed, from), Detail: probeCurrent.text(false)}
	if probeCurrent != nil {
		line.Count = probeCurrent.number
	}
	w.report(line)
}

func (w *probeWatch) storesIndexes() bool {
	log := w.value(probeLog)
	return log.IsValid() && probeCounting.ownIndexes >= 0 && probeMembersOf(log).index >= 0
}

// A probeMembers has the positions of an entry's fields.
type probeMembers struct {
	log         reflect.Type
	term, index int
}

var probeKnownMembers probeMembers

func probeMembersOf(log reflect.Value) probeMembers {
	if t := log.Type(); t != probeKnownMembers.log {
		entry := probePointee(t.Elem())
		probeKnownMembers = probeMembers{t, probeNumberField(entry, "term"), probeNumberField(entry, "index")}
	}
	return probeKnownMembers
}

func probeEntry(log reflect.Value, slot, member int) int {
	if entry := reflect.Indirect(log.Index(slot)); entry.IsValid() {
		return probeNumber(entry.Field(member))
	}
	return -1
}

// locate sets the snapshot's index, and returns the index of the log's first slot, or -1 if that cannot be known.
func (w *probeWatch) locate(log reflect.Value, n *[probeLog]int) int {
	c, size := &probeCounting, log.Len()
	member := probeMembersOf(log).index
	if !c.hasSnapshots {
		if size > c.dummies && member >= 0 && c.ownIndexes >= 0 {
			shift := size - c.dummies - probeEntry(log, size-1, member)
			if shift != 0 && shift != 1 || (c.ownIndexes > 0 && shift != c.ownShift) {
				c.ownIndexes = -1
			} else {
				c.ownIndexes, c.ownShift = 1, shift
			}
		}
		return 1 - c.dummies
	}
	// A dummy entry may have no index, so the last one counts.
	if c.ownIndexes > 0 && size > 0 && (probeEntry(log, size-1, member) > 0 || !w.has(probeSnapshot)) {
		first := probeEntry(log, size-1, member) + c.ownShift - (size - 1)
		if !w.has(probeSnapshot) {
			n[probeSnapshot] = first - 1 + c.dummies
		} else if kept := n[probeSnapshot] + 1 - first; !c.knowsKept && n[probeSnapshot] > 0 && (kept == 0 || kept == 1) {
			c.knowsKept, c.keptEntries = true, kept
		}
		return first
	}
	if !w.has(probeSnapshot) {
		return -1
	} else if n[probeSnapshot] == 0 {
		return 1 - c.dummies
	}
	last := w.told.numbers[probeSnapshot] + len(w.told.terms)
	if kept := size - (last - n[probeSnapshot]); !c.knowsKept && w.isTold && (kept == 0 || kept == 1) {
		c.knowsKept, c.keptEntries = true, kept // The first snapshot is a node's own, which keeps the later entries.
	}
	return n[probeSnapshot] + 1 - c.keptEntries
}

// readLog returns the lowest index at which the log has changed, or 0.
func (w *probeWatch) readLog(now *probeState) int {
	c, n, base := &probeCounting, &now.numbers, w.told.numbers[probeSnapshot]
	if index := probeNumber(w.value(probeSnapshot)); w.has(probeSnapshot) && index > c.empty[probeSnapshot] {
		if !c.hasSnapshots && index-c.empty[probeSnapshot] == w.given {
			c.snapshotShift = -c.empty[probeSnapshot]
		} else if !c.hasSnapshots && index == w.given+1 && probeNamesFirstIndex(w.fields[probeSnapshot].name) {
			c.snapshotShift = -1
		}
		c.hasSnapshots = true
		n[probeSnapshot] = index + c.snapshotShift
	} else if w.has(probeSnapshot) {
		n[probeSnapshot] = 0
	}
	now.terms = w.told.terms
	log := w.value(probeLog)
	if !log.IsValid() {
		return 0
	}
	slice := [2]uintptr{log.Pointer(), uintptr(log.Len())}
	if w.isTold && slice == w.slice && n[probeSnapshot] == base && w.writer(probeLog) == nil {
		return 0
	}
	c.hasSnapshots = c.hasSnapshots || (!w.has(probeSnapshot) && w.given > 0 && slice[1] < w.slice[1])
	w.slice = slice
	first := w.locate(log, n)
	if first < 0 || first > n[probeSnapshot]+1 {
		now.terms, n[probeSnapshotTerm] = nil, -1
		return 0
	}
	member := probeMembersOf(log).term
	slot := n[probeSnapshot] + 1 - first
	if n[probeSnapshotTerm] = probeNumber(w.value(probeSnapshotTerm)); !w.has(probeSnapshotTerm) && 0 < slot && slot <= log.Len() {
		n[probeSnapshotTerm] = probeEntry(log, slot-1, member)
	}
	if n[probeSnapshotTerm] < 0 || n[probeSnapshot] == 0 {
		n[probeSnapshotTerm] = 0
	}
	terms := w.told.terms
	if dropped := n[probeSnapshot] - base; dropped < 0 || dropped > len(terms) {
		terms = nil
	} else {
		terms = terms[dropped:]
	}
	same := 0
	for same < len(terms) && slot+same < log.Len() && terms[same] == probeEntry(log, slot+same, member) {
		same++
	}
	isSame := same == len(terms) && slot+same >= log.Len() && n[probeSnapshot] >= base
	for terms = terms[:same]; slot+len(terms) < log.Len(); {
		terms = append(terms, probeEntry(log, slot+len(terms), member))
	}
	if now.terms = terms; isSame && w.isTold {
		return 0
	}
	return n[probeSnapshot] + 1 + same
}

// text returns a state such as "term=5 vote=2 role=follower commit=7@log.go:31 snapshot=0:0 last=9:5 log=8:5x2@".
func (w *probeWatch) text(changed *[probeFieldCount]bool, from int) string {
	s, text := &w.told, make([]byte, 0, 160)
	add := func(before string, number int) { text = strconv.AppendInt(append(text, before...), int64(number), 10) }
	sign := func(variable int) {
		if !changed[variable] {
			return
		}
		text = append(text, '@')
		if site := w.writer(variable); site != nil {
			text = append(text, site.Function.File...)
			add(":", site.From)
		}
	}
	for variable := probeTerm; variable <= probeApplied; variable++ {
		if variable == probeRole && s.numbers[variable] != 0 {
			text = append(append(text, " role="...), probeRoles[s.numbers[variable]]...)
			sign(variable)
		} else if variable != probeRole && w.has(variable) {
			text = append(append(text, ' '), probeVariables[variable].key...)
			add("=", s.numbers[variable])
			sign(variable)
		}
	}
	base, lastTerm := s.numbers[probeSnapshot], s.numbers[probeSnapshotTerm]
	if knowsLog := w.has(probeLog) && lastTerm >= 0; knowsLog || w.has(probeSnapshot) {
		add(" snapshot=", base)
		add(":", lastTerm)
		sign(probeSnapshot)
		if len(s.terms) > 0 {
			lastTerm = s.terms[len(s.terms)-1]
		}
		if knowsLog {
			add(" last=", base+len(s.terms))
			add(":", lastTerm)
		}
	}
	if from > 0 {
		add(" log=", from)
		for k, end := from-base-1, 0; k < len(s.terms); k = end {
			for end = k; end < len(s.terms) && s.terms[end] == s.terms[k]; {
				end++
			}
			add(":", s.terms[k])
			add("x", end-k)
		}
		sign(probeLog)
	}
	for k, list := range [][]int{s.next, s.match} {
		for peer, index := range list {
			if peer == 0 {
				text = append(append(text, ' '), probeVariables[probeNext+k].key...)
				add("=", index)
			} else {
				add(",", index)
			}
		}
		sign(probeNext + k)
	}
	return strings.TrimSpace(string(text) + w.unsaved())
}

func (w *probeWatch) persistent() probePersistent {
	p := probePersistent{term: probeNumber(w.value(probeTerm)), vote: probeNumber(w.value(probeVote)),
		snapshot: probeNumber(w.value(probeSnapshot))}
	if log := w.value(probeLog); log.IsValid() && log.Len() > 0 {
		p.length, p.lastTerm = log.Len(), probeEntry(log, log.Len()-1, probeMembersOf(log).term)
	}
	return p
}

func (w *probeWatch) unsaved() (text string) {
	now := w.persistent()
	for variable, differs := range [...]bool{probeTerm: now.term != w.saved.term, probeVote: now.vote != w.saved.vote,
		probeSnapshot: now.snapshot != w.saved.snapshot,
		probeLog:      now.length != w.saved.length || now.lastTerm != w.saved.lastTerm} {
		if differs && text == "" {
			text = " unsaved=" + probeVariables[variable].key
		} else if differs {
			text += "," + probeVariables[variable].key
		}
	}
	return text
}
