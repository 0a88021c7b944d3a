// SPDX-License-Identifier: MIT
// The dialog in which the reader sets up a position. The engine reads it and writes all answers.

/**
 * @typedef {{log: number[] | null, isDown: boolean, term: number | null, vote: number | null, marked: number[],
 *            isLeader: boolean, next: number | null, implied: number[]}} Row
 *     A term of 0 in a log is a hole. `marked` has the indexes that an objection is about, and 0 for term and vote.
 *     With a leader, `implied` has the term and the nextIndex that the answers use.
 * @typedef {{text: string, link: Record<string, string>}} Future
 * @typedef {{index: number, term: number, fate: string, question: string, title: string, argument: string,
 *            futures: Future[], remark: string, isFirst: boolean}} EntryFate
 * @typedef {{error?: string, logs: string, notes: string[], offers: {title: string, logs: string}[],
 *            maxEntries: number, terms: number[], rows: Row[], occurrence: string[], hasRun: boolean,
 *            repair: {words: string[], table: string[][]} | null, election: string[],
 *            candidacies: {wins: boolean | null, text: string, denials: string[]}[],
 *            entries: EntryFate[], fates: string}} Answers
 *     A cell offers the `terms`. A question is followed by its verdict and its reason.
 */

const FIRST_LOGS = "1 2 4 / 1 2 / 1 2 / 1 / 1 3";

/** @param {Record<string, string>} link */
function showMe(link) {
  return button(labels.showMe, () => go(new URLSearchParams(link)), "plain");
}

/**
 * The lesson that a link with `logs` and `show` plays, or the problem.
 * @param {URLSearchParams} link
 * @returns {Lesson | string}
 */
function lessonOfLogs(link) {
  const members = [...link].filter(([name]) => ["logs", "show", "index", "term"].includes(name));
  const {error, file} = engine && engine.call("demonstration",
    {...Object.fromEntries(members), index: Number(link.get("index")), term: Number(link.get("term"))});
  return error || {id: "", title: "", file, isExercise: false, varies: false, films: {},
    words: {[language]: {title: "", about: "", texts: ""}}, link: new URLSearchParams(members)};
}

/**
 * @param {Row[]} rows
 * @returns {number[]} The values that the leader's nextIndex can have.
 */
function nextIndexesOf(rows) {
  const leader = rows.find(row => row.isLeader);
  return leader?.log ? [0, ...leader.log].map((_, i) => i + 1) : [];
}

class PositionEditor {
  /** @param {string} logs */
  constructor(logs) {
    this.field = Object.assign(html("textarea", ""), {id: "logs-text", value: logs, rows: 2, spellcheck: false});
    this.field.setAttribute("aria-label", labels.logsText);
    this.field.oninput = () => this.read();
    this.note = Object.assign(html("p", "why"), {id: "logs-note"});
    this.note.setAttribute("role", "status");
    this.grid = Object.assign(html("div", ""), {id: "logs-grid"});
    this.results = Object.assign(html("div", ""), {id: "logs-answers"});
    this.fate = html("section", "");
    /** @type {Answers | undefined} */
    this.answers = undefined;
    this.asked = ""; // the question about an entry that the reader has chosen
    this.backtracksFast = false;
  }

  parts() {
    /** @type {{title: string, logs: string}[]} */
    const examples = engine && engine.call("words").examples;
    const start = html("select", "", new Option(labels.startFrom, ""),
      ...examples.map(({title, logs}) => new Option(title, logs)));
    start.setAttribute("aria-label", labels.startFrom);
    start.onchange = () => {
      [this.field.value, start.value] = [start.value, ""];
      this.read();
    };
    const copy = async () =>
      this.note.textContent = await copyText(addressOf(this.link())) ? labels.copied : addressOf(this.link());
    return [this.field, this.note, this.grid, html("div", "answers", start,
      button(labels.addNode, () => this.edit(rows => rows.push({log: [], isDown: false, term: null, vote: null,
        marked: [], isLeader: false, next: null, implied: []}))),
      button(labels.removeNode, () => this.edit(rows => rows.length > 1 && rows.pop())),
      button(labels.copyLink, copy)), this.results];
  }

  link() {
    return new URLSearchParams({logs: this.answers ? this.answers.logs : this.field.value});
  }

  read() {
    /** @type {Answers} */
    const reply = engine?.call("position", {logs: this.field.value, fast: +this.backtracksFast});
    this.answers = reply.error ? undefined : reply;
    this.note.className = reply.error ? "wrong" : "why";
    this.note.textContent = reply.error || reply.notes.join(" ") || labels.logsHelp;
    for (const {title, logs} of reply.offers || []) {
      this.note.append(" ", button(title, () => {
        this.field.value = logs;
        this.read();
      }));
    }
    remember(this.link(), false);
    const focused = document.activeElement ? document.activeElement.id : "";
    this.grid.replaceChildren(...this.answers ? [this.table(this.answers)] : []);
    this.results.replaceChildren(...this.answers ? this.sections(this.answers) : []);
    if (focused.startsWith("cell-") && byId(focused)) byId(focused).focus();
  }

