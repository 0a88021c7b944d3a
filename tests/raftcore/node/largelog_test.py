# SPDX-License-Identifier: MIT
"""Processes with mixed options grow a log to 300 MB over a delayed link, while a member is replaced and subscribers
start from the beginning. Real time is the subject, so the machine must have nothing else to do.

usage: largelog_test.py LOG_PROCESS
"""
import sys
import time
import unittest
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

from logprocesses import Processes

PROGRAM = Path(sys.argv.pop(1)).resolve()
RECORDS = 3_000_000  # of 100 bytes


class LargeLog(unittest.TestCase):
    def await_reply(self, nodes, name, command, expected):
        end = time.monotonic() + 120
        while nodes.ask(name, command) != expected and time.monotonic() < end:
            time.sleep(0.1)
        self.assertEqual(nodes.ask(name, command), expected, f"{command} at {name}")

    def test_no_entry_is_lost_and_there_is_no_election(self):
        pool = self.enterContext(ThreadPoolExecutor())
        nodes = self.enterContext(Processes(PROGRAM, "large-batches"))
        nodes.delay(5_000)
        founders = ["S1", "S2", "S3"]
        nodes.start("S1", founders)
        nodes.start("S2", founders)
        nodes.start("S3", founders, "store")
        self.await_reply(nodes, "S3", "term", "stopped")
        nodes.kill("S3")
        nodes.start("S3", founders)
        session = nodes.ask("S1", "open")
        nodes.ask("S1", "transfer S1")
        term = nodes.ask("S1", "term")

        nodes.tell("S1", f"append {session} 1 {RECORDS // 2}")
        nodes.finish("S1")
        for name in ("S1", "S1", "S2"):
            nodes.ask(name, "subscribe")
        nodes.tell("S1", f"append {session} {RECORDS // 2 + 1} {RECORDS}")
        writer = pool.submit(nodes.finish, "S1")
        nodes.kill("S3")
        nodes.add("S4", "S2")
        nodes.ask("S2", "remove S3")
        writer.result()

        for name in nodes.running:
            nodes.ask(name, "subscribe")
        for name in nodes.running:
            self.await_reply(nodes, name, "slowest", str(RECORDS))
            self.assertEqual(nodes.ask(name, "read"), str(RECORDS), name)
            self.assertEqual(nodes.ask(name, "term"), term, name)


if __name__ == "__main__":
    unittest.main()
