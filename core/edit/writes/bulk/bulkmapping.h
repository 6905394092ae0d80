// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/edit/writes/bulk/bulkplan.h"

#include <QByteArray>

#include <vector>

namespace etcdscope {

/// The new names of the keys of a scope. In each part of the scope, the first bytes of the keys are replaced.
/// Example: with renamed("/app/", "/new/") the key "/app/x" gets the name "/new/x".
class BulkMapping final
{
public:
    BulkMapping() = default;
    /// For one key or one directory. All keys of the scope begin with `from`.
    [[nodiscard]] static BulkMapping renamed(const QByteArray &from, const QByteArray &to);
    /// Puts all parts into the directory `target`. BulkPart::parent is replaced by `target`.
    [[nodiscard]] static BulkMapping into(const BulkScope &scope, const QByteArray &target);

    [[nodiscard]] QByteArray nameFor(QByteArrayView key, quint32 part) const;
    [[nodiscard]] QByteArray nameFor(const BulkPlan &plan, quint32 key) const
    {
        return nameFor(plan.key(key), plan.at(key).part);
    }
    /// Whether two keys of the scope can get the same new name.
    [[nodiscard]] bool canMeet() const { return m_canMeet; }

private:
    std::vector<qsizetype>
        m_cuts; ///< for each part, how many bytes are replaced; the last number holds for all further parts
    QByteArray m_to;
    bool m_canMeet = false;
};

} // namespace etcdscope
