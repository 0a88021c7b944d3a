// SPDX-License-Identifier: MIT
// The playhead, its controls, and the links that lead to a lesson and an instant.
/* global byId, countWhile, course, drawCluster, drawContents, drawLegend, drawMarks, drawPanels, exerciseParts, html,
   labels, questionParts, seconds, unpack */
"use strict";

const SPEEDS = [0.005, 0.01, 0.02, 0.04, 0.1, 0.2, 0.5, 1, 2, 10];
const lessons = course.chapters.flatMap(chapter => chapter.lessons);
const scrubber = /** @type {HTMLInputElement} */ (byId("scrub"));
const speedBox = /** @type {HTMLSelectElement} */ (byId("speed"));
const variantBox = /** @type {HTMLSelectElement} */ (byId("variant"));

class Player {
  /**
   * @param {Lesson} lesson
   * @param {Variant} variant
   * @param {Film} film
   */
  constructor(lesson, variant, film) {
    this.lesson = lesson;
    this.variant = variant;
    this.film = film;
    this.frame = 0;
    this.time = film.times[0];
    this.step = -1; // the caption; several can share a frame
    this.animation = 0;
    this.isTurning = false; // on the way to the next caption, after Next
    this.drawn = {frame: -1, step: -2};
    /** @type {number[][]} */
    this.picks = film.captions.map(() => []);
  }

  /** @param {number} event */
  frameOf(event) {
    return Math.min(countWhile(this.film.events, last => last < event), this.film.events.length - 1);
  }

  /** @param {number} time */
  seek(time) {
    const {times, end, captions} = this.film;
    this.time = Math.max(times[0], Math.min(time, end));
    this.frame = countWhile(times, each => each <= this.time) - 1;
    this.step = countWhile(captions, caption => caption.time <= this.time) - 1;
  }

  /** @param {number} frame */
  seekFrame(frame) {
    const {times, events, captions} = this.film;
    this.frame = frame;
    this.time = times[frame];
    this.step = countWhile(captions, caption => caption.event <= events[frame] && caption.time <= this.time) - 1;
  }

  /** @param {number} step */
  seekStep(step) {
    const caption = this.film.captions[step];
    this.frame = caption ? this.frameOf(caption.event) : 0;
    this.time = caption ? caption.time : this.film.times[0];
    this.step = caption ? step : -1;
  }

  /** @param {number} direction */
  stepEvent(direction) {
    const {sentences, end} = this.film;
    const row = direction > 0 ? sentences[countWhile(sentences, each => each[0] <= this.frame)]
      : sentences[countWhile(sentences, each => each[0] < this.frame) - 1];
    if (row || direction < 0) this.seekFrame(row ? row[0] : 0);
    else this.seek(end);
    this.pause();
  }

  /**
   * Plays up to the next caption, or to the end.
   * @param {() => number} speed
   */
  play(speed) {
    cancelAnimationFrame(this.animation);
    const target = this.step + 1;
    const stop = this.film.captions[target];
    let before = performance.now();
    const tick = () => {
      const now = performance.now();
      const time = this.time + Math.min(now - before, 250) * 1000 * speed();
      before = now;
      if (stop && time >= stop.time) this.seekStep(target);
      else this.seek(time);
      if (time >= (stop ? stop.time : this.film.end)) return this.pause();
      this.animation = requestAnimationFrame(tick);
      this.draw();
    };
    tick();
  }

  pause() {
    cancelAnimationFrame(this.animation);
    this.animation = 0;
    this.isTurning = false;
    this.draw();
    remember(this.link(), false);
  }

  togglePlay() {
    if (this.animation) return this.pause();
    if (this.time >= this.film.end && this.isAtLastStep()) this.seekStep(-1);
    this.play(() => Number(speedBox.value));
  }

  isAtLastStep() {
    return this.step === this.film.captions.length - 1;
  }

  hidesAnswer() {
    const question = this.step >= 0 && this.film.captions[this.step].question;
    return question && question.right >= 0 && !this.picks[this.step].some(pick => pick < 0 || pick === question.right);
  }

  /** @param {number} answer */
  pick(answer) {
    this.picks[this.step].push(answer);
    this.drawStory();
    this.pause();
    if (answer >= 0) byId(`answer-${answer}`).focus();
  }

  /** Where Next leads from the last caption. */
  sequel() {
    const variant = this.lesson.variants[this.lesson.variants.indexOf(this.variant) + 1];
    const lesson = lessons[lessons.indexOf(this.lesson) + 1];
    if (variant) return {label: labels.nextVariant, link: linkTo(this.lesson, variant)};
    if (lesson) return {label: labels.nextLesson, link: linkTo(lesson, lesson.variants[0])};
    return {label: lessons.length > 1 ? labels.contents : labels.again, link: new URLSearchParams()};
  }

