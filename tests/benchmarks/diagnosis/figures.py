#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""Computes the figures of the diagnosis from a scored list of failing commits. Usage: figures.py [CSV]

commits.csv lists commits of public MIT 6.824 and 6.5840 labs on GitHub. The credit for each bug and its repair belongs
to the authors of the repository in its row; none of their code is here. They were scored once, and the three untrue
sentences were mended afterward. tuning.csv lists the commits that the rules were tuned on. A new figure needs
repositories that are in neither file.

    repository, directory   where the Raft is
    commit, fix             the failing commit, and a later one that repairs it
    test, seed, go          the test that fails in virtual time, with which seed, and the version of Go
    message, after_fix      what the tester says at the two commits; empty if the lab ends the program itself
    cause, place            the mistake, and the file and function that the fix changes; model-labelled from its diff
    first_cause_right       1 if the diagnosis names that mistake first, or else 0
    untrue_sentences        how many of its sentences the recording contradicts
    names_place             1 if it names a place in the student's code, or else 0
"""
import csv
import sys
from pathlib import Path

SCORES = ("first_cause_right", "untrue_sentences", "names_place")
# These tests of parts C and D lose, delay and reorder messages.
UNRELIABLE = ("Unreliable", "UnCrash")


def report(title: str, rows: list[dict[str, str]]) -> None:
    right, untrue, placed = (sum(int(row[name]) for row in rows) for name in SCORES)
    repositories = len({row["repository"] for row in rows})
    print(f"{title}: {len(rows)} commits of {repositories} repositories; first cause right: {right}; "
          f"untrue sentences: {untrue}; a place in the code: {placed}")


def main() -> None:
    path = Path(sys.argv[1]) if len(sys.argv) > 1 else Path(__file__).with_name("commits.csv")
    with path.open(newline="", encoding="utf-8") as file:
        rows = list(csv.DictReader(file))
    unscored = [row for row in rows if not all((row.get(name) or "").isdecimal() for name in SCORES)]
    if unscored:
        sys.exit(f"{len(unscored)} of {len(rows)} rows lack a number in {', '.join(SCORES)}.")
    report("All", rows)
    report("Unreliable network", [row for row in rows if any(part in row["test"] for part in UNRELIABLE)])


if __name__ == "__main__":
    main()
