# SPDX-License-Identifier: MIT
"""Runs `raftarium-cli tap --play --virtual` with real Go. Usage: python3 -m golab.lockstep CLI [TEST…]"""
import unittest

from case import Case, events_of

PLAY = ("tap", "--play", "--virtual")


class Lockstep(Case):
    def setUp(self):
        super().setUp()
        self.copy_lab()

    def test_a_seed_decides_the_run_with_its_chaos(self):
        def events(seed, *more):
            return events_of(self.cli(0, *PLAY, "--json", "--seed", seed, "--chaos", "3", "--append", "10/s",
                                      "--snapshot-entries", "5", "--kill-leader-at", "1234ms", "--for", "6s",
                                      *more).stdout)
        first = events("5")
        self.assertEqual(first, events("5", "--delay", "5ms"))  # That is the window's delay.
        self.assertNotEqual(first, events("6"))
        self.assertLessEqual({"stopped", "response", "snapshot"}, {event.get("what") for event in first}
                             | {event.get("kind") for event in first})

    def test_copies_that_overtake_their_originals_raise_no_alarm(self):
        output = self.cli(0, *PLAY, "--nodes", "5", "--seed", "7", "--chaos", "7", "--append", "5/s",
                          "--snapshot-entries", "20", "--for", "20s").stdout
        self.assertIn("duplicate", output)
        self.assertNotIn("✕", output)

    def test_a_panic_is_diagnosed_and_recorded(self):
        source = self.cwd / "raft.go"
        source.write_text(source.read_text().replace("rf.role = leader\n", 'rf.role = leader; panic("planted")\n'))
        diagnosis = r"panicked at raft\.go:\d+, becomeLeader.*: planted"
        self.assertRegex(self.cli(1, *PLAY, "--seed", "1", "--trace", "run.raftlog").stdout, diagnosis)
        self.assertRegex(self.cli(0, "why", "run.raftlog").stdout, diagnosis)

    def test_it_says_why_it_runs_in_real_time(self):
        done = self.cli(0, *PLAY, "--for", "200ms", "--", "go", "test", "-cover")
        self.assertIn("so this runs in real time", done.stderr)
        self.assertNotIn("--seed", done.stdout)

    def test_options_that_need_it(self):
        self.assertIn("needs --play", self.cli(2, "tap", "--snapshot-entries", "5").stderr)
        self.assertIn("in virtual time", self.cli(2, "tap", "--play", "--pause-node", "S0@1s").stderr)


if __name__ == "__main__":
    unittest.main()
