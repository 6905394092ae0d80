// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/values/datum.h"
#include "core/values/encoding.h"
#include "core/values/fields.h"

#include <QByteArray>
#include <QList>
#include <QMap>
#include <QStringList>

#include <utility>

namespace etcdscope {

class FieldTree;

/// The fields that a sample of values has, with their frequent contents. Lists are looked through. Its size
/// is bounded, and a copy is cheap. It never has a secret, even while masking is off, because a
/// completion becomes part of a query, which may be saved.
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

    /// `value` has masks in place of what must not be shown, see coveredSecret(). The contents that
    /// `encoding.secrets` recognises are left out too.
    void add(const Datum &value, const Encoding &encoding = {});
    void add(const FieldTree &value, const Encoding &encoding = {});
    void merge(const FieldCatalog &other);

    [[nodiscard]] qint64 sampled() const { return m_sampled; }
    /// The fields at any depth below `parent`, without regard to case: the shallow and frequent ones first.
    [[nodiscard]] QList<Field> below(const FieldPath &parent) const;
    /// Empty if no value had it.
    [[nodiscard]] Field find(const FieldPath &path) const;
    /// Up to three paths that the user may have meant.
    [[nodiscard]] QList<FieldPath> nearest(const FieldPath &path) const;

private:
    struct Counted
    {
        Field field = {};       ///< without its values
        QByteArray folded = {}; ///< the path without case, with a zero byte after each name
        QList<std::pair<QByteArray, qint64>> values = {};
        qint64 lastSample = 0;
        qsizetype order = 0; ///< in which the fields were met

        void count(QByteArrayView value, qint64 times);
        [[nodiscard]] Field withValues() const;
    };
    class Walk;

    /// Null if there is no room for a new field. `id` is the path with a zero byte after each name.
    [[nodiscard]] Counted *place(const QByteArray &id, const FieldPath &path);

    QMap<QByteArray, Counted> m_fields;
    qint64 m_sampled = 0;
};

} // namespace etcdscope
