// SPDX-License-Identifier: MIT
// An exercise: its goal, hints and questions, and handing it in.

/**
 * @param {string} title
 * @param {(Node | string)[]} help
 * @param {string} action
 * @param {(student: string) => void} proceed
 * @param {string} [fixed] the ID, if it cannot be changed here
 */
function askForStudent(title, help, action, proceed, fixed) {
  const input = Object.assign(html("input", ""), {type: "text", id: "student", required: true, maxLength: 200,
    value: fixed || kept.get("student"), readOnly: Boolean(fixed), spellcheck: false});
  input.setAttribute("autocapitalize", "off");
  const field = html("label", "field", html("span", "why", labels.studentId), input);
  askFor(title, [...help.map(text => html("p", "", text)), field], action, () => {
    if (!Engine.normalized(input.value)) return labels.studentId;
    if (!fixed) kept.set("student", input.value.trim());
    proceed(input.value.trim());
  });
}

/**
 * Tells attempts at one exercise apart.
 * @param {Work} work
 */
function summaryOf({latest, solved, answers}) {
  const given = answers.filter(picks => picks.length > 0).length;
  return [solved && labels.done, filled(labels.moves, movesOf(solved || latest).length),
    given > 0 && filled(labels.answered, given)].filter(Boolean).join(" · ");
}

class ExercisePanel {
  /**
   * @param {Player} shown
   * @param {Lesson} lesson
   * @param {Exercise} exercise
   * @param {Notebook} notebook
   */
  constructor(shown, lesson, exercise, notebook) {
    this.player = shown;
    this.lesson = lesson;
    this.exercise = exercise;
    this.notebook = notebook;
    this.isGuest = !notebook.belongsTo(Notebook.readersId(lesson)); // The attempt has another ID than the reader.
    this.isSolved = false; // at the playhead
    this.keptUntil = shown.film.end;
    this.stamp = ""; // of the work that is shown
    this.seen = notebook.read().latest; // If the notebook has other moves than these, another tab has made them.
    this.isLaterAttempt = false; // The run does not reach the goal, and the notebook has a solution.
    this.courseVersion = engine && courseVersionOf(lesson, this.submission().file);
    this.goal = exercise.goal.map(part => html("li", "", part));
    this.moves = html("span", "", exercise.moves > 0 ? filled(labels.budget, exercise.moves) : "");
    this.message = Object.assign(html("p", ""), {id: "verdict"});
    this.moral = html("p", "");
    this.notes = Object.assign(html("div", ""), {id: "notes"});
    this.wasSolved = Boolean(notebook.read().solved); // at any time
    this.replies = exercise.questions.map(question => new Reply(question));
    this.clicked = -1; // the question that takes the clicks on nodes and entries
    this.questions = exercise.questions.map((question, i) => this.questionPart(question, i));
    const {about, captions} = shown.story;
    const sequel = sequelOf(lesson, shown.story);
    this.next = button(sequel.label, () => go(sequel.link));
    this.actions = engine ? [Object.assign(button(labels.handIn, () => this.handIn(), "primary"), {id: "hand-in"}),
      button(labels.again, () => this.startOver()), this.next]
      : [button(labels.download, () => saveFile(labels.exercise, `${lesson.id}.json`, lesson.file)), this.next];
    this.parts = [
      html("p", "text", about || labels.exercise),
      html("ul", "goal", ...this.goal),
      this.message,
      this.moral,
      this.notes,
      html("p", "why", captions.length > 0 ? captions[captions.length - 1].text : ""),
      html("p", "why", this.moves, engine || exercise.moves > 0 ? " · " : "",
        filled(labels.allowed, exercise.allowed)),
      html("p", "", engine && exercise.varies && !this.isGuest ?
        button(`${labels.studentId}: ${notebook.owner}`, () => this.changeId(), "plain") : ""),
      ...this.questions.map(question => question.element),
      ...exercise.hints.map((hint, i) => html("details", "", html("summary", "why", filled(labels.hint, i + 1)), hint)),
      html("p", "why", engine ? "" : labels.noEngine),
    ];
    this.refresh();
  }

