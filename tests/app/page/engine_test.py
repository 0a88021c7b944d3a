# SPDX-License-Identifier: MIT
"""Uses the Lab in an exported page, with real clicks. usage: engine_test.py RAFTARIUM_CLI"""
import base64
import json
import unittest

from browser import RESOURCES, CourseTest
from selenium.webdriver import ActionChains
from selenium.webdriver.common.keys import Keys
from selenium.webdriver.support.ui import Select

LOGS = """return Object.fromEntries([...document.querySelectorAll("#logs tbody tr")].map(row =>
  [row.firstChild.textContent, [...row.querySelectorAll(".entry.committed")].map(cell => cell.dataset.command)]))"""
PLACE = "const {x, y} = document.querySelector(arguments[0]).getBoundingClientRect(); return [x, y].map(Math.round)"


def link_of(scenario):
    return "run=" + base64.urlsafe_b64encode(json.dumps(scenario).encode()).decode().rstrip("=")


class Engine(CourseTest):
    def logs(self):
        return self.browser.execute_script(LOGS)

    def assert_stays(self, selector, use=None):
        """The control is at the same place on the screen after it was used."""
        control = self.find(selector)
        self.browser.execute_script("arguments[0].scrollIntoView({block: 'center'})", control)
        before = self.browser.execute_script(PLACE, selector)
        use(control) if use else control.click()
        self.wait(lambda: self.find("body:not([aria-busy])"))
        self.assertEqual(self.browser.execute_script(PLACE, selector), before, (selector, self.browser.current_url))

    def test_the_first_steps_of_the_readme_and_the_same_run_on_the_desktop(self):
        self.open(self.course, ready="nav a")
        self.find("#free").click()
        self.play_until(lambda: self.with_role("leader"))
        self.press("a")
        self.play_until(lambda: all(log == ["set x 1"] for log in self.logs().values()))
        first = self.with_role("leader")
        self.press("l")
        self.assertEqual(self.with_role("down"), first)
        self.assertEqual(self.find("#summary .status").text, "Cannot commit\nno leader")
        self.play_until(lambda: self.with_role("leader"))
        self.press("h")
        self.play_until(lambda: self.logs()[first[0]] == ["set x 1"])

        old, places = self.with_role("leader")[0], self.places()
        before, own, mate, after = (places[f"S{(int(old[1]) + i - 1) % 5 + 1}"] for i in (-1, 0, 1, 2))
        self.point((before + own) / 2, (own + after) / 2, (mate + after) / 2)
        self.assertEqual(sorted(self.each(".standing")),
                         ["majority, 3 of 5", "minority, 2 of 5"])
        self.play_until(lambda: len(self.with_role("leader")) == 2)
        self.assertRegex(self.find("#summary .status").text, f"S. can commit\n{old} also acts as leader")
        self.find("#summary .status button").click()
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
        self.choose("Save as scenario")
        report = json.loads(self.cli("scenario", "run", self.download("run.json"), "--json"))
        self.assertIn(f'"events": {events},', json.dumps(report))
        self.open(self.course, address.split("#")[1])
        self.assertEqual(self.find("#events").text, shown)

    def test_an_outage_ends_with_its_headline(self):
        self.open(self.course, "nodes=5&rules=basic&seed=1")
        self.play_until(lambda: self.with_role("leader"))
        self.press("a")
        self.play_until(lambda: all(log == ["set x 1"] for log in self.logs().values()))
        leader = self.with_role("leader")[0]
        self.press("l")
        self.play_until(lambda: "No commits" in self.find("#events").text)
        self.assertRegex(self.find("#caption .text").text, rf"No commits for \d+\sms after the crash of {leader}\.$")

    def test_seen_as_a_node_a_stranded_leader_learns_the_new_term_only_from_a_message(self):
        self.open(self.course, "nodes=3&rules=basic&seed=1")
        self.play_until(lambda: self.with_role("leader"))
        old = self.with_role("leader")[0]
        self.command(old, "Isolate")
        self.play_until(lambda: len(self.with_role("leader")) == 2)
        self.command(old, f"See as {old}")
        self.assertIn(f"What {old} knows", self.find("#viewpoint").text)
        self.assertEqual(self.each(".node.leader .name"), [old])
        self.assertEqual(len(self.each(".node.hearsay")), 2)
        self.assertEqual(self.each(".standing, .stranded, .link.cut"), [])
        self.assertFalse(self.find("#events").is_displayed() or self.find("#inspector").is_displayed())

        ActionChains(self.browser).key_down("t").perform()
        self.assertEqual(len(self.each(".node.leader")), 2)
        ActionChains(self.browser).key_up("t").perform()
        self.assertEqual(len(self.each(".node.leader")), 1)
        self.press("h")
        for _ in range(12):
            if "learned term 2 from" in self.find("#stage").text:
                break
            self.assertEqual(self.each(".node.leader .name"), [old])
            self.press(".")
        self.assertIn(f"{old} receives", self.find("#caption").text)
        self.assertEqual(self.each(".node.follower .name"), [old])
        self.press(Keys.ESCAPE)
        self.assertEqual(self.each(".node.hearsay"), [])

    def click_ring(self, node, kind="mouse"):
        self.browser.execute_script("scrollTo(0, 0)")
        self.tap(f"[data-node={node}] .ring .sign", kind)

    def test_elections_by_hand(self):
        self.open(self.course, "nodes=3&rules=basic&seed=1")
        self.find("#by-hand").click()
        self.press("h")
        self.play_until(lambda: self.browser.execute_script("return player.time > 7e5"))
        self.assertEqual(self.find("#summary .status").text, "Cannot commit\nno leader: elections by hand")
        self.assertEqual(self.each(".timer"), [])
        self.click_ring("S2")
        self.assertEqual(self.with_role("candidate"), ["S2"])
        self.play_until(lambda: self.with_role("leader") == ["S2"])
        self.open(self.course, self.browser.current_url.split("#")[1])
        self.assertTrue(self.find("#by-hand").is_selected())
        self.find("#by-hand").click()
        self.assertEqual(len(self.each(".timer")), 2)
        self.press("z")
        self.assertTrue(self.find("#by-hand").is_selected())
        self.open(self.course, "lesson=e01-choose-the-leader")
        self.assertFalse(self.find("#by-hand").is_displayed())

    def test_an_experiment_in_a_lesson_is_narrated_and_gets_the_room_of_the_caption(self):
        self.resize(900, 800)  # In a wider window, the caption stands beside the picture.
        self.open(self.course, "lesson=09-figure-8&step=1")
        height = self.find("#stage").rect["height"]
        self.press("l")
        self.assertGreater(self.find("#stage").rect["height"], height + 40)
        self.click_ring("S3")
        self.play_until(lambda: "No commits for" in self.find("#caption").text)
        self.assertEqual(self.with_role("leader"), ["S3"])
        self.assertIn("S3 becomes leader", self.find("#events").get_property("textContent"))

    def test_what_release_0_5_0_wrote_replays_as_before(self):
        """Each file pins a timeout that would depose the leader if it counted from the next reset of the timer."""
        old = RESOURCES.parent / "tests/app/page/release-0.5.0"
        self.cli("trace", "replay", old / "pinned.raftlog")
        self.assertIn("b93f95547d0869d1", self.cli("scenario", "run", old / "exercise.json", "--json"))
        self.assertIn("Solved: 1 of 1", self.cli("grade", old / "exercise.json", old / "submission.json"))
        self.open(self.course, (old / "link.txt").read_text().strip())  # from the lesson on Figure 8
        self.assertEqual(self.browser.execute_script("return player.film.events[player.frame]"), 263)
        self.assertEqual((self.with_role("leader"), self.find("#by-hand").is_selected()), (["S1"], False))
        attempt = base64.urlsafe_b64encode((old / "submission.json").read_bytes()).decode().rstrip("=")
        self.open(self.course, f"file={attempt}")
        self.assertIn("Solved at", self.find("#caption").text)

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
        self.assertTrue(self.each("#motion .lost"))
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
        self.wait(lambda: self.find("#position").text.startswith("1 of"))
        self.finish_lesson()
        Select(self.find("#language")).select_by_value("de")
        self.wait(lambda: self.browser.title.startswith("Abbildung 8"))
        self.open(self.course, ready="nav a")
        self.assertIn("✓ Abgeschlossen", self.find("nav [href*=figure-8]").text)

    def test_the_first_screen_says_what_raft_is_and_offers_three_ways_in(self):
        for size, parts in (((1280, 720), "#welcome h2, #ways a, #stage, nav .path li:first-child"),
                            ((390, 664), "#welcome h2, #ways a, #stage")):
            self.resize(*size)
            self.open(self.course, ready="#learn")
            self.assertTrue(self.find("#welcome h2").text.startswith("Raft is "))
            self.assertEqual(self.out_of_view(parts), [])
        path = json.loads((RESOURCES / "course/course.json").read_text(encoding="utf-8"))["path"]
        minutes = sum(stop["minutes"] for stop in path)
        self.assertEqual(self.find("#learn").text, f"Start the course\n{len(path)} stops, about {minutes} minutes")
        for way, title in (("learn", "One server"), ("free", "Play freely"), ("break", "Vote twice")):
            self.follow("contents")
            self.find(f"#{way}").click()
            self.wait(lambda title=title: self.browser.title == title)
        self.follow("lesson=00-intro-1-one-server&path=1")
        self.assertFalse(self.find("#commands").is_displayed())
        self.finish_lesson()
        self.follow("contents")
        self.assertRegex(self.find("#learn").text, rf"^Continue at stop 2\n.* of {minutes} minutes left$")

    def test_the_opening_film_has_few_sentences_and_time_to_read_them(self):
        self.open(self.course, ready="#learn")
        *scenes, (end, _) = self.browser.execute_script("""return [...opening.scenes, {time: opening.film.end}]
            .map(({time}) => (opening.seek(time), opening.draw(true),
                              [time / 1e6 / speed.value, headline.innerText]))""")
        self.assertEqual(len({text for _, text in scenes}), 4)
        for (start, text), (until, _) in zip(scenes, [*scenes[1:], (end, "")]):
            self.assertGreater((until - start) * 4, len(text.split()), text)  # four words a second

    def test_a_phone_shows_the_goal_and_the_commands(self):
        self.resize(390, 664)
        self.open(self.course, "nodes=5&rules=basic&seed=1")
        self.assertEqual(self.out_of_view("#append, #killLeader, #partition, #heal, #more, #stage, #play"), [])
        for exercise in self.browser.execute_script(
                "return course.chapters.flat().filter(each => each.isExercise && !each.isChallenge).map(x => x.id)"):
            self.follow(f"lesson={exercise}")
            parts = "#caption .text, .goal li, #needed button, #commands > :not([hidden], #needed, #killLeader)"
            self.assertEqual(self.out_of_view(parts), [], exercise)

    def out_of_view(self, selector):
        """The parts that are hidden or covered, or that need scrolling."""
        return self.browser.execute_script("""
            const all = [...document.querySelectorAll(arguments[0])];
            return all.length === 0 ? ["nothing matches"] : all.filter(each => {
                const {left, right, top, bottom} = each.getBoundingClientRect();
                return [[left + 10, top + 3], [right - 10, bottom - 3]]
                    .some(([x, y]) => !each.contains(document.elementFromPoint(x, y)));
            }).map(each => each.id || each.textContent);""", selector)

    def test_the_contents_open_below_a_moving_cluster(self):
        self.prefer_motion("no-preference")
        self.open(self.course, ready="nav a")
        self.assertFalse(self.find("#loading").is_displayed() or self.find("#unsupported").is_displayed())
        stage = self.find("#stage").rect
        self.assertLess(stage["y"] + stage["height"], min(self.find("nav").rect["y"], 600))
        self.wait(lambda: self.with_role("leader"))
        self.assert_stays("#opening-play")
        self.assertEqual(self.browser.execute_script("return opening.animation"), 0)
        badges = self.browser.execute_script(
            "return [...document.querySelectorAll('a:has(.badge):not(.path a)')].map(a => a.hash)")
        self.assertEqual(sorted(badges), sorted(f"#lesson={path.stem}" for path in RESOURCES.glob("exercises/*.json")))
        self.browser.execute_script("opening.seek(Infinity)")
        self.find("#opening-play").click()
        self.wait(lambda: not self.with_role("leader"))  # It has begun again.
        self.find("#stage").click()
        self.assertEqual(self.browser.title, "Play freely")
        self.wait(lambda: self.with_role("leader"))

    def test_a_click_gives_the_advice_of_why(self):
        self.open(self.course, "nodes=3&rules=basic&seed=1")
        for _ in range(2):
            self.play_until(lambda: self.with_role("leader"))
            killed = self.with_role("leader")[0]
            self.press("l")
        self.press("w")
        self.assertIn("1 of 3 voters running", self.find("#answer").text)
        self.choose(f"Restart {killed}", "#answer")
        self.play_until(lambda: self.with_role("leader"))

    def test_why_answers_the_same_whatever_was_asked_before(self):
        self.open(self.course, "nodes=3&rules=basic&seed=1")
        script = """const [asksEarlier] = arguments;
        const at = time => ({time, event: Number.MAX_SAFE_INTEGER, question: 0});
        const suffer = (verb, time) => {
          engine.call("advance", {time});
          for (const node of ["leader", "S2", "S3"])
            engine.call("give", {...at(time), command: JSON.stringify({do: verb, node})});
        };
        engine.call("cluster", {nodes: 3, seed: 1, rules: "basic"});
        if (asksEarlier) {
          suffer("pause", 1e6);
          engine.call("advance", {time: 2e6});
          engine.call("why", at(2e6));
          engine.call("cluster", {nodes: 3, seed: 1, rules: "basic"});
        }
        suffer("kill", 2e6);
        for (const time of [3e6, 4e6]) {
          engine.call("advance", {time});
          if (asksEarlier) engine.call("why", at(time));
        }
        return engine.call("why", at(4e6)).reasons.map(reason => reason.text).join()"""
        answer = self.script(script, False)
        self.assertRegex(answer, "Checked in the Lab: .*crash")
        self.assertEqual(self.script(script, True), answer)

    def test_no_control_moves_when_it_is_used(self):
        self.open(self.course)
        for size in ((1024, 700), (390, 844)):
            self.resize(*size)
            for link, selectors in (
                    ("lesson=00-intro-4-terms&step=99", ["#previous"]),
                    ("lesson=09-figure-8&step=5", ["#next", "#answer-0", "#answer-1", "#next", "#append"]),
                    ("lesson=e01-choose-the-leader", ["[name=question-0]", *["details ~ details summary"] * 2]),
                    ("nodes=5&rules=basic&seed=1", ["#append", "#forward", "#undo", *["#legend-panel summary"] * 2])):
                self.follow(link)
                for selector in selectors:
                    self.assert_stays(selector)
            self.follow("lesson=00-intro-4-terms&step=99")
            self.assert_stays("#next")  # The next lesson has a side panel.
            self.follow("lesson=09-figure-8&t=0.005")
            self.assert_stays("#inspector summary")
            self.assert_stays("#inspector .plain")
            self.press(Keys.ESCAPE, "w")
            self.assert_stays("#answer select", lambda box: Select(box).select_by_index(1))
            self.assert_stays("#variant", lambda box: Select(box).select_by_index(1))
            self.find("#more").click()
            self.choose("Command")
            self.assert_stays("dialog select", lambda box: Select(box).select_by_visible_text("Partition"))
            self.assert_stays("dialog .primary")  # No node is checked, so the problem appears.
            self.choose("Cancel", "dialog")

    def test_nothing_answers_an_open_question_and_the_end_offers_the_variants(self):
        self.open(self.course, "lesson=09-figure-8&step=7")
        self.press("w")
        self.assertIn("question first", self.find("#answer").text)
        self.assertNotRegex(self.find("#stage").text + self.find("#summary").text, "majority|minority|an commit")
        self.find("#next").click()
        self.assertIn("majority", self.find("#stage").text)
        self.assertNotIn("question first", self.find("#answer").text)
        self.follow("lesson=09-figure-8&step=11")
        self.choose("Figure 8 (e)", "#caption")
        self.wait(lambda: self.find("#variant").get_property("value") == "e")

    def test_a_selected_message_shows_the_checks_of_its_receiver(self):
        self.open(self.course, "lesson=09-figure-8&t=0.005")
        self.find("#inspector summary").click()
        self.find("#inspector .plain").click()
        self.assertIn("appear here when the message arrives", self.find("#inspector").text)
        self.press(Keys.ESCAPE)
        self.choose("Go to its arrival", "#inspector")
        self.assertRegex(self.find("#inspector").text, r"S\d receives “RequestVote” from S1")
        self.assertRegex(self.find(".checks").text, r"(?s)adopt the term.*votedFor is empty.*grant the vote$")

    def test_a_link_has_limits_and_its_text_stays_text(self):
        def run(until, **members):
            return link_of({"scenario": 1, "title": "t", "steps": [{"until": {"time": until}}], **members})

        self.open(self.course)
        for link, problem in (("run=AAAA", "damaged"), ("run=" + "A" * 100_001, "at most"), (run("2h"), "at most"),
                              (run("1h", cluster={"nodes": 9}), "at most"), ("file=AAAA", "damaged")):
            self.follow(link)
            self.assertIn(problem, self.find("#notice").text)
        text = "<img src=x>"
        self.follow(run("1s", schedule=[{"at": "0.5s", "do": "append", "entries": [text]}]))
        self.assertIn(text, self.find("#client").text)
        self.assertEqual(self.browser.find_elements("css selector", "img"), [])


if __name__ == "__main__":
    unittest.main()
