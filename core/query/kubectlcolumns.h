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

/// Returns kubectl's columns for the object's kind, in kubectl's order. Empty unless an API server has stored
/// the object, so also for a manifest.
[[nodiscard]] QList<FieldPath> kubectlColumns(const Datum &object);
/// The columns for a sample of objects. Mixed kinds, or a kind without known columns, get only "Age".
[[nodiscard]] QList<FieldPath> kubectlColumns(const FieldCatalog &sample);
/// Returns the heading of a kubectl column. Empty for an ordinary field path.
[[nodiscard]] QByteArray kubectlHeading(const FieldPath &column);
/// Returns the heading of a kubectl column, or the dotted path of an ordinary field.
[[nodiscard]] QByteArray columnName(const FieldPath &column);

/// std::nullopt if the object has no such column. An age is stored as a sortable timestamp, which stays valid
/// as time passes. Use kubectlText() to display a cell.
[[nodiscard]] std::optional<QByteArray> kubectlCell(const Datum &object, const FieldPath &column);
/// The cell as kubectl prints it at `now`, in seconds since 1970. The cell of any other column stays as it
/// is.
[[nodiscard]] QByteArray kubectlText(const FieldPath &column, const QByteArray &cell, qint64 now);

} // namespace etcdscope
