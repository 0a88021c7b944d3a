// SPDX-License-Identifier: MIT
// An exercise: its goal, hints and questions, and handing it in.
/* global Engine, askFor, button, engine, filled, go, html, kept, labels, notify, saveFile, sequelOf, visit */
/* exported ExercisePanel, askForStudent */
"use strict";

/**
 * @param {string} help
 * @param {string} action
 * @param {(student: string) => void} proceed
 */
function askForStudent(help, action, proceed) {
  const input = Object.assign(html("input", ""), {type: "text", id: "student", required: true, maxLength: 200,
    value: kept.get("student")});
  input.setAttribute("aria-label", labels.studentId);
  input.setAttribute("autocapitalize", "off");
  askFor(labels.studentId, [html("p", "why", help), input], action, () => {
    if (!Engine.normalized(input.value)) return labels.studentId;
    kept.set("student", input.value.trim());
    proceed(input.value.trim());
  });
}

class ExercisePanel {
  /**
   * @param {Player} player
   * @param {Lesson} lesson
   * @param {Exercise} exercise
   * @param {{student: string, key: string, answers: number[]}} attempt
   */
  constructor(player, lesson, exercise, attempt) {
    this.player = player;
    this.lesson = lesson;
    this.exercise = exercise;
    this.attempt = attempt;
    this.isSolved = false;
    this.keptUntil = player.film.end;
    this.goal = exercise.goal.map(part => html("li", "", part));
    this.moves = html("span", "");
    this.message = html("p", "");
    this.message.id = "verdict";
    const {about, captions} = player.story;
    const actions = engine ? [
      Object.assign(button(labels.handIn, () => this.handIn(), "primary"), {id: "hand-in"}),
      button(labels.again, () => askFor(labels.again, [html("p", "", labels.discard)], labels.again,
        () => this.startOver())),
      exercise.varies ? button(`${labels.studentId}: ${attempt.student}`, () =>
        askForStudent(labels.studentHelp, labels.start, () => visit(player.place()))) : "",
    ] : [button(labels.download, () => saveFile(`${lesson.id}.json`, lesson.file))];
    const sequel = sequelOf(lesson, player.story);
    this.next = button(sequel.label, () => go(sequel.link));
    this.parts = [
      html("div", "answers actions", ...actions, this.next),
      html("p", "text", about || labels.exercise),
      html("p", "why", captions.length > 0 ? captions[captions.length - 1].text : ""),
      html("ul", "goal", ...this.goal),
      this.message,
      html("p", "why", filled(labels.allowed, exercise.allowed), " · ", this.moves),
      ...exercise.questions.map((question, i) => this.questionPart(question, i)),
      ...exercise.hints.map((hint, i) => html("details", "", html("summary", "why", filled(labels.hint, i + 1)), hint)),
      html("p", "why", engine ? "" : labels.noEngine),
    ];
    this.moves.textContent = exercise.moves > 0 ? filled(labels.budget, exercise.moves) : "";
  }

  /**
   * @param {Question} question
   * @param {number} place
   */
  questionPart(question, place) {
    const {answers} = this.attempt;
    return html("fieldset", "", html("legend", "question", question.text), ...question.answers.map(({text}, i) => {
      const box = Object.assign(html("input", ""),
        {type: "radio", name: `question-${place}`, checked: answers[place] === i, disabled: !engine});
      box.onchange = () => {
        answers[place] = i;
        this.keep();
      };
      return html("label", "", box, text);
    }));
  }

  /** Shows the goal at the playhead, and returns whether it has just been reached. */
  update() {
    if (!engine) return false;
    const {parts, moves, isSolved, message} = this.player.ask("goal");
    this.goal.forEach((item, i) => item.className = parts[i] ? "right" : "");
    const count = this.exercise.moves > 0 ? filled(labels.position, moves, this.exercise.moves) : moves;
    this.moves.textContent = filled(labels.moves, count);
    if (this.message.textContent !== message) this.message.textContent = message;
    this.next.hidden = !isSolved;
    this.message.className = isSolved ? "right" : "wrong";
    if (isSolved === this.isSolved) return false;
    if (isSolved) this.player.markDone();
    if (isSolved && this.player.animation) notify(message, 2500); // On a phone, the goal may be out of view.
    return this.isSolved = isSolved;
  }

  /** @param {string} student */
  submission(student) {
    const answers = Array.from(this.attempt.answers, answer => answer >= 0 ? String(answer) : "");
    return this.player.ask("handIn", {student, answers}).file;
  }

  keep() {
    this.keptUntil = this.player.film.end;
    if (engine) kept.set(this.attempt.key, this.submission(this.attempt.student));
  }

  startOver() {
    const place = this.player.place();
    this.player.leave();
    kept.set(this.attempt.key, "");
    visit(place);
  }

  handIn() {
    this.player.seek(Infinity);
    this.player.pause();
    /** @type {(student: string) => void} */
    const save = student => {
      const name = `${this.lesson.id}-${student.replace(/[^\p{L}\p{N}]+/gu, "-")}.json`;
      saveFile(name, this.submission(student));
      notify(filled(labels.saved, name), 10000);
    };
    const isAnswered = this.exercise.questions.every((_, i) => this.attempt.answers[i] >= 0);
    const warning = [!this.isSolved && labels.unsolved, !isAnswered && labels.unanswered].filter(Boolean).join(" ");
    if (!this.exercise.varies) askForStudent(warning, labels.handIn, save);
    else if (warning) askFor(labels.handIn, [html("p", "", warning)], labels.handIn, () => save(this.attempt.student));
    else save(this.attempt.student);
  }
}
