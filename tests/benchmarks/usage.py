# SPDX-License-Identifier: MIT
"""Reads from /proc what running processes and their descendants have used."""
import os
import re
import time
from pathlib import Path

IDLE_SECONDS = 0.5  # A program has finished a step if it stays nearly idle for this long.
IDLE_CPU_SECONDS = 0.025  # A blinking cursor takes less.


def family(pid):
    """The folders in /proc of a process and its descendants."""
    folder = Path(f"/proc/{pid}")
    children = " ".join(map(read, folder.glob("task/*/children"))).split()
    return [folder, *(each for child in children for each in family(child))]


def read(path):
    try:
        return path.read_text()
    except OSError:  # The process has ended.
        return ""


def stat(folder):
    return read(folder / "stat").rpartition(")")[2].split()


def cpu_seconds(pids):
    ticks = (int(field) for pid in pids for folder in family(pid) for field in stat(folder)[11:15])
    return sum(ticks) / os.sysconf("SC_CLK_TCK")


def is_idle(pids):
    before = cpu_seconds(pids)
    time.sleep(IDLE_SECONDS)
    threads = (thread for pid in pids for folder in family(pid) for thread in folder.glob("task/*"))
    return cpu_seconds(pids) - before < IDLE_CPU_SECONDS and all(stat(each)[:1] != ["R"] for each in threads)


def cost_since(before, pids):
    """The CPU seconds that running processes have used beyond `before`, and the largest one's peak memory so far."""
    statuses = " ".join(read(folder / "status") for pid in pids for folder in family(pid))
    return cpu_seconds(pids) - before, max(map(int, re.findall(r"VmHWM:\s*(\d+)", statuses))) * 1.024e-3
