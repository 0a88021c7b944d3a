// SPDX-License-Identifier: MIT

// Inserts the probes (probesteps.go) into each package that has a Raft and its Make. The tables that they refer to go
// into a new file of that package.

package main

import (
	"fmt"
	"go/ast"
	gobuild "go/build"
	"go/token"
	"hash/crc32"
	"io/ioutil"
	"os"
	"path/filepath"
	"regexp"
	"sort"
	"strconv"
	"strings"
)

// The race detector ignores addresses outside these ranges. Only one goroutine runs, so emptying them hides just that.
const raceSwitch = `//go:build race
// +build race

package runtime
var simRaceArena, simRaceData uintptr
func SimHideFromRace(hides bool) {
	if hides {
		simRaceArena, simRaceData, racearenastart, racedatastart = racearenastart, racedatastart, ^uintptr(0), ^uintptr(0)
	} else {
		racearenastart, racedatastart = simRaceArena, simRaceData
	}
}
`

var (
	// Constants such as Leader, STATE_FOLLOWER and CandidateRole, but not NoLeader or LeaderTimeout.
	roleConstant = regexp.MustCompile(
		`(?i)^(raft|server|node|peer|state|role|status|st|[a-z]|_){0,4}?(follower|(pre_?)?candidate|leader)_?(state|role|status)?$`)
	notARole = regexp.MustCompile(`(?i)^(no|err|d|not|is)_?leader$`)
	// Those of a mutex, and the wrappers that students write around them.
	lockCall   = regexp.MustCompile(`(?i)^(mu|raft|rf)?r?lock$`)
	unlockCall = regexp.MustCompile(`(?i)^(mu|raft|rf)?r?unlock$`)
	// Calls that write to their receiver or their first argument.
	writingCall = regexp.MustCompile(`^(copy|(Store|Add|Swap|CompareAndSwap)(U?[iI]nt(32|64)|Pointer)?)$`)
)

// A probedPackage collects the tables of one package.
type probedPackage struct {
	sources     []*source
	functions   []string
	sites       []string
	senders     map[string]bool // functions that return after a Call, so that their callers may deal with its reply
	literals    string          // all its strings, among which are the names of the handlers
	constructor *ast.FuncDecl   // its Make
	ownsCall    bool            // it has a Call of its own, which cannot be told from labrpc's
}

// A probedFunction is a declaration or a literal.
type probedFunction struct {
	*probedPackage
	*source
	name   string
	number int
	rafts  map[string]bool // the variables that point to the Raft
	others map[string]bool // its other parameters

	isHelper bool // a method of another type, whose lock does not name a path
}

func calledName(node ast.Node) string {
	if call, ok := node.(*ast.CallExpr); ok {
		switch function := call.Fun.(type) {
		case *ast.SelectorExpr:
			return function.Sel.Name
		case *ast.Ident:
			return function.Name
		}
	}
	return ""
}

// contains looks at what runs here and now, and so not into literals or new goroutines.
func contains(root ast.Node, fits func(ast.Node) bool) (found bool) {
	ast.Inspect(root, func(node ast.Node) bool {
		switch node.(type) {
		case nil, *ast.FuncLit, *ast.GoStmt:
			return false
		}
		found = found || fits(node)
		return !found
	})
	return found
}

func (p *probedPackage) isCall(node ast.Node) bool {
	call, ok := node.(*ast.CallExpr)
	if !ok || p.ownsCall || calledName(node) != "Call" || len(call.Args) != 3 {
		return false
	}
	_, isMethod := call.Fun.(*ast.SelectorExpr)
	return isMethod
}

func (p *probedPackage) sends(node ast.Node) bool {
	return p.isCall(node) || p.senders[calledName(node)]
}

func (s *source) line(position token.Pos) int { return s.positions.PositionFor(position, false).Line }

func (s *source) code(node ast.Node) string { return s.text[s.offset(node.Pos()):s.offset(node.End())] }

func (s *source) declarations() (functions []*ast.FuncDecl) {
	for _, declaration := range s.syntax.Decls {
		if function, ok := declaration.(*ast.FuncDecl); ok && function.Body != nil {
			functions = append(functions, function)
		}
	}
	return functions
}

// parameters returns names and types. A parameter without a name is called "_".
func (s *source) parameters(list *ast.FieldList) (names, types []string) {
	for k := 0; list != nil && k < len(list.List); k++ {
		field := list.List[k]
		if len(field.Names) == 0 {
			names, types = append(names, "_"), append(types, s.code(field.Type))
		}
		for _, name := range field.Names {
			names, types = append(names, name.Name), append(types, s.code(field.Type))
		}
	}
	return names, types
}

