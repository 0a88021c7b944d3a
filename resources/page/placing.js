// SPDX-License-Identifier: MIT
// Shares out the room of the picture by the rules of ui/cluster/ring.cpp and cards.cpp. Lengths are in pixels.

/**
 * @typedef {{x: number, y: number}} Point
 * @typedef {{x: number, y: number, width: number, height: number}} Box
 * @typedef {Point & {radius: number, room: Box, side: string, isTucked: boolean}} Place A node, with the room for its
 *     words.
 * @typedef {{places: Place[], type: number, cells: number, hasOnlyNames?: boolean, boxes?: Box[], title?: number}} Ring
 *     `type` is the scale of the words, and `cells` is the length of a node's row of entries, which may be 0. Data
 *     centers have boxes, whose titles are so high.
 * @typedef {{radius: number, type: number, cells: number, hasOnlyNames?: boolean}} Sizes
 */

const RADIUS = 40; // A disc is drawn at this size, and then scaled.
const CELL = 19; // It has room for a term.
const PITCH = 21.5;
const HEAD = 40; // the height of a node's name and log
const NOTE = 15; // the height of each of the two lines below them
const EDGE = 3;
const WORDS = 98; // wide enough for a name and a role, however short the row is
const AMPLE_LINK = 150; // A message and its name fit on such a link.
const SHORTEST_ROW = 4; // a count and three entries

/**
 * @param {Box} a
 * @param {Box} b
 */
function overlaps(a, b) {
  return a.x < b.x + b.width && b.x < a.x + a.width && a.y < b.y + b.height && b.y < a.y + a.height;
}

/**
 * With its timer and a crown.
 * @param {Place} place
 * @returns {Box}
 */
function roomOfDisc({x, y, radius}) {
  return {x: x - 1.1 * radius, y: y - 1.65 * radius, width: 2.2 * radius, height: 2.75 * radius};
}

/**
 * The room of that size on the stage that overlaps nothing and whose middle is nearest to the wish.
 * @param {{width: number, height: number}} size
 * @param {Point} wish
 * @param {Box} area
 * @param {Box[]} taken
 * @param {(room: Box) => boolean} isSuitable
 */
function freeRoom({width, height}, wish, area, taken, isSuitable = () => true) {
  const [right, bottom] = [area.x + area.width - width, area.y + area.height - height];
  const best = {x: Math.max(area.x, Math.min(wish.x - width / 2, right)),
    y: Math.max(area.y, Math.min(wish.y - height / 2, bottom))};
  const lefts = [best.x, ...taken.flatMap(box => [box.x + box.width + EDGE, box.x - EDGE - width])];
  const tops = [best.y, ...taken.flatMap(box => [box.y + box.height + EDGE, box.y - EDGE - height])];
  /** @type {Box | undefined} */
  let found;
  let nearest = Infinity;
  for (const y of tops.filter(top => top >= area.y && top <= bottom)) {
    for (const x of lefts.filter(left => left >= area.x && left <= right)) {
      const [room, distance] = [{x, y, width, height}, Math.hypot(x - best.x, y - best.y)];
      if (distance < nearest && !taken.some(box => overlaps(room, box)) && isSuitable(room))
        [found, nearest] = [room, distance];
    }
  }
  return found;
}

/**
 * Moves the words on one side of the ring up or down until none lies on another. Tucked words stay in place.
 * @param {Place[]} column
 * @param {Box} area
 */
function stack(column, area) {
  let limit = area.y + EDGE;
  for (const {room, isTucked} of column.sort((a, b) => a.y - b.y)) {
    if (!isTucked) room.y = Math.max(room.y, limit);
    limit = room.y + room.height + 1;
  }
  limit = area.y + area.height - EDGE;
  for (const {room, isTucked} of column.reverse()) {
    if (!isTucked) room.y = Math.min(room.y, limit - room.height);
    limit = room.y - 1;
  }
}

