# SPDX-License-Identifier: MIT
"""Runs the example server as its users do: with kills, lost files and a lossy network.

usage: kvserver_test.py BIN_DIRECTORY
"""
import contextlib
import itertools
import os
import random
import re
import shlex
import selectors
import shutil
import socket
import subprocess
import sys
import tempfile
import threading
import time
import unittest
from pathlib import Path

BIN = Path(sys.argv.pop(1)).resolve()
FOUNDERS = ["S1", "S2", "S3"]


class Relay(threading.Thread):
    """Stands between the nodes. `change` makes a datagram into those that are passed on now."""

    def __init__(self, ports, change, is_over):
        super().__init__()
        self.ports, self.change, self.is_over = ports, change, is_over
        self.sockets = {pair: socket.socket(type=socket.SOCK_DGRAM) for pair in itertools.permutations(ports, 2)}
        self.selector = selectors.DefaultSelector()
        for pair, each in self.sockets.items():
            each.bind(("127.0.0.1", 0))
            self.selector.register(each, selectors.EVENT_READ, pair)

    def ports_for(self, name):
        return {other: port if other == name else self.sockets[name, other].getsockname()[1]
                for other, port in self.ports.items()}

    def run(self):
        while not self.is_over.is_set():
            for key, _ in self.selector.select(0.1):
                sender, receiver = key.data
                for datagram in self.change(sender, receiver, key.fileobj.recv(65_536)):
                    self.sockets[receiver, sender].sendto(datagram, ("127.0.0.1", self.ports[receiver]))
        for each in self.sockets.values():
            each.close()


