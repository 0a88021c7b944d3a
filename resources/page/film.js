// SPDX-License-Identifier: MIT
// The data that raftcore/teaching/page writes, and how to look things up in it. The player knows no rule of Raft.

/**
 * Times are in microseconds. In a row of numbers, a text is a position in `texts`, a node is a position in `nodes`,
 * and -1 means none or unknown.
 * @typedef {number[][]} Track Rows that begin with the frame from which they hold.
 *
 * @typedef {object} FilmNode
 * @property {string} name its id
 * @property {string} label what the reader sees
 * @property {Track} state CSS classes, status, term, values, role, vote, 1 if its ring is a button,
 *     its note, and what only the viewer knows of it
 * @property {Track} facts votedFor, lastApplied, and then each follower with its nextIndex and matchIndex
 * @property {Track} timer length (0 if it is not set), start
 * @property {Track} log first, last, committed and durable index, and the last one in its snapshot
 * @property {Track} entries index, term, contents, the same in short, title
 * @property {Track} overwrites for each entry that was removed its index, term, short contents and description
 * @property {Track} commits the number of entries
 * @property {Map<number, Track>} cells `entries` by index, added by extend()
 *
 * @typedef {object} Film A film arrives in pieces, in which frames, times and events are stored as differences.
 * @property {number[]} times of the frames
 * @property {number[]} events the last one of each frame
 * @property {number} end
 * @property {number} delay how long a message usually travels
 * @property {boolean} hasLogs
 * @property {string[]} texts
 * @property {FilmNode[]} nodes
 * @property {number[][]} packets first frame, number of frames, sender, receiver, shape, description, term, 1 if lost,
 *     time of sending, id, name, meaning, the numbers of entries that it shows and does not show, for each one that it
 *     shows its index, term and 1 if committed, and then pairs of the time since sending and the percentage of the way
 * @property {number[][]} open the packets that are in flight at the end
 * @property {Track} summary leader, term, commit index, violations, and whether the cluster can commit
 *     (0 yes, 1 no, 2 unknown) with its headline and reason, and 1 while elections are by hand
 * @property {Track} cuts for each link with a fault of its own: its two ends, and "cut", "held" or "impaired"
 * @property {Track} violated the index at which a property was violated, or else 0
 * @property {Track} voteTable the number of columns in Votes, and the notice that stands in for none
 * @property {Track} voteColumns a column's position, and as JSON its VoteHead, its outcome and each node's VoteCell
 * @property {Track[]} columns `voteColumns` by position, added by extend()
 * @property {Track} race title, notice, the time of a full bar, and for each node why it has no bar, or else 0
 * @property {Track} nextTimeouts the nodes whose timers end first
 * @property {Track} electionFocus 1 if an election is the focus in slow motion, and 1 if it is at speed
 * @property {Track} cards those parts of a Scene, as JSON. Only a film without an engine has scenes.
 * @property {Track} usual the other parts, for the usual focus
 * @property {Track} captions a caption's number, and the parts for its focus; -1 is the usual part
 * @property {Track} sentences subject, the rest, and 1 for a headline or 2 for a violation. These two go on with the
 *     milliseconds to read them, 1 for a key moment, 1 if they must not wait, and the range of a commit that includes
 *     an entry of the user.
 * @property {Track} steps at the end of each: its sentence, its reasons, its node, and the parts for its focus
 * @property {number[][]} requests the description of an AppendEntries, and its Strip while it is in flight
 * @property {Sheet[]} [sheets] of Messages, one after the other. Only a film without an engine has them.
 * @property {Record<string, number>} style the constants of the same names in raftcore/analysis/narration
 *
 * @typedef {{text: string, why: string, right: number[], isMultiple?: boolean, review?: string, answers: {text: string,
 *            why: string, plays?: string, node?: string, index?: number, term?: number}[]}} Question
 * @typedef {{event: number, time: number, text: string, why: string, action: string, highlight: string[],
 *            key: string, turn?: Turn, entry?: number, show?: string[], seeAs?: string,
 *            still?: Still, question?: Question, way: number[][],
 *            majorities?: string[][], sheet?: string[][], view?: string, stage?: string, messages?: Sheet}} Caption
 *     The browser keeps its answer and its turn under its key.
 *     The way to it has the members of each WayLeg: event, time, travel, rest, and 1 if its step is told.
 * @typedef {{goal: string[], hints: string[], questions: Question[], moves: number, allowed: string, varies: boolean,
 *            commands: {kind: string, title: string}[], event: number, time: number, entry: string,
 *            keepsEntry: boolean, allowsWhy: boolean, lines?: Deviation[]}} Exercise Only a challenge has lines.
 * @typedef {{title: string, about?: string, moral?: string, variant?: string, showsValues?: boolean,
 *            returnsTo?: number, opensAt?: number, seed?: number, view?: string, isTrueRule?: boolean, mark?: Mark,
 *            variants: {id: string, title: string, about?: string}[], captions: Caption[], exercise?: Exercise}} Story
 *     A variant that a wrong answer plays returns to that question's caption. Only a practice has a seed.
 *     The lesson that plays a challenge's moves under the true rule ends with a mark on the node that stops them.
 * @typedef {{film: Film, story?: Story, isNew?: boolean, isLive?: boolean, ownFrom?: number}} Piece
 *
 * @typedef {{id: string, title: string, file: string, isExercise: boolean, isChallenge?: boolean, varies: boolean,
 *            studentsCopy?: string, films: Record<string, string>, link?: URLSearchParams,
 *            words: Record<string, {title: string, about: string, texts: string}>}} Lesson An opened file has the copy,
 *     and a lesson about a position or a verdict has the link.
 * @typedef {{title: string, about: string}} Heading
 * @typedef {{id: string, minutes: number, isSelfPaced: boolean, variants: string[]}} Stop
 *     On a self-paced stop, only the captions speak.
 * @typedef {{chapters: Lesson[][], path: Stop[], opening?: Lesson,
 *            headings: Record<string, Heading & {chapters: Heading[]}>}} Course
 *
 * @typedef {{node?: string, to?: string, index?: number, packet?: number, about?: number}} Subject
 * @typedef {{node: string, label: string}} Mark
 * @typedef {{film: Film, frame: number, time: number, highlight: string[], sender?: string, selected: Subject,
 *            shows: (part: string) => boolean, speed: number, isSlow: boolean, isAsking?: boolean, step?: number[],
 *            choices?: Choice[], hasOpenHomework?: boolean,
 *            fates?: Record<string, [number, string, string][]>, viewpoint?: string, majorities?: string[][],
 *            isSelfPaced?: boolean, mark?: Mark, caption?: number, entry?: number}} Moment
 *     At a caption, `caption` is its number from 1. It may be about the entry at an index.
 *     The speed is the chosen one, even while the run is paused. It is 0 at a step or a caption.
 *     While the lesson asks a question, nothing says who has a majority or can commit.
 * @typedef {Moment & {scene: Scene}} View
 */

