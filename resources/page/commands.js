// SPDX-License-Identifier: MIT
// Menus, forms and gestures that give commands. The engine says which ones there are.

/**
 * @typedef {{label: string, type: string, unit: string, factor: number, value: string | number, least: number,
 *            most: number, isOptional: boolean, choices?: string[]}} Field
 * @typedef {{verb: string, title: string, help: string, fields: Field[]}} Form
 */

/**
 * Shows a dialog. It stays open if `accept` returns a problem.
 * @param {string} title
 * @param {Node[]} parts
 * @param {string} action
 * @param {() => string | undefined | void} [accept]
 */
function askFor(title, parts, action, accept) {
  const dialog = /** @type {HTMLDialogElement} */ (byId("dialog"));
  const problem = html("p", "wrong");
  problem.setAttribute("role", "alert");
  const submit = html("button", "primary", action);
  const form = html("form", "", html("h2", "", title), ...parts,
    html("div", "answers", accept ? button(labels.cancel, () => dialog.close()) : "", submit), problem);
  form.onsubmit = event => event.preventDefault();
  submit.onclick = event => { // A sandboxed frame may not submit forms.
    event.preventDefault();
    if (!form.reportValidity()) return;
    problem.textContent = accept && accept() || "";
    if (!problem.textContent && form.isConnected) dialog.close(); // `accept` may have shown the next dialog.
  };
  dialog.setAttribute("aria-label", title);
  dialog.replaceChildren(form);
  if (dialog.open) submit.focus();
  else dialog.showModal();
}

function closeDialog() {
  /** @type {HTMLDialogElement} */ (byId("dialog")).close();
}

function hideMenu() {
  byId("menu").hidden = true;
}

/**
 * Puts the menu beside its opener or, where there is no room, below or above it. It never covers the opener, so a
 * second tap there cannot choose a command.
 * @param {HTMLElement} menu
 * @param {Element} opener
 */
function placeMenu(menu, opener) {
  const margin = 8;
  const near = (opener.querySelector(".back") || opener).getBoundingClientRect();
  const {clientWidth: width, clientHeight: height} = document.documentElement;
  Object.assign(menu.style, {left: "0", top: "0", maxHeight: `${height - 2 * margin}px`});
  const beside = opener.matches("button") ? undefined : [near.right, near.left - menu.offsetWidth]
    .find(left => left >= 0 && left + menu.offsetWidth <= width);
  /** @type {(wanted: number, size: number, room: number) => number} */
  const within = (wanted, size, room) => Math.max(margin, Math.min(wanted, room - size - margin));
  if (beside !== undefined)
    return Object.assign(menu.style, {left: `${beside}px`, top: `${within(near.top, menu.offsetHeight, height)}px`});
  const [below, above] = [height - near.bottom - margin, near.top - margin];
  const isBelow = below >= Math.min(menu.offsetHeight, above);
  menu.style.maxHeight = `${isBelow ? below : above}px`;
  Object.assign(menu.style, {left: `${within(near.left, menu.offsetWidth, width)}px`,
    top: `${isBelow ? near.bottom : near.top - menu.offsetHeight}px`});
}

// A browser sends the click of a tap after the finger has left, to whatever is near that place by then. This is
// true from a tap on the picture until the next press, and the click in between is dropped.
let isAfterTap = false;

function dropClicksOfTaps() {
  for (const type of ["pointerdown", "keydown"]) addEventListener(type, () => isAfterTap = false, true);
  for (const type of /** @type {const} */ (["mousedown", "click"])) {
    addEventListener(type, event => {
      if (!isAfterTap || event.detail === 0) return;
      event.preventDefault();
      event.stopPropagation();
    }, true);
  }
}

/**
 * @param {HTMLButtonElement[]} items
 * @param {Element} opener
 */
