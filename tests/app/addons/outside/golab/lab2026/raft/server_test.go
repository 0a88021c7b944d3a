// SPDX-License-Identifier: MIT

package raft

import (
	"testing"

	tester "lab/tester1"
)

func TestServer(t *testing.T) {
	if err := tester.RunServer("raftd"); err != nil {
		t.Fatal(err)
	}
	led(t, "")
}
