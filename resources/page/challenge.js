// SPDX-License-Identifier: MIT
// A challenge of Break it: first the prediction, and then the learner makes the moves.
/* global COMMANDS, ExercisePanel, button, byId, extend, html, labels, linesPart, progress, searched, speedBox */
/* exported ChallengePanel */
"use strict";

/**
 * @typedef {{do: string, what: string, node: string, reaches?: string[], packet?: number}} Move
 * @typedef {{move: Move, title: string, obstacle: string, asksWhomItReaches: boolean}} Offer
 * @typedef {{offers: Offer[][], moves: number, score: string, message: string, isBetweenMoves: boolean,
 *     mark: Mark | null}} Standing
 *     It has the offers of each node. The mark is on the node that the true rule would have stopped.
 */

class ChallengePanel extends ExercisePanel {
  /**
   * @param {Player} shown
   * @param {Lesson} lesson
   * @param {Exercise} exercise
   * @param {Notebook} notebook
   */
  constructor(shown, lesson, exercise, notebook) {
    super(shown, lesson, exercise, notebook);
    this.playOut(); // The attempt may have been kept in the midst of a move.
    shown.seek(Infinity);
    /** @type {Standing} */
    this.standing = shown.ask("challenge", {isOnPath: Number(progress.isOnPath)});
    /** @type {Move} */
    this.move = this.standing.offers[0][0].move;
    this.hasNode = false; // Until one is chosen, the move is only a placeholder.
    this.asksWhoHears = false;
    this.hint = "";
    this.isAsking = this.questions.length > 0 && !this.hasPrediction();
    this.pad = Object.assign(html("div", ""), {id: "pad"});
    this.news = Object.assign(html("p", ""), {id: "news"});
    this.prediction = html("div", "", ...this.questions.map(question => question.element));
    this.prediction.addEventListener("change", () => this.arrange());
    this.task = html("ul", "goal", ...this.goal);
    const [handIn, again, next] = this.actions;
    handIn.className = again.className = "plain";
    next.classList.add("primary");
    this.skip = html("span", "", " · ", button(next.textContent || "", () => next.click(), "plain"));
    this.more = html("p", "why", this.moves, " · ", button(labels.prediction, () => this.ask(true), "plain"), " · ",
      again, " · ", handIn, this.skip);
    this.parts = [linesPart(exercise.lines || []), this.prediction, this.task, this.pad, this.news, this.message,
      this.moral, this.more, this.notes];
    /** @type {(id: string, action: () => unknown, look?: string) => ReturnType<typeof button>} */
    const action = (id, run, look) => Object.assign(button(labels[id], run, look), {id: `challenge-${id}`});
    this.buttons = {
      breakIt: action("breakIt", () => this.ask(false), "primary"),
      undo: action("undo", () => COMMANDS.undo(shown)),
      hint: action("giveHint", () => this.findHint()),
      play: action("playMove", () => this.play(), "primary"),
    };
    this.actions = [...Object.values(this.buttons), next];
  }

  hasPrediction() {
    return (this.notebook.read().answers[0] || []).length > 0;
  }

  /** @param {boolean} isAsking */
  ask(isAsking) {
    this.isAsking = isAsking;
    this.clicked = -1; // The nodes are for the moves again.
    this.showReplies();
    this.arrange();
    scrollTo(0, 0);
  }

  /** Returns true when a move has played to its end, because nothing happens between two moves. */
  update() {
    const hasJustSolved = super.update();
    if (hasJustSolved) this.player.selected = {}; // Why then asks about the harm, and not about a node.
    const {moves} = this.standing;
    this.standing = this.player.ask("challenge", {isOnPath: Number(progress.isOnPath)});
    if (moves !== this.standing.moves) {
      this.hint = "";
      this.move = {do: "move", what: "election", node: this.move.node};
      this.hasNode = false;
    }
    this.arrange();
    const {frame, film} = this.player;
    return this.standing.isBetweenMoves && frame === film.times.length - 1;
  }

  arrange() {
    const {isAsking, isSolved, standing, buttons} = this;
    const isOver = isSolved || this.message.className === "wrong" && Boolean(this.message.textContent);
    byId("player").classList.toggle("predicting", isAsking);
    this.moves.textContent = standing.score;
    this.news.textContent = this.hint || standing.message;
    this.news.className = isSolved ? "right" : "";
    this.prediction.hidden = buttons.breakIt.hidden = !isAsking;
    this.news.hidden = this.moral.hidden = this.more.hidden = buttons.undo.hidden = isAsking;
    this.pad.hidden = this.task.hidden = buttons.hint.hidden = buttons.play.hidden = isAsking || isOver;
    this.message.hidden = isAsking || isSolved;
    this.next.hidden = isAsking || !isSolved;
    this.skip.hidden = isSolved;
    buttons.breakIt.disabled = isAsking && !this.hasPrediction();
    buttons.undo.disabled = standing.moves === 0;
    buttons.play.disabled = standing.isBetweenMoves && !this.hasNode;
    buttons.hint.disabled = !standing.isBetweenMoves;
    this.drawPad();
  }

