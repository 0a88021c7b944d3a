// SPDX-License-Identifier: MIT
// What the browser keeps for the page. All tabs share it, and so do all pages of a site, such as each week's homework.

const STORAGE_PREFIX = "raftarium ";

/** @param {unknown} value */
function isRecord(value) {
  return typeof value === "object" && value !== null && !Array.isArray(value);
}

const kept = {
  /**
   * What the browser has refused to store lasts until the page is closed. All else is read again each time, because
   * another tab may have changed it.
   * @type {Map<string, string>}
   */
  refused: new Map(),
  hasAskedToPersist: false,

  /**
   * Asks the browser not to evict the storage. Firefox then asks the reader, so this is called when the reader has just
   * done something worth keeping, never while the page loads, and only once. A refusal changes nothing.
   */
  protect() {
    if (this.hasAskedToPersist || !navigator.storage?.persist) return;
    this.hasAskedToPersist = true;
    navigator.storage.persist().catch(() => undefined);
  },

  /** @param {string} key */
  get(key) {
    if (this.refused.has(key)) return this.refused.get(key) || "";
    try {
      return localStorage.getItem(STORAGE_PREFIX + key) || "";
    } catch {
      return "";
    }
  },

  /**
   * Returns whether the browser has stored it.
   * @param {string} key
   * @param {string} value an empty one removes the key
   */
  set(key, value) {
    try {
      if (value) localStorage.setItem(STORAGE_PREFIX + key, value);
      else localStorage.removeItem(STORAGE_PREFIX + key);
      this.refused.delete(key);
      return true;
    } catch {
      this.refused.set(key, value);
      return false;
    }
  },

  /**
   * An object that is kept as JSON; empty if there is none.
   * @param {string} key
   * @returns {Record<string, any>}
   */
  record(key) {
    try {
      const value = JSON.parse(this.get(key));
      return isRecord(value) ? value : {};
    } catch {
      return {};
    }
  },

  /** @param {string} start */
  keys(start) {
    const keys = new Set(this.refused.keys());
    try {
      for (const key of Object.keys(localStorage))
        if (key.startsWith(STORAGE_PREFIX)) keys.add(key.slice(STORAGE_PREFIX.length));
    } catch {
      // There is nothing more to list.
    }
    return [...keys].filter(key => key.startsWith(start) && this.get(key)).sort();
  },
};

/**
 * `latest` and `solved` are submissions. The answers are apart from them, so that giving one never replaces a run.
 * @typedef {{latest: string, solved: string, answers: number[][]}} Work
 *
 * `stamp` stays the same until the work is discarded or exchanged for another.
 * @typedef {Work & {owner: string, stamp: string}} KeptWork
 *
 * The engine's description of a file.
 * @typedef {{file: string, studentsCopy: string, key: string, title: string, isExercise: boolean, varies: boolean,
 *            student: string, answers: number[][], attempt: string, error?: string}} Found
 *
 * @typedef {{key: string, same: Notebook[], similar: Notebook[]}} Shelf All notebooks for one exercise.
 */

/**
 * @param {string} attempt
 * @returns {string[]}
 */
function movesOf(attempt) {
  try {
    return JSON.parse(attempt).moves.map((/** @type {object} */ move) => JSON.stringify(move));
  } catch {
    return [];
  }
}

/**
 * @param {string} one
 * @param {string} other
 */
function haveSameMoves(one, other) {
  return String(movesOf(one)) === String(movesOf(other));
}

function newStamp() {
  return Date.now().toString(36) + Math.random().toString(36).slice(2, 8);
}

/**
 * One student's work on one exercise. Each student has one current notebook for it. Work that comes from elsewhere
 * and would replace some of that is set aside in a notebook of its own.
 */
class Notebook {
  /**
   * @param {string} key
   * @param {string} [owner] a student ID; empty for the reader's own work on an exercise that is the same for all
   */
  constructor(key, owner) {
    this.key = key;
    this.aside = key.startsWith("aside ") ? key.slice("aside ".length) : ""; // its name in a link
    this.owner = owner === undefined ? this.read().owner : owner;
  }

  /**
   * @param {string[]} files exercises
   * @returns {Shelf[]}
   */
  static shelves(files) {
    const all = [...kept.keys("work "), ...kept.keys("aside ")].map(key => new Notebook(key));
    /** @type {{key: string, same: number[], similar: number[]}[]} */
    const relations = engine ? engine.call("relate", {files, attempts: all.map(each => each.read().latest)}) : [];
    return relations.map(({key, same, similar}) =>
      ({key, same: same.map(i => all[i]), similar: similar.map(i => all[i])}));
  }

  /**
   * The owner's current notebook, which may still be empty.
   * @param {Shelf} shelf
   * @param {string} owner
   */
  static on(shelf, owner) {
    const key = `work ${shelf.key} ${Engine.normalized(owner)}`;
    const owned = shelf.same.filter(each => !each.aside && each.belongsTo(owner));
    return new Notebook((owned.find(each => each.key === key) || owned[0] || {key}).key, owner);
  }

  /** @param {{varies: boolean}} exercise */
  static readersId({varies}) {
    return varies ? kept.get("student") : "";
  }

