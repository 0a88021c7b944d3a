// SPDX-License-Identifier: MIT
#include "app/window/document/comparison.h"

#include "raftcore/analysis/narration/narrator.h"
#include "raftcore/analysis/narration/text.h"
#include "raftcore/analysis/narration/useraction.h"
#include "raftcore/cluster/live/livecluster.h"
#include "ui/actions/actionregistry.h"
#include "ui/branches/statedifference.h"
#include "ui/cluster/clusterview.h"
#include "ui/theme/elidedlabel.h"
#include "ui/theme/icons.h"
#include "ui/theme/kind.h"
#include "ui/theme/thememanager.h"

#include <QCheckBox>
#include <QEvent>
#include <QHBoxLayout>
#include <QLabel>
#include <QListWidget>
#include <QToolButton>
#include <QVBoxLayout>

#include <algorithm>

namespace app {

namespace {

constexpr std::uint64_t comparedAtOnce = 4'000; // events that are compared in one go

// What happens with event n, for somebody who looks at this instant.
QString sentence(const raft::trace::TraceStore& store, std::uint64_t n, raft::Time at)
{
    raft::trace::Event event;
    if (n == 0 || !store.read(n, event))
        return app::Comparison::tr("no such event");
    // What came of a command says more, where it is a fault: who it was that led, for one.
    if (raft::trace::Event next; std::holds_alternative<raft::trace::CommandGiven>(event.body) && store.read(n + 1, next)
        && std::holds_alternative<raft::trace::FaultBegan>(next.body) && ui::wholeActionOf(next, store) == 0)
        event = std::move(next);
    const ui::Story story = ui::Narrator({}, [&store] { return &store; }).tell(event);
    const QString told = app::Comparison::tr("%1 %2", "who, what").arg(story.subject, story.sentence);
    return event.t > at ? app::Comparison::tr("at %1, %2", "a later instant, what happens then").arg(ui::text::clock(event.t), told) : told;
}

} // namespace

Comparison::Comparison(ui::Session& session, ui::ThemeManager& themes, ui::ActionRegistry& actions, ClusterKeeper& keeper, QWidget* parent)
    : QWidget(parent), m_session(session), m_themes(themes), m_keeper(keeper), m_half(new QWidget(parent)),
      m_picture(new ui::ClusterView(m_second, themes, actions, m_half)), m_name(new QLabel(this)), m_otherName(new QLabel(this)),
      m_words(new ui::ElidedLabel(this)), m_caption(new QLabel(this)), m_go(new QToolButton(this)), m_outcomes(new QToolButton(this)), m_swap(new QToolButton(this)), m_close(new QToolButton(this)),
      m_both(new QCheckBox(this)), m_commands(new QListWidget(this)),
      m_status{new RunStatus(session, themes, this), new RunStatus(m_second, themes, this)}
{
    auto* half = new QHBoxLayout(m_half);
    half->setContentsMargins(0, 0, 0, 0);
    half->setSpacing(0);
    auto* line = new QFrame(m_half);
    line->setFrameShape(QFrame::VLine);
    ui::setKind(line, "separator");
    half->addWidget(line);
    half->addWidget(m_picture, 1);
    m_picture->setAttribute(Qt::WA_TransparentForMouseEvents); // it is only looked at: deeds belong to the branch shown
    m_picture->setFocusPolicy(Qt::NoFocus);
    m_picture->setSizePolicy(QSizePolicy::Expanding, QSizePolicy::Ignored);
    m_picture->setMinimumSize(150, 90);

    ui::setKind(m_name, "labbadge");
    ui::setKind(m_otherName, "badge");
    for (QToolButton* button : {m_go, m_outcomes, m_swap, m_close})
        ui::setKind(button, "quiet");
    m_words->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Fixed);
    m_words->setLines(2); // what happens here and there is worth reading to its end
    ui::setKind(m_words, "muted");
    m_words->setContentsMargins(2, 0, 2, 0);
    m_caption->setTextFormat(Qt::PlainText);
    m_caption->setWordWrap(true);
    m_caption->setAlignment(Qt::AlignCenter);
    ui::setKind(m_caption, "heading");
    auto* top = new QHBoxLayout;
    top->setContentsMargins(10, 0, 6, 0);
    top->setSpacing(4);
    top->addWidget(m_words, 1);
    top->addWidget(m_caption, 1);
    for (QWidget* control : std::initializer_list<QWidget*>{m_go, m_outcomes, m_both, m_swap, m_close})
        top->addWidget(control);
    auto* sides = new QHBoxLayout;
    sides->setSpacing(0);
    for (const auto& [name, status] : {std::pair(m_name, m_status[0]), std::pair(m_otherName, m_status[1])}) {
        auto* side = new QWidget(this);
        side->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Fixed); // as wide as the picture below it
        auto* row = new QHBoxLayout(side);
        row->setContentsMargins(10, 0, 10, 0);
        name->setTextFormat(Qt::PlainText);
        row->addWidget(name);
        row->addStretch(1);
        row->addWidget(status);
        sides->addWidget(side, 1);
    }
    auto* bar = new QVBoxLayout(this);
    bar->setContentsMargins(0, 3, 0, 3);
    bar->setSpacing(3);
    bar->addLayout(top);
    bar->addWidget(m_commands);
    bar->addLayout(sides);
    ui::setKind(m_commands, "bare");
    m_commands->setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    m_commands->setStyleSheet(QStringLiteral("QListView::item { padding: 1px 2px; min-height: 0; }"));
    m_commands->hide();
    for (const auto signal : {&QListWidget::itemClicked, &QListWidget::itemActivated})
        connect(m_commands, signal, this, [this](QListWidgetItem* item) { m_session.seek(m_listed.at(static_cast<std::size_t>(m_commands->row(item))).at); });
    m_both->setChecked(true);
    hide();
    m_half->hide();

    connect(m_go, &QToolButton::clicked, this, &Comparison::goToDifference);
    connect(m_outcomes, &QToolButton::clicked, this, [&actions] { actions.trigger(QStringLiteral("view.dock.outcomes")); });
    connect(m_status[0], &RunStatus::whyWanted, this, &Comparison::whyWanted);
    connect(m_status[1], &RunStatus::whyWanted, this, [this](RunStatus::Topic topic) { // Why explains the left side.
        m_keeper.showBranch(m_other);
        Q_EMIT whyWanted(topic);
    });
    connect(m_swap, &QToolButton::clicked, this, [this] { m_keeper.showBranch(m_other); });
    connect(m_close, &QToolButton::clicked, this, &Comparison::end);
    connect(&m_session, &ui::Session::frameChanged, this, &Comparison::keepPace);
    connect(&m_session, &ui::Session::refreshed, this, &Comparison::look);
    connect(&m_second, &ui::Session::refreshed, this, &Comparison::look);
    connect(&m_session, &ui::Session::selectionChanged, this, &Comparison::pointAlike);
    connect(&m_session, &ui::Session::hoverChanged, this, &Comparison::pointAlike);
    connect(&m_keeper, &ClusterKeeper::leaving, this, &Comparison::giveBack);
    connect(&m_keeper, &ClusterKeeper::branchesChanged, this, &Comparison::followBranches);
    connect(&m_work, &QTimer::timeout, this, &Comparison::look);
    connect(&m_judge, &RecordingJudge::judged, this, [this] {
        if (m_judge.isAbout(m_second.trace().get()))
            m_second.setJudgement(m_judge.judgement());
    });
    m_work.setSingleShot(true);
    retranslate();
}