// head returns the parts of a statement that run before any of its blocks, and the position at which they end.
func head(statement ast.Stmt) (parts []ast.Node, end token.Pos, branches bool) {
	switch s := statement.(type) {
	case *ast.IfStmt:
		return []ast.Node{s.Init, s.Cond}, s.Body.Lbrace, true
	case *ast.ForStmt:
		return []ast.Node{s.Init, s.Cond, s.Post}, s.Body.Lbrace, true
	case *ast.RangeStmt:
		return []ast.Node{s.X}, s.Body.Lbrace, true
	case *ast.SwitchStmt:
		return []ast.Node{s.Init, s.Tag}, s.Body.Lbrace, true
	case *ast.TypeSwitchStmt:
		return []ast.Node{s.Init, s.Assign}, s.Body.Lbrace, true
	case *ast.SelectStmt, *ast.BlockStmt, *ast.ReturnStmt, *ast.BranchStmt:
		if _, isReturn := s.(*ast.ReturnStmt); isReturn {
			return []ast.Node{s}, s.Pos(), true
		}
		return nil, s.Pos(), true
	case *ast.LabeledStmt:
		parts, end, _ = head(s.Stmt)
		return parts, end, true
	case *ast.GoStmt, *ast.DeferStmt:
		return nil, s.Pos(), false
	}
	end = statement.End()
	ast.Inspect(statement, func(node ast.Node) bool {
		if literal, ok := node.(*ast.FuncLit); ok && literal.Pos() < end {
			end, branches = literal.Pos(), true
		}
		return true
	})
	return []ast.Node{statement}, end, branches
}

// A site becomes a ProbeSite.
type site struct {
	from, to, branch, returns     int
	fields                        string
	writes, locks, unlocks, waits bool
	sends                         bool
}

// assigns notes a write through "rf.log.entries[k]" or through a local pointer, but not one to a reply.
func (f *probedFunction) assigns(target ast.Expr, into *site) {
	fields, isIndirect := " ", false
	for {
		switch part := target.(type) {
		case *ast.SelectorExpr:
			target, fields = part.X, fields+part.Sel.Name+" "
		case *ast.IndexExpr:
			target = part.X
		case *ast.SliceExpr:
			target = part.X
		case *ast.StarExpr:
			target = part.X
		case *ast.UnaryExpr:
			target = part.X
		case *ast.ParenExpr:
			target = part.X
		case *ast.CallExpr: // a conversion, as in "(*int32)(&rf.role)"
			if into.writes = true; len(part.Args) != 1 {
				return
			}
			target = part.Args[0]
		case *ast.Ident:
			if into.writes = into.writes || (isIndirect && !f.others[part.Name]); f.rafts[part.Name] {
				into.fields += fields
			}
			return
		default:
			return
		}
		isIndirect = true
	}
}

func (f *probedFunction) describe(statement ast.Stmt) (s site, branches bool) {
	parts, end, branches := head(statement)
	s.from, s.to = f.line(statement.Pos()), f.line(end)
	if _, isReturn := statement.(*ast.ReturnStmt); isReturn {
		s.returns = s.from
	}
	if choice, ok := statement.(*ast.SelectStmt); ok {
		s.waits = true
		for _, clause := range choice.Body.List {
			s.waits = s.waits && clause.(*ast.CommClause).Comm != nil
		}
	}
	for _, part := range parts {
		if part == nil {
			continue
		}
		contains(part, func(node ast.Node) bool {
			switch n := node.(type) {
			case *ast.AssignStmt:
				for _, target := range n.Lhs {
					f.assigns(target, &s)
				}
			case *ast.IncDecStmt:
				f.assigns(n.X, &s)
			case *ast.SendStmt: // The service sees what is applied, even while the lock is held.
				s.unlocks = s.unlocks || strings.Contains(strings.ToLower(f.code(n.Chan)), "apply")
			case *ast.UnaryExpr:
				s.waits = s.waits || n.Op == token.ARROW
			case *ast.CallExpr:
				name := calledName(n)
				s.locks = s.locks || lockCall.MatchString(name)
				s.unlocks = s.unlocks || unlockCall.MatchString(name)
				s.waits = s.waits || name == "Sleep" || name == "Wait"
				s.sends = s.sends || f.sends(n)
				if writingCall.MatchString(name) && len(n.Args) > 0 {
					if name == "copy" || strings.HasPrefix(f.code(n), "atomic.") {
						f.assigns(n.Args[0], &s)
					} else if !strings.HasPrefix(name, "Add") || !strings.Contains(f.code(n), "time.") {
						f.assigns(n.Fun, &s)
					}
				}
			}
			return false
		})
	}
	return s, branches
}

