// SPDX-License-Identifier: MIT
// The links that lead to a lesson or a run, and the controls.

const SPEEDS = [0.005, 0.01, 0.02, 0.04, 0.1, 0.2, 0.5, 1, 2, 10];
const variantBox = /** @type {HTMLSelectElement} */ (byId("variant"));
const languageBox = /** @type {HTMLSelectElement} */ (byId("language"));
const scrollAreas = /** @type {NodeListOf<HTMLElement>} */ (document.querySelectorAll("aside, #story"));

/** @type {Course} */
let course = {chapters: [], path: [], headings: {}};
let language = page.language;
/** @type {Player | undefined} */
let player;
/** @type {Opening | undefined} */
let opening;
/** @type {Lesson | undefined} */
let dropped; // the last file that was opened, unless it is part of the course
let latestLink = new URLSearchParams();

/**
 * @param {Lesson} lesson
 * @param {Story} story
 * @param {Record<string, string>} members
 */
function linkToVariant(lesson, {seed}, members) {
  const link = new URLSearchParams(lesson.link || {lesson: lesson.id});
  for (const [name, value] of Object.entries({...seed ? {seed: String(seed)} : {}, ...members})) link.set(name, value);
  return link;
}

/**
 * Where Next leads from the last caption.
 * @param {Lesson} lesson
 * @param {Story} story
 */
function sequelOf(lesson, story) {
  if (lesson.link?.has("logs"))
    return {label: labels.editLogs, link: new URLSearchParams({logs: lesson.link.get("logs") || ""})};
  if (story.returnsTo)
    return {label: labels.toQuestion, link: linkToVariant(lesson, story, {step: String(story.returnsTo)})};
  const lessons = course.chapters.flat();
  const variant = story.variants[story.variants.findIndex(each => each.id === story.variant) + 1];
  const next = progress.item(1);
  if (variant && !progress.isOnPath && !progress.scoreLink)
    return {label: labels.nextVariant, link: new URLSearchParams({lesson: lesson.id, variant: variant.id})};
  const ending = progress.variantAfter(story.variant || "");
  if (ending)
    return {label: labels.otherEnding, link: new URLSearchParams({lesson: lesson.id, variant: ending, path: "1"})};
  if (progress.scoreLink)
    return {label: labels.toScore, link: new URLSearchParams(`${progress.scoreLink}&t=Infinity`)};
  if (next) return {label: next.stop ? labels.nextStop : labels.nextLesson, link: progress.linkTo(next)};
  if (progress.isOnPath) return {label: labels.pathEnd, link: new URLSearchParams({contents: "path"})};
  return lessons.length > 1 || engine ? {label: labels.contents, link: new URLSearchParams({contents: ""})}
    : {label: labels.again, link: new URLSearchParams()};
}

/** @param {Player} shown an Opening for the table of contents */
function present(shown) {
  opening = shown instanceof Opening ? shown : undefined;
  player = opening ? undefined : shown;
  hideMenu();
  for (const area of [document.documentElement, ...scrollAreas]) area.scrollTop = 0;
  holdScrolling();
  document.body.classList.toggle("contents", !player);
  byId("player").hidden = false;
  byId("player").classList.toggle("lesson", Boolean(player && shown.lesson));
  byId("player").classList.toggle("told", Boolean(player && shown.lesson && !shown.exercise));
  byId("player").classList.toggle("basics", shown.isIntroduction());
  byId("player").classList.toggle("many", shown.film.nodes.length > shown.film.style.maxNodesWithLargeMessages);
  byId("player").classList.remove("asking");
  byId("player").classList.toggle("exercise", Boolean(shown.exercise));
  byId("player").classList.toggle("challenge", Boolean(shown.challenge()));
  byId("chapters").hidden = Boolean(player);
  byId("link").hidden = byId("summary").hidden = !player;
  byId("contents").hidden = !player || (course.chapters.flat().length < 2 && !engine);
  variantBox.hidden = !player || shown.story.variants.length < 2 || Boolean(shown.story.returnsTo) || shown.isSelfPaced;
  byId("stage").classList.toggle("live", Boolean(engine && player));
  progress.lesson = shown.lesson;
  byId("place").textContent = progress.standing();
  if (opening) {
    drawContents();
    measureStage();
    const path = document.querySelector("nav .path");
    if (path && !history.state && latestLink.get("contents") === "path") path.scrollIntoView();
    else scrollTo(0, history.state?.scrollY || 0);
    return opening.begin();
  }
  const {story, film, lesson, exercise} = shown;
  document.title = byId("title").textContent = story.title;
  byId("story").hidden = Boolean(page.recording);
  byId("commands").hidden = byId("more-keys").hidden = !engine;
  byId("turn").hidden = !lesson;
  byId("previous").hidden = byId("next").hidden = byId("position").hidden = Boolean(exercise && !shown.challenge());
  byId("actions").replaceChildren(...exercise ? exercise.actions : []);
  byId("needed").replaceChildren(...engine && story.exercise ? exerciseButtons(shown, story.exercise) : []);
  if (story.exercise) Object.assign(byId("command"), {value: story.exercise.entry});
  setLabel(byId("link"), exercise ? labels.exerciseLink : labels.link);
  for (const [id, verb] of Object.entries({command: "append", append: "append", killLeader: "kill",
    partition: "partition", heal: "heal-all"})) byId(id).hidden = !shown.allows(verb);
  variantBox.replaceChildren(...story.variants.map(({id, title}) => new Option(title, id)));
  variantBox.value = story.variant || "";
  const length = film.end - film.times[0];
  speedBox.value = String(shown.challenge() ? 0.02 : shown.isLive ? 0.04
    : SPEEDS.find(speed => speed >= 0.02 && length / speed <= 120e6) || 1);
  measureStage();
}

