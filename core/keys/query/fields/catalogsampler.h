// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QByteArray>
#include <QtGlobal>

#include <bitset>

namespace etcdscope {

class QueriedValue;

/// Chooses the values that a FieldCatalog learns its fields from: all at first, then ever fewer, plus the
/// first of each folder and each set of field names. A million values yield a few hundred samples.
class CatalogSampler final
{
public:
    /// The first `density` values are all chosen.
    explicit CatalogSampler(qint64 density)
        : m_density(density)
    {
    }

    /// Call it once for each key that has a value. It never decodes a value itself.
    [[nodiscard]] bool shouldSample(QueriedValue &value);

private:
    /// The most samples taken for new folders, or for new sets of field names, as every key may have its own.
    [[nodiscard]] qint64 maxExtraSamples() const { return 96 + m_count / 4'096; }
    [[nodiscard]] bool isNewFolder(QueriedValue &value);
    [[nodiscard]] bool isNewShape(QueriedValue &value);

    qint64 m_density;
    qint64 m_count = 0;
    qint64 m_next = 0;
    int m_folders = 0;
    int m_shapes = 0;
    QByteArray m_folder;
    std::bitset<4'096> m_seenShapes;
};

} // namespace etcdscope
