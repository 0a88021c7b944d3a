// SPDX-License-Identifier: MIT

package labrpc

import (
	"bufio"
	"encoding/json"
	"log"
	"os"
	"os/exec"
	"path/filepath"
	"runtime"
	"sync"
	"time"
)

type tapCommand = func(program string, arguments ...string) *exec.Cmd

var (
	tapBuildFlags []string
	tapBuildMutex sync.Mutex
	tapServers    = map[string]string{} // the program to run, by the path that the tester asked for
)

// TapServer wraps the tester's exec.Command. In place of a program such as main/raft1d, it runs a fresh build of
// main/raft1d.go from Raftarium's temporary directory.
func TapServer(command tapCommand) tapCommand {
	if tapIsVirtual {
		return command // daemons.go
	}
	return func(program string, arguments ...string) *exec.Cmd {
		tapBuildMutex.Lock()
		defer tapBuildMutex.Unlock()
		if tapServers[program] == "" {
			tapServers[program] = tapBuild(program)
		}
		server := command(tapServers[program], arguments...)
		if tapServers[program] != program {
			tapAttach(server)
		}
		return server
	}
}

// A tapProcess is a server's process, as the tester's shim sees it. Its reports pass through the tester, so that
// they cannot overtake the messages that caused them.
type tapProcess struct {
	orders  *os.File
	waiting []chan struct{} // for dumps
}

// In a server's process, these are its link to the tester and its only node.
var (
	tapParent *json.Encoder
	tapSelf   *tapNode
)

const tapPipes = "RAFTARIUM_PIPES"

func init() {
	if os.Getenv(tapPipes) == "" {
		return
	}
	os.Unsetenv(tapPipes)
	tapParent, tapSelf = json.NewEncoder(os.NewFile(3, "reports")), tapAdopt()
	tapParent.Encode(tapLine{Type: "hello"})
	go tapWatch(func() map[int]*tapNode { return map[int]*tapNode{0: tapSelf} }, func(time.Duration) {})
	go func() {
		for orders := bufio.NewScanner(os.NewFile(4, "orders")); orders.Scan(); {
			tapMutex.Lock()
			tapSelf.dump()
			tapParent.Encode(tapLine{Type: "dumped"})
			tapMutex.Unlock()
		}
	}()
}

// tapAttach gives a server two pipes before it starts. Without them, only its messages are seen.
func tapAttach(server *exec.Cmd) {
	reports, theirReports, err := os.Pipe()
	theirOrders, orders, otherErr := os.Pipe()
	if err != nil || otherErr != nil {
		return
	}
	server.ExtraFiles = []*os.File{theirReports, theirOrders}
	server.Env = append(os.Environ(), tapPipes+"=1")
	tapMutex.Lock()
	defer tapMutex.Unlock()
	node, process := tapNewborn(), &tapProcess{orders: orders}
	node.process = process
	go func() {
		defer reports.Close()
		defer orders.Close()
		in := json.NewDecoder(reports)
		for line := (tapLine{}); in.Decode(&line) == nil; line = (tapLine{}) {
			tapMutex.Lock()
			if line.Type == "hello" {
				theirReports.Close()
				theirOrders.Close()
			} else if line.Type == "made" {
				node.isMade = true
			} else if line.Type == "saw" {
				node.saw(line)
			} else if len(process.waiting) > 0 {
				close(process.waiting[0])
				process.waiting = process.waiting[1:]
			}
			tapMutex.Unlock()
		}
	}()
}

func (process *tapProcess) askForDump() chan struct{} {
	answer := make(chan struct{})
	process.waiting = append(process.waiting, answer)
	process.orders.Write([]byte{'\n'})
	return answer
}

func tapBuild(program string) string {
	directory, name := filepath.Split(program)
	if directory == "" { // a tool on the PATH
		return program
	}
	if _, err := os.Stat(program + ".go"); err != nil {
		log.Printf("Raftarium cannot find %s.go, so it runs %s as it is. Build it first.", program, name)
		return program
	}
	tool, err := exec.LookPath(filepath.Join(runtime.GOROOT(), "bin", "go"))
	if err != nil {
		tool = "go"
	}
	built := filepath.Join(os.Getenv("GOTMPDIR"), "servers", name)
	build := exec.Command(tool, append(append([]string{"build", "-o", built}, tapBuildFlags...), name+".go")...)
	build.Dir = directory
	if output, err := build.CombinedOutput(); err != nil {
		log.Fatalf("Raftarium cannot build %s.go: %v\n%s", program, err, output)
	}
	return built
}
