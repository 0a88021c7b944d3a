# SPDX-License-Identifier: MIT
"""Runs our Go lab under `tap --virtual`. Usage: python3 -m golab.virtual CLI [TEST…]"""
import gzip
import json
import os
import re
import shlex
import shutil
import subprocess
import tarfile
import unittest

from case import CLI, HERE, TRIES_EVERY_SEED, Case, events_of
from variants import GO_BUGS, GO_STYLES, GO_STYLES_WITHOUT_SNAPSHOTS, patched

TICKER = "func (rf *Raft) ticker() {"
GET_STATE = "func (rf *Raft) GetState() (int, bool) {"


class VirtualCase(Case):
    def setUp(self):
        super().setUp()
        self.copy_lab()
        self.source = self.cwd / "raft.go"

    def plant(self, patches):
        self.source.write_text(patched((HERE / "golab/lab/src/timed/raft.go").read_text(), patches))

    def tap(self, code, tests, *options, flags=()):
        return self.cli(code, "tap", "--virtual", *options, "--", "go", "test", *flags, "-run", tests)

    def unknown_go(self):
        """Returns a Go that seems to have no sources, so that no patch fits."""
        go = self.root / "bin/go"
        go.parent.mkdir()
        go.write_text(f'#!/bin/sh\n[ "$*" = "env GOROOT" ] && echo {self.root} || exec {shutil.which("go")} "$@"\n')
        go.chmod(0o755)
        return go

    def recorded(self, code, tests, *options):
        output = self.tap(code, tests, "--trace", "run.raftlog", "--force", *options).stdout
        return output, events_of((self.cwd / "run.raftlog").read_text())[1:-1]


