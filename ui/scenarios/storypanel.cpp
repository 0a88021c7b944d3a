// SPDX-License-Identifier: MIT
#include "ui/scenarios/storypanel.h"

#include "raftcore/analysis/narration/scene.h"
#include "ui/scenarios/lessonbar.h"
#include "ui/scenarios/turnrow.h"
#include "ui/theme/elidedlabel.h"
#include "ui/theme/fittingarea.h"
#include "ui/theme/flowlayout.h"
#include "ui/theme/icons.h"
#include "ui/theme/kind.h"
#include "ui/theme/plaintext.h"
#include "ui/theme/textlines.h"
#include "ui/theme/thememanager.h"

#include <QEvent>
#include <QHBoxLayout>
#include <QLabel>
#include <QLocale>
#include <QPushButton>
#include <QScrollBar>
#include <QTextDocument>
#include <QTimer>
#include <QToolButton>
#include <QVBoxLayout>

#include <algorithm>
#include <cmath>
#include <ranges>

namespace ui::scenarios {

namespace {

constexpr int side = 18, gap = 4, answerGap = 6, aroundAnswer = 52, mostMeasured = 50;
constexpr double captionScale = 1.4; // of the heading: it is read from the last row

// These lengths are the same in every lesson, so that Back and Next are too. They are pixels at the usual text size.
constexpr int nextWidth = 160; // for the labels of the course, in each language
constexpr int barHeight = 168; // for the longest question of the course, with its answers

QString askedWords(const Question& question)
{
    return (question.text + u' ' + instructionFor(question, false)).trimmed(); // The bar has no line to spare.
}

QFont enlarged(QFont font, double scale)
{
    if (font.pixelSize() > 0)
        font.setPixelSize(static_cast<int>(font.pixelSize() * scale));
    else
        font.setPointSizeF(font.pointSizeF() * scale);
    return font;
}

bool hasUnmetCheck(const Caption& caption)
{
    return !std::ranges::all_of(caption.expected, &Expected::isMet);
}

// A bar across the window has width to spare, but the answers and their explanation need all of its height.
QString detailsOf(const Caption& caption, bool isAcross)
{
    return isAcross && caption.question ? QString(caption.why).replace(u'\n', QStringLiteral("  ·  ")) : caption.why;
}

void color(QLabel* label, const QColor& value)
{
    QPalette palette = label->palette();
    palette.setColor(QPalette::WindowText, value);
    label->setPalette(palette);
}

} // namespace

StoryPanel::StoryPanel(ThemeManager& themes, QWidget* parent)
    : QWidget(parent), m_themes(themes), m_title(new ElidedLabel(this)), m_aside(new ElidedLabel(this)), m_count(new QLabel(this))
{
    setObjectName(QStringLiteral("story"));
    auto* whole = new QVBoxLayout(this);
    whole->setContentsMargins(0, 0, 0, 0);
    whole->setSpacing(0);
    m_rows = new QVBoxLayout;
    m_rows->setContentsMargins(side, 6, 10, 6);
    m_rows->setSpacing(gap);
    whole->addLayout(m_rows);
    makeHead();
    makeBody();
    m_rows->addWidget(m_scroll, 1);
    m_turn = new TurnRow(this);
    connect(&m_turn->showMe(), &QPushButton::clicked, this, &StoryPanel::taskWanted);
    m_rows->addWidget(m_turn);
    connect(&m_themes, &ThemeManager::changed, this, &StoryPanel::dress);
    if (parent)
        parent->installEventFilter(this); // how high it may be depends on the room that there is
    dress();
}

void StoryPanel::makeHead()
{
    m_title->setObjectName(QStringLiteral("storyTitle"));
    m_title->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Preferred);
    m_title->setLines(2);
    m_aside->setAlignment(Qt::AlignRight | Qt::AlignVCenter);
    m_count->setAlignment(Qt::AlignCenter);
    m_handOver = new QPushButton(this);
    setKind(m_handOver, "link");
    connect(m_handOver, &QPushButton::clicked, this, [this] { Q_EMIT m_lead == Lead::Lesson ? takeOverWanted() : backToStoryWanted(); });
    m_previous = new QPushButton(this);
    m_previous->setObjectName(QStringLiteral("previous"));
    connect(m_previous, &QPushButton::clicked, this, &StoryPanel::previousWanted);
    m_next = new QPushButton(this);
    m_next->setObjectName(QStringLiteral("next"));
    m_next->installEventFilter(this);
    connect(m_next, &QPushButton::clicked, this, &StoryPanel::nextWanted);
    m_close = new QToolButton(this);
    m_close->setIcon(themedIcon(QStringLiteral("x"), m_themes));
    connect(m_close, &QToolButton::clicked, this, &StoryPanel::closeWanted);
    for (QWidget* button : std::initializer_list<QWidget*>{m_handOver, m_previous, m_next, m_close})
        button->setFocusPolicy(Qt::TabFocus); // After a click, Space still plays and pauses.
    m_head = new QHBoxLayout;
    m_head->setSpacing(6);
    m_head->addWidget(m_title, 1);
    for (QWidget* each : std::initializer_list<QWidget*>{m_aside, m_handOver, m_count, m_previous, m_next, m_close})
        m_head->addWidget(each);
    m_head->setAlignment(Qt::AlignTop); // whatever stands below it
    m_rows->addLayout(m_head);
}

