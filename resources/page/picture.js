// SPDX-License-Identifier: MIT
// Draws the cluster: nodes, the sides of a partition, links and messages.
/* global labels, packetsAt, rowAt, termClass */
/* exported Picture */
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

/** @param {View} view */
function sidesAt({film, frame}) {
  const [count, ...rest] = rowAt(film.sides, frame);
  const places = rest.splice(0, count);
  const sides = [];
  while (rest.length > 0) {
    const [label, hasMajority, size] = rest.splice(0, 3);
    sides.push({label: film.texts[label], look: hasMajority ? "majority" : "minority", nodes: rest.splice(0, size)});
  }
  return {places, sides};
}

/**
 * The regions, and their labels. A thick line through the nodes of a side, which are neighbors, makes its region.
 * @param {View} view
 * @param {Point[]} points
 */
function drawSides(view, points) {
  const {places, sides} = sidesAt(view);
  /** @type {(some: Point[]) => Point} */
  const middleOf = some => ({x: some.reduce((sum, each) => sum + each.x, 0) / some.length,
    y: some.reduce((sum, each) => sum + each.y, 0) / some.length});
  const [regions, words] = [svg("g", {}), svg("g", {})];
  for (const {label, look, nodes} of sides) {
    const corners = nodes.slice().sort((a, b) => places[a] - places[b]).map(node => points[node]);
    regions.append(svg("path", {class: `side ${look}`, d: `M${corners.map(({x, y}) => `${x} ${y}`).join("L")}Z`}));
    const [own, all] = [middleOf(corners), middleOf(points)];
    const width = 22 + [...label].reduce((sum, letter) => sum + (letter > "\u2e80" ? 14 : 7.4), 0);
    // The label moves toward the middle of the ring until it covers no node and no crown.
    let {x, y} = own;
    const coversNode = () => points.some(point => Math.abs(point.x - x) < width / 2 + RADIUS &&
      y - point.y < RADIUS + 14 && point.y - y < RADIUS + 38);
    for (let share = 0.1; share < 0.85 && coversNode(); share += 0.1)
      [x, y] = [own.x + (all.x - own.x) * share, own.y + (all.y - own.y) * share];
    words.append(svg("g", {class: `standing ${look}`, transform: `translate(${x} ${y})`},
      svg("rect", {x: -width / 2, y: -12, width, height: 24, rx: 12}), svg("text", {}, label)));
  }
  return [regions, words];
}

/**
 * @param {View} view
 * @param {Point[]} places
 */
