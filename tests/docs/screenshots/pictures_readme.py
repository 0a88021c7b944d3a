# SPDX-License-Identifier: MIT
"""The README's animation, which needs ffmpeg, and its picture of a step."""

import subprocess
import time

from pictures_explore import CONTROLS, PAUSED_LAB, give, watch
from studio import ROOT

TOP, WIDTH, HEIGHT = 80, 1280, 536  # the picture and its panel; the sentence cannot keep up without lingering
TARGET_BOX = (285, 57)
WHEEL_UP, WHEEL_DOWN = 4, 5
FRAMES_PER_SECOND = 16
# Only the part of a frame that has changed is stored, and dithering would change all of it.
AS_GIF = ("scale=900:-1:flags=area,split[a][b];[a]palettegen=max_colors=96[p];"
          "[b][p]paletteuse=dither=none:diff_mode=rectangle")


def append_at(studio, node):
    """Choose the node with the wheel, because a menu would cover the picture."""
    for button, notches in ((WHEEL_UP, 5), (WHEEL_DOWN, node[1:])):
        studio.desktop.do("mousemove", *TARGET_BOX, "click", "--repeat", notches, "--delay", 20, button)
    studio.desktop.do("mousemove", *CONTROLS["Append"], "click", 1)


def scene_animation(studio):
    studio.start(*PAUSED_LAB)
    give(studio, "linger off", "timeline off")
    run = watch(studio, "animation.raftlog")
    studio.key("e", *"m" * 5)  # The first frame is also the still picture, so it shows arrows and seats.
    video = studio.folder / "animation.mov"
    screen = f"{studio.desktop.environment['DISPLAY']}+0,{TOP}"
    with subprocess.Popen(["ffmpeg", "-v", "error", "-f", "x11grab", "-draw_mouse", "0", "-framerate",
                           str(FRAMES_PER_SECOND), "-video_size", f"{WIDTH}x{HEIGHT}", "-i", screen, "-c:v", "qtrle",
                           video], stdin=subprocess.PIPE, env=studio.desktop.environment) as camera:
        time.sleep(2.5)
        studio.desktop.do("key", "space")
        first = run.leader()
        append_at(studio, first["node"])
        run.expect(kind="response", ok=True)
        time.sleep(2)
        studio.desktop.do("key", "l")
        second = run.leader(run.expect(kind="fault", what="kill"))
        append_at(studio, second["node"])
        run.expect(second, kind="response", ok=True)
        studio.desktop.do("key", "h")
        run.expect(second, kind="commit", node=first["node"])
        time.sleep(2)
        camera.communicate(b"q")
    subprocess.run(["ffmpeg", "-v", "error", "-y", "-i", video, "-filter_complex", AS_GIF,
                    ROOT / "docs/images/readme.gif"], check=True)


def scene_step(studio):
    studio.start(*PAUSED_LAB)
    studio.desktop.do("mousemove", 500, 15)
    give(studio, "timeline off")
    studio.key("shift+l", "a", "c")
    studio.key(*"m" * 12)
    give(studio, "cut s4 s2", "append s4")
    studio.key("c", *"m" * 12)
    give(studio, "start election s2")
    studio.key(*"m" * 5)
    studio.take("readme-step", (0, TOP, WIDTH, 610))
