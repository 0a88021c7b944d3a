// SPDX-License-Identifier: MIT
// A data center is a box with its nodes inside, by the rules of ui/cluster/boxes.cpp. The boxes are equal and stand
// around the middle of the picture. They are as small as their nodes allow, which leaves the lines their length.

const MAX_BOXES_WITH_CLEAR_LINES = 5;
const WIDTH_OF_WHOLE_TITLE = 150; // A narrower box has its state below its name.

/**
 * @param {number} count
 * @param {{width: number, height: number}} size of each
 * @param {Box} area
 * @returns {Box[]}
 */
function boxesOf(count, {width, height}, area) {
  const few = [[[0, 0]], area.width >= area.height ? [[-1, 0], [1, 0]] : [[0, -1], [0, 1]],
    [[-1, -1], [1, -1], [0, 1]], [[-1, -1], [1, -1], [1, 1], [-1, 1]]];
  const slots = few[count - 1] || Array.from({length: count}, (_, i) =>
    [Math.sin(2 * Math.PI * i / count), 2 * Math.min(i, count - i) / Math.floor(count / 2) - 1]);
  const widest = Math.max(0.1, ...slots.map(([x]) => x));
  return slots.map(([x, y]) => ({width, height, x: area.x + (area.width - width) * (1 + x / widest) / 2,
    y: area.y + (area.height - height) * (1 + y) / 2}));
}

/**
 * The line between two equal boxes.
 * @param {Box} a
 * @param {Box} b
 * @returns {(share: number) => Box} a point of its way from rim to rim
 */
function lineBetween(a, b) {
  const [dx, dy] = [b.x - a.x, b.y - a.y];
  const inside = Math.min(a.width / Math.abs(dx), a.height / Math.abs(dy)) / 2;
  return share => ({x: a.x + a.width / 2 + dx * (inside + (1 - 2 * inside) * share), width: 0,
    y: a.y + a.height / 2 + dy * (inside + (1 - 2 * inside) * share), height: 0});
}

/**
 * Each pair's line is long enough for its delay, and runs through no third box.
 * @param {Box[]} boxes
 * @param {number} type
 */
function leavesLinesClear(boxes, type) {
  const areMany = boxes.length > MAX_BOXES_WITH_CLEAR_LINES;
  const [across, down] = areMany ? [10, 10] : boxes.length === 4 ? [92, 44] : [62, 26];
  return boxes.every((a, i) => boxes.slice(0, i).every(b => {
    const at = lineBetween(a, b);
    return !overlaps({x: a.x - 8, y: a.y - 8, width: a.width + 16, height: a.height + 16}, b) &&
      (Math.abs(at(1).x - at(0).x) >= across * type || Math.abs(at(1).y - at(0).y) >= down * type) &&
      (areMany || [1, 2, 3, 4, 5, 6, 7].every(k => !boxes.some(third => overlaps(at(k / 8), third))));
  }));
}

/**
 * The rows in which the nodes of a box are largest. A node needs room for its crown above it and its words below it.
 * @param {number} count
 * @param {{width: number, height: number}} box
 * @param {Sizes} sizes
 */
function rowsIn(count, box, {type, hasOnlyNames}) {
  const title = (box.width >= WIDTH_OF_WHOLE_TITLE * type ? 22 : 34) * type;
  return Array.from({length: count}, (_, i) => {
    const [width, height] = [(box.width - 6) / (i + 1), (box.height - title - 3) / Math.ceil(count / (i + 1))];
    const hasRoom = width >= (hasOnlyNames ? 30 : 88) * type;
    return {columns: i + 1, title, width, height,
      radius: hasRoom ? Math.min(width / 2.9, (height - 18 * type) / 2.9) : 0};
  }).reduce((best, each) => each.radius > best.radius ? each : best);
}

/**
 * @param {number[][]} members of each box
 * @param {number} count of the film's nodes. Those that join later have no box yet.
 * @param {Box} stage
 * @returns {Ring}
 */
