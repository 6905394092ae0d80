// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/keys/query/language/querytree.h"
#include "core/keys/query/querymatcher.h"
#include "core/values/content/fields.h"

#include <QString>
#include <QStringList>

namespace etcdscope {

class FieldCatalog;
class QueriedValue;

/// Returns @kind, @namespace, @name or @manager of a Kubernetes object. The text is not shortened.
[[nodiscard]] QueryCell objectFact(QueriedValue &value, QuerySubject::Kind fact);

/// The field that holds a Kubernetes fact, such as `metadata.name` for @name. Empty for other subjects.
[[nodiscard]] FieldPath fieldOfObjectFact(QuerySubject::Kind fact);

/// The kinds of the objects in `catalog`, and then all built-in ones.
[[nodiscard]] QStringList knownKinds(const FieldCatalog &catalog);

/// Up to three of the knownKinds() that the user may have meant, such as "Pod" for "pods". Empty if `typed`
/// is one of them.
[[nodiscard]] QStringList kindsNear(const QString &typed, bool matchCase, const FieldCatalog &catalog);

} // namespace etcdscope