function showMenu(items, opener) {
  const menu = byId("menu");
  for (const item of items) item.setAttribute("role", "menuitem");
  menu.replaceChildren(...items);
  menu.hidden = false;
  placeMenu(menu, opener);
  menu.scrollTop = 0;
  items[0].focus({preventScroll: true});
  menu.onclick = hideMenu;
  menu.onkeydown = event => {
    const step = event.key === "ArrowDown" ? 1 : event.key === "ArrowUp" ? items.length - 1 : 0;
    if (step === 0) return;
    event.preventDefault();
    items[(items.findIndex(item => item === document.activeElement) + step) % items.length].focus();
  };
}

/**
 * Takes a number in the field's unit, or with another unit of the same kind: "1.5s".
 * @param {Field} field
 * @param {HTMLElement} caption
 */
function amountInput({unit, factor, value, least, most}, caption) {
  const sizes = new Map(Object.entries({"": factor, [unit]: factor,
    ...unit === "ms" ? {"us": 1, "µs": 1, "s": 1e6, "sec": 1e6, "min": 6e7} : {}}));
  const input = Object.assign(html("input", ""), {required: true, value: String(Number(value) / factor)});
  const read = () => {
    const [, digits = "?", word] = /^\s*(\d*[.,]?\d+)\s*(\S*)\s*$/.exec(input.value.toLowerCase()) || [];
    const isGrouped = /^[1-9]\d{0,2},\d{3}$/.test(digits) && document.documentElement.lang !== "de";
    return Math.round(Number(digits.replace(",", isGrouped ? "" : ".")) * (sizes.get(word) || NaN));
  };
  input.oninput = () =>
    input.setCustomValidity(read() >= least && read() <= most ? "" : `${least / factor} … ${most / factor} ${unit}`);
  return {element: html("label", "field", caption, input), read: () => String(read())};
}

/**
 * @param {Field} field
 * @param {string[]} nodes
 * @returns {{element: HTMLElement, read: () => string}}
 */
function inputFor(field, nodes) {
  const caption = html("span", "why", field.unit ? `${field.label} (${field.unit})` : field.label);
  if (field.type === "nodes") {
    const boxes = nodes.map(value => Object.assign(html("input", ""), {type: "checkbox", value}));
    return {element: html("fieldset", "", html("legend", "", caption),
      ...boxes.map(box => html("label", "", box, box.value))),
    read: () => boxes.filter(box => box.checked).map(box => box.value).join(",")};
  }
  if (field.type === "node" || field.choices) {
    const options = field.choices ? field.choices.map((word, i) => new Option(word, `${i}`, false, i === field.value))
      : [...field.isOptional ? [new Option("–", "")] : [], ...nodes.map(name => new Option(name))];
    const select = html("select", "", ...options);
    return {element: html("label", "field", caption, select), read: () => select.value};
  }
  if (field.unit) return amountInput(field, caption);
  const isNumber = typeof field.value === "number";
  const input = html("input", "");
  Object.assign(input, {type: field.type, required: true}, isNumber ?
    {value: field.value, min: field.least, max: field.most} : {value: field.value, maxLength: 200});
  return {element: html("label", "field", caption, input),
    read: () => isNumber ? String(input.valueAsNumber) : input.value};
}

/**
 * @param {Player} player
 * @param {string} [only] the verb; without one, the user chooses
 */
function askForCommand(player, only) {
  player.pause();
  /** @type {Form[]} */
  const forms = player.ask("forms").forms.filter((/** @type {Form} */ form) => !only || form.verb === only);
  const choice = html("select", "", ...forms.map(form => new Option(form.title)));
  choice.setAttribute("aria-label", labels.command);
  const fields = html("div", "fields");
  /** @type {ReturnType<inputFor>[]} */
  let inputs = [];
  choice.onchange = () => {
    const form = forms[choice.selectedIndex];
    inputs = form.fields.map(field => inputFor(field, player.film.nodes.map(node => node.name)));
    fields.replaceChildren(html("p", "why", only === "partition" ? labels.partitionHelp : form.help),
      ...inputs.map(input => input.element));
  };
  choice.dispatchEvent(new Event("change"));
  askFor(only ? forms[0].title : labels.command, only ? [fields] : [choice, fields], "OK",
    () => player.change("give", {verb: forms[choice.selectedIndex].verb, values: inputs.map(input => input.read())}));
}

