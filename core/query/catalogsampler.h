// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QByteArray>
#include <QtGlobal>

#include <bitset>

namespace etcdscope {

class QueriedValue;

/// Chooses the values for a FieldCatalog: the first ones, then ever fewer, and the first of each folder and
/// of each shape. So rare kinds are seen, and a million values cost some hundred samples.
class CatalogSampler final
{
public:
    /// The first `density` values are all chosen.
    explicit CatalogSampler(qint64 density)
        : m_density(density)
    {
    }

    /// Call it once for each value that is known. It reads none that is not read yet.
    [[nodiscard]] bool chooses(QueriedValue &value);

private:
    /// For new folders, and again for new shapes. In some stores each key has its own.
    [[nodiscard]] qint64 allowance() const { return 96 + m_count / 4'096; }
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