void StoryPanel::makeBody()
{
    m_body = new QWidget(this);
    auto* rows = new QVBoxLayout(m_body);
    rows->setContentsMargins(0, 0, 8, 0);
    rows->setSpacing(gap);
    m_caption = lessonLabel(m_body);
    m_why = lessonLabel(m_body);
    m_news = lessonLabel(m_body);
    m_question = lessonLabel(m_body);
    m_answers = new QWidget(m_body);
    auto* answers = new FlowLayout(m_answers, answerGap); // whole sentences: they may take more than one line
    answers->setContentsMargins(0, 0, 0, 0);
    m_verdict = lessonLabel(m_body);
    m_moral = lessonLabel(m_body);
    m_endings = new QWidget(m_body);
    (new FlowLayout(m_endings, answerGap))->setContentsMargins(0, 0, 0, 0);
    m_expected = lessonLabel(m_body);
    m_expected->setTextFormat(Qt::RichText);
    for (QWidget* each : std::initializer_list<QWidget*>{m_caption, m_why, m_news, m_question, m_answers, m_verdict, m_moral, m_endings, m_expected})
        rows->addWidget(each);
    rows->addStretch();
    m_scroll = new FittingArea(m_body, this);
    m_scroll->setSizePolicy(QSizePolicy::Preferred, QSizePolicy::Ignored); // It takes what the buttons leave.
}

// ------------------------------------------------------------ what is told

void StoryPanel::setStory(Story story)
{
    m_story = std::move(story);
    m_position = {};
    m_asked = -1;
    m_reply = {};
    m_keptAnswers.clear();
    m_scroll->verticalScrollBar()->setValue(0);
    tell();
}

void StoryPanel::retell(Story story)
{
    const auto asked = [this] { return present() ? present()->question : std::nullopt; };
    const std::optional<Question> before = asked();
    m_story = std::move(story);
    if (asked() != before)
        m_asked = -1; // the answers are put up anew
    tell();
}

void StoryPanel::showTitle()
{
    const bool isStory = m_position.place == Place::Story;
    const bool showsNotice = !m_notice.isEmpty() && m_lead == Lead::Lesson && !m_isPresenting; // A presenter has a line for it.
    const ColorRole ofNotice = m_isNoticeProblem ? ColorRole::Fault : ColorRole::Text;
    color(m_title, m_themes.theme().color(showsNotice ? ofNotice : ColorRole::TextMuted));
    if (showsNotice)
        m_title->setWords(m_notice);
    else if (!isStory) // The narration takes the caption's place then.
        m_title->setWords(captionWords());
    else
        m_title->setWords(m_story.variant.isEmpty() ? m_story.title : tr("%1 · %2", "a scenario, its variant").arg(m_story.title, m_story.variant));

    const Caption* caption = present();
    const bool isOld = m_position.isDated && caption && !caption->text.isEmpty();
    const auto earlier = !m_step.isEmpty() ? m_stepPassedAt : isOld ? std::optional(caption->at) : std::nullopt;
    const bool isAtAnEnd = !caption || caption->isEnd || m_position.caption == 0 || m_story.isChallenge;
    m_aside->setWords(earlier ? QString(scene::datedCaption().arg(text::clock(*earlier))) : isAtAnEnd ? m_place : QString());
    m_aside->setVisible(isStory && !showsNotice && !m_aside->text().isEmpty());
}

void StoryPanel::setPosition(const Position& position)
{
    if (position == m_position)
        return;
    const bool onlyRuns = position.caption == m_position.caption && position.place == m_position.place;
    m_position = position;
    if (!onlyRuns) {
        const auto kept = m_keptAnswers.find(position.caption);
        m_reply = kept != m_keptAnswers.end() ? Reply{Reply::Stage::Checked, kept->second, true} : Reply();
        m_scroll->verticalScrollBar()->setValue(0);
    }
    tell();
}

