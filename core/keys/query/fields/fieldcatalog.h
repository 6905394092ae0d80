// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/values/content/datum.h"
#include "core/values/content/encoding.h"
#include "core/values/content/fields.h"

#include <QByteArray>
#include <QList>
#include <QMap>
#include <QStringList>

#include <utility>

namespace etcdscope {

class FieldTree;

/// The fields in a sample of values, with their most frequent contents. Paths have no list indexes. The size
/// is bounded, and a copy is cheap. The catalog never contains a secret, even while masking is off, because a
/// completion becomes part of a query, which may be saved.
class FieldCatalog final
{
public:
    struct Field
    {
        FieldPath path = {};
        qint64 count = 0;        ///< how many sampled values have the field
        QStringList values = {}; ///< the field's short values in the sample, the most frequent first
        bool hasMoreValues = false;
        bool hasFields = false;
    };

    /// The caller must already have masked a Kubernetes Secret, see maskedSecret(). Other secrets are
    /// recognised by `encoding.secrets`, and left out.
    void add(const Datum &value, const Encoding &encoding = {});
    void add(const FieldTree &value, const Encoding &encoding = {});
    void merge(const FieldCatalog &other);

    [[nodiscard]] qint64 sampledValueCount() const { return m_sampled; }
    /// The fields at any depth below `parent`, without regard to case: the shallow and frequent ones first.
    [[nodiscard]] QList<Field> fieldsBelow(const FieldPath &parent) const;
    /// Returns an empty Field if no sampled value has the path.
    [[nodiscard]] Field find(const FieldPath &path) const;
    /// Up to three paths that the user may have meant.
    [[nodiscard]] QList<FieldPath> similarPaths(const FieldPath &path) const;

private:
    struct Counted
    {
        Field field = {};       ///< Field::values stays empty, see withValues()
        QByteArray folded = {}; ///< the case-folded path, with a zero byte after each name
        QList<std::pair<QByteArray, qint64>> values = {};
        qint64 lastSample = 0;
        qsizetype order = 0; ///< how many fields were added before this one

        void count(QByteArrayView value, qint64 times);
        [[nodiscard]] Field withValues() const;
    };
    class Walk;

    /// Returns null if the field is new and the catalog is full. `id` has a zero byte after each name.
    [[nodiscard]] Counted *findOrAddField(const QByteArray &id, const FieldPath &path);

    QMap<QByteArray, Counted> m_fields;
    qint64 m_sampled = 0;
};

} // namespace etcdscope
