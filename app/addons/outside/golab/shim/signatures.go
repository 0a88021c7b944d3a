// SPDX-License-Identifier: MIT

// labrpc and play mode call a lab's functions by reflection, so Go's compiler checks none of those calls. The checks
// here stop a wrong one at a place from which the message can name the mistake.

package labrpc

import (
	"fmt"
	"reflect"
	"strings"
	"sync/atomic"
)

// tapOtherSignature ends the program. ownerror.cpp knows these words.
func tapOtherSignature(function string) {
	panic("other signature: " + function)
}

// tapIsCourseMake says whether play mode can call a function in the way that the course's tester calls Make.
func tapIsCourseMake(t reflect.Type) bool {
	required := t.NumIn()
	if t.IsVariadic() {
		required--
	}
	return required == 4 && t.NumOut() > 0 && reflect.TypeOf([]*ClientEnd{}).AssignableTo(t.In(0)) &&
		t.In(1) == reflect.TypeOf(0) && t.In(2).Kind() == reflect.Ptr && t.In(3).Kind() == reflect.Chan &&
		tapMessageType(t.In(3)).Kind() == reflect.Struct
}

// tapMessageType returns the type of the messages on an applyCh, which may carry pointers to them.
func tapMessageType(channel reflect.Type) reflect.Type {
	if channel.Elem().Kind() == reflect.Ptr {
		return channel.Elem().Elem()
	}
	return channel.Elem()
}

type tapHandler struct {
	service reflect.Type
	prefix  string // as in "Raft."
	name    string // as in "Raft.RequestVote"
	args    reflect.Type
}

// tapHandlers holds a []tapHandler. Each Call reads it, and a lock there would hide the lab's data races.
var tapHandlers atomic.Value

// tapNoteService is called by MakeService.
func tapNoteService(receiver interface{}) {
	tapMutex.Lock()
	defer tapMutex.Unlock()
	service := reflect.TypeOf(receiver)
	known, _ := tapHandlers.Load().([]tapHandler)
	for _, handler := range known {
		if handler.service == service {
			return
		}
	}
	handlers := append([]tapHandler{}, known...)
	prefix := service.String()[strings.LastIndex(service.String(), ".")+1:] + "."
	for k := 0; k < service.NumMethod(); k++ {
		if method := service.Method(k); method.Type.NumIn() == 3 && method.Type.NumOut() == 0 {
			handlers = append(handlers, tapHandler{service, prefix, prefix + method.Name, method.Type.In(1)})
		}
	}
	tapHandlers.Store(handlers)
}

// tapMistakeIn returns what is wrong with the arguments of a Call, or nothing. labrpc would crash on these mistakes
// too, but mostly in the receiver's goroutine, whose stack has no line of the student's.
func tapMistakeIn(name string, args, reply interface{}) string {
	mistake := ""
	handlers, _ := tapHandlers.Load().([]tapHandler)
	for _, handler := range handlers {
		if handler.name != name {
			if mistake == "" && strings.HasPrefix(name, handler.prefix) {
				mistake = fmt.Sprintf("Call names %s, but there is no such handler", name)
			}
			continue
		}
		given := reflect.TypeOf(args)
		if args == nil || given.AssignableTo(handler.args) { // Two services may have one name.
			mistake = ""
			break
		}
		mistake = fmt.Sprintf("Call passes %v, but %s takes %v", given, name, handler.args)
		if reflect.PtrTo(given) == handler.args {
			mistake += ". Put & before that argument"
		}
	}
	if t := reflect.TypeOf(reply); mistake == "" && t != nil && t.Kind() != reflect.Ptr {
		mistake = fmt.Sprintf("Call needs a pointer to the reply of %s. Put & before that argument", name)
	}
	return mistake
}
