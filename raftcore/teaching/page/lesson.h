// SPDX-License-Identifier: MIT
#pragma once

#include "raftcore/scenario/texts.h"
#include "raftcore/teaching/course/exercise.h"
#include "raftcore/teaching/page/film.h"

namespace raft::page {

// One variant of a lesson at its end, or an exercise where the student takes over.
struct StagedLesson {
    std::unique_ptr<cluster::Lab> lab;
    std::vector<scenario::Moment> moments{};
    std::unique_ptr<course::Assignment> assignment{};
    Value story{};                   // the texts and captions, as resources/page/film.js describes them
    std::vector<std::string> goal{}; // the words of its parts
    ui::text::NodeNames names{};

    [[nodiscard]] Stops stops() const;
};

struct Student {
    std::string id, normalized;
};

Result<StagedLesson> stage(const scenario::Scenario& lesson, const scenario::Texts& texts,
                           const std::string& variant, const Student& student = {});

} // namespace raft::page
