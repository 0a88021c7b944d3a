# SPDX-License-Identifier: MIT
"""The checks of the docs fail when they should."""

import tempfile
import unittest
from pathlib import Path

import guides
import links


class Checks(unittest.TestCase):
    def setUp(self):
        self.folder = Path(self.enterContext(tempfile.TemporaryDirectory())).resolve()

    def problems(self, page):
        return list(guides.problems_of(page, self.folder, self.folder))

    def test_commands_share_a_shell_and_its_files(self):
        self.assertEqual(self.problems("<!-- file: a -->\n```\nit's\none two\nthree\n```\n"
                                       "```console\n$ name=a\n$ cat \\\n  $name\nit's\n…\nth…\n```\n"), [])

    def test_other_output_a_failure_or_no_command_is_a_problem(self):
        for block in ("$ echo 12\n1\n", "$ echo 1\n", "$ seq 3\n1\n…\n2\n", "$ false\n", "$ exit\n"):
            self.assertEqual(len(self.problems(f"```console\n{block}```\n")), 1, block)
        self.assertEqual(len(self.problems("No commands.")), 1)
        self.assertEqual(self.problems("<!-- fails -->\n```console\n$ false\n```\n"), [])

    def test_a_comment_runs_a_command_or_replaces_a_port(self):
        self.assertEqual(self.problems("<!-- run: echo 1 >a -->\n\n```console\n$ cat a\n1\n```\n"), [])
        self.assertEqual(len(self.problems("<!-- run: true -->\n<!-- run: false -->\n")), 1)
        self.assertEqual(self.problems("<!-- ports: 7001 -->\n```console\n$ echo 7001\n7001\n"
                                       "$ test 7001 -ne $((7000 + 1))\n```\n"), [])

    def test_broken_links_and_unused_pictures_are_problems(self):
        (self.folder / "docs/images").mkdir(parents=True)
        (self.folder / "docs/images/unused.png").touch()
        (self.folder / "docs/a.md").write_text(
            "# It's `A`\n## Two\n## Two\n[](#its-a) [](a.md#two-1) [](#two-2) [](b.md)", encoding="utf-8")
        (self.folder / "docs/reference").mkdir()
        (self.folder / "docs/reference/c.md").write_text("[](../a.md#two) [](a.md)", encoding="utf-8")
        (self.folder / "app").mkdir()
        (self.folder / "app/main.cpp").write_text("// See docs/a.md and docs/c.md.", encoding="utf-8")
        self.assertEqual(list(links.problems_of(self.folder)), [
            "docs/a.md: the link to #two-2 is broken", "docs/a.md: the link to b.md is broken",
            "docs/reference/c.md: the link to a.md is broken", "app/main.cpp names docs/c.md, which does not exist",
            "no page shows docs/images/unused.png"])


if __name__ == "__main__":
    unittest.main()
