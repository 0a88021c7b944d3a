// SPDX-License-Identifier: MIT
// Draws what stands beside a node: its name and role, its log, its seats, its values, and in a challenge its vote.

/**
 * @typedef {{index: number, term: number, isCommitted: boolean, title?: string, isViolated?: boolean,
 *     isStruck?: boolean}} Cell
 * @typedef {{kind: string, words: string, width: number, index: number}} LogPiece Its width is in cells.
 * @typedef {{side: string, width: number, name: string, status: string, notes: string[][],
 *            pieces: (LogPiece & {x: number, cell?: Cell})[], seats?: Seats}} Label
 *     Its places count from the corner of its room, at scale 1.
 */

const LOG_MIDDLE = HEAD - CELL / 2;
const EYE = 15; // its width, with the gap behind it
const ruler = document.createElement("canvas").getContext("2d");

/**
 * @param {string} text
 * @param {number} size
 */
function widthOfText(text, size, weight = 600) {
  if (!ruler) return text.length * size;
  ruler.font = `${weight} ${size}px Inter, system-ui, sans-serif`;
  return ruler.measureText(text).width;
}

/**
 * Text that shrinks if it is wider than its room. What follows a "_" in a title is a subscript.
 * @param {Record<string, string | number>} attributes
 * @param {string} text
 * @param {number} size
 * @param {number} room
 */
function fittedText(attributes, text, size, room) {
  const [base, subscript] = attributes.class === "title" ? text.split("_") : [text];
  const width = widthOfText(base, size) + widthOfText(subscript || "", size * 0.85);
  return svg("text", {...attributes, "font-size": size * Math.min(1, room / width)}, base,
    subscript ? svg("tspan", {"dy": 2, "font-size": "85%"}, subscript) : "");
}

/**
 * An entry, with its middle at a point.
 * @param {Cell} cell
 * @param {Point} point
 * @param {boolean} showsTerm
 */
function drawCell({term, isCommitted, title, isViolated, isStruck}, {x, y}, showsTerm, width = CELL) {
  const classes = `cell ${termClass(term)}${isCommitted ? " committed" : ""}`;
  return svg("g", {class: classes, transform: `translate(${x} ${y})`},
    svg("rect", {x: -width / 2, y: -CELL / 2, width, height: CELL, rx: 3}),
    showsTerm ? fittedText({x: title ? (CELL - width) / 2 : 0}, String(term || "?"), 13, CELL - 1) : "",
    title ? fittedText({class: "title", x: CELL / 2 - 2}, title, 12.5, width - CELL) : "",
    isViolated ? svg("rect", {class: "violated", x: -width / 2 - 1.6, y: -CELL / 2 - 1.6, width: width + 3.2,
      height: CELL + 3.2, rx: 4}) : "",
    isStruck ? svg("path", {class: "lost", d: `M${-width / 2} ${CELL / 2}l${width} ${-CELL}`}) : "");
}

/**
 * The last entries and one piece for all before them, as raftcore/analysis/narration/logstrip.cpp chooses them.
 * @param {View} view
 * @param {FilmNode} node
 * @param {number} cells
 */
function stripOf({film, frame}, node, cells) {
  const [, last, , , snapshot] = rowAt(node.log, frame);
  /** @type {(kind: string, words: string, index: number, beside: number) => LogPiece} */
  const piece = (kind, words, index, beside) =>
    ({kind, words, index, width: beside + widthOfText(words, kind === "entry" ? 11 : 12) / PITCH});
  /** @type {(tail: number, hasTitles: boolean, snapshotWord?: string) => LogPiece[]} */
  const piecesOf = (tail, hasTitles, snapshotWord = "") => {
    const range = snapshot > 1 ? `1–${snapshot}` : "1";
    const hidden = last - tail;
    const pieces = hidden > snapshot ? [piece("gap", `+${hidden}`, hidden, 0.25)]
      : snapshot > 0 ? [piece("snapshot", snapshotWord + range, snapshot, 0.5)] : [];
    for (let index = hidden + 1; index <= last; ++index)
      pieces.push(piece("entry", film.texts[hasTitles && rowAt(node.cells.get(index) || [], frame)[4] || 0], index, 1));
    return pieces;
  };
  /** @type {(pieces: LogPiece[]) => number} */
  const widthOf = pieces => pieces.reduce((sum, each) => sum + each.width, 0);
  const most = Math.min(Math.floor(cells), last - snapshot);
  for (const hasTitles of [true, false]) {
    for (let tail = most; tail >= Math.min(1, most); --tail) {
      const found = [piecesOf(tail, hasTitles, `${film.style.snapshotWord} `), piecesOf(tail, hasTitles)]
        .find(pieces => widthOf(pieces) <= cells);
      if (found) return found;
    }
  }
  const pieces = piecesOf(Math.min(1, most), false);
  return pieces.map(each => ({...each, width: each.width * cells / widthOf(pieces)}));
}