/**
 * How many items at the beginning of a sorted list pass the test.
 * @template T
 * @param {T[]} items
 * @param {(item: T) => boolean} test
 */
function countWhile(items, test) {
  let low = 0;
  for (let high = items.length; low < high;) {
    const middle = (low + high) >> 1;
    if (test(items[middle])) low = middle + 1;
    else high = middle;
  }
  return low;
}

/**
 * The values in force at a frame; empty before the first row.
 * @param {Track} track
 * @param {number} frame
 */
function rowAt(track, frame) {
  return (track[countWhile(track, row => row[0] <= frame) - 1] || []).slice(1);
}

/** @param {string} base64 of a zlib stream */
function unpack(base64) {
  const letters = atob(base64);
  const bytes = new Uint8Array(letters.length);
  for (let i = 0; i < letters.length; ++i) bytes[i] = letters.charCodeAt(i);
  return new Response(new Blob([bytes]).stream().pipeThrough(new DecompressionStream("deflate")));
}

/**
 * Adds a piece to a film, or makes a film of it.
 * @param {Film | undefined} before
 * @param {Film} piece
 */
function extend(before, piece) {
  /** @type {Film} */
  const film = before || {...piece, times: [], events: [], texts: [], nodes: [], packets: [], summary: [], cuts: [],
    violated: [], cards: [], usual: [], captions: [], sentences: [], steps: [], requests: [], voteTable: [],
    voteColumns: [], columns: [], race: [], nextTimeouts: [], electionFocus: []};
  film.end = piece.end;
  if (!piece.times) return film;
  piece.times.forEach((time, i) => {
    film.times.push((film.times.at(-1) ?? 0) + time);
    film.events.push((film.events.at(-1) ?? 0) + piece.events[i]);
  });
  for (const text of piece.texts) film.texts.push(text);
  /** @type {(track: Track, rows: Track) => Track} */
  const append = (track, rows) => {
    for (const row of rows) {
      row[0] += track.at(-1)?.[0] ?? 0;
      track.push(row);
    }
    return track;
  };
  for (const name of /** @type {const} */ (["packets", "summary", "cuts", "violated", "cards", "usual", "captions",
    "sentences", "steps", "voteTable", "voteColumns", "race", "nextTimeouts", "electionFocus"]))
    append(film[name], piece[name]);
  for (const row of piece.voteColumns) (film.columns[row[1]] ??= []).push(row);
  for (const row of piece.requests) film.requests.push(row);
  film.open = append([], piece.open);
  for (const row of [...piece.packets, ...piece.open]) row[8] += film.times[row[0]];
  piece.nodes.forEach((news, i) => {
    const node = film.nodes[i] ??= {name: news.name, label: news.label, state: [], facts: [], timer: [], log: [],
      entries: [], overwrites: [], commits: [], cells: new Map()};
    for (const name of /** @type {const} */ (["state", "facts", "timer", "log", "entries", "overwrites", "commits"]))
      append(node[name], news[name]);
    for (const row of news.entries) node.cells.set(row[1], [...node.cells.get(row[1]) || [], row]);
  });
  return film;
}