class Server(unittest.TestCase):
    def setUp(self):
        self.place = Path(self.enterContext(tempfile.TemporaryDirectory()))
        with contextlib.ExitStack() as stack:
            self.ports = {name: stack.enter_context(socket.create_server(("127.0.0.1", 0))).getsockname()[1]
                          for name in ("S1", "S2", "S3", "S4")}
        self.acknowledged = []
        self.is_over = threading.Event()
        self.addCleanup(self.is_over.set)

    def start(self, name, members, *options, host="127.0.0.1", ports=None, stderr=None):
        addresses = [f"{member}={host}:{(ports or self.ports)[member]}" for member in members]
        process = self.enterContext(subprocess.Popen([BIN / "kvserver", name, *addresses, "--record", "run", *options],
                                                     cwd=self.place, stdout=subprocess.PIPE, stderr=stderr))
        self.addCleanup(process.kill)
        self.assertIn(b"Serving", process.stdout.readline())
        return process

    @contextlib.contextmanager
    def connect(self, name):
        with socket.create_connection(("127.0.0.1", self.ports[name]), 60) as link, link.makefile("r") as lines:
            def ask(command):
                link.sendall(command.encode() + b"\n")
                return lines.readline().strip()
            yield ask, lines

    def wait(self, condition):
        deadline = time.monotonic() + 60
        while not condition():
            self.assertLess(time.monotonic(), deadline)
            time.sleep(0.02)

    def insist(self, name, command):
        with self.connect(name) as (ask, _):
            self.wait(lambda: ask(command) == "ok")

    def write(self, name):
        with contextlib.suppress(OSError), self.connect(name) as (ask, _):
            for key in (f"{name}-{number}" for number in itertools.count()):
                if ask(f"set {key} of-{key}") == "ok":
                    self.acknowledged.append(key)
                if self.is_over.wait(0.005):
                    return

    def wait_for_writes(self):
        goal = len(self.acknowledged) + 150
        self.wait(lambda: len(self.acknowledged) >= goal)

    def start_behind(self, change, *options):
        relay = Relay(self.ports, change, self.is_over)
        relay.start()
        for name in FOUNDERS:
            self.start(name, FOUNDERS, *options, ports=relay.ports_for(name))

    def answer(self, name, command):
        """Asks again while the cluster has no leader, or a busy machine causes a timeout."""
        with self.connect(name) as (ask, _):
            for _ in range(20):
                if not re.match(r"\w+ (no-leader|timed-out|overwritten)", reply := ask(command)):
                    break
            return reply

    def test_large_values_cross_a_lossy_network(self):
        dice, held = random.Random(1), {}

        def change(sender, receiver, datagram):
            self.assertLessEqual(len(datagram), 1200)
            late = held.setdefault((sender, receiver), [])
            if dice.random() < 0.1:
                return []
            late.append(datagram)
            dice.shuffle(late)
            return [] if dice.random() < 0.2 else held.pop((sender, receiver))

        self.start_behind(change, "--datagram-size", "1200")
        size = 1 << (15 if "TSAN_OPTIONS" in os.environ else 19)  # There, a megabyte outlasts the request timeout.
        for name in FOUNDERS:
            value = dice.randbytes(size).hex()
            self.insist(name, f"set x {value}")
            for reader in FOUNDERS:
                self.assertTrue(self.answer(reader, "get x") == value)
                self.assertTrue(self.answer(reader, "cas x 1 2") == f"error: x is {value}, not 1")
        with self.connect("S1") as (ask, _):
            for size in (2 << 20, 9 << 20):
                self.assertRegex(ask("set x " + "v" * size), "^refused too-large")
            self.assertRegex(ask("status"), "^role=")

    def test_lost_files_and_forced_recovery(self):
        processes = [self.start(name, FOUNDERS, host="localhost") for name in FOUNDERS]
        self.insist("S1", "transfer S1")
        self.stop(processes[2])  # Otherwise the followers could commit the write before it reaches the leader's disk.
        self.insist("S1", "set x 1")
        self.stop(*processes)
        for name in ("S2", "S3"):
            self.start(name, FOUNDERS, "--data", "empty", "--lost-file")
            self.assertIn("recovering=yes", self.answer(name, "status"))
            self.assertEqual(self.answer(name, "log"), "last_term=0 last_index=0")
        self.start("S1", FOUNDERS, "--force-recovery")
        self.assertEqual(self.answer("S2", "get x"), "1")
        self.start("S4", ["S1", "S2", "S3", "S4"], "--join")
        self.insist("S2", f"add S4 localhost:{self.ports['S4']}")
        self.assertNotIn("recovering", self.answer("S4", "status"))

    def stop(self, *processes):
        for process in processes:
            process.kill()
            process.wait()

    def test_a_survivor_carries_on_as_a_new_cluster(self):
        processes = [self.start(name, FOUNDERS) for name in FOUNDERS]
        self.stop(processes[2])
        self.insist("S1", "set x 1")
        self.stop(*processes)
        restore = [BIN / "kvserver", "S1", f"S1=127.0.0.1:{self.ports['S1']}", "--data", "new", "--restore", "S2.db"]
        made, again = (subprocess.run(restore, cwd=self.place, capture_output=True, text=True) for _ in range(2))
        self.assertEqual((made.returncode, again.returncode), (0, 1))
        self.assertIn("a restore replaces no file", again.stderr)
        self.start("S3", FOUNDERS)  # It calls at the addresses of both new members.
        processes = [self.start("S1", ["S1"], "--data", "new", "--record", "new", "--join"),
                     self.start("S2", ["S1", "S2"], "--data", "new", "--record", "new", "--join")]
        self.insist("S1", f"add S2 127.0.0.1:{self.ports['S2']}")
        self.assertEqual(self.answer("S2", "get x"), "1")
        identity = re.search(r"new cluster (\S+)", made.stdout)[1]
        self.assertIn(f"identity={identity} ", self.answer("S2", "progress"))
        self.assertRegex(self.answer("S2", "watch 3"), f"^refused bad-request: .*restored cluster {identity}$")
        self.stop(*processes)
        # The indexes of its recordings are very large.
        recordings = list((self.place / "new").glob("*.raftlog"))
        for command in ["merge", *recordings, "-o", "all.raftlog"], ["check", "all.raftlog"]:
            text = subprocess.check_output([BIN / "raftarium-cli", "trace", *command], cwd=self.place, timeout=60)
        self.assertRegex(text, rb"committed up to index \d{16}\n")

    def test_a_restore_gives_a_start_command_that_founds_nothing(self):
        process = self.start("S1", ["S1"])
        self.insist("S1", "set x 1")
        self.stop(process)
        words = [str(BIN / "kvserver"), "S1", f"S1=127.0.0.1:{self.ports['S1']}", "--data", "it's $new"]
        made = subprocess.check_output([*words, "--restore", "S1.db"], cwd=self.place, text=True)
        self.assertEqual(shlex.split(made.splitlines()[-1]), [*words, "--join"])

    def test_a_member_that_a_restore_left_out_stops(self):
        processes = [self.start(name, FOUNDERS) for name in FOUNDERS]
        self.insist("S1", "transfer S1")
        self.insist("S1", "set kept yes")
        (self.place / "restored").mkdir()
        self.insist("S3", "backup restored/S3.db")
        self.insist("S2", "transfer S2")
        self.insist("S2", "set x old")
        self.stop(*processes)
        self.start("S1", FOUNDERS, "--data", "restored", "--lost-file")
        self.start("S3", FOUNDERS, "--data", "restored", "--force-recovery")
        self.insist("S1", "set x new")
        left_out = self.start("S2", FOUNDERS, stderr=subprocess.PIPE)
        self.assertEqual(left_out.wait(60), 1)
        self.assertRegex(left_out.stderr.read().decode(), "forced recovery.*Do not delete.*--lost-file")
        self.start("S2", FOUNDERS, "--data", "restored", "--lost-file")
        self.insist("S1", "transfer S2")
        for name in FOUNDERS:
            self.assertEqual((self.answer(name, "get kept"), self.answer(name, "get x")), ("yes", "new"))

    def test_members_of_two_clusters_without_a_leader_name_each_other(self):
        for data in "one", "other":
            (self.place / data).mkdir()
            processes = [self.start(name, FOUNDERS, "--data", data) for name in FOUNDERS]
            for name in FOUNDERS[:2]:
                self.insist(name, f"set x {data}")
            self.stop(*processes)
        self.start("S2", FOUNDERS, "--data", "other")
        first = self.start("S1", FOUNDERS, "--data", "one", stderr=subprocess.PIPE)
        advice = next(line for line in first.stderr if b"There is no leader" in line)
        self.assertRegex(advice.decode(), "belong to another cluster: S2. .*restore a new cluster")

    def test_a_server_whose_folder_is_deleted_stays_for_a_backup(self):
        process = self.start("S1", ["S1"], "--data", "data", stderr=subprocess.PIPE)
        self.insist("S1", "set x saved")
        shutil.rmtree(self.place / "data")
        self.assertTrue(any(b"the command backup can still save" in line for line in process.stderr))
        with self.connect("S1") as (ask, _):
            self.assertEqual(ask("set x lost"), "refused node-down")
            self.assertEqual(ask("backup rescue"), "ok")
        self.stop(process)
        subprocess.run([BIN / "kvserver", "S1", f"S1=127.0.0.1:{self.ports['S1']}", "--restore", "rescue"],
                       cwd=self.place, check=True, stdout=subprocess.DEVNULL)
        self.start("S1", ["S1"], "--join")
        with self.connect("S1") as (ask, _):
            self.assertEqual(ask("get x"), "saved")

    def test_a_declared_restore_loses_no_write(self):
        processes = [self.start(name, FOUNDERS) for name in FOUNDERS]
        self.insist("S3", "set x 1")
        self.stop(*processes[1:])
        (self.place / "copy").mkdir()
        for file in self.place.glob("S2.*"):
            shutil.copy(file, self.place / "copy")
        processes[1] = self.start("S2", FOUNDERS)
        self.insist("S1", "set x 2")
        self.stop(*processes)
        self.stop(self.start("S2", FOUNDERS, "--data", "copy", "--restored-file"))  # The file remembers it.
        self.start("S2", FOUNDERS, "--data", "copy")
        self.start("S3", FOUNDERS)
        with self.connect("S3") as (ask, _):
            self.assertEqual(ask("get x"), "refused no-leader")
        self.start("S1", FOUNDERS)
        self.assertEqual(self.answer("S3", "get x"), "2")

    def test_why_does_not_mistake_the_limits_of_a_recording_for_crashes(self):
        def call(*words):
            return subprocess.run([BIN / "raftarium-cli", *words], cwd=self.place, text=True, capture_output=True,
                                  check=True).stdout

        processes = [self.start(name, FOUNDERS) for name in FOUNDERS]
        self.insist("S1", "set x 1")
        recordings = sorted((self.place / "run").iterdir())
        self.wait(lambda: all(b'"kind":"apply"' in each.read_bytes() for each in recordings))
        for process in processes:
            process.terminate()
        for process in processes:
            process.wait()
        for options in ([], ["--node", "S3"]):
            self.assertIn("cannot tell, because it does not show what S2 and S3", call("why", recordings[0], *options))
        call("trace", "merge", "-o", "merged.raftlog", *recordings)
        self.assertNotRegex(call("why", "merged.raftlog"), "no leader|Restart")

    def test_an_id_is_listed_once_and_is_no_path(self):
        for members, reason in ((["S1=localhost:1", "S1=localhost:2"], "twice"), (["../x=localhost:1"], "expected")):
            done = subprocess.run([BIN / "kvserver", "S1", *members], cwd=self.place, text=True, capture_output=True)
            self.assertEqual((done.returncode, reason in done.stderr), (1, True), done.stderr)

    def test_a_killed_member_is_replaced(self):
        processes = {name: self.start(name, FOUNDERS) for name in FOUNDERS}
        processes["S4"] = self.start("S4", ["S2", "S3", "S4"], "--join")
        self.insist("S2", "transfer S1")
        writers = [threading.Thread(target=self.write, args=(name,)) for name in FOUNDERS]
        for writer in writers:
            writer.start()
        self.wait_for_writes()
        processes["S1"].kill()
        self.insist("S2", f"add S4 127.0.0.1:{self.ports['S4']}")
        self.insist("S3", "remove S1")
        self.wait_for_writes()
        processes["S2"].kill()  # now nothing commits without the new member
        self.insist("S3", "transfer S4")
        self.wait_for_writes()
        self.is_over.set()
        for writer in writers:
            writer.join()

        with self.connect("S4") as (ask, lines):
            self.assertRegex(ask("status"), r"commit=\d+ S2=\S+\d S3=\S+\d S4=\S+\d$")
            for key in self.acknowledged:
                self.assertEqual(ask(f"get {key}"), f"of-{key}")
            self.insist("S4", "set last one")
            watched = [ask("watch 1"), *itertools.takewhile(lambda line: "last" not in line, lines)]
            self.assertLessEqual(set(self.acknowledged), {line.split()[2] for line in watched})

        for process in processes.values():
            process.kill()
            process.wait()
        merged = self.place / "merged.raftlog"
        trace = [BIN / "raftarium-cli", "trace"]
        subprocess.run([*trace, "merge", *self.place.glob("run/*"), "--output", merged], check=True)
        subprocess.run([*trace, "check", merged], check=True)


if __name__ == "__main__":
    unittest.main()
