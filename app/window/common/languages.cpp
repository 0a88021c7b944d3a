// SPDX-License-Identifier: MIT
#include "app/window/common/languages.h"

#include "raftcore/text/language.h"

#include <QCoreApplication>
#include <QDir>
#include <QLibraryInfo>
#include <QLocale>
#include <QSettings>

namespace app {

namespace {

const QString catalogFolder = QStringLiteral(":/i18n");
const QString prefix = QStringLiteral("raftarium_");

} // namespace

Languages::Languages(QObject* parent) : QObject(parent)
{
    raft::useQtLanguage();
}

Languages::~Languages() = default;

QList<std::pair<QString, QString>> Languages::available()
{
    QList<std::pair<QString, QString>> list{{QString(), tr("System default")}, {QStringLiteral("en"), QStringLiteral("English")}};
    const QStringList files = QDir(catalogFolder).entryList({prefix + QStringLiteral("*.qm")});
    for (const QString& file : files) {
        const QString code = file.mid(prefix.size()).chopped(3);
        if (code != QLatin1String("en"))
            list.append({code, QLocale(code).nativeLanguageName()});
    }
    return list;
}

void Languages::load()
{
    m_preference = QSettings().value(QStringLiteral("language")).toString();
    install();
}

void Languages::choose(const QString& code)
{
    QSettings().setValue(QStringLiteral("language"), code);
    use(code);
}

void Languages::use(const QString& code)
{
    if (code == m_preference && !m_installed.empty())
        return;
    m_preference = code;
    install();
}

void Languages::install()
{
    for (const auto& translator : m_installed)
        QCoreApplication::removeTranslator(translator.get());
    m_installed.clear();
    const auto add = [this](const QLocale& language, const QString& name, const QString& where) {
        auto translator = std::make_unique<QTranslator>();
        if (!translator->load(language, name, QStringLiteral("_"), where))
            return QString();
        QCoreApplication::installTranslator(translator.get());
        m_installed.push_back(std::move(translator));
        return m_installed.back()->language();
    };
    QLocale locale = m_preference.isEmpty() ? QLocale::system() : QLocale(m_preference);
    const QLocale english(QLocale::English); // for who speaks a language that we do not; with its plural forms
    QString spoken = add(locale, QStringLiteral("raftarium"), catalogFolder);
    if (spoken.isEmpty())
        spoken = add(english, QStringLiteral("raftarium"), catalogFolder);
    // Lists, numbers and Qt's own buttons speak the language of the sentences around them.
    if (const QLocale language = spoken.isEmpty() ? english : QLocale(spoken); language.language() != locale.language())
        locale = language;
    QLocale::setDefault(locale);
    add(locale, QStringLiteral("qtbase"), QLibraryInfo::path(QLibraryInfo::TranslationsPath));
}

} // namespace app
