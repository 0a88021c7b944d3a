# SPDX-License-Identifier: MIT
"""The pictures of guide-debug.md. They also need Go."""

import sys

from studio import ROOT

sys.path.insert(0, str(ROOT / "tests/docs"))

from guides import steps_of  # noqa: E402


def record_failure(studio):
    """Run the guide's own commands up to the failing test, so that the pictures show the run that it prints."""
    steps = list(steps_of((ROOT / "docs/guide-debug.md").read_text(encoding="utf-8")))
    failing = next(number for number, step in enumerate(steps) if step.may_fail)
    studio.shell("\n".join([*(step.command for step in steps[:failing + 1]), "test -f run.raftlog.gz"]))


def scene_debug(studio):
    record_failure(studio)
    studio.start("run.raftlog.gz", folder="lab/timed")
    studio.click(882, 94)  # Logs
    studio.desktop.do("mousemove", 500, 15)
    studio.take("debug-window")
    studio.click(1050, 620)  # Proven
    studio.take("debug-proof", (0, 104, 424, 210))
    studio.click(1050, 488)  # S1 accepted prevLogIndex 2
    studio.take("debug-source", (0, 194, 424, 395))
