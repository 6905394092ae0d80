// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/keys/query/language/querytree.h"
#include "core/keys/query/querymatcher.h"

#include <QList>

#include <vector>

namespace etcdscope {

class QueriedValue;

/// See QueryMatcher::cells(). A text is cut at `maxBytes`.
[[nodiscard]] std::vector<QueryCell> cellsOfKey(QueriedValue &value, const QList<QuerySubject> &columns,
                                                qsizetype maxBytes = QueryCell::mostBytes);

} // namespace etcdscope