  /**
   * Only a practice exercise has the right answer.
   * @param {Question} question
   * @param {number} place
   */
  questionPart(question, place) {
    const type = question.isMultiple ? "checkbox" : "radio";
    const boxes = question.answers.map((_, i) => Object.assign(html("input", ""),
      {type, name: `question-${place}`, disabled: !engine, onchange: () => this.answer(i, place)}));
    const choices = boxes.map((box, i) => html("label", "", box, question.answers[i].text));
    const feedback = html("p", "feedback");
    const clicks = button("", () => {
      this.clicked = this.clicked === place ? -1 : place;
      this.showReplies();
    }, "plain");
    clicks.hidden = !engine || !this.replies[place].takesClicks();
    const check = button(labels.check, () => {
      this.replies[place].check();
      this.showReplies();
    });
    check.hidden = !question.isMultiple || question.right.length === 0;
    const show = () => {
      const reply = this.replies[place];
      boxes.forEach((box, i) => box.checked = reply.picks.includes(i));
      choices.forEach((choice, i) => choice.className = boxes[i].checked ? reply.markOf(i) : "");
      feedback.replaceChildren(...reply.feedback());
      clicks.textContent = this.clicked === place ? labels.stopClicking : labels.answerByClicking;
      check.disabled = reply.picks.length === 0;
    };
    const asked = html("legend", "question", question.text,
      ...question.isMultiple ? [" ", html("span", "why", labels.pickSeveral)] : []);
    return {show, element: html("fieldset", "", asked, ...choices, check, " ", clicks, feedback)};
  }

  /**
   * @param {number} place
   * @param {number[]} [picks]
   */
  setPicks(place, picks) {
    const reply = this.replies[place] = new Reply(this.exercise.questions[place], picks);
    if (!reply.question.isMultiple) reply.check();
  }

  /** @param {number} answer */
  answer(answer, place = this.clicked) {
    this.replies[place].click(answer);
    const {picks} = this.replies[place];
    this.setPicks(place, picks);
    if (!this.notebook.read().latest) this.notebook.keep(this.submission().file, false);
    kept.protect();
    if (!this.notebook.answer(place, picks)) notify(labels.notKept);
    this.drawNotes();
    this.showReplies();
  }

  showReplies() {
    for (const question of this.questions) question.show();
    this.player.draw(true);
  }

  choices() {
    return this.clicked < 0 ? [] : this.replies[this.clicked].choices();
  }

  /** A question without a key stays open, because the student can still change the answer. */
  withholdsAnswers() {
    return !this.exercise.allowsWhy &&
      this.replies.some(({question, picks}) => question.right.length === 0 || picks.length === 0);
  }

  /** Why also advises moves, so it waits for the goal too. */
  withholdsWhy() {
    return this.withholdsAnswers() || (!this.exercise.allowsWhy && !this.wasSolved);
  }

  /** Shows what is in the notebook, which another tab may have changed. */
  refresh() {
    if (!engine) return;
    const {answers, stamp, latest, solved} = this.notebook.read();
    if (this.stamp && stamp !== this.stamp) return void this.reopen();
    if (!haveSameMoves(latest, this.seen) || (solved && !this.wasSolved))
      return void visit(this.player.place(), latest).then(() => notify(labels.followsTab, 15000));
    this.questions.forEach((question, i) => {
      this.setPicks(i, answers[i]);
      question.show();
    });
    this.drawNotes();
  }

  /** A dialog, unlike a notice, is still there when the reader returns to this tab. */
  async reopen() {
    await visit(this.player.place());
    askFor(labels.exercise, [html("p", "", labels.replacedElsewhere)], labels.close);
  }

