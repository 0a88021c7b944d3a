# SPDX-License-Identifier: MIT
"""The pictures of guide-position.md."""


def scene_position(studio):
    studio.desktop.environment["RAFTARIUM_REDUCED_MOTION"] = "1"  # Next then jumps.
    studio.start("--rules", "basic", "--seed", "1")
    studio.find_action("New from logs")
    studio.focus("^New from logs")
    dialog = studio.desktop.windows("^New from logs")[0]
    studio.desktop.do("windowmove", dialog, 0, 0, "windowsize", "--sync", dialog, 1000, 640)
    studio.key("End")
    lines = studio.desktop.do("getwindowgeometry", "--shell", dialog).split()
    geometry = {name: int(value) for name, value in (line.split("=") for line in lines)}
    studio.take("position-dialog", (geometry["X"], geometry["Y"], 1000, 640))
    studio.click(geometry["X"] + 740, geometry["Y"] + 612)  # Play the run
    studio.focus()
    studio.key(*["ctrl+Right"] * 5)
    studio.take("position-run")
