#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""Does every test that tests/checklist.md names exist? Exits 1 if one does not.

usage: documented_tests.py ROOT

A row of its tables ends with links to files below tests/, each with the names of test functions behind it, or with
"cannot arise".
"""
import re
import sys
from pathlib import Path

LINK = re.compile(r"\[[^\]]+\]\(([^)#]+)\)((?:,? `\w+`)*)")


def problems(page):
    """What is wrong with the page, as texts; and how many tests it names."""
    found, named, rows = [], 0, 0
    for line, text in enumerate(page.read_text(encoding="utf-8").splitlines(), 1):
        row = re.fullmatch(r"\| (\d+) \| (.+) \| (.+) \|", text)
        if not row:
            if re.match(r"\| ?\d", text):
                found.append(f"line {line}: this row has not three columns")
            continue
        rows += 1
        if int(row[1]) != rows:
            found.append(f"line {line}: this should be point {rows}")
        links = LINK.findall(row[3])
        if not links and row[3] != "cannot arise":
            found.append(f"line {line}: no test, and no “cannot arise”")
        for target, functions in links:
            file = page.parent / target
            if not file.is_file():
                found.append(f"line {line}: there is no {target}")
                continue
            source = file.read_text(encoding="utf-8")
            names = re.findall(r"`(\w+)`", functions)
            named += len(names) or 1
            if file.suffix == ".cpp" and not names:
                found.append(f"line {line}: which test of {target}?")
            found += [f"line {line}: {target} has no test {name}" for name in names if not re.search(rf"\bvoid {name}\(\)", source)]
    return found, named


if __name__ == "__main__":
    found, named = problems(Path(sys.argv[1]) / "tests" / "checklist.md")
    print("\n".join(found) or f"the page names {named} tests, and all exist")
    sys.exit(1 if found or not named else 0)
