// SPDX-License-Identifier: MIT

//go:build faketime
// +build faketime

// Finds the variables of Figure 2 in the student's Raft struct, by their names and types.

package labrpc

import (
	"os"
	"reflect"
	"regexp"
	"strings"
)

const (
	probeTerm = iota
	probeVote
	probeRole
	probeCommit
	probeApplied
	probeSnapshot
	probeSnapshotTerm
	probeLog
	probeNext
	probeMatch
	probeFieldCount
)

// Each variable has a key in reports, a name for --field, and the names that labs give it, the most telling first.
// Those are in lower case, and may begin with the name of the enclosing field, as in "snapshot.index".
var probeVariables = [probeFieldCount]struct{ key, standard, names string }{
	{"term", "currentterm", `(current|curr?|my|latest)term (raft)?term(id)?`},
	{"vote", "votedfor", `(current|last)?voted?(for|to)(id|peer)? voted?((candidate)?id)?`},
	{"role", "role", `(current|curr?|my|raft|server|node|peer)?(role|state|status|identity|character|mode)`},
	{"commit", "commitindex", `(last)?commit+(ed)?(log)?(index|id) (last)?commit+(ed)?`},
	{"applied", "lastapplied", `lastappl(ied|y)(log)?(index|id)? appl(ied|y)index applied`},
	{"snapshot", "lastincludedindex", `(last)?(snap(shot)?)?(last)?included?(log)?index ` +
		`(log)?(base(index)?|index0|offset|(first|start)(log)?index) (last)?snap(shot)?(last|end|log)*index`},
	{"snapshotTerm", "lastincludedterm",
		`(last)?(snap(shot)?)?(last)?included?(log)?term (log)?baseterm (last)?snap(shot)?(last|end|log)*term`},
	{"log", "log", `(raft)?logs?|(log)?entr(ies|ys?)(list)?|ents? .*(log|entr).*`},
	{"next", "nextindex", `(peers?|follower)?next(log)?(index(e?s)?|indices|ids?) next`},
	{"match", "matchindex", `(peers?|follower)?match(ed)?(log)?(index(e?s)?|indices|ids?) match(ed)?`},
}

var (
	// A message that waits to be sent has fields such as SnapshotIndex, which are not the node's.
	probeMessageType = regexp.MustCompile(`(?i)(msg|message|args|reply|request|response|persister)$`)
	// The "term" of a vote or of a snapshot is not the current one.
	probeOtherOwner = regexp.MustCompile(`snap|vote|log|entr|pending`)
	// A field with such a name may hold the snapshot's last index, or the one after it.
	probeFirstIndex = regexp.MustCompile(`(?i)(offset|first|start)[^.]*$`)

	probePatterns [probeFieldCount][]*regexp.Regexp
	probeNamed    = map[string]string{} // by --field
	probeRanks    = map[[2]string][probeFieldCount]int{}
)

func probeLetters(name string) string {
	return strings.Replace(strings.Replace(strings.ToLower(name), "_", "", -1), "idx", "index", -1)
}

func init() {
	for _, pair := range strings.Split(os.Getenv("RAFTARIUM_FIELDS"), ",") {
		if parts := strings.Split(probeLetters(strings.Replace(pair, ".", "", -1)), "="); len(parts) == 2 {
			probeNamed[parts[0]] = parts[1]
		}
	}
	for k, variable := range probeVariables {
		for _, pattern := range strings.Fields(variable.names) {
			if probesAreOn {
				probePatterns[k] = append(probePatterns[k], regexp.MustCompile("^(?:"+pattern+")$"))
			}
		}
	}
}

// probeRank says how well a field's name fits each variable. 0 means that it does not.
func probeRank(owner, name string) (ranks [probeFieldCount]int) {
	const best = 10
	key := [2]string{owner, name}
	if known, isKnown := probeRanks[key]; isKnown {
		return known
	}
	alone, joined := probeLetters(name), probeLetters(owner+name)
	named := probeNamed[joined]
	if named == "" {
		named = probeNamed[alone]
	}
	probeHide(false)
	for k, variable := range probeVariables {
		if named == variable.standard || (k == probeTerm && named == "term") {
			ranks[k] = best
		}
		for place, pattern := range probePatterns[k] {
			fitsAlone := pattern.MatchString(alone) && (place == 0 || k == probeLog || k == probeSnapshot ||
				k == probeCommit || k == probeApplied || !probeOtherOwner.MatchString(probeLetters(owner)))
			if named == "" && ranks[k] == 0 && (fitsAlone || pattern.MatchString(joined)) {
				ranks[k] = best - 1 - place
			}
		}
	}
	probeHide(true)
	probeRanks[key] = ranks
	return ranks
}

// A probeField is the way from the Raft to one variable.
type probeField struct {
	name    string // as in "log.entries"; empty if the variable was not found
	last    string // " entries ", as in ProbeSite.Fields
	rank    int
	owners  []reflect.Type
	indexes []int
}

