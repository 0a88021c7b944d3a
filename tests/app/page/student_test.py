# SPDX-License-Identifier: MIT
"""What the student does: turns, challenges and the test. usage: student_test.py RAFTARIUM_CLI"""
import json
import re
import unittest

from browser import RESOURCES, CourseTest
from selenium.webdriver.common.keys import Keys

# Each lesson of the built-in course that has turns, with their number.
TURNS = {path.stem: count for path in sorted(RESOURCES.glob("scenarios/[0-9]*.json"))
         if (count := sum("try" in step for step in json.loads(path.read_text(encoding="utf-8")).get("steps", [])))}
TO_NEXT_TURN = """while (!byId("show-me") && !player.isAtLastStep()) player.next();
return document.querySelector(".your-turn span")?.textContent"""
BAR = """return ["previous", "next"].map(id => {
  const {x, y, width, height} = byId(id).getBoundingClientRect();
  return [x, y, width, height].map(Math.round);
})"""


class Turns(CourseTest):
    def follow_hint(self, hint, kind):
        """Does what the words say, and knows nothing else about the lesson."""
        node, item, checks = re.fullmatch(r"Click (.+?), (?:and )?choose “(.+)”(?:, and check (.+))?\.", hint).groups()
        names = self.each(".node .name")
        place = 0 if node == "any node" else names.index(node)
        if kind == "keys":
            self.press(str(place + 1))
            self.press(*[Keys.ARROW_DOWN] * self.each("#menu button").index(item), Keys.ENTER)
        else:
            self.tap(f".node[data-node={self.each('.node', 'each.dataset.node')[place]}] .disc", kind)
            self.choose(item)
        if checks:
            for name in checks.split(", "):
                self.find(f"dialog [value={name}]").send_keys(" ")
            self.choose("OK", "dialog")

    def test_every_turn_can_be_taken_as_its_hint_says(self):
        self.assertGreater(sum(TURNS.values()), 15)
        for kind, size in (("touch", (390, 844)), ("keys", (1366, 768))):
            self.resize(*size)
            self.open(self.course)
            self.script("localStorage.clear()")
            for lesson, count in TURNS.items():
                with self.subTest(lesson=lesson, kind=kind):
                    self.follow(f"lesson={lesson}&path=1")
                    for _ in range(count):
                        hint = self.script(TO_NEXT_TURN)
                        step = self.script("return player.step")
                        self.follow_hint(hint, kind)
                        self.assertEqual(self.script("return [player.isLive, player.step, player.selected]"),
                                         [False, step + 1, {}], hint)

    def test_nothing_but_the_move_or_show_me_passes_a_turn(self):
        self.open(self.course, "lesson=00-intro-3-leader&path=1")
        self.press(Keys.END)
        self.assertIn("Your turn:\nClick S2, and choose “Start an election on S2”.", self.find("#caption").text)
        at_turn = self.script("return [player.step, player.frame, player.time]")
        for use in (lambda: self.find("#next").click(), lambda: self.press(Keys.ARROW_RIGHT, Keys.PAGE_DOWN, "."),
                    lambda: self.press(Keys.END), lambda: self.find("#scrub").send_keys(*[Keys.ARROW_RIGHT] * 3),
                    lambda: self.find("#play").click()):
            self.script("notify('')")
            use()
            self.wait(lambda: "your turn" in self.find("#notice").text)
            self.assertEqual(self.script("return [player.step, player.frame, player.time]"), at_turn)
        self.command("S3", "Start an election")  # Another move is the student's own run.
        self.find("#next").click()
        self.wait(lambda: self.each("#show-me"))
        self.find("#show-me").click()
        self.assertEqual(self.with_role("candidate"), ["S2"])
        self.open(self.course, f"lesson=00-intro-3-leader&path=1&step={at_turn[0] + 1}")
        self.find("#next").click()  # The turn is no longer open.
        self.assertEqual(self.with_role("candidate"), ["S2"])


