// SPDX-License-Identifier: MIT
#pragma once

#include <QProcessEnvironment>

#include "raftcore/consensus/result.h"

#include <functional>
#include <memory>

namespace raft::outside {

Result<Ok> checkCanRunPrograms(); // On Windows, the error says to use WSL.

// The path of a program, as a shell in that directory would find it. The error is for the user.
Result<QString> locateProgram(const QString& name, const QString& directory);

// A child process. It and all its descendants end with this object, or with our process, however that ends.
// The callbacks come from the event loop; they may call kill(), but must not destroy the object.
class Child {
public:
    struct Setup {
        QStringList command;
        QString directory; // empty = the current one
        QProcessEnvironment environment = QProcessEnvironment::systemEnvironment();
        bool mergesOutput = false; // standard output and standard error are one stream
        std::function<void(const QByteArray&)>
            onLine;                                 // of standard output; a line is split after `longestLine`
        std::function<void(const QString&)> onTail; // tail() has changed
        // Not called after kill(). `text` says how it ended, as a sentence. `code` is 128 + N after signal N.
        std::function<void(int code, const QString& text)> onEnd;
    };
    static constexpr qsizetype longestLine = 16 << 20;

    static Result<std::unique_ptr<Child>> start(Setup setup); // the error says why it cannot run
    ~Child();

    bool write(const QByteArray& bytes); // false if it has left too much of its input unread
    void setPaused(bool paused);
    void kill();                                 // returns when all its processes are gone
    QString tail() const;                        // the last lines of its standard error
    QString withTail(const QString& text) const; // a message, followed by those lines if there are any

private:
    Child();
    class Impl;
    std::unique_ptr<Impl> m_impl;
};

} // namespace raft::outside