function measureStage() {
  picture.stage = {x: 0, y: 0, width: byId("stage").clientWidth || 1, height: byId("stage").clientHeight || 1};
}

/** Says so while a part of a caption or an exercise is below the edge of its area, or behind the buttons. */
function pointBelow() {
  const hiddenHeight = byId("caption").getBoundingClientRect().bottom - byId("turn").getBoundingClientRect().top;
  byId("below").hidden = !player || hiddenHeight < 6;
  followLogs();
}

/** On a phone, a long caption pushes the logs behind the buttons. The picture then shows them instead. */
function followLogs() {
  const front = byId(byId("logs").hidden ? "votes" : "logs"); // A change of the tab must not move the nodes.
  const {bottom, height} = (front.querySelector("tbody") || front).getBoundingClientRect();
  const buttons = byId("turn").getBoundingClientRect();
  // On a wide screen, the buttons stand beside the logs.
  const edge = buttons.right > front.getBoundingClientRect().left ? buttons.top : innerHeight;
  const areInView = height > 0 && bottom - edge < 8; // A little of the last row may be hidden.
  if (areInView === picture.areLogsInView) return;
  picture.areLogsInView = areInView;
  if (picture.view) picture.draw(picture.view, true);
}

/**
 * A browser scrolls back when content gets shorter, which would move the control that was just used. So before each
 * click, whatever scrolls is made to keep the height that is in view.
 */
function holdScrolling() {
  for (const area of scrollAreas)
    area.style.setProperty("--held", `${area.scrollTop > 0 ? area.scrollTop + area.clientHeight : 0}px`);
  document.body.style.minHeight = player && scrollY > 0 ? `${scrollY + innerHeight}px` : "";
}

/**
 * The link chooses the variant and the seed of a practice, and may hold a run that the reader has made of the lesson.
 * @param {Lesson} lesson
 * @param {URLSearchParams} link
 * @param {string} [student]
 * @param {string} [attempt]
 * @returns {Promise<{piece: Piece, error?: string}>}
 */
async function stageLesson(lesson, link = new URLSearchParams(), student = "", attempt = "") {
  const variant = link.get("variant") || "";
  return engine ? engine.call("lesson", {file: lesson.file, texts: lesson.words[language].texts, variant, student,
    normalized: Engine.normalized(student), attempt,
    seed: Number(link.get("seed")) || 1 + Math.floor(Math.random() * 1e6),
    link: link.has("run") ? `#run=${link.get("run")}` : "", ownFrom: Number(link.get("own")),
    event: Number(link.get("event"))})
    : {piece: await unpack(lesson.films[Object.keys(lesson.films).includes(variant) ? variant : "standard"]).json()};
}

/**
 * @param {Lesson} lesson
 * @param {URLSearchParams} link
 * @param {string} [attempt]
 * @returns {Promise<Player | string | undefined>}
 */
