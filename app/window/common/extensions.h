// SPDX-License-Identifier: MIT
#pragma once

#include "raftcore/consensus/result.h"

#include <any>
#include <memory>
#include <vector>

namespace app {

class CommandLine;
class Exporter;
class FileOpener;
class LessonController;
struct StartOptions;
struct WindowContext;

// What add-ons may work with. All of it outlives them.
struct WindowParts {
    const WindowContext& context;
    LessonController& lessons;
    FileOpener& opener;
    Exporter& exporter;
};

// The add-ons' controllers and actions in one window.
class WindowAddons {
public:
    virtual ~WindowAddons() = default;
    virtual void start(const std::any&) { } // with StartOptions::added
    virtual void retranslate() { }
};

// What add-ons bring to the window. They fill it in when the application starts.
struct Extensions {
    raft::Result<> (*readOptions)(const CommandLine&, StartOptions&) = [](const CommandLine&, StartOptions&) {
        return raft::Result<>(raft::Ok{});
    };
    std::unique_ptr<WindowAddons> (*attach)(const WindowParts&) = [](const WindowParts&) {
        return std::make_unique<WindowAddons>();
    };
    std::vector<std::pair<std::string, const char*>> phrases; // by which the palette finds their actions
};

inline Extensions& extensions()
{
    static Extensions added;
    return added;
}

} // namespace app
