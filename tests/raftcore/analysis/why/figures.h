// SPDX-License-Identifier: MIT
#pragma once

#include "raftcore/analysis/index/runindex.h"
#include "raftcore/analysis/narration/narrator.h"
#include "raftcore/analysis/why/answer.h"
#include "raftcore/trace/clusterstate.h"

#include <QRegularExpression>
#include <QSet>

#include <algorithm>

namespace ui::test {

// The reasons, and the sentences of the verdict and the advice, that an answer has more than once.
inline QStringList repeatedLines(const why::Answer& answer)
{
    static const QRegularExpression betweenSentences(QStringLiteral(R"((?<=\.) )"));
    QStringList lines = QString(answer.verdict).split(betweenSentences)
        + QString(answer.help).split(betweenSentences, Qt::SkipEmptyParts);
    for (const why::Reason& reason : answer.reasons)
        lines << reason.sentence;
    QStringList repeated;
    for (qsizetype i = 0; i < lines.size(); ++i) {
        if (lines.indexOf(lines[i]) < i)
            repeated << lines[i];
    }
    return repeated;
}

// Reads an answer as a person would, and checks its figures and patterns against the index of a run that ends at
// the playhead. It uses none of Why's code.
class FigureCheck {
public:
    FigureCheck(const why::Answer& answer, const raft::index::RunIndex& run,
                const raft::trace::ClusterState& state, raft::Time playhead)
        : m_answer(answer)
        , m_text(answer.toText())
        , m_run(run)
        , m_timeline(run.timeline())
        , m_state(state)
        , m_playhead(playhead)
    {
        checkElections();
        checkLeaders();
        checkWaiting();
        checkOrder();
        wrong << repeatedLines(answer);
        checkTimes();
    }

    QStringList checked; // the kinds of statements that the answer makes
    QStringList wrong;

private:
    using Match = QRegularExpressionMatch;
    using Mark = raft::index::ElectionMark;

    template <class Test>
    void check(const char* kind, const char* pattern, Test isTrue)
    {
        static QHash<const char*, QRegularExpression> compiled;
        if (!compiled.contains(pattern))
            compiled.insert(pattern, QRegularExpression(QString::fromUtf8(pattern)));
        for (const Match& match : compiled[pattern].globalMatch(m_text)) {
            checked << QLatin1String(kind);
            if (!isTrue(match))
                wrong << match.captured();
        }
    }

    static raft::NodeId node(const Match& match, int group)
    {
        return raft::NodeId(match.captured(group).toStdString());
    }
    static raft::Term term(const Match& match, int group)
    {
        return raft::Term(match.captured(group).toULongLong());
    }
    static QString clock(raft::Time time) { return text::clock(time); }
    bool measures(const QString& said, raft::Duration measured)
    {
        m_measured << said;
        return said == QString(text::duration(measured));
    }
    [[nodiscard]] bool hasMark(const raft::NodeId& who, raft::Term of, const QString& at, bool won) const
    {
        return std::ranges::any_of(m_timeline.elections(), [&](const Mark& mark) {
            return mark.node == who && mark.term == of && mark.won == won && clock(mark.at) == at;
        });
    }

