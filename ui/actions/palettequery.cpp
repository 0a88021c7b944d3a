// SPDX-License-Identifier: MIT
#include "ui/actions/palettequery.h"

#include "ui/theme/amountbox.h"

#include <algorithm>
#include <utility>

namespace ui {

namespace {

constexpr int argumentScore = 20;
constexpr int ambiguousScore = 14;  // less than the same token scores as a word
constexpr int secondNodeScore = 10; // "disconnect s1 s2" more likely means a link than two nodes
constexpr int allNodesScore = 2;    // "heal all" is an action of its own
constexpr int directionScore = 3;   // less than "to" scores in the title "Cut links to S3"
constexpr int nodeWordScore = 5;    // as much as "node" scores in "kill node 2"
constexpr unsigned mostAmbiguousTokens = 4;

bool isOneOf(const QString& word, const char* list)
{
    return QString::fromUtf8(list).split(QLatin1Char(' ')).contains(word);
}

bool isTimeUnit(const QString& unit)
{
    return isOneOf(unit, "us ms s min h");
}

std::optional<bool> switchNamed(const QString& word)
{
    if (isOneOf(word, "on enable activate show open tick ein einschalten aktivieren 开启 启用"))
        return true;
    if (isOneOf(
            word,
            "off disable deactivate without no hide close untick uncheck remove clear heal fix stop end exit "
            "aus ausschalten deaktivieren 关闭 禁用"))
        return false;
    return std::nullopt;
}

QString selectorNamed(const QString& word)
{
    return isOneOf(word, "follower random") ? word + QStringLiteral("-1") : word;
}

bool pointsBack(const QString& word)
{
    return isOneOf(word, "<- < ←");
}

bool isWordForNode(const QString& word)
{
    return isOneOf(word, "node nodes server servers");
}

// Which end of a link some nodes are.
enum class LinkEnd : std::uint8_t { Unsaid, Sender, Receiver, Both };

// Collects what the words of a query say about the end of a link that its next nodes are.
class EndReader {
public:
    // Returns false for a word that says nothing about it.
    bool take(const QString& word)
    {
        const bool receives =
            isOneOf(word, "incoming inbound to toward towards into -> > → an nach zu 到 至 向");
        if (!receives && !pointsBack(word) && !isOneOf(word, "outgoing outbound from out von 从 来自"))
            return false;
        const LinkEnd said = receives ? LinkEnd::Receiver : LinkEnd::Sender;
        LinkEnd& end = isOneOf(word, "incoming inbound outgoing outbound") ? m_adjective : m_preposition;
        end = end == LinkEnd::Unsaid || end == said ? said : LinkEnd::Both; // "to and from s2"
        (&end == &m_adjective ? m_adjectives : m_prepositions) << word;
        return true;
    }

    // A preposition must stand right before its nodes: in "set loss to 5% on s2", it is an ordinary word again.
    QStringList passOver(const QString& word)
    {
        if (isOneOf(word, "the of and or") || isWordForNode(word))
            return {};
        m_preposition = LinkEnd::Unsaid;
        return std::exchange(m_prepositions, {});
    }

    LinkEnd takeEnd()
    {
        const EndReader said = std::exchange(*this, {});
        return said.m_preposition != LinkEnd::Unsaid ? said.m_preposition : said.m_adjective;
    }

