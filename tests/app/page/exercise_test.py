# SPDX-License-Identifier: MIT
"""Solves exercises in exported pages, as students would. usage: exercise_test.py RAFTARIUM_CLI"""
import html
import json
import unittest
import zipfile

from browser import RESOURCES, CourseTest
from selenium.webdriver.common.keys import Keys

E01 = "lesson=e01-choose-the-leader"
FILL_STORAGE = """for (let size = 1 << 22, i = 0; size > 0; ++i) {
  try { localStorage.setItem(i, "x".repeat(size)); } catch (error) { size >>= 1; }
}"""
MENU_COVERS = """const {left, right, top, bottom} = document.getElementById("menu").getBoundingClientRect();
const [x, y] = arguments;
return [left <= x && x <= right && top <= y && y <= bottom, left < 0 || right > 390 || top < 0 || bottom > 844]"""
LAST_ANSWER_IS_ON_TOP = """const box = [...document.querySelectorAll("#caption input")].pop();
const {x, y} = box.getBoundingClientRect();
return document.elementFromPoint(x + 9, y + 9) === box"""

# The height and width of the picture, and the texts of the task and its commands that are not wholly in view.
ROOM = """const isInView = element => {
  const {left, right, top, bottom} = element.getBoundingClientRect();
  return [top + 2, bottom - 2].every(y => element.contains(document.elementFromPoint((left + right) / 2, y)));
};
const needed = [...document.querySelectorAll("#caption .text, .goal li, #verdict, #commands button, #turn button")];
return [stage.clientHeight, stage.clientWidth, needed.filter(each => each.offsetParent && !each.matches(".unused"))
  .filter(each => !isInView(each)).map(each => each.textContent)]"""
OFFERED = """return [...document.querySelectorAll("#append, #partition, #heal, #needed button")]
  .filter(each => each.offsetParent && each.getBoundingClientRect().right <= innerWidth).length"""


def built_in(name):
    return json.loads(next(RESOURCES.glob(f"exercises/{name}-*.json")).read_text(encoding="utf-8"))


