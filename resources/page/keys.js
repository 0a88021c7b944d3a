// SPDX-License-Identifier: MIT
// What the buttons and the keys do.

/** @type {Record<string, (shown: Player) => unknown>} */
const ACTIONS = {
  ...COMMANDS,
  play: shown => shown.togglePlay(),
  next: shown => shown.next(),
  previous: shown => shown.previous(),
  forward: shown => shown.takeStep(1),
  back: shown => shown.takeStep(-1),
  link: copyLink,
  contents: () => go(new URLSearchParams({contents: ""})),
};

/** @type {Record<string, (shown: Player) => unknown>} */
const KEYS = {
  " ": ACTIONS.play, ".": ACTIONS.forward, ",": ACTIONS.back,
  "ArrowRight": ACTIONS.next, "PageDown": ACTIONS.next, "ArrowLeft": ACTIONS.previous, "PageUp": ACTIONS.previous,
  "Home": shown => shown.follow(new URLSearchParams({event: "0"})),
  "End": shown => shown.follow(new URLSearchParams({t: "Infinity"})),
  "Escape": shown => byId("menu").hidden && shown.viewpoint.chosen ? shown.viewpoint.choose("")
    : shown.select(byId("menu").hidden ? {} : shown.selected, null),
  s: shown => engine && shown.selected.node && (hideMenu(), shown.viewpoint.choose(shown.selected.node)),
  t: shown => shown.viewpoint.peek(true),
  ...Object.fromEntries([..."123456789"].map((key, i) => [key, (/** @type {Player} */ shown) =>
    shown.selectElement(document.querySelectorAll(".node")[i] || null)])),
  ...Object.fromEntries(Object.entries(STAGE_KEYS).map(([key, name]) => [key, (/** @type {Player} */ shown) =>
    shown.stage.choose(name)])),
  q: shown => engine && shown.quiz.toggle(),
  ...Object.fromEntries(Object.entries({a: "append", l: "killLeader", p: "partition", h: "heal", z: "undo", w: "why"})
    .map(([key, id]) => [key, (/** @type {Player} */ shown) =>
      !byId(id).closest("[hidden]") && ACTIONS[id](shown)])),
};

/**
 * A control that the reader has reached with Tab keeps the keys that it needs. One that has the focus only because it
 * was clicked keeps none, so the keys work after any click.
 * @type {Element | null}
 */
let clickedControl = null;

/**
 * Returns whether the key is one of the page's.
 * @param {KeyboardEvent} event
 */
function pressKey(event) {
  const action = KEYS[event.key.length === 1 ? event.key.toLowerCase() : event.key];
  if (!player || !action || event.ctrlKey || event.altKey || event.metaKey) return false;
  event.preventDefault();
  action(player);
  return true;
}

/** @param {KeyboardEvent} event It has not reached its control yet. */
function pressKeyAfterClick(event) {
  const control = clickedControl;
  if (event.key === "Tab") clickedControl = null;
  if (!control || event.target !== control || control.matches("#command, dialog, dialog *, #menu *")) return;
  if (!pressKey(event)) return;
  event.stopPropagation();
  if (control instanceof HTMLElement) control.blur(); // Firefox would press a button when Space is released.
}

/** @param {KeyboardEvent} event */
function pressKeyUnlessNeeded(event) {
  const needsKeyItself = event.key === " " ? "button:focus-visible, summary, input" :
    /^Arrow/.test(event.key) ? "input, #logs, #menu *" : "#command";
  if (!(event.target instanceof Element && event.target.matches(`${needsKeyItself}, select, dialog *`)))
    pressKey(event);
}

function connectKeys() {
  addEventListener("pointerdown", ({target}) => {
    const controls = "button, input, label, select, summary, [tabindex]";
    const control = target instanceof Element ? target.closest(controls) : null;
    clickedControl = control instanceof HTMLLabelElement ? control.control : control;
  }, true);
  addEventListener("click", ({detail}) => { // The click may have moved the focus on, as an answer or a dialog does.
    if (detail > 0 && document.activeElement !== document.body) clickedControl = document.activeElement;
  });
  addEventListener("keydown", pressKeyAfterClick, true);
  addEventListener("keydown", pressKeyUnlessNeeded);
  addEventListener("keyup", ({key}) => player && key.toLowerCase() === "t" && player.viewpoint.peek(false));
  addEventListener("blur", () => player?.viewpoint.peek(false));
}
