// SPDX-License-Identifier: MIT
// Draws an election into the picture: an arrow for each vote, and a seat for each vote that a candidate needs.

/**
 * A node is a position in the film's nodes.
 * @typedef {{voter: number, candidate: number, term: number, look: string, isPre: boolean, about: string}} VoteArrow
 * @typedef {{title: string, needed: number, taken: string[], count: string}} SeatRow
 * @typedef {{candidate: number, term: number, isPre: boolean, isBar: boolean, rows: SeatRow[], about: string}} Seats
 * @typedef {{arrows: VoteArrow[], seats: Seats}} VoteLegend
 */

const SEAT_PITCH = 33; // where there is room
const TALL_SEATS = 25; // the height of a single row, with the gap above it
const BAR_WIDTH = 66;
const ARROW_HEAD = 14;
const DENIAL_LENGTH = 30;

/**
 * The shapes of an arrow that runs from the origin to the right.
 * @param {VoteArrow} arrow
 * @param {number} way to the candidate
 * @param {number} scale of its end
 */
function shapesOfBallot({look, isPre}, way, scale) {
  const head = ARROW_HEAD * scale * (isPre || look === "wasted" ? 0.75 : 1);
  const arm = 5 * scale;
  let [length, end] = [way - head, svg("path", {class: "tip", d: `M${way} 0l${-head} ${-0.45 * head}v${0.9 * head}z`})];
  if (look === "denied") {
    length = Math.min(DENIAL_LENGTH * scale, 0.4 * way);
    end = svg("path", {class: "bar", d: `M${length} ${-1.4 * arm}v${2.8 * arm}`});
  } else if (look === "missed") {
    length = 0.72 * way - arm;
    end = svg("path", {class: "loss", d: `M${length} ${-arm}l${2 * arm} ${2 * arm}m0 ${-2 * arm}L${length} ${arm}`});
  }
  return [svg("path", {class: "reach", d: `M0 0H${length + head}`}), svg("path", {class: "shaft", d: `M0 0H${length}`}),
    end];
}

/**
 * @param {VoteArrow | Seats} mark
 * @param {string} classes
 * @param {boolean} showsTerms
 * @param {Element[]} shapes
 */
function describedMark({term, isPre, about}, classes, showsTerms, shapes) {
  return svg("g", {"class": `${classes}${isPre ? " pre" : ""} ${termClass(showsTerms ? Math.max(1, term) : 1)}`,
    "role": "img", "aria-label": about}, svg("title", {}, about), ...shapes);
}

/**
 * An arrow lies on its link, unless it has to share that with another.
 * @param {View} view
 * @param {Place[]} places
 */
function drawBallots({film, shows, scene: {arrows}}, places) {
  return arrows.map(arrow => {
    const {voter, candidate} = arrow;
    const [from, to] = [places[voter], places[candidate]];
    const twins = arrows.filter(each => each.voter === voter && each.candidate === candidate);
    const isOpposed = arrows.some(each => each.voter === candidate && each.candidate === voter);
    const lane = 16 * (twins.indexOf(arrow) + (isOpposed ? 0.5 : (1 - twins.length) / 2));
    const way = Math.max(1, Math.hypot(to.x - from.x, to.y - from.y) - 2.12 * from.radius);
    const scale = Math.max(0.6, from.radius / RADIUS);
    const group = describedMark(arrow, `ballot ${arrow.look}`, shows("terms"), shapesOfBallot(arrow, way, scale));
    group.setAttribute("transform", along(from, to, 0, lane).transform);
    group.setAttribute("data-node", film.nodes[voter].name); // A click on it still selects the link.
    group.setAttribute("data-to", film.nodes[candidate].name);
    return group;
  });
}

/** @param {Seats} seats */
function widthOfSeatTitles({rows}) {
  return Math.max(...rows.map(({title}) => title ? widthOfText(title, 11, 400) + 4 : 0));
}

/**
 * The width that they would like to have.
 * @param {Seats} seats
 */
function widthOfSeats(seats) {
  const widths = seats.rows.map(({needed, count}) =>
    seats.isBar ? Math.max(BAR_WIDTH, widthOfText(count, 11) + 8) : needed * SEAT_PITCH - 2);
  return widthOfSeatTitles(seats) + Math.max(...widths);
}

