// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/values/encoding.h"
#include "core/values/secretrules.h"

#include <QByteArray>

#include <optional>
#include <vector>

namespace etcdscope {

/// Finds the secrets in the text that an editor shows for a value, by the same rules as secret.h. It can be
/// used on any thread.
struct SecretFinder
{
    Encoding encoding = {};               ///< with the key and the rules
    std::optional<QByteArray> value = {}; ///< the stored bytes, if the text is decoded from them
    bool masksEverything = false;

    /// Returns the secrets in order and without overlap. If the value has secrets that have no place in the
    /// text, as in Base64, all of the text is one.
    [[nodiscard]] std::vector<SecretSpan> find(const QByteArray &text) const;
    /// Whether find() is quick enough for the GUI thread.
    [[nodiscard]] bool isQuick(const QByteArray &text) const;
};

} // namespace etcdscope