Comparison::~Comparison() = default; // the window's session and keeper have gone before its widgets

void Comparison::retranslate()
{
    m_go->setText(tr("Go to difference"));
    m_go->setToolTip(tr("Moves the playhead to the first event that differs."));
    m_outcomes->setText(tr("Outcomes"));
    m_outcomes->setToolTip(tr("Compares the figures of both runs up to the playhead."));
    m_commands->setAccessibleName(tr("Commands that acted differently"));
    m_both->setText(tr("Commands reach both sides"));
    m_swap->setIcon(ui::themedIcon(QStringLiteral("arrows-left-right"), m_themes));
    m_swap->setToolTip(tr("Swap the two branches"));
    m_swap->setAccessibleName(m_swap->toolTip());
    m_close->setIcon(ui::themedIcon(QStringLiteral("x"), m_themes));
    m_close->setToolTip(tr("Stop comparing"));
    m_close->setAccessibleName(m_close->toolTip());
    tell();
}

void Comparison::resizeEvent(QResizeEvent* event)
{
    QWidget::resizeEvent(event);
    const double side = width() / 2.0 / m_themes.theme().scale();
    for (RunStatus* status : m_status)
        status->fold(side >= 600 ? 0 : side >= 480 ? 2 : RunStatus::mostFolded);
    tell();
}