void StoryPanel::setStep(const QString& sentence, const QString& reasons, bool isAway, std::optional<raft::Time> passedAt)
{
    if (std::exchange(m_isAway, isAway) == isAway && passedAt == m_stepPassedAt && sentence == m_step && reasons == m_stepReasons)
        return;
    m_step = sentence;
    m_stepPassedAt = passedAt;
    m_stepReasons = reasons;
    m_scroll->verticalScrollBar()->setValue(0);
    tell();
}

void StoryPanel::setLead(Lead lead)
{
    if (std::exchange(m_lead, lead) != lead)
        tell();
}

void StoryPanel::setHint(const QString& hint)
{
    if (std::exchange(m_hint, hint) != hint)
        tell();
}

void StoryPanel::keepAnswer(int caption, const Picks& picks)
{
    if (!picks.empty())
        m_keptAnswers[caption] = picks;
}

void StoryPanel::setNotice(const QString& words, bool isProblem)
{
    m_notice = words;
    m_isNoticeProblem = isProblem;
    showTitle();
}

void StoryPanel::setNarrator(QWidget* narrator)
{
    if (std::exchange(m_narrator, narrator) == narrator)
        return;
    if (narrator)
        static_cast<QBoxLayout*>(layout())->addWidget(narrator, 1);
    fit();
}

void StoryPanel::setPlace(const QString& place)
{
    m_place = place;
    showTitle();
}

void StoryPanel::setMostHeight(int height)
{
    if (std::exchange(m_mostHeight, height) != height)
        fit();
}

void StoryPanel::setNeighbors(bool hasPrevious, const QString& onward)
{
    m_hasPrevious = hasPrevious;
    m_onward = onward;
    measureButtons();
    tell();
}

// Each control has the width of its longest text from the start, so that those beside it stay under the pointer.
void StoryPanel::measureButtons()
{
    const auto reserve = [](auto* control, const QStringList& texts, int least) {
        control->setMinimumWidth(0);
        for (const QString& words : texts) {
            control->setText(words); // until tell()
            least = std::max(least, control->sizeHint().width());
        }
        control->setMinimumWidth(least);
    };
    setKind(m_next, "primary"); // Its bold type is the wider one.
    const bool isCrowded = m_story.isOneQuestion || m_isPresenting;
    reserve(m_next, {m_onward, tr("Show answer")}, isCrowded ? 0 : static_cast<int>(m_themes.theme().scaled(nextWidth)));
    reserve(m_handOver, {tr("Take over"), tr("Back to the lesson")}, 0);
    reserve(m_count, {tr("The end"), tr("%1 of %2", "caption").arg(mostMeasured).arg(mostMeasured)}, 0);
}

void StoryPanel::setEndings(std::vector<Variant> endings)
{
    while (QLayoutItem* item = m_endings->layout()->takeAt(0)) {
        item->widget()->hide();
        item->widget()->deleteLater(); // Its click may be what led here.
        delete item;
    }
    if (!endings.empty()) {
        auto* label = new QLabel(tr("Also try:"), m_endings);
        label->setMinimumHeight(m_next->sizeHint().height()); // to stand level with the buttons
        m_endings->layout()->addWidget(label);
    }
    for (Variant& ending : endings) {
        auto* choice = new QPushButton(withoutMnemonic(ending.title), m_endings);
        choice->setFocusPolicy(Qt::TabFocus);
        setKind(choice, "pill");
        connect(choice, &QPushButton::clicked, this, [this, id = std::move(ending.id)] { Q_EMIT endingWanted(id); });
        m_endings->layout()->addWidget(choice);
    }
    for (int i = 0; i < m_endings->layout()->count(); ++i)
        m_endings->layout()->itemAt(i)->widget()->show(); // at once: they count for the height
    tell();
}

bool StoryPanel::hasOpenQuestion() const
{
    const Caption* caption = m_position.place == Place::Story ? present() : nullptr;
    return caption && caption->question && !m_isAway && !isSolutionShown(*caption->question);
}

// A mistake with its own explanation leaves the student another try.
bool StoryPanel::isSolutionShown(const Question& question) const
{
    return m_reply.stage == Reply::Stage::Revealed
        || (m_reply.stage == Reply::Stage::Checked && question.explanations.value(firstMistake(question, m_reply.picks)).isEmpty());
}

