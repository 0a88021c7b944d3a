// SPDX-License-Identifier: MIT
// The playhead of one run, and what is shown for it.

const scrubber = /** @type {HTMLInputElement} */ (byId("scrub"));
const speedBox = /** @type {HTMLSelectElement} */ (byId("speed"));
const byHandBox = /** @type {HTMLInputElement} */ (byId("by-hand"));
const picture = new Picture(byId("cluster"), byId("motion"));
let marksFates = false;

/**
 * @param {HTMLElement} element
 * @param {string} text
 */
function setLabel(element, text) {
  element.title = text;
  element.setAttribute("aria-label", text);
}

class Player {
  /**
   * @param {Piece} piece
   * @param {string} title if the piece has no story
   * @param {Lesson} [lesson]
   */
  constructor(piece, title, lesson) {
    this.lesson = lesson;
    const stop = lesson && progress.stop();
    this.isSelfPaced = Boolean(stop?.isSelfPaced);
    /** @type {Story} */
    this.story = piece.story || {title, variants: [], captions: []};
    this.captions = this.story.captions; // none once the user has changed a lesson's run
    this.film = extend(undefined, piece.film);
    this.isLive = Boolean(piece.isLive); // The engine goes on where the film ends.
    this.frame = 0;
    this.time = this.film.times[0];
    this.step = -1; // the caption; several can share a frame
    this.leftAt = -1; // the caption at which the user changed the run
    this.ownFrom = piece.ownFrom || 0; // the event at which that was
    this.animation = 0;
    /** @type {Narration | undefined} */
    this.narration = undefined; // while the run plays
    /** @type {number[] | undefined} */
    this.told = undefined; // the row of the step that the user has stepped to, or that a way has told
    /** @type {{frame: number, time: number, step: number} | undefined} */
    this.steppedFrom = undefined; // It takes the place of its step's end, so that stepping back restores the picture.
    this.hasLongLogs = this.captions.length > 0 && this.film.nodes.some(node => node.log.some(row => row[2] >= 8));
    this.isTurning = false; // on the way to the next caption, after Next
    this.currentUntil = Infinity; // Later than this, the caption that is shown is dated.
    this.drawn = {frame: -1, step: -2, sentences: -1, toldFrame: -1, controlsAt: 0, isDated: false,
      told: /** @type {number[] | undefined} */ (undefined)};
    /** @type {Scene | undefined} */
    this.scene = undefined; // of the frame that is drawn
    /** @type {Subject} */
    this.selected = {};
    this.question = -1; // of Why; -1 while it is closed
    /** @type {(Reply | undefined)[]} */
    this.replies = []; // to each caption's question
    this.loadReplies();
    this.turns = new Turns(this);
    /** @type {ExercisePanel | undefined} */
    this.exercise = undefined;
    this.quiz = new Quiz(this);
    this.viewpoint = new Viewpoint(this);
    this.votes = new VotesPanel(this);
    this.stage = new Stage(this);
    this.diagram = new Diagram(this);
    /** @type {Set<string>} */
    this.verbs = new Set(engine ? this.ask("forms").forms.map((/** @type {Form} */ form) => form.verb) : []);
  }

  /**
   * @param {string} request
   * @param {object} [details]
   */
  ask(request, details) {
    const playhead = {event: this.film.events[this.frame], time: Math.floor(this.time)};
    return engine?.call(request, {...playhead, ...details});
  }

  isChangeable() {
    return Boolean(engine);
  }

  isIntroduction() {
    return this.isSelfPaced || (this.story.captions.length > 0 && this.story.captions.every(({show}) => show));
  }

  challenge() {
    return this.exercise instanceof ChallengePanel ? this.exercise : undefined;
  }

  /** @param {string} verb */
  allows(verb) {
    const {exercise} = this.story;
    if (verb === "elections-by-hand")
      return this.isChangeable() && (!exercise || exercise.commands.some(({kind}) => kind === verb));
    return this.verbs.has(verb) || (verb === "rule" && !exercise);
  }

