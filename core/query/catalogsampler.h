// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QByteArray>
#include <QtGlobal>

#include <bitset>

namespace etcdscope {

class QueriedValue;

/// Chooses which values go into a FieldCatalog: all at first, then fewer and fewer, plus the first of each
/// folder and of each set of field names. A million values yield a few hundred samples, with the rare kinds.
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
    /// Limits the samples for new folders, and those for new shapes. In some stores, every key has a new one.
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