Choices StoryPanel::choices()
{
    if (m_asked < 0 || m_isAway || (m_position.hasLeftCaption && !hasOpenQuestion()))
        return {};
    Choices choices = choicesOf(*present()->question, m_reply.picks, !hasOpenQuestion() && !present()->question->right.empty());
    if (hasOpenQuestion())
        choices.pick = [this](std::size_t answer) { pick(answer); };
    return choices;
}

bool StoryPanel::withholdsAnswer() const
{
    const auto next = static_cast<std::size_t>(m_position.caption + 1);
    const bool isBetween = m_position.hasLeftCaption || (present() && present()->question); // What answers one question may answer the next.
    const bool approaches = isBetween && next < m_story.captions.size() && m_story.captions[next].question;
    return hasOpenQuestion() || (m_position.place == Place::Story && approaches);
}

void StoryPanel::setPresenting(bool isPresenting)
{
    m_isPresenting = isPresenting;
    dress();
}

bool StoryPanel::revealAnswer()
{
    if (m_asked < 0 || present()->question->right.empty() || isSolutionShown(*present()->question))
        return false;
    m_reply.stage = Reply::Stage::Revealed;
    m_reply.wasJudged = true;
    tell();
    scrollToVerdict();
    return true;
}

QString StoryPanel::caption() const
{
    return m_caption->text();
}

const Caption* StoryPanel::present() const
{
    const int at = m_position.caption;
    return at >= 0 && at < static_cast<int>(m_story.captions.size()) ? &m_story.captions[static_cast<std::size_t>(at)] : nullptr;
}

QString StoryPanel::countWords() const
{
    const Caption* caption = present();
    if (caption && caption->isEnd && m_position.caption >= m_story.words)
        return tr("The end");
    return tr("%1 of %2", "caption").arg(QLocale().toString(m_position.caption + 1), QLocale().toString(m_story.words));
}

QString StoryPanel::captionWords() const
{
    if (m_position.place == Place::OtherBranch)
        return tr("You are experimenting on your own.");
    if (m_position.place == Place::OwnRun)
        return tr("You changed the run, so the captions no longer apply.");
    const Caption* caption = present();
    if (!caption)
        return isEnabled() ? tr("The cluster is starting. Click Next to skip to the first caption.") : tr("The cluster is starting.");
    if (caption->isEnd && caption->text.isEmpty() && !caption->question)
        return m_story.passed ? tr("The scenario is over. You can keep experimenting with the cluster.")
                              : tr("The scenario is over, but the run did not go as expected.");
    return caption->text;
}

QString StoryPanel::expectedWords(const Caption& caption) const
{
    const Theme& theme = m_themes.theme();
    QStringList lines;
    for (const Expected& each : caption.expected) {
        const QColor mark = theme.color(each.isMet ? ColorRole::Good : ColorRole::Fault);
        QString words = each.text.toHtmlEscaped();
        if (!each.isMet && !each.instead.isEmpty())
            words = tr("%1 (found: %2)", "what was expected, what is there instead").arg(words, each.instead.toHtmlEscaped());
        lines << QStringLiteral("<span style=\"color:%1; font-weight:600\">%2</span>&nbsp;%3")
                     .arg(mark.name(), each.isMet ? QStringLiteral("✓") : QStringLiteral("✗"), words);
    }
    return lines.join(QStringLiteral("&nbsp;&nbsp;&nbsp; ")); // With a line for each, one long list would leave the bar empty at every other caption.
}

void StoryPanel::tell()
{
    const bool isStory = m_position.place == Place::Story;
    showTitle();
    m_scroll->setVisible(isStory);
    m_count->setText(countWords());
    m_previous->setEnabled(!isStory || m_hasPrevious || m_position.caption >= (m_story.isGuided || m_story.isChallenge ? 1 : 0));
    const bool steps = m_isPresenting && !isStory;
    m_previous->setText(tr("Back"));
    m_previous->setToolTip(steps ? QString() : tr("Previous caption"));
    m_handOver->setText(m_lead == Lead::Lesson ? tr("Take over") : tr("Back to the lesson"));
    m_handOver->setToolTip(m_lead == Lead::Lesson ? tr("Shows the toolbar and the play bar, so that you can try your own ideas.") : QString());
    m_close->setToolTip(m_story.isOneQuestion ? tr("Stop asking") : tr("End the lesson"));
    m_close->setAccessibleName(m_close->toolTip());
    const bool hadFocus = m_next->hasFocus() || m_turn->showMe().hasFocus();
    showNext();
    showBody();
    if (hadFocus && !m_next->hasFocus() && !m_turn->showMe().hasFocus()) // Qt would hand it to the button that ends the lesson.
        (m_next->isEnabled() ? m_next : &m_turn->showMe())->setFocus();
    const bool wasWithheld = std::exchange(m_wasWithheld, withholdsAnswer());
    if (std::exchange(m_wasOpen, hasOpenQuestion()) != hasOpenQuestion() || wasWithheld != m_wasWithheld)
        Q_EMIT questionChanged();
    Q_EMIT choicesChanged();
}