class Seeds(VirtualCase):
    def messages(self, seed):
        events = self.recorded(0, "UnreliableChurn", "--seed", str(seed))[1]
        return [{**event, "n": 0} for event in events if event["kind"] in ("sent", "delivered", "lost", "stopped")]

    def test_suite_passes_and_its_files_stay(self):
        before = sorted(self.root.rglob("*"))
        output = self.cli(0, "tap", "--virtual").stdout
        self.assertRegex(output, r"Tests: 1\d, failed: 0\. They took \d\d+ s of virtual time")
        self.assertIn("in real time too", output)
        self.assertEqual(sorted(self.root.rglob("*")), before)

    def test_a_seed_repeats_with_prints_added(self):
        plain = {seed: self.messages(seed) for seed in (1, 2)}
        self.assertGreater(len(plain[1]), 500)
        self.assertNotEqual(plain[1], plain[2])
        noise = 'rf.mu.Lock(); fmt.Println(time.Now(), map[int]int{1: 2, 3: 4}, len(make([]byte, 9000+rf.me)))'
        self.source.write_text(self.source.read_text().replace("rf.mu.Lock()", noise).replace(
            "import (", 'import (\n"fmt"'))
        self.assertEqual({seed: self.messages(seed) for seed in plain}, plain)

    def test_a_rare_failure_repeats_by_its_command_and_is_marked_where_it_was_lost(self):
        # Few schedules let S4 win term 2.
        self.plant([("rf.becomeLeader()\n", (
            'rf.becomeLeader(); if rf.me == 4 && rf.currentTerm == 2 { panic("rare") }\n'))])
        report = json.loads(self.tap(1, "ReElection", "--runs", "30", "--json").stdout)
        self.assertEqual(report["runs"], 30)
        self.assertLess(report["failed"], 15)
        [group] = report["groups"]
        command = shlex.split(group["repeat"])
        self.assertEqual(command, ["raftarium-cli", "tap", "--virtual", "--seed", str(group["seed"]), "--",
                                   "go", "test", "-run", "TestReElection"])
        self.assertIn(group["verdict"], self.cli(1, *command[1:]).stdout)
        output = self.cli(0, "why", group["recording"]).stdout
        events = events_of(gzip.decompress((self.cwd / group["recording"]).read_bytes()).decode())
        [lost] = [event["t"] for event in events if event.get("what") == "lost"]
        [panic] = [event["t"] for event in events if event.get("what") == "panic"]
        self.assertRegex(output, rf"lost by this moment.* at {lost // 10**6}\.\d+ s")
        self.assertTrue(0 < lost <= panic, (lost, panic))

    def test_forks_count_a_violation_that_the_tester_misses(self):
        self.plant(GO_BUGS["commit-with-half"][1])
        (self.cwd / "blind_test.go").write_text("""package raft
            import ("testing"; "time")
            func TestBlind(t *testing.T) {
                cfg := makeConfig(t, 5, options{})
                defer cfg.cleanup()
                leader := cfg.checkOneLeader()
                cfg.disconnect(cfg.others(leader)[:3]...)
                cfg.rafts[leader].Start(104)
                time.Sleep(time.Second)
            }""")
        output = self.tap(1, "TestBlind").stdout
        self.assertRegex(output, r"(?s)TestBlind passed, but broke a rule, so it counts as failed.*without a majority")
        self.assertIn("also failed with all 4 other seeds", output)

    def test_a_failure_that_does_not_repeat_gets_no_command(self):
        self.plant([(GET_STATE, GET_STATE + 'if os.Mkdir("once", 0700) == nil { panic("once") };'),
                    ("import (", 'import (\n"os"')])
        output = self.tap(1, "TestIdle|TestReElection", "--jobs", "1").stdout
        self.assertIn("did not repeat", output)
        self.assertNotIn("Repeat it", output)

    def test_heavy_delays_excuse_slowness_but_no_violation(self):
        self.plant(GO_BUGS["leader-never-commits"][1])
        self.tap(1, "TestIdle", "--seed", "3")
        self.assertIn("not counted: 1", self.tap(0, "TestIdle", "--seed", "4").stdout)
        self.plant(GO_BUGS["commit-with-half"][1])
        self.assertIn("Proven", self.tap(1, "TestAgreement", "--seed", "2").stdout)

    def test_no_request_arrives_through_a_partition_that_is_shown(self):
        groups, requests, arrivals = [], set(), 0
        for event in self.recorded(0, "Backup")[1]:
            if event["kind"] in ("fault", "healed"):
                groups = event.get("groups", [])
            elif event["kind"] == "sent" and not event["msg"]["type"].endswith("_res"):
                requests.add(event["id"])
            elif event["kind"] == "delivered" and event["id"] in requests and groups:
                arrivals += 1
                self.assertTrue(any({event["from"], event["node"]} <= set(group) for group in groups), event)
        self.assertGreater(arrivals, 50)

    def test_correct_styles(self):
        seeds = os.environ.get("RAFTARIUM_SEEDS", "4")
        for name, patches in list(GO_STYLES.items())[::1 if TRIES_EVERY_SEED else 4]:
            with self.subTest(name):
                self.plant(patches)
                tests = "Churn|Rejoin" if name in GO_STYLES_WITHOUT_SNAPSHOTS else "Churn|SnapshotLag"
                self.assertNotIn("✕", self.tap(0, tests, "--runs", seeds).stdout)


