// SPDX-License-Identifier: MIT
#include "app/addons/outside/exam/grading.h"

#include "app/addons/outside/exam/tr.h"

namespace raft::exam {

namespace {

// Timers spoil some stagings. An attempt takes seconds in real time, and milliseconds in virtual time.
constexpr std::uint64_t maxRealAttempts = 4, maxVirtualAttempts = 8;
// A machine that is late this often will not recover during the exam.
constexpr std::uint64_t maxLateAttempts = 6;

} // namespace

Grade gradeOf(Ending ending)
{
    if (ending == Ending::Passed)
        return Grade::Passed;
    return ending == Ending::Broken || ending == Ending::Missed || ending == Ending::Stuck ? Grade::Failed
                                                                                           : Grade::NotStaged;
}

std::string_view toString(Grade grade)
{
    return grade == Grade::Passed ? "passed" : grade == Grade::Failed ? "failed" : "not-staged";
}

bool isUntried(const ItemResult& result)
{
    return result.ending == Ending::Stuck && !result.trace;
}

QString reasonOf(const ItemResult& result)
{
    if (result.ending == Ending::NoSnapshots || result.ending == Ending::NoDisks)
        return ExamText::tr("Missing feature. %1").arg(result.reason);
    return result.ending == Ending::Unlucky ? ExamText::tr("Bad luck. %1").arg(result.reason) : result.reason;
}

std::string_view causeOf(Ending ending)
{
    switch (ending) {
    case Ending::Stuck:
        return "stuck";
    case Ending::Unlucky:
        return "bad-luck";
    case Ending::NoSnapshots:
    case Ending::NoDisks:
        return "missing-feature";
    case Ending::Unreadable:
        return "unreadable";
    case Ending::Late:
        return "late";
    case Ending::OwnError:
        return "own-error";
    case Ending::Unsupported:
        return "unsupported";
    case Ending::NotCompiled:
    case Ending::Passed:
    case Ending::Broken:
    case Ending::Missed:
        break;
    }
    return {};
}

bool isExamined(Ending ending)
{
    return ending != Ending::Unreadable && ending != Ending::Late && ending != Ending::OwnError;
}

bool addAttempt(ItemResult& result, const AttemptReport& attempt, bool isRealTime)
{
    const Ending ending = attempt.ending;
    const Grade grade = gradeOf(ending);
    const std::optional<Ending> previous = result.ending;
    const bool hadFailed = result.grade == Grade::Failed;
    ++result.attempts;
    result.lateAttempts += ending == Ending::Late ? 1U : 0U;
    // An attempt that was not staged says less than an earlier failure, and a late one says less than any other.
    if (ending == Ending::Late ? !previous : grade != Grade::NotStaged || !hadFailed)
        result = {grade,  attempt.reason, attempt.trace, result.attempts, result.lateAttempts,
                  ending, attempt.missed};
    if (ending == Ending::Missed || ending == Ending::Stuck)
        return !isRealTime || hadFailed; // A busy machine may hold up a correct node without our noticing.
    if (ending == Ending::Late)
        return result.lateAttempts >= maxLateAttempts;
    // Where the persister is hidden, one unlucky attempt looks like a program without snapshots.
    if (ending == Ending::Unlucky || (ending == Ending::NoSnapshots && previous != ending))
        return result.attempts - result.lateAttempts >= (isRealTime ? maxRealAttempts : maxVirtualAttempts);
    return true;
}

} // namespace raft::exam
