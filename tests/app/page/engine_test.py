# SPDX-License-Identifier: MIT
"""Uses the Lab in an exported page, with real clicks. usage: engine_test.py RAFTARIUM_CLI"""
import base64
import json
import shutil
import unittest
import zipfile

from browser import RESOURCES, BrowserTest
from selenium import webdriver
from selenium.webdriver.common.keys import Keys
from selenium.webdriver.support.ui import Select

NODES = """return [...document.querySelectorAll(".node")].map(node => {
  const {x, y, width} = node.querySelector(".back").getBoundingClientRect();
  return [node.dataset.node, node.classList[1], x + width / 2, y + width / 2];
})"""
LOGS = """return Object.fromEntries([...document.querySelectorAll("#logs tr")].slice(1).map(row =>
  [row.firstChild.textContent, [...row.querySelectorAll(".entry.committed")].map(cell => cell.dataset.command)]))"""


def link_of(scenario):
    return "run=" + base64.urlsafe_b64encode(json.dumps(scenario).encode()).decode().rstrip("=")


class Engine(BrowserTest):
    def setUp(self):
        if not hasattr(Engine, "course"):
            Engine.course = self.cli("scenario", "export", "all")
        shutil.rmtree(self.folder / "downloads", ignore_errors=True)
        self.browser.execute_cdp_cmd("Emulation.clearDeviceMetricsOverride", {})
        self.open(self.course, ready="nav a")
        self.browser.execute_script("localStorage.clear()")

    def with_role(self, role):
        return [name for name, own, _, _ in self.browser.execute_script(NODES) if own == role]

    def places(self):
        return {name: complex(x, y) for name, _, x, y in self.browser.execute_script(NODES)}

    def logs(self):
        return self.browser.execute_script(LOGS)

    def point(self, *places, kind="mouse"):
        """Press at the first place, and release at the last."""
        actions = webdriver.common.actions.action_builder.ActionBuilder(
            self.browser, mouse=webdriver.common.actions.pointer_input.PointerInput(kind, kind), duration=20)
        for i, place in enumerate(places):
            actions.pointer_action.move_to_location(place.real, place.imag)
            if i == 0:
                actions.pointer_action.pointer_down()
        actions.pointer_action.pointer_up()
        actions.perform()

    def choose(self, words, within="#menu"):
        buttons = self.browser.find_elements("css selector", f"{within} button")
        found = [each for each in buttons if each.text.startswith(words)]
        self.assertTrue(found, [each.text for each in buttons])
        found[0].click()

    def command(self, node, words, kind="mouse"):
        self.browser.execute_script("scrollTo(0, 0)")
        self.point(self.places()[node], kind=kind)
        self.choose(words)

    def play_until(self, condition):
        Select(self.find("#speed")).select_by_value("0.5")
        self.find("#play").click()
        self.wait(condition)
        if self.find("#play").get_attribute("title") == "Pause":
            self.find("#play").click()

    def download(self, name):
        path = self.folder / "downloads" / name
        self.wait(lambda: path.exists() and path.stat().st_size > 0)
        return path

    def is_solved(self):
        return self.find("#verdict").get_attribute("textContent").startswith("Solved")

    def hand_in(self, student):
        self.browser.execute_script("document.getElementById('hand-in').scrollIntoView({block: 'center'})")
        self.find("#hand-in").click()
        self.find("#student").send_keys(Keys.CONTROL, "a")
        self.find("#student").send_keys(student, Keys.ENTER)

    def test_the_first_steps_of_the_readme_and_the_same_run_on_the_desktop(self):
        self.find("nav a").click()
        self.wait(lambda: self.find(".node"))
        self.play_until(lambda: self.with_role("leader"))
        self.press("a")
        self.play_until(lambda: all(log == ["set x 1"] for log in self.logs().values()))
        first = self.with_role("leader")
        self.press("l")
        self.assertEqual(self.with_role("down"), first)
        self.play_until(lambda: self.with_role("leader"))
        self.press("h")
        self.play_until(lambda: self.logs()[first[0]] == ["set x 1"])

        old, places = self.with_role("leader")[0], self.places()
        before, own, mate, after = (places[f"S{(int(old[1]) + i - 1) % 5 + 1}"] for i in (-1, 0, 1, 2))
        self.point((before + own) / 2, (own + after) / 2, (mate + after) / 2)
        self.assertEqual(sorted(each.text for each in self.browser.find_elements("css selector", ".standing")),
                         ["majority, 3 of 5", "minority, 2 of 5"])
        self.play_until(lambda: len(self.with_role("leader")) == 2)
        self.press("w")
        self.assertIn("Why are there two leaders?", self.find("#answer").text)
        new = next(name for name in self.with_role("leader") if name != old)
        self.command(new, "Append at")
        self.assertIn("nextIndex", self.find("#inspector").text)
        self.command(old, "Append at")
        self.play_until(lambda: self.logs()[new] == ["set x 1", "set x 2"])
        self.assertEqual(self.logs()[old], ["set x 1"])
        self.press("h")
        self.play_until(lambda: self.logs()[old] == ["set x 1", "set x 2"] and "rejected" in self.find("#client").text)

        shown, address = self.find("#events").text, self.browser.current_url
        events = self.browser.execute_script("return player.film.events[player.frame]")
        self.find("#more").click()
        self.choose("Save this run")
        report = json.loads(self.cli("scenario", "run", self.download("run.json"), "--json"))
        self.assertIn(f'"events": {events},', json.dumps(report))
        self.open(self.course, address.split("#")[1])
        self.assertEqual(self.find("#events").text, shown)

    def test_playback_lingers_on_key_moments(self):
        self.open(self.course, "nodes=5&rules=basic&seed=1")
        # The page's clock and frames are ours, so that a busy machine changes nothing.
        durations = self.browser.execute_script("""
            let now = 0, next;
            performance.now = () => now;
            window.requestAnimationFrame = tick => (next = tick, 1);
            document.querySelector("#play").click();
            const durations = {};
            for (; now < 20000; now += 50, next()) {
              const text = document.querySelector("#caption .text").textContent;
              durations[text] = (durations[text] || 0) + 50;
            }
            return durations""")
        for words in ("starts an election", "votes for", "becomes leader"):
            self.assertGreaterEqual(max(time for text, time in durations.items() if words in text), 1500, durations)

    def test_rewind_undo_packets_rules_and_forms(self):
        self.open(self.course, "nodes=3&rules=basic&seed=2")
        self.command("S1", "Start an election")
        self.press(".")
        while not self.browser.find_elements("css selector", "#inspector summary"):
            self.press(".")
        self.find("#inspector summary").click()
        self.find("#inspector .plain").click()
        self.choose("Drop")
        self.assertTrue(self.find("#motion .lost"))
        self.press("z", "z")
        self.assertEqual(self.with_role("follower"), ["S1", "S2", "S3"])
        self.play_until(lambda: self.with_role("leader"))
        self.press(Keys.HOME)
        self.point(self.places()["S1"], self.places()["S2"])
        self.assertEqual((self.with_role("leader"), self.find("#faults").text), ([], "S1 → S2 cut"))
        self.find("#more").click()
        self.choose("Rules")
        self.find("[value=preVote]").click()
        self.choose("Close", "dialog")
        self.play_until(lambda: "pre-votes" in self.find("#events").get_attribute("textContent"))

        self.find("#more").click()
        self.choose("Command")
        titles = [option.text for option in Select(self.find("dialog select")).options]
        self.assertGreater(len(titles), 30)
        Select(self.find("dialog select")).select_by_visible_text("Add node")
        self.choose("OK", "dialog")
        self.assertEqual(len(self.places()), 4)

    def test_a_lesson_takes_commands_and_remembers_progress(self):
        self.open(self.course, "lesson=09-figure-8&step=1")
        self.command("S3", "Kill")
        self.assertEqual((self.with_role("down"), self.find("#next").text), (["S3"], "Back to the lesson"))
        self.find("#next").click()
        self.wait(lambda: self.find("#position").text == "1 of 6")
        self.press(Keys.END)
        Select(self.find("#language")).select_by_value("de")
        self.wait(lambda: self.browser.title.startswith("Abbildung 8"))
        self.open(self.course, ready="nav a")
        self.assertIn("✓ Abgeschlossen", self.find("nav [href*=figure-8]").text)

    def test_three_exercises_are_solved_and_graded(self):
        self.open(self.course, "lesson=e01-choose-the-leader")
        self.command("S4", "Start an election")
        self.open(self.course, "lesson=e01-choose-the-leader")  # The attempt is kept.
        self.play_until(self.is_solved)
        self.find("[name=question-0]").click()
        self.hand_in("007")

        self.open(self.course, "lesson=e03-two-leaders")
        self.find("#partition").click()
        self.assertEqual(self.browser.find_elements("css selector", "dialog select"), [])
        self.find(f"dialog [value={self.with_role('leader')[0]}]").click()
        self.choose("OK", "dialog")
        self.play_until(self.is_solved)
        self.hand_in("007")

        metrics = {"width": 390, "height": 780, "deviceScaleFactor": 1, "mobile": True}
        self.browser.execute_cdp_cmd("Emulation.setDeviceMetricsOverride", metrics)
        self.open(self.course, "lesson=e06-a-write-that-vanishes")
        self.command("S1", "Isolate", "touch")
        self.command("S1", "Append at", "touch")
        self.play_until(lambda: len(self.with_role("leader")) == 2)
        self.find("#heal").click()
        self.play_until(self.is_solved)
        self.hand_in("007")

        with zipfile.ZipFile(self.folder / "all.zip", "w") as archive:
            for name in ("e01-choose-the-leader", "e03-two-leaders", "e06-a-write-that-vanishes"):
                archive.write(self.download(f"{name}-007.json"), f"{name}.json")
        rows = json.loads(self.cli("grade", "e01", "all.zip", "--exercise", "e03", "--exercise", "e06", "--json"))
        self.assertEqual([(row["result"], row["hand_edited"]) for row in rows["submissions"]], [("solved", False)] * 3)
        self.assertNotEqual(rows["submissions"][0]["answers"], "none")

    def test_a_dropped_exercise_has_the_seed_of_its_student(self):
        exercise = json.loads((RESOURCES / "exercises/e03-two-leaders.json").read_text(encoding="utf-8"))
        exercise["title"], exercise["exercise"]["seedByStudent"] = "Own", True
        (self.folder / "own.json").write_text(json.dumps(exercise), encoding="utf-16")
        self.find("#file").send_keys(str(self.folder / "own.json"))
        self.wait(lambda: self.find("#student"))
        self.find("#student").send_keys(" ΟΔΥΣΣΕΎΣ  ıẞ Ｘ", Keys.ENTER)
        self.wait(lambda: self.find(".node"))
        self.command(self.with_role("leader")[0], "Isolate")
        self.play_until(self.is_solved)
        self.find("#hand-in").click()
        self.assertIn("Not every question", self.find("dialog").text)
        self.choose("Hand in", "dialog")
        handed_in = self.download("file-own-ΟΔΥΣΣΕΎΣ-ıẞ-Ｘ.json")
        row = json.loads(self.cli("grade", "own.json", handed_in, "--json"))["submissions"][0]
        self.assertEqual((row["result"], row["hand_edited"]), ("solved", False))

        self.browser.execute_script("localStorage.clear()")
        self.open(self.course, ready="nav a")
        self.find("#file").send_keys(str(handed_in))
        self.wait(self.is_solved)
        self.browser.refresh()
        self.wait(self.is_solved)

    def test_a_submission_continues_the_exercise_of_the_course(self):
        self.cli("scenario", "handout", "e01", "--solution", "--student", "ada", "-o", "ada.json")
        self.find("#file").send_keys(str(self.folder / "ada.json"))
        self.wait(self.is_solved)
        self.assertTrue(self.browser.current_url.endswith("#lesson=e01-choose-the-leader"))
        self.choose("Start over", "#caption")
        self.choose("Start over", "dialog")
        self.wait(lambda: not self.is_solved())

    def test_a_question_and_its_logs_fit_a_phone(self):
        metrics = {"width": 390, "height": 780, "deviceScaleFactor": 1, "mobile": True}
        self.browser.execute_cdp_cmd("Emulation.setDeviceMetricsOverride", metrics)
        self.open(self.course, "lesson=09-figure-8&step=4")
        logs, answers = self.find("#logs").rect, self.find(".answers").rect
        self.assertLess(answers["y"] + answers["height"] - logs["y"], 780 - self.find("footer").rect["height"])
        self.assertLessEqual(self.browser.execute_script("return document.documentElement.scrollWidth"), 390)

    def test_a_link_has_limits_and_its_text_stays_text(self):
        def run(until, **members):
            return link_of({"scenario": 1, "title": "t", "steps": [{"until": {"time": until}}], **members})

        for link, problem in (("run=AAAA", "damaged"), ("run=" + "A" * 100_001, "at most"), (run("2h"), "at most"),
                              (run("1h", cluster={"nodes": 9}), "at most")):
            self.open(self.course, link, ready="nav a")
            self.assertIn(problem, self.find("#notice").text)
        text = "<img src=x>"
        self.open(self.course, run("1s", schedule=[{"at": "0.5s", "do": "append", "entries": [text]}]))
        self.assertIn(text, self.find("#client").text)
        self.assertEqual(self.browser.find_elements("css selector", "img"), [])


if __name__ == "__main__":
    unittest.main()
