# SPDX-License-Identifier: MIT
"""The pictures of guide-teach.md.

The handout also needs pdftoppm. The page needs Chromium, and a Python that has Debian's python3-selenium.
"""

import math
import os
import shutil

from studio import ROOT, wait_for

# The guide's test cannot click, so it takes the files that these scenes save in the editor and on the page.
HOMEWORK = ROOT / "tests/docs/homework"
EDITOR = (0, 79, 1280, 634)  # the cluster and the editor beside it


def scene_teach_lecture(studio):
    studio.desktop.environment["RAFTARIUM_REDUCED_MOTION"] = "1"  # Next then jumps.
    studio.start("--scenario", "figure-8")
    studio.key("F5")
    studio.click(534, 452, 3)  # S3
    studio.take("teach-menu")
    studio.key("Down", "Down", "Return")  # Start an election on S3
    studio.key(*["Next"] * 13)
    studio.take("teach-experiment")
    studio.key("F4", "Next", "Next", "F7")
    ring = [(1050 + 90 * math.cos(i / 10), 195 + 150 * math.sin(i / 10)) for i in range(66)]
    studio.desktop.do("mousemove", *map(round, ring[0]), "mousedown", 1)
    for point in ring:
        studio.desktop.do("mousemove", *map(round, point))
    studio.desktop.do("mouseup", 1, "mousemove", 600, 745)
    studio.take("teach-question")
    studio.key("F7")
    for node in ((534, 452), (130, 226)):  # S3 and S5
        studio.click(*node)
    studio.desktop.do("mousemove", 600, 745)
    studio.key("Next")
    studio.take("teach-winners")

    studio.find_action("Export handout")
    studio.focus("^Export handout")
    studio.key("Return", "ctrl+a")
    fill(studio, str(studio.folder / "handout.pdf"))
    accept(studio)
    wait_for("the handout", (studio.folder / "handout.pdf").exists)
    studio.shell("pdftoppm -r 80 -png -singlefile handout.pdf page")
    studio.keep("teach-handout", "page.png", "-bordercolor", "gray", "-border", "1")


def fill(studio, *texts):
    studio.desktop.do("type", "\t".join(texts))


def open_dialog(studio, button, title):
    """Click a button of the editor, and return the area of its dialog."""
    studio.click(*button)
    studio.focus(title)
    lines = studio.desktop.do("getwindowgeometry", "--shell", studio.desktop.windows(title)[0]).split()
    geometry = dict(line.split("=") for line in lines)
    return [int(geometry[name]) for name in ("X", "Y", "WIDTH", "HEIGHT")]


def accept(studio):
    studio.key("Return")
    studio.focus()


def scene_teach_exercise(studio):
    studio.shell("mkdir course")
    studio.start("--rules", "basic", "--seed", "1")
    studio.find_action("New lesson")
    studio.key("shift+l")
    studio.click(1186, 625)  # Student starts here
    studio.desktop.do("mousemove", 500, 15)
    studio.key("4", "t", "shift+l")
    studio.take("teach-solution", EDITOR)

    area = open_dialog(studio, (904, 659), "^Goal")
    studio.click(700, 498)
    studio.key("Up")  # The budget is one move.
    studio.click(431, 217)  # S4 is the leader.
    studio.take("teach-goal", area)
    accept(studio)

    area = open_dialog(studio, (1052, 625), "^Question")
    fill(studio, "How many of the five nodes may crash without stopping the cluster?")
    studio.key("Tab", "Tab", "Tab")  # past Several answers and Use the nodes
    for answer in ("One", "Two", "Three"):
        fill(studio, answer, "", "", "")
        studio.key(*["space"] * (answer == "Two"), "Tab")  # Correct
    studio.take("teach-answers", area)
    accept(studio)

    open_dialog(studio, (1120, 659), "^Lesson details")
    fill(studio, "Homework 1", "Make S4 the leader with one move.")
    accept(studio)
    open_dialog(studio, (900, 693), "^Save lesson")
    studio.key("ctrl+a")
    fill(studio, str(studio.folder / "course/week1.json"))
    accept(studio)
    shutil.copy(studio.folder / "course/week1.json", HOMEWORK)


def open_browser(folder):
    from selenium import webdriver  # The other scenes run without it.
    from selenium.webdriver.chrome.service import Service

    options = webdriver.ChromeOptions()
    options.binary_location = shutil.which("chromium")
    for flag in ("--headless", "--disable-gpu", "--no-first-run", "--disable-background-networking", "--lang=en",
                 "--disable-component-update", "--force-prefers-reduced-motion", "--hide-scrollbars"):
        options.add_argument(flag)
    if os.geteuid() == 0:
        options.add_argument("--no-sandbox")
    options.add_experimental_option("prefs", {"download.default_directory": str(folder),
                                              "profile.default_content_setting_values.automatic_downloads": 1})
    browser = webdriver.Chrome(service=Service(shutil.which("chromedriver")), options=options)
    browser.implicitly_wait(20)
    browser.execute_cdp_cmd("Emulation.setDeviceMetricsOverride",
                            {"width": 1100, "height": 700, "deviceScaleFactor": 1, "mobile": False})
    return browser


def scene_teach_page(studio):
    studio.shell('mkdir course && cp "$RAFTARIUM/tests/docs/homework/week1.json" course && '
                 "raftarium-cli scenario export course -o course.html")
    downloads = studio.folder / "downloads"
    with open_browser(downloads) as browser:
        def find(selector):
            return browser.find_element("css selector", selector)

        def click(element, words):
            browser.find_element("xpath", f"//{element}[contains(., '{words}')]").click()

        def take(name):
            browser.save_screenshot(str(studio.folder / "page.png"))
            studio.keep(name, "page.png")

        def hand_in(student, name):
            find("#hand-in").click()
            find("#student").clear()
            find("#student").send_keys(student + "\n")
            shutil.move(wait_for("the download", lambda: next(downloads.glob("*.json"), None)), HOMEWORK / name)
            click("dialog//button", "Close")

        browser.get((studio.folder / "course.html").as_uri())
        click("label", "Two")
        take("teach-page")
        hand_in("1001", "student-a.json")

        click("*[@id='commands']//button", "Start election")
        click("*[@id='menu']//button", "Start an election on S4")
        while not find("#verdict").text:
            find("#forward").click()
        find("#verdict").click()  # takes the pointer off the button
        take("teach-solved")
        hand_in("1002", "student-b.json")
