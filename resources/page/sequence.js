// SPDX-License-Identifier: MIT
// The view Messages. The engine lays it out (raftcore/analysis/sequence/sheet.h), and this draws the figures.

/**
 * @typedef {[string, string, number, number, number[], number, number, string]} Figure SVG tag, CSS classes, term,
 *     item or -1, its points or two corners, stroke width, radius and text
 * @typedef {{kind: string, first: number, last: number, subject: Subject, description: string, box: number[],
 *            arrow: number[] | null}} SheetItem `first` and `last` are events.
 * @typedef {{width: number, height: number, em: number, figures: Figure[], items: SheetItem[], last: number,
 *            hasEarlier: boolean, hasLater: boolean, hasUnfolded: boolean}} Sheet
 */

const SHEET_LASTS = 100; // milliseconds while the run plays, which leaves most frames free of a layout
const SMALLEST_SCALE = 0.75; // Smaller type cannot be read, so the sheet scrolls instead.

/** @param {number[]} corners */
function rectangleOf([left, top, right, bottom]) {
  return {x: left, y: top, width: right - left, height: bottom - top};
}

/** @param {Figure} figure */
function drawFigure([tag, classes, term, , places, strokeWidth, radius, text]) {
  const look = {"class": `${classes} ${termClass(term)}`, "stroke-width": strokeWidth};
  if (tag === "rect") return svg(tag, {...look, ...rectangleOf(places), rx: radius});
  if (tag === "text") return svg(tag, {...look, x: (places[0] + places[2]) / 2, y: (places[1] + places[3]) / 2}, text);
  return svg(tag, {...look, points: places.join(" ")});
}

/** @param {SheetItem} item */
function isFolded({kind}) {
  return kind === "band" || kind === "rest";
}

/**
 * Invisible shapes that take the pointer and the focus. The words lie above all arrows.
 * @param {SheetItem[]} items
 * @param {(item: SheetItem) => boolean} isShown
 */
function drawTargets(items, isShown) {
  const [arrows, boxes] = [svg("g", {"aria-hidden": "true"}), svg("g", {})];
  items.forEach((item, i) => {
    if (!isShown(item)) return;
    const target = {"data-item": i, "data-kind": item.kind};
    if (item.arrow)
      arrows.append(svg("polyline", {...target, points: item.arrow.join(" ")}, svg("title", {}, item.description)));
    boxes.append(svg("rect", {...target, ...rectangleOf(item.box), "rx": 4, "aria-label": item.description,
      "role": isFolded(item) && !engine ? "img" : "button", "tabindex": boxes.firstChild ? -1 : 0},
    svg("title", {}, item.description)));
  });
  return svg("g", {class: "targets"}, arrows, boxes);
}

/**
 * Where on a sheet the first thing after an event is drawn.
 * @param {Sheet} sheet
 * @param {number} event
 */
function edgeOfPast({items, width}, event) {
  return Math.min(width, ...items.filter(item => item.kind !== "lane" && item.kind !== "rest" && item.last > event)
    .map(({first, box, arrow}) => !arrow ? box[0] : first > event ? arrow[0] : arrow[2]));
}

/**
 * @param {Sheet} sheet
 * @param {number} event at the playhead
 * @param {boolean} showsFuture What the sheet has after that event is then dim, and otherwise left out.
 */
function drawDiagram(sheet, event, showsFuture) {
  const {width, height, em, figures, items} = sheet;
  const edge = edgeOfPast(sheet, event);
  /** @type {(item: SheetItem) => boolean} */
  const isLater = item => item.kind !== "lane" && (showsFuture ? item.first : item.last) > event;
  const drawn = figures.flatMap(figure => {
    const [tag, , , item, places] = figure;
    const isAhead = item >= 0 ? isLater(items[item]) : places[tag === "text" ? 2 : 0] > edge && edge < width;
    if (isAhead && !showsFuture) return [];
    const element = drawFigure(figure);
    if (isAhead) element.classList.add("dim");
    // A lane's color would tell who leads next.
    if (!showsFuture && edge < width && tag !== "text") element.setAttribute("clip-path", "url(#past)");
    return [element];
  });
  return svg("svg", {"viewBox": `0 0 ${width} ${height}`, "font-size": em, "role": "group",
    "aria-label": labels.messagesView},
  svg("clipPath", {id: "past"}, svg("rect", {width: edge, height})),
  svg("g", {"class": "figures", "aria-hidden": "true"}, ...drawn),
  // An engine draws the playhead itself.
  !engine && showsFuture && edge < width ? svg("path", {class: "stroke-muted", d: `M${edge} 0v${height}`}) : "",
  drawTargets(items, item => showsFuture || !isLater(item)));
}

