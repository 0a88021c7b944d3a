// SPDX-License-Identifier: MIT
#pragma once

#include <QDir>
#include <QFile>
#include <QMap>
#include <QStringEncoder>
#include <QTemporaryDir>

#include <zlib.h>

namespace filetest {

// An empty working directory for one test.
class Scratch {
public:
    Scratch() { QDir::setCurrent(m_directory.path()); }
    ~Scratch() { QDir::setCurrent(m_before); }

private:
    QString m_before = QDir::currentPath();
    QTemporaryDir m_directory;
};

inline void put(const QString& path, const QByteArray& bytes)
{
    QFile file(path);
    if (!file.open(QIODevice::WriteOnly) || file.write(bytes) != bytes.size())
        qFatal("cannot write %s", qPrintable(path));
}

inline QByteArray contents(const QString& path)
{
    QFile file(path);
    return file.open(QIODevice::ReadOnly) ? file.readAll() : QByteArray("(unreadable)");
}

inline QStringList fileNames()
{
    return QDir().entryList(QDir::Files | QDir::Hidden | QDir::System);
}

inline QByteArray gzipped(const QByteArray& bytes)
{
    const QTemporaryDir directory;
    const QString path = directory.filePath("data.gz");
    gzFile file = gzopen(qPrintable(path), "wb1");
    gzwrite(file, bytes.data(), static_cast<unsigned>(bytes.size()));
    gzclose(file);
    return contents(path);
}

// The same text as other programs save it.
inline QMap<QString, QByteArray> savedForms(const QByteArray& text)
{
    const auto breaks = [&](const char* end) { return QByteArray(text).replace("\n", end); };
    const auto encoded = [](const QByteArray& bytes, QStringEncoder::Encoding encoding) -> QByteArray {
        return QStringEncoder(encoding, QStringEncoder::Flag::WriteBom).encode(QString::fromUtf8(bytes));
    };
    return {{"byte order mark", "\xEF\xBB\xBF" + text},
            {"UTF-16 LE", encoded(breaks("\r\n"), QStringEncoder::Utf16LE)},
            {"UTF-16 BE", encoded(text, QStringEncoder::Utf16BE)},
            {"CRLF", breaks("\r\n")},
            {"CR", breaks("\r")},
            {"CR CR LF", breaks("\r\r\n")},
            {"colors", "\x1b]0;title\a" + breaks(" \x1b(B\x1b[m\n\x1b[38;5;2m")},
            {"trailing blanks", breaks(" \t\n")},
            {"no final break", text.chopped(1)},
            {"gzip", gzipped(text)},
            {"gzipped UTF-16", gzipped(encoded(text, QStringEncoder::Utf16LE))}};
}

} // namespace filetest
