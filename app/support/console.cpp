// SPDX-License-Identifier: MIT
#include "app/support/console.h"

#include "raftcore/files/terminaltext.h"

#include <cerrno>
#include <cstdio>
#include <unistd.h>

namespace app::console {

namespace {

std::FILE* destination = stdout;
int firstError = 0;

void put(std::string_view bytes)
{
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
    std::fputs(raft::files::printable(text.toStdString()).c_str(), stderr);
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
    return isatty(fileno(destination)) == 1;
}

int outputError()
{
    if (std::fflush(destination) != 0 && firstError == 0)
        firstError = errno;
    return firstError == EPIPE ? 0 : firstError; // a reader such as head has all that it wants
}

} // namespace app::console