class LongLogs(VirtualCase):
    def test_entries_that_are_sent_again_stay_the_same(self):
        # Gob defines the type of an interface's value inside the first entry of a message that has one.
        self.plant([("\tCommand interface{}\n}\n", "\tCommand, Note interface{}\n}\n"
                     "type note struct{ Words []string }\nfunc init() { gob.Register(note{}) }\n"),
                    ("LogEntry{rf.currentTerm, command})", "LogEntry{rf.currentTerm, command, "
                     '[]interface{}{nil, 7, nil, nil, note{[]string{"a", "b", "c"}}}[len(rf.log)%5]})')])
        events = self.recorded(0, "Backup")[1]
        started = {(event["index"], event["term"]): event["text"] for event in events if event.get("what") == "start"}
        requests = [event["msg"] for event in events if event["kind"] == "sent" and event["msg"].get("entries")]
        self.assertGreater(sum(len(request["entries"]) > 10 for request in requests), 10)
        for request in requests:
            for index, entry in enumerate(request["entries"], request["prev_log_index"] + 1):
                self.assertEqual(entry["data"], started[index, entry["term"]])

    def test_what_follows_a_persisted_log_is_read(self):
        # The second log defines the type of its command in the middle, where gob begins a new message.
        (self.cwd / "outline_test.go").write_text("""package raft
            import ("bytes"; "encoding/gob"; "testing")
            type note struct{ Word string }
            func TestOutline(t *testing.T) {
                gob.Register(note{})
                cfg := makeConfig(t, 3, options{})
                defer cfg.cleanup()
                for k, command := range []interface{}{7, note{"a"}} {
                    var state bytes.Buffer
                    encoder := gob.NewEncoder(&state)
                    log := []LogEntry{{1, nil}, {1, command}, {2, 9}}
                    for _, value := range []interface{}{40 + k, log, -5, log[:2]} {
                        encoder.Encode(value)
                    }
                    cfg.rafts[0].persister.Save(state.Bytes(), nil)
                }
            }""")
        saved = [event["text"] for event in self.recorded(0, "TestOutline")[1] if event.get("what") == "persist"]
        self.assertEqual(saved, ["40, [3], -5, [2]", "41, [3], -5, [2]"])

    def test_persisting_a_long_log_takes_time(self):
        (self.cwd / "long_test.go").write_text("""package raft
            import ("bytes"; "encoding/gob"; "fmt"; "testing"; "time")
            func TestLong(t *testing.T) {
                for _, size := range []int{10, 5000} {
                    var state bytes.Buffer
                    gob.NewEncoder(&state).Encode(make([]LogEntry, size))
                    began := time.Now()
                    new(Persister).Save(state.Bytes(), nil)
                    fmt.Println(size, "entries:", time.Since(began).Round(time.Millisecond))
                }
            }""")
        self.assertIn("10 entries: 0s\n5000 entries: 5ms\n", self.tap(0, "TestLong").stdout)


class Gob(VirtualCase):
    def test_shortcuts_change_no_byte_and_no_value(self):
        (self.cwd / "gob_test.go").write_text("""package raft
            import ("bytes"; "encoding/gob"; "fmt"; "testing")
            type named int
            type pair struct{ A, B interface{} }
            func TestGob(t *testing.T) {
                gob.Register(named(0)); gob.Register(pair{})
                values := []interface{}{nil, named(7), int64(7), "7", pair{1, pair{-300, nil}}, 0}
                for shift := uint(0); shift < 64; shift++ {
                    values = append(values, 1<<shift, 1<<shift-1, -1<<shift, -1<<shift-1)
                }
                for _, list := range [][]interface{}{values, values[:5], values[:5], values} {
                    var data bytes.Buffer
                    var back []interface{}
                    err := gob.NewEncoder(&data).Encode(list)
                    fmt.Printf("gob %v %x ", err, data.Bytes())
                    fmt.Printf("%v %#v ", gob.NewDecoder(bytes.NewReader(data.Bytes())).Decode(&back), back)
                    fmt.Println(gob.NewDecoder(bytes.NewReader(data.Bytes()[:20])).Decode(&back))
                }
            }""")
        real = subprocess.check_output(["go", "test", "-run", "TestGob"], cwd=self.cwd, text=True)
        expected = re.findall("(?m)^gob <nil> .*", real)
        self.assertEqual(len(expected), 4)
        self.assertEqual(re.findall("(?m)^gob .*", self.tap(0, "TestGob").stdout), expected)


