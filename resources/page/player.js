// SPDX-License-Identifier: MIT
// The playhead of one run, and what is shown for it.
/* global COMMANDS, Picture, button, byId, countWhile, decisionParts, drawAnswer, drawInspector, drawMarks, drawPanels,
   engine, extend, filled, go, hideMenu, html, kept, keyMomentIn, labels, linkToVariant, notify, questionParts,
   remember, rowAt, seconds, sequelOf, showMenu, visit */
/* exported Player */
"use strict";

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
    /** @type {Story} */
    this.story = piece.story || {title, variants: [], captions: []};
    this.captions = this.story.captions; // none once the user has changed a lesson's run
    this.film = extend(undefined, piece.film);
    this.isLive = Boolean(piece.isLive); // The engine goes on where the film ends.
    this.frame = 0;
    this.time = this.film.times[0];
    this.step = -1; // the caption; several can share a frame
    this.leftAt = -1; // the caption at which the user changed the run
    this.animation = 0;
    /** @type {{key: number[], until: number} | undefined} */
    this.lingering = undefined;
    this.isTurning = false; // on the way to the next caption, after Next
    this.currentUntil = Infinity; // Later than this, the caption that is shown is dated.
    this.drawn = {frame: -1, step: -2, sentences: -1, controlsAt: 0, isDated: false};
    /** @type {Subject} */
    this.selected = {};
    this.question = -1; // of Why; -1 while it is closed
    /** @type {number[][]} */
    this.picks = this.captions.map(() => []);
    /** @type {ExercisePanel | undefined} */
    this.exercise = undefined;
    /** @type {Set<string>} */
    this.verbs = new Set(engine ? this.ask("forms").forms.map((/** @type {Form} */ form) => form.verb) : []);
  }

  /**
   * @param {string} request
   * @param {object} [details]
   */
  ask(request, details) {
    const playhead = {event: this.film.events[this.frame], time: Math.floor(this.time)};
    return engine && engine.call(request, {...playhead, ...details});
  }

  isChangeable() {
    return Boolean(engine);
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
    this.lingering = undefined;
    if (reply.isAsked) return void this.turn();
    if (!this.isLive) {
      [this.leftAt, this.captions, this.isLive] = [this.step, [], true];
      scrollTo(0, 0); // On a short phone, the commands return to their place above the picture.
    }
    this.film = extend(reply.isNew ? undefined : this.film, reply.film);
    this.seek(Infinity);
    this.drawn.step = -2;
    if (this.animation && !this.isTurning) this.draw();
    else this.pause();
    if (this.exercise) this.exercise.keep(true);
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
      {title: labels.aboutByHand, hidden: !byHandBox.checked && (byHandBox.disabled || !view.shows("timers"))});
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
    this.question = Math.min(this.question, 0);
    hideMenu();
    if (engine && opener) {
      const {node, to, index} = subject;
      const takesWrites = node && !to && !index && this.allows("append");
      showMenu([...takesWrites ? [button(filled(labels.appendAt, node), () => COMMANDS.append(this, {node}))] : [],
        ...this.menuItems(subject), button(labels.why, () => this.askWhy())], opener);
    }
    if (subject.packet) this.pause();
    else this.draw(true);
  }

  /** @param {Element | null} element */
  selectElement(element) {
    const [node, to, index, packet] =
      ["node", "to", "index", "packet"].map(name => element && element.getAttribute(`data-${name}`) || undefined);
    this.select({node, to, index: Number(index) || undefined, packet: Number(packet) || undefined}, element);
  }

  /** @param {number} question */
  switchQuestion(question) {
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
    this.time = Math.max(times[0], Math.min(time, end));
    this.frame = countWhile(times, each => each <= this.time) - 1;
    this.step = countWhile(this.captions, caption => caption.time <= this.time) - 1;
  }

  /** @param {number} frame */
  seekFrame(frame) {
    const {times, events} = this.film;
    this.frame = frame;
    this.time = times[frame];
    this.step = countWhile(this.captions, caption => caption.event <= events[frame] && caption.time <= this.time) - 1;
  }

  /** @param {number} step */
  seekStep(step) {
    const caption = this.captions[step];
    this.frame = caption ? this.frameOf(caption.event) : 0;
    this.time = caption ? caption.time : this.film.times[0];
    this.step = caption ? step : -1;
  }

  /** @param {number} direction */
  stepEvent(direction) {
    const {sentences} = this.film;
    const place = countWhile(sentences, each => direction > 0 ? each[0] <= this.frame : each[0] < this.frame);
    const limit = this.film.end + 2e6;
    while (direction > 0 && this.isLive && !sentences[place] && this.film.end < limit &&
      this.advance(this.film.end + 5000));
    const row = sentences[direction > 0 ? place : place - 1];
    if (row || direction < 0) this.seekFrame(row ? row[0] : 0);
    else this.seek(Infinity);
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
      if (this.lingering && now > this.lingering.until) [this.lingering, this.drawn.step] = [undefined, -2];
      const {frame} = this;
      const time = this.time + Math.min(now - before, 250) * 1000 * (this.lingering ? 0.001 : speed());
      const stop = this.captions[target];
      before = now;
      const goesOn = time <= this.film.end || (this.isLive && this.advance(time));
      if (stop && time >= stop.time) this.seekStep(target);
      else this.seek(time);
      if (stop ? time >= stop.time : !goesOn) return this.pause();
      const key = this.isLive && !this.exercise && keyMomentIn(this.film, frame, this.frame, speed());
      if (key) this.lingering = {key, until: now + key[3]};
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
    this.lingering = undefined;
  }

  pause() {
    this.leave();
    this.draw(true);
    if (this.exercise && this.exercise.keptUntil !== this.film.end) this.exercise.keep();
    remember(this.exercise ? this.place() : this.link(), false);
  }

  togglePlay() {
    if (this.animation) return this.pause();
    if (!this.isLive && this.time >= this.film.end && this.isAtLastStep()) this.seekStep(-1);
    this.play(() => Number(speedBox.value));
  }

  isAtLastStep() {
    return this.step === this.captions.length - 1;
  }

  hidesAnswer() {
    const question = this.step >= 0 && this.captions[this.step].question;
    return question && question.right >= 0 && !this.picks[this.step].some(pick => pick < 0 || pick === question.right);
  }

  /** @param {number} answer */
  pick(answer) {
    const {question} = this.captions[this.step];
    const variant = question && answer >= 0 && question.answers[answer].plays;
    if (variant && this.lesson) return go(linkToVariant(this.lesson, this.story, {variant, step: "1"}));
    this.picks[this.step].push(answer);
    this.drawStory();
    this.pause();
    if (answer >= 0) byId(`answer-${answer}`).focus();
  }

  markDone() {
    if (this.lesson && !this.lesson.link && !this.story.returnsTo)
      kept.set(`done ${this.lesson.id} ${this.lesson.title}`, "1");
  }

  /** The link to the lesson and its variant, or to the attempt at an exercise. */
  place() {
    const {lesson, story: {variant, variants}} = this;
    const link = lesson ? linkToVariant(lesson, this.story, {}) : new URLSearchParams();
    if (variant && variant !== variants[0].id) link.set("variant", variant);
    return this.exercise ? this.exercise.notebook.link(this.exercise.lesson, link) : link;
  }

  returnToLesson() {
    const link = this.place();
    link.set("step", String(this.leftAt + 1));
    visit(link);
  }

  next() {
    if (!this.lesson || this.exercise) return this.stepEvent(1);
    if (this.isLive) return this.returnToLesson();
    if (this.hidesAnswer()) return this.pick(-1);
    if (this.isAtLastStep()) return go(sequelOf(this.lesson, this.story).link);
    this.turn();
  }

  turn() {
    if (this.isAtLastStep()) return;
    if (this.isTurning || matchMedia("(prefers-reduced-motion: reduce)").matches) {
      this.seekStep(this.step + 1);
      return this.pause();
    }
    const inFourSeconds = (this.captions[this.step + 1].time - this.time) / 4e6;
    this.isTurning = true;
    this.play(() => Math.max(Number(speedBox.value), inFourSeconds));
  }

  previous() {
    if (!this.lesson || this.isLive) return this.stepEvent(-1);
    const caption = this.captions[this.step];
    this.seekStep(caption && this.time > caption.time ? this.step : this.step - 1);
    this.pause();
  }

  /** The link for others. That of an exercise has no moves, because they would give the solution away. */
  link() {
    const link = this.place();
    link.delete("student");
    link.delete("attempt");
    if (this.exercise) return link;
    if (this.isLive) return new URLSearchParams(String(this.ask("link").link || link).replace("#", ""));
    const {times, events} = this.film;
    const caption = this.captions[this.step];
    if (caption && caption.time === this.time && this.frameOf(caption.event) === this.frame)
      link.set("step", String(this.step + 1));
    else if (this.step < 0 && this.frame === 0 && this.time === times[0])
      return this.story.opensAt ? new URLSearchParams([...link, ["step", "0"]]) : link;
    else if (times[this.frame + 1] === this.time) // the time alone would mean a later frame
      link.set("event", String(events[this.frame]));
    else
      link.set("t", String(Math.floor(this.time) / 1e6));
    return link;
  }

  /** @param {URLSearchParams} link */
  follow(link) {
    const [time, event, step] = ["t", "event", "step"].map(name => parseFloat(link.get(name) || ""));
    if (time >= 0) this.seek(Math.round(time * 1e6));
    else if (event >= 0) this.seekFrame(this.frameOf(event));
    else if (this.isLive || this.exercise) this.seek(Infinity);
    else this.seekStep((step >= 0 ? step : this.story.opensAt || 0) - 1);
    this.pause();
  }

  /** @param {string} atFirst */
  headline(atFirst) {
    const {sentences, texts, times} = this.film;
    for (let i = countWhile(sentences, row => row[0] <= this.frame) - 1; i >= 0; --i) {
      const [frame, subject, rest, weight] = this.lingering ? this.lingering.key : sentences[i];
      if (weight > 0 && this.time > 0)
        return this.dated(`${texts[subject]} ${texts[rest]}.`.replace(/^./, x => x.toUpperCase()), times[frame]);
    }
    return atFirst;
  }

  /**
   * A caption is in the present tense, so an old one also says when it was true.
   * @param {string} text
   * @param {number} time
   */
  dated(text, time) {
    this.currentUntil = time + this.film.style.captionStaysCurrent;
    return this.time > this.currentUntil ? filled(labels.dated, seconds(time), text) : text;
  }

  drawStory() {
    const {story, step, captions, lesson, exercise} = this;
    const caption = captions[step];
    const isOwn = this.isLive && !exercise;
    const isOver = !isOwn && this.isAtLastStep() && !this.hidesAnswer();
    const variant = story.variants.find(each => each.id === story.variant);
    /** @type {HTMLElement[]} */
    const parts = exercise ? exercise.parts
      : isOwn ? [html("p", "text", this.headline(labels.begin)), html("p", "why", lesson ? "" : labels.freeHelp)]
        : [html("p", "text", caption ? this.dated(caption.text, caption.time) : story.about || story.title),
          html("p", "why", caption ? caption.why : variant && variant.about || "")];
    if (caption && caption.question)
      parts.push(...questionParts(caption.question, this.picks[step], answer => this.pick(answer)));
    if (isOver && !exercise) {
      this.markDone();
      if (story.moral) parts.push(html("p", "", html("b", "right", labels.takeaway), " · ", story.moral));
      const others = story.variants.filter(each => each !== variant && !story.returnsTo);
      if (story.seed && engine && !story.returnsTo) others.push({id: "standard", title: labels.otherLogs});
      if (lesson && others.length > 0) {
        parts.push(html("p", "endings", labels.otherEndings, ...others.map(({id, title}) =>
          button(title, () => go(new URLSearchParams({lesson: lesson.id, variant: id})), "plain"))));
      }
    }
    if (parts[0].parentNode === null) byId("caption").replaceChildren(...parts);
    if (step !== this.drawn.step) byId("story").scrollTop = 0;
    byId("position").textContent = caption && !exercise ? filled(labels.position, step + 1, captions.length) : "";
    // A question has room for its feedback from the start, so that its answers stay where they are.
    byId("story").className = exercise || (caption && caption.question) ? "tall"
      : !lesson ? "short" : isOwn ? "narration" : "";
    byId("player").classList.toggle("told", Boolean(lesson) && !exercise && !isOwn);
    byId("previous").classList.toggle("unused", this.isLive);
    if (lesson) {
      byId("next").textContent = isOwn ? labels.resume : isOver ? sequelOf(lesson, story).label
        : this.hidesAnswer() ? labels.reveal : caption && caption.action || labels.next;
      byId("next").title = isOwn ? labels.ownRun : "";
    }
  }

  /** @param {boolean} isPlaying */
  playIcon(isPlaying) {
    return isPlaying ? "M7 6h3v12H7zM14 6h3v12h-3z" : "M8 5l11 7-11 7z";
  }

  drawControls() {
    const {film, time} = this;
    Object.assign(scrubber, {min: film.times[0], max: film.end, value: time});
    scrubber.setAttribute("aria-valuetext", seconds(time));
    drawMarks(film, this.exercise ? [] : this.captions);
    byId("clock").textContent = seconds(time);
    byId("previous").setAttribute("aria-disabled", String(this.step < 0 && time === film.times[0]));
    byId("play-icon").setAttribute("d", this.playIcon(Boolean(this.animation)));
    setLabel(byId("play"), this.animation ? labels.pause : labels.play);
  }

  /**
   * The engine reads the whole run for them, so they appear only in a still.
   * @param {View} view
   */
  checksOfMessage(view) {
    if (!this.selected.packet || this.animation || !engine) return [];
    if (view.isAsking) return [html("p", "why", labels.answerBeforeChecks)];
    return decisionParts(this.ask("decision", this.selected), event => {
      this.seekFrame(this.frameOf(event));
      this.pause();
    });
  }

  draw(isForced = false) {
    const {film, frame, time, step, drawn, captions} = this;
    const caption = captions[step];
    // On the way to a caption, the picture already has the parts that it will talk about.
    const {show} = !this.exercise && ((!caption || time > caption.time) && captions[step + 1] || caption) ||
      {show: undefined};
    /** @type {View} */
    const view = {film, frame, time, highlight: caption ? caption.highlight : [], selected: this.selected,
      speed: this.animation ? Number(speedBox.value) : 0, isAsking: !this.exercise && Boolean(this.hidesAnswer()),
      shows: part => show ? show.includes(part) : part !== "values" || this.isLive || Boolean(this.story.showsValues)};
    const sentences = countWhile(film.sentences, row => row[0] <= frame);
    const hasChanged = isForced || step !== drawn.step || frame !== drawn.frame;
    if (hasChanged && this.exercise && this.exercise.update() && this.animation) return this.pause();
    const hasNews = isForced || step !== drawn.step || sentences !== drawn.sentences;
    if (step !== drawn.step || (hasNews && this.isLive) || (time > this.currentUntil) !== drawn.isDated)
      this.drawStory();
    if (hasChanged) {
      const isPractice = Boolean(this.story.seed);
      if (marksFates && !this.animation && !view.isAsking && !isPractice) view.fates = this.ask("fates");
      drawPanels(view, hasNews);
      this.drawElectionSwitch(view);
      byId("inspector-panel").hidden = !view.shows("everything");
      if (hasNews || this.selected.node) {
        drawInspector(view, Boolean(this.animation), (subject, opener) => this.select(subject, opener),
          this.checksOfMessage(view));
      }
      byId("why-panel").hidden = this.question < 0 || Boolean(this.animation);
      if (view.isAsking)
        byId("answer").replaceChildren(html("p", "why", labels.answerFirst));
      else if (!byId("why-panel").hidden)
        drawAnswer(this.ask("why", {...this.selected, question: this.question}), each => this.switchQuestion(each));
    }
    picture.draw(view, hasChanged);
    const now = performance.now();
    const showsTime = isForced || now - drawn.controlsAt > 200; // Text is what costs the most to draw.
    if (showsTime) this.drawControls();
    this.drawn = {frame, step, sentences, controlsAt: showsTime ? now : drawn.controlsAt,
      isDated: time > this.currentUntil};
  }
}
