// SPDX-License-Identifier: Apache-2.0
#include "app/cli/language.h"
#include "ui/text/englishtexts.h"

#include <QCoreApplication>
#include <QDir>
#include <QLibraryInfo>
#include <QSettings>
#include <QStandardPaths>

namespace etcdscope {

QString languageFor(const QStringList &wishes)
{
    bool wantsTraditional = false;
    for (const QString &wish : wishes) {
        const QLocale locale(wish);
        wantsTraditional |= locale.script() == QLocale::TraditionalHanScript;
        if (wantsTraditional && wish == QLatin1String("zh")) // a newer Qt adds it after zh-TW
            continue;
        if (locale.language() == QLocale::English)
            break;
        if (locale.language() == QLocale::German)
            return QStringLiteral("de");
        if (locale.language() == QLocale::Chinese && locale.script() == QLocale::SimplifiedHanScript)
            return QStringLiteral("zh_CN");
    }
    return QStringLiteral("en");
}

QLocale localeOfTexts(const QLocale &system, const QString &language)
{
    const QLocale texts(language);
    return system.language() == texts.language() && system.script() == texts.script() ? system : texts;
}

QString settingsFileIn(const QString &folder)
{
    return QDir(folder).filePath(QStringLiteral("window.ini"));
}

QString savedLanguage()
{
    const QString folder = QStandardPaths::writableLocation(QStandardPaths::AppConfigLocation);
    const QSettings settings(settingsFileIn(folder), QSettings::IniFormat);
    return settings.value(QStringLiteral("look/language")).toString();
}

Language::Language(const QString &chosen)
{
    const QLocale system = QLocale::system();
    const QString language = languageFor(chosen.isEmpty() ? system.uiLanguages() : QStringList{chosen});
    install(QStringLiteral(":/i18n/etcdscope_en")); // the plural forms of the texts in the source
    if (language != QLatin1String("en")) {
        install(QLibraryInfo::path(QLibraryInfo::TranslationsPath) + QLatin1String("/qtbase_") + language);
        install(QLatin1String(":/i18n/etcdscope_") + language);
    }
    QLocale::setDefault(localeOfTexts(system, language));
}

Language::~Language()
{
    QLocale::setDefault(m_formerLocale);
}

void Language::install(const QString &file)
{
    auto *const translator = new RecordingTranslator(this);
    if (translator->load(file))
        QCoreApplication::installTranslator(translator);
}

} // namespace etcdscope
