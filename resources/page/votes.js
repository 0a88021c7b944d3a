// SPDX-License-Identifier: MIT
// The tabs Logs and Votes, the grid of all elections, and the race of the timers. The engine lays them out.

/**
 * @typedef {[string, string, number, boolean, boolean]} VoteHead title, remark, term, whether it is of pre-votes, and
 *     whether a node campaigns in it
 * @typedef {[string, string, string, number, number?]} VoteCell CSS classes, words, description and event. An outcome
 *     is one too, and adds the event that Why explains.
 */

const TABS = ["logs", "votes"];
const FASTEST_READABLE = 0.1; // At a higher speed, an election stays in focus for longer.
/** @type {Record<string, number[]>} */
const GRID_KEYS = {ArrowLeft: [-1, 0], ArrowRight: [1, 0], ArrowUp: [0, -1], ArrowDown: [0, 1],
  Home: [-Infinity, 0], End: [Infinity, 0]};

/**
 * @param {VoteCell} cell
 * @param {string} classes of its column
 * @param {number} column
 * @param {number} row
 */
function voteCell([look, words, about, event, subject], classes, column, row) {
  const crown = look !== "won" ? "" : svg("svg", {viewBox: "-19 -69 38 24"},
    svg("path", {class: "crown", d: "M-14-46l-4-17 11 7 7-12 7 12 11-7-4 17z"}));
  const cell = Object.assign(html("td", classes, html("div", look, crown, words)), {title: about, tabIndex: -1});
  cell.setAttribute("aria-label", about);
  Object.assign(cell.dataset, {column, row, event, subject: subject || event});
  return cell;
}

/**
 * @param {View} view
 * @param {number} first position of a column
 * @param {number} end
 */
function voteGrid({film, frame, shows, selected, highlight}, first, end) {
  const nodes = film.nodes.filter(({state}) => state[0][0] <= frame);
  const corner = html("th", "", shows("terms") ? labels.voteCorner : "");
  const heads = html("tr", "", corner);
  const rows = nodes.map(({name, label}) => html("tr",
    (selected.node ? selected.node === name : highlight.includes(name)) ? "chosen" : "",
    Object.assign(html("th", "", label), {scope: "row"})));
  const outcomes = html("tr", "", html("th", ""));
  for (let position = first; position < end; ++position) {
    const [head, outcome, ...cells] =
      rowAt(film.columns[position], frame).slice(1).map(text => JSON.parse(film.texts[text]));
    const [title, remark, term, isPre, isCurrent] = /** @type {VoteHead} */ (head);
    const classes = `${termClass(shows("terms") ? term : 1)}${isPre ? " pre" : ""}${isCurrent ? " current" : ""}`;
    heads.append(Object.assign(html("th", classes, shows("terms") ? title : "", html("small", "", remark)),
      {scope: "col"}));
    rows.forEach((row, i) => row.append(voteCell(cells[i], classes, position, i)));
    outcomes.append(voteCell(outcome, classes, position, rows.length));
  }
  const table = html("table", "", html("thead", "", heads), html("tbody", "", ...rows), html("tfoot", "", outcomes));
  table.setAttribute("role", "grid");
  table.setAttribute("aria-label", labels.votes);
  return table;
}

/**
 * @param {number} column
 * @param {number} row
 * @returns {HTMLElement | null}
 */
function voteCellAt(column, row) {
  return byId("vote-grid").querySelector(`[data-column="${column}"][data-row="${row}"]`);
}

class VotesPanel {
  /** @param {Player} player */
  constructor(player) {
    this.player = player;
    this.wanted = player.story.view || "auto"; // by the lesson
    this.chosen = ""; // by the user
    this.front = "";
    this.columnCount = player.film.style.voteColumnsAtOnce;
    this.cursor = {column: Infinity, row: 0}; // the cell that Tab reaches
    this.visited = {event: 0, frame: -1}; // Why is about this event while the playhead stays there.
    this.drawnGrid = "";
    this.drawnRace = "";
    /** @type {((time: number) => void)[]} */
    this.movers = [];
  }

