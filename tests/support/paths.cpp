// SPDX-License-Identifier: MIT
#include "tests/support/paths.h"

QString testclass::sourcePath(const QString& relative)
{
    return QStringLiteral(RAFTARIUM_SOURCE_DIR "/") + relative;
}

QString testclass::buildPath(const QString& relative)
{
    return QStringLiteral(RAFTARIUM_BINARY_DIR "/") + relative;
}
