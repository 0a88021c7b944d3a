# SPDX-License-Identifier: MIT
"""Grades classes as Moodle, Canvas and Gradescope hand them over. usage: class_test.py RAFTARIUM_CLI"""
import base64
import csv
import gzip
import html
import io
import json
import random
import re
import subprocess
import sys
import tempfile
import unittest
import zipfile
from collections import Counter
from dataclasses import dataclass, field
from pathlib import Path
from typing import Any

CLI = Path(sys.argv.pop(1)).resolve()
EXERCISES = Path(__file__).resolve().parents[4] / "resources/exercises"
TITLES = ["Choose the leader", "Back in service"]
CANVAS = "Student,ID,SIS User ID,SIS Login ID,Section"
Members = dict[str, Any]


def solution(exercise: Any) -> dict[str, Any]:
    return json.loads(subprocess.check_output([CLI, "scenario", "handout", exercise, "--solution"]))


SOLVED = [solution("e01"), solution("e02")]


def work(typed: str, exercise: int = 0, is_solved: bool = True) -> str:
    """A submission that earns 1 point for the goal, or none."""
    good = SOLVED[exercise]
    return json.dumps({**good, "student": typed, "answers": [], "moves": good["moves"] if is_solved else []})


def zipped(members: Members, method: int = zipfile.ZIP_DEFLATED) -> bytes:
    data = io.BytesIO()
    with zipfile.ZipFile(data, "w", method) as archive:
        for name, contents in members.items():
            archive.writestr(name, contents)
    return data.getvalue()


def moodle(name: str, number: int, file: str = "hw.json") -> str:
    return f"{name}_{number}_assignsubmission_file/{file}"


def as_csv(rows: list[list[Any]], separator: str = ",") -> str:
    text = io.StringIO()
    csv.writer(text, delimiter=separator).writerows(rows)
    return text.getvalue()


class Case(unittest.TestCase):
    def setUp(self) -> None:
        self.folder = Path(self.enterContext(tempfile.TemporaryDirectory()))

    def write(self, name: str, contents: str | bytes) -> str:
        path = self.folder / name
        path.parent.mkdir(parents=True, exist_ok=True)
        path.write_bytes(contents.encode() if isinstance(contents, str) else contents)
        return name

    def run_grade(self, *arguments: str, code: int = 0) -> str:
        done = subprocess.run([CLI, "grade", *arguments], cwd=self.folder, capture_output=True, encoding="utf-8")
        self.assertEqual(done.returncode, code, done.stderr)
        self.said = done.stderr
        return done.stdout

    def grade(self, *arguments: str) -> dict[str, Any]:
        return json.loads(self.run_grade(*arguments, "--json"))

    def table(self, name: str = "up.csv") -> list[list[str]]:
        return list(csv.reader((self.folder / name).read_text(encoding="utf-8").splitlines()))

    def uploads(self) -> list[list[list[str]]]:
        """The tables of all files that the last run's upload consists of. None of them would erase a grade."""
        named = re.search(r"Import each of them: (.*)", self.said)
        tables = [self.table(name) for name in (named[1].split(", ") if named else ["up.csv"])]
        for header, *rows in tables:
            first = 5 if header[0] == "Student" else 3
            self.assertEqual([row for row in rows if "" in row[first:] or len(row) != len(header)], [])
        return tables

    def moodle_grades(self) -> dict[tuple[str, str], str]:
        """By ID number and exercise."""
        return {(row[0], title): cell for header, *rows in self.uploads() for row in rows
                for title, cell in zip(header[3:], row[3:])}

    def totals(self, download: Members | bytes, *rosters: str) -> dict[str, float]:
        """The points of the roster's students who have a file."""
        self.write("all.zip", download if isinstance(download, bytes) else zipped(download))
        options = [word for i, text in enumerate(rosters) for word in ("--roster", self.write(f"{i}.csv", text))]
        return {row["student"]: row["total"] for row in self.grade("e01", "all.zip", *options)["students"]
                if row["status"] == "submitted"}