void StoryPanel::showNext()
{
    struct Look {
        QString label, tip{};
        bool isEnabled = true, isPrimary = true;
    };
    const Look look = [this]() -> Look {
        const Caption* caption = present();
        if (m_position.place != Place::Story)
            return {m_isPresenting ? tr("Step") : tr("Next")};
        if (hasOpenQuestion())
            return {.label = caption->question->right.empty() ? tr("Next") : tr("Show answer"), .isPrimary = false};
        if (m_position.awaitsMove)
            return {.label = tr("Next"), .tip = tr("Make your move, or click Show me."), .isEnabled = false, .isPrimary = false};
        if (caption && !caption->next.isEmpty())
            return {.label = caption->next, .isEnabled = !caption->isSkippable || !m_onward.isEmpty(), .isPrimary = !caption->isSkippable};
        if (m_position.caption + 1 >= std::ssize(m_story.captions))
            return {.label = m_onward.isEmpty() ? tr("Next") : m_onward, .isEnabled = !m_onward.isEmpty()};
        return {tr("Next"), m_position.isRunning ? tr("Skip to the next caption") : tr("Play to the next caption")};
    }();
    m_next->setText(look.label);
    m_next->setToolTip(look.tip);
    m_next->setEnabled(look.isEnabled);
    if (look.isPrimary != (m_next->property("kind").toString() == u"primary"))
        setKind(m_next, look.isPrimary ? "primary" : "");
}

void StoryPanel::showBody()
{
    const bool tellsStep = !m_step.isEmpty() && m_position.place == Place::Story;
    const Caption* caption = m_position.place == Place::Story && (!tellsStep || hasOpenQuestion()) ? present() : nullptr;
    const auto put = [](QLabel* label, const QString& text) {
        label->setText(text);
        label->setVisible(!text.isEmpty());
    };
    put(m_caption, tellsStep ? m_step : captionWords());
    // While the run plays on, the caption describes an earlier instant.
    if (const bool isPast = caption && !tellsStep && m_position.hasLeftCaption && m_position.isRunning; isPast != (m_caption->property("kind").toString() == u"muted"))
        setKind(m_caption, isPast ? "muted" : "");
    m_caption->setAccessibleName(m_caption->text());
    put(m_why, tellsStep ? m_stepReasons : caption ? detailsOf(*caption, !isBeside()) : QString());
    put(m_news, caption ? caption->news : QString());
    showQuestion(caption);
    // What came would give the answer away.
    const bool isOpen = hasOpenQuestion();
    const bool isOver = caption && caption->isEnd && !isOpen;
    const QString conclusion = m_story.passed ? takeawayWords(m_story) : m_story.failures.join(QLatin1Char('\n'));
    put(m_moral, isOver ? conclusion : QString());
    m_endings->setVisible(isOver && m_endings->layout()->count() > 0);
    put(m_expected, caption && !isOpen && hasUnmetCheck(*caption) ? expectedWords(*caption) : QString());
    const bool hasTask = caption && !isOpen && !caption->task.isEmpty();
    m_turn->setVisible(hasTask);
    m_turn->showMe().setEnabled(!m_position.isRunning);
    if (hasTask)
        m_turn->setWords(caption->task, m_isPresenting ? QString() : m_hint, m_themes.theme());
    fit();
}

QString StoryPanel::takeawayWords(const Story& story)
{
    return story.moral.isEmpty() ? QString() : tr("Takeaway: %1").arg(story.moral);
}

QString StoryPanel::revealedWords(const Question& question)
{
    QStringList right;
    for (const std::size_t each : question.right)
        right << question.answers.value(static_cast<qsizetype>(each));
    if (right.size() == 1)
        return tr("The answer is “%1”. %2", "the right answer, its explanation").arg(right.front(), solutionOf(question));
    return tr("The right answers are: %1. %2", "a list, its explanation").arg(right.join(QStringLiteral(" · ")), solutionOf(question));
}