  /**
   * Decides which tab is in front. None is while a lesson has introduced neither.
   * @param {View} view
   */
  follow({film, frame, shows}) {
    const {captions, step, story, stage} = this.player;
    const wanted = captions.length === 0 ? this.wanted : captions[step] && captions[step].view || story.view || "auto";
    if (wanted !== this.wanted) [this.wanted, this.chosen] = [wanted, ""];
    const isElection = rowAt(film.electionFocus, frame)[Number(speedBox.value) > FASTEST_READABLE ? 1 : 0];
    const former = this.front;
    if (stage.panel()) this.front = stage.panel();
    else if (!shows("logs")) this.front = wanted === "logs" ? "" : "votes";
    else this.front = this.chosen || (wanted !== "auto" ? wanted : isElection ? "votes" : "logs");
    byId("logs-tab").hidden = !shows("logs");
    if (this.front === former) return;
    for (const tab of TABS) {
      byId(`${tab}-tab`).setAttribute("aria-selected", String(tab === this.front));
      byId(`${tab}-tab`).tabIndex = tab === this.front ? 0 : -1;
      byId(tab).hidden = tab !== this.front;
    }
    // What is hidden cannot scroll, so both views find their ends again.
    for (const id of ["logs", "vote-grid"]) byId(id).replaceChildren();
    this.drawnGrid = "";
  }

  /** @param {string} tab */
  choose(tab) {
    this.chosen = tab;
    this.player.draw(true);
  }

  /**
   * @param {View} view
   * @param {boolean} hasChanged in more than its time
   */
  draw(view, hasChanged) {
    if (this.front !== "votes") return;
    if (hasChanged) {
      this.drawGrid(view);
      this.drawRace(view);
    }
    for (const move of this.movers) move(view.time);
  }

  /** @param {View} view */
  drawGrid(view) {
    const {film, frame, shows, selected, highlight} = view;
    const [count, notice] = rowAt(film.voteTable, frame);
    const first = Math.max(0, count - this.columnCount);
    const look = JSON.stringify([first, film.texts[notice], shows("terms"), selected.node, highlight,
      film.columns.slice(first, count).map(track => rowAt(track, frame).slice(1).map(text => film.texts[text]))]);
    if (look === this.drawnGrid) return;
    this.drawnGrid = look;
    const panel = byId("vote-grid");
    const followsEnd = panel.scrollLeft + panel.clientWidth >= panel.scrollWidth - 4;
    const hadFocus = panel.contains(document.activeElement);
    const table = voteGrid(view, first, count);
    const earlier = button(labels.more, () => this.showEarlier(first), "plain");
    panel.replaceChildren(first > 0 ? earlier : "", table, count > 0 ? "" : html("p", "why", film.texts[notice]));
    if (followsEnd) panel.scrollLeft = panel.scrollWidth;
    const cell = this.cellNear(this.cursor);
    if (cell) cell.tabIndex = 0;
    if (cell && hadFocus) cell.focus({preventScroll: true});
  }

  /** @param {number} first of the columns so far */
  showEarlier(first) {
    this.columnCount += this.player.film.style.voteColumnsAtOnce;
    this.player.draw(true);
    this.moveCursor({column: first - 1, row: this.cursor.row});
  }

  /** @param {{column: number, row: number}} wish */
  cellNear({column, row}) {
    const cells = byId("vote-grid").querySelectorAll("td");
    if (cells.length === 0) return null;
    const [first, last] = [cells[0].dataset, cells[cells.length - 1].dataset];
    return voteCellAt(Math.max(Number(first.column), Math.min(column, Number(last.column))),
      Math.max(0, Math.min(row, Number(last.row))));
  }

