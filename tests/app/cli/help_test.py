# SPDX-License-Identifier: MIT
"""Tests the help, man pages, shell completion, suggestions and progress of the command line.

usage: help_test.py PROGRAM [TEST...]
"""
import contextlib
import os
import pty
import re
import select
import signal
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path

RESOURCES = Path(__file__).resolve().parents[3] / "resources"
PROGRAM = Path(sys.argv.pop(1)).resolve()
os.environ.update(PATH=f"{PROGRAM.parent}:{os.environ['PATH']}", LC_ALL="C.UTF-8", TERM="xterm")


def shell(line):
    return subprocess.run(["bash", "-c", line], capture_output=True, text=True, check=False, stdin=subprocess.DEVNULL)


def cli(arguments):
    return shell(f"raftarium-cli {arguments}")


def examples_in(text):
    return re.findall(r"^  (\S.*)", text.split("Examples:")[1].replace("\\\n", ""), re.MULTILINE)


@contextlib.contextmanager
def terminal(*command):
    """Runs a command on a terminal. Yields a function that types keys and waits for a pattern."""
    pid, master = pty.fork()
    if pid == 0:
        os.execvp(command[0], command)

    def expect(keys, pattern):
        os.write(master, keys.encode())
        seen = b""
        while not (match := re.search(pattern, seen.decode(errors="replace"))):
            assert select.select([master], [], [], 120)[0], f"no {pattern} in {seen}"
            seen += os.read(master, 4096)
        return match

    try:
        yield expect
    finally:
        os.kill(pid, signal.SIGKILL)
        os.waitpid(pid, 0)
        os.close(master)


