// SPDX-License-Identifier: MIT
#include "ui/inspector/inspectorview.h"

#include "raftcore/analysis/narration/narrator.h"
#include "raftcore/analysis/narration/text.h"
#include "ui/session/session.h"

#include <QContextMenuEvent>
#include <QFileDialog>
#include <QMenu>
#include <QTimer>

namespace ui {

using inspector::Fact;
using inspector::Section;

InspectorView::InspectorView(Session& session, ThemeManager& themes, QWidget* parent)
    : TextView(themes, parent), m_session(session)
{
    setAccessibleName(tr("Inspector"));
    connect(&m_session, &Session::refreshed, this, [this] { refresh(false); });
    connect(&m_session, &Session::selectionChanged, this, [this] { refresh(true); });
    connect(&m_session, &Session::opened, this, [this] {
        m_tally = {};
        m_probes.forgetRun();
        m_shown = {};
        m_proved.clear();
    });
}

void InspectorView::refresh(bool anew)
{
    if (!isVisible())
        return;
    // With nothing selected, it shows the first mistake of another program, or else the leader.
    Subject subject = m_session.selected();
    const auto& found = m_session.judgement().violations.empty() ? m_session.state().violations : m_session.judgement().violations;
    if (found.size() > m_proved.size())
        m_proved = found;
    if (std::holds_alternative<std::monostate>(subject)) {
        const std::uint64_t proof = m_proved.empty() || m_proved.front().events.empty() ? 0 : m_proved.front().events.back();
        if (proof != 0 && proof <= m_session.state().n && !m_session.header().knows(raft::trace::Known::Reasons))
            subject = EventRef{proof};
        else if (const raft::trace::NodeState* leader = m_session.state().leader())
            subject = NodeRef{leader->id};
        else if (!m_session.state().nodes.empty())
            subject = NodeRef{m_session.state().nodes.front().id};
    }
    // What happened does not change, and may take long to tell; but of a packet more is known near by.
    const std::uint64_t now = m_session.state().n;
    if (!anew && subject == m_shown && std::holds_alternative<EventRef>(subject) && (m_session.isFollowing() || now == m_toldAt))
        return;
    m_toldAt = now;
    inspector::Facts facts = inspector::factsOf(subject, m_session.state(), m_session.playhead(), m_session.trace().get(), &m_tally, &m_session.index());
    if (m_session.isOpen())
        m_probes.addTo(facts, subject, m_session.state(), *m_session.trace());
    addOutsideFacts(subject, facts);
    if (facts.isUnfinished)
        QTimer::singleShot(0, this, [this] { refresh(false); }); // counts on when the window has had its turn
    if (!anew && facts == m_facts)
        return;
    if (subject != m_shown)
        goToTop();
    m_shown = subject;
    m_facts = std::move(facts);
    setAccessibleDescription(m_facts.title.isEmpty() ? emptyWords() : m_facts.subtitle.isEmpty() ? m_facts.title : tr("%1, %2", "a thing, what it is").arg(m_facts.title, m_facts.subtitle));
    lay();
}

void InspectorView::showEvent(QShowEvent* event)
{
    TextView::showEvent(event);
    refresh(true);
}

// What is not in the trace: a process's output, a line of a log, and violations that were found after recording.
void InspectorView::addOutsideFacts(const Subject& subject, inspector::Facts& facts) const
{
    if (const auto* node = std::get_if<NodeRef>(&subject); node && m_session.hasCluster()) {
        constexpr qsizetype mostLines = 30;
        const QStringList lines = m_session.cluster()->output(node->node).replace(u'\t', u' ').split(u'\n', Qt::SkipEmptyParts);
        if (!lines.isEmpty())
            facts.sections.push_back({tr("END OF STANDARD ERROR"), {}});
        for (const QString& line : lines.last(std::min(lines.size(), mostLines)))
            facts.sections.back().facts.push_back({text::plain(line.toStdString()), {}, true});
    }
    const auto* selected = std::get_if<EventRef>(&subject);
    raft::trace::Event happened;
    if (!selected || !m_session.isOpen() || !m_session.trace()->read(selected->n, happened))
        return;
    for (auto violated = m_proved.rbegin(); violated != m_proved.rend(); ++violated) {
        if (violated->events.empty() || violated->events.back() != selected->n)
            continue;
        const Story story = Narrator({}, [this] { return m_session.trace().get(); }).tell({happened.n, happened.t, {}, *violated});
        const Section what{tr("VIOLATION"), {{story.line(), {}, true}}};
        facts.sections.insert(facts.sections.begin(), {what, inspector::proofOf(*violated, *m_session.trace())});
    }
    const std::vector<std::string>& files = m_session.header().sources;
    if (happened.source.line == 0 || happened.source.file >= files.size())
        return;
    const QString place = tr("%1, line %2").arg(text::plain(files[happened.source.file]), QString::number(happened.source.line));
    Section source{tr("SOURCE"), {{place, {}, true, 0, happened.source}}};
    facts.sections.insert(facts.sections.end() - 1, std::move(source));
}

void InspectorView::lay()
{
    if (m_facts.title.isEmpty())
        return setLines({{emptyWords(), FontRole::Small, ColorRole::TextMuted}});
    std::vector<Line> lines{{m_facts.title, FontRole::Heading}, {m_facts.subtitle, FontRole::Small, ColorRole::TextMuted, 0}};
    lines.front().term = m_facts.term ? std::optional(m_facts.term->value()) : std::nullopt;
    for (const Section& section : m_facts.sections) {
        lines.push_back({section.heading, FontRole::Section, ColorRole::TextFaint, 9});
        for (const Fact& fact : section.facts) {
            QString words = fact.value.isEmpty() ? fact.label : tr("%1: %2", "what, its value").arg(fact.label, fact.value);
            if (&fact == &section.facts.front() || words.isEmpty())
                words = tr("%1. %2", "a heading, the first line below it").arg(section.heading, words);
            if (fact.code != Fact::Code::No) {
                const bool hasRun = fact.code == Fact::Code::Ran;
                lines.push_back({fact.label, FontRole::MonoSmall, hasRun ? ColorRole::Text : ColorRole::TextFaint, 0, {},
                                 hasRun ? QStringLiteral("▶") : QStringLiteral(" "), hasRun ? tr("ran: %1", "a line of code").arg(words) : words, false, true});
                lines.back().hang = 5; // to keep the column of line numbers free
                continue;
            }
            const bool isLink = fact.event != 0 || fact.source.line != 0 || fact.choosesFolder;
            const ColorRole color = isLink ? ColorRole::Hyperlink : fact.value.isEmpty() ? ColorRole::Text : ColorRole::TextMuted;
            lines.push_back({fact.label, FontRole::Small, color, 3, fact.value, {}, words, isLink, fact.wide});
        }
    }
    setLines(std::move(lines));
}

void InspectorView::activate(int item)
{
    Fact chosen;
    for (const Section& section : m_facts.sections) {
        if (item >= 0 && item < std::ssize(section.facts))
            chosen = section.facts[static_cast<std::size_t>(item)];
        item -= static_cast<int>(section.facts.size());
    }
    if (chosen.event != 0) {
        m_session.select(chosen.selectsEvent ? Subject(EventRef{chosen.event}) : m_shown); // The rest of a proof stays in view.
        m_session.seekEvent(chosen.event);
    }
    if (chosen.source.line != 0)
        Q_EMIT sourceRequested(chosen.source);
    if (chosen.choosesFolder) {
        auto* dialog = new QFileDialog(this, tr("Choose the folder with your Raft's Go files"));
        dialog->setAttribute(Qt::WA_DeleteOnClose);
        dialog->setFileMode(QFileDialog::Directory);
        connect(dialog, &QFileDialog::fileSelected, this, &InspectorView::addSourceFolder);
        dialog->open();
    }
}

void InspectorView::addSourceFolder(const QString& folder)
{
    m_probes.source.addFolder(folder);
    refresh(true);
}

QString InspectorView::emptyWords()
{
    return tr("Click a node, message, entry or event to inspect it.");
}

void InspectorView::contextMenuEvent(QContextMenuEvent* event)
{
    auto* menu = new QMenu(this);
    menu->setAttribute(Qt::WA_DeleteOnClose);
    menu->addAction(tr("Ask why"), this, [this] { Q_EMIT whyWanted(m_shown); });
    menu->addAction(tr("Copy as text"), this, [this] { copyText(); });
    menu->popup(event->globalPos());
}

void InspectorView::changeEvent(QEvent* event)
{
    if (event->type() == QEvent::LanguageChange) {
        setAccessibleName(tr("Inspector"));
        refresh(true);
    }
    TextView::changeEvent(event);
}

} // namespace ui