    void checkElections()
    {
        const auto& elections = m_timeline.leadership().elections();
        check("won", R"((S\d) won the election for term (\d+) at ([\d.]+ s))",
              [&](const Match& m) { return hasMark(node(m, 1), term(m, 2), m.captured(3), true); });
        check("started", R"((S\d) started an election for term (\d+) at ([\d.]+ s))",
              [&](const Match& m) { return hasMark(node(m, 1), term(m, 2), m.captured(3), false); });
        check("split",
              R"(The vote is split between ([^.]+)\. They became candidates for term (\d+) within (.+?) of)",
              [&](const Match& m) {
                  std::vector<raft::Time> starts;
                  for (const Mark& mark : m_timeline.elections()) {
                      if (mark.term == term(m, 2) && m.captured(1).contains(QString(text::of(mark.node))))
                          starts.push_back(mark.at);
                  }
                  return elections.at(term(m, 2)).isSplit() && std::ssize(starts) > 1
                      && measures(m.captured(3), starts.back() - starts.front());
              });
        check("rivals",
              R"(compete for the same votes\. They became candidates for term (\d+) within (.+?) of)",
              [&](const Match& m) {
                  m_measured << m.captured(2);
                  return elections.at(term(m, 1)).isSplit();
              });
        check("no winner", R"((\d+) terms have begun since ([\d.]+ s), and none has had a leader)",
              [&](const Match& m) {
                  auto election = elections.rbegin();
                  for (int i = 1; i < m.captured(1).toInt() && !election->second.hasLeader; ++i)
                      ++election;
                  return !election->second.hasLeader && clock(election->second.begun) == m.captured(2);
              });
        check("too slow", R"(Elections take longer than the election timeout)", [&](const Match&) {
            const raft::Time since =
                m_timeline.faults().empty() ? raft::Time() : m_timeline.faults().back().from;
            return !elections.rbegin()->second.hasLeader || elections.rbegin()->second.begun <= since;
        });
    }

    void checkLeaders()
    {
        const auto& reigns = m_timeline.leadership().reigns();
        const auto committer = m_timeline.committers().back().leader;
        check("cannot commit", R"((S\d) cannot commit, because)",
              [&](const Match& m) { return committer != node(m, 1); });
        check("can commit", R"((S\d) can still commit)",
              [&](const Match& m) { return committer == node(m, 1); });
        check("unstable", R"(Leaders have stepped down (\d+) times since ([\d.]+ s))", [&](const Match& m) {
            std::vector<raft::Time> ends;
            for (const raft::index::Reign& reign : reigns) {
                if (reign.to)
                    ends.push_back(*reign.to);
            }
            std::ranges::sort(ends, std::greater());
            const std::size_t count = m.captured(1).toULong();
            return count >= 3 && count <= ends.size() && clock(ends[count - 1]) == m.captured(2);
        });
        check("deaf", R"((S\d) and (S\d) cannot hear each other)", [&](const Match& m) {
            const auto isBlocked = [&](int from, int to) {
                return m_state.isCut(node(m, from), node(m, to))
                    || m_state.isHeld(node(m, from), node(m, to));
            };
            return isBlocked(1, 2) && isBlocked(2, 1);
        });
        check("one heartbeat", R"(Heartbeats are (.+?) apart, so losing one leaves a gap of (.+?), and)",
              [&](const Match& m) {
                  const raft::Duration interval = m_state.tuning.heartbeatInterval;
                  return measures(m.captured(1), interval) && measures(m.captured(2), 2 * interval)
                      && 2 * interval > m_state.tuning.electionTimeoutMin
                      && m_run.statistics().packets.lostTotal() > 0;
              });
    }

    void checkWaiting()
    {
        check("waiting", R"(has had no reply for ([\d.]+ \S*s)\.)", [&](const Match& m) {
            const std::uint64_t n = std::get<EventRef>(m_answer.question.about).n;
            return measures(m.captured(1), m_playhead - m_run.events().timeOf(n));
        });
        check("back-off", R"(that (S\d) shares with it, (S\d) has gone back from index (\d+) to (\d+))",
              [&](const Match& m) {
                  const auto& progress = m_state.node(node(m, 2))->progress;
                  const auto peer = std::ranges::find(progress, node(m, 1), &raft::trace::ProgressView::peer);
                  const auto rejections =
                      m_run.statistics().packetsByKind.at(raft::MessageKind::EntriesRejected).delivered;
                  return peer->next.value() == m.captured(4).toULong() + 1
                      && m.captured(3).toULong() - m.captured(4).toULong() <= rejections;
              });
    }

