// SPDX-License-Identifier: MIT
// Everything that stands between the nodes: notices, the labels of sides and the clients' card. They are placed in one
// pass, the most important first. A card that finds no room moves to a band at the top, which the nodes leave free.

/**
 * @typedef {Pick<Scene, "notices" | "partition" | "centers" | "requests"> &
 *     {isByHand: boolean, hasRows: boolean}} Cards
 * @typedef {{share: number, side?: Side}} CardForm One way to show a card, at most so wide a share of the stage. The
 *     last form of a card is that for the band.
 * @typedef {{element: HTMLElement, forms: CardForm[], room?: Box, isInBand?: boolean, hasTriedBand?: boolean}} Card
 */

/**
 * @param {Cards} cards
 * @returns {Card[]}
 */
function makeCards({notices, partition, requests, isByHand}) {
  const shares = [0.42, 0.33, 0.26, 1].map(share => ({share}));
  const whole = [{share: 1}, {share: 1}];
  const ids = ["viewpoint", "violation", "machines", "joint", "faults"];
  const [viewpoint, violation, machines, joint, faults] = ids.map(id => {
    const text = Object.fromEntries(notices)[id];
    const forms = id === "violation" || id === "faults" ? shares : whole;
    return {element: Object.assign(byId(id), {textContent: text}), forms: text ? forms : []};
  });
  // In the band, the label of a side would name the wrong nodes, so it is left out instead.
  const standings = partition.sides.filter(side => side.label).map(side => ({
    element: html("p", `standing ${side.look}`, side.label), hasTriedBand: true,
    forms: [0.5, 0.25, 0.2, 1].map(share => ({share, side}))}));
  byId("standings").replaceChildren(...standings.map(card => card.element));
  byId("client").replaceChildren(...requests.toSorted((a, b) => a.askedAt - b.askedAt).map(request => {
    const row = html("span", "request", html("span", "", request.what), html("b", request.look, request.state));
    row.dataset.request = String(requests.indexOf(request));
    return row;
  }));
  // The labels of the sides and the links show most faults too, so their list takes no room from the nodes.
  return [{element: byId("elections"), forms: isByHand ? whole : []}, viewpoint, violation, joint, ...standings,
    {element: byId("client"), forms: requests.length > 0 ? whole : []}, machines, {...faults, hasTriedBand: true}]
    .filter(card => card.forms.length > 0);
}

/**
 * A note stands as near below its node's words as there is room, and names its node if that is elsewhere.
 * It moves nothing else.
 * @param {Scene["notes"]} notes
 * @param {Picture} picture
 */
function placeNotes(notes, {view, stage, points, taken}) {
  const area = {x: 2, y: 2, width: stage.width - 4, height: stage.height - 4};
  const elements = notes.map(([, words]) => html("p", "note", words));
  byId("node-notes").replaceChildren(...elements);
  notes.forEach(([node], i) => {
    const [words, {side}] = [taken[node], points[node]];
    /** @type {(maxWidth: string) => Box | undefined} */
    const roomWithin = maxWidth => {
      elements[i].style.maxWidth = maxWidth;
      const size = {width: elements[i].offsetWidth + 1, height: elements[i].offsetHeight};
      const overhang = (size.width - words.width) / 2 * (side === "right" ? 1 : side === "left" ? -1 : 0);
      const wish = {x: words.x + words.width / 2 + overhang, y: words.y + words.height + 1 + size.height / 2};
      return freeRoom(size, wish, area, [...taken, ...points.map(roomOfDisc)]);
    };
    const findRoom = () => roomWithin("") || roomWithin("9em") || roomWithin("6em");
    let room = findRoom();
    const name = view ? view.film.nodes[node].label : "";
    const below = {x: words.x + words.width / 2, y: words.y + words.height, width: 1, height: 6};
    if (!(room && overlaps(room, below)) && !notes[i][1].includes(name)) {
      elements[i].prepend(`${name}: `);
      room = findRoom();
    }
    elements[i].dataset.of = view && view.film.nodes[node].name;
    putInto(room, elements[i]);
    if (room) taken.push(room);
  });
}