/**
 * Where something that is so wide begins, aligned in the label toward its node.
 * @param {{side: string, width: number}} label
 * @param {number} width
 */
function leftIn(label, width) {
  return (label.width - width) * (label.side === "right" ? 0 : label.side === "left" ? 1 : 0.5);
}

/**
 * @param {View} view
 * @param {FilmNode} node
 * @param {Place} place
 * @param {Ring} ring
 * @param {boolean} wantsRow A row without room of its own takes that of the notes, so that no node moves.
 * @returns {Label}
 */
function labelOf(view, node, {side, room}, {type, cells, hasOnlyNames, boxes}, wantsRow) {
  const {film, frame, shows, isAsking, viewpoint} = view;
  const [look, status, , values, , vote, , , remark] = rowAt(node.state, frame);
  const label = {side, width: room.width / type, name: node.label, status: "", notes: [], pieces: []};
  if (look === undefined || hasOnlyNames) return label;
  const isWithheld = !shows("roles") || (isAsking && film.texts[look].endsWith("stranded"));
  const showsVote = node.name === viewpoint ? shows("everything") : Boolean(viewpoint) || shows("votes");
  const texts = {remark: !isWithheld && remark, vote: showsVote && vote, values: shows("values") && values};
  const notes = Object.entries(boxes ? {} : texts)
    .flatMap(([name, text]) => text ? film.texts[text].split("\n").map(line => [name, line]) : []).slice(0, 2);
  const hasRow = wantsRow && film.hasLogs && !boxes;
  const strip = hasRow ? stripOf(view, node, Math.max(cells, label.width / PITCH)) : [];
  const [violated] = rowAt(film.violated, frame);
  let left = leftIn(label, strip.reduce((sum, each) => sum + each.width * PITCH, CELL - PITCH));
  const pieces = strip.map(each => {
    const {index, kind, words, width} = each;
    left += width * PITCH;
    return {...each, x: left - width * PITCH / 2 - (PITCH - CELL) / 2, cell: kind !== "entry" ? undefined : {index,
      term: rowAt(node.cells.get(index) || [], frame)[1], isCommitted: index <= rowAt(node.log, frame)[2],
      title: words, isViolated: index === violated}};
  });
  const hidesNotes = cells === 0 && strip.length > 0;
  // Where it has no line of its own, a follower's vote or a message's age takes the place of the role.
  const ballot = hidesNotes && /^follower|hearsay/.test(film.texts[look]) && notes.find(([name]) => name === "vote");
  const words = shows("roles") || film.texts[look] === "down" ? film.texts[status] : "";
  // Each row of seats takes one of the two lines of the notes.
  const seats = hidesNotes || boxes ? undefined : view.scene.seats.find(each => film.nodes[each.candidate] === node);
  return {...label, status: ballot ? ballot[1] : words, pieces, seats,
    notes: hidesNotes ? [] : notes.slice(0, 2 - (seats ? seats.rows.length : 0))};
}

/** @param {Label} label */
function topOfNotes({pieces}) {
  return pieces.length > 0 ? HEAD + 4 : 18;
}

/**
 * The part of its room that a label fills.
 * @param {Label} label
 * @param {Box} room
 * @param {number} type
 * @returns {Box}
 */
