// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/values/content/datum.h"
#include "core/values/content/fields.h"

#include <QByteArray>
#include <QList>

#include <optional>

namespace etcdscope {

class FieldCatalog;

// The columns that `kubectl get` prints, from kubectlcolumns.inc. A column is the FieldPath {"@kubectl",
// heading}, so it is chosen, stored, sorted and grouped like a field. All functions run on any thread.

/// Returns kubectl's columns for the object's kind, in kubectl's order. Empty for an object without
/// metadata.uid, such as a manifest that no API server has stored.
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
/// Formats a result of kubectlCell() as kubectl prints it at the Unix time `now`. Other cells are unchanged.
[[nodiscard]] QByteArray kubectlText(const FieldPath &column, const QByteArray &cell, qint64 now);

} // namespace etcdscope
