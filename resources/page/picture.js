// SPDX-License-Identifier: MIT
// Draws the cluster: nodes, links and messages.
/* global rowAt, termClass */
/* exported drawCluster */
"use strict";

/** @typedef {{x: number, y: number}} Point */

const RADIUS = 40;
const DISC = "M-7 0a7 7 0 1 0 14 0a7 7 0 1 0-14 0";
const ARROW = "M-7-8L10 0L-7 8z";
/** @type {Record<string, string>} */
const SHAPES = {
  ask: ARROW,
  grant: `${ARROW}M-4 0h6M-1-3v6`,
  deny: `${ARROW}M-4 0h6`,
  entries: DISC,
  accept: `${DISC}M-4 0h8M0-4v8`,
  reject: `${DISC}M-4 0h8`,
  heartbeat: "M-3 0a3 3 0 1 0 6 0a3 3 0 1 0-6 0",
  snapshot: "M-7-7h14v14h-14z",
  request: "M0-8L8 0L0 8L-8 0z",
  lost: "M-6-6L6 6M-6 6L6-6",
};

/**
 * @param {string} tag
 * @param {Record<string, string | number>} attributes
 * @param {(Node | string)[]} children
 */
function svg(tag, attributes, ...children) {
  const element = document.createElementNS("http://www.w3.org/2000/svg", tag);
  for (const [name, value] of Object.entries(attributes)) element.setAttribute(name, String(value));
  element.append(...children);
  return element;
}

/**
 * Places the nodes on an ellipse that fills the stage. Labels go beside the nodes, or below them on a narrow stage.
 * @param {number} count
 * @param {number} aspect of the stage
 */
function arrange(count, aspect) {
  const isNarrow = aspect < 1.45;
  const height = Math.max(count > 3 ? 450 : 390, count * (isNarrow ? 78 : 52) + 70) / Math.min(aspect, 1);
  const width = height * aspect;
  const angles = Array.from({length: count}, (_, i) => 2 * Math.PI * i / count - (count === 2 ? Math.PI / 2 : 0));
  const lowest = Math.max(...angles.map(angle => -Math.cos(angle)));
  const across = Math.min(width / 2 - (isNarrow ? 70 : 165), height * 0.62);
  const down = (height - 76 - (isNarrow ? 116 : 56)) / (1 + lowest);
  const places = angles.map(angle => ({
    x: across * Math.sin(angle),
    y: count < 3 ? height / 2 : 76 + down * (1 - Math.cos(angle)),
  }));
  return {places, isNarrow, box: `${-width / 2} 0 ${width} ${height}`};
}

/**
 * A point of the link from `a` to `b`. It bends to one side, so that the two directions stay apart.
 * @param {Point} a
 * @param {Point} b
 * @param {number} share of the way from rim to rim
 */
function along(a, b, share, bend = 36) {
  const angle = Math.atan2(b.y - a.y, b.x - a.x);
  const forward = RADIUS + (Math.hypot(b.x - a.x, b.y - a.y) - 2 * RADIUS) * share;
  const aside = 6 + bend * share * (1 - share);
  const x = a.x + forward * Math.cos(angle) - aside * Math.sin(angle);
  const y = a.y + forward * Math.sin(angle) + aside * Math.cos(angle);
  return {point: `${x} ${y}`, transform: `translate(${x} ${y}) rotate(${angle * 180 / Math.PI})`};
}

/**
 * @param {View} view
 * @param {Point[]} places
 */
function drawLinks({film, frame}, places) {
  const ends = rowAt(film.faults, frame).slice(1);
  const cuts = new Set(ends.map((end, i) => i % 2 === 0 ? `${end} ${ends[i + 1]}` : ""));
  const present = [...places.keys()].filter(i => film.nodes[i].state[0][0] <= frame);
  const links = svg("g", {});
  for (const from of present) {
    for (const to of present) {
      const isCut = cuts.has(`${from} ${to}`);
      if (from === to || (!isCut && places.length > 9)) continue;
      const [a, b] = [places[from], places[to]];
      const d = `M${along(a, b, 0).point}Q${along(a, b, 0.5, 72).point} ${along(a, b, 1).point}`;
      links.append(svg("path", {class: isCut ? "link cut" : "link", d}));
      if (isCut) links.append(svg("path", {class: "scissors", d: "M0-7v14", transform: along(a, b, 0.5).transform}));
    }
  }
  return links;
}

/**
 * @param {number[]} path pairs of a time and a percentage
 * @param {number} age
 */
function shareOfWay(path, age) {
  let [time, percent] = [0, 0];
  for (let i = 0; i < path.length; i += 2) {
    if (path[i] > age) return (percent + (path[i + 1] - percent) * (age - time) / (path[i] - time)) / 100;
    [time, percent] = [path[i], path[i + 1]];
  }
  return percent / 100;
}

/**
 * @param {View} view
 * @param {Point[]} places
 */