/** @param {Player} player */
function askForRules(player) {
  player.pause();
  /** @type {{id: string, title: string, help: string, isOn: boolean}[]} */
  const rules = player.ask("forms").rules;
  askFor(labels.rules, [html("div", "rules", ...rules.map(rule => {
    const box = Object.assign(html("input", ""), {type: "checkbox", checked: rule.isOn, value: rule.id});
    box.onchange = () => box.checked = player.give({do: "rule", rule: rule.id, on: box.checked}) === box.checked;
    return Object.assign(html("label", "", box, rule.title), {title: rule.help});
  })), harmButton(player)], labels.close);
}

/** @param {Player} player */
function askForLines(player) {
  player.pause();
  askFor(labels.changeLine, [...lineChoosers(player, player.ask("forms").lines), harmButton(player)], labels.close);
}

/** @param {Player} player */
function editLogsOf(player) {
  player.pause();
  const {logs, error} = player.ask("logs");
  if (!error) return go(new URLSearchParams({logs}));
  askFor(labels.fromLogs.replace("…", ""), [html("p", "", labels.logsDoNotFit, " ", error)], labels.useExample,
    () => void go(new URLSearchParams({logs: FIRST_LOGS})));
}

/** @param {Player} player */
function harmButton(player) {
  return button(labels.findHarm, () => askWhetherHarm(player));
}

/** @param {{id: string, title: string}[]} ruleSets */
function askForCluster(ruleSets) {
  /** @type {(label: string, value: number, least: number, most: number) => ReturnType<inputFor>} */
  const number = (label, value, least, most) =>
    inputFor({label, type: "number", unit: "", factor: 1, value, least, most, isOptional: false}, []);
  const [nodes, seed] = [number(labels.nodes, 5, 1, 9), number(labels.seed, 1 + Date.now() % 999, 0, 1e15)];
  const rules = html("select", "", ...ruleSets.map(set => new Option(set.title, set.id)));
  askFor(labels.free, [nodes.element, html("label", "field", html("span", "why", labels.rules), rules), seed.element],
    labels.start,
    () => void go(new URLSearchParams({nodes: nodes.read(), rules: rules.value, seed: seed.read()})));
}

/**
 * @param {Player} player
 * @param {Subject} [subject] the node that gets the request
 */
function append(player, subject) {
  const input = /** @type {HTMLInputElement} */ (byId("command"));
  const {exercise} = player.story;
  const node = subject?.node || player.viewpoint.chosen || undefined;
  if (player.give({node, do: "append", entries: [input.value]}) && !exercise?.keepsEntry)
    input.value = input.value.replace(/^(set \S+ )(\d{1,9})$/, (_, start, value) => start + (Number(value) + 1));
}

/**
 * A button for each command that an exercise allows and that the toolbar lacks. It opens a menu of the nodes or links,
 * or else the command's form.
 * @param {Player} player
 * @param {Exercise} exercise
 */
function exerciseButtons(player, {commands}) {
  const inMenus = ["start", "kill", "time-out", "pause-node", "resume-node", "snapshot", "cut"];
  const hasForm = (/** @type {string} */ kind) => player.verbs.has(kind) && !["append", "partition"].includes(kind);
  return commands.filter(({kind}) => inMenus.includes(kind) || hasForm(kind)).map(({kind, title}) => {
    const opener = button(inMenus.includes(kind) ? `${title} ▾` : `${title}…`, () => {
      if (!inMenus.includes(kind)) return askForCommand(player, kind);
      const items = player.menuItems({kind});
      return items.length > 0 ? showMenu(items, opener) : notify(labels.noTarget);
    });
    return opener;
  });
}