  /** @param {{column: number, row: number}} wish */
  moveCursor(wish) {
    const [from, to] = [this.cellNear(this.cursor), this.cellNear(wish)];
    if (!from || !to) return;
    this.cursor = {column: Number(to.dataset.column), row: Number(to.dataset.row)};
    from.tabIndex = -1;
    to.tabIndex = 0;
    to.focus({preventScroll: true});
    to.scrollIntoView({block: "nearest", inline: "nearest"});
  }

  /**
   * Goes to the moment of a cell.
   * @param {HTMLElement} cell
   */
  visit({dataset}) {
    const {player} = this, event = Number(dataset.event);
    if (event === 0) return;
    this.chosen = "votes"; // The grid must not make way for the logs of that moment.
    player.selected = {};
    player.question = Math.min(player.question, 0);
    player.seekFrame(player.frameOf(event));
    this.visited = {event: Number(dataset.subject), frame: player.frame};
    player.takeStep(0);
  }

  /** The subject of Why, unless the user has moved on or selected something else. */
  subject() {
    return this.player.frame === this.visited.frame ? {about: this.visited.event} : {};
  }

  /** @param {KeyboardEvent} event in the grid */
  pressKey(event) {
    const cell = event.target;
    if (!(cell instanceof HTMLTableCellElement) || event.ctrlKey || event.altKey || event.metaKey) return;
    const way = GRID_KEYS[event.key];
    const asksWhy = event.key === "w" && Boolean(engine);
    if (!way && event.key !== "Enter" && !asksWhy) return;
    event.preventDefault();
    event.stopPropagation();
    const [across, down] = way || [0, 0];
    this.moveCursor({column: Number(cell.dataset.column) + across, row: Number(cell.dataset.row) + down});
    if (!way) this.visit(cell);
    if (asksWhy) this.player.askWhy();
  }

  /** @param {View} view */
  drawRace({film, frame, shows}) {
    const [title, notice, scale, ...obstacles] = rowAt(film.race, frame);
    const next = rowAt(film.nextTimeouts, frame);
    const bars = obstacles.map((text, i) => ({name: film.nodes[i].label, words: film.texts[text],
      isNext: next.includes(i),
      color: termClass(shows("terms") ? Math.max(1, rowAt(film.nodes[i].state, frame)[2]) : 1),
      timer: rowAt(film.nodes[i].timer, frame)}));
    byId("race").hidden = !shows("timers");
    const look = JSON.stringify([film.texts[title], film.texts[notice], scale, bars]);
    if (look === this.drawnRace) return;
    this.drawnRace = look;
    this.movers = [];
    const items = bars.map(({name, words, isNext, color, timer: [length, start]}) => {
      if (words) return html("li", "", html("b", "", name), html("span", "idle", words));
      const [left, clock] = [html("span", "left"), html("time", "")];
      const whole = html("span", "whole", left);
      whole.style.width = `${100 * length / scale}%`;
      this.movers.push(time => {
        const rest = Math.max(0, start + length - time);
        left.style.transform = `scaleX(${(rest / length).toFixed(3)})`;
        update(clock, filled(labels.milliseconds, Math.ceil(rest / 1000)));
      });
      return html("li", isNext ? `${color} first` : color, html("b", "", name), html("span", "", whole), clock);
    });
    byId("race").replaceChildren(html("h3", "", film.texts[title]), html("p", "why", film.texts[notice]),
      html("ul", "", ...items));
  }
}

/** @param {() => Player | undefined} current */
function connectVotes(current) {
  /** @type {(action: (votes: VotesPanel) => void) => void} */
  const withVotes = action => {
    const player = current();
    if (player) action(player.votes);
  };
  connectTabs(TABS, "-tab", tab => withVotes(votes => votes.choose(tab)));
  byId("vote-grid").onkeydown = event => withVotes(votes => votes.pressKey(event));
  byId("vote-grid").onclick = ({target}) => {
    const cell = target instanceof Element && target.closest("td");
    if (!cell) return;
    cell.blur(); // After a click, the arrow keys go back and forward.
    withVotes(votes => votes.visit(cell));
  };
}
