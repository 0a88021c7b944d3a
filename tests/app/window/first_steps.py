# SPDX-License-Identifier: MIT
"""Follows the README's first steps in the real program, with real keys and mouse, and checks the recording.

The program starts as it does for a new user: no options, no settings, a live cluster with a random seed.
Nodes are found on the screen, so no step depends on the layout. At the end, each command is undone and redone, and the
run survives two crashes and is saved.
"""

import argparse
import contextlib
import gzip
import itertools
import json
import signal
import subprocess
import tempfile
import time
from pathlib import Path

from desktop import PATIENCE, Desktop, stop, wait_for

NODES = ["S1", "S2", "S3", "S4", "S5"]
MAIN_WINDOW = "^Live.*Raftarium"
UNSAVED_WINDOW = r"^Unsaved run\*"


class Recording:
    """Reads the recording while the program writes it."""

    def __init__(self, path):
        self.path = path
        self.offset = 0
        self.lines = []

    def find(self, after=None, **fields):
        data = self.path.read_bytes()[self.offset:]
        complete = data[:data.rfind(b"\n") + 1]
        self.offset += len(complete)
        self.lines += map(json.loads, complete.splitlines())
        return [event for event in self.lines
                if event.get("n", 0) > (after["n"] if after else 0) and fields.items() <= event.items()]

    def expect(self, after=None, **fields):
        return wait_for(fields, lambda: self.find(after, **fields))[0]

    def leader(self, after=None):
        """Wait for a leader that a follower has answered, and return the event of its election."""
        return wait_for("a leader", lambda: [won for won in self.find(after, kind="role", to="leader")[-1:]
                                             if self.find(won, kind="progress", node=won["node"])[4:]])[0]


def locate(desktop, node):
    """Find a node on the screen by the ring that appears when its number is pressed."""
    def ring_center(before):
        for patch in desktop.changes_since(before):
            center = sum(patch) / len(patch)
            distances = [abs(point - center) for point in patch]
            if min(distances) > max(25, 0.8 * max(distances)):
                return center
        return None

    plain = desktop.rows()
    desktop.do("key", node[1:])
    place = wait_for(f"the ring around {node}", lambda: ring_center(plain))
    selected = desktop.rows()
    desktop.do("key", "Escape")
    wait_for("the ring to go", lambda: ring_center(selected))
    return place


