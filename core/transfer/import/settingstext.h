// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/transfer/import/keyreader.h"

#include <QByteArray>
#include <QByteArrayView>

#include <optional>

namespace etcdscope {

/// The text of a `.env` or `.properties` file, with LF for every line end. It is borrowed.
class SettingsText final
{
public:
    /// For `isLiteral` see ImportChoice.
    explicit SettingsText(QByteArrayView text, bool isLiteral = false)
        : m_rest(text)
        , m_isLiteral(isLiteral)
    {
    }

    // Each takes the next setting. Nothing at the end and after a fault.
    [[nodiscard]] std::optional<ImportedKey> nextOfEnv();
    [[nodiscard]] std::optional<ImportedKey> nextOfProperties();

    [[nodiscard]] const std::optional<ImportFault> &fault() const { return m_fault; }
    [[nodiscard]] qsizetype bytesLeft() const { return m_rest.size(); }
    /// See ImportFacts.
    [[nodiscard]] qint64 doubtfulLine() const { return m_doubtfulLine; }
    [[nodiscard]] qint64 backtickLine() const { return m_backtickLine; }

private:
    [[nodiscard]] bool findSetting(QByteArrayView commentSigns);
    QByteArrayView takeLine();
    [[nodiscard]] bool takeQuoted(QByteArray &value);
    /// Notes that programs read this line in two ways. True if its signs are taken for syntax.
    [[nodiscard]] bool takesAsSyntax(qint64 line);
    std::nullopt_t fail(ImportFault::Cause cause, qint64 line);

    QByteArrayView m_rest;
    const bool m_isLiteral;
    qint64 m_doubtfulLine = 0;
    qint64 m_backtickLine = 0;
    qint64 m_line = 1; // at the start of m_rest
    std::optional<ImportFault> m_fault;
};

} // namespace etcdscope