  /**
   * Keeps work without replacing any, and returns the notebook that has it.
   * @param {string} exercise
   * @param {string} owner
   * @param {Work} work
   */
  static receive(exercise, owner, {latest, solved, answers}) {
    const [shelf] = Notebook.shelves([exercise]);
    const asides = shelf.same.filter(each => each.aside && each.belongsTo(owner));
    const fresh = new Notebook(`aside ${newStamp()}`, owner);
    return [Notebook.on(shelf, owner), ...asides, fresh].find(each => each.absorb({latest, solved, answers})) || fresh;
  }

  /**
   * @param {Found} found
   * @param {string} owner
   */
  static receiveFile({file, attempt, student, answers}, owner) {
    const isSolved = engine && engine.call("judge", {attempt, normalized: Engine.normalized(student)});
    return Notebook.receive(file, owner, {latest: attempt, solved: isSolved === true ? attempt : "", answers});
  }

  /**
   * Release 0.3.0 kept an attempt under its lesson's file name. Its pages may still be in use, so their keys stay,
   * and a mark says what has been read.
   */
  static receiveOlder() {
    for (const key of kept.keys("attempt ")) {
      const file = kept.get(key);
      const mark = String([...file].reduce((hash, letter) => Math.imul(hash, 31) + letter.charCodeAt(0) | 0, 0));
      if (!engine || kept.get(`received ${key}`) === mark) continue;
      /** @type {Found} */
      const found = engine.call("identify", {file});
      if (found.attempt && Notebook.receiveFile(found, found.varies ? found.student : "").isDurable())
        kept.set(`received ${key}`, mark);
    }
  }

  /** @param {string} student */
  belongsTo(student) {
    return Engine.normalized(student) === Engine.normalized(this.owner);
  }

  /**
   * @param {Lesson} lesson
   * @param {URLSearchParams} [start] other parts of the link
   */
  link(lesson, start) {
    const link = new URLSearchParams(start);
    link.set("lesson", lesson.id);
    if (!this.belongsTo(Notebook.readersId(lesson))) link.set("student", this.owner);
    if (this.aside) link.set("attempt", this.aside);
    return link;
  }

  /** @returns {KeptWork} */
  read() {
    const empty = {owner: "", stamp: "", latest: "", solved: "", answers: []};
    try {
      const work = {...empty, ...JSON.parse(kept.get(this.key) || "{}")};
      return {...work, answers: work.answers.map((/** @type {unknown} */ each) => each === null ? [] : [each].flat())};
    } catch {
      return empty;
    }
  }

  /**
   * Returns whether the browser has stored it.
   * @param {Partial<KeptWork>} changes
   */
  write(changes) {
    const work = {...this.read(), ...changes, owner: this.owner};
    // They are stored as in a submission, which the pages of earlier releases read too: null, 2 or [0, 2].
    const answers = work.answers.map(picks => picks.length > 1 ? picks : picks.length > 0 ? picks[0] : null);
    return kept.set(this.key, JSON.stringify({...work, answers, stamp: work.stamp || newStamp()}));
  }

  /**
   * Takes the work if it only repeats or continues what is here, and returns whether it does.
   * @param {Work} work
   */
  absorb(work) {
    const held = this.read();
    if (held.answers.some((picks, i) => picks.length > 0 && String(picks) !== String(work.answers[i]))) return false;
    const [ours, theirs] = [held.solved || held.latest, work.solved || work.latest];
    const isRepeated = Boolean(ours) && Boolean(held.solved) === Boolean(work.solved) &&
      haveSameMoves(ours, theirs) && (haveSameMoves(work.latest, theirs) || haveSameMoves(work.latest, held.latest));
    const moves = movesOf(theirs);
    const isContinued = !held.solved && movesOf(ours).every((move, i) => move === moves[i]);
    if (isRepeated || isContinued) this.write(isRepeated ? {answers: work.answers} : work);
    return isRepeated || isContinued;
  }

  /**
   * Returns false, and changes nothing, if the other's work would no longer be stored.
   * @param {Notebook} other
   */
  exchangeWith(other) {
    const [ours, theirs] = [this.read(), other.read()];
    if (theirs.latest && !this.write(theirs) && other.isDurable()) {
      this.write(ours);
      return false;
    }
    if (other.write(ours) && !theirs.latest) this.discard();
    return true;
  }

  /**
   * Only another solution replaces a solution.
   * @param {string} attempt
   * @param {boolean} isSolved
   */
  keep(attempt, isSolved) {
    return this.write(isSolved ? {latest: attempt, solved: attempt} : {latest: attempt});
  }

  /**
   * @param {number} place of the question
   * @param {number[]} picks
   */
  answer(place, picks) {
    const {answers} = this.read();
    while (answers.length < place) answers.push([]);
    answers[place] = picks;
    return this.write({answers});
  }

  /** Whether what is written here will still be there after the page is closed. */
  isDurable() {
    if (kept.get(this.key)) return !kept.refused.has(this.key);
    const typicalSize = 4000; // of a notebook, in characters
    const hasRoom = kept.set("probe", " ".repeat(typicalSize));
    kept.set("probe", "");
    return hasRoom;
  }

  discard() {
    kept.set(this.key, "");
  }
}
