// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/keys/query/language/querytree.h"
#include "core/keys/query/querymatcher.h"

#include <QList>
#include <QString>

namespace etcdscope {

class FieldCatalog;
class Query;
struct StoreFeatures;

/// Returns the columns after the key: those in the query, then kubectl's or common fields, then Changed.
[[nodiscard]] QList<QuerySubject> defaultColumns(const Query &query, const FieldCatalog &found);
/// Returns up to `limit` scalar fields: kubectl's columns first, then the shallow and frequent fields.
[[nodiscard]] QList<QuerySubject> usualFields(const FieldCatalog &catalog, qsizetype limit);
/// Returns the metadata columns that this store supports, such as Size and Lease, except the key name.
[[nodiscard]] QList<QuerySubject> factsOfStore(const StoreFeatures &features);

/// Returns a short column title: "Size", or the shortest end of a field's path that differs from `others`.
[[nodiscard]] QString subjectTitle(const QuerySubject &subject, const QList<QuerySubject> &others = {});
/// Returns the long name of a column: the field's whole path, or kubectl's heading if it has one.
[[nodiscard]] QString subjectName(const QuerySubject &subject);
/// Whether the column is numeric key metadata, such as Size or Version. Such columns are right-aligned.
[[nodiscard]] bool isNumericFact(const QuerySubject &subject);
/// Formats a cell as one line, with a unit for sizes and TTLs. Empty if the key has no such field.
[[nodiscard]] QString resultCellText(const QuerySubject &subject, const QueryCell &cell);

} // namespace etcdscope
