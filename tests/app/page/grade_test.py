# SPDX-License-Identifier: MIT
"""Hands out an exercise and grades a folder, as a lecturer would. usage: grade_test.py RAFTARIUM_CLI"""
import csv
import json
import os
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path

CLI = Path(sys.argv.pop(1)).resolve()


class Grading(unittest.TestCase):
    def setUp(self):
        self.folder = Path(self.enterContext(tempfile.TemporaryDirectory()))
        (self.folder / "in" / "upload").mkdir(parents=True)
        self.good = self.cli("scenario", "handout", "e01", "--solution", "--student", "ada")
        (self.folder / "in" / "a.json").write_text(self.good, encoding="utf-8")

    def cli(self, *arguments, code=0):
        done = subprocess.run([CLI, *arguments], cwd=self.folder, capture_output=True, encoding="utf-8")
        self.assertEqual(done.returncode, code, done.stderr)
        return done.stdout

    def test_every_file_gets_a_row(self):
        good = json.loads(self.good)
        files = {
            "b.json": self.good[:200],
            "c.json": json.dumps({**good, "student": "=1+1\n\x1b[2J", "moves": [], "solved": True}),
            "d.json": json.dumps({**good, "student": "d", "moves": [{"at": "1s", "do": "transfer", "to": "S4"}]}),
            "e.json": self.cli("scenario", "handout", "e02", "--solution"),
            "f.json": json.dumps({**good, "student": "f", "moves": good["moves"] * 4}),
            "upload/g.txt": self.good.replace('"ada"', '"ADA"'),
        }
        for name, text in files.items():
            (self.folder / "in" / name).write_text(text, encoding="utf-16", newline="\r\n")
        self.assertNotIn("\x1b", self.cli("grade", "e01", "in", "--csv", "in/grades.csv"))
        rows = json.loads(self.cli("grade", "e01", "in", "--csv", "in/grades.csv", "--json"))["submissions"]
        results = ["solved", "damaged", "unsolved", "forbidden", "changed", "over-limit", "solved"]
        self.assertEqual([row["result"] for row in rows], results)
        self.assertEqual([not row["reason"] for row in rows], [result == "solved" for result in results])
        self.assertEqual([row["student"] for row in rows if row["duplicate_id"]], ["ada", "ADA"])
        table = list(csv.DictReader((self.folder / "in" / "grades.csv").read_text(encoding="utf-8").splitlines()))
        self.assertEqual([row["result"] for row in table], results)
        self.assertEqual(table[2]["student"], "'=1+1  [2J")

    def test_odd_names_get_a_row(self):
        folder = self.folder / "in" / os.fsdecode(b"M\xfcller")
        folder.mkdir()
        (folder / os.fsdecode(b"\xc0\xee.json")).write_text(self.good)
        (folder / "link.json").symlink_to("gone.json")
        rows = json.loads(self.cli("grade", "e01", "in", "--json"))["submissions"]
        self.assertEqual([row["result"] for row in rows], ["damaged", "solved", "solved"])

    def test_mistakes_destroy_nothing(self):
        self.cli("scenario", "handout", "e01", "-o", "homework.json")
        self.cli("scenario", "check", "homework.json")
        self.cli("grade", "homework.json", "in", code=2)
        self.cli("grade", "figure-8", "in", code=2)
        self.cli("grade", "e01", "in/upload", code=2)
        self.cli("grade", "e01", "--csv", "in/a.json", "in/b.json", code=2)
        self.cli("scenario", "export", "homework.json", "-o", "homework.json", code=2)
        self.assertEqual((self.folder / "in" / "a.json").read_text(encoding="utf-8"), self.good)


if __name__ == "__main__":
    unittest.main()