class Rosters(Case):
    def upload(self, platform: str, *rosters: str, typed: tuple[str, ...] = ("007", "008")) -> list[list[str]]:
        files = [self.write(f"{i}.json", work(each)) for i, each in enumerate(typed)]
        options = [word for i, text in enumerate(rosters) for word in ("--roster", self.write(f"{i}.csv", text))]
        self.run_grade("e01", *files, *options, f"--{platform}", "up.csv")
        return [row[:-1] for row in self.table()[1 if platform == "moodle" else 2:]]

    def test_columns_have_one_vocabulary(self) -> None:
        for header in ("First name,Last name,ID number,Username,Email address",
                       "Vorname,Nachname,ID-Nummer,Anmeldename,E-Mail-Adresse", "名,姓氏,学号,用户名,电子邮件地址",
                       "名,姓,学号,用户名,Email地址", "Vorname,Name,Matrikelnr.,Login,E-Mail"):
            roster = f"{header}\nZoë,Ng,007,zoe,z@u.example\nBo,Li,,bo,b@u.example\n"
            self.assertEqual(self.upload("moodle", roster, typed=("Z@u.example", "bo")),
                             [["", "zoe", "z@u.example"], ["", "bo", "b@u.example"]], header)
            self.assertIn("identify users by “Username” or “Email address”", self.said)
            self.assertEqual(self.upload("canvas", roster, typed=("7",)), [["Zoë Ng", "", "007", "zoe", ""]], header)

    def test_ids_reach_the_column_of_their_kind(self) -> None:
        for roster, row in (("Student ID,Name,Section\n007,Zoë,A", ["Zoë", "", "007", "", "A"]),
                            ("ID,Name\n007,Zoë", ["Zoë", "", "007", "", ""]), ("007", ["", "", "007", "", ""]),
                            ("Student Name,Student ID,Student SIS ID,Email,Section Name\nZoë,40,007,z@u.example,A",
                             ["Zoë", "40", "007", "", "A"]),
                            ("LastName,FirstName,ID,SIS Login ID,Section\nNg,Zoë,40,007,A",
                             ["Zoë Ng", "40", "", "007", "A"])):
            self.assertEqual(self.upload("canvas", roster, typed=("007",)), [row], roster)

    def test_an_id_that_was_taken_for_a_number_loses_its_decimals(self) -> None:
        for roster in ("Student ID,Name\n1001.0,Zoë\n1.000,Bo", "Name;Matrikelnr.\nZoë;1001,00\nBo;1.000",
                       "1001.0\n1.000", "Student\n1001.0\n1.000"):
            self.assertEqual(self.upload("moodle", roster, typed=("1001", "1")), [["1001", "", ""]], roster)
        self.assertEqual(self.upload("canvas", f"{CANVAS}\nZoë,41.0,1001.0,zoe,2.0", typed=("1001",)),
                         [["Zoë", "41", "1001", "zoe", "2.0"]])

    def test_sections_add_up_and_a_student_counts_once(self) -> None:
        self.assertEqual(self.upload("moodle", "Student ID,Name\n007,Zoë Ng", "008\n",
                                     'SID;Name;Email\n007;"Ng, Zoë";z@u.example'),
                         [["007", "", ""], ["008", "", ""]])
        self.assertEqual(self.upload("moodle", "Student ID,Name\n007,Zoë Ng", 'SID;Name;Email\n007;"Ng, Zoë";z@u',
                                     typed=("007",)), [["007", "", "z@u"]])

    def test_moodle_gets_no_column_that_identifies_only_some_students(self) -> None:
        # Moodle would give the grade of a row without an ID number to the student in the row above.
        self.assertEqual(self.upload("moodle", "ID number,Username,Email\n007,zoe,us@u\n,bo,us@u", typed=("zoe", "bo")),
                         [["", "zoe", ""], ["", "bo", ""]])

    def test_tables_come_as_people_save_them(self) -> None:
        for roster in ("#,Student ID,Name\n1,007,Zoë\n#2,008,Bo\n# 3,009,Gone", "sep=;\nID;4711\nName;Student_ID\n;\n"
                       'Zoë "Z" Ng;="007"\n"Bo\nLi"; 008\u00a0',
                       "| Student ID | Name |\n|---|---|\n| 007 | Zoë |\n|008|Bo|",
                       "Student\tRole\n007\tTutor\n008\tTutor", 'The "class\nStudent ID\n007\nStudent ID\n008'):
            self.assertEqual(self.upload("moodle", roster), [["007", "", ""], ["008", "", ""]], roster)

    def test_a_table_that_cannot_be_read_names_the_cause(self) -> None:
        self.write("a.json", work("007"))
        for roster, cause in (('Student ID,Name\n006,"Red\n007,Zoë', "line 2: a quote"),
                              ('Student ID,Name\n005,Al\n006,"Red\n007,"Ng, Zoë"', "line 3: a quote"),
                              ('Student ID,Name\n006,"Red\n007,Zoë"\n', "line 2: a quote"),
                              ("Student ID,Name\n2.02301E+11,Zoë", "line 2: a spreadsheet has rounded"),
                              ("Kennung;Name;Rolle\n007;Zoë;Student\n008;Bo;Student", "needs a column"),
                              ("Kennung;Rufname\n006;Al\n007;Sid\n008;Bo", "needs a column"),
                              ("Kennung;Name;Rolle\nzoe;Zoë;Student\nbo;Bo;Tutor", "needs a column")):
            self.run_grade("e01", "a.json", "--roster", self.write("r.csv", roster), code=2)
            self.assertIn(cause, self.said)
        self.run_grade("e01", "a.json", "--roster", self.write("r.csv", "Student ID,Name\n007,Zoë\n,Bo"))
        self.assertIn("line 3: Bo has no ID", self.said)