class HelpTest(unittest.TestCase):
    def setUp(self):
        self.enterContext(contextlib.chdir(self.enterContext(tempfile.TemporaryDirectory())))

    def test_every_help_is_one_screen_with_three_examples(self):
        commands = re.findall(r"^  ([a-z]+(?: [a-z]+)?)  ", cli("--help").stdout, re.MULTILINE)
        self.assertLessEqual({"lab", "scenario run", "trace merge", "help"}, set(commands))
        for command in ["", "trace", "scenario", *commands]:
            with self.subTest(command):
                text = cli(f"{command} --help").stdout
                self.assertLessEqual(len(text.splitlines()), 40)
                self.assertEqual([line for line in text.splitlines() if len(line) > 80], [])
                self.assertEqual(len(examples_in(text)), 3)
                if command != "help":
                    self.assertEqual(cli(f"help {command}").stdout, text)

    def test_the_examples_work(self):
        cli("lab --for 2s --quiet --trace other.raftlog")
        for command in ["lab", "soak", "search", "experiment", "help", "trace check", "trace stats", "trace compare",
                        "trace replay", "trace export", "scenario list", "scenario check", "scenario handout"]:
            for example in examples_in(cli(f"{command} --help").stdout):
                with self.subTest(example):
                    run = shell(example)
                    self.assertEqual(run.returncode, 0, run.stderr)

    def test_the_generated_files_are_current(self):
        cli("help --generate .")
        files = list(Path().glob("*/*"))
        self.assertEqual(len(files), 6)
        for file in files:
            self.assertTrue(file.read_bytes() == (RESOURCES / file).read_bytes(),
                            f"{file} is out of date; run: raftarium-cli help --generate resources")
        self.assertEqual(shell("for page in man/*; do groff -man -Tutf8 -ww -z $page; done").stderr, "")

    def test_typos_get_the_nearest_name(self):
        for arguments, meant in [
                ("lba", "lab"), ("stats x", "trace stats"), ("trace chek x", "check"), ("help fualts", "faults"),
                ("lab --ndoes 3", "--nodes"), ("lab -nodes 3", "--nodes"), ("lab --stall-disk S1@1s", "--disk-stall"),
                ("lab --rule-off prevot", "preVote"), ("soak --rule-off vote-after-fsync", "durableVote"),
                ("lab --rules prod", "production"), ("lab --kill leadr@1s", "leader"),
                ("lab --loss 5%,form=S1", "from"), ("lab --kill S1@1s,evry=2s", "every"),
                ("lab --kill S1,fro=2s@1s", "for"), ("lab --tune hartbeat=1ms@1s", "heartbeat"),
                ("lab --crash-at S1:mid-apend@1s", "mid-append"), ("experiment latancy", "latency"),
                ("lab --rule-packet drop,types=apend_entries", "append_entries"), ("scenario run figure8", "figure-8"),
                ("trace export --format mermad x", "mermaid"), ("search 'a spilt vote'", "a split vote")]:
            with self.subTest(arguments):
                run = cli(arguments)
                self.assertEqual(run.returncode, 2)
                self.assertIn(f"Did you mean “{meant}”?", run.stderr)
        self.assertNotIn("Did you mean", cli("lab --xylophone").stderr)

    def test_options_may_precede_the_subcommand(self):
        cli("lab --for 1s --trace check")
        self.assertTrue(cli("trace --json stats check").stdout.startswith("{"))
        self.assertEqual(cli("scenario --variant standard run 1").returncode, 0)

    def test_only_scenario_run_takes_its_options(self):
        for arguments in ["scenario list --json", "scenario check 1 --junit report.xml"]:
            with self.subTest(arguments):
                run = cli(arguments)
                self.assertEqual(run.returncode, 2)
                self.assertIn("Unknown option", run.stderr)

    def test_a_follower_that_cannot_exist_is_an_invalid_argument(self):
        self.assertEqual(cli("lab --for 2s --kill follower-9@1s").returncode, 2)
        self.assertEqual(cli("lab --for 2s --nodes 10 --kill follower-9@1s").returncode, 0)

    def test_progress_is_shown_only_on_a_terminal_and_then_erased(self):
        for arguments in ["lab --for 100h --quiet", "soak --seeds 999999 --for 1s --jobs 1"]:
            with terminal(str(PROGRAM), *arguments.split()) as expect:
                expect("", r"\[[#-]+\] \d+%")
                expect("\x03", r"\r\x1b\[K[^\[]*hash")
        self.assertEqual(shell("timeout -s INT 1.5 raftarium-cli lab --for 100h --quiet >summary").stderr, "")

    def test_completion_in_real_shells(self):
        Path("some.raftlog").touch()
        Path("folder").mkdir()
        scripts = RESOURCES / "completion"
        for command, setup in [(["bash", "--norc"], f"for f in '{scripts}'/*.bash; do . \"$f\"; done"),
                               (["zsh", "-f"], f"fpath=('{scripts}' $fpath); autoload compinit; compinit -u -D")]:
            with terminal(*command) as expect:
                expect(f"unset HISTFILE; {setup}; PS1=ready$((1+1))\n", "ready2")
                expect('raftarium() { echo "<<${@: -1}>>"; }; raftarium-cli() { raftarium "$@"; }\n', "\n.*ready2")
                for typed, wanted in [
                        ("-cli exp", "experiment"), ("-cli trace rep", "replay"), ("-cli help fau", "faults"),
                        ("-cli lab --quiet --disk-st", "--disk-stall"), ("-cli lab --rule-off preV", "preVote"),
                        ("-cli lab --rules=fig", "--rules=figure-2"), ("-cli trace check so", "some.raftlog"),
                        ("-cli live --data ", "folder"), ("-cli search tw", "two leaders at once"),
                        ("-cli search 'two l", "two leaders at once"), ("-cli lab --nodes so", "so"),
                        ("-cli scenario run split-v", "split-vote"), ("-cli trace export --format mer", "mermaid"),
                        (" --theme hi", "high-contrast"), (" so", "some.raftlog"),
                        (" --scenario split-v", "split-vote")]:
                    with self.subTest(shell=command[0], typed=typed):
                        completed = expect(f"raftarium{typed}\t\n", r"(?s)<<([^$]*?)>>.*ready2")[1]
                        self.assertEqual(completed.rstrip("=/"), wanted)


if __name__ == "__main__":
    unittest.main()
