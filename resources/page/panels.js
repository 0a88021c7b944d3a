// SPDX-License-Identifier: MIT
// Everything around the picture. Texts enter the page only as text nodes.
/* global SHAPES, badge, countWhile, newsAt, rowAt, seconds, svg, termClass */
/* exported drawPanels, drawMarks, drawLegend, questionParts, button, notify, page, engine */
"use strict";

/** @param {string} id */
function byId(id) {
  return /** @type {HTMLElement} */ (document.getElementById(id));
}

/**
 * What app/page puts into the page: a course or a recording, and perhaps the engine. All three are packed.
 * @type {{course?: string, recording?: string, engine?: string, catalogs: Record<string, string>, language: string,
 *         manual: string, labels: Record<string, string>}}
 */
const page = JSON.parse(byId("data").textContent || "");
const labels = page.labels;
/** @type {Engine | undefined} */
let engine; // eslint-disable-line prefer-const

/**
 * @template {keyof HTMLElementTagNameMap} Tag
 * @param {Tag} tag
 * @param {string} classes
 * @param {(Node | string)[]} children
 */
function html(tag, classes, ...children) {
  const element = document.createElement(tag);
  element.className = classes;
  element.append(...children);
  return element;
}

/**
 * @param {string} text
 * @param {() => unknown} action
 */
function button(text, action, classes = "") {
  return Object.assign(html("button", classes, text), {type: "button", onclick: action});
}

/**
 * Replaces the children unless they are the same, which spares the browser a layout.
 * @param {HTMLElement} element
 * @param {(Node | string)[]} children
 */
function update(element, ...children) {
  const wanted = /** @type {HTMLElement} */ (element.cloneNode());
  wanted.append(...children.filter(Boolean));
  if (!wanted.isEqualNode(element)) element.replaceChildren(...wanted.childNodes);
}

let noticeTimer = 0;

/** @param {string} text */
function notify(text, duration = 6000) {
  byId("notice").textContent = text;
  byId("notice").classList.toggle("address", text.includes("#"));
  clearTimeout(noticeTimer);
  noticeTimer = setTimeout(() => byId("notice").replaceChildren(), duration);
}

/**
 * @param {View} view
 * @param {FilmNode} node
 * @param {number[]} columns indexes of entries
 * @param {number | undefined} next the leader's nextIndex for this node
 */
function logRow(view, node, columns, next) {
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
      cell.textContent = shows("terms") ? String(term || "?") : "";
      cell.title = `${index}: ${film.texts[contents || 0]}\n${labels[index <= committed ? "known" : status]}`;
      if (columns.length <= 6) cell.dataset.command = film.texts[words || 0];
      Object.assign(cell.dataset, {index, node: node.name});
      const fate = view.fates && view.fates[node.name].find(each => each[0] === index);
      if (fate) [cell.dataset.fate, cell.title] = [fate[1], `${cell.title}\n${fate[2]}`];
    }
    const old = overwritten.find(each => each.index === index);
    if (old) {
      const mark = Object.assign(html("s", `gone ${termClass(old.term)}`), {title: old.about});
      mark.dataset.words = `${shows("terms") ? old.term : ""} ${columns.length <= 6 ? old.words : ""}`;
      cell.classList.add("replaced");
      cell.append(mark);
    }
    if (index === next) cell.append(Object.assign(html("i", "next"), {title: labels.aboutNextIndex}));
    row.append(cell);
  }
  return row;
}

/** @param {View} view */
function drawLogs(view) {
  const {film, frame} = view;
  const panel = byId("logs");
  if (!film.hasLogs) return panel.replaceChildren(html("p", "why", labels.noLogs));
  const nodes = film.nodes.filter(node => node.log[0][0] <= frame);
  const indexes = new Set([1, 2, 3, 4]);
  const tail = Math.max(8, Math.floor(500 / nodes.length)); // long logs show only their ends
  for (const node of nodes) {
    const [first, last] = rowAt(node.log, frame);
    for (let index = Math.max(1, first - 1, last - tail); index <= last; ++index) indexes.add(index);
  }
  const leader = view.shows("everything") && film.nodes[rowAt(film.summary, frame)[0]];
  const progress = leader ? rowAt(leader.facts, frame).slice(2) : [];
  /** @type {Map<FilmNode, number>} */
  const nextIndexes = new Map();
  for (let i = 0; i < progress.length; i += 3) nextIndexes.set(film.nodes[progress[i]], progress[i + 1]);
  for (const index of nextIndexes.values()) indexes.add(index);
  for (const {index} of nodes.flatMap(node => newsAt(view, node).overwritten)) indexes.add(index);
  const columns = [...indexes].sort((a, b) => a - b);
  const heads = columns.map((index, i) => html("th", "", `${i > 0 && columns[i - 1] < index - 1 ? "…" : ""}${index}`));
  const table = html("table", columns.length <= 6 ? "short" : "", html("tr", "", html("td", ""), ...heads),
    ...nodes.map(node => logRow(view, node, columns, nextIndexes.get(node))));
  if (table.isEqualNode(panel.firstChild)) return;
  const followsEnd = panel.scrollLeft + panel.clientWidth >= panel.scrollWidth - 4;
  panel.replaceChildren(table);
  if (followsEnd) panel.scrollLeft = panel.scrollWidth;
}

