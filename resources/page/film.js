// SPDX-License-Identifier: MIT
// The data that app/page writes, and how to look things up in it. The player knows no rule of Raft.
/* exported countWhile, rowAt, unpack, termClass, seconds */
"use strict";

/**
 * Times are in microseconds. In a row of numbers, a text is a position in `texts`, a node is a position in `nodes`,
 * and -1 means none or unknown.
 * @typedef {number[][]} Track Rows that begin with the frame from which they hold.
 *
 * @typedef {object} FilmNode
 * @property {string} name
 * @property {Track} state CSS classes, role, term, votes, values
 * @property {Track} timer length (0 if it is not set), start
 * @property {Track} log first, last, committed and durable index
 * @property {Track} entries index, term, contents
 * @property {Map<number, Track>} cells `entries` by index, added by unpack()
 *
 * @typedef {{text: string, why: string, right: number, answers: {text: string, why: string}[]}} Question
 * @typedef {{event: number, time: number, text: string, why: string, action: string, highlight: string[],
 *            show?: string[], question?: Question}} Caption
 *
 * @typedef {object} Film
 * @property {number[]} times of the frames; stored as differences
 * @property {number[]} events the last one of each frame; stored as differences
 * @property {number} end
 * @property {number} delay how long a message usually travels
 * @property {boolean} hasLogs
 * @property {string[]} texts
 * @property {FilmNode[]} nodes
 * @property {number[][]} packets first frame, number of frames, sender, receiver, shape, name, term, 1 if lost, time
 *     of sending, and then pairs of the time since sending and the percentage of the way, without the delivery
 * @property {Track} summary leader, term, commit index, violations
 * @property {Track} faults description, and then the two ends of each cut link
 * @property {Track} sentences subject, the rest, 1 for a violation
 * @property {Caption[]} captions
 *
 * @typedef {{id: string, title: string, about?: string, film: string}} Variant
 * @typedef {{goal: string[], hints: string[], moves: number, file: string}} Exercise
 * @typedef {{id: string, title: string, about?: string, moral?: string, variants: Variant[],
 *            showsValues?: boolean, exercise?: Exercise}} Lesson
 * @typedef {{title: string, about: string, labels: Record<string, string>,
 *            chapters: {title: string, about?: string, lessons: Lesson[]}[]}} Course
 * @typedef {{film: Film, frame: number, time: number, highlight: string[], shows: (part: string) => boolean}} View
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

/** @param {string} base64 */
async function unpack(base64) {
  const bytes = new Blob([Uint8Array.from(atob(base64), letter => letter.charCodeAt(0))]);
  const Inflater = Reflect.get(window, "DecompressionStream"); // TypeScript 4.8 does not declare it
  /** @type {Film} */
  const film = await new Response(bytes.stream().pipeThrough(new Inflater("deflate"))).json();
  for (let i = 1; i < film.times.length; ++i) {
    film.times[i] += film.times[i - 1];
    film.events[i] += film.events[i - 1];
  }
  /** @type {(rows: number[][], timeColumn?: number) => void} */
  const makeAbsolute = (rows, timeColumn) => rows.forEach((row, i) => {
    if (i > 0) row[0] += rows[i - 1][0];
    if (timeColumn) row[timeColumn] += film.times[row[0]];
  });
  makeAbsolute(film.packets, 8);
  makeAbsolute(film.sentences);
  for (const node of film.nodes) {
    for (const track of [node.state, node.log, node.entries]) makeAbsolute(track);
    makeAbsolute(node.timer, 2);
    node.cells = new Map();
    for (const row of node.entries) node.cells.set(row[1], [...node.cells.get(row[1]) || [], row]);
  }
  return film;
}

/** @param {number} term */
function termClass(term) {
  return term > 0 ? `t${(term - 1) % 8 + 1}` : "t0";
}

/** @param {number} time */
function seconds(time) {
  return `${(time / 1e6).toFixed(3)} s`;
}
