// SPDX-License-Identifier: MIT
#pragma once

#include <QTest>

// The test classes of several folders are compiled as one unit and share a program (tests/CMakeLists.txt). Each file
// therefore keeps its names in a namespace of its own, and ends it with RAFTARIUM_TEST instead of QTEST_MAIN.
namespace testclass {

using Main = int (*)(int count, char** arguments);

bool add(const char* name, Main main);

// A test of many seeds takes a sample of them, unless this holds. ./test --all sets the variable.
inline bool triesEverySeed()
{
    return qEnvironmentVariableIsSet("RAFTARIUM_EVERY_SEED");
}

template <class Test, class Application>
int run(int count, char** arguments)
{
    const Application application(count, arguments);
    Application::setAttribute(Qt::AA_Use96Dpi);
    Test test;
    return QTest::qExec(&test, count, arguments);
}

} // namespace testclass

#define RAFTARIUM_TEST(Test, Application)                                                                    \
    [[maybe_unused]] const bool isAdded = ::testclass::add(#Test, ::testclass::run<Test, Application>);
