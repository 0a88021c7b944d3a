# SPDX-License-Identifier: MIT
"""The tools that the checks need and Debian has too old come from conda-forge, into the build directory."""
import fcntl
import shutil
import subprocess
import sys
from pathlib import Path


def installed(build: Path, name: str, *packages: str) -> Path:
    """Returns the folder of an environment with these packages. They are installed once."""
    folder = build.resolve() / "conda-forge" / name
    stamp = folder / "-".join(packages)
    folder.parent.mkdir(exist_ok=True)
    with folder.with_suffix(".lock").open("w") as lock:  # Two tests may want the same one.
        fcntl.flock(lock, fcntl.LOCK_EX)
        if stamp.exists():
            return folder
        manager = shutil.which("micromamba") or shutil.which("mamba") or shutil.which("conda")
        if not manager:
            sys.exit(f"This check takes {' and '.join(packages)} from conda-forge. Install micromamba or conda.")
        shutil.rmtree(folder, ignore_errors=True)
        subprocess.run([manager, "create", "--yes", "--quiet", "--prefix", str(folder), "--override-channels",
                        "--channel", "conda-forge", *packages], stdin=subprocess.DEVNULL, check=True)
        stamp.touch()
    return folder


def newest_qt(build: Path) -> Path:
    return installed(build, "qt", "qt6-main", "qt6-charts")


def zig(build: Path) -> Path:
    return installed(build, "zig", "zig") / "bin/zig"


def mingw(build: Path) -> Path:
    return installed(build, "mingw", "gxx_impl_win-64>=15") / "bin/x86_64-w64-mingw32-g++"


def javascript_linters(build: Path) -> Path:
    return installed(build, "javascript", "eslint=10", "typescript>=5.9")
