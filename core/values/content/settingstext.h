// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/text/exactshell.h"

#include <QByteArray>

#include <optional>

namespace etcdscope {

/// Reads the text of a `.env` or `.properties` file, for decoding and for importing. The text is borrowed.
class SettingsText final
{
public:
    enum class Use {
        /// For a stored value. Accepts whatever a shell, dotenv, Docker or Java accepts, such as `export A`
        /// and `A="$B"/c`.
        Decoding,
        /// Refuses unclear lines. Skips no-break spaces from web pages, and BOMs from joined files.
        Import,
        /// Like Import, but keeps `\n`, `\r` and `\t` in quotes, and ` #` after a value, as literal text.
        LiteralImport,
    };

    /// The offsets count bytes of the text. A value's range includes its quotes.
    struct Setting
    {
        QByteArray name = {};
        QByteArray value = {};
        qint64 line = 0;
        qsizetype nameBegin = 0;
        qsizetype nameEnd = 0;
        qsizetype valueBegin = 0;
        qsizetype valueEnd = 0;
        bool isQuoted = false;
    };

    struct Fault
    {
        enum class Cause { NoName, NoAssignment, OpenQuote, TextAfterQuote, BadUnicodeEscape };

        Cause cause = Cause::NoName;
        qint64 line = 0; ///< where the setting begins
        qsizetype at = 0;
        std::optional<ShellFault> shell = {}; ///< if set, this is the cause
    };

    SettingsText(QByteArrayView text, Use use);

    // These two read the next setting. They return std::nullopt at the end and after a fault.
    [[nodiscard]] std::optional<Setting> nextEnvSetting();
    [[nodiscard]] std::optional<Setting> nextProperty();

    [[nodiscard]] const std::optional<Fault> &fault() const { return m_fault; }
    /// The first line that Import and LiteralImport read differently, and the first with a bare backtick.
    [[nodiscard]] qint64 ambiguousLine() const { return m_ambiguousLine; }
    [[nodiscard]] qint64 firstLineWithBareBacktick() const { return m_backtickLine; }

private:
    [[nodiscard]] QByteArrayView rest() const { return m_text.sliced(m_at); }
    [[nodiscard]] bool isAt(QByteArrayView signs) const;
    [[nodiscard]] qsizetype blankSizeAt(qsizetype at) const;
    void skipBlanks();
    [[nodiscard]] qsizetype lineEnd() const;
    void nextLine();
    [[nodiscard]] bool skipToNextSetting(QByteArrayView commentSigns);
    [[nodiscard]] bool skipExport();
    [[nodiscard]] std::optional<Setting> readExportLine(qsizetype begin, qint64 line);
    [[nodiscard]] bool readQuotedValue(QByteArray &value);
    [[nodiscard]] bool readDotenvQuotedValue(Setting &setting);
    void readUnquotedValue(Setting &setting);
    [[nodiscard]] QByteArray readPropertyText(bool isName, qint64 line);
    /// Records that this line has an ambiguous ` #` or escape. Returns false if it is to be read literally.
    [[nodiscard]] bool acceptAmbiguousSyntax();
    std::nullopt_t fail(Fault::Cause cause, qint64 line, qsizetype at);

    const QByteArrayView m_text;
    const Use m_use;
    ExactShell::Variables m_variables; // what the lines with `export` have set
    qsizetype m_at = 0;
    qint64 m_line = 1;
    QList<Setting> m_exported; // the further settings of a line of `export`
    qint64 m_ambiguousLine = 0;
    qint64 m_backtickLine = 0;
    std::optional<Fault> m_fault;
};

} // namespace etcdscope
