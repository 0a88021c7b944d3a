// SPDX-License-Identifier: MIT
// The table of all logs, and the marks that show how replication works. They follow ui/logs.
/* global byId, countWhile, html, isLost, labels, newsAt, overlayAt, rowAt, termClass */
/* exported drawLogs */
"use strict";

/**
 * A box over the columns `from` to `to` of a row. The style sheet puts it above, on or below the cells. A label is as
 * wide as its words, and moves aside for the other marks of its line.
 * @typedef {{classes: string, from: number, to?: number, words?: string, title?: string}} Mark
 */

const MAX_LANED_ROWS = 9;
const MAX_COLUMNS_WITH_COMMANDS = 6;
let drawnMarks = "";

/**
 * @param {View} view
 * @param {FilmNode} node
 * @param {number[]} columns indexes of entries
 */
function logRow(view, node, columns) {
  const {film, frame, shows} = view;
  const [first, last, committed, durable] = rowAt(node.log, frame);
  const [look, , ownTerm] = rowAt(node.state, frame);
  const name = html("th", shows("roles") ? `${film.texts[look]} ${termClass(ownTerm)}` : "", node.name);
  name.scope = "row";
  const row = html("tr", "", name);
  const colSpan = countWhile(columns, index => index < first);
  if (colSpan > 0)
    row.append(Object.assign(html("td", "snapshot", `≤ ${first - 1}`), {colSpan, title: labels.snapshot}));
  const {overwritten, isJustCommitted} = newsAt(view, node);
  for (const index of columns.filter(each => each >= first)) {
    const cell = html("td", "");
    if (index <= last) {
      const [, term, contents, words] = rowAt(node.cells.get(index) || [], frame);
      const status = index <= committed ? "committed" : index <= durable ? "uncommitted" : "volatile";
      cell.className = `entry ${status} ${termClass(term)}${isJustCommitted(index) ? " fresh" : ""}`;
      cell.classList.toggle("lost", isLost(view, node, index));
      cell.textContent = shows("terms") ? String(term || "?") : "";
      cell.title = `${index}: ${film.texts[contents || 0]}\n${labels[index <= committed ? "known" : status]}`;
      if (columns.length <= MAX_COLUMNS_WITH_COMMANDS) cell.dataset.command = film.texts[words || 0];
      Object.assign(cell.dataset, {index, node: node.name});
      const fate = view.fates && view.fates[node.name].find(each => each[0] === index);
      if (fate) [cell.dataset.fate, cell.title] = [fate[1], `${cell.title}\n${fate[2]}`];
    }
    cell.classList.toggle("replaced", overwritten.some(each => each.index === index));
    row.append(cell);
  }
  return row;
}

/**
 * Entries that were just deleted stand below the cells, in place of the marks of the indexes.
 * @param {View} view
 * @param {FilmNode} node
 * @returns {Mark[]}
 */
function stripMarks(view, node) {
  const {frame, shows} = view;
  const ofIndexes = shows("everything") ? indexMarks(view, node) : [];
  const gone = newsAt(view, node).overwritten.map(({index, term, words, about}) => ({
    classes: `strip gone ${termClass(term)}`, from: index, title: about,
    words: [shows("terms") && term, index < MAX_COLUMNS_WITH_COMMANDS && words].filter(Boolean).join(" · ")}));
  if (gone.length === 0) return ofIndexes;
  const words = gone[0].from <= rowAt(node.log, frame)[1] ? labels.justOverwritten : labels.justDeleted;
  return [...ofIndexes.slice(0, 1), ...gone, {classes: "strip label wrong", from: gone[gone.length - 1].from, words}];
}

/**
 * What lies above a node's cells: an AppendEntries, or a leader's counts.
 * @param {View} view
 * @param {FilmNode} node
 * @returns {Mark[]}
 */