void Comparison::changeEvent(QEvent* event)
{
    if (event->type() == QEvent::LanguageChange)
        retranslate();
    QWidget::changeEvent(event);
}

// ------------------------------------------------------------ which two

bool Comparison::sharesCommands() const
{
    return isOn() && !isDemonstration() && m_both->isChecked();
}

void Comparison::compareWith(BranchId other)
{
    if (other == m_keeper.branches().current() || !m_keeper.branches().find(other))
        return;
    m_sentence.clear();
    giveBack();
    begin(other);
}

void Comparison::demonstrate(BranchId other, const QString& sentence)
{
    m_sentence = sentence;
    m_sentenceAt = m_session.playhead();
    giveBack();
    begin(other);
}

void Comparison::setLastingSentence(const QString& sentence)
{
    Q_ASSERT(isDemonstration());
    m_sentence = sentence;
    m_sentenceAt.reset();
    m_caption->setText(sentence);
    tell();
}

void Comparison::begin(BranchId other)
{
    m_other = other;
    m_current = m_keeper.branches().current();
    const ui::branches::BranchTree& tree = m_keeper.branches();
    m_second.open(nullptr, tree.find(other)->trace, m_keeper.lendHistory(other));
    if (const auto lab = m_keeper.labOf(other))
        m_arrivals = connect(lab.get(), &raft::cluster::Cluster::grown, this, &Comparison::keepPace);
    if (!m_keeper.labOf(other) && !m_keeper.isLive(other)) { // A recording's own verdict is not trusted.
        m_judge.judge(m_second.trace());
        m_second.setJudgement(m_judge.judgement());
    } else if (!m_second.header().knows(raft::trace::Known::Inputs)) { // another program in the Lab
        m_second.setJudgement({ui::Judgement::Scope::LeadersOnly});
    }
    // Two runs that differ from their beginning on are compared by what is decided in them.
    const std::uint64_t common = tree.lastCommon(m_current, other);
    m_difference.open(common > 0 ? m_session.trace() : nullptr, m_second.trace(), common);
    m_decision.open(common > 0 ? nullptr : m_session.trace(), m_second.trace());
    m_told = false;
    m_both->setVisible(m_session.hasCluster() && !isDemonstration());
    for (QWidget* detail : {m_go, m_outcomes, m_swap})
        detail->setVisible(!isDemonstration());
    m_caption->setText(m_sentence);
    show();
    m_half->show();
    keepPace();
    pointAlike();
    look();
    Q_EMIT changed();
}

void Comparison::giveBack()
{
    disconnect(m_arrivals);
    m_judge.giveUp();
    if (m_other && m_second.isOpen())
        m_keeper.giveBack(m_other, m_second.takeHistory());
}

void Comparison::end()
{
    if (!m_other)
        return;
    giveBack();
    m_other = m_current = 0;
    m_sentence.clear();
    m_difference.open(nullptr, nullptr, 0);
    m_decision.open(nullptr, nullptr);
    m_work.stop();
    hide();
    m_half->hide();
    Q_EMIT changed();
}

// Another branch is shown now: the one that was, or the one that it was compared with, stays beside it.
void Comparison::followBranches()
{
    if (!m_other)
        return;
    const BranchId shown = m_keeper.branches().current();
    const BranchId other = shown == m_other ? m_current : m_other;
    if (other == shown || !m_keeper.branches().find(other)) {
        end();
    } else if (shown == m_current && other == m_other && m_second.isOpen()) {
        tell(); // a name, perhaps
    } else {
        if (shown != m_current) // The user works with these runs now.
            m_sentence.clear();
        giveBack();
        begin(other);
    }
}

