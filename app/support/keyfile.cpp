// SPDX-License-Identifier: MIT
#include "app/support/keyfile.h"

#include "app/support/tr.h"
#include "raftcore/files/errortext.h"
#include "raftcore/files/input.h"
#include "raftcore/platform/descriptors.h"

#include <algorithm>
#include <cerrno>
#include <cstdio>
#include <memory>

namespace app {

using raft::Error;
using raft::Result;

namespace {

// A typed key is the same however an editor saved it. Random bytes are not text, and stay as they are.
std::string keyIn(const std::string& path, const std::string& bytes)
{
    const Result<std::string> text = bytes.starts_with("\x1f\x8b\x08") ? raft::files::readText(path, raft::files::limit::keyBytes)
                                                                      : Result<std::string>(raft::files::decodeText(bytes));
    if (!text)
        return bytes;
    const QString key = QString::fromStdString(*text);
    const bool hasAscii = std::any_of(key.begin(), key.end(), [](QChar c) { return c.unicode() < 0x80; });
    const bool isText = std::all_of(key.begin(), key.end(), [](QChar c) { return c != QChar::ReplacementCharacter && (c.isPrint() || c.isSpace()); });
    return hasAscii && isText && key.trimmed().toUtf8().size() >= leastKeyBytes ? *text : bytes;
}

} // namespace

Result<QByteArray> readKeyFile(const QString& path)
{
    const std::string name = path.toStdString();
    std::string bytes(raft::files::limit::keyBytes, '\0');
    const std::unique_ptr<std::FILE, int (*)(std::FILE*)> opened(name == "-" ? nullptr : raft::platform::openStreamForReading(name), std::fclose);
    std::FILE* file = name == "-" ? stdin : opened.get();
    if (file != nullptr)
        bytes.resize(std::fread(bytes.data(), 1, bytes.size(), file));
    if (file == nullptr || std::ferror(file) != 0)
        return raft::files::cannotRead(name, raft::files::systemReason(errno));
    QByteArray key = QByteArray::fromStdString(keyIn(name, bytes)).trimmed();
    if (key.size() < leastKeyBytes)
        return Error{Tr::tr("the key in %3 has %1 bytes; it needs at least %2").arg(key.size()).arg(leastKeyBytes).arg(path).toStdString()};
    return key;
}

} // namespace app