async function openLesson(lesson, link, attempt) {
  const [shelf = {key: "", same: [], similar: []}] = lesson.isExercise ? Notebook.shelves([lesson.file]) : [];
  const named = link.get("student");
  const owner = named && shelf.same.find(each => each.belongsTo(named));
  const notebook = shelf.same.find(each => each.aside && each.aside === link.get("attempt")) ||
    Notebook.on(shelf, owner ? owner.owner : Notebook.readersId(lesson));
  if (lesson.varies && engine && !notebook.owner)
    return void askForStudent(labels.studentId, [labels.studentHelp], labels.start, () => visit(link, attempt));
  const {solved, latest} = notebook.read();
  let reply = await stageLesson(lesson, link, lesson.varies ? notebook.owner : "",
    attempt !== undefined ? attempt : link.has("later") ? latest : solved || latest);
  if (!reply.error && link.has("rule") && solved)
    reply = await stageTrueRule(lesson, reply.piece, link);
  if (reply.error) return reply.error;
  progress.enter(lesson, link, /** @type {Story} */ (reply.piece.story));
  const shown = new Player(reply.piece, "", lesson);
  const {exercise} = shown.story;
  if (exercise?.lines && engine)
    shown.exercise = new ChallengePanel(shown, lesson, exercise, notebook, link.has("predict"));
  else if (exercise) shown.exercise = new ExercisePanel(shown, lesson, exercise, notebook);
  else if (shown.isLive) shown.leaveLesson(Number(link.get("step")) - 1);
  return shown;
}

/**
 * @param {URLSearchParams} link
 * @param {string} [attempt]
 * @returns {Promise<Player | string | undefined>} or the problem, or nothing for the table of contents
 */
async function playerFor(link, attempt) {
  if (page.recording) return player || new Player(await unpack(page.recording).json(), document.title);
  if (!link.has("run") && !link.has("nodes")) return lessonPlayerFor(link, attempt);
  // The run that a reader has made of a lesson still opens in a course that lacks the lesson.
  const ofLesson = engine && link.has("own") && await lessonPlayerFor(link);
  if (ofLesson) return ofLesson;
  if (!engine) return labels.noEngine;
  const [nodes, seed, event] = ["nodes", "seed", "event"].map(name => Number(link.get(name)));
  const reply = link.has("run") ? engine.call("run", {link: `#run=${link.get("run")}`, event})
    : engine.call("cluster", {nodes, seed, rules: link.get("rules")});
  return reply.error || new Player(reply, labels.free);
}

/**
 * @param {URLSearchParams} link
 * @param {string} [attempt]
 * @returns {Promise<Player | string | undefined>}
 */
async function lessonPlayerFor(link, attempt) {
  if (link.has("logs")) {
    const demonstration = !engine ? labels.noEngine : link.has("show") ? lessonOfLogs(link) : undefined;
    return typeof demonstration === "object" ? openLesson(demonstration, link) : demonstration;
  }
  if (link.has("break")) {
    const run = engine ? await lessonOfHarm(link) : labels.noEngine;
    return typeof run === "object" ? openLesson(run, link) : run;
  }
  const lessons = course.chapters.flat();
  const lesson = [...lessons, dropped].find(each => each && each.id === link.get("lesson")) ||
    (lessons.length === 1 && !link.has("contents") ? lessons[0] : undefined);
  return lesson && openLesson(lesson, link, attempt);
}

/**
 * @param {URLSearchParams} link
 * @param {string} [attempt] at an exercise, instead of the one that is kept; empty to start again
 */
async function visit(link, attempt) {
  latestLink = link;
  closeDialog();
  if (player) player.leave();
  if (opening) opening.close();
  document.body.setAttribute("aria-busy", "true");
  let shown = await playerFor(link, attempt);
  if (link !== latestLink) return;
  if (typeof shown === "string") notify(shown, 15000);
  if (!(shown instanceof Player))
    shown = new Opening((await stageLesson(/** @type {Lesson} */ (course.opening))).piece);
  if (link !== latestLink) return;
  document.body.removeAttribute("aria-busy");
  document.documentElement.classList.remove("loading");
  byId("unsupported").hidden = true;
  present(shown);
  if (player) {
    player.follow(link);
    player.stage.choose(link.get("stage") || "");
  } else if (engine && link.has("logs")) {
    askAboutLogs(link.get("logs") || "");
  }
  pointBelow();
}

/**
 * The course's own lesson, or else one for the file.
 * @param {Found} found
 */
function lessonFor({file, studentsCopy, key, title, isExercise, varies, attempt}) {
  const lessons = course.chapters.flat();
  /** @type {{key: string, same: number[]}[]} */
  const relations = engine && engine.call("relate", {files: lessons.map(each => each.file), attempts: [attempt]});
  const own = lessons.find((_, i) => relations[i].key === key) || lessons.find((_, i) => relations[i].same.length > 0);
  if (own) return own;
  const words = {title, about: "", texts: ""};
  const id = `file-${title.toLowerCase().replace(/[^\p{L}\p{N}]+/gu, "-").slice(0, 60)}`;
  return dropped = {id, title, file, studentsCopy, isExercise, varies, films: {},
    words: Object.fromEntries(["en", "de", "zh_CN", language].map(code => [code, words]))};
}

