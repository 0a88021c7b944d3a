// SPDX-License-Identifier: MIT
// The table of contents, the links that lead to a lesson or a run, and the controls.
/* global COMMANDS, Engine, ExercisePanel, Player, askForCluster, askForStudent, button, byId, drawLegend,
   engine:writable, followPointer, hideMenu, html, kept, labels, notify, page, picture, scrubber, setLabel, speedBox,
   termClass, unpack */
/* exported sequelOf */
"use strict";

const SPEEDS = [0.005, 0.01, 0.02, 0.04, 0.1, 0.2, 0.5, 1, 2, 10];
const variantBox = /** @type {HTMLSelectElement} */ (byId("variant"));
const languageBox = /** @type {HTMLSelectElement} */ (byId("language"));

/** @type {Course} */
let course = {chapters: [], headings: {}};
let language = page.language;
/** @type {Player | undefined} */
let player;
let latestLink = new URLSearchParams();

/**
 * Where Next leads from the last caption.
 * @param {Lesson} lesson
 * @param {Story} story
 */
function sequelOf(lesson, story) {
  const lessons = course.chapters.flat();
  const variant = story.variants[story.variants.findIndex(each => each.id === story.variant) + 1];
  const next = lessons.includes(lesson) && lessons[lessons.indexOf(lesson) + 1];
  if (variant) return {label: labels.nextVariant, link: new URLSearchParams({lesson: lesson.id, variant: variant.id})};
  if (next) return {label: labels.nextLesson, link: new URLSearchParams({lesson: next.id})};
  return lessons.length > 1 || engine ? {label: labels.contents, link: new URLSearchParams({contents: ""})}
    : {label: labels.again, link: new URLSearchParams()};
}

/** @param {URLSearchParams} link */
function addressOf(link) {
  return `${location.href.split("#")[0]}#${link}`;
}

/**
 * @param {URLSearchParams} link
 * @param {boolean} isNewPage
 */
function remember(link, isNewPage) {
  try {
    history[isNewPage ? "pushState" : "replaceState"](null, "", addressOf(link));
  } catch (error) {
    // A sandboxed frame may not change its address. The page works without it.
  }
}

/** @param {URLSearchParams} link */
function go(link) {
  remember(link, true);
  visit(link);
}

/**
 * @param {string} number
 * @param {Heading} words
 * @param {Record<string, string>} target
 */
function card(number, {title, about}, target) {
  const link = html("a", "", html("small", "", number), html("b", "", title), html("p", "", about));
  link.href = `#${new URLSearchParams(target)}`;
  link.onclick = event => { // in a frame with srcdoc, the browser would open the surrounding page
    if (event.ctrlKey || event.metaKey || event.shiftKey) return;
    event.preventDefault();
    go(new URLSearchParams(target));
  };
  return html("li", "", link);
}

function drawContents() {
  const heading = course.headings[language];
  const known = engine;
  byId("chapters").replaceChildren(html("p", "", heading.about), ...known ? [
    html("ol", "t0", card("", {title: labels.free, about: labels.freeAbout}, {nodes: "5", rules: "basic", seed: "1"})),
    html("div", "answers", button(labels.newCluster, () => askForCluster(known.call("words").ruleSets)),
      button(labels.open, () => byId("file").click())),
    html("p", "", labels.dropHelp),
  ] : [html("p", "", labels.noEngine)]);
  course.chapters.forEach((lessons, i) => {
    const cards = lessons.map((lesson, k) => {
      const notes = [`${i + 1}.${k + 1}`, lesson.isExercise && labels.exercise,
        kept.get(`done ${lesson.id}`) && `✓ ${labels.done}`];
      return card(notes.filter(Boolean).join(" · "), lesson.words[language], {lesson: lesson.id});
    });
    byId("chapters").append(html("h2", "", heading.chapters[i].title), html("p", "", heading.chapters[i].about),
      html("ol", termClass(i + 1), ...cards));
  });
  document.title = byId("title").textContent = heading.title || "Raftarium";
}

