// SPDX-License-Identifier: MIT
// The grid of all logs, and below it what the scene says about the focus. It follows ui/logs.

const COLUMN_COUNTS = [4, 6, 9, 13, 18, 24]; // The cells change their width only at these lengths.
/** @type {Record<string, string>} */
const SIGNS = {waiting: "?", right: "✓", wrong: "✕"};

/**
 * The style sheet adds the word "term" and the command where the cells are wide enough.
 * @param {View} view
 * @param {string} classes
 * @param {number} term
 * @param {number} [words] of its command
 */
function entryBox({film, shows}, classes, term, words = 0) {
  const number = html("span", "", shows("terms") ? String(term || "?") : "");
  if (shows("terms")) number.dataset.word = labels.termWord;
  const box = html("div", `${classes} ${termClass(term)}`, number);
  box.dataset.command = film.texts[words];
  return box;
}

/**
 * @param {View} view
 * @param {HTMLElement} element
 * @param {{node?: string, index?: number, term?: number}} thing that it shows, which may be an answer
 */
function markChoice({choices = []}, element, thing) {
  const choice = choices[choiceFor(choices, thing)];
  if (choice) Object.assign(element.dataset, {choice: choice.mark});
}

/**
 * @param {View} view
 * @param {FilmNode} node
 * @param {number[]} columns indexes of entries
 */
function logRow(view, node, columns) {
  const {film, frame, shows, scene: {strip, counted, marks}} = view;
  const place = film.nodes.indexOf(node);
  const [first, last, committed, durable] = rowAt(node.log, frame);
  const [look, , ownTerm] = rowAt(node.state, frame);
  const name = html("th", shows("roles") ? `${film.texts[look]} ${termClass(ownTerm)}` : "", node.label);
  name.scope = "row";
  const isHearsay = film.texts[look].endsWith("hearsay");
  const row = html("tr", isHearsay ? "hearsay" : film.texts[look] === "down" ? "down" : "", name);
  row.dataset.node = node.name;
  markChoice(view, name, {node: node.name});
  row.classList.toggle("chosen", view.selected.node ? view.selected.node === node.name
    : strip ? strip.to === node.name : view.highlight.includes(node.name));
  const colSpan = countWhile(columns, index => index < first);
  const word = colSpan > 2 && !isHearsay ? `${film.style.snapshotWord} ` : "";
  const snapshot = html("div", "snapshot", word, `≤ ${first - 1}`);
  if (colSpan > 0) row.append(Object.assign(html("td", "", snapshot), {colSpan, title: labels.snapshot}));
  const {overwritten, overwriteStrength, isJustCommitted} = newsAt(view, node);
  const [, next, match] = marks.find(([follower]) => follower === place) || [];
  for (const index of columns.slice(colSpan)) {
    const cell = isHearsay && index > last ? html("td", "unknown", index === last + 1 ? "?" : "") : html("td", "");
    if (index <= last) {
      const [, term, contents, words] = rowAt(node.cells.get(index) || [], frame);
      const status = index <= committed ? "committed" : index <= durable ? "uncommitted" : "volatile";
      const entry = cell.appendChild(entryBox(view, `entry ${status}`, term, words));
      entry.classList.toggle("fresh", isJustCommitted(index));
      entry.classList.toggle("violated", index === rowAt(film.violated, frame)[0]);
      entry.title = `${index}: ${film.texts[contents || 0]}\n${
        labels[isHearsay ? "hearsay" : index <= committed ? "known" : status]}`;
      Object.assign(entry.dataset, {index, node: node.name});
      markChoice(view, entry, {index, term});
      const fate = view.fates && view.fates[node.name].find(each => each[0] === index);
      if (fate) [entry.dataset.fate, entry.title] = [fate[1], `${entry.title}\n${fate[2]}`];
    }
    const gone = overwritten.find(each => each.index === index);
    if (gone) {
      const box = cell.appendChild(entryBox(view, index <= last ? "gone corner" : "gone", gone.term, gone.words));
      [box.title, box.style.opacity] = [gone.about, overwriteStrength(view.time).toFixed(1)];
    }
    if (strip && strip.to === node.name && index === strip.previous) cell.className = `framed ${strip.verdict}`;
    if (counted && index === counted[0] && counted[1].includes(place)) cell.className = "framed waiting";
    if (index === match) cell.append(Object.assign(html("i", "match"), {title: labels.aboutMatchIndex}));
    if (index === next) cell.append(Object.assign(html("i", "next"), {title: labels.aboutNextIndex}));
    row.append(cell);
  }
  return row;
}

