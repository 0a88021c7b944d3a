// SPDX-License-Identifier: MIT
// Draws the cluster: nodes, the sides of a partition and links.

/**
 * @param {string} tag
 * @param {Record<string, string | number>} attributes
 * @param {(Node | string)[]} children
 */
function svg(tag, attributes, ...children) {
  const element = document.createElementNS("http://www.w3.org/2000/svg", tag);
  for (const [name, value] of Object.entries(attributes)) element.setAttribute(name, String(value));
  element.append(...children);
  return element;
}

/**
 * A point of the link from `a` to `b`. Each direction has its lane beside the line.
 * @param {Place} a
 * @param {Place} b
 * @param {number} share of the way from rim to rim
 */
function along(a, b, share, lane = 7) {
  const angle = Math.atan2(b.y - a.y, b.x - a.x);
  const forward = a.radius + (Math.hypot(b.x - a.x, b.y - a.y) - 2 * a.radius) * share;
  const aside = lane * Math.max(0.6, a.radius / RADIUS);
  const x = a.x + forward * Math.cos(angle) - aside * Math.sin(angle);
  const y = a.y + forward * Math.sin(angle) + aside * Math.cos(angle);
  return {x, y, angle, point: `${x} ${y}`, transform: `translate(${x} ${y}) rotate(${angle * 180 / Math.PI})`};
}

/**
 * A thick line through the nodes of a side, which are neighbors, makes its region. In boxes, each node has its own.
 * @param {Scene} scene
 * @param {Place[]} points
 */
function drawSides({partition: {places, sides}, centers}, points) {
  const isBoxed = centers.all.length > 0;
  return svg("g", {"stroke-width": (isBoxed ? 2.9 : 2.6) * points[0].radius}, ...sides.map(({look, nodes}) => {
    const corners = nodes.toSorted((a, b) => places[a] - places[b]).map(node => points[node]);
    return svg("path", {class: `side ${look}${isBoxed ? " boxed" : ""}`,
      d: `M${corners.map(({x, y}) => `${x} ${y}`).join(isBoxed ? "h0M" : "L")}h0Z`});
  }));
}

/**
 * A band runs through the nodes of each majority. The two differ in width, so that both can be seen where they meet.
 * @param {View} view
 * @param {Place[]} points
 */
function drawMajorities({film, majorities = []}, points) {
  return svg("g", {}, ...majorities.map((names, i) => {
    const corners = names.map(name => points[film.nodes.findIndex(node => node.name === name)]);
    return svg("path", {"class": "outline", "stroke-width": (2.3 + 0.5 * i) * points[0].radius,
      "d": `M${corners.map(({x, y}) => `${x} ${y}`).join("L")}h0`});
  }));
}

/**
 * A cut link ends at a wall in its middle. Held messages wait before a gate of two bars.
 * @type {Record<string, [string, number]>}
 */
const BARRIERS = {cut: ["M0-8v16M-10-4l7 4-7 4", 0.5], held: ["M0-8v16M6-8v16", 0.42]};

/**
 * An idle link is one faint line. Between data centers, the pair's line stands for all its links.
 * @param {View} view
 * @param {Place[]} places
 */
function drawLinks({film, frame, selected, viewpoint, scene: {partition: {sides}, centers}}, places) {
  const faults = new Map(rowAt(film.cuts, frame).flatMap((end, i, row) =>
    i % 3 === 0 ? [[`${end} ${row[i + 1]}`, film.texts[row[i + 2]]]] : []));
  const present = [...places.keys()].filter(i => film.nodes[i].state[0][0] <= frame);
  const boxes = places.map((_, node) => centers.all.findIndex(({nodes}) => nodes.includes(node)));
  const isFew = places.length <= 9;
  const links = svg("g", {});
  for (const from of present) {
    for (const to of present) {
      const pair = centers.pairs.find(({one, other}) => one !== other &&
        [one, other].every(box => box === boxes[from] || box === boxes[to]));
      const areApart = sides.length > 0 && !sides.some(({nodes}) => nodes.includes(from) && nodes.includes(to));
      const isOwn = pair ? !pair.isEven && !areApart : !areApart || boxes[from] >= 0 && isFew;
      const fault = isOwn && faults.get(`${from} ${to}`);
      if (from === to || (!fault && (areApart || !isFew))) continue;
      const [a, b, node, other] = [places[from], places[to], film.nodes[from].name, film.nodes[to].name];
      /** @type {(share: number, lane: number) => string} */
      const upTo = (share, lane) => `M${along(a, b, 0, lane).point}L${along(a, b, share, lane).point}`;
      if (from < to && !pair && (!viewpoint || [node, other].includes(viewpoint)) &&
        !(fault && faults.has(`${to} ${from}`)))
        links.append(svg("path", {class: "link", d: upTo(1, 0)}));
      if (selected.node === node && selected.to === other)
        links.append(svg("path", {class: "link chosen", d: upTo(1, 0)}));
      if (fault) links.append(svg("path", {class: `link ${fault}`, d: upTo(fault === "cut" ? 0.5 : 1, 7)}));
      const [d, share] = BARRIERS[fault || ""] || [];
      if (d) links.append(svg("path", {class: "scissors", d, transform: along(a, b, share).transform}));
      links.append(svg("path", {"class": "grip", "d": upTo(1, 6), "data-node": node, "data-to": other}));
    }
  }
  return links;
}

