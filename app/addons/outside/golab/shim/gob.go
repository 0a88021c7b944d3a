// SPDX-License-Identifier: MIT

package labrpc

import (
	"encoding/json"
	"fmt"
	"math"
	"math/bits"
	"strconv"
	"strings"
)

// The tap reads the bytes that were really sent. Package encoding/gob cannot decode them without their Go types, which
// the network does not know. This reader follows the format in that package's documentation.
type tapGob struct {
	in, out []byte
	types   map[int64]tapGobType
	entries *tapEntries // nil to write all lists out
	beyond  int         // the number of bytes after the message whose length was read last
}

type tapGobType struct {
	kind      int
	key, elem int64
	names     []string // quoted
	fields    []int64
}

// The predefined type ids.
const (
	tapBool = iota + 1
	tapInt
	tapUint
	tapFloat
	tapBytes
	tapString
	tapComplex
	tapInterface
)

// The kinds of defined types. Later kinds encode themselves as bytes.
const (
	tapArray = iota + 1
	tapSlice
	tapStruct
	tapMap
)

// tapGobToJSON returns nil if the bytes are malformed. It shortens strings, and gives only the size of byte slices.
func tapGobToJSON(data []byte, entries *tapEntries) (text []byte) {
	defer func() { _ = recover() }()
	g := tapGob{in: data, out: make([]byte, 0, 256), types: map[int64]tapGobType{}, entries: entries}
	g.unsigned() // the length
	g.topValue(g.typeID())
	return g.out
}

// tapGobOutline lists the numbers and the lengths of the lists in a persisted state: "3, -1, [12]". It also returns
// the sum of these lengths.
func tapGobOutline(data []byte) (outline string, entries int) {
	var parts []string
	defer func() {
		_ = recover()
		outline = tapShort(strings.Join(parts, ", "))
	}()
	g := tapGob{in: data, types: map[int64]tapGobType{}}
	addLength := func() {
		peek := g
		length := int(peek.unsigned())
		parts, entries = append(parts, fmt.Sprintf("[%d]", length)), entries+length
	}
	var add func(id int64)
	add = func(id int64) {
		t := g.types[id]
		if t.kind == tapStruct {
			next := int(g.unsigned()) - 1
			for field, id := range t.fields {
				if field == next {
					add(id)
					next += int(g.unsigned())
				} else if id == tapInt || id == tapUint {
					parts = append(parts, "0")
				}
			}
			return
		}
		if t.kind == tapSlice || t.kind == tapMap {
			addLength()
		}
		if id != tapInt && id != tapUint {
			g.skip(id)
			return
		}
		g.out = g.out[:0]
		g.value(id)
		parts = append(parts, string(g.out))
	}
	for len(g.in) > 0 {
		g.messageLength()
		id := g.typeID()
		if g.types[id].kind != tapStruct {
			g.unsigned()
		}
		if rest := g.in[len(g.in)-g.beyond:]; g.types[id].kind == tapSlice && tapBeginsValue(rest) {
			addLength()
			g.in = rest // Walking through a long log would cost an eighth of the test's time.
		} else {
			add(id)
		}
	}
	return outline, entries
}

// tapBeginsValue is false if these messages might continue the value before them. Gob splits a value where it defines
// the type of an interface's content, and goes on with the id of a type that is not predefined.
func tapBeginsValue(messages []byte) bool {
	if len(messages) == 0 {
		return true
	}
	g := tapGob{in: messages}
	g.unsigned() // the length
	id := g.signed()
	return 0 < id && id < tapInterface
}

func (g *tapGob) messageLength() {
	length := int(g.unsigned())
	g.beyond = len(g.in) - length
}

func (g *tapGob) take(size uint64) []byte {
	rest := g.in[size:]
	taken := g.in[:size]
	g.in = rest
	return taken
}

func (g *tapGob) unsigned() (value uint64) {
	first := g.take(1)[0]
	if first < 0x80 {
		return uint64(first)
	}
	for _, b := range g.take(uint64(-first)) {
		value = value<<8 | uint64(b)
	}
	return value
}

func (g *tapGob) signed() int64 {
	value := g.unsigned()
	return int64(value>>1) ^ -int64(value&1)
}

// eachField numbers the fields of a struct from 1. Fields with zero values are absent.
func (g *tapGob) eachField(read func(field int)) {
	field := 0
	for delta := g.unsigned(); delta != 0; delta = g.unsigned() {
		field += int(delta)
		read(field)
	}
}

func (g *tapGob) nameAndID() (name string, id int64) {
	g.eachField(func(field int) {
		if field == 1 {
			name = string(g.take(g.unsigned()))
		} else {
			id = g.signed()
		}
	})
	return name, id
}

// typeID reads the definitions that precede a value, and the value's type.
func (g *tapGob) typeID() int64 {
	id := g.signed()
	for ; id < 0; id = g.signed() {
		g.eachField(func(kind int) { g.types[-id] = g.definition(kind) })
		g.messageLength()
	}
	return id
}

func (g *tapGob) definition(kind int) tapGobType {
	t := tapGobType{kind: kind}
	g.eachField(func(field int) {
		switch {
		case field == 1:
			g.nameAndID()
		case kind == tapStruct:
			for count := g.unsigned(); count > 0; count-- {
				name, id := g.nameAndID()
				t.names, t.fields = append(t.names, strconv.Quote(name)), append(t.fields, id)
			}
		case kind == tapMap && field == 2:
			t.key = g.signed()
		case kind == tapArray && field == 3:
			g.signed() // the length, which each value repeats
		default:
			t.elem = g.signed()
		}
	})
	return t
}

