// SPDX-License-Identifier: MIT
#include "raftcore/analysis/narration/commandtext.h"

#include "raftcore/analysis/narration/datacenterwords.h"
#include "raftcore/analysis/narration/narrator.h"
#include "raftcore/analysis/narration/rules.h"
#include "raftcore/analysis/narration/settings.h"
#include "raftcore/analysis/narration/text.h"
#include "raftcore/trace/datacenterjson.h"
#include "raftcore/trace/jsonin.h"
#include "raftcore/trace/jsonlines.h"

#include <map>

namespace ui {

using namespace raft;
namespace fault = raft::trace::fault;

namespace {

// "the packet “AppendEntries” from S3 to S4"; nothing where it is not known. Most packets were sent a moment before.
Text packetIn(const trace::TraceStore& run, std::uint64_t number, std::uint64_t n)
{
    constexpr std::uint64_t stretch = 4'096;
    Text found;
    for (std::uint64_t end = n; end > 1 && found.isEmpty(); end = end > stretch ? end - stretch : 1) {
        run.forEach(end > stretch ? end - stretch : 1, end - 1, [&](const trace::Event& event) {
            const auto* sent = std::get_if<trace::PacketSent>(&event.body);
            if (sent && sent->id.number == number)
                found = Narrator::tr("the packet “%1” from %2 to %3", "you drop …").arg(Narrator::messageName(kindOf(sent->msg)), text::of(event.node), text::of(sent->to));
            return found.isEmpty();
        });
    }
    return found;
}

// Its members; what is left out is as usual.
class Given {
public:
    Given(const trace::Json& object, const trace::TraceStore* run, std::uint64_t n) : m_object(object), m_run(run), m_n(n) {}