    // What is told as earlier, later or at the same time must be so.
    void checkOrder()
    {
        using std::chrono::milliseconds, std::chrono::round;
        const auto seconds = [](const Match& m, int group) { return m.captured(group).toDouble(); };
        const auto& reigns = m_timeline.leadership().reigns();
        check("before", R"(([\d.]+) s\.[^:\n]* Before that: (.+?)\.(?: |\n))", [&](const Match& m) {
            static const QRegularExpression time(QStringLiteral(R"((\d+\.\d{3}) s)"));
            bool isEarlier = true;
            for (const Match& each : time.globalMatch(m.captured(2)))
                isEarlier = isEarlier && seconds(each, 1) <= seconds(m, 1);
            return isEarlier;
        });
        check("predecessor", R"((S\d) won the election for term (\d+))", [&](const Match& m) {
            const auto own = std::ranges::find(reigns, term(m, 2), &raft::index::Reign::term);
            return own == reigns.begin() || std::prev(own)->to.value_or(own->from) <= own->from
                || m_text.contains(u"overlapped");
        });
        check("overlap", R"(The two leaders, (S\d) and (S\d), overlapped for (.+?s)\.)", [&](const Match& m) {
            const auto overlaps = [&](const raft::index::Reign& old, const raft::index::Reign& next) {
                return old.leader == node(m, 1) && next.leader == node(m, 2) && old.to > next.from
                    && (measures(m.captured(3), round<milliseconds>(*old.to) - round<milliseconds>(next.from))
                        || measures(m.captured(3), *old.to - next.from));
            };
            return std::ranges::adjacent_find(reigns, overlaps) != reigns.end();
        });
        check("comeback", R"(out of touch with (S\d) until ([\d.]+) s, .+? saw that term at (([\d.]+) s))",
              [&](const Match& m) {
                  return seconds(m, 2) <= seconds(m, 4)
                      && std::ranges::any_of(reigns, [&](const raft::index::Reign& reign) {
                             return reign.leader == node(m, 1) && reign.to
                                 && clock(*reign.to) == m.captured(3);
                         });
              });
        check("first commit", R"(S\d committed entry (\d+) at ([\d.]+ s))", [&](const Match& m) {
            const auto& commits = m_timeline.commits();
            std::size_t first = 0;
            while (first < commits.size() && commits[first].index.value() < m.captured(1).toULongLong())
                ++first;
            return first < commits.size() && clock(commits[first].at) == m.captured(2);
        });
        check("reply",
              R"(committed entry \d+ at ([\d.]+) s, [^.]+\. S\d (?:replied|learned) \D*at ([\d.]+) s)",
              [&](const Match& m) { return seconds(m, 1) <= seconds(m, 2); });
    }

    // Each time in the verdict is that of an event. Each duration is a setting, was measured, or is called an estimate.
    void checkTimes()
    {
        QString settings;
        const raft::RaftTuning& tuning = m_state.tuning;
        for (const raft::Duration each :
             {tuning.heartbeatInterval, tuning.electionTimeoutMin, tuning.electionTimeoutMax})
            settings += u' ' + QString(text::duration(each)) + u' '
                + QString(text::duration(each / 2)); // by a fast clock
        for (const raft::index::FaultSpan& span : m_timeline.faults())
            settings += u' ' + QString(Narrator::fault(span.fault));
        m_text = m_answer.verdict;
        // The index does not have this figure, which the node itself has measured and recorded.
        static const QRegularExpression silence(QStringLiteral(R"(election timer ran for ([\d.]+ \S*s))"));
        m_measured << silence.match(m_text).captured(1);
        check("time", R"(\d+\.\d{3} s)", [&](const Match& m) {
            const raft::Time said(m.captured().remove(u'.').chopped(2).toLongLong() * 1'000);
            const std::uint64_t n = m_run.events().firstAtOrAfter(said - raft::Duration(500));
            return n <= m_run.size() && m_run.events().timeOf(n) < said + raft::Duration(1'000);
        });
        check("duration", R"((estimated )?(?<![\d.])(\d+(?:\.\d{1,2})? (?:µs|ms|s))\b)", [&](const Match& m) {
            return m.capturedLength(1) > 0 || m_measured.contains(m.captured(2))
                || settings.contains(u' ' + m.captured(2));
        });
    }

    const why::Answer& m_answer;
    QString m_text;
    const raft::index::RunIndex& m_run;
    const raft::index::Timeline& m_timeline;
    const raft::trace::ClusterState& m_state;
    raft::Time m_playhead;
    QSet<QString> m_measured;
};

} // namespace ui::test