function laneMarks(view, node) {
  const {film, frame, shows} = view;
  /** @type {Mark[]} */
  const marks = [];
  const overlay = shows("everything") && overlayAt(view, node);
  if (overlay) {
    const {words, verdict, previous, terms} = overlay;
    const look = ["waiting", "right", "wrong", "wrong"][verdict];
    terms.forEach((term, i) => {
      const from = previous + i;
      if (from > 0)
        marks.push({classes: `lane carried ${termClass(term)} ${i > 0 ? look : ""}`, from, words: String(term)});
    });
    if (previous > 0) marks.push({classes: `lane frame ${look}`, from: previous});
    if (previous > 0 || terms.length > 1) {
      marks.unshift({classes: `lane label solid verdict ${look}`, from: previous, words: "?✓✕✕"[verdict]});
      marks.push({classes: `lane label ${look}`, from: previous, words});
    }
  }
  const counts = shows("everything") && !view.isAsking ? rowAt(node.counts, frame) : [];
  for (let i = counts.length - 3; i >= 0; i -= 3) { // If only one fits, it is the one that can lead to a commit.
    const [from, words, isBlocked] = counts.slice(i);
    marks.push({classes: `lane label count ${isBlocked ? "blocked" : ""}`, from, words: film.texts[words]});
  }
  return marks;
}

/**
 * Each node has a bar at its commitIndex. Only the leader's is named, because the others merely follow it.
 * @param {View} view
 * @param {FilmNode} node
 * @returns {Mark[]}
 */
function indexMarks({film, frame}, node) {
  const leader = film.nodes[rowAt(film.summary, frame)[0]];
  const committed = rowAt(node.log, frame)[2];
  /** @type {Mark[]} */
  const marks = [{classes: `commit ${node === leader ? "strip" : ""}`, from: committed}];
  const progress = leader ? rowAt(leader.facts, frame).slice(2) : [];
  if (node === leader && rowAt(film.summary, frame)[2] >= 0)
    marks.push({classes: "strip label", from: committed, words: `commitIndex ${committed}`});
  const at = progress.findIndex((value, i) => i % 3 === 0 && film.nodes[value] === node);
  if (at < 0) return marks;
  const [next, match] = progress.slice(at + 1);
  const names = [{classes: "strip label waiting", from: next, words: `nextIndex ${next}`, title: labels.aboutNextIndex},
    {classes: "strip label right", from: match, words: `matchIndex ${match}`, title: labels.aboutMatchIndex}];
  // Of the followers that have all entries, only the first names its marks.
  const isRepeated = progress.some((value, i) => i % 3 === 2 && i < at && value === match);
  if (isRepeated && match === rowAt(leader.log, frame)[1]) names.length = 0;
  // The first name gets the place beside its mark. Near the start of a log, there is room only for that of nextIndex.
  return [...marks, {classes: "strip next waiting", from: next, title: labels.aboutNextIndex},
    {classes: "strip match right", from: match, title: labels.aboutMatchIndex}, ...match > 2 ? names.reverse() : names];
}

/**
 * The left edge of a label that is as near to `x` as the taken stretches of its line allow, if it has room.
 * @param {number} width
 * @param {number} x
 * @param {number[]} line its left and right edge
 * @param {number[][]} taken likewise
 * @returns {number | undefined}
 */
function placeInLine(width, x, [start, end], taken) {
  return [x - width / 2, start, end - width, ...taken.flatMap(([left, right]) => [left - 2 - width, right + 2])]
    .filter(at => at >= start && at <= end - width && taken.every(([left, right]) => at >= right || at + width <= left))
    .sort((a, b) => Math.abs(a + width / 2 - x) - Math.abs(b + width / 2 - x))[0];
}

/**
 * It measures everything before it moves anything, so that the browser lays out only once.
 * @param {HTMLTableElement} table
 * @param {number[]} columns
 * @param {Mark[][]} rows
 */