  /** @param {(rows: Row[]) => unknown} change */
  edit(change) {
    if (!this.answers || !engine) return;
    const rows = this.answers.rows.map(row => ({...row, log: row.log && [...row.log]}));
    change(rows);
    const logs = rows.map(({log, isDown, term, vote, isLeader, next}) => [
      log ? `[${log.map(each => each || "_").join(" ")}]` : "?",
      term === null ? "" : `term ${term}`, term === null || vote === null || !rows[vote] ? "" : `vote S${vote + 1}`,
      isLeader ? "leader" : "", next && nextIndexesOf(rows).includes(next) ? `nextIndex ${next}` : "",
      isDown ? "down" : ""].join(" ")).join(" / ");
    const reply = engine.call("position", {logs});
    if (reply.error) return void (this.note.textContent = reply.error);
    this.field.value = reply.logs;
    this.read();
  }

  /**
   * @param {string} id
   * @param {string} label
   * @param {string[]} choices
   * @param {number} chosen
   * @param {(rows: Row[], choice: number) => unknown} change
   */
  choice(id, label, choices, chosen, change) {
    const select = html("select", "", ...choices.map((text, i) => new Option(text, `${i}`, false, i === chosen)));
    select.id = `cell-${id}`;
    select.setAttribute("aria-label", label);
    select.onchange = () => this.edit(rows => change(rows, select.selectedIndex));
    return select;
  }

  /**
   * @param {Answers} answers
   * @param {number} node
   * @param {number} index
   */
  entryCell({rows, entries, terms: offered}, node, index) {
    const {log, marked} = rows[node];
    const isEnd = index === (log || []).length + 1;
    if (!isEnd && (!log || index > log.length)) return html("td", "");
    const term = log && log[index - 1] || 0;
    const choices = [!log ? "?" : isEnd ? "+" : "–", ...offered.map(String), ...index === 1 ? [log ? "?" : "–"] : []];
    const select = this.choice(`${node}-${index}`, filled(labels.entryOf, `S${node + 1}`, index), choices,
      offered.indexOf(term) + 1, (changed, choice) => {
        const terms = changed[node].log || [];
        if (choice <= offered.length) terms.splice(index - 1, 1, ...choice ? [offered[choice - 1]] : []);
        changed[node].log = choice > offered.length && log ? null : terms;
      });
    const told = entries.find(each => each.index === index && each.term === term);
    select.className = term ? `entry ${termClass(term)}` : "free";
    select.style.minWidth = `${String(term).length + 1}ch`;
    select.onfocus = () => told && this.drawFate(told.question);
    const cell = html("td", marked.includes(index) ? "marked" : "", select);
    if (told) Object.assign(cell, {title: told.title}).dataset.fate = told.fate;
    return cell;
  }

  /**
   * @param {string} id
   * @param {string} label
   * @param {boolean} checked
   * @param {(rows: Row[], checked: boolean) => unknown} change
   */
  box(id, label, checked, change) {
    const box = Object.assign(html("input", ""), {type: "checkbox", id: `cell-${id}`, checked});
    box.setAttribute("aria-label", label);
    box.onchange = () => this.edit(rows => change(rows, box.checked));
    return box;
  }

