// SPDX-License-Identifier: MIT
// The table of contents, and the cluster that runs above it.
/* global FIRST_LOGS, Notebook, Player, askForCluster, button, byId, course, engine, go, html, kept, labels, language,
   setLabel, speedBox, termClass, update */
/* exported FREE_PLAY, Opening, drawContents */
"use strict";

const FREE_PLAY = {nodes: "5", rules: "basic", seed: "1"};
const OPENING_FRAME = 30; // ms. It may run for long beside what is being read, so it draws every other frame.

/** Plays a short run again and again. It rests while it is out of view. */
class Opening extends Player {
  /** @param {Piece} piece */
  constructor(piece) {
    super(piece, "");
    this.captions.length = 0; // It stops nowhere.
    this.isWanted = !matchMedia("(prefers-reduced-motion: reduce)").matches;
    if (!this.isWanted) this.seek(Infinity);
    this.drawnAt = 0;
    this.watcher = new IntersectionObserver(seen => this.run(this.isWanted && seen[seen.length - 1].isIntersecting));
  }

  isChangeable() {
    return false;
  }

  begin() {
    speedBox.value = "0.04"; // as in free play
    this.run(this.isWanted);
    this.watcher.observe(byId("stage"));
  }

  close() {
    this.watcher.disconnect();
    this.leave();
  }

  /** @param {boolean} isOn */
  run(isOn) {
    this.leave();
    if (isOn && this.time >= this.film.end) this.seek(0);
    this.draw(true);
    if (isOn) this.play(() => Number(speedBox.value));
  }

  togglePlay() {
    this.run(this.isWanted = !this.isWanted);
  }

  /** Playing calls this at the end of the film. */
  pause() {
    this.seek(0);
    this.animation = requestAnimationFrame(() => this.run(true));
  }

  draw(isForced = false) {
    if (!isForced && performance.now() - this.drawnAt < OPENING_FRAME) return;
    this.drawnAt = performance.now();
    super.draw(isForced);
  }

  drawStory() {
    update(byId("headline"), this.headline(""));
  }

  drawControls() {
    this.drawStory();
    byId("opening-icon").setAttribute("d", this.playIcon(this.isWanted));
    setLabel(byId("opening-play"), this.isWanted ? labels.pause : labels.play);
  }
}

/**
 * @param {Lesson} lesson
 * @param {string} number
 * @param {boolean} isDone
 */
function card(lesson, number, isDone) {
  const {title, about} = lesson.words[language];
  const marks = html("small", "", number, lesson.isExercise ? html("span", "badge", labels.exercise) : "",
    isDone ? html("span", "right", `✓ ${labels.done}`) : "");
  const link = html("a", "", marks, html("b", "", title), html("p", "", about));
  const target = new URLSearchParams({lesson: lesson.id});
  link.href = `#${target}`;
  link.onclick = event => { // in a frame with srcdoc, the browser would open the surrounding page
    if (event.ctrlKey || event.metaKey || event.shiftKey) return;
    event.preventDefault();
    go(target);
  };
  return html("li", "", link);
}

/** @returns {Set<Lesson>} */
function completedLessons() {
  const all = course.chapters.flat();
  const exercises = all.filter(lesson => lesson.isExercise);
  const shelves = Notebook.shelves(exercises.map(lesson => lesson.file));
  /** @type {(key: string) => boolean} */
  const isMarked = key => Boolean(kept.get(key));
  return new Set([
    ...exercises.filter((lesson, i) => shelves[i] && Notebook.on(shelves[i], Notebook.readersId(lesson)).read().solved),
    // Release 0.3.0 left out the title.
    ...all.filter(({id, title, isExercise}) => !isExercise && [`done ${id} ${title}`, `done ${id}`].some(isMarked)),
  ]);
}

function drawContents() {
  const heading = course.headings[language];
  const known = engine;
  const completed = completedLessons();
  byId("chapters").replaceChildren(...known ? [
    html("div", "answers",
      Object.assign(button(labels.free, () => go(new URLSearchParams(FREE_PLAY)), "primary"), {id: "free"}),
      button(labels.newCluster, () => askForCluster(known.call("words").ruleSets)),
      button(labels.fromLogs, () => go(new URLSearchParams({logs: FIRST_LOGS}))),
      button(labels.open, () => byId("file").click())),
    html("p", "", labels.freeAbout, " ", labels.dropHelp),
  ] : [html("p", "", labels.noEngine)], html("p", "about", heading.about));
  course.chapters.forEach((lessons, i) => {
    const cards = lessons.map((lesson, k) => card(lesson, `${i + 1}.${k + 1}`, completed.has(lesson)));
    byId("chapters").append(html("h2", "", heading.chapters[i].title), html("p", "", heading.chapters[i].about),
      html("ol", termClass(i + 1), ...cards));
  });
  document.title = byId("title").textContent = heading.title || "Raftarium";
}
