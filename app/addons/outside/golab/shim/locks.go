// SPDX-License-Identifier: MIT

// Go does not record who holds a mutex. So we read the student's functions, and follow their calls of Lock and Unlock.

package labrpc

import (
	"go/ast"
	"go/parser"
	"go/token"
	"io/ioutil"
	"path/filepath"
	"regexp"
	"runtime"
	"strings"
)

// The names of the locks that are held on every path to a statement. The value is false if a defer will unlock it.
type tapHeld map[string]bool

var (
	tapPositions = token.NewFileSet()
	tapSources   = map[string]*ast.File{}
	// "Lock", "RUnlock", and a student's wrappers such as "lockWithLog", but not "appendLocked".
	tapLocking = regexp.MustCompile(`^(?i:[rw]?(un)?lock)([A-Z_]\w*)?$`)
)

func tapParse(path string) *ast.File {
	if tapSources[path] == nil {
		if tapSources[path], _ = parser.ParseFile(tapPositions, path, nil, 0); tapSources[path] == nil {
			tapSources[path] = &ast.File{Name: ast.NewIdent("")}
		}
	}
	return tapSources[path]
}

func tapSourceLine(frame runtime.Frame) string {
	source, _ := ioutil.ReadFile(frame.File)
	if lines := strings.Split(string(source), "\n"); frame.Line > 0 && frame.Line <= len(lines) {
		return lines[frame.Line-1]
	}
	return ""
}

func tapLineOf(position token.Pos) int { return tapPositions.Position(position).Line }

func tapContains(node ast.Node, line int) bool {
	return tapLineOf(node.Pos()) <= line && line <= tapLineOf(node.End())
}

// tapLockCall returns one name for rf.mu.Lock() and rf.mu.Unlock(), and "" for what neither locks nor unlocks.
func tapLockCall(node ast.Node) (name string, locks bool) {
	if statement, ok := node.(*ast.ExprStmt); ok {
		node = statement.X
	}
	call, ok := node.(*ast.CallExpr)
	if !ok {
		return "", false
	}
	method, ok := call.Fun.(*ast.SelectorExpr)
	if !ok || !tapLocking.MatchString(method.Sel.Name) {
		return "", false
	}
	return "itself" + tapFieldPath(method.X), tapLocking.FindStringSubmatch(method.Sel.Name)[1] == ""
}

// tapFieldPath returns ".conds[].L" for rf.conds[peer].L. It leaves out the variable, which each function names anew.
func tapFieldPath(expression ast.Expr) string {
	switch e := expression.(type) {
	case *ast.SelectorExpr:
		return tapFieldPath(e.X) + "." + e.Sel.Name
	case *ast.IndexExpr:
		return tapFieldPath(e.X) + "[]"
	}
	return ""
}

func (held tapHeld) clone() tapHeld {
	same := tapHeld{}
	for name, value := range held {
		same[name] = value
	}
	return same
}

// tapJoin returns what is held after either of two branches. A branch that does not reach its end is nil.
func tapJoin(one, other tapHeld) tapHeld {
	if one == nil {
		return other
	}
	for name := range one {
		if _, isInBoth := other[name]; other != nil && !isInBoth {
			delete(one, name)
		}
	}
	return one
}

// tapWalk visits each statement with the locks before it, and returns those after the last one.
func tapWalk(statements []ast.Stmt, before tapHeld, visit func(ast.Stmt, tapHeld)) tapHeld {
	held := before.clone()
	walk := func(inner ...ast.Stmt) tapHeld { return tapWalk(inner, held, visit) }
	branches := func(body *ast.BlockStmt) (after tapHeld) {
		for _, clause := range body.List {
			after = tapJoin(after, walk(clause))
		}
		return after
	}
	for _, statement := range statements {
		if held == nil {
			break
		}
		visit(statement, held)
		switch s := statement.(type) {
		case *ast.ExprStmt:
			if name, locks := tapLockCall(s); locks {
				held[name] = true
			} else {
				delete(held, name)
			}
		case *ast.DeferStmt:
			ast.Inspect(s, func(node ast.Node) bool {
				if name, locks := tapLockCall(node); !locks && held[name] {
					held[name] = false
				}
				return true
			})
		case *ast.ReturnStmt, *ast.BranchStmt:
			held = nil
		case *ast.BlockStmt:
			held = walk(s.List...)
		case *ast.LabeledStmt:
			held = walk(s.Stmt)
		case *ast.CaseClause:
			held = walk(s.Body...)
		case *ast.CommClause:
			held = walk(s.Body...)
		case *ast.IfStmt:
			held = tapJoin(walk(s.Body), walk(s.Else))
		case *ast.ForStmt:
			held = tapJoin(walk(s.Body), held)
		case *ast.RangeStmt:
			held = tapJoin(walk(s.Body), held)
		case *ast.SwitchStmt:
			held = tapJoin(branches(s.Body), held)
		case *ast.SelectStmt:
			held = tapJoin(branches(s.Body), held)
		}
	}
	return held
}

