# SPDX-License-Identifier: MIT
"""Checks by geometry that the page's picture can be read. usage: picture_test.py RAFTARIUM_CLI"""
import shutil
import unittest

from browser import CLI, TRIES_EVERY_SEED, CourseTest
from selenium.webdriver.common.keys import Keys

# The texts of the picture and the logs, except for names, roles, terms and cells.
LABELS = """const labelsShown = () => [...document.querySelectorAll(
  "#stage p:not(#client), .request, .distance text, .message .caption, #logs .line:not(.checks), #logs .checks > b")]
  .map(each => each.textContent).filter(text => /\\p{L}/u.test(text));
"""
# The labels at each caption, and at some steps behind it.
TOLD = LABELS + """return player.captions.flatMap((_, step) => {
  player.seekStep(step);
  player.pause();
  return [labelsShown(), ...Array.from({length: 12}, () => (player.takeStep(1), labelsShown()))];
})"""
# Shows each caption of each lesson, and compares what the browser has really drawn.
MEASURE = LABELS + """const [language, done] = arguments;
const boxOf = element => {
  const {left, right, top, bottom, height} = element.getBoundingClientRect();
  const rim = element.matches("text") ? height * 0.22 : 0.6; // A line of text is higher than its letters.
  return {left: left + 0.6, right: right - 0.6, top: top + rim, bottom: bottom - rim, isRound: element.matches(".back"),
    name: element.textContent.slice(0, 30) || element.getAttribute("class"), element};
};
const reaches = (disc, {left, right, top, bottom}) => {
  const [x, y] = [(disc.left + disc.right) / 2, (disc.top + disc.bottom) / 2];
  return !disc.isRound ||
    Math.hypot(Math.max(left - x, 0, x - right), Math.max(top - y, 0, y - bottom)) < x - disc.left;
};
const meet = (a, b) => a.left < b.right && b.left < a.right && a.top < b.bottom && b.top < a.bottom &&
  reaches(a, b) && reaches(b, a);
const PARTS = `.back, .crown, .label > text, .label :is(.cell, .stretch) > rect:first-child,
  .seat > rect, .seats .whole, .center text, .distance text, .message .caption, #stage p, #elections`;
// Whether a label, with a margin of so many pixels, reaches into what is painted for a side.
function meetsSide(label, side, margin) {
  const {x, y, width, height} = label.getBoundingClientRect();
  const [corner, shares] = [stage.getBoundingClientRect(), Array.from({length: 21}, (_, i) => i / 20)];
  return shares.flatMap(share => [[share, 0], [share, 1], [0, share], [1, share]]).some(([across, down]) => {
    const point = new DOMPoint(x - corner.x - margin + (width + 2 * margin) * across,
      y - corner.y - margin + (height + 2 * margin) * down);
    return side.isPointInFill(point) || side.isPointInStroke(point);
  });
}
let sideLabels = 0;
function misplacedLabels() {
  const sides = [...stage.querySelectorAll(".side")];
  return [...stage.querySelectorAll(".standing")].filter(label => {
    const own = picture.view.scene.partition.sides.findIndex(side => side.label === label.textContent);
    return label.style.visibility !== "hidden" && !picture.layout.ring.boxes && ++sideLabels &&
      sides.some((side, i) => meetsSide(label, side, i === own ? 4 : -2) !== (i === own));
  })
    .map(label => `${label.textContent} does not touch its side alone`);
}
function problemsOfPicture() {
  const edges = stage.getBoundingClientRect();
  const parts = [...stage.querySelectorAll(PARTS)].filter(each => getComputedStyle(each).visibility === "visible")
    .map(boxOf).filter(box => box.right > box.left);
  const lost = [...stage.querySelectorAll(`p:not(:empty, .standing, #faults${innerWidth < 500 ? ", #client" : ""})`)]
    .filter(each => each.style.visibility === "hidden");
  const tiny = [...stage.querySelectorAll(".label .cell > rect")]
    .some(each => each.getBoundingClientRect().height < 12);
  const named = labelsShown();
  return [...named.length > 6 ? [`too many labels: ${named}`] : [],
    ...lost.map(each => `${each.textContent} has no room`), ...misplacedLabels(),
    ...tiny || picture.layout.ring.hasOnlyNames ? ["tiny"] : [],
    ...parts.filter(box => box.left < edges.left || box.right > edges.right || box.top < edges.top ||
      box.bottom > edges.bottom || box.element.scrollWidth > box.element.offsetWidth)
      .map(box => `${box.name} is clipped`),
    ...parts.flatMap((a, i) => parts.slice(0, i).filter(b => meet(a, b)).map(b => `${a.name} covers ${b.name}`))];
}
const problems = [];
let captions = 0;
(async () => {
  await speak(language);
  for (const {id} of course.chapters.flat().filter(each => !each.isExercise)) {
    await visit(new URLSearchParams({lesson: id, seed: 1}));
    for (const caption of player.captions) caption.stage = "cluster"; // The reader may choose it at any caption.
    for (let step = 0; step < player.captions.length; ++step, ++captions) {
      player.seekStep(step);
      player.replies[step]?.reveal(); // An open question hides the labels of sides.
      player.drawStory();
      measureStage();
      player.draw(true);
      followLogs();
      problems.push(...problemsOfPicture().map(problem => `${id}, step ${step + 1}: ${problem}`));
    }
  }
  if (sideLabels < 20) problems.push(`only ${sideLabels} sides have a label`);
})().then(() => done([captions, problems]), error => done([0, [String(error)]]))"""


