// SPDX-License-Identifier: MIT
// Which labels the picture and the logs have. scene::sceneOf() decides that: the engine asks it for the playhead, and
// the film of a page without an engine has its answers for the usual focus, each step and each caption.

/**
 * A node is a position in the film's nodes.
 * @typedef {{what: string, state: string, look: string, node: number, askedAt: number, stays: number}} Asked
 * @typedef {{label: string, look: string, nodes: number[]}} Side
 * @typedef {{name: string, title: string, verdict: string, look: string, nodes: number[]}} Center
 * @typedef {{one: number, other: number, delay: string, about: string, look: string, isEven: boolean}} Pair
 * @typedef {{title: string, from: string, to: string, verdict: string, check: string, conflict: string,
 *            previous: number, terms: number[]}} Strip An AppendEntries. `terms` begins with prevLogTerm.
 *
 * @typedef {object} Scene
 * @property {[string, string][]} notices the id of an element, and its words
 * @property {Asked[]} requests
 * @property {{places: number[], sides: Side[]}} partition with the place of each node on the ring
 * @property {{all: Center[], pairs: Pair[]}} centers
 * @property {Seats[]} seats
 * @property {VoteArrow[]} arrows
 * @property {[number, string][]} notes of nodes
 * @property {[number, number, string, boolean][]} names of packets: sender, receiver, words, and whether it is lost
 * @property {Strip | null} strip
 * @property {[string, string][]} logNotes CSS classes and words
 * @property {number[][]} marks a follower, its nextIndex and its matchIndex
 * @property {[number, number[]] | null} counted an index, and the nodes whose copies the leader counts
 */

const CARD_PARTS = ["notices", "requests", "partition", "centers", "seats"];
const FOCUS_PARTS = ["notes", "names", "strip", "logNotes", "marks", "counted", "arrows"];
const NO_LOG_LABELS = {strip: null, logNotes: [], marks: [], counted: null};

/**
 * A film cannot know what will be selected. So this gives it at most the two labels that the cards leave to any focus.
 * @param {Moment} view
 * @returns {Partial<Scene> | undefined}
 */
function labelsOfSelection({film, frame, selected}) {
  const {nodes, texts} = film;
  const flying = packetsAt(film, frame).filter(row => row[1] < 0 || frame < row[0] + row[1]);
  const packet = flying.find(row => row[9] === selected.packet);
  /** @type {(row: number[]) => [number, number, string, boolean]} */
  const nameOf = row => [row[2], row[3], texts[row[10]], false];
  if (packet) {
    const [, request] = film.requests.find(row => row[0] === packet[5]) || [];
    const [from, to] = [nodes[packet[2]].name, nodes[packet[3]].name];
    const strip = request && JSON.parse(texts[request]);
    const title = strip ? filled(strip.title, nodes[packet[2]].label, nodes[packet[3]].label) : "";
    return {names: [nameOf(packet)], strip: strip && {...strip, from, to, title}};
  }
  const [node, other] = [selected.node, selected.to].map(name => nodes.findIndex(each => each.name === name));
  if (node < 0) return undefined;
  if (other >= 0) {
    return {names: [[node, other], [other, node]].flatMap(([from, to]) =>
      flying.filter(row => row[2] === from && row[3] === to).slice(0, 1).map(nameOf))};
  }
  const [note, [leader]] = [rowAt(nodes[node].state, frame)[7], rowAt(film.summary, frame)];
  const progress = leader < 0 ? [] : rowAt(nodes[leader].facts, frame).slice(2);
  const marks = progress.flatMap((peer, i) =>
    i % 3 === 0 && peer !== leader && [leader, peer].includes(node) ? [progress.slice(i, i + 3)] : []);
  return {notes: note ? [[node, texts[note]]] : [], marks,
    logNotes: marks.length > 0 ? [["progress", filled(labels.keepsMarks, nodes[leader].label)]] : []};
}

/**
 * @param {Moment} view
 * @returns {Scene}
 */
function recordedScene(view) {
  const {film, frame, step, isSlow} = view;
  /** @type {(names: string[], row: number[]) => any} */
  const read = (names, row) => Object.fromEntries(names.map((name, i) =>
    [name, JSON.parse(film.texts[row[i]] || "[]")]));
  const cards = read(CARD_PARTS, rowAt(film.cards, frame));
  const chosen = labelsOfSelection(view);
  if (chosen) return {...cards, ...read(FOCUS_PARTS, rowAt(film.usual, frame)), notes: [],
    names: [], ...NO_LOG_LABELS, ...chosen};
  const caption = film.captions.slice(countWhile(film.captions, row => row[0] < frame))
    .find(row => row[0] === frame && row[1] === view.caption);
  const own = step && step[0] === frame ? step.slice(4) : caption ? caption.slice(2) : [];
  const parts = rowAt(film.usual, frame).map((usual, i) => own[i] >= 0 ? own[i] : usual);
  /** @type {Scene} */
  const scene = {...cards, ...read(FOCUS_PARTS, parts)};
  // The film has the scenes of slow motion. At speed, only what lasts can be read.
  const isStuck = rowAt(film.summary, frame)[4] === 1;
  return isSlow ? scene : {...scene, names: [], ...NO_LOG_LABELS,
    logNotes: scene.logNotes.filter(([look]) => look.includes(isStuck ? "count" : "blocked"))};
}

/**
 * Leaves out what the lesson has not introduced yet, and what would answer its question.
 * @param {Scene} scene
 * @param {Moment} view
 * @returns {Scene}
 */
function withoutAnswers(scene, {shows, isAsking, entry}) {
  const counted = entry || (shows("everything") && !isAsking) ? scene.counted : null;
  const known = {...scene, ...shows("everything") ? {} : NO_LOG_LABELS, counted,
    ...shows("votes") ? {} : {notes: [], seats: [], arrows: []}, names: shows("roles") ? scene.names : []};
  if (!isAsking) return known;
  const {partition, centers, logNotes} = known;
  return {...known, logNotes: logNotes.filter(([look]) => look === "progress"),
    partition: {...partition, sides: partition.sides.map(side => ({...side, label: "", look: "local"}))},
    centers: {...centers,
      all: centers.all.map(each => each.look === "wrong" ? each : {...each, verdict: "", look: "local"})}};
}
