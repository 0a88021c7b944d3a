// SPDX-License-Identifier: MIT
// Draws the cluster: nodes, their logs, the sides of a partition and links.
/* global drawMessages, labels, newsAt, rowAt, termClass */
/* exported Picture */
"use strict";

/**
 * @typedef {{x: number, y: number}} Point
 * @typedef {{index: number, term: number, isCommitted: boolean}} Cell
 * @typedef {{side: string, x: number, top: number, lines: string[][], size: number, pitch: number,
 *            cells: (Cell & Point)[], logTop: number}} Label Its places are relative to the node.
 */

const RADIUS = 40;
const CELL = 19; // It has room for a term.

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
  const height = (Math.max(count > 3 ? 450 : 390, count * (isNarrow ? 78 : 52) + 70) + (isNarrow ? 30 : 0)) /
    Math.min(aspect, 1);
  const width = height * aspect;
  const angles = Array.from({length: count}, (_, i) => 2 * Math.PI * i / count - (count === 2 ? Math.PI / 2 : 0));
  const lowest = Math.max(...angles.map(angle => -Math.cos(angle)));
  const across = Math.min(width / 2 - (isNarrow ? 70 : 165), height * 0.62);
  const down = (height - 76 - (isNarrow ? 146 : 66)) / (1 + lowest);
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
  return {x, y, angle, point: `${x} ${y}`, transform: `translate(${x} ${y}) rotate(${angle * 180 / Math.PI})`};
}