// addSites divides a list of statements, whose first probe goes to start. A site ends where the path may divide or
// another goroutine may run, and a new one begins at each write, so that the write has a line.
func (f *probedFunction) addSites(list []ast.Stmt, start token.Pos, first site) {
	current, isOpen := first, false
	finish := func() {
		s := current
		f.insert(start, fmt.Sprintf("raftariumAt(%d);", len(f.sites)))
		f.sites = append(f.sites, fmt.Sprintf("{Function: &raftariumFunctions[%d], From: %d, To: %d, Branch: %d, "+
			"Return: %d, Fields: %q, Writes: %v, Locks: %v, Unlocks: %v, Blocks: %v}",
			f.number, s.from, s.to, s.branch, s.returns, s.fields, s.writes, s.locks && !f.isHelper, s.unlocks, s.waits))
		current, isOpen = site{}, false
	}
	for _, statement := range list {
		if _, isEmpty := statement.(*ast.EmptyStmt); isEmpty {
			continue
		}
		next, branches := f.describe(statement)
		if isOpen && (next.writes || next.locks || next.unlocks || next.waits) {
			finish()
		}
		if !isOpen {
			next.branch, next.unlocks = current.branch, next.unlocks || current.unlocks
			current, start, isOpen = next, statement.Pos(), true
		}
		current.to, current.returns = next.to, next.returns
		// The probe of a write must come right before it, and a reply's path begins after its Call.
		if branches || next.locks || next.waits || next.sends {
			finish()
		}
		if later, ok := statement.(*ast.DeferStmt); ok && unlockCall.MatchString(calledName(later.Call)) {
			f.insert(later.End(), "; defer raftariumUnlock()")
		}
	}
	if isOpen || current.branch != 0 {
		if !isOpen {
			current.from, current.to = current.branch, current.branch
		}
		finish()
	}
}

func (f *probedFunction) addBlocks(body *ast.BlockStmt, first site) {
	firsts := map[ast.Node]site{body: first}
	ast.Inspect(body, func(node ast.Node) bool {
		switch n := node.(type) {
		case *ast.FuncLit:
			inner := *f
			inner.add(n.Pos(), n.Body, "", site{})
			return false
		case *ast.IfStmt:
			firsts[n.Body] = site{branch: f.line(n.Pos())}
			if next, isChain := n.Else.(*ast.IfStmt); isChain {
				f.insert(next.Pos(), "{")
				f.addSites([]ast.Stmt{next}, next.Pos(), site{})
				f.insert(next.End(), "}")
			} else if n.Else != nil {
				firsts[n.Else] = site{branch: f.line(n.Else.Pos())}
			}
		case *ast.BlockStmt:
			if len(n.List) > 0 && (isClause(n.List[0])) {
				break
			}
			f.addSites(n.List, n.Lbrace+1, firsts[n])
		case *ast.CaseClause:
			f.addSites(n.Body, n.Colon+1, site{branch: f.line(n.Pos())})
		case *ast.CommClause:
			f.addSites(n.Body, n.Colon+1, site{branch: f.line(n.Pos())})
		case *ast.CallExpr:
			if f.isCall(n) {
				f.insert(n.Pos(), "raftariumPeer(")
				f.insert(n.Fun.(*ast.SelectorExpr).X.End(), ")")
			}
		}
		return true
	})
}

func isClause(statement ast.Stmt) bool {
	switch statement.(type) {
	case *ast.CaseClause, *ast.CommClause:
		return true
	}
	return false
}

// add instruments a function's body. raft is the receiver of a handler, "nil" for Make, and otherwise empty.
func (f *probedFunction) add(position token.Pos, body *ast.BlockStmt, raft string, first site) {
	f.number = len(f.functions)
	f.functions = append(f.functions, fmt.Sprintf("{Name: %q, File: %q, Line: %d, IsMake: %v}",
		f.name, fileName(f.path), f.line(position), body == f.constructor.Body))
	if raft == "" && contains(body, f.sends) {
		raft = "nil"
	}
	if raft != "" {
		f.insert(body.Lbrace+1, fmt.Sprintf("defer raftariumLeave(raftariumEnter(%d, %s));", f.number, raft))
	}
	f.addBlocks(body, first)
}

// A report's words are separated by spaces.
func fileName(path string) string { return strings.Replace(filepath.Base(path), " ", "_", -1) }

