// SPDX-License-Identifier: MIT

package main

import (
	"path/filepath"
	"regexp"
	"strings"
)

// A patch changes one place in Go's own sources. None adds a line, so that stack traces stay true.
type patch struct{ file, pattern, replacement string }

// first puts a statement at the start of a function.
func first(file, function, statement string) patch {
	return patch{file, `^(func ` + regexp.QuoteMeta(function) + `\(.*\{)$`, "${1} " + statement + ";"}
}

var patches = []patch{
	{"runtime/runtime2.go", `^\tgcAssistBytes int64$`, "$0; sim simState"},

	// One processor and no monitor thread: nothing is preempted, and a system call keeps the processor.
	{"runtime/proc.go", `newm\(sysmon, nil, -1\)`, "simStart()"},
	{"runtime/proc.go", `gogetenv\("GOMAXPROCS"\)`, `"1"`},
	first("runtime/debug.go", "GOMAXPROCS", "n = 0"),

	// The seed picks the goroutines, and the clock jumps when none can run.
	first("runtime/proc.go", "runqput", "if simPut(gp) { return }"),
	first("runtime/proc.go", "runqget", "if gp := simGet(); gp != nil { return gp, false }"),
	first("runtime/proc.go", "Gosched", "if simGosched() { return }"),
	{"runtime/proc.go", `:= beforeIdle\(now, pollUntil\)`, ":= (*g)(nil), simIdle(pollUntil)"},
	{"runtime/proc.go", `^\tnow, pollUntil, _ := (.*)$`,
		"now, pollUntil := simNow, int64(0); if sim.alone == 0 { now, pollUntil, _ = $1 }"},
	first("time/sleep.go", "AfterFunc", "f = simInherit(f)"),

	// Neither a full pipe nor a collection may let other goroutines run.
	first("runtime/netpoll.go", "netpollblock",
		"if mode == 'w' && sim.alone == 0 { sim.alone.set(getg()); defer simRejoin() }"),
	first("runtime/mgc.go", "gcStart", "if simCollect(trigger) { return }"),
	first("runtime/mgc.go", "GC", "if simCollectAlone() { return }"),
	{"runtime/mgc.go", `go bgscavenge\(c\)`, "c <- 1"},

	{"runtime/select.go", `\b(fast|cheap)randn\(`, "simSelect("},

	// Standard output is the tap's, and what the lab prints goes to standard error.
	{"syscall/time_fake.go", `^const faketime = true`, "const faketime = false; func init() { Stdout = Stderr }"},
	first("runtime/runtime.go", "syscall_Exit", "SimFlush()"),
	first("runtime/panic.go", "startpanic_m", "SimFlush()"),

	// The shim runs a tester's daemons inside the test's process (daemons.go).
	first("net/dial.go", "Dial", `if network == "unix" && SimDial != nil { return SimDial(address) }`),
	first("net/dial.go", "Listen", `if network == "unix" && SimListen != nil { return SimListen(address) }`),
	first("os/exec/exec.go", "(c *Cmd) Start", "if SimStart != nil && SimStart(c) { return nil }"),
	first("os/exec/exec.go", "(c *Cmd) Wait", "if c.Process != nil && c.Process.Pid < 0 { return nil }"),
	first("os/exec.go", "(p *Process) Kill", "if SimKill != nil && SimKill(p) { return nil }"),
}

const linkToRandom = `^(//go:linkname runtime_rand runtime\.)rand$`

var randomSince122 = []patch{
	first("runtime/rand.go", "rand", "if true { return simNoise() }"),
	{"math/rand/rand.go", linkToRandom, "${1}SimRandom"},
	{"math/rand/v2/rand.go", linkToRandom, "${1}SimRandom"},
	{"os/tempfile.go", linkToRandom, "${1}simTempName"},
}

var randomBefore122 = []patch{
	first("runtime/stubs.go", "fastrand", "if true { return uint32(simNoise()) }"),
	{"runtime/stubs.go", `^(func os_fastrand\(\) uint32 \{ return ).*`, "${1}uint32(simTempName()) }"},
}

// This makes maps use the portable hash function, with keys that are fixed and odd.
const fixHashKeys = "for i, key := range [...]uint64{" +
	"0x5692161d100b05e5, 0xdbd238973a2b148b, 0x1e535eede31428f1, 0xb7a4712c74562915" +
	"} { hashkey[i] = uintptr(key) }; if true { return }"

var (
	hashSince127  = first("internal/runtime/maps/runtime_alg.go", "AlgInit", fixHashKeys)
	hashBefore127 = first("runtime/alg.go", "alginit", fixHashKeys)
)

// Growing a stack for each RPC would cost a tenth of the time.
var largeStacksSince119 = patch{
	"runtime/proc.go", `\bsimStart\(\)`, "$0; startingStackSize, debug.adaptivestackstart = 16<<10, 0"}

var additions = map[string]string{
	"os/raftarium.go":      "package os\nvar SimKill func(*Process) bool",
	"os/exec/raftarium.go": "package exec\nvar SimStart func(*Cmd) bool",
	"net/raftarium.go":     "package net\nvar SimDial func(string) (Conn, error)\nvar SimListen func(string) (Listener, error)",
	"time/raftarium.go": `package time
import "runtime"
func simInherit(f func()) func() {
	ancestry := runtime.SimBequeath()
	return func() { runtime.SimInherit(ancestry); f() }
}`,
	// The name makes this init run after the one that sets the real source.
	"crypto/rand/zz_raftarium.go": `package rand
import "runtime"
type simReader struct{}
func (simReader) Read(b []byte) (int, error) {
	for i := range b {
		b[i] = byte(runtime.SimRandom())
	}
	return len(b), nil
}
func init() { Reader = simReader{} }`,
}

// patchesFor tells the versions of Go apart by their sources, and so also fits one that is being developed.
func patchesFor(files overlay, source string) []patch {
	has := func(file, text string) bool { return strings.Contains(files.read(filepath.Join(source, file)), text) }
	all := append([]patch{}, patches...)
	if has("runtime/stack.go", "var startingStackSize") {
		all = append(all, largeStacksSince119)
	}
	if has(hashSince127.file, "func AlgInit(") {
		all = append(all, hashSince127)
	} else {
		all = append(all, hashBefore127)
	}
	if has("runtime/rand.go", "func rand(") {
		return append(all, randomSince122...)
	}
	if has("runtime/stubs.go", "func fastrand64(") { // Go 1.19 to 1.21
		all = append(all, first("runtime/stubs.go", "fastrand64", "if true { return simNoise() }"))
	}
	if has("runtime/stubs.go", "func rand_fastrand64(") { // Go 1.20 and 1.21
		all = append(all, patch{"runtime/stubs.go", `^(func rand_fastrand64\(\) uint64 \{ return ).*`, "${1}SimRandom() }"})
	}
	return append(all, randomBefore122...)
}

// patchGo returns the name of a file that a patch does not fit, or nothing.
func patchGo(files overlay, source string) string {
	files[filepath.Join(source, "runtime/time_fake.go")] = files.read(filepath.Join(folder, "runtime.go"))
	for file, text := range additions {
		files[filepath.Join(source, file)] = text + "\n"
	}
	for _, each := range patchesFor(files, source) {
		if !files.replace(filepath.Join(source, each.file), each.pattern, each.replacement) {
			return each.file
		}
	}
	return ""
}
