#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""Prints the targets that some tests need, one a line. Reads what `ctest --show-only=json-v1` says of them.

usage: needed.py BUILD_DIRECTORY
"""
import json
import os
import sys
from typing import Any


def needed(tests: list[dict[str, Any]], build: str) -> set[str]:
    targets = set()
    for test in tests:
        files = [each["value"] for each in test.get("properties", []) if each["name"] == "REQUIRED_FILES"]
        if not files:
            return {"all"}
        targets |= {os.path.relpath(os.path.realpath(file), os.path.realpath(build)) for file in files[0] if file}
    return targets - {"CMakeCache.txt"}  # It marks a test that needs nothing.


if __name__ == "__main__":
    if len(sys.argv) != 2:
        sys.exit(__doc__)
    listing = sys.stdin.read()
    if listing.startswith("RegularExpression::"):  # ctest prints this complaint in front of the JSON, and goes on.
        sys.exit(f"{listing.partition('{')[0]}A filter such as -R takes a regular expression.")
    # With some options, such as --print-labels, ctest prints no JSON.
    for target in sorted(needed(json.loads(listing)["tests"], sys.argv[1])) if listing.startswith("{") else ["all"]:
        print(target)