class Diagram {
  /** @param {Player} player */
  constructor(player) {
    this.player = player;
    /** @type {string[]} */
    this.hiddenNodes = [];
    /** @type {SheetItem[]} */
    this.items = []; // of the sheet that is drawn
    this.turned = {sheets: 0, frame: -1}; // how far the reader has leafed from the recorded sheet of that frame
    this.isStale = true;
    this.drawnAt = -Infinity;
  }

  /** What comes next could answer a question, or show how an exercise goes on. */
  showsFuture() {
    const {lesson, isLive, exercise} = this.player;
    return !asksMe && !exercise && (!lesson || isLive);
  }

  /**
   * @param {View} view
   * @param {boolean} hasChanged in more than its time
   */
  draw({viewpoint}, hasChanged) {
    this.isStale = this.isStale || hasChanged;
    if (!this.isStale || (this.player.animation && performance.now() - this.drawnAt < SHEET_LASTS)) return;
    if (viewpoint) this.showNotice(filled(labels.cannotKnow, viewpoint));
    else this.redraw();
    [this.isStale, this.drawnAt] = [false, performance.now()];
  }

  /** @param {{action?: string, item?: number}} [wish] */
  redraw(wish = {}) {
    if (!engine) return this.drawRecorded(wish.action);
    const {player} = this, {film, frame, told} = player, {clientWidth: width, clientHeight: height} = byId("stage");
    /** @type {Sheet} */
    const sheet = player.ask("messages", {...player.selected, ...wish, width, height: height - 1, // It is rounded.
      em: isPhone() ? 12 : width > 1400 ? 17 : 14, hidden: this.hiddenNodes, showsFuture: Number(this.showsFuture()),
      isPlaying: player.animation && !player.isTurning ? 1 : 0,
      told: told && told === player.stepAt(frame) ? film.events[told[0]] : 0});
    this.showScaled(sheet, drawDiagram(sheet, film.events[frame], true), width / sheet.width);
  }

  /** @param {string} [action] */
  drawRecorded(action) {
    const {film, frame, captions, step} = this.player, {sheets = []} = film;
    const [event, caption, showsFuture] = [film.events[frame], captions[step], this.showsFuture()];
    const own = countWhile(sheets, each => each.hasLater && each.last < event);
    if (this.turned.frame !== frame) this.turned = {sheets: 0, frame};
    this.turned.sheets += action === "later" ? 1 : action === "earlier" ? -1 : 0;
    const place = own + this.turned.sheets;
    const exact = place === own && caption && caption.event === event ? caption.messages : undefined;
    const sheet = exact || sheets[place];
    if (!sheet) {
      const end = sheets.length > 0 ? film.times[this.player.frameOf(sheets[sheets.length - 1].last)] : 0;
      return this.showNotice(filled(labels.sheetsEnd, seconds(end)), place > 0);
    }
    const drawing = drawDiagram(sheet, exact ? Infinity : event, showsFuture);
    const {clientWidth, clientHeight} = byId("stage");
    this.showScaled({...sheet, hasEarlier: place > 0, hasLater: showsFuture ? sheet.hasLater : place < own}, drawing,
      Math.min(clientWidth / sheet.width, (clientHeight - 1) / sheet.height));
  }

  /**
   * A sheet that is too wide for the stage scrolls to the playhead.
   * @param {Sheet} sheet
   * @param {SVGElement} drawing
   * @param {number} fitting the scale at which it would fit
   */
  showScaled(sheet, drawing, fitting) {
    const {film, frame} = this.player, panel = byId("diagram"), scale = Math.max(SMALLEST_SCALE, fitting);
    drawing.style.width = `${Math.floor(scale * sheet.width)}px`;
    drawing.style.maxWidth = scale > fitting ? "" : "100%"; // A scroll bar at the side takes some of the width.
    this.show(sheet, drawing);
    if (scale > fitting) panel.scrollLeft = scale * edgeOfPast(sheet, film.events[frame]) - 0.8 * panel.clientWidth;
  }

