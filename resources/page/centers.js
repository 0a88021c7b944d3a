// SPDX-License-Identifier: MIT
// Data centers divide the picture like a cake, by the rules of ui/cluster/frames.cpp.
/* global freeRoom, html, roomOfDisc, rowAt, svg */
/* exported cardsOfCenters, centersAt, drawCenters */
"use strict";

/**
 * @typedef {{name: string, title: string, verdicts: string[], look: string, first: number, last: number}} Center Its
 *     nodes have the places from `first` to `last` on the ring.
 * @typedef {{all: Center[], pairs: {one: number, other: number, delay: string, withNames: string}[]}} Centers
 */

const TURN = 2 * Math.PI;

/**
 * @param {View} view
 * @returns {Centers}
 */
function centersAt({film: {centers, texts}, frame, isAsking}) {
  const [count = 0, ...row] = rowAt(centers, frame);
  let next = 0;
  const all = Array.from({length: count}, () => {
    const [name, title, verdict, brief, tone, size] = row.splice(0, 6);
    next += size;
    return {name: texts[name], title: texts[title], verdicts: [verdict, brief].map(each => isAsking ? "" : texts[each]),
      look: ["local", "right", "wrong"][isAsking ? 0 : tone], first: next - size, last: next - 1};
  });
  const pairs = [];
  while (row.length > 0) {
    const [one, other, delay, withNames] = row.splice(0, 4);
    pairs.push({one, other, delay: texts[delay], withNames: texts[withNames]});
  }
  return {all, pairs};
}

/**
 * Each data center's sector. Its border with the next one halves the room that their nodes and words leave.
 * @param {Center[]} all
 * @param {Place[]} places
 */
function sectorsOf(all, places) {
  const [x, y] = /** @type {const} */ (["x", "y"]).map(axis =>
    places.reduce((sum, place) => sum + place[axis], 0) / places.length);
  /** @type {(point: Point) => number} */
  const angleOf = point => Math.atan2(point.y - y, point.x - x);
  /** @type {(from: number, to: number) => number} */
  const turn = (from, to) => (to - from + 2 * TURN) % TURN;
  /** @type {(place: Place, way: number) => number} */
  const reach = (place, way) => Math.max(...[roomOfDisc(place), place.room].flatMap(cornersOf)
    .map(corner => way * (turn(angleOf(place), angleOf(corner) + Math.PI) - Math.PI)));
  const borders = all.map((center, i) => {
    const [last, next] = [places[center.last], places[all[(i + 1) % all.length].first]];
    const apart = turn(angleOf(last), angleOf(next));
    const free = (reach(last, 1) + apart - reach(next, -1)) / 2;
    return {angle: angleOf(last) + Math.max(0.3 * apart, Math.min(0.7 * apart, free)),
      length: (Math.hypot(last.x - x, last.y - y) + Math.hypot(next.x - x, next.y - y)) / 2 || 100};
  });
  return borders.map(({angle, length}, i) => {
    const from = borders[(i + all.length - 1) % all.length].angle;
    const width = all.length > 1 ? turn(from, angle) : TURN;
    return {has: (/** @type {Point} */ point) => turn(from, angleOf(point)) <= width,
      /** @type {(around: number, out: number) => Point} as shares of the sector's width and of the ring's radius */
      at: (around, out) => ({x: x + Math.cos(from + width * around) * length * out,
        y: y + Math.sin(from + width * around) * length * out})};
  });
}

/** @param {Box} box */
function cornersOf({x, y, width, height}) {
  return [x, x + width].flatMap(left => [{x: left, y}, {x: left, y: y + height}]);
}

/**
 * @param {Centers} centers
 * @param {Place[]} places
 */
function drawCenters({all}, places) {
  const outside = 40; // radii of the ring
  return svg("g", {class: all.length > 1 ? "sectors parted" : "sectors"},
    ...sectorsOf(all, places).filter((_, i) => all[i].name).map(({at}) => svg("polygon",
      {points: [at(0, 0), ...[0, 0.25, 0.5, 0.75, 1].map(around => at(around, outside))]
        .map(({x, y}) => `${x},${y}`).join(" ")})));
}

/**
 * The titles of the data centers, and the delays between them. They take no room from the nodes.
 * @param {Centers} centers
 * @returns {Card[]}
 */
function cardsOfCenters({all, pairs}) {
  const titles = all.map(({name, title, verdicts, look}, i) => {
    const element = html("p", `standing center ${look}`);
    if (name) element.dataset.node = name;
    /** @type {(verdict: string, isWhollyInside: boolean) => CardForm} */
    const form = (verdict, isWhollyInside) => ({share: 0.5,
      fill: () => element.replaceChildren(html("b", "", title), verdict),
      find: (size, places, area, taken) => {
        const {has, at} = sectorsOf(all, places)[i];
        return [...cornersOf(area).filter(has), at(0.5, 2), at(0.5, 0.5)].map(wish => freeRoom(size, wish, area, taken,
          room => isWhollyInside ? cornersOf(room).every(has)
            : has({x: room.x + room.width / 2, y: room.y + room.height / 2}))).find(Boolean);
      }});
    return {element,
      forms: [form(verdicts[0], true), form(verdicts[1], true), form(verdicts[1], false), form("", false)]};
  });
  const delays = pairs.map(({one, other, delay, withNames}) => {
    const element = html("p", "standing distance");
    /** @type {CardForm} */
    const onBorder = {share: 1, fill: () => element.replaceChildren(delay), find: (size, places, area, taken) => {
      const before = sectorsOf(all, places).filter((_, i) =>
        [i, (i + 1) % all.length].every(each => each === one || each === other));
      return [1.2, 1.35, 1.5, 1.05, 0.9, 1.75, 2, 0.7, 0.5, 0.3].flatMap(out => before.map(({at}) => at(1, out)))
        .map(wish => freeRoom(size, wish, area, taken, ({x, y, width, height}) =>
          wish.x > x + 6 && wish.x < x + width - 6 && wish.y > y + 3 && wish.y < y + height - 3)).find(Boolean);
    }};
    return {element, forms: [onBorder, {share: 1, fill: () => element.replaceChildren(withNames)}]};
  });
  return [...titles, ...delays].map(card => ({...card, forms: [...card.forms, {share: 1}], hasTriedBand: true}));
}