/** While elections are by hand, this takes the place of a node's timer. */
function drawRingButton() {
  return svg("g", {class: "ring"}, svg("title", {}, labels.aboutRingButton),
    svg("circle", {class: "reach", r: RADIUS + 3}), svg("circle", {class: "dots", r: RADIUS, pathLength: 28}),
    svg("circle", {class: "sign", cy: -RADIUS, r: 8}), svg("path", {d: `M-3 ${-RADIUS - 4}l7.5 4-7.5 4z`}));
}

/**
 * A leader has a crown, and a candidate raises a flag.
 * @param {string} look
 */
function drawEmblem(look) {
  return look.startsWith("leader") ? svg("path", {class: "crown", d: "M-14-46l-4-17 11 7 7-12 7 12 11-7-4 17z"})
    : look.includes("candidate") ? svg("path", {class: "flag", d: "M-12-30v-34h29l-7 7 7 7h-29z"}) : "";
}

function legendOfRoles() {
  const roles = ["leader", "candidate", "follower", "hearsay"].map(role => html("li", "t1",
    svg("svg", {class: `symbol ${role}`, viewBox: "-52 -68 104 104"}, svg("circle", {class: "disc", r: RADIUS - 8}),
      drawEmblem(role)), labels[role]));
  return [...roles, html("li", "", svg("svg", {viewBox: "-9 -9 18 18"}, drawEye(0, 0)), labels.viewerOnly)];
}

/**
 * An arrow to each node that will hear of the move that is being composed.
 * @param {View} view
 * @param {Place[]} places
 */
function drawPreview({film, sender, highlight}, places) {
  const [from, ...targets] = [sender, ...highlight].map(name => places[film.nodes.findIndex(n => n.name === name)]);
  return (from ? targets : []).map(to => {
    const [dx, dy, gap] = [to.x - from.x, to.y - from.y, 1.4 * from.radius];
    return svg("path", {class: "preview", d: `M${gap} 0H${Math.hypot(dx, dy) - gap}m-10-6l10 6-10 6`,
      transform: `translate(${from.x} ${from.y}) rotate(${Math.atan2(dy, dx) * 180 / Math.PI})`});
  });
}

/**
 * A few words across the lower edge of the node that the true rule would have stopped.
 * @param {View} view
 * @param {Place[]} places
 * @param {number} stageWidth
 */
function drawMark({film, mark}, places, stageWidth) {
  const place = mark && places[film.nodes.findIndex(node => node.name === mark.node)];
  if (!mark || !place) return "";
  const [width, height] = [widthOfText(mark.label, 12) + 10, 17];
  const x = Math.max(width / 2, Math.min(place.x, stageWidth - width / 2));
  const y = place.y + Math.max(place.radius - height / 2, height);
  return svg("g", {class: "refused"}, svg("rect", {x: x - width / 2, y: y - height / 2, width, height, rx: 5}),
    svg("text", {x, y, "font-size": 12}, mark.label));
}

/**
 * @param {View} view
 * @param {FilmNode} node
 * @param {Place} place
 * @param {Element} label
 */
