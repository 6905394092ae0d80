// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QByteArray>
#include <QHash>
#include <QStringList>

namespace etcdscope {

/// Further words under which the command palette finds an action, by the action's id; translated. They name
/// what is behind the action and has no action of its own, or what people know by another name.
[[nodiscard]] QHash<QByteArray, QStringList> paletteTerms();

} // namespace etcdscope