    [[nodiscard]] LinkEnd adjective() const { return m_adjective; } // It may also follow its nodes.
    [[nodiscard]] QStringList unusedWords() const { return m_adjectives + m_prepositions; }

private:
    LinkEnd m_adjective = LinkEnd::Unsaid;
    LinkEnd m_preposition = LinkEnd::Unsaid;
    QStringList m_adjectives;
    QStringList m_prepositions;
};

// Orders the sides of a link from the sender to the receiver. `ends` has what the query says of each side.
void orient(PaletteArguments& arguments, const QList<LinkEnd>& ends, bool takesValue)
{
    using enum LinkEnd;
    if (ends.isEmpty() || ends.contains(Both))
        return;
    // "Disconnect s1 from s2" parts the two, but "loss 5% at s1 from s2" says where the packets come from.
    const bool isReversed = ends == QList{Receiver, Sender} || (takesValue && ends == QList{Unsaid, Sender});
    if (isReversed)
        std::swap(arguments.sides[0], arguments.sides[1]);
    else if (ends == QList{Receiver})
        arguments.sides.prepend({});
    else if (ends == QList{Sender})
        arguments.sides.append(QStringList());
    arguments.oneWay =
        isReversed || ends.mid(1).contains(Receiver) || (ends.size() == 1 && ends.first() != Unsaid);
}

QString withoutAccents(const QString& text)
{
    QString plain = text.normalized(QString::NormalizationForm_KD).toLower();
    plain.removeIf([](QChar each) { return each.isMark(); });
    return plain;
}

const QString wordPattern = QStringLiteral(R"((?:(?=\p{L})\p{Han})+|(?:(?!\p{Han})[\p{L}\p{N}])+)");

QStringList matchesOf(const QRegularExpression& pattern, const QString& text)
{
    QStringList all;
    for (auto found = pattern.globalMatch(withoutAccents(text)); found.hasNext();)
        all << found.next().captured();
    return all;
}

// Node names come first in the pattern, because they may contain punctuation.
QStringList partsOfQuery(const QString& text, QStringList nodes)
{
    std::sort(nodes.begin(), nodes.end(),
              [](const QString& a, const QString& b) { return a.size() > b.size(); });
    QString pattern;
    for (const QString& node : nodes)
        pattern += QRegularExpression::escape(node.toLower()) + QStringLiteral("(?![a-z0-9])|");
    pattern += QStringLiteral(R"((?:follower|random)-\d+|(?:(?<= )-)?\d*[.,]?\d+|<->|->|<-|/s\b|[|%×→>←<]|)");
    return matchesOf(QRegularExpression(pattern + wordPattern), text);
}

} // namespace

QStringList searchWords(const QString& text)
{
    static const QRegularExpression pattern(wordPattern);
    return matchesOf(pattern, text);
}

PaletteQuery::PaletteQuery(const QString& text, const QStringList& nodes, const PaletteCatalog& catalog)
{
    const auto named = [&nodes](const QString& name) -> std::optional<QStringList> {
        for (const QString& node : nodes) {
            if (node.compare(name, Qt::CaseInsensitive) == 0)
                return QStringList{node};
        }
        return std::nullopt;
    };
    static const QRegularExpression thousands(QStringLiteral(R"(^[1-9]\d*\K,(?=\d{3}$))"));
    const QStringList parts = partsOfQuery(text, nodes + catalog.groups);
    for (qsizetype at = 0; at < parts.size(); ++at) {
        Token token{parts[at]};
        token.text.remove(thousands).replace(QLatin1Char(','), QLatin1Char('.'));
        bool isNumber = false;
        token.text.toDouble(&isNumber);
        token.nodes = named(parts[at]);
        if (token.nodes) {
            token.isName = true;
        } else if (!isNumber) {
            token.on = switchNamed(token.text);
            token.nodes = catalog.select ? catalog.select(selectorNamed(token.text)) : std::nullopt;
            const qsizetype group = catalog.groups.indexOf(QRegularExpression(
                QRegularExpression::escape(token.text), QRegularExpression::CaseInsensitiveOption));
            token.shorthand = {group >= 0 ? catalog.groups[group] : selectorNamed(token.text),
                               token.nodes.value_or(QStringList()), group < 0};
            const QStringList counts = QStringLiteral("1 one 2 two 3 three 4 four").split(u' ');
            const qsizetype count = counts.indexOf(parts.value(at - 1));
            if (token.nodes && token.text == u"followers" && count >= 0) { // "kill two followers"
                token.nodes = token.nodes->mid(0, count / 2 + 1);
                token.shorthand = {};
                m_tokens.pop_back();
            }
        } else if (const auto unit = unitNamed(parts.value(at + 1))) {
            token.unit = unit;
            ++at;
        } else {
            token.unit = QString();
            token.nodes = named(QLatin1Char('s') + token.text);
            token.isName = token.nodes && isOneOf(parts.value(at - 1), "node server");
        }
        m_tokens.push_back(std::move(token));
    }
}

bool PaletteQuery::isAmbiguous(const Token& token, const PaletteCommand& command)
{
    return (token.on && command.isSwitch)
        || (token.nodes && !token.isName && command.nodes != PaletteCommand::Nodes::None);
}

bool PaletteQuery::takeNumber(std::size_t at, const PaletteCommand& command,
                              PaletteArguments& arguments) const
{
    const QString& number = m_tokens[at].text;
    QString unit = *m_tokens[at].unit;
    const QString before = at > 0 ? m_tokens[at - 1].text : QString();
    if (arguments.values.size() < command.defaults.size()
        && !(command.isTimed && isOneOf(before, "for every"))) {
        static const QRegularExpression digits(QStringLiteral("[0-9.]"));
        const QString wanted = QString(command.defaults.first()).remove(digits);
        if (unit.isEmpty() && command.defaults.size() > 1 && at + 1 < m_tokens.size()) // "1-2s"
            unit = m_tokens[at + 1].unit.value_or(QString());
        if (unit.isEmpty() || unit == wanted || (isTimeUnit(unit) && isTimeUnit(wanted))
            || (unit.endsWith(QLatin1Char('B')) && wanted.endsWith(QLatin1Char('B')))) {
            arguments.values << number + (unit.isEmpty() ? wanted : unit);
            return true;
        }
    }
    QString& timing = before == QLatin1String("every") ? arguments.every : arguments.lasts;
    if (!command.isTimed || !isTimeUnit(unit) || !timing.isEmpty())
        return false;
    timing = number + unit;
    return true;
}

// Each bit of `choices` says whether one ambiguous token is an argument.
PaletteQuery::Reading PaletteQuery::read(const PaletteCommand& command, unsigned choices) const
{
    using Nodes = PaletteCommand::Nodes;
    const bool hasSides =
        command.nodes == Nodes::Links || command.nodes == Nodes::TwoSides || command.nodes == Nodes::Groups;
    Reading reading;
    PaletteArguments& arguments = reading.arguments;
    QList<QStringList> mentions;
    QString separator;
    const bool hasDirection = hasSides && command.nodes != Nodes::Groups;
    QList<LinkEnd> ends; // of each side
    EndReader nextEnd;
    for (std::size_t at = 0; at < m_tokens.size(); ++at) {
        const Token& token = m_tokens[at];
        bool isArgument = token.isName && command.nodes != Nodes::None;
        if (isAmbiguous(token, command)) {
            isArgument = (choices & 1U) != 0;
            choices >>= 1U;
        }
        if (isArgument && token.nodes) {
            if (!hasSides && isOneOf(separator, "| <-> -> > → <- < ←")) // Only links and groups have sides.
                reading.words << separator;
            const bool isRepeated =
                !hasSides && mentions.contains(*token.nodes); // as if it were a link's other end
            const LinkEnd end = nextEnd.takeEnd();
            if (end != LinkEnd::Unsaid && reading.words.removeIf(isWordForNode) > 0) // "from node 2"
                reading.score += nodeWordScore;
            // "To s2 and to s3" is one side.
            const bool continuesSide = !mentions.isEmpty() && ends.size() == 1 && end == ends.first();
            if (mentions.isEmpty()
                || (hasSides && (!separator.isEmpty() || (end != LinkEnd::Unsaid && !continuesSide)))) {
                arguments.sides.emplace_back();
                ends << end;
            }
            arguments.sides.last() += *token.nodes;
            if (!token.shorthand.nodes.isEmpty())
                arguments.shorthands << token.shorthand;
            if (token.nodes->isEmpty())
                arguments.emptySelector = token.text;
            const int selectorScore = token.text == u"all" ? allNodesScore : ambiguousScore;
            const int nodeScore = token.isName ? argumentScore : selectorScore;
            if (!isRepeated)
                reading.score +=
                    hasSides || mentions.isEmpty() ? nodeScore : std::min(nodeScore, secondNodeScore);
            mentions << *token.nodes;
            separator.clear();
        } else if (isArgument && !arguments.on) {
            arguments.on = token.on;
            reading.score += ambiguousScore;
        } else if (token.unit && takeNumber(at, command, arguments)) {
            reading.score += argumentScore;
            reading.words += nextEnd.passOver(token.text);
        } else if (hasDirection && nextEnd.take(token.text)) {
            if (pointsBack(token.text)
                && ends == QList{LinkEnd::Unsaid}) // Unlike "from", it tells both ends.
                ends.first() = LinkEnd::Receiver;
        } else if (!mentions.isEmpty() && isOneOf(token.text, "| <-> -> > → <- < ← to from vs")) {
            separator = token.text;
        } else {
            reading.words += nextEnd.passOver(token.text);
            reading.words << token.text + token.unit.value_or(QString());
        }
    }
    if (ends == QList{LinkEnd::Unsaid})
        ends.first() = nextEnd.adjective();
    if (mentions.isEmpty())
        reading.words += nextEnd.unusedWords();
    else if (hasDirection && ends == QList{LinkEnd::Unsaid} && mentions.size() == 2)
        arguments.sides = mentions;
    else if (hasDirection)
        orient(arguments, ends, !command.defaults.isEmpty());
    reading.score += arguments.oneWay ? directionScore : 0;
    return reading;
}

std::vector<PaletteQuery::Reading> PaletteQuery::readingsFor(const PaletteCommand& command) const
{
    const auto ambiguous =
        static_cast<unsigned>(std::count_if(m_tokens.begin(), m_tokens.end(), [&command](const Token& token) {
            return isAmbiguous(token, command);
        }));
    const unsigned count = 1U << std::min(ambiguous, mostAmbiguousTokens);
    std::vector<Reading> readings;
    readings.reserve(count);
    for (unsigned choices = 0; choices < count; ++choices)
        readings.push_back(read(command, choices));
    return readings;
}

} // namespace ui