/** @param {View} view */
function drawSummary({film, frame, shows, isAsking}) {
  const [leader, term, committed, violations, status, headline, reason] = rowAt(film.summary, frame);
  /** @type {(label: string, value: string | number, classes?: string) => HTMLElement} */
  const fact = (label, value, classes = "") =>
    html("div", "", html("dt", "", label), html("dd", classes, value === -1 ? "?" : String(value)));
  const node = film.nodes[leader];
  const color = node && shows("terms") ? termClass(rowAt(node.state, frame)[2]) : "";
  const answer = html("div", "status", html("dd", ["right", "wrong", "", "overdue"][status], film.texts[headline]),
    html("dt", "", html(engine && film.texts[reason] ? "button" : "span", "plain", film.texts[reason])));
  answer.classList.toggle("unused", Boolean(isAsking));
  update(byId("summary"),
    shows("logs") ? answer : shows("roles") ? fact(labels.leader, node ? node.name : "–", color) : "",
    shows("terms") ? fact(labels.highestTerm, term) : "",
    shows("logs") ? fact(labels.committed, committed) : "",
    violations > 0 ? fact(labels.violations, violations, "alarm") : "");
}

/**
 * @param {View} view
 * @param {boolean} hasNews for the list of events
 */
function drawPanels(view, hasNews) {
  const {film, frame, shows} = view;
  byId("log-panel").hidden = !shows("logs");
  byId("event-panel").hidden = byId("legend-panel").hidden = !shows("everything");
  byId("player").classList.toggle("plain", !shows("logs"));
  drawSummary(view);
  drawLogs(view);
  if (!hasNews) return;
  const count = countWhile(film.sentences, row => row[0] <= frame);
  const recent = film.sentences.slice(Math.max(0, count - 20), count).reverse();
  byId("events").replaceChildren(...recent.map(([at, subject, rest, weight]) =>
    html("li", weight === 2 ? "alarm" : "", html("time", "", seconds(film.times[at])),
      html("span", "", html("b", "", film.texts[subject]), " ", film.texts[rest]))));
}

/**
 * Colors the timeline by the leader's term, and marks the captions.
 * @param {Film} film
 * @param {Caption[]} captions
 */
function drawMarks(film, captions) {
  /** @type {(classes: string, from: number, to?: number) => HTMLElement} */
  const mark = (classes, from, to) => {
    const percent = 100 / (film.end - film.times[0] || 1);
    const element = html("span", classes);
    element.style.left = `${(from - film.times[0]) * percent}%`;
    if (to !== undefined) element.style.width = `${(to - from) * percent}%`;
    return element;
  };
  const changes = film.summary.filter((row, i) => i === 0 || row[1] !== film.summary[i - 1][1]);
  const bars = changes.map(([frame, leader], i) => leader < 0 ? "" :
    mark(termClass(rowAt(film.nodes[leader].state, frame)[2]), film.times[frame],
      changes[i + 1] ? film.times[changes[i + 1][0]] : film.end));
  byId("marks").replaceChildren(...bars, ...captions.map(caption => mark("stop", caption.time)));
}

function drawLegend() {
  byId("legend").replaceChildren();
  for (const [look, label] of [["entry committed", labels.known], ["entry", labels.uncommitted],
    ["entry volatile", labels.volatile], ["gone", labels.gone], ["next", "nextIndex"]])
    byId("legend").append(html("li", "t1", html("span", look), label));
  for (const look of Object.keys(SHAPES)) {
    const cargo = look === "entries" ? [{index: 1, term: 1, isCommitted: false}] : [];
    const icon = svg("svg", {viewBox: "-16 -16 32 32"}, badge(look, cargo, 0, true).shape);
    byId("legend").append(html("li", "t1", icon, labels[look]));
  }
}

/**
 * @param {Question} question
 * @param {number[]} picks the reader's answers so far; -1 asks for the right one
 * @param {(answer: number) => void} pick
 */
function questionParts(question, picks, pick) {
  const asked = html("p", "question", question.text);
  const shown = picks.map(each => each < 0 ? question.right : each);
  const buttons = question.answers.map((answer, i) => Object.assign(
    button(answer.text, () => pick(i), !shown.includes(i) ? "" : i === question.right ? "right" : "wrong"),
    {id: `answer-${i}`}));
  const feedback = html("p", "feedback");
  if (picks.length > 0) {
    const latest = shown[shown.length - 1];
    const verdict = latest === question.right ? "right" : "wrong";
    feedback.append(picks[picks.length - 1] < 0 ? "" : html("b", verdict, labels[verdict], " "),
      question.answers[latest].why, " ", verdict === "right" ? question.why : "");
  }
  return [asked, html("div", "answers", ...buttons), feedback];
}
