// SPDX-License-Identifier: MIT

// Adds calls of the runtime to the lab's code. Text is only inserted, so every line keeps its number.

package main

import (
	"fmt"
	"go/ast"
	"go/parser"
	"go/token"
	"hash/crc32"
	"os"
	"path/filepath"
	"regexp"
	"sort"
	"strings"
)

// These match a path below the lab's folder, such as "/raft/config.go".
var (
	courseFile = regexp.MustCompile(
		`/((lab)?rpc|tester\d*|kvtest\d*)/|/(config|persister|proxy|test|\w*_test)\.go$|/raft\d*/server\.go$`)
	// A lock in labgob or in a logger must not be a point, because debug prints would then change the run.
	skippedFile = regexp.MustCompile(`/(labgob|models\d*|main|mr|mrapps|vendor|\.[^/]*)/|/raftarium_\w*\.go$`)
)

// A source is one file that is being instrumented. Inserted code calls the runtime as raftariumRuntime.
type source struct {
	path, text string
	isStudents bool
	syntax     *ast.File
	positions  *token.FileSet
	inserts    map[int]string // by offset
}

func (s *source) offset(position token.Pos) int { return s.positions.Position(position).Offset }

// insert puts code after any that has been inserted at this position.
func (s *source) insert(position token.Pos, code string) { s.inserts[s.offset(position)] += code }

func (s *source) result() string {
	s.insert(s.syntax.Name.End(), `; import raftariumRuntime "runtime"`)
	return s.spliced() + "\nvar _ = raftariumRuntime.SimNow\n"
}

func (s *source) spliced() string {
	var offsets []int
	for offset := range s.inserts {
		offsets = append(offsets, offset)
	}
	sort.Ints(offsets)
	var text strings.Builder
	done := 0
	for _, offset := range offsets {
		text.WriteString(s.text[done:offset] + s.inserts[offset])
		done = offset
	}
	return text.String() + s.text[done:]
}

func statementsOf(node ast.Node) []ast.Stmt {
	switch n := node.(type) {
	case *ast.BlockStmt:
		return n.List
	case *ast.CaseClause:
		return n.Body
	case *ast.CommClause:
		return n.Body
	}
	return nil
}

func isLock(statement ast.Stmt) bool {
	if expression, ok := statement.(*ast.ExprStmt); ok {
		if call, ok := expression.X.(*ast.CallExpr); ok {
			method, ok := call.Fun.(*ast.SelectorExpr)
			return ok && (method.Sel.Name == "Lock" || method.Sel.Name == "RLock")
		}
	}
	return false
}

// addPoints lets other goroutines run before each Lock, and in each loop that does not block.
func (s *source) addPoints(function *ast.FuncDecl) {
	locks := 0
	ast.Inspect(function, func(node ast.Node) bool {
		if loop, ok := node.(*ast.ForStmt); ok {
			s.insert(loop.Body.Lbrace+1, fmt.Sprintf("raftariumRuntime.SimLoop(%v);", loop.Cond != nil && loop.Post != nil))
		}
		for _, statement := range statementsOf(node) {
			for label, ok := statement.(*ast.LabeledStmt); ok; label, ok = statement.(*ast.LabeledStmt) {
				statement = label.Stmt
			}
			if jump, ok := statement.(*ast.BranchStmt); ok && jump.Tok == token.GOTO {
				s.insert(jump.Pos(), "raftariumRuntime.SimLoop(false);")
			} else if isLock(statement) {
				site := uint32(0)
				if locks++; s.isStudents {
					site = crc32.ChecksumIEEE([]byte(fmt.Sprint(s.syntax.Name.Name, function.Name.Name, locks))) | 1
				}
				s.insert(statement.Pos(), fmt.Sprintf("raftariumRuntime.SimPoint(%d);", site))
			}
		}
		return true
	})
}

// addWork lets time pass in the linearizability checker, which gives up after a second.
func (s *source) addWork() {
	ast.Inspect(s.syntax, func(node ast.Node) bool {
		if loop, ok := node.(*ast.ForStmt); ok && loop.Post == nil {
			s.insert(loop.Body.Lbrace+1, "raftariumRuntime.SimWork();")
		}
		return true
	})
}

// labFiles returns the paths of the lab's Go files, in order.
func labFiles(lab string) (paths []string) {
	check(filepath.Walk(lab, func(path string, info os.FileInfo, err error) error {
		if err == nil && info.IsDir() && path != lab && strings.HasPrefix(info.Name(), ".") {
			return filepath.SkipDir
		} else if err == nil && !info.IsDir() && strings.HasSuffix(path, ".go") {
			paths = append(paths, path)
		}
		return nil
	}))
	return paths
}

// parse returns nil for a file with errors, which the compiler will explain.
func parse(files overlay, path string) *source {
	s := &source{path: path, text: files.read(path), positions: token.NewFileSet(), inserts: map[int]string{}}
	var err error
	if s.syntax, err = parser.ParseFile(s.positions, path, s.text, 0); err != nil {
		return nil
	}
	return s
}

func instrumentLab(files overlay, lab string) {
	for _, path := range labFiles(lab) {
		name := filepath.ToSlash(path[len(lab):])
		if skippedFile.MatchString(name) {
			continue
		}
		s := parse(files, path)
		if s == nil {
			continue
		}
		s.isStudents = !courseFile.MatchString(name)
		if strings.Contains(name, "/porcupine/") {
			s.addWork()
		} else {
			for _, declaration := range s.syntax.Decls {
				if function, ok := declaration.(*ast.FuncDecl); ok {
					s.addPoints(function)
				}
			}
		}
		if len(s.inserts) > 0 {
			files[path] = s.result()
		}
	}
}