/**
 * The course's version of an exercise that was opened from a file, if it has one.
 * @param {Lesson} lesson
 * @param {string} attempt at `lesson`
 * @returns {{lesson: Lesson, takesMoves: boolean} | undefined}
 */
function courseVersionOf(lesson, attempt) {
  if (!engine || lesson !== dropped) return undefined;
  const exercises = course.chapters.flat().filter(each => each.isExercise);
  /** @type {{similar: number[]}[]} */
  const relations = engine.call("relate", {files: exercises.map(each => each.file), attempts: [attempt]});
  const versions = exercises.map((each, i) => ({lesson: each, takesMoves: relations[i].similar.length > 0}));
  const namesakes = versions.filter(each => each.lesson.title === lesson.title);
  return [...namesakes, ...versions].find(each => each.takesMoves) || namesakes[0];
}

/**
 * Opens saved progress, a scenario or a submission, and returns the problem if there is one. A submission changes
 * neither the reader's ID nor any work that the browser keeps.
 * @param {string} file
 * @param {URLSearchParams} [address] that brought it along
 */
function openText(file, address) {
  if (isProgressFile(file)) return openProgress(file, !address);
  /** @type {Found} */
  const found = engine ? engine.call("identify", {file}) : {error: labels.noEngine};
  if (found.error) return found.error;
  const lesson = lessonFor(found);
  if (lesson === dropped) kept.set("dropped", JSON.stringify(dropped));
  let link = new URLSearchParams(address);
  link.delete("file");
  link.set("lesson", lesson.id);
  const student = Engine.normalized(found.student);
  // Without an ID, an exercise that varies has a seed that no student gets.
  if (found.attempt && (student || !found.varies)) {
    const isOwn = !student || student === Engine.normalized(kept.get("student"));
    const owner = isOwn ? Notebook.readersId(found) : found.student;
    link = Notebook.receiveFile({...found, file: lesson.file}, owner).link(lesson, link);
  }
  remember(link, !address);
  visit(link);
}

/** @param {File | undefined} file */
function openFile(file) {
  if (!file || page.recording) return;
  if (file.size > 4 << 20) return notify(labels.tooLarge);
  const reader = new FileReader(); // Unlike file.text(), it follows the byte order mark of UTF-16.
  reader.onload = () => {
    const text = String(reader.result), problem = openText(text);
    if (problem) notify(text.includes("\uFFFD") ? labels.notUtf8 : problem, 15000);
  };
  reader.readAsText(file);
}

function followAddress() {
  const link = readAddress();
  if (!link.has("file") || page.recording) return visit(link);
  if (!openText(fileOfLink(link), link)) return;
  notify(engine ? labels.damagedLink : labels.noEngine, 15000);
  visit(new URLSearchParams({contents: ""}));
}

/** Another tab has changed what the browser keeps. */
function followStorage() {
  if (document.body.hasAttribute("aria-busy")) return;
  if (player) player.refresh();
  else if (opening) drawContents();
}