/**
 * As `tightness` rises to 1, the ring gives up its round shape and its margins for the sake of the words.
 * @param {number} count
 * @param {Box} area
 * @param {Sizes} sizes
 * @param {string} style The words stand "beside" the ring or "below" the nodes. If they are "tucked", only those of the
 *     outermost nodes stand below them, which makes the ring of a narrow picture wider.
 * @param {number} tightness
 * @returns {Place[]}
 */
function ringOf(count, area, {radius, type, cells, hasOnlyNames}, style, tightness) {
  const isBeside = style !== "below";
  const [width, head] = [(hasOnlyNames ? 26 : Math.max(WORDS, cells * PITCH)) * type, (cells > 0 ? HEAD : 18) * type];
  const height = head + ((cells > 0 ? 4 : 0) + (hasOnlyNames ? 0 : 2 * NOTE)) * type;
  const gap = radius * 1.28 + 5;
  const levels = Math.max(1, Math.floor(count / 2));
  /** @type {(level: number) => number} */
  const heightOf = level => -Math.cos(2 * Math.PI * level / count);
  const units = Array.from({length: count}, (_, i) => {
    const level = Math.min(i, count - i);
    const y = heightOf(level) * (1 - tightness) + (-1 + (1 + heightOf(levels)) * level / levels) * tightness;
    return {x: (level === i ? 1 : -1) * Math.sqrt(Math.max(0, 1 - y * y)), y};
  });
  const offLinks = isBeside ? (height - radius * 0.6) * (1 - tightness) : head / 2;
  const top = Math.max(radius * 1.65, offLinks) + EDGE;
  const bottom = EDGE + (isBeside ? Math.max(gap, count % 2 ? (height - head / 2) * (1 - tightness) : offLinks)
    : gap + height);
  const span = 1 + Math.max(...units.map(unit => unit.y));
  const free = Math.max(0, area.height - top - bottom);
  const tall = span > 0 ? free / span : 0;
  const widest = Math.max(...units.map(unit => unit.x));
  /** @type {(unit: Point) => boolean} */
  const tucks = unit => style === "tucked" && Math.abs(unit.x) > widest - 0.01;
  const across = Math.max(0, Math.min(Math.max(250 * type, tall * 1.45), tall * 2.6, ...units.map(unit =>
    (area.width / 2 - EDGE - (!isBeside ? width / 2 : tucks(unit) ? width - radius / 2 : gap + width)) /
      Math.max(0.01, Math.abs(unit.x)))));
  const down = Math.min(tall, across * (isBeside ? 1.15 + 0.45 * tightness : 1.8));
  const places = units.map((unit, i) => {
    const x = area.x + area.width / 2 + across * unit.x;
    const y = area.y + top + (free - down * span) / 2 + down * (1 + unit.y);
    const isBottom = i > 0 && Math.abs(unit.x) < 0.01;
    const side = !isBeside && (i > 0 || count === 1) ? "below" : isBottom || unit.x < -0.01 ? "left" : "right";
    const above = !isBeside ? head / 2 : i === 0 ? height - radius * 0.6 : isBottom ? radius * 0.6 : head / 2;
    const isTucked = tucks(unit);
    const aside = isTucked ? -radius / 2 : gap;
    return {x, y, radius, side, isTucked, room: {width, height,
      y: side === "below" ? y + gap : isTucked ? y + radius * 1.28 : y - above,
      x: side === "below" ? x - width / 2 : side === "left" ? x - aside - width : x + aside}};
  });
  for (const side of isBeside ? ["left", "right"] : []) stack(places.filter(place => place.side === side), area);
  return places;
}

/** @param {Place[]} places */
function shortestLink(places) {
  return Math.min(...places.flatMap((a, i) => places.slice(0, i).map(b => Math.hypot(a.x - b.x, a.y - b.y))));
}

/**
 * Neighbors leave room for a message between them, and words stay beside their own node and clear of all else.
 * @param {Place[]} places
 * @param {Box} area
 * @param {number} type
 */
function isClear(places, area, type) {
  return shortestLink(places) >= Math.max(3.1 * places[0].radius, 62 * Math.min(1, type)) &&
    places.every(({y, radius, room}, i) => room.x >= area.x && room.x + room.width <= area.x + area.width &&
      room.y >= area.y && room.y + room.height <= area.y + area.height &&
      room.y < y + radius * 1.3 + 6 && room.y + room.height > y - radius * 0.6 &&
      places.every((other, k) => k === i || (!overlaps(room, other.room) && !overlaps(room, roomOfDisc(other)))));
}

