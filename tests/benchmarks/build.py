#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""Times ./run, ./test and ./run --web in a fresh clone of each commit, by turns, with empty caches. It needs Linux.

    tests/benchmarks/build.py HEAD~10 HEAD

Install the packages first, and use an idle machine.
"""
import argparse
import os
import subprocess
import tempfile
import time
from pathlib import Path

TOP = Path(__file__).resolve().parents[2]


def clone(commit: str, folder: Path) -> None:
    commit = subprocess.check_output(["git", "rev-parse", commit], cwd=TOP, text=True).strip()
    subprocess.run(["git", "clone", "--quiet", "--no-checkout", TOP, folder], check=True)
    subprocess.run(["git", "checkout", "--quiet", commit], cwd=folder, check=True)


def cpu_seconds(process: int) -> float:
    """The time of the process and of the children that it has waited for."""
    fields = Path(f"/proc/{process}/stat").read_text().rpartition(")")[2].split()
    return sum(map(int, fields[11:15])) / os.sysconf("SC_CLK_TCK")


def measure(command: str, folder: Path) -> None:
    """Prints when the command ends. ./run --version prints at the moment when the window would open."""
    environment = dict(os.environ, CCACHE_DIR=f"{folder}-ccache", XDG_CACHE_HOME=f"{folder}-cache")
    opens_window = command.endswith("--version")
    if opens_window:
        environment.update(DISPLAY=":0", QT_QPA_PLATFORM="offscreen")
    began = time.monotonic()

    def report(what: str, process: int) -> None:
        print(f"{folder.name}: {what}: {(time.monotonic() - began) / 60:.1f} minutes, "
              f"{cpu_seconds(process) / 60:.1f} CPU minutes", flush=True)

    with subprocess.Popen(command.split(), cwd=folder, env=environment, stdout=subprocess.PIPE, text=True) as process:
        assert process.stdout
        if opens_window and process.stdout.readline():
            report("until the window opens", process.pid)
        output = process.stdout.read()
        os.waitid(os.P_PID, process.pid, os.WEXITED | os.WNOWAIT)
        report(command, process.pid)
    if process.returncode != 0:
        print(output, f"{command} has failed.", sep="\n", flush=True)


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("commits", nargs="+", metavar="COMMIT")
    commits = parser.parse_args().commits
    with tempfile.TemporaryDirectory() as place:
        folders = [Path(place) / f"commit-{number}" for number in range(1, len(commits) + 1)]
        for commit, folder in zip(commits, folders):
            clone(commit, folder)
        for command in ("./run --version", "./test", "./run --web --build-only"):
            for folder in folders:
                measure(command, folder)


if __name__ == "__main__":
    main()
