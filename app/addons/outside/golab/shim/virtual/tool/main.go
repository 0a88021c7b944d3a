// SPDX-License-Identifier: MIT

// This program stands in for "go" while Raftarium runs the user's command once. It turns each "go test" into a build
// for virtual time, and keeps the test programs in place of running them. Other commands go to the real Go.
//
// It works in the folder $RAFTARIUM_BUILD. There it finds the tap's "overlay" and "runtime.go", and leaves:
//
//	test-N, test-N.json   a test program, with its directory and arguments
//	misfit                why virtual time is not possible: a word, and its detail
//	failed                if the build failed
package main

import (
	"bytes"
	"encoding/json"
	"fmt"
	"io"
	"io/ioutil"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
)

var (
	folder = os.Getenv("RAFTARIUM_BUILD")
	realGo = os.Getenv("RAFTARIUM_GO")
)

// Go ignores overlays with -cover, and the others ask for something else than the results of tests.
var unfitFlag = regexp.MustCompile(`^--?(?:test\.)?(cover\w*|json|bench|fuzz|list|c|exec|overlay)(?:=|$)`)

const isVirtual = "RAFTARIUM_IS_VIRTUAL"

func check(err error) {
	if err != nil {
		fmt.Fprintln(os.Stderr, err)
		os.Exit(1)
	}
}

func leave(name, text string) {
	check(ioutil.WriteFile(filepath.Join(folder, name), []byte(text), 0600))
}

func misfit(reason, detail string) {
	leave("misfit", reason+" "+detail)
	os.Exit(1)
}

func runGo(output io.Writer, arguments ...string) bool {
	command := exec.Command(realGo, arguments...)
	command.Stdin, command.Stdout, command.Stderr = os.Stdin, output, os.Stderr
	return command.Run() == nil
}

func goSetting(name string) string {
	command := exec.Command(realGo, "env", name)
	command.Stderr = os.Stderr
	value, err := command.Output()
	check(err)
	return strings.TrimSpace(string(value))
}

// keep is what "go test" runs in place of a test program, which it is about to delete.
func keep(program string, arguments []string) {
	if os.Getenv(isVirtual) == "" {
		misfit("bypassed", "")
	}
	content, err := ioutil.ReadFile(program)
	check(err)
	directory, err := os.Getwd()
	check(err)
	for n := 1; ; n++ { // Go runs the tests of several packages at once
		name := fmt.Sprint("test-", n)
		file, err := os.OpenFile(filepath.Join(folder, name), os.O_WRONLY|os.O_CREATE|os.O_EXCL, 0700)
		if os.IsExist(err) {
			continue
		}
		check(err)
		_, err = file.Write(content)
		check(err)
		check(file.Close())
		text, _ := json.Marshal(map[string]interface{}{
			"directory": directory, "arguments": arguments, "environment": os.Environ()})
		leave(name+".json", string(text))
		return
	}
}

// withVirtualTag adds the build tag that removes the real clock to the user's own, and removes -trimpath.
func withVirtualTag(arguments []string) []string {
	tags, rest := "faketime", []string{}
	for i := 0; i < len(arguments); i++ {
		flag := strings.SplitN(strings.TrimLeft(arguments[i], "-"), "=", 2)
		switch {
		case !strings.HasPrefix(arguments[i], "-") || (flag[0] != "tags" && flag[0] != "trimpath"):
			rest = append(rest, arguments[i])
		case flag[0] == "tags" && len(flag) == 2:
			tags += "," + flag[1]
		case flag[0] == "tags" && i+1 < len(arguments):
			i++
			tags += "," + arguments[i]
		}
	}
	return append([]string{"-tags=" + strings.Replace(tags, " ", ",", -1), "-trimpath=false"}, rest...)
}

func build(arguments []string) {
	for _, argument := range append(strings.Fields(os.Getenv("RAFTARIUM_GOFLAGS")), arguments...) {
		if found := unfitFlag.FindStringSubmatch(argument); found != nil {
			misfit("flag", "-"+found[1])
		}
	}
	root := goSetting("GOROOT")
	if cache := goSetting("GOMODCACHE"); cache != "" && strings.HasPrefix(root, cache+string(os.PathSeparator)) {
		misfit("downloaded", "") // Go refuses to overlay files there
	}
	files := readOverlay(filepath.Join(folder, "overlay"))
	if missing := patchGo(files, filepath.Join(root, "src")); missing != "" {
		misfit("version", goSetting("GOVERSION")+": "+missing)
	}
	speedUpGob(files, filepath.Join(root, "src"))
	lab := os.Getenv("RAFTARIUM_LAB")
	if !addDaemons(files, lab) {
		removeDaemonHost(files)
	}
	addProbes(files, lab, filepath.Join(root, "src"))
	instrumentLab(files, lab)
	overlay := files.write(filepath.Join(folder, fmt.Sprint("virtual-", os.Getpid())))
	check(os.Setenv(isVirtual, "1"))
	// No debugger reads this program. The user's own -gcflags come later, and so they win.
	check(os.Setenv("GOFLAGS", "-gcflags=all=-dwarf=false "+os.Getenv("GOFLAGS")))
	var output bytes.Buffer // Its "ok" would end up in the log of a script, although no test has run.
	if !runGo(&output, append([]string{"test", "-overlay=" + overlay}, withVirtualTag(arguments)...)...) {
		fmt.Print(output.String())
		leave("failed", goSetting("GOVERSION"))
		os.Exit(1)
	}
}

func main() {
	switch arguments := os.Args[1:]; {
	case len(arguments) > 0 && filepath.IsAbs(arguments[0]):
		keep(arguments[0], arguments[1:])
	case len(arguments) > 0 && arguments[0] == "test":
		build(arguments[1:])
	case !runGo(os.Stdout, arguments...):
		os.Exit(1)
	}
}
