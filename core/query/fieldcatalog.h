// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/values/datum.h"
#include "core/values/fields.h"

#include <QList>
#include <QStringList>

namespace etcdscope {

/// The fields that a sample of values has, with their frequent contents. Lists are looked through. Its size
/// is bounded, and a copy is cheap. It never has the data of a Secret.
class FieldCatalog final
{
public:
    struct Field
    {
        FieldPath path = {};
        qint64 count = 0;        ///< of the values that have it
        QStringList values = {}; ///< short ones, the most frequent first
        bool hasMoreValues = false;
        bool hasFields = false;
    };

    /// `value` has masks in place of what must not be shown, see coveredSecret().
    void add(const Datum &value);
    void merge(const FieldCatalog &other);

    [[nodiscard]] qint64 sampled() const { return m_sampled; }
    /// The fields at any depth below `parent`, without regard to case: the shallow and frequent ones first.
    [[nodiscard]] QList<Field> below(const FieldPath &parent) const;
    /// Empty if no value had it.
    [[nodiscard]] Field find(const FieldPath &path) const;
    /// Up to three paths that the user may have meant.
    [[nodiscard]] QList<FieldPath> nearest(const FieldPath &path) const;

private:
    qint64 m_sampled = 0;
};

} // namespace etcdscope