// ------------------------------------------------------------ in lockstep

std::shared_ptr<raft::cluster::Cluster> Comparison::otherCluster() const
{
    if (m_keeper.isLive(m_other))
        return m_keeper.liveCluster();
    return m_keeper.labOf(m_other);
}

raft::Time Comparison::otherTime() const
{
    if (m_keeper.labOf(m_other)) // It keeps pace.
        return m_session.playhead();
    const auto cluster = otherCluster();
    return cluster ? std::min(m_session.playhead(), cluster->clock().now) : m_second.playhead();
}

void Comparison::keepPace()
{
    if (!m_other || !m_second.isOpen() || !m_session.isOpen())
        return;
    const raft::Time now = m_session.playhead();
    // Whoever stands in the midst of an instant, behind an event that is the same in both, sees the state after it in both;
    // else both show all that has happened by now.
    const std::uint64_t n = m_session.state().n;
    const bool isInMidst = n > 0 && m_session.trace()->firstAtOrAfter(now + raft::Duration(1)) > n + 1;
    if (isInMidst && n <= m_difference.compared()) {
        m_second.seekEvent(n);
        return;
    }
    if (const auto lab = m_keeper.labOf(m_other); lab && lab->clock().now < now)
        lab->runTo(now);
    m_second.seek(now);
}

void Comparison::look()
{
    if (!m_other || !m_second.isOpen())
        return;
    const auto lab = m_keeper.labOf(m_other);
    if (m_difference.work(comparedAtOnce) || m_decision.work(comparedAtOnce, {m_session.liveEdge(), lab ? lab->clock().now : raft::Time{}}))
        m_work.start(0);
    tell();
    if (!m_told && parting()) {
        m_told = true;
        Q_EMIT changed();
    }
}

void Comparison::setPicture(ui::ClusterView* picture)
{
    m_picture->mirror(picture);
}

// Nodes, links and entries have the same names in both; events and packets only as far as both are one run.
void Comparison::pointAlike()
{
    if (!m_other || !m_second.isOpen())
        return;
    const auto alike = [this](const ui::Subject& subject) {
        const bool isOfOneRun = std::holds_alternative<ui::EventRef>(subject) || std::holds_alternative<ui::PacketRef>(subject) || std::holds_alternative<ui::FaultRef>(subject);
        const bool isParted = m_session.state().n > m_difference.compared();
        return isOfOneRun && isParted ? ui::Subject() : subject;
    };
    m_second.select(alike(m_session.selected()));
    m_second.hover(alike(m_session.hovered()));
}

std::optional<ui::branches::Parting> Comparison::parting() const
{
    return m_difference.found() ? m_difference.found() : m_decision.found();
}

// One run is the beginning of the other, and stands at an instant at which that one has done more: it may still do the same.
std::optional<ui::branches::Parting> Comparison::surplus() const
{
    const std::uint64_t here = m_session.state().n, there = m_second.state().n, both = std::min(here, there);
    if (here == there || both == 0 || m_difference.compared() != both)
        return std::nullopt;
    const raft::trace::TraceStore& longer = here > there ? *m_session.trace() : *m_second.trace();
    const auto lab = m_keeper.labOf(m_other);
    const raft::Time reached = here < there ? m_session.playhead() : lab ? lab->clock().now : raft::Time{};
    raft::trace::Event event;
    if (!longer.read(both + 1, event) || event.t > reached)
        return std::nullopt;
    return ui::branches::Parting{here > there ? both + 1 : 0, here > there ? 0 : both + 1, event.t};
}

std::optional<raft::Time> Comparison::parted() const
{
    const auto found = parting();
    return m_other && found ? std::optional(found->at) : std::nullopt;
}

bool Comparison::hasDifference() const
{
    return m_other && (parting() || (!m_work.isActive() && m_decision.shifted()));
}

// To the end of that instant: what came of a command is there, too.
void Comparison::goToDifference()
{
    const auto found = parting();
    if (!found && m_decision.shifted())
        m_session.seek(*m_decision.shifted());
    if (!found)
        return;
    m_session.seek(found->at);
    if (found->left > 0 && found->left <= m_session.state().n)
        m_session.select(ui::EventRef{found->left});
}

