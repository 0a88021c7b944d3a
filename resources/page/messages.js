// SPDX-License-Identifier: MIT
// Draws the messages of the picture. In slow motion they are large and show what they carry; otherwise they are dots.
// Only those that the scene names have words.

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
 * @param {number[]} row of the film's packets
 * @returns {Cell[]}
 */
function cargoOf(row) {
  return Array.from({length: row[12]}, (_, i) =>
    ({index: row[14 + 3 * i], term: row[15 + 3 * i], isCommitted: row[16 + 3 * i] === 1}));
}

/**
 * A message in slow motion. Answers about votes are round, and those about entries are square like a cell.
 * @param {string} look
 * @param {Cell[]} cargo
 * @param {number} more entries than the cargo shows
 * @param {boolean} showsTerms
 */
function badge(look, cargo, more, showsTerms) {
  if (cargo.length > 0) {
    const counter = more > 0 ? `+${more}` : "";
    const width = cargo.length * (CELL + 2) + 8 + 8 * counter.length;
    const places = cargo.map((_, i) => 5 + CELL / 2 + i * (CELL + 2) - width / 2);
    return {width, places, shape: svg("g", {class: "cargo"},
      svg("rect", {class: "frame", x: -width / 2, y: -14.5, width, height: 29, rx: 6}),
      ...cargo.map((cell, i) => drawCell(cell, {x: places[i], y: 0}, showsTerms)),
      svg("text", {x: width / 2 - 4 - 4 * counter.length}, counter))};
  }
  const isYes = look === "grant" || look === "accept";
  const half = look === "grant" || look === "deny" ? 11.5 : 10;
  const shape = isYes || look === "deny" || look === "reject"
    ? svg("g", {class: `answer ${look}`},
      svg("rect", {x: -half, y: -half, width: 2 * half, height: 2 * half, rx: half > 10 ? half : 3}),
      svg("path", {d: isYes ? "M-5 .5l3.5 3.5L5-3.5" : "M-4.5-4.5l9 9m-9 0l9-9"}))
    : svg("g", {}, svg("path", {class: `packet ${look}`, d: SHAPES[look], transform: "scale(1.35)"}));
  return {width: 24, places: [], shape};
}

/**
 * Messages shrink with smaller nodes.
 * @param {Picture} picture
 */
function sizeOfMessages({type, points}) {
  return type * Math.max(0.85, Math.min(1, points[0].radius / RADIUS));
}

/**
 * @param {Picture} picture
 * @param {View} view
 * @param {number[]} row of the film's packets
 * @param {boolean} isLarge and drawn with a trail
 * @param {string} name
 */
function drawPacket(picture, {film, frame, shows, selected, viewpoint}, row, isLarge, name) {
  const [first, frames, from, to, shape, words, term, isLost, sentAt, id, , meaning, count, more] = row;
  const path = row.slice(14 + 3 * count);
  const endedAt = frames < 0 ? Infinity : film.times[first + frames];
  const hasEnded = frames >= 0 && frame >= first + frames;
  if (!isLost && frames >= 0) path.push(endedAt - sentAt, 100);
  const look = hasEnded ? "lost" : film.texts[shape];
  const {shape: body, width} = isLarge ? badge(look, cargoOf(row), more, shows("terms"))
    : {shape: svg("path", {class: `packet ${look}`, d: SHAPES[look]}), width: 6};
  const [a, b] = [picture.points[from], picture.points[to]];
  const start = along(a, b, 0);
  if (SHAPES[look].startsWith(ARROW) && (!isLarge || look === "ask"))
    body.setAttribute("transform", `rotate(${start.angle * 180 / Math.PI})`);
  const color = `${termClass(shows("terms") ? term : 1)}${isLarge ? " large" : ""}`;
  const classes = `message ${color}${id === selected.packet ? " selected" : ""}`;
  const packet = svg("g", {"class": classes, "data-packet": id},
    svg("circle", {r: Math.max(15, width / 2 + 6)}), body,
    svg("title", {}, `${film.texts[meaning]}\n${film.texts[words]}`));
  // The name stands on the outer side of the lane, where no message flies the other way.
  const outward = {x: -Math.sin(start.angle), y: Math.cos(start.angle)};
  const isSteep = Math.abs(outward.x) > Math.abs(outward.y);
  const label = svg("text", {class: "caption"}, name);
  const size = sizeOfMessages(picture);
  const [half, high] = [name ? widthOfText(name, 13) / 2 : 0, 8];
  const [beside, beneath] = [{x: Math.sign(outward.x) * (width / 2 + 5 + half), y: 0},
    {x: 0, y: Math.sign(outward.y) * (isLarge ? 24 : 13)}];
  const offs = (isSteep ? [beside, beneath] : [beneath, beside]).flatMap(off => [off, {x: -off.x, y: -off.y}]);
  const taken = [...picture.taken, ...picture.points.map(roomOfDisc)];
  const trail = svg("path", {class: `trail ${color}`});
  if (name) packet.append(label);
  // A node's own packets fade as they leave, and the others as they land. One that Ask me holds before it stays.
  const isOwn = film.nodes[from].name === viewpoint;
  const fades = viewpoint && id !== selected.packet && (isOwn || path.length > 2);
  picture.movers.push(time => {
    const share = shareOfWay(path, Math.min(time, endedAt) - sentAt);
    const {x, y, point} = along(a, b, hasEnded ? Math.min(share || 0.4, 0.45) : share);
    packet.setAttribute("transform", `translate(${point}) scale(${size})`);
    if (hasEnded) packet.setAttribute("opacity", String(Math.max(0, 1 - (time - endedAt) / film.delay)));
    if (fades) {
      const {sight, firstSeenAt} = film.style;
      const left = isOwn ? 2 * (1 - share / sight) : 1 - ((share - firstSeenAt) / (1 - firstSeenAt)) ** 2;
      packet.setAttribute("opacity", String(Math.max(0, Math.min(1, left))));
    }
    const [dx, dy] = [3.5 * outward.x, 3.5 * outward.y];
    if (isLarge) trail.setAttribute("d", `M${start.point}L${x + dx} ${y + dy}L${x - dx} ${y - dy}z`);
    if (!name) return;
    /** @type {(off: Point) => Box} */
    const roomAt = off => ({x: x + (off.x - half) * size, y: y + (off.y - high) * size, width: 2 * half * size,
      height: 2 * high * size});
    const off = offs.find(each => [...taken, ...picture.named].every(box => !overlaps(box, roomAt(each))) &&
      roomAt(each).x >= 0 && roomAt(each).x + roomAt(each).width <= picture.stage.width);
    label.setAttribute("visibility", off ? "visible" : "hidden");
    if (!off) return;
    label.setAttribute("transform", `translate(${off.x} ${off.y})`);
    picture.named.push(roomAt(off));
  });
  return isLarge && !viewpoint ? [trail, packet] : [packet];
}

