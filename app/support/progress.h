// SPDX-License-Identifier: MIT
#pragma once

#include <QElapsedTimer>
#include <QString>

#include <atomic>
#include <functional>

namespace app {

// A line on standard error that shows how far long work has come. It appears only on a terminal and only after half
// a second, makes way for anything that app::console prints, and disappears with this object.
class Progress {
public:
    explicit Progress(QString label);
    ~Progress();
    Q_DISABLE_COPY_MOVE(Progress)

    // Any thread, as often as you like.
    void set(double fraction);
    void set(std::uint64_t done, std::uint64_t total); // a total of 0 means that it is unknown
    std::function<bool(double)> callback();            // for the library's `progress` arguments

private:
    bool isDue();
    void draw(double fraction, const QString& count);

    QString m_label;
    bool m_isShown;
    QElapsedTimer m_clock;
    std::atomic<qint64> m_dueMs{500};
};

} // namespace app