void StoryPanel::showQuestion(const Caption* caption)
{
    const bool asks = caption && caption->question;
    m_question->setVisible(asks);
    m_answers->setVisible(asks && m_reply.stage != Reply::Stage::Revealed);
    m_verdict->setVisible(asks && m_reply.stage != Reply::Stage::Picking);
    if (!asks) {
        m_asked = -1;
        return;
    }
    const Question& question = *caption->question;
    const bool isSolved = isSolutionShown(question);
    m_question->setText(isSolved ? question.text : askedWords(question));
    if (std::exchange(m_asked, m_position.caption) != m_position.caption)
        makeAnswers(question);
    for (std::size_t i = 0; QPushButton* choice : std::as_const(m_choices)) {
        const bool isPicked = m_reply.picks.contains(i);
        const bool isRight = question.right.contains(i++);
        choice->setChecked(isPicked);
        setKind(choice, hasOpenQuestion() && isPicked == question.isMultiple ? "answer" : "pill");
        if (isRight && isSolved)
            choice->setIcon(themedIcon(QStringLiteral("check"), m_themes, ColorRole::Good));
        else if (isPicked && !question.right.empty() && (isSolved || !question.isMultiple))
            choice->setIcon(themedIcon(QStringLiteral("x"), m_themes, ColorRole::Fault));
        else
            choice->setIcon({});
    }
    if (m_check) {
        m_check->setVisible(!isSolved);
        m_check->setEnabled(m_reply.stage == Reply::Stage::Picking && !m_reply.picks.empty());
    }
    showVerdict(question);
}

void StoryPanel::makeAnswers(const Question& question)
{
    qDeleteAll(std::exchange(m_choices, {}));
    delete std::exchange(m_check, nullptr);
    while (QLayoutItem* item = m_answers->layout()->takeAt(0))
        delete item;
    const auto add = [this](const char* kind) {
        auto* button = new QPushButton(m_answers);
        button->setFocusPolicy(Qt::TabFocus);
        setKind(button, kind);
        m_answers->layout()->addWidget(button);
        button->show(); // at once: it counts for the height
        return button;
    };
    for (std::size_t i = 0; const QString& answer : question.answers) {
        m_choices << add("pill"); // fitAnswers() sets the text
        m_choices.back()->setAccessibleName(answer);
        m_choices.back()->setCheckable(true);
        connect(m_choices.back(), &QPushButton::clicked, this, [this, position = i++] { pick(position); });
    }
    if (question.isMultiple) {
        m_check = add("primary");
        m_check->setObjectName(QStringLiteral("check"));
        m_check->setText(tr("Check", "the picked answers"));
        connect(m_check, &QPushButton::clicked, this, &StoryPanel::check);
    }
}

void StoryPanel::showVerdict(const Question& question)
{
    if (m_reply.stage == Reply::Stage::Picking)
        return;
    const bool isRight = m_reply.picks == question.right;
    const bool isRevealed = m_reply.stage == Reply::Stage::Revealed;
    const QString explanation = question.explanations.value(firstMistake(question, m_reply.picks));
    if (question.right.empty())
        m_verdict->setText(tr("Your answer is noted. It is judged when you hand it in."));
    else if (isRevealed)
        m_verdict->setText(revealedWords(question));
    else if (isRight)
        m_verdict->setText(tr("Correct. %1", "the explanation").arg(solutionOf(question)));
    else if (explanation.isEmpty())
        m_verdict->setText(tr("Not quite. %1", "the explanation").arg(revealedWords(question)));
    else
        m_verdict->setText(tr("Not quite. %1 Try again.", "why the answer is wrong").arg(explanation));
    color(m_verdict, m_themes.theme().color(isRight || isRevealed ? ColorRole::Good : ColorRole::Text));
}

// One answer is checked at once. Several wait for Check, because a verdict on each would give the others away.
void StoryPanel::pick(std::size_t answer)
{
    const Question& question = *present()->question;
    if (question.isMultiple && !question.right.empty() && isSolutionShown(question))
        return tell(); // The button gets its state back.
    m_reply.picks = afterClick(question, m_reply.picks, answer);
    m_reply.stage = Reply::Stage::Picking;
    if (question.isMultiple)
        return tell();
    check();
    Q_EMIT answered(static_cast<int>(answer));
}

void StoryPanel::check()
{
    const int mistake = firstMistake(*present()->question, m_reply.picks);
    const QString refutation = present()->question->refutations.value(mistake);
    if (!std::exchange(m_reply.wasJudged, true))
        Q_EMIT judged(mistake < 0);
    m_reply.stage = Reply::Stage::Checked;
    if (mistake < 0)
        keepAnswer(m_position.caption, m_reply.picks);
    Q_EMIT checked(m_reply.picks);
    tell();
    scrollToVerdict();
    if (!refutation.isEmpty())
        Q_EMIT endingWanted(refutation);
}