function arrangeInBoxes(members, count, stage) {
  const area = {x: stage.x + 6, y: stage.y + 6, width: stage.width - 12, height: stage.height - 12};
  const least = Math.min(stage.width, stage.height);
  const scale = Math.max(1, Math.min(1.5, least / 480));
  const usual = Math.max(16, Math.min(least * 0.08, 38 * scale));
  const fullest = Math.max(1, ...members.map(nodes => nodes.length));
  const shares = Array.from({length: 32}, (_, i) => (i + 1) / 32);
  /** @type {Sizes} */
  let sizes = {radius: 0, type: scale, cells: 0};
  let size = {width: area.width / (members.length + 1), height: area.height / (members.length + 1)};
  // The lines between taller boxes would crowd each other.
  const tallest = members.length > 2 ? area.height / 2 : area.height;
  for (const words of [{type: scale}, {type: 0.8 * scale}, {type: 0.8, hasOnlyNames: true}]) {
    if (sizes.radius >= 15 * sizes.type) break; // A smaller disc would be lost above its own words.
    sizes = {...words, radius: 0, cells: 0};
    for (const box of shares.flatMap(x => shares.map(y => ({width: area.width * x, height: tallest * y})))) {
      const radius = Math.floor(Math.min(usual, rowsIn(fullest, box, sizes).radius));
      const isBetter = radius > sizes.radius || (radius > 0 && radius === sizes.radius &&
        box.width * box.height < size.width * size.height);
      if (isBetter && box.width >= Math.min(96 * sizes.type, area.width / 4) &&
        leavesLinesClear(boxesOf(members.length, box, area), sizes.type)) [sizes.radius, size] = [radius, box];
    }
  }
  const [boxes, radius] = [boxesOf(members.length, size, area), Math.max(3, sizes.radius)];
  const {columns, title, width, height} = rowsIn(fullest, size, sizes);
  const places = Array.from({length: count}, (_, node) => {
    const own = Math.max(0, members.findIndex(nodes => nodes.includes(node)));
    const [i, all] = [Math.max(0, members[own].indexOf(node)), members[own].length];
    const row = Math.floor(i / columns);
    const x = boxes[own].x + size.width / 2 + (i % columns - (Math.min(columns, all - row * columns) - 1) / 2) * width;
    const y = boxes[own].y + (title + size.height - 18 * sizes.type) / 2 + 0.2 * radius +
      (row - (Math.ceil(all / columns) - 1) / 2) * height;
    return {x, y, radius, side: "below", isTucked: false,
      room: {x: x - width / 2 + 3, y: y + 1.15 * radius, width: width - 6, height: 18 * sizes.type}};
  });
  return {...sizes, places, boxes, title};
}

/**
 * Where each pair's delay stands: on its line, as near to the middle as the others allow.
 * @param {Pair[]} pairs
 * @param {Ring} ring
 */
function roomsOfCenters(pairs, {boxes = [], type}) {
  /** @type {Box[]} */
  const rooms = [];
  for (const {one, other, delay} of pairs) {
    const [width, height] = [(widthOfText(delay, 12.5) + 8) * type, 16 * type];
    const choices = [0.5, 0.35, 0.65, 0.22, 0.78].map(lineBetween(boxes[one], boxes[other]))
      .map(({x, y}) => ({x: x - width / 2, y: y - height / 2, width, height}));
    rooms.push(choices.find(room => ![...boxes, ...rooms].some(each => overlaps(each, room))) || choices[0]);
  }
  return rooms;
}

/**
 * The boxes with their lines, and the words that lie above the links.
 * @param {Scene["centers"]} centers
 * @param {Ring} ring
 */
function drawCenters({all, pairs}, ring) {
  const {boxes = [], type} = ring;
  const lines = pairs.map(({one, other, look}) => svg("path", {class: `pair ${look}`,
    d: `M${[0, 1].map(lineBetween(boxes[one], boxes[other])).map(({x, y}) => `${x} ${y}`).join("L")}`}));
  const delays = roomsOfCenters(pairs, ring).map((room, i) => svg("g", {class: `distance ${pairs[i].look}`},
    svg("title", {}, pairs[i].about), svg("rect", {...room, rx: 4}),
    svg("text", {"x": room.x + room.width / 2, "y": room.y + room.height / 2, "font-size": 12.5 * type},
      pairs[i].delay)));
  const frames = all.map(({name, title, verdict, look}, i) => {
    const {x, y, width} = boxes[i];
    const isWide = width >= WIDTH_OF_WHOLE_TITLE * type;
    const forName = isWide ? Math.max(width / 3, Math.min(width / 2, widthOfText(title, 13 * type, 700))) : width - 14;
    return svg("g", {class: `center ${look}`, ...name ? {"data-node": name} : {}}, svg("rect", {...boxes[i], rx: 9}),
      fittedText({class: "name", x: x + 7, y: y + 12 * type}, title, 13 * type, forName),
      fittedText({"x": isWide ? x + width - 7 : x + 7, "y": y + (isWide ? 12 : 26) * type,
        "text-anchor": isWide ? "end" : "start"}, verdict, 12 * type, isWide ? width - forName - 20 : width - 14));
  });
  return {below: [...lines, ...frames], above: delays};
}