  /**
   * Returns the problem, if there is one.
   * @param {string} request
   * @param {object} [details]
   * @returns {string | undefined}
   */
  change(request, details) {
    const reply = this.ask(request, details);
    if (reply.error) return reply.error;
    const isStepping = !this.animation && Boolean(this.told || this.selected.packet);
    if (reply.isAsked) return void this.turns.take();
    if (!this.isLive) {
      this.leaveLesson(this.step);
      this.ownFrom = reply.ownFrom;
      scrollTo(0, 0); // On a short phone, the commands return to their place above the picture.
    }
    this.film = extend(reply.isNew ? undefined : this.film, reply.film);
    this.seek(Infinity);
    if (isStepping) this.told = this.stepAt(this.frame);
    if (reply.isNew) this.narration = undefined;
    this.drawn.step = -2;
    const wasAsking = this.quiz.drop(); // The command may have changed the answer.
    if (this.animation && !this.isTurning) this.draw();
    else if (wasAsking && !isStepping && !this.exercise) this.togglePlay();
    else this.pause();
    if (this.exercise) this.exercise.keep(true);
    if (this.animation) this.keepPlace();
  }

  /** @param {number} step to which Back to the lesson returns */
  leaveLesson(step) {
    [this.leftAt, this.captions, this.replies, this.isLive] = [step, [], [], true];
  }

  /** @param {string | undefined} problem */
  report(problem) {
    if (problem) notify(problem);
    return !problem;
  }

  /** @param {object} command as in a schedule */
  give(command) {
    return this.report(this.change("give", {command: JSON.stringify(command)}));
  }

  areElectionsByHand() {
    return rowAt(this.film.summary, this.frame)[7] === 1;
  }

  switchElections() {
    this.give({do: "elections-by-hand", on: !this.areElectionsByHand()});
    this.draw(true);
  }

  fatesSwitch() {
    return button(`${marksFates ? "✓ " : ""}${labels.markFates}`, () => {
      marksFates = !marksFates;
      if (marksFates) notify(labels.aboutFates);
      this.pause();
    });
  }

  /** @param {View} view */
  drawElectionSwitch(view) {
    Object.assign(byHandBox, {checked: this.areElectionsByHand(), disabled: !this.allows("elections-by-hand")});
    Object.assign(byId("elections"),
      {title: labels.aboutByHand, hidden: ((isPhone() || this.isSelfPaced) && !this.isLive && !this.exercise) ||
        (!byHandBox.checked && (byHandBox.disabled || !view.shows("timers")))});
  }

  /** @param {number} time */
  advance(time) {
    const reply = this.ask("advance", {time: Math.ceil(time)});
    if (!reply.error) extend(this.film, reply.film);
    return this.report(reply.error);
  }

  /** @param {Subject | {kind: string}} subject or a kind of move, for its items in the menus of all nodes */
  menuItems(subject) {
    /** @type {{title: string, command: string}[]} */
    const items = this.ask("menu", subject).items;
    return items.map(item => button(item.title, () => this.give(JSON.parse(item.command))));
  }

  /**
   * @param {Subject} subject
   * @param {Element | null} opener
   */
  select(subject, opener) {
    this.selected = subject;
    this.votes.visited.frame = -1;
    this.question = Math.min(this.question, 0);
    hideMenu();
    const challenge = this.challenge();
    if (challenge && !challenge.pad.hidden && subject.node && !subject.to && !subject.index)
      return challenge.pick(subject.node);
    const node = !subject.to && !subject.index && subject.node, {viewpoint} = this;
    if (engine && node && viewpoint.chosen && viewpoint.chosen !== node) return viewpoint.choose(node);
    if (engine && opener) {
      const appends = node && this.allows("append")
        ? [button(filled(labels.appendAt, node), () => COMMANDS.append(this, {node}))] : [];
      showMenu([...node ? this.turns.menuItems(node, appends) : [],
        ...this.menuItems(subject), ...node ? [viewpoint.menuItem(node)] : [],
        button(labels.why, () => this.askWhy())], opener);
    }
    if (subject.packet) this.pause();
    else this.draw(true);
  }

  /** @param {Element | null} element */
  selectElement(element) {
    const [node, to, index, packet] =
      ["node", "to", "index", "packet"].map(name => element?.getAttribute(`data-${name}`) || undefined);
    this.select({node, to, index: Number(index) || undefined, packet: Number(packet) || undefined}, element);
  }

  /** @param {number} question */
  switchQuestion(question) {
    // A shorter answer would let the page scroll, and move the list of questions.
    byId("answer").style.minHeight = `${byId("answer").offsetHeight}px`;
    this.question = question;
    this.pause();
  }

  askWhy() {
    this.switchQuestion(0);
    byId("why-panel").scrollIntoView({block: "nearest"});
  }