  /**
   * @param {Move} move
   * @param {boolean} [hasNode]
   */
  choose(move, hasNode = true) {
    Object.assign(this, {move, hasNode});
    this.player.selected = hasNode ? {node: move.node} : {};
    this.drawPad();
    this.player.draw(true);
  }

  /**
   * The first click chooses the node, and the next ones who hears it. That node again starts over.
   * @param {string} node
   */
  pick(node) {
    const {move} = this;
    if (this.hasNode && node === move.node) return this.choose({...move, reaches: []}, false);
    if (!this.asksWhoHears) return this.choose({do: "move", what: "election", node});
    const names = this.standing.offers.map(([first]) => first.move.node);
    this.choose({...move, reaches: names.filter(each => (move.reaches || []).includes(each) !== (each === node))});
  }

  /** @param {Moment} view */
  preview(view) {
    if (this.hasNode && !this.pad.hidden) Object.assign(view, {sender: this.move.node, highlight: this.move.reaches});
  }

  /** Its controls are replaced only if they differ, so that a press on one survives the frames of a move. */
  drawPad() {
    const names = this.standing.offers.map(([first]) => first.move.node);
    const offers = this.standing.offers[names.indexOf(this.move.node)];
    const possible = offers.filter(offer => !offer.obstacle);
    const chosen = possible.find(({move}) => move.what === this.move.what && move.packet === this.move.packet) ||
      possible[0];
    const reaches = chosen.asksWhomItReaches && this.move.reaches || [];
    const move = this.move = {...chosen.move, reaches};
    const {hasNode} = this;
    this.asksWhoHears = hasNode && chosen.asksWhomItReaches;
    const state = JSON.stringify([hasNode, move, this.standing.offers]);
    if (this.pad.dataset.state === state) return;
    this.pad.dataset.state = state;

    /** @type {(text: string, isOn: boolean, isOff: boolean, action: () => unknown) => HTMLButtonElement} */
    const choice = (text, isOn, isOff, action) => {
      const made = Object.assign(button(text, action), {disabled: isOff});
      made.setAttribute("aria-pressed", String(isOn));
      return made;
    };
    /** @type {(label: string, controls: (HTMLElement | string)[]) => HTMLElement} */
    const row = (label, controls) => {
      const group = html("div", "", html("span", "why", label), html("div", "", ...controls));
      group.setAttribute("role", "group");
      group.setAttribute("aria-label", label);
      return group;
    };
    const kinds = offers.filter(offer => !offer.move.packet).map(offer => Object.assign(
      choice(offer.title, hasNode && offer === chosen, !hasNode || Boolean(offer.obstacle),
        () => this.choose({...offer.move, reaches})), {title: offer.obstacle}));
    const focus = [...this.pad.querySelectorAll("button, select")].findIndex(each => each === document.activeElement);
    this.pad.replaceChildren(
      row(labels.padNode, names.map(name => choice(name, hasNode && name === move.node, false,
        () => this.choose({do: "move", what: "election", node: name})))),
      row(labels.padWhat, [...kinds, this.lateMessages(offers, chosen)]),
      row(labels.padWho, names.map(name => choice(name, reaches.includes(name),
        !this.asksWhoHears || name === move.node, () => this.pick(name)))));
    const focused = this.pad.querySelectorAll("button, select")[focus];
    if (focused instanceof HTMLElement) focused.focus({preventScroll: true});
  }

  /**
   * @param {Offer[]} offers of the node
   * @param {Offer} chosen
   */
  lateMessages(offers, chosen) {
    if (!this.standing.offers.flat().some(offer => offer.move.packet)) return "";
    const late = offers.filter(offer => offer.move.packet);
    const select = html("select", chosen.move.packet ? "chosen" : "", new Option(labels.lateMessage),
      ...late.map(offer => new Option(offer.title, "", false, offer === chosen)));
    select.setAttribute("aria-label", labels.lateMessage);
    select.disabled = !this.hasNode || late.length === 0;
    select.onchange = () => this.choose((late[select.selectedIndex - 1] || offers[0]).move);
    return select;
  }

  /** While a move plays, this skips to its end. */
  play() {
    const {player} = this;
    if (!this.standing.isBetweenMoves) {
      player.seekFrame(player.film.times.length - 1);
      return player.pause();
    }
    if (player.frame === player.film.times.length - 1) player.seek(Infinity);
    if (!player.give(this.move)) return;
    this.playOut();
    this.keep(true);
    player.play(() => Number(speedBox.value));
  }

  /** The engine computes the rest of the move, and the ending after the last one. The playhead stays. */
  playOut() {
    extend(this.player.film, this.player.ask("playOut").film);
  }

  async findHint() {
    const {moves} = this.standing;
    this.player.ask("findHint");
    this.hint = labels.lookingForWay;
    this.arrange();
    /** @type {{words: string, move: Move | null} | undefined} */
    const hint = await searched(() => moves === this.standing.moves && this.pad.isConnected);
    if (!hint) return;
    this.hint = hint.words;
    if (hint.move) this.choose(hint.move);
    this.arrange();
  }
}
