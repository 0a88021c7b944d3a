// SPDX-License-Identifier: MIT
// usage: native_transcript TRANSLATIONS FILE…
#include "raftcore/text/language.h"
#include "tests/webassembly/transcript.h"

#include <QCoreApplication>
#include <QLocale>
#include <QTranslator>

int main(int argc, char** argv)
{
    const QCoreApplication application(argc, argv);
    raft::useQtLanguage();
    QTranslator translator;
    return printTranscript({argv + 2, argv + argc}, [&](const std::string& code) {
        QCoreApplication::removeTranslator(&translator);
        if (!translator.load(QString::fromStdString(argv[1] + ("/raftarium_" + code))))
            qFatal("There is no translation for %s.", code.c_str());
        QCoreApplication::installTranslator(&translator);
        QLocale::setDefault(QLocale(QString::fromStdString(code)));
    });
}
