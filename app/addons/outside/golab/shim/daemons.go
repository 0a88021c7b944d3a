// SPDX-License-Identifier: MIT

//go:build faketime
// +build faketime

// In virtual time, the tester's daemons are goroutines, and their Unix sockets are buffers.

package labrpc

import (
	"errors"
	"io"
	"net"
	"os"
	"os/exec"
	"path/filepath"
	"runtime"
	"sync"
)

// TapDaemons has the main function of each program that the test can start.
var TapDaemons = map[string]func(){}

var (
	tapDaemonNodes = map[int]*tapNode{} // by process; needs tapMutex
	tapSocketMutex sync.Mutex           // guards the rest, and all streams
	tapListeners   = map[string]*tapListener{}
	tapSockets     = map[int][]io.Closer{} // by process
	errTapClosed   = errors.New("use of closed network connection")
)

func init() {
	net.SimListen, net.SimDial, exec.SimStart, os.SimKill = tapListen, tapDial, tapStartDaemon, tapKillDaemon
}

// A daemon's process id is the negative of its number in the runtime.
func tapStartDaemon(command *exec.Cmd) bool {
	main := TapDaemons[filepath.Base(command.Path)]
	if main == nil {
		return false
	}
	started := make(chan int, 1)
	tapMutex.Lock()
	node := tapNewborn()
	tapMutex.Unlock()
	go func() {
		tapMutex.Lock()
		process := runtime.SimSpawn()
		tapDaemonNodes[process] = node
		tapMutex.Unlock()
		started <- process
		os.Args = command.Args // a daemon reads them before it first blocks
		main()
	}()
	command.Process = &os.Process{Pid: -<-started}
	return true
}

func tapKillDaemon(target *os.Process) bool {
	process := -target.Pid
	if target.Pid == os.Getpid() {
		process = runtime.SimProcess()
	}
	if process <= 0 {
		return false
	}
	runtime.SimKill(process)
	tapSocketMutex.Lock()
	sockets := tapSockets[process]
	delete(tapSockets, process)
	tapSocketMutex.Unlock()
	for _, socket := range sockets {
		socket.Close()
	}
	return true
}

// A tapStream is one direction of a connection. A write never blocks.
type tapStream struct {
	unread   []byte
	isClosed bool
	changed  *sync.Cond
}

type tapConn struct {
	net.Conn // nil: the tester uses no deadlines or addresses
	in, out  *tapStream
}

func (c *tapConn) Read(buffer []byte) (int, error) {
	tapSocketMutex.Lock()
	defer tapSocketMutex.Unlock()
	for len(c.in.unread) == 0 && len(buffer) > 0 {
		if c.in.isClosed {
			return 0, io.EOF
		}
		c.in.changed.Wait()
	}
	size := copy(buffer, c.in.unread)
	c.in.unread = c.in.unread[size:]
	return size, nil
}

func (c *tapConn) Write(data []byte) (int, error) {
	tapSocketMutex.Lock()
	defer tapSocketMutex.Unlock()
	if c.out.isClosed {
		return 0, errTapClosed
	}
	c.out.unread = append(c.out.unread, data...)
	c.out.changed.Broadcast()
	return len(data), nil
}

func (c *tapConn) Close() error {
	tapSocketMutex.Lock()
	defer tapSocketMutex.Unlock()
	for _, stream := range []*tapStream{c.in, c.out} {
		stream.isClosed = true
		stream.changed.Broadcast()
	}
	return nil
}

type tapListener struct {
	name    string
	process int
	waiting chan net.Conn
}

func tapListen(name string) (net.Listener, error) {
	const backlog = 1024
	tapSocketMutex.Lock()
	defer tapSocketMutex.Unlock()
	l := &tapListener{name, runtime.SimProcess(), make(chan net.Conn, backlog)}
	tapListeners[name], tapSockets[l.process] = l, append(tapSockets[l.process], l)
	return l, nil
}

func (l *tapListener) Accept() (net.Conn, error) {
	if conn, isOpen := <-l.waiting; isOpen {
		return conn, nil
	}
	return nil, errTapClosed
}

func (l *tapListener) Close() error {
	tapSocketMutex.Lock()
	defer tapSocketMutex.Unlock()
	if tapListeners[l.name] == l {
		delete(tapListeners, l.name)
		close(l.waiting)
	}
	return nil
}

func (l *tapListener) Addr() net.Addr { return &net.UnixAddr{Name: l.name, Net: "unix"} }

func tapDial(name string) (net.Conn, error) {
	tapSocketMutex.Lock()
	defer tapSocketMutex.Unlock()
	l := tapListeners[name]
	if l == nil || len(l.waiting) == cap(l.waiting) {
		return nil, errors.New("connection refused")
	}
	one, other := &tapStream{changed: sync.NewCond(&tapSocketMutex)}, &tapStream{changed: sync.NewCond(&tapSocketMutex)}
	own, theirs, process := &tapConn{in: one, out: other}, &tapConn{in: other, out: one}, runtime.SimProcess()
	tapSockets[process] = append(tapSockets[process], own)
	tapSockets[l.process] = append(tapSockets[l.process], theirs)
	l.waiting <- theirs
	return own, nil
}
