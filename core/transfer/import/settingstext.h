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
    explicit SettingsText(QByteArrayView text)
        : m_rest(text)
    {
    }

    // Each takes the next setting. Nothing at the end and after a fault.
    [[nodiscard]] std::optional<ImportedKey> nextOfEnv();
    [[nodiscard]] std::optional<ImportedKey> nextOfProperties();

    [[nodiscard]] const std::optional<ImportFault> &fault() const { return m_fault; }
    [[nodiscard]] qsizetype bytesLeft() const { return m_rest.size(); }

private:
    [[nodiscard]] bool findSetting(QByteArrayView commentSigns);
    QByteArrayView takeLine();
    [[nodiscard]] bool takeQuoted(QByteArray &value);
    std::nullopt_t fail(ImportFault::Cause cause, qint64 line);

    QByteArrayView m_rest;
    qint64 m_line = 1; // at the start of m_rest
    std::optional<ImportFault> m_fault;
};

} // namespace etcdscope
