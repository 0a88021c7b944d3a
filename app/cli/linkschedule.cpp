// SPDX-License-Identifier: MIT
#include "app/cli/linkschedule.h"

#include "app/cli/scheduleparts.h"
#include "app/cli/values.h"
#include "app/support/units.h"

#include <QHash>
#include <QStringList>

namespace cli {

namespace command = raft::cluster::command;
namespace fault = raft::trace::fault;
using raft::NodeId;
using raft::Result;
using raft::cluster::Command;

namespace {

// "WHAT,name=value,name=value@TIME": the time may be left out, and settings may stand behind it, too. Each setting is
// asked for by its name; what nobody asked for is a mistake, and so is a value that cannot be read. The first mistake is
// kept.
class Settings {
public:
    Settings(const QString& text, const QString& example) : m_example(example)
    {
        const qsizetype at = text.lastIndexOf(QLatin1Char('@'));
        QStringList parts = (at < 0 ? text : text.left(at)).split(QLatin1Char(','));
        m_what = parts.takeFirst().trimmed();
        if (at >= 0) {
            QStringList behind = text.mid(at + 1).split(QLatin1Char(','));
            take(app::parseDuration(behind.takeFirst()), m_at);
            parts += behind;
        }
        for (const QString& part : parts) {
            const QString name = part.section(QLatin1Char('='), 0, 0).trimmed();
            if (m_values.contains(name))
                fail(ScheduleText::tr("%1 is set twice").arg(name));
            m_values.insert(name, part.section(QLatin1Char('='), 1).trimmed());
        }
    }

    const QString& what() const { return m_what; }
    raft::Time at() const { return m_at; }

