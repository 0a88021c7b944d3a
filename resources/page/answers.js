// SPDX-License-Identifier: MIT
// How a question is answered, in a lesson and in an exercise alike. It follows ui/scenarios/answering.

/**
 * The node or entry that an answer stands for, and its mark: "offered", "picked", "right", "wrong" or none.
 * @typedef {{node?: string, index?: number, term?: number, mark: string}} Choice
 * @typedef {Pick<Reply, "picks" | "stage" | "missed" | "firstTry" | "isSolved">} KeptReply
 */

class Reply {
  /**
   * @param {Question} question
   * @param {number[]} picks
   */
  constructor(question, picks = []) {
    this.question = question;
    this.picks = picks.filter(each => question.answers[each]);
    /** @type {"picking" | "checked" | "revealed"} */
    this.stage = "picking";
    /** @type {number[]} */
    this.missed = []; // Single answers that were wrong keep their marks.
    /** @type {"" | "right" | "missed"} */
    this.firstTry = "";
    this.isSolved = false; // The right answers were picked or revealed.
  }

  /**
   * @param {Question} question
   * @param {Partial<KeptReply>} state It may come from a file, so nothing in it is trusted.
   */
  static restored(question, {picks, missed, stage, firstTry, isSolved} = {}) {
    /** @type {(list: unknown) => number[]} */
    const numbers = list => Array.isArray(list) ? list.filter(Number.isInteger) : [];
    const reply = new Reply(question, numbers(picks));
    reply.missed = numbers(missed);
    if (question.right.length === 0) return reply;
    if (stage === "checked" || stage === "revealed") reply.stage = stage;
    if (firstTry === "right" || firstTry === "missed") reply.firstTry = firstTry;
    reply.isSolved = isSolved === true;
    return reply;
  }

  /** @returns {KeptReply} */
  state() {
    const {picks, missed, stage, firstTry, isSolved} = this;
    return {picks, missed, stage, firstTry, isSolved};
  }

  isOpen() {
    return this.question.right.length > 0 && !this.isSolved;
  }

  takesClicks() {
    return this.question.answers.some(({node, index}) => node || index);
  }

  /** @param {number} answer It is added or removed if the question takes several, and else replaces the pick. */
  click(answer) {
    const others = this.question.isMultiple ? this.picks.filter(each => each !== answer) : [];
    const isRemoved = this.question.isMultiple && this.picks.includes(answer);
    this.picks = isRemoved ? others : [...others, answer].sort((a, b) => a - b);
    this.stage = "picking";
  }

  /** The first answer that is picked and wrong, or else the first right one that is missing. */
  mistake() {
    const {picks, question: {right, answers}} = this;
    const [first] = [...picks.filter(each => !right.includes(each)), ...right.filter(each => !picks.includes(each))];
    return answers[first];
  }

  check() {
    if (this.question.right.length === 0 || this.picks.length === 0) return;
    this.stage = "checked";
    this.firstTry = this.firstTry || (this.mistake() ? "missed" : "right");
    if (!this.mistake()) this.isSolved = true;
    else if (!this.question.isMultiple) this.missed.push(...this.picks);
  }

  reveal() {
    this.stage = "revealed";
    this.firstTry = this.firstTry || "missed";
    this.isSolved = true;
  }

  /** @param {number} answer */
  markOf(answer) {
    if (this.isSolved && this.question.right.includes(answer)) return "right";
    if (this.missed.includes(answer) || (this.isSolved && this.picks.includes(answer))) return "wrong";
    return this.picks.includes(answer) ? "picked" : "";
  }

  /** @returns {Choice[]} */
  choices() {
    return this.question.answers.map(({node, index, term}, i) =>
      ({node, index, term, mark: this.markOf(i) || (this.isSolved ? "" : "offered")}));
  }

  /** @returns {(Node | string)[]} */
  feedback() {
    const {stage, question: {answers, right, why, isMultiple}} = this;
    if (stage === "picking") return [];
    const mistake = stage === "checked" && this.mistake();
    if (mistake) return [html("b", "wrong", labels.wrong), " ", mistake.why];
    return [stage === "checked" ? html("b", "right", labels.right, " ") : "", isMultiple ? "" : answers[right[0]].why,
      " ", why];
  }
}

/**
 * Returns the position of the answer that stands for this node or entry, or -1.
 * @param {Choice[] | undefined} choices
 * @param {{node?: string, index?: number, term?: number}} thing an entry if it has an index
 */
function choiceFor(choices, {node, index, term}) {
  return (choices || []).findIndex(each =>
    index ? each.index === index && (!each.term || each.term === term) : Boolean(node) && each.node === node);
}

/**
 * @param {Reply} reply
 * @param {(answer: number) => void} pick
 * @param {() => void} [check] for a question that takes several answers
 */
function questionParts(reply, pick, check) {
  const {question: {text, answers, isMultiple}, isSolved} = reply;
  const instruction = reply.takesClicks() ? isMultiple ? labels.clickSeveral : labels.clickOne
    : isMultiple ? labels.pickSeveral : "";
  const buttons = answers.map((answer, i) => {
    const choice = Object.assign(button(answer.text, () => pick(i), reply.markOf(i)), {id: `answer-${i}`});
    if (isMultiple) choice.setAttribute("aria-pressed", String(reply.picks.includes(i)));
    return choice;
  });
  if (isMultiple && check && !isSolved) {
    buttons.push(Object.assign(button(labels.check, check, "primary"),
      {id: "check", disabled: reply.stage !== "picking" || reply.picks.length === 0}));
  }
  return [html("p", "question", text, ...instruction ? [" ", html("span", "why", instruction)] : []),
    html("div", isMultiple ? "answers several" : isSolved ? "answers" : "answers open", ...buttons),
    html("p", "feedback", ...reply.feedback())];
}