// probeInside looks through pointers, interfaces and the types of sync/atomic. Its result is invalid for nil.
func probeInside(value reflect.Value) reflect.Value {
	for {
		switch kind := value.Kind(); {
		case kind == reflect.Ptr || kind == reflect.Interface:
			value = value.Elem()
		case kind == reflect.Struct && value.Type().PkgPath() == "sync/atomic":
			value = value.Field(value.NumField() - 1)
		default:
			return value
		}
	}
}

// of returns an invalid value while the variable does not exist, as with a follower that has no leader's object.
func (field *probeField) of(raft reflect.Value) (value reflect.Value) {
	for k, index := range field.indexes {
		if raft.Kind() != reflect.Struct || raft.Type() != field.owners[k] {
			return reflect.Value{}
		}
		if value = raft.Field(index); k+1 < len(field.indexes) {
			raft = probeInside(value)
		}
	}
	return value
}

func probeIsInteger(kind reflect.Kind) bool { return reflect.Int <= kind && kind <= reflect.Uint64 }

// probeNumber returns -1 for a value that is no number, such as a nil pointer.
func probeNumber(value reflect.Value) int {
	switch value = probeInside(value); {
	case reflect.Int <= value.Kind() && value.Kind() <= reflect.Int64:
		return int(value.Int())
	case probeIsInteger(value.Kind()):
		return int(value.Uint())
	}
	return -1
}

func probePointee(t reflect.Type) reflect.Type {
	if t.Kind() == reflect.Ptr {
		return t.Elem()
	}
	return t
}

func probeHoldsNumber(t reflect.Type) bool {
	if t = probePointee(t); t.Kind() == reflect.Struct && t.PkgPath() == "sync/atomic" {
		t = t.Field(t.NumField() - 1).Type
	}
	return probeIsInteger(t.Kind())
}

// probeNumberField returns the position of a struct's number whose name contains this word, or -1.
func probeNumberField(t reflect.Type, word string) int {
	for k := 0; t.Kind() == reflect.Struct && k < t.NumField(); k++ {
		name := probeLetters(t.Field(k).Name)
		fits := strings.Contains(name, word) || probeNamed[name] == word
		if fits && probeIsInteger(t.Field(k).Type.Kind()) {
			return k
		}
	}
	return -1
}

func probeCanBe(variable int, t reflect.Type) bool {
	kind := t.Kind()
	switch variable {
	case probeRole:
		return probeHoldsNumber(t) || kind == reflect.String || kind == reflect.Interface ||
			probePointee(t).PkgPath() == "sync/atomic"
	case probeLog:
		return kind == reflect.Slice && probeNumberField(probePointee(t.Elem()), "term") >= 0
	case probeNext, probeMatch:
		isList := kind == reflect.Slice || kind == reflect.Array || (kind == reflect.Map && probeHoldsNumber(t.Key()))
		return isList && probeHoldsNumber(t.Elem())
	}
	return probeHoldsNumber(t)
}

// probeFind improves on the fields that are known. Of two equal names, it takes the one that is nested less deeply.
func probeFind(fields *[probeFieldCount]probeField, value reflect.Value, way probeField) {
	const maxDepth, perRank = 3, 10
	t, depth := value.Type(), len(way.indexes)
	for k := 0; k < t.NumField(); k++ {
		member := t.Field(k)
		field := probeField{name: strings.TrimPrefix(way.name+"."+member.Name, "."), last: " " + member.Name + " ",
			owners: append(way.owners[:depth:depth], t), indexes: append(way.indexes[:depth:depth], k)}
		for variable, rank := range probeRank(strings.TrimSpace(way.last), member.Name) {
			if field.rank = rank*perRank - depth; field.rank > fields[variable].rank && probeCanBe(variable, member.Type) {
				fields[variable] = field
			}
		}
		inner := probeInside(value.Field(k))
		if !inner.IsValid() && member.Type.Kind() == reflect.Ptr {
			inner = reflect.Zero(member.Type.Elem())
		}
		raft := field.owners[0]
		if inner.Kind() == reflect.Struct && depth+1 < maxDepth && inner.Type() != raft &&
			(inner.Type().PkgPath() == raft.PkgPath() || inner.Type().Name() == "") && !probeIsMessage(inner.Type()) {
			probeFind(fields, inner, field)
		}
	}
}

func probeIsMessage(t reflect.Type) bool {
	probeHide(false)
	defer probeHide(true)
	return probeMessageType.MatchString(t.Name())
}

func probeNamesFirstIndex(name string) bool {
	probeHide(false)
	defer probeHide(true)
	return probeFirstIndex.MatchString(name)
}

// probeRoleIn returns the role that a text, or the name of a type or constant, stands for, or nothing.
func probeRoleIn(name string) string {
	name = probeLetters(name)
	for _, role := range []string{"precandidate", "candidate", "follower", "leader"} {
		if strings.Contains(name, role) {
			return role
		}
	}
	return ""
}
