// SPDX-License-Identifier: MIT
// All that the add-ons bring to the window.
#include "app/addons/export/window/toolactions.h"
#include "app/addons/import/window/logopener.h"
#include "app/addons/outside/diagnosis/failure.h"
#include "app/addons/outside/options/outsideoptions.h"
#include "app/addons/outside/window/outsidecontroller.h"
#include "app/addons/outside/window/outsidestart.h"
#include "app/support/windowusage.h"

#include <QCoreApplication>

namespace app {

namespace {

class AllAddons : public WindowAddons {
public:
    explicit AllAddons(const WindowParts& parts) : m_outside(parts), m_logs(parts)
    {
        declareExportsForOtherTools(parts);
    }

    void start(const std::any& added) override
    {
        if (const auto* program = std::any_cast<OutsideStart>(&added))
            m_outside.start(program->options, program->exam);
    }
    void retranslate() override { m_outside.refresh(); }

private:
    OutsideController m_outside;
    LogOpener m_logs;
};

void extendWindow()
{
    ui::why::diagnoser() = addon::diagnosis::diagnoserOfPrograms();
    windowUsageExtension() = addOutsideUsage;
    extensions() = {.readOptions = readOutsideStart,
                    .attach = [](const WindowParts& parts) -> std::unique_ptr<WindowAddons> {
                        return std::make_unique<AllAddons>(parts);
                    },
                    .phrases = phrasesOfExports()};
}

} // namespace

Q_COREAPP_STARTUP_FUNCTION(extendWindow)

} // namespace app