    template <class T>
    T value(std::string_view name, T usual = {}) const
    {
        trace::JsonIn in;
        in.lenient([&] { in.member(m_object, name, usual); });
        return usual;
    }
    NodeId node(std::string_view name = "node") const { return value<NodeId>(name); }
    Text name(std::string_view name = "node") const { return nameOrRole(node(name)); }
    Text number(std::string_view name) const { return text::of(value<std::uint64_t>(name)); }
    Text client() const { return text::plain(value<std::string>("client", "you"), 40); }
    bool isOn() const { return value("on", true); }
    Text packet() const
    {
        const Text known = m_run ? packetIn(*m_run, value<std::uint64_t>("packet"), m_n) : Text();
        if (!known.isEmpty())
            return known;
        return Narrator::tr("packet %1", "you drop …").arg(toString(PacketId{value<std::uint64_t>("packet"), static_cast<std::uint8_t>(value<std::uint64_t>("copies"))}));
    }
    std::optional<trace::FaultBegan> healed() const { return m_run ? faultsOf(*m_run)(value<trace::FaultId>("id"), m_n) : std::nullopt; }
    trace::DataCenters dataCenters() const
    {
        trace::JsonIn in;
        trace::DataCenters centers;
        readDataCenters(in, m_object, centers);
        return centers;
    }
    // Whom a client asks, where somebody was named.
    Text at(const Text& words) const { return node().isEmpty() ? words : Narrator::tr("%1 at %2", "what you do, at a node").arg(words, name()); }

private:
    const trace::Json& m_object;
    const trace::TraceStore* m_run;
    std::uint64_t m_n;
};

Text handOn(const Given& x)
{
    const std::string what = x.value<std::string>("what");
    const Text packet = x.packet();
    if (what == "drop")
        return Narrator::tr("drop %1", "you …, a packet").arg(packet);
    if (what == "deliver-now")
        return Narrator::tr("deliver %1 immediately", "you …, a packet").arg(packet);
    if (what == "duplicate")
        return Narrator::tr("duplicate %1", "you …, a packet").arg(packet);
    if (what == "hold")
        return Narrator::tr("hold %1", "you …, a packet").arg(packet);
    if (what == "release")
        return Narrator::tr("release %1", "you …, a packet").arg(packet);
    return Narrator::tr("let other packets overtake %1", "you …, a packet").arg(packet);
}

Text injecting(const Given& x)
{
    const Text deed = Narrator::deed(x.value<trace::Fault>("fault"));
    const trace::Repeat timing{0, x.value<Duration>("lastsUs"), x.value<Duration>("everyUs"), 0, x.value<std::uint64_t>("times")};
    return timing == trace::Repeat{} ? deed : Text("%1 (%2)").arg(deed, repeatText(timing));
}

Text healing(const Given& x)
{
    const auto began = x.healed();
    if (began && began->repeat && began->repeat->id == x.value<trace::FaultId>("id")) // Its latest round may be over.
        return Narrator::tr("stop a repeating fault (%1)", "you …; for 2 s every 5 s").arg(repeatText(*began->repeat));
    return began ? Narrator::mending(began->fault) : Narrator::tr("heal fault number %1").arg(x.number("id"));
}

Text appending(const Given& x)
{
    const auto entries = x.value<std::vector<std::string>>("entries");
    return x.at(entries.size() == 1 ? Narrator::tr("append %1", "you …").arg(text::data(entries.front()))
                                    : Narrator::tr("append %n entries", "you …", static_cast<int>(entries.size())));
}

Text streaming(const Given& x)
{
    const double perSecond = x.value<double>("perSecond");
    return perSecond > 0 ? x.at(Narrator::tr("append %1 entries per second", "you …").arg(Text::shortDecimal(perSecond, 3, Text::Digits::Grouped)))
                         : Narrator::tr("stop the stream of entries", "you …");
}

Text changing(const Given& x)
{
    Configuration wanted;
    wanted.voters = x.value<std::vector<NodeId>>("voters");
    wanted.learners = x.value<std::vector<NodeId>>("learners");
    return Narrator::tr("change the membership: %1", "you …").arg(Narrator::members(wanted));
}

Text tuning(const Given& x)
{
    const Text settings = settingsText(x.value<RaftTuning>("tuning"), x.value<std::vector<std::string>>("only"));
    return x.node().isEmpty() ? Narrator::tr("change the settings of all nodes: %1", "you …").arg(settings)
                              : Narrator::tr("change the settings of %1: %2", "you …").arg(x.name(), settings);
}

Text switching(const Given& x)
{
    const std::string name = x.value<std::string>("rule");
    const auto rule = ruleFromString(name);
    const Text title = rule ? rules::title(*rule) : text::plain(name);
    if (rule && isChange(*rule))
        return rules::wordsOfChanging(*rule, x.isOn(), x.node());
    if (!x.node().isEmpty())
        return (x.isOn() ? Narrator::tr("turn on the rule “%1” for %2", "you …") : Narrator::tr("turn off the rule “%1” for %2", "you …")).arg(title, x.name());
    return x.isOn() ? Narrator::tr("turn on the rule “%1”").arg(title) : Narrator::tr("turn off the rule “%1”").arg(title);
}

Text moving(const Given& x)
{
    const std::string what = x.value<std::string>("what");
    if (what == "restart")
        return Narrator::tr("crash and restart %1", "you …").arg(x.name());
    if (what == "stall-disk")
        return Narrator::deed(fault::StallDisk{x.node()});
    if (what == "late-message")
        return Narrator::tr("send %1 again", "you …, a packet").arg(x.packet());
    const Text words = what == "election" ? Narrator::tr("let %1 stand for election and reach %2", "you …")
        : what == "read"                  ? Narrator::tr("let %1 serve a read and reach %2", "you …")
        : what == "write"                 ? Narrator::tr("let %1 take a write and reach %2", "you …")
                                          : Narrator::tr("let %1 send a heartbeat and reach %2", "you …");
    return words.arg(x.name(), text::nodes(x.value<std::vector<NodeId>>("reaches")));
}

using Sentence = Text (*)(const Given&);
const std::map<std::string_view, Sentence> sentences{
    {"start", [](const Given& x) { return Narrator::tr("restart %1", "you …").arg(x.name()); }},
    {"kill", [](const Given& x) { return Narrator::deed(fault::Down{x.node()}); }},
    {"kill-leader", [](const Given&) { return Narrator::tr("kill the leader", "you …"); }},
    {"pause-node", [](const Given& x) { return Narrator::deed(fault::Pause{x.node()}); }},
    {"resume-node", [](const Given& x) { return Narrator::tr("resume %1", "you …").arg(x.name()); }},
    {"time-out", [](const Given& x) { return Narrator::tr("make the election timer of %1 expire", "you …").arg(x.name()); }},
    {"pin-timeout", [](const Given& x) { return Narrator::tr("set the next election timeout of %1 to %2", "you …").arg(x.name(), text::duration(x.value<Duration>("timeoutUs"))); }},
    {"inflict", injecting},
    {"heal", healing},
    {"heal-same", [](const Given& x) { return Narrator::mending(x.value<trace::Fault>("fault")); }},
    {"start-all", [](const Given&) { return Narrator::tr("restart all nodes that are down", "you …"); }},
    {"heal-all", [](const Given&) { return Narrator::tr("heal all faults", "you …"); }},
    {"cut-link", [](const Given& x) {
         return x.isOn() ? Narrator::deed(fault::Cut{{x.node("from")}, {x.node("to")}}) : Narrator::tr("restore the link from %1 to %2", "you …").arg(x.name("from"), x.name("to"));
     }},
    {"hold-link", [](const Given& x) {
         return x.isOn() ? Narrator::deed(fault::Hold{{x.node("from")}, {x.node("to")}}) : Narrator::tr("release the packets from %1 to %2", "you …").arg(x.name("from"), x.name("to"));
     }},
    {"packet", handOn},
    {"replay-packet", [](const Given& x) { return Narrator::tr("send %1 again", "you …, a packet").arg(x.packet()); }},
    {"append", appending},
    {"range", [](const Given& x) {
         return x.at(x.value<std::uint64_t>("to") == 0 ? Narrator::tr("read the entries from %1 to the end", "you …").arg(x.number("from"))
                                                       : Narrator::tr("read entries %1 to %2", "you …").arg(x.number("from"), x.number("to")));
     }},
    {"stream", streaming},
    {"read", [](const Given& x) { return x.at(Narrator::tr("send the read %1", "you …, a question").arg(text::data(x.value<std::string>("query")))); }},
    {"client", [](const Given& x) { return Narrator::tr("set up the client “%1”", "you …").arg(x.client()); }},
    {"retry", [](const Given& x) { return x.at(Narrator::tr("retry request %1 of “%2”", "you …").arg(x.number("serial"), x.client())); }},
    {"give-up", [](const Given& x) { return Narrator::tr("make “%1” stop waiting for the reply to request %2", "you …").arg(x.client(), x.number("serial")); }},
    {"add", [](const Given& x) { return x.node().isEmpty() ? Narrator::tr("add a node", "you …") : Narrator::tr("add node %1", "you …").arg(x.name()); }},
    {"change-members", changing},
    {"abort-change", [](const Given&) { return Narrator::tr("cancel the membership change", "you …"); }},
    {"transfer", [](const Given& x) {
         return x.node("to").isEmpty() ? Narrator::tr("transfer leadership to the most up-to-date voter", "you …") : Narrator::tr("transfer leadership to %1", "you …").arg(x.name("to"));
     }},
    {"abort-transfer", [](const Given&) { return Narrator::tr("cancel the leadership transfer", "you …"); }},
    {"snapshot", [](const Given& x) { return Narrator::tr("make %1 take a snapshot", "you …").arg(x.name()); }},
    {"forget-leader", [](const Given& x) { return Narrator::tr("make %1 forget its leader", "you …").arg(x.name()); }},
    {"force-recovery", [](const Given& x) {
         return x.node().isEmpty() ? Narrator::tr("force recovery from the most up-to-date log, losing any committed entries that it lacks", "you …")
                                   : Narrator::tr("force recovery from the log of %1, losing any committed entries that it lacks", "you …").arg(x.name());
     }},
    {"elections-by-hand", [](const Given& x) { return x.isOn() ? Narrator::tr("turn on elections by hand", "you …") : Narrator::tr("turn off elections by hand", "you …"); }},
    {"tune", tuning},
    {trace::DataCenters::word, [](const Given& x) { return scene::deedOf(x.dataCenters()); }},
    {"rule", switching},
    {"move", moving},
    {"note", [](const Given& x) { return Narrator::tr("note: %1").arg(text::plain(x.value<std::string>("text"))); }},
};

} // namespace

Text deedOf(std::string_view command, const trace::TraceStore* run, std::uint64_t n)
{
    const Result<trace::JsonLines> lines = trace::JsonLines::parse(command);
    if (!lines || !lines->root().IsObject())
        return {};
    const Given given(lines->root(), run, n);
    const auto sentence = sentences.find(given.value<std::string>("do"));
    return sentence == sentences.end() ? Text() : sentence->second(given);
}

std::vector<std::string> fieldsTunedAt(const trace::TraceStore& run, const trace::Event& event)
{
    trace::Event before;
    for (std::uint64_t n = event.n; n > 1 && run.read(n - 1, before) && before.t == event.t; --n) {
        if (const auto* given = std::get_if<trace::CommandGiven>(&before.body)) {
            const Result<trace::JsonLines> lines = trace::JsonLines::parse(given->command);
            return lines && lines->root().IsObject() ? Given(lines->root(), &run, n).value<std::vector<std::string>>("only") : std::vector<std::string>();
        }
    }
    return {};
}

Text deedAt(Time at, std::string_view command, const trace::TraceStore* run)
{
    const std::uint64_t n = run ? run->firstAtOrAfter(at + Duration(1)) : 0;
    return Narrator::tr("At %1 you %2.", "an instant, what you did then").arg(text::clock(at), deedOf(command, run, n));
}

} // namespace ui
