# SPDX-License-Identifier: MIT
"""Exports pages with the program that the first argument names, and opens them in Chromium."""
import itertools
import json
import os
import shutil
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path

from selenium import webdriver
from selenium.webdriver.chrome.service import Service
from selenium.webdriver.common.actions.action_builder import ActionBuilder
from selenium.webdriver.common.actions.pointer_input import PointerInput
from selenium.webdriver.support.wait import WebDriverWait

CLI = Path(sys.argv.pop(1)).resolve()
RESOURCES = Path(__file__).resolve().parents[3] / "resources"
TRIES_EVERY_SEED = "RAFTARIUM_EVERY_SEED" in os.environ  # ./test --all sets it
FLAGS = ["--headless", "--disable-gpu", "--disable-quic", "--no-first-run", "--disable-background-networking",
         "--disable-component-update", "--disable-sync", "--disable-extensions",
         "--disable-site-isolation-trials", "--window-size=1280,800",
         "--disable-ipc-flooding-protection"]  # Chromium would ignore the address after 200 changes in ten seconds.
NODES = """return [...document.querySelectorAll(".node")].map(node => {
  const {x, y, width} = node.querySelector(".back").getBoundingClientRect();
  return [node.dataset.node, node.classList[1], x + width / 2, y + width / 2];
})"""
BUTTON = """const [within, words] = arguments;
const found = [...document.querySelectorAll(`${within} button`)].find(each => each.innerText.startsWith(words));
found?.scrollIntoView({block: "nearest"});
return found"""
IS_READY = """return location.search === arguments[0] && document.readyState === "complete" &&
  document.querySelector(arguments[1]) !== null"""
# The page's own listener comes first, and marks it as busy.
FOLLOW = """const [link, done] = arguments;
const finish = () => document.body.hasAttribute("aria-busy") ? setTimeout(finish) : done();
history.replaceState(null, "", "#elsewhere");
addEventListener("hashchange", finish, {once: true});
location.hash = link"""
# The page replaces these whenever it draws, so a test must not hold one from one command to the next.
REDRAWN = "#stage > svg *, #standings *, #node-notes *, #client *, #logs *, #vote-grid *, #race *, #diagram *"
# The page learns of a new size or scroll position only in the browser's next frame, and then draws the picture again.
SETTLE = """const done = arguments[0];
const look = () => [scrollY, stage.offsetWidth, stage.offsetHeight, cluster.innerHTML].join();
const watch = before => requestAnimationFrame(() => setTimeout(() => look() === before ? done() : watch(look())));
watch(look())"""
MIDDLE = """const {x, y, width, height} = document.querySelector(arguments[0]).getBoundingClientRect();
return [x + width / 2, y + height / 2]"""

FINISH = """const [misses] = arguments;
while (!player.isAtLastStep() || player.hidesAnswer()) {
  if (player.hidesAnswer() && !misses) {
    for (const answer of player.reply().question.right) player.pick(answer);
    if (player.hidesAnswer()) player.check();
  }
  else if (byId("show-me")) byId("show-me").click();
  else player.next();
}"""


