// SPDX-License-Identifier: MIT
// Chooses the sentence while a run plays, and how long it stays. It follows ui/events/headline.cpp.

class Narration {
  /**
   * @param {Film} film
   * @param {number} frame Its latest headline is shown.
   */
  constructor(film, frame) {
    this.film = film;
    this.seen = countWhile(film.sentences, row => row[0] <= frame);
    let i = this.seen - 1;
    while (i >= 0 && film.sentences[i][3] === 0) --i;
    /** @type {number[] | undefined} */
    this.newest = film.sentences[i];
    this.shown = this.newest;
    /** @type {number[] | undefined} */
    this.key = undefined; // a key moment that waits for its turn
    /** @type {number[][]} */
    this.commits = []; // of the user's entries, which wait too
    this.firstCommitted = 0; // if several of them share the sentence
    this.readUntil = 0; // These are times of the page's clock.
    this.staysUntil = 0;
    this.lingersUntil = 0;
  }

  /**
   * Only a command or a violation cuts a sentence short, and nothing displaces a commit of the user's entry.
   * @param {number} frame
   * @param {number} now
   * @param {boolean} mayLinger
   */
  advance(frame, now, mayLinger) {
    const {sentences, style} = this.film;
    for (; this.seen < sentences.length && sentences[this.seen][0] <= frame; ++this.seen) {
      const row = sentences[this.seen];
      const [at, , , weight, reading, isKey, isUrgent, committed] = row;
      if (weight === 0) continue;
      this.newest = row;
      if (committed) this.commits.push(row);
      if (isUrgent && !(this.shown && this.shown[7])) this.readUntil = this.staysUntil = this.lingersUntil = 0;
      if (isKey && mayLinger && (!this.key || this.key[0] === at))
        [this.key, this.lingersUntil] = [row, Math.max(now, this.readUntil) + reading];
    }
    const commit = this.commits[this.commits.length - 1];
    const next = this.key || commit || this.newest;
    if (!next || next === this.shown || now < (this.key ? this.readUntil : this.staysUntil)) return;
    this.firstCommitted = next === commit && this.commits.length > 1 ? this.commits[0][7] : 0;
    this.commits.splice(0, this.commits.indexOf(next) + 1);
    this.readUntil = now + next[4];
    this.staysUntil = this.readUntil + (this.key ? style.keyMomentStays : 0);
    [this.shown, this.key] = [next, undefined];
  }

  /** @param {number[]} row the one that is shown */
  wordsOf(row) {
    const {texts} = this.film;
    const rest = this.firstCommitted ? filled(labels.commitsRange, this.firstCommitted, row[8]) : texts[row[2]];
    return `${texts[row[1]]} ${rest}.`.trimStart().replace(/^./, x => x.toUpperCase());
  }
}
