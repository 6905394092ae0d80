// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/values/content/compare/changeline.h"
#include "core/values/content/valueline.h"

#include <QCoreApplication>
#include <QString>

#include <optional>

namespace etcdscope {

/// Formats the translated one-line text that a list shows for a value or a change.
class LineText
{
    Q_DECLARE_TR_FUNCTIONS(LineText)

public:
    /// The value's text, or a description: "PNG, 1,204 bytes", "Secret · encrypted with key2 (aesgcm)".
    [[nodiscard]] static QString value(const ValueLine &line);
    /// Returns "port: 8080 → 8081 and 2 more", or "+ port: 8081". For a new or deleted key, its value.
    [[nodiscard]] static QString change(const ChangeLine &line);
    /// As change(), but names the other fields: "port: 8080 → 8081 · also host, tls".
    [[nodiscard]] static QString changeWithFieldNames(ChangeLine line);
    /// For a list with a column for each side: "port: 8080 and 2 more". A missing side is "–".
    [[nodiscard]] static QString before(const ChangeLine &line) { return side(line, line.before); }
    [[nodiscard]] static QString after(const ChangeLine &line)
    {
        return withChangedSecret(line, side(line, line.after));
    }

private:
    [[nodiscard]] static QString side(const ChangeLine &line, const std::optional<ValueLine> &one);
    [[nodiscard]] static QString withChangedSecret(const ChangeLine &line, const QString &text);
    [[nodiscard]] static QString withOtherFields(const ChangeLine &line, const QString &text);
    [[nodiscard]] static QString withFieldName(const ChangeLine &line, const QString &values);
};

} // namespace etcdscope
