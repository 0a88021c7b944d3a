// SPDX-License-Identifier: MIT
#include "ui/faults/faultkinds.h"

#include "raftcore/cluster/commands/verbs.h"
#include "raftcore/analysis/narration/narrator.h"
#include "ui/faults/tr.h"

#include <QHash>

#include <algorithm>
#include <ranges>

namespace ui::faults {

using raft::cluster::Parameter;
using raft::cluster::Verb;

namespace {

QString choiceLabel(std::string_view word)
{
    if (raft::trace::crashPointFromString(word))
        return Narrator::crashPoint(word);
    const QHash<QByteArray, QString> labels{{"uniform", Tr::tr("uniform")},
                                            {"exponential", Tr::tr("exponential")},
                                            {"normal", Tr::tr("normal")},
                                            {"drop", Tr::tr("drop")},
                                            {"delay", Tr::tr("delay")},
                                            {"duplicate", Tr::tr("duplicate")},
                                            {"corrupt", Tr::tr("corrupt")},
                                            {"reorder", Tr::tr("reorder")},
                                            {"hold", Tr::tr("hold")},
                                            {"ahead", Tr::tr("ahead", "a clock")},
                                            {"behind", Tr::tr("behind", "a clock")}};
    const QString plain = QString::fromUtf8(word);
    return labels.value(plain.toUtf8(), plain);
}

Field fieldFor(const Parameter& parameter)
{
    using Kind = Parameter::Kind;
    constexpr std::uint64_t million = 1'000'000;
    const Kind kind = parameter.kind;
    Field field{Verb::tr(parameter.label),
                Field::Kind::Count,
                parameter.suggested,
                parameter.least,
                kind == Kind::ClockRate ? parameter.most : std::min(parameter.most, million),
                Verb::tr(parameter.zero)};
    if (parameter.namesNodes()) {
        field.kind = std::string_view(parameter.field) == "*" ? Field::Kind::Node : Field::Kind::End;
        field.who = parameter.selector ? raft::NodeId(parameter.selector) : raft::NodeId();
    } else if (kind == Kind::Share || kind == Kind::ClockRate) {
        field.kind = Field::Kind::Share;
    } else if (kind == Kind::Time || kind == Kind::SignedTime) {
        field.kind = Field::Kind::Time;
        field.most = 60 * million;
    } else if (kind == Kind::PacketRate) {
        field.kind = Field::Kind::Rate;
    } else if (parameter.choices) {
        field.kind = Field::Kind::Choice;
        if (kind == Kind::Words)
            field.choices << Tr::tr("any");
        for (const std::string_view word : parameter.choices())
            field.choices << choiceLabel(word);
    }
    return field;
}

raft::trace::Fault faultFrom(const Verb& verb, const std::vector<Answer>& answers)
{
    raft::cluster::Command made = verb.blank();
    std::size_t next = 0;
    for (const Parameter& parameter : verb.parameters) {
        if (!parameter.label)
            continue;
        const Answer& answer = answers.at(next++);
        if (parameter.namesNodes())
            parameter.setNodes(made,
                               answer.party == raft::trace::Party::Listed
                                   ? answer.nodes
                                   : std::vector{raft::NodeId(toString(answer.party))});
        else if (parameter.kind != Parameter::Kind::Words)
            parameter.setNumber(made, answer.number);
        else if (answer.number > 0)
            parameter.setText(made, std::string(parameter.choices().at(answer.number - 1)));
    }
    return faultBegunBy(made).value_or(raft::trace::Fault());
}

} // namespace

std::vector<FaultKind> allFaultKinds()
{
    std::vector<FaultKind> kinds;
    for (const Verb& verb : raft::cluster::verbsAndVariants()) {
        const auto fields = verb.parameters | std::views::filter(&Parameter::label)
            | std::views::transform(fieldFor) | std::ranges::to<std::vector<Field>>();
        const auto begun = faultBegunBy(verb.blank());
        if (begun && !fields.empty())
            kinds.push_back(
                {QString::fromUtf8(raft::cluster::findVerb(verb.name) ? whatOf(*begun) : verb.name),
                 verb.title(), verb.help(), fields,
                 [&verb](const std::vector<Answer>& answers) { return faultFrom(verb, answers); }});
    }
    return kinds;
}

} // namespace ui::faults
