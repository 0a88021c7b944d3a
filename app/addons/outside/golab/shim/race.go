// SPDX-License-Identifier: MIT

//go:build race
// +build race

package labrpc

// A test that looks for races must look for them in its servers too, because the Raft runs there.
func init() {
	tapBuildFlags = []string{"-race"}
}
