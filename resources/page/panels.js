// SPDX-License-Identifier: MIT
// Everything around the picture. Texts enter the page only as text nodes.

/** @param {string} id */
function byId(id) {
  return /** @type {HTMLElement} */ (document.getElementById(id));
}

/**
 * What app/page puts into the page: a course or a recording, and perhaps the engine. All three are packed.
 * @type {{course?: string, recording?: string, engine?: string, catalogs: Record<string, string>, language: string,
 *         manual: string, labels: Record<string, string>, voteLegend: VoteLegend}}
 */
const page = JSON.parse(byId("data").textContent || "");
const labels = page.labels;
/** @type {Engine | undefined} */
let engine; // eslint-disable-line no-unassigned-vars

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

/** @param {View} view */
function drawSummary({film, frame, shows, isAsking, hasOpenHomework, isSelfPaced, viewpoint}) {
  const [leader, term, committed, violations, status, headline, reason] = rowAt(film.summary, frame);
  /** @type {(label: string, value: string | number, classes?: string) => HTMLElement} */
  const fact = (label, value, classes = "") =>
    html("div", "", html("dt", "", label), html("dd", classes, value === -1 ? "?" : String(value)));
  const node = film.nodes[leader];
  const color = node && shows("terms") ? termClass(rowAt(node.state, frame)[2]) : "";
  const answer = html("div", "status", html("dd", ["right", "wrong", "", "overdue"][status], film.texts[headline]),
    html("dt", "", html(engine && film.texts[reason] ? "button" : "span", "plain", film.texts[reason])));
  answer.classList.toggle("unused", Boolean(isAsking || hasOpenHomework || isSelfPaced));
  update(byId("summary"),
    shows("logs") ? answer : shows("roles") ? fact(labels.leader, node ? node.label : "–", color) : "",
    shows("terms") ? fact(viewpoint ? labels.term : labels.highestTerm, term) : "",
    shows("logs") ? fact(labels.committed, committed) : "",
    violations > 0 ? fact(labels.violations, violations, "alarm") : "");
}

/**
 * @param {View} view
 * @param {boolean} hasNews for the list of events
 * @param {string} front the tab; empty for none
 */
function drawPanels(view, hasNews, front) {
  const {film, frame, shows} = view;
  byId("log-panel").hidden = !front;
  byId("log-panel").style.setProperty("--rows", String(film.nodes.filter(({log}) => log[0][0] <= frame).length));
  byId("log-panel").classList.toggle("noted", shows("everything"));
  byId("event-panel").hidden = byId("legend-panel").hidden = !shows("everything") || Boolean(view.isSelfPaced);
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
 * @param {string[][]} lists that take the picture's place; each begins with its heading
 * @param {HTMLElement[]} score the sections that come before them
 */
function drawSheet(lists, score) {
  byId("player").classList.toggle("sheet", lists.length + score.length > 0);
  update(byId("sheet"), ...score, ...lists.map(([heading, ...lines]) =>
    html("section", "", html("h2", "", heading), ...lines.map(line => html("p", "", line)))));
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
    ["entry volatile", labels.volatile], ["gone", labels.gone]])
    byId("legend").append(html("li", "t1", html("span", look), label));
  for (const look of Object.keys(SHAPES)) {
    const cargo = look === "entries" ? [{index: 1, term: 1, isCommitted: false}] : [];
    const icon = svg("svg", {viewBox: "-16 -16 32 32"}, badge(look, cargo, 0, true).shape);
    byId("legend").append(html("li", "t1", icon, labels[look]));
  }
}
