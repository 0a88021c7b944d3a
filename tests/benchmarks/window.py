#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""Measures the window of a Ninja build directory, or compares two by turns. Prints medians and their ratios.

    xvfb-run -s "-screen 0 1440x900x24" tests/benchmarks/window.py [OLD/build] build

Each build's program is linked again with window_probe.cpp, in a temporary directory. Use an idle machine.
The window has its default layout. The workloads are:

  election, heartbeats, appends   five live nodes at teaching speed
  stream                          five live nodes and 200 appends a second, at real time
  busy                            50 live nodes and 200 appends a second, at real time
  overloaded                      the same, asked for three times real time, so that a fast machine falls behind too
  recording                       a large recording is opened
"""
import argparse
import os
import shlex
import statistics
import subprocess
import tempfile
import time
from pathlib import Path

BIG_RUN = "lab --nodes 5 --seed 7 --for 1600s --append 100/s --kill-leader-at 1500s --quiet --trace".split()
LARGE, SMALL = "--nodes 50 --rate 1".split(), "--nodes 5 --rate 0.04".split()
LIVE = {"election": SMALL, "heartbeats": SMALL, "appends": SMALL, "stream": "--nodes 5 --rate 1".split(),
        "busy": LARGE, "overloaded": LARGE}


def replaced(command, values):
    """The words of a command from Ninja, with new values for some options."""
    words = [word for word in shlex.split(command) if word not in (":", "&&", "-Werror")]
    return [str(values.get(before, word)) for before, word in zip([""] + words, words)]


def link_with_probe(build, program):
    commands = subprocess.check_output(["ninja", "-t", "commands", "raftarium"], cwd=build, text=True).splitlines()
    main = next(command for command in commands if command.endswith("app/window/main.cpp"))
    source = Path(__file__).resolve().with_name("window_probe.cpp")
    subprocess.run(replaced(main, {"-c": source, "-o": f"{program}.o", "-MF": f"{program}.d"}), cwd=build, check=True)
    compiler, *rest = replaced(commands[-1], {"-o": program})
    subprocess.run([compiler, f"{program}.o", *rest], cwd=build, check=True)
    return program


def measure(program, probe, arguments):
    with tempfile.TemporaryDirectory() as home:
        env = dict(os.environ, HOME=home, XDG_CONFIG_HOME=home, XDG_RUNTIME_DIR=home, LC_ALL="C.UTF-8",
                   RAFTARIUM_PROBE=probe, RAFTARIUM_PROBE_START=str(time.monotonic()))
        output = subprocess.check_output([program, "--size", "1440x900", *arguments], env=env, text=True, timeout=600)
    return {name: float(value) for name, value in (line.split(": ") for line in output.splitlines())}


def compare(programs, probe, arguments, rounds):
    runs = [[measure(program, probe, arguments) for program in programs] for _ in range(rounds)]
    print(f"\n{probe}")
    for name in runs[0][0]:
        medians = [statistics.median(run[name] for run in side) for side in zip(*runs)]
        ratio = f"  ratio {medians[-1] / medians[0]:.2f}" if len(medians) > 1 and medians[0] else ""
        print(f"{name:26}{''.join(f'{each:9.2f}' for each in medians)}{ratio}", flush=True)


def main():
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("builds", nargs="+", type=Path, metavar="BUILD")
    parser.add_argument("--recording", type=Path, help="open this file instead of recording 11.7 million events")
    parser.add_argument("--rounds", type=int, default=1, help="each takes about two minutes for each build")
    parser.add_argument("--only", nargs="+", action="extend", choices=["recording", *LIVE], metavar="WORKLOAD")
    options = parser.parse_args()
    with tempfile.TemporaryDirectory() as folder:
        programs = [link_with_probe(build, Path(folder, str(k))) for k, build in enumerate(options.builds)]
        for probe in options.only or [*LIVE, "recording"]:
            if probe == "recording" and not options.recording:
                options.recording = Path(folder, "big.raftlog")
                subprocess.check_output([options.builds[-1] / "bin/raftarium-cli", *BIG_RUN, options.recording])
            compare(programs, probe, LIVE.get(probe, [options.recording]), options.rounds)


if __name__ == "__main__":
    main()