function drawLinks(view, places) {
  const {film, frame} = view;
  const ends = rowAt(film.faults, frame).slice(1);
  const cuts = new Set(ends.map((end, i) => i % 2 === 0 ? `${end} ${ends[i + 1]}` : ""));
  const present = [...places.keys()].filter(i => film.nodes[i].state[0][0] <= frame);
  const {sides} = sidesAt(view);
  const links = svg("g", {});
  for (const from of present) {
    for (const to of present) {
      const isCut = cuts.has(`${from} ${to}`);
      const areApart = sides.length > 0 && !sides.some(({nodes}) => nodes.includes(from) && nodes.includes(to));
      if (from === to || areApart || (!isCut && places.length > 9)) continue;
      const [a, b] = [places[from], places[to]];
      /** @type {(share: number) => string} */
      const upTo = share => {
        const control = along(a, b, share / 2, share < 1 ? 48 : 72);
        return `M${along(a, b, 0).point}Q${control.point} ${along(a, b, share).point}`;
      };
      links.append(svg("path", {class: isCut ? "link cut" : "link", d: upTo(isCut ? 0.5 : 1)}),
        svg("path", {"class": "grip", "d": upTo(1), "data-node": film.nodes[from].name,
          "data-to": film.nodes[to].name}));
      const {transform} = along(a, b, 0.5);
      if (isCut) links.append(svg("path", {class: "scissors", d: "M0-8v16M-10-4l7 4-7 4", transform}));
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
function drawNode({film, frame, highlight, selected, shows}, node, place, side) {
  const [look, role, term, votes, values] = rowAt(node.state, frame);
  if (look === undefined) return "";
  const isDown = film.texts[look] === "down";
  const hasRole = shows("roles") || isDown;
  const group = svg("g", {
    "class": `node ${hasRole ? film.texts[look] : ""} ${termClass(shows("terms") ? term : 1)}`,
    "transform": `translate(${place.x} ${place.y})`,
    "data-node": node.name,
  });
  if (highlight.includes(node.name) || (selected.node === node.name && !selected.to))
    group.append(svg("circle", {class: "halo", r: RADIUS + 9}));
  group.append(svg("circle", {class: "back", r: RADIUS}), svg("circle", {class: "disc", r: RADIUS - 8}));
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

// What moves has a layer of its own, so that most frames change a few attributes and repaint little.
class Picture {
  /**
   * @param {Element} still
   * @param {Element} moving
   */
  constructor(still, moving) {
    this.still = still;
    this.moving = moving;
    this.aspect = 1;
    /** @type {Point[]} */
    this.points = [];
    /** @type {Point[]} */
    this.former = [];
    this.arrangement = "";
    this.movedAt = 0;
    this.drawn = "";
    /** @type {((time: number) => void)[]} */
    this.movers = [];
    /** @type {View | undefined} */
    this.view = undefined;
  }

  /**
   * @param {View} view
   * @param {boolean} hasChanged in more than its time
   */
  draw(view, hasChanged) {
    this.view = view;
    if (hasChanged) {
      this.drawStill(view);
      this.drawMoving(view);
    }
    for (const move of this.movers) move(view.time);
  }

  /** @param {View} view */
  drawStill(view) {
    const {film: {nodes, faults, texts}, frame} = view;
    const {places: ring, isNarrow, box} = arrange(nodes.length, this.aspect);
    const {places} = sidesAt(view);
    const arrangement = `${box} ${nodes.length}: ${places}`;
    if (arrangement !== this.arrangement) {
      const glides = arrangement.split(":")[0] === this.arrangement.split(":")[0] &&
        !matchMedia("(prefers-reduced-motion: reduce)").matches;
      [this.former, this.arrangement] = [this.points, arrangement];
      this.movedAt = glides ? performance.now() : -Infinity;
    }
    const way = Math.min(1, (performance.now() - this.movedAt) / 500);
    this.points = nodes.map((_, i) => {
      const [from, to] = [this.former[i], ring[i < places.length ? places[i] : i]];
      return way < 1 ? {x: from.x + (to.x - from.x) * way, y: from.y + (to.y - from.y) * way} : to;
    });
    if (way < 1) requestAnimationFrame(() => this.view && this.draw(this.view, true));
    const look = JSON.stringify([arrangement, way, labels.client, view.highlight, view.selected,
      ["roles", "terms", "votes", "logs", "values"].map(view.shows), rowAt(faults, frame), sidesAt(view),
      nodes.map(node => [rowAt(node.state, frame).map(each => texts[each] + each), lastCells(node, frame)])]);
    if (look === this.drawn) return;
    this.drawn = look;
    const [regions, words] = drawSides(view, this.points);
    const drawn = this.points.map((point, i) => {
      const isOnTop = point.y < ring[0].y + 1 && nodes.length > 2;
      return drawNode(view, nodes[i], point, isNarrow && !isOnTop ? "below" : point.x < -1 ? "left" : "right");
    });
    for (const layer of [this.still, this.moving]) layer.setAttribute("viewBox", box);
    this.still.replaceChildren(regions, drawLinks(view, this.points), ...drawn, words);
  }

  /** @param {View} view */
  drawMoving({film, frame, shows, selected}) {
    /** @type {Element[]} */
    const shapes = [];
    this.movers = [];
    film.nodes.forEach((node, i) => {
      const [length, start] = rowAt(node.timer, frame);
      if (!(length > 0) || !shows("timers")) return;
      const ring = svg("circle", {class: `timer ${termClass(shows("terms") ? rowAt(node.state, frame)[2] : 1)}`,
        r: RADIUS, transform: `translate(${this.points[i].x} ${this.points[i].y}) rotate(-90)`});
      shapes.push(ring);
      let shown = -1;
      this.movers.push(time => {
        const left = Math.round(Math.max(0, 1 - (time - start) / length) * 4 * Math.PI * RADIUS) / 2;
        if (left !== shown) ring.setAttribute("stroke-dasharray", `${shown = left} 999`);
      });
    });
    for (const [first, frames, from, to, shape, words, term, isLost, sentAt, id, ...path] of packetsAt(film, frame)) {
      if (!shows(film.texts[shape] === "heartbeat" ? "heartbeats" : "messages")) continue;
      const endedAt = frames < 0 ? Infinity : film.times[first + frames];
      const hasEnded = frames >= 0 && frame >= first + frames;
      if (!isLost && frames >= 0) path.push(endedAt - sentAt, 100);
      const look = hasEnded ? "lost" : film.texts[shape];
      const packet = svg("g", {"class": id === selected.packet ? "message selected" : "message", "data-packet": id},
        svg("circle", {r: 15}),
        svg("path", {class: `packet ${look} ${termClass(shows("terms") ? term : 1)}`, d: SHAPES[look]}),
        svg("title", {}, film.texts[words]));
      shapes.push(packet);
      this.movers.push(time => {
        const share = shareOfWay(path, Math.min(time, endedAt) - sentAt);
        const {transform} = along(this.points[from], this.points[to], hasEnded ? Math.min(share || 0.4, 0.45) : share);
        packet.setAttribute("transform", transform);
        if (hasEnded) packet.setAttribute("opacity", String(Math.max(0, 1 - (time - endedAt) / film.delay)));
      });
    }
    this.moving.replaceChildren(...shapes);
  }
}
