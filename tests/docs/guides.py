# SPDX-License-Identifier: MIT
"""Runs the commands of a guide, and compares what they print with what the guide shows.

All commands of a page run in one shell, in an empty folder. The programs are on the PATH, and $RAFTARIUM is the
checkout. Two kinds of block count:

* In a `console` block, a line that begins with "$ " is a command, and the lines below it are its output. A command goes
  on after a backslash. In the output, "…" stands for any text, or for any lines if it is alone on its line.
  A command must succeed, unless the block has `<!-- fails -->` above it.
* A block with `<!-- file: NAME -->` above it is written to that file. With `<!-- patch -->`, it is a diff to apply.

Two comments need no block. `<!-- run: COMMAND -->` stands in for a step that the reader does by hand, and
`<!-- ports: 7001 7002 -->` replaces these numbers in the whole page with those of free ports.
"""

import argparse
import os
import random
import re
import shlex
import signal
import socket
import subprocess
import sys
import tempfile
from pathlib import Path
from typing import NamedTuple

ROOT = Path(__file__).resolve().parents[2]
BLOCK = re.compile(r"(?:^<!-- ([^\n]*) -->\n)?^```(\w*)\n(.*?)^```$|^<!-- run: ([^\n]*) -->$",
                   re.MULTILINE | re.DOTALL)
COMMAND = re.compile(r"^\$ ((?:.*\\\n)*.*)\n", re.MULTILINE)
END = re.compile(r"\x1e(\d+)\n")  # follows each command's output, with its exit code
PORTS = range(10_000, 30_000)  # Other tests get higher ones from the system, so ours stay free between two uses.


class Step(NamedTuple):
    command: str
    shown: str = "…\n"
    may_fail: bool = False


def is_free(port):
    try:
        with socket.socket() as tcp, socket.socket(type=socket.SOCK_DGRAM) as udp:
            tcp.bind(("127.0.0.1", port))
            udp.bind(("127.0.0.1", port))
    except OSError:
        return False
    return True


def with_free_ports(page):
    shown = " ".join(re.findall(r"^<!-- ports: (.*) -->$", page, re.MULTILINE)).split()
    free = dict(zip(shown, map(str, filter(is_free, random.sample(PORTS, len(PORTS))))))
    return re.sub(r"\d+", lambda number: free.get(number[0], number[0]), page)


def steps_of(page):
    for remark, language, text, by_hand in BLOCK.findall(page):
        if by_hand:
            yield Step(by_hand)
        elif remark.startswith("file: "):
            yield Step(f"printf %s {shlex.quote(text)} >{shlex.quote(remark[6:])}")
        elif remark == "patch":
            yield Step(f"printf %s {shlex.quote(text)} | patch -p0 --ignore-whitespace")
        elif language == "console":
            before, *parts = COMMAND.split(text)
            assert not before, f"output without a command: {before}"
            for command, shown in zip(parts[::2], parts[1::2]):
                yield Step(command, shown, remark == "fails")


def matches(shown, printed):
    def lines(text):
        return [line.rstrip() for line in text.strip("\n").splitlines()]

    pattern = "".join(r"(?:.*\n)*?" if line.strip() == "…" else ".*".join(map(re.escape, line.split("…"))) + "\n"
                      for line in lines(shown))
    return re.fullmatch(pattern, "".join(line + "\n" for line in lines(printed))) is not None


def run(steps, folder, programs):
    """Return the output and exit code of each step. Whatever the steps leave running is ended."""
    script = "".join(f"{step.command}\nprintf '\\036%d\\n' $?\n" for step in steps)
    environment = {**os.environ, "PATH": f"{programs}{os.pathsep}{os.environ['PATH']}", "RAFTARIUM": str(ROOT),
                   "LC_ALL": "C.UTF-8", "LANGUAGE": "en"}
    with tempfile.TemporaryFile("w+", encoding="utf-8") as output:
        shell = subprocess.Popen(["bash", "-c", script], cwd=folder, env=environment, stdin=subprocess.DEVNULL,
                                 stdout=output, stderr=subprocess.STDOUT, start_new_session=True)
        os.waitid(os.P_PID, shell.pid, os.WEXITED | os.WNOWAIT)  # Until it is reaped, its group keeps its number.
        os.killpg(shell.pid, signal.SIGKILL)
        shell.wait()
        output.seek(0)
        parts = END.split(output.read())
    return list(zip(parts[::2], map(int, parts[1::2])))


def problems_of(page, folder, programs):
    steps = list(steps_of(with_free_ports(page)))
    results = run(steps, folder, programs)
    for step, (printed, code) in zip(steps, results):
        if not matches(step.shown, printed) or (code != 0 and not step.may_fail):
            yield f"$ {step.command}\nThe guide shows:\n{step.shown}It exits with {code} and prints:\n{printed}"
    if not steps or len(results) != len(steps):
        yield f"{len(results)} of {len(steps)} commands have run."


def main():
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("guide", type=Path)
    parser.add_argument("programs", type=Path, help="the folder with raftarium-cli")
    arguments = parser.parse_args()
    with tempfile.TemporaryDirectory() as folder:
        problems = list(problems_of(arguments.guide.read_text(encoding="utf-8"), folder, arguments.programs.resolve()))
    sys.exit("\n".join(problems) or None)


if __name__ == "__main__":
    main()
