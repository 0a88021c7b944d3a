// SPDX-License-Identifier: MIT
// Saves the progress in this course as a file, and adds such a file to what the browser keeps.

const PROGRESS_FORMAT = 1;

/**
 * @typedef {{id: string, title: string, isDone: boolean, isToRepeat: boolean, replies: Record<string, KeptReply>,
 *            turns: Record<string, boolean>, attempts: Work[]}} SavedLesson
 * @typedef {{progress: number, student: string, place: string, lessons: SavedLesson[]}} SavedProgress
 */

/** Other students may have used this browser, and their attempts stay out of the file. */
function saveProgress() {
  const all = course.chapters.flat();
  const completed = progress.completed();
  const shelves = Notebook.shelves(all.map(lesson => lesson.isExercise ? lesson.file : ""));
  const lessons = all.map((lesson, i) => {
    const notebooks = shelves[i] ? [...shelves[i].same, ...shelves[i].similar] : [];
    const attempts = notebooks.filter(each => each.belongsTo(Notebook.readersId(lesson))).map(each => each.read())
      .map(({latest, solved, answers}) => ({latest, solved, answers}));
    return {id: lesson.id, title: lesson.title, isDone: completed.has(lesson), isToRepeat: progress.isToRepeat(lesson),
      replies: progress.repliesOf(lesson), turns: progress.turnsOf(lesson), attempts};
  });
  /** @type {SavedProgress} */
  const saved = {progress: PROGRESS_FORMAT, student: kept.get("student"), place: progress.keptPlace(), lessons};
  saveFile(labels.saveProgress, "raftarium-progress.json", JSON.stringify(saved), labels.progressAdvice);
}

/**
 * A file that was cut short is one too, so that it gets the right message.
 * @param {string} text
 */
function isProgressFile(text) {
  return /^\s*{\s*"progress"/.test(text);
}

/** @param {any} work */
function isSoundWork(work) {
  /** @type {(file: unknown) => boolean} */
  const isAttempt = file => typeof file === "string" && (!engine || Boolean(engine.call("identify", {file}).attempt));
  return isRecord(work) && isAttempt(work.latest) && (work.solved === "" || isAttempt(work.solved)) &&
    Array.isArray(work.answers) &&
    work.answers.every((/** @type {unknown} */ picks) => Array.isArray(picks) && picks.every(Number.isInteger));
}

/** @param {any} lesson */
function isSoundLesson(lesson) {
  return isRecord(lesson) && isRecord(lesson.replies) && isRecord(lesson.turns) && Array.isArray(lesson.attempts) &&
    Object.values(lesson.replies).every(isRecord) && lesson.attempts.every(isSoundWork);
}

/**
 * All of the file is checked before any of it is kept.
 * @param {string} text
 * @returns {SavedProgress | string} or the problem
 */
function readProgress(text) {
  let saved;
  try {
    saved = JSON.parse(text);
  } catch {
    return labels.damagedProgress;
  }
  if (saved.progress > PROGRESS_FORMAT) return labels.newerProgress;
  const isSound = saved.progress === PROGRESS_FORMAT && typeof saved.student === "string" &&
    typeof saved.place === "string" && Array.isArray(saved.lessons) && saved.lessons.every(isSoundLesson);
  return !isSound ? labels.damagedProgress : saved.lessons.some(lessonOfSaved) ? saved : labels.foreignProgress;
}

/** @param {SavedLesson} saved */
function lessonOfSaved({id, title}) {
  return course.chapters.flat().find(lesson => lesson.id === id && lesson.title === title);
}

/** @param {Work} work */
function addAttempt(work) {
  if (!engine) return;
  /** @type {Found} */
  const {file, varies, student} = engine.call("identify", {file: work.latest});
  const isSolved = engine.call("judge", {attempt: work.solved, normalized: Engine.normalized(student)}) === true;
  Notebook.receive(file, varies ? student : "", {...work, solved: isSolved ? work.solved : ""});
}

/** @param {SavedProgress} saved */
function addProgress({student, place, lessons}) {
  if (!kept.get("student")) kept.set("student", student);
  for (const saved of lessons) {
    const lesson = lessonOfSaved(saved);
    if (!lesson) continue;
    progress.add(lesson, saved);
    saved.attempts.forEach(addAttempt);
  }
  progress.addPlace(place);
  kept.protect();
  drawContents();
  notify(kept.refused.size > 0 ? labels.progressNotKept : labels.progressAdded);
}

/**
 * Returns the problem, if there is one. A link can bring the file along, so the reader is asked first.
 * @param {string} text
 * @param {boolean} isNewPage
 */
function openProgress(text, isNewPage) {
  const saved = readProgress(text);
  if (typeof saved === "string") return saved;
  const link = new URLSearchParams({contents: ""});
  remember(link, isNewPage);
  visit(link).then(() =>
    askFor(labels.openProgress, [html("p", "", labels.addsProgress)], labels.openProgress, () => addProgress(saved)));
}