  /** Says whose attempt this is, what is not kept, and which other attempts and versions there are. */
  drawNotes() {
    const {lesson, notebook, isGuest} = this;
    const {latest, solved, stamp} = notebook.read();
    this.stamp = stamp;
    const {isSolved} = this.submission();
    this.isLaterAttempt = Boolean(solved) && !isSolved;
    const [shelf] = Notebook.shelves([lesson.file]);
    const current = Notebook.on(shelf, notebook.owner);
    /** @type {(text: string, label: string, action: () => unknown, look?: string) => HTMLElement} */
    const note = (text, label, action, look = "") => html("p", look, text, " ", button(label, action, "plain"));
    /** @param {Notebook} other */
    const opener = other => {
      const label = other.aside ? filled(labels.toAside, summaryOf(other.read()))
        : other.belongsTo(Notebook.readersId(lesson)) ? labels.toOwn : filled(labels.toOther, other.owner);
      const summary = notebook.aside && other.key === current.key ? ` (${summaryOf(other.read())})` : "";
      return note("", label + summary, () => go(other.link(lesson)));
    };
    const notes = [];
    if (!notebook.isDurable()) notes.push(html("p", "wrong", labels.notKept));
    if (this.courseVersion) notes.push(this.versionNote(this.courseVersion));
    if (isGuest) {
      notes.push(note(filled(labels.belongsTo, notebook.owner), filled(labels.claim, notebook.owner),
        () => this.claim(), "wrong"));
    }
    if (notebook.aside) {
      notes.push(note(labels.isAside, labels.adopt,
        () => notebook.exchangeWith(current) ? go(current.link(lesson)) : notify(labels.notKept), "wrong"));
    }
    if (this.isLaterAttempt)
      notes.push(note(labels.solutionKept, labels.toSolution, () => visit(this.player.place())));
    if (solved && isSolved && latest !== solved)
      notes.push(note("", labels.toLater, () => visit(this.player.place(), latest)));
    const others = shelf.same.filter(each => each.key !== notebook.key);
    notes.push(...others.filter(each => !each.aside || each.belongsTo(notebook.owner)).map(opener));
    const similar = shelf.similar.filter(each => each.belongsTo(notebook.owner)).map(each => each.read());
    const best = similar.find(work => work.solved) || similar[0];
    if (best && !solved && !isSolved && !this.courseVersion)
      notes.push(note("", labels.toSimilar, () => this.carryOver(best, lesson)));
    this.notes.replaceChildren(...notes);
  }

  /** @param {{lesson: Lesson, takesMoves: boolean}} version the course's */
  versionNote({lesson, takesMoves}) {
    const action = takesMoves && this.notebook.read().latest
      ? button(labels.continueInCourse, () => this.carryOver(this.notebook.read(), lesson), "plain")
      : button(labels.openInCourse, () => go(new URLSearchParams({lesson: lesson.id})), "plain");
    return html("p", "wrong", labels.outdated, " ", action);
  }

  /**
   * Replays work in another version of its exercise, as far as that allows, and opens it there.
   * @param {Work} work
   * @param {Lesson} lesson
   */
  async carryOver({latest, solved, answers}, lesson) {
    const {owner} = this.notebook;
    this.player.leave();
    const {error} = await stageLesson(lesson, undefined, lesson.varies ? owner : "", solved || latest);
    if (error) return notify(error);
    const {file, isSolved} = this.submission();
    go(Notebook.receive(lesson.file, owner, {latest: file, solved: isSolved ? file : "", answers}).link(lesson));
  }

  /** Shows the goal at the playhead, and returns whether it has just been reached. */
  update() {
    if (!engine) return false;
    const {parts, moves, isSolved, message} = this.player.ask("goal");
    this.goal.forEach((item, i) => item.className = parts[i] ? "right" : "");
    const count = this.exercise.moves > 0 ? filled(labels.position, moves, this.exercise.moves) : moves;
    this.moves.textContent = filled(labels.moves, count);
    if (this.message.textContent !== message) {
      this.message.textContent = message;
      const isOutOfView = this.message.getBoundingClientRect().bottom > byId("turn").getBoundingClientRect().top;
      if (message && !isSolved && isOutOfView) notify(message);
    }
    this.next.classList.toggle("unused", !isSolved);
    this.message.className = isSolved ? "right" : "wrong";
    if (isSolved) this.wasSolved = true;
    if (isSolved === this.isSolved) return false;
    const {moral} = this.player.story;
    this.moral.replaceChildren(...isSolved && moral ? [html("b", "right", labels.takeaway), " · ", moral] : []);
    // On a phone, the goal may be out of view.
    if (isSolved && this.player.animation && !this.exercise.lines) notify(message, 2500);
    return this.isSolved = isSolved;
  }