  /** @param {number} event */
  frameOf(event) {
    return Math.min(countWhile(this.film.events, last => last < event), this.film.events.length - 1);
  }

  /** @param {number} time */
  seek(time) {
    const {times, end} = this.film;
    this.told = this.steppedFrom = undefined;
    this.time = Math.max(times[0], Math.min(time, end));
    this.frame = countWhile(times, each => each <= this.time) - 1;
    this.step = countWhile(this.captions, caption => caption.time <= this.time) - 1;
  }

  /** @param {number} frame */
  seekFrame(frame) {
    const {times, events} = this.film;
    this.told = this.steppedFrom = undefined;
    this.frame = frame;
    this.time = times[frame];
    this.step = countWhile(this.captions, caption => caption.event <= events[frame] && caption.time <= this.time) - 1;
  }

  /** @param {number} step */
  seekStep(step) {
    const caption = this.captions[step];
    this.told = this.steppedFrom = undefined;
    this.frame = caption ? this.frameOf(caption.event) : 0;
    this.time = caption ? caption.time : this.film.times[0];
    this.step = caption ? step : -1;
  }

  /** @param {number} frame */
  stepAt(frame) {
    return this.film.steps[countWhile(this.film.steps, row => row[0] <= frame) - 1];
  }

  /** @param {number} direction */
  takeStep(direction) {
    if (this.viewpoint.takeStep(direction)) return;
    const {steps} = this.film;
    const place = countWhile(steps, row => row[0] <= this.frame) - 1 + direction;
    const from = this.steppedFrom || {frame: this.frame, time: this.time, step: this.step};
    const isDue = () => !steps[place] && this.isLive && this.ask("next").time >= 0;
    while (direction > 0 && isDue() && this.advance(this.ask("next").time));
    if (direction > 0 && steps[place] && this.quiz.stopsOnWayTo(steps[place][0])) return;
    const returns = place >= -1 && place < steps.length && steps[place] === this.stepAt(from.frame);
    if (returns) Object.assign(this, from);
    else if (steps[place]) this.seekFrame(steps[place][0]);
    else if (direction > 0 && this.isLive && !isDue()) notify(labels.noStep);
    [this.steppedFrom, this.told] = [from, this.stepAt(this.frame)];
    this.pause();
  }

  /**
   * Plays up to the next caption, or to the end.
   * @param {() => number} speed
   */
  play(speed) {
    cancelAnimationFrame(this.animation);
    const target = this.step + 1;
    let before = performance.now();
    const tick = () => {
      const now = performance.now();
      const narration = this.narration || (this.narration = new Narration(this.film, this.frame));
      const time = this.time + Math.min(now - before, 250) * 1000 * (now < narration.lingersUntil ? 0.001 : speed());
      const stop = this.captions[target];
      before = now;
      const goesOn = time <= this.film.end || (this.isLive && this.advance(time));
      const frame = countWhile(this.film.times, each => each <= time) - 1;
      if (this.quiz.stopsOnWayTo(stop ? Math.min(frame, this.frameOf(stop.event)) : frame)) return;
      if (stop && time >= stop.time) this.seekStep(target);
      else this.seek(time);
      if (stop ? time >= stop.time : !goesOn) return this.pause();
      const {slowestLingering, fastestSlowMotion} = this.film.style;
      const {shown} = narration;
      narration.advance(this.frame, now,
        this.isLive && !this.exercise && speed() >= slowestLingering && speed() <= fastestSlowMotion);
      if (shown !== narration.shown && this.isLive && !this.exercise) this.drawn.step = -2;
      this.animation = requestAnimationFrame(tick);
      this.draw();
    };
    this.drawn.controlsAt = 0;
    tick();
  }

  leave() {
    cancelAnimationFrame(this.animation);
    this.animation = 0;
    this.isTurning = false;
    this.narration = undefined;
  }

  pause() {
    this.leave();
    this.draw(true);
    this.keepPlace();
  }

  keepPlace() {
    if (this.exercise && this.exercise.keptUntil !== this.film.end) this.exercise.keep();
    remember(ownAddress(this), false);
    // A challenge is over only when its moves have failed under the true rule.
    if (this.exercise) progress.notePlace(this.place(), this.exercise.isSolved && !this.challenge());
    else if (!this.isLive && !this.story.returnsTo) progress.notePlace(ownAddress(this), this.isFinished());
  }

