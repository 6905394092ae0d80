// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/values/content/encoding.h"
#include "core/values/content/secrets/secretrules.h"

#include <QByteArrayList>

#include <vector>

namespace etcdscope {

/// Returns what an application reads at each of the `places` in `text`: without the quotes and escapes of the
/// format, as fieldText() gives it. A place is a part of one field, such as the password in a URL, or a whole
/// field. An empty place means the field there, by its name or its value, and gives a null array if there is
/// none. The places must be in order. Large texts belong on a worker.
///
/// If the text cannot be parsed, a part stays as it is written, except that a JSON string is unescaped.
[[nodiscard]] QByteArrayList fieldValuesAt(const QByteArray &text, TextSyntax syntax,
                                           const std::vector<SecretSpan> &places);

/// False if no format reads these bytes of a string as other bytes.
[[nodiscard]] bool mayHaveEscapes(QByteArrayView written);

} // namespace etcdscope