/** @param {Player | undefined} shown none for the table of contents */
function present(shown) {
  player = shown;
  hideMenu();
  byId("chapters").hidden = Boolean(shown);
  byId("player").hidden = byId("link").hidden = byId("summary").hidden = !shown;
  byId("contents").hidden = !shown || (course.chapters.flat().length < 2 && !engine);
  variantBox.hidden = !shown || shown.story.variants.length < 2;
  if (!shown) return drawContents();
  const {story, film} = shown;
  document.title = byId("title").textContent = story.title;
  byId("story").hidden = Boolean(page.recording);
  byId("commands").hidden = byId("more-keys").hidden = !engine;
  byId("stage").classList.toggle("live", Boolean(engine));
  for (const [id, verb] of Object.entries({command: "append", append: "append", killLeader: "kill",
    partition: "partition", heal: "heal-all"})) byId(id).hidden = !shown.allows(verb);
  variantBox.replaceChildren(...story.variants.map(({id, title}) => new Option(title, id)));
  variantBox.value = story.variant || "";
  const length = film.end - film.times[0];
  speedBox.value = String(shown.isLive ? 0.04 : SPEEDS.find(speed => speed >= 0.02 && length / speed <= 120e6) || 1);
  measureStage();
  scrollTo(0, 0);
}

function measureStage() {
  picture.aspect = (byId("stage").clientWidth || 1) / (byId("stage").clientHeight || 1);
}

/**
 * @param {Lesson} lesson
 * @param {string} variant
 * @returns {Promise<Player | string>} or the problem
 */
async function openLesson(lesson, variant) {
  const student = lesson.varies ? kept.get("student") : "";
  const key = `attempt ${lesson.id} ${Engine.normalized(student)}`;
  const reply = engine ? engine.call("lesson", {file: lesson.file, texts: lesson.words[language].texts, variant,
    student, normalized: Engine.normalized(student), attempt: kept.get(key)})
    : {piece: await unpack(lesson.films[Object.keys(lesson.films).includes(variant) ? variant : "standard"]).json()};
  if (reply.error) return reply.error;
  const shown = new Player(reply.piece, "", lesson);
  const {exercise} = shown.story;
  if (exercise)
    shown.exercise = new ExercisePanel(shown, lesson, exercise, {student, key, answers: reply.answers || []});
  return shown;
}

/**
 * @param {URLSearchParams} link
 * @returns {Promise<Player | string | undefined>}
 */
async function playerFor(link) {
  if (page.recording) return player || new Player(await unpack(page.recording).json(), document.title);
  if (link.has("run") || link.has("nodes")) {
    if (!engine) return labels.noEngine;
    const [nodes, seed] = ["nodes", "seed"].map(name => Number(link.get(name)));
    const reply = link.has("run") ? engine.call("run", {link: `#run=${link.get("run")}`})
      : engine.call("cluster", {nodes, seed, rules: link.get("rules")});
    return reply.error || new Player(reply, labels.free);
  }
  const lessons = course.chapters.flat();
  /** @type {Lesson | null} */
  const dropped = engine ? JSON.parse(kept.get("dropped") || "null") : null;
  const lesson = [...lessons, dropped].find(each => each && each.id === link.get("lesson")) ||
    (lessons.length === 1 && !link.has("contents") ? lessons[0] : undefined);
  if (lesson && lesson.varies && engine && !kept.get("student"))
    return void askForStudent(labels.studentHelp, labels.start, () => visit(link));
  return lesson && openLesson(lesson, link.get("variant") || "");
}

/** @param {URLSearchParams} link */
async function visit(link) {
  latestLink = link;
  if (player) player.leave();
  document.body.setAttribute("aria-busy", "true");
  const shown = await playerFor(link);
  document.body.removeAttribute("aria-busy");
  if (link !== latestLink) return;
  if (typeof shown === "string") notify(shown, 15000);
  present(shown instanceof Player ? shown : undefined);
  if (shown instanceof Player) shown.follow(link);
}