def start_recording(desktop, path):
    desktop.focus(MAIN_WINDOW)
    desktop.do("key", "ctrl+r")
    desktop.focus("^Record to")
    covered = desktop.rows()
    desktop.do("key", "Return")  # accepts the proposed name
    wait_for("the recording", path.exists)
    desktop.focus(MAIN_WINDOW)
    black = bytes(4 * 200)  # what the dialog leaves behind until the window has painted itself
    wait_for("the picture", lambda: (rows := desktop.rows()) != covered and black not in rows[len(rows) // 2])
    return Recording(path)


def append_at(desktop, place):
    before = set(desktop.windows())
    desktop.move(place)
    desktop.do("click", 3)
    menu = wait_for("the node's menu", lambda: set(desktop.windows()) - before).pop()
    for x in range(40, 120, 8):  # A menu ignores a click until the pointer has moved in it.
        desktop.do("mousemove", "--window", menu, x, 18)
    desktop.do("click", 1)
    wait_for("the menu to close", lambda: menu not in desktop.windows())


def cut_off_with_neighbor(desktop, places, leader):
    before, first, second, after = (places[NODES[(NODES.index(leader) + i) % len(NODES)]] for i in (-1, 0, 1, 2))
    start, end = (before + first) / 2, (second + after) / 2
    desktop.drag(start - (end - start) / 10, end + (end - start) / 10)


def follow_readme(desktop, folder, hesitation):
    def step(title):
        time.sleep(hesitation)
        print(title, flush=True)

    run = start_recording(desktop, folder / "cluster.raftlog")
    places = {node: locate(desktop, node) for node in NODES}

    step("1. Watch an election")
    assert not run.find(kind="role", to="candidate"), "the election did not wait for the user"
    desktop.do("key", "space")
    first = run.leader()
    assert run.lines[0]["mode"] == "live"

    step("2. Append an entry")
    desktop.do("key", "a")
    run.expect(kind="response", client="you", ok=True)
    for node in NODES:
        run.expect(kind="commit", node=node)

    step(f"3. Kill the leader, {first['node']}")
    desktop.do("key", "l")
    killed = run.expect(kind="fault", what="kill")
    run.leader(killed)

    step("4. Restart it")
    desktop.do("key", "h")
    run.expect(killed, kind="commit", node=killed["target"])

    step("5. Partition the cluster")
    old = run.leader()
    cut_off_with_neighbor(desktop, places, old["node"])
    partition = run.expect(kind="fault", what="partition")
    minority = min(partition["groups"], key=len)
    assert len(minority) == 2 and old["node"] in minority, partition
    new = run.leader(partition)
    assert new["term"] > old["term"] and new["node"] not in minority, (old, new)

    step(f"6. Append at the new leader, {new['node']}")
    append_at(desktop, places[new["node"]])
    run.expect(new, kind="response", node=new["node"], ok=True)
    step(f"   and at the old one, {old['node']}")
    append_at(desktop, places[old["node"]])
    request = run.expect(new, kind="request", node=old["node"])
    for node in minority:
        stranded = run.expect(request, kind="append", node=node)

    step("7. Heal the partition")
    assert not run.find(old, kind="role", node=old["node"]), "the old leader stepped down before the healing"
    desktop.do("key", "h")
    healed = run.expect(partition, kind="healed")
    for node in minority:
        truncated = run.expect(healed, kind="truncate", node=node, **{"from": stranded["index"]})
        assert truncated["why"]["ownTerm"] == old["term"] < truncated["why"]["leaderTerm"], truncated
        run.expect(truncated, kind="append", node=node, index=stranded["index"])
    reply = run.expect(request, kind="response", client="you", serial=request["serial"])
    assert (reply["ok"], reply.get("class"), reply["why"]["code"]) == (False, "refused", "overwritten"), reply

    step("8. Pause")
    desktop.do("key", "space")
    settings = folder / ".config/Raftarium/raftarium.conf"
    wait_for("the end of the tour", lambda: settings.exists() and "done=31" in settings.read_text())
    return run


def copies_in(folder):
    return list(folder.glob(".local/share/Raftarium/raftarium/unsaved/*.raftrun"))


def events_in(path):
    """The events of the branch that was shown, with which a saved run begins."""
    lines = map(json.loads, gzip.decompress(path.read_bytes()).splitlines()[1:])
    return list(itertools.takewhile(lambda event: event["kind"] != "end", lines))


def undo_and_redo(desktop, folder, run):
    def expect_commands(wanted):
        wait_for(f"{len(wanted)} commands", lambda: any(
            [event for event in events_in(copy) if event["kind"] == "command"] == wanted for copy in copies_in(folder)))

    commands = run.find(kind="command")
    assert len(commands) == 7, commands
    for left in reversed(range(len(commands))):
        print("Undo", commands[left]["command"], flush=True)
        desktop.do("key", "ctrl+z")
        expect_commands(commands[:left])
    desktop.focus(UNSAVED_WINDOW + ".*Lab, forked from a live run")
    desktop.do("key", *["ctrl+shift+z"] * len(commands))
    desktop.focus(UNSAVED_WINDOW + ".* Live")
    expect_commands(commands)


def recover_and_save(desktop, folder, program, start, run):
    last_command = run.find(kind="command")[-1]
    for ending in (signal.SIGKILL, signal.SIGTERM):
        print(f"Reopen after {ending.name}", flush=True)
        program.send_signal(ending)
        program.wait()
        wait_for("the window to go", lambda: not desktop.windows(UNSAVED_WINDOW))
        program = start()
        desktop.focus("^Unsaved run[^*]*$")
        desktop.do("key", "Return")
        desktop.focus(UNSAVED_WINDOW + ".*Lab")

    print("Save and quit", flush=True)
    desktop.do("key", "ctrl+s")
    desktop.focus("^Save run")
    desktop.do("key", "Return")
    desktop.focus(r"^run\.raftrun ")
    desktop.do("key", "ctrl+q")
    assert program.wait(PATIENCE) == 0 and not copies_in(folder)
    count = last_command["n"]
    assert events_in(folder / "run.raftrun")[:count] == run.lines[1:count + 1]


def main():
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("program")
    parser.add_argument("--hesitate", type=float, default=0, help="seconds to wait before each step")
    arguments = parser.parse_args()
    with contextlib.ExitStack() as cleanup:
        folder = Path(cleanup.enter_context(tempfile.TemporaryDirectory()))
        desktop = cleanup.enter_context(contextlib.closing(Desktop(folder, "1440x900")))

        def start():
            started = subprocess.Popen([Path(arguments.program).resolve()], cwd=folder, env=desktop.environment)
            cleanup.callback(stop, started)
            return started

        program = start()
        run = follow_readme(desktop, folder, arguments.hesitate)
        entry = next((Path(__file__).resolve().parents[3] / "resources").glob("*.desktop")).read_text(encoding="utf-8")
        window_class = entry.split("StartupWMClass=")[1].split()[0]
        assert desktop.do("search", "--onlyvisible", "--class", f"^{window_class}$", check=False), "wrong window class"
        assert not run.find(kind="violation")
        assert program.poll() is None, "the program ended"
        undo_and_redo(desktop, folder, run)
        recover_and_save(desktop, folder, program, start, run)


if __name__ == "__main__":
    main()