  next() {
    if (byId("story").hidden) return this.stepEvent(1);
    if (this.hidesAnswer()) return this.pick(-1);
    if (this.isAtLastStep()) return go(this.sequel().link);
    if (this.isTurning || matchMedia("(prefers-reduced-motion: reduce)").matches) {
      this.seekStep(this.step + 1);
      return this.pause();
    }
    const inFourSeconds = (this.film.captions[this.step + 1].time - this.time) / 4e6;
    this.isTurning = true;
    this.play(() => Math.max(Number(speedBox.value), inFourSeconds));
  }

  previous() {
    if (byId("story").hidden) return this.stepEvent(-1);
    const caption = this.film.captions[this.step];
    this.seekStep(caption && this.time > caption.time ? this.step : this.step - 1);
    this.pause();
  }

  link() {
    const link = linkTo(this.lesson, this.variant);
    const {captions, times, events} = this.film;
    const caption = captions[this.step];
    if (caption && caption.time === this.time && this.frameOf(caption.event) === this.frame)
      link.set("step", String(this.step + 1));
    else if (this.step < 0 && this.frame === 0 && this.time === times[0])
      return link;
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
    else this.seekStep(step - 1);
    this.pause();
  }

  drawStory() {
    const {lesson, step, film: {captions}} = this;
    const caption = captions[step];
    /** @type {HTMLElement[]} */
    const parts = [html("p", "text", caption ? caption.text : lesson.about || lesson.title),
      html("p", "why", caption ? caption.why : this.variant.about || "")];
    if (caption && caption.question)
      parts.push(...questionParts(caption.question, this.picks[step], answer => this.pick(answer)));
    const isOver = this.isAtLastStep() && !this.hidesAnswer();
    if (isOver && lesson.moral) parts.push(html("p", "", html("b", "right", labels.takeaway), " · ", lesson.moral));
    if (isOver && lesson.exercise) parts.push(...exerciseParts(lesson, lesson.exercise));
    byId("caption").replaceChildren(...parts);
    byId("position").textContent =
      caption ? labels.position.replace("%1", String(step + 1)).replace("%2", String(captions.length)) : "";
    byId("next").textContent =
      isOver ? this.sequel().label : this.hidesAnswer() ? labels.reveal : caption && caption.action || labels.next;
  }

  draw() {
    const {film, frame, time, step} = this;
    const caption = film.captions[step];
    // On the way to a caption, the picture already has the parts that it will talk about.
    const {show} = (!caption || time > caption.time) && film.captions[step + 1] || caption || {show: undefined};
    /** @type {View} */
    const view = {film, frame, time, highlight: caption ? caption.highlight : [],
      shows: part => show ? show.includes(part) : part !== "values" || Boolean(this.lesson.showsValues)};
    if (step !== this.drawn.step) this.drawStory();
    if (!this.animation || step !== this.drawn.step || frame !== this.drawn.frame) drawPanels(view);
    this.drawn = {frame, step};
    drawCluster(byId("cluster"), view);
    scrubber.value = String(time);
    scrubber.setAttribute("aria-valuetext", seconds(time));
    byId("clock").textContent = seconds(time);
    byId("previous").setAttribute("aria-disabled", String(step < 0 && time === film.times[0]));
    byId("play-icon").setAttribute("d", this.animation ? "M7 6h3v12H7zM14 6h3v12h-3z" : "M8 5l11 7-11 7z");
    setLabel(byId("play"), this.animation ? labels.pause : labels.play);
  }
}

/** @type {Player | undefined} */
let player;
let latestLink = new URLSearchParams();

/**
 * @param {HTMLElement} element
 * @param {string} text
 */
function setLabel(element, text) {
  element.title = text;
  element.setAttribute("aria-label", text);
}

/**
 * @param {Lesson} lesson
 * @param {Variant} variant
 */
function linkTo(lesson, variant) {
  const link = new URLSearchParams(lessons.length > 1 ? {lesson: lesson.id} : {});
  if (variant !== lesson.variants[0]) link.set("variant", variant.id);
  return link;
}

/** @param {URLSearchParams} link */
function addressOf(link) {
  return `${location.href.split("#")[0]}#${link}`;
}

/**
 * @param {URLSearchParams} link
 * @param {boolean} isNewPage
 */
function remember(link, isNewPage) {
  try {
    history[isNewPage ? "pushState" : "replaceState"](null, "", addressOf(link));
  } catch (error) {
    // A sandboxed frame may not change its address. The page works without it.
  }
}

/** @param {URLSearchParams} link */
function go(link) {
  remember(link, true);
  visit(link);
}

/** @param {Player | undefined} shown none for the table of contents */
function present(shown) {
  player = shown;
  document.title = byId("title").textContent = shown ? shown.lesson.title : course.title;
  byId("chapters").hidden = Boolean(shown);
  byId("player").hidden = byId("link").hidden = byId("summary").hidden = !shown;
  byId("contents").hidden = !shown || lessons.length < 2;
  variantBox.hidden = !shown || shown.lesson.variants.length < 2;
  if (!shown) return;
  const {lesson, variant, film} = shown;
  byId("story").hidden = film.captions.length === 0 && !lesson.exercise && lessons.length < 2;
  variantBox.replaceChildren(...lesson.variants.map(each => new Option(each.title, each.id, false, each === variant)));
  scrubber.min = String(film.times[0]);
  scrubber.max = String(film.end);
  speedBox.value = String(SPEEDS.find(speed => speed >= 0.02 && (film.end - film.times[0]) / speed <= 120e6) || 1);
  drawMarks(film);
  scrollTo(0, 0);
}

