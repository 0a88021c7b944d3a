# SPDX-License-Identifier: MIT
"""Measures each caption of each lesson on small screens. usage: lesson_test.py RAFTARIUM_CLI"""
import unittest
from urllib.parse import quote_plus

from browser import TRIES_EVERY_SEED, CourseTest

# For each screen, the least width and height of the picture.
SCREENS = {(390, 664): (390, 235), (375, 700): (375, 270), (1366, 654): (640, 470)}
FIGURE_8 = "1 2 4 / 1 2 / 1 2 / 1 / 1 3"

# Shows each caption of the given lessons and of their variants, and of the runs that refute wrong answers.
MEASURE = """const [links, language, [leastWidth, leastHeight], done] = arguments;
const isInView = element => {
  const {left, right, top, bottom} = element.getBoundingClientRect();
  return left >= 0 && right <= innerWidth &&
    [top + 2, bottom - 2].every(y => element.contains(document.elementFromPoint((left + right) / 2, y)));
};
const problems = [];
let captions = 0;
async function measure(link) {
  await visit(link);
  for (let step = -1; step < player.captions.length; ++step, ++captions) {
    player.seekStep(step);
    player.drawStory();
    pointBelow();
    const needed = [...document.querySelectorAll("#stage, #caption > :not(:empty), #next")];
    const hidden = needed.filter(each => !isInView(each)).map(each => each.id || each.className || each.textContent);
    const forLogs = player.hasLongLogs && innerWidth > 1000 ? 70 : 0;
    if (stage.clientWidth + forLogs < leastWidth || stage.clientHeight < leastHeight) {
      if (!byId("sheet").offsetHeight) hidden.push("a readable picture");
    }
    if (hidden.length > 0) problems.push(`${link}&step=${step + 1}: ${hidden}`);
  }
}
(async () => {
  await speak(language);
  for (const link of links.map(each => new URLSearchParams(each))) {
    await measure(link);
    const refutations = player.captions.flatMap(({question}) => question?.answers.map(each => each.plays) || []);
    for (const variant of new Set([...player.story.variants.slice(1).map(each => each.id), ...refutations])) {
      link.set("variant", variant);
      if (variant) await measure(link);
    }
  }
})().then(() => done([captions, problems]), error => done([0, [String(error)]]))"""


class Lessons(CourseTest):
    def links(self):
        lessons = self.browser.execute_script(
            "return course.chapters.flat().filter(each => !each.isExercise).map(each => each.id)")
        shown = [f"show={show}&index=2&term=2" for show in ("run", "keeps", "loses")]
        return [*(f"lesson={name}&seed=1" for name in lessons),
                *(f"lesson=31-practice&seed={seed}" for seed in (2, 3, 7)),
                *(f"logs={quote_plus(FIGURE_8)}&{each}" for each in shown)]

    def test_the_whole_caption_and_a_readable_picture_are_in_view(self):
        self.open(self.course)
        self.browser.set_script_timeout(600)
        # German is the longest, and 770 pixels is the least height at which a phone shows all its bars.
        cases = [(*each, language) for each in SCREENS.items() for language in ("de", "zh_CN", "en")]
        cases = [((390, 770), (390, 235), "de"), *cases] if TRIES_EVERY_SEED else [cases[0], cases[-1]]
        for screen, picture, language in cases:
            with self.subTest(screen=screen, language=language):
                self.resize(*screen)
                captions, problems = self.browser.execute_async_script(MEASURE, self.links(), language, picture)
                self.assertEqual(problems, [])
                self.assertGreater(captions, 300)

    def test_each_way_to_a_variant_opens_it_where_it_differs(self):
        self.open(self.course)
        for way in (".endings button", "#next", "#variant option:last-child"):
            self.follow("lesson=07-figure-7&step=7")
            self.find(way).click()
            self.wait(lambda: self.browser.current_url.endswith("variant=by-terms&step=4"))

    def test_next_plays_the_way_and_a_second_click_skips_it(self):
        self.prefer_motion("no-preference")
        self.open(self.course, "lesson=07-figure-7&step=4")
        self.find("#answer-2").click()
        self.find("#next").click()
        self.wait(lambda: "S2 receives" in self.find("#caption").text)
        self.assertIn("from S1 to S2", self.find("#logs").text)
        self.find("#next").click()
        self.assertIn("took 19 rejections", self.find("#caption").text)

    def test_commits_of_the_user_are_told_at_any_speed(self):
        self.open(self.course, "lesson=07-figure-7&step=7")
        told = self.browser.execute_script("""const append = () => {
            COMMANDS.append(player, {});
            player.advance(player.film.end + 2e5);
            player.seek(Infinity);
          };
          append();
          const narration = new Narration(player.film, player.frame);
          append();
          append();
          return [0, 1000, 9000].map(now => {
            narration.advance(player.frame, now, false);
            return narration.wordsOf(narration.shown);
          })""")
        self.assertEqual(told[:2], ["S1 commits entries 13 to 14."] * 2)
        self.assertIn("accepted at index 14", told[2])

    def test_an_explanation_below_the_edge_is_pointed_at(self):
        self.resize(390, 580)
        self.open(self.course, "lesson=20-partial-connectivity&step=1")
        self.assertFalse(self.find("#below").is_displayed())
        self.find("#next").click()
        self.wait(lambda: self.find("#below").is_displayed())
        self.find("#below").click()
        self.wait(lambda: not self.find("#below").is_displayed())

    def test_a_command_on_a_short_phone_brings_the_picture_and_the_controls_into_view(self):
        self.resize(390, 664)
        self.open(self.course, "lesson=09-figure-8&step=7")
        self.choose("Append", "#commands")
        for selector in ("#commands", "#stage", "footer"):
            top, bottom = self.browser.execute_script(
                "const {top, bottom} = arguments[0].getBoundingClientRect(); return [top, bottom]", self.find(selector))
            self.assertTrue(0 <= top < bottom <= 664.5, selector)


if __name__ == "__main__":
    unittest.main()
