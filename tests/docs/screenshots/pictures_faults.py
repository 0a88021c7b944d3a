# SPDX-License-Identifier: MIT
"""The pictures of the guide "Inject faults"."""

import time

from pictures_explore import give


def scene_inject_faults(studio):
    def press(key, then_wait):
        studio.desktop.do("key", key)
        time.sleep(then_wait)

    studio.start("--seed", 1, "--rate", 1, "--paused")
    studio.desktop.do("mousemove", 500, 15)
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
    studio.key("space")
    studio.desktop.do("mousemove", 800, 501, "click", 1, "mousemove", 500, 15)
    studio.take("faults-costs")
    studio.key("Escape", "alt+3")
    studio.take("panel-charts", (0, 80, 768, 494))
    studio.key("z")
    studio.take("faults-analyze")


def scene_was_that_luck(studio):
    studio.shell("raftarium-cli lab --for 14s --delay 75ms --jitter 10ms --disk-latency 5ms --append 20/s "
                 "--kill-leader-at 4s --quiet --trace slow.raftlog")
    studio.start("slow.raftlog")
    studio.key("z", "alt+z")
    studio.focus("Experiments")
    studio.settle(60)
    studio.take("faults-luck", (110, 10, 1040, 660))


def scene_how_much_can_it_take(studio):
    studio.shell("raftarium-cli lab --for 10s --delay 12ms --jitter 3ms --append 50/s --loss 10%@2s "
                 "--quiet --trace lossy.raftlog")
    studio.start("lossy.raftlog")
    give(studio, "how much can it take")
    studio.focus("Experiments")
    studio.settle(60)
    studio.click(300, 292)  # Compare with
    studio.key("Down", "Return")
    studio.settle(90)
    studio.take("faults-sweep", (110, 10, 1040, 660))


def scene_lose_a_data_center(studio):
    places = ("america=S1+S2", "europe=S3+S4", "asia=S5")
    delays = ("110ms", "40ms,between=america+europe", "80ms,between=america+asia")
    studio.start("--lab", "--rate", 1, "--paused", *(f"--data-center={each}" for each in places),
                 *(f"--data-center-delay={each}" for each in delays))
    studio.desktop.do("mousemove", 500, 15)
    studio.key("alt+2")
    give(studio, "election timeout 1-2s", "heartbeat 250ms", "stream 10/s", "play")
    time.sleep(4)
    give(studio, "kill america")
    time.sleep(6)
    studio.keep("faults-data-centers", f"xwd:{studio.desktop.screen_file}")
