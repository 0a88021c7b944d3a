#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""Times `./run --build-only` in fresh clones of two commits, by turns, without a compiler cache.

    tests/benchmarks/build.py HEAD~10 HEAD

Install the packages of both first, and use an idle machine.
"""
import argparse
import os
import subprocess
import tempfile
import time
from pathlib import Path

TOP = Path(__file__).resolve().parents[2]


def seconds_to_build(commit):
    commit = subprocess.check_output(["git", "rev-parse", commit], cwd=TOP, text=True).strip()
    with tempfile.TemporaryDirectory() as clone:
        subprocess.run(["git", "clone", "--quiet", "--no-checkout", TOP, clone], check=True)
        subprocess.run(["git", "checkout", "--quiet", commit], cwd=clone, check=True)
        began = time.monotonic()
        subprocess.run(["./run", "--build-only"], cwd=clone, env=dict(os.environ, CCACHE_DISABLE="1"), check=True)
        return time.monotonic() - began


def main():
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("commits", nargs=2, metavar="COMMIT")
    parser.add_argument("--rounds", type=int, default=1)
    options = parser.parse_args()
    for _ in range(options.rounds):
        old, new = map(seconds_to_build, options.commits)
        print(f"old {old:.0f} s, new {new:.0f} s, ratio {new / old:.2f}", flush=True)


if __name__ == "__main__":
    main()
