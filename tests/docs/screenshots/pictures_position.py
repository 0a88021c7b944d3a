# SPDX-License-Identifier: MIT
"""The pictures of guide-position.md."""


def open_dialog(studio):
    studio.desktop.environment["RAFTARIUM_REDUCED_MOTION"] = "1"  # Next then jumps.
    studio.start("--rules", "basic", "--seed", "1")
    studio.find_action("New from logs")
    studio.focus("^New from logs")
    dialog = studio.desktop.windows("^New from logs")[0]
    studio.desktop.do("windowmove", dialog, 0, 0, "windowsize", "--sync", dialog, 1000, 640)
    lines = studio.desktop.do("getwindowgeometry", "--shell", dialog).split()
    geometry = {name: int(value) for name, value in (line.split("=") for line in lines)}
    return geometry["X"], geometry["Y"]


def scene_position(studio):
    left, top = open_dialog(studio)
    studio.key("End", "Next", "Next")
    studio.take("position-dialog", (left, top, 1000, 640))
    studio.click(left + 740, top + 612)  # Play the run
    studio.focus()
    studio.key(*["ctrl+Right"] * 5)
    studio.take("position-run")


def scene_repair(studio):
    left, top = open_dialog(studio)
    studio.desktop.do("type", "4 6 6 6 leader nextIndex 4 / 4 5 5 / ?")
    studio.settle()
    studio.key(*["Next"] * 4)
    studio.click(left + 920, top + 260)  # Fast backtracking
    studio.take("position-repair", (left, top, 1000, 640))
    studio.click(left + 850, top + 612)  # Play the repair
    studio.focus()
    studio.key("q", "ctrl+Right")
    studio.take("position-ask")
