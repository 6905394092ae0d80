// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QList>
#include <QTextCursor>

namespace etcdscope {

/// Returns the positions of the bracket beside the cursor and of its partner. Brackets in strings do not
/// count. Empty if there is no partner in the next 50,000 characters.
[[nodiscard]] QList<int> matchingBrackets(const QTextCursor &cursor);

} // namespace etcdscope
