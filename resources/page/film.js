// SPDX-License-Identifier: MIT
// The data that raftcore/page writes, and how to look things up in it. The player knows no rule of Raft.
/* exported countWhile, rowAt, unpack, extend, packetsAt, termClass, seconds, filled */
"use strict";

/**
 * Times are in microseconds. In a row of numbers, a text is a position in `texts`, a node is a position in `nodes`,
 * and -1 means none or unknown.
 * @typedef {number[][]} Track Rows that begin with the frame from which they hold.
 *
 * @typedef {object} FilmNode
 * @property {string} name
 * @property {Track} state CSS classes, role, term, votes, values
 * @property {Track} facts votedFor, lastApplied, and then each follower with its nextIndex and matchIndex
 * @property {Track} timer length (0 if it is not set), start
 * @property {Track} log first, last, committed and durable index
 * @property {Track} entries index, term, contents
 * @property {Map<number, Track>} cells `entries` by index, added by extend()
 *
 * @typedef {object} Film A film arrives in pieces, in which frames, times and events are stored as differences.
 * @property {number[]} times of the frames
 * @property {number[]} events the last one of each frame
 * @property {number} end
 * @property {number} delay how long a message usually travels
 * @property {boolean} hasLogs
 * @property {string[]} texts
 * @property {FilmNode[]} nodes
 * @property {number[][]} packets first frame, number of frames, sender, receiver, shape, description, term, 1 if lost,
 *     time of sending, id, and then pairs of the time since sending and the percentage of the way
 * @property {number[][]} open the packets that are in flight at the end
 * @property {Track} summary leader, term, commit index, violations, and whether the cluster can commit
 *     (0 yes, 1 no, 2 unknown) with its headline and reason
 * @property {Track} faults description, and then the two ends of each cut link
 * @property {Track} sides the number of nodes and their places, and then for each side of a partition its label,
 *     1 for a majority, its size and its nodes
 * @property {Track} client request, its state, and 0 while it waits, 1 if it succeeded or 2 if it did not
 * @property {Track} sentences subject, the rest, and 1 for a headline or 2 for a violation
 *
 * @typedef {{text: string, why: string, right: number, answers: {text: string, why: string}[]}} Question
 * @typedef {{event: number, time: number, text: string, why: string, action: string, highlight: string[],
 *            show?: string[], question?: Question}} Caption
 * @typedef {{goal: string[], hints: string[], questions: Question[], moves: number, allowed: string, varies: boolean,
 *            event: number, time: number}} Exercise
 * @typedef {{title: string, about?: string, moral?: string, variant?: string, showsValues?: boolean,
 *            variants: {id: string, title: string, about?: string}[], captions: Caption[], exercise?: Exercise}} Story
 * @typedef {{film: Film, story?: Story, isNew?: boolean, isLive?: boolean}} Piece
 *
 * @typedef {{id: string, title: string, file: string, isExercise: boolean, varies: boolean, studentsCopy?: string,
 *            films: Record<string, string>,
 *            words: Record<string, {title: string, about: string, texts: string}>}} Lesson An opened file has the copy.
 * @typedef {{title: string, about: string}} Heading
 * @typedef {{chapters: Lesson[][], opening?: Lesson, headings: Record<string, Heading & {chapters: Heading[]}>}} Course
 *
 * @typedef {{node?: string, to?: string, index?: number, packet?: number}} Subject
 * @typedef {{film: Film, frame: number, time: number, highlight: string[], selected: Subject,
 *            shows: (part: string) => boolean}} View
 */

/**
 * How many items at the beginning of a sorted list pass the test.
 * @template T
 * @param {T[]} items
 * @param {(item: T) => boolean} test
 */
function countWhile(items, test) {
  let low = 0;
  for (let high = items.length; low < high;) {
    const middle = (low + high) >> 1;
    if (test(items[middle])) low = middle + 1;
    else high = middle;
  }
  return low;
}

/**
 * The values in force at a frame; empty before the first row.
 * @param {Track} track
 * @param {number} frame
 */
function rowAt(track, frame) {
  return (track[countWhile(track, row => row[0] <= frame) - 1] || []).slice(1);
}

/** @param {string} base64 of a zlib stream */
function unpack(base64) {
  const letters = atob(base64);
  const bytes = new Uint8Array(letters.length);
  for (let i = 0; i < letters.length; ++i) bytes[i] = letters.charCodeAt(i);
  const Inflater = Reflect.get(window, "DecompressionStream"); // TypeScript 4.8 does not declare it
  return new Response(new Blob([bytes]).stream().pipeThrough(new Inflater("deflate")));
}

/**
 * Adds a piece to a film, or makes a film of it.
 * @param {Film | undefined} before
 * @param {Film} piece
 */
function extend(before, piece) {
  /** @type {Film} */
  const film = before || {...piece, times: [], events: [], texts: [], nodes: [], packets: [], summary: [], faults: [],
    sides: [], client: [], sentences: []};
  film.end = piece.end;
  if (!piece.times) return film;
  piece.times.forEach((time, i) => {
    film.times.push((film.times[film.times.length - 1] || 0) + time);
    film.events.push((film.events[film.events.length - 1] || 0) + piece.events[i]);
  });
  for (const text of piece.texts) film.texts.push(text);
  /** @type {(track: Track, rows: Track) => Track} */
  const append = (track, rows) => {
    for (const row of rows) {
      row[0] += track.length > 0 ? track[track.length - 1][0] : 0;
      track.push(row);
    }
    return track;
  };
  for (const name of /** @type {const} */ (["packets", "summary", "faults", "sides", "client", "sentences"]))
    append(film[name], piece[name]);
  film.open = append([], piece.open);
  for (const row of [...piece.packets, ...piece.open]) row[8] += film.times[row[0]];
  piece.nodes.forEach((news, i) => {
    const node = film.nodes[i] ||
      (film.nodes[i] = {name: news.name, state: [], facts: [], timer: [], log: [], entries: [], cells: new Map()});
    for (const name of /** @type {const} */ (["state", "facts", "timer", "log", "entries"]))
      append(node[name], news[name]);
    for (const row of news.entries) node.cells.set(row[1], [...node.cells.get(row[1]) || [], row]);
  });
  return film;
}

/**
 * The packets that are in flight in a frame, or were lost just before it.
 * @param {Film} film
 * @param {number} frame
 */
function packetsAt({packets, open, times, delay}, frame) {
  const found = [];
  for (let i = countWhile(packets, row => times[row[0] + row[1]] + delay < times[frame]); i < packets.length; ++i) {
    const row = packets[i];
    if (row[0] <= frame && (frame < row[0] + row[1] || row[7])) found.push(row);
  }
  return found.concat(open.filter(row => row[0] <= frame));
}

/** @param {number} term */
function termClass(term) {
  return term > 0 ? `t${(term - 1) % 8 + 1}` : "t0";
}

/** @param {number} time */
function seconds(time) {
  return `${(time / 1e6).toFixed(3)} s`;
}

/**
 * @param {string} text with %1, %2, …
 * @param {(string | number)[]} values
 */
function filled(text, ...values) {
  return text.replace(/%(\d)/g, (_, place) => String(values[place - 1]));
}
