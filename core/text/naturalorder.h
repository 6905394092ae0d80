// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QByteArrayView>

namespace etcdscope {

/// Compares two names as sorted lists show them: `web-2` comes before `web-10`. Returns a number below, equal
/// to or above zero. Only equal bytes compare equal.
///
/// The order is that of the bytes, with one exception. A word is a run of ASCII letters and digits, and its
/// number is the part from its first digit to its end. Of two numbers, the shorter one comes first. Words of
/// the same length therefore keep their byte order, so ULIDs, UUIDs and hashes need not be recognised.
[[nodiscard]] int compareNaturally(QByteArrayView left, QByteArrayView right);

} // namespace etcdscope
