#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""Prints two lines about some tests: their labels, and the targets that they need.

It reads what `ctest --show-only=json-v1` says of them.

usage: needed.py BUILD_DIRECTORY
"""
import json
import os
import sys
from typing import Any


def values(test: dict[str, Any], name: str) -> list[list[str]]:
    return [each["value"] for each in test.get("properties", []) if each["name"] == name]


def needed(tests: list[dict[str, Any]], build: str) -> set[str]:
    targets = set()
    for test in tests:
        files = values(test, "REQUIRED_FILES")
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
    # With some options, such as --print-labels, ctest prints no JSON and runs no test.
    chosen = json.loads(listing)["tests"] if listing.startswith("{") else []
    print(*sorted({label for test in chosen for labels in values(test, "LABELS") for label in labels}))
    print(*sorted(needed(chosen, sys.argv[1])))
