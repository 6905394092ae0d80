// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/query/querymatcher.h"
#include "core/query/querytree.h"

#include <QList>
#include <QString>

namespace etcdscope {

class FieldCatalog;
class Query;
struct StoreFeatures;

/// The columns after the key: the subjects of the query, kubectl's columns or some usual fields of `found`,
/// and Changed.
[[nodiscard]] QList<QuerySubject> defaultColumns(const Query &query, const FieldCatalog &found);
/// Up to `limit` fields that hold a plain value, the most telling first.
[[nodiscard]] QList<QuerySubject> usualFields(const FieldCatalog &catalog, qsizetype limit);
/// The facts that the keys of this store have, without the name.
[[nodiscard]] QList<QuerySubject> factsOfStore(const StoreFeatures &features);

/// "Size", or as much of the end of a path as tells it from those of `others`.
[[nodiscard]] QString subjectTitle(const QuerySubject &subject, const QList<QuerySubject> &others = {});
/// The whole path, or the heading of a column of kubectl.
[[nodiscard]] QString subjectName(const QuerySubject &subject);
/// Whether the cells of a fact are numbers, which stand at the right.
[[nodiscard]] bool isNumericFact(const QuerySubject &subject);
/// A cell in one line, with the unit of its fact. Empty if the key lacks it.
[[nodiscard]] QString resultCellText(const QuerySubject &subject, const QueryCell &cell);

} // namespace etcdscope
