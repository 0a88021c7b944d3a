// SPDX-License-Identifier: MIT
#include "raftcore/wire/decoder.h"
#include "raftcore/wire/link.h"
#include "raftcore/wire/reader.h"

namespace raft::wire {

bool isLinkMessage(const Parsed& parsed)
{
    const Value* type = parsed.body.find(BodyKey::Type);
    return type != nullptr
        && (type->text == "fragment" || type->text == "fragment_res" || type->text == "disks");
}

std::optional<Rejection> readLinkBody(const Parsed& parsed, LinkMessage& out)
{
    BodyReader in(parsed.body, bodyNames, Cause::BadField);
    const std::string_view type = in.text(BodyKey::Type);
    if (type == "fragment") {
        Fragment fragment{in.number(BodyKey::Stream),
                          in.number(BodyKey::Number),
                          in.number(BodyKey::First),
                          in.flagOrFalse(BodyKey::Done),
                          in.bytes(BodyKey::Data, BodyKey::DataBase64),
                          in.number(BodyKey::Round)};
        if (fragment.first > fragment.number)
            in.refuse(Cause::BadField, R"("first" is above "number")");
        out = std::move(fragment);
    } else if (type == "fragment_res") {
        out = FragmentReceived{in.number(BodyKey::Stream), in.number(BodyKey::Number),
                               in.number(BodyKey::Next), in.number(BodyKey::Round)};
    } else if (auto records = diskRecordsFromString(in.text(BodyKey::Known))) {
        Disks disks{std::move(*records), in.numberOr0(BodyKey::Clock), in.flagOrFalse(BodyKey::Asks),
                    in.flagOrFalse(BodyKey::Refuses)};
        if (auto founders = nodesFromString(in.has(BodyKey::Founders) ? in.text(BodyKey::Founders) : ""))
            disks.founders = std::move(*founders);
        else
            in.refuse(Cause::BadField, R"("founders" is not a list of nodes)");
        if (in.has(BodyKey::Mark))
            disks.mark = markFromString(in.text(BodyKey::Mark));
        if (in.has(BodyKey::Seen))
            disks.seen = sightingFromString(in.text(BodyKey::Seen));
        if (in.has(BodyKey::Mark) && !disks.mark)
            in.refuse(Cause::BadField, R"("mark" is not three numbers)");
        if (in.has(BodyKey::Seen) && !disks.seen)
            in.refuse(Cause::BadField, R"("seen" is not a disk, its mark and its former disks)");
        if (in.has(BodyKey::History))
            disks.history = historyFromString(in.text(BodyKey::History));
        if (in.has(BodyKey::Verdict))
            disks.verdict = verdictFromString(in.text(BodyKey::Verdict));
        if (in.has(BodyKey::History) && !disks.history)
            in.refuse(Cause::BadField, R"("history" is not eight numbers, and four for each term)");
        if (in.has(BodyKey::Verdict) && !disks.verdict)
            in.refuse(Cause::BadField, R"("verdict" is not a term, an index, and "fits" or "differs")");
        disks.packs = in.flagOrFalse(BodyKey::Packs);
        disks.isNew = in.flagOrFalse(BodyKey::New);
        disks.declines = in.flagOrFalse(BodyKey::Declines);
        disks.isOfEarlierRelease = !in.flagOrFalse(BodyKey::Keeps) || !in.flagOrFalse(BodyKey::Reminders);
        if (in.has(BodyKey::Own))
            disks.machine = {in.flagOrFalse(BodyKey::Own), in.flagOrFalse(BodyKey::Fixed)};
        if (in.has(BodyKey::ProvesAfter))
            disks.provesAfter = Term(in.number(BodyKey::ProvesAfter));
        if (auto past = in.has(BodyKey::Past) ? termStartsFromString(in.text(BodyKey::Past)) : disks.past)
            disks.past = std::move(*past);
        else
            in.refuse(Cause::BadField, R"("past" is not four numbers for each term)");
        out = std::move(disks);
    } else {
        in.refuse(Cause::BadField, R"("known" is not a list of nodes, disks and states)");
    }
    return in.rejection();
}

} // namespace raft::wire