// In a low window the explanation may lie below the visible part. Its place is known after the next layout.
// The question stays in view, even if the end of the explanation then has to be scrolled to.
void StoryPanel::scrollToVerdict()
{
    QTimer::singleShot(0, this, [this] {
        m_scroll->verticalScrollBar()->setValue(std::min(m_question->y(), m_verdict->geometry().bottom() + 1 - m_scroll->viewport()->height()));
    });
}

// ------------------------------------------------------------ how it looks

void StoryPanel::fitAnswers()
{
    const Caption* caption = present();
    if (!caption || !caption->question)
        return;
    const QList<QPushButton*>& choices = m_choices;
    const int room = m_answersWidth - static_cast<int>(m_themes.theme().scaled(aroundAnswer));
    for (int i = 0; i < choices.size(); ++i) {
        choices[i]->ensurePolished(); // it may have another font then
        choices[i]->setText(withoutMnemonic(inLines(caption->question->answers.value(i), choices[i]->font(), room).join(QLatin1Char('\n'))));
        // It has room for its mark from the start, so that an answer moves no button.
        const QSize words = choices[i]->fontMetrics().size(Qt::TextShowMnemonic, choices[i]->text());
        choices[i]->setFixedSize(words.width() + m_answersWidth - room, words.height() + static_cast<int>(m_themes.theme().scaled(12)));
    }
    if (m_check)
        m_check->setFixedHeight(choices.back()->height());
}

// The title gives way to the buttons, and what the menus have too gives way to the others.
void StoryPanel::fitHead()
{
    const bool isStory = m_position.place == Place::Story;
    m_previous->setVisible(!m_story.isOneQuestion);
    m_count->setVisible(!m_story.isOneQuestion && (isStory || !m_isPresenting));
    m_handOver->setVisible(!isStory || (!m_story.isOneQuestion && !m_isPresenting));
    m_close->setVisible(true);
    const QMargins margins = m_rows->contentsMargins();
    for (QWidget* each : std::initializer_list<QWidget*>{m_count, m_handOver, m_close}) {
        m_head->invalidate();
        if (m_head->minimumSize().width() <= width() - margins.left() - margins.right())
            break;
        each->setVisible(false);
    }
}

// The window decides the height, and what is longer is scrolled. Only on a projector does it follow the longest caption.
void StoryPanel::fit()
{
    const QMargins margins = m_rows->contentsMargins();
    const int wide = std::max(120, width() - margins.left() - margins.right() - 12); // the bar that scrolls
    fitHead();
    m_answersWidth = wide - m_body->layout()->contentsMargins().right();
    fitAnswers();
    const int head = m_head->sizeHint().height() + margins.top() + margins.bottom() + gap;
    const int share = m_story.isOneQuestion ? 34 : 42; // in percent
    const int room = m_mostHeight > 0 ? m_mostHeight - head : parentWidget() ? parentWidget()->height() * share / 100 : QWIDGETSIZE_MAX;
    const int usual = static_cast<int>(m_themes.theme().scaled(barHeight)) - head;
    const QFont heading = m_themes.theme().font(FontRole::Heading), least = m_themes.theme().font(FontRole::BodyStrong);
    m_caption->setFont(isBeside() ? least : m_isPresenting ? heading : enlarged(heading, captionScale));
    // The length of an explanation would give the answer of Ask me away.
    const int wanted = m_story.isOneQuestion ? room : m_isPresenting ? heightOfStory() : usual;
    const int height = std::max(m_caption->fontMetrics().lineSpacing(), std::min(wanted, room));
    Caption shown = present() && (m_step.isEmpty() || hasOpenQuestion()) ? *present() : Caption();
    shown.text = m_caption->text();
    shown.why = m_why->text();
    for (const QFont& smaller : {heading, least}) { // rather than line by line
        if (!isBeside() && !m_isPresenting && heightOf(shown, m_answersWidth) > height)
            m_caption->setFont(smaller);
    }
    const bool hasText = m_position.place == Place::Story || m_narrator;
    const int whole = head + (hasText ? height : 0);
    setMinimumHeight(isBeside() ? 0 : whole);
    setMaximumHeight(isBeside() ? QWIDGETSIZE_MAX : whole);
    Q_EMIT textHeightChanged(height);
}

