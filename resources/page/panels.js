// SPDX-License-Identifier: MIT
// Everything around the picture. Texts enter the page only as text nodes.
/* global SHAPES, countWhile, rowAt, seconds, svg, termClass */
/* exported drawPanels, drawMarks, drawLegend, drawContents, questionParts, exerciseParts */
"use strict";

/** @param {string} id */
function byId(id) {
  return /** @type {HTMLElement} */ (document.getElementById(id));
}

/** @type {Course} */
const course = JSON.parse(byId("data").textContent || "");
const labels = course.labels;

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
 * @param {View} view
 * @param {FilmNode} node
 * @param {number[]} columns indexes of entries
 */
function logRow({film, frame, shows}, node, columns) {
  const [first, last, committed, durable] = rowAt(node.log, frame);
  const [look, , ownTerm] = rowAt(node.state, frame);
  const name = html("th", shows("roles") ? `${film.texts[look]} ${termClass(ownTerm)}` : "", node.name);
  name.scope = "row";
  const row = html("tr", "", name);
  const colSpan = countWhile(columns, index => index < first);
  if (colSpan > 0)
    row.append(Object.assign(html("td", "snapshot", `≤ ${first - 1}`), {colSpan, title: labels.snapshot}));
  for (const index of columns.filter(each => each >= first && each <= last)) {
    const [, term, contents] = rowAt(node.cells.get(index) || [], frame);
    const status = index <= committed ? "committed" : index <= durable ? "uncommitted" : "volatile";
    const cell = html("td", `entry ${status} ${termClass(term)}`, shows("terms") ? String(term || "?") : "");
    cell.title = `${index}: ${film.texts[contents || 0]}\n${labels[status]}`;
    cell.dataset.index = String(index);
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
  const indexes = new Set([1, 2, 3, 4, 5, 6]);
  const tail = Math.max(8, Math.floor(500 / nodes.length)); // long logs show only their ends
  for (const node of nodes) {
    const [first, last] = rowAt(node.log, frame);
    for (let index = Math.max(1, first - 1, last - tail); index <= last; ++index) indexes.add(index);
  }
  const columns = [...indexes].sort((a, b) => a - b);
  const heads = columns.map((index, i) => html("th", "", `${i > 0 && columns[i - 1] < index - 1 ? "…" : ""}${index}`));
  const table = html("table", "", html("tr", "", html("td", ""), ...heads),
    ...nodes.map(node => logRow(view, node, columns)));
  if (table.isEqualNode(panel.firstChild)) return;
  const followsEnd = panel.scrollLeft + panel.clientWidth >= panel.scrollWidth - 4;
  panel.replaceChildren(table);
  if (followsEnd) panel.scrollLeft = panel.scrollWidth;
}

/** @param {View} view */
function drawSummary({film, frame, shows}) {
  const [leader, term, committed, violations] = rowAt(film.summary, frame);
  /** @type {(label: string, value: string | number, classes?: string) => HTMLElement} */
  const fact = (label, value, classes = "") =>
    html("div", "", html("dt", "", label), html("dd", classes, value === -1 ? "?" : String(value)));
  const node = film.nodes[leader];
  const color = node && shows("terms") ? termClass(rowAt(node.state, frame)[2]) : "";
  byId("summary").replaceChildren(
    shows("roles") ? fact(labels.leader, node ? node.name : "–", color) : "",
    shows("terms") ? fact(labels.term, term) : "",
    shows("logs") ? fact(labels.committed, committed) : "",
    violations > 0 ? fact(labels.violations, violations, "alarm") : "");
}

/** @param {View} view */
function drawPanels(view) {
  const {film, frame, shows} = view;
  byId("log-panel").hidden = !shows("logs");
  byId("event-panel").hidden = byId("legend-panel").hidden = !shows("everything");
  byId("player").classList.toggle("plain", !shows("logs"));
  byId("faults").textContent = byId("faults").title = film.texts[rowAt(film.faults, frame)[0]];
  drawSummary(view);
  drawLogs(view);
  const count = countWhile(film.sentences, row => row[0] <= frame);
  const recent = film.sentences.slice(Math.max(0, count - 20), count).reverse();
  byId("events").replaceChildren(...recent.map(([at, subject, rest, isAlarm]) =>
    html("li", isAlarm ? "alarm" : "", html("time", "", seconds(film.times[at])),
      html("span", "", html("b", "", film.texts[subject]), " ", film.texts[rest]))));
}

/**
 * Colors the timeline by the leader's term, and marks the captions.
 * @param {Film} film
 */
function drawMarks(film) {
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
  byId("marks").replaceChildren(...bars, ...film.captions.map(caption => mark("stop", caption.time)));
}

function drawLegend() {
  for (const look of ["committed", "uncommitted", "volatile"])
    byId("legend").append(html("li", "t1", html("span", `entry ${look}`), labels[look]));
  for (const [look, d] of Object.entries(SHAPES)) {
    const icon = svg("svg", {viewBox: "-11 -11 22 22"}, svg("path", {class: `packet ${look}`, d}));
    byId("legend").append(html("li", "t1", icon, labels[look]));
  }
}

function drawContents() {
  byId("chapters").append(html("p", "", course.about));
  course.chapters.forEach((chapter, i) => {
    const cards = chapter.lessons.map((lesson, k) => {
      const number = `${i + 1}.${k + 1}${lesson.exercise ? ` · ${labels.exercise}` : ""}`;
      const card = html("a", "", html("small", "", number), html("b", "", lesson.title),
        html("p", "", lesson.about || ""));
      card.href = `#${new URLSearchParams({lesson: lesson.id})}`;
      return html("li", "", card);
    });
    byId("chapters").append(html("h2", "", chapter.title), html("p", "", chapter.about || ""),
      html("ol", termClass(i + 1), ...cards));
  });
}

/**
 * @param {Question} question
 * @param {number[]} picks the reader's answers so far; -1 asks for the right one
 * @param {(answer: number) => void} pick
 */
function questionParts(question, picks, pick) {
  const asked = html("p", "question", question.text);
  if (question.right < 0) return [asked, html("ul", "", ...question.answers.map(each => html("li", "", each.text)))];
  const shown = picks.map(each => each < 0 ? question.right : each);
  const buttons = question.answers.map((answer, i) => {
    const button = html("button", !shown.includes(i) ? "" : i === question.right ? "right" : "wrong", answer.text);
    button.id = `answer-${i}`;
    button.onclick = () => pick(i);
    return button;
  });
  const feedback = html("p", "feedback");
  if (picks.length > 0) {
    const latest = shown[shown.length - 1];
    const verdict = latest === question.right ? "right" : "wrong";
    feedback.append(picks[picks.length - 1] < 0 ? "" : html("b", verdict, labels[verdict], " "),
      question.answers[latest].why, " ", verdict === "right" ? question.why : "");
  }
  return [asked, html("div", "answers", ...buttons), feedback];
}

/**
 * @param {Lesson} lesson
 * @param {Exercise} exercise
 */
function exerciseParts(lesson, exercise) {
  const link = html("a", "", labels.download);
  link.href = `data:application/json;charset=utf-8,${encodeURIComponent(exercise.file)}`;
  link.download = `${lesson.id}.json`;
  return [
    html("p", "question", lesson.about || labels.exercise),
    html("ul", "", ...exercise.goal.map(part => html("li", "", part))),
    html("p", "why", exercise.moves > 0 ? labels.budget.replace("%1", String(exercise.moves)) : ""),
    link,
    ...exercise.hints.map((hint, i) =>
      html("details", "", html("summary", "why", labels.hint.replace("%1", String(i + 1))), hint)),
  ];
}
