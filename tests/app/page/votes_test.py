# SPDX-License-Identifier: MIT
"""Checks the page's arrows, seats and view Votes. usage: votes_test.py RAFTARIUM_CLI"""
import json
import random
import re
import unittest

from browser import CourseTest
from selenium.webdriver.common.keys import Keys

FREE = "nodes=5&rules=basic&seed=1"
# For each column its title, and each row's classes and words. The last row is the outcome.
GRID = """return [...document.querySelectorAll("#vote-grid th[scope=col]")].map((head, i) => [
  head.firstChild.textContent, [...document.querySelectorAll("#vote-grid :is(tbody, tfoot) tr")]
    .map(row => row.cells[i + 1].firstChild).map(cell => [cell.classList[0], cell.textContent])])"""
FOCUSED = "return [document.activeElement.dataset.column, document.activeElement.dataset.row].map(Number)"
ARROW = "[each.dataset.node, each.dataset.to, each.classList[1]]"
NAMES = ["S1", "S2", "S3", "S4", "S5"]


class Votes(CourseTest):
    def front(self):
        return self.each("#log-panel:not([hidden]) [role=tab][aria-selected=true]")

    def record(self, *arguments):
        self.cli("lab", "--nodes", "5", "--trace", "run.raftlog", "--force", *arguments)
        lines = (self.folder / "run.raftlog").read_text(encoding="utf-8").splitlines()
        self.open(self.cli("trace", "export", "run.raftlog", "--format", "html"))
        self.find("#votes-tab").click()
        return [json.loads(line) for line in lines[1:-1]]

    def elect(self):
        self.open(self.course, FREE)
        self.script("player.advance(1e6); player.seek(Infinity); player.pause()")
        self.find("#votes-tab").click()

    def test_cells_and_arrows_agree_with_the_events(self):
        events = self.record("--for", "6s", "--seed", "3", "--rules", "basic", "--loss", "45%", "--delay", "12ms")
        votes = [each for each in events if each["kind"] == "vote"]
        looks = set()
        # In no order, so that the view is also rewound.
        for time in random.Random(1).sample([each["t"] + later for each in votes for later in (0, 15000)], 30):
            self.follow(f"t={time / 1e6:.7f}")
            past = [each for each in events if each["t"] <= time]
            granted = {(each["term"], each["node"]): each["candidate"] for each in votes
                       if each["t"] <= time and each["granted"]}
            denied = {(each["node"], each["candidate"]) for each in votes if each["t"] <= time and not each["granted"]}
            won = {each["term"]: each["node"] for each in past if each["kind"] == "role" and each["to"] == "leader"}
            terms = []
            for title, (*cells, outcome) in self.script(GRID):
                first, _, last = title.partition("–")
                terms += range(int(first), int(last or first) + 1)
                if last:
                    continue
                for name, (look, words) in zip(NAMES, cells):
                    looks.add(look)
                    candidate = granted.get((int(first), name))
                    if candidate:
                        self.assertEqual(words, "itself" if candidate == name else f"for {candidate}", time)
                    else:
                        self.assertIn(look, ("denied", "silent"), time)
                self.assertEqual(outcome[1] if outcome[0] == "won" else None,
                                 f"{won[int(first)]} won" if int(first) in won else None, time)
            self.assertEqual(terms, sorted({term for term, _ in granted})[-len(terms):], time)

            own = {each["node"]: each["to"] for each in past if each["kind"] == "term"}
            arrows = self.each("#cluster .ballot", ARROW)
            for voter, candidate, look in arrows:
                looks.add(look)
                if look == "denied":
                    self.assertIn((voter, candidate), denied, time)
                else:
                    self.assertEqual(granted[own[voter if look == "wasted" else candidate], voter], candidate, time)
            for candidate in self.with_role("candidate"):
                self.assertEqual({voter for voter, to, look in arrows if to == candidate and look in
                                  ("cast", "received", "missed")} | {candidate},
                                 {voter for (term, voter), to in granted.items()
                                  if (term, to) == (own[candidate], candidate)}, time)
                self.assertEqual(set(self.each(f".node[data-node={candidate}] .seat.taken")) - {candidate},
                                 {voter for voter, to, look in arrows if (to, look) == (candidate, "received")}, time)
                self.assertEqual(len(self.each(f".node[data-node={candidate}] .seat")), 3)
        self.assertLessEqual({"itself", "voted", "silent", "cast", "received", "missed"}, looks)

    def test_a_film_misses_no_change_of_an_earlier_column(self):
        self.record("--for", "12s", "--seed", "2", "--loss", "55%", "--delay", "40ms", "--kill", "S2@3s")
        for time in 4, 8, 11:
            grids = []
            for begin in 0, time:  # A film that begins there makes all its columns at once.
                self.open(self.cli("trace", "export", "run.raftlog", "--format", "html", "--from", f"{begin}s"),
                          f"t={time}")
                self.find("#votes-tab").click()
                grids.append(self.each("#vote-grid :is(td, th)", "each.outerHTML"))
            self.assertEqual(*grids)
        self.assertIn("pre-vote", [title for title, _ in self.script(GRID)])

    def test_a_disruptive_server_takes_one_column(self):
        self.record("--for", "6s", "--rules", "basic", "--isolate", "follower-1@500ms")
        self.follow("t=6")
        titles = [title for title, _ in self.script(GRID)]
        self.assertEqual(len(titles), 3)
        self.assertRegex(titles[1], r"^2–\d\d$")

    def test_a_long_history_shows_its_end_first(self):
        self.record("--for", "30s", "--rules", "basic", "--loss", "70%")
        self.follow("t=30")
        before = self.script(GRID)
        self.assertLess(self.each("#vote-grid", "each.scrollWidth - each.scrollLeft - each.clientWidth")[0], 2)
        self.script("document.querySelector('#vote-grid > button').click()")
        after = self.script(GRID)
        self.assertGreater(len(after), len(before))
        self.assertEqual(after[-len(before):], before)

    def test_a_free_run_shows_votes_during_an_election_until_the_user_chooses(self):
        self.open(self.course, FREE)
        self.assertEqual(self.front(), ["Votes"])
        places = self.places()
        self.script("player.advance(2e6); player.seek(Infinity); player.pause()")
        self.assertEqual(self.front(), ["Logs"])
        self.assertEqual(self.places(), places)
        self.find("#logs-tab").send_keys(Keys.ARROW_RIGHT)
        self.assertEqual([self.front(), self.script("return document.activeElement.id")], [["Votes"], "votes-tab"])
        self.press(Keys.ARROW_LEFT)
        self.script("player.seek(0); player.pause()")
        self.assertEqual(self.front(), ["Logs"])

    def test_the_timers_of_a_fresh_cluster_race(self):
        self.open(self.course, FREE)
        left = {name: int(time.split()[0]) for name, time in zip(NAMES, self.each("#race time"))}
        self.assertTrue(all(150 <= each <= 300 for each in left.values()), left)
        first = min(left, key=left.get)
        self.assertEqual(self.each("#race .first b"), [first])
        self.script("player.advance(1e5); player.seek(1e5); player.pause()")
        self.assertEqual(self.each("#race time"), [f"{each - 100} ms" for each in left.values()])
        self.script(f"player.advance({left[first]}e3); player.seek(Infinity); player.pause()")
        self.assertIn(first, self.with_role("candidate"))

    def test_a_lesson_chooses_the_tab(self):
        steps = [{"caption": "a"}, {"until": {"event": "role", "to": "leader"}, "caption": "b"},
                 {"caption": "c", "view": "logs"}, {"caption": "d"}, {"caption": "e", "view": "votes"},
                 {"caption": "f", "show": ["roles", "terms"]}, {"caption": "g", "view": "logs"}]
        for program in self.programs():
            self.open(self.lesson(steps, program, panels=["votes", "logs"]), "step=1")
            self.assertEqual(self.front(), ["Votes"])
            self.find("#logs-tab").click()
            fronts = []
            for step in range(2, 8):
                self.press(Keys.ARROW_RIGHT)
                self.wait(lambda: self.find("#position").text.startswith(str(step)))
                fronts.append("".join(self.front()))
                if step == 3:
                    self.find("#votes-tab").click()
                if step == 6:
                    self.assertEqual([self.find(each).is_displayed() for each in ("#vote-grid", "#race", "#logs-tab")],
                                     [True, False, False])
            self.assertEqual(fronts, ["Logs", "Logs", "Votes", "Votes", "Votes", ""])

    def test_a_lesson_that_has_not_introduced_votes_has_no_arrows(self):
        steps = [{"do": [{"do": "time-out", "node": "S1"}]},
                 {"until": {"event": "vote", "node": "S2"}, "caption": "a", "show": ["roles"]},
                 {"caption": "b", "show": ["roles", "votes"]}]
        for program in self.programs():
            self.open(self.lesson(steps, program), "step=1")
            self.assertEqual(self.each("#cluster :is(.ballot, .seats)"), [])
            self.follow("step=2")
            self.press("2")  # A selection hides no arrow.
            self.assertIn("S2 voted for S1", self.each("#cluster .ballot[data-node=S2]", "each.ariaLabel")[0])
            self.assertEqual(self.each("#cluster .seat"), ["S1", ""])

    def test_a_click_goes_to_the_vote_and_w_asks_why(self):
        self.elect()
        voter, candidate = re.search(r"(S\d) voted for (S\d)", self.each("td:has(.voted)", "each.title")[0]).groups()
        self.tap("#vote-grid .voted")
        self.assertLess(self.script("return player.time"), 4e5)
        self.assertEqual(self.each(f"#cluster .ballot[data-node={voter}]", ARROW), [[voter, candidate, "cast"]])
        self.press("w")
        self.assertRegex(self.each("#answer option")[0], f"Why did {voter} .*{candidate}")

    def test_the_grid_works_by_keyboard(self):
        self.elect()
        self.find("#votes-tab").send_keys(Keys.TAB)
        last = len(self.script(GRID)) - 1
        self.assertEqual(self.script(FOCUSED), [last, 0])
        self.press(*[Keys.ARROW_DOWN] * 6)
        self.assertEqual([self.script(FOCUSED), self.script("return player.time")], [[last, 5], 1e6])
        self.assertIn("became leader", self.script("return document.activeElement.ariaLabel"))
        self.press(Keys.ENTER)
        self.assertEqual(self.script(FOCUSED), [last, 5])
        self.assertLess(self.script("return player.time"), 1e6)
        self.press("w")
        self.assertIn(self.with_role("leader")[0], self.each("#answer option")[0])

    def test_a_node_sees_only_its_own_vote_and_timer(self):
        self.elect()
        follower = self.with_role("follower")[0]
        self.script(f"player.viewpoint.choose('{follower}')")
        cells = dict(zip(NAMES, self.script(GRID)[-1][1]))
        self.assertEqual(cells.pop(follower)[0], "voted")
        self.assertEqual([words for _, words in cells.values()].count("?"), 3)
        self.assertEqual(self.each("#race li:has(time) b"), [follower])


if __name__ == "__main__":
    unittest.main()