/**
 * The entries of a message that has arrived fly on, around the node, into their places in its log.
 * @param {Picture} picture
 * @param {View} view
 * @param {number[]} row of the film's packets
 */
function drawLanding(picture, {film, shows}, row) {
  const [first, frames, from, to] = row;
  const [node, {pieces}, size] = [picture.points[to], picture.labels[to], sizeOfMessages(picture)];
  const cargo = cargoOf(row);
  const {places} = badge("entries", cargo, row[13], false);
  const rim = along(picture.points[from], node, 1);
  return cargo.flatMap((carried, i) => {
    const piece = pieces.find(({cell}) => cell && cell.index === carried.index && cell.term === carried.term);
    if (!piece) return [];
    const place = {x: node.room.x + piece.x * picture.type - node.x,
      y: node.room.y + (HEAD - CELL / 2) * picture.type - node.y};
    const start = {x: rim.x + places[i] * size - node.x, y: rim.y - node.y};
    const middle = {x: (start.x + place.x) / 2, y: (start.y + place.y) / 2};
    const length = Math.hypot(middle.x, middle.y + 0.3 * node.radius) || 1;
    const stretch = Math.max(1, 1.2 * node.radius / length);
    const bend = {x: middle.x * (stretch - 1), y: (middle.y + 0.3 * node.radius) * stretch - middle.y};
    const cell = drawCell(carried, start, shows("terms"));
    picture.movers.push(time => {
      const share = Math.min(1, (time - film.times[first + frames]) / film.delay);
      const [x, y] = /** @type {const} */ (["x", "y"]).map(axis =>
        node[axis] + start[axis] + (place[axis] - start[axis]) * share + 4 * share * (1 - share) * bend[axis]);
      cell.setAttribute("transform", `translate(${x} ${y}) scale(${size + (picture.type - size) * share})`);
      cell.setAttribute("visibility", share < 1 ? "visible" : "hidden");
    });
    return [cell];
  });
}

/**
 * As Focus::leavesPlain().
 * @param {View} view
 * @param {number[]} row of the film's packets
 */
function isPlain({film, caption, highlight}, row) {
  const isInFocus = [row[2], row[3]].some(end => highlight.includes(film.nodes[end].name));
  return Boolean(caption) && highlight.length > 0 && !isInFocus;
}

/**
 * Returns their shapes, and adds what moves them to the picture's movers.
 * @param {Picture} picture
 * @param {View} view
 */
function drawMessages(picture, view) {
  const {film, frame, shows, speed, selected, scene} = view;
  /** @type {Element[]} */
  const shapes = [];
  /** @type {(row: number[]) => boolean} */
  const isRoutine = row => film.texts[row[4]] === "heartbeat";
  /** @type {(row: number[]) => boolean} */
  const hasEnded = row => row[1] >= 0 && frame >= row[0] + row[1];
  const packets = packetsAt(film, frame).filter(row => shows(isRoutine(row) ? "heartbeats" : "messages"));
  const isSlow = view.isSlow &&
    packets.filter(row => !hasEnded(row) && !isRoutine(row)).length <= film.style.maxLargeMessages;
  const names = new Map(scene.names.map(([from, to, words, isLost]) => {
    const meant = packets.filter(row => row[2] === from && row[3] === to &&
      (isLost ? hasEnded(row) && row[7] && !isRoutine(row) : !hasEnded(row) && film.texts[row[10]] === words));
    return [meant.find(row => row[9] === selected.packet) || meant[0], words];
  }));
  for (const row of packets) {
    const isLarge = isSlow && !hasEnded(row) && !isRoutine(row) && !isPlain(view, row);
    if (!hasEnded(row) || row[7])
      shapes.push(...drawPacket(picture, view, row, isLarge, names.get(row) || ""));
    else if (isSlow && speed > 0) // A step or a caption has the entries in the log already.
      shapes.push(...drawLanding(picture, view, row));
  }
  return shapes;
}