function drawNode({film, frame, highlight, selected, shows, isAsking, mark, choices = []}, node, place, label) {
  const [look, , term, , , , hasRingButton] = rowAt(node.state, frame);
  if (look === undefined) return "";
  const isDown = film.texts[look] === "down";
  const hasRole = shows("roles") || isDown;
  const isHearsay = film.texts[look].endsWith("hearsay");
  const classes = !hasRole ? isHearsay ? "hearsay" : ""
    : isAsking ? film.texts[look].replace(" stranded", "") : film.texts[look];
  const group = svg("g", {transform: `translate(${place.x} ${place.y}) scale(${place.radius / RADIUS})`});
  const isMarked = mark && mark.node === node.name;
  if (isMarked || highlight.includes(node.name) || (selected.node === node.name && !selected.to))
    group.append(svg("circle", {class: isMarked ? "halo marked" : "halo", r: RADIUS + 9}));
  const choice = choices.find(each => each.node === node.name);
  if (choice?.mark) group.append(svg("circle", {"data-choice": choice.mark, "r": RADIUS + 8}));
  group.append(svg("circle", {class: "back", r: RADIUS}, svg("title", {}, labels.aboutTimer)),
    svg("circle", {class: "disc", r: RADIUS - 8}), hasRingButton ? drawRingButton() : "");
  if (hasRole) group.append(drawEmblem(classes));
  if (isDown) group.append(svg("path", {class: "cross", d: "M-22-22l11 11M22-22l-11 11M-22 22l11-11M22 22l-11-11"}));
  // The term stays readable in a small disc.
  const size = Math.max(23, Math.min(term > 99 ? 30 : 40, 13 * RADIUS / place.radius));
  const words = isHearsay ? `${shows("terms") && term || ""}?` : !shows("terms") ? "" : term < 0 ? "?" : String(term);
  if (words) group.append(svg("text", {"class": "term", "font-size": size}, words));
  return svg("g", {"class": `node ${classes} ${termClass(shows("terms") ? term : 1)}`,
    "data-node": node.name}, group, label);
}

// What moves has a layer of its own, so that most frames change a few attributes and repaint little.
class Picture {
  /**
   * @param {Element} still
   * @param {Element} moving
   */
  constructor(still, moving) {
    this.still = still;
    this.moving = moving;
    this.stage = {x: 0, y: 0, width: 1, height: 1};
    this.areLogsInView = true;
    /** @type {Place[]} */
    this.points = [];
    /** @type {Place[]} */
    this.former = [];
    this.type = 1;
    /** @type {ReturnType<typeof placeCards> | undefined} */
    this.layout = undefined;
    this.laidOut = "";
    /** @type {Box[]} What each node's words fill, and then the other labels. */
    this.taken = [];
    /** @type {Box[]} What the labels of messages fill in this frame. */
    this.named = [];
    /** @type {[Element, number][]} */
    this.arrows = [];
    /** @type {Label[]} */
    this.labels = [];
    this.arrangement = "";
    this.movedAt = 0;
    this.drawn = "";
    /** @type {((time: number) => void)[]} */
    this.movers = [];
    /** @type {View | undefined} */
    this.view = undefined;
  }

  /**
   * @param {View} view
   * @param {boolean} hasChanged in more than its time
   */
  draw(view, hasChanged) {
    this.view = view;
    if (hasChanged) {
      this.drawStill(view);
      this.drawMoving(view);
    }
    this.named = [];
    for (const move of this.movers) move(view.time);
  }

