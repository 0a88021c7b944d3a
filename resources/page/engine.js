// SPDX-License-Identifier: MIT
// Talks to Raftarium's engine, which is the C++ of the desktop program as WebAssembly
// (raftcore/teaching/page/player.h).

/**
 * A request names its question in `ask`. `event` and `time` are the playhead, and a subject is spread into it.
 * Any reply can be `{error}`.
 *
 *     words                                            the page's labels, the rule sets, and examples of logs and votes
 *     position {logs, fast}                            the answers about a position
 *     demonstration {logs, show, index, term}          the file of a lesson that shows one of them
 *     identify {file}                                  a dropped file's scenario, and a submission's student
 *     relate {files, attempts}                         which submissions belong to each exercise
 *     judge {attempt, normalized}                      whether a submission solves its exercise
 *     lesson {file, texts, variant, student, attempt,  these open a run and return a piece of its film
 *     seed, link, ownFrom}, run {link},
 *     cluster {nodes, seed, rules}
 *     advance {time}, give {command | verb, values},   these change it and return a piece
 *     undo
 *     menu, forms, why {question, about}, fates, logs, these ask about it; `about` is an event
 *     goal
 *     scene {isTold, caption, highlight, isSlow,       its labels (scene.js)
 *     hasLogs, asksMe}
 *     seeAs {viewpoint, arriving, wayBack, columns,    what a node knows, and one of its steps (viewpoint.js)
 *     and those of scene}, ownStep {viewpoint, which}
 *     messages {width, height, em, told, showsFuture,  a sheet of Messages (sequence.js)
 *     isPlaying, hidden, action, item}
 *     decision {packet}, link, save, handIn {student, answers}
 *     playOut                                          runs a challenge to the end of its move, and through its ending
 *     trueRule                                         the file of a lesson that plays its moves under the true rule
 *     beginQuiz                                        what to say when Ask me is turned on
 *     findHarm {names, nodes}, findHint, search        these begin a search, and the last takes it one slice further
 *     verdictLink, challenge                           the link to a run's verdict; the moves at the playhead
 *     question {until}, answer {answer}, endQuiz       Ask me; the last two return the tally
 */
class Engine {
  /** @param {WebAssembly.Exports} exports */
  constructor(exports) {
    /** @type {any} */
    this.exports = exports;
    this.exports._initialize();
  }

  /** @param {string} packed */
  static async load(packed) {
    const module = await WebAssembly.compile(await unpack(packed).arrayBuffer());
    // The engine needs no system, but its C library imports one. It has no environment, and every file is closed.
    const badFile = 8;
    const system = new Proxy({}, {get: (_, name) => () => String(name).startsWith("environ") ? 0 : badFile});
    return new Engine((await WebAssembly.instantiate(module, {wasi_snapshot_preview1: system})).exports);
  }

  /** @param {number} size */
  buffer(size) {
    const address = this.exports.resize(size) >>> 0;
    return new Uint8Array(this.exports.memory.buffer, address, size);
  }

  /** @param {string} catalog packed */
  async speak(catalog) {
    const bytes = new Uint8Array(await unpack(catalog).arrayBuffer());
    this.buffer(bytes.length).set(bytes);
    this.exports.speak();
  }

  /**
   * @param {string} ask
   * @param {object} [details]
   * @returns {any}
   */
  call(ask, details) {
    const bytes = new TextEncoder().encode(JSON.stringify({...details, ask}));
    this.buffer(bytes.length).set(bytes);
    return JSON.parse(new TextDecoder().decode(this.buffer(this.exports.answer())));
  }

  /**
   * The same as course::normalizedId(), which needs Unicode tables that the engine lacks.
   * @param {string} id
   */
  static normalized(id) {
    /** @type {(letter: string) => string} */
    const fold = letter => {
      if (/\p{Script=Cherokee}/u.test(letter)) return letter.toUpperCase();
      const forms = letter === "ı" ? [] : [letter.toUpperCase().toLowerCase(), letter.toLowerCase()];
      return forms.find(form => [...form].length === 1) || letter;
    };
    return [...id.normalize("NFKC").split(/\p{White_Space}+/u).filter(Boolean).join(" ")].map(fold).join("");
  }
}
