// SPDX-License-Identifier: MIT
#include "app/support/console.h"
#include "app/window/common/languages.h"
#include "app/window/common/startoptions.h"
#include "app/window/endsignals.h"
#include "app/window/common/storesettings.h"
#include "app/window/layout/onscreen.h"
#include "app/window/mainwindow.h"
#include "app/window/searchpath.h"
#include "raftcore/platform/process.h"
#include "raftcore/platform/supervisor.h"
#include "raftcore/storage/clusterdirectory.h"
#include "ui/theme/icons.h"
#include "ui/theme/thememanager.h"
#include "ui/theme/wheelguard.h"

#include <QApplication>
#include <QDirIterator>
#include <QFile>
#include <QFontDatabase>
#include <QLibrary>
#include <QMessageBox>
#include <QSettings>
#include <QTimer>

#include <algorithm>
#include <functional>
#include <string>
#include <string_view>
#include <vector>

namespace {

using Closing = std::function<void()>;

#ifdef Q_OS_LINUX
// Asked of the libraries that Qt's plugins use: DISPLAY may name a socket, a host or a server that is gone.
Closing openX11()
{
    QLibrary xcb(QStringLiteral("xcb"), 1);
    const auto connect = reinterpret_cast<void* (*)(const char*, int*)>(xcb.resolve("xcb_connect"));
    const auto hasError = reinterpret_cast<int (*)(void*)>(xcb.resolve("xcb_connection_has_error"));
    const auto disconnect = reinterpret_cast<void (*)(void*)>(xcb.resolve("xcb_disconnect"));
    if (qEnvironmentVariableIsEmpty("DISPLAY") || !connect || !hasError || !disconnect)
        return {};
    void* connection = connect(nullptr, nullptr);
    if (hasError(connection) == 0)
        return [=] { disconnect(connection); };
    disconnect(connection);
    return {};
}

Closing openWayland()
{
    QLibrary wayland(QStringLiteral("wayland-client"), 0);
    const auto connect = reinterpret_cast<void* (*)(const char*)>(wayland.resolve("wl_display_connect"));
    const auto disconnect = reinterpret_cast<void (*)(void*)>(wayland.resolve("wl_display_disconnect"));
    if (qEnvironmentVariableIsEmpty("WAYLAND_DISPLAY") || !connect || !disconnect)
        return {};
    void* display = connect(nullptr);
    return display ? [=] { disconnect(display); } : Closing();
}
#endif

// Without one, Qt would end the program with an abort. Whoever names a platform knows what it needs. What was opened is to be
// closed when Qt has a connection of its own: an X server begins anew when its last client goes.
bool findDisplay([[maybe_unused]] int argc, [[maybe_unused]] char** argv, [[maybe_unused]] Closing& close)
{
#ifdef Q_OS_LINUX
    const bool isNamed = qEnvironmentVariableIsSet("QT_QPA_PLATFORM") ||
        std::any_of(argv + 1, argv + argc, [](std::string_view each) { return each == "-platform" || each == "--platform"; });
    if (isNamed || (close = openX11()))
        return true;
    close = openWayland();
    qputenv("QT_QPA_PLATFORM", close ? "wayland" : "offscreen"); // the latter is enough for --help, and for saying what is wrong
    return static_cast<bool>(close);
#else
    return true;
#endif
}

// An archive brings the theme's fonts along, because the system may lack them.
void loadOwnFonts()
{
    const QString folder = QCoreApplication::applicationDirPath() + QStringLiteral("/../share/raftarium/fonts");
    const QStringList names{QStringLiteral("*.otf"), QStringLiteral("*.ttf"), QStringLiteral("*.ttc")};
    for (QDirIterator each(folder, names, QDir::Files, QDirIterator::Subdirectories); each.hasNext();)
        QFontDatabase::addApplicationFont(each.next());
}

// For the help or a complaint about the options, if a shortcut started us on Windows.
void showInBox(const QString& text)
{
    QMessageBox box(QMessageBox::NoIcon, QApplication::applicationDisplayName(), text.trimmed());
    box.setTextFormat(Qt::PlainText);
    box.setFont(QFontDatabase::systemFont(QFontDatabase::FixedFont)); // The help has columns.
    box.exec();
}

} // namespace

int main(int argc, char** argv)
{
    raft::platform::superviseIfAsked(argc, argv);
    raft::platform::allowMoreOpenFiles();
    app::completeSearchPath();
    const bool hasConsole = raft::platform::borrowConsole();
    Closing closeDisplay;
    const bool hasDisplay = findDisplay(argc, argv, closeDisplay);
    if (argc == 2 && argv[1] == std::string_view("--has-display")) // what ./run asks
        return hasDisplay ? 0 : 1;
    // Qt would take options such as -style out of another program's command line, which follows "--".
    char** const program = std::find(argv, argv + argc, std::string_view("--"));
    QStringList programArguments;
    for (char** each = program; each != argv + argc; ++each)
        programArguments << QString::fromLocal8Bit(*each);
    argc = static_cast<int>(program - argv);
    QApplication application(argc, argv);
    if (closeDisplay)
        closeDisplay();
    QApplication::setApplicationName(QStringLiteral("raftarium"));
    QApplication::setOrganizationName(QStringLiteral("Raftarium"));
    if (QFile::exists(QStringLiteral("/proc/self/fd"))) // Windows and macOS keep the settings in a database of the system.
        QSettings::setDefaultFormat(app::checkedSettingsFormat());
    QApplication::setApplicationDisplayName(QStringLiteral("Raftarium"));
    QApplication::setApplicationVersion(QStringLiteral(RAFTARIUM_VERSION));
    QApplication::setDesktopFileName(QStringLiteral("io.github.raftarium.Raftarium"));
    QApplication::setWindowIcon(ui::applicationIcon());

    loadOwnFonts();
    if (!hasConsole)
        app::console::showElsewhere(showInBox);

    app::Languages languages;
    languages.load();
    const auto options = app::parseStartOptions(QCoreApplication::arguments() + programArguments);
    if (!options) {
        app::complain(QString::fromStdString(options.error().message));
        return 2;
    }
    if (!options->language.isEmpty())
        languages.use(options->language);
    if (!hasDisplay) {
        app::complain(QCoreApplication::translate("app::start", "There is no display for the window. Use raftarium-cli live to run the same cluster in a terminal."));
        return 1;
    }
    if (!options->obstacle.isEmpty()) {
        app::complain(options->obstacle);
        return 3;
    }
    app::console::showElsewhere({});
    raft::platform::returnConsole();

    ui::ThemeManager themes;
    const QSettings settings;
    themes.load(settings);
    if (options->theme)
        themes.setPreference(*options->theme);
    if (options->fontScale)
        themes.setFontScale(*options->fontScale);
    themes.applyTo(application);
    const ui::WheelGuard wheel(application);

    app::quitOnSignals();
    app::MainWindow window(themes, languages);
    if (options->size.isValid())
        window.resize(options->size); // the first layout depends on it …
    window.restoreLayout();
    app::keepOnScreen(window);
    if (options->size.isValid())
        window.resize(options->size); // … and it wins over what was remembered
    window.show();
    // The window stands before the cluster is built, so that the first frame does not wait for sockets and disks.
    QTimer::singleShot(0, &window, [&, wanted = window.size()] {
        // Before its parts knew their sizes, the window may have grown beyond what they need.
        if (!window.isMaximized() && !window.isFullScreen())
            window.resize(wanted);
        window.start(*options);
        window.document().startRecovery();
        raft::storage::ClusterDirectory::removeAbandoned();
    });
    return QApplication::exec();
}