  /** Shows what the browser keeps, which another tab may have changed. */
  refresh() {
    if (this.exercise) return this.exercise.refresh();
    const known = () => JSON.stringify([this.replies, this.turns.taken]);
    const before = known();
    this.loadReplies();
    this.turns.load();
    if (known() === before) return;
    this.drawStory();
    this.draw(true);
  }

  togglePlay() {
    if (this.animation) return this.pause();
    if (!this.isLive && this.time >= this.film.end && this.isAtLastStep()) this.seekStep(-1);
    this.play(() => Number(speedBox.value));
  }

  isAtLastStep() {
    return this.step === this.captions.length - 1;
  }

  loadReplies() {
    const replies = this.lesson ? progress.repliesOf(this.lesson) : {};
    this.replies = this.captions.map(({question, key}) =>
      question ? Reply.restored(question, replies[key]) : undefined);
  }

  forgetReplies() {
    if (this.lesson) progress.restart(this.lesson);
    this.loadReplies();
    this.drawn.step = -2;
  }

  /** The captions whose questions the reader has passed over. Off the path, a variant begins where it opens. */
  openQuestions() {
    const first = progress.isOnPath ? 0 : (this.story.opensAt || 1) - 1;
    return this.replies.flatMap((reply, step) =>
      reply?.isOpen() && !reply.firstTry && step >= first ? [step] : []);
  }

  isFinished() {
    return this.isAtLastStep() && !this.hidesAnswer() && this.openQuestions().length === 0 &&
      !progress.variantAfter(this.story.variant || "");
  }

  reply() {
    return this.captions[this.step] && this.replies[this.step];
  }

  hidesAnswer() {
    const reply = this.reply();
    if (reply && this.told && this.frame > this.frameOf(this.captions[this.step].event)) return false; // It is past.
    return Boolean(reply?.isOpen());
  }

  approachesQuestion() {
    const [caption, next] = [this.captions[this.step], this.captions[this.step + 1]];
    return Boolean(next?.question) &&
      (!caption || Boolean(caption.question) || this.frame > this.frameOf(caption.event));
  }

  /**
   * One answer is checked at once. Several wait for Check, because a verdict on each would give the others away.
   * @param {number} answer
   */
  pick(answer) {
    const reply = this.reply();
    if (!reply || (reply.question.isMultiple && reply.isSolved)) return;
    reply.click(answer);
    if (reply.question.isMultiple) this.showReply();
    else if (!this.check()) return;
    byId(`answer-${answer}`).focus({preventScroll: reply.takesClicks()});
  }

  /** Returns false if the mistake plays another run. */
  check() {
    const reply = this.reply();
    if (!reply) return false;
    const mistake = reply.mistake();
    reply.check();
    this.showReply();
    if (!mistake || !mistake.plays || !this.lesson) return true;
    go(linkToVariant(this.lesson, this.story, {variant: mistake.plays, step: "1"}));
    return false;
  }

  reveal() {
    const reply = this.reply();
    if (!reply) return;
    reply.reveal();
    this.showReply();
  }

  showReply() {
    const reply = this.reply();
    if (this.lesson && reply) progress.noteReply(this.lesson, this.captions[this.step].key, reply);
    this.drawStory();
    this.pause();
  }

  /** The nodes and entries that are answers now. */
  choices() {
    if (this.exercise) return this.exercise.choices();
    const reply = this.reply();
    const isShown = reply && !this.quiz.question && (this.hidesAnswer() || this.captions[this.step].time === this.time);
    return isShown ? reply.choices() : [];
  }

  /**
   * Returns false unless the element is a node or an entry that answers an open question.
   * @param {Element | null} element
   */
  pickElement(element) {
    const node = element && this.film.nodes.find(({name}) => name === element.getAttribute("data-node"));
    if (!node || element.hasAttribute("data-to") || !(this.exercise || this.hidesAnswer())) return false;
    const index = Number(element.getAttribute("data-index"));
    const [, term] = rowAt(node.cells.get(index) || [], this.frame);
    const ofEntry = choiceFor(this.choices(), {index, term});
    const answer = ofEntry >= 0 ? ofEntry : choiceFor(this.choices(), {node: node.name});
    if (answer < 0) return false;
    if (this.exercise) this.exercise.answer(answer);
    else this.pick(answer);
    return true;
  }

  markDone() {
    if (this.lesson && !this.lesson.link && !this.story.returnsTo && this.isFinished()) progress.complete(this.lesson);
  }