    void share(const QString& name, std::uint64_t& out) { read(name, out, &app::parseShare); }
    void duration(const QString& name, raft::Duration& out) { read(name, out, &app::parseDuration); }
    void number(const QString& name, std::uint64_t& out)
    {
        read(name, out, [](const QString& text) { return parseNumber(text, 0, 1'000'000'000); });
    }
    template <class LinkFault>
    void links(LinkFault& out)
    {
        nodes(QStringLiteral("from"), out.from);
        nodes(QStringLiteral("to"), out.to);
    }
    void nodes(const QString& name, std::vector<NodeId>& out) // "S1+S2", "leader", "random-2"
    {
        read(name, out, [](QString text) { return parseNodes(text.replace(QLatin1Char('+'), QLatin1Char(','))); });
    }
    template <class Out, class Parse>
    void read(const QString& name, Out& out, Parse parse)
    {
        if (m_values.contains(name))
            take(parse(m_values.take(name)), out);
    }
    template <class Out>
    void take(Result<Out> parsed, Out& out)
    {
        if (parsed)
            out = std::move(*parsed);
        else
            fail(QString::fromStdString(parsed.error().message));
    }
    void fail(const QString& why)
    {
        if (!m_error)
            m_error = error(why);
    }
    // The command that comes of it, once everything has been asked for.
    Result<Timed> give(Command command)
    {
        if (!m_values.isEmpty())
            fail(ScheduleText::tr("“%1” cannot be set here: expected something like %2").arg(m_values.constBegin().key(), m_example));
        return m_error ? Result<Timed>(*m_error) : Result<Timed>(timed(m_at, std::move(command)));
    }
    Result<Timed> inflict(raft::trace::Fault fault) { return give(command::Inflict{std::move(fault)}); }

private:
    QString m_example;
    QString m_what;
    raft::Time m_at{};
    QHash<QString, QString> m_values;
    std::optional<raft::Error> m_error;
};

// ---------------------------------------------------------------- conditions of links

// "S1->S2@3s", "leader->random-2,for=2s@3s"
template <class LinkFault>
Result<Timed> between(const QString& text)
{
    Settings settings(text, QStringLiteral("S1->S2,for=2s@3s"));
    const QStringList ends = settings.what().split(QStringLiteral("->"));
    const auto nodesAt = [](QString end) { return parseNodes(end.replace(QLatin1Char('+'), QLatin1Char(','))); };
    const auto from = nodesAt(ends.constFirst());
    const auto to = nodesAt(ends.constLast());
    if (ends.size() != 2 || !from || !to)
        return error(ScheduleText::tr("“%1” is not a link: expected something like S1->S2").arg(settings.what()));
    return settings.inflict(LinkFault{*from, *to});
}

// "5%", from the beginning, or "5%,from=leader,for=2s@3s"
template <class LinkFault>
Result<Timed> ofShare(const QString& text)
{
    Settings settings(text, QStringLiteral("5%,from=leader,for=2s@3s"));
    LinkFault made;
    settings.take(app::parseShare(settings.what()), made.ppm);
    settings.links(made);
    return settings.inflict(std::move(made));
}

// "20ms,jitter=5ms,shape=normal@3s"
Result<Timed> delay(const QString& text)
{
    Settings settings(text, QStringLiteral("20ms,jitter=5ms,shape=normal,from=S1,to=S2@3s"));
    fault::Delay made;
    settings.take(app::parseDuration(settings.what()), made.delay);
    settings.duration(QStringLiteral("jitter"), made.jitter);
    settings.links(made);
    settings.read(QStringLiteral("shape"), made.shape, [](const QString& name) -> Result<std::optional<raft::trace::DelayShape>> {
        const auto shape = raft::trace::delayShapeFromString(name.toStdString());
        if (!shape)
            return error(ScheduleText::tr("“%1” is not a delay distribution: expected uniform, exponential or normal").arg(name));
        return shape;
    });
    return settings.inflict(std::move(made));
}

// "20ms,from=S1@3s"
Result<Timed> offset(const QString& text)
{
    Settings settings(text, QStringLiteral("20ms,from=S1,to=S2@3s"));
    fault::Offset made;
    settings.take(app::parseDuration(settings.what()), made.delay);
    settings.links(made);
    return settings.inflict(std::move(made));
}

// "2%,leave=20%,loss=100%@3s"
Result<Timed> burst(const QString& text)
{
    Settings settings(text, QStringLiteral("2%,leave=20%,loss=100%@3s"));
    fault::Burst made;
    made.leavePpm = 200'000;
    settings.take(app::parseShare(settings.what()), made.enterPpm);
    settings.share(QStringLiteral("leave"), made.leavePpm);
    settings.share(QStringLiteral("loss"), made.ppm);
    settings.links(made);
    return settings.inflict(std::move(made));
}

// "10%,packets=2,most=100ms@3s"
Result<Timed> reorder(const QString& text)
{
    Settings settings(text, QStringLiteral("10%,packets=2,most=100ms@3s"));
    fault::Reorder made;
    made.atMost = raft::Duration(100'000);
    settings.take(app::parseShare(settings.what()), made.ppm);
    settings.number(QStringLiteral("packets"), made.packets);
    settings.duration(QStringLiteral("most"), made.atMost);
    settings.links(made);
    return settings.inflict(std::move(made));
}

// "50/s,burst=5,queue=16@3s"
Result<Timed> rate(const QString& text)
{
    Settings settings(text, QStringLiteral("50/s,burst=5,queue=16,to=S3@3s"));
    fault::Rate made;
    double perSecond = 0;
    settings.take(app::parsePerSecond(settings.what()), perSecond);
    if (perSecond < 0 || perSecond > 1e6 || perSecond != static_cast<double>(static_cast<std::uint64_t>(perSecond)))
        settings.fail(ScheduleText::tr("“%1” is not a whole number of packets per second from 1 to 1000000").arg(settings.what()));
    else
        made.perSecond = static_cast<std::uint64_t>(perSecond);
    settings.number(QStringLiteral("burst"), made.burst);
    settings.number(QStringLiteral("queue"), made.queue);
    settings.links(made);
    return settings.inflict(std::move(made));
}

// ---------------------------------------------------------------- rules and single packets

struct End {
    raft::trace::Party party = raft::trace::Party::Listed;
    std::vector<NodeId> nodes;
};

Result<End> parseEnd(QString text) // "leader", "S1+S2"
{
    End end;
    const auto party = raft::trace::partyFromString(text.toLower().toStdString());
    if (party && *party != raft::trace::Party::Listed) {
        end.party = *party;
        return end;
    }
    auto nodes = parseNodes(text.replace(QLatin1Char('+'), QLatin1Char(',')));
    if (!nodes)
        return nodes.error();
    end.nodes = std::move(*nodes);
    return end;
}

// "drop,types=append_entries,from=leader,to=S3,count=1@3s"
Result<Timed> packetRule(const QString& text)
{
    Settings settings(text, QStringLiteral("drop,types=append_entries,from=leader,to=S3,count=1@3s"));
    fault::PacketRule made;
    made.delay = raft::Duration(100'000);
    if (const auto deed = raft::trace::packetDeedFromString(settings.what().toStdString()))
        made.deed = *deed;
    else
        settings.fail(ScheduleText::tr("“%1” is not an action of a packet rule: expected drop, delay, duplicate, corrupt, reorder or hold")
                          .arg(settings.what()));
    End from, to;
    settings.read(QStringLiteral("from"), from, &parseEnd);
    settings.read(QStringLiteral("to"), to, &parseEnd);
    made.fromParty = from.party;
    made.toParty = to.party;
    made.from = std::move(from.nodes);
    made.to = std::move(to.nodes);
    QStringList types;
    settings.read(QStringLiteral("types"), types, [](const QString& names) { return Result<QStringList>(names.split(QLatin1Char('+'))); });
    for (const QString& type : types)
        made.types.push_back(type.trimmed().toStdString());
    settings.number(QStringLiteral("nth"), made.nth);
    settings.number(QStringLiteral("count"), made.count);
    settings.duration(QStringLiteral("since"), made.since);
    settings.duration(QStringLiteral("until"), made.until);
    settings.share(QStringLiteral("share"), made.ppm);
    settings.duration(QStringLiteral("delay"), made.delay);
    settings.number(QStringLiteral("packets"), made.packets);
    return settings.inflict(std::move(made));
}

// "hold:42'@3s", "reorder:42,packets=2,most=1s@3s"
Result<Timed> packet(const QString& text)
{
    using What = command::HandlePacket::What;
    static const QHash<QString, What> deeds{
        {QStringLiteral("drop"), What::Drop},       {QStringLiteral("deliver"), What::DeliverNow},
        {QStringLiteral("duplicate"), What::Duplicate}, {QStringLiteral("hold"), What::Hold},
        {QStringLiteral("release"), What::Release}, {QStringLiteral("reorder"), What::Reorder}};
    Settings settings(text, QStringLiteral("hold:42@3s"));
    const QString deed = settings.what().section(QLatin1Char(':'), 0, 0);
    const auto id = raft::packetIdFromString(settings.what().section(QLatin1Char(':'), 1).toStdString());
    command::HandlePacket made;
    settings.number(QStringLiteral("packets"), made.packets);
    settings.duration(QStringLiteral("most"), made.atMost);
    if (!id || (deed != QLatin1String("replay") && !deeds.contains(deed)))
        settings.fail(ScheduleText::tr("“%1” is not an action on a packet: expected drop, deliver, duplicate, hold, release, reorder or replay, then the packet's number, as in hold:42")
                          .arg(settings.what()));
    if (deed == QLatin1String("replay"))
        return settings.give(command::ReplayPacket{id.value_or(raft::PacketId{}).number, id.value_or(raft::PacketId{}).copies});
    made.packet = id.value_or(raft::PacketId{}).number;
    made.copies = id.value_or(raft::PacketId{}).copies;
    made.what = deeds.value(deed);
    return settings.give(std::move(made));
}

} // namespace

const std::vector<ScheduledOption>& linkOptions()
{
    static const std::vector<ScheduledOption> all{
        {"cut", "Cut one direction of a link: \"S1->S2@3s\". A flapping link: \"S3->S1,for=200ms,every=1s@1s\".", "link[,for=2s][,every=5s][@time]", &between<fault::Cut>},
        {"hold", "Hold the packets on a link until it is healed: \"S1->S2@3s\".", "link[,for=2s][,every=5s][@time]", &between<fault::Hold>},
        {"loss",
         "Drop this percentage of packets. Here and below, \"from\" and \"to\" take nodes (S1+S2) or selectors: \"5%,from=leader,for=2s@3s\".",
         "percent[,from=nodes][,to=nodes][,for=2s][@time]", &ofShare<fault::Loss>},
        {"duplicate", "Duplicate this percentage of packets.", "percent[,from=nodes][,to=nodes][,for=2s][@time]", &ofShare<fault::Duplicate>},
        {"link-delay", "Replace the delay of links. The jitter is uniform (default), exponential or normal.", "time[,jitter=5ms][,shape=normal][,from=nodes][,to=nodes][,for=2s][@time]", &delay},
        {"offset", "Add to the delay of links: \"20ms,from=S1@3s\".", "time[,from=nodes][,to=nodes][,for=2s][@time]", &offset},
        {"burst", "Drop packets in bursts. Each packet starts a burst with this probability, and ends one with the probability \"leave\".", "percent[,leave=20%][,loss=100%][,from=nodes][,to=nodes][,for=2s][@time]", &burst},
        {"corrupt", "Corrupt this percentage of packets.", "percent[,from=nodes][,to=nodes][,for=2s][@time]", &ofShare<fault::Corrupt>},
        {"reorder", "Delay this percentage of packets until later ones have overtaken them.", "percent[,packets=1][,most=100ms][,from=nodes][,to=nodes][,for=2s][@time]", &reorder},
        {"rate-limit", "Limit links to this many packets per second, with a burst size and a queue length.", "rate[,burst=1][,queue=16][,from=nodes][,to=nodes][,for=2s][@time]", &rate},
        {"rule-packet",
         "Drop, delay, duplicate, corrupt, reorder or hold the packets that match: \"drop,types=append_entries,from=leader,to=S3,count=1@3s\".",
         "action[,types=a+b][,from=nodes][,to=nodes][,nth=n][,count=n][,since=time][,until=time][,share=5%][,delay=100ms][,packets=n][,for=2s][@time]",
         &packetRule},
        {"packet", "Drop, deliver, duplicate, hold, release, reorder or replay the packet with this number: hold:42@3s.", "action:packet@time[,packets=1][,most=500ms]", &packet},
    };
    return all;
}

} // namespace cli
