#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""Times each feature on a small input and on one ten times as large, and prints a Markdown table for each interface.

usage: scaling.py BIN_DIRECTORY [command_line] [window] [page] [library]

The figures are CPU seconds and peak memory, so other work on the machine changes them little.
"""
import base64
import json
import os
import shlex
import subprocess
import sys
import tempfile
from pathlib import Path

from selenium.webdriver import Keys

ROOT = Path(__file__).resolve().parents[2]
sys.path += [str(ROOT / "tests/app/window"), str(ROOT / "tests/raftcore/node")]
from desktop import Desktop, stop, wait_for  # noqa: E402
from logprocesses import Processes  # noqa: E402
from page import new_browser  # noqa: E402
from usage import cost_since, cpu_seconds, is_idle  # noqa: E402

BIN = Path(sys.argv[1]).resolve()
CLI = BIN / "raftarium-cli"
FOUNDERS = ["S1", "S2", "S3"]


def cost_of_step(pids, step, before=None):
    """A step lasts until the processes are idle again."""
    before = cpu_seconds(pids) if before is None else before
    step()
    wait_for("the end of the step", lambda: is_idle(pids))
    return cost_since(before, pids)


def cli(command, status=0):
    """Runs raftarium-cli, and returns its CPU seconds and its peak memory."""
    with open("output.txt", "w+") as output:
        process = subprocess.Popen([CLI, *shlex.split(command)], stdout=output, stderr=output)
        _, ending, usage = os.wait4(process.pid, 0)
    assert os.waitstatus_to_exitcode(ending) == status, f"{command}\n{Path('output.txt').read_text()}"
    return usage.ru_utime + usage.ru_stime, usage.ru_maxrss * 1.024e-3


def record(seconds, name="run.raftlog", nodes=5):
    """The outage is the same in a run of any length: the followers are down for 0.8 s, shortly before the end."""
    return cli(f"lab --nodes {nodes} --seed 142 --for {seconds}s --append 70/s --loss 2% --quiet --trace {name} "
               f"--kill followers,for=800ms@{seconds - 1.2}s")


def scenario(seconds, steps):
    schedule = [{"at": "0s", "do": "stream", "perSecond": 70},
                {"at": f"{seconds - 1}s", "do": "kill", "node": "followers"}]
    return {"scenario": 1, "title": "Timing", "cluster": {"seed": 142}, "schedule": schedule, "steps": steps}


def logs(length):
    return " / ".join(" ".join(str(1 + k // 3) for k in range(length - node % 2)) for node in range(5))


def command_line(scale):
    yield "`lab`, 10 s", record(10 * scale)
    yield "`lab`, 5 nodes", record(4, "nodes.raftlog", 5 * scale)
    record(3, "short.raftlog")
    cli(f"lab --for {60 * scale}s --kill leader,for=400ms,every=1s@1s --quiet --trace crashes.raftlog")
    for name, command in {
        "`trace check`": "trace check run.raftlog",
        "`trace stats`": "trace stats run.raftlog",
        "`trace replay`": "trace replay run.raftlog",
        "`trace compare`": "trace compare run.raftlog run.raftlog",
        "`why`": "why run.raftlog",
        "`why`, 5 nodes": "why nodes.raftlog",
        "`why`, 60 crashes": "why crashes.raftlog",
        "`experiment`, 30 trials": f"experiment run.raftlog --trials {30 * scale}",
        "`experiment --sweep`, 1 trial": f"experiment short.raftlog --sweep loss --trials {scale}",
        **{f"`trace export`, {form}": f"trace export run.raftlog --format {form} -o run.{form}"
           for form in ("history", "shiviz", "chrome-trace", "mermaid", "plantuml", "csv", "pcapng", "dslogs")},
        "`trace export`, html, 2 s": f"trace export run.raftlog --format html --to {2 * scale}s -o run.html",
        "`trace import`": "trace import run.dslogs --run 1 -o imported.raftlog",
        "`why`, imported": "why imported.raftlog",
        "`soak`, 10 s": f"soak --seeds 142-143 --for {10 * scale}s",
        "`position`, 2 entries": f"position '{logs(2 * scale)}'",
        "`live`, 1 s": f"live --for {scale}s --append 70/s",
        "`exec`, 1 s": f"exec --for {scale}s --append 70/s -- python3 {ROOT}/resources/examples/maelstrom_node.py",
    }.items():
        yield name, cli(command)
    yield "`search`, 2 seeds", cli(f"search 'a violation' --for 10s --seeds {2 * scale}", status=1)
    steps = [{"until": {"after": "100ms"}, "caption": f"Step {k}."} for k in range(20 * scale)]
    Path("lesson.json").write_text(json.dumps(scenario(2 * scale, steps)))
    yield "`scenario run`, 20 steps", cli("scenario run lesson.json")
    yield "`scenario export`", cli("scenario export lesson.json -o lesson.html")
    homework = ROOT / "tests/docs/homework"
    Path("class").mkdir()
    for student in range(100 * scale):
        submission = json.loads((homework / "student-b.json").read_text())
        Path(f"class/{student}.json").write_text(json.dumps({**submission, "student": str(student)}))
    yield "`grade`, 100 students", cli(f"grade {homework}/week1.json class --excel class.xlsx")


def window(scale):
    record(10 * scale)
    desktop = Desktop(Path.cwd(), "1440x900")
    program = subprocess.Popen([BIN / "raftarium", "--size", "1440x900", "run.raftlog"], env=desktop.environment)

    try:
        yield "Open a recording of 10 s", cost_of_step([program.pid], lambda: desktop.focus("Raftarium$"), before=0)
        for name, keys in {
            "Go to the outage at its end": "z", "Step back ten times": "comma " * 10, "*Logs*": "alt+5",
            "*Votes*": "alt+6", "*Messages*": "alt+7", "*Faults*": "alt+2", "*Analyze*": "alt+3", "*Why*": "w",
            "*Why*, a step earlier": "Escape comma", "*Fork here*": "alt+1 ctrl+b", "*Was that luck?*": "alt+z",
        }.items():
            yield name, cost_of_step([program.pid], lambda: desktop.do("key", "--delay", 100, *keys.split()))
    finally:
        stop(program)
        desktop.close()


def page(scale):
    cli("scenario export all -o course.html")
    record(2 * scale)
    cli("trace export run.raftlog --format html -o run.html")
    run = json.dumps(scenario(2 * scale, [{"until": {"time": f"{2 * scale}s"}, "within": "1min"}]))
    link = base64.urlsafe_b64encode(run.encode()).decode().rstrip("=")
    for name, address, steps in [
        ("Open a link to a run of 2 s", f"course.html#file={link}&t={2 * scale}",
         {"Heal, and undo": "hz", "*Logs*": "g", "*Votes*": "v", "*Messages*": "m",
          "*See as S1*, and return": f"c1s{Keys.ESCAPE * 2}{Keys.END}", "*Why?*": "w",
          "*Why?*, five steps back": ",,,,,"}),
        ("Open an exported recording of 2 s", "run.html#t=1", {}),
        ("Find a run to logs of 2 entries", f"course.html#logs={logs(2 * scale).replace(' ', '+')}&show=run", {}),
    ]:
        with new_browser() as browser:
            pids = [browser.service.process.pid]
            cost_of_step(pids, lambda: None)  # The browser starts.
            yield name, cost_of_step(pids, lambda: browser.get(f"{Path.cwd().as_uri()}/{address}"))
            for step, keys in steps.items():
                yield step, cost_of_step(pids, lambda: browser.switch_to.active_element.send_keys(keys))


def cost_of_nodes(nodes, step):
    """Nodes are never idle, so a step lasts until they have replied."""
    def pids():
        return [process.pid for process in nodes.running.values()]

    before = cpu_seconds(pids())
    step()
    return cost_since(before, pids())


def start_and_append(nodes, entries):
    for name in FOUNDERS:
        nodes.start(name, FOUNDERS)
    session = nodes.ask("S1", "open")
    nodes.ask("S1", "transfer S1")
    nodes.tell("S1", f"append {session} 1 {entries}")
    nodes.finish("S1")


def library(scale):
    with Processes(BIN / "log_process") as nodes:
        yield "Append 20,000 entries", cost_of_nodes(nodes, lambda: start_and_append(nodes, 20_000 * scale))
        command, _ = nodes.kill("S2")
        for name, step in {
            "Restart a node": lambda: (nodes.launch("S2", command), nodes.ask("S2", "catch-up")),
            "Add a member": lambda: (nodes.add("S4", "S1"), nodes.ask("S4", "catch-up")),
            "Read the log": lambda: nodes.ask("S4", "read"),
            "Back up a node": lambda: nodes.ask("S4", "backup copy.db"),
        }.items():
            yield name, cost_of_nodes(nodes, step)
    with Processes(BIN / "log_process", "record") as nodes:
        start_and_append(nodes, 2_000 * scale)
        for name in FOUNDERS:
            nodes.kill(name)
        recordings = shlex.join(map(str, Path(nodes.place).glob("recordings/*")))
        yield "`trace merge`, 2,000 entries", cli(f"trace merge {recordings} -o merged.raftlog")


def measure(interface, scale):
    with tempfile.TemporaryDirectory() as folder:
        os.chdir(folder)
        return dict(interface(scale))


for interface in (command_line, window, page, library):
    if interface.__name__ in sys.argv[2:] or not sys.argv[2:]:
        small, large = measure(interface, 1), measure(interface, 10)
        print(f"\n| {interface.__name__} | CPU seconds | MB |\n|---|--:|--:|")
        for name, (seconds, megabytes) in small.items():
            print(f"| {name} | {seconds:.2f}, {large[name][0]:.2f} | {megabytes:.0f}, {large[name][1]:.0f} |")