/**
 * @param {Box | undefined} room
 * @param {HTMLElement} element
 */
function putInto(room, element) {
  Object.assign(element.style, room ? {transform: `translate(${Math.round(room.x)}px, ${Math.round(room.y)}px)`}
    : {visibility: "hidden"});
}

/** @type {Map<string, Ring>} The search takes milliseconds, and under load a card changes in every frame. */
const arrangements = new Map();

/**
 * @param {Cards} contents
 * @param {number} count
 * @param {Box} area
 */
function arrangeNodes({centers, hasRows}, count, area) {
  const members = centers.all.map(center => center.nodes);
  const key = JSON.stringify([members, hasRows, count, area]);
  const ring = arrangements.get(key) ||
    (members.length > 0 ? arrangeInBoxes(members, count, area) : arrange(count, area, hasRows));
  if (arrangements.size > 20) arrangements.clear();
  arrangements.set(key, ring);
  return ring;
}

/**
 * Whether a room reaches into the region of a side, which covers its nodes and the lines between them.
 * @param {Box} room
 * @param {Side} side
 * @param {Place[]} points
 */
function touches(room, {nodes}, points) {
  const shares = Array.from({length: 13}, (_, i) => i / 24); // up to the middle of a line, from both of its ends
  return nodes.some(from => nodes.some(to => shares.some(share => {
    const [a, b] = [points[from], points[to]];
    const [x, y] = [a.x + (b.x - a.x) * share, a.y + (b.y - a.y) * share];
    return Math.hypot(Math.max(room.x - x, 0, x - room.x - room.width),
      Math.max(room.y - y, 0, y - room.y - room.height)) < 1.3 * a.radius + 1;
  })));
}

/**
 * Places the nodes and the cards, and returns the rooms of the cards beside the ring.
 * @param {Cards} contents
 * @param {number[]} order the place of each node on the ring
 * @param {Box} stage
 */
function placeCards(contents, order, stage) {
  const area = {x: 5, y: 5, width: stage.width - 10, height: stage.height - 10};
  const cards = makeCards(contents);
  let ring = arrangeNodes(contents, order.length, stage);
  byId("stage").style.setProperty("--type", String(Math.max(0.8, ring.type)));
  /** @type {(card: Card, form: CardForm) => {width: number, height: number}} */
  const sizeOf = ({element}, {share}) => {
    Object.assign(element.style, {maxWidth: `${area.width * share - 2}px`, visibility: ""});
    return {width: element.offsetWidth + 1, height: element.offsetHeight + 1};
  };
  const band = () => cards.flatMap(card => card.isInBand && card.room ? [card.room] : []);
  /** @type {(points: Place[]) => Card | undefined} Returns the first card that must move to the band. */
  const tryAll = points => {
    const taken = [...band(), ...roomsOfCenters(contents.centers.pairs, ring),
      ...ring.boxes || points.flatMap(place => [roomOfDisc(place), place.room])];
    const [[left, width], [top, height]] = [points.map(each => each.x), points.map(each => each.y)]
      .map(all => [Math.min(...all), Math.max(...all) - Math.min(...all)]);
    /** @type {(room: Box) => boolean} The messages fly there. */
    const isInRing = room => Math.hypot((room.x + room.width / 2 - left) / width - 0.5,
      (room.y + room.height / 2 - top) / height - 0.5) < 0.5;
    return cards.filter(card => !card.isInBand).find(card => {
      card.forms.slice(0, -1).some(form => {
        const {side} = form;
        const nodes = !side ? [] : side.nodes.slice(0, ring.boxes ? 1 : undefined);
        /** @type {(axis: "x" | "y") => number} */
        const middle = axis => nodes.reduce((sum, i) => sum + points[i][axis] / nodes.length, 0);
        card.room = freeRoom(sizeOf(card, form), {x: middle("x"), y: middle("y")}, area, taken,
          room => !side ? !isInRing(room) : Boolean(ring.boxes) ||
            contents.partition.sides.every(each => touches(room, each, points) === (each === side)));
        return card.room;
      });
      if (card.room) taken.push(card.room);
      return !card.room && !card.hasTriedBand;
    });
  };
  for (let card; (card = tryAll(order.map(place => ring.places[place])));) {
    const size = sizeOf(card, card.forms[card.forms.length - 1]);
    const bottom = () => Math.max(0, ...band().map(room => room.y + room.height));
    // The band grows only if the card has no room beside the others.
    card.room = [bottom(), area.height * 0.45]
      .map(height => freeRoom(size, area, {...area, height}, band())).find(Boolean);
    [card.isInBand, card.hasTriedBand] = [Boolean(card.room), true];
    const lower = arrangeNodes(contents, order.length, {...stage, y: bottom(), height: stage.height - bottom()});
    // On a phone, the nodes' words matter more than the clients' card.
    if (card.element.id === "client" && lower.hasOnlyNames && !ring.hasOnlyNames) card.isInBand = false;
    else ring = lower;
  }
  for (const {element, room} of cards) putInto(room, element);
  return {ring, rooms: cards.flatMap(card => card.room ? [card.room] : []),
    client: cards.find(card => card.element.id === "client")?.room};
}

