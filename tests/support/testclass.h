// SPDX-License-Identifier: MIT
#pragma once

#include <QTest>

#include <concepts>
#include <cstdint>
#include <utility>

// The test classes of several folders are compiled as one unit and share a program (tests/CMakeLists.txt). Each file
// therefore keeps its names in a namespace of its own, and ends it with RAFTARIUM_TEST instead of QTEST_MAIN.
namespace testclass {

using Main = int (*)(int count, char** arguments);

bool add(const char* name, Main main);

// Empty, which means all, unless RAFTARIUM_APART names functions that ctest runs as a test of their own (test_apart).
QStringList chosenFunctions(const QMetaObject& test);

// A test of many seeds takes a sample of them, unless this holds. ./test --all sets the variable.
inline bool triesEverySeed()
{
    return qEnvironmentVariableIsSet("RAFTARIUM_EVERY_SEED");
}

// Plain ./test takes a smaller sample than ./test --ci in its slowest tests, too small to have every kind of case.
inline bool triesFewSeeds()
{
    return qEnvironmentVariableIsSet("RAFTARIUM_FEW_SEEDS") && !triesEverySeed();
}

template <class Size>
Size sample(Size few, Size usual, Size every)
{
    return triesEverySeed() ? every : triesFewSeeds() ? few : usual;
}

template <class Size>
Size sample(Size few, Size usual)
{
    return triesFewSeeds() ? std::move(few) : std::move(usual);
}

// Plain ./test tries only the cases whose number is a multiple of `oneIn`.
inline bool leavesOut(std::integral auto number, unsigned oneIn)
{
    return triesFewSeeds() && static_cast<std::uint64_t>(number) % oneIn != 0;
}

template <class Test, class Application>
int run(int count, char** arguments)
{
    const Application application(count, arguments);
    Application::setAttribute(Qt::AA_Use96Dpi);
    Test test;
    return QTest::qExec(&test, Application::arguments() + chosenFunctions(Test::staticMetaObject));
}

} // namespace testclass

#define RAFTARIUM_TEST(Test, Application)                                                                    \
    [[maybe_unused]] const bool isAdded = ::testclass::add(#Test, ::testclass::run<Test, Application>);
