// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/values/content/encoding.h"
#include "core/values/content/secrets/secretrules.h"
#include "core/values/content/secrets/textmasks.h"

#include <QByteArray>

#include <optional>
#include <vector>

namespace etcdscope {

/// Finds the secrets in the text that an editor shows for a value, by the same rules as secret.h. It can be
/// used on any thread.
struct SecretFinder
{
    Encoding encoding = {};               ///< supplies the etcd key and the secret rules
    std::optional<QByteArray> value = {}; ///< the stored bytes, if the text is decoded from them
    bool masksEverything = false;
    /// What textOfValue() gives for `value`, if that is a binary format without an error. When find() gets
    /// this very text, it need not decode the value again.
    QByteArray notation = {};

    /// Returns the secrets in order and without overlap. If the value has secrets that cannot be located in
    /// the text, as in Base64, the whole text is returned as one secret.
    [[nodiscard]] std::vector<SecretSpan> find(const QByteArray &text) const;
    /// Returns the masks of an editor's text whose secrets the rules alone do not recognize.
    [[nodiscard]] std::vector<SecretSpan> unrecognizedMasks(const UnmaskedText &text) const;
    /// Adds unrecognizedMasks() to the rules' KeptMasks, so that all views of the key mask them.
    void keepMasks(const UnmaskedText &text, TextSyntax syntax) const;
    /// Whether find() is quick enough for the GUI thread.
    [[nodiscard]] bool canScanOnGuiThread(const QByteArray &text) const;
};

} // namespace etcdscope
