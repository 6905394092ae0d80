// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QByteArray>

namespace etcdscope {

/// Returns the tokens of `edited` with the white space of `stored`. So an edit of formatted JSON changes
/// nothing but the edited tokens. New members are laid out like their neighbours, and minified JSON stays
/// minified. `edited` need not be valid; the result is valid only if it is. Takes some 20 ms for 1 MiB.
[[nodiscard]] QByteArray jsonInStyleOf(const QByteArray &stored, const QByteArray &edited);

/// `edited` is an edit of UnescapedJson(stored), in any layout. Returns it with the escapes of `stored`; see
/// EscapeStyle::withStoredEscapeStyle(). `stored` must be valid.
[[nodiscard]] QByteArray jsonWithEscapesOf(const QByteArray &stored, const QByteArray &edited);

/// Lays out a text with one member a line, also if it is not valid JSON.
[[nodiscard]] QByteArray jsonByMember(const QByteArray &text);

} // namespace etcdscope
