#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""Measures an exported course in Chromium: its start, and five nodes at teaching speed.

usage: page.py COURSE.html [OTHER.html]
The other page, such as RaftScope's index.html, must run by itself. The two take turns.
"""
import os
import shutil
import statistics
import sys
import time
from pathlib import Path

from selenium import webdriver
from selenium.webdriver.chrome.service import Service
from usage import cpu_seconds

ROUNDS, SECONDS = 3, 12
READY = """const done = arguments[0];
(function look() { document.querySelector(".node") ? done(performance.now()) : setTimeout(look, 5); })();"""
FRAMES = """const [seconds, done] = arguments, end = performance.now() + 1000 * seconds;
let frames = 0;
(function count() { ++frames; performance.now() < end ? requestAnimationFrame(count) : done(frames / seconds); })();"""


def new_browser():
    options = webdriver.ChromeOptions()
    options.binary_location = shutil.which("chromium")
    for flag in ["--headless", "--disable-gpu", "--disable-background-networking", "--window-size=1440,900"]:
        options.add_argument(flag)
    if os.geteuid() == 0:
        options.add_argument("--no-sandbox")
    return webdriver.Chrome(service=Service(shutil.which("chromedriver")), options=options)


def measure(page, is_ours):
    with new_browser() as browser:
        time.sleep(2)  # the browser's own start
        browser.get(Path(page).resolve().as_uri() + "#nodes=5&rules=basic&seed=1")
        ready = browser.execute_async_script(READY) if is_ours else float("nan")
        if is_ours:
            browser.find_element("id", "play").click()
        time.sleep(5)  # the first election
        before = cpu_seconds([browser.service.process.pid])
        frames = browser.execute_async_script(FRAMES, SECONDS)
        return ready, frames, 100 * (cpu_seconds([browser.service.process.pid]) - before) / SECONDS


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
    main(sys.argv[1:])