class Vet(VirtualCase):
    def setUp(self):
        super().setUp()
        (self.cwd / "util.go").write_text(
            'package raft\nimport "log"\n'
            'func DPrintf(format string, a ...interface{}) { log.Printf(format, a...) }\n')

    def plant_print(self, call):
        """Returns its place. Probes and points are inserted before it on the same line."""
        code = f"{GET_STATE} rf.mu.Lock(); rf.mu.Unlock(); {call};"
        self.plant([(GET_STATE, code)])
        return f"raft.go:{self.source.read_text().split(code)[0].count(chr(10)) + 1}:"

    def test_refusal_is_that_of_go_test(self):
        place = self.plant_print('DPrintf("%d %d", rf.me)')
        real = subprocess.run(["go", "test", "-run", "None"], cwd=self.cwd, capture_output=True, text=True)
        [complaint] = [line for line in real.stderr.splitlines() if place in line]
        self.assertIn(f"    {complaint}\n", self.tap(3, "TestIdle").stderr)
        self.assertIn(complaint, self.cli(3, "exam", "--only", "1").stderr)

    def test_flags(self):
        self.plant_print('DPrintf("%d %d", rf.me)')
        for flag in "-vet=off", "-vet=atomic", "-toolexec=env":
            self.tap(0, "TestIdle", flags=[flag])
        self.env["GOFLAGS"] = "-vet=off"
        self.tap(0, "TestIdle")

    def test_only_the_usual_checks_run(self):
        self.plant_print('DPrintf("%d", rf.me); rf.me = rf.me')
        self.tap(0, "TestIdle")


class Gradescope(VirtualCase):
    def test_setup_stops_without_virtual_time(self):
        source = self.root / "source"
        shutil.copytree(self.root / "src", source / "src")
        self.cwd.rename(source / "src/raft1")
        with tarfile.open(source / "raftarium-cli-0.tar.gz", "w:gz") as archive:
            link = tarfile.TarInfo("raftarium-cli/bin/raftarium-cli")
            link.type, link.linkname = tarfile.SYMTYPE, CLI
            archive.addfile(link)

        def set_up(path):
            return subprocess.run(["bash", HERE.parents[3] / "resources/examples/gradescope/exam/setup.sh"], text=True,
                                  env={**self.env, "AUTOGRADER": str(self.root), "PATH": path}, capture_output=True)
        done = set_up(self.env["PATH"])
        self.assertEqual(done.returncode, 0, done.stderr)
        done = set_up(f"{self.unknown_go().parent}:{self.env['PATH']}")
        self.assertEqual(done.returncode, 1)
        self.assertRegex(done.stderr, "(?s)does not fit this Go.*The exam does not run in virtual time")


class Hangs(VirtualCase):
    def test_busy_waiting_passes(self):
        self.plant([(TICKER, TICKER + "for t := time.Now(); time.Since(t) < 50*time.Millisecond; {};"
                                      "for i, t := 0, time.Now(); time.Since(t) < 50*time.Millisecond; i++ {};")])
        self.tap(0, "TestIdle")

    def test_a_handler_that_never_returns_fails_no_test(self):
        self.plant([("\tisFree := ", "if args.Term == 1 {\nrf.mu.Unlock()\n<-make(chan bool)\n}\nisFree := ")])
        (self.cwd / "long_test.go").write_text("""package raft
            import ("testing"; "time")
            func TestLong(t *testing.T) {
                cfg := makeConfig(t, 3, options{})
                defer cfg.cleanup()
                time.Sleep(100 * time.Second)
                cfg.checkOneLeader()
            }""")
        events = self.recorded(0, "TestLong")[1]
        self.assertIn("receive", [event["detail"] for event in events if event.get("what") == "waits"])

    def test_endless_loops_and_deadlocks_are_diagnosed(self):
        line = self.source.read_text().split(GET_STATE)[0].count("\n") + 2
        loops = "for rf.me >= 0 {}", "for i := 1; rf.me >= 0; i++ {}", "again: if rf.me >= 0 { goto again }"
        for code in *loops[::1 if TRIES_EVERY_SEED else 3], "rf.mu.Lock()":
            with self.subTest(code):
                self.plant([(GET_STATE, f"{GET_STATE} rf.mu.Lock()\n{code}\nrf.mu.Unlock()")])
                output = self.tap(1, "TestElection", "--seed", "1").stdout
                self.assertIn("has not returned", output)
                self.assertIn(f"raft.go:{line}, GetState", output)
                self.assertIn("Repeat it", output)