function drawMarksOn(table, columns, rows) {
  const panel = byId("logs");
  const elements = rows.map(marks => marks.map(({classes, words = "", title = ""}) =>
    Object.assign(html("span", classes, table.classList.contains("short") || !classes.includes("gone") ? words
      : words.split(" ")[0]), {title})));
  const layers = elements.map(each => html("div", "marks", ...each));
  panel.append(...layers);
  const edges = [...table.rows[0].cells].map(cell => [cell.offsetLeft, cell.offsetLeft + cell.offsetWidth]);
  /** @type {(index: number) => number[]} */
  const edgesOf = index => edges[countWhile(columns, each => each <= index)];
  // It follows a repair, which moves to the left.
  const repairs = rows.flat().filter(({classes}) => classes.includes("verdict") && !classes.includes("right"));
  if (repairs.length > 0)
    panel.scrollLeft = Math.min(...repairs.map(({from}) => edgesOf(from)[0])) - panel.clientWidth / 3;
  const line = [panel.scrollLeft, panel.scrollLeft + panel.clientWidth];
  const widths = elements.map(each => each.map(element => element.offsetWidth));
  const boxes = [...table.rows].slice(1).map(row => [table.offsetTop + row.offsetTop, row.offsetHeight]);
  panel.style.setProperty("--width", `${Math.max(table.offsetWidth, panel.clientWidth)}px`);
  rows.forEach((marks, row) => {
    Object.assign(layers[row].style, {top: `${boxes[row][0]}px`, height: `${boxes[row][1]}px`});
    /** @type {Record<string, number[][]>} */
    const taken = {lane: [], strip: []};
    for (const placesLabels of [false, true]) {
      marks.forEach(({classes, from, to = from}, i) => {
        if (classes.includes("label") !== placesLabels) return;
        const [element, others] = [elements[row][i], taken[classes.includes("lane") ? "lane" : "strip"]];
        const [start, end] = [edgesOf(from)[0], edgesOf(to)[1]];
        const x = classes.startsWith("commit") ? end + 1 : (start + end) / 2;
        const width = placesLabels || !/lane|gone/.test(classes) ? widths[row][i] : end - start;
        const makesRoom = classes.includes("count") && marks[i + 1] && marks[i + 1].classes.includes("count");
        const side = makesRoom ? width / 2 - 8 : /strip label (waiting|wrong)/.test(classes) ? 8 : -8;
        const left = placesLabels ? placeInLine(width, x + side, line, others)
          : columns.includes(from) ? x - width / 2 : undefined;
        if (left === undefined || (classes.includes("count") && (x < left || x > left + width)))
          return element.remove();
        Object.assign(element.style, {left: `${left}px`, width: `${width}px`});
        element.style.setProperty("--tip", `${x - left}px`);
        if (/lane|strip/.test(classes)) others.push([left, left + width]);
      });
    }
  });
}

/** @param {View} view */
function drawLogs(view) {
  const {film, frame, onlyLogs} = view;
  const panel = byId("logs");
  if (!film.hasLogs) return panel.replaceChildren(html("p", "why", labels.noLogs));
  const nodes = film.nodes.filter(({log, name}) => log[0][0] <= frame && (!onlyLogs || onlyLogs.includes(name)));
  const indexes = new Set([1, 2, 3, 4]);
  const tail = Math.max(8, Math.floor(500 / nodes.length)); // long logs show only their ends
  for (const node of nodes) {
    const [first, last] = rowAt(node.log, frame);
    for (let index = Math.max(1, first - 1, last - tail); index <= last; ++index) indexes.add(index);
  }
  const hasEntries = nodes.some(node => rowAt(node.log, frame)[1] > 0);
  const marks = nodes.map(node => hasEntries ? [...laneMarks(view, node), ...stripMarks(view, node)] : []);
  for (const {from} of marks.flat()) indexes.add(Math.max(from, 1));
  const columns = [...indexes].sort((a, b) => a - b);
  const heads = columns.map((index, i) => html("th", "", `${i > 0 && columns[i - 1] < index - 1 ? "…" : ""}${index}`));
  const table = html("table", "", html("tr", "", html("td", ""), ...heads),
    ...nodes.map(node => logRow(view, node, columns)));
  table.classList.toggle("short", columns.length <= MAX_COLUMNS_WITH_COMMANDS);
  table.classList.toggle("laned", hasEntries && nodes.length <= MAX_LANED_ROWS &&
    !(view.isCrowded && marks.flat().every(mark => mark.classes.startsWith("commit"))));
  table.classList.toggle("named", view.shows("everything"));
  const wanted = JSON.stringify([marks, innerWidth]);
  if (table.isEqualNode(panel.firstChild) && wanted === drawnMarks) return;
  drawnMarks = wanted;
  const followsEnd = panel.scrollLeft + panel.clientWidth >= panel.scrollWidth - 4 ||
    panel.querySelector(".verdict:not(.right)");
  panel.replaceChildren(table);
  if (followsEnd) panel.scrollLeft = panel.scrollWidth;
  drawMarksOn(table, columns, marks);
}
