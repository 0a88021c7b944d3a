// SPDX-License-Identifier: MIT
#pragma once

#include <QApplication>

#include <chrono>
#include <functional>

namespace randomuser {

// An application whose steady clock moves only in pass(), and only while every thread is idle. Timers, frames and
// running clusters therefore do the same on a busy machine as on a quiet one, and no time is spent waiting for them.
// It lays its widgets out, but paints them only while `paints` is set.
class VirtualTimeApplication : public QApplication {
public:
    VirtualTimeApplication(int& count, char** arguments);

    void pass(std::chrono::milliseconds time); // in one jump, so a repeating timer fires once
    bool notify(QObject* receiver, QEvent* event) override;

    std::function<void(QWidget&)> answer; // called from the event loop for each dialog or menu that opens
    bool paints = false;

private:
    void runUntilIdle();

    bool m_hadEvent = false;
};

} // namespace randomuser
