// SPDX-License-Identifier: MIT
#include "ui/events/headline.h"

#include "raftcore/analysis/index/runindex.h"
#include "raftcore/analysis/narration/citationtext.h"
#include "raftcore/analysis/narration/keymoments.h"
#include "raftcore/analysis/narration/reasons.h"
#include "raftcore/analysis/narration/rules.h"
#include "raftcore/analysis/narration/scene.h"
#include "raftcore/analysis/narration/stepstory.h"
#include "raftcore/analysis/narration/text.h"
#include "raftcore/analysis/narration/violationtext.h"
#include "raftcore/trace/leadership.h"
#include "ui/accessible/items.h"
#include "ui/events/phasebar.h"
#include "ui/events/undoneevents.h"
#include "ui/session/outagetravel.h"
#include "ui/session/session.h"
#include "ui/theme/keytext.h"
#include "ui/theme/textlines.h"
#include "ui/theme/thememanager.h"

#include <QCoreApplication>
#include <QEvent>
#include <QHBoxLayout>
#include <QLabel>
#include <QPushButton>
#include <QVBoxLayout>

#include <algorithm>
#include <utility>

namespace ui {

using namespace raft;
using namespace raft::trace;

namespace {

constexpr std::uint64_t lookBack = 4'000; // events; what is further back is no news

struct Tr {
    Q_DECLARE_TR_FUNCTIONS(ui::Headline)
};

raft::index::EventSet ownCommitsIn(const raft::index::RunIndex& run)
{
    return {run.events(), [](const raft::index::EventClass& event) { return event.label.commitsOwnEntry; }};
}

QString aboutVote(const RuleBook& book)
{
    if (!book.isOn(Rule::OneVoteATerm))
        return {};
    return !book.isOn(Rule::PersistVotes) || !book.isOn(Rule::DurableVote) ? Tr::tr("A node has one vote per term: first come, first served.")
                                           : Tr::tr("A node has one vote per term: first come, first served. It saves the vote to disk before it replies.");
}

// A session remembers what was done in it (dissertation §6.3).
QString aboutUnknown(const Responded& response, const ClusterState& state, const RuleBook& book)
{
    const ClientView* client = state.client(response.client);
    const bool isInSession = client && std::any_of(client->history.begin(), client->history.end(), [&](const ClientRequestView& asked) {
        return asked.request.serial == response.serial && !asked.request.session.isZero();
    });
    return isInSession && book.isOn(Rule::Sessions)
               ? Tr::tr("The command may have been executed, or may be executed later. Retrying is safe: within a session, it takes effect once.")
               : Tr::tr("The command may have been executed, or may be executed later. Retrying could execute it twice.");
}

} // namespace

Headline::Headline(Session& session, ThemeManager& themes, QWidget* parent)
    : QWidget(parent), m_session(session), m_themes(themes), m_narrator([this](raft::PacketId id) -> KnownPacket {
          const auto& state = m_session.state();
          if (const auto found = state.inFlight.find(id); found != state.inFlight.end())
              return {found->second.from, found->second.msg};
          for (const EndedPacket& ended : state.ended) {
              if (ended.packet.id == id)
                  return {ended.packet.from, ended.packet.msg};
          }
          return {};
      }, [this] { return m_session.trace().get(); }),
      m_sentence(new QLabel(this)), m_background(new QLabel(this)), m_section(new QLabel(this)), m_button(new QPushButton(this)),
      m_bar(new PhaseBar(themes, this)), m_aftermaths(session)
{
    setObjectName(QStringLiteral("headline"));
    setAttribute(Qt::WA_StyledBackground);
    m_sentence->setWordWrap(true);
    m_sentence->setAlignment(Qt::AlignLeft | Qt::AlignTop);
    m_background->setWordWrap(true);
    m_sentence->setTextFormat(Qt::PlainText); // it may quote what a client wrote
    m_background->setTextFormat(Qt::PlainText);
    m_sentence->setTextInteractionFlags(Qt::TextSelectableByMouse);
    m_section->setAlignment(Qt::AlignRight | Qt::AlignTop);
    auto* first = new QHBoxLayout;
    first->addWidget(m_sentence, 1);
    first->addWidget(m_section);
    auto* layout = new QVBoxLayout(this);
    m_date = new QLabel(this); // The date is drawn in the top margin, so that it never reflows the sentence.
    layout->setSpacing(3);
    layout->addLayout(first);
    layout->addWidget(m_background);
    layout->addStretch();
    if (parent)
        parent->installEventFilter(this); // how high it wants to be depends on the room that there is
    m_button->setFocusPolicy(Qt::TabFocus); // After a click, Space still plays and pauses.
    m_button->hide();
    m_bar->hide();
    m_date->setTextFormat(Qt::PlainText);
    connect(m_bar, &PhaseBar::chosen, this, [this](Time from) { goToPhase(m_session, from); });
    connect(&m_session.timeMarks(), &TimeMarks::changed, this, &Headline::refresh, Qt::QueuedConnection); // A seek may follow.
    connect(m_button, &QPushButton::clicked, this, &Headline::offerTaken);
    m_reading.setSingleShot(true);
    connect(&m_reading, &QTimer::timeout, this, &Headline::refresh);
    connect(&m_session, &Session::refreshed, this, &Headline::refresh);
    connect(&m_session, &Session::transportChanged, this, &Headline::refresh);
    connect(&m_session, &Session::viewpointChanged, this, [this] {
        m_reading.stop();
        m_force = true;
        refresh();
    });
    connect(&m_session, &Session::refreshed, this, &Headline::alert);
    connect(&m_session, &Session::frameChanged, this, &Headline::watchForKeyMoment);
    connect(&m_session, &Session::selectionChanged, this, [this] {
        m_chosenAt = m_session.state().n;
        if (std::holds_alternative<EventRef>(m_session.selected()))
            m_reading.stop();
        refresh();
    });
    connect(&m_session, &Session::opened, this, [this] {
        m_shown = m_lookedTo = m_key = 0;
        m_keysSeen = m_commitsTold = m_session.trace()->size();
        m_reading.stop();
        m_force = true;
        m_heard = {};
        m_aftermaths.forgetRun();
        refresh();
    });
    connect(&m_themes, &ThemeManager::changed, this, &Headline::dress);
    dress();
}

void Headline::dress()
{
    const Theme& theme = m_themes.theme();
    m_sentence->setFont(theme.font(FontRole::Heading));
    m_background->setFont(theme.font(FontRole::Body));
    m_section->setFont(theme.font(FontRole::Small));
    const auto color = [](QLabel* label, const QColor& value) {
        QPalette palette = label->palette();
        palette.setColor(QPalette::WindowText, value);
        label->setPalette(palette);
    };
    color(m_sentence, theme.color(ColorRole::Text));
    color(m_background, theme.color(ColorRole::TextMuted));
    color(m_section, theme.color(ColorRole::Hyperlink));
    m_date->setFont(theme.font(FontRole::Caption));
    color(m_date, theme.color(ColorRole::TextMuted));
    const int date = m_date->fontMetrics().height();
    layout()->setContentsMargins(18, date + 1, 18, 4);
    // Room for one long sentence and two lines behind it; for the sentence at least.
    const int sentence = QFontMetrics(m_sentence->font()).lineSpacing() * 2;
    m_height = sentence + QFontMetrics(m_background->font()).lineSpacing() * 2 + date + 11;
    m_leastHeight = sentence + date + 7;
    setSizePolicy(QSizePolicy::Preferred, QSizePolicy::Maximum);
    updateGeometry();
    m_force = true;
    refresh();
}

void Headline::setLingers(bool lingers)
{
    m_lingers = lingers;
    m_session.endLingering();
}

bool Headline::plays() const
{
    return m_session.isRunning() && !m_session.isPlayingBackwards() && !(m_session.isFollowing() && m_session.isClusterPaused());
}

void Headline::watchForKeyMoment()
{
    const std::uint64_t now = m_session.state().n;
    if (now == m_keysSeen || m_session.isLingering())
        return;
    constexpr std::uint64_t mostPerFrame = 200; // More is a jump.
    const bool isTeaching = m_session.rate() <= scene::fastestSlowMotion && m_session.rate() >= slowestLingering;
    const bool isWanted = m_lingers && isVisible() && plays() && isTeaching && now > m_keysSeen && now - m_keysSeen < mostPerFrame;
    if (const raft::NodeId node = m_session.viewpoint(); !node.isEmpty()) { // Its key moments are its new terms and roles.
        const std::uint64_t seen = std::exchange(m_keysSeen, now);
        m_key = 0;
        if (const auto turn = isWanted ? NodeSteps(m_session.index(), node).turnAt(now) : std::nullopt; turn && turn->last > seen) {
            m_session.linger(readingTime(m_session.tell(*turn).sentence));
            refresh();
        }
        return;
    }
    m_key = isWanted ? nextKeyMoment(m_keysSeen, m_session.state(), *m_session.trace(), m_session.index()) : 0;
    m_keysSeen = m_key != 0 ? m_key : now;
    if (Event event; m_key != 0 && m_session.trace()->read(m_key, event)) {
        using std::chrono::milliseconds;
        if (isUndone(m_shown))
            m_reading.stop();
        const milliseconds unread = std::max(milliseconds(), m_reading.remainingTimeAsDuration() - (m_showsKey ? keyMomentStays : milliseconds()));
        unread > milliseconds() ? m_reading.start(unread) : m_reading.stop();
        m_session.linger(unread + readingTime(m_narrator.tell(event).sentence));
        refresh();
    }
}

std::uint64_t Headline::chosenEvent()
{
    if (!m_session.isOpen())
        return 0;
    if (m_session.isLingering() && m_key != 0)
        return m_key;
    const auto* selected = std::get_if<EventRef>(&m_session.selected());
    const std::uint64_t chosen = selected && selected->n <= m_session.state().n ? selected->n : 0;
    if (chosen != 0 && !m_session.isFollowing())
        return chosen;
    const std::uint64_t last = m_session.state().n;
    std::uint64_t found = raft::index::EventSet(m_session.index().events(), isHeadlineClass).before(last + 1);
    // An old headline stays only if the playhead has moved on from it without a jump.
    const bool isNext = m_lookedTo != 0 && last >= m_lookedTo && last - m_lookedTo <= lookBack;
    if (last - found >= lookBack && !(isNext && found == m_newest))
        found = 0;
    // That the nodes of a new cluster have started is less news than what they are waiting for.
    if (found != 0 && m_session.state().highestTerm.isZero() && m_session.index().events().classOf(found).is<Started>())
        found = 0;
    if (found != 0 && m_session.state().electionsByHand && m_session.hasCluster() && !m_session.state().leader()) {
        Event event;
        const auto* given = m_session.trace()->read(found, event) ? std::get_if<AdminGiven>(&event.body) : nullptr;
        found = given && given->electionsByHand() ? 0 : found;
    }
    m_lookedTo = last;
    m_newest = found;
    if (chosen != 0 && found <= m_chosenAt)
        return chosen;
    const std::uint64_t caption = captionFor(found, last, *m_session.trace());
    return isNews(caption) ? caption : 0;
}

// While the run plays fast, an event may be old before its turn has come. It is then still told once.
bool Headline::isNews(std::uint64_t n) const
{
    if (n == 0 || isUndone(n))
        return false;
    const raft::index::EventTable& events = m_session.index().events();
    const bool isOld = m_session.playhead() - events.timeOf(n) > scene::captionStaysCurrent;
    return !isOld || (plays() && n > m_readFrom) || events.classOf(n).is<Violated>();
}

// At its own instant, an event is told in any case.
bool Headline::isUndone(std::uint64_t n) const
{
    return n != 0 && n <= m_session.state().n && m_session.index().events().timeOf(n) < m_session.playhead()
        && isEventUndone(n, m_session.state(), *m_session.trace(), m_session.index());
}

// Only a command or a violation cuts a true sentence short, and no event cuts short or displaces a commit of the user's entry.
std::uint64_t Headline::pacedEvent(std::uint64_t newest)
{
    const std::uint64_t now = m_session.state().n;
    if (!plays() || !isVisible() || now < m_readFrom) {
        m_reading.stop();
        if (now > 0) // A run that has just been opened shows no event yet.
            m_commitsTold = m_readFrom = now;
        return newest;
    }
    const raft::index::EventSet ownCommits = ownCommitsIn(m_session.index());
    const raft::index::EventSet urgent(m_session.index().events(), [](const auto& event) { return event.template is<CommandGiven, Violated>(); });
    const bool isUrgent = urgent.before(newest + 1) > m_readFrom;
    if (m_reading.isActive() && !(m_session.isLingering() && m_shown == m_key) && isUndone(m_shown))
        m_reading.stop();
    if (m_reading.isActive() && m_shown != 0 && (!isUrgent || ownCommits.contains(m_shown)))
        return m_shown;
    const std::uint64_t untold = ownCommits.before(now + 1);
    return untold > m_commitsTold && !m_session.isLingering() ? untold : newest;
}

// Commits that came faster than they can be read share one sentence.
void Headline::includeUntoldCommits(Event& commit)
{
    auto* advanced = std::get_if<CommitAdvanced>(&commit.body);
    const raft::index::EventSet ownCommits = ownCommitsIn(m_session.index());
    if (!advanced || !ownCommits.contains(commit.n))
        return;
    if (commit.n != m_shown) {
        Event first;
        const bool hasEarlier = m_commitsTold < commit.n && m_session.trace()->read(ownCommits.after(m_commitsTold), first);
        m_commitFrom = hasEarlier ? std::get<CommitAdvanced>(first.body).from : advanced->from;
        m_commitsTold = std::max(m_commitsTold, commit.n);
    }
    advanced->from = m_commitFrom;
}

bool Headline::tellStep()
{
    const std::optional<StepSpan> step = m_session.isStepping() && !m_session.timeMarks().row() ? m_session.toldStep() : std::nullopt;
    m_showsReasons = false;
    if (!step)
        return false;
    dropAftermath();
    const StepStory story = m_session.tell(*step);
    m_shown = step->first;
    m_shownAt = m_session.index().events().timeOf(step->last);
    m_isDated = isDated();
    m_words = story.sentence;
    m_showsReasons = !story.reasons.isEmpty();
    Event headline;
    m_background->setText(!m_showsReasons && m_session.trace()->read(story.headline, headline) ? background(headline) : QString(story.reasons));
    const QString number = tr("Step %1").arg(text::of(RunSteps(m_session.index()).numberOf(*step)));
    m_section->setText(story.citation.isEmpty() ? number : QString(QString(text::citation(story.citation)) + QStringLiteral(" · ") + number));
    m_force = true;
    fit();
    return true;
}

// From a node's viewpoint, only a new term or role cuts a sentence short.
void Headline::tellAsNode()
{
    const NodeSteps steps(m_session.index(), m_session.viewpoint());
    const std::uint64_t n = m_session.state().n;
    std::optional<StepSpan> step = m_session.isStepping() ? steps.at(n) : steps.newsAt(n);
    if (const auto turn = steps.turnAt(n); plays() && m_reading.isActive() && m_shown <= n)
        step = turn && turn->first > m_shown ? turn : RunSteps(m_session.index()).at(m_shown);
    dropAftermath();
    const std::uint64_t first = step ? step->first : 0;
    const bool isNew = std::exchange(m_shown, first) != first;
    m_shownAt = step ? m_session.index().events().timeOf(first) : Time();
    const bool isDated = m_session.playhead() > m_shownAt + scene::captionStaysCurrent;
    if (std::exchange(m_isDated, isDated) == isDated && !isNew && !m_force && plays())
        return;
    const StepStory story = step ? m_session.tell(*step) : StepStory{tr("%1 has not started yet.").arg(text::of(m_session.viewpoint())).toStdString(), {}};
    if (isNew && plays())
        m_reading.start(readingTime(story.sentence));
    m_force = false;
    m_words = story.sentence;
    m_showsReasons = true;
    m_background->setText(story.reasons);
    m_section->setText(text::citation(story.citation));
    fit();
}

void Headline::setHeight(int height)
{
    if (std::exchange(m_givenHeight, height) != height)
        updateGeometry();
}

QString Headline::date() const
{
    return m_bar->parts().empty() ? m_date->text() : QString();
}

bool Headline::tellAftermath(std::uint64_t instead)
{
    if (!m_session.isOpen() || m_session.isLingering() || (m_session.selected() == Subject(EventRef{instead}) && !m_session.timeMarks().row()))
        return false;
    const std::optional<Time> before = m_aftermath ? std::optional(m_aftermath->at) : std::nullopt;
    const auto choice = m_aftermaths.choose({instead, plays(), m_reading.isActive(), before});
    if (!choice)
        return false;
    const ui::why::Aftermath& aftermath = choice->aftermath;
    const bool isChosen = choice->by != AftermathTeller::Choice::By::Playhead;
    // While the run plays, the figures change only once a second, so that they can be read. But a bar grows smoothly.
    const Duration age = m_session.playhead() - aftermath.at;
    const ShownAftermath shown{aftermath.at, choice->by, aftermath.lasts || !plays() ? age : std::chrono::floor<std::chrono::seconds>(age)};
    if (std::exchange(m_aftermath, shown) == shown && !m_force)
        return true;
    ui::why::AftermathWords words = m_aftermaths.wordsOf(*choice);
    if (before != aftermath.at && plays() && !aftermath.lasts)
        m_reading.start(readingTime(words.sentence));
    m_force = false;
    m_shown = 0;
    m_commitsTold = m_session.state().n;
    m_words = words.sentence;
    m_background->setText(words.details);
    m_section->clear();
    m_bar->setParts(std::move(words.bar));
    m_bar->setPlayhead(isChosen ? std::optional(m_session.playhead()) : std::nullopt);
    m_toldOutage = aftermath.outage != nullptr && (isChosen || !aftermath.lasts) ? std::optional(aftermath.outage->from) : std::nullopt;
    fit();
    return true;
}

void Headline::dropAftermath()
{
    if (!std::exchange(m_aftermath, std::nullopt))
        return;
    m_force = true;
    m_toldOutage.reset();
    m_bar->setParts({});
}

const raft::index::Outage* Headline::toldOutage() const
{
    return m_toldOutage ? outageAt(m_session.index().timeline().outages(), *m_toldOutage) : nullptr;
}

void Headline::setAwaitsProgram(bool awaits)
{
    if (std::exchange(m_awaitsProgram, awaits) == awaits)
        return;
    m_force = true;
    refresh();
}

void Headline::setOffer(Offer offer)
{
    if (std::exchange(m_offer, offer) != offer)
        fit();
}

void Headline::setGivesHints(bool gives)
{
    if (std::exchange(m_givesHints, gives) != gives)
        refresh();
}

QString Headline::present() const
{
    if (!m_session.isOpen())
        return m_awaitsProgram ? tr("Waiting for your program.") : tr("No cluster yet.");
    const ClusterState& state = m_session.state();
    if (const NodeState* leader = leaderInForce(state))
        return tr("%1 is the leader of term %2.").arg(text::of(leader->id), text::of(leader->currentTerm));
    if (!m_session.header().knows(raft::trace::Known::Reasons))
        return tr("No leader is known.");
    if (state.electionsByHand && m_session.hasCluster() && m_session.unsupported(raft::cluster::command::TimeOutNode{}).isEmpty())
        return tr("There is no leader. Click a node's ring to start its election.");
    return state.highestTerm.isZero() && !state.electionsByHand
        ? tr("All nodes start as followers. The first one to time out starts an election.")
        : tr("There is no leader. The highest term is %1.").arg(text::of(state.highestTerm));
}

QString Headline::hint() const
{
    if (!m_givesHints)
        return {};
    if (!m_session.isOpen())
        return m_awaitsProgram ? tr("Its nodes will appear in the picture.")
                               : tr("Start one with %1, or open a recording with %2.").arg(keyText(Qt::CTRL | Qt::Key_N), keyText(Qt::CTRL | Qt::Key_O));
    const bool runs = m_session.isRunning();
    if (!m_session.hasCluster())
        return runs ? tr("Press Space to pause the recording, or drag along the timeline.") : tr("Press Space to play the recording, or drag along the timeline.");
    if (QString noAppend = m_session.unsupported(raft::cluster::command::AppendCommand{}); !noAppend.isEmpty())
        return noAppend;
    if (m_session.state().leader())
        return runs ? tr("Press A to append an entry, L to kill the leader, or Space to pause.") : tr("Press A to append an entry, L to kill the leader, or Space to continue.");
    return runs ? tr("Press A to append an entry, or Space to pause.") : tr("Press A to append an entry, or Space to continue.");
}

bool Headline::isDated() const
{
    const bool isKey = m_session.isLingering() && m_shown == m_key; // Its frame may have gone a little further.
    return !isKey && isOutdated(m_shownAt, m_session.state().n, m_session.playhead(), m_session.index());
}

QString Headline::sentence() const
{
    return m_words;
}

QString Headline::explanation() const
{
    return m_background->text();
}

void Headline::refresh()
{
    if (!m_session.viewpoint().isEmpty())
        return tellAsNode();
    const std::uint64_t n = pacedEvent(chosenEvent());
    if (tellStep() || tellAftermath(n))
        return;
    dropAftermath();
    if (n == m_shown && !m_force && (n != 0 ? m_isDated == isDated() : m_words == present() && m_background->text() == hint()))
        return;
    m_force = false;
    Event event;
    if (n == 0 || !m_session.trace()->read(n, event)) {
        m_shown = n;
        m_words = present();
        m_background->setText(hint());
        m_section->clear();
        fit();
        return;
    }
    includeUntoldCommits(event);
    const Story story = m_narrator.tell(event);
    if (std::exchange(m_shown, n) != n && plays()) {
        m_showsKey = m_session.isLingering() && n == m_key;
        m_readFrom = m_session.state().n;
        m_reading.start(readingTime(story.sentence) + (m_showsKey ? keyMomentStays : std::chrono::milliseconds()));
    }
    m_words = tr("%1 %2.", "who, what happened").arg(story.subject, story.sentence).trimmed();
    m_words[0] = m_words[0].toUpper(); // "you …"
    m_shownAt = event.t;
    m_isDated = isDated();
    m_background->setText(background(event));
    m_section->setText(text::fullCitation(story.citation));
    fit();
}

// Announces leader changes and violations to screen readers. Every move forward counts, because lessons and recordings
// play in the past. A move back is silent, since it only undoes events.
void Headline::alert()
{
    if (m_session.hasChosenViewpoint())
        return;
    const ClusterState& state = m_session.state();
    const NodeState* leader = leaderInForce(state);
    const Heard now{leader ? std::optional(leader->id) : std::nullopt, leader ? leader->currentTerm : raft::Term(), state.violationCount, state.n};
    const Heard before = std::exchange(m_heard, now);
    if (now.event < before.event)
        return;
    if (now.violations > before.violations && !state.violations.empty()) {
        const Violated& broken = state.violations.back();
        accessible::alert(this, broken.assumption ? tr("Property violated after one of Raft's assumptions was broken: %1").arg(requirementText(broken))
                                                  : tr("Property violated: %1").arg(requirementText(broken)));
    } else if (leader && (before.leader != now.leader || before.term != now.term)) {
        accessible::alert(this, tr("%1 is the leader of term %2.").arg(text::of(leader->id), text::of(leader->currentTerm)));
    } else if (!leader && before.leader) {
        accessible::alert(this, tr("%1 is no longer the leader.").arg(text::of(*before.leader)) + u' '
                                    + (m_session.header().knows(raft::trace::Known::Reasons) ? tr("There is no leader now.") : tr("No leader is known.")));
    }
}

QString Headline::aboutRead(raft::ReadMode mode)
{
    switch (mode) {
    case raft::ReadMode::Log: return {};
    case raft::ReadMode::ReadIndex: return tr("With ReadIndex, a majority first confirms the leader. This prevents stale reads without writing to the log.");
    case raft::ReadMode::Lease: return tr("While it holds a lease, the leader replies without contacting other nodes. This is safe only if clock drift is bounded.");
    case raft::ReadMode::Local: return tr("The node replied from its own state machine without contacting other nodes, so the result may be stale.");
    }
    return {};
}

QString Headline::background(const Event& event) const
{
    // These sentences describe our nodes. Another program may have other rules, no no-ops and no disks.
    if (!m_session.header().knows(Known::Rules))
        return {};
    const ClusterState& state = m_session.state();
    const RuleBook book = state.rulesOf(event.node);
    if (book.hasChanges()) // They would explain the true line, while the node has followed another.
        return {};
    const QString ofReason = reasons::of(event.body).background;
    return visitSealed(
        raft::Overloaded{
            [&](const RoleChanged& e) {
                switch (e.to) {
                case raft::Role::PreCandidate:
                case raft::Role::Candidate: return ofReason;
                case raft::Role::Leader:
                    return !book.isOn(Rule::NoOpAtTermStart)
                               ? tr("Only the leader accepts new entries, and its heartbeats prevent new elections.")
                               : tr("Only the leader accepts new entries, and its heartbeats prevent new elections. Its first entry is a no-op, which lets it commit entries from earlier terms.");
                case raft::Role::Follower:
                    return e.from == raft::Role::Leader ? ofReason : QString();
                case raft::Role::Learner: return QString();
                }
                return QString();
            },
            [&](const VoteDecided& e) {
                if (e.granted)
                    return e.pre ? tr("A pre-vote is not a promise. The node keeps its term and can still vote for another candidate.") : aboutVote(book);
                return ofReason;
            },
            [&](const CommitAdvanced&) {
                if (const auto counted = m_narrator.counted(event); counted && counted->isOlder())
                    return tr("Without this rule: %1").arg(rules::without(raft::Rule::CommitOwnTermOnly));
                return ofReason;
            },
            [&](const LogTruncated&) {
                if (state.violationCount > 0 || !book.isOn(Rule::TruncateOnConflictOnly))
                    return tr("Raft removes only uncommitted entries. That may not hold here, because a rule is off or a property was violated.");
                return tr("These entries were never committed, so no client was told that they were accepted. The current leader overwrites them.");
            },
            [&](const Stopped&) {
                if (const NodeState* node = state.node(event.node); node && !node->up && node->durableIndex < node->log.lastIndex())
                    return tr("Its last entries are still on their way to its disk. Only what arrives there survives a restart.");
                if (!book.isOn(Rule::PersistVotes))
                    return tr("It forgets its vote, because the rule “%1” is off. After a restart, it can vote again in the same term.").arg(QString(rules::title(Rule::PersistVotes)));
                return !book.isOn(Rule::DurableVote) || !book.isOn(Rule::DurableEntries)
                           ? tr("Only what has reached its disk survives. A persistence rule is off, so it may lose votes or entries that it has acknowledged.")
                           : tr("Its term, vote and log are on disk and survive a restart. Its role and timers do not.");
            },
            [](const Started& e) {
                return e.lastIndex.isZero() && e.term.isZero() ? QString()
                                                               : tr("A node never restarts as leader. It waits to hear from one, and then catches up.");
            },
            [&](const Requested&) {
                return m_session.header().knows(Known::Rules) ? tr("Here, a client can contact any node, which forwards the request to the leader if needed. In the paper, the node redirects the client instead.")
                                                              : QString();
            },
            [&](const Responded& e) {
                for (const Rule rule : {Rule::ConfirmReads, Rule::OwnTermBeforeReads}) {
                    if (e.outcome == Outcome::Ok && e.mode == raft::ReadMode::ReadIndex && !book.isOn(rule))
                        return tr("The result may be stale, because the rule “%1” is off.").arg(rules::title(rule));
                }
                if (e.outcome == Outcome::Ok && e.mode && e.mode != raft::ReadMode::Log)
                    return aboutRead(*e.mode);
                switch (e.outcome) {
                case Outcome::Ok: return tr("The client gets its reply only after the entry is committed and applied.");
                case Outcome::Refused: return tr("This attempt had no effect, so the client can try again.");
                case Outcome::Unknown: return aboutUnknown(e, state, book);
                }
                return QString();
            },
            [&](const FaultBegan& e) {
                if (std::holds_alternative<fault::Partition>(e.fault))
                    return tr("Only a group with a majority of the voters can elect a leader and commit.");
                const auto* cut = std::get_if<fault::Cut>(&e.fault);
                const bool isOneWay = cut && !cut->from.empty() && !cut->to.empty() && cut->from != cut->to && !state.isCut(cut->to.front(), cut->from.back());
                return isOneWay ? tr("Packets in this direction are dropped. The opposite direction is a separate link.") : QString();
            },
            [](const FaultHealed&) { return QString(); },
            [](const raft::TransferChanged& e) {
                if (e.what == raft::TransferChanged::What::GivenUp)
                    return tr("If it is still the leader, it accepts entries again. If it has already sent TimeoutNow, it holds no lease until it hears from the target.");
                return e.what == raft::TransferChanged::What::TimeoutNow ? reasons::of(Why(raft::why::TransferAsked{})).background : QString();
            },
            [](const raft::MembersChanging& e) {
                using What = raft::MembersChanging::What;
                return e.what == What::CatchingUp ? tr("If a node with an empty log became a voter at once, it could block commits until it had caught up.")
                       : e.what == What::Joint    ? tr("A node uses a configuration as soon as it is in its log. Neither the old nor the new voters can decide alone, so they cannot elect two leaders in one term.")
                       : e.what == What::Final    ? tr("A leader that is not among the new voters steps down when this entry is committed.")
                                                  : QString();
            },
            [](const raft::SnapshotNoted& e) {
                return e.what == raft::SnapshotNoted::What::Sending && e.offset == 0
                           ? tr("The leader has already compacted the entries that the follower needs, so it sends its snapshot instead, in chunks.")
                           : QString();
            },
            [](const RuleSwitched& e) {
                const auto rule = raft::ruleFromString(e.name);
                return rule && !e.on && !isChange(*rule) ? tr("Without this rule: %1").arg(rules::without(*rule)) : QString();
            },
            [&](const Violated& e) {
                if (e.assumption && !rules::isAnyOfSafety(state.rulesEverOff))
                    return tr("This is not a bug: a fault or a command broke one of Raft's assumptions. The Inspector shows the consequences.");
                return e.property == Property::Liveness
                    ? tr("Raft should make progress while a majority is up and messages arrive in time. The Inspector shows the relevant events.")
                    : tr("This must never happen in Raft. The Inspector shows the events that led to it.");
            },
            [](const auto&) { return QString(); },
        },
        event.body);
}

// The picture is what people look at: words take a fixed share of the window at most. In a narrow one they need a line more.
QSize Headline::sizeHint() const
{
    const bool isNarrow = width() < m_themes.theme().scaled(560);
    const int wanted =
        m_height + (isNarrow ? QFontMetrics(m_themes.theme().font(FontRole::Body)).lineSpacing() : 0);
    const int most = !parentWidget() ? wanted : window()->height() * 2 / 15;
    return {400, m_givenHeight > 0 ? m_givenHeight : std::clamp(most, m_leastHeight, wanted)};
}

bool Headline::eventFilter(QObject* watched, QEvent* event)
{
    if (watched == parentWidget() && event->type() == QEvent::Resize)
        updateGeometry();
    return QWidget::eventFilter(watched, event);
}

// Showing a label can resize this widget, and Qt cannot hide a label that it is still showing.
void Headline::fit()
{
    m_mustFit = true;
    if (std::exchange(m_isFitting, true))
        return;
    for (int round = 0; round < 2 && std::exchange(m_mustFit, false); ++round)
        fitOnce();
    m_isFitting = false;
}

// Where there is no room for all of it, the background goes first, then the section, then the size of the sentence; the
// tool tip has it all.
void Headline::fitOnce()
{
    const Theme& theme = m_themes.theme();
    QMargins margins = layout()->contentsMargins();
    const bool hasBar = !m_bar->parts().empty(); // It takes the place of the small print, which moves above the headline.
    const bool hasButton = m_offer == Offer::Return || (m_offer == Offer::Repeat && m_toldOutage);
    m_date->setGeometry(margins.left(), 1, width() - 2 * margins.left(), margins.top() - 1);
    m_button->setText(m_offer == Offer::Return ? tr("Back to results") : tr("Was that luck?"));
    m_button->adjustSize();
    m_button->move(width() - margins.left() - m_button->width(), hasBar ? std::max(2, margins.top() + QFontMetrics(theme.font(FontRole::Heading)).height() - m_button->height()) : margins.top());
    m_button->setVisible(hasButton);
    margins.setRight(margins.left() + (hasButton ? m_button->width() + theme.pixels(SizeRole::Gap) : 0));
    layout()->setContentsMargins(margins);
    m_date->setText(hasBar                        ? m_date->fontMetrics().elidedText(m_background->text(), Qt::ElideRight, width() - margins.left() - margins.right())
                    : m_shown != 0 && m_isDated ? QString(scene::datedCaption().arg(text::clock(m_shownAt)))
                                                : QString());
    const int wide = width() - margins.left() - margins.right();
    const int belowDate = height() - margins.top() - margins.bottom();
    const int oneLine = QFontMetrics(theme.font(FontRole::Heading)).height();
    const int forBar = hasBar ? layout()->spacing() + m_bar->heightWith(belowDate - oneLine > m_bar->heightWith(1) + layout()->spacing() ? 1 : 0) : 0;
    const int high = belowDate - forBar;
    const int sectionWidth = m_section->text().isEmpty() ? 0 : m_section->sizeHint().width() + layout()->spacing();
    const auto lines = [this](int room) { return m_sentence->heightForWidth(std::max(1, room)); };
    m_sentence->setFont(theme.font(FontRole::Heading));
    m_sentence->setText(m_words);
    m_background->setFont(theme.font(FontRole::Body));
    const auto fits = [&] { return lines(wide - sectionWidth) + layout()->spacing() + m_background->heightForWidth(std::max(1, wide)) <= high; };
    for (const FontRole smaller : {FontRole::BodyStrong, FontRole::SmallStrong}) {
        if (m_showsReasons && !fits()) {
            m_sentence->setFont(theme.font(smaller));
            m_background->setFont(theme.font(FontRole::Small));
        }
    }
    if (hasBar && lines(wide) > oneLine)
        m_sentence->setFont(theme.font(FontRole::BodyStrong));
    const bool hasAll = !hasBar && fits();
    const bool hasSection = hasAll || lines(wide - sectionWidth) <= high;
    if (!hasSection && lines(wide) > high)
        m_sentence->setFont(theme.font(FontRole::SmallStrong));
    const int line = QFontMetrics(m_sentence->font()).lineSpacing();
    const bool isWhole = hasSection || lines(wide) <= high;
    if (!isWhole)
        m_sentence->setText(inLines(m_words, m_sentence->font(), wide - 1, std::max(1, high / line)).join(QLatin1Char('\n')));
    m_background->setVisible(hasAll);
    m_section->setVisible(hasSection && sectionWidth > 0);
    QStringList words{m_words, m_background->text(), m_section->text()};
    words.removeAll(QString());
    setToolTip(hasAll ? QString() : words.join(QLatin1Char('\n')));
    layout()->activate(); // the next frame may come before the layout does
    placeBar(std::max(margins.top() + std::min(high, lines(wide)), hasButton ? m_button->geometry().bottom() : 0) + layout()->spacing());
}

void Headline::placeBar(int top)
{
    const int left = layout()->contentsMargins().left();
    m_bar->setGeometry(left, top, width() - 2 * left, std::min(height() - top, m_bar->heightWith(2)));
    m_bar->setVisible(!m_bar->parts().empty());
}

void Headline::resizeEvent(QResizeEvent* event)
{
    QWidget::resizeEvent(event);
    fit();
}

void Headline::mousePressEvent(QMouseEvent*)
{
    if (m_shown != 0)
        m_session.select(EventRef{m_shown});
}

void Headline::changeEvent(QEvent* event)
{
    if (event->type() == QEvent::LanguageChange) {
        m_force = true;
        refresh();
    }
    QWidget::changeEvent(event);
}

} // namespace ui
