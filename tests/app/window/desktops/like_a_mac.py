#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""Imitates a Mac's native menu bar, its 72 dpi and its limit of 256 open files.

usage: like_a_mac.py FOLDER_OF_THE_PROGRAMS TEST_PROGRAM
"""
import resource
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path

sys.path.insert(0, str(Path(__file__).resolve().parents[1]))
from desktop import PATIENCE, Desktop, stop, wait_for  # noqa: E402

REGISTRAR = "com.canonical.AppMenu.Registrar"  # Qt hands its menus to whoever has this name on the session bus.
MAC_LIMIT = 256
FIFTY_NODES = ["live", "--nodes", "50", "--for", "500ms", "--quiet"]


def limit_files(is_hard=False):
    hard = MAC_LIMIT if is_hard else resource.getrlimit(resource.RLIMIT_NOFILE)[1]
    return lambda: resource.setrlimit(resource.RLIMIT_NOFILE, (MAC_LIMIT, hard))


class LikeAMac(unittest.TestCase):
    def setUp(self):
        self.folder = Path(self.enterContext(tempfile.TemporaryDirectory()))
        desktop = Desktop(self.folder, "1440x900")
        self.addCleanup(desktop.close)
        self.environment = dict(desktop.environment, QT_ENABLE_HIGHDPI_SCALING="0", QT_FONT_DPI="72")

    def start(self, *command, **options):
        process = self.enterContext(subprocess.Popen(command, env=self.environment, text=True, **options))
        self.addCleanup(stop, process)
        return process

    def finish(self, *command, **options):
        return subprocess.run(command, env=self.environment, text=True, capture_output=True, timeout=PATIENCE,
                              check=False, **options)

    def test_the_window_with_a_native_menu_bar_at_72_dpi(self):
        bus = self.start("dbus-daemon", "--session", "--print-address", f"--address=unix:path={self.folder}/bus",
                         stdout=subprocess.PIPE)
        self.environment.update(DBUS_SESSION_BUS_ADDRESS=bus.stdout.readline().strip(), RAFTARIUM_LIKE_A_MAC="1")
        self.start("dbus-test-tool", "echo", "--session", f"--name={REGISTRAR}")
        wait_for("the registrar", lambda: "true" in self.finish(
            "dbus-send", "--print-reply", "--dest=org.freedesktop.DBus", "/", "org.freedesktop.DBus.NameHasOwner",
            f"string:{REGISTRAR}").stdout)
        done = self.finish(test_program, "DesktopTest")
        self.assertEqual(done.returncode, 0, done.stdout + done.stderr)

    def test_fifty_nodes_on_the_command_line(self):
        done = self.finish(programs / "raftarium-cli", *FIFTY_NODES, preexec_fn=limit_files())
        self.assertEqual((done.returncode, done.stderr), (0, ""))

    def test_fifty_nodes_of_another_program(self):
        done = self.finish(programs / "raftarium-cli", "exec", *FIFTY_NODES[1:], "--", "cat", preexec_fn=limit_files())
        self.assertEqual((done.returncode, done.stderr), (0, ""))

    def test_fifty_nodes_in_the_window(self):
        window = self.start(programs / "raftarium", "--nodes", "50", preexec_fn=limit_files())
        wait_for("more open files", lambda: len(list(Path(f"/proc/{window.pid}/fd").iterdir())) > MAC_LIMIT)

    def test_a_limit_that_cannot_be_raised_is_named(self):
        done = self.finish(programs / "raftarium-cli", *FIFTY_NODES, preexec_fn=limit_files(is_hard=True))
        self.assertGreater(done.returncode, 0)
        self.assertIn("needs 648 open files, but the limit is 256", done.stderr)
        done = self.finish(programs / "raftarium-cli", "exec", *FIFTY_NODES[1:], "--", "cat",
                           preexec_fn=limit_files(is_hard=True))
        self.assertIn("could not start: Too many open files", done.stderr)

    def test_the_largest_cluster_that_is_not_refused_runs(self):
        done = self.finish(programs / "raftarium-cli", "live", "--nodes", "17", "--for", "500ms", "--quiet",
                           preexec_fn=limit_files(is_hard=True))
        self.assertEqual((done.returncode, done.stderr), (0, ""))


if __name__ == "__main__":
    programs, test_program = Path(sys.argv[1]), sys.argv[2]
    unittest.main(argv=sys.argv[:1])
