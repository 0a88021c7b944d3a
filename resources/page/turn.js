// SPDX-License-Identifier: MIT
// Your turn: a lesson waits at a caption until the student has made its move.

/**
 * @typedef {{node: string, item: "usual" | "append" | "partition" | "task", title: string, hint: string}} Turn
 *     The move begins in the menu of that node, or of any node if it is empty. A usual item is in that menu anyway.
 */

class Turns {
  /** @param {Player} player */
  constructor(player) {
    this.player = player;
    this.limit = -1; // the caption of the next open turn, as seen from where the playhead was last drawn
    this.taken = {};
    this.load();
  }

  load() {
    if (this.player.lesson) this.taken = progress.turnsOf(this.player.lesson);
  }

  /** @param {number} step */
  isPast(step) {
    const {player} = this, {time, event} = player.captions[step];
    return player.step > step || (player.step === step && (player.time > time || player.frame > player.frameOf(event)));
  }

  /**
   * Without the engine, the student could not make the move.
   * @param {number} step
   */
  isAhead(step) {
    const {captions, exercise} = this.player;
    return Boolean(engine && !exercise && captions[step] && captions[step].turn) && !this.isPast(step);
  }

  /** Whether the turn of this caption is open, and the playhead has not passed it. */
  waits(step = this.player.step) {
    return this.isAhead(step) && !(this.player.captions[step].key in this.taken);
  }

  /**
   * Takes the playhead back to an open turn that it has just passed, and returns whether it did. Every move of the
   * playhead ends in a drawing, which asks here. So no key or control gets past a turn, and only a link does.
   */
  holdsBack() {
    const {player, limit} = this;
    const caption = player.captions[limit];
    if (caption && !(caption.key in this.taken) && this.isPast(limit)) {
      if (player.drawn.step === limit) this.remind();
      player.seekStep(limit);
      return true;
    }
    this.limit = player.captions.findIndex((_, step) => this.waits(step));
    return false;
  }

  remind() {
    notify(this.player.hidesAnswer() ? labels.answerBeforeTurn : labels.turnWaits, 3000);
  }

  /** The student has made the move that the lesson makes next, or wants to see it. */
  take() {
    const {player} = this;
    if (player.hidesAnswer()) return this.remind();
    if (player.lesson && this.waits()) progress.noteTurn(player.lesson, player.captions[player.step].key);
    this.load();
    notify("");
    player.drawStory();
    player.turn();
  }

  /** The turn at the playhead. It can be taken by hand again when it is no longer open. */
  here() {
    const {player} = this;
    return this.isAhead(player.step) && !player.hidesAnswer() ? player.captions[player.step].turn : undefined;
  }

  /**
   * @param {string} node
   * @param {HTMLButtonElement[]} appends the node's own item for a request, which gives way to that of the turn
   */
  menuItems(node, appends) {
    const turn = this.here();
    if (!turn || turn.item === "usual" || (turn.node && turn.node !== node)) return appends;
    const act = () => turn.item === "partition" ? askForCommand(this.player, "partition") : this.take();
    return [button(turn.title, act), ...turn.item === "append" ? [] : appends];
  }

  parts() {
    const turn = this.waits() && this.here();
    if (!turn) return [];
    const {action} = this.player.captions[this.player.step];
    const task = filled(labels.yourTurn, turn.title === action ? "" : action); // The hint names the title.
    const showMe = Object.assign(button(labels.showMe, () => this.take()), {id: "show-me"});
    return [html("div", "your-turn", html("p", "", html("b", "", task), html("span", "", turn.hint)), showMe)];
  }
}
