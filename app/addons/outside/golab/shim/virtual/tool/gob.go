// SPDX-License-Identifier: MIT

// A lab spends most of its virtual time's cost in encoding/gob. These shortcuts leave all bytes and values the same.

package main

import "path/filepath"

// Most labs encode their whole log for each new entry, and the testers' commands are of type int. Gob looks that type
// up in five tables for each of them.
const gobIntShortcut = `package gob
import ("math/bits"; "reflect")
var simIntType = reflect.TypeOf(0)
func simEncodeInt(b *encBuffer, holder reflect.Value) bool {
	value := holder.Elem()
	if value.Kind() != reflect.Int || value.Type() != simIntType {
		return false
	}
	// The type's name and id, the length of the rest, the field's number, and the value with its sign in the last bit.
	number := uint64(value.Int()<<1 ^ value.Int()>>63)
	text, size := [16]byte{3, 'i', 'n', 't', 4, 2, 0, byte(number)}, 0
	if number >= 0x80 {
		size = (bits.Len64(number) + 7) / 8
		text[5], text[7] = byte(2+size), byte(-size)
		for k := size; k > 0; k, number = k-1, number>>8 {
			text[7+k] = byte(number)
		}
	}
	b.Write(text[:8+size])
	return true
}
`

// Each RPC has a new decoder, which would compile a reader for the same few definitions of types again.
const gobTypeShortcut = `package gob
import ("reflect"; "sync")
var simWireTypes sync.Map // by their bytes; nobody changes them
func (dec *Decoder) simWireType(fresh *wireType) *wireType {
	const maxSize = 1024 // A definition inside an interface's value can be followed by a whole log.
	var data string
	if dec.buf.Len() <= maxSize {
		data = string(dec.buf.Bytes())
	}
	if known, ok := simWireTypes.Load(data); ok {
		dec.buf.Drop(len(data))
		return known.(*wireType)
	}
	if dec.decodeValue(tWireType, reflect.ValueOf(fresh)); data != "" && dec.err == nil && dec.buf.Len() == 0 {
		simWireTypes.Store(data, fresh)
	}
	return fresh
}
`

// speedUpGob leaves out a shortcut that does not fit this Go.
func speedUpGob(files overlay, source string) {
	gob := filepath.Join(source, "encoding", "gob")
	if files.replace(filepath.Join(gob, "encode.go"),
		`^func \(enc \*Encoder\) encodeInterface\(b \*encBuffer, iv reflect\.Value\) \{$`,
		"$0 if simEncodeInt(b, iv) { return };") {
		files[filepath.Join(gob, "raftarium_int.go")] = gobIntShortcut
	}
	if files.replace(filepath.Join(gob, "decoder.go"),
		`^\tdec\.decodeValue\(tWireType, reflect\.ValueOf\(wire\)\)$`, "\twire = dec.simWireType(wire)") {
		files[filepath.Join(gob, "raftarium_types.go")] = gobTypeShortcut
	}
}