/** @type {Record<string, (player: Player, subject?: Subject) => unknown>} */
const COMMANDS = {
  append,
  killLeader: player => player.give({do: "kill-leader"}),
  partition: player => askForCommand(player, "partition"),
  heal: player => player.give({do: "heal-all"}),
  undo: player => player.report(player.change("undo")),
  why: player => player.askWhy(),
  more: player => showMenu([
    ...player.verbs.size > 0 ? [button(`${labels.command}…`, () => askForCommand(player))] : [],
    ...player.menuItems({}),
    ...player.allows("rule") ? [button(`${labels.rules}…`, () => askForRules(player)),
      button(`${labels.changeLine}…`, () => askForLines(player)), harmButton(player)] : [],
    player.quiz.menuItem(),
    player.fatesSwitch(),
    button(labels.open, () => byId("file").click()),
    ...player.exercise ? [] : [button(labels.newCluster, () => askForCluster(player.ask("words").ruleSets)),
      button(labels.fromLogs, () => editLogsOf(player)),
      button(labels.save, () => saveFile(labels.save, "run.json", player.ask("save").file))],
  ], byId("more")),
};

/**
 * A click selects. A line from one node to another cuts that link, and any other line partitions the cluster.
 * A finger that moves up or down scrolls instead, and in a lesson or at a question it draws no line at all.
 * @param {Player} player
 * @param {PointerEvent} down
 */
function followPointer(player, down) {
  if (down.button !== 0 && down.button !== 2) return;
  const [stage, line] = [byId("stage").getBoundingClientRect(), byId("line")];
  const mayDraw = player.isChangeable() && (down.pointerType !== "touch" || !(player.lesson || player.quiz.question));
  // A message that passes over a ring must not take its click.
  const ring = down.button === 0 && player.isChangeable() && !player.challenge() &&
    document.elementsFromPoint(down.clientX, down.clientY).find(each => each.closest(".ring"));
  const pressed = ring || down.target;
  const target = pressed instanceof Element ? pressed.closest("[data-node], [data-packet]") : null;
  /** @type {(event: PointerEvent) => boolean} */
  const isDrag = event => Math.hypot(event.clientX - down.clientX, event.clientY - down.clientY) > 24;
  /** @type {(event?: PointerEvent) => void} */
  const sketch = event => {
    const end = event && isDrag(event) && mayDraw ? event : down;
    for (const [name, value] of Object.entries({x1: down.clientX - stage.left, y1: down.clientY - stage.top,
      x2: end.clientX - stage.left, y2: end.clientY - stage.top})) line.setAttribute(name, String(value));
  };
  window.onpointermove = sketch;
  window.onpointerup = window.onpointercancel = up => {
    window.onpointermove = window.onpointerup = window.onpointercancel = null;
    sketch();
    if (up.type === "pointercancel") return;
    isAfterTap = up.pointerType !== "mouse";
    if (!isDrag(up) && down.button === 0 && player.pickElement(target)) return;
    if (!isDrag(up) && ring && target) return player.give({do: "time-out", node: target.getAttribute("data-node")});
    if (!isDrag(up)) return player.selectElement(target);
    if (!mayDraw) return;
    const nodes = [...document.querySelectorAll(".node")].map(node => {
      const {x, y, width} = (node.querySelector(".back") || node).getBoundingClientRect();
      return {name: node.getAttribute("data-node") || "", x: x + width / 2, y: y + width / 2, radius: width / 2};
    });
    const [from, to] = [down, up].map(({clientX, clientY}) =>
      nodes.find(({x, y, radius}) => Math.hypot(x - clientX, y - clientY) <= radius));
    if (from) return to && to !== from && player.give({do: "cut-link", from: from.name, to: to.name});
    const groups = [true, false].map(side => nodes.filter(({x, y}) =>
      (up.clientX - down.clientX) * (y - down.clientY) > (up.clientY - down.clientY) * (x - down.clientX) === side)
      .map(node => node.name));
    if (groups.every(group => group.length > 0))
      player.give({do: "inflict", fault: {what: "partition", preset: "free", groups}});
  };
}
