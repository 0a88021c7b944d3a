// SPDX-License-Identifier: MIT
#include "app/support/console.h"

#include "raftcore/files/terminaltext.h"
#include "raftcore/platform/descriptors.h"
#include "raftcore/platform/process.h"

#include <cerrno>
#include <cstdio>
#include <mutex>

namespace app::console {

namespace platform = raft::platform;

namespace {

std::FILE* destination = stdout;
int firstError = 0;
std::mutex screen;
bool showsStatus = false;

void eraseStatus()
{
    if (showsStatus)
        std::fputs("\r\x1b[K", stderr);
    showsStatus = false;
}

void put(std::string_view bytes)
{
    const std::lock_guard lock(screen);
    if (showsStatus && isTerminal())
        eraseStatus();
    if (std::fwrite(bytes.data(), 1, bytes.size(), destination) < bytes.size() && firstError == 0)
        firstError = errno;
}

} // namespace

void print(const QString& text)
{
    put(raft::files::printable(text.toStdString()));
}

void printStyled(const QString& text, const QString& style)
{
    if (style.isEmpty())
        return print(text);
    put("\x1b[" + style.toStdString() + 'm' + raft::files::printable(text.toStdString()) + "\x1b[0m");
}

void printJson(std::string_view json)
{
    put(raft::files::printableJson(json));
}

void printError(const QString& text)
{
    const std::lock_guard lock(screen);
    eraseStatus();
    std::fputs(raft::files::printable(text.toStdString()).c_str(), stderr);
}

bool hasStatusLine()
{
    // The reader of a pipe, such as less or grep, may write to the same terminal.
    return platform::isTerminal(platform::standardError) && !platform::isPipe(platform::standardOutput)
        && qgetenv("TERM") != "dumb";
}

void showStatus(const QString& text)
{
    const std::lock_guard lock(screen);
    eraseStatus();
    if (text.isEmpty() || !platform::isInForeground(platform::standardError))
        return;
    const int columns = platform::terminalColumns(platform::standardError);
    std::fputs(raft::files::printable(oneLine(text).left(columns - 1).toStdString()).c_str(), stderr);
    showsStatus = true;
}

QString oneLine(QString text)
{
    return text.replace(QLatin1Char('\n'), QLatin1Char(' ')).replace(QLatin1Char('\r'), QLatin1Char(' '));
}

void leaveStandardOutput()
{
    destination = stderr;
}

bool isTerminal()
{
    return platform::isTerminal(destination == stdout ? platform::standardOutput : platform::standardError);
}

int outputError()
{
    if (std::fflush(destination) != 0 && firstError == 0)
        firstError = errno;
    return firstError == EPIPE ? 0 : firstError; // a reader such as head has all that it wants
}

} // namespace app::console
