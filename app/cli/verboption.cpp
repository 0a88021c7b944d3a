// SPDX-License-Identifier: MIT
#include "app/cli/verboption.h"

#include "app/cli/limits.h"
#include "app/cli/tr.h"
#include "app/cli/values.h"
#include "app/support/commandline.h"
#include "app/support/units.h"
#include "raftcore/consensus/packetid.h"

#include <QMap>

#include <cmath>

namespace cli {

using app::Option;

namespace command = raft::cluster::command;
using raft::Result;
using raft::cluster::Parameter;
using raft::cluster::Verb;

namespace {

QString keyOf(const Parameter& parameter)
{
    return QString::fromLatin1(parameter.key);
}

QStringList choicesOf(const Parameter& parameter)
{
    QStringList words;
    for (const std::string_view word : parameter.choices())
        words << QString::fromUtf8(word);
    return words;
}

struct VerbSyntax {
    explicit VerbSyntax(const Verb& verb) : example(QString::fromUtf8(verb.option.example))
    {
        for (const Parameter& parameter : verb.parameters) {
            if (parameter.key)
                (parameter.isPositional() ? head : settings).push_back(parameter);
        }
    }
    bool startsWith(Parameter::Kind kind) const { return !head.empty() && head.front().kind == kind; }
    bool mayOmitNode() const { return startsWith(Parameter::Kind::Node) && head.front().isOptional; }
    bool mayOmitTime() const { return !example.contains(u'@'); }

    QString example;
    std::vector<Parameter> head, settings;
};

QString placeholderOf(const Parameter& parameter)
{
    using enum Parameter::Kind;
    switch (parameter.kind) {
    case Node:
        return QStringLiteral("NODE");
    case Time:
    case SignedTime:
        return QStringLiteral("TIME");
    case Share:
    case ClockRate:
        return QStringLiteral("PERCENT");
    case Count:
        return QStringLiteral("N");
    case PacketRate:
    case RequestRate:
        return QStringLiteral("RATE");
    case Switch:
        return QStringLiteral("on|off");
    case Session:
        return QStringLiteral("on|off|LIMIT");
    case Packet:
        return QStringLiteral("ACTION:NUMBER");
    case Nodes:
    case Groups:
    case Choice:
    case Words:
    case Text:
    case Rule:
    case Tuning:
        break;
    }
    if (parameter.kind == Nodes && !parameter.isPositional())
        return QStringLiteral("NODES");
    const QString field = QString::fromLatin1(parameter.field);
    return field == u"deed"   ? QStringLiteral("ACTION")
        : field == u"entries" ? QStringLiteral("TEXT")
                              : field.toUpper();
}

// Keeps the first error, so that each step can go on as if the one before had worked.
class VerbReader {
public:
    explicit VerbReader(const Verb& verb) : m_verb(verb), m_syntax(verb), m_value{verb.blank()} { }

    Result<VerbValue> read(const QString& text)
    {
        if (m_syntax.head.empty()) {
            m_value.at = take(app::parseDuration(text));
        } else {
            const QStringList settings =
                split(m_syntax.mayOmitNode() && !text.contains(u'@') ? QString(u'@' + text) : text);
            readHead();
            readSettings(settings);
        }
        return m_error ? Result<VerbValue>(*m_error) : Result<VerbValue>(m_value);
    }

private:
    using Kind = Parameter::Kind;

    void require(bool holds, const QString& otherwise)
    {
        if (!holds && !m_error)
            m_error = error(otherwise);
    }

    template <class T>
    T take(Result<T> parsed)
    {
        if (!parsed && !m_error)
            m_error = parsed.error();
        return parsed ? std::move(*parsed) : T{};
    }

    // Reads the time, keeps the head and returns the settings.
    QStringList split(const QString& text)
    {
        const qsizetype at = text.lastIndexOf(u'@');
        require(
            at >= 0 || m_syntax.mayOmitTime(),
            cli::Tr::tr("“%1” does not say when: expected something like %2").arg(text, m_syntax.example));
        // Lists of nodes and free text contain commas of their own.
        const bool headKeepsCommas = at >= 0 && !m_syntax.startsWith(Kind::Node) && !m_syntax.mayOmitTime();
        QStringList settings = headKeepsCommas ? QStringList{text.left(at)} : text.left(at).split(u',');
        m_value.head = settings.takeFirst().trimmed();
        if (at < 0)
            return settings;
        QStringList behind = text.mid(at + 1).split(u',');
        if (const auto time = app::parseDuration(behind.takeFirst()))
            m_value.at = *time;
        else
            require(false,
                    cli::Tr::tr("“%1” has an invalid time: %2")
                        .arg(text, QString::fromStdString(time.error().message)));
        return settings + behind;
    }

