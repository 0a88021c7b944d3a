#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""Measures an exported course in Chromium: its start, and five nodes at teaching speed.

usage: page.py COURSE.html [OTHER.html]
The other page, such as RaftScope's index.html, must run by itself. The two take turns.

usage: bench_position --list | page.py COURSE.html -
This measures instead how long the page takes to answer and draw each of those positions.
"""
import os
import shutil
import statistics
import sys
import time
from pathlib import Path

from selenium import webdriver
from selenium.webdriver.chrome.service import Service

ROUNDS, SECONDS = 3, 12
READY = """const done = arguments[0];
(function look() { document.querySelector(".node") ? done(performance.now()) : setTimeout(look, 5); })();"""
FRAMES = """const [seconds, done] = arguments, end = performance.now() + 1000 * seconds;
let frames = 0;
(function count() { ++frames; performance.now() < end ? requestAnimationFrame(count) : done(frames / seconds); })();"""

ANSWERS = """const field = document.getElementById("logs-text");
return arguments[0].map(logs => {
  const begin = performance.now();
  engine.call("position", {logs});
  const decided = performance.now();
  field.value = logs;
  field.oninput();
  // Asking for the height lays the answers out.
  return field.offsetHeight && [decided - begin, performance.now() - decided];
});"""
POSITIONS = 2000


def cpu_seconds(pid):
    """Of a process and its descendants."""
    try:
        fields = Path(f"/proc/{pid}/stat").read_text().rpartition(")")[2].split()
        children = " ".join(each.read_text() for each in Path(f"/proc/{pid}/task").glob("*/children")).split()
    except OSError:  # It has ended.
        return 0
    return sum(map(int, fields[11:15])) / os.sysconf("SC_CLK_TCK") + sum(map(cpu_seconds, children))


def new_browser():
    options = webdriver.ChromeOptions()
    options.binary_location = shutil.which("chromium")
    for flag in ["--headless", "--disable-gpu", "--disable-background-networking", "--window-size=1440,900"]:
        options.add_argument(flag)
    if os.geteuid() == 0:
        options.add_argument("--no-sandbox")
    return webdriver.Chrome(service=Service(shutil.which("chromedriver")), options=options)


def measure_positions(page, positions):
    with new_browser() as browser:
        browser.get(Path(page).resolve().as_uri() + "#logs=1")
        browser.execute_async_script(READY)
        pairs = [each for i in range(0, len(positions), 100)
                 for each in browser.execute_script(ANSWERS, positions[i:i + 100])]
    for name, times in zip(["decided", "decided and drawn"], map(sorted, zip(*pairs))):
        print(f"{name}: median {statistics.median(times):.1f} ms, "
              f"99th percentile {times[-len(times) // 100]:.1f} ms, slowest {times[-1]:.1f} ms")


def measure(page, is_ours):
    with new_browser() as browser:
        time.sleep(2)  # the browser's own start
        browser.get(Path(page).resolve().as_uri() + "#nodes=5&rules=basic&seed=1")
        ready = browser.execute_async_script(READY) if is_ours else float("nan")
        if is_ours:
            browser.find_element("id", "play").click()
        time.sleep(5)  # the first election
        before = cpu_seconds(browser.service.process.pid)
        frames = browser.execute_async_script(FRAMES, SECONDS)
        return ready, frames, 100 * (cpu_seconds(browser.service.process.pid) - before) / SECONDS


def main(pages):
    rounds = [[measure(page, i == 0) for i, page in enumerate(pages)] for _ in range(ROUNDS)]
    medians = [[statistics.median(each) for each in zip(*runs)] for runs in zip(*rounds)]
    for page, (ready, frames, cpu) in zip(pages, medians):
        print(f"{page}: usable after {ready:.0f} ms, {frames:.1f} frames/s, {cpu:.0f}% of a core")
    if len(pages) == 2:
        print(f"ratio of CPU time: {medians[0][2] / medians[1][2]:.2f}")


if __name__ == "__main__":
    if len(sys.argv) not in (2, 3):
        sys.exit(__doc__)
    if sys.argv[-1] == "-":
        measure_positions(sys.argv[1], sys.stdin.read().splitlines()[:POSITIONS])
    else:
        main(sys.argv[1:])
