// SPDX-License-Identifier: MIT
// The first screen: what Raft is, the entrance to the course, two ways to play, and a running cluster.
// The table of contents follows.

const FREE_PLAY = {nodes: "5", rules: "basic", seed: "1"};
const OPENING_FRAME = 30; // ms. It may run for long beside what is being read, so it draws every other frame.

const mayMove = () => !matchMedia("(prefers-reduced-motion: reduce)").matches;

async function playFreely() {
  await go(new URLSearchParams(FREE_PLAY));
  if (player && mayMove()) player.togglePlay();
}

/** Plays a short run again and again. It rests while it is out of view. */
class Opening extends Player {
  /** @param {Piece} piece */
  constructor(piece) {
    super(piece, "");
    this.scenes = this.captions.splice(0); // It stops nowhere. The text of each is the name of a label.
    this.isWanted = mayMove();
    if (!this.isWanted) this.seek(Infinity);
    this.drawnAt = 0;
    this.watcher = new IntersectionObserver(seen => this.run(this.isWanted && seen[seen.length - 1].isIntersecting));
  }

  isChangeable() {
    return false;
  }

  begin() {
    speedBox.value = "0.04"; // as in free play
    this.run(this.isWanted);
    this.watcher.observe(byId("stage"));
  }

  close() {
    this.watcher.disconnect();
    this.leave();
  }

  /** @param {boolean} isOn */
  run(isOn) {
    this.leave();
    if (isOn && this.time >= this.film.end) this.seek(0);
    this.draw(true);
    if (isOn) this.play(() => Number(speedBox.value));
  }

  togglePlay() {
    this.run(this.isWanted = !this.isWanted);
  }

  /** Playing calls this at the end of the film. */
  pause() {
    this.seek(0);
    this.animation = requestAnimationFrame(() => this.run(true));
  }

  draw(isForced = false) {
    if (!isForced && performance.now() - this.drawnAt < OPENING_FRAME) return;
    this.drawnAt = performance.now();
    super.draw(isForced);
  }

  drawStory() {
    const begun = countWhile(this.scenes, scene => scene.time <= this.time);
    update(byId("headline"), labels[this.scenes[Math.max(begun - 1, 0)].text]);
  }

  drawControls() {
    this.drawStory();
    byId("opening-icon").setAttribute("d", this.playIcon(this.isWanted));
    setLabel(byId("opening-play"), this.isWanted ? labels.pause : labels.play);
  }
}

/**
 * @param {Record<string, string> | URLSearchParams} members of the address
 * @param {(Node | string)[]} parts
 * @param {(target: URLSearchParams) => unknown} follow
 */
function linkTo(members, parts, follow = go) {
  const link = html("a", "", ...parts);
  const target = new URLSearchParams(members);
  link.href = `#${target}`;
  link.onclick = event => { // in a frame with srcdoc, the browser would open the surrounding page
    if (event.ctrlKey || event.metaKey || event.shiftKey) return;
    event.preventDefault();
    follow(target);
  };
  return link;
}

/**
 * @param {Item} item
 * @param {Set<Lesson>} completed
 */
function card(item, completed) {
  const {lesson, number, stop} = item;
  const {title, about} = lesson.words[language];
  const marks = html("small", "", number, stop ? ` · ${filled(labels.minutes, stop.minutes)}` : "",
    lesson.isExercise ? html("span", "badge", labels.exercise) : "",
    completed.has(lesson) ? html("span", "right", `✓ ${labels.done}`) : "",
    progress.isToRepeat(lesson) ? html("span", "wrong", `↻ ${labels.repeat}`) : "");
  const parts = [marks, html("b", "", title), stop ? "" : html("p", "", about)];
  return html("li", "", linkTo(progress.linkTo(item), parts));
}

/** @param {Stop[]} stops */
function minutesOf(stops) {
  return stops.reduce((sum, stop) => sum + stop.minutes, 0);
}

/**
 * The two lines of the one entrance to the course.
 * @param {{item: Item, hasBegun: boolean, isRepetition: boolean}} place
 */
function wordsOfEntrance({item: {lesson, number, stop}, hasBegun, isRepetition}) {
  const {title} = lesson.words[language], {path} = course;
  if (!stop) {
    return [isRepetition ? labels.repeat : hasBegun ? labels.continueWay : labels.learn,
      filled(labels.learnAbout, number, title)];
  }
  if (isRepetition) return [filled(labels.repeatStop, number), title];
  if (!hasBegun) return [labels.learn, filled(labels.lengthOfPath, path.length, minutesOf(path))];
  return [filled(labels.continueAtStop, number),
    filled(labels.restOfPath, title, minutesOf(path.slice(path.indexOf(stop))), minutesOf(path))];
}

/**
 * Break it leads to the first challenge that the reader has not completed.
 * @param {Set<Lesson>} completed
 */
function waysIn(completed) {
  const place = progress.placeToContinue(completed);
  const [entrance, aboutEntrance] = wordsOfEntrance(place);
  const challenges = course.chapters.flat().filter(lesson => lesson.isChallenge);
  const challenge = challenges.find(lesson => !completed.has(lesson)) || challenges[0];
  /** @type {(id: string, members: Record<string, string> | URLSearchParams, title: string, about: string,
      follow?: () => unknown) => HTMLElement} */
  const way = (id, members, title, about, follow) =>
    Object.assign(linkTo(members, [html("b", "", title), html("span", "", about)], follow), {id});
  return [
    way("learn", place.link, entrance, aboutEntrance),
    engine ? way("free", FREE_PLAY, labels.playWay, labels.freeAbout, playFreely) : "",
    engine && challenge ? way("break", {lesson: challenge.id}, labels.breakWay, labels.breakAbout) : "",
  ];
}

function drawContents() {
  const heading = course.headings[language];
  const known = engine;
  const completed = progress.completed();
  byId("ways").replaceChildren(...waysIn(completed));
  const tools = html("p", "tools",
    ...known ? [button(labels.newCluster, () => askForCluster(known.call("words").ruleSets), "plain"),
      button(labels.fromLogs, () => go(new URLSearchParams({logs: FIRST_LOGS})), "plain")] : [],
    button(labels.saveProgress, saveProgress, "plain"),
    Object.assign(button(labels.open, () => byId("file").click(), "plain"), {title: labels.dropHelp}));
  byId("chapters").replaceChildren(html("div", "lead", html("p", "about", heading.about), tools,
    html("p", "", known ? "" : labels.noEngine)));
  if (course.path.length > 0) {
    const stops = progress.items(true);
    const isOver = completed.has(stops[stops.length - 1].lesson);
    byId("chapters").append(html("section", "path", html("h2", "", filled(labels.path, minutesOf(course.path))),
      html("p", isOver ? "right" : "", isOver ? labels.pathDone : labels.pathAbout),
      html("ol", "", ...stops.map(item => card(item, completed)))));
  }
  course.chapters.forEach((_, i) => {
    const cards = progress.items(false).filter(item => item.chapter === i).map(item => card(item, completed));
    byId("chapters").append(html("h2", "", heading.chapters[i].title), html("p", "", heading.chapters[i].about),
      html("ol", termClass(i + 1), ...cards));
  });
  document.title = byId("title").textContent = heading.title || "Raftarium";
}
