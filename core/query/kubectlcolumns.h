// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/values/datum.h"
#include "core/values/fields.h"

#include <QByteArray>
#include <QList>

#include <optional>

namespace etcdscope {

class FieldCatalog;

// The columns that `kubectl get` prints; kubectlcolumns.inc has them. Such a column is a FieldPath of
// "@kubectl" and its heading, so it is chosen, stored, sorted and grouped like a field. All of this runs on
// any thread.

/// Those of a kind that Kubernetes has stored, in kubectl's order. Empty for any other value, also a
/// manifest.
[[nodiscard]] QList<FieldPath> kubectlColumns(const Datum &object);
/// The same for a sample of values. Objects of several kinds, or of another kind, have only "Age".
[[nodiscard]] QList<FieldPath> kubectlColumns(const FieldCatalog &sample);
/// Empty unless the path is such a column.
[[nodiscard]] QByteArray kubectlHeading(const FieldPath &column);
/// That heading, or else the names of the path with dots between them.
[[nodiscard]] QByteArray columnName(const FieldPath &column);

/// std::nullopt if the object has no such column. A cell with a time is a number that sorts like its text,
/// and does not get old. Show it through kubectlText().
[[nodiscard]] std::optional<QByteArray> kubectlCell(const Datum &object, const FieldPath &column);
/// The cell as kubectl prints it at `now`, in seconds since 1970. The cell of any other column stays as it
/// is.
[[nodiscard]] QByteArray kubectlText(const FieldPath &column, const QByteArray &cell, qint64 now);

} // namespace etcdscope
