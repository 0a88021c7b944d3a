# SPDX-License-Identifier: MIT
"""The pictures of the manual and the guide "Explore Raft"."""

import subprocess
import time

from studio import wait_for

from first_steps import Recording  # studio has put its folder on the path

WITH_LOGS = (0, 80, 1280, 520)  # the picture, its caption and the panel beside them, in the workspace Learn
LOGS = (860, 80, 420, 422)
NODES = {"S1": (428, 193), "S2": (698, 329), "S3": (595, 549), "S5": (159, 329)}  # while the timeline is closed
RING_RADIUS = 43
CONTROLS = {"Elections by hand": (1040, 18), "Append": (390, 57), "Kill leader": (490, 57), "Heal all": (700, 57)}
NODE_MENU = {"Append": 21, "Isolate": 193}  # from the top of a leader's menu
SEED = 12  # S4 wins the first election, and S1 the one after S4 is cut off.
PAUSED_LAB = ("--lab", "--seed", SEED, "--rules", "basic", "--paused")


def give(studio, *commands):
    """Type commands into the palette. This does not wait for a calm screen, so it suits a running cluster too."""
    for command in commands:
        for action in (("key", "ctrl+k"), ("type", command), ("key", "Return")):
            studio.desktop.do(*action)
            time.sleep(0.6)


def open_dialog(studio, key, title):
    """Return the dialog's left, top, width and height."""
    studio.desktop.do("key", key)
    studio.focus(title)
    return area_of(studio, title)


def area_of(studio, title):
    lines = studio.desktop.do("getwindowgeometry", "--shell", studio.desktop.windows(title)[0]).split()
    return [int(line.partition("=")[2]) for line in lines[1:5]]


def confirm(studio):
    studio.desktop.do("key", "Return")
    time.sleep(1)
    studio.desktop.focus("Raftarium$")


def choose_lab(studio):
    area = open_dialog(studio, "ctrl+n", "^New cluster")
    studio.click(area[0] + 212, area[1] + 27)
    studio.click(area[0] + 300, area[1] + 516)
    studio.key("ctrl+a", *str(SEED))
    studio.desktop.do("mousemove", 500, 15)
    return area


def watch(studio, name):
    """Record the run, so that a scene can wait for what a reader waits for."""
    path = studio.folder / name
    open_dialog(studio, "ctrl+r", "^Record to")
    studio.desktop.do("type", path)
    confirm(studio)
    wait_for("the recording", path.exists)
    return Recording(path)


def take_marks(studio, **areas):
    """Crop single marks for the manual's key to the picture."""
    for name, area in areas.items():
        studio.take("mark-" + name.replace("_", "-"), area)


def partition_leader(studio):
    open_dialog(studio, "p", "^Partition")
    confirm(studio)
    studio.key("shift+l")


def scene_explore(studio):
    """Follows the guide from a first start to its end, and fails if the guide does not lead to its result."""
    studio.start(tour=True)
    studio.click(1220, 78)  # Skip the tour
    explore_partition(studio)
    build_figure_8(studio)
    turn_rule_off(studio)


def explore_partition(studio):
    studio.take("explore-new-cluster", choose_lab(studio))
    confirm(studio)
    run = watch(studio, "first.raftlog")
    run.leader()
    studio.key("space", "ctrl+r", "shift+e", *"mmmmm")
    studio.take("explore-election", WITH_LOGS)
    studio.key("shift+l")
    give(studio, "append s4")
    studio.key("c")
    studio.take("explore-commit", WITH_LOGS)
    partition_leader(studio)
    give(studio, "append s4", "append s1")
    studio.key("c")
    studio.take("explore-partition", WITH_LOGS)
    take_marks(studio, minority=(238, 350, 116, 30), majority=(499, 291, 116, 30))
    studio.key("w")
    time.sleep(2)  # Why checks its causes in the background.
    studio.take("explore-why", (858, 306, 422, 378))
    studio.key("Escape", "h", *"m" * 12)
    studio.take("explore-healed", (0, 80, 1280, 634))


