// SPDX-License-Identifier: MIT

// Many leaders send the same hundreds of entries again and again. So each entry of a long list is reported only once,
// in a line's "entries", which number them from 0. In a body, {"#":[4,5,9]} then stands for three of them.

package labrpc

import (
	"bytes"
	"strconv"
	"strings"
)

// The beginning of each list is written out, because Raftarium quotes a message that it cannot read.
const tapSpelledOut = 2

type tapEntries struct {
	shape  string // the fields of an entry; other lists are written out
	byData map[string]*tapEntry
	fresh  []byte // JSON values, each after a comma
}

type tapEntry struct {
	number int
	data   []byte    // nil if it defines a type, which must be read each time
	next   *tapEntry // in the latest list that had one
}

func (known *tapEntries) holds(t tapGobType) bool {
	if known == nil || t.kind != tapStruct {
		return false
	}
	shape := strings.Join(t.names, "")
	if known.byData == nil {
		known.shape, known.byData = shape, map[string]*tapEntry{}
	}
	return known.shape == shape
}

func (known *tapEntries) read(g *tapGob, id int64, expected *tapEntry) *tapEntry {
	if expected != nil && expected.data != nil && bytes.HasPrefix(g.in, expected.data) {
		g.take(uint64(len(expected.data)))
		return expected
	}
	again, types := tapGob{in: g.in, types: g.types}, len(g.types)
	g.skip(id)
	data := again.in[:len(again.in)-len(g.in)]
	entry := known.byData[string(data)]
	if entry == nil {
		again.value(id)
		known.fresh = append(append(known.fresh, ','), again.out...)
		entry = &tapEntry{number: len(known.byData)}
		if known.byData[string(data)] = entry; len(g.types) == types {
			entry.data = append(entry.data, data...)
		}
	}
	return entry
}

// writeNumbers writes the rest of a list.
func (known *tapEntries) writeNumbers(g *tapGob, id int64, count uint64) {
	g.write(`{"#":[`)
	for entry := new(tapEntry); count > 0; count-- {
		entry.next = known.read(g, id, entry.next)
		entry = entry.next
		g.out = append(strconv.AppendInt(g.out, int64(entry.number), 10), ',')
	}
	g.out = append(g.out[:len(g.out)-1], "]}"...)
}
