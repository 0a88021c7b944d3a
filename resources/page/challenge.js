// SPDX-License-Identifier: MIT
// A challenge of Break it: first the prediction, then the learner makes the moves, and then the rule is turned on.

/**
 * @typedef {{do: string, what: string, node: string, reaches?: string[], packet?: number}} Move
 * @typedef {{move: Move, title: string, obstacle: string, asksWhomItReaches: boolean}} Offer
 * @typedef {{offers: Offer[][], moves: number, score: string, message: string, isBetweenMoves: boolean,
 *     mark: Mark | null}} Standing
 *     It has the offers of each node. It has no message while the last move is one that the author has prepared.
 *     The mark is on the node that the true rule would have stopped.
 */

/**
 * Stages the lesson in which the moves of a solved challenge fail. Any other exercise stays as it is.
 * @param {Lesson} lesson
 * @param {Piece} piece of the solution, which the engine has just staged
 * @param {URLSearchParams} link
 */
async function stageTrueRule(lesson, piece, link) {
  const {title, moral, exercise} = /** @type {Story} */ (piece.story);
  if (!engine || !exercise || !exercise.lines) return {piece};
  engine.call("playOut");
  const {mark} = engine.call("challenge", {event: Number.MAX_SAFE_INTEGER});
  const {file} = engine.call("trueRule");
  const reply = await stageLesson({...lesson, file, words: {[language]: {title, about: "", texts: ""}}}, link);
  const story = reply.piece?.story;
  if (!story) return reply;
  Object.assign(story, {title, moral, mark, isTrueRule: true});
  for (const caption of story.captions) caption.why = exercise.lines.map(line => line.original).join("\n");
  return reply;
}

class ChallengePanel extends ExercisePanel {
  /**
   * @param {Player} shown
   * @param {Lesson} lesson
   * @param {Exercise} exercise
   * @param {Notebook} notebook
   * @param {boolean} isAsking although the prediction may have been made
   */
  constructor(shown, lesson, exercise, notebook, isAsking) {
    super(shown, lesson, exercise, notebook);
    this.playOut(); // The attempt may have been kept in the midst of a move.
    // Only a new solution is worth writing back. Another tab may be making its next move just now.
    if (this.wasSolved || !this.submission().isSolved) this.keptUntil = shown.film.end;
    shown.seek(Infinity);
    /** @type {Standing} */
    this.standing = shown.ask("challenge", {isOnPath: Number(progress.isOnPath)});
    /** @type {Move} */
    this.move = this.standing.offers[0][0].move;
    this.hasNode = false; // Until one is chosen, the move is only a placeholder.
    this.asksWhoHears = false;
    this.hint = "";
    this.isAsking = this.questions.length > 0 && (isAsking || !this.hasPrediction());
    this.pad = Object.assign(html("div", ""), {id: "pad"});
    this.news = Object.assign(html("p", ""), {id: "news"});
    this.prediction = html("div", "", ...this.questions.map(question => question.element));
    this.prediction.addEventListener("change", () => this.arrange());
    this.task = html("ul", "goal text", ...this.goal);
    const [handIn, again] = this.actions;
    handIn.className = again.className = "plain";
    this.actions.length = 0; // It has the bar of a lesson.
    this.skip = html("span", "", " · ", button(labels.skip, () => this.next.click(), "plain"));
    this.more = html("p", "why", this.moves, " · ", again, " · ", handIn, this.skip);
    /** @type {(id: string, action: () => unknown, look?: string) => ReturnType<typeof button>} */
    const action = (id, run, look) => Object.assign(button(labels[id], run, look), {id: `challenge-${id}`});
    this.buttons = {
      undo: action("undo", () => COMMANDS.undo(shown)),
      hint: action("giveHint", () => this.findHint()),
      play: action("playMove", () => this.play(), "primary"),
    };
    this.controls = Object.assign(html("div", "", ...Object.values(this.buttons)), {id: "pad-buttons"});
    this.lines = linesPart(exercise.lines || []);
    this.parts = [this.task, this.lines, this.prediction, this.pad, this.controls, this.news,
      this.message, this.more, this.notes];
  }

  /** What Player.drawBar() shows. The prediction and the moves take the place of a lesson's captions. */
  bar() {
    const {isAsking} = this, steps = this.questions.length > 0 ? 2 : 1;
    const step = isAsking ? 0 : steps - 1;
    return {next: isAsking ? labels.breakIt : labels.ruleOn, waits: isAsking ? !this.hasPrediction() : !this.isSolved,
      step, steps, isFirst: step === 0};
  }

  async goOn() {
    if (this.bar().waits) return;
    if (this.isAsking) return this.ask(false);
    await go(new URLSearchParams([...this.player.place(), ["rule", "on"], ["step", "1"]]));
    if (player?.story.isTrueRule) player.turn();
  }

  goBack() {
    if (!this.bar().isFirst) this.ask(true);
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
    this.player.keepPlace();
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
    this.news.textContent = this.hint || standing.message || this.player.story.about || "";
    this.news.className = isSolved ? "right" : "";
    this.prediction.hidden = !isAsking;
    this.task.hidden = this.news.hidden = this.more.hidden = this.controls.hidden = isAsking;
    this.pad.hidden = buttons.hint.hidden = buttons.play.hidden = isAsking || isOver;
    this.message.hidden = isAsking || isSolved;
    this.skip.hidden = isSolved;
    for (const trueLine of this.lines.querySelectorAll("del")) trueLine.hidden = !isSolved; // It is to be found.
    const above = isOver ? this.message : this.pad; // The outcome comes before Undo.
    if (above.nextSibling && above.nextSibling !== this.controls) above.after(this.controls);
    buttons.undo.disabled = standing.moves === 0;
    buttons.play.disabled = standing.isBetweenMoves && !this.hasNode;
    buttons.hint.disabled = !standing.isBetweenMoves;
    this.player.drawBar();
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
    const shown = this.player;
    if (!this.standing.isBetweenMoves) {
      shown.seekFrame(shown.film.times.length - 1);
      return shown.pause();
    }
    if (shown.frame === shown.film.times.length - 1) shown.seek(Infinity);
    if (!shown.give(this.move)) return;
    this.playOut();
    this.keep(true);
    shown.play(() => Number(speedBox.value));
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
