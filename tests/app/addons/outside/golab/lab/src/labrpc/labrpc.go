// SPDX-License-Identifier: MIT

// Package labrpc is a small stand-in for a course's network. It has only the names that the tap hooks into.
package labrpc

import (
	"bytes"
	"encoding/gob"
	"math/rand"
	"reflect"
	"strings"
	"sync"
	"sync/atomic"
	"time"
)

type reqMsg struct {
	endname interface{}
	svcMeth string
	args    []byte
	replyCh chan replyMsg
}

type replyMsg struct {
	ok    bool
	reply []byte
}

type Network struct {
	Unreliable            bool
	LongDelays            bool          // a call over a cut link takes up to 3 s to fail
	Latency               time.Duration // one way
	calls                 int32
	routes, open, servers sync.Map
}

type ClientEnd struct {
	network *Network
	name    interface{}
}

type Server struct{ receiver reflect.Value }

func MakeNetwork() *Network                          { return &Network{} }
func MakeServer() *Server                            { return &Server{} }
func MakeService(receiver interface{}) reflect.Value { return reflect.ValueOf(receiver) }
func (s *Server) AddService(receiver reflect.Value)  { s.receiver = receiver }

func (n *Network) MakeEnd(name interface{}) *ClientEnd   { return &ClientEnd{n, name} }
func (n *Network) Connect(end, server interface{})       { n.routes.Store(end, server) }
func (n *Network) Enable(end interface{}, on bool)       { n.open.Store(end, on) }
func (n *Network) AddServer(name interface{}, s *Server) { n.servers.Store(name, s) }
func (n *Network) DeleteServer(name interface{})         { n.servers.Delete(name) }

func (n *Network) GetTotalCount() int { return int(atomic.LoadInt32(&n.calls)) }

func encode(value interface{}) []byte {
	var buffer bytes.Buffer
	if err := gob.NewEncoder(&buffer).Encode(value); err != nil {
		panic(err)
	}
	return buffer.Bytes()
}

func decode(data []byte, value interface{}) bool {
	return gob.NewDecoder(bytes.NewReader(data)).Decode(value) == nil
}

func (e *ClientEnd) Call(method string, args, reply interface{}) bool {
	network, answers := e.network, make(chan replyMsg)
	atomic.AddInt32(&network.calls, 1)
	go network.processReq(reqMsg{e.name, method, encode(args), answers})
	answer := <-answers
	return answer.ok && decode(answer.reply, reply)
}

// travel returns the server at the other end, or nil if the message is lost.
func (n *Network) travel(end interface{}) *Server {
	time.Sleep(n.Latency)
	if n.Unreliable {
		time.Sleep(time.Duration(rand.ExpFloat64() * float64(time.Millisecond)))
	}
	name, _ := n.routes.Load(end)
	server, exists := n.servers.Load(name)
	if open, _ := n.open.Load(end); open != true || !exists || (n.Unreliable && rand.Intn(10) == 0) {
		return nil
	}
	return server.(*Server)
}

func (n *Network) processReq(req reqMsg) {
	var answer replyMsg
	if server := n.travel(req.endname); server != nil {
		answer = server.dispatch(req)
		answer.ok = answer.ok && n.travel(req.endname) == server
	} else if open, _ := n.open.Load(req.endname); n.LongDelays && open != true {
		time.Sleep(time.Duration(rand.Intn(3000)) * time.Millisecond)
	}
	req.replyCh <- answer
}

func (s *Server) dispatch(req reqMsg) replyMsg {
	handler := s.receiver.MethodByName(strings.Split(req.svcMeth, ".")[1])
	args, reply := reflect.New(handler.Type().In(0).Elem()), reflect.New(handler.Type().In(1).Elem())
	decode(req.args, args.Interface())
	handler.Call([]reflect.Value{args, reply})
	return replyMsg{true, encode(reply.Interface())}
}