/** @param {URLSearchParams} link */
async function visit(link) {
  latestLink = link;
  if (player) cancelAnimationFrame(player.animation);
  const lesson = lessons.length > 1 ? lessons.find(each => each.id === link.get("lesson")) : lessons[0];
  if (!lesson) return present(undefined);
  const variant = lesson.variants.find(each => each.id === link.get("variant")) || lesson.variants[0];
  document.body.setAttribute("aria-busy", "true");
  const film = player && player.variant === variant ? player.film : await unpack(variant.film);
  document.body.removeAttribute("aria-busy");
  if (link !== latestLink) return;
  const shown = new Player(lesson, variant, film);
  present(shown);
  shown.follow(link);
}

/** @param {Player} shown */
async function copyLink(shown) {
  shown.pause();
  const notice = byId("notice");
  try {
    await navigator.clipboard.writeText(addressOf(shown.link()));
    notice.textContent = labels.copied;
    setTimeout(() => notice.replaceChildren(), 2000);
  } catch (error) { // no clipboard here, so the reader copies it by hand
    notice.textContent = addressOf(shown.link());
    setTimeout(() => notice.replaceChildren(), 15000);
  }
}

/** @type {Record<string, (shown: Player) => void>} */
const ACTIONS = {
  play: shown => shown.togglePlay(),
  next: shown => shown.next(),
  previous: shown => shown.previous(),
  forward: shown => shown.stepEvent(1),
  back: shown => shown.stepEvent(-1),
  link: copyLink,
  contents: () => go(new URLSearchParams()),
};

/** @type {Record<string, (shown: Player) => void>} */
const KEYS = {
  " ": ACTIONS.play, ".": ACTIONS.forward, ",": ACTIONS.back,
  "ArrowRight": ACTIONS.next, "PageDown": ACTIONS.next, "ArrowLeft": ACTIONS.previous, "PageUp": ACTIONS.previous,
  "Home": shown => shown.follow(new URLSearchParams()),
  "End": shown => shown.follow(new URLSearchParams({t: "Infinity"})),
};

/** @param {KeyboardEvent} event */
function pressKey(event) {
  const needsKeyItself = event.key === " " ? "button, select, summary" : /^Arrow/.test(event.key) ?
    "input, select, #logs" : "select";
  if (!player || !KEYS[event.key] || event.ctrlKey || event.altKey || event.metaKey) return;
  if (event.target instanceof Element && event.target.matches(needsKeyItself)) return;
  event.preventDefault();
  KEYS[event.key](player);
}

function connectControls() {
  for (const [id, action] of Object.entries(ACTIONS)) byId(id).onclick = () => player && action(player);
  scrubber.oninput = () => player && player.follow(new URLSearchParams({t: String(Number(scrubber.value) / 1e6)}));
  variantBox.onchange = () => player && go(linkTo(player.lesson, player.lesson.variants[variantBox.selectedIndex]));
  byId("theme").onclick = () => document.documentElement.classList.toggle("dark");
  for (const card of byId("chapters").querySelectorAll("a")) {
    card.onclick = event => { // in a frame with srcdoc, the browser would open the surrounding page
      if (event.ctrlKey || event.metaKey || event.shiftKey) return;
      event.preventDefault();
      go(new URLSearchParams(card.hash.slice(1)));
    };
  }
  addEventListener("keydown", pressKey);
  addEventListener("resize", () => player && player.draw());
}

function startPage() {
  const dark = matchMedia("(prefers-color-scheme: dark)");
  const followTheme = () => document.documentElement.classList.toggle("dark", dark.matches);
  dark.onchange = followTheme;
  followTheme();
  if (!("DecompressionStream" in window)) return;
  byId("unsupported").hidden = true;
  for (const element of document.querySelectorAll("[data-text]"))
    element.textContent = labels[element.getAttribute("data-text") || ""];
  for (const element of document.querySelectorAll("[data-label]"))
    setLabel(byId(element.id), labels[element.getAttribute("data-label") || ""]);
  byId("cluster").setAttribute("aria-label", labels.cluster);
  byId("legend-panel").toggleAttribute("open", innerWidth > 720 && innerHeight > 800);
  speedBox.append(...SPEEDS.map(speed => new Option(speed < 1 ? `1/${1 / speed}×` : `${speed}×`, String(speed))));
  drawLegend();
  drawContents();
  connectControls();
  const followAddress = () => visit(new URLSearchParams(location.hash.slice(1)));
  addEventListener("hashchange", followAddress);
  followAddress();
}

startPage();
