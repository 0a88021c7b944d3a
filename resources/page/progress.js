// SPDX-License-Identifier: MIT
// Where the reader is in the course, and what is done or to be repeated. It follows app/window/scenarios/syllabus.cpp.
/* global Notebook, course, filled, kept, labels, language, notify */
/* exported progress */
"use strict";

/** @typedef {{lesson: Lesson, number: string, chapter: number, stop?: Stop}} Item Only the path has stops. */

const progress = {
  /** @type {Lesson | undefined} */
  lesson: undefined, // that is open
  isOnPath: false,
  hasWarned: false,

  /**
   * @param {boolean} ofPath
   * @returns {Item[]}
   */
  items(ofPath) {
    const all = course.chapters.flatMap((lessons, chapter) =>
      lessons.map((lesson, k) => ({lesson, chapter, number: `${chapter + 1}.${k + 1}`})));
    return !ofPath ? all : course.path.flatMap((stop, k) =>
      all.filter(({lesson}) => lesson.id === stop.id).map(item => ({...item, stop, number: String(k + 1)})));
  },

  /** @param {Item} item */
  linkTo({lesson, stop}) {
    return new URLSearchParams({lesson: lesson.id, ...stop ? {path: "1"} : {}});
  },

  /**
   * @param {string} mark
   * @param {Lesson} lesson
   */
  keyOf(mark, {id, title}) {
    return `${mark} ${id} ${title}`;
  },

  /** The pages of a site share their storage, so a course is known by its first lesson and its length. */
  placeKey() {
    const lessons = course.chapters.flat();
    return this.keyOf(`place ${lessons.length}`, lessons[0]);
  },

  /**
   * Another variant or a later place of a lesson continues it.
   * @param {Lesson} lesson
   * @param {URLSearchParams} link
   */
  enter(lesson, link) {
    this.isOnPath = (link.has("path") || (this.isOnPath && lesson === this.lesson)) &&
      this.items(true).some(item => item.lesson === lesson);
    this.lesson = lesson;
    if (!["variant", "step", "t", "event"].some(name => link.has(name))) kept.set(this.keyOf("answers", lesson), "");
  },

  /**
   * The open lesson, or one after it.
   * @returns {Item | undefined}
   */
  item(step = 0) {
    const items = this.items(this.isOnPath);
    const at = items.findIndex(item => item.lesson === this.lesson);
    return at < 0 ? undefined : items[at + step];
  },

  /** The open lesson's stop, if it is played on the path. */
  stop() {
    const item = this.item();
    return item && item.stop;
  },

  /**
   * The variant that the stop plays after this one, if there is one.
   * @param {string} variant
   * @returns {string | undefined}
   */
  variantAfter(variant) {
    const stop = this.stop();
    const inTurn = ["standard", ...stop ? stop.variants : []];
    return inTurn.includes(variant) ? inTurn[inTurn.indexOf(variant) + 1] : undefined;
  },

  standing() {
    const item = this.item();
    if (!item || course.chapters.flat().length < 2) return "";
    return item.stop ? filled(labels.placeOnPath, item.number, course.path.length, item.stop.minutes)
      : filled(labels.placeInCourse, item.number, course.headings[language].chapters[item.chapter].title);
  },

  /**
   * @param {URLSearchParams} link
   * @param {boolean} isOver Then the next lesson is the place.
   */
  notePlace(link, isOver) {
    const next = this.item(1);
    if (!this.item() || kept.set(this.placeKey(), String(!isOver ? link : next ? this.linkTo(next) : ""))) return;
    if (this.hasWarned || !next || (this.lesson && this.lesson.isExercise)) return; // That has its own warning.
    this.hasWarned = true;
    notify(labels.progressNotKept);
  },

  /**
   * @param {Lesson} lesson
   * @param {boolean} isRight at the first try
   * @param {string} [review] the id of a lesson that a wrong answer marks too
   */
  noteAnswer(lesson, isRight, review) {
    const key = this.keyOf("answers", lesson);
    kept.set(key, isRight ? kept.get(key) || "right" : "missed");
    for (const missed of isRight ? [] : [lesson, ...course.chapters.flat().filter(({id}) => id === review)])
      kept.set(this.keyOf("repeat", missed), "1");
  },

  /** @param {Lesson} lesson */
  complete(lesson) {
    kept.set(this.keyOf("done", lesson), "1");
    if (kept.get(this.keyOf("answers", lesson)) === "right") kept.set(this.keyOf("repeat", lesson), "");
  },

  /** @param {Lesson} lesson */
  isToRepeat(lesson) {
    return Boolean(kept.get(this.keyOf("repeat", lesson)));
  },

  /** @returns {Set<Lesson>} */
  completed() {
    const all = course.chapters.flat();
    const exercises = all.filter(lesson => lesson.isExercise);
    const shelves = Notebook.shelves(exercises.map(lesson => lesson.file));
    return new Set([
      ...exercises.filter((each, i) => shelves[i] && Notebook.on(shelves[i], Notebook.readersId(each)).read().solved),
      // Release 0.3.0 left out the title.
      ...all.filter(each => !each.isExercise && (kept.get(this.keyOf("done", each)) || kept.get(`done ${each.id}`))),
    ]);
  },

  /**
   * The kept place, or else the first lesson that is still to be done.
   * @param {Set<Lesson>} completed
   */
  placeToContinue(completed) {
    const link = new URLSearchParams(kept.get(this.placeKey()));
    const all = [...this.items(true), ...this.items(false)];
    // A lesson that has left the path is no place on it.
    const left = this.items(link.has("path")).find(({lesson}) => lesson.id === link.get("lesson"));
    const item = left || all.find(({lesson}) => !completed.has(lesson) || this.isToRepeat(lesson)) || all[0];
    return {item, link: left ? link : this.linkTo(item), hasBegun: Boolean(left) || completed.size > 0,
      isRepetition: !left && this.isToRepeat(item.lesson)};
  },
};