    void readHead()
    {
        const QString malformed =
            QStringLiteral("“%1” %2: expected something like %3")
                .arg(m_value.head, QString::fromUtf8(m_verb.option.malformed), m_syntax.example);
        QString rest = m_value.head;
        for (auto parameter = m_syntax.head.begin(); parameter != m_syntax.head.end(); ++parameter) {
            const auto next = parameter + 1;
            const QString sign = next == m_syntax.head.end() ? QString() : keyOf(*next);
            const qsizetype end = sign.isEmpty() ? -1 : rest.lastIndexOf(sign);
            const QString value = rest.left(end);
            if (value.isEmpty() && parameter->isOptional && m_syntax.head.size() == 1)
                return;
            require(end >= 0 || sign.isEmpty() || next->isOptional, malformed);
            if (parameter->kind == Kind::Text)
                requireNoSettings(value, malformed);
            else if (end >= 0 && value.contains(sign)
                     && !raft::ruleFromString(value.toStdString())) // as in votes=2=on
                require(false,
                        sign == u"->" ? malformed
                                      : cli::Tr::tr("“%1” has more than one “%2”: expected something like %3")
                                            .arg(m_value.head, sign, m_syntax.example));
            readValue(*parameter, value);
            if (end < 0)
                return;
            rest = rest.mid(end + sign.size());
        }
    }

    // A setting before the time would become a part of the text.
    void requireNoSettings(const QString& text, const QString& ifEmpty)
    {
        require(!text.isEmpty(), ifEmpty);
        for (const Parameter& setting : m_syntax.settings) {
            const QString key = keyOf(setting) + u'=';
            require(text != u"session" || key != u"session=", ifEmpty); // The name before it is missing.
            require(!QString(text).remove(u' ').contains(u',' + key),
                    Tr::tr("“%1” has %2 before the time; write settings after it, as in %3,%2…")
                        .arg(text, key, m_syntax.example));
        }
    }

    void readSettings(const QStringList& settings)
    {
        QStringList keys;
        for (const Parameter& parameter : m_syntax.settings)
            keys << keyOf(parameter);
        const QStringList allowed =
            m_verb.isFault() ? keys + QStringLiteral("for every times").split(u' ') : keys;
        QMap<qsizetype, QString> values;
        for (const QString& setting : settings) {
            const QString key = setting.section(u'=', 0, 0).trimmed();
            const qsizetype place = keys.indexOf(key);
            if (place < 0) {
                const QString message =
                    Tr::tr("“%1” cannot be set here (allowed: %2): expected something like %3")
                        .arg(key, allowed.isEmpty() ? Tr::tr("nothing") : allowed.join(u", "),
                             m_syntax.example);
                return require(false,
                               allowed.contains(key) ? Tr::tr("%1= needs a value").arg(key)
                                                     : app::withSuggestion(message, key, allowed));
            }
            // For clients, the last value counts.
            require(!values.contains(place) || m_verb.group == Verb::Group::Clients,
                    Tr::tr("%1 is set twice").arg(key));
            values[place] = setting.section(u'=', 1).trimmed();
        }
        for (auto each = values.cbegin(); each != values.cend(); ++each)
            readValue(m_syntax.settings[static_cast<std::size_t>(each.key())], each.value());
    }

