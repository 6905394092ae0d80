// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/store/accounts.h"

#include <QByteArrayList>
#include <QCoreApplication>
#include <QStringList>

namespace etcdscope {

/// The words for users, roles and ranges of keys. Long lists end in "and 12 more".
struct AccessText
{
    Q_DECLARE_TR_FUNCTIONS(AccessText)

public:
    [[nodiscard]] static QString names(const QByteArrayList &names);
    /// "/config/ and below", "/a until before /n", "every key".
    [[nodiscard]] static QString range(const KeyRange &range);
    [[nodiscard]] static QString ranges(const KeyRanges &ranges, size_t most);
    /// Says how a range misses its likely purpose; empty if it does not.
    [[nodiscard]] static QString pitfall(const KeyRange &range, char separator);
    /// "read", "write", "read, write", or nothing.
    [[nodiscard]] static QString uses(bool reads, bool writes);
    /// What `who` gains and loses, a line for each.
    [[nodiscard]] static QString difference(const QString &who, const AccessRights &before,
                                            const AccessRights &after);

private:
    [[nodiscard]] static QString listed(const QStringList &shown, qsizetype count, const QString &separator);
};

} // namespace etcdscope
