// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QLocale>
#include <QObject>
#include <QStringList>

namespace etcdscope {

/// Returns the language of the program that suits a list of wishes such as QLocale::uiLanguages(): "en", "de"
/// or "zh_CN". English if the program has none of them.
[[nodiscard]] QString languageFor(const QStringList &wishes);

/// Returns the locale for numbers and dates. They follow the language of the texts. The system's locale is
/// used if it has that language.
[[nodiscard]] QLocale localeOfTexts(const QLocale &system, const QString &language);

/// The file in `folder` that has the program's settings.
[[nodiscard]] QString settingsFileIn(const QString &folder);
/// The user's ProgramSettings::language, for code that cannot use the modules of the window.
[[nodiscard]] QString savedLanguage();

/// While this object lives, the program speaks this language. Create it before the windows.
class Language final : public QObject
{
    Q_DISABLE_COPY_MOVE(Language)

public:
    /// `chosen` is ProgramSettings::language.
    explicit Language(const QString &chosen);
    ~Language() override;

private:
    void install(const QString &file);

    const QLocale m_formerLocale;
};

} // namespace etcdscope
