# SPDX-License-Identifier: MIT
"""Kills the example server's leader under load, replaces it, and finds every acknowledged write.

usage: kvserver_test.py BIN_DIRECTORY
"""
import contextlib
import itertools
import socket
import subprocess
import sys
import tempfile
import threading
import time
import unittest
from pathlib import Path

BIN = Path(sys.argv.pop(1)).resolve()


class Server(unittest.TestCase):
    def setUp(self):
        self.place = Path(self.enterContext(tempfile.TemporaryDirectory()))
        with contextlib.ExitStack() as stack:
            self.ports = {name: stack.enter_context(socket.create_server(("127.0.0.1", 0))).getsockname()[1]
                          for name in ("S1", "S2", "S3", "S4")}
        self.acknowledged = []
        self.is_over = threading.Event()
        self.addCleanup(self.is_over.set)

    def start(self, name, members, *options):
        addresses = [f"{member}=127.0.0.1:{self.ports[member]}" for member in members]
        process = self.enterContext(subprocess.Popen([BIN / "kvserver", name, *addresses, "--record", "run", *options],
                                                     cwd=self.place, stdout=subprocess.PIPE))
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

    def test_a_killed_member_is_replaced(self):
        founders = ["S1", "S2", "S3"]
        processes = {name: self.start(name, founders) for name in founders}
        processes["S4"] = self.start("S4", ["S2", "S3", "S4"], "--join")
        self.insist("S2", "transfer S1")
        writers = [threading.Thread(target=self.write, args=(name,)) for name in founders]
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
