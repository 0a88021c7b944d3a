// SPDX-License-Identifier: MIT
// Where the reader is in the course, and what is done or to be repeated. It follows app/window/scenarios/syllabus.cpp.

/** @typedef {{lesson: Lesson, number: string, chapter: number, stop?: Stop}} Item Only the path has stops. */

const BEING_REPEATED = "again"; // The mark Repeat then goes at the lesson's end, unless a miss has set it again.
const PAST_THE_END = "over"; // the place after the last stop

const progress = {
  /** @type {Lesson | undefined} */
  lesson: undefined, // that is open
  isOnPath: false,
  scoreLink: "", // to the test whose score has sent the reader to this lesson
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

  /**
   * A lesson that is to be repeated asks its questions again.
   * @param {Item} item
   */
  linkTo({lesson, stop}) {
    return new URLSearchParams({lesson: lesson.id, ...stop ? {path: "1"} : {},
      ...this.isToRepeat(lesson) ? {again: "1"} : {}});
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

  /** A course that has got more or fewer lessons takes over the place that it had before. */
  keptPlace() {
    const name = this.keyOf("", course.chapters.flat()[0]);
    const former = kept.keys("place ").find(key => key.replace(/^place \d+/, "") === name);
    return kept.get(this.placeKey()) || (former ? kept.get(former) : "");
  },

  /**
   * Another variant or a later place of a lesson continues it. A score is discarded only on purpose.
   * @param {Lesson} lesson
   * @param {URLSearchParams} link
   * @param {Story} story
   */
  enter(lesson, link, story) {
    const continues = lesson === this.lesson && ["variant", "step"].some(name => link.has(name));
    this.isOnPath = (link.has("path") || (this.isOnPath && lesson === this.lesson)) &&
      this.items(true).some(item => item.lesson === lesson);
    this.scoreLink = link.get("from") || (continues ? this.scoreLink : "");
    this.lesson = lesson;
    if (link.has("again") && this.isToRepeat(lesson) && !hasScore(story)) this.restart(lesson);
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
    return item?.stop;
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

  /** The lessons that the place moves through: the path, if the course has one. */
  mainItems() {
    return this.items(course.path.length > 0);
  },

  /**
   * @param {URLSearchParams} link
   * @param {boolean} isOver Then the next lesson is the place.
   */
  notePlace(link, isOver) {
    if (!this.item() || this.scoreLink || this.isOnPath !== (course.path.length > 0)) return;
    const next = this.item(1);
    // An exercise has a warning of its own.
    this.keep(this.placeKey(), String(!isOver ? link : next ? this.linkTo(next) : PAST_THE_END),
      Boolean(next && this.lesson && !this.lesson.isExercise));
  },

  /**
   * @param {string} key
   * @param {string} value
   */
  keep(key, value, warns = true) {
    if (kept.set(key, value) || this.hasWarned || !warns) return;
    this.hasWarned = true;
    notify(labels.progressNotKept);
  },

  /**
   * @param {Lesson} lesson
   * @returns {Record<string, KeptReply>} by the keys of their captions
   */
  repliesOf(lesson) {
    return kept.record(this.keyOf("replies", lesson));
  },

  /**
   * A miss marks the lesson, and also the lesson that the question reviews.
   * @param {Lesson} lesson
   * @param {string} key of the caption
   * @param {Reply} reply
   */
  noteReply(lesson, key, reply) {
    const replies = this.repliesOf(lesson);
    const isNewMiss = reply.firstTry === "missed" && !(replies[key] && replies[key].firstTry);
    this.keep(this.keyOf("replies", lesson), JSON.stringify({...replies, [key]: reply.state()}));
    const reviewed = course.chapters.flat().filter(({id}) => id === reply.question.review);
    for (const missed of isNewMiss ? [lesson, ...reviewed] : []) kept.set(this.keyOf("repeat", missed), "1");
    kept.protect();
  },

  /**
   * @param {Lesson} lesson
   * @returns {Record<string, boolean>} It has the keys of the captions whose turns were taken.
   */
  turnsOf(lesson) {
    return kept.record(this.keyOf("turns", lesson));
  },

  /**
   * @param {Lesson} lesson
   * @param {string} key of the caption
   */
  noteTurn(lesson, key) {
    this.keep(this.keyOf("turns", lesson), JSON.stringify({...this.turnsOf(lesson), [key]: true}));
    kept.protect();
  },

  /**
   * Opens the questions again. The turns stay taken.
   * @param {Lesson} lesson
   */
  restart(lesson) {
    kept.set(this.keyOf("replies", lesson), "");
    if (this.isToRepeat(lesson)) kept.set(this.keyOf("repeat", lesson), BEING_REPEATED);
  },

  /** @param {Lesson} lesson */
  complete(lesson) {
    kept.set(this.keyOf("done", lesson), "1");
    if (kept.get(this.keyOf("repeat", lesson)) === BEING_REPEATED) kept.set(this.keyOf("repeat", lesson), "");
  },

  /**
   * Adds what a file says about a lesson. Where both have an answer or have completed it, this browser decides.
   * @param {Lesson} lesson
   * @param {SavedLesson} saved
   */
  add(lesson, {isDone, isToRepeat, replies, turns}) {
    if (isToRepeat && !kept.get(this.keyOf("done", lesson))) kept.set(this.keyOf("repeat", lesson), "1");
    if (isDone) kept.set(this.keyOf("done", lesson), "1");
    const ours = Object.entries(this.repliesOf(lesson)).filter(([key, reply]) => reply.firstTry || !replies[key]);
    const merged = {replies: {...replies, ...Object.fromEntries(ours)}, turns: {...turns, ...this.turnsOf(lesson)}};
    for (const [mark, record] of Object.entries(merged))
      if (Object.keys(record).length > 0) kept.set(this.keyOf(mark, lesson), JSON.stringify(record));
  },

  /**
   * Takes a place from a file, unless the reader has come further here.
   * @param {string} place
   */
  addPlace(place) {
    /** @type {(each: string) => number} */
    const rank = each => each === PAST_THE_END ? Infinity
      : this.mainItems().findIndex(({lesson}) => lesson.id === new URLSearchParams(each).get("lesson"));
    if (rank(place) >= Math.max(rank(this.keptPlace()), 0)) kept.set(this.placeKey(), place);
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
    const link = new URLSearchParams(this.keptPlace());
    const all = [...this.items(true), ...this.items(false)];
    // Release 0.9.0 also kept places off the path. A lesson that has left the path is no place on it either.
    const left = this.mainItems().find(({lesson, stop}) =>
      lesson.id === link.get("lesson") && link.has("path") === Boolean(stop));
    const item = left || all.find(({lesson}) => !completed.has(lesson) || this.isToRepeat(lesson)) || all[0];
    return {item, link: left ? link : this.linkTo(item), hasBegun: Boolean(left) || completed.size > 0,
      isRepetition: !left && this.isToRepeat(item.lesson)};
  },
};
