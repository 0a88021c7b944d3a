# SPDX-License-Identifier: MIT
"""The real window on a private screen, with new settings, and a camera."""

import os
import shutil
import subprocess
import sys
import time
from pathlib import Path

ROOT = Path(__file__).resolve().parents[3]
sys.path.insert(0, str(ROOT / "tests/app/window"))

from desktop import Desktop, stop, wait_for  # noqa: E402

WIDTH, HEIGHT = 1280, 760  # Its text is still readable at the width of a page.
CALM_SECONDS = 0.6  # A screen that has not changed for so long has finished its animations.


class Studio:
    def __init__(self, folder, programs):
        self.folder = folder
        self.programs = programs
        self.desktop = Desktop(folder, f"{WIDTH}x{HEIGHT}")
        self.desktop.environment.update(PATH=f"{programs}{os.pathsep}{os.environ['PATH']}", RAFTARIUM=str(ROOT))
        self.program = None

    def close(self):
        if self.program:
            stop(self.program)
        self.desktop.close()

    def shell(self, command):
        subprocess.run(["bash", "-c", command], cwd=self.folder, env=self.desktop.environment, check=True)

    def start(self, *arguments, theme="light", tour=False, folder="."):
        """Open the window so that it fills the screen."""
        if self.program:
            stop(self.program)
        shutil.rmtree(self.folder / ".local/share/Raftarium/raftarium/unsaved", ignore_errors=True)  # or it is offered
        settings = self.folder / ".config/Raftarium/raftarium.conf"
        settings.parent.mkdir(parents=True, exist_ok=True)
        settings.write_text("" if tour else "[firstSteps]\ndone=31\n", encoding="utf-8")
        self.program = subprocess.Popen([self.programs / "raftarium", "--theme", theme, "--size", f"{WIDTH}x{HEIGHT}",
                                         *map(str, arguments)], cwd=self.folder / folder, env=self.desktop.environment)
        window = wait_for("the window", lambda: self.desktop.windows("Raftarium$"))[0]
        self.desktop.do("windowmove", window, 0, 0, "windowsize", "--sync", window, WIDTH, HEIGHT)
        self.focus()

    def focus(self, title="Raftarium$"):
        self.desktop.focus(title)
        self.settle()

    def settle(self, limit=10):
        """Wait until the screen stands still. A running cluster or a blinking cursor may prevent that."""
        deadline, before = time.monotonic() + limit, None
        while (rows := self.desktop.rows()) != before and time.monotonic() < deadline:
            before = rows
            time.sleep(CALM_SECONDS)

    def key(self, *keys):
        for key in keys:
            self.desktop.do("key", key)
            self.settle(2)

    def click(self, x, y, button=1):
        self.desktop.do("mousemove", x, y, "click", button)
        self.settle(2)

    def find_action(self, words):
        """Run the first match in the palette."""
        self.key("ctrl+k")
        self.desktop.do("type", words)
        self.settle(2)
        self.key("Return")

    def take(self, name, area=(0, 0, WIDTH, HEIGHT)):
        """Save a part of the screen, given as left, top, width and height."""
        self.settle()
        self.keep(name, f"xwd:{self.desktop.screen_file}", "-crop", "{2}x{3}+{0}+{1}".format(*area), "+repage")

    def keep(self, name, *source):
        """Save what ImageMagick makes of these arguments as docs/images/NAME.png, with a palette."""
        whole = subprocess.run(["convert", *map(str, source), "-strip", "png24:-"], cwd=self.folder,
                               stdout=subprocess.PIPE, check=True).stdout
        small = subprocess.run(["pngquant", "--nofs", "--strip", "--speed=1", "-"], input=whole,
                               stdout=subprocess.PIPE, check=True).stdout
        (ROOT / "docs/images" / f"{name}.png").write_bytes(small)