class Challenges(CourseTest):
    def test_the_moves_of_each_challenge_on_the_path_fail_when_the_rule_is_on(self):
        self.open(self.course)
        challenges = self.script("return progress.items(true).map(x => x.lesson).filter(x => x.isChallenge)"
                                 ".map(x => x.id)")
        self.assertGreaterEqual(len(challenges), 3)
        for challenge in challenges:
            exercise = json.loads((RESOURCES / f"exercises/{challenge}.json").read_text(encoding="utf-8"))["exercise"]
            self.follow(f"lesson={challenge}&path=1")
            self.find("[name=question-0]").click()
            self.find("#next").click()
            self.assertIn("Moves: 0", self.find("#caption").text)
            self.assertFalse(self.find(".lines del").is_displayed())
            true_line = self.each(".lines del")[0]
            self.find("#next").click()  # Only “Skip the challenge” passes it.
            for step in exercise["solution"]:
                self.script("player.exercise.choose(arguments[0]); player.exercise.play(); player.exercise.play()",
                            step["do"][0])
            self.assertEqual(self.each("#next.primary"), ["Turn the rule on"])
            self.assertNotIn("true rule", self.find("#caption").text)
            self.assertIn("Violations", self.find("#summary").get_property("textContent"))
            self.find("#next").click()
            self.wait(lambda: self.find("#next").text == "Next stop")
            self.assertRegex(self.find("#caption .text").text, r"With the true rule, S\d .* in move \d")
            self.assertNotIn("Violations", self.find("#summary").get_property("textContent"))
            self.assertIn(true_line, self.find("#caption").text)
            self.assertEqual(len(self.each(".refused")), 1)
            self.press(Keys.ARROW_LEFT, Keys.ARROW_LEFT)
            self.wait(lambda: self.each("#next.primary") == ["Turn the rule on"])

    def test_a_challenge_has_the_bar_of_a_lesson(self):
        self.open(self.course)
        for size in ((390, 844), (390, 664), (900, 800), (1366, 768)):
            self.resize(*size)
            self.follow("lesson=09-figure-8&path=1&step=1")
            of_lesson = self.script(BAR)
            self.follow("lesson=e14-vote-twice&path=1&predict=1")
            self.assertEqual(self.script(BAR), of_lesson, size)
            self.script("player.exercise.answer(0, 0); player.next()")
            self.assertEqual(self.script(BAR), of_lesson, size)
        self.assertEqual(self.find("#caption .text").text, "Get two nodes elected in the same term")


class Score(CourseTest):
    def test_skipped_questions_stay_open_and_count_as_misses(self):
        self.open(self.course, "lesson=37-test&path=1&step=1")
        total = self.script("return player.replies.filter(Boolean).length")
        self.press(Keys.END)
        self.assertEqual(self.find(".score h2").text, f"0 of {total} right at the first try")
        self.assertIn(f"Unanswered questions: {total}.", self.find("#caption").text)
        self.assertEqual(self.script("return progress.completed().size"), 0)
        self.choose("Go to the first", "#caption")
        self.assertEqual(self.find("#next").text, "Show answer")

    def test_the_score_leads_to_the_stop_of_each_miss_and_back(self):
        test = json.loads((RESOURCES / "scenarios/37-test.json").read_text(encoding="utf-8"))
        reviews = [step["ask"]["review"] for step in test["steps"] if "ask" in step]
        chapters = json.loads((RESOURCES / "course/course.json").read_text(encoding="utf-8"))["chapters"]
        topics = [(each["title"], [i for i, review in enumerate(reviews) if review in each["lessons"]])
                  for each in chapters]
        self.open(self.course, "lesson=37-test&path=1")
        self.script("while (!player.hidesAnswer()) player.next(); player.next()")  # The first answer is shown.
        self.finish_lesson()
        score = self.find("#sheet").text
        self.assertIn(f"{len(reviews) - 1} of {len(reviews)} right at the first try", score)
        self.assertEqual(self.each(".topic h3"), [f"{title}{len(set(asked) - {0})} of {len(asked)}"
                                                  for title, asked in topics if asked])
        self.assertEqual([each.split(":")[0] for each in self.each(".topic button")],
                         [f"Stop {self.stop_of(reviews[0])}"])
        self.find(".topic button").click()
        self.wait(lambda: self.script("return player.lesson.id") == reviews[0])
        self.open(self.course, self.browser.current_url.partition("#")[2])
        self.finish_lesson()
        self.assertEqual(self.find("#next").text, "Back to the score")
        self.find("#next").click()
        self.wait(lambda: self.find("#sheet").text == score)
        self.choose("Answer again", "#sheet")
        self.choose("Answer again", "dialog")
        self.finish_lesson()
        self.assertEqual(self.each(".topic button"), [])
        self.follow("contents=")
        self.assertEqual(self.each("nav .wrong"), [])


if __name__ == "__main__":
    unittest.main()
