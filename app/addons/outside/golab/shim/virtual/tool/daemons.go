// SPDX-License-Identifier: MIT

// Since 2026, the tester runs each server as a program such as main/raft1d. Those that a test can start become a part
// of its own program, and the shim runs them as goroutines.

package main

import (
	"fmt"
	"path/filepath"
	"regexp"
	"strings"
)

var (
	packageClause = regexp.MustCompile(`(?m)^package (\w+)`)
	// A string that could be an import or a program's name, such as "6.5840/raft1" or "raft1d".
	quotedName = regexp.MustCompile(`"([\w./-]+)"`)
)

// addDaemons tells whether any test can start one.
func addDaemons(files overlay, lab string) (hasAdded bool) {
	module := regexp.MustCompile(`(?m)^module (\S+)`).FindStringSubmatch(files.read(filepath.Join(lab, "go.mod")))
	daemons := map[string]string{} // sources, by the program's name
	names := map[string][]string{} // by directory
	tests := map[string]string{}   // packages, by directory
	for _, path := range labFiles(lab) {
		text, directory := files.read(path), filepath.Dir(path)
		if filepath.Base(directory) == "main" && strings.HasSuffix(path, "d.go") {
			daemons[strings.TrimSuffix(filepath.Base(path), ".go")] = text
		}
		if filepath.Base(path) == "annotator.go" { // All daemons would share its connection, and it only draws.
			files.replace(path, `:= rpcc\.`, ":= false && rpcc.")
		}
		for _, found := range quotedName.FindAllStringSubmatch(text, -1) {
			names[directory] = append(names[directory], found[1])
		}
		if found := packageClause.FindStringSubmatch(text); found != nil && strings.HasSuffix(path, "_test.go") {
			tests[directory] = strings.TrimSuffix(found[1], "_test")
		}
	}
	if module == nil || len(daemons) == 0 {
		return false
	}
	// Only the programs that a test's packages name are added, because a later lab may not compile yet.
	for directory, name := range tests {
		seen := map[string]bool{directory: true}
		for queue := []string{directory}; len(queue) > 0; queue = queue[1:] {
			for _, word := range names[queue[0]] {
				if text, isDaemon := daemons[word]; isDaemon {
					files[filepath.Join(directory, "raftarium_"+word+"_test.go")] = asTestFile(text, word, name, module[1])
					hasAdded = true
				}
				imported := filepath.Join(lab, strings.TrimPrefix(word, module[1]))
				if strings.HasPrefix(word, module[1]+"/") && !seen[imported] {
					seen[imported], queue = true, append(queue, imported)
				}
			}
		}
	}
	return hasAdded
}

// removeDaemonHost leaves only what the rest of the shim needs of shim/daemons.go. Go then need not compile package
// net, nor start a C compiler for it.
func removeDaemonHost(files overlay) {
	for path, text := range files {
		if filepath.Base(path) == "raftarium_daemons.go" {
			files[path] = packageClause.FindString(text) + "\nvar tapDaemonNodes map[int]*tapNode\n"
		}
	}
}

func asTestFile(text, program, testedPackage, module string) string {
	function := "raftariumMain_" + regexp.MustCompile(`\W`).ReplaceAllString(program, "_")
	text = packageClause.ReplaceAllLiteralString(text,
		fmt.Sprintf("package %s_test; import raftariumDaemons %q", testedPackage, module+"/labrpc"))
	return strings.Replace(text, "\nfunc main(", "\nfunc "+function+"(", 1) +
		fmt.Sprintf("\nfunc init() { raftariumDaemons.TapDaemons[%q] = %s }\n", program, function)
}
