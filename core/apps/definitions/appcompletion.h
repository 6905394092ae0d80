// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/apps/definitions/appanalysis.h"

namespace etcdscope {

/// Completions for the editor: field names, allowed values, and the objects that a field can refer to.
struct AppCompletions
{
    static constexpr qsizetype maxChoices = 200;

    QByteArray typed = {}; ///< the partly typed word before the cursor, which a choice replaces
    QByteArrayList choices = {};

    /// `text` is the value of `key` up to the cursor. It may be JSON, YAML, properties or plain text.
    [[nodiscard]] static AppCompletions ofValue(const AppAnalysis &analysis, const QByteArray &key,
                                                const QByteArray &text);
    /// Completes a partly typed key name with field names, if the key is in a folder that is an app object.
    [[nodiscard]] static AppCompletions ofKey(const AppAnalysis &analysis, const QByteArray &key);
};

} // namespace etcdscope
