// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/values/content/compare/difference.h"
#include "core/values/content/encoding.h"
#include "core/values/content/secrets/secretrules.h"

#include <QByteArrayList>

#include <vector>

namespace etcdscope {

/// Whether the text has the dots that diffs and lists show in place of a secret.
[[nodiscard]] bool containsMaskDots(const QByteArray &text);

[[nodiscard]] std::vector<SecretSpan> unitedSpans(std::vector<SecretSpan> spans);
/// Whether `part` lies within one of the `spans`, which are in order and without overlap.
[[nodiscard]] bool isCovered(SecretSpan part, const std::vector<SecretSpan> &spans);

/// Splits a secret into one span per line, without indentation and line breaks.
[[nodiscard]] std::vector<SecretSpan> linesOfSecret(const QByteArray &text, SecretSpan secret);

// These two replace `spans` of a text with masks. A secret of several lines gets one mask per line, so lines
// and indentation stay. The spans may overlap, and come in any order.

/// For each mask, appends to `hidden` the whole secret that the mask belongs to; see fieldValuesAt().
[[nodiscard]] QByteArray withMaskedLines(const QByteArray &text, TextSyntax syntax,
                                         const std::vector<SecretSpan> &spans, QByteArrayList &hidden);
/// Masks both sides of a line diff, and marks and counts the secrets that differ. An unchanged line is masked
/// if either side has a secret in it.
[[nodiscard]] Difference withMaskedLines(Difference difference, const std::vector<SecretSpan> &left,
                                         const std::vector<SecretSpan> &right);

} // namespace etcdscope
