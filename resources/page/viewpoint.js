// SPDX-License-Identifier: MIT
// See as S1. The engine makes a film of one frame of what that node knows, and the page draws it like any other.

/**
 * @typedef {{film: Film, scene: Scene}} Still
 * @typedef {{event: number, time: number, sentence: string, reasons: string}} OwnStep
 */

const STILL_LASTS = 80; // milliseconds; the ages beside the other nodes count up at this pace
const LONGEST_STEP = 10e6; // of the run's time, in which a node may have nothing to do

class Viewpoint {
  /** @param {Player} player */
  constructor(player) {
    this.player = player;
    this.chosen = ""; // the node's name; empty for the truth
    this.ofLesson = ""; // The reader may choose another until the caption comes.
    this.isAtCaption = false;
    this.isPeeking = false;
    /** @type {Still | undefined} */
    this.still = undefined;
    this.drawn = {node: "", at: 0};
  }

  /** Whose knowledge is shown now. A question of Ask me is put to its node, and its answer shows the truth. */
  node() {
    const {quiz} = this.player;
    return this.isPeeking ? "" : !quiz.question ? this.chosen : quiz.isOpen() ? quiz.question.node : "";
  }

  /** @param {string} node */
  choose(node) {
    this.chosen = node;
    this.player.draw(true);
  }

  /** @param {boolean} isPeeking */
  peek(isPeeking) {
    if (this.isPeeking === isPeeking) return;
    this.isPeeking = isPeeking;
    this.player.draw(true);
  }

  /** @param {string} node */
  menuItem(node) {
    return node === this.chosen ? button(labels.seeAll, () => this.choose(""))
      : button(filled(labels.seeAs, node), () => this.choose(node));
  }

  /**
   * Returns true if the picture must be drawn again.
   * @param {Caption | undefined} caption at the playhead or ahead of it
   */
  follow(caption) {
    const wanted = caption?.seeAs || "";
    const isAtCaption = Boolean(caption && wanted && caption.time === this.player.time);
    if (wanted !== this.ofLesson || isAtCaption !== this.isAtCaption) this.chosen = this.ofLesson = wanted;
    this.isAtCaption = isAtCaption;
    return this.node() !== this.drawn.node || (Boolean(this.still) && performance.now() - this.drawn.at > STILL_LASTS);
  }

  /**
   * @param {Moment} truth
   * @param {Caption | undefined} caption
   */
  takeStill({selected, step, isSlow, shows}, caption) {
    const {player} = this, viewpoint = this.node(), {question} = player.quiz;
    /** @type {Still | undefined} */
    const still = !viewpoint ? undefined : !engine ? structuredClone(caption?.still)
      : player.ask("seeAs", {...selected, viewpoint, arriving: question?.packet, isTold: step ? 1 : 0,
        isSlow: Number(isSlow), hasLogs: Number(shows("everything")), asksMe: Number(Boolean(question)),
        columns: player.votes.columnCount,
        wayBack: question || viewpoint === this.ofLesson || matchMedia("(hover: none)").matches ? "" : labels.wayBack});
    this.still = still && {...still, film: extend(undefined, still.film)};
    this.drawn = {node: viewpoint, at: performance.now()};
    byId("player").classList.toggle("as-node", Boolean(still));
    for (const id of ["inspector-panel", "why-panel", "event-panel"])
      byId(id).dataset.cover = filled(labels.cover, viewpoint);
  }

  /**
   * @param {Moment} truth
   * @returns {View | undefined}
   */
  viewOf(truth) {
    return this.still && {...truth, film: this.still.film, frame: 0, step: undefined, viewpoint: this.drawn.node,
      highlight: this.player.quiz.question ? truth.highlight : [],
      scene: {...withoutAnswers(this.still.scene, truth), marks: this.still.scene.marks}};
  }

  /**
   * @param {"latest" | "news" | "next" | "previous"} which
   * @returns {OwnStep | undefined}
   */
  ownStep(which) {
    return this.player.ask("ownStep", {viewpoint: this.node(), which}) || undefined;
  }

  /** The sentence. Heartbeats are told only to a reader who steps. */
  parts() {
    const step = this.ownStep(this.player.told ? "latest" : "news");
    return !step ? [html("p", "text step", filled(labels.notStarted, this.node()))]
      : [html("p", "text step", html("time", "", seconds(step.time)), " ", step.sentence),
        html("p", "reasons step", step.reasons)];
  }

  /**
   * Returns false if the node does not run, because a step would then pass over everything else.
   * @param {number} direction
   */
  takeStep(direction) {
    const {player} = this, {film} = player;
    const node = film.nodes.find(each => each.name === this.node());
    if (!node || !engine || direction === 0 || player.quiz.question ||
      /down|paused/.test(film.texts[rowAt(node.state, player.frame)[0]])) return false;
    const end = film.end + LONGEST_STEP;
    const isDue = () => !this.ownStep("next") && player.isLive && film.end < end && player.ask("next").time >= 0;
    while (direction > 0 && isDue() && player.advance(player.ask("next").time));
    const step = this.ownStep(direction > 0 ? "next" : "previous");
    if (step && direction > 0 && player.quiz.stopsOnWayTo(player.frameOf(step.event))) return true;
    if (step) player.seekFrame(player.frameOf(step.event));
    else if (direction > 0 && player.isLive) notify(labels.noStep);
    player.told = player.stepAt(player.frame);
    player.pause();
    return true;
  }
}
