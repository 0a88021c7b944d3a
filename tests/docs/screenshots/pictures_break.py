# SPDX-License-Identifier: MIT
"""The pictures of break-it.md."""
import time


def scene_challenge(studio):
    studio.start("--scenario", "e16-vote-blindly")
    studio.click(28, 643)  # the last answer
    studio.click(170, 690)  # Now break it
    for _ in range(2):
        studio.click(36, 620)  # S1
        studio.click(497, 620)  # S3 hears of it.
        studio.click(75, 656)  # Play the move
        time.sleep(3)
    studio.click(78, 620)  # S2
    studio.click(413, 620)  # S1 hears of it.
    studio.take("break-challenge")
    studio.click(75, 656)  # S1 has already voted in term 1, so it takes a second election.
    time.sleep(3)
    for x, y in (78, 620), (413, 620), (75, 656):
        studio.click(x, y)
    time.sleep(8)
    studio.click(200, 690)  # Compare with the true rule
    time.sleep(2)
    studio.take("break-loss")


def scene_verdict(studio):
    studio.start("--scenario", "e25-find-figure-8")
    studio.find_action("Can this go wrong")
    studio.focus("^Can this go wrong")
    dialog = studio.desktop.windows("^Can this go wrong")[0]
    studio.desktop.do("windowmove", dialog, 0, 0)
    time.sleep(3)
    lines = studio.desktop.do("getwindowgeometry", "--shell", dialog).split()
    geometry = {name: int(value) for name, value in (line.split("=") for line in lines)}
    studio.take("break-verdict", tuple(geometry[name] for name in ("X", "Y", "WIDTH", "HEIGHT")))
