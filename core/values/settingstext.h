// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QByteArray>

#include <optional>

namespace etcdscope {

/// Reads the text of a `.env` or `.properties` file, for decoding and for importing. The text is borrowed.
class SettingsText final
{
public:
    enum class Use {
        /// Of a stored value: it takes whatever a shell, dotenv, Docker or Java takes, such as `export A` and
        /// `A="$B"/c`.
        Decoding,
        /// Refuses what would need a guess, and takes a no-break space from a web page for a blank.
        Import,
        /// The same, but `\n` in quotes and ` #` after a value are text; see ImportChoice::isLiteral.
        LiteralImport,
    };

    /// The places are bytes of the text, and include quotes.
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
    };

    SettingsText(QByteArrayView text, Use use);

    // Each takes the next setting. Nothing at the end and after a fault.
    [[nodiscard]] std::optional<Setting> nextOfEnv();
    [[nodiscard]] std::optional<Setting> nextOfProperties();

    [[nodiscard]] const std::optional<Fault> &fault() const { return m_fault; }
    [[nodiscard]] qsizetype bytesRead() const { return m_at; }
    /// See ImportFacts.
    [[nodiscard]] qint64 doubtfulLine() const { return m_doubtfulLine; }
    [[nodiscard]] qint64 backtickLine() const { return m_backtickLine; }

private:
    [[nodiscard]] QByteArrayView rest() const { return m_text.sliced(m_at); }
    [[nodiscard]] bool isAt(QByteArrayView signs) const;
    [[nodiscard]] qsizetype blankAt(qsizetype at) const;
    void skipBlanks();
    [[nodiscard]] qsizetype lineEnd() const;
    void nextLine();
    [[nodiscard]] bool findSetting(QByteArrayView commentSigns);
    [[nodiscard]] bool skipExport();
    [[nodiscard]] bool takeQuoted(QByteArray &value);
    [[nodiscard]] bool takeDotenvQuoted(Setting &setting);
    void takeBare(Setting &setting);
    [[nodiscard]] QByteArray takePropertyText(bool isName, qint64 line);
    /// Notes that programs read this line in two ways. True if its signs are taken for syntax.
    [[nodiscard]] bool takesAsSyntax();
    std::nullopt_t fail(Fault::Cause cause, qint64 line, qsizetype at);

    const QByteArrayView m_text;
    const Use m_use;
    qsizetype m_at = 0;
    qint64 m_line = 1; // of m_at
    qint64 m_doubtfulLine = 0;
    qint64 m_backtickLine = 0;
    std::optional<Fault> m_fault;
};

} // namespace etcdscope