class Senders(Case):
    def test_names_match_however_they_are_written(self) -> None:
        roster = "Name,Email\n" + "\n".join(f'"{name}",{i}@u' for i, name in enumerate(
            ["Seán O'Brien", "Lovelace, Ada King", "陈伟", "Jörg Weiß", "Sukarno", "Robert Smith"]))
        names = ["Sea\u0301n OBrien", "Ada King Lovelace", "伟 陈", "JOERG WEISS", ". Sukarno"]
        download = {moodle(name, i): work("?") for i, name in enumerate(names)}
        download["Bob Smith_9_assignsubmission_file_hw.json"] = work("5@u")
        self.assertEqual(self.totals(download, roster), {f"{i}@u": 1 for i in range(6)})
        self.assertIn("The roster has no Bob Smith", self.said)

    def test_namesakes_are_not_guessed(self) -> None:
        roster = "First name,Last name,Email address\nWei,Li,a@u\nWei,Li,b@u\nLi,Wei,c@u\n"
        download = {moodle("Wei Li", 1): work("a@u"), moodle("Wei Li", 2): work("2"), moodle("Li Wei", 3): work("3")}
        self.assertEqual(self.totals(download, roster), {"a@u": 1, "c@u": 1})
        self.assertRegex(self.said, "Wei Li_2_.* not in the upload. Several students are named Wei Li")
        worksheets = [f"ID,Vollständiger Name,E-Mail-Adresse\nTeilnehmer/in{n},Wei Li,b@u" for n in (92, 2)]
        self.assertEqual(self.totals(download, roster, *worksheets), {"a@u": 1, "b@u": 1, "c@u": 1})
        # The namesake is in another section.
        self.assertEqual(self.totals({moodle("Wei Li", 1): work("1", is_solved=False), moodle("Wei Li", 2): work("2")},
                                     "Name,Email\nWei Li,a@u"), {})

    def test_namesakes_with_one_id_need_the_worksheet(self) -> None:
        roster = "Name,ID number\nWei Li,007\nWei Li,008"
        download = {moodle("Wei Li", 1): work("007", is_solved=False), moodle("Wei Li", 2): work("007")}
        self.assertEqual(self.totals(download, roster), {})
        self.assertEqual(self.said.count("counts for Wei Li (007). Add the assignment's grading worksheet"), 2)
        self.assertNotIn("By the ID in the file", self.said)
        worksheet = "Identifier,ID number\nParticipant 1,007\nParticipant 2,008"
        self.assertEqual(self.totals(download, roster, worksheet), {"007": 0, "008": 1})
        self.assertIn("Wei Li (008) sent it, but it has the ID of Wei Li (007)", self.said)

    def test_an_id_that_nobody_has_is_reported(self) -> None:
        for roster, typed, warning in (("Name,ID number\nBo Li,008", "999", "nobody on the roster has its ID"),
                                       ("Name,Email\nBo Li,b@u", "x@u", "nobody on the roster has its ID, “x@u”"),
                                       ("Name,Email\nBo Li,b@u", "999", "could not be checked")):
            self.assertEqual(list(self.totals({moodle("Bo Li", 1): work(typed)}, roster).values()), [1])
            self.assertIn(warning, self.said)

    def test_a_groups_file_counts_for_its_members(self) -> None:
        roster = 'Name,ID number,Groups\nZoë Ng,007,"A, Team-1"\nJean-Luc Li,008,Team-1\nLuc Li,009,A'
        for names in (["Team-1"], ["Team-1-Zoë Ng", "Team-1-Jean-Luc Li"]):
            download = {moodle(name, i): work("007") for i, name in enumerate(names)}
            self.assertEqual(self.totals(download, roster), {"007": 1, "008": 1}, names)
            self.assertEqual(self.said, "")
        self.assertEqual(self.totals({moodle("Zoë Ng", 1): work("007"), moodle("Paul-Luc Li", 2): work("5")}, roster),
                         {"007": 1})

    def test_gradescopes_export_names_the_senders(self) -> None:
        metadata = ("---\nsubmission_1:\n  :submitters:\n  - :name: Zoë Ng\n    :sid: '007'\n  - :sid:\n"
                    "    :email: b@u\n  :history:\n  - :submitters:\n    - :sid: '010'\n"
                    "submission_12:\n  :score: 0.0\n  :submitters:\n  - :name: 'E: O''Hara'\n    :sid: \"009\"")
        roster = "Name,SID,Email\nZoë Ng,007,\nBo Li,008,b@u\nEve,009,\nAl,010,"
        for text in (metadata, metadata.replace("\n", "\r\n")):
            download = {"export/submission_1/a.json": work("007"), "export/submission_12/a.json": work("007"),
                        "export/submission_metadata.yml": text}
            self.assertEqual(self.totals(download, roster), {"007": 1, "008": 1, "009": 1})
            self.assertRegex(self.said,
                             r"\A.*submission_12/a.json: Eve \(009\) sent it, but it has the ID of Zoë.*\n\Z")

    def test_a_borrowed_id_gives_its_holder_nothing(self) -> None:
        roster = f'{CANVAS}\n"Ng, Zoë",41,007,zoe,A\n"Li, Bo",42,008,bo,A\n'
        for bo, stranger in ((moodle("Bo Li", 1), moodle("Eve Adams", 2)),
                             ("libo_LATE_42_90001_hw.json", "ngzoë_43_90002_hw.json")):
            self.assertEqual(self.totals({bo: work("007"), stranger: work("zoe")}, roster), {"008": 1})
            self.assertRegex(self.said, r"sent it, but it has the ID of Ng, Zoë \(007\)")
            self.assertIn("is not on the roster", self.said)

    def test_the_typed_id_counts_where_the_sender_is_unknown(self) -> None:
        for names in (["hw_1_2026_zoe.json", "hw_1_2026_bo.json"], [moodle("Participant", n) for n in (1, 2)],
                      ["anon_12345_90001_hw.json", "LATE_anon_12346_90002_hw.json"]):
            download = dict(zip(names, [work("007"), work("008")]))
            for rosters in ([], ["007\n008"], [f"{CANVAS}\nZoë,41,007,zoe,A\nBo,42,008,bo,A"]):
                self.assertEqual(self.totals(download, *rosters), {"007": 1, "008": 1}, names)
                self.assertEqual(self.said, "")
        self.write("hw_1_2026_all.zip", zipped({"a.json": work("007"), "b.json": work("008")}))
        self.assertEqual(len(self.grade("e01", "hw_1_2026_all.zip")["students"]), 2)

    def test_an_unpacked_download_has_senders_too(self) -> None:
        self.write(f"in/{moodle('Zoë Ng', 1, 'a.zip')}", zipped({moodle("Bo Li", 2): work("x")}))
        self.write("r.csv", "Student ID,Name\n007,Zoë Ng\n008,Bo Li")
        self.assertEqual(self.grade("e01", "in", "--roster", "r.csv")["submissions"][0]["counts_for"], "007")

    def test_gradescope_names_the_senders_beside_the_submission(self) -> None:
        users = [{"id": 1, "name": "Zoë Ng", "email": "z@u"}, {"id": 2, "name": "B. Li", "email": "b@u", "sid": "008"}]
        self.write("submission_metadata.json", json.dumps({"users": users}))
        self.write("submission/submission_metadata.json", json.dumps({"users": [{"id": 3, "email": "e@u"}]}))
        self.write("submission/hw.json", work("009"))
        self.write("r.csv", "Full Name,Email,SID\nZoë Ng,z@u,007\nBo Li,bo@u,008\nEve,e@u,009")
        [row] = self.grade("e01", "submission", "--roster", "r.csv", "--gradescope", "results.json")["submissions"]
        self.assertEqual((row["sender"], row["counts_for"]), ("Zoë Ng, B. Li", "007, 008"))
        self.assertIn("has the ID of Eve", row["warning"])
        self.assertEqual(json.loads((self.folder / "results.json").read_bytes())["tests"][0]["score"], 1)


class SeveralIds(Case):
    def upload(self, *downloads: Members, roster: str = "") -> list[list[str]]:
        names = [self.write(f"{i}.zip", zipped(download)) for i, download in enumerate(downloads)]
        options = ["--roster", self.write("r.csv", roster)] if roster else []
        self.run_grade("e01", *names, "--exercise", "e02", "--points", "1,0", *options, "--moodle", "up.csv")
        grades = self.moodle_grades()
        return [[student, *(grades.get((student, title), "") for title in TITLES)]
                for student in sorted({student for student, _ in grades})]

    def test_one_sender_is_one_student(self) -> None:
        for other in ("ZOE@u.example", "zoe", ""):
            for ids in (("007", other), (other, "007")):
                first, second = (work(typed, exercise) for exercise, typed in enumerate(ids))
                bo = {moodle("Bo Li", 9): work("008")}
                for roster in ("", "007\n008"):
                    for downloads in ([{moodle("Zoë Ng", 1, "a.json"): first, moodle("Zoë Ng", 1): second, **bo}],
                                      [{moodle("Participant", 1, "a.json"): first, moodle("Participant", 1): second,
                                        **bo}],
                                      [{moodle("Zoë Ng", 1): first, **bo}, {moodle("Zoë Ng", 2): second}]):
                        self.assertEqual(self.upload(*downloads, roster=roster), [["007", "1", "1"], ["008", "1", ""]],
                                         (ids, roster, [list(each) for each in downloads]))

    def test_the_usual_id_counts_and_another_is_reported(self) -> None:
        self.assertEqual(self.upload({moodle("Zoë Ng", 1, "a.json"): work("070"), moodle("Zoë Ng", 1): work("007", 1),
                                      moodle("Zoë Ng", 1, "b.json"): work("007", 1)}), [["007", "1", "1"]])
        self.assertRegex(self.said, r"a.json: It has the ID “070”, but counts for Zoë Ng \(007\)")

    def test_a_borrowed_id_does_not_join_two_senders(self) -> None:
        download = {moodle("Zoë Ng", 1, "a.json"): work("008"), moodle("Zoë Ng", 1): work("007", 1),
                    moodle("Bo Li", 2): work("008", is_solved=False)}
        self.assertEqual(self.upload(download), [["007", "1", "1"], ["008", "0", ""]])
        self.assertIn("Check whose work it is", self.said)

    def test_namesakes_stay_apart(self) -> None:
        self.assertEqual(self.upload({moodle("Wei Li", 1): work("007")}, {moodle("Wei Li", 2): work("008", 1)}),
                         [["007", "1", ""], ["008", "", "1"]])
        download = {moodle("Wei Li", 1, "a.json"): work("007"), moodle("Wei Li", 1): work("wei", 1),
                    moodle("Wei Li", 2): work("008", is_solved=False)}
        for roster in ("", "Name,ID number\nWei Li,007\nWei Li,008"):
            self.assertEqual(self.upload(download, roster=roster), [["007", "1", "1"], ["008", "0", ""]], roster)


