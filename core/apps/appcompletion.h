// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/apps/appanalysis.h"

namespace etcdscope {

/// Ways to go on typing: field names, allowed values, and the names of the objects that a field can refer to.
struct AppCompletions
{
    static constexpr qsizetype maxChoices = 200;

    QByteArray typed = {}; ///< the end of the text, which a choice replaces
    QByteArrayList choices = {};

    /// `text` is the value of `key` up to the cursor. It may be JSON, YAML, properties or plain text.
    [[nodiscard]] static AppCompletions ofValue(const AppAnalysis &analysis, const QByteArray &key,
                                                const QByteArray &text);
    /// For the beginning of a key in a folder that is an object.
    [[nodiscard]] static AppCompletions ofKey(const AppAnalysis &analysis, const QByteArray &key);
};

} // namespace etcdscope
