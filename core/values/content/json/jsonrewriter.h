// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/async/stoptoken.h"
#include "core/values/content/json/jsonscanner.h"

#include <QByteArray>

#include <optional>

namespace etcdscope {

enum class JsonLayout {
    Indented, ///< a line for each member or element, two spaces a level (up to 64), closed `{}` and `[]`
    Minified, ///< no white space between tokens
};

struct RewrittenJson
{
    QByteArray bytes = {}; ///< empty after an error
    std::optional<DecodingError> error = {};
};

/// Writes a JSON text with other white space. Every token stays byte for byte as it was. A large text belongs
/// on a worker. Once `stop` is set, the result is only the start of the text.
[[nodiscard]] RewrittenJson rewriteJson(const QByteArray &json, JsonLayout layout,
                                        const StopToken &stop = {});

} // namespace etcdscope
