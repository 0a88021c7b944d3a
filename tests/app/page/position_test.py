# SPDX-License-Identifier: MIT
"""Sets up positions in an exported page, and practices there. usage: position_test.py RAFTARIUM_CLI"""
import json
import re
import unittest
from urllib.parse import quote_plus

from browser import CourseTest
from selenium.webdriver.support.ui import Select

LOGS = """return [...document.querySelectorAll("#logs tbody tr")].map(row =>
  [...row.querySelectorAll(".entry")].map(cell => cell.firstChild.textContent).join(" ") || "-").join(" / ")"""
IS_CAPTION_IN_VIEW = """const [caption, buttons] = ["caption", "turn"].map(id =>
  document.getElementById(id).getBoundingClientRect());
return caption.top >= 0 && caption.bottom <= buttons.top + 1 && buttons.bottom <= innerHeight + 1"""
FIGURE_8 = "1 2 4 / 1 2 / 1 2 / 1 / 1 3"


class Positions(CourseTest):
    def open_logs(self, logs):
        self.open(self.course, f"logs={quote_plus(logs)}", ready="#logs-answers section")

    def wait_for(self, selector, words):
        self.wait(lambda: self.browser.find_elements("css selector", "body:not([aria-busy])")
                  and words in self.find(selector).text)

    def test_the_answers_follow_the_text_and_the_grid_and_the_link_holds_them(self):
        self.open(self.course, ready="nav a")
        self.choose("New from logs…", "nav")
        self.wait_for("#dialog", "Can this occur?")
        self.find("#logs-text").clear()
        self.find("#logs-text").send_keys("111 / 11222 / 113")
        self.assertIn("It can also mean", self.find("#logs-note").text)
        self.assertIn(json.loads(self.cli("position", "--json", "111/11222/113"))["reason"], self.find("#dialog").text)
        self.assertEqual(len(self.browser.find_elements("css selector", "#logs-grid .marked")), 3)
        Select(self.find("#cell-0-3")).select_by_index(0)
        self.find("#cell-1-down").click()
        self.assertEqual(self.find("#logs-text").get_attribute("value"), "1 1 / 1 1 2 2 2 down / 1 1 3")
        answers = self.find("#logs-answers").text
        self.assertIn("Can this occur?\nYes", answers)
        self.open(self.course, self.browser.current_url.partition("#")[2], ready="#logs-answers section")
        self.assertEqual(self.find("#logs-answers").text, answers)

    def test_fences_and_full_width_characters_are_read(self):
        self.open_logs("```text\nＳ１：１，１，２\nＳ２：１，１\nＳ３：１\n```")
        self.choose("Skip to its end", "#dialog")
        self.wait_for("#caption", "These are the logs")
        self.assertEqual(self.browser.execute_script(LOGS), "1 1 2 / 1 1 / 1")

    def test_on_a_phone_the_run_leads_to_the_logs_and_why_shows_a_future(self):
        self.resize(390, 664)
        self.open_logs(FIGURE_8)
        self.assertLessEqual(self.find("#dialog").get_property("scrollWidth"), 390)
        self.choose("Skip to its end", "#dialog")
        self.wait_for("#caption", "These are the logs")
        self.assertEqual(self.browser.execute_script(LOGS), FIGURE_8)
        self.choose("More", "#commands")
        self.choose("Mark fates")
        entry = '#logs [data-node="S2"][data-index="2"]'
        self.assertEqual(self.each(entry, "each.dataset.fate"), ["open"])
        self.tap(entry)
        self.choose("Why?")
        Select(self.find("#answer select")).select_by_visible_text("What becomes of entry 2 from term 2?")
        self.browser.execute_script("document.querySelector('#answer li:last-child button').click()")
        self.wait_for("#title", "A future that loses")
        self.browser.execute_script("document.activeElement.blur()")
        self.press("\ue010")  # End
        self.assertEqual(self.browser.execute_script(LOGS), " / ".join(["1 3 5"] * 5))
        self.choose("Edit the logs", "#turn")
        self.wait_for("#dialog", "Can this occur?")
        self.assertEqual(self.find("#logs-text").get_attribute("value"), FIGURE_8)

    def test_on_a_phone_a_leader_repairs_and_ten_questions_are_in_view(self):
        self.resize(390, 664)
        self.open_logs("1 1 1 4 4 5 5 6 6 6 / 1 1 1 2 2 2 3 3 3 3 3")
        self.choose("Make it 3 nodes", "#dialog")
        self.find("#cell-0-leader").click()
        self.assertEqual(len(self.browser.find_elements("css selector", "#logs-answers tr")), 9)
        self.find("#cell-fast").click()
        self.assertIn("term 3 begins at 7", self.find("#logs-answers table").text)
        self.assertLessEqual(self.find("#dialog").get_property("scrollWidth"), 390)
        self.find("#cell-fast").click()
        self.choose("Play the repair", "#dialog")
        self.wait_for("#caption", "S1 leads term 6")
        self.choose("More", "#commands")
        self.choose("Ask me")
        for count in range(1, 11):
            while self.find("#next").is_displayed():
                self.find("#next").click()
            self.assertTrue(self.browser.execute_script(IS_CAPTION_IN_VIEW))
            self.find("#answer-0").click()
            self.assertIn(f" of {count} right", self.find("#caption .tally").text)
            self.assertTrue(self.browser.execute_script(IS_CAPTION_IN_VIEW))
            self.choose("Continue", "#turn")
        self.press("q")
        self.assertIn("Mistakes: the consistency check", self.find("#notice").text)

    def test_on_a_phone_a_question_shows_the_logs_and_gives_no_verdict_yet(self):
        self.resize(390, 664)
        figure_7 = "1 1 1 4 4 5 5 6 6 6 leader / 1 1 1 4 4 5 5 6 6 / 1 1 1 4 / 1 1 1 4 4 4 4 / 1 1 1 2 2 / 1 / 1 1"
        self.open(self.course, f"logs={quote_plus(figure_7)}&show=repair&step=1")
        self.wait_for("#caption", "S1 leads term 6")
        self.press("q")
        for _ in range(10):
            while self.find("#next").is_displayed():
                self.find("#next").click()
            situation = self.find("#caption .text").text
            self.assertEqual(len(self.each("#logs th[scope=row]")), 7)
            self.assertIn(self.each("#logs .chosen th")[0], re.findall(r"S\d", situation))
            self.assertGreaterEqual(self.each("#logs th[scope=row]", "each.getBoundingClientRect().y")[0], 0)
            if situation.startswith("AppendEntries"):
                self.assertEqual(self.each("#logs .verdict"), ["?"])
            self.find("#answer-0").click()
            self.choose("Continue", "#turn")

    def test_a_command_ends_the_question_that_it_outdates(self):
        self.open(self.course, "logs=1+1+leader/1+1/1+1&show=repair&step=1")
        self.press("q")
        for _ in range(2):  # The second time, the run is the reader's own, and the question is at its end.
            self.wait(lambda: self.find("#quiz-next").is_displayed() or self.press("."))
            self.find("#append").click()
            self.wait(lambda: self.find("#quiz-next").is_displayed())
        self.press("l")
        self.assertNotIn("reaches the leader", self.find("#caption").text)

    def test_ask_me_does_not_repeat_a_question_of_the_practice(self):
        self.open(self.course, "lesson=31-practice&seed=7&step=4")
        events = self.find("#events").text
        self.press("q")
        self.press(".")
        self.assertNotEqual(self.find("#events").text, events)

    def test_a_link_of_release_0_6_0_plays_the_same_refutation(self):
        self.open(self.course, "lesson=31-practice&seed=7&variant=run-1&step=1")
        self.wait_for("#caption", "Your answer was not right")

    def test_a_free_run_stops_before_a_vote_and_takes_it_after_the_answer(self):
        self.open(self.course, "nodes=3&seed=1&rules=basic")
        self.press("q")
        self.wait(lambda: "for its vote" in self.find("#caption").text or self.press("."))
        events = self.find("#events").text
        self.choose("Yes", "#caption")
        self.assertIn("grant the vote", self.find("#caption").text)
        self.assertNotEqual(self.find("#events").text, events)
        self.choose("Stop asking", "#turn")
        self.assertFalse(self.find("#turn").is_displayed())

    def test_a_damaged_link_names_its_problem_and_its_text_stays_text(self):
        self.open(self.course, "logs=1+/+1+%3Cimg%3E", ready="#logs-note")
        self.assertIn("“img” is not a term", self.find("#logs-note").text)
        self.open(self.course, "logs=1/1&show=loses&index=9&term=1", ready="#logs-note")
        self.assertIn("damaged", self.find("#notice").get_attribute("textContent"))

    def test_a_wrong_answer_plays_its_refutation_and_returns_to_the_same_logs(self):
        self.open(self.course, "lesson=31-practice&seed=7&step=2")
        logs = self.browser.execute_script(LOGS)
        winners = json.loads(self.cli("position", "--json", logs))["electable"]
        answers = self.browser.find_elements("css selector", "#caption .answers button")
        next(each for each in answers if [f"S{i}" for i in range(1, 6) if f"S{i}" in each.text] != winners).click()
        self.wait_for("#caption", "Your answer was not right")
        self.find("#next").click()
        self.wait_for("#next", "Back to the question")
        self.find("#next").click()
        self.wait_for("#caption", "Who can win an election?")
        self.assertEqual(self.browser.execute_script(LOGS), logs)
        self.open(self.course, "lesson=31-practice&seed=8&step=2")
        self.assertNotEqual(self.browser.execute_script(LOGS), logs)


if __name__ == "__main__":
    unittest.main()
