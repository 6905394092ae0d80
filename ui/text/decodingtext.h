// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/values/content/decodingerror.h"

#include <QCoreApplication>

namespace etcdscope {

/// The words for errors of decoding and encoding.
struct DecodingText
{
    Q_DECLARE_TR_FUNCTIONS(DecodingText)

public:
    /// "colon expected".
    [[nodiscard]] static QString problem(const DecodingError &error);
    /// Why a value is not shown: "Not valid CBOR (byte 16: unexpected end)."
    [[nodiscard]] static QString notDecoded(const DecodingError &error);
    /// What an edit has done: "No longer valid JSON: line 1, column 73 (colon expected)".
    [[nodiscard]] static QString damage(const DecodingError &error);
    /// Why a text has no bytes.
    [[nodiscard]] static QString notEncoded(const DecodingError &error);
    /// Why typed or pasted text is not in the editor.
    [[nodiscard]] static QString notInserted(const DecodingError &error);
    /// "line 1, column 73", "byte 16", or the path of a field.
    [[nodiscard]] static QString place(const DecodingError &error);

private:
    [[nodiscard]] static QString invalidQuantity(const QString &text);
};

} // namespace etcdscope