function filledBy(label, room, type) {
  const {name, status, pieces, notes, seats} = label;
  const width = Math.min(label.width, Math.max(widthOfText(`${name} ${status}`, 14), seats ? widthOfSeats(seats) : 0,
    pieces.reduce((sum, each) => sum + each.width * PITCH, 0),
    ...notes.map(([kind, text]) => widthOfText(text, 12.5) + (kind === "remark" ? EYE : 0))));
  const height = topOfNotes(label) + NOTE * (seats ? 2 : notes.length);
  return {x: room.x + leftIn(label, width) * type, y: room.y, width: width * type,
    height: Math.min(height * type, room.height)};
}

/**
 * @param {Label} label
 * @param {number} line
 * @param {string} name of its class
 * @param {string} text
 */
function drawNote(label, line, name, text) {
  const y = topOfNotes(label) + NOTE * (line + 0.5) + (label.seats ? NOTE + 1 : 0);
  if (name !== "remark") return fittedText({class: `note ${name}`, x: leftIn(label, 0), y}, text, 12.5, label.width);
  const width = Math.min(label.width, EYE + widthOfText(text, 12.5));
  const left = leftIn(label, width);
  return svg("g", {class: "remark"}, drawEye(left + 6, y),
    fittedText({x: left + (width + EYE) / 2, y}, text, 12.5, width - EYE));
}

/**
 * Marks what only the viewer knows.
 * @param {number} x
 * @param {number} y
 */
function drawEye(x, y) {
  return svg("g", {class: "eye", transform: `translate(${x} ${y})`},
    svg("path", {d: "M-5.5 0q5.5-7 11 0q-5.5 7-11 0z"}), svg("circle", {r: 1.7}));
}

/**
 * @param {Label} label
 * @param {boolean} showsTerms
 */
function drawLabel(label, showsTerms) {
  const {name, status, pieces, notes} = label;
  const width = widthOfText(name, 14, 700) + widthOfText(` ${status}`, 14, 400);
  return svg("g", {class: `label ${label.side}`},
    svg("text", {"x": leftIn(label, 0), "y": 9, "font-size": 14 * Math.min(1, label.width / width)},
      svg("tspan", {class: "name"}, name), status ? svg("tspan", {class: "role", dx: 4}, status) : ""),
    ...pieces.map(({kind, words, width: cells, x, cell}) => {
      const wide = cells * PITCH - PITCH + CELL;
      return cell ? drawCell(cell, {x, y: LOG_MIDDLE}, showsTerms, wide)
        : svg("g", {class: `stretch ${kind}`, transform: `translate(${x} ${LOG_MIDDLE})`},
          svg("rect", {x: -wide / 2, y: -CELL / 2, width: wide, height: CELL, rx: 2}), fittedText({}, words, 12, wide));
    }), drawSeatsInLabel(label, topOfNotes(label), showsTerms),
    ...notes.map(([kind, text], line) => drawNote(label, line, kind, text)));
}

/**
 * The marks of a commit and of an overwrite, each with its strength.
 * @param {View} view
 * @param {FilmNode} node
 * @param {Label} label
 * @returns {[Element, (time: number) => number][]}
 */
function drawNews(view, node, {pieces}) {
  const {overwritten, overwriteStrength, isJustCommitted, commitStrength} = newsAt(view, node);
  return pieces.flatMap(({cell, x, width}) => {
    const gone = cell && overwritten.find(each => each.index === cell.index);
    if (gone) { // It fades in the corner of its successor.
      const corner = svg("g", {class: "overwrite", transform: `translate(${x + 7} ${LOG_MIDDLE - 7}) scale(0.6)`},
        drawCell({...gone, isCommitted: false, isStruck: true}, {x: 0, y: 0}, view.shows("terms")));
      return [[svg("g", {}, corner), overwriteStrength]];
    }
    if (!cell || !isJustCommitted(cell.index)) return [];
    const frame = {x: x - width * PITCH / 2, y: LOG_MIDDLE - PITCH / 2, width: width * PITCH, height: PITCH, rx: 4};
    return [[svg("g", {}, svg("rect", {class: "fresh", ...frame})), commitStrength]];
  });
}
