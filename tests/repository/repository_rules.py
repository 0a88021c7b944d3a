#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""Proves what the folders promise: who may include and link whom, which Qt modules each may use, where Qt Charts
stays, and what every file has or must not have. Prints each offence as file:line: reason; exits 1 if there is any.

usage: repository_rules.py ROOT [QT_INCLUDE_FOLDER …]
"""
import graphlib
import re
import subprocess
import sys
from pathlib import Path, PurePosixPath

PARTS = ("raftcore", "ui", "app")
CORE = {"Core"}
PLAIN = CORE | {"Network"}  # what runs without a display
WINDOW = PLAIN | {"Gui", "Widgets", "Svg"}


def core(names):
    return {f"raftcore/{name}" for name in names.split()}


RUNS = core("consensus wire storage network trace node cluster")
WATCHED = core("consensus trace cluster analysis/index analysis/narration analysis/position analysis/why")
VIEW = WATCHED | {"ui/session", "ui/theme", "ui/actions", "ui/accessible"}
IN_WINDOW = {"raftcore", "ui", "app/support", "app/page"}
# Each of these may use those before it. The files at the top of app/window compose them all.
WINDOW_PARTS = [f"app/window/{name}" for name in
                "common bars document layout experiments tour scenarios runs actions".split()]
# Each add-on, with the others that it builds on.
ADDONS = {"observe": [], "outside": ["observe"], "export": [], "import": ["observe", "export"], "gradebook": ["export"]}

# folder: (the folders it may include and link, the Qt modules it may use). A folder stands for all that is in it, and
# the longest one that fits a file decides. Folders that share a row may use each other if the row names their parent,
# but never in a circle.
RULES = {
    "raftcore/consensus": (set(), set()),
    "raftcore/platform": (set(), set()),  # every folder below may use these four
    "raftcore/text": (set(), CORE),
    "raftcore/files": (core("consensus"), CORE),
    "raftcore/jobs": (set(), CORE),
    "raftcore/wire": (core("consensus"), PLAIN),
    "raftcore/storage": (core("consensus"), PLAIN),
    "raftcore/network": (core("consensus wire"), PLAIN),
    "raftcore/trace": (core("consensus"), PLAIN),
    "raftcore/node": (RUNS - core("cluster"), PLAIN),
    "raftcore/cluster": (RUNS, PLAIN),
    "raftcore/analysis/check": (core("consensus trace"), set()),
    "raftcore/analysis": (RUNS | core("analysis"), CORE),
    "raftcore/scenario": (RUNS | core("analysis"), PLAIN),
    "raftcore/teaching": (RUNS | core("analysis scenario teaching"), PLAIN),
    "ui/theme": (core("consensus"), WINDOW),
    "ui/charts": (VIEW, WINDOW | {"Charts"}),
    "ui": (VIEW, WINDOW),
    "app/window": (IN_WINDOW | set(WINDOW_PARTS), WINDOW),
    **{part: (IN_WINDOW | set(WINDOW_PARTS[:place]), WINDOW) for place, part in enumerate(WINDOW_PARTS)},
    "app": ({"raftcore", "app/support", "app/page"}, PLAIN),
    # No row above names an add-on. Only the parts "cli" and "window" of an add-on know the programs.
    "app/addons": ({*PARTS}, WINDOW),
    **{f"app/addons/{name}": ({"raftcore", f"app/addons/{name}", *(f"app/addons/{each}" for each in others)}, PLAIN)
       for name, others in ADDONS.items()},
    "app/addons/outside/options": ({"raftcore", "app/support", "app/addons/outside"}, PLAIN),
    **{f"app/addons/{name}/cli": ({"raftcore", "app/support", "app/cli", f"app/addons/{name}"}, PLAIN) for name in ADDONS},
    **{f"app/addons/{name}/window": (IN_WINDOW | {"app/window", f"app/addons/{name}"}, WINDOW) for name in ADDONS},
}
# The few views that use more.
ALSO = {"ui/cluster": {"ui/rules"}, "ui/spacetime": {"ui/timeline", "ui/cluster"} | core("analysis/sequence"),
        "ui/dialogs": {"ui/rules", "ui/scenarios", "ui/tuning"}, "ui/export": {"ui/cluster", "ui/dialogs", "ui/votes"},
        "ui/position": {"ui/dialogs", "ui/logs"},
        "ui/packets": core("wire")}
# Each subfolder of these counts as a folder.
GROUPS = core("analysis teaching") | {"app/window", "app/addons", *(f"app/addons/{name}" for name in ADDONS)}
BASE = ["raftcore/consensus", "raftcore/platform", "raftcore/text", "raftcore/files", "raftcore/jobs"]
RULES = {folder: (uses | set(BASE[1:BASE.index(folder) if folder in BASE else None]), modules)
         for folder, (uses, modules) in RULES.items()}

# The safety monitor judges the nodes by what they say; it must not borrow their reasoning.
CHECK_MAY_READ = {"types.h", "names.h", "packetid.h", "result.h", "fields.h", "entry.h", "message.h", "why.h",
                  "observation.h", "configuration.h"}
# The values that the trace is made of reach it by way of raftcore/trace; the machine must not, by any way.
CHECK_MAY_REACH = CHECK_MAY_READ | {"sealed.h", "tuning.h", "rulebook.h", "initialleader.h", "oldbehaviors.h"}
# Nor may it share a mistake with the views, so the index and the fold must not reach it either.
DERIVED_STATE = re.compile(r"raftcore/trace/(clusterstate|fold\w*|history|leadership)\.h")

# A machine without threads, clocks, files or randomness of its own.
NOT_IN_CONSENSUS = {"condition_variable", "filesystem", "fstream", "future", "iostream", "mutex", "random",
                    "semaphore", "shared_mutex", "stop_token", "thread"}

# The engine is every source that a CMakeLists.txt lists under ENGINE, and all that these include. It may use the
# standard library but for these headers, RapidJSON, and the two headers behind which a platform hides.
NOT_IN_ENGINE = NOT_IN_CONSENSUS | {"barrier", "csignal", "ctime", "latch", "locale"}
ENGINE_PLATFORM = {"raftcore/platform/mutex.h", "raftcore/platform/spill.h"}
ENGINE_SOURCES = re.compile(r"\bENGINE\s([^)]*?)\b(?:SOURCES|LINK)\b|\bENGINE\s([^)]*)\)")
SYSTEM_HEADER = re.compile(r"(sys|linux|mach-o|netinet|arpa)/|(unistd|fcntl|poll|signal|pthread|dirent|dlfcn|spawn|termios)\.h"
                           r"|(windows|winsock2|io|mmsystem)\.h")

TOP_LEVEL = {"app", "raftcore", "ui", "resources", "tests", "translations", "CMakeLists.txt", "README.md", "LICENSE",
             "run", "test", "docs", "CMakePresets.json"}

FORBIDDEN_CALLS = re.compile(r"processEvents\(|BlockingQueuedConnection")
FORBIDDEN_WORDS = re.compile(r"(?<![\w.-])/work[/]|\.\./share[d]")
INCLUDE = re.compile(r'^\s*#\s*include\s*(?:<([^>]+)>|"([^"]+)")')
TARGET = re.compile(r"\b(raftcore|ui|app)_([a-z]+)\b")
CLASS_WITHOUT_MOC = re.compile(r"^class (\w+)[^;{]*: public [^;{]*\{(?!\s*Q_OBJECT)", re.MULTILINE)
FOUND_CHILD = re.compile(r"findChild(?:ren)?<(?:const )?(?:\w+::)*(\w+)\*>")
QT_TARGET = re.compile(r"\bQt6::(\w+)")

def files_of(root):
    """Every file that git tracks or would track; without git, every file outside hidden and build folders."""
    def git(*arguments):
        return subprocess.run(["git", "-C", str(root), *arguments], capture_output=True, check=True).stdout
    try:
        if Path(git("rev-parse", "--show-toplevel").decode().strip()) != root:
            raise FileNotFoundError
        names = git("ls-files", "-z", "--cached", "--others", "--exclude-standard").decode().split("\0")
    except (OSError, subprocess.CalledProcessError):
        names = [path.relative_to(root).as_posix() for path in root.rglob("*")]
        ignored = re.compile(r"^(build[^/]*|\.git|\.cache)/|(^|/)__pycache__/|\.qm$")
        names = [name for name in names if not ignored.search(name)]
    return [PurePosixPath(name) for name in sorted(set(names)) if name and (root / name).is_file()]

def folder_of(path):
    """The folder a rule speaks of: its first two parts, and one more for each group. None for what lies elsewhere."""
    parts = PurePosixPath(path).parts
    depth = 2
    while len(parts) > depth + 1 and "/".join(parts[:depth]) in GROUPS:
        depth += 1
    return "/".join(parts[:depth]) if len(parts) > 2 and parts[0] in PARTS else None

def matches(folder, patterns):
    return any(f"{folder}/".startswith(f"{pattern}/") for pattern in patterns)

class Checker:
    def __init__(self, root, qt_includes):
        self.root = root
        self.offences = []
        self.includes = 0
        self.uses = {}  # folder: {another folder: the first place that includes it}
        self.module_of = {}
        for include in qt_includes:
            for module in include.glob("Qt*"):
                for header in module.iterdir():
                    self.module_of.setdefault(header.name, module.name[2:])

    def offend(self, path, line, reason):
        self.offences.append(f"{path}:{line}: {reason}")

    def run(self):
        files = files_of(self.root)
        if not files:
            self.offend(self.root, 0, "there is no file to check")
        for path in files:
            self.check_file(path)
        self.check_reach([path for path in files if folder_of(path) == "raftcore/analysis/check"])
        self.check_engine([path for path in files if path.name == "CMakeLists.txt" and folder_of(path)])
        self.check_circles()
        self.check_found_children([path for path in files if path.suffix in (".h", ".cpp")])
        return len(files)

    def check_found_children(self, files):
        """Qt 6.4 would return any child of the base class, and Qt 6.8 refuses to compile the call."""
        texts = {path: (self.root / path).read_text(encoding="utf-8", errors="replace") for path in files}
        without_moc = {name for path in files if path.suffix == ".h" for name in CLASS_WITHOUT_MOC.findall(texts[path])}
        for path, text in texts.items():
            for found in FOUND_CHILD.finditer(text):
                if found[1] in without_moc:
                    self.offend(path, text.count("\n", 0, found.start()) + 1, f"findChild needs a Q_OBJECT in {found[1]}")

    def check_circles(self):
        try:
            graphlib.TopologicalSorter(self.uses).prepare()
        except graphlib.CycleError as error:
            circle = error.args[1][::-1]
            self.offend(*self.uses[circle[0]][circle[1]], "folders include each other: " + " → ".join(circle))

    def check_engine(self, lists):
        waiting = [path.parent / name for path in lists
                   for found in ENGINE_SOURCES.finditer(re.sub("#.*", "", (self.root / path).read_text(encoding="utf-8")))
                   for name in (found[1] or found[2]).split() if name != "COLD_ENGINE"]
        seen = set(waiting)
        while waiting:
            path = waiting.pop()
            for number, line in enumerate((self.root / path).read_text(encoding="utf-8").split("\n"), 1):
                found = INCLUDE.match(line)
                if not found or found[2] in ENGINE_PLATFORM:
                    continue
                header = found[1] or found[2]
                is_foreign = found[1] and (header in NOT_IN_ENGINE or not re.match(r"[a-z_]+$|rapidjson/", header))
                if is_foreign or folder_of(header) == "raftcore/platform":
                    self.offend(path, number, f"{header}: the engine has no Qt, threads or system calls")
                elif found[2] and PurePosixPath(header) not in seen and (self.root / header).is_file():
                    seen.add(PurePosixPath(header))
                    waiting.append(PurePosixPath(header))

    def check_reach(self, files):
        """The monitor sees none of the machine, the index or the fold, through no other header either."""
        waiting = [path for path in files if path.suffix in (".h", ".cpp")]
        seen = set(waiting)
        while waiting:
            path = waiting.pop()
            text = (self.root / path).read_bytes().decode("utf-8", errors="replace")
            for number, line in enumerate(text.split("\n"), 1):
                found = INCLUDE.match(line)
                header = PurePosixPath(found[2]) if found and found[2] else None
                if header and DERIVED_STATE.match(str(header)):
                    self.offend(path, number, f"brings {header} to the safety monitor, which must derive its own state")
                    continue
                if header is None or header in seen or not (self.root / header).is_file():
                    continue
                seen.add(header)
                waiting.append(header)
                if folder_of(header) == "raftcore/consensus" and header.name not in CHECK_MAY_REACH and "why" not in header.parts \
                        and folder_of(path) != "raftcore/analysis/check":
                    self.offend(path, number, f"brings {header} to raftcore/analysis/check, which must see nothing of the machine")

    def check_file(self, path):
        top = path.parts[0]
        if top not in TOP_LEVEL and not top.startswith("."):
            self.offend(path, 1, f"'{top}' does not belong at the top of the repository")
        text = (self.root / path).read_bytes().decode("utf-8", errors="replace")
        lines = text.split("\n")
        for number, line in enumerate(lines, 1):
            if FORBIDDEN_WORDS.search(line):
                self.offend(path, number, "names a place outside of the repository")
            if top == "docs" and "](" + "../" * (len(path.parts) - 1) in line:
                self.offend(path, number, "links out of docs, which is installed without the rest")
        is_code = path.suffix in (".h", ".cpp")
        is_cmake = path.name == "CMakeLists.txt"
        if is_code or is_cmake or path.suffix in (".py", ".sh", ".cmake") or text.startswith("#!"):
            if not any("SPDX-License-Identifier:" in line for line in lines[:5]):
                self.offend(path, 1, "has no SPDX line at its top")
        if is_code:
            self.check_code(path, lines)
        elif is_cmake:
            self.check_links(path, lines)

    def rule_for(self, path):
        folder = folder_of(path)
        if folder is None:
            return None, None
        if fitting := [pattern for pattern in RULES if matches(folder, [pattern])]:
            uses, modules = RULES[max(fitting, key=len)]
            return folder, (uses | ALSO.get(folder, set()), modules)
        self.offend(path, 1, f"{folder} has no rule yet: say in repository_rules.py what it may use")
        return None, None

    def check_code(self, path, lines):
        folder, rule = self.rule_for(path)
        in_program = path.parts[0] in PARTS
        for number, line in enumerate(lines, 1):
            if in_program and FORBIDDEN_CALLS.search(line):
                self.offend(path, number, "waits inside an event loop (processEvents, blocking queued call)")
            found = INCLUDE.match(line)
            if not found:
                continue
            self.includes += 1
            header = found[1] or found[2]
            module = self.qt_module(path, number, header)
            if module == "Charts" and not rule and path.parts[:3] != ("tests", "ui", "charts"):
                self.offend(path, number, f"<{header}>: Qt Charts stays in ui/charts")
            if rule:
                self.check_include(path, number, folder, rule, header, module, found[2] is not None)

    def qt_module(self, path, number, header):
        prefix = re.match(r"Qt([A-Z]\w*)(?:/|$)", header)
        if prefix:
            return self.module_of.get(header, prefix[1])  # <QtEndian> belongs to Qt Core
        if not re.match(r"Q[A-Z]\w*$|q[a-z0-9_]+\.h$", header):
            return None
        if header not in self.module_of:
            self.offend(path, number, f"<{header}> is in no Qt module that is installed")
        return self.module_of.get(header)

    def check_include(self, path, number, folder, rule, header, module, quoted):
        allowed, modules = rule
        if module is not None:
            if module not in modules:
                self.offend(path, number, f"{folder} may not use Qt {module} (<{header}>)")
            return
        target = folder_of(header)
        if target is None:
            if header.split("/")[0] in PARTS + ("tests",) or quoted and not re.fullmatch(r"\w+\.moc", header):
                self.offend(path, number, f'"{header}": include by the path from the top, as raftcore/consensus/log.h')
            elif folder == "raftcore/consensus" and (header in NOT_IN_CONSENSUS or not re.match(r"[a-z_]+$", header)):
                self.offend(path, number, f"<{header}>: the consensus machine is pure standard C++, without threads, "
                                          "clocks, files or randomness")
            elif folder != "raftcore/platform" and SYSTEM_HEADER.match(header):
                self.offend(path, number, f"<{header}>: system calls belong in raftcore/platform")
            return
        if target != folder and not matches(target, allowed):
            self.offend(path, number, f"{folder} may not include {target}")
        elif target != folder:
            self.uses.setdefault(folder, {}).setdefault(target, (path, number))
        if folder == "raftcore/analysis/check" and target == "raftcore/consensus" and \
                PurePosixPath(header).name not in CHECK_MAY_READ:
            self.offend(path, number, f"raftcore/analysis/check reads only values of raftcore/consensus, not {header}")

    def check_links(self, path, lines):
        folder, rule = self.rule_for(path)
        for number, line in enumerate(lines, 1):
            line = line.split("#")[0]
            for module in QT_TARGET.findall(line):
                if rule and module not in rule[1]:
                    self.offend(path, number, f"{folder} may not link Qt {module}")
                elif not rule and module == "Charts" and path.parts[:3] != ("tests", "ui", "charts"):
                    self.offend(path, number, "Qt Charts is linked by ui/charts alone")
            if rule and re.search(r"\baddon_\w", line) and not matches(folder, ["app/addons"]):
                self.offend(path, number, f"{folder} may not link an add-on")
            for part, name in TARGET.findall(line):
                places = [*self.root.glob(f"{part}/{name}"), *self.root.glob(f"{part}/*/{name}"), self.root / part / name]
                target = folder_of(places[0].relative_to(self.root) / "CMakeLists.txt")
                if rule and target != folder and not matches(target, rule[0]):
                    self.offend(path, number, f"{folder} may not link {target}")

def main(arguments):
    if not arguments:
        print(__doc__.strip())
        return 2
    checker = Checker(Path(arguments[0]).resolve(), [Path(name) for name in arguments[1:]])
    count = checker.run()
    for offence in checker.offences:
        print(offence)
    print(f"{count} files and {checker.includes} includes checked: {len(checker.offences)} offences")
    return 1 if checker.offences else 0

if __name__ == "__main__":
    sys.exit(main(sys.argv[1:]))
