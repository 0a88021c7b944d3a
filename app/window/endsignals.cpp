// SPDX-License-Identifier: MIT
#include "app/window/endsignals.h"

#include "raftcore/platform/process.h"

#include <QCoreApplication>
#include <QSocketNotifier>

namespace app {

void quitOnSignals()
{
    const int received = raft::platform::watchEndSignals();
    if (received < 0)
        return; // then a signal ends the program at once, as it always does
    auto* notifier = new QSocketNotifier(received, QSocketNotifier::Read, QCoreApplication::instance());
    QObject::connect(notifier, &QSocketNotifier::activated, notifier, [notifier] {
        notifier->setEnabled(false);
        QCoreApplication::exit();
    });
}

} // namespace app