  /** The link to the lesson and its variant, or to the attempt at an exercise. */
  place() {
    const {lesson, story: {variant, variants}} = this;
    const link = lesson ? linkToVariant(lesson, this.story, {}) : new URLSearchParams();
    if (variant && variant !== variants[0].id) link.set("variant", variant);
    if (lesson && progress.isOnPath) link.set("path", "1");
    if (lesson && progress.scoreLink) link.set("from", progress.scoreLink);
    if (this.story.isTrueRule) link.set("rule", "on");
    return this.stage.addTo(this.exercise ? this.exercise.notebook.link(this.exercise.lesson, link) : link);
  }

  returnToLesson() {
    const link = this.place();
    link.set("step", String(this.leftAt + 1));
    go(link);
  }

  next() {
    if (this.quiz.question) return this.quiz.next();
    const challenge = this.challenge();
    if (challenge) return challenge.goOn();
    if (!this.lesson || this.exercise) return this.takeStep(1);
    if (this.isLive) return this.returnToLesson();
    if (this.hidesAnswer() && !this.isTurning) return this.reveal();
    if (this.turns.waits()) return this.turns.remind();
    if (this.isAtLastStep()) return go(sequelOf(this.lesson, this.story).link);
    this.turn();
  }

  turn() {
    if (this.isAtLastStep()) return;
    this.selected = {}; // It would take the focus from the next caption.
    const isOnlyStill = !engine && this.captions[this.step + 1].still;
    if (this.isTurning || isOnlyStill || matchMedia("(prefers-reduced-motion: reduce)").matches) {
      if (this.quiz.stopsOnWayTo(this.frameOf(this.captions[this.step + 1].event))) return;
      this.seekStep(this.step + 1);
      return this.pause();
    }
    this.leave();
    this.isTurning = true;
    this.playWay(this.captions[this.step + 1].way);
  }

  /** @param {number[][]} way to the next caption */
  playWay(way) {
    const legs = way.filter(([event, time]) => this.frameOf(event) > this.frame || time > this.time)
      .map(leg => this.isSelfPaced && leg[4] ? [...leg.slice(0, 3), 0, 0] : leg); // No step is told then.
    let [from, elapsed, before] = [this.time, 0, performance.now()];
    this.told = this.steppedFrom = undefined;
    const tick = () => {
      elapsed += Math.min(performance.now() - before, 250);
      before = performance.now();
      for (; legs.length > 0 && elapsed >= legs[0][2] + legs[0][3]; legs.shift())
        [from, elapsed] = [legs[0][1], elapsed - legs[0][2] - legs[0][3]];
      if (legs.length === 0) return this.turn();
      const [event, time, travel, , isTold] = legs[0];
      this.time = elapsed < travel ? from + (time - from) * elapsed / travel : time;
      const frame = Math.min(countWhile(this.film.times, each => each <= this.time) - 1, this.frameOf(event));
      if (this.quiz.stopsOnWayTo(frame)) return;
      this.frame = frame;
      if (isTold && elapsed >= travel) this.told = this.stepAt(this.frame);
      this.animation = requestAnimationFrame(tick);
      this.draw();
    };
    this.drawn.controlsAt = 0;
    tick();
  }

  previous() {
    const challenge = this.challenge();
    if (challenge) return challenge.goBack();
    if (!this.lesson || this.isLive) return this.takeStep(-1);
    const caption = this.captions[this.step];
    const step = caption && this.time > caption.time ? this.step : this.step - 1;
    if (step < 0 && this.story.isTrueRule)
      return go(new URLSearchParams([...this.place()].filter(([name]) => name !== "rule")));
    this.seekStep(step);
    this.pause();
  }

  /** @param {URLSearchParams} link */
  follow(link) {
    const [time, event, step] = ["t", "event", "step"].map(name => parseFloat(link.get(name) || ""));
    // An attempt ends with its last event, but the student may have let more time pass.
    const isLater = Number.isFinite(time) && time * 1e6 > this.film.end + 0.5;
    if (isLater && engine && this.exercise && !this.challenge()) this.advance(Math.round(time * 1e6));
    if (event >= 0) this.seekFrame(this.frameOf(event));
    else if (time >= 0) this.seek(Math.round(time * 1e6));
    else if (this.isLive || this.exercise) this.seek(Infinity);
    else this.seekStep((step >= 0 ? step : this.story.opensAt || 0) - 1);
    if (link.has("ask")) this.quiz.resume();
    if (link.has("tell")) return this.takeStep(0);
    this.pause();
  }