class Downloads(Case):
    ROSTER = "Student ID,Name\n007,Zoë Müller\n008,Bo Li\n009,陈伟\n010,Seán Ng"

    def test_a_damaged_download_writes_nothing(self) -> None:
        whole = zipped({moodle("Bo Li", 1): work("008"), moodle("陈伟", 2): work("009")}, zipfile.ZIP_STORED)
        for data, cause in ((whole[:-30], "its end is missing"), (b"", "0 bytes"), (b"<html>Log in", "Not a zip"),
                            (whole.replace(b'"009"', b'"000"'), "CRC")):
            self.run_grade("e01", self.write("all.zip", data), "--moodle", "up.csv", code=2)
            self.assertIn(cause, self.said)
            self.assertFalse((self.folder / "up.csv").exists())

    def test_a_damaged_file_earns_nothing_for_its_answers(self) -> None:
        good = {**SOLVED[0], "student": "008"}
        early = {**good, "moves": [{**good["moves"][0], "at": "1s"}, *good["moves"]]}
        [solved], [damaged] = (self.grade("e01", self.write("a.json", json.dumps(each)), "--points", "0,1")
                               ["submissions"] for each in (good, early))
        self.assertEqual([(row["result"], row["points"]) for row in (solved, damaged)], [("solved", 1), ("damaged", 0)])
        self.assertIn("before the previous move", damaged["reason"])
        self.assertEqual(self.totals({moodle("Bo Li", 1): json.dumps(early)}, self.ROSTER), {})

    def test_no_upload_fails_another(self) -> None:
        for name, contents in (("a.zip", zipped({str(i): "" for i in range(10_001)})), ("a.zip", zipped({})),
                               ("a.zip", b"PK"), (".hidden", "x"), ("ü\x01.txt", "x"), ("üXX.txt", "x")):
            download = zipped({moodle("Zoë Müller", 1, name): contents, moodle("Bo Li", 2, "b.zip"):
                               zipped({"b.json": work("8")})}).replace("üXX".encode(), b"\xff\xfe\xfd\xfc")
            self.assertEqual(self.totals(download, self.ROSTER), {"008": 1}, name)
            self.assertRegex(self.said, "_1_assignsubmission_file.*Not graded")

    def test_a_name_in_a_code_page_is_not_guessed(self) -> None:
        roster = self.ROSTER + "\n011,Rene Ng"
        for name, code_page in (("Zoë Müller", "cp850"), ("陈伟", "gbk"), ("Renée Ng", "cp1252")):
            raw = name.encode(code_page)
            for typed, totals in (("007", {"007": 1}), ("?", {})):
                download = zipped({moodle("X" * len(raw), 1): work(typed)}).replace(b"X" * len(raw), raw)
                self.assertEqual(self.totals(download, roster), totals, code_page)
                self.assertIn("name is not in UTF-8", self.said)

    def test_an_unknown_compression_method_is_no_damage(self) -> None:
        data = bytearray(zipped({"a.json": work("007"), "b.json": work("008")}))
        data[8] = data[data.index(b"PK\1\2") + 10] = 9
        rows = self.grade("e01", self.write("all.zip", bytes(data)))["submissions"]
        self.assertEqual([row["result"] for row in rows], ["unsupported", "solved"])
        self.assertRegex(self.said, "Deflate64. Unpack")

    def test_gzip_is_unpacked_and_other_methods_are_named(self) -> None:
        packed = gzip.compress(work("007").encode())
        self.write("all.zip", zipped({"a.json.gz": packed, "b.json.gz": packed[:-9], "d.7z": "7z",
                                      "c.tar.gz": gzip.compress(bytes(512)),
                                      "e.json.gz": gzip.compress(b" " * 5_000_000)}))
        self.assertEqual([row["result"] for row in self.grade("e01", "all.zip")["submissions"]],
                         ["solved", "damaged", "unsupported", "unsupported", "damaged"])
        self.assertRegex(self.said, r"(?s)b.json.gz.*gzip data is damaged.*method tar.gz.*method 7z.*more than 4")


class PastedText(Case):
    def test_a_link_holds_a_submission(self) -> None:
        code = base64.urlsafe_b64encode(work("陈?>>?").encode()).decode().rstrip("=")
        link = f"https://u.example/course.html#file={code}"
        for name, text in (("a.html", f'<p><a href="{link}">{link}</a></p><p>Thanks</p>'),
                           ("a.html", f'<a href="{link}">{link[:60]}…</a>'),
                           ("a.html", f"{link[:90]}<wbr>{link[90:]}".replace("=", "&#61;")),
                           ("libo_42_link.html", f'<head><meta http-equiv="Refresh" content="0; url={link}"></head>'),
                           ("a.txt", f"Here it is: <{link}>.\n"), ("a.url", f"[InternetShortcut]\r\nURL={link}")):
            for path in (self.write(name, text), self.write("all.zip", zipped({name: text}))):
                [row] = self.grade("e01", path)["submissions"]
                self.assertEqual((row["student"], row["result"]), ("陈?>>?", "solved"), text)
        [row] = self.grade("e01", self.write("a.html", link[:200]))["submissions"]
        self.assertEqual(row["result"], "damaged")

    def test_a_submission_in_a_text_box_is_graded(self) -> None:
        text = json.dumps(json.loads(work('<b>&amp;"}')), indent=2)
        lines = html.escape(text, quote=False).replace("  ", "&nbsp;\u00a0").splitlines()
        for body in (html.escape(text).replace("\n", "<br>"), "".join(f'<p dir="ltr">{each}</p>' for each in lines),
                     f"Here {{it}} is:<pre>{html.escape(text).replace('&quot;', '&#34;')}</pre>Thanks :-}}"):
            page = f"<html><head><style>p {{}}</style></head><body><h1>Homework: Bo</h1>{body}</body></html>"
            for name in ("Bo Li_1_assignsubmission_onlinetext/onlinetext.html", "libo_42_text.html"):
                self.assertEqual(self.totals({name: page}, "Name,ID number\nBo Li,008"), {"008": 1}, body)
            [row] = self.grade("e01", self.write("a.html", page))["submissions"]
            self.assertEqual((row["student"], row["result"]), ('<b>&amp;"}', "solved"))

    def test_the_order_of_members_and_the_text_around_them_do_not_matter(self) -> None:
        def shuffled(value: Any, chance: random.Random) -> Any:
            if isinstance(value, dict):
                return {key: shuffled(value[key], chance) for key in chance.sample(sorted(value), len(value))}
            return [shuffled(each, chance) for each in value] if isinstance(value, list) else value

        forms = {"plain.json": "@", "fence.json": "```json\n@\n```\n", "after.txt": '@\nThanks, "Bo" :-}',
                 "note.md": 'My 3.5" {work}:\r\n~~~\r\n@\r\n~~~', "page.html": "<p>```</p><p>@</p>"}
        for seed, exercise in enumerate(sorted(EXERCISES.glob("e*.json"))):
            submission = solution(exercise)
            submission["exercise"]["about"] = 'A "{" and a \\'
            text = json.dumps(shuffled(submission, random.Random(seed)), indent=seed % 3 or None)
            files = {name: form.replace("@", html.escape(text) if "html" in name else text)
                     for name, form in forms.items()}
            rows = self.grade(str(exercise), self.write("all.zip", zipped(files)),
                              self.write("fence.md", files["fence.json"]))["submissions"]
            self.assertEqual([row["result"] for row in rows], ["solved"] * 6, (exercise.name, self.said))

    def test_each_pasted_submission_is_accounted_for(self) -> None:
        page = "<p>".join(html.escape(each) for each in (work("8", is_solved=False), work("8")[:50], work("8")))
        self.write("all.zip", zipped({moodle("Bo Li", 1, "a.html"): page, moodle("Eve", 2, "a.html"): "<p>Sorry"}))
        self.assertEqual([row["result"] for row in self.grade("e01", "all.zip")["submissions"]],
                         ["unsolved", "damaged", "solved", "damaged"])
        self.assertRegex(self.said, "Bo Li.*Not graded.*\n.*Eve.*contains no submission")


