# SPDX-License-Identifier: MIT
"""An ordinary user's X server, and a root that has a shell and Go, but no Qt, fonts or keyboard data."""
import contextlib
import os
import re
import shutil
import signal
import subprocess
import sys
import tempfile
from pathlib import Path

sys.path.append(str(Path(__file__).resolve().parents[1] / "app/window"))
from desktop import Desktop, wait_for  # noqa: E402

NOBODY = 65534
USER = {"user": NOBODY, "group": NOBODY, "extra_groups": []} if os.getuid() == 0 else {}


def output(*command):
    return subprocess.run(command, capture_output=True, text=True, check=False).stdout


def bare_root(home):
    """The command that runs another in the bare root."""
    programs = {"/bin/sh", *(shutil.which(name, path="/usr/bin:/bin") for name in ("env", "readlink", "rm"))}
    go = Path("/usr/bin/go").resolve()
    files = programs | set(re.findall(r"(/\S+) \(0x", output("ldd", go, *programs)))
    files |= {go.parents[1], (go.parents[1] / "src").resolve().parent, "/usr/lib/locale/C.utf8"}
    command = ["bwrap", "--dev", "/dev", "--bind", "/proc", "/proc", "--bind", home, home]
    command += ["--symlink", go, "/usr/bin/go"]
    for file in files:
        command += ["--ro-bind", file, file]
    if subprocess.run([*command, "/bin/sh", "-c", ":"], capture_output=True, check=False, **USER).returncode == 0:
        return command
    print("There are no user namespaces. The window runs in place, and the test of the loaded files stands in.")
    return []


class Program:
    def __init__(self, process_id, log):
        self.process_id = process_id
        self.log = log

    def errors(self):
        return self.log.read_text()

    def mapped_files(self, permissions="...."):
        # A line ends like "r-xp 00026000 08:01 42   /lib/libc.so.6".
        maps = Path(f"/proc/{self.process_id}/maps").read_text()
        return set(map(Path, re.findall(rf"^\S+ {permissions} [^/\n]*(/.*)", maps, re.M)))


class BareDesktop(Desktop):
    def __init__(self):
        self.home = Path(tempfile.mkdtemp()).resolve()
        self.give_to_user(self.home)
        super().__init__(self.home, "1440x900")
        subprocess.run(["setxkbmap", "us", "-variant", "intl"], env=self.environment, check=True)
        self.enter = bare_root(self.home)
        self.main = self.front = None

    def __enter__(self):
        return self

    def __exit__(self, *_):
        self.close()
        shutil.rmtree(self.home)

    def give_to_user(self, folder):
        if USER:
            subprocess.run(["chown", "-R", f"{NOBODY}:{NOBODY}", folder], check=True)

    def unpack(self, archive, folder):
        self.give_to_user(folder)
        with archive.open("rb") as file:
            subprocess.run(["tar", "-xz"], stdin=file, cwd=folder, check=True, **USER)

    def titled_windows(self):
        """The dialogs, and the main window once it has a cluster. The palette and other popups have no own title."""
        return {window for window in self.windows(".")
                if self.do("getwindowname", window, check=False).endswith(" Raftarium\n")}

    def bring_to_front(self, window):
        """There is no window manager to do this."""
        self.front = window
        self.do("windowfocus", "--sync", window)

    def title(self):
        return self.do("getwindowname", self.front)

    @contextlib.contextmanager
    def start(self, *command, cwd=None, **variables):
        names = ("DISPLAY", "HOME", "TMPDIR", "XDG_RUNTIME_DIR", "LC_ALL", "LANGUAGE")
        environment = {name: self.environment[name] for name in names} | {"PATH": "/usr/bin:/bin"} | variables
        log = self.home / "errors"
        with log.open("w") as errors, subprocess.Popen(
                [*self.enter, "/bin/sh", "-c", 'echo $$; exec "$@" >&2', "sh", *command], cwd=cwd or self.home,
                env=environment, stdin=subprocess.DEVNULL, stdout=subprocess.PIPE, stderr=errors, **USER) as process:
            program = Program(int(process.stdout.readline()), log)
            try:
                windows = wait_for("the window", lambda: self.titled_windows() or process.poll() is not None)
                assert process.poll() is None, program.errors()
                self.main = windows.pop()
                self.bring_to_front(self.main)
                yield program
            finally:
                if process.poll() is None:
                    os.kill(program.process_id, signal.SIGKILL)
        wait_for("the window to go", lambda: not self.titled_windows())

    @contextlib.contextmanager
    def dialog(self, *keys):
        """Presses keys that open a dialog. The block closes it."""
        known = {self.main, self.front}
        self.do("key", *keys)
        self.bring_to_front(wait_for(f"a dialog after {keys}", lambda: self.titled_windows() - known).pop())
        yield
        # xdotool finds nothing if a window goes during its search, so only a list with the main window counts.
        wait_for("the dialog to close", lambda: self.titled_windows() == {self.main})
        self.bring_to_front(self.main)