/**
 * The AppendEntries in focus under the same indexes as the logs, and the notes.
 * @param {View} view
 * @param {number[]} columns
 */
function footerRows(view, columns) {
  const {film, frame, scene: {strip, logNotes}} = view;
  /** @type {(classes: string, ...children: (Node | string)[]) => HTMLElement} */
  const line = (classes, ...children) =>
    html("tr", "", Object.assign(html("td", "", html("div", classes, ...children)), {colSpan: columns.length + 1}));
  const notes = logNotes.map(([look, words]) => line(`line ${look}`, words));
  if (!strip) return notes;
  const {title, from, verdict, check, conflict, previous, terms} = strip;
  const sender = film.nodes.find(node => node.name === from);
  const cells = columns.map(index => {
    const term = terms[index - previous];
    const [, own, , words] = rowAt(sender?.cells.get(index) || [], frame);
    // The first is hollow, because the message names this entry and does not carry it.
    return html("td", index === previous ? `framed ${verdict}` : "", term === undefined ? ""
      : entryBox(view, index === previous ? "named" : "carried", term, index > previous && own === term ? words : 0));
  });
  const hasCheck = previous > 0 || verdict === "wrong";
  return [line("line title", title), html("tr", `strip ${verdict}`, html("th", ""), ...cells),
    line("line checks", hasCheck ? html("b", verdict, html("span", "verdict", SIGNS[verdict]), " ", check) : "",
      conflict ? html("b", "wrong", `${SIGNS.wrong} ${conflict}`) : ""), ...notes];
}

/** @param {View} view */
function drawLogs(view) {
  const {film, frame, scene: {strip}} = view;
  const panel = byId("logs");
  if (!film.hasLogs) return panel.replaceChildren(html("p", "why", labels.noLogs));
  const nodes = film.nodes.filter(({log}) => log[0][0] <= frame);
  const indexes = new Set([strip?.previous || 1]);
  const tail = Math.max(8, Math.floor(500 / nodes.length)); // long logs show only their ends
  for (const node of nodes) {
    const [first, last] = rowAt(node.log, frame);
    for (let index = Math.max(1, first - 1, last - tail); index <= last + 1; ++index) indexes.add(index);
    for (const {index} of newsAt(view, node).overwritten) indexes.add(index);
  }
  const columns = [...indexes.add(1)].sort((a, b) => a - b);
  const count = COLUMN_COUNTS.find(each => each >= columns.length) || 0;
  while (columns.length < count) columns.push(columns[columns.length - 1] + 1);
  const heads = columns.map((index, i) => html("th", "", `${i > 0 && columns[i - 1] < index - 1 ? "…" : ""}${index}`));
  const table = html("table", "", html("thead", "", html("tr", "", html("th", "", labels.index), ...heads)),
    html("tbody", "", ...nodes.map(node => logRow(view, node, columns))),
    html("tfoot", "", ...footerRows(view, columns)));
  table.style.setProperty("--columns", String(columns.length));
  table.style.setProperty("--digits", String(Math.max(...heads.map(head => String(head.textContent).length))));
  if (table.isEqualNode(panel.firstChild)) return;
  const followsEnd = panel.scrollLeft + panel.clientWidth >= panel.scrollWidth - 4;
  panel.replaceChildren(table);
  // It follows a repair, which moves to the left, or else the end of the longest log.
  const end = countWhile(columns, index => nodes.some(node => index <= rowAt(node.log, frame)[1]));
  const isRepair = strip && strip.verdict !== "right" && strip.previous > 0;
  const head = heads[isRepair ? columns.indexOf(strip.previous) : end];
  if (followsEnd || isRepair || panel.dataset.followed === String(panel.scrollLeft)) {
    panel.scrollLeft = head.offsetLeft + head.offsetWidth - panel.clientWidth * (isRepair ? 0.7 : 1);
    panel.dataset.followed = String(panel.scrollLeft);
  }
}