class Strays(Case):
    NAMES = ["Ada", "Bo", "Cy", "Dee", "Eve", "Fay"]

    def setUp(self) -> None:
        super().setUp()
        self.write("r.csv", as_csv([["Name", "ID number"], *([name, name] for name in self.NAMES)]))
        for week in (1, 2):
            exercise = json.loads(next(EXERCISES.glob(f"e0{week}*.json")).read_bytes())
            self.write(f"course/week{week}.json", json.dumps({**exercise, "title": f"Homework {week}: Raft"}))

    def download(self, name: str, files: str) -> str:
        """In the files, "Ada1+" is Ada's solution for week 1, and "Ada1-" her draft."""
        return self.write(name, zipped({moodle(who, self.NAMES.index(who), f"{week}{mark}.json"):
                                        work(who, int(week) - 1, mark == "+")
                                        for who, week, mark in re.findall(r"(\w+)(\d)([+-])", files)}))

    def upload(self, *arguments: str, points: str = "8,0") -> str:
        """The upload's grades, written like the files."""
        self.run_grade(*arguments, "--roster", "r.csv", "--points", points, "--moodle", "up.csv")
        return " ".join(student + title.split()[1][0] + ("-" if cell == "0" else "+")
                        for (student, title), cell in sorted(self.moodle_grades().items()))

    def test_the_name_says_what_a_download_is_for(self) -> None:
        for name in ("DS-Homework 2-4711.zip", "homework_02.zip", "week1/Week 2 (1).zip"):
            self.assertEqual(self.upload("course", self.download(name, "Cy1+")), "", name)
            self.assertRegex(self.said, r"Its points \(8\) are not in the upload.*could replace a better grade")
            self.assertEqual(self.upload("course", self.download(name, "Ada2- Bo1+ Cy1-")), "Ada2-")

    def test_a_name_that_names_no_graded_exercise_restricts_nothing(self) -> None:
        for name in ("CS451-Week 7 Raft-88213.zip", "Homework 3.zip", "week12.zip", "Homework 2.zip"):
            self.assertEqual(self.upload("course/week1.json", self.download(name, "Bo1- Cy1+")), "Bo1- Cy1+", name)
        for name in ("CS451-Week 7 Raft-88213.zip", "Homework 3.zip", "week12.zip"):
            self.assertEqual(self.upload("course", self.download(name, "Bo2- Cy1+")), "Bo2- Cy1+", name)

    def test_any_other_download_counts_for_all_exercises(self) -> None:
        both = " ".join(f"{name}1- {name}2+" for name in self.NAMES[:4])
        for files in (both, "Ada2- Dee1+", "Ada2+ Bo2- Cy1-"):
            self.assertEqual(self.upload("course", self.download("submissions (1).zip", files)), files)
        for name in ("Raft.zip", "Homework-4711.zip", "week2/late.zip", "Homework 1, Homework 2.zip",
                     "Homework 1 and 2.zip", "week1-2.zip"):
            self.assertEqual(self.upload("course", self.download(name, both)), both, name)
            self.assertNotRegex(self.said, "not in the upload|Import each")

    def test_a_stray_counts_beside_its_students_own_file(self) -> None:
        downloads = self.download("week1.zip", "Cy1+ Dee1-"), self.download("week2.zip", "Ada2+ Cy1- Dee1+ Eve1+")
        self.assertEqual(self.upload("course", *downloads), "Ada2+ Cy1+ Dee1+")
        self.assertRegex(self.said, "Dee.*whether it came too late")

    def test_downloads_without_names_are_told_apart_by_their_files(self) -> None:
        first = self.download("submissions.zip", "Ada1+ Bo1+ Dee1-")
        second = self.download("submissions (1).zip", "Ada2+ Bo2+ Cy2+ Cy1+ Dee1+ Dee2-")
        self.assertEqual(self.upload("course", first, second), "Ada1+ Ada2+ Bo1+ Bo2+ Cy1+ Cy2+ Dee1+ Dee2-")
        for name in ("Cy", "Dee"):
            self.assertRegex(self.said, name + ".*most files of its download are for another.*came too late")
        section = self.download("submissions (2).zip", "Cy1-")
        self.assertEqual(self.upload("course", first, section), "Ada1+ Bo1+ Cy1- Dee1-")
        self.assertNotIn("another exercise", self.said)

    def test_only_chooses_the_exercises(self) -> None:
        download = self.download("all.zip", "Ada1+ Ada2+ Bo2- Dee1+")
        for only, grades in ((["--only", "1"], "Ada1+ Dee1+"), (["--only=2"], "Ada2+ Bo2-"),
                             (["--only=2", "--only=1"], "Ada1+ Ada2+ Bo2- Dee1+")):
            self.assertEqual(self.upload("course", download, *only), grades)
        for wrong in ("0", "3", "1,", "week1"):
            self.run_grade("course", download, "--only", wrong, code=2)

    def test_gradescope_tells_a_student_which_file_to_send(self) -> None:
        def outputs(*files: str) -> list[str]:
            self.run_grade("course", *files, "--gradescope", "results.json")
            tests = json.loads((self.folder / "results.json").read_bytes())["tests"]
            return [each["output"] for each in tests if "output" in each]

        first, second = outputs(self.write("report.pdf", "%PDF\0"), self.write("b.json", work("Bo", 1)))
        self.assertRegex(first, "“Homework 1: Raft”.*“Hand in”.*json.*\nreport.pdf: it is not a .*\n"
                                "b.json: it is for “Homework 2: Raft”")
        self.assertEqual(second, "solved")
        self.assertRegex(outputs("report.pdf", self.write("a.json", work("Bo", is_solved=False)))[0], "^unsolved")

    def test_the_printed_table_stays_in_line(self) -> None:
        self.write("a.zip", zipped({f"{name}.json": work("007") for name in ("a", "b" * 70, "c" * 900, "陈伟")}))
        header, *rows = self.run_grade("e01", "a.zip").replace("陈伟", "wide").splitlines()[:5]
        self.assertEqual([row.index("solved") for row in rows], [header.index("Result")] * 4)
        self.assertLess(len(header), 300)


