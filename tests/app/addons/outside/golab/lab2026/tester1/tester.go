// SPDX-License-Identifier: MIT

// Package tester has the two habits of the 2026 tester that matter to the tap.
package tester

import (
	"os"
	"os/exec"
	"path/filepath"

	"lab/labrpc"
)

// Only a server that a test has started has this connection.
var connection *labrpc.ClientEnd

// Annotate sends a remark to the running test.
func Annotate(
	tag string,
	details interface{},
) {
	connection.Call("Tester.Annotate", tag, details)
}

// RunServer runs a program that was built beforehand.
func RunServer(name string) error {
	server := exec.Command(filepath.Join("..", "main", name))
	server.Stdout = os.Stdout
	return server.Run()
}