/**
 * The packets that are in flight in a frame, or were lost or delivered entries just before it.
 * @param {Film} film
 * @param {number} frame
 */
function packetsAt({packets, open, times, delay}, frame) {
  const found = [];
  for (let i = countWhile(packets, row => times[row[0] + row[1]] + delay < times[frame]); i < packets.length; ++i) {
    const row = packets[i];
    if (row[0] <= frame && (frame < row[0] + row[1] || row[7] || row[12] > 0)) found.push(row);
  }
  return found.concat(open.filter(row => row[0] <= frame));
}

/**
 * What has just happened to a node's log. The strength of a mark is a function of time that falls from 1 to 0.
 * @param {View} view
 * @param {FilmNode} node
 */
function newsAt({film, frame, time, speed, isSlow}, node) {
  /** @type {(track: Track, stay: number) => {values: number[], strength: (now: number) => number}} */
  const latest = (track, stay) => {
    const [at, ...values] = track[countWhile(track, row => row[0] <= frame) - 1] || [0];
    /** @type {(now: number) => number} */
    const strength = now => Math.max(0, Math.min(1, (1 - (now - film.times[at]) / stay) / film.style.fadingShare));
    return {values: strength(time) > 0 ? values : [], strength};
  };
  const overwrite = latest(node.overwrites, Math.max(film.style.overwriteStays, 2e6 * speed));
  const overwritten = [];
  while (overwrite.values.length > 0) {
    const [index, term, words, about] = overwrite.values.splice(0, 4);
    overwritten.push({index, term, words, about: film.texts[about]});
  }
  const commit = latest(isSlow ? node.commits : [], film.style.commitStays);
  const committed = rowAt(node.log, frame)[2];
  return {overwritten, overwriteStrength: overwrite.strength, commitStrength: commit.strength,
    isJustCommitted: (/** @type {number} */ index) => index <= committed && index > committed - commit.values[0]};
}

/** @param {number} term */
function termClass(term) {
  return term > 0 ? `t${(term - 1) % 8 + 1}` : "t0";
}

/** @param {number} time */
function seconds(time) {
  return `${(time / 1e6).toFixed(3)} s`;
}

/**
 * @param {string} text with %1, %2, …
 * @param {(string | number)[]} values
 */
function filled(text, ...values) {
  return text.replace(/%(\d)/g, (_, place) => String(values[place - 1]));
}
