# SPDX-License-Identifier: MIT
"""A compiler launcher that gives another build of our sources the objects of the main build.

usage: reuse_objects.py MAIN_BUILD FOLDER COMPILER ARGUMENTS...

FOLDER is where the other build puts our objects, relative to its top. The preprocessor still runs with that build's own
sources and flags, so a missing header fails as it would.
"""
import os
import shutil
import subprocess
import sys
from pathlib import Path

main, folder, command = Path(sys.argv[1]), sys.argv[2], sys.argv[3:]
output = Path(command[command.index("-o") + 1])
if output.is_relative_to(folder):
    same = output.relative_to(folder)
    if (main / same).exists():
        subprocess.run([*command, "-E"], check=True)
        shutil.copyfile(main / same, output)
        sys.exit()
os.execvp(command[0], command)