// ------------------------------------------------------------ words

QString Comparison::differenceWords() const
{
    const auto found = parting();
    if (!found && m_work.isActive())
        return tr("Looking for the first difference…");
    if (!found && m_decision.shifted())
        return tr("The decisions are the same so far, but their timing differs from %1 on.").arg(ui::text::clock(*m_decision.shifted()));
    if (const auto more = found ? std::nullopt : surplus()) {
        return more->left > 0 ? tr("The same so far. Only on the left: %1.", "what has happened").arg(sentence(*m_session.trace(), more->left, more->at))
                              : tr("The same so far. Only on the right: %1.", "what has happened").arg(sentence(*m_second.trace(), more->right, more->at));
    }
    if (!found)
        return tr("No difference so far.");
    // A later event is worth naming only if it is the same decision, which one side has made late.
    raft::trace::Event here, there;
    const bool areUnlike = m_session.trace()->read(found->left, here) && m_second.trace()->read(found->right, there)
        && here.body.index() != there.body.index();
    const std::uint64_t left = areUnlike && here.t > found->at ? 0 : found->left;
    const std::uint64_t right = areUnlike && there.t > found->at ? 0 : found->right;
    return tr("The runs diverge at %1. Left: %2. Right: %3.", "instant, what happens in one branch, in the other")
        .arg(ui::text::clock(found->at), sentence(*m_session.trace(), left, found->at), sentence(*m_second.trace(), right, found->at));
}

void Comparison::tell()
{
    if (!m_other || !m_second.isOpen())
        return;
    const ui::branches::BranchTree& tree = m_keeper.branches();
    const int room = width() / 2 - m_status[0]->sizeHint().width() - static_cast<int>(m_themes.theme().scaled(70));
    for (const auto& [label, id] : {std::pair(m_name, m_current), std::pair(m_otherName, m_other)}) {
        if (const auto* branch = tree.find(id))
            label->setText(label->fontMetrics().elidedText(branch->name, Qt::ElideMiddle, room));
    }
    const auto found = parting();
    const bool isParted = found && m_session.playhead() > found->at;
    const std::vector<raft::NodeId> nodes = ui::branches::differingNodes(m_session.state(), m_second.state());
    QStringList words;
    if (!nodes.empty())
        words << tr("Different now: %1.").arg(ui::text::nodes(nodes));
    else if (isParted)
        words << tr("The states are the same now.");
    if (found || nodes.empty()) // else the first difference is not certain yet: one run may still do what the other has done
        words << differenceWords();
    m_words->setWords(words.join(QLatin1Char(' ')));
    const bool isSentenceTrue = isDemonstration() && (!m_sentenceAt || m_session.playhead() == m_sentenceAt);
    m_words->setVisible(!isSentenceTrue);
    m_caption->setVisible(isSentenceTrue);
    m_go->setEnabled(hasDifference());
    listCommands();
}

// A run that repeats commands under other conditions may find no leader to kill, and then its outcome proves nothing.
// A fork has its own commands, which are what it is about.
void Comparison::listCommands()
{
    const auto cluster = otherCluster();
    std::vector<ui::branches::CommandDifference> found;
    if (cluster && !isDemonstration() && m_keeper.branches().lastCommon(m_current, m_other) == 0)
        found = ui::branches::differingCommands({*m_session.trace(), m_session.index()}, {*m_second.trace(), m_second.index()},
                                                std::min(m_session.liveEdge(), cluster->clock().now));
    if (found == m_listed)
        return;
    m_listed = std::move(found);
    m_commands->clear();
    for (const ui::branches::CommandDifference& each : m_listed)
        (new QListWidgetItem(ui::themedIcon(QStringLiteral("alert-triangle"), m_themes), each.words, m_commands))->setToolTip(QStringLiteral("<p>%1</p>").arg(each.words.toHtmlEscaped()));
    m_commands->setFixedHeight(std::min(m_commands->count(), 3) * m_commands->sizeHintForRow(0) + 2 * m_commands->frameWidth());
    m_commands->setVisible(!m_listed.empty());
}

} // namespace app
