// SPDX-License-Identifier: MIT
#pragma once

#include "tests/app/window/random/observation.h"
#include "tests/app/window/random/user.h"

namespace randomuser {

// Remembers what the user did and saw, and judges each step by that alone. docs/contributing/verification.md states the properties.
class Oracle {
public:
    // Empty if all is well. Otherwise the first line names the kind of failure, and the others give the details.
    QString judge(const Step& step, const Outcome& outcome, Observation now);

    const Observation& seen() const { return m_now; }
    bool expectsUndo() const { return !m_undo.isEmpty(); }
    bool expectsRedo() const { return !m_redo.isEmpty(); }
    const QStringList& writtenFiles() const { return m_written; } // in the last step

private:
    struct Moment {
        QStringList commands;
        QString state;                  // empty if the picture did not show it
        std::optional<QString> notes{}; // instead of those two, if only bookmarks or captions have changed
    };
    struct Change {
        Moment before;
        std::shared_ptr<const raft::trace::TraceStore> origin{}; // the branch that it forked, if any
        Moment atOrigin{}, after{};
    };

    void checkWork();
    void checkUndo();
    void noteChange(const Moment& left);
    void checkReopening();
    void checkLayout();
    void checkPlaces();
    void checkWords();
    void expect(bool holds, const char* failure, const QString& details = {});
    void expectSame(const QString& wanted, const QString& found, const char* failure);
    void expectMoment(const Moment& wanted, const char* failure);
    bool did(const char* action) const;

    Step m_step;
    Outcome m_outcome;
    Observation m_before, m_now;
    QMap<std::uint64_t, QString> m_given; // the commands of this step that took effect
    QStringList m_written;
    QString m_failure;

    QSet<QString> m_unsaved;
    QList<Change> m_undo, m_redo;
    QMap<QString, std::pair<Observation, QList<Change>>> m_saved; // by file, with what could be undone then
    QString m_ownLayout; // empty if the user changed it during an activity
    bool m_hasAppended = false;
};

} // namespace randomuser