/** @param {File | undefined} file */
async function openFile(file) {
  if (!file || !engine) return;
  if (file.size > 4 << 20) return notify(labels.tooLarge);
  const bytes = new Uint8Array(await file.arrayBuffer());
  const encoding = bytes[0] === 0xff ? "utf-16le" : bytes[0] === 0xfe ? "utf-16be" : "utf-8";
  const found = engine.call("identify", {file: new TextDecoder(encoding).decode(bytes)});
  if (found.error) return notify(found.error, 15000);
  const words = {title: found.title, about: "", texts: ""};
  const own = course.chapters.flat().find(lesson => lesson.file === found.file);
  const id = own ? own.id : `file-${found.title.toLowerCase().replace(/[^\p{L}\p{N}]+/gu, "-").slice(0, 60)}`;
  if (!own) {
    kept.set("dropped", JSON.stringify({id, file: found.file, isExercise: false, varies: found.varies, films: {},
      words: Object.fromEntries(["en", "de", "zh_CN", language].map(code => [code, words]))}));
  }
  if (found.attempt) {
    if (found.student) kept.set("student", found.student);
    kept.set(`attempt ${id} ${Engine.normalized(found.varies ? found.student : "")}`, found.attempt);
  }
  go(new URLSearchParams({lesson: id}));
}

/** @param {Player} shown */
async function copyLink(shown) {
  shown.pause();
  if (shown.isLive && !shown.report(shown.ask("link").error)) return;
  try {
    await navigator.clipboard.writeText(addressOf(shown.link()));
    notify(labels.copied, 2000);
  } catch (error) { // no clipboard here, so the reader copies it by hand
    notify(addressOf(shown.link()), 15000);
  }
}

/** @type {Record<string, (shown: Player) => unknown>} */
const ACTIONS = {
  ...COMMANDS,
  play: shown => shown.togglePlay(),
  next: shown => shown.next(),
  previous: shown => shown.previous(),
  forward: shown => shown.stepEvent(1),
  back: shown => shown.stepEvent(-1),
  link: copyLink,
  contents: () => go(new URLSearchParams({contents: ""})),
};

/** @type {Record<string, (shown: Player) => unknown>} */
const KEYS = {
  " ": ACTIONS.play, ".": ACTIONS.forward, ",": ACTIONS.back,
  "ArrowRight": ACTIONS.next, "PageDown": ACTIONS.next, "ArrowLeft": ACTIONS.previous, "PageUp": ACTIONS.previous,
  "Home": shown => shown.follow(new URLSearchParams({event: "0"})),
  "End": shown => shown.follow(new URLSearchParams({t: "Infinity"})),
  "Escape": shown => shown.select(byId("menu").hidden ? {} : shown.selected, null),
  ...Object.fromEntries([..."123456789"].map((key, i) => [key, (/** @type {Player} */ shown) =>
    shown.selectElement(document.querySelectorAll(".node")[i] || null)])),
  ...Object.fromEntries(Object.entries({a: "append", l: "killLeader", p: "partition", h: "heal", z: "undo", w: "why"})
    .map(([key, id]) => [key, (/** @type {Player} */ shown) => byId(id).offsetParent && ACTIONS[id](shown)])),
};

/** @param {KeyboardEvent} event */
function pressKey(event) {
  const needsKeyItself = event.key === " " ? "button:focus-visible, summary, input:not([type=radio])" :
    /^Arrow/.test(event.key) ? "input, #logs, #menu *" : "#command";
  if (!player || !KEYS[event.key] || event.ctrlKey || event.altKey || event.metaKey) return;
  if (event.target instanceof Element && event.target.matches(`${needsKeyItself}, select, dialog *`)) return;
  event.preventDefault();
  KEYS[event.key](player);
}