function drawPackets({film, frame, time, shows}, places) {
  const packets = svg("g", {});
  for (const row of film.packets) {
    const last = row[0] + row[1];
    const hasEnded = frame >= last;
    if (frame < row[0] || (hasEnded && !(row[7] && time < film.times[last] + film.delay))) continue;
    const [, , from, to, shape, name, term, , sentAt, ...path] = row;
    if (!shows(film.texts[shape] === "heartbeat" ? "heartbeats" : "messages")) continue;
    if (!row[7] && last < film.times.length) path.push(film.times[last] - sentAt, 100);
    const share = shareOfWay(path, (hasEnded ? film.times[last] : time) - sentAt);
    const look = hasEnded ? "lost" : film.texts[shape];
    const {transform} = along(places[from], places[to], hasEnded ? share || 0.4 : share);
    const classes = `packet ${look} ${termClass(shows("terms") ? term : 1)}`;
    packets.append(svg("path", {class: classes, d: SHAPES[look], transform}, svg("title", {}, film.texts[name])));
  }
  return packets;
}

/**
 * The classes of the last few entries of a log.
 * @param {FilmNode} node
 * @param {number} frame
 */
function lastCells(node, frame) {
  const [first, last, committed] = rowAt(node.log, frame);
  const cells = [];
  for (let index = Math.max(first, last - 7); index <= last; ++index) {
    const [, term] = rowAt(node.cells.get(index) || [], frame);
    cells.push(`cell ${termClass(term)} ${index <= committed ? "committed" : ""}`);
  }
  return cells;
}

/**
 * @param {string[][]} lines each a class and a text
 * @param {string[]} cells
 * @param {string} side
 */
function drawLabel(lines, cells, side) {
  const x = side === "below" ? 0 : side === "left" ? -54 : 54;
  const top = side === "below" ? 54 : 9 - 9 * lines.length;
  const left = x - cells.length * (side === "below" ? 6 : side === "left" ? 12 : 0) + 1;
  const y = top + 18 * lines.length - 6;
  return svg("g", {class: `label ${side}`},
    ...cells.map((name, i) => svg("rect", {class: name, x: left + 12 * i, y, width: 9, height: 9, rx: 2})),
    ...lines.map(([name, text], i) => svg("text", {class: name, x, y: top + 18 * i}, text)));
}

/**
 * @param {View} view
 * @param {FilmNode} node
 * @param {Point} place
 * @param {string} side of its label
 */
function drawNode({film, frame, time, highlight, shows}, node, place, side) {
  const [look, role, term, votes, values] = rowAt(node.state, frame);
  if (look === undefined) return "";
  const isDown = film.texts[look] === "down";
  const hasRole = shows("roles") || isDown;
  const group = svg("g", {
    "class": `node ${hasRole ? film.texts[look] : ""} ${termClass(shows("terms") ? term : 1)}`,
    "transform": `translate(${place.x} ${place.y})`,
    "data-node": node.name,
  });
  if (highlight.includes(node.name)) group.append(svg("circle", {class: "halo", r: RADIUS + 9}));
  group.append(svg("circle", {class: "back", r: RADIUS}), svg("circle", {class: "disc", r: RADIUS - 8}));
  const [length, start] = rowAt(node.timer, frame);
  if (length > 0 && shows("timers")) {
    const left = Math.max(0, 1 - (time - start) / length) * 2 * Math.PI * RADIUS;
    group.append(svg("circle", {"class": "timer", "r": RADIUS, "stroke-dasharray": `${left} 999`,
      "transform": "rotate(-90)"}));
  }
  if (group.classList.contains("leader"))
    group.append(svg("path", {class: "crown", d: "M-14-46l-4-17 11 7 7-12 7 12 11-7-4 17z"}));
  if (isDown) group.append(svg("path", {class: "cross", d: "M-22-22l11 11M22-22l-11 11M-22 22l11-11M22 22l-11-11"}));
  if (shows("votes")) group.append(svg("text", {class: "votes", y: -55}, film.texts[votes]));
  const lines = [["name", node.name]];
  if (hasRole) lines.push(["role", film.texts[role]]);
  if (shows("values") && values) lines.push(["values", film.texts[values]]);
  group.append(drawLabel(lines, shows("logs") ? lastCells(node, frame) : [], side));
  if (shows("terms")) group.append(svg("text", {class: "term"}, term < 0 ? "?" : String(term)));
  return group;
}

/**
 * @param {Element} stage
 * @param {View} view
 */
function drawCluster(stage, view) {
  const {nodes} = view.film;
  const {places, isNarrow, box} = arrange(nodes.length, (stage.clientWidth || 1) / (stage.clientHeight || 1));
  const sides = places.map((place, i) => {
    if (isNarrow && (i > 0 || places.length < 3)) return "below";
    return place.x < -1 ? "left" : "right";
  });
  stage.setAttribute("viewBox", box);
  stage.replaceChildren(drawLinks(view, places), ...nodes.map((node, i) => drawNode(view, node, places[i], sides[i])),
    drawPackets(view, places));
}
