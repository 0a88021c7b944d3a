// SPDX-License-Identifier: MIT
// The facts of what is selected, and Why.

/** @param {[string, string | number][]} facts */
function factList(facts) {
  return html("dl", "", ...facts.flatMap(([name, value]) =>
    [html("dt", "", name), html("dd", "", value === -1 ? "?" : String(value))]));
}

/**
 * The names are those of Figure 2.
 * @param {View} view
 * @param {FilmNode} node
 */
function nodeFacts({film, frame}, node) {
  const [, , term, values, role] = rowAt(node.state, frame);
  const [, last, committed] = rowAt(node.log, frame);
  const [vote, applied, ...peers] = rowAt(node.facts, frame);
  const table = html("table", "",
    html("tr", "", html("td", ""), html("th", "", "nextIndex"), html("th", "", "matchIndex")));
  for (let i = 0; i < peers.length; i += 3) {
    const cells = [film.nodes[peers[i]].label, String(peers[i + 1]), String(peers[i + 2])];
    table.append(html("tr", "", ...cells.map(cell => html("td", "", cell))));
  }
  return [html("b", "", node.label), factList([[labels.role, film.texts[role]], ["currentTerm", term],
    ["votedFor", vote < 0 ? -1 : film.texts[vote] || "–"], ["lastLogIndex", film.hasLogs ? last : -1],
    ["commitIndex", rowAt(film.summary, frame)[2] < 0 ? -1 : committed], ["lastApplied", applied]]),
  html("p", "values", film.texts[values]), peers.length > 0 ? table : ""];
}

/**
 * The checks by which the receiver of a message decided, or why there are none.
 * @param {{title: string, checks?: {mark: string, words: string}[], note: string, arrival: number} | null} decision
 * @param {(event: number) => void} seek
 * @returns {HTMLElement[]}
 */
function decisionParts(decision, seek) {
  if (!decision || !decision.checks) return [];
  const {title, checks, note, arrival} = decision;
  const items = checks.map(({mark, words}) => mark === "✓" ? html("li", "why", html("b", "right", mark), words)
    : html("li", "", html("b", mark === "✗" ? "wrong" : "", mark), words));
  return [html("b", "", title), checks.length > 0 ? html("ol", "checks", ...items) : html("p", "why", note),
    ...arrival > 0 ? [button(labels.toArrival, () => seek(arrival), "plain")] : []];
}

/**
 * @param {View} view
 * @param {boolean} isPlaying
 * @param {(subject: Subject, opener: Element) => void} select
 * @param {HTMLElement[]} checks of the selected message, which stays selected after it has arrived
 */
function drawInspector(view, isPlaying, select, checks) {
  const {film, frame, selected} = view;
  const flying = packetsAt(film, frame).filter(row => row[1] < 0 || frame < row[0] + row[1]);
  /** @type {(row: number[]) => string} */
  const describe = row => `${film.nodes[row[2]].label} → ${film.nodes[row[3]].label} · ${film.texts[row[5]]}`;
  const packet = flying.find(row => row[9] === selected.packet);
  const node = film.nodes.find(each => each.name === selected.node && each.state[0][0] <= frame);
  const [, term, contents] = node && selected.index ? rowAt(node.cells.get(selected.index) || [], frame) : [];
  /** @type {(Node | string)[]} */
  const parts = packet ? [html("b", "", describe(packet)), factList([[labels.sent, seconds(packet[8])]])]
    : node ? nodeFacts(view, node) : checks.length > 0 ? [] : [html("p", "why", labels.inspectorHelp)];
  parts.push(...checks.slice(packet && checks.length > 1 ? 1 : 0)); // A message in flight has its title already.
  if (contents) parts.unshift(html("p", "", `${selected.index}: ${film.texts[contents]} · ${labels.term} ${term}`));
  if (!isPlaying && flying.length > 0) {
    const list = flying.slice(0, 40).map(row => {
      const item = button(describe(row), () => select({packet: row[9]}, item), "plain");
      return item;
    });
    const wasOpen = Boolean(byId("inspector").querySelector("details[open]"));
    const summary = html("summary", "", `${labels.messages}: ${flying.length}`);
    parts.unshift(Object.assign(html("details", "", summary, ...list), {open: wasOpen}));
  }
  byId("inspector").replaceChildren(...parts);
}

/**
 * @param {{questions: string[], asked: number, verdict: string, limit: string,
 *          actions: {title: string, commands: string[]}[],
 *          reasons: {text: string, event: number, link?: Record<string, string>}[]}} answer
 * @param {(question: number) => void} ask
 * @param {(command: Record<string, unknown>) => boolean} give
 */
function drawAnswer({questions, asked, verdict, reasons, actions, limit}, ask, give) {
  // The other questions are above the answer, so that its length does not move them.
  const choice = html("select", "", ...questions.map((words, i) => new Option(words, "", false, i === asked)));
  choice.setAttribute("aria-label", labels.why);
  choice.onchange = () => ask(choice.selectedIndex);
  const hadFocus = byId("answer").contains(document.activeElement);
  byId("answer").replaceChildren(...questions.length === 0 ? [] : [choice, html("p", "", verdict),
    html("ul", "why", ...reasons.map(({text, link}) =>
      html("li", "", text, " ", link ? showMe({...link, step: "1"}) : ""))),
    html("p", "", actions.length > 0 ? labels.advice : "", ...actions.flatMap(({title, commands}, i) =>
      [" ", i > 0 ? `${labels.or} ` : "", button(title, () => commands.every(each => give(JSON.parse(each))))])),
    html("p", "why", limit)]);
  if (hadFocus) choice.focus({preventScroll: true});
}
