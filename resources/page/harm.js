// SPDX-License-Identifier: MIT
// Changed lines, and "Can this go wrong?". The engine searches and writes all answers.

/**
 * @typedef {{original: string, instead: string}} Deviation
 * @typedef {{error?: string, kind: string, title: string, summary: string, moves: string[], notes: string[],
 *            action: string, file: string, rule: string, lesson: number}} Verdict
 *     It has the file of a lesson that plays its moves, or else it may lead to the lesson about a rule.
 * @typedef {{title: string, choices: {id: string, title: string, help: string, isOn: boolean}[]}} ChangeableLine
 */

let latestSearch = 0;
/** @type {{key: string, verdict: Verdict} | undefined} */
let latestVerdict; // Show me plays it without a second search.

/**
 * Lets the engine finish the search that it has begun, and the browser draw between the slices.
 * @param {(percent: number) => boolean} goesOn
 * @returns {Promise<any>} nothing if it was canceled, or if another search has begun
 */
async function searched(goesOn) {
  const own = ++latestSearch;
  const channel = new MessageChannel(); // A timer would wait for 4 ms each time, and for a second in a hidden tab.
  for (let percent = 0; engine && own === latestSearch && goesOn(percent);) {
    const reply = engine.call("search");
    if (reply.percent === undefined) return reply;
    percent = reply.percent;
    await new Promise(resolve => {
      channel.port1.onmessage = resolve;
      channel.port2.postMessage(null);
    });
  }
}

/** @param {Deviation[]} lines */
function linesPart(lines) {
  return html("div", "lines",
    ...lines.flatMap(line => [html("del", "", line.original), html("ins", "", line.instead)]));
}

/**
 * A list of alternatives for each line that can be changed.
 * @param {Player} player
 * @param {ChangeableLine[]} lines
 */
function lineChoosers(player, lines) {
  return lines.map(({title, choices}) => {
    const select = html("select", "", new Option(labels.asWritten, ""),
      ...choices.map(each => Object.assign(new Option(each.title, each.id, false, each.isOn), {title: each.help})));
    let chosen = select.value;
    select.onchange = () => {
      if (player.give({do: "rule", rule: select.value || chosen, on: Boolean(select.value)})) chosen = select.value;
      select.value = chosen;
    };
    return html("label", "field", html("span", "why", title), select);
  });
}

/** @param {URLSearchParams} link */
function beginSearchForHarm(link) {
  return engine && engine.call("findHarm", {names: link.get("break"), nodes: Number(link.get("size"))});
}

/**
 * The variant of a lesson that turns this rule off and changes the least besides, if the course has it.
 * @param {Verdict} verdict
 */
function linkToLessonAbout({rule, lesson}) {
  const links = course.chapters.flat().flatMap(({id, file}) => {
    /** @type {{lesson?: number, variants?: {name: string, cluster?: {off?: string[]}}[]}} */
    const read = JSON.parse(file || "{}");
    return (read.lesson === lesson && read.variants || []).map(({name, cluster}) =>
      ({off: cluster?.off || [], link: new URLSearchParams({lesson: id, variant: name})}));
  }).filter(({off}) => off.includes(rule)).sort((one, other) => one.off.length - other.off.length);
  return links.length > 0 ? links[0].link : undefined;
}

/** @param {Player} player */
async function askWhetherHarm(player) {
  player.pause();
  const link = new URLSearchParams(player.ask("verdictLink"));
  const {error, lines} = beginSearchForHarm(link);
  if (error) return askFor(labels.findHarm, [html("p", "wrong", error)], labels.close);
  const progress = Object.assign(html("progress", ""), {max: 100});
  progress.setAttribute("aria-label", labels.searching);
  const answer = Object.assign(html("div", "", progress), {id: "harm"});
  answer.setAttribute("aria-live", "polite");
  const basis = html("p", "why", lines.length > 0 ? labels.onBasic : labels.nothingChanged);
  askFor(labels.findHarm, [linesPart(lines), basis, answer], labels.close);
  /** @type {Verdict | undefined} */
  const verdict = await searched(percent => {
    progress.value = percent;
    return Boolean(progress.closest("dialog[open]"));
  });
  if (!verdict) return;
  latestVerdict = {key: String(link), verdict};
  const target = verdict.file ? link : linkToLessonAbout(verdict);
  answer.replaceChildren(html("p", "", html("b", verdict.kind, verdict.title), " · ", verdict.summary),
    html("ol", "", ...verdict.moves.map(move => html("li", "", move))),
    ...verdict.notes.map(note => html("p", "why", note)),
    target ? button(verdict.action, () => go(target), "primary") : "");
}

/**
 * The lesson that a link with `break` plays, or the problem.
 * @param {URLSearchParams} address
 * @returns {Promise<Lesson | string | undefined>}
 */
async function lessonOfHarm(address) {
  const link = new URLSearchParams({break: address.get("break") || "", size: address.get("size") || "0"});
  const known = latestVerdict && latestVerdict.key === String(link) && latestVerdict.verdict;
  latestVerdict = undefined; // After a change of language, it would have the wrong words.
  /** @type {Verdict | undefined} */
  const verdict = known || beginSearchForHarm(link).error || await searched(() => true);
  if (typeof verdict !== "object") return verdict;
  return !verdict.file ? verdict.summary : {id: "", title: "", file: verdict.file, isExercise: false, varies: false,
    films: {}, words: {[language]: {title: "", about: "", texts: ""}}, link};
}
