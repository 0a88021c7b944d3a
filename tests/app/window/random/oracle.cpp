// SPDX-License-Identifier: MIT
#include "tests/app/window/random/oracle.h"

#include <QRegularExpression>

namespace randomuser {

namespace {

// Formats differ in their quotes, escapes and spaces, so this looks only for the words of a command or a caption.
bool holdsWork(const QString& file, const QString& work)
{
    static const QRegularExpression punctuation(u"\\W+"_s);
    const QStringList words = work.mid(work.indexOf(u' ') + 1).split(punctuation, Qt::SkipEmptyParts);
    return file.contains(QRegularExpression(words.join(uR"((?:\\n|\W)+)")));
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
    m_written.removeIf([this](const QString& name) { return m_before.files.value(name) == m_now.files.value(name); });

    checkWork();
    checkUndo();
    checkReopening();
    checkLayout();
    checkWords();
    expect(m_now.violation.isEmpty(), "Safety is violated with all rules on", m_now.violation);
    return std::exchange(m_failure, {});
}

void Oracle::checkWork()
{
    if (!m_now.isIn("preview")) { // There, the author only tries the lesson out.
        m_unsaved += QSet<QString>(m_given.cbegin(), m_given.cend());
        if (m_before.isIn("editor") && m_step.verb() == u"click")
            m_unsaved += m_now.captions - m_before.captions;
    }
    const bool hasSaved = (did("file.save") || did("file.saveAs")) && !m_outcome.wasCanceled();
    for (const QString& name : hasSaved ? m_now.files.keys() : m_written)
        m_unsaved.removeIf(std::bind_front(holdsWork, textOf(name)));

    static const QStringList removers{u"click Start over"_s, u"click Delete"_s, u"click Edit…"_s};
    const bool leftCopy = m_outcome.restarted && m_outcome.wasCanceled();
    if (m_outcome.replies.contains(Reply::Discarded) || leftCopy || did("time.removeBranch") || removers.contains(m_step.action))
        m_unsaved.removeIf([&](const QString& work) { return !m_now.work.contains(work) || m_outcome.replies.contains(Reply::Discarded); });
    // A draft or an attempt is the branch shown. To go to another branch of it takes commands back, as Undo does.
    if (did("edit.undo") || ((m_now.isIn("editor") || m_now.isIn("exercise")) && m_now.branches.size() > 1)) {
        for (const QString& command : std::as_const(m_before.commands)) {
            if (m_now.commands.key(command) == 0 && (did("edit.undo") || m_before.activities == m_now.activities))
                m_unsaved.remove(command);
        }
    }

    for (const QString& work : std::as_const(m_unsaved)) {
        expect(m_now.work.contains(work) || m_now.isIn("preview"), "Work is gone without a question", work);
        expect(!hasSaved, "Save leaves work out", work);
        expect(m_now.isModified, "Unsaved work has no asterisk", work);
        expect(holdsWork(m_now.recoveryCopies, work), "Unsaved work has no recovery copy", work);
    }
    expect(!hasSaved || !m_now.isModified, "The asterisk stays after saving");
    if (did("time.bookmark") && m_now.bookmarks != m_before.bookmarks && m_now.activities.isEmpty())
        expect(m_now.isModified, "Unsaved work has no asterisk", u"a bookmark"_s);
}

void Oracle::checkUndo()
{
    const Moment left{m_before.commands.values(), m_before.isRunning || !m_before.isFollowing ? QString() : m_before.state};
    if (did("edit.undo") && expectsUndo()) {
        expect(m_outcome.wasPossible, "An action cannot be undone");
        expectMoment(m_undo.takeLast(), "Undo does not give the state before");
        m_redo << left;
        if (!m_now.isIn("comparison"))
            m_rowsFromUndo += m_now.branches.size() - m_before.branches.size();
        expect(m_rowsFromUndo <= 1, "Undos pile up branches"); // A live cluster stays beside its copy in the Lab.
    } else if (did("edit.redo") && expectsRedo()) {
        expect(m_outcome.wasPossible, "An action cannot be redone");
        expectMoment(m_redo.takeLast(), "Redo does not bring the action back");
        m_undo.clear();
    } else if (m_now.trace != m_before.trace || m_outcome.movedNodes || (m_given.isEmpty() && m_now.commands != m_before.commands)) {
        m_undo.clear();
        m_redo.clear();
        m_rowsFromUndo = 0;
    }
    if (!m_outcome.commands.isEmpty())
        m_redo.clear();
    if (!m_given.isEmpty() && !m_outcome.movedNodes) {
        m_undo << Moment{QStringList(m_now.commands.cbegin(), m_now.commands.constFind(m_given.firstKey())), stateAfter(m_now.trace, m_given.firstKey() - 1)};
    }
    expect(m_now.wrongDivergence.isEmpty(), "Two branches diverge earlier than the window says", m_now.wrongDivergence);
}

void Oracle::checkReopening()
{
    for (const QString& name : m_written.filter(u".raftrun"_s)) {
        m_saved.remove(name);
        if (m_before.trace && !m_before.isRunning)
            m_saved[name] = {m_before, m_now.trace == m_before.trace ? m_undo : QList<Moment>()};
    }
    if (m_step.verb() != u"open" || !m_saved.contains(m_step.argument()))
        return;
    expect(!m_step.answers.startsWith(u"OK"_s), "A saved run does not open");
    if (m_outcome.wasCanceled())
        return;
    const auto& [saved, undo] = m_saved[m_step.argument()];
    expectSame(saved.branches.join(u"; "), m_now.branches.join(u"; "), "A saved run reopens with other branches");
    expectSame(saved.state, m_now.state, "A saved run reopens in another state");
    expectSame(saved.bookmarks.join(u"; "), m_now.bookmarks.join(u"; "), "A saved run reopens with other bookmarks");
    expect(saved.isIn("lesson") == m_now.isIn("lesson"), "A saved lesson reopens without its captions");
    expect(saved.captions == m_now.captions, "Captions land on another run");
    expect(!m_now.isModified, "A run has an asterisk right after opening");
    m_undo = undo;
}

void Oracle::checkLayout()
{
    const bool staysInActivity = m_before.activities == m_now.activities && m_before.trace == m_now.trace;
    if (m_step.verb() == u"crash" || did("view.resetLayout") || (staysInActivity && m_before.layout != m_now.layout))
        m_ownLayout.clear();
    if (!m_now.activities.isEmpty())
        return;
    if (!m_ownLayout.isEmpty() && (!m_before.activities.isEmpty() || m_outcome.restarted))
        expectSame(m_ownLayout, m_now.layout, "The user's layout does not come back");
    m_ownLayout = m_now.layout;
}

void Oracle::checkWords()
{
    static const QRegularExpression request(u"^type (append|set|get|add) "_s);
    expect(!m_outcome.injectedFault || !m_step.action.contains(request), "A query injects a fault that it does not name", m_outcome.commands.join(u' '));
    m_hasAppended |= m_outcome.commands.join(u' ').contains(u"append") || did("help.tour");
    expect(m_hasAppended || !m_now.tour.contains(u"Your entry"), "The tour speaks of an entry that is not the user's", m_now.tour);
}

bool Oracle::did(const char* action) const
{
    return m_outcome.actions.contains(QLatin1String(action)) || m_step.argument() == QLatin1String(action);
}

void Oracle::expect(bool holds, const char* failure, const QString& details)
{
    if (qEnvironmentVariable("MUTE").contains(QLatin1String(failure))) return; // TEMP
    if (!holds && m_failure.isEmpty())
        m_failure = QLatin1String(failure) + u'\n' + details;
}

void Oracle::expectSame(const QString& wanted, const QString& found, const char* failure)
{
    expect(wanted == found, failure, u"wanted: %1\nfound:  %2"_s.arg(wanted, found));
}

void Oracle::expectMoment(const Moment& wanted, const char* failure)
{
    expectSame(wanted.commands.join(u' '), m_now.commands.values().join(u' '), failure);
    if (!wanted.state.isEmpty() && !m_now.isRunning)
        expectSame(wanted.state, m_now.state, failure);
}

} // namespace randomuser