class Exercises(CourseTest):
    def text(self, selector):
        return self.browser.execute_script("return document.querySelector(arguments[0]).textContent", selector)

    def is_solved(self):
        return self.text("#verdict").startswith("Solved")

    def publish(self, exercise, *options):
        (self.folder / "homework.json").write_text(json.dumps(exercise), encoding="utf-8")
        return self.cli("scenario", "export", "homework.json", *options)

    def drop(self, path):
        self.browser.execute_script("window.before = player")
        self.find("#file").send_keys(str(self.folder / path))
        self.wait(lambda: self.browser.execute_script("return player !== before || dialog.open"))

    def elect_s4(self):
        self.command("S4", "Start an election")
        self.play_until(self.is_solved)

    def answer(self, place):
        box = self.browser.find_elements("css selector", "[name=question-0]")[place]
        self.browser.execute_script("arguments[0].scrollIntoView({block: 'center'})", box)
        box.click()

    def hand_in(self, student=None):
        """Returns the ID that the dialog showed, and the file's text."""
        self.find("#hand-in").click()
        shown = self.find("dialog[open] #student").get_property("value")
        self.find("#student").send_keys(*[Keys.CONTROL, "a", Keys.NULL, student] if student else [], Keys.ENTER)
        file = self.find("#file-text").get_property("value")
        self.choose("Close", "dialog")
        return shown, file

    def grade(self, exercise, file):
        (self.folder / "handed-in.json").write_text(file, encoding="utf-8")
        row = json.loads(self.cli("grade", exercise, "handed-in.json", "--json"))["submissions"][0]
        self.assertFalse(row["hand_edited"])
        return row["student"], row["result"], row["answers_right"]

    def start_over(self):
        self.choose("Start over", "#turn")
        warning = self.text("dialog p")
        self.choose("Start over", "dialog")
        return warning

    def is_completed(self):
        self.follow("contents")
        return "Completed" in self.text("nav")

    def copied_link(self):
        self.browser.execute_script("navigator.clipboard.writeText = async text => window.copied = text")
        self.find("#link").click()
        return self.browser.execute_script("return copied").split("#")[1]

    def drop_text(self, file):
        (self.folder / "dropped.json").write_text(file, encoding="utf-8")
        self.drop("dropped.json")

    def state(self):
        """Whether the goal is reached, the nodes that are down, and the answer."""
        boxes = "return [...document.getElementsByName('question-0')].findIndex(box => box.checked)"
        return self.is_solved(), self.with_role("down"), self.browser.execute_script(boxes)

    def test_three_exercises_are_solved_and_graded(self):
        self.open(self.course, E01)
        self.command("S4", "Start an election")
        self.open(self.course, E01)  # The attempt is kept.
        self.play_until(self.is_solved)
        self.answer(0)
        self.assertIn("A term has no fixed length", self.text(".feedback"))
        self.answer(1)
        self.assertRegex(self.text(".feedback"), "^Correct. +Any node that sees a higher term")
        self.assertNotIn('"right"', self.hand_in("007")[1])

        self.follow("lesson=e03-two-leaders")
        self.find("#partition").click()
        self.assertEqual(self.browser.find_elements("css selector", "dialog select"), [])
        self.find(f"dialog [value={self.with_role('leader')[0]}]").click()
        self.choose("OK", "dialog")
        self.play_until(self.is_solved)
        self.assertEqual(self.hand_in()[0], "007")

        self.resize(390, 780)
        self.follow("lesson=e06-a-write-that-vanishes")
        self.command("S1", "Isolate", "touch")
        self.command("S1", "Append at", "touch")
        self.play_until(lambda: len(self.with_role("leader")) == 2)
        self.find("#heal").click()
        self.play_until(self.is_solved)
        self.hand_in()

        with zipfile.ZipFile(self.folder / "all.zip", "w") as archive:
            for name in ("e01-choose-the-leader", "e03-two-leaders", "e06-a-write-that-vanishes"):
                archive.write(self.download(f"{name}-007.json"), f"{name}.json")
        rows = json.loads(self.cli("grade", "e01", "all.zip", "--exercise", "e03", "--exercise", "e06", "--json"))
        self.assertEqual([(row["result"], row["hand_edited"]) for row in rows["submissions"]], [("solved", False)] * 3)
        self.assertEqual(rows["submissions"][0]["answers_right"], 1)

    def test_every_exercise_has_room_on_a_laptop(self):
        self.open(self.course)
        for language in ("de", "zh_CN", "en"):
            self.browser.execute_async_script("speak(arguments[0]).then(arguments[1])", language)
            for path in sorted(RESOURCES.glob("exercises/*.json")):
                self.follow(f"lesson={path.stem}")
                smaller = (0, 0)
                for width, height in ((1366, 654), (1440, 790), (1920, 970)):
                    with self.subTest(language=language, exercise=path.stem, width=width):
                        self.resize(width, height)
                        high, wide, out_of_view = self.browser.execute_script(ROOM)
                        self.assertGreaterEqual(high, max(0.55 * height, smaller[0]))
                        self.assertGreaterEqual(wide, max(0.45 * width, smaller[1]))
                        self.assertEqual(out_of_view, [])
                        smaller = (high, wide)

    def test_the_toolbar_has_the_commands_and_a_dead_end_is_told(self):
        self.resize(1366, 654)
        self.open(self.course, E01)
        for node in ("S2", "S3", "S4"):
            self.assertEqual(self.text("#verdict"), "")
            self.choose("Kill node", "#commands")
            self.choose(f"Kill {node}")
        self.assertRegex(self.text("#verdict"), "can no longer succeed. No moves are left.* Undo a move")
        self.assertEqual(self.browser.execute_script(ROOM)[2], [])
        self.find("#undo").click()
        self.assertEqual(self.text("#verdict"), "")

        self.follow("lesson=e13-overwrite-a-majority")
        self.choose("Start election", "#commands")
        self.choose("Start an election on S1")
        self.play_until(lambda: "entry from term 3" in self.text("#verdict"))
        self.follow("lesson=e09-get-a-stale-read")
        self.choose("Send a read", "#commands")
        self.choose("OK", "dialog")
        self.assertIn("get x", self.text("#client"))

    def test_every_exercise_offers_its_commands_on_a_phone(self):
        self.resize(360, 640)
        self.open(self.course)
        for path in sorted(RESOURCES.glob("exercises/*.json")):
            self.follow(f"lesson={path.stem}")
            exercise = built_in(path.stem[:3])["exercise"]
            if "par" in exercise:
                continue  # The moves of a challenge are below the picture.
            self.assertEqual(self.browser.execute_script(OFFERED), len(exercise["allow"]), path.stem)
            for command in (each for step in exercise["solution"] for each in step["do"] if each["do"] == "append"):
                self.assertEqual([self.find("#command").get_property("value")], command["entries"])

    def test_a_tap_on_any_node_only_opens_its_menu(self):
        self.resize(390, 844)
        self.open(self.course)
        for link in ("nodes=9&rules=basic&seed=1", E01):
            self.follow(link)
            events = self.text("#events")
            for name, place in self.places().items():
                self.point(place, kind="touch")
                self.wait(lambda: self.find("#menu").is_displayed())
                self.assertIn(f"Kill {name}", self.find("#menu").text)
                self.assertEqual(self.browser.execute_script(MENU_COVERS, place.real, place.imag), [False, False])
                self.assertEqual(self.text("#events"), events)
                self.press(Keys.ESCAPE)
        self.point(self.places()["S3"], kind="touch")
        self.assertEqual(self.find("#menu").text.split("\n"),
                         ["Kill S3", "Start an election on S3", "See as S3", "Why?"])
        item = self.find("#menu button").rect
        self.point(complex(item["x"] + 20, item["y"] + 20), kind="touch")
        self.wait(lambda: self.with_role("down") == ["S3"])
        self.find("#more").click()
        self.assertNotRegex(self.find("#menu").text, "Heal|Rules|New cluster|Save")

    def test_attempts_are_kept_by_what_the_exercise_is(self):
        first, second = built_in("e01"), built_in("e01")
        second["exercise"]["goal"][0].update(node="S5", say="S5 is the leader")
        second["title"] = "Week 2"
        self.open(self.publish(first))
        self.elect_s4()
        self.answer(1)
        self.assertEqual(self.text(".feedback"), "")  # This is homework.

        self.open(self.publish(second), "contents")
        self.assertFalse(self.is_completed())
        self.follow("lesson=homework")
        self.assertEqual((self.text("#notes"), self.with_role("leader")), ("", ["S1"]))
        self.command("S2", "Kill")

        first.update(title="In other words", about="In other words")
        self.open(self.publish(first))
        self.assertEqual(self.grade("homework.json", self.hand_in("ada")[1]), ("ada", "solved", 1))
        self.assertTrue(self.is_completed())

        # A corrected version offers the old moves, as far as they are still allowed.
        second["exercise"]["allow"] = ["time-out"]
        self.open(self.publish(second))
        self.choose("Bring over my moves", "#notes")
        self.assertEqual(self.with_role("down"), [])

    def test_attempts_of_the_first_release_are_found_once(self):
        old = next(RESOURCES.parent.glob("tests/raftcore/**/submission.json")).read_text(encoding="utf-8")
        page = self.publish(json.loads(old)["exercise"])
        other = self.publish(built_in("e03"))
        self.open(other)
        self.browser.execute_script("localStorage['raftarium attempt homework '] = arguments[0];"
                                    "localStorage['raftarium done homework'] = 1", old)
        self.open(other)
        self.assertFalse(self.is_completed())
        self.open(page, "contents")
        self.assertTrue(self.is_completed())
        self.follow("lesson=homework")
        self.assertTrue(self.is_solved())
        self.start_over()
        self.open(page)
        self.assertFalse(self.is_solved())

    def test_a_solution_outlasts_other_tabs_and_rewinding(self):
        self.open(self.course, E01)
        older = self.browser.current_window_handle
        self.browser.switch_to.new_window("tab")
        self.open(self.course, E01)
        self.elect_s4()
        self.browser.close()
        self.browser.switch_to.window(older)
        self.wait(self.is_solved)
        self.answer(1)
        self.press(Keys.HOME)
        self.command("S2", "Kill")
        self.assertIn("your solution is kept", self.text("#notes"))
        self.assertEqual(self.grade("e01", self.hand_in("ada")[1]), ("ada", "solved", 1))

        self.press(Keys.HOME)
        self.command("S3", "Kill")
        self.assertFalse(self.is_solved())
        self.open(self.course, E01)
        self.assertTrue(self.is_solved())
        self.choose("Continue my later attempt", "#notes")
        self.assertEqual(self.with_role("down"), ["S3"])
        self.choose("Back to my solution", "#notes")
        self.assertTrue(self.is_solved())
        self.assertIn("discards your solution", self.start_over())
        self.assertFalse(self.is_solved() or self.is_completed())

    def test_an_older_file_replaces_no_newer_work(self):
        self.open(self.course, E01)
        self.command("S2", "Kill")
        one_move = self.hand_in("ada")[1]
        self.drop_text(one_move)
        self.assertEqual(self.text("#notes"), "")
        self.command("S3", "Kill")
        self.drop_text(one_move)
        self.assertEqual((self.state(), self.copied_link()), ((False, ["S2"], -1), E01))
        self.assertIn("Both are kept", self.text("#notes"))
        self.choose("Start over", "#turn")
        self.choose("Start over", "dialog")
        self.assertEqual((self.state(), self.text("#notes")), ((False, ["S2", "S3"], -1), ""))

        self.start_over()
        self.elect_s4()
        self.answer(0)
        early = self.hand_in()[1]
        self.answer(1)
        for _ in range(2):
            self.drop_text(early)
            self.assertEqual(self.state(), (True, [], 0))
        self.open(self.course, E01)
        self.assertEqual(self.grade("e01", self.hand_in()[1]), ("ada", "solved", 1))
        self.assertEqual(self.text("#notes").count("another kept attempt"), 1)
        self.choose("Open another kept attempt", "#notes")
        self.choose("Make this the current attempt", "#notes")
        self.follow(E01)
        self.assertEqual(self.state(), (True, [], 0))
        self.choose("Open another kept attempt", "#notes")
        self.assertEqual(self.state(), (True, [], 1))

    def test_a_claimed_id_and_the_first_release_replace_no_work(self):
        self.cli("scenario", "handout", "e01", "--solution", "--student", "bob", "-o", "bob.json")
        self.open(self.course, E01)
        self.command("S3", "Kill")
        old = self.hand_in("ada")[1]
        self.start_over()
        self.command("S2", "Kill")
        self.drop("bob.json")
        self.choose("Make “bob”", "#notes")
        self.assertTrue(self.is_solved())
        self.browser.execute_script("localStorage['raftarium attempt e01 '] = arguments[0]", old)
        self.open(self.course, E01)
        self.assertEqual(self.state(), (False, ["S2"], -1))
        self.assertEqual(self.text("#notes").count("another kept attempt"), 2)
        self.choose("Open another kept attempt (Moves", "#notes")
        self.assertEqual(self.with_role("down"), ["S3"])

    def test_a_file_from_before_a_correction_continues_in_the_course(self):
        exercise = built_in("e01")
        exercise["exercise"]["moves"] = 2
        self.open(self.publish(exercise))
        self.elect_s4()
        self.answer(1)
        file = self.hand_in("ada")[1]
        exercise["exercise"]["moves"] = 3
        self.open(self.publish(exercise))
        self.drop_text(file)
        self.assertIn("another version", self.text("#notes"))
        self.find("#hand-in").click()
        self.choose("Continue there with these moves", "dialog")
        self.assertEqual(self.grade("homework.json", self.hand_in()[1]), ("ada", "solved", 1))

        exercise["cluster"]["seed"] = 77  # The moves mean nothing here.
        self.open(self.publish(exercise))
        self.drop_text(file)
        self.choose("Open the course's version", "#notes")
        self.assertEqual((self.state(), self.text("#notes")), ((False, [], -1), ""))

    def test_another_id_says_that_it_starts_anew(self):
        exercise = built_in("e03")
        exercise["exercise"]["seedByStudent"] = True
        self.open(self.publish(exercise), ready="dialog[open] #student")
        self.find("#student").send_keys("adda", Keys.ENTER)
        self.answer(0)
        self.find("#hand-in").click()
        self.choose("Use another ID", "dialog")
        self.assertRegex(self.text("body > dialog"), "from the beginning. The attempt of “adda” is kept")
        self.find("#student").send_keys(Keys.CONTROL, "a", Keys.NULL, "ada", Keys.ENTER)
        self.assertEqual(self.state(), (False, [], -1))
        self.choose("Open the attempt of “adda”", "#notes")
        self.assertEqual(self.state(), (False, [], 0))

    def test_starting_over_reaches_other_tabs_and_a_dialog_stays_with_its_lesson(self):
        self.open(self.course, E01)
        self.elect_s4()
        self.answer(1)
        first = self.browser.current_window_handle
        self.browser.switch_to.new_window("tab")
        self.open(self.course, E01)
        self.start_over()
        self.browser.close()
        self.browser.switch_to.window(first)
        self.wait(lambda: self.find("dialog[open]"))
        self.assertIn("In another tab", self.text("dialog p"))
        self.assertEqual(self.state(), (False, [], -1))
        self.follow("lesson=e03-two-leaders")
        self.assertFalse(self.find("body > dialog").is_displayed())

    def test_questions_out_of_view_are_pointed_at(self):
        exercise = built_in("e01")
        exercise["exercise"]["questions"] *= 3
        exercise["exercise"]["allow"].append("append")
        exercise["cluster"]["off"] = ["noOpAtTermStart"]
        exercise["steps"][1]["until"] = {"node": "S1", "role": "leader"}
        self.open(self.publish(exercise))
        for size in ((1366, 700), (390, 844)):
            self.resize(*size)
            self.follow("lesson=homework")
            self.assertEqual(self.find("#logs").is_displayed(), size[0] > 390)  # They are empty.
            self.find("#below").click()
            self.wait(lambda: not self.find("#below").is_displayed())
            self.assertTrue(self.browser.execute_script(LAST_ANSWER_IS_ON_TOP))
        self.command("S1", "Append at", "touch")
        self.assertTrue(self.find("#logs").is_displayed())

    def test_a_classmates_file_changes_neither_the_id_nor_the_attempt(self):
        self.cli("scenario", "handout", "e01", "--solution", "--student", "bob", "-o", "bob.json")
        self.open(self.course)
        self.drop("bob.json")
        self.assertTrue(self.is_solved())
        self.assertIn("belongs to “bob”", self.text("#notes"))
        self.assertEqual(self.copied_link(), E01)
        self.start_over()
        self.elect_s4()
        shown, own = self.hand_in("ada")
        self.assertEqual((shown, self.grade("e01", own)), ("", ("ada", "solved", 0)))

        self.drop("bob.json")
        self.assertEqual(self.hand_in()[0], "bob")
        self.choose("Back to my attempt", "#notes")
        self.assertEqual(self.hand_in(), ("ada", own))

    def test_a_file_in_another_encoding_is_refused_with_the_cure(self):
        for encoding in ("utf-16-le", "utf-32-be"):
            (self.folder / "own.json").write_text(json.dumps(built_in("e03")), encoding=encoding)
            self.open(self.course)
            self.find("#file").send_keys(str(self.folder / "own.json"))
            self.wait(lambda: "save text as UTF-8" in self.text("#notice"))

    def test_a_dropped_exercise_has_the_seed_of_its_student(self):
        exercise = built_in("e03")
        exercise["title"], exercise["exercise"]["seedByStudent"] = "Own", True
        (self.folder / "own.json").write_text(json.dumps(exercise), encoding="utf-16")
        self.open(self.course)
        self.drop("own.json")
        self.find("#student").send_keys(" ΟΔΥΣΣΕΎΣ  ıẞ Ｘ", Keys.ENTER)
        self.command(self.with_role("leader")[0], "Isolate")
        self.play_until(self.is_solved)
        shown, file = self.hand_in()
        self.assertEqual((shown, self.grade("own.json", file)[1]), ("ΟΔΥΣΣΕΎΣ  ıẞ Ｘ", "solved"))
        link = self.copied_link()

        # On another computer, the file continues the attempt, and the link opens the exercise without its answers.
        self.browser.execute_script("localStorage.clear()")
        self.open(self.course)
        self.drop(self.download("file-own-ΟΔΥΣΣΕΎΣ-ıẞ-Ｘ.json"))
        self.choose("Make “ΟΔΥΣΣΕΎΣ", "#notes")
        self.open(self.course, "lesson=file-own")
        self.assertEqual((self.is_solved(), self.text("#notes")), (True, ""))
        self.browser.execute_script("localStorage.clear()")
        self.open(self.course, link, ready="dialog[open] #student")
        self.find("#student").send_keys("bob", Keys.ENTER)
        self.answer(0)
        self.assertEqual((self.browser.title, self.is_solved(), self.text(".feedback")), ("Own", False, ""))

    def test_a_full_storage_is_reported_and_a_link_carries_the_file(self):
        self.open(self.publish(built_in("e01"), "--exercises", "practice"))
        self.assertEqual(self.text("#notes"), "")
        self.browser.execute_script(FILL_STORAGE)
        self.elect_s4()
        self.answer(1)
        self.assertIn("Correct.", self.text(".feedback"))
        self.assertIn("cannot keep your attempt", self.text("#notes"))
        self.find("#hand-in").click()
        self.find("#student").send_keys("ada", Keys.ENTER)
        self.choose("Copy link", "dialog")
        link = self.find("#file-text").get_property("value").split("#")[1]
        self.browser.execute_script("localStorage.clear()")
        self.open(self.course, link)
        self.assertEqual(self.grade("e01", self.hand_in()[1]), ("ada", "solved", 1))

    def test_a_frame_without_downloads_offers_the_text(self):
        page = html.escape(self.publish(built_in("e01")))
        self.open(f'<meta charset="utf-8"><iframe width="1200" height="640" sandbox="allow-scripts" srcdoc="{page}">',
                  ready="iframe")
        self.browser.switch_to.frame(0)
        self.wait(lambda: self.each(".node"))
        self.assertIn("cannot keep your attempt", self.text("#notes"))
        self.tap(".node[data-node=S4] .term")
        self.choose("Start an election")
        self.play_until(self.is_solved)
        self.find("#hand-in").click()
        self.find("#student").send_keys("ada", Keys.ENTER)
        self.assertNotRegex(self.text("body > dialog") + self.text("#notice"), "Saved|Copy link")
        self.choose("Copy text", "dialog")
        self.wait(lambda: self.text(".outcome") == "Text copied")
        self.assertEqual(list(self.folder.glob("downloads/*")), [])
        self.browser.get_log("browser")  # It may report the blocked download.

        self.open(self.course)
        self.find("body").send_keys(Keys.CONTROL, "v")
        self.wait(self.is_solved)
        self.assertEqual(self.grade("homework.json", self.hand_in()[1]), ("ada", "solved", 0))


if __name__ == "__main__":
    unittest.main()