def click(studio, *controls):
    for control in controls:
        studio.click(*CONTROLS[control])


def ring_of(node):
    x, y = NODES[node]
    return x, y + RING_RADIUS


def choose_at(studio, node, item):
    x, y = NODES[node]
    studio.click(x, y, button=3)
    menu = studio.desktop.do("mousemove", x + 60, y + 5, "getmouselocation", "--shell").split("WINDOW=")[1].strip()
    top = studio.desktop.do("getwindowgeometry", "--shell", menu).split()[2].partition("=")[2]
    studio.click(x + 60, int(top) + NODE_MENU[item])


def take_moving(studio, name, area):
    studio.keep(name, f"xwd:{studio.desktop.screen_file}", "-crop", "{2}x{3}+{0}+{1}".format(*area), "+repage")


def draw_line(studio, start, end, picture=None):
    studio.desktop.do("mousemove", *start, "mousedown", 1)
    for tenth in range(1, 11):
        studio.desktop.do("mousemove", *(a + (b - a) * tenth // 10 for a, b in zip(start, end)))
    studio.settle(1)
    if picture:
        take_moving(studio, picture, (0, 80, 858, 536))
    studio.desktop.do("mouseup", 1)
    studio.settle(2)


def build_figure_8(studio):
    """The cluster plays as it does for a reader, so the times in the later pictures vary."""
    def elect(node, term):
        studio.click(*ring_of(node))
        run.expect(kind="role", node=node, to="leader", term=term)

    def lose(node, term):
        studio.click(*ring_of(node))
        run.expect(kind="vote", candidate=node, term=term, granted=False)

    def take_logs(name):
        studio.desktop.do("mousemove", 500, 15)
        time.sleep(4)  # A reader looks at the logs, while the last replies arrive.
        take_moving(studio, name, LOGS)

    give(studio, "reset layout", "timeline off")
    open_dialog(studio, "ctrl+n", "^New cluster")
    left, top, width, height = open_dialog(studio, "Return", "^Unsaved work$")
    studio.click(left + width // 2, top + height - 26)  # Discard
    studio.desktop.do("mousemove", 500, 15)
    studio.desktop.focus("Raftarium$")
    run = watch(studio, "second.raftlog")
    run.expect(kind="role", node="S4", to="leader", term=1)
    click(studio, "Elections by hand", "Append")
    for node in ("S1", "S2", "S3", "S5"):
        run.expect(kind="commit", node=node)
    studio.settle(3)
    studio.desktop.do("mousemove", *ring_of("S1"))
    time.sleep(0.4)  # A little later, a tool tip would cover S2.
    take_moving(studio, "explore-by-hand", (0, 0, 1280, 616))
    take_moving(studio, "mark-ring-button", (109, 273, 104, 108))
    elect("S1", 2)
    time.sleep(6)  # The last votes arrive.

    draw_line(studio, (250, 217), (740, 487), "explore-line")
    choose_at(studio, "S1", "Append")
    run.expect(kind="append", node="S2", index=2)
    take_logs("explore-figure-8-a")

    click(studio, "Kill leader")
    elect("S5", 3)
    choose_at(studio, "S5", "Isolate")
    run.expect(kind="fault", preset="isolate")
    choose_at(studio, "S5", "Append")
    run.expect(kind="append", node="S5", index=2)
    take_logs("explore-figure-8-b")

    click(studio, "Kill leader", "Heal all")
    draw_line(studio, (290, 180), (450, 600))
    lose("S1", 3)
    elect("S1", 4)
    run.expect(kind="append", node="S3", index=2)
    take_logs("explore-figure-8-c")

    click(studio, "Kill leader", "Heal all")
    lose("S5", 4)
    elect("S5", 5)
    for node in ("S1", "S2", "S3"):
        run.expect(kind="truncate", node=node)
    time.sleep(8)  # Playback lingers on the overwrite.
    take_logs("explore-figure-8-d")
    studio.key("space", "ctrl+r")


def turn_rule_off(studio):
    def check():
        return subprocess.run(["raftarium-cli", "trace", "check", studio.folder / "figure8.raftrun"], check=False,
                              env=studio.desktop.environment, stdout=subprocess.PIPE, text=True).stdout

    open_dialog(studio, "ctrl+s", "^Save run")
    studio.desktop.do("type", "figure8")
    confirm(studio)
    wait_for("the saved run", (studio.folder / "figure8.raftrun").exists)
    assert "Every property held." in check()

    area = open_dialog(studio, "ctrl+shift+d", "^What if")
    studio.key("space")
    studio.desktop.do("type", "Commit only c")
    studio.key("Return")
    studio.take("explore-what-if", area)
    confirm(studio)
    time.sleep(2)
    studio.take("explore-comparison")
    take_marks(studio, violated=(1142, 341, 56, 30))
    studio.click(945, 94)  # Outcomes
    studio.take("panel-outcomes", (858, 80, 422, 389))
    studio.click(1256, 94)  # closes that panel
    studio.click(1219, 94)  # swaps the two branches
    studio.key("w")
    time.sleep(2)
    studio.take("explore-violation", (858, 80, 422, 360))
    studio.key("ctrl+s")
    wait_for("the violation in the saved run", lambda: "VIOLATION: Leader Completeness" in check())


def scene_see_as(studio):
    studio.start(*PAUSED_LAB)
    studio.key("shift+l", "a", "c")
    partition_leader(studio)
    give(studio, "timeline off", "see as s4")
    studio.key("a", *["period"] * 7)
    studio.desktop.do("mousemove", 500, 15)
    studio.take("see-as-leader", (0, 80, 1280, 610))


def scene_marks(studio):
    studio.start(*PAUSED_LAB)
    studio.desktop.do("mousemove", 500, 15)
    give(studio, "timeline off")
    studio.key("shift+l", "a", "c", "a", "period", "period", "period")
    studio.desktop.do("mousemove", *NODES["S1"])  # The halo of the step's node goes to the node that is pointed at.
    take_marks(studio, follower=(26, 279, 186, 100), leader=(136, 481, 184, 120), append_entries=(364, 536, 82, 40),
               heartbeat=(463, 430, 40, 28), request=(514, 372, 74, 50))
    studio.desktop.do("mousemove", 500, 15)
    studio.key("ctrl+l")
    take_marks(studio, committed=(871, 518, 28, 24), uncommitted=(1070, 518, 28, 24),  # from the legend
               not_durable=(871, 546, 28, 20), overwritten=(1070, 546, 28, 20), hidden=(1070, 567, 28, 19),
               denied=(871, 630, 28, 20), granted=(871, 610, 28, 20),
               accepted=(1070, 610, 28, 20), rejected=(1070, 630, 28, 20))
    give(studio, "pause s2", "kill s3", "fsync s5 400ms", "cut s1 s3", "cut s2 -> s5", "hold from s1 to s5",
         "loss 30% s1 s2", "transfer s5")
    studio.key("period", "period", "period")
    take_marks(studio, down=(544, 499, 172, 100), paused=(646, 279, 180, 100), warning=(8, 317, 98, 26),
               transfer=(132, 262, 58, 34), held=(262, 236, 60, 40), one_way=(410, 311, 242, 32),
               faulty_link=(530, 236, 70, 44), cut=(482, 352, 60, 38), just_committed=(911, 224, 99, 33),
               client=(2, 112, 196, 52))

    studio.start(*PAUSED_LAB)
    give(studio, "timeline off")
    studio.key("shift+l")
    give(studio, "kill s2", "kill s3", "append s4")
    studio.key("c")
    give(studio, "restart s2", "restart s3", "delay 30ms from s3 to s1", "cut s4 s2", "cut s4 s3", "start election s3")
    studio.key(*"m" * 5)
    take_marks(studio, request_vote=(508, 370, 48, 44), lost=(390, 518, 78, 48), no_majority=(110, 481, 204, 120),
               denial=(0, 277, 242, 142))
    give(studio, "add node")
    take_marks(studio, non_member=(26, 230, 212, 102))


def scene_marks_of_lessons(studio):
    studio.desktop.environment["RAFTARIUM_REDUCED_MOTION"] = "1"  # Next then jumps.

    def go_to(lesson, caption):
        studio.start("--scenario", lesson)
        studio.desktop.do("mousemove", 500, 15)
        for _ in range(caption - 1):
            studio.find_action("next caption")
            studio.settle()

    go_to("25-membership-joint", 3)
    take_marks(studio, joint=(272, 347, 304, 57), configuration=(1095, 90, 86, 54))
    go_to("26-snapshots", 2)
    take_marks(studio, snapshot=(900, 99, 172, 36))


def scene_panels(studio):
    def take_tabs(area, y, **tabs):
        for name, x in tabs.items():
            studio.click(x, y)
            studio.desktop.do("mousemove", 500, 15)
            studio.take(f"panel-{name}", area)

    studio.start(*PAUSED_LAB)
    studio.desktop.do("mousemove", 500, 15)
    studio.key("shift+l", "a", "c", "a", "c")
    give(studio, "set y 1")
    studio.key("c")
    give(studio, "partition s4 s5", "append s4")
    studio.key("shift+l")
    give(studio, "append leader")
    studio.key("c")
    give(studio, "append leader")
    studio.key("c")
    give(studio, "local read s4", "append leader")
    studio.key(*"m" * 5)  # until S2 has checked an AppendEntries
    studio.take("panel-logs", (860, 80, 420, 530))
    studio.key("ctrl+l")
    studio.take("panel-legend", (860, 342, 420, 349))
    studio.key("ctrl+l")
    studio.key("alt+2")
    studio.take("workspace-faults")
    take_tabs((666, 362, 614, 350), 376, events=754, packets=868, clients=932, why=810)
    studio.click(950, 243)  # Inject a fault
    take_tabs((666, 80, 614, 382), 94, faults=694, members=758, rules=823, timers=876)
    studio.take("panel-timeline", (0, 588, 664, 124))
    studio.key("alt+3")
    take_tabs((768, 80, 512, 334), 94, state=1007, inspector=1070)
    studio.key("ctrl+k")
    studio.desktop.do("type", "cut s1 -> s2")
    studio.take("palette", (322, 78, 636, 158))
    studio.key("Escape", "alt+1", "ctrl+p")
    studio.take("panel-raft-on-a-page", (858, 304, 422, 408))


def scene_votes(studio):
    studio.shell('raftarium-cli scenario run "$RAFTARIUM/tests/docs/screenshots/three-elections.json" --quiet '
                 "--trace votes.raftlog")
    studio.start("votes.raftlog")
    studio.click(703, 737)  # the last button of the play bar
    studio.desktop.do("mousemove", 500, 15)
    studio.take("panel-votes", (860, 80, 420, 530))
    take_marks(studio, candidate=(140, 397, 182, 108), voted=(318, 445, 110, 24))
    studio.key(*["comma"] * 8)
    take_marks(studio, vote_cast=(318, 445, 110, 24))


def scene_messages(studio):
    studio.shell("raftarium-cli lab --nodes 3 --rules basic --for 2.6s --write 'set x 5@2.515s' --delay 10ms --quiet "
                 "--trace messages.raftlog")
    studio.start("messages.raftlog")
    studio.click(703, 737)  # the last button of the play bar
    studio.desktop.do("mousemove", 500, 15)
    studio.key("alt+7")
    studio.take("panel-messages", (0, 80, 1280, 490))
