// SPDX-License-Identifier: MIT
// The parts of the page's scripts that need neither a browser nor the engine. usage: node --test logic.test.js
"use strict";
const assert = require("node:assert/strict");
const fs = require("node:fs");
const path = require("node:path");
const {test} = require("node:test");
const vm = require("node:vm");
const zlib = require("node:zlib");

const FOLDER = path.join(__dirname, "../../../resources/page");
const read = name => fs.readFileSync(path.join(FOLDER, name), "utf8");

// The scripts declare their functions as globals. These stand in for what the other scripts would declare.
const lesson = {id: "01", title: "Elections"};
Object.assign(globalThis, {engine: undefined, course: {chapters: [[lesson]]},
  labels: {damagedProgress: "damaged", newerProgress: "newer", foreignProgress: "foreign"}});
for (const name of ["film.js", "placing.js", "centers.js", "storage.js", "backup.js"])
  vm.runInThisContext(`"use strict"; ${read(name)}`, {filename: name});

/** Returns a function that draws whole numbers below its argument. */
function dice(seed) {
  let state = seed;
  return limit => {
    state = state * 48271 % 2147483647;
    return state % limit;
  };
}

function isInside(box, area) {
  const slack = 1e-6;
  return box.x >= area.x - slack && box.x + box.width <= area.x + area.width + slack &&
    box.y >= area.y - slack && box.y + box.height <= area.y + area.height + slack;
}

test("every top-level name of the scripts is used", () => {
  const all = fs.readdirSync(FOLDER).filter(name => /\.(js|html)$/.test(name)).map(read).join("\n");
  const uses = Object.groupBy(all.match(/\w+/g), word => `_${word}`);
  const declared = [...all.matchAll(/^(?:async function|function|class|const|let) (\w+)/gm)].map(match => match[1]);
  assert.ok(declared.includes("rowAt"));
  assert.deepEqual(declared.filter(name => uses[`_${name}`].length < 2), []);
});

test("a track gives the last row that is not after the frame", () => {
  const draw = dice(1);
  for (let round = 0; round < 200; ++round) {
    let frame = 0;
    const track = Array.from({length: draw(12)}, (_, i) => [frame += draw(3), i]);
    for (let at = -1; at <= frame + 1; ++at)
      assert.deepEqual(rowAt(track, at), track.findLast(row => row[0] <= at)?.slice(1) ?? []);
  }
});

test("a film is the same however it is cut into pieces", () => {
  const tracks = ["packets", "cuts", "violated", "cards", "usual", "captions", "sentences", "steps", "voteTable",
    "voteColumns", "race", "nextTimeouts", "electionFocus", "requests", "open", "nodes"];
  const pieceOf = steps => ({...Object.fromEntries(tracks.map(name => [name, []])), end: 99,
    times: steps.map(step => 10 * step), events: steps, texts: steps.map(String),
    summary: steps.map(step => [1, step])});
  const whole = extend(undefined, pieceOf([1, 2, 3, 4]));
  assert.deepEqual(whole.times, [10, 30, 60, 100]);
  assert.deepEqual(whole.summary, [[1, 1], [2, 2], [3, 3], [4, 4]]);
  for (let cut = 0; cut <= 4; ++cut) {
    const pieces = [[1, 2, 3, 4].slice(0, cut), [1, 2, 3, 4].slice(cut)].map(pieceOf);
    assert.deepEqual(pieces.reduce(extend, undefined), whole);
  }
});

test("a packet is in flight from its first frame until it arrives, and a lost one lingers", () => {
  const [delivered, lost] = [0, 1].map(isLost => [1, 2, 0, 1, 0, 0, 1, isLost, 0, 0, 0, 0, 0]);
  const film = {packets: [delivered, lost], open: [[5]], times: [0, 10, 20, 30, 35, 90], delay: 10};
  assert.deepEqual(film.times.map((_, frame) => packetsAt(film, frame)),
    [[], [delivered, lost], [delivered, lost], [lost], [lost], [[5]]]);
});

test("a value that looks like a placeholder stays as it is", () => {
  assert.equal(filled("%2 votes for %1.", "%2 $&", "S1"), "S1 votes for %2 $&.");
});

test("packed data comes back whole", async () => {
  const text = "Wahl 选举 ".repeat(1000);
  assert.equal(await unpack(zlib.deflateSync(text).toString("base64")).text(), text);
});

test("a free room is inside the stage and overlaps nothing", () => {
  const draw = dice(2);
  const area = {x: 10, y: 20, width: 400, height: 300};
  let found = 0;
  for (let round = 0; round < 300; ++round) {
    const box = () => ({x: draw(400), y: draw(300), width: 20 + draw(150), height: 20 + draw(100)});
    const [wanted, taken] = [box(), Array.from({length: draw(7)}, box)];
    const room = freeRoom(wanted, wanted, area, taken);
    assert.ok(room || taken.length > 0);
    if (!room) continue;
    ++found;
    assert.ok(isInside(room, area));
    for (const other of taken) {
      const across = Math.min(room.x + room.width, other.x + other.width) - Math.max(room.x, other.x);
      const down = Math.min(room.y + room.height, other.y + other.height) - Math.max(room.y, other.y);
      assert.ok(across <= 0 || down <= 0, `round ${round}`);
    }
  }
  assert.ok(found > 200);
});

test("the boxes of data centers stay on the stage", () => {
  for (const area of [{x: 5, y: 5, width: 900, height: 500}, {x: 0, y: 40, width: 340, height: 600}]) {
    for (let count = 1; count <= 9; ++count) {
      const boxes = boxesOf(count, {width: 80, height: 60}, area);
      assert.equal(new Set(boxes.map(({x, y}) => `${x} ${y}`)).size, count);
      assert.ok(boxes.every(box => isInside(box, area)), `${count} boxes`);
    }
  }
});

test("a progress file is taken whole or refused with its reason", () => {
  const sound = {progress: 1, student: "", place: "", lessons: [{...lesson, replies: {}, turns: {}, attempts: []}]};
  const text = JSON.stringify(sound);
  assert.deepEqual(readProgress(text), sound);
  for (let length = 0; length < text.length; ++length) assert.equal(readProgress(text.slice(0, length)), "damaged");
  const changed = change => readProgress(JSON.stringify({...sound, ...change}));
  assert.equal(changed({progress: 2}), "newer");
  assert.equal(changed({lessons: [{...sound.lessons[0], title: "Another course"}]}), "foreign");
  assert.equal(changed({lessons: [{...sound.lessons[0], attempts: [{latest: 7}]}]}), "damaged");
});

test("two attempts are compared by their moves alone", () => {
  const attempt = (student, ...moves) => JSON.stringify({student, moves});
  assert.ok(haveSameMoves(attempt("Ann", {do: "kill"}), attempt("Bo", {do: "kill"})));
  assert.ok(!haveSameMoves(attempt("Ann", {do: "kill"}), attempt("Ann", {do: "heal"})));
});
