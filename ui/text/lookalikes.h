// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QStringList>

namespace etcdscope {

/// If `name` reads like a different one of `others`, adds the code point to each letter that only looks like
/// the other name's: "c‹о U+043E›nfig". Knows Cyrillic and Greek twins of Latin letters, compatibility forms
/// and combining accents.
[[nodiscard]] QString withLookalikesMarked(const QString &name, const QStringList &others);
/// A quick test that is false for most names, so that a list need not collect the others.
[[nodiscard]] bool mayHaveLookalike(const QString &name);

} // namespace etcdscope