  headline() {
    const narration = this.narration || new Narration(this.film, this.frame);
    const row = narration.shown;
    const [leader, term] = rowAt(this.film.summary, this.frame);
    if (this.areElectionsByHand() && leader < 0 && (term === 0 || this.time === 0)) return labels.clickRing;
    if (!row || this.time === 0) return labels.begin;
    const isKey = performance.now() < narration.lingersUntil && !narration.key;
    return isKey ? narration.wordsOf(row) : this.dated(narration.wordsOf(row), this.film.times[row[0]]);
  }

  /** @param {number[]} step */
  stepParts([frame, sentence, reasons]) {
    const {texts, times} = this.film;
    const time = seconds(times[frame]);
    if (this.told !== this.stepAt(this.frame)) byId("date").textContent = filled(labels.dated, time);
    return [html("p", "text step", html("time", "", time), " ", texts[sentence]),
      html("p", "reasons step", texts[reasons])];
  }

  /**
   * A caption is in the present tense, so the line above an old one says when it was true.
   * @param {string} text
   * @param {number} time
   */
  dated(text, time) {
    this.currentUntil = this.endOfPresent(time);
    if (this.time > this.currentUntil) byId("date").textContent = filled(labels.dated, seconds(time));
    return text;
  }

  /** @param {number} time of a sentence, which a later headline outdates too */
  endOfPresent(time) {
    const {newest} = this.narration || new Narration(this.film, this.frame);
    if (this.isTurning) return Infinity;
    return newest && this.film.times[newest[0]] > time ? time : time + this.film.style.captionStaysCurrent;
  }

  drawStory() {
    byId("date").textContent = "";
    if (this.quiz.draw()) return;
    const {story, step, captions, lesson, exercise} = this;
    const caption = captions[step];
    const isOwn = this.isLive && !exercise;
    const isOver = !isOwn && this.isAtLastStep() && !this.hidesAnswer();
    const variant = story.variants.find(each => each.id === story.variant);
    const isAsNode = Boolean(engine && this.viewpoint.node());
    const stepParts = isAsNode && (this.told || isOwn) ? this.viewpoint.parts()
      : this.told && this.stepParts(this.told);
    /** @type {HTMLElement[]} */
    const parts = exercise ? exercise.parts : stepParts ? stepParts
      : isOwn ? [html("p", "text", this.headline()), html("p", "why", lesson ? "" : labels.freeHelp)]
        : [html("p", "text", caption ? this.dated(caption.text, caption.time) : story.about || story.title),
          html("p", "why", caption ? caption.why : variant?.about || "")];
    const reply = this.reply();
    if (reply && (!this.told || this.hidesAnswer()))
      parts.push(...questionParts(reply, answer => this.pick(answer), () => this.check()));
    parts.push(...this.turns.parts());
    if (isOver && !exercise) {
      this.markDone();
      if (!story.returnsTo) parts.push(...openQuestionsParts(this));
      if (story.moral) parts.push(html("p", "", html("b", "right", labels.takeaway), " · ", story.moral));
      const others = story.variants.filter(each => each !== variant && !story.returnsTo && !this.isSelfPaced);
      if (story.seed && engine && !story.returnsTo) others.push({id: "standard", title: labels.otherLogs});
      const endings = !lesson ? [] : others.map(({id, title}) =>
        button(title, () => go(new URLSearchParams({lesson: lesson.id, variant: id})), "plain"));
      if (engine && progress.isOnPath && !story.seed && !story.returnsTo && this.isFinished() && !hasScore(story) &&
        !story.isTrueRule && !captions.some(each => each.show) && this.film.packets.length > 0)
        endings.push(button(labels.againAsked, () => this.quiz.replayLesson(), "plain"));
      if (endings.length > 0) parts.push(html("p", "endings", labels.otherEndings, ...endings));
    }
    if (parts[0].parentNode === null) byId("caption").replaceChildren(...parts);
    if (exercise) {
      for (const part of byId("caption").querySelectorAll(".step")) part.remove();
      if (stepParts) byId("caption").prepend(...stepParts);
    }
    if (step !== this.drawn.step) byId("story").scrollTop = 0;
    // A question has room for its feedback from the start, so that its answers stay where they are.
    byId("story").className = exercise || caption?.question ? "tall"
      : !lesson ? "short" : isOwn ? "narration" : "";
    byId("player").classList.toggle("told", Boolean(lesson) && !exercise && !isOwn);
    byId("player").classList.toggle("long", this.hasLongLogs);
    this.drawBar();
  }