  /** @param {string} text */
  showNotice(text, hasEarlier = false) {
    this.show({items: [], hasEarlier, hasLater: false, hasUnfolded: false}, html("p", "why", text));
  }

  /**
   * @param {Pick<Sheet, "items" | "hasEarlier" | "hasLater" | "hasUnfolded">} sheet
   * @param {Element} drawing
   */
  show({items, hasEarlier, hasLater, hasUnfolded}, drawing) {
    const panel = byId("diagram"), focused = this.itemOf(document.activeElement);
    for (const [id, works] of Object.entries({earlier: hasEarlier, later: hasLater, fold: hasUnfolded,
      lanes: items.length > 0})) byId(id).setAttribute("aria-disabled", String(!works));
    byId("fold").hidden = byId("lanes").hidden = !engine;
    this.items = items;
    if (drawing.isEqualNode(panel.firstChild)) return;
    panel.replaceChildren(drawing);
    if (!focused) return;
    const place = items.findIndex(({first, description}) => first === focused.first &&
      description === focused.description);
    const target = panel.querySelector(`rect[data-item="${Math.max(0, place)}"]`);
    if (target instanceof SVGElement) target.focus({preventScroll: true});
  }

  /** @param {EventTarget | null} target */
  itemOf(target) {
    return target instanceof SVGElement && target.dataset.item ? this.items[Number(target.dataset.item)] : undefined;
  }

  /** @param {EventTarget | null} target */
  activate(target) {
    const {player} = this, item = this.itemOf(target);
    if (!item) return player.select({}, null);
    if (isFolded(item)) return this.redraw({action: "unfold", item: this.items.indexOf(item)});
    if (item.kind === "lane")
      return player.select(item.subject, item.subject.node && target instanceof Element ? target : null);
    player.selected = item.subject;
    player.question = Math.min(player.question, 0);
    player.seekFrame(player.frameOf(item.last));
    player.takeStep(0);
    player.stage.choose("messages"); // A lesson may have another view at that moment.
  }

  showLanes() {
    const {film, frame} = this.player;
    const nodes = film.nodes.filter(({state}) => state[0][0] <= frame);
    const names = nodes.map(node => node.name);
    showMenu(nodes.map(({name, label}) => button(`${this.hiddenNodes.includes(name) ? "" : "✓ "}${label}`, () => {
      const hidden = names.filter(each => this.hiddenNodes.includes(each) !== (each === name));
      this.hiddenNodes = hidden.length < names.length ? hidden : []; // Hiding the last lane brings all back.
      this.redraw();
    })), byId("lanes"));
  }

  /** @param {KeyboardEvent} event */
  pressKey(event) {
    const {key, target} = event;
    if (!(target instanceof SVGElement) || !["Enter", "ArrowUp", "ArrowDown"].includes(key)) return;
    event.preventDefault();
    if (key === "Enter") return this.activate(target);
    const neighbor = key === "ArrowUp" ? target.previousElementSibling : target.nextElementSibling;
    if (neighbor instanceof SVGElement) neighbor.focus();
  }
}

/** @param {() => Player | undefined} current */
function connectDiagram(current) {
  /** @type {(action: (diagram: Diagram) => void) => void} */
  const withDiagram = action => {
    const player = current();
    if (player) action(player.diagram);
  };
  for (const action of ["earlier", "later", "fold", "lanes"]) {
    byId(action).onclick = () => {
      if (byId(action).getAttribute("aria-disabled") !== "true")
        withDiagram(diagram => action === "lanes" ? diagram.showLanes() : diagram.redraw({action}));
    };
  }
  // While the run plays, a new sheet may replace the target between a press and its release. The browser would then
  // send no click to it, so the sheet stays for as long as the pointer is down.
  byId("diagram").onpointerdown = () => withDiagram(diagram => diagram.drawnAt = Infinity);
  for (const type of ["pointerup", "pointercancel"])
    addEventListener(type, () => withDiagram(diagram => diagram.drawnAt = performance.now()));
  byId("diagram").onclick = ({target}) => withDiagram(diagram => diagram.activate(target));
  byId("diagram").onkeydown = event => withDiagram(diagram => diagram.pressKey(event));
}