class Gaps(Case):
    """Zoë has handed in both exercises, and Bo only the second."""

    def setUp(self) -> None:
        super().setUp()
        for name, contents in (("a", work("007")), ("b", work("007", 1)), ("c", work("008", 1))):
            self.write(f"in/{name}.json", contents)

    def run_both(self, *options: str, code: int = 0) -> None:
        self.run_grade("e01", "in", "--exercise", "e02", *options, code=code)

    def test_each_exercise_gets_a_file_for_moodle(self) -> None:
        self.run_both("--moodle", "up.csv")
        self.assertTrue(self.said.endswith("Import each of them: up.csv, up-2.csv\n"), self.said)
        self.assertEqual([[[row[0], *row[3:]] for row in table] for table in self.uploads()],
                         [[["ID number", TITLES[0]], ["007", "1"]],
                          [["ID number", TITLES[1]], ["007", "1"], ["008", "1"]]])

    def test_canvas_gets_no_cell_from_the_roster(self) -> None:
        # Bo's grade may have changed in Canvas since the roster was downloaded.
        gradebook = (f"{CANVAS},{TITLES[0]} (51),{TITLES[1]} (52)\nPoints Possible,,,,,2,2\n"
                     "Zoë,41,007,zoe,A,,\nBo,42,008,bo,A,")
        for roster in (gradebook + "2.00,", gradebook + ",", "007\n008"):
            self.run_both("--roster", self.write("r.csv", roster), "--canvas", "up.csv", "--force")
            self.assertEqual([[row[2] for row in table[2:]] for table in self.uploads()], [["007"], ["007", "008"]])

    def test_exercises_without_gaps_share_one_file(self) -> None:
        self.write("in/d.json", work("008", is_solved=False))
        self.run_both("--moodle", "up.csv")
        self.assertEqual([row[3:] for row in self.table()], [TITLES, ["1", "1"], ["0", "1"]])
        self.assertFalse((self.folder / "up-2.csv").exists())

    def test_exercises_of_one_title_stay_apart(self) -> None:
        for week in (1, 2):
            exercise = json.loads(next(EXERCISES.glob(f"e0{week}*.json")).read_bytes())
            self.write(f"course/week{week}.json", json.dumps({**exercise, "title": "Homework"}))
        self.run_grade("course", "in", "--canvas", "up.csv")
        self.assertEqual([table[0][5:] for table in self.uploads()], [["Homework"], ["Homework #2"]])

    def test_a_further_file_is_protected_like_the_first(self) -> None:
        self.run_both("--moodle", "up.csv", "--csv", "up-2.csv", "--force", code=2)
        self.write("up-2.csv", "Chalk,3\n")
        self.run_both("--moodle", "up.csv", code=2)
        self.assertEqual(self.table("up-2.csv"), [["Chalk", "3"]])
        self.assertFalse((self.folder / "up.csv").exists())
        for _ in range(2):
            self.run_both("--moodle", "in/up.csv")
            self.assertNotIn("Not graded", self.said)

    def test_standard_output_takes_only_one_file(self) -> None:
        self.run_both("--moodle", "-", code=2)
        self.assertIn("choose one exercise with --only", self.said)
        self.assertEqual([each.name for each in self.folder.iterdir()], ["in"])
        self.run_both("--moodle", "-", "--only", "2")


class CanvasPoints(Case):
    def upload(self, *rosters: str, points: str = "1,1") -> list[str]:
        """The assignment's points and Zoë's grade, if any. She has reached the goal, and answered nothing."""
        options = [word for i, text in enumerate(rosters) for word in ("--roster", self.write(f"{i}.csv", text))]
        self.report = self.grade("e01", self.write("a.json", work("007")), "--points", points, *options,
                                 "--canvas", "up.csv", "--force")
        return [cell for row in self.table()[1:] for cell in row[5:]]

    @staticmethod
    def gradebook(possible: str | None, grade: str = "", separator: str = ",") -> str:
        points = [] if possible is None else [["    Points Possible", "", "", "", "", possible]]
        return as_csv([[*CANVAS.split(","), f"{TITLES[0]} (51)"], *points, ["Zoë", 41, "007", "zoe", "A", grade]],
                      separator)

    def test_points_are_scaled_to_the_assignment(self) -> None:
        self.assertEqual(self.upload(self.gradebook("100.00", "95.00"), points="2,0"), ["100", "100"])
        for possible, points, expected in (("100.00", "1,1", ["100", "50"]), ("10.00", "8,2", ["10", "8"]),
                                           ("1.00", "8,2", ["1", "0.8"]), ("10.00", "2,1", ["10", "6.67"]),
                                           ("7,50", "1,1", ["7.5", "3.75"]), ("1,000.00", "1,1", ["1000", "500"]),
                                           ("1.000,00", "1,1", ["1000", "500"]), ("10.00", "0,0", ["10", "0"])):
            for separator in ",;":
                self.assertEqual(self.upload(self.gradebook(possible, "", separator), points=points), expected)

    def test_extra_credit_is_not_scaled(self) -> None:
        for possible in ("0.00", ""):
            self.assertEqual(self.upload(self.gradebook(possible), points="3,1"), ["0", "3"])

    def test_canvas_gets_a_percentage_if_its_points_are_unknown(self) -> None:
        for rosters in ([], ["007"], [f"{CANVAS}\nZoë,41,007,zoe,A"], [self.gradebook(None)],
                        [self.gradebook("10"), self.gradebook("100")]):
            self.assertEqual(self.upload(*rosters, points="3,1"), ["4", "75%"], rosters)
        self.assertEqual(self.upload("007", self.gradebook("10.00"), self.gradebook("10,00")), ["10", "5"])

    def test_a_higher_grade_or_a_word_stays(self) -> None:
        for possible, grade in (("100", "95.00"), ("100", "50,01"), ("2000", "1,500.00"), ("100", "EX"), ("100", "B+"),
                                (None, "1")):
            self.assertEqual(self.upload(self.gradebook(possible, grade)), [], grade)
            self.assertIn(f"Zoë (007) keeps the grade “{grade}” in Canvas", self.said)
            self.assertEqual(self.report["not_uploaded"], 1)
        self.assertEqual(self.upload(self.gradebook("100", "95"), points="0,1"), [])
        self.assertIn("keeps the grade “95”", self.said)
        # An earlier upload of the same file is no higher grade, although Canvas has rounded it.
        self.assertEqual(self.upload(self.gradebook("10.00", "6.67"), points="2,1"), ["10", "6.67"])