// tapFunctions visits each function before the function literals inside it.
func tapFunctions(path string, visit func(name string, body *ast.BlockStmt)) {
	name := ""
	ast.Inspect(tapParse(path), func(node ast.Node) bool {
		if function, ok := node.(*ast.FuncDecl); ok && function.Body != nil {
			name = function.Name.Name
			visit(name, function.Body)
		} else if literal, ok := node.(*ast.FuncLit); ok {
			visit(name, literal.Body)
		}
		return true
	})
}

// tapLocksAt tells which of a goroutine's frames, innermost first, took the lock that it holds, or -1 if it holds none.
// It also tells whether the goroutine asks for that lock again.
func tapLocksAt(frames []runtime.Frame) (holder int, wantsSame bool) {
	held, holder := tapHeld{}, -1
	for k := len(frames) - 1; k >= 0; k-- {
		line := frames[k].Line
		var innermost []ast.Stmt
		tapFunctions(frames[k].File, func(_ string, body *ast.BlockStmt) {
			if tapContains(body, line) {
				innermost = body.List
			}
		})
		tapWalk(innermost, held, func(statement ast.Stmt, before tapHeld) {
			if statement != nil && tapContains(statement, line) {
				held = before.clone()
				name, locks := tapLockCall(statement)
				_, isHeld := held[name]
				wantsSame = wantsSame || (locks && isHeld)
			}
		})
		if len(held) == 0 {
			holder = -1
		} else if holder < 0 {
			holder = k
		}
	}
	return holder, wantsSame
}

// tapTarget returns the loop that a break or a continue in this function belongs to, or nil.
func tapTarget(body *ast.BlockStmt, jump *ast.BranchStmt) (loop ast.Stmt) {
	ast.Inspect(body, func(node ast.Node) bool {
		if node == nil || node.Pos() > jump.Pos() || node.End() < jump.End() {
			return false
		}
		switch s := node.(type) {
		case *ast.LabeledStmt:
			if jump.Label != nil && jump.Label.Name == s.Label.Name {
				loop = s.Stmt
			}
		case *ast.ForStmt, *ast.RangeStmt:
			if jump.Label == nil {
				loop = s.(ast.Stmt)
			}
		case *ast.SwitchStmt, *ast.TypeSwitchStmt, *ast.SelectStmt:
			if jump.Label == nil && jump.Tok == token.BREAK {
				loop = nil
			}
		}
		return true
	})
	return loop
}

// tapLocksAgain is true if the next thing that happens to this lock after a break or a continue is that it is taken.
func tapLocksAgain(body *ast.BlockStmt, jump *ast.BranchStmt, lock string) (locksAgain bool) {
	loop := tapTarget(body, jump)
	if loop == nil || (jump.Tok != token.BREAK && jump.Tok != token.CONTINUE) {
		return false
	}
	from, isFound := loop.End(), false
	if jump.Tok == token.CONTINUE {
		from = loop.Pos()
	}
	ast.Inspect(body, func(node ast.Node) bool {
		if name, locks := tapLockCall(node); !isFound && name == lock && node.Pos() >= from {
			isFound, locksAgain = true, locks
		}
		_, isOtherFunction := node.(*ast.FuncLit)
		return !isOtherFunction
	})
	return locksAgain
}

// tapLeaks finds the places at which a function that locks and unlocks can return, or leave a loop, with its lock.
// A loop that ends only when its node is killed may keep the lock, so the end of a function is the last resort.
func tapLeaks(folder string) []tapLine {
	var returns, ends []tapLine
	paths, _ := filepath.Glob(filepath.Join(folder, "*.go"))
	for _, path := range paths {
		if tapCourseFile.MatchString(path[len(filepath.Dir(folder)):]) {
			continue
		}
		tapFunctions(path, func(function string, body *ast.BlockStmt) {
			if tapLocking.MatchString(function) {
				return
			}
			isFirst, beginsLocked := true, false
			deferred := map[string]bool{} // A defer also releases a lock that was unlocked and taken again after it.
			leave := func(lines *[]tapLine, position token.Pos, held tapHeld) {
				for name, mustUnlock := range held {
					if mustUnlock && !beginsLocked && !deferred[name] {
						*lines = append(*lines, tapLine{What: "leaks", Text: tapPlace(function, path, tapLineOf(position))})
					}
				}
			}
			after := tapWalk(body.List, tapHeld{}, func(statement ast.Stmt, held tapHeld) {
				if name, locks := tapLockCall(statement); name != "" && isFirst {
					isFirst, beginsLocked = false, !locks
				}
				if later, isDefer := statement.(*ast.DeferStmt); isDefer {
					if name, locks := tapLockCall(later.Call); name != "" && !locks {
						deferred[name] = true
					}
				}
				if _, isReturn := statement.(*ast.ReturnStmt); isReturn {
					leave(&returns, statement.Pos(), held)
				}
				for name := range held {
					if jump, isJump := statement.(*ast.BranchStmt); isJump && tapLocksAgain(body, jump, name) {
						leave(&returns, statement.Pos(), tapHeld{"": true}) // No defer runs here.
					}
				}
			})
			leave(&ends, body.Rbrace, after)
		})
	}
	if len(returns) > 0 {
		return returns
	}
	return ends
}
