# SPDX-License-Identifier: MIT
"""The two diagrams of docs/contributing/architecture.md, drawn by Graphviz."""

STYLE = """
    graph [fontname=Inter, fontsize=12, dpi=192, pad=0.2, nodesep=0.45, ranksep=0.4, newrank=true, compound=true,
           style=rounded, color="#9aa3af", fontcolor="#4b5563", labeljust=l]
    node [fontname=Inter, fontsize=11, shape=box, style="rounded,filled", color="#6b7280", margin="0.16,0.08"]
    edge [fontname=Inter, fontsize=11, color="#4b5563", arrowsize=0.7]
"""
CLUSTER, TRACE, READER, FRONT = "#dbeafe", "#fde68a", "#dcfce7", "#f3f4f6"


def box(name, color, title, detail):
    return f'{name} [fillcolor="{color}", label=<<b>{title}</b><br/>{detail}>]\n'


def draw(studio, name, boxes, arrows):
    (studio.folder / "diagram.dot").write_text(f"digraph {{{STYLE}{''.join(boxes)}{arrows}}}", encoding="utf-8")
    studio.shell("dot -Tpng diagram.dot -o diagram.png")
    # Drawing it larger first spaces the letters evenly. With an alpha channel, black text can turn transparent.
    studio.keep(name, "diagram.png", "-alpha", "off", "-resize", "50%")


def scene_architecture_parts(studio):
    draw(studio, "architecture-parts", [
        box("user", FRONT, "Window, command line, scenario", "give commands to a Cluster"),
        box("core", CLUSTER, "ClusterCore", "scheduler, faults, clients"),
        box("nodes", CLUSTER, "Nodes", "Raft and a state machine"),
        box("world", CLUSTER, "Live, or the Lab", "UDP and SQLite, or virtual time"),
        box("trace", TRACE, "Trace", "every event, in order"),
        box("state", READER, "State", "at the playhead"),
        box("index", READER, "Index", "of the whole run"),
        box("monitor", READER, "Safety monitor", "adds violations"),
        box("files", READER, "Recordings", "keep a run"),
        box("views", FRONT, "Views, narration, Why", "never ask a node"),
        box("other", FRONT, "Other programs", "a third world, and a diagnosis"),
        box("logs", FRONT, "Log import", "makes a trace"),
        box("exports", FRONT, "Exports", "for other tools"),
        box("grades", FRONT, "Gradebook", "grades a class"),
    ], """
        subgraph cluster_core {
            label="The core"
            user -> core [label="  commands", weight=9]
            { rank=same; nodes -> core -> world [dir=both] }
            core -> trace [label="  events", weight=9]
            trace -> { state index files }
            trace -> monitor [dir=both]
            { state index } -> views
            { monitor files } -> views [style=invis]
        }
        subgraph cluster_addons { label="Add-ons"; grades; exports; logs; other }
        views -> logs [dir=back, label="  build on", minlen=2, ltail=cluster_core, lhead=cluster_addons]
        views -> { other exports grades } [style=invis, minlen=2]
    """)


def scene_architecture_request(studio):
    draw(studio, "architecture-request", [
        box("give", FRONT, "1. Session", "The user appends “set x 3”."),
        box("request", CLUSTER, "2. ClusterCore", "A client sends the request."),
        box("append", CLUSTER, "3. The leader’s Raft", "appends an entry."),
        box("disk", CLUSTER, "4a. The leader’s disk", "makes it durable."),
        box("send", CLUSTER, "4b. Network", "carries AppendEntries."),
        box("follow", CLUSTER, "5. Each follower", "stores it, and then replies."),
        box("commit", CLUSTER, "6. The leader’s Raft", "commits it once a majority has it."),
        box("apply", CLUSTER, "7. The leader’s Replica", "applies it, and answers the client."),
        box("trace", TRACE, "Trace", "gets the events<br/>of steps 2 to 7."),
        box("views", FRONT, "8. Views", "draw them when the<br/>playhead gets there."),
    ], """
        subgraph cluster_steps {
            label="Cluster"
            request -> append -> { disk send }
            { rank=same; disk; send }
            send -> follow
            { disk follow } -> commit -> apply
        }
        give -> request [label="  command"]
        { rank=same; give; views }
        { rank=same; request; trace }
        request -> trace [ltail=cluster_steps, minlen=2, headlabel=events, labelangle=-20, labeldistance=3]
        views -> trace [dir=back]
    """)