class Uploads(Case):
    def test_a_file_for_another_exercise_gives_no_zero(self) -> None:
        self.write("all.zip", zipped({"a.json": work("007"), "b.json": work("008", 1)}))
        self.run_grade("e01", "all.zip", "--roster", self.write("r.csv", "007\n008"), "--moodle", "up.csv")
        self.assertEqual(self.table()[1:], [["007", "", "", "1"]])

    def test_the_reason_for_missing_points_comes_first(self) -> None:
        self.write("r.csv", f"{CANVAS},{TITLES[0]} (51)\nZoë,41,007,zoe,A,EX\nBo,42,008,bo,A,")
        for typed in ("007", "008"):
            self.write("all.zip", zipped({"zoe_41_900_a.json": work(typed)}))
            self.run_grade("e01", "all.zip", "--roster", "r.csv", "--canvas", "up.csv")
            self.assertIn("are not in the upload. Zoë (007) keeps the grade “EX”", self.said)
        self.assertIn("it has the ID of Bo", self.said)

    def test_a_roster_without_its_leading_zeros_is_reported(self) -> None:
        self.write("a.json", work("007"))
        for roster, option, advice in (("ID number,Email\n7,z@u", "--moodle", ["“Email address”"]),
                                       ("ID number\n7", "--moodle", []),
                                       (f"{CANVAS}\nZoë,41,7,zoe,A", "--canvas", [])):
            self.run_grade("e01", "a.json", "--roster", self.write("r.csv", roster), option, "up.csv")
            self.assertIn("has the ID “7”, but the student typed “007”", self.said)
            self.assertEqual(re.findall(r"identify users by (.*)\.", self.said), advice)
        self.run_grade("e01", "a.json", "--roster", self.write("r.csv", "7\n08"), "--moodle", "up.csv")
        self.assertNotIn("leading zeros", self.said)

    def test_a_file_that_is_not_graded_gives_no_points_and_says_so(self) -> None:
        self.write("r.csv", "Name,ID number\nZoë Ng,007\nBo Li,008\nEve,009")
        self.write("all.zip", zipped({moodle("Zoë Ng", 1): work("007", 1), moodle("Bo Li", 2, "hw.pdf"): "%PDF"}))
        self.assertNotIn("not in the upload", self.run_grade("e01", "all.zip", "--roster", "r.csv", "--csv", "up.csv"))
        self.assertEqual([row[2:] for row in self.table()[1:]],
                         [["missing", "", "0", "Sent “hw.json”, which was not graded."],
                          ["missing", "", "0", "Sent “hw.pdf”, which was not graded."], ["missing", "", "0", ""]])
        self.assertIn("grade its exercise too, with all downloads", self.said)
        exercise = json.loads(next(EXERCISES.glob("e02*.json")).read_bytes())
        exercise["exercise"]["moves"] = 99
        printed = self.run_grade(self.write("hw.json", json.dumps(exercise)), "all.zip", "--moodle", "m.csv")
        self.assertIn("not in the upload: 0 graded, 2 not graded", printed)
        self.assertRegex(self.said, r"(?s)add --regrade\.\n.*has no grades. Do not import it")

    def test_an_assignment_is_used_only_if_it_is_clear(self) -> None:
        exercise = json.loads(next(EXERCISES.glob("e01*.json")).read_bytes())
        self.write("hw.json", json.dumps({**exercise, "title": "Homework 1: Leaders"}))
        self.write("a.json", work("007"))
        for columns, used in (("Homework 10 (1),homework 1 (2)", "homework 1 (2)"), ("Homework (1)", None),
                              ("Homework 1 (1),Homework 1 - Leaders (2)", "Homework 1 - Leaders (2)"),
                              ("Homework 1 (1),Homework 1 (2)", None), ("Homework 1: Logs (1)", None)):
            self.write("r.csv", f"{CANVAS},{columns}\nZoë,41,007,zoe,A\n")
            self.run_grade("hw.json", "a.json", "--roster", "r.csv", "--canvas", "up.csv", "--force")
            self.assertEqual(self.table()[0][5:], [used or "Homework 1: Leaders"])

    def test_only_force_replaces_the_lecturers_tables(self) -> None:
        self.write("a.json", work("007"))
        for option, name, contents in (("--excel", "own.xlsx", zipped({"[Content_Types].xml": ""})),
                                       ("--canvas", "own.csv", f"{CANVAS}\r\n    Points Possible,,,,\r\n".encode()),
                                       ("--csv", "class.csv", b"Name;Student ID\nBo;008\n"),
                                       ("--csv", "gbk.csv", "姓名,学号\n陈伟,008\n".encode("gbk")),
                                       ("--csv", "wide.csv", "姓名,学号\n陈伟,008\n".encode("utf-16-le")),
                                       ("--moodle", "ids.csv", b"ID number,Username,Email address\r\n8,bo,\r\n"),
                                       ("--csv", "budget.csv", b"Chalk,3\n")):
            self.run_grade("e01", "a.json", option, self.write(name, contents), code=2)
            self.assertEqual((self.folder / name).read_bytes(), contents)
            self.run_grade("e01", "a.json", option, name, "--force")
            self.run_grade("e01", "a.json", option, name)

    def test_an_added_column_protects_an_earlier_output(self) -> None:
        self.write("a.json", work("007"))
        roster = ("--roster", self.write("r.csv", "Name,Student ID\nZoë,007\n"))
        for options in (("--csv",), (*roster, "--csv"), (*roster, "--moodle"), (*roster, "--canvas")):
            for heading in ("Bonus", ""):
                self.run_grade("e01", "a.json", *options, "up.csv", "--force")
                self.run_grade("e01", "a.json", *options, "up.csv")
                header, *rows = self.table()
                edited = [[*header, heading], *([*row, "2"] for row in rows)]
                self.run_grade("e01", "a.json", *options, self.write("up.csv", as_csv(edited)), code=2)
                self.assertEqual(self.table(), edited)

    def test_regrading_finds_the_exercise_after_its_title_changed(self) -> None:
        def publish(*versions: tuple[str, str, str]) -> None:
            for i, (title, about, node) in enumerate(versions):
                self.write(f"course/{i}.json", json.dumps({
                    "scenario": 1, "title": title, "about": about, "steps": [{"until": {"committed": 1}}],
                    "exercise": {"goal": [{"node": node, "up": False}], "allow": ["kill"], "within": "1s",
                                 "solution": [{"do": [{"do": "kill", "node": each} for each in ("S1", "S2")]}]}}))

        publish(("A", "a", "S1"), ("B", "b", "S2"))
        self.write("b.json", json.dumps({**solution(self.folder / "course/1.json"), "student": "007"}))
        for versions, expected in (((("A", "a", "S1"), ("New", "new", "S2")), ("New", "solved")),
                                   ((("B", "a", "S1"), ("A", "b", "S2")), ("A", "solved")),
                                   ((("A", "a", "S1"), ("New", "b", "S3")), ("New", "unsolved")),
                                   ((("A", "a", "S1"), ("New", "new", "S3")), ("A", "changed"))):
            publish(*versions)
            [row] = self.grade("course", "b.json", "--regrade")["submissions"]
            self.assertEqual((row["exercise"], row["result"]), expected, versions)


