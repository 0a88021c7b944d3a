// SPDX-License-Identifier: MIT

//go:build !faketime
// +build !faketime

// In real time, each cluster has one TCP connection to Raftarium. Goroutines of its own read and write it.

package labrpc

import (
	"bufio"
	"encoding/json"
	"log"
	"net"
	"os"
	"runtime"
	"time"
)

const tapIsVirtual = false

func tapAlone(f func()) { f() }

func tapChargeEncoding(int) {}

func tapNoteLabels(*tapNode) {}

// lastTurn finds nothing, because only virtual time has probes.
func (*tapNode) lastTurn([]runtime.Frame) tapLine { return tapLine{} }

// tapOwnNode returns the node of a server that runs as a process of its own, and nil in the tester.
func tapOwnNode() *tapNode { return tapSelf }

type tapLink struct {
	conn  net.Conn
	lines chan tapLine
}

func (c *tapCluster) connect(hello tapLine) {
	conn, err := net.Dial("tcp", os.Getenv("RAFTARIUM"))
	if err != nil {
		log.Fatal("cannot reach Raftarium: ", err)
	}
	// The queue holds a whole test, so that a busy Raftarium does not change its timing.
	c.link = &tapLink{conn, make(chan tapLine, 1<<15)}
	go c.link.write()
	hello.Token = os.Getenv("RAFTARIUM_TOKEN")
	c.link.send(hello)
	in := json.NewDecoder(conn)
	var order tapLine
	c.waits = in.Decode(&order) == nil && order.Type == "wait"
	c.began = time.Now()
	go func() {
		for line := (tapLine{}); in.Decode(&line) == nil; line = (tapLine{}) {
			c.obey(line)
		}
		conn.Close()
		close(c.closed)
	}()
}

func (link *tapLink) send(line tapLine) { link.lines <- line }

// close returns when Raftarium has read everything, or has stopped reading.
func (link *tapLink) close(closed chan struct{}) {
	const patience = 5 * time.Second
	close(link.lines)
	select {
	case <-closed:
	case <-time.After(patience):
	}
}

func (link *tapLink) write() {
	var entries tapEntries
	out := bufio.NewWriterSize(link.conn, 1<<16)
	for line := range link.lines {
		out.Write(line.encode(&entries)) // the reader notices a broken connection
		if len(link.lines) == 0 {
			out.Flush()
		}
	}
}
