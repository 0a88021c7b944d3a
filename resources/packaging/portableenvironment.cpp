// SPDX-License-Identifier: MIT
// Only the portable window links this library. Its copies of fontconfig and libxkbcommon can be told where their data
// is only through environment variables, and they read some of these long after the start. Real variables would reach
// Go, ffmpeg and every other program that the window starts. So this library answers getenv() in the window's process,
// and leaves the environment as the user made it.
#include <algorithm>
#include <array>
#include <filesystem>
#include <string>
#include <string_view>

#include <dlfcn.h>

namespace {

struct Variable {
    std::string_view name;
    std::string value; // An empty value hides the variable.
};

using Variables = std::array<Variable, 5>;

Variables archiveVariables()
{
    static const char inThisLibrary = 0;
    Dl_info library{};
    ::dladdr(&inThisLibrary, &library);
    const std::filesystem::path share = std::filesystem::path(library.dli_fname).parent_path() / "../share";
    return {{{.name = "FONTCONFIG_FILE", .value = share / "fontconfig/fonts.conf"},
             {.name = "XKB_CONFIG_ROOT", .value = share / "X11/xkb"},
             {.name = "XLOCALEDIR", .value = share / "X11/locale"},
             // A plugin of the desktop's Qt would abort ours.
             {.name = "QT_PLUGIN_PATH", .value = {}},
             {.name = "QT_QPA_PLATFORM_PLUGIN_PATH", .value = {}}}};
}

char* lookUp(const char* name)
{
    // These are never destroyed, because other libraries still ask while the process ends.
    static Variables& variables = *new Variables(archiveVariables());
    static const auto systemGetenv = reinterpret_cast<char* (*)(const char*)>(::dlsym(RTLD_NEXT, "getenv"));
    auto* const found = std::ranges::find(variables, std::string_view(name), &Variable::name);
    if (found == variables.end())
        return systemGetenv(name);
    return found->value.empty() ? nullptr : found->value.data();
}

} // namespace

extern "C" char* getenv(const char* name) noexcept
{
    return lookUp(name);
}

// It differs from getenv() only in a program that runs with another user's rights, which the window never does.
extern "C" char* secure_getenv(const char* name) noexcept
{
    return lookUp(name);
}
