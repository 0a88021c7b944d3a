// SPDX-License-Identifier: MIT
// The end of a lesson: the questions that are still open, and the score of a test by topic.

/** @param {Story} story */
function hasScore({captions}) {
  return captions.some(({question}) => question?.review);
}

/** @param {Player} shown */
function openQuestionsParts(shown) {
  const steps = shown.openQuestions();
  if (steps.length === 0) return [];
  const toFirst = () => shown.follow(new URLSearchParams({step: String(steps[0] + 1)}));
  return [html("p", "still-open", filled(labels.stillOpen, steps.length), " ",
    button(labels.toOpenQuestion, toFirst, "plain"))];
}

/**
 * The visit leaves the place on the path alone, and its end leads back to the score.
 * @param {Player} shown
 * @param {Item} item
 */
function buttonToReview(shown, item) {
  const title = filled(item.stop ? labels.learnStop : labels.learnAbout, item.number,
    item.lesson.words[language].title);
  return button(title, () => {
    const link = progress.linkTo(item);
    link.set("from", String(shown.place()));
    go(link);
  });
}

/**
 * The sections of a sheet. A question's topic is the chapter of the lesson that it reviews, or else that of the test.
 * @param {Player} shown
 * @param {Lesson} test
 */
function scoreSections(shown, test) {
  const items = progress.items(false);
  const stops = progress.items(true);
  const inOrder = [...stops, ...items.filter(item => !stops.some(({lesson}) => lesson === item.lesson))];
  const results = shown.replies.flatMap(reply => !reply || reply.question.right.length === 0 ? []
    : [{isRight: reply.firstTry === "right", review: reply.question.review}]);
  /** @type {(text: string, some: typeof results) => string} */
  const count = (text, some) => filled(text, some.filter(each => each.isRight).length, some.length);
  const own = items.find(({lesson}) => lesson === test) || {chapter: -1};
  const topics = course.headings[language].chapters.flatMap(({title}, chapter) => {
    const asked = results.filter(({review}) =>
      (items.find(({lesson}) => lesson.id === review) || own).chapter === chapter);
    const missed = inOrder.filter(({lesson}) => asked.some(each => !each.isRight && each.review === lesson.id));
    const look = asked.every(each => each.isRight) ? "right" : "wrong";
    return asked.length === 0 || !title ? [] : [html("section", "topic",
      html("h3", "", html("span", "", title), html("span", look, count(labels.position, asked))),
      ...missed.map(item => buttonToReview(shown, item)))];
  });
  const again = () => askFor(labels.answerAgain, [html("p", "", labels.forgetsScore)], labels.answerAgain, () => {
    shown.forgetReplies();
    shown.follow(new URLSearchParams({step: "1"}));
  });
  return [html("section", "score", html("h2", "", count(labels.score, results)),
    button(labels.answerAgain, again, "plain")), ...topics];
}