class Pictures(CourseTest):
    def test_a_still_shows_what_its_lesson_is_about(self):
        self.open(self.course, "lesson=02-split-vote&step=3")
        self.assertEqual(self.each("#cluster .seat"), ["S1", "", "", "S2", "", ""])
        self.assertEqual(self.each("#cluster .ballot.cast", "each.dataset.node + each.dataset.to"), ["S3S1", "S4S2"])
        self.assertEqual(self.each(".node:has(.flag) .name"), ["S1", "S2"])
        self.assertEqual(self.each("#legend li:has(.symbol)"),
                         ["Leader", "Candidate", "Follower", "Known only from messages"])
        self.follow("lesson=07-figure-7&step=4")
        self.browser.execute_script("player.seek(player.time - 2000); player.pause()")
        self.assertEqual(self.each("p.note")[-1].splitlines()[-2:], ["denied S1", "(S1's log is behind)"])

        self.follow("lesson=09-figure-8&variant=old-terms-count&step=9")
        self.assertIn("at index 2: Leader Completeness", self.find("#violation").text)
        self.assertEqual(self.each("#logs .violated"), ["2", "3", "3", "3", "3"])

        self.follow("lesson=25-membership-joint&step=3")
        self.assertRegex(self.find("#joint").text,
                         r"Old \(S1, S2, S3\): 1 cop.* is 2\nNew .*: 3 copies; a majority is 3")
        self.assertIn("old,new", self.each("#logs [data-node=S4]", "each.dataset.command")[-1])

        self.follow("lesson=26-snapshots&step=3")
        self.assertEqual(self.each("#logs .snapshot"), ["snapshot ≤ 25"] * 2)
        self.press("2")
        self.assertEqual(self.each("p.note"), ["receiving snapshot"])

        self.resize(390, 664)
        self.follow("lesson=24-stale-read&step=4&stage=cluster")
        self.assertIn("1 (local)", self.find("#client").text)
        self.resize()
        self.follow("lesson=24-stale-read&step=4&stage=cluster")
        self.assertEqual(sorted(self.each(".request b")), ["1 (local)", "waiting…"])
        rows = self.each(".request", "each.getBoundingClientRect().toJSON()")
        starts = self.browser.execute_script("""return [...document.querySelectorAll(".arrow > :first-child")]
          .map(line => line.getPointAtLength(0).y + stage.getBoundingClientRect().top)""")
        self.assertEqual(len(starts), 2)
        for row, start in zip(rows, starts):
            self.assertAlmostEqual(start, row["y"] + row["height"] / 2, delta=3)

    def test_a_frame_tells_its_verdict_and_has_a_menu(self):
        self.open(self.course, "lesson=32-data-centers&step=1")
        self.assertEqual(self.each(".center"), ["east", "west"])  # The verdicts would answer the question.
        self.follow("lesson=32-data-centers&step=10")
        self.assertEqual(len(self.each(".center.right")), 3)
        self.assertEqual(sorted(self.each(".distance text")), ["20 ms", "50 ms", "50 ms"])
        self.tap('.center[data-node="west"] .name')
        self.choose("Kill west")
        self.wait(lambda: [len(self.each(f".center.{look}")) for look in ("wrong", "fatal")] == [1, 2])

    def test_each_node_lies_in_the_box_of_its_data_center(self):
        for count, size in (2, 1), (3, 3), (4, 2), (5, 5):
            centers = [f"--data-center=dc{i}=" + "+".join(f"S{i * size + k + 1}" for k in range(size))
                       for i in range(count)]
            self.cli("lab", "--for", "1s", "--nodes", str(count * size), *centers, "--isolate", "dc0@500ms",
                     "--trace", f"{count}.raftlog")
            page = self.cli("trace", "export", f"{count}.raftlog", "--format", "html")
            for screen in (1366, 700), (390, 664):
                with self.subTest(count=count, screen=screen):
                    self.resize(*screen)
                    self.open(page, "t=0.9")
                    places = self.places()
                    boxes = self.each(".center rect", "each.getBoundingClientRect().toJSON()")
                    inside = [[name for name, at in places.items() if box["left"] < at.real < box["right"]
                               and box["top"] < at.imag < box["bottom"]] for box in boxes]
                    self.assertEqual(inside, [each.split("=")[2].split("+") for each in centers])
                    self.assertEqual(len(self.each(".distance")), count * (count - 1) // 2)
                    self.assertEqual(len(self.each(".pair.cut")), count - 1)
                    self.assertGreater(self.each(".back", "each.getBoundingClientRect().width")[0], 14)

    def test_a_page_without_the_engine_has_the_same_labels(self):
        (self.folder / "bare/bin").mkdir(parents=True, exist_ok=True)
        bare = shutil.copy(CLI, self.folder / "bare/bin")
        for lesson in "figure-7", "figure-8", "split-vote", "data-centers":
            told = []
            for program in CLI, bare:
                self.open(self.cli("scenario", "export", lesson, program=program))
                told.append(self.browser.execute_script(TOLD))
            self.assertEqual(*told)
            self.assertGreater(len({tuple(each) for each in told[0]}), 5)

    def test_a_caption_is_seen_as_its_node_with_the_engine_and_without(self):
        (self.folder / "bare/bin").mkdir(parents=True, exist_ok=True)
        for program in CLI, shutil.copy(CLI, self.folder / "bare/bin"):
            page = self.cli("scenario", "export", "leader-crash-and-return", program=program)
            self.open(page, "step=3")
            self.assertEqual([len(self.each(look)) for look in (".node.leader.hearsay", ".node.down")], [1, 0])
            self.press(Keys.ARROW_RIGHT)
            self.wait(lambda: self.each(".node.down"))
            self.assertEqual(self.each(".node.hearsay"), [])

    def test_pausing_changes_nothing(self):
        self.open(self.course, "nodes=5&rules=basic&seed=1")
        for speed in 0.04, 0.5:
            self.play_until(lambda: self.with_role("leader"))
            playing, paused = self.browser.execute_async_script("""const [rate, done] = arguments;
              const look = () => ["cluster", "motion", "node-notes", "logs"].map(id => byId(id).innerHTML);
              speed.value = rate;
              COMMANDS.append(player, {});
              player.togglePlay();
              const watch = () => motion.querySelector(".message")
                ? done([look(), (player.pause(), look())]) : requestAnimationFrame(watch);
              requestAnimationFrame(watch)""", speed)
            self.assertEqual(playing, paused)

    def test_the_cluster_has_about_half_of_a_phones_width(self):
        self.open(self.course)
        for screen in (390, 844), (360, 640):
            self.resize(*screen)
            for link in "lesson=07-figure-7&step=4", "lesson=09-figure-8&step=7", "nodes=5&rules=basic&seed=1":
                self.follow(link)
                self.assertTrue(self.browser.execute_script("return picture.stage.height === stage.clientHeight"))
                across = [place.real for place in self.places().values()]
                width = max(across) - min(across) + self.each(".back", "each.getBoundingClientRect().width")[0]
                self.assertGreater(width, 0.47 * screen[0], link)

    def test_rows_stand_in_for_logs_that_a_question_has_pushed_out_of_view(self):
        self.resize(360, 640)
        self.open(self.course, "lesson=09-figure-8&step=7")
        self.assertEqual(self.each("[data-node=S5] .cell"), ["1", "3"])
        self.resize(360, 1100)
        self.follow("lesson=09-figure-8&step=1")
        self.assertEqual(self.each(".label .cell"), [])

    def test_nothing_is_covered_or_clipped_at_any_caption(self):
        self.open(self.course)
        self.browser.set_script_timeout(600)
        self.maxDiff = None
        cases = ((390, 664), "de"), ((375, 700), "zh_CN"), ((1366, 654), "en"), ((1024, 700), "de")
        for screen, language in cases[::1 if TRIES_EVERY_SEED else 2]:
            with self.subTest(screen=screen, language=language):
                self.resize(*screen)
                captions, problems = self.browser.execute_async_script(MEASURE, language)
                self.assertEqual(problems, [])
                self.assertGreater(captions, 150)


if __name__ == "__main__":
    unittest.main()