  /** Previous, Next and the place between them, in a lesson and in a challenge alike. */
  drawBar() {
    const {lesson, story, step, captions} = this;
    if (!lesson) return;
    const challenge = this.challenge();
    const isOwn = this.isLive && !challenge;
    const waits = this.turns.waits() && !this.hidesAnswer();
    const next = isOwn ? labels.resume : this.hidesAnswer() ? labels.reveal : waits ? labels.next
      : this.isAtLastStep() ? sequelOf(lesson, story).label : captions[step] && captions[step].action || labels.next;
    const bar = challenge ? challenge.bar()
      : {next, waits, step, steps: captions.length, isFirst: step < 0 && this.time === this.film.times[0]};
    update(byId("position"), bar.step >= 0 && !isOwn ? filled(labels.position, bar.step + 1, bar.steps) : "");
    update(byId("next"), bar.next);
    byId("next").title = isOwn ? labels.ownRun : "";
    byId("next").classList.toggle("primary", !bar.waits && !this.hidesAnswer());
    byId("next").setAttribute("aria-disabled", String(bar.waits));
    byId("previous").classList.toggle("unused", isOwn);
    byId("previous").setAttribute("aria-disabled", String(bar.isFirst));
  }

  /** @param {boolean} isPlaying */
  playIcon(isPlaying) {
    return isPlaying ? "M7 6h3v12H7zM14 6h3v12h-3z" : "M8 5l11 7-11 7z";
  }

  drawControls() {
    const {film, time} = this;
    Object.assign(scrubber, {min: film.times[0], max: film.end, value: time});
    scrubber.setAttribute("aria-valuetext", seconds(time));
    drawMarks(this.viewpoint.still ? {...film, summary: []} : film, this.exercise ? [] : this.captions);
    byId("clock").textContent = seconds(time);
    this.drawBar();
    byId("play-icon").setAttribute("d", this.playIcon(Boolean(this.animation)));
    setLabel(byId("play"), this.animation ? labels.pause : labels.play);
  }

  /**
   * The engine reads the whole run for them, so they appear only in a still.
   * @param {boolean} isAsking
   */
  checksOfMessage(isAsking) {
    if (!this.selected.packet || this.animation || !engine) return [];
    if (isAsking) return [html("p", "why", labels.answerBeforeChecks)];
    return decisionParts(this.ask("decision", this.selected), event => {
      this.seekFrame(this.frameOf(event));
      this.pause();
    });
  }

  /** @param {Moment} view */
  sceneOf(view) {
    const {film, frame, selected, step, highlight, caption, isSlow, shows} = view;
    // The time is that of the frame, so that pausing between two frames changes nothing.
    return withoutAnswers(!engine ? recordedScene(view) : this.ask("scene", {...selected, time: film.times[frame],
      highlight, caption, isTold: step ? 1 : 0, isSlow: Number(isSlow), hasLogs: Number(shows("everything")),
      asksMe: Number(asksMe)}), view);
  }

