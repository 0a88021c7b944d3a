// SPDX-License-Identifier: MIT
// What the browser keeps for the page. All tabs share it, and so do all pages of a site, such as each week's homework.
/* global Engine, engine */
/* exported kept, Notebook */
"use strict";

const STORAGE_PREFIX = "raftarium ";

const kept = {
  /**
   * What the browser has refused to store lasts until the page is closed. All else is read anew each time, because
   * another tab may have changed it.
   * @type {Map<string, string>}
   */
  refused: new Map(),

  /** @param {string} key */
  get(key) {
    if (this.refused.has(key)) return this.refused.get(key) || "";
    try {
      return localStorage.getItem(STORAGE_PREFIX + key) || "";
    } catch (error) {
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
    } catch (error) {
      this.refused.set(key, value);
      return false;
    }
  },

  /** @param {string} start */
  keys(start) {
    const keys = new Set(this.refused.keys());
    try {
      for (const key of Object.keys(localStorage))
        if (key.startsWith(STORAGE_PREFIX)) keys.add(key.slice(STORAGE_PREFIX.length));
    } catch (error) {
      // There is nothing more to list.
    }
    return [...keys].filter(key => key.startsWith(start) && this.get(key)).sort();
  },
};

/**
 * `latest` and `solved` are submissions. The answers are apart from them, so that giving one never replaces a run.
 * @typedef {{owner: string, latest: string, solved: string, answers: (number | null)[]}} Work
 *
 * The engine's description of a file.
 * @typedef {{file: string, studentsCopy: string, key: string, title: string, isExercise: boolean, varies: boolean,
 *            student: string, answers: (number | null)[], attempt: string, error?: string}} Found
 *
 * @typedef {{key: string, same: Notebook[], similar: Notebook[]}} Shelf All notebooks for one exercise.
 */

/** One student's work on one exercise. */
class Notebook {
  /**
   * @param {string} key
   * @param {string} [owner] a student ID; empty for the reader's own work on an exercise that is the same for all
   */
  constructor(key, owner) {
    this.key = key;
    this.owner = owner === undefined ? this.read().owner : owner;
  }

  /**
   * @param {string[]} files exercises
   * @returns {Shelf[]}
   */
  static shelves(files) {
    const all = kept.keys("work ").map(key => new Notebook(key));
    /** @type {{key: string, same: number[], similar: number[]}[]} */
    const relations = engine ? engine.call("relate", {files, attempts: all.map(each => each.read().latest)}) : [];
    return relations.map(({key, same, similar}) =>
      ({key, same: same.map(i => all[i]), similar: similar.map(i => all[i])}));
  }

  /**
   * The owner's notebook, which may still be empty.
   * @param {Shelf} shelf
   * @param {string} owner
   */
  static on(shelf, owner) {
    const key = `work ${shelf.key} ${Engine.normalized(owner)}`;
    const owned = shelf.same.filter(each => each.belongsTo(owner));
    return new Notebook((owned.find(each => each.key === key) || owned[0] || {key}).key, owner);
  }

  /** @param {{varies: boolean}} exercise */
  static readersId({varies}) {
    return varies ? kept.get("student") : "";
  }

  /**
   * Adds a submission to its owner's notebook.
   * @param {Found} found
   * @param {string} owner
   */
  static receive({file, attempt, student, answers}, owner) {
    const notebook = Notebook.on(Notebook.shelves([file])[0], owner);
    const isSolved = engine && engine.call("judge", {attempt, normalized: Engine.normalized(student)});
    return notebook.keep(attempt, isSolved === true) && notebook.answer(answers);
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
      if (found.attempt && Notebook.receive(found, found.varies ? found.student : ""))
        kept.set(`received ${key}`, mark);
    }
  }

  /** @param {string} student */
  belongsTo(student) {
    return Engine.normalized(student) === Engine.normalized(this.owner);
  }

  /** @returns {Work} */
  read() {
    const empty = {owner: "", latest: "", solved: "", answers: []};
    try {
      return {...empty, ...JSON.parse(kept.get(this.key) || "{}")};
    } catch (error) {
      return empty;
    }
  }

  /**
   * Returns whether the browser has stored it.
   * @param {Partial<Work>} changes
   */
  write(changes) {
    return kept.set(this.key, JSON.stringify({...this.read(), ...changes, owner: this.owner}));
  }

  /**
   * Only another solution replaces a solution.
   * @param {string} attempt
   * @param {boolean} isSolved
   */
  keep(attempt, isSolved) {
    return this.write(isSolved ? {latest: attempt, solved: attempt} : {latest: attempt});
  }

  /** @param {(number | null)[]} given questions without one keep their answers */
  answer(given) {
    const {answers} = this.read();
    given.forEach((answer, place) => {
      if (answer !== null) answers[place] = answer;
    });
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
