// SPDX-License-Identifier: MIT
// Decides which view has the stage. Any other than the cluster lies over the picture, and so has the picture's size.

/** @type {Record<string, string>} */
const STAGE_KEYS = {c: "cluster", g: "logs", v: "votes", m: "messages"};
const STAGES = Object.values(STAGE_KEYS);

class Stage {
  /** @param {Player} player */
  constructor(player) {
    this.player = player;
    this.wanted = "cluster"; // by the lesson
    this.chosen = ""; // by the user, until the lesson wants another
    this.front = "";
  }

  /** An introduction has no controls but its own buttons. */
  isUpToLesson() {
    const {player} = this;
    return player.isIntroduction() && !player.isLive && !player.exercise;
  }

  /**
   * Returns true if another view has taken the stage.
   * @param {Caption | undefined} caption at the playhead or ahead of it
   */
  follow(caption) {
    const wanted = caption ? caption.stage || "cluster" : this.wanted;
    if (wanted !== this.wanted) [this.wanted, this.chosen] = [wanted, ""];
    if (byId("views").hidden !== this.isUpToLesson()) byId("views").hidden = this.isUpToLesson();
    const front = this.chosen || wanted;
    if (front === this.front) return false;
    this.front = byId("player").dataset.stage = front;
    for (const name of STAGES) {
      byId(`${name}-view`).setAttribute("aria-selected", String(name === front));
      byId(`${name}-view`).tabIndex = name === front ? 0 : -1;
    }
    byId("stage").setAttribute("aria-labelledby", `${front}-view`);
    byId("staged").hidden = front === "cluster";
    byId("diagram").hidden = byId("diagram-tools").hidden = front !== "messages";
    const home = this.panel() ? byId("staged") : byId("side");
    if (byId("log-panel").parentNode !== home) home.prepend(byId("log-panel"));
    return true;
  }

  /** The tab of the log panel, if that panel has the stage. */
  panel() {
    return this.front === "logs" || this.front === "votes" ? this.front : "";
  }

  /** @param {string} name of a view; anything else leaves the choice to the lesson */
  choose(name) {
    const {player} = this;
    this.chosen = STAGES.includes(name) && !this.isUpToLesson() ? name : "";
    if ((this.chosen || this.wanted) === this.front) return;
    if (this.chosen !== "cluster" && !isPhone()) player.question = -1; // Why would keep the side column open.
    player.draw(true);
    player.keepPlace();
  }

  /**
   * A link names the cluster only where the lesson would show another view.
   * @param {URLSearchParams} link
   */
  addTo(link) {
    const front = this.chosen || this.wanted;
    if (front !== "cluster" || this.wanted !== "cluster") link.set("stage", front);
    return link;
  }
}

/**
 * @param {string[]} names
 * @param {string} suffix of the buttons' ids
 * @param {(name: string) => void} choose
 */
function connectTabs(names, suffix, choose) {
  names.forEach((name, i) => {
    byId(name + suffix).onclick = () => choose(name);
    byId(name + suffix).onkeydown = event => {
      const place = {ArrowLeft: i + names.length - 1, ArrowRight: i + 1, Home: 0, End: names.length - 1}[event.key];
      const target = place !== undefined && names[place % names.length];
      if (!target || event.altKey || byId(target + suffix).hidden) return;
      event.preventDefault();
      event.stopPropagation();
      choose(target);
      byId(target + suffix).focus();
    };
  });
}