  /**
   * The whole run, wherever the playhead is.
   * @param {string} [student]
   * @returns {{file: string, isSolved: boolean, hasMoves: boolean}}
   */
  submission(student = this.notebook.owner) {
    const answers = this.notebook.read().answers.map(picks => picks.join(""));
    return this.player.ask("handIn", {student, answers});
  }

  /** @param {boolean} [isChange] the student has given or undone a move, and has not only let time pass */
  keep(isChange) {
    this.keptUntil = this.player.film.end;
    if (!engine) return;
    const {file, isSolved, hasMoves} = this.submission();
    const {latest, solved} = this.notebook.read();
    // Time that passes in one run must not replace other moves, such as a later attempt while the solution is shown.
    if (isChange || (isSolved && !solved) || ((hasMoves || isSolved) && haveSameMoves(file, latest))) {
      this.notebook.keep(file, isSolved);
      this.seen = file;
    }
    if (isChange) kept.protect();
    this.drawNotes();
  }

  /** The reader says that the attempt is their own, from another computer for example. */
  claim() {
    const {lesson, notebook} = this;
    kept.set("student", notebook.owner);
    const own = lesson.varies ? notebook : Notebook.receive(lesson.file, "", notebook.read());
    if (own !== notebook && own.isDurable()) notebook.discard();
    visit(own.link(lesson));
  }

  changeId() {
    askForStudent(labels.studentId, [filled(labels.changeIdHelp, this.notebook.owner)], labels.start,
      () => visit(new URLSearchParams({lesson: this.lesson.id})));
  }

  startOver() {
    const {lesson, notebook, isGuest} = this;
    this.player.pause();
    const warning = isGuest ? filled(labels.leaveOther, notebook.owner) : notebook.aside ? labels.discardAside
      : notebook.read().solved ? labels.discardSolution : labels.discard;
    askFor(labels.again, [html("p", "", warning)], labels.again, () => {
      if (!isGuest) notebook.discard();
      visit(new URLSearchParams({lesson: lesson.id}), isGuest || notebook.aside ? undefined : "");
    });
  }

  async handIn() {
    this.player.pause();
    if (this.submission().isSolved || !this.notebook.read().solved) return this.askToHandIn("");
    await visit(this.player.place());
    if (player?.exercise) player.exercise.askToHandIn(labels.handsInSolution);
  }

  /** @param {string} remark */
  askToHandIn(remark) {
    const {lesson, notebook, exercise, isGuest} = this;
    this.player.seek(Infinity);
    this.player.pause();
    const {answers} = notebook.read();
    /** @type {(Node | string)[]} */
    const help = [this.submission().isSolved ? remark : labels.unsolved,
      exercise.questions.every((_, i) => (answers[i] || []).length > 0) ? "" : labels.unanswered,
      this.courseVersion ? this.versionNote(this.courseVersion) : "",
      notebook.aside ? labels.isAside : ""];
    if (isGuest) {
      help.push(filled(labels.belongsTo, notebook.owner),
        button(labels.toOwn, () => go(new URLSearchParams({lesson: lesson.id})), "plain"));
    } else if (exercise.varies) {
      help.push(labels.fixedId, button(labels.changeId, () => this.changeId(), "plain"));
    }
    askForStudent(labels.handIn, help, labels.handIn, student => {
      const name = `${lesson.id}-${student.replace(/[^\p{L}\p{N}]+/gu, "-")}.json`;
      saveFile(labels.handIn, name, this.submission(student).file, filled(labels.upload, student));
    }, notebook.owner);
  }
}
