# SPDX-License-Identifier: MIT
"""Tries the slips of a command line on every command. usage: protection_test.py BIN_DIRECTORY [TEST...]"""
import gzip
import json
import os
import re
import shutil
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path

BIN = Path(sys.argv.pop(1)).resolve()
LESSON = '{"scenario": 1, "title": "T", "cluster": {"nodes": 3}, "steps": [{"caption": "C"}]}'
LOG = "000010 VOTE S1 becomes leader of term 1\n000020 INFO S2 becomes follower\n"
MEMBER = '{"raftlog":1,"mode":"import:member","nodes":["S1"],"started":"2026-01-31T12:00:00.000000Z"}\n'

# Each output option of each command. Those of WRITERS are quick, so they also run to their end.
WRITERS = [
    "live --nodes 1 --for 50ms --trace {}",
    "lab --for 50ms --trace {}",
    "lab --for 50ms --save-schedule {}",
    "search 'no leader for 100ms' --for 1s --no-shrink --jobs 1 --scenario {}",
    "search 'no leader for 100ms' --for 1s --no-shrink --jobs 1 --trace {}",
    "experiment elections --only 150-200 --trials 1 --csv {}",
    "position 1/1/1 --scenario {}",
    "scenario run a.json --junit {}",
    "scenario run a.json --trace {}",
    "scenario export a.json --out {}",
    "break --off oneVoteATerm --scenario {}",
    "scenario handout e01 --out {}",
    "scenario handout e01 --solution --out {}",
    "scenario handout e01 --solution --student alan --out {}",
    *(f"grade e01 handed/b.json --{table} {{}}" for table in ("csv", "excel", "moodle", "canvas", "gradescope")),
    *(f"exam --ours --items a.json --{report} {{}}" for report in ("junit", "gradescope")),
    "trace merge members/S2.raftlog --output {}",
    "trace export --format csv b.raftlog --out {}",
    "trace export --format html b.raftlog --out {}",
    "trace import b.log --out {}"]
OUTPUTS = WRITERS + ["soak --seeds 1 --scenario {}", "soak --seeds 1 --trace {}", "tap --trace {} -- true",
                     "exec --trace {} true", "etcd --trace {} -- true"]
INPUT_OPTIONS = {"--key-file", "--schedule", "--patterns"}


def run(folder, line, program="raftarium-cli"):
    environment = {**os.environ, "XDG_CONFIG_HOME": f"{folder}/config", "LC_ALL": "C.UTF-8", "LANGUAGE": "en",
                   "QT_QPA_PLATFORM": "offscreen"}
    return subprocess.run(["sh", "-c", f'exec "$0" {line}', BIN / program], cwd=folder, env=environment, check=False,
                          capture_output=True, encoding="utf-8", stdin=subprocess.DEVNULL, timeout=60)


def options_with_values(help_text):
    """Lines such as "  --out, --output, -o FILE  The file to write" give (["--out", "--output", "-o"], "FILE")."""
    found = re.findall(r"^  (--[\w-]+(?:, -[\w-]+)*) (\S+)", help_text.split("Examples:")[0], re.MULTILINE)
    return [(names.split(", "), value) for names, value in found]