  /** @param {View} view */
  drawStill(view) {
    const {film: {nodes, cuts, texts}, frame, shows, scene} = view;
    const {notices, partition, partition: {places}, centers, requests, notes} = scene;
    const order = nodes.map((_, i) => centers.all.length > 0 || i >= places.length ? i : places[i]);
    // On a phone, scrolling hides the logs. The rows have their room from the start, so that the nodes do not move.
    const isAskedFor = !shows("everything");
    const cards = {notices, partition, centers, requests, isByHand: !byId("elections").hidden,
      hasRows: isAskedFor || isPhone() || !this.areLogsInView};
    const laidOut = JSON.stringify([this.stage, order, cards, labels.byHand]);
    if (laidOut !== this.laidOut || !this.layout) this.layout = placeCards(cards, order, this.stage);
    this.laidOut = laidOut;
    const {ring, rooms, client} = this.layout;
    const box = `0 0 ${this.stage.width} ${this.stage.height}`;
    const arrangement = `${box} ${nodes.length}: ${order.map(place => Math.round(ring.places[place].y))} ${order}`;
    if (arrangement !== this.arrangement) {
      const glides = arrangement.split(":")[0] === this.arrangement.split(":")[0] &&
        !matchMedia("(prefers-reduced-motion: reduce)").matches;
      [this.former, this.arrangement] = [this.points, arrangement];
      this.movedAt = glides ? performance.now() : -Infinity;
    }
    const way = Math.min(1, (performance.now() - this.movedAt) / 500);
    this.type = ring.type;
    this.points = order.map((place, i) => {
      const [from, to] = [this.former[i], ring.places[place]];
      const [dx, dy] = way < 1 ? [(from.x - to.x) * (1 - way), (from.y - to.y) * (1 - way)] : [0, 0];
      return {...to, x: to.x + dx, y: to.y + dy, room: {...to.room, x: to.room.x + dx, y: to.room.y + dy}};
    });
    if (way < 1) requestAnimationFrame(() => this.view && this.draw(this.view, true));
    const hasRows = shows("logs") && (isAskedFor || !this.areLogsInView);
    this.labels = this.points.map((point, i) => labelOf(view, nodes[i], point, ring, hasRows));
    const look = JSON.stringify([laidOut, way, view.highlight, view.selected, view.isAsking, view.choices,
      ["roles", "terms", "votes"].map(shows), rowAt(cuts, frame), notes, view.sender, view.majorities, view.mark,
      scene.arrows, scene.seats, nodes.map(node => rowAt(node.state, frame).map(each => texts[each] + each)),
      this.labels]);
    if (look === this.drawn) return;
    this.drawn = look;
    const drawn = this.points.map((point, i) =>
      drawNode(view, nodes[i], point, this.inRoom(i, drawLabel(this.labels[i], shows("terms")))));
    const lit = this.points[nodes.findIndex(node => node.name === view.viewpoint)];
    if (lit) byId("stage").style.setProperty("--light", `${Math.round(lit.x)}px ${Math.round(lit.y)}px`);
    this.taken = [...this.points.map((point, i) => filledBy(this.labels[i], point.room, ring.type)), ...rooms,
      ...roomsOfCenters(centers.pairs, ring), ...(ring.boxes || []).map(each => ({...each, height: ring.title || 0}))];
    const seats = drawSeatsNearby(view, this);
    placeNotes(notes, this);
    this.arrows = client ? drawArrows(cards.requests, client, this.points, this.taken) : [];
    for (const layer of [this.still, this.moving]) layer.setAttribute("viewBox", box);
    const {below, above} = drawCenters(centers, ring);
    this.still.replaceChildren(...below, drawSides(scene, this.points), drawMajorities(view, this.points),
      drawLinks(view, this.points), ...drawBallots(view, this.points), ...above, ...drawPreview(view, this.points),
      ...drawn, ...seats, drawMark(view, this.points, this.stage.width));
  }

  /**
   * Moves something into the room beside a node.
   * @param {number} node
   * @param {Element} element
   */
  inRoom(node, element) {
    const {x, y} = this.points[node].room;
    element.setAttribute("transform", `translate(${x} ${y}) scale(${this.type})`);
    return element;
  }

  /** @param {View} view */
  drawMoving(view) {
    const {film, frame, shows} = view;
    /** @type {Element[]} */
    const shapes = [];
    this.movers = [];
    film.nodes.forEach((node, i) => {
      const [length, start] = rowAt(node.timer, frame);
      if (!(length > 0) || !shows("timers")) return;
      const {x, y, radius} = this.points[i];
      const ring = svg("circle", {class: `timer ${termClass(shows("terms") ? rowAt(node.state, frame)[2] : 1)}`,
        r: RADIUS, transform: `translate(${x} ${y}) scale(${radius / RADIUS}) rotate(-90)`});
      shapes.push(ring);
      let shown = -1;
      this.movers.push(time => {
        const left = Math.round(Math.max(0, 1 - (time - start) / length) * 4 * Math.PI * RADIUS) / 2;
        if (left !== shown) ring.setAttribute("stroke-dasharray", `${shown = left} 999`);
      });
    });
    film.nodes.forEach((node, i) => {
      for (const [mark, strength] of drawNews(view, node, this.labels[i])) {
        shapes.push(this.inRoom(i, mark));
        let shown = -1;
        this.movers.push(time => {
          if (strength(time) !== shown) mark.setAttribute("opacity", String(shown = strength(time)));
        });
      }
    });
    for (const [arrow, staysUntil] of this.arrows) {
      shapes.push(arrow);
      this.movers.push(time => arrow.classList.toggle("past", time > staysUntil));
    }
    this.moving.replaceChildren(...shapes, ...drawMessages(this, view));
  }
}
