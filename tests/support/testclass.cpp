// SPDX-License-Identifier: MIT
#include "tests/support/testclass.h"

#include "raftcore/platform/supervisor.h"

#include <QMetaMethod>

#include <iostream>
#include <map>
#include <string>

namespace {

std::multimap<std::string, testclass::Main>& classes()
{
    static std::multimap<std::string, testclass::Main> all;
    return all;
}

} // namespace

bool testclass::add(const char* name, Main main)
{
    classes().emplace(name, main);
    return true;
}

QStringList testclass::chosenFunctions(const QMetaObject& test)
{
    const QStringList apart = qEnvironmentVariable("RAFTARIUM_APART").split(u',', Qt::SkipEmptyParts);
    const QStringList fixtures{"initTestCase", "cleanupTestCase", "init", "cleanup"};
    QStringList functions;
    for (int i = test.methodOffset(); i < test.methodCount() && !apart.isEmpty(); ++i) {
        const QString name = QString::fromLatin1(test.method(i).name());
        if (!apart.contains(name) && !fixtures.contains(name) && !name.endsWith(u"_data"))
            functions << name;
    }
    return functions;
}

int main(int count, char** arguments)
{
    raft::platform::superviseIfAsked(count,
                                     arguments); // A test that starts programs is their supervisor too.
    if (count < 2 || classes().count(arguments[1]) != 1) {
        std::cerr << "Usage: " << arguments[0] << " CLASS [options and functions of Qt Test]\n\n"
                  << "CLASS must name exactly one of these:\n";
        for (const auto& each : classes())
            std::cerr << "  " << each.first << '\n';
        return 2;
    }
    const testclass::Main run = classes().find(arguments[1])->second;
    // Qt derives the place of an application's settings from its name, and classes run at the same time.
    std::string name = std::string(arguments[0]) + '_' + arguments[1];
    arguments[1] = name.data();
    return run(count - 1, arguments + 1);
}
