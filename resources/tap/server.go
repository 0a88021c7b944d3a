// SPDX-License-Identifier: MIT

package labrpc

import (
	"log"
	"os"
	"os/exec"
	"path/filepath"
	"runtime"
	"sync"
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
	return func(program string, arguments ...string) *exec.Cmd {
		tapBuildMutex.Lock()
		defer tapBuildMutex.Unlock()
		if tapServers[program] == "" {
			tapServers[program] = tapBuild(program)
		}
		return command(tapServers[program], arguments...)
	}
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
