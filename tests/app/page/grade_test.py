# SPDX-License-Identifier: MIT
"""Hands out an exercise and grades a folder, as a lecturer would. usage: grade_test.py RAFTARIUM_CLI"""
import csv
import io
import json
import os
import subprocess
import sys
import tempfile
import unittest
import zipfile
from pathlib import Path

import openpyxl

CLI = Path(sys.argv.pop(1)).resolve()
RESOURCES = Path(__file__).resolve().parents[3] / "resources"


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

    def write(self, name, value):
        (self.folder / name).write_text(json.dumps(value), encoding="utf-8")

    def rows(self, *arguments):
        return json.loads(self.cli("grade", *arguments, "--json"))["submissions"]

    def table(self, name):
        return list(csv.reader((self.folder / name).read_text(encoding="utf-8").splitlines()))

    def test_only_what_affects_the_run_or_the_answers_is_a_change(self):
        def reword(file, task):
            file["title"], file["about"], task["hints"], task["goal"][0]["say"] = "New", "New", ["New"], "New"
            file["steps"][-1]["caption"] = "New"
            file["steps"].append({"caption": "New"})
            task["questions"][0]["answers"][0]["text"] += "!"
            task["allow"].reverse()

        for change, reason, regraded in (
                (reword, "", "solved"),
                (lambda file, task: file["cluster"].update(seed=99), "the cluster", "changed"),
                (lambda file, task: task["questions"][0]["answers"].reverse(), "answers to question 1", "changed"),
                (lambda file, task: task["goal"].append({"nodes": "all", "follows": "S4"}), "the goal", "solved"),
                (lambda file, task: task["goal"][0].update(node="S5"), "the goal", "unsolved"),
                (lambda file, task: task.update(allow=["kill"]), "allowed commands", "forbidden"),
                (lambda file, task: task.update(moves=9), "limit", "solved")):
            file = json.loads((RESOURCES / "exercises/e01-choose-the-leader.json").read_text(encoding="utf-8"))
            change(file, file["exercise"])
            self.write("mine.json", file)
            row = self.rows("mine.json", "in")[0]
            self.assertEqual(row["result"], "changed" if reason else "solved", row)
            self.assertIn(reason, row["reason"])
            self.assertEqual(self.rows("mine.json", "in", "--regrade")[0]["result"], regraded, reason)

    def test_three_timeouts_are_no_split_vote_but_an_old_submission_keeps_its_grade(self):
        new = json.loads(self.cli("scenario", "handout", "e04", "--solution"))
        moves = [{"at": new["moves"][0]["at"], "event": new["moves"][0]["event"], "do": "time-out", "node": node}
                 for node in ("S1", "S2", "S1")]
        old = json.loads(self.cli("scenario", "handout", RESOURCES / "earlier/e04-cause-a-split-vote.json"))
        self.write("new.json", {**new, "moves": moves, "events": 500})
        self.write("old.json", {**new, "moves": moves, "events": 500, "exercise": old})
        self.assertEqual([row["result"] for row in self.rows("e04", "new.json", "old.json")], ["unsolved", "solved"])
        self.assertNotIn("solved at the start", self.cli("scenario", "check", "e04", "--shortcuts"))
        self.assertIn("solved at the start", self.cli("scenario", "check", "--shortcuts",
                                                      RESOURCES / "earlier/e04-cause-a-split-vote.json"))

    def test_copies_and_edits_are_pointed_out(self):
        good = json.loads(self.good)
        timed = {**good, "moves": [{**good["moves"][0], "at": "412345us"}], "events": 2_000}
        self.write("in/b.json", {**good, "student": "b"})
        self.write("in/c.json", {**timed, "student": "c"})
        self.write("in/d.json", {**timed, "student": "d"})
        self.write("in/e.json", {**good, "student": "e", "moves": [{**good["moves"][0], "node": "follower-3"}]})
        rows = self.rows("e01", "in")
        self.assertEqual([row["same_moves_as"] for row in rows], ["", "", "in/d.json", "in/c.json", ""])
        self.assertEqual([row["hand_edited"] for row in rows], [False, False, True, True, True])
        self.assertEqual({row["result"] for row in rows}, {"solved"})

    def test_zip_files_are_read_within_limits(self):
        def zipped(members):
            data = io.BytesIO()
            with zipfile.ZipFile(data, "w", zipfile.ZIP_DEFLATED) as archive:
                for name, contents in members.items():
                    archive.writestr(name, contents)
            return data.getvalue()

        (self.folder / "all.zip").write_bytes(zipped({
            "Zoë Ng_17_assignsubmission_file/": "",
            "Zoë Ng_17_assignsubmission_file/a.json": self.good.encode("utf-16"),
            "Thumbs.db": "x", "__MACOSX/._a.json": "x", "b/.DS_Store": "x", "b/desktop.ini": "x",
            "big.json": " " * 5_000_000, "broken.zip": "x",
            "doejane_LATE_4_99_a.zip": zipped({"../a.json": self.good, "c.zip": zipped({"d.zip": zipped({})})})}))
        found = {row["file"]: row["reason"] or row["result"] for row in self.rows("e01", "all.zip")}
        self.assertEqual(found, {
            "all.zip/Zoë Ng_17_assignsubmission_file/a.json": "solved",
            "all.zip/big.json": "the file is too large for a submission",
            "all.zip/broken.zip": "this is not a readable zip file (Not a zip archive)",
            "all.zip/doejane_LATE_4_99_a.zip/../a.json": "solved",
            "all.zip/doejane_LATE_4_99_a.zip/c.zip/d.zip": "zip files may be nested 3 deep"})
        (self.folder / "in/many.zip").write_bytes(zipped({str(i): "" for i in range(10_001)}))
        self.assertIn("more than 10000 files", self.rows("e01", "in")[1]["reason"])

    def test_a_class_gets_points_in_tables_to_upload(self):
        self.write("in/a.json", {**json.loads(self.good), "student": "007", "answers": [None]})
        self.write("in/b.json", json.loads(self.cli("scenario", "handout", "e02", "--solution", "--student", "ZOE")))
        self.write("in/c.json", {**json.loads(self.good), "student": "=guest"})
        titles = [row["exercise"] for row in self.rows("e01", "in", "--exercise", "e02")[:2]]
        (self.folder / "moodle.txt").write_text(
            'Class of 2026\n# exported\nFirst name;Last name;ID NUMBER;Username\n'
            '"Zoë";"Ng; Jr";007;zoe\nBo;Li;008;bo\n',
            encoding="utf-8-sig", newline="\r\n")
        grade = ["grade", "e01", "in", "--exercise", "e02", "--points", "8,2", "--points", "4,0.5"]
        self.cli(*grade, "--roster", "moodle.txt", "--csv", "g.csv", "--moodle", "m.csv", "--excel", "g.xlsx")
        self.assertEqual(self.table("g.csv"), [
            ["student", "name", "status", *titles, "total"], ["007", "Zoë Ng; Jr", "submitted", "8", "4.5", "12.5"],
            ["008", "Bo Li", "missing", "", "", "0"], ["'=guest", "", "not-on-roster", "10", "", "10"]])
        self.assertEqual(self.table("m.csv"), [["ID number", "Username", "Email address", *titles],
                                               ["007", "zoe", "", "8", "4.5"]])
        book = openpyxl.load_workbook(self.folder / "g.xlsx")
        self.assertEqual([cell.value for cell in book["students"][2]], ["007", "Zoë Ng; Jr", "submitted", 8, 4.5, 12.5])
        self.assertEqual((book["students"]["A4"].value, book["students"]["A4"].data_type), ("=guest", "s"))

        columns = ["Student", "ID", "SIS User ID", "SIS Login ID", "Section"]
        (self.folder / "canvas.txt").write_text(
            ",".join(columns) + ',Quiz\n    Points Possible,,,,,5\n"Ng, Zoë",41,007,zoe,A,3\n', encoding="utf-8")
        self.cli(*grade, "--roster", "canvas.txt", "--canvas", "c.csv")
        self.assertEqual(self.table("c.csv"), [columns + titles, ["Points Possible", "", "", "", "", "10", "4.5"],
                                               ["Ng, Zoë", "41", "007", "zoe", "A", "80%", "100%"]])
        self.cli("grade", "e01", "in/a.json", "--points", "8,2", "--gradescope", "results.json")
        tests = json.loads((self.folder / "results.json").read_text(encoding="utf-8"))["tests"]
        self.assertEqual([(test["score"], test["max_score"]) for test in tests], [(8, 8), (0, 2)])
        self.cli(*grade, "--roster", "in/a.json", code=2)
        self.cli("grade", "e01", "in", "--points", "many", code=2)

    def test_check_takes_a_course_and_tries_many_students(self):
        (self.folder / "course").mkdir()
        self.write("course/a.json", {
            "scenario": 1, "title": "t", "cluster": {"nodes": 3}, "steps": [{"until": {"committed": 1}}],
            "exercise": {"goal": [{"leaders": 0}], "allow": ["kill"], "seedByStudent": True, "within": "1s",
                         "solution": [{"do": [{"do": "kill", "node": "leader"}]}]}})
        self.cli("scenario", "check", "course")
        leader = json.loads(self.cli("scenario", "handout", "course/a.json", "--solution"))["moves"][0]["node"]
        file = self.folder / "course/a.json"
        file.write_text(file.read_text().replace('"leader"', f'"{leader}"'))
        done = subprocess.run([CLI, "scenario", "check", "course"], cwd=self.folder, capture_output=True, text=True)
        self.assertRegex(done.stderr, r"fails for 1\d\d of 200 student IDs")


if __name__ == "__main__":
    unittest.main()