/**
 * Of the rings with these words and discs, the one whose messages have the longest way. Words beside a node are the
 * easiest to assign to it, and words below it lie in the way of messages.
 * @param {number} count
 * @param {Box} area
 * @param {Sizes} sizes
 */
function bestRing(count, area, sizes) {
  const worths = {beside: count > 1 ? 1.35 : 0, tucked: count > 3 ? 1.15 : 0, below: 1};
  /** @type {Place[] | undefined} */
  let best;
  let longest = 0;
  for (const [style, worth] of Object.entries(worths)) {
    if (style === "tucked" && best && shortestLink(best) >= AMPLE_LINK * sizes.type) continue;
    const places = worth > 0 && [0, 0.5, 1].map(tightness => ringOf(count, area, sizes, style, tightness))
      .find(each => isClear(each, area, sizes.type));
    if (places && shortestLink(places) * worth > longest) [best, longest] = [places, shortestLink(places) * worth];
  }
  return best;
}

/**
 * Rows never cost the discs or the type their size. Long ones get only the room that a round ring leaves, and short
 * ones must leave the messages their way.
 * @param {Ring} ring
 * @param {Box} area
 */
function withLongerRows(ring, area) {
  const {type, places: [{radius}], places: {length: count}} = ring;
  for (const cells of count > 1 ? [12, 10, 8] : []) {
    for (const tightness of [0, 0.5, 1]) {
      const places = ringOf(count, area, {radius, type, cells}, "beside", tightness);
      const halfWidth = Math.max(...places.map(place => place.x)) - area.x - area.width / 2;
      const isRound = halfWidth >= Math.min(Math.max(area.height * 0.36, 150 * type), 250 * type);
      if ((isRound || count === 2) && isClear(places, area, type)) return {places, type, cells};
    }
  }
  for (const cells of [6, SHORTEST_ROW]) {
    const places = bestRing(count, area, {radius, type, cells});
    if (places && shortestLink(places) >= Math.min(shortestLink(ring.places) * 0.9, AMPLE_LINK * type))
      return {places, type, cells};
  }
  return ring;
}

/**
 * Where room is short, the rows of entries get shorter first and then disappear. Only then do the discs shrink,
 * and the type with them.
 * @param {number} count
 * @param {Box} area
 * @param {boolean} hasRows
 * @returns {Ring}
 */
function arrange(count, area, hasRows) {
  const least = Math.min(area.width, area.height);
  const scale = Math.max(1, Math.min(1.5, least / 480)); // A projector's stage gets larger type.
  const usual = Math.max(13, Math.min(least * 0.085, 42 * scale));
  /** @type {Ring | undefined} */
  let best;
  /** @type {(places: Place[]) => number} */
  const sizeOf = places => shortestLink(places) * places[0].radius;
  for (let type = scale; count <= 15 && type >= (best ? 0.8 * scale : 0.64); type *= 0.9) {
    let places;
    for (let radius = usual; !places && radius >= Math.min(usual, 16 * type); radius *= 0.9)
      places = bestRing(count, area, {radius, type, cells: 0});
    // Roomy links and whole discs are worth a slightly smaller type.
    if (places && (!best || sizeOf(places) > 1.15 * sizeOf(best.places))) best = {places, type, cells: 0};
    if (best && best.places[0].radius >= 0.9 * usual && shortestLink(best.places) >= 90) break;
  }
  if (best) return !hasRows || best.places[0].radius < usual || best.type < scale ? best : withLongerRows(best, area);
  const sizes = {type: 0.8, cells: 0, hasOnlyNames: true};
  /** @type {(radius: number) => Place[]} */
  const plain = radius => ringOf(count, area, {...sizes, radius}, count > 1 ? "beside" : "below", 0);
  return {...sizes, places: plain(Math.max(4, Math.min(usual, shortestLink(plain(usual)) * 0.4)))};
}