  /** @returns {void} */
  draw(isForced = false) {
    if (this.turns.holdsBack()) return this.pause();
    const {film, frame, time, step, drawn, captions} = this;
    const caption = captions[step];
    if (this.quiz.followPlayhead()) drawn.step = -2;
    // On the way to a caption, the picture already has the parts that it will talk about.
    const ahead = this.exercise ? undefined : (!caption || time > caption.time) && captions[step + 1] || caption;
    const show = ahead?.show;
    const seesOtherwise = this.viewpoint.follow(ahead);
    if (this.stage.follow(ahead)) isForced = true;
    const isCluster = this.stage.front === "cluster";
    if (this.viewpoint.node() !== this.viewpoint.drawn.node) drawn.step = -2;
    const told = this.told === this.stepAt(frame) ? this.told : undefined;
    const actor = told && film.nodes[told[3]];
    const isHeld = !this.animation && (this.told || this.quiz.question || (caption && caption.time === time));
    const isAtCaption = caption && caption.time === time && !this.told;
    const speed = this.isTurning ? film.style.fastestSlowMotion : isHeld ? 0 : Number(speedBox.value);
    /** @type {Moment} */
    const moment = {film, frame, time, selected: this.selected, step: told,
      highlight: actor ? [actor.name] : isAtCaption ? caption.highlight : [],
      ...isAtCaption && !this.quiz.question ? {caption: step + 1, entry: caption.entry} : {},
      majorities: isAtCaption ? caption.majorities : [],
      isSelfPaced: this.isSelfPaced && (!this.isLive || Boolean(this.challenge())),
      speed, isSlow: speed <= film.style.fastestSlowMotion && film.nodes.length <= film.style.maxNodesWithLargeMessages,
      isAsking: this.quiz.isOpen() || (!this.exercise && this.hidesAnswer()), choices: this.choices(),
      hasOpenHomework: Boolean(this.exercise?.withholdsAnswers()),
      shows: part => show ? show.includes(part) : part !== "values" || Boolean(this.story.showsValues)};
    const isOpen = Boolean(moment.isAsking);
    moment.isAsking = isOpen || this.approachesQuestion();
    const challenge = this.challenge();
    if (challenge) challenge.preview(moment);
    this.quiz.focus(moment);
    const sentences = countWhile(film.sentences, row => row[0] <= frame);
    const hasChanged = isForced || seesOtherwise || step !== drawn.step || frame !== drawn.frame || told !== drawn.told;
    if (hasChanged && this.exercise?.update() && this.animation) return this.pause();
    if (caption && this.isAtLastStep()) moment.mark = this.story.mark;
    if (hasChanged) this.viewpoint.takeStill(moment, ahead);
    if (!this.scene || (hasChanged && !this.viewpoint.still)) this.scene = this.sceneOf(moment);
    const view = this.viewpoint.viewOf(moment) || {...moment, scene: this.scene};
    const hasNews = isForced || step !== drawn.step || sentences !== drawn.sentences;
    const toldFrame = told ? told[0] : this.told ? Infinity : -1; // A sentence whose step has passed is dated.
    if (caption && hasNews) this.currentUntil = this.endOfPresent(caption.time);
    if (step !== drawn.step || toldFrame !== drawn.toldFrame || (hasNews && this.isLive) ||
      (time > this.currentUntil) !== drawn.isDated || (view.viewpoint && this.isLive && frame !== drawn.frame))
      this.drawStory();
    if (hasChanged) {
      const isPractice = Boolean(this.story.seed);
      if (marksFates && !this.animation && !view.isAsking && !moment.hasOpenHomework && !isPractice && !view.viewpoint)
        view.fates = this.ask("fates");
      this.votes.follow(view);
      drawPanels(view, hasNews, this.votes.front);
      // Any other view than the cluster takes the width of the side column too, unless Why needs it.
      byId("player").classList.toggle("plain", !this.votes.front || (!isCluster && this.question < 0));
      const test = caption && this.isAtLastStep() && !this.hidesAnswer() && hasScore(this.story) && this.lesson;
      drawSheet(isAtCaption && caption.sheet || [], test ? scoreSections(this, test) : []);
      this.drawElectionSwitch(view);
      byId("inspector-panel").hidden = !view.shows("everything") ||
        Boolean(view.isSelfPaced && !this.selected.node && !this.selected.packet);
      if (hasNews || this.selected.node) {
        drawInspector(view, Boolean(this.animation), (subject, opener) => this.select(subject, opener),
          this.checksOfMessage(isOpen));
      }
      byId("why-panel").hidden = this.question < 0 || Boolean(this.animation);
      if (this.exercise?.withholdsWhy())
        byId("answer").replaceChildren(html("p", "why", labels.whyIsOff));
      else if (isOpen)
        byId("answer").replaceChildren(html("p", "why", labels.answerFirst));
      else if (!byId("why-panel").hidden)
        drawAnswer(this.ask("why", {...this.selected, ...this.votes.subject(), question: this.question}),
          each => this.switchQuestion(each), command => this.give(command));
    }
    this.votes.draw(view, hasChanged);
    if (this.stage.front === "messages") this.diagram.draw(view, hasChanged);
    if (isCluster || isForced) picture.draw(view, hasChanged); // The keys 1 to 9 need its nodes.
    const now = performance.now();
    const showsTime = isForced || now - drawn.controlsAt > 200; // Text is what costs the most to draw.
    if (showsTime) this.drawControls();
    this.drawn = {frame, step, sentences, told, toldFrame, controlsAt: showsTime ? now : drawn.controlsAt,
      isDated: time > this.currentUntil};
  }
}
