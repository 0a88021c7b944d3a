# SPDX-License-Identifier: MIT
"""A compiler launcher that gives a subproject build the library's objects from the main build.

usage: reuse_objects.py MAIN_BUILD COMPILER ARGUMENTS...

The preprocessor still runs with the subproject's own flags, so a missing include path fails as it would. A unit that
the main build compiles with precompiled headers is compiled anew, because they can hide a missing include.
"""
import json
import os
import shutil
import subprocess
import sys
from pathlib import Path

main, command = Path(sys.argv[1]), sys.argv[2:]
output = Path(command[command.index("-o") + 1])
if output.parts[0] == "raftarium":
    same = Path(*output.parts[1:])
    commands = [entry["command"] for entry in json.loads((main / "compile_commands.json").read_text(encoding="utf-8"))]
    if any(f" -o {same} " in each and "cmake_pch" not in each for each in commands) and (main / same).exists():
        subprocess.run([*command, "-E"], check=True)
        shutil.copyfile(main / same, output)
        sys.exit()
os.execvp(command[0], command)