class BrowserTest(unittest.TestCase):
    loads = itertools.count()

    @classmethod
    def setUpClass(cls):
        cls.folder = Path(cls.enterClassContext(tempfile.TemporaryDirectory()))
        options = webdriver.ChromeOptions()
        options.page_load_strategy = "none"  # Otherwise, each command first asks whether a page is loading.
        options.binary_location = shutil.which("chromium")
        for flag in FLAGS + (["--no-sandbox"] if os.geteuid() == 0 else []):
            options.add_argument(flag)
        options.add_experimental_option("prefs", {"download.default_directory": str(cls.folder / "downloads"),
                                                  "profile.default_content_setting_values.automatic_downloads": 1})
        service = Service(shutil.which("chromedriver"))
        cls.browser = cls.enterClassContext(webdriver.Chrome(service=service, options=options))

    def tearDown(self):
        self.assertEqual(self.browser.execute_script("return performance.getEntriesByType('resource')"), [])
        self.browser.switch_to.default_content()
        # Script errors and requests that the page's policy blocked would be here.
        self.assertEqual([each for each in self.browser.get_log("browser") if each["level"] == "SEVERE"], [])

    def cli(self, *arguments, fails=False, program=CLI):
        done = subprocess.run([program, *arguments], cwd=self.folder, capture_output=True, encoding="utf-8")
        self.assertEqual(done.returncode != 0, fails, done.stderr)
        return done.stderr if fails else done.stdout

    def find(self, selector):
        """Finds nothing inside the picture or the logs. Use each() and tap() there."""
        return self.browser.find_element("css selector", f":is({selector}):not({REDRAWN})")

    def each(self, selector, value="each.textContent"):
        """Finds elements and reads them in one command."""
        return self.browser.execute_script(
            f"return [...document.querySelectorAll(arguments[0])].map(each => {value})", selector)

    def settle(self):
        """Waits until the picture stands still."""
        self.browser.execute_async_script(SETTLE)

    def point(self, *places, kind="mouse"):
        """Press at the first place, and release at the last."""
        actions = ActionBuilder(self.browser, mouse=PointerInput(kind, kind), duration=0)
        for i, place in enumerate(places):
            actions.pointer_action.move_to_location(place.real, place.imag)
            if i == 0:
                actions.pointer_action.pointer_down()
        actions.pointer_action.pointer_up()
        actions.perform()

    def tap(self, selector, kind="mouse"):
        self.settle()
        self.browser.execute_script("document.querySelector(arguments[0]).scrollIntoView({block: 'nearest'})", selector)
        self.settle()
        self.point(complex(*self.browser.execute_script(MIDDLE, selector)), kind=kind)

    def wait(self, condition):
        WebDriverWait(self.browser, 60, 0.05).until(lambda _: condition())

    def open(self, page, link="", ready="#player:not([hidden]) .node"):
        """Loads the page again. All pages share one storage, as on one site."""
        path = self.folder / f"{hash(page)}.html"
        if not path.exists():
            path.write_text(page, encoding="utf-8")
        query = f"?{next(self.loads)}"
        self.browser.get(f"{path.as_uri()}{query}#{link}")
        self.wait(lambda: self.browser.execute_script(IS_READY, query, ready))

    def follow(self, link):
        """Goes to a link within the open page, which is much quicker."""
        self.browser.execute_async_script(FOLLOW, link)

    def resize(self, width=1280, height=800):
        is_phone = width < 500
        self.browser.execute_cdp_cmd("Emulation.setDeviceMetricsOverride",
                                     {"width": width, "height": height, "deviceScaleFactor": 1, "mobile": is_phone})
        self.browser.execute_cdp_cmd("Emulation.setTouchEmulationEnabled", {"enabled": is_phone})

    def press(self, *keys):
        webdriver.ActionChains(self.browser).send_keys(*keys).perform()


class CourseTest(BrowserTest):
    """Has the page of the built-in course. Each test starts with empty storage."""

    @classmethod
    def setUpClass(cls):
        super().setUpClass()
        cls.course = subprocess.check_output([CLI, "scenario", "export", "all"], encoding="utf-8")

    def setUp(self):
        shutil.rmtree(self.folder / "downloads", ignore_errors=True)
        self.resize()
        self.prefer_motion("reduce")  # Without a GPU, animations take most of a test's time.
        self.browser.execute_script("try { localStorage.clear() } catch (error) {}")

    def prefer_motion(self, value):
        self.browser.execute_cdp_cmd("Emulation.setEmulatedMedia",
                                     {"features": [{"name": "prefers-reduced-motion", "value": value}]})

    def with_role(self, role):
        return [name for name, own, _, _ in self.browser.execute_script(NODES) if own == role]

    def places(self):
        self.settle()
        return {name: complex(x, y) for name, _, x, y in self.browser.execute_script(NODES)}

    def choose(self, words, within="#menu"):
        found = self.browser.execute_script(BUTTON, within, words)
        if not found:
            self.fail(f"no “{words}” in: {self.find(within).text}")
        found.click()

    def command(self, node, words, kind="mouse"):
        self.browser.execute_script("scrollTo(0, 0)")
        self.point(self.places()[node], kind=kind)
        self.choose(words)

    def play_until(self, condition):
        self.browser.execute_script("speed.value = 0.5")
        self.find("#play").click()
        self.wait(condition)
        if self.find("#play").get_property("title") == "Pause":
            self.find("#play").click()

    def script(self, source, *arguments):
        return self.browser.execute_script(source, *arguments)

    def finish_lesson(self, misses=False):
        """Goes on to the last caption, and answers rightly or else has the answers shown."""
        self.script(FINISH, misses)

    def stop_of(self, lesson):
        return self.script("return course.path.findIndex(stop => stop.id === arguments[0]) + 1", lesson)

    def programs(self):
        """With the engine, and without."""
        (self.folder / "bare/bin").mkdir(parents=True, exist_ok=True)
        return CLI, shutil.copy(CLI, self.folder / "bare/bin")

    def lesson(self, steps, program=CLI, **members):
        scenario = {"scenario": 1, "title": "Test", "cluster": {"nodes": 3, "seed": 1, "rules": "basic"},
                    "steps": steps, **members}
        (self.folder / "lesson.json").write_text(json.dumps(scenario), encoding="utf-8")
        return self.cli("scenario", "export", "lesson.json", program=program)

    def download(self, name):
        path = self.folder / "downloads" / name
        self.wait(lambda: path.exists() and path.stat().st_size > 0)
        return path