function connectControls() {
  for (const [id, action] of Object.entries(ACTIONS)) {
    byId(id).onclick = event => {
      event.preventDefault();
      if (id === "next" && event.detail > 1 && player?.hidesAnswer() && !player.isTurning) return;
      if (player) action(player); // A double click on Next skips the way, but never a question.
    };
  }
  byId("elections").onpointerdown = event => event.stopPropagation(); // It lies on the picture.
  byId("by-hand").onchange = () => player?.switchElections();
  byId("summary").onclick = event => {
    if (!player || !(event.target instanceof HTMLButtonElement)) return;
    player.select({}, null);
    player.askWhy();
  };
  scrubber.oninput = () => player && player.follow(new URLSearchParams({t: String(Number(scrubber.value) / 1e6)}));
  speedBox.onchange = () => player?.draw(true);
  variantBox.onchange = () => player?.lesson &&
    go(new URLSearchParams({lesson: player.lesson.id, variant: variantBox.value}));
  languageBox.onchange = async () => {
    if (player) player.pause();
    const link = player ? ownAddress(player) : latestLink;
    kept.set("language", languageBox.value);
    await speak(languageBox.value);
    visit(link);
  };
  byId("theme").onclick = switchTheme;
  byId("opening-play").onclick = () => opening?.togglePlay();
  byId("stage").onclick = () => opening && engine && playFreely();
  byId("stage").onpointerdown = event => player && player.stage.front === "cluster" && followPointer(player, event);
  byId("stage").oncontextmenu = event => event.preventDefault();
  byId("logs").onclick = ({target}) => player && target instanceof Element &&
    (player.pickElement(target.closest("[data-node]")) || player.selectElement(target.closest(".entry")));
  connectVotes(() => player);
  connectDiagram(() => player);
  connectTabs(Object.values(STAGE_KEYS), "-view", name => player?.stage.choose(name));
  const files = /** @type {HTMLInputElement} */ (byId("file"));
  files.onchange = () => {
    openFile(files.files ? files.files[0] : undefined);
    files.value = "";
  };
  addEventListener("dragover", event => page.course && event.preventDefault());
  addEventListener("drop", event => {
    if (!page.course || !event.dataTransfer) return;
    event.preventDefault();
    openFile(event.dataTransfer.files[0]);
  });
  document.addEventListener("paste", ({clipboardData}) => {
    const text = clipboardData ? clipboardData.getData("text") : "";
    const [, kind, value] = /#(run|file)=([\w-]*)/.exec(text) || [];
    if (kind === "run") return go(new URLSearchParams((/#(run=[\w-]*(&[\w%.=*+-]+)*)/.exec(text) || [])[1]));
    const isFile = kind || /^\s*{\s*"(submission|scenario|progress)"/.test(text);
    const problem = isFile && openText(kind ? fileOfLink(new URLSearchParams({file: value})) : text);
    if (problem) notify(problem, 15000);
  });
  addEventListener("pointerdown", ({target}) => target instanceof Element && !target.closest("#menu") && hideMenu());
  connectKeys();
  dropClicksOfTaps();
  addEventListener("click", holdScrolling, true);
  addEventListener("storage", followStorage);
  addEventListener("pageshow", ({persisted}) => persisted && followStorage()); // It has slept through the changes.
  addEventListener("error", ({error}) => error instanceof WebAssembly.RuntimeError && notify(labels.stopped, 60000));
  new ResizeObserver(() => {
    measureStage();
    if (picture.view) picture.draw(picture.view, true);
    if (player && player.stage.front === "messages" && !document.body.hasAttribute("aria-busy")) player.draw(true);
  }).observe(byId("stage"));
  byId("below").onclick = () => byId("caption").scrollIntoView({block: "end"});
  addEventListener("scroll", pointBelow, true);
  addEventListener("resize", pointBelow);
  const sizes = new ResizeObserver(pointBelow);
  for (const id of ["caption", "story", "log-panel"]) sizes.observe(byId(id));
}

/** @param {string} code */
async function speak(code) {
  language = languageBox.value = code;
  document.documentElement.lang = code.replace("_", "-");
  if (engine) {
    await engine.speak(page.catalogs[code]);
    const words = engine.call("words");
    Object.assign(labels, words.labels);
    Object.assign(page.voteLegend, words.voteLegend);
  }
  for (const element of document.querySelectorAll("[data-text]"))
    element.textContent = labels[element.getAttribute("data-text") || ""];
  for (const element of document.querySelectorAll("[data-label]"))
    setLabel(byId(element.id), labels[element.getAttribute("data-label") || ""]);
  drawLegend();
  byId("legend").prepend(...legendOfRoles());
  byId("legend").append(...legendOfVotes(page.voteLegend));
}

async function startPage() {
  const giveUp = () => document.documentElement.classList.remove("loading"); // This shows the page's own notice.
  if (!("DecompressionStream" in window)) return giveUp();
  const loading = page.engine ? Engine.load(page.engine).catch(() => undefined) : undefined;
  if (page.course) course = await unpack(page.course).json();
  engine = await loading;
  if (page.engine && !engine) return giveUp();
  languageBox.hidden = !engine;
  byId("theme").hidden = false;
  if (page.manual) Object.assign(byId("manual"), {href: page.manual, hidden: false});
  await speak(engine && Object.keys(page.catalogs).includes(kept.get("language")) ? kept.get("language") : language);
  byId("legend-panel").toggleAttribute("open", innerWidth > 720 && innerHeight > 800);
  speedBox.append(...SPEEDS.map(speed => new Option(speed < 1 ? `1/${1 / speed}×` : `${speed}×`, String(speed))));
  connectControls();
  Notebook.receiveOlder();
  /** @type {Found | undefined} */
  const last = engine && engine.call("identify", {file: JSON.parse(kept.get("dropped") || "{}").file});
  if (last && !last.error) lessonFor(last);
  history.scrollRestoration = "manual";
  setInterval(keepPlace, 500); // Safari refuses more than three changes of the address per second.
  addEventListener("hashchange", followAddress);
  followAddress();
}

startPage();
