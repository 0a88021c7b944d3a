#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""Brings translation files up to date with the source strings: update.py LUPDATE SOURCE_ROOT FILE.ts …

A file that does not exist yet is created: that is how a new language begins. Its translations stay "unfinished"
until someone writes them (Qt Linguist edits such files); a test fails as long as one is left.
"""
import functools
import os
import pathlib
import re
import subprocess
import sys
import tempfile
import xml.etree.ElementTree as xml

FOLDERS = ("app", "ui", "raftcore")
# The engine has no Qt, so raftcore/text/text.h has its own names for these.
ENGINE_MACROS = "Q_DECLARE_TR_FUNCTIONS+=RAFT_TR_CONTEXT,QT_TR_NOOP+=RAFT_TR_NOOP,QT_TRANSLATE_NOOP+=RAFT_TRANSLATE_NOOP"
# "struct Tr { RAFT_TR_CONTEXT(ui::why)"
DECLARATION = re.compile(r"(?:class|struct) (\w+) \{\s*(?:RAFT_TR_CONTEXT|Q_DECLARE_TR_FUNCTIONS)\(([\w:]+::\w+)\)")


def call(lupdate, root, *arguments):
    run = subprocess.run([lupdate, "-silent", "-source-language", "en", *arguments], cwd=root, capture_output=True, text=True)
    if run.returncode != 0:
        raise RuntimeError(f"lupdate failed on {arguments[-1]}: {run.stderr or run.stdout}")
    return run.stdout + run.stderr


@functools.cache
def declarations(root: pathlib.Path, file: pathlib.Path) -> set[tuple[str, str, pathlib.Path]]:
    """The name, the context and the file of each class with a context that this file declares or includes."""
    text = file.read_text(encoding="utf-8")
    headers = re.findall(r'^#include "(.+\.h)"', text, re.MULTILINE)
    return {(*found, file) for found in DECLARATION.findall(text)}.union(*(declarations(root, root / each) for each in headers))


def qualify_contexts(root, extracted):
    """Qt 6.8's lupdate loses the namespace of some classes, and files their strings under the bare name.
    Of the classes of that name that the string's file can see, the nearest is meant."""
    tree = xml.parse(extracted)
    for context in tree.findall("context"):
        for message in context.findall("message"):
            source = (extracted.parent / message.find("location").get("filename")).resolve()
            seen = {file: whole for name, whole, file in declarations(root, source) if name == context.findtext("name")}
            if seen:
                meant = xml.SubElement(tree.getroot(), "context")
                xml.SubElement(meant, "name").text = seen[max(seen, key=lambda each: len(os.path.commonpath([each, source])))]
                meant.append(message)
                context.remove(message)
    tree.write(extracted, encoding="utf-8")


def update(lupdate, root, files):
    """Returns what lupdate complained about."""
    root = pathlib.Path(root).resolve()
    folders = [folder for folder in FOLDERS if (root / folder).is_dir()]
    with tempfile.TemporaryDirectory() as scratch:
        extracted = pathlib.Path(scratch, "extracted.ts")
        # "-I ." lets lupdate find the headers, and so the namespaces of the classes: without, contexts are wrong.
        said = call(lupdate, root, "-I", ".", "-locations", "absolute", "-extensions", "cpp,h",
                    "-tr-function-alias", ENGINE_MACROS, *folders, "-ts", extracted)
        qualify_contexts(root, extracted)
        for path in (pathlib.Path(file).resolve() for file in files):
            # English is the language of the sources: only its plural forms are written down.
            only = ["-pluralonly"] if path.stem.endswith("_en") else []
            said += call(lupdate, root, "-locations", "none", "-no-obsolete", *only,
                         "-target-language", path.stem.split("_", 1)[1], extracted, "-ts", path)
    return said


if __name__ == "__main__":
    if len(sys.argv) < 4:
        sys.exit(__doc__)
    sys.stderr.write(update(sys.argv[1], sys.argv[2], sys.argv[3:]))