// isNoise is true for getters, debug prints and functions such as min, which would only make a path longer.
func (f *probedFunction) isNoise(function *ast.FuncDecl) bool {
	statements, prints, acts := 0, false, false
	ast.Inspect(function.Body, func(node ast.Node) bool {
		name := calledName(node)
		prints = prints || strings.HasPrefix(name, "Print") || strings.HasPrefix(name, "Sprint") || strings.HasPrefix(name, "Fprint")
		for _, statement := range statementsOf(node) {
			s, _ := f.describe(statement)
			acts = acts || s.writes || s.waits || s.sends
			if _, isDeferred := statement.(*ast.DeferStmt); !isDeferred && !s.locks && !s.unlocks {
				statements++
			}
		}
		return true
	})
	return !acts && (function.Recv == nil || statements <= 2 || (prints && function.Type.Results == nil && statements <= 6))
}

func (p *probedPackage) addFunction(s *source, function *ast.FuncDecl) {
	f := &probedFunction{p, s, function.Name.Name, 0, map[string]bool{}, map[string]bool{}, false}
	receiver, receiverType := s.parameters(function.Recv)
	names, types := s.parameters(function.Type.Params)
	for k, name := range names {
		f.rafts[name] = types[k] == "*Raft"
		f.others[name] = strings.HasSuffix(types[k], "Reply") || strings.HasSuffix(types[k], "Args")
	}
	raft, first := "", site{}
	f.isHelper = len(receiver) == 1 && receiverType[0] != "*Raft"
	if len(receiver) == 1 && receiver[0] != "_" {
		f.rafts[receiver[0]] = true // It may also be the Raft's log, or its role.
	}
	if len(receiver) == 1 && receiver[0] != "_" && receiverType[0] == "*Raft" && function.Name.IsExported() {
		if len(names) == 2 && types[1][0] == '*' && function.Type.Results == nil && strings.Contains(p.literals, f.name+`"`) {
			raft = receiver[0]
		}
		first.unlocks = f.name == "Start" || f.name == "Snapshot" || f.name == "CondInstallSnapshot" // begins a path
		if f.name == "Snapshot" && strings.Join(types, ",") == "int,[]byte" && names[0] != "_" && names[1] != "_" {
			s.insert(function.Body.Lbrace+1, fmt.Sprintf("raftariumSnapshot(%s, %s, %s);", receiver[0], names[0], names[1]))
		}
	}
	if function == p.constructor {
		raft = "nil"
		// Copies, because the body may hide its parameters.
		s.insert(function.Body.Lbrace+1, fmt.Sprintf("raftariumPeers, raftariumMe := %s, int(%s);", names[0], names[1]))
	}
	if raft != "" || first.unlocks || !f.isNoise(function) {
		f.add(function.Pos(), function.Body, raft, first)
	}
	if function == p.constructor {
		s.insert(function.Body.Lbrace+1, "_, _ = raftariumPeers, raftariumMe;")
		contains(function.Body, func(node ast.Node) bool {
			if exit, ok := node.(*ast.ReturnStmt); ok && len(exit.Results) == 1 {
				s.insert(exit.Results[0].Pos(), "func() (raftarium "+s.code(function.Type.Results.List[0].Type)+") { raftarium = ")
				s.insert(exit.End(), "; raftariumMade(raftarium, raftariumPeers, raftariumMe); return }()")
			} else if results, _ := s.parameters(function.Type.Results); ok && len(exit.Results) == 0 {
				s.insert(exit.Pos(), "raftariumMade("+results[0]+", raftariumPeers, raftariumMe);")
			}
			return false
		})
	}
}

// isProbeableMake tells whether Raftarium took this function for Make, and the probes can read its peers and its number.
func isProbeableMake(function *ast.FuncDecl) bool {
	list := function.Type.Params.List
	if !strings.Contains(" "+os.Getenv("RAFTARIUM_MAKE")+" ", " "+function.Name.Name+" ") ||
		function.Recv != nil || function.Type.Results.NumFields() != 1 || len(list) < 2 {
		return false
	}
	number, isPlain := list[1].Type.(*ast.Ident)
	return isPlain && number.Name == "int" && len(list[0].Names) == 1 && list[0].Names[0].Name != "_" &&
		list[1].Names[0].Name != "_"
}

