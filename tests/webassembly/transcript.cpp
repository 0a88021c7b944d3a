// SPDX-License-Identifier: MIT
#include "tests/webassembly/transcript.h"

#include "raftcore/analysis/why/questions.h"
#include "raftcore/scenario/texts.h"
#include "raftcore/teaching/course/submission.h"
#include "raftcore/trace/file.h"
#include "raftcore/trace/history.h"

#include <array>
#include <cstdio>
#include <unordered_set>

namespace {

using namespace raft;
using Speak = std::function<void(const std::string&)>;

// Heartbeats repeat their sentences, and so do the variants of a lesson.
void printOnce(const std::string& line)
{
    static std::unordered_set<std::string> printed;
    if (printed.insert(line).second)
        std::puts(line.c_str());
}

void printAnswers(const ui::why::Evidence& evidence)
{
    std::vector<ui::Subject> subjects(1);
    for (const trace::NodeState& node : evidence.state.nodes)
        subjects.emplace_back(ui::EntryRef{node.id, node.log.lastIndex()});
    std::vector<ui::why::Question> asked;
    for (const ui::Subject& subject : subjects) {
        for (const ui::why::Question& question : ui::why::questionsFor(subject, evidence)) {
            if (std::find(asked.begin(), asked.end(), question) == asked.end())
                printOnce(ui::why::answerTo(asked.emplace_back(question), evidence).toText());
        }
    }
}

void printRun(const std::string& path, const scenario::Scenario& lesson, const scenario::Run& run,
              const Speak& speak)
{
    const trace::TraceStore& events = *run.lab->trace();
    std::puts(Text("run %1 %2: %3 events, hashes %4 %5, %6 violations, %7 failures")
                  .arg(path, run.report.variant, events.size(), trace::fileHash(events), events.hash(),
                       run.report.violations.size(), run.report.failures.size())
                  .toStdString()
                  .c_str());
    const index::RunIndex index = ui::indexOf(events);
    const ui::Narrator narrator = ui::narratorFor(events, index);
    trace::History history(run.lab->trace());
    for (const std::string language : {"en", "de", "zh_CN"}) {
        speak(language);
        const std::string beside = std::string(path).insert(path.rfind('/'), '/' + language);
        const auto texts = scenario::textsFromJson(contentsOf(beside), lesson);
        for (const scenario::Moment& moment : run.report.moments) {
            printOnce(scenario::filled(texts ? texts->of(moment.caption) : moment.caption, moment.names));
            printAnswers({history.stateAfter(moment.n), moment.at, events, index});
        }
        events.forEach(1, events.size(), [&narrator](const trace::Event& event) {
            const ui::Story story = narrator.tell(event);
            printOnce(story.subject + " " + story.sentence + " " + story.section);
            return true;
        });
    }
}

Result<Ok> printSolution(const scenario::Scenario& exercise)
{
    const auto assignment = course::assign(exercise, "Zoë", "zoë");
    const auto submission = assignment ? course::solve(*assignment) : assignment.error();
    if (!submission)
        return submission.error();
    std::puts(course::toJson(*submission).c_str());
    const course::Grade grade = course::grade(exercise, *submission, "zoë");
    printOnce(
        Text("grade %1, seed %2: %3").arg(exercise.title, assignment->options.seed, toString(grade.verdict)));
    return Ok{};
}

Result<Ok> printLesson(const std::string& path, const Speak& speak)
{
    const auto lesson = scenario::fromJson(contentsOf(path), path);
    if (!lesson)
        return lesson.error();
    std::vector<std::string> variants{std::string(scenario::standard)};
    for (const scenario::Variant& variant : lesson->variants)
        variants.push_back(variant.name);
    for (const std::string& variant : variants) {
        const auto run = scenario::run(*lesson, variant);
        if (!run)
            return run.error();
        printRun(path, *lesson, *run, speak);
    }
    return lesson->exercise ? printSolution(*lesson) : Ok{};
}

} // namespace

std::string contentsOf(const std::string& path)
{
    std::string bytes;
    if (std::FILE* file = std::fopen(path.c_str(), "rb")) {
        std::array<char, 4'096> block{};
        while (std::feof(file) == 0 && std::ferror(file) == 0)
            bytes.append(block.data(), std::fread(block.data(), 1, block.size(), file));
        std::fclose(file);
    }
    return bytes;
}

int printTranscript(const std::vector<std::string>& paths, const Speak& speak)
{
    for (const std::string& path : paths) {
        if (const auto printed = printLesson(path, speak); !printed) {
            std::fprintf(stderr, "%s\n", printed.error().message.c_str());
            return 1;
        }
    }
    return 0;
}
