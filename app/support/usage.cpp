// SPDX-License-Identifier: MIT
#include "app/support/usage.h"

#include "app/support/tr.h"

namespace app {

namespace {

constexpr qsizetype screenColumns = 80;
constexpr qsizetype helpColumn = 28;

QString optionLines(const Option& option, HelpLength length)
{
    QString text = length == HelpLength::Full ? option.help : firstSentence(option.help);
    if (!option.byDefault.isEmpty())
        text += u' ' + Tr::tr("Default: %1.").arg(option.byDefault);
    const QString label = spellingsOf(option).join(u", ") + u' ' + option.value;
    return wrapped(text, QStringLiteral("  ") + label.trimmed(), helpColumn);
}

// Breaks only before an option outside quotes, so that the lines can be pasted into a shell.
QString exampleLines(const QString& example)
{
    QString lines;
    QString line = QStringLiteral("  ") + example;
    while (line.size() > screenColumns) {
        qsizetype at = line.lastIndexOf(u" --", screenColumns - 2);
        while (at > 0 && (line.left(at).count(u'\'') % 2 != 0 || line.left(at).count(u'"') % 2 != 0))
            at = line.lastIndexOf(u" --", at - 1);
        if (at < 0 || line.left(at).trimmed().isEmpty())
            break;
        lines += line.left(at) + QStringLiteral(" \\\n");
        line = QStringLiteral("     ") + line.mid(at);
    }
    return lines + line + u'\n';
}

} // namespace

QString wrapped(const QString& text, const QString& label, qsizetype indent)
{
    const bool labelFits = label.isEmpty() || label.size() + 2 <= indent;
    QString lines = labelFits ? QString() : QString(label + u'\n');
    QString line = (labelFits ? label : QString()).leftJustified(indent);
    for (const QString& word : text.simplified().split(u' ')) {
        if (line.size() > indent && line.size() + 1 + word.size() > screenColumns) {
            lines += line + u'\n';
            line = QString(indent, u' ');
        }
        if (line.size() > indent)
            line += u' ';
        line += word;
    }
    return lines + line + u'\n';
}

QString firstSentence(const QString& text)
{
    const qsizetype end = text.indexOf(u". ");
    return end < 0 ? text : text.left(end + 1);
}

QStringList spellingsOf(const Option& option)
{
    QStringList names = option.name.split(u'|');
    for (QString& name : names)
        name.prepend(QString(name.size() == 1 ? 1 : 2, u'-'));
    return names;
}

std::vector<Option> optionsOf(const Usage& usage)
{
    std::vector<Option> options;
    for (const OptionGroup& group : usage.groups) {
        options.append_range(group.common);
        options.append_range(group.more);
    }
    return options;
}

QString helpText(const OptionGroup& group, HelpLength length)
{
    QString text;
    for (const Option& option : group.common)
        text += optionLines(option, length);
    if (length == HelpLength::Full) {
        for (const Option& option : group.more)
            text += optionLines(option, length);
    }
    return text.isEmpty() ? text : QStringLiteral("\n%1:\n%2").arg(group.title, text);
}

QString helpText(const Usage& usage, HelpLength length)
{
    const QString form = usage.groups.empty() ? Tr::tr("Usage: %1 %2") : Tr::tr("Usage: %1 [options] %2");
    QString text = form.arg(usage.name, usage.arguments).trimmed() + u'\n';
    const QStringList paragraphs = usage.details.split(u'\n', Qt::SkipEmptyParts);
    text += wrapped(usage.summary + u' ' + paragraphs.value(0));
    for (qsizetype i = 1; length == HelpLength::Full && i < paragraphs.size(); ++i)
        text += u'\n' + wrapped(paragraphs[i]);
    QStringList topics;
    for (const OptionGroup& group : usage.groups) {
        text += helpText(group, length);
        if (!group.topic.isEmpty() && !topics.contains(group.topic))
            topics << group.topic;
    }
    text += u'\n' + Tr::tr("Examples:") + u'\n';
    for (const QString& example : usage.examples)
        text += exampleLines(example);
    if (length == HelpLength::Full || text == helpText(usage, HelpLength::Full))
        return text;
    const QString more = topics.isEmpty()
        ? Tr::tr("More: %1 --help-all").arg(usage.name)
        : Tr::tr("More: --help-all, or raftarium-cli help %1").arg(topics.join(u" | "));
    return text + u'\n' + wrapped(more);
}

} // namespace app
