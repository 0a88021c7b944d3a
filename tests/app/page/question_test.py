# SPDX-License-Identifier: MIT
"""Answers questions that take several answers or clicks. usage: question_test.py RAFTARIUM_CLI"""
import json
import unittest

from browser import RESOURCES, CourseTest

HOMEWORK = RESOURCES.parent / "tests/app/window/scenarios/several-answers.json"


class Questions(CourseTest):
    def marks(self, selector=".node"):
        return self.each(selector, "each.querySelector('[data-choice]')?.dataset.choice || ''")

    def tap_node(self, name):
        self.tap(f".node[data-node={name}] .disc")

    def why(self):
        self.script("player.askWhy()")
        return self.find("#answer").text

    def test_a_lesson_takes_clicks_on_nodes_and_rows_and_checks_them_together(self):
        self.open(self.course, "lesson=09-figure-8&step=3")
        self.tap_node("S5")
        self.tap_node("S3")
        self.tap("#logs .entry[data-node=S1]")
        picked = ["picked", "offered", "picked", "offered", "picked"]
        self.assertEqual((self.marks(), self.marks("#logs tbody tr")), (picked, picked))
        self.assertEqual(self.find(".feedback").text, "")
        self.find("#check").click()
        self.assertIn("The log of S3 ends in term 1", self.find(".feedback").text)
        self.assertEqual(self.marks(), picked)
        self.find("#answer-2").click()
        self.tap("#logs tr[data-node=S2] th")
        self.find("#check").click()
        self.assertIn("Correct.", self.find(".feedback").text)
        self.assertEqual(self.marks(), ["right", "right", "", "", "right"])

    def test_the_revealed_answers_stand_beside_the_picks(self):
        self.open(self.course, "lesson=09-figure-8&step=3")
        self.tap_node("S4")
        self.find("#next").click()
        self.assertEqual(self.marks(), ["right", "right", "", "wrong", "right"])

    def test_homework_is_answered_by_clicks_and_gives_nothing_away(self):
        self.open(self.cli("scenario", "export", HOMEWORK))
        self.choose("Answer in the picture", "fieldset")
        for node in ("S2", "S3", "S1", "S3"):
            self.tap_node(node)
        self.choose("Answer in the picture", "fieldset + fieldset")
        self.tap("#logs .entry[data-node=S2][data-index='2']")
        self.assertEqual(self.each("#logs .entry[data-index='2']", "each.dataset.choice"), ["offered", "picked"])
        self.script("player.fatesSwitch().click()")
        self.assertEqual((self.each("#logs [data-fate]"), self.each(".feedback")), ([], ["", ""]))
        self.assertEqual(len(self.each("#summary .status.unused")), 1)
        self.assertIn("Why is off", self.why())

        self.open(self.cli("scenario", "export", HOMEWORK))
        file = self.script("return player.exercise.submission('ada').file")
        self.assertEqual(json.loads(file)["answers"], [[0, 1], 2])
        (self.folder / "ada.json").write_text(file, encoding="utf-8")
        row = json.loads(self.cli("grade", HOMEWORK, "ada.json", "--json"))["submissions"][0]
        self.assertEqual(row["answers_right"], 1)

    def test_the_author_can_allow_why(self):
        exercise = json.loads(HOMEWORK.read_text(encoding="utf-8"))
        exercise["exercise"]["allowWhy"] = True
        (self.folder / "open.json").write_text(json.dumps(exercise), encoding="utf-8")
        self.open(self.cli("scenario", "export", "open.json"))
        self.script("player.fatesSwitch().click()")
        self.assertNotEqual(self.each("#logs [data-fate]"), [])
        self.assertNotIn("Why is off", self.why())


if __name__ == "__main__":
    unittest.main()
