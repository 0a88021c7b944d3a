# SPDX-License-Identifier: MIT
"""Three processes append 100,000 structs, and each is read back once and in order.

usage: logprocesses_test.py LOG_PROCESS
"""
import sys
import unittest
from pathlib import Path

from logprocesses import Processes

PROGRAM = Path(sys.argv.pop(1)).resolve()


class Log(unittest.TestCase):
    def append_under_kills(self, nodes, session, first, last):
        """In each round, the leader or the writer dies amid the appends."""
        for turn, begin in enumerate(range(first, last, 10_000)):
            leader, writer, other = nodes.running
            end = begin + 9_999
            nodes.ask(writer, f"transfer {leader}")
            acknowledged = nodes.ask(writer, f"append {session} {begin} {end}")
            victim = writer if turn % 2 else leader
            command, replies = nodes.kill(victim)
            if victim == writer:
                acknowledged = max(int(reply) for reply in [acknowledged, *replies] if reply != "ok")
                writer = other
                nodes.tell(writer, f"append {session} {acknowledged + 1} {end}")
            nodes.finish(writer)
            nodes.launch(victim, [word for word in command if not str(word).startswith("restore=")])
        for name in nodes.running:
            self.assertEqual(nodes.ask(name, "read"), str(last), name)

    def test_the_default_options_keep_every_entry(self):
        nodes = self.enterContext(Processes(PROGRAM))
        founders = ["S1", "S2", "S3"]
        for name in founders:
            nodes.start(name, founders)
        session = nodes.ask("S1", "open")
        self.append_under_kills(nodes, session, 1, 40_000)

        nodes.kill("S1")
        nodes.ask("S2", "remove S1")
        nodes.add("S4", "S2")
        self.append_under_kills(nodes, session, 40_001, 70_000)

        nodes.ask("S4", "catch-up")
        self.assertEqual(nodes.ask("S4", "backup saved.db"), "ok")
        for name in list(nodes.running):
            nodes.kill(name)
        nodes.start("S5", ["S5"], "join", "restore=saved.db")
        nodes.add("S6", "S5")
        nodes.add("S7", "S5")
        self.append_under_kills(nodes, nodes.ask("S5", "open"), 70_001, 100_000)


if __name__ == "__main__":
    unittest.main()