/**
 * A request that waits points from its row at its node, and a reply points back. The line bends as far as it
 * must to pass what is in the way.
 * @param {Asked[]} requests
 * @param {Box} card
 * @param {Place[]} points
 * @param {Box[]} taken
 * @returns {[Element, number][]} each with the time at which it fades
 */
function drawArrows(requests, card, points, taken) {
  const rows = /** @type {NodeListOf<HTMLElement>} */ (byId("client").querySelectorAll(".request"));
  return [...rows].flatMap((row, i) => {
    const {node, look, askedAt, stays} = requests[Number(row.dataset.request)];
    if (node < 0) return [];
    const place = points[node];
    const isAcross = place.x > card.x && place.x < card.x + card.width;
    const way = (isAcross ? points.reduce((sum, each) => sum + each.x, 0) / points.length : place.x) >
      card.x + card.width / 2 ? 1 : -1;
    const start = {x: card.x + (way > 0 ? card.width : 0), y: card.y + row.offsetTop + row.offsetHeight / 2 + 1};
    const [dx, dy] = [place.x - start.x, place.y - start.y];
    const lines = [0.5, 0.25, 0.75].flatMap(along => [0, 0.15, -0.15, 0.35, -0.35, 0.6, -0.6].map(aside => {
      const y = start.y + dy * along + dx * aside;
      const lead = Math.max(28, Math.abs(y - start.y) * 0.6, (dx * along - dy * aside) * way);
      const control = {x: start.x + way * lead, y};
      const angle = Math.atan2(control.y - place.y, control.x - place.x) - way * 0.3 * (i - (rows.length - 1) / 2);
      const end = {x: place.x + Math.cos(angle) * place.radius * 1.15,
        y: place.y + Math.sin(angle) * place.radius * 1.15};
      const hits = Array.from({length: 23}, (_, k) => (k + 1) / 24).filter(s => {
        const [x, at] = /** @type {const} */ (["x", "y"]).map(axis =>
          (1 - s) ** 2 * start[axis] + 2 * s * (1 - s) * control[axis] + s * s * end[axis]);
        return at < 0 || points.some(each => Math.hypot(each.x - x, each.y - at) < each.radius * 1.1) ||
          taken.some(box => x > box.x && x < box.x + box.width && at > box.y && at < box.y + box.height);
      }).length;
      return {control, end, hits};
    }));
    const {control, end} = lines.reduce((best, each) => each.hits < best.hits ? each : best);
    const tip = look === "waiting" ? end : start;
    const bearing = Math.atan2(tip.y - control.y, tip.x - control.x) * 180 / Math.PI;
    return [/** @type {[Element, number]} */ ([svg("g", {class: `arrow ${look}`},
      svg("path", {d: `M${start.x} ${start.y}Q${control.x} ${control.y} ${end.x} ${end.y}`}),
      svg("path", {class: "head", d: "M0 0l-10 5v-10z", transform: `translate(${tip.x} ${tip.y}) rotate(${bearing})`})),
    look === "waiting" ? Infinity : askedAt + stays])];
  });
}