function connectControls() {
  for (const [id, action] of Object.entries(ACTIONS)) {
    byId(id).onclick = event => {
      event.preventDefault();
      if (event.detail > 0) byId(id).blur(); // After a click, Space plays.
      if (player) action(player);
    };
  }
  byId("summary").onclick = event => {
    if (!player || !(event.target instanceof HTMLButtonElement)) return;
    player.select({}, null);
    player.askWhy();
  };
  scrubber.oninput = () => player && player.follow(new URLSearchParams({t: String(Number(scrubber.value) / 1e6)}));
  variantBox.onchange = () => player && player.lesson &&
    go(new URLSearchParams({lesson: player.lesson.id, variant: variantBox.value}));
  languageBox.onchange = async () => {
    if (player) player.pause();
    const link = !player ? latestLink : player.exercise ? player.place() : player.link();
    kept.set("language", languageBox.value);
    await speak(languageBox.value);
    visit(link);
  };
  byId("theme").onclick = () => document.documentElement.classList.toggle("dark");
  byId("stage").onpointerdown = event => player && followPointer(player, event);
  byId("stage").oncontextmenu = event => event.preventDefault();
  byId("logs").onclick = ({target}) => player && target instanceof Element &&
    player.selectElement(target.closest(".entry"));
  const files = /** @type {HTMLInputElement} */ (byId("file"));
  files.onchange = () => openFile(files.files ? files.files[0] : undefined).then(() => files.value = "");
  addEventListener("dragover", event => engine && event.preventDefault());
  addEventListener("drop", event => {
    if (!engine || !event.dataTransfer) return;
    event.preventDefault();
    openFile(event.dataTransfer.files[0]);
  });
  document.addEventListener("paste", ({clipboardData}) => {
    const run = /#run=([\w-]*)/.exec(clipboardData ? clipboardData.getData("text") : "");
    if (run) go(new URLSearchParams({run: run[1]}));
  });
  addEventListener("pointerdown", ({target}) => target instanceof Element && !target.closest("#menu") && hideMenu());
  addEventListener("keydown", pressKey);
  addEventListener("error", ({error}) => error instanceof WebAssembly.RuntimeError && notify(labels.stopped, 60000));
  new ResizeObserver(() => {
    measureStage();
    if (picture.view) picture.draw(picture.view, true);
  }).observe(byId("stage"));
}

/** @param {string} code */
async function speak(code) {
  language = languageBox.value = code;
  document.documentElement.lang = code.replace("_", "-");
  if (engine) {
    await engine.speak(page.catalogs[code]);
    Object.assign(labels, engine.call("words").labels);
  }
  for (const element of document.querySelectorAll("[data-text]"))
    element.textContent = labels[element.getAttribute("data-text") || ""];
  for (const element of document.querySelectorAll("[data-label]"))
    setLabel(byId(element.id), labels[element.getAttribute("data-label") || ""]);
  drawLegend();
}

async function startPage() {
  const dark = matchMedia("(prefers-color-scheme: dark)");
  const followTheme = () => document.documentElement.classList.toggle("dark", dark.matches);
  dark.onchange = followTheme;
  followTheme();
  if (!("DecompressionStream" in window)) return;
  byId("unsupported").hidden = true;
  const loading = page.engine ? Engine.load(page.engine).catch(() => undefined) : undefined;
  if (page.course) course = await unpack(page.course).json();
  engine = await loading;
  byId("unsupported").hidden = Boolean(engine) || !page.engine;
  if (!byId("unsupported").hidden) return;
  languageBox.hidden = !engine;
  await speak(engine && Object.keys(page.catalogs).includes(kept.get("language")) ? kept.get("language") : language);
  byId("legend-panel").toggleAttribute("open", innerWidth > 720 && innerHeight > 800);
  speedBox.append(...SPEEDS.map(speed => new Option(speed < 1 ? `1/${1 / speed}×` : `${speed}×`, String(speed))));
  connectControls();
  const followAddress = () => visit(new URLSearchParams(location.hash.slice(1)));
  addEventListener("hashchange", followAddress);
  followAddress();
}

startPage();
