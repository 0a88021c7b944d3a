// SPDX-License-Identifier: MIT
#include "tests/app/window/random/oracle.h"

#include <QRegularExpression>

namespace randomuser {

namespace {

// Formats differ in their quotes, escapes and spaces, so this looks only for the words of a command or a caption.
bool holdsWork(const QString& file, const QString& work)
{
    static const QRegularExpression punctuation(u"\\W+"_s);
    QString words = work.mid(work.indexOf(u' ') + 1).split(punctuation, Qt::SkipEmptyParts).join(u' ');
    if (file.contains(uR"("seedByStudent": true)")) { // Its solution names the nodes by their roles.
        static const QRegularExpression nodes(uR"(( S\d+\b)+)"_s);
        words.replace(nodes, uR"((?: (?:S\d+|goal|leader|others))+)"_s);
    }
    return file.contains(QRegularExpression(words.replace(u' ', uR"((?:\\n|\W)+)"_s)));
}

} // namespace

QString Oracle::judge(const Step& step, const Outcome& outcome, Observation now)
{
    m_step = step;
    m_outcome = outcome;
    m_before = std::exchange(m_now, std::move(now));
    m_given.clear();
    QStringList submitted = outcome.commands;
    for (auto each = m_now.commands.cend(); each != m_now.commands.cbegin();) {
        --each;
        if (m_before.commands.value(each.key()) != *each && submitted.removeOne(each->section(u' ', 1)))
            m_given[each.key()] = *each;
    }
    m_written = m_now.files.keys();
    m_written.removeIf(
        [this](const QString& name) { return m_before.files.value(name) == m_now.files.value(name); });

    checkWork();
    checkUndo();
    checkReopening();
    checkLayout();
    checkPlaces();
    checkWords();
    expect(outcome.wrongStep.isEmpty(), "Stepping is wrong", outcome.wrongStep);
    const QStringList illegible = m_now.illegible + outcome.illegible;
    expect(illegible.isEmpty(), "The window cannot be read", illegible.join(u'\n'));
    expect(m_now.violation.isEmpty(), "Safety is violated with all rules on", m_now.violation);
    return std::exchange(m_failure, {});
}

void Oracle::checkWork()
{
    if (!m_now.isIn("preview")) { // There, the author only tries the lesson out.
        // A command cannot be told from the same one at the same time in another branch, such as a lesson's.
        m_unsaved += QSet<QString>(m_given.cbegin(), m_given.cend()) - m_before.work;
        if (m_before.isIn("editor") && m_step.verb() == u"click")
            m_unsaved += m_now.captions - m_before.captions;
    }
    const bool hasSaved = (did("file.save") || did("file.saveAs")) && !m_outcome.wasCanceled();
    for (const QString& name : hasSaved ? m_now.files.keys() : m_written)
        m_unsaved.removeIf(std::bind_front(holdsWork, textOf(name)));
    if (m_before.isIn("presenter")
        && !m_now.isModified) // It saves without asking, beside the recovery copies.
        m_unsaved.removeIf(std::bind_front(holdsWork, m_now.recoveryCopies));

    static const QStringList removers{u"click Start over"_s, u"click Delete"_s, u"click Edit…"_s};
    const bool leftCopy = m_outcome.restarted && m_step.answers.contains(u"Later");
    if (m_outcome.replies.contains(Reply::Discarded) || leftCopy || did("time.removeBranch")
        || did("edit.undo") || did("edit.redo") || removers.contains(m_step.action))
        m_unsaved &= m_now.work;
    if (m_outcome.replies.contains(Reply::Discarded)
        && m_now.trace != m_before.trace) // The next run may have the same commands.
        m_unsaved.clear();

    // The file of a lesson has one branch and no bookmarks.
    const bool savesAll = did("file.saveAs") || !(m_now.isIn("editor") || m_now.isIn("preview"))
        || (m_now.branches.size() == 1 && m_now.bookmarks.isEmpty());
    for (const QString& work : std::as_const(m_unsaved)) {
        expect(m_now.work.contains(work) || m_now.isIn("preview"), "Work is gone without a question", work);
        expect(!hasSaved || !(savesAll || m_now.captions.contains(work)), "Save leaves work out", work);
        expect(m_now.isModified, "Unsaved work has no asterisk", work);
        expect(holdsWork(m_now.recoveryCopies, work), "Unsaved work has no recovery copy", work);
    }
    expect(!hasSaved || !savesAll || !m_now.isModified, "The asterisk stays after saving");
    if (did("time.bookmark") && m_now.bookmarks != m_before.bookmarks)
        expect(m_now.isModified, "Unsaved work has no asterisk", u"a bookmark"_s);
}

void Oracle::checkUndo()
{
    const Moment left{m_before.commands.values(), m_before.isRunning ? QString() : m_before.state};
    if (did("edit.undo") && expectsUndo()) {
        expect(m_outcome.wasPossible, "An action cannot be undone");
        Change change = m_undo.takeLast();
        // A branch that the action has made may go with it.
        const bool isBack = change.origin && change.origin == m_now.trace;
        expectMoment(isBack ? change.atOrigin : change.before, "Undo does not give the state before");
        change.after = change.before.notes
            ? Moment{{}, {}, m_before.notes()}
            : Moment{left.commands, stateAfter(m_before.trace, m_before.events)};
        m_redo << change;
        // A live cluster stays beside its copy in the Lab.
        expect(m_now.branches.size() <= m_before.branches.size() + (m_before.isLive ? 1 : 0),
               "Undos pile up branches");
    } else if (did("edit.redo") && expectsRedo()) {
        expect(m_outcome.wasPossible, "An action cannot be redone");
        m_undo << m_redo.takeLast();
        expectMoment(m_undo.last().after, "Redo does not bring the action back");
    } else {
        noteChange(left);
    }
    expect(m_now.wrongDivergence.isEmpty(), "Two branches diverge earlier than the window says",
           m_now.wrongDivergence);
}

// After a change that the user cannot see whole, we no longer know what Undo should do.
void Oracle::noteChange(const Moment& left)
{
    const bool isElsewhere = m_now.trace != m_before.trace || m_now.activities != m_before.activities
        || did("edit.undo") || did("edit.redo");
    const bool changesNotes =
        !isElsewhere && m_now.notes() != m_before.notes() && m_outcome.replies.size() < 2;
    const bool mayChangeDraft =
        m_now.isIn("editor") && (m_step.verb() == u"click" || !m_outcome.replies.isEmpty());
    if (isElsewhere || m_outcome.movedNodes || did("time.renameBranch")
        || (m_given.isEmpty() && !changesNotes && (mayChangeDraft || m_now.commands != m_before.commands))) {
        m_undo.clear();
        m_redo.clear();
    }
    if (!m_outcome.commands.isEmpty() || changesNotes || m_now.branches != m_before.branches
        || m_step.verb() == u"click")
        m_redo.clear();
    if (changesNotes) {
        m_undo << Change{{{}, {}, m_before.notes()}};
    } else if (!m_given.isEmpty() && !m_outcome.movedNodes
               && m_now.trace->header().knows(
                   raft::trace::Known::Inputs)) { // Another program cannot go back.
        const QStringList earlier(m_now.commands.cbegin(), m_now.commands.constFind(m_given.firstKey()));
        m_undo << Change{{earlier, stateAfter(m_now.trace, m_given.firstKey() - 1)},
                         m_now.trace != m_before.trace ? m_before.trace : nullptr,
                         left};
    }
}

void Oracle::checkReopening()
{
    for (const QString& name : m_written.filter(u".raftrun"_s)) {
        m_saved.remove(name);
        if (m_before.trace && !m_before.isRunning && !m_before.isIn("preview") && m_step.verb() != u"next") {
            m_saved[name] = {m_before, m_now.trace == m_before.trace ? m_undo : QList<Change>()};
            if (m_before.isFollowing) // The picture may have stopped a frame before the cluster.
                m_saved[name].first.state = stateAfter(m_before.trace, m_before.events);
        }
    }
    if (m_step.verb() != u"open" || !m_saved.contains(m_step.argument()))
        return;
    expect(!m_step.answers.startsWith(u"OK"_s), "A saved run does not open");
    if (m_outcome.wasCanceled())
        return;
    const auto& [saved, undo] = m_saved[m_step.argument()];
    expectSame(saved.branches.join(u"; "), m_now.branches.join(u"; "),
               "A saved run reopens with other branches");
    expectSame(saved.state, m_now.state, "A saved run reopens in another state");
    expectSame(saved.bookmarks.join(u"; "), m_now.bookmarks.join(u"; "),
               "A saved run reopens with other bookmarks");
    for (const char* activity : {"lesson", "exercise", "editor", "comparison"})
        expect(saved.isIn(activity) == m_now.isIn(activity), "A saved run reopens without its activity",
               QLatin1String(activity));
    const QSet<QString> others = m_now.captions - saved.captions; // Saving may have asked for a title.
    expect(m_now.captions.contains(saved.captions)
               && std::ranges::all_of(others, std::bind_front(holdsWork, textOf(m_step.argument()))),
           "A saved draft reopens with other captions");
    expect(!m_now.isModified, "A run has an asterisk right after opening");
    m_undo = undo;
    m_undo.removeIf([](const Change& change) { return change.before.notes || change.origin; });
}

void Oracle::checkLayout()
{
    // Ask me outlasts an activity, and its panel with it.
    if (m_step.verb() == u"crash" || did("view.resetLayout") || did("view.askMe")
        || !m_outcome.actions.filter(u"view.workspace."_s).isEmpty())
        m_ownLayout.clear();
    if (!m_now.activities.isEmpty())
        return;
    // Another view on the stage hides panels, and a restart puts the cluster back there.
    if (!m_now.layout.contains(u"view.stage.cluster")) {
        m_ownLayout.clear();
        return;
    }
    if (!m_ownLayout.isEmpty() && (!m_before.activities.isEmpty() || m_outcome.restarted))
        expectSame(m_ownLayout, m_now.layout, "The user's layout does not come back");
    m_ownLayout = m_now.layout;
}

// These steps change only the run, or the place in it.
void Oracle::checkPlaces()
{
    static const QRegularExpression staysInActivity(
        u"^(wait|play|steps|do (run[.]|edit.(un|re)do|time.fork|faults.healAll|cluster.(append|killLeader)|"
        "node.(kill|start|timeOut|append|isolate)))"_s);
    // A comparison of two separate runs lists their differing commands above the pictures.
    const bool hasOwnLayout = m_now.isIn("presenter") || m_now.listsDifferences || m_before.listsDifferences;
    if (m_step.action.contains(staysInActivity) && !hasOwnLayout && m_before.activities == m_now.activities
        && m_before.layout == m_now.layout
        && m_now.layout.contains(QRegularExpression(u"workspace.(learn|faults)"_s)))
        expect(m_outcome.moved.isEmpty(), "Something has moved", m_outcome.moved.join(u'\n'));
}

void Oracle::checkWords()
{
    static const QRegularExpression request(u"^type (append|set|get|add) "_s);
    expect(!m_outcome.injectedFault || !m_step.action.contains(request),
           "A query injects a fault that it does not name", m_outcome.commands.join(u' '));
    m_hasAppended |= m_outcome.commands.join(u' ').contains(u"append") || did("help.tour");
    expect(m_hasAppended || !m_now.tour.contains(u"Your entry"),
           "The tour speaks of an entry that is not the user's", m_now.tour);
}

bool Oracle::did(const char* action) const
{
    return m_outcome.actions.contains(QLatin1String(action)) || m_step.argument() == QLatin1String(action);
}

void Oracle::expect(bool holds, const char* failure, const QString& details)
{

    if (!holds && m_failure.isEmpty())
        m_failure = QLatin1String(failure) + u'\n' + details;
}

void Oracle::expectSame(const QString& wanted, const QString& found, const char* failure)
{
    expect(wanted == found, failure, u"wanted: %1\nfound:  %2"_s.arg(wanted, found));
}

void Oracle::expectMoment(const Moment& wanted, const char* failure)
{
    if (wanted.notes)
        return expectSame(*wanted.notes, m_now.notes(), failure);
    expectSame(wanted.commands.join(u' '), m_now.commands.values().join(u' '), failure);
    if (!wanted.state.isEmpty() && !m_now.isRunning)
        expectSame(wanted.state, m_now.state, failure);
}

} // namespace randomuser
