// SPDX-License-Identifier: MIT
#pragma once

#include "app/window/mainwindow.h"

#include <QApplication>
#include <QDockWidget>
#include <QSettings>
#include <QTemporaryDir>
#include <QTest>

// Settings that start empty and last as long as this object.
struct OwnSettings {
    QTemporaryDir folder;

    OwnSettings()
    {
        qputenv("XDG_DATA_HOME", folder.path().toLocal8Bit());
        QCoreApplication::setOrganizationName(QStringLiteral("Raftarium tests"));
        QSettings::setDefaultFormat(QSettings::IniFormat);
        QSettings::setPath(QSettings::IniFormat, QSettings::UserScope, folder.path());
    }
};

// The whole window with its saved or default layout.
struct ShownWindow {
    struct Looks {
        ui::ThemeManager themes;
        app::Languages languages;

        explicit Looks(const QString& language)
        {
            languages.use(language);
            themes.applyTo(*qApp);
        }
    };

    Looks looks;
    app::MainWindow window{looks.themes, looks.languages};

    explicit ShownWindow(QSize size, const QString& language = QStringLiteral("en")) : looks(language)
    {
        window.resize(size);
        window.restoreLayout();
        window.show();
        resize(size);
    }

    // A request for a new layout climbs one widget in each round.
    static void settle()
    {
        for (int round = 0; round < 12; ++round)
            QTest::qWait(0);
    }

    void resize(QSize size)
    {
        window.resize(size);
        settle();
    }

    bool run(const QString& action)
    {
        const bool hasRun = window.actions().trigger(action);
        settle();
        return hasRun;
    }

    bool startLab(const raft::cluster::LabOptions& options, raft::Time until)
    {
        const auto hasArrived = [&] {
            return window.session().playhead() == until
                && window.session().state().n == window.session().trace()->size();
        };
        const bool isThere =
            window.startLab(options, {1.0, true, until}) && QTest::qWaitFor(hasArrived, 30'000);
        Q_EMIT window.session().refreshed(); // which would come with the next timer
        settle();
        return isThere;
    }

    [[nodiscard]] QDockWidget& dock(const char* id) const
    {
        return *window.findChild<QDockWidget*>(QLatin1String(id));
    }
};
