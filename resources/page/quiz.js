// SPDX-License-Identifier: MIT
// Ask me: the run stops before a step, and the reader decides for the node. The engine chooses and judges the steps.

/**
 * @typedef {Question & {event: number, node: string, sender: string, packet: number, situation: string, facts: string,
 *                       tally: string}} StepQuestion
 */

let asksMe = false;

const isPhone = () => matchMedia("(max-width: 720px), (max-height: 440px)").matches;

class Quiz {
  /** @param {Player} player */
  constructor(player) {
    this.player = player;
    /** @type {StepQuestion | undefined} */
    this.question = undefined; // until the playhead leaves `frame`
    this.frame = 0;
    /** @type {number | undefined} */
    this.picked = undefined; // -1 if the answer was shown
  }

  isOpen() {
    return Boolean(this.question) && this.picked === undefined;
  }

  menuItem() {
    return button(`${asksMe ? "✓ " : ""}${labels.askMe}`, () => this.toggle());
  }

  replayLesson() {
    this.player.forgetReplies();
    this.player.follow(new URLSearchParams({step: "1", ask: "1"}));
    scrollTo(0, 0);
  }

  /** It turns on without a notice, which would cover the picture. */
  resume() {
    if (!asksMe && engine) this.player.ask("beginQuiz");
    asksMe = Boolean(engine);
  }

  toggle() {
    const tally = this.player.ask("endQuiz");
    asksMe = !asksMe;
    notify(asksMe ? this.player.ask("beginQuiz") : tally);
    this.question = undefined;
    this.player.drawStory();
    this.player.draw(true);
    this.player.keepPlace();
  }

  /**
   * If there is a question on the way to this frame, the playhead stops there.
   * @param {number} frame
   */
  stopsOnWayTo(frame) {
    const {player} = this, {events, times} = player.film;
    if (!asksMe || !player.isChangeable() || frame <= player.frame) return false;
    const caption = player.captions[player.step], now = events[player.frame];
    const hasLessonAsked = caption?.question && caption.event === now; // about the next step
    const question = player.ask("question", {event: hasLessonAsked ? now + 1 : now, until: events[frame]});
    if (!question) return false;
    player.seekFrame(player.frameOf(question.event) - 1);
    player.time = Math.max(player.time, times[player.frame + 1] - 1);
    Object.assign(this, {question, frame: player.frame, picked: undefined});
    notify("");
    this.show();
    return true;
  }

  show() {
    this.player.drawStory();
    this.player.pause();
    byId("story").scrollTop = byId("story").scrollHeight;
    byId("caption").scrollIntoView({block: "end"});
  }

  /**
   * Marks the message and its receiver. A phone has room for only two logs above the question.
   * @param {Moment} view
   */
  focus(view) {
    if (!this.question) return;
    const {node, packet} = this.question;
    view.highlight = [node];
    if (Object.values(view.selected).every(each => !each)) view.selected = {packet};
  }

  /** Returns true if the playhead has left the question. */
  followPlayhead() {
    return (this.frame !== this.player.frame || Boolean(this.player.animation)) && this.drop();
  }

  /** Returns true if there was a question. */
  drop() {
    const hadQuestion = Boolean(this.question);
    this.question = undefined;
    return hadQuestion;
  }

  /** @param {number} answer */
  pick(answer) {
    const {player, question} = this;
    if (!question || !this.isOpen()) return;
    if (answer >= 0) question.tally = player.ask("answer", {answer});
    player.takeStep(1);
    Object.assign(this, {question, frame: player.frame, picked: answer});
    this.show();
    byId("quiz-next").focus({preventScroll: true});
  }

  next() {
    const {player} = this;
    if (this.isOpen()) return this.pick(-1);
    this.question = undefined;
    player.drawStory();
    if (player.isLive || player.isAtLastStep()) player.togglePlay();
    else player.turn();
  }

  /** Puts the question in the caption's place. Returns false if there is none. */
  draw() {
    const {question, picked} = this;
    byId("player").classList.toggle("asking", Boolean(question));
    byId("player").classList.toggle("lesson", asksMe || Boolean(this.player.lesson)); // The text gets a column.
    byId("turn").hidden = !question && !this.player.lesson;
    if (!question) return false;
    const reply = new Reply(question, picked === undefined ? [] : [picked]);
    if (picked !== undefined) reply.reveal();
    const [asked, answers] = questionParts(reply, each => this.pick(each));
    const verdict = picked === question.right[0] ? "right" : "wrong";
    const feedback = picked === undefined ? [] : [
      html("p", "tally", picked < 0 ? "" : html("b", verdict, labels[verdict], " "), question.tally),
      html("p", "reasons", question.why)];
    byId("caption").replaceChildren(html("p", "text", question.situation), html("p", "reasons", question.facts), asked,
      answers, ...feedback);
    byId("story").className = "tall";
    byId("player").classList.add("told");
    Object.assign(byId("quiz-next"), {textContent: this.isOpen() ? labels.reveal : labels.goOn,
      className: this.isOpen() ? "" : "primary", onclick: () => this.next()});
    byId("quiz-end").onclick = () => this.toggle();
    return true;
  }
}
