# SPDX-License-Identifier: MIT
"""Exports pages with the program that the first argument names, and opens them in Chromium."""
import os
import shutil
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path

from selenium import webdriver
from selenium.webdriver.chrome.service import Service
from selenium.webdriver.support.wait import WebDriverWait

CLI = Path(sys.argv.pop(1)).resolve()
RESOURCES = Path(__file__).resolve().parents[3] / "resources"
FLAGS = ["--headless", "--disable-gpu", "--disable-quic", "--no-first-run", "--disable-background-networking",
         "--disable-component-update", "--disable-sync", "--window-size=1280,800"]


class BrowserTest(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        cls.folder = Path(cls.enterClassContext(tempfile.TemporaryDirectory()))
        options = webdriver.ChromeOptions()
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
        return self.browser.find_element("css selector", selector)

    def wait(self, condition):
        WebDriverWait(self.browser, 60, 0.05).until(lambda _: condition())

    def open(self, page, link="", ready=".node"):
        (self.folder / "page.html").write_text(page, encoding="utf-8")
        self.browser.get("about:blank")
        self.browser.get(f"{(self.folder / 'page.html').as_uri()}#{link}")
        self.wait(lambda: self.find(ready))

    def press(self, *keys):
        webdriver.ActionChains(self.browser).send_keys(*keys).perform()
