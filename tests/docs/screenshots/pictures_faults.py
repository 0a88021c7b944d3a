# SPDX-License-Identifier: MIT
"""The pictures of the guide "Inject faults"."""

import time

from pictures_explore import give


def scene_inject_faults(studio):
    def press(key, then_wait):
        studio.desktop.do("key", key)
        time.sleep(then_wait)

    studio.start("--seed", 1, "--rate", 1, "--paused")
    studio.desktop.do("mousemove", 700, 15)
    studio.key("alt+2")
    give(studio, "stream 50/s")
    press("space", 4)
    press("l", 4)
    studio.keep("faults-outage", f"xwd:{studio.desktop.screen_file}")
    press("h", 1)
    for fault in ("kill follower", "delay 40ms", "isolate leader", "fsync all 4s"):
        give(studio, fault)
        time.sleep(3)
        press("h", 2)
    studio.key("space", "alt+3")
    studio.take("panel-charts", (0, 418, 1280, 292))
    studio.key("z")
    studio.take("faults-analyze")


def scene_lose_a_data_center(studio):
    studio.start("--lab", "--rate", 1)
    studio.key("ctrl+n")
    studio.focus("^New cluster")
    studio.key("Tab", "Tab", "End", "Return")
    studio.focus()
    studio.desktop.do("mousemove", 700, 15)
    studio.desktop.do("key", "alt+2")
    give(studio, "stream 10/s")
    time.sleep(10)
    give(studio, "transfer america")
    time.sleep(8)
    give(studio, "kill america")
    time.sleep(16)
    studio.key("space")
    studio.take("faults-data-centers")