// tables returns the new file.
func (p *probedPackage) tables(labrpc string) string {
	var checksums, names, roles []string
	for _, s := range p.sources {
		original, _ := ioutil.ReadFile(s.path)
		checksums = append(checksums, fmt.Sprintf("%s=%x", fileName(s.path), crc32.ChecksumIEEE(original)))
		for _, declaration := range s.syntax.Decls {
			if group, ok := declaration.(*ast.GenDecl); ok && group.Tok == token.CONST {
				for _, spec := range group.Specs {
					for _, name := range spec.(*ast.ValueSpec).Names {
						if roleConstant.MatchString(name.Name) && !notARole.MatchString(name.Name) {
							names, roles = append(names, strconv.Quote(name.Name)), append(roles, name.Name)
						}
					}
				}
			}
		}
	}
	return fmt.Sprintf(`package %s
import raftariumProbes %s
var raftariumFunctions = [...]raftariumProbes.ProbeFunction{%s}
var raftariumSites = [...]raftariumProbes.ProbeSite{%s}
var raftariumLab = raftariumProbes.ProbeLab{Files: %q, RoleNames: []string{%s}, Roles: []interface{}{%s}}
var raftariumPeer, raftariumUnlock = raftariumProbes.ProbePeer, raftariumProbes.ProbeUnlock
var raftariumLeave, raftariumSnapshot = raftariumProbes.ProbeLeave, raftariumProbes.ProbeSnapshot
func raftariumAt(site int) { raftariumProbes.ProbeAt(&raftariumSites[site]) }
func raftariumEnter(f int, raft interface{}) bool { return raftariumProbes.ProbeEnter(&raftariumFunctions[f], raft) }
func raftariumMade(raft, peers interface{}, me int) { raftariumProbes.ProbeMade(&raftariumLab, raft, peers, me) }
`, p.sources[0].syntax.Name.Name, labrpc, strings.Join(p.functions, ",\n"), strings.Join(p.sites, ",\n"),
		strings.Join(checksums, " "), strings.Join(names, ", "), strings.Join(roles, ", "))
}

// survey returns how the package imports the network, or nothing if it has no Raft.
func (p *probedPackage) survey() (labrpc string) {
	for _, s := range p.sources {
		for _, function := range s.declarations() {
			p.ownsCall = p.ownsCall || function.Name.Name == "Call"
			if !isProbeableMake(function) || (p.constructor != nil && function.Name.Name != "Make") {
				continue
			}
			// The first parameter is a list such as []*labrpc.ClientEnd.
			_, types := s.parameters(function.Type.Params)
			for _, spec := range s.syntax.Imports {
				name := filepath.Base(strings.Trim(spec.Path.Value, `"`))
				if spec.Name != nil {
					name = spec.Name.Name
				}
				if types[0] == "[]*"+name+".ClientEnd" {
					labrpc, p.constructor = spec.Path.Value, function
				}
			}
		}
		ast.Inspect(s.syntax, func(node ast.Node) bool {
			if literal, ok := node.(*ast.BasicLit); ok && literal.Kind == token.STRING {
				p.literals += literal.Value
			}
			return true
		})
	}
	for known := -1; known < len(p.senders); {
		known = len(p.senders)
		for _, s := range p.sources {
			for _, function := range s.declarations() {
				if function.Type.Results != nil && contains(function.Body, p.sends) {
					p.senders[function.Name.Name] = true
				}
			}
		}
	}
	return labrpc
}

// addProbes comes before the other passes, whose inserted statements are not the student's.
func addProbes(files overlay, lab, goSource string) {
	files[filepath.Join(goSource, "runtime", "raftarium_race.go")] = raceSwitch
	packages := map[string]*probedPackage{}
	var directories []string
	for _, path := range labFiles(lab) {
		name, directory := filepath.ToSlash(path[len(lab):]), filepath.Dir(path)
		if skippedFile.MatchString(name) || courseFile.MatchString(name) || !isBuilt(path) {
			continue
		}
		if s := parse(files, path); s != nil {
			if packages[directory] == nil {
				packages[directory], directories = &probedPackage{senders: map[string]bool{}}, append(directories, directory)
			}
			packages[directory].sources = append(packages[directory].sources, s)
		}
	}
	sort.Strings(directories)
	for _, directory := range directories {
		p := packages[directory]
		labrpc := p.survey()
		if labrpc == "" {
			continue
		}
		for _, s := range p.sources {
			for _, function := range s.declarations() {
				p.addFunction(s, function)
			}
			files[s.path] = s.spliced()
		}
		files[filepath.Join(directory, "raftarium_probes.go")] = p.tables(labrpc)
	}
}

// A file that Go leaves out, such as an old copy with "//go:build ignore", may have constants that do not exist.
func isBuilt(path string) bool {
	matches, _ := gobuild.Default.MatchFile(filepath.Dir(path), filepath.Base(path))
	return matches
}
