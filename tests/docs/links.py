# SPDX-License-Identifier: MIT
"""Checks that every link between our pages leads to a file and a heading, that every page that the code names
exists, and that every picture is used and small."""

import re
import sys
from pathlib import Path
from urllib.parse import unquote

CODE = re.compile(r"^```.*?^```$", re.MULTILINE | re.DOTALL)
LINK = re.compile(r'\]\(([^)\s]+)\)|\b(?:src|srcset)="([^"]+)"')
NAMED_PAGE = re.compile(rb"\bdocs/[a-z/-]+\.md\b")
CODE_FOLDERS = (".ci", "app", "raftcore", "resources", "translations", "ui")
# A screenshot of the whole window has about 100,000 bytes with a palette. The only GIF is the README's animation.
MAX_BYTES = {".png": 150_000, ".gif": 1_500_000}


def anchors_of(page):
    """As GitHub makes them: lower case, no punctuation, hyphens for spaces, and a number for a repeated one."""
    anchors = set()
    for title in re.findall(r"^#+ (.*)", CODE.sub("", page.read_text(encoding="utf-8")), re.MULTILINE):
        name = re.sub(r"[^\w\- ]", "", re.sub(r"\]\([^)]*\)", "", title).lower()).replace(" ", "-")
        numbered = (f"{name}-{n}" if n else name for n in range(len(anchors) + 1))
        anchors.add(next(each for each in numbered if each not in anchors))
    return anchors


def problems_of(root):
    unused = set(root.glob("docs/images/*"))
    for picture in sorted(unused):
        if picture.stat().st_size > (limit := MAX_BYTES.get(picture.suffix, MAX_BYTES[".png"])):
            yield f"{picture.relative_to(root)} has more than {limit} bytes"
    for pattern in ("*.md", "docs/**/*.md", ".github/**/*.md", "tests/*.md"):
        for page in sorted(root.glob(pattern)):
            prose = re.sub(r"`[^`\n]*`", "", CODE.sub("", page.read_text(encoding="utf-8")))
            for link in map("".join, LINK.findall(prose)):
                if re.match(r"[a-z]+:", link):
                    continue
                name, _, anchor = unquote(link).partition("#")
                target = (page.parent / name).resolve() if name else page
                unused.discard(target)
                if not target.exists() or (anchor and anchor not in anchors_of(target)):
                    yield f"{page.relative_to(root)}: the link to {link} is broken"
    for folder in CODE_FOLDERS:
        for source in sorted(file for file in (root / folder).rglob("*") if file.is_file()):
            for name in sorted({name.decode() for name in NAMED_PAGE.findall(source.read_bytes())}):
                if not (root / name).exists():
                    yield f"{source.relative_to(root)} names {name}, which does not exist"
    for picture in sorted(unused):
        yield f"no page shows {picture.relative_to(root)}"


if __name__ == "__main__":
    sys.exit("\n".join(problems_of(Path(__file__).resolve().parents[2])) or None)
