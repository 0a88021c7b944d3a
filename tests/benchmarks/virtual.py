#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""Measures virtual time on labs that you supply, with the Go on the PATH. It changes none of them.

Usage: virtual.py CLI MEASURE [LAB…], where a LAB is a folder such as 6.5840/src/raft, and MEASURE is one of:

  speed    the wall time of the Raft suite in real time, divided by that in virtual time
  repeats  how many of 20 seeds give the same events under load, with prints added and another GOGC
  exam     the exam's wall time, and how many of 20 runs at a load of 20 give its verdicts
  styles   failures and findings of our correct styles in 1,000 seeds each, a hundred for each test (no LAB)
"""
import hashlib
import json
import os
import re
import shutil
import subprocess
import sys
import tempfile
import time
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

FIXTURE = Path(__file__).resolve().parents[1] / "app/addons/outside"
sys.path.insert(0, str(FIXTURE))
from variants import GO_STYLES, GO_STYLES_WITHOUT_SNAPSHOTS, patched  # noqa: E402

CLI = os.path.abspath(sys.argv[1]) if len(sys.argv) > 2 else sys.exit(__doc__)
RUNS = LOAD = 20
# What the probes report contains a checksum of the source, so it differs once prints are added.
COMPARED = re.compile(rb'^\{"type":"(?!saw)|"what":"(start|apply|apply-snapshot|snapshot|persist|leads|delay)"')


def timed(command, folder, **more):
    start = time.monotonic()
    done = subprocess.run(command, cwd=folder, capture_output=True, check=False, **more)
    return time.monotonic() - start, done


def speed(labs):
    with ThreadPoolExecutor(len(labs)) as pool:  # In real time they mostly sleep. A lab of 2026 needs its daemon built.
        real = list(pool.map(lambda lab: timed(["go", "test", "-count=1", "-timeout=20m"], lab), labs))
    for lab, (real_time, real_run) in zip(labs, real):
        timed([CLI, "tap", "--virtual", "--", "go", "test", "-run", "InitialElection"], lab)  # the first build
        virtual_time, run = timed([CLI, "tap", "--virtual", "--seed", "1"], lab)
        print(f"{lab}: real {real_time:.0f} s (exit code {real_run.returncode}), virtual {virtual_time:.1f} s "
              f"(exit code {run.returncode}): {real_time / virtual_time:.1f} times as fast", flush=True)


def built(lab, program):
    """Keeps the test program that the tap builds."""
    timed([CLI, "tap", "--virtual", "--", "sh", "-c", 'go test -run None; cp "$RAFTARIUM_BUILD/test-1" "$0"', program],
          lab)
    return program


def with_prints(lab, folder):
    copy = shutil.copytree(lab.parent, folder / "src") / lab.name
    for path in copy.glob("*.go"):
        text = path.read_text()
        if "*Raft) " in text and not path.name.endswith("_test.go"):
            text = re.sub(r"(?m)^(\s*[\w.]+\.Lock\(\))\s*?$", r"\1; noise()", text)
            path.write_text(text)
    (copy / "noise.go").write_text(
        'package raft\nimport ("log"; "time")\nvar garbage []byte\n'
        'func noise() { garbage = make([]byte, 9000); log.Println(time.Now(), map[int]int{1: 2, 3: 4}) }\n')
    return copy


def events_hash(program, lab, seed, collector):
    delay = [300_000, 0, 20_000, 1_000][seed % 4]
    settings = {**os.environ, "RAFTARIUM_SEED": str(seed), "RAFTARIUM_DELAY": str(delay), "GOGC": str(collector)}
    done = timed([program, "-test.run=Persist2|Figure8[23]C"], lab, env=settings)[1]
    lines = [line for line in done.stdout.splitlines() if COMPARED.search(line)]
    assert lines, done.stderr
    return hashlib.sha256(b"".join(lines)).hexdigest(), done.stderr.count(b"map[1:2 3:4]")


def repeats(labs):
    for lab in labs:
        with tempfile.TemporaryDirectory() as folder:
            noisy = with_prints(lab, Path(folder))
            runs = [(built(lab, f"{folder}/plain"), lab, 800), (built(noisy, f"{folder}/noisy"), noisy, 100)]
            with ThreadPoolExecutor(LOAD) as pool:  # The runs are each other's load.
                plain, printing = ([pool.submit(events_hash, program, where, seed, collector)
                                    for seed in range(1, RUNS + 1)] for program, where, collector in runs)
                pairs = [(one.result(), other.result()) for one, other in zip(plain, printing)]
        print(f"{lab}: {sum(one[0] == other[0] for one, other in pairs)} of {RUNS} seeds repeat, with "
              f"{sum(other[1] for _, other in pairs)} prints; {len({one[0] for one, _ in pairs})} different runs",
              flush=True)


def verdicts(lab):
    with tempfile.TemporaryDirectory() as folder:
        seconds, done = timed([CLI, "exam", "--json", "--recordings", folder], lab)
    return seconds, [item["result"] for item in json.loads(done.stdout)["items"]]


def exam(labs):
    for lab in labs:
        verdicts(lab)  # the first build
        seconds, expected = verdicts(lab)
        with ThreadPoolExecutor(LOAD) as pool:
            equal = sum(result == expected for _, result in pool.map(verdicts, [lab] * RUNS))
        print(f"{lab}: {seconds:.1f} s, {expected.count('passed')} of {len(expected)} passed; "
              f"equal verdicts in {equal} of {RUNS} runs at once", flush=True)


def styles(_):
    seeds = 1000
    for name, patches in {"plain": [], **GO_STYLES}.items():
        with tempfile.TemporaryDirectory() as folder:
            lab = shutil.copytree(FIXTURE / "golab/lab/src", Path(folder) / "src") / "timed"
            (lab / "raft.go").write_text(patched((lab / "raft.go").read_text(), patches))
            tests = [test for test in re.findall(r"func (Test\w+)", (lab / "test_test.go").read_text())
                     if name not in GO_STYLES_WITHOUT_SNAPSHOTS or not test.startswith("TestSnapshot")]
            share, alarms = -(-seeds // len(tests)), []
            for number, test in enumerate(tests):
                done = timed([CLI, "tap", "--virtual", "--seed", str(1 + number * share), "--runs", str(share), "--",
                              "go", "test", "-run", test + "$"], lab, text=True)[1]
                if done.returncode != 0 or "Run it again" in done.stdout:
                    alarms.append(done.stdout + done.stderr)
        print(f"{name}: {share * len(tests)} seeds, {len(alarms)} tests with a failure or a finding", *alarms, sep="\n",
              flush=True)


if __name__ == "__main__":
    {"speed": speed, "repeats": repeats, "exam": exam, "styles": styles}[sys.argv[2]](
        [Path(lab).resolve() for lab in sys.argv[3:]])
