// SPDX-License-Identifier: MIT
#pragma once

#include <QFile>

namespace testclass {

inline QByteArray contentsOf(const QString& path) // empty if it cannot be read
{
    QFile file(path);
    return file.open(QIODevice::ReadOnly) ? file.readAll() : QByteArray();
}

inline bool put(const QString& path, const QByteArray& bytes)
{
    QFile file(path);
    return file.open(QIODevice::WriteOnly) && file.write(bytes) == bytes.size();
}

} // namespace testclass
