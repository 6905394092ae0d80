// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/cluster/health/divergence/differingkeys.h"

#include <QCoreApplication>
#include <QString>
#include <QStringList>

namespace etcdscope {

/// Describes a comparison of the keys on a cluster's members. No text has the name or the value of a key.
struct DiffText
{
    Q_DECLARE_TR_FUNCTIONS(DiffText)

public:
    /// A headline for the result. Always show notComparedSentences() with it, because alone it can mislead.
    [[nodiscard]] static QString verdict(const DifferingKeys &result);
    /// How many keys were compared, and at which revision; empty if none were.
    [[nodiscard]] static QString scope(const DifferingKeys &result);
    /// Sentences on what was not compared, and why.
    [[nodiscard]] static QStringList notComparedSentences(const DifferingKeys &result);
    /// Sentences on which members differ from the majority, or on what equal keys mean.
    [[nodiscard]] static QStringList conclusions(const DifferingKeys &result);

    /// The names of the members that differ from the majority, or "No majority".
    [[nodiscard]] static QString oddMembers(const DifferingKeys &result, const DifferingKey &key);
    /// What differs, such as "value, lease".
    [[nodiscard]] static QString differingFieldNames(const DifferingKey &key);
    /// "12 B, revision 7", "Missing" or "Not read".
    [[nodiscard]] static QString summary(const KeyOnMember &key);
    /// The key's version, create revision and lease; empty unless the member has the key.
    [[nodiscard]] static QString details(const KeyOnMember &key);
};

} // namespace etcdscope
