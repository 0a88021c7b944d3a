// SPDX-License-Identifier: MIT
#pragma once

#include "raftcore/platform/supervisor.h"

#include <QTest>

// QTEST_MAIN for a test that starts other programs: its executable is their supervisor too.
#define SUPERVISING_TEST_MAIN(Test, Application)                                                             \
    int main(int argc, char** argv)                                                                          \
    {                                                                                                        \
        raft::platform::superviseIfAsked(argc, argv);                                                        \
        const Application application(argc, argv);                                                           \
        Application::setAttribute(Qt::AA_Use96Dpi);                                                          \
        Test test;                                                                                           \
        return QTest::qExec(&test, argc, argv);                                                              \
    }
