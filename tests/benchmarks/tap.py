#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""Measures what the tap adds to an RPC that carries one entry. The target is 100 µs. Usage: tap.py CLI

The RPCs run back to back, so they compete for the processor with decoding, recording and checking.
"""
import os
import re
import statistics
import subprocess
import sys
from pathlib import Path

LAB = Path(__file__).resolve().parents[1] / "app/addons/outside/golab/lab/src/raft"


def microseconds(*prefix):
    command = [*prefix, "go", "test", "-run", "^$", "-bench", "RPC", "-benchtime", "20000x"]
    return float(re.search(r"(\d+) ns/op", subprocess.check_output(command, cwd=LAB, text=True))[1]) / 1000


rounds = [(microseconds(), microseconds(os.path.abspath(sys.argv[1]), "tap", "--")) for _ in range(3)]
plain, tapped = map(statistics.median, zip(*rounds))
print(f"plain {plain:.0f} µs, tapped {tapped:.0f} µs: {tapped / plain:.2f} times as long, +{tapped - plain:.0f} µs")