// All captions of a story get the same height, so that Next stays under the pointer and the nodes stay in place.
int StoryPanel::heightOfStory() const
{
    int wanted = 2 * m_caption->fontMetrics().lineSpacing() + (m_story.isGuided ? 0 : 2 * (m_why->fontMetrics().lineSpacing() + gap)); // a step with its checks
    for (const Caption& caption : m_story.captions | std::views::take(mostMeasured))
        wanted = std::max(wanted, heightOf(caption, m_answersWidth));
    return wanted;
}

int StoryPanel::heightOf(const Caption& caption, int wide) const
{
    const auto heightIn = [wide](const QLabel* label, const QString& text) {
        return text.isEmpty() ? 0 : label->fontMetrics().boundingRect(0, 0, wide, 0, Qt::TextWordWrap, text).height() + gap;
    };
    const int task = caption.task.isEmpty() ? 0 : m_turn->sizeHint().height() + gap;
    const int endings = caption.isEnd && m_endings->layout()->count() > 0 ? m_endings->layout()->heightForWidth(wide) + gap : 0;
    const int words = heightIn(m_caption, caption.text) + heightIn(m_why, detailsOf(caption, !isBeside())) + heightIn(m_news, caption.news) + task + endings;
    int checks = 0;
    if (hasUnmetCheck(caption)) {
        QTextDocument list;
        list.setDefaultFont(m_expected->font());
        list.setDocumentMargin(0);
        list.setHtml(expectedWords(caption));
        list.setTextWidth(wide);
        checks = static_cast<int>(std::ceil(list.size().height())) + gap;
    }
    const int takeaway = caption.isEnd ? heightIn(m_moral, takeawayWords(m_story)) : 0;
    if (!caption.question)
        return words + checks + takeaway;
    const int around = static_cast<int>(m_themes.theme().scaled(aroundAnswer));
    const QFontMetrics metrics = m_why->fontMetrics();
    int answers = 0, left = 0;
    QStringList buttons = caption.question->answers;
    if (caption.question->isMultiple)
        buttons << tr("Check", "the picked answers");
    for (const QString& answer : std::as_const(buttons)) {
        const int needed = metrics.horizontalAdvance(answer) + around + answerGap;
        if (needed > left) {
            answers += m_next->sizeHint().height() + answerGap + needed / wide * metrics.lineSpacing();
            left = wide;
        }
        left -= needed;
    }
    const int question = heightIn(m_question, askedWords(*caption.question));
    const int explanation = heightIn(m_verdict, revealedWords(*caption.question));
    return words + question + (m_isPresenting ? std::max(answers, explanation + takeaway) : answers + explanation);
}

void StoryPanel::dress()
{
    const Theme& theme = m_themes.theme();
    m_title->setFont(theme.font(FontRole::SmallStrong));
    m_aside->setFont(theme.font(FontRole::Small));
    color(m_aside, theme.color(ColorRole::TextMuted));
    m_count->setFont(theme.font(FontRole::Small));
    m_why->setFont(theme.font(FontRole::Body));
    m_news->setFont(theme.font(FontRole::Heading));
    m_question->setFont(theme.font(FontRole::BodyStrong));
    m_verdict->setFont(theme.font(FontRole::Body));
    m_moral->setFont(theme.font(FontRole::BodyStrong));
    m_expected->setFont(theme.font(FontRole::Small));
    color(m_caption, theme.color(ColorRole::Text));
    color(m_why, theme.color(ColorRole::TextMuted));
    color(m_news, theme.color(ColorRole::TextMuted));
    color(m_question, theme.color(ColorRole::Text));
    color(m_moral, theme.color(ColorRole::Text));
    color(m_expected, theme.color(ColorRole::TextMuted));
    color(m_count, theme.color(ColorRole::TextMuted));
    measureButtons();
    tell();
}

void StoryPanel::changeEvent(QEvent* event)
{
    if (event->type() == QEvent::LanguageChange)
        dress();
    if (event->type() == QEvent::EnabledChange)
        tell();
    QWidget::changeEvent(event);
}

void StoryPanel::resizeEvent(QResizeEvent* event)
{
    QWidget::resizeEvent(event);
    fit();
}

bool StoryPanel::eventFilter(QObject* watched, QEvent* event)
{
    if (watched == parentWidget() && event->type() == QEvent::Resize)
        fit();
    if (watched == m_next && event->type() == QEvent::MouseButtonDblClick && (m_story.isChallenge || (hasOpenQuestion() && !m_position.isRunning)))
        return true; // A double click on Next skips the way, but never a question or a challenge.
    return QWidget::eventFilter(watched, event);
}

void StoryPanel::paintEvent(QPaintEvent*)
{
    paintLessonGround(*this, m_themes.theme());
}

} // namespace ui::scenarios
