// SPDX-License-Identifier: MIT
#include "ui/why/whyview.h"

#include "raftcore/analysis/why/diagnoser.h"
#include "raftcore/cluster/commands/commandcodec.h"
#include "raftcore/cluster/lab/labcluster.h"
#include "raftcore/analysis/narration/rules.h"
#include "raftcore/analysis/narration/text.h"
#include "raftcore/trace/observe/virtualtime.h"
#include "raftcore/trace/observe/witness.h"
#include "ui/session/session.h"

#include <QAbstractTextDocumentLayout>
#include <QContextMenuEvent>
#include <QMenu>
#include <QScopedValueRollback>
#include <QScrollBar>
#include <QTextBlock>

namespace ui {

namespace {

constexpr int whileRunningMs = 500;

std::vector<raft::cluster::Command> commandsOf(const why::Action& action)
{
    std::vector<raft::cluster::Command> commands;
    for (const std::string& json : action.commands)
        commands.push_back(*raft::cluster::commandFromTrace(json));
    return commands;
}

} // namespace

WhyView::WhyView(Session& session, ThemeManager& themes, QWidget* parent)
    : TextView(themes, parent), m_session(session)
{
    setAccessibleName(tr("Why"));
    m_soon.setSingleShot(true);
    connect(&m_soon, &QTimer::timeout, this, [this] { refresh(false); });
    connect(&m_session, &Session::refreshed, this, &WhyView::soon);
    connect(&m_session, &Session::transportChanged, this, &WhyView::soon); // At rest, causes are checked again.
    connect(&m_proofs, &ProofQueue::proved, this, &WhyView::soon);
    connect(&m_session, &Session::selectionChanged, this, [this] {
        if (m_isFollowing)
            return;
        m_kept.reset();
        m_chosen.reset();
        refresh(true);
    });
    connect(&m_session, &Session::opened, this, [this] {
        m_memory = {};
        m_proofs.clear();
        m_kept.reset();
        m_chosen.reset();
        m_soon.start(0); // Until the session has placed its playhead, its state is the one at the end of the run.
    });
    connect(this, &QTextBrowser::highlighted, this, [this](const QUrl& link) {
        const std::size_t item = link.isEmpty() ? m_links.size() : link.path().toUInt();
        m_session.hover(item < m_links.size() ? m_links[item].subject : Subject{});
    });
}

void WhyView::soon()
{
    if (!isVisible() || m_kept || m_soon.isActive())
        return;
    const qint64 since = m_sinceAnswer.isValid() ? m_sinceAnswer.elapsed() : whileRunningMs;
    const bool runs = m_session.isRunning();
    const qint64 pause = std::max<qint64>(whileRunningMs, 10 * m_answerTook); // a tenth of the time at most
    m_soon.start(runs ? static_cast<int>(std::max<qint64>(0, pause - since)) : 0);
}

void WhyView::refresh(bool anew)
{
    if (!isVisible() || (m_kept && !anew))
        return;
    m_sinceAnswer.start();
    if (!m_session.isOpen() || m_withheld != Withheld::No) {
        m_questions.clear();
        m_answer = {};
        setAccessibleDescription({});
        lay();
        return;
    }
    if (!m_kept) { // else only the look has changed
        why::Evidence evidence(m_session.state(), m_session.playhead(), *m_session.trace(), m_session.index(), &m_memory);
        evidence.deadline = m_session.deadline();
        evidence.isOfWholeRun = !m_session.hasCluster() && m_session.playhead() >= m_session.expectedEnd();
        const auto* lab = dynamic_cast<const raft::cluster::LabCluster*>(m_session.cluster());
        const raft::cluster::LabOptions* ofProgram = lab && lab->options().program ? &lab->options() : nullptr;
        evidence.prover = [&](const why::Hypothesis& hypothesis) { return m_proofs.proofOf(hypothesis, m_session.siblingHistory(), ofProgram, m_session.isRunning()); };
        why::Explanation told = why::explain(evidence, m_session.selected(), m_chosen ? why::Choice(*m_chosen) : why::Choice(), why::diagnoser().answer);
        if (ofProgram && !told.questions.empty())
            why::diagnoser().addCauses(evidence, told.answer);
        m_answerTook = m_sinceAnswer.elapsed();
        const bool isAsBefore = told.answer == m_answer && std::ranges::equal(told.questions, m_questions, [](const why::Question& a, const why::Question& b) { return a.ask == b.ask && a.about == b.about; });
        m_questions = std::move(told.questions);
        if (!anew && isAsBefore)
            return;
        if (!told.answer.question.isSame(m_answer.question))
            goToTop();
        m_answer = std::move(told.answer);
    }
    setAccessibleDescription(m_answer.toText());
    lay();
}

void WhyView::setWithheld(Withheld withheld)
{
    if (std::exchange(m_withheld, withheld) == withheld)
        return;
    m_kept.reset();
    refresh(true);
}

int WhyView::fullyVisibleSteps() const
{
    const int top = verticalScrollBar()->value();
    return static_cast<int>(std::ranges::count_if(m_stepLines, [&](int line) {
        const QRectF step = document()->documentLayout()->blockBoundingRect(document()->findBlockByNumber(line));
        return step.top() >= top && step.bottom() <= top + viewport()->height();
    }));
}

// The verdict, its reasons, the advice, and then what leads elsewhere. A low panel shows what matters most.
void WhyView::lay()
{
    m_links.clear();
    m_stepLines.clear();
    if (m_withheld == Withheld::ForExercise)
        return setLines({{tr("Why is off for now, because it could give away the answers or the moves of this exercise."), FontRole::Body, ColorRole::TextMuted}});
    if (m_withheld == Withheld::ForQuestion)
        return setLines({{tr("Answer the question first, so that Why does not give it away."), FontRole::Body, ColorRole::TextMuted}});
    if (m_answer.question.words.isEmpty())
        return setLines({{tr("Start a cluster or open a recording to ask why something happened."), FontRole::Caption, ColorRole::TextFaint}});
    std::vector<Line> lines;
    const auto linkTo = [&](std::function<void()> target, const Subject& subject = {}) {
        lines.back().isLink = true;
        lines.back().item = lines.back().text;
        m_links.push_back({std::move(target), subject});
    };
    if (m_kept) {
        lines.push_back({tr("‹ Back to %1", "an instant").arg(text::clock(m_kept->at)), FontRole::Small, ColorRole::Hyperlink});
        linkTo([this] { goBack(); });
    }
    lines.push_back({m_answer.question.words, FontRole::Heading, ColorRole::Text, 2});
    const bool isDiagnosis = m_answer.question.ask == why::Ask::Failure || !m_answer.findings.empty();
    for (const QString& sentence : QString(m_answer.verdict).split(u'\n', Qt::SkipEmptyParts))
        lines.push_back({sentence, isDiagnosis ? FontRole::Body : FontRole::BodyStrong, ColorRole::Text, 3});
    std::vector<raft::Rule> cited;
    for (const why::Reason& reason : m_answer.reasons) {
        const bool isPlain = reason.weight == why::Reason::Weight::Plain;
        const QChar mark = isPlain ? u'•' : reason.weight == why::Reason::Weight::Blocks ? u'✕' : u'✓';
        m_stepLines.push_back(static_cast<int>(lines.size()));
        lines.push_back({reason.toText(), FontRole::Small, isPlain && !reason.experiment ? ColorRole::TextMuted : ColorRole::Text, 4, {}, mark});
        if (reason.event != 0 || !std::holds_alternative<std::monostate>(reason.subject))
            linkTo([this, reason] { follow(reason); }, reason.subject);
        if (reason.experiment) {
            lines.push_back({tr("Show me"), FontRole::SmallStrong, ColorRole::Hyperlink, 1, {}, QStringLiteral(" ")});
            linkTo([this, wanted = *reason.experiment] { Q_EMIT experimentWanted(wanted); });
        }
        if (reason.future) {
            lines.push_back({tr("Show me"), FontRole::SmallStrong, ColorRole::Hyperlink, 1, {}, QStringLiteral(" ")});
            linkTo([this, wanted = *reason.future] { Q_EMIT futureWanted(wanted); });
        }
        if (!reason.lesson.empty()) {
            lines.push_back({tr("Play the lesson"), FontRole::Caption, ColorRole::Hyperlink, 1, {}, QStringLiteral(" ")});
            linkTo([this, wanted = QString::fromStdString(reason.lesson)] { Q_EMIT lessonWanted(wanted); });
        }
        if (reason.rule && !std::ranges::contains(cited, *reason.rule))
            cited.push_back(*reason.rule);
    }
    if (!m_answer.help.isEmpty())
        lines.push_back({tr("What to do: %1").arg(m_answer.help), FontRole::Small, ColorRole::Text, 8});
    for (const why::Action& action : m_answer.actions) {
        const std::vector<raft::cluster::Command> commands = commandsOf(action);
        if (!m_session.hasCluster() || std::ranges::any_of(commands, [this](const auto& each) { return !m_session.unsupported(each).isEmpty(); }))
            continue;
        lines.push_back({m_answer.actions.size() == 1 ? tr("Do it") : QString(action.words), FontRole::SmallStrong, ColorRole::Hyperlink, 1, {}, QStringLiteral(" ")});
        linkTo([this, commands] {
            goBack(); // The advice was tried where the question was asked.
            m_session.submitAll(commands);
        });
    }
    if (!m_answer.limit.isEmpty())
        lines.push_back({m_answer.limit, FontRole::Caption, ColorRole::TextFaint, 8});
    for (const raft::Rule rule : cited) {
        lines.push_back({tr("Rule: %1", "a link").arg(rules::title(rule)), FontRole::Small, ColorRole::Hyperlink, 4});
        linkTo([this, rule] { Q_EMIT ruleWanted(rule); });
    }
    bool first = true;
    for (const why::Question& question : m_questions) {
        if (m_kept || question.isSame(m_answer.question))
            continue;
        if (std::exchange(first, false))
            lines.push_back({tr("MORE QUESTIONS"), FontRole::Section, ColorRole::TextFaint, 14});
        lines.push_back({question.words, FontRole::Small, ColorRole::Hyperlink, 6});
        linkTo([this, question] {
            m_chosen = question;
            refresh(true);
        });
    }
    setLines(std::move(lines));
}

void WhyView::activate(int item)
{
    if (item >= 0 && item < itemCount())
        Link(m_links[static_cast<std::size_t>(item)]).follow(); // a copy, because following it replaces the links
}

// The answer stays, and where it was asked is kept: to go back to.
void WhyView::follow(const why::Reason& reason)
{
    const QScopedValueRollback following(m_isFollowing, true);
    if (!m_kept)
        m_kept = Kept{m_session.state().n, m_session.playhead(), m_session.selected(), m_session.isFollowing()};
    if (reason.event != 0)
        m_session.seekEvent(reason.event);
    m_session.select(reason.hasPlace || std::holds_alternative<std::monostate>(reason.subject) ? Subject(EventRef{reason.event}) : reason.subject);
    if (reason.hasPlace)
        Q_EMIT placeWanted(reason.event);
    lay();
}

void WhyView::showMistake()
{
    refresh(true);
    const auto lost = std::ranges::find_if(m_answer.reasons, [this](const why::Reason& reason) {
        raft::trace::Event event;
        return m_session.trace()->read(reason.event, event) && raft::trace::witness::of(event, raft::trace::witness::lost);
    });
    // The steps that led to a crash come before it, but the first finding has the wrong one.
    const auto place = std::ranges::find_if(m_answer.reasons, [this](const why::Reason& reason) {
        const std::vector<why::Finding>& found = m_answer.findings;
        if (!reason.hasPlace || found.empty() || found.front().isAlsoFound)
            return reason.hasPlace;
        return std::ranges::contains(found.front().events, reason.event)
            || std::ranges::any_of(found.front().claims, [&](const auto& claim) { return claim.text == reason.sentence; });
    });
    if (const auto first = place != m_answer.reasons.end() ? place : lost; first != m_answer.reasons.end())
        follow(why::Reason(*first));
}

void WhyView::goBack()
{
    if (!m_kept)
        return;
    const Kept kept = *m_kept;
    {
        const QScopedValueRollback following(m_isFollowing, true);
        if (kept.followed)
            m_session.follow();
        else
            m_session.seekEvent(kept.event);
        m_session.select(kept.selected);
    }
    m_kept.reset();
    refresh(true);
}

void WhyView::ask(const why::Question& question)
{
    {
        const QScopedValueRollback following(m_isFollowing, true);
        if (question.ask != why::Ask::Span && question.ask != why::Ask::Period)
            m_session.select(question.about);
    }
    m_kept.reset();
    m_chosen = question;
    refresh(true);
}

// ------------------------------------------------------------ pointer and keys

bool WhyView::viewportEvent(QEvent* event)
{
    if (event->type() == QEvent::Leave)
        m_session.hover({});
    return TextView::viewportEvent(event);
}

void WhyView::keyPressEvent(QKeyEvent* event)
{
    if ((event->key() == Qt::Key_Escape || event->key() == Qt::Key_Backspace) && m_kept)
        goBack();
    else
        TextView::keyPressEvent(event);
}

void WhyView::contextMenuEvent(QContextMenuEvent* event)
{
    auto* menu = new QMenu(this);
    menu->setAttribute(Qt::WA_DeleteOnClose);
    if (m_kept)
        menu->addAction(tr("Back"), this, &WhyView::goBack);
    menu->addAction(tr("Copy as text"), this, [this] { copyText(); });
    menu->popup(event->globalPos());
}

void WhyView::showEvent(QShowEvent* event)
{
    TextView::showEvent(event);
    refresh(true);
}

void WhyView::changeEvent(QEvent* event)
{
    if (event->type() == QEvent::LanguageChange) {
        setAccessibleName(tr("Why"));
        m_proofs.clear();
        m_kept.reset();
        refresh(true);
    }
    TextView::changeEvent(event);
}

} // namespace ui
