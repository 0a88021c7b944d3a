// SPDX-License-Identifier: MIT

package raft

import (
	"io"
	"net"
	"os/exec"
	"path/filepath"
	"testing"
	"time"
)

func TestDaemon(t *testing.T) {
	socket := filepath.Join(t.TempDir(), "socket")
	server := exec.Command(filepath.Join("..", "main", "echod"), socket)
	if err := server.Start(); err != nil {
		t.Fatal(err)
	}
	time.Sleep(2500 * time.Millisecond)
	conn, err := net.Dial("unix", socket)
	if err != nil {
		t.Fatal(err)
	}
	echo := make([]byte, 4)
	conn.Write([]byte("ping"))
	if io.ReadFull(conn, echo); string(echo) != "ping" {
		t.Fatalf("got %q", echo)
	}
	server.Process.Kill()
	server.Wait()
	time.Sleep(time.Minute)
	if _, err := conn.Read(echo); err != io.EOF {
		t.Fatalf("a killed server's socket gave %v", err)
	}
}