  /** @param {Answers} answers */
  table(answers) {
    const {rows, maxEntries} = answers;
    const terms = [null, 0, ...answers.terms], nextIndexes = nextIndexesOf(rows);
    const longest = Math.max(...rows.map(row => (row.log || []).length));
    const indexes = Array.from({length: Math.min(longest + 1, maxEntries)}, (_, i) => i + 1);
    const names = rows.map((_, i) => `S${i + 1}`);
    const head = ["", ...indexes, labels.leader, labels.down, labels.term, labels.vote,
      ...nextIndexes.length > 0 ? ["nextIndex"] : []].map(text => html("th", "", `${text}`));
    return html("table", "", html("tr", "", ...head), ...rows.map((row, i) => {
      const leader = this.box(`${i}-leader`, `${names[i]}: ${labels.leader}`, row.isLeader,
        (changed, checked) => changed.forEach((each, k) => each.isLeader = checked && k === i));
      const down = this.box(`${i}-down`, `${names[i]}: ${labels.down}`, row.isDown,
        (changed, checked) => changed[i].isDown = checked);
      const term = this.choice(`${i}-term`, `${names[i]}: ${labels.term}`,
        [row.term === null && answers.repair ? `(${row.implied[0]})` : labels.any, ...terms.slice(1).map(String)],
        terms.indexOf(row.term), (changed, choice) => changed[i].term = terms[choice]);
      const next = this.choice(`${i}-next`, `${names[i]}: nextIndex`,
        [row.next ? "–" : `(${row.implied[1]})`, ...nextIndexes.map(String)], row.next || 0,
        (changed, choice) => changed[i].next = choice || null);
      const vote = this.choice(`${i}-vote`, `${names[i]}: ${labels.vote}`, [labels.any, ...names],
        row.vote === null ? 0 : row.vote + 1, (changed, choice) => changed[i].vote = choice ? choice - 1 : null);
      vote.disabled = row.term === null;
      const marked = row.marked.includes(0) ? "marked" : "";
      return html("tr", "", html("th", "", names[i]), ...indexes.map(index => this.entryCell(answers, i, index)),
        html("td", "", leader), html("td", "", down), html("td", marked, term), html("td", marked, vote),
        ...nextIndexes.length > 0 ? [html("td", "", next)] : []);
    }));
  }

  /**
   * @param {string} logs
   * @param {string[][]} table
   */
  repairParts(logs, [head, ...rows]) {
    if (!head) return [];
    const fast = this.box("fast", labels.fastBacktracking, this.backtracksFast,
      (_, checked) => this.backtracksFast = checked);
    const link = new URLSearchParams({logs, show: this.backtracksFast ? "fast-repair" : "repair", step: "1"});
    // On a phone, "prevLogIndex" breaks before its capitals.
    const headings = head.map(text =>
      html("th", "", ...text.split(/(?=[A-Z])/).flatMap(part => [part, html("wbr", "")])));
    return [html("div", "answers", html("label", "", fast, labels.fastBacktracking),
      button(labels.playRepair, () => go(link), "primary")),
    html("table", "", html("tr", "", ...headings),
      ...rows.map(cells => html("tr", cells[0] ? "first" : "", ...cells.map(text => html("td", "", text)))))];
  }

  /** @param {Answers} answers */
  sections({logs, occurrence, hasRun, repair, election, candidacies}) {
    /** @type {(texts: string[], ...more: HTMLElement[]) => HTMLElement} */
    const section = ([question, verdict, reason], ...more) => html("section", "", html("h3", "", question),
      html("p", "", html("b", "", verdict)), html("p", "", reason), ...more);
    const run = [button(labels.playRun, () => go(new URLSearchParams({logs, show: "run", step: "1"})),
      repair ? "" : "primary"),
    button(labels.skipToEnd, () => go(new URLSearchParams({logs, show: "run", t: "Infinity"})))];
    const votes = candidacies.map(({wins, text, denials}) => html("li", wins ? "yes" : wins === null ? "" : "no", text,
      ...denials.map(denial => html("p", "why", denial))));
    this.drawFate(this.asked);
    const repairs = repair ? [section(repair.words, ...this.repairParts(logs, repair.table))] : [];
    return [...repairs, section(occurrence, html("div", "answers", ...hasRun ? run : [])),
      section(election, html("ul", "", ...votes)), this.fate];
  }

  /** @param {string} question */
  drawFate(question) {
    const entries = this.answers ? this.answers.entries : [], fates = this.answers ? this.answers.fates : "";
    const told = entries.find(each => each.question === question) || entries.find(each => each.isFirst);
    this.asked = question;
    if (!told) return this.fate.replaceChildren(html("p", "", fates));
    const choice = html("select", "", ...entries.map(each =>
      new Option(filled(labels.entryFrom, each.index, each.term), "", false, each === told)));
    choice.setAttribute("aria-label", labels.entry);
    choice.onchange = () => {
      this.drawFate(entries[choice.selectedIndex].question);
      /** @type {HTMLElement} */ (this.fate.lastChild).focus();
    };
    this.fate.replaceChildren(html("h3", "", told.question), html("p", "", html("b", "", told.title)),
      html("p", "", told.argument),
      html("ul", "", ...told.futures.map(({text, link}) =>
        html("li", link.show === "keeps" ? "yes" : "no", text, " ", showMe({...link, step: "1"})))),
      html("p", "why", told.remark), html("p", "why", told.argument === fates ? "" : fates), choice);
  }
}

/** @param {string} logs */
function askAboutLogs(logs) {
  const editor = new PositionEditor(logs);
  askFor(labels.fromLogs.replace("…", ""), editor.parts(), labels.close);
  editor.read();
  byId("dialog").scrollTop = 0;
  if (!matchMedia("(hover: hover)").matches) editor.field.blur(); // A phone's keyboard would cover the answers.
}
