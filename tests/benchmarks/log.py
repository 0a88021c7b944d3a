# SPDX-License-Identifier: MIT
"""Measures a log of 100,000 entries of 100 bytes and one of a million by turns, in three processes.

usage: log.py BUILD_DIRECTORY [no-snapshots] [large-batches]
"""
import re
import statistics
import sys
import time
from pathlib import Path

sys.path.insert(0, str(Path(__file__).resolve().parents[1] / "raftcore/node"))
from logprocesses import Processes  # noqa: E402

FOUNDERS = ["S1", "S2", "S3"]
SIZES = (100_000, 1_000_000)
ROUNDS = 3
ENTRY_BYTES = 100


def peak_megabytes(nodes):
    statuses = (Path(f"/proc/{process.pid}/status").read_text() for process in nodes.running.values())
    return max(int(re.search(r"VmHWM:\s*(\d+)", status)[1]) for status in statuses) * 1.024e-3


def bytes_written(process):
    """To files. Datagrams do not count."""
    return int(re.search(r"wchar: (\d+)", Path(f"/proc/{process.pid}/io").read_text())[1])


def measure(entries):
    with Processes(Path(sys.argv[1]).resolve() / "bin/log_process", *sys.argv[2:]) as nodes:
        def append():
            nodes.tell("S1", f"append {session} 1 {entries}")
            nodes.finish("S1")

        def restart():
            nodes.launch("S2", nodes.kill("S2")[0])
            nodes.ask("S2", "catch-up")

        def add():
            nodes.add("S4", "S1")
            nodes.ask("S4", "catch-up")

        def read():
            assert nodes.ask("S4", "read") == str(entries)

        for name in FOUNDERS:
            nodes.start(name, FOUNDERS)
        session = nodes.ask("S1", "open")
        nodes.ask("S1", "transfer S1")
        figures, peak = {}, 0
        for step in (append, restart, add, read):
            began = time.monotonic()
            step()
            figures[f"{step.__name__} (s)"] = time.monotonic() - began
            peak = max(peak, peak_megabytes(nodes))
            if step is append:
                figures["written / log"] = bytes_written(nodes.running["S3"]) / (entries * ENTRY_BYTES)
        return {**figures, "largest node (MB)": peak}


rounds = [[measure(size) for size in SIZES] for _ in range(ROUNDS)]
print(f"{'':18}{SIZES[0]:>10,}{SIZES[1]:>11,}  ratio (median and range)")
for figure in rounds[0][0]:
    small, large = (statistics.median(each[k][figure] for each in rounds) for k in (0, 1))
    ratios = sorted(each[1][figure] / each[0][figure] for each in rounds)
    print(f"{figure:18}{small:10.2f}{large:11.2f}  {statistics.median(ratios):.1f} ({ratios[0]:.1f}-{ratios[-1]:.1f})")