/** @param {View} view */
function sidesAt({film, frame, isAsking}) {
  const [count, ...rest] = rowAt(film.sides, frame);
  const places = rest.splice(0, count);
  const sides = [];
  while (rest.length > 0) {
    const [label, hasMajority, size] = rest.splice(0, 3);
    sides.push({label: isAsking ? "" : film.texts[label], look: hasMajority && !isAsking ? "majority" : "minority",
      nodes: rest.splice(0, size)});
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
    if (!label) continue;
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
 * An entry, with its middle at a point.
 * @param {Cell} cell
 * @param {Point} point
 * @param {number} size
 * @param {boolean} showsTerm
 */
function drawCell({term, isCommitted}, {x, y}, size, showsTerm) {
  const classes = `cell ${termClass(term)}${isCommitted ? " committed" : ""}`;
  return svg("g", {class: classes, transform: `translate(${x} ${y})`},
    svg("rect", {x: -size / 2, y: -size / 2, width: size, height: size, rx: size / 6}),
    showsTerm && size >= CELL && term < 100 ? svg("text", {}, String(term || "?")) : "");
}

/**
 * The name, the role and the last few entries of a node.
 * @param {View} view
 * @param {FilmNode} node
 * @param {string} side
 * @returns {Label}
 */
function labelOf({film, frame, shows, isAsking}, node, side) {
  const [look, standing, , , values, role, tally] = rowAt(node.state, frame);
  const status = isAsking && look !== undefined && film.texts[look].endsWith("stranded") ? role : standing;
  const lines = [["name", node.name]];
  if (shows("roles") || film.texts[look] === "down")
    lines.push(["role", film.texts[shows("votes") && tally || status]]);
  if (shows("values") && values) lines.push(["values", film.texts[values]]);
  const [size, most] = film.nodes.length <= 5 ? [CELL, 5] : [9, 8];
  const pitch = size + 3;
  const [first, last, committed] = rowAt(node.log, frame);
  const count = shows("logs") ? Math.min(most, last - first + 1) : 0;
  const x = side === "below" ? 0 : side === "left" ? -54 : 54;
  const top = side === "below" ? 54 : 9 - 9 * lines.length - (shows("logs") ? size : 0);
  const left = x - (count * pitch - 3) * (side === "below" ? 0.5 : side === "left" ? 1 : 0);
  const logTop = top + 18 * lines.length - 6;
  const cells = Array.from({length: count}, (_, i) => {
    const index = last - count + 1 + i;
    return {index, term: rowAt(node.cells.get(index) || [], frame)[1], isCommitted: index <= committed,
      x: left + i * pitch + size / 2, y: logTop + size / 2};
  });
  return {side, x, top, lines, size, pitch, cells, logTop};
}

/**
 * The marks of a commit and of an overwrite, each with its strength.
 * @param {View} view
 * @param {FilmNode} node
 * @param {Label} label
 * @returns {[Element, (time: number) => number][]}
 */
function drawNews(view, node, {side, x, size, pitch, cells, logTop}) {
  const {overwritten, overwriteStrength, isJustCommitted, isDecision, commitStrength} = newsAt(view, node);
  const below = logTop + size + 5;
  /** @type {[Element, (time: number) => number][]} */
  const marks = [];
  const fresh = cells.filter(cell => isJustCommitted(cell.index));
  if (fresh.length > 0) {
    marks.push([svg("g", {class: `news commit ${side}`},
      svg("rect",
        {x: fresh[0].x - size / 2 - 3, y: logTop - 3, width: fresh.length * pitch + 3, height: size + 6, rx: 5}),
      isDecision && overwritten.length === 0 ? svg("text", {x, y: below + 9}, `✓ ${labels.justCommitted}`) : ""),
    commitStrength]);
  }
  if (overwritten.length > 0) {
    // They stand below the places that they had, as far as the room beside the node allows.
    const shown = overwritten.slice(0, 5);
    const place = cells.find(cell => cell.index >= shown[0].index);
    const [span, room] = [(shown.length - 1) * pitch, 4 * (CELL + 3)];
    const least = x + size / 2 - (side === "right" ? 0 : (room + size) / (side === "left" ? 1 : 2));
    const left = Math.max(least, Math.min(place ? place.x : x, least + room - span));
    const arm = size / 2 + 1.5;
    marks.push([svg("g", {class: `news overwrite ${side}`}, ...shown.map(({index, term, about}, i) => {
      const cell = drawCell({index, term, isCommitted: false}, {x: left + i * pitch, y: below + size / 2}, size,
        view.shows("terms"));
      cell.append(svg("path", {d: `M${-arm} ${arm}L${arm} ${-arm}`}), svg("title", {}, about));
      return cell;
    }), svg("text", {x, y: below + size + 10}, labels.justOverwritten)), overwriteStrength]);
  }
  return marks;
}

/** While elections are by hand, this takes the place of a node's timer. */
function drawRingButton() {
  return svg("g", {class: "ring"}, svg("title", {}, labels.aboutRingButton),
    svg("circle", {class: "reach", r: RADIUS + 3}), svg("circle", {class: "dots", r: RADIUS, pathLength: 28}),
    svg("circle", {class: "sign", cy: -RADIUS, r: 8}), svg("path", {d: `M-3 ${-RADIUS - 4}l7.5 4-7.5 4z`}));
}

/**
 * @param {View} view
 * @param {FilmNode} node
 * @param {Point} place
 * @param {Label} label
 */
function drawNode({film, frame, highlight, selected, shows, isAsking}, node, place, label) {
  const [look, , term, votes, , , , hasRingButton] = rowAt(node.state, frame);
  if (look === undefined) return "";
  const isDown = film.texts[look] === "down";
  const hasRole = shows("roles") || isDown;
  const classes = isAsking ? film.texts[look].replace(" stranded", "") : film.texts[look];
  const group = svg("g", {
    "class": `node ${hasRole ? classes : ""} ${termClass(shows("terms") ? term : 1)}`,
    "transform": `translate(${place.x} ${place.y})`,
    "data-node": node.name,
  });
  if (highlight.includes(node.name) || (selected.node === node.name && !selected.to))
    group.append(svg("circle", {class: "halo", r: RADIUS + 9}));
  group.append(svg("circle", {class: "back", r: RADIUS}, svg("title", {}, labels.aboutTimer)),
    svg("circle", {class: "disc", r: RADIUS - 8}), hasRingButton ? drawRingButton() : "");
  if (group.classList.contains("leader"))
    group.append(svg("path", {class: "crown", d: "M-14-46l-4-17 11 7 7-12 7 12 11-7-4 17z"}));
  if (isDown) group.append(svg("path", {class: "cross", d: "M-22-22l11 11M22-22l-11 11M-22 22l11-11M22 22l-11-11"}));
  if (shows("votes")) group.append(svg("text", {class: "votes", y: -58}, film.texts[votes]));
  group.append(svg("g", {class: `label ${label.side}`},
    ...label.lines.map(([name, text], i) => svg("text", {class: name, x: label.x, y: label.top + 18 * i}, text))),
  ...label.cells.map(cell => drawCell(cell, cell, label.size, shows("terms"))));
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
    /** @type {Label[]} */
    this.labels = [];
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
    this.labels = this.points.map((point, i) => {
      const isOnTop = point.y < ring[0].y + 1 && nodes.length > 2;
      return labelOf(view, nodes[i], isNarrow && !isOnTop ? "below" : point.x < -1 ? "left" : "right");
    });
    const look = JSON.stringify([arrangement, way, labels.client, view.highlight, view.selected, view.isAsking,
      ["roles", "terms", "votes", "logs", "values"].map(view.shows), rowAt(faults, frame), sidesAt(view),
      nodes.map(node => rowAt(node.state, frame).map(each => texts[each] + each)), this.labels]);
    if (look === this.drawn) return;
    this.drawn = look;
    const [regions, words] = drawSides(view, this.points);
    const drawn = this.points.map((point, i) => drawNode(view, nodes[i], point, this.labels[i]));
    for (const layer of [this.still, this.moving]) layer.setAttribute("viewBox", box);
    this.still.replaceChildren(regions, drawLinks(view, this.points), ...drawn, words);
  }

  /** @param {View} view */
  drawMoving(view) {
    const {film, frame, shows} = view;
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
    film.nodes.forEach((node, i) => {
      for (const [mark, strength] of shows("logs") ? drawNews(view, node, this.labels[i]) : []) {
        mark.setAttribute("transform", `translate(${this.points[i].x} ${this.points[i].y})`);
        shapes.push(mark);
        let shown = -1;
        this.movers.push(time => {
          if (strength(time) !== shown) mark.setAttribute("opacity", String(shown = strength(time)));
        });
      }
    });
    this.moving.replaceChildren(...shapes, ...drawMessages(this, view));
  }
}