class Commands(VirtualCase):
    def test_script_builds_other_programs_as_usual(self):
        shutil.copytree(HERE / "golab/lab2026", self.root / "src", dirs_exist_ok=True)
        self.cwd = self.root / "src"
        script = "go build -o main/echod main/echod.go && cd raft && go test -tags=own -trimpath -run Daemon"
        done = self.cli(0, "tap", "--virtual", "--", "sh", "-c", script + " >log")
        self.assertIn("only to find its tests", done.stderr)
        self.assertEqual((self.cwd / "raft/log").read_text(), "")
        self.assertEqual(done.stdout.count("tick"), 3)  # A killed daemon's timers do not fire.
        self.assertNotIn(b"RAFTARIUM", (self.cwd / "main/echod").read_bytes())

    def test_misfits_run_in_real_time(self):
        self.cwd = self.root / "src/raft"
        for command, reason in ((["go", "test", "-json"], "with -json"),
                                (["sh", "-c", shutil.which("go") + ' test "$@"', "sh"], "on the PATH")):
            done = self.cli(0, "tap", "--virtual", "--", *command, "-run", "Commands")
            self.assertRegex(done.stderr, f"{reason}, so this runs in real time")
            self.assertIn("term 1, leader S0", done.stdout)

    def test_unknown_go_runs_in_real_time(self):
        self.cwd = self.root / "src/raft"
        done = self.cli(0, "tap", "--virtual", "--", self.unknown_go(), "test", "-run", "Commands")
        self.assertEqual(len(re.findall(r"does not fit this Go \(go1.*real time.* Go 1.18 to", done.stderr)), 1)
        self.assertIn("term 1, leader S0", done.stdout)

    def test_no_folder_for_caches_is_needed(self):
        self.env["GOCACHE"] = subprocess.check_output(["go", "env", "GOCACHE"], text=True).strip()
        self.env["XDG_CACHE_HOME"] = str(self.source)  # a file
        self.assertIn("of virtual time", self.tap(0, "TestIdle").stdout)

    def test_refusals(self):
        self.assertIn("selects no test", self.tap(3, "Nothing").stderr)
        self.assertIn("no option -seed", self.tap(3, "Idle", flags=["--seed=3"]).stderr)
        self.assertIn("need --play", self.tap(2, "Idle", "--loss", "5%@1s").stderr)
        (self.cwd / "bad.go").write_text("package raft\nvar x = nothing\n")
        self.assertIn("undefined: nothing", self.tap(3, "Idle").stderr)
        self.plant([(GET_STATE, GET_STATE + "nothing();")])
        self.assertRegex(self.tap(3, "Idle").stderr, r"(?m)^ +raft\.go:\d+:\d+: undefined: nothing")


class Races(VirtualCase):
    def test_race_is_reported_and_repeats(self):
        self.tap(0, "TestReElection", flags=["-race"])
        self.plant([(TICKER, TICKER + "go func() { for rf.currentTerm >= 0 { time.Sleep(time.Millisecond) } }();")])
        output = self.tap(1, "TestReElection", "--seed", "1", flags=["-race"]).stdout
        self.assertRegex(output, r"data race.*raft\.go:\d+, ticker")
        self.assertIn("go test -run TestReElection -race", output)


if __name__ == "__main__":
    unittest.main()