func (g *tapGob) write(text string) {
	g.out = append(g.out, text...)
}

func tapShort(text string) string {
	if len(text) > 200 {
		return text[:200]
	}
	return text
}

func (g *tapGob) quote(text string) {
	quoted, _ := json.Marshal(tapShort(text))
	g.out = append(g.out, quoted...)
}

func (g *tapGob) topValue(id int64) {
	if id <= tapInterface || g.types[id].kind != tapStruct {
		g.unsigned()
	}
	g.value(id)
}

func (g *tapGob) float() float64 {
	return math.Float64frombits(bits.ReverseBytes64(g.unsigned()))
}

func (g *tapGob) value(id int64) {
	var t tapGobType
	if id > tapInterface {
		t = g.types[id]
	}
	switch {
	case id == tapBool:
		g.out = strconv.AppendBool(g.out, g.unsigned() != 0)
	case id == tapInt:
		g.out = strconv.AppendInt(g.out, g.signed(), 10)
	case id == tapUint:
		g.out = strconv.AppendUint(g.out, g.unsigned(), 10)
	case id == tapFloat:
		g.quote(fmt.Sprint(g.float()))
	case id == tapComplex:
		g.quote(fmt.Sprint(complex(g.float(), g.float())))
	case id == tapString:
		g.quote(string(g.take(g.unsigned())))
	case id == tapInterface:
		if name := g.take(g.unsigned()); len(name) == 0 {
			g.write("null")
			return
		}
		concrete := g.typeID()
		g.unsigned() // the length
		g.topValue(concrete)
	case t.kind == tapStruct:
		g.object(t)
	case t.kind == tapArray || t.kind == tapSlice || t.kind == tapMap:
		g.list(t)
	default:
		g.quote(fmt.Sprint(len(g.take(g.unsigned())), " bytes"))
	}
}

// skip passes a value quickly, because most labs persist their whole log for each entry.
func (g *tapGob) skip(id int64) {
	switch {
	case id <= tapFloat:
		g.unsigned()
	case id == tapComplex:
		g.unsigned()
		g.unsigned()
	case id == tapInterface:
		if name := g.take(g.unsigned()); len(name) > 0 {
			concrete := g.typeID()
			g.unsigned() // the length
			if concrete <= tapInterface || g.types[concrete].kind != tapStruct {
				g.unsigned()
			}
			g.skip(concrete)
		}
	case id < tapInterface:
		g.take(g.unsigned())
	default:
		g.skipDefined(g.types[id])
	}
}

func (g *tapGob) skipDefined(t tapGobType) {
	switch t.kind {
	case tapStruct:
		for field := int(g.unsigned()) - 1; field >= 0; {
			g.skip(t.fields[field])
			delta := int(g.unsigned())
			if field += delta; delta == 0 {
				break
			}
		}
	case tapArray, tapSlice, tapMap:
		element := g.types[t.elem]
		for count := g.unsigned(); count > 0; count-- {
			if t.kind == tapMap {
				g.skip(t.key)
			}
			if element.kind == tapStruct {
				g.skipDefined(element)
			} else {
				g.skip(t.elem)
			}
		}
	default:
		g.take(g.unsigned())
	}
}

// list writes a map as its keys and values in turn.
func (g *tapGob) list(t tapGobType) {
	g.write("[")
	for count, written := g.unsigned(), 0; count > 0; count, written = count-1, written+1 {
		if written == tapSpelledOut && t.kind != tapMap && g.entries.holds(g.types[t.elem]) {
			g.entries.writeNumbers(g, t.elem, count)
			break
		}
		if t.kind == tapMap {
			g.value(t.key)
			g.write(",")
		}
		g.value(t.elem)
		if count > 1 {
			g.write(",")
		}
	}
	g.write("]")
}

// bytes looks inside a field that holds nothing but an encoded list, because some labs send their entries that way.
func (g *tapGob) bytes() {
	data := g.take(g.unsigned())
	if list := tapEncodedList(data); list != nil {
		g.out = append(g.out, list...)
	} else {
		g.quote(fmt.Sprint(len(data), " bytes"))
	}
}

func tapEncodedList(data []byte) (text []byte) {
	defer func() { _ = recover() }()
	g := tapGob{in: data, types: map[int64]tapGobType{}}
	g.unsigned() // the length
	id := g.typeID()
	if list := g.types[id]; list.kind != tapSlice || g.types[list.elem].kind != tapStruct {
		return nil
	}
	if g.topValue(id); len(g.in) > 0 {
		return nil
	}
	return g.out
}

func (g *tapGob) object(t tapGobType) {
	g.write("{")
	next := int(g.unsigned()) - 1
	for field, id := range t.fields {
		if field > 0 {
			g.write(",")
		}
		g.out = append(append(g.out, t.names[field]...), ':')
		switch {
		case field == next && id == tapBytes && g.entries != nil:
			g.bytes()
			next += int(g.unsigned())
		case field == next:
			g.value(id)
			next += int(g.unsigned())
		case id == tapBool:
			g.write("false")
		case id == tapInt || id == tapUint:
			g.write("0")
		case id == tapString:
			g.write(`""`)
		default:
			g.write("null")
		}
	}
	g.write("}")
}