class Protection(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        cls.template = Path(cls.enterClassContext(tempfile.TemporaryDirectory()))
        recording = run(cls.template, "lab --nodes 1 --for 50ms --trace -").stdout
        started = next(json.loads(line) for line in recording.splitlines()[1:] if '"incarnation"' in line)
        member = MEMBER + json.dumps({**started, "n": 1}) + "\n"
        submission = run(cls.template, "scenario handout e01 --solution --student ada").stdout
        files = {"a.json": LESSON, "b.json": LESSON, "de/b.json": '{"translation": 1, "texts": {}}',
                 "a.log": "no line is understood\n", "b.log": LOG, "logs/one": LOG, "logs/two": LOG,
                 "a.raftlog": recording, "b.raftlog": recording, "members/S1.raftlog": member,
                 "members/S2.raftlog": member, "handed/a.json": submission, "handed/b.json": submission,
                 "late/a.pdf": "%PDF", "late/b.json": submission[:10], "late/c.json": submission,
                 "plans/a.json": '// mine\n[{"at": "1ms", "do": "kill", "node": "S1"}]',
                 "course/course.json": '{"course": 1}', "node": "#!/bin/sh\n", "raft.go": "package raft\n",
                 "old": "an earlier output"}
        for name, text in files.items():
            (cls.template / name).parent.mkdir(exist_ok=True)
            (cls.template / name).write_text(text, encoding="utf-8")
        (cls.template / "handed/saved.txt").write_text(submission, encoding="utf-16", newline="\r\n")
        overview = run(cls.template, "--help").stdout
        cls.options = {command: options_with_values(run(cls.template, f"{command} --help-all").stdout)
                       for command in re.findall(r"^  ([a-z]+(?: [a-z]+)?)  ", overview, re.MULTILINE)}

    def setUp(self):
        self.folder = Path(self.enterContext(tempfile.TemporaryDirectory())) / "work"
        shutil.copytree(self.template, self.folder)

    def contents(self):
        return {path: path.is_file() and path.read_bytes() for path in self.folder.rglob("*")}

    def refuses(self, line, reason, code=2, program="raftarium-cli"):
        with self.subTest(line):
            before = self.contents()
            done = run(self.folder, line, program)
            self.assertEqual((done.returncode, done.stdout), (code, ""), done.stderr)
            self.assertIn(reason, done.stderr)
            self.assertTrue(self.contents() == before, "a file was changed")

    def writes(self, line, name):
        with self.subTest(line):
            path = self.folder / name
            before = path.exists() and path.stat().st_ino
            done = run(self.folder, line)
            self.assertEqual(done.returncode, 0, done.stderr)
            self.assertNotEqual(path.stat().st_ino, before)

    def test_the_table_has_every_output_option(self):
        outputs = [(command, names[0]) for command, options in self.options.items()
                   for names, value in options if value == "FILE" and names[0] not in INPUT_OPTIONS]
        self.assertGreaterEqual(len(outputs), 19)
        for command, name in outputs:
            self.assertTrue(any(line.startswith(command) and f"{name} {{}}" in line for line in OUTPUTS),
                            f"{command} {name}")

    def test_only_force_replaces_a_submission(self):
        for line in OUTPUTS:
            for name in ("handed/a.json", "handed/saved.txt"):
                self.refuses(line.format(name), "a student's submission")
        for line in WRITERS:
            shutil.copy(self.template / "handed/a.json", self.folder / "handed")
            self.writes(line.format("handed/a.json --force"), "handed/a.json")

    def test_only_force_replaces_a_saved_run(self):
        text = (Path(__file__).parents[1] / "window/saving/version-1.raftrun").read_bytes()
        saved = gzip.compress(text)
        for name, contents in (("mine.raftrun", saved), ("renamed.raftlog.gz", saved), ("unpacked", text),
                               ("damaged.raftrun", text[40:])):
            (self.folder / name).write_bytes(contents)
            for line in OUTPUTS if name == "mine.raftrun" else ["lab --for 50ms --trace {}"]:
                self.refuses(line.format(name), "a saved run")
            self.writes(f"lab --for 50ms --trace {name} --force", name)
            self.writes(f"lab --for 50ms --trace {name}", name)  # It is a mere recording now.

    def test_only_force_replaces_a_scenario(self):
        (self.folder / "wide.json").write_text(LESSON, encoding="utf-16-le")
        for line in OUTPUTS:
            self.refuses(line.format("wide.json"), "cannot be read as text")
            if "--scenario" in line:
                self.refuses(line.format("b.json"), "would overwrite a scenario")
        for name in ("wide.json", "b.json"):
            self.writes(f"position 1/1/1 --scenario {name} --force", name)

    def test_a_solution_does_not_replace_the_same_students_work(self):
        path = self.folder / "handed/a.json"
        path.write_text(json.dumps({**json.loads(path.read_bytes()), "moves": []}), encoding="utf-8")
        self.refuses("scenario handout e01 --solution --student ada -o handed/a.json", "a student's submission")

    def test_only_force_replaces_what_looks_like_an_input(self):
        for line, name in [
                ("trace import -o *.log", "a.log"), ("trace import -o logs/*", "logs/one"),
                ("trace import logs/two -o b.log", "b.log"), ("trace merge -o members/*", "members/S1.raftlog"),
                ("trace export --format csv -o *.raftlog", "a.raftlog"), ("grade e01 --csv late/*", "late/a.pdf"),
                ("grade e01 --csv late/*.json", "late/b.json"), ("scenario run --junit *.json", "a.json"),
                ("scenario run a.json --trace de/b.json", "de/b.json"),
                ("scenario export 1 -o course/course.json", "course/course.json"),
                ("lab --for 1ms --trace plans/a.json", "plans/a.json")]:
            self.refuses(line, "add --force")
            self.writes(line + " --force", name)
            shutil.copy(self.template / name, self.folder / name)
        self.refuses("exec --trace node true", "add --force")
        self.refuses("tap --trace raft.go -- true", "add --force")

    def test_force_does_not_replace_a_real_input(self):
        self.refuses("trace import b.log -o b.log --force", "would overwrite the input")
        self.refuses("grade e01 handed --csv handed/a.json --force", "would overwrite the input")

    def test_force_does_not_replace_the_disk_of_an_embedded_node(self):
        for name in ("S2.db", "S2.db-wal", "S2.witness"):
            (self.folder / name).write_bytes(b"SQLite format 3\0")
        for name in ("S2.db", "S2.db-wal", "S2.db-shm", "S2.witness"):
            self.refuses(f"lab --for 50ms --force --trace {name}", "the disk of a node")
        self.writes("lab --for 50ms --trace S2.raftlog", "S2.raftlog")

    def test_scripts_overwrite_their_earlier_output(self):
        for number, line in enumerate(WRITERS):
            name = f"out{number}.{'log' if 'import' in line else 'json'}"
            (self.folder / name).touch()  # as mktemp does
            for _ in range(1 if "--scenario" in line else 2):
                self.writes(line.format(name), name)
        for _ in range(2):
            self.writes("grade e01 handed --csv handed/grades", "handed/grades")

    def test_a_name_that_a_command_chooses_replaces_nothing(self):
        for line in ("soak --nodes 3 --for 5s --seeds 11-11 --rule-off electionRestriction --no-shrink",
                     "search 'no leader for 100ms' --for 1s --seeds 1 --no-shrink"):
            first = self.folder / re.search(r"found-\d+\.json", run(self.folder, line).stdout).group()
            first.write_text(LESSON)
            self.assertIn(f"scenario run {first.stem}-2.json", run(self.folder, line).stdout)
            self.assertEqual(first.read_text(), LESSON)
            self.assertEqual(run(self.folder, f"scenario run {first.stem}-2.json").returncode, 0)

    def test_a_missing_input_fails_before_anything_is_written(self):
        (self.folder / "grades.csv").write_text("file,student,result\n")
        saving = "--pattern 'leader: {node} rules {term}' --save-patterns"
        for line, code in [
                ("grade e01 gone --csv grades.csv", 2), ("grade e01 handed gone --csv grades.csv", 2),
                ("grade gone handed --csv grades.csv", 2), ("lab --schedule gone --trace old", 2),
                ("live --for 1ms --key-file gone --data new --trace old", 2),
                ("scenario run a.json gone --junit old", 2), ("scenario export gone -o old", 2),
                ("scenario handout gone -o old", 2), ("trace merge members/* gone -o old", 3),
                ("trace export --format csv gone -o old", 3), (f"trace import b.log gone -o old {saving}", 3),
                (f"trace import b.log --patterns gone -o old {saving}", 3), ("exec --trace old ./gone", 3),
                ("exec --trace old -- python3 gone.py", 3), ("etcd --trace old -- gone", 3)]:
            self.refuses(line, "gone", code)

    def test_an_option_is_not_a_value(self):
        for command, options in self.options.items():
            for names, value in options:
                if value in ("FILE", "DIR") or command in ("lab", "trace import", "scenario handout"):
                    self.refuses(f"{command} {names[-1]} --force", "looks like an option")
                if value in ("FILE", "DIR"):
                    self.refuses(f"{command} {names[0]} ''", "the value is empty")
        for line in ("lab --trace --queit", "lab --trace -q", "lab --trace --for=1s", "lab --note --for=1s",
                     "exec --trace -- true", "trace import b.log --run -o x", "trace --out --force import b.log"):
            self.refuses(line, "looks like an option")
        self.refuses("trace export --format csv a.raftlog -out", "Did you mean “--out”?")
        self.writes("lab --for 1ms --trace=--quiet --note '-- a note@0ms'", "--quiet")

    def test_an_option_of_the_window_is_not_a_value(self):
        for option in ("--data", "--key-file", "--scenario", "--exec", "--variant"):
            self.refuses(f"{option} --paused", "looks like an option", program="raftarium")


if __name__ == "__main__":
    unittest.main()