@dataclass
class Person:
    first: str
    last: str
    number: int
    is_listed: bool
    files: list[tuple[str, int, int]] = field(default_factory=list)  # the path, the exercise, the points

    @property
    def ids(self) -> list[str]:
        return [f"00{self.number}", f"user{self.number}", f"mail{self.number}@u.example"]


class GeneratedClasses(Case):
    FIRST = ["Ada", "Zoë", "Seán", "伟", "Mary Jane", "Jean-Luc", "Bo"]
    LAST = ["Müller", "O'Brien", "陈", "van der Berg", "Ng", "Lovelace"]

    def hand_in(self, chance: random.Random, platform: str, people: list[Person]) -> list[str]:
        """Writes a download for each of two weeks."""
        downloads: list[Members] = [{}, {}]
        for week, download in enumerate(downloads):
            for person in people:
                folder = f"{person.number}/"
                if platform == "gradescope":
                    user = {"id": person.number, "name": f"{person.first} {person.last}", "email": person.ids[2]}
                    download[folder + "submission_metadata.json"] = json.dumps({"users": [user]})
                for attempt in range(chance.choice([0, 1, 1, 1, 2])):
                    typed = chance.choice([*person.ids, person.ids[2].upper(), "", "me", chance.choice(people).ids[0]])
                    exercise = week if chance.random() < 0.9 else 1 - week
                    points = int(chance.random() < 0.8)
                    contents: str | bytes = work(typed, exercise, points == 1)
                    name = f"hw{attempt}.json"
                    if chance.random() < 0.1:
                        contents, points = contents[:50], 0
                    elif chance.random() < 0.2:
                        contents, name = zipped({name: contents}), f"hw{attempt}.zip"
                    joined = re.sub(r"\W", "", person.last + person.first).lower()
                    upload = 90_000 + 100 * person.number + 10 * week + attempt
                    path = {"moodle": moodle(f"{person.first} {person.last}".replace("'", ""),
                                             1_000 * week + person.number, name),
                            "canvas": f"{joined}{chance.choice(['', '_LATE'])}_{person.number}_{upload}_{name}",
                            "gradescope": f"{folder}submission/{name}"}[platform]
                    download[path] = contents
                    person.files.append((f"{week}.zip/{path}", exercise, points))
        return [self.write(f"{week}.zip", zipped(download)) for week, download in enumerate(downloads)]

    def roster(self, chance: random.Random, platform: str, people: list[Person]) -> str:
        listed = [each for each in people if each.is_listed]
        if platform == "canvas":
            rows = [CANVAS.split(","), ["    Points Possible"],
                    *([f"{each.last}, {each.first}", each.number, *each.ids[:2], "A"] for each in listed)]
        else:
            header = chance.choice([["First name", "Last name", "Email address"], ["名", "姓", "电子邮件地址"],
                                    ["Vorname", "Nachname", "E-Mail-Adresse", "ID-Nummer"]])
            rows = [header, *([each.first, each.last, each.ids[2], each.ids[0]][:len(header)] for each in listed)]
        return self.write("class.csv", chance.choice(["", "\ufeff"]) + as_csv(rows, chance.choice(",;")))

    def check(self, seed: int, platform: str) -> Counter[str]:
        chance = random.Random(seed)
        people = [Person(chance.choice(self.FIRST), chance.choice(self.LAST), 100 + i, i == 0 or chance.random() < 0.9)
                  for i in range(12)]
        for person in people:  # Nothing could tell an unlisted student from a namesake who hands in nothing.
            person.is_listed |= sum((each.first, each.last) == (person.first, person.last) for each in people) > 1
        option = "--canvas" if platform == "canvas" else "--moodle"
        report = self.grade("e01", *self.hand_in(chance, platform, people), "--exercise", "e02", "--points", "1,0",
                            "--roster", self.roster(chance, platform, people), option, "up.csv")
        # Canvas gets percentages here, because the roster has no assignments.
        uploaded = {(row[2], TITLES.index(title)): {"100%": "1", "0%": "0"}[cell] if platform == "canvas" else cell
                    for header, *rows in self.uploads() for row in rows if row[0] != "Points Possible"
                    for title, cell in zip(header, row) if title in TITLES}
        warnings = {path: next(row for row in report["submissions"] if row["file"].startswith(path))["warning"]
                    for person in people for path, _, _ in person.files}
        self.assertEqual(len(report["submissions"]), len(warnings))
        self.assertEqual(report["not_uploaded"], self.said.count("are not in the upload"))
        names = Counter((each.first, each.last) for each in people)
        seen: Counter[str] = Counter()
        for person in people:
            is_clear = person.is_listed and (platform != "moodle" or names[person.first, person.last] == 1)
            for exercise in (0, 1):
                cell = uploaded.get((person.ids[0 if platform == "canvas" else 2], exercise))
                earned = [path for path, which, points in person.files if which == exercise and points]
                if is_clear and earned:
                    self.assertEqual(cell, "1", earned)
                for path in earned:
                    seen["uploaded" if cell == "1" else "reported"] += 1
                    if cell != "1":
                        self.assertRegex(warnings[path], "not in the upload|counts for|named", path)
                        self.assertIn(path, self.said)
                if is_clear and cell == "0":
                    self.assertIn(exercise, [which for _, which, _ in person.files], person)
                if cell == "1" and not earned:
                    self.assertRegex(self.said, rf"counts for [^\n]*\(({'|'.join(person.ids)})\)")
        return seen

    def test_no_earned_point_disappears_without_a_warning(self) -> None:
        for platform in ("moodle", "canvas", "gradescope"):
            seen: Counter[str] = Counter()
            for seed in range(25):
                with self.subTest(platform=platform, seed=seed):
                    seen += self.check(seed, platform)
            self.assertTrue(seen["uploaded"] > seen["reported"] > 0, seen)


if __name__ == "__main__":
    unittest.main()