/**
 * @param {Seats} seats
 * @param {Box} box
 * @param {boolean} showsTerms
 */
function drawSeats(seats, box, showsTerms) {
  const left = box.x + widthOfSeatTitles(seats);
  const room = box.x + box.width - left;
  const pitch = (room + 2) / Math.max(...seats.rows.map(row => row.needed));
  const height = box.height / seats.rows.length - 2;
  const shapes = seats.rows.flatMap(({title, needed, taken, count}, line) => {
    const y = box.y + 2 + line * (height + 2);
    const middle = y + height / 2;
    const heading = title ? [svg("text", {"class": "voters", "x": box.x, "y": middle, "font-size": 11}, title)] : [];
    if (seats.isBar) {
      return [...heading, svg("rect", {class: "share", x: left, y, width: room * taken.length / needed, height, rx: 4}),
        svg("rect", {class: "whole", x: left, y, width: room, height, rx: 4}),
        fittedText({x: left + room / 2, y: middle}, count, 11, room - 4)];
    }
    return [...heading, ...Array.from({length: needed}, (_, i) => svg("g", {class: taken[i] ? "seat taken" : "seat"},
      svg("rect", {x: left + i * pitch + 0.5, y, width: pitch - 3, height, rx: Math.min(5, height / 4)}),
      taken[i] ? fittedText({x: left + (i + 0.5) * pitch - 1, y: middle}, taken[i], Math.min(13, height - 2), pitch - 5)
        : ""))];
  });
  return describedMark(seats, "seats", showsTerms, shapes);
}

/**
 * @param {Label} label
 * @param {number} top of the lines below the name and the log
 * @param {boolean} showsTerms
 */
function drawSeatsInLabel(label, top, showsTerms) {
  const {seats, notes} = label;
  if (!seats) return "";
  const width = Math.min(label.width, widthOfSeats(seats));
  const height = seats.rows.length > 1 ? 2 * NOTE : notes.length > 0 || seats.isBar ? NOTE + 1 : TALL_SEATS;
  return drawSeats(seats, {x: leftIn(label, width), y: top, width, height}, showsTerms);
}

/**
 * Seats that have no room in their node's label take the nearest free room, so that they move nothing.
 * @param {View} view
 * @param {Picture} picture
 */
function drawSeatsNearby({shows, scene}, {labels, points, taken, stage, type}) {
  return scene.seats.filter(seats => !labels[seats.candidate].seats).flatMap(seats => {
    const words = taken[seats.candidate];
    const box = {x: 0, y: 0, width: Math.min(widthOfSeats(seats), 90), height: seats.rows.length * (NOTE + 2)};
    const size = {width: box.width * type, height: box.height * type};
    const wish = {x: words.x + words.width / 2, y: words.y + words.height + size.height / 2};
    /** @type {(room: Box) => boolean} Further away, they would seem to be another node's. */
    const isNear = ({x, y, width, height}) => Math.hypot(Math.max(x - words.x - words.width, 0, words.x - x - width),
      Math.max(y - words.y - words.height, 0, words.y - y - height)) < NOTE;
    const room = freeRoom(size, wish, stage, [...taken, ...points.map(roomOfDisc)], isNear);
    if (!room) return [];
    taken.push(room);
    const group = drawSeats(seats, box, shows("terms"));
    group.setAttribute("transform", `translate(${room.x} ${room.y}) scale(${type})`);
    return [group];
  });
}

/** @param {VoteLegend} examples */
function legendOfVotes({arrows, seats}) {
  /** @type {(shape: Element, about: string) => HTMLElement} */
  const item = (shape, about) =>
    html("li", "wide", svg("svg", {"viewBox": "0 -11 72 22", "aria-hidden": "true"}, shape), about);
  return [item(drawSeats(seats, {x: 0, y: -11, width: 72, height: 22}, true), seats.about), ...arrows.map(arrow =>
    item(describedMark(arrow, `ballot ${arrow.look}`, true, shapesOfBallot(arrow, 70, 1)), arrow.about))];
}