    void readValue(const Parameter& parameter, QString text)
    {
        raft::cluster::Command& made = m_value.command;
        const auto set = [&](auto number) { parameter.setNumber(made, static_cast<std::uint64_t>(number)); };
        switch (parameter.kind) {
        case Kind::Node:
            return parameter.setNodes(made, {take(parseNode(text))});
        case Kind::Nodes:
            return parameter.setNodes(made, take(parseNodes(text.replace(u'+', u','))));
        case Kind::Groups:
            return readGroups(text);
        case Kind::SignedTime:
            Parameter{"behind", Kind::Switch}.setNumber(made, text.startsWith(u'-') ? 1 : 0);
            return set(
                take(app::parseDuration(text.mid(text.startsWith(u'-') || text.startsWith(u'+') ? 1 : 0)))
                    .count());
        case Kind::Time:
            return set(take(app::parseDuration(text)).count());
        case Kind::Share:
            return set(take(app::parseShare(text)));
        case Kind::ClockRate:
            return set(clockRate(text));
        case Kind::
            Count: // the limits of a link fault depend on its other values, and checkLinkFault() knows them
            return set(take(m_verb.group == Verb::Group::Links
                                ? parseNumber(text, 0, 1'000'000'000)
                                : parseNumber(text, parameter.least, parameter.most)));
        case Kind::PacketRate:
            return set(packetRate(text));
        case Kind::RequestRate:
            std::get<command::AppendStream>(made).perSecond = take(app::parsePerSecond(text));
            return;
        case Kind::Choice:
            return set(choose(text, choicesOf(parameter), parameter.choiceNoun));
        case Kind::Words:
            for (const QString& word : text.split(u'+'))
                parameter.setText(made, word.trimmed().toStdString());
            return;
        case Kind::Text:
            require(!text.isEmpty(), Tr::tr("%1= needs a name").arg(keyOf(parameter)));
            require(std::string_view(parameter.field) != "client"
                        || !(text.contains(u'=') || text.contains(u',')),
                    Tr::tr("“%1” is not a client's name: expected something like bob").arg(text));
            return parameter.setText(made, text.toStdString());
        case Kind::Switch:
            return set(choose(text, {QStringLiteral("off"), QStringLiteral("on")}, parameter.choiceNoun));
        case Kind::Rule:
            return set(take(parseRule(text)));
        case Kind::Session:
            return readSession(text);
        case Kind::Tuning:
            std::get<command::Tune>(made).tuning = take(withSettings({}, text));
            return;
        case Kind::Packet:
            return readPacket(text);
        }
    }

    qsizetype choose(const QString& text, const QStringList& words, const char* noun)
    {
        const qsizetype place = words.indexOf(text.trimmed().toLower());
        const QString message = QStringLiteral("“%1” is not %2: expected one of %3")
                                    .arg(text, QString::fromUtf8(noun), words.join(u", "));
        require(place >= 0, app::withSuggestion(message, text, words));
        return std::max<qsizetype>(place, 0);
    }

    long long clockRate(const QString& text)
    {
        const double percent = text.chopped(text.endsWith(u'%') ? 1 : 0).toDouble();
        require(percent >= 50 && percent <= 200,
                Tr::tr("“%1” is not a clock rate: expected 50% to 200%").arg(text));
        return std::llround(percent * 10'000);
    }

    double packetRate(const QString& text)
    {
        const double rate = take(app::parsePerSecond(text));
        require(rate <= std::floor(rate),
                Tr::tr("“%1” is not a whole number of packets per second from 1 to 1000000").arg(text));
        return rate;
    }

    void readGroups(const QString& text)
    {
        raft::trace::fault::Partition partition{"free", {}};
        for (const QString& group : text.split(u'|'))
            partition.groups.push_back(take(parseNodes(group)));
        m_value.command = command::Inflict{partition};
    }

    void readSession(const QString& text)
    {
        const auto limit = parseNumber(text, 1, 65'536);
        require(text.isEmpty() || text == u"on" || text == u"off" || limit,
                Tr::tr("session=%1: expected on, off, or how many sessions may be open").arg(text));
        auto& client = std::get<command::ConfigureClient>(m_value.command);
        client.session = text != u"off";
        client.sessionLimit = limit ? *limit : 0;
    }

    void readPacket(const QString& text)
    {
        const QStringList actions = QStringLiteral("drop deliver duplicate hold release reorder replay")
                                        .split(u' '); // in the order of HandlePacket::What
        const qsizetype action = choose(text.section(u':', 0, 0), actions, "an action on a packet");
        const auto id = raft::packetIdFromString(text.section(u':', 1).toStdString());
        if (!id)
            require(false,
                    Tr::tr("“%1” does not name a packet: expected something like %2")
                        .arg(text, m_syntax.example));
        else if (action == actions.size() - 1)
            m_value.command = command::ReplayPacket{id->number, id->copies};
        else
            m_value.command = command::HandlePacket{id->number, id->copies,
                                                    static_cast<command::HandlePacket::What>(action)};
    }

    const Verb& m_verb;
    VerbSyntax m_syntax;
    VerbValue m_value;
    std::optional<raft::Error> m_error;
};

QString valueSyntax(const VerbSyntax& syntax)
{
    if (syntax.head.empty())
        return QStringLiteral("TIME");
    if (syntax.mayOmitNode())
        return QStringLiteral("[NODE@]TIME");
    QString value;
    for (const Parameter& parameter : syntax.head) {
        const QString part = keyOf(parameter) + placeholderOf(parameter);
        value += parameter.isOptional && !value.isEmpty() ? QStringLiteral("[%1]").arg(part) : part;
    }
    return value + (syntax.mayOmitTime() ? QStringLiteral("[@TIME]") : QStringLiteral("@TIME"));
}

} // namespace

Option optionFor(const Verb& verb)
{
    const VerbSyntax syntax(verb);
    const bool needsQuotes =
        std::string_view(verb.option.example).find_first_of(" |>") != std::string_view::npos;
    QStringList help{(needsQuotes ? QStringLiteral("%1: '%2'.") : QStringLiteral("%1: %2."))
                         .arg(verb.title(), syntax.example),
                     verb.help(), QString::fromUtf8(verb.manual)};
    QStringList settings;
    for (const Parameter& parameter : syntax.settings)
        settings << keyOf(parameter) + u'=' + placeholderOf(parameter);
    if (!settings.isEmpty())
        help << Tr::tr("Settings: %1.").arg(settings.join(u", "));
    for (const Parameter& parameter : verb.parameters) {
        if (parameter.key && parameter.choices)
            help << QStringLiteral("%1: %2.").arg(placeholderOf(parameter), choicesOf(parameter).join(u", "));
    }
    if (verb.needs == Verb::Needs::SimulatedDisk)
        help << Tr::tr("Lab only.");
    return {QString::fromLatin1(verb.option.name), valueSyntax(syntax), help.join(u' ').simplified()};
}

Result<VerbValue> parseVerbValue(const Verb& verb, const QString& text)
{
    return VerbReader(verb).read(text);
}

} // namespace cli
