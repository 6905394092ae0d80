// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QByteArray>
#include <QHash>
#include <QStringList>

namespace etcdscope {

/// Extra translated search words for the command palette, by action id. They are synonyms, or name features
/// that are reached through the action and have no action of their own.
[[nodiscard]] QHash<QByteArray, QStringList> paletteTerms();

} // namespace etcdscope
