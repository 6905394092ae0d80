// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/keys/query/fields/fieldcatalog.h"
#include "core/store/listedpage.h"

#include <QObject>

#include <vector>

namespace etcdscope {

class KeySpace;

/// The fields of a few values from across the folders, for completion before anything was searched.
class CatalogSample final : public QObject
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(CatalogSample)

public:
    static constexpr size_t maxFolders = 16; ///< each folder costs one request
    static constexpr int keysOfFolder = 4;
    static constexpr qsizetype maxBytes = 4 * 1024 * 1024; ///< reading stops after this many bytes

    /// `keys` is borrowed.
    CatalogSample(KeySpace &keys, QObject *parent);

    /// Reads the sample. Does nothing the second time, until markOutdated().
    void sampleValuesOnce();
    /// Lets the next sampleValuesOnce() take a new sample. The catalog stays until then.
    void markOutdated();
    [[nodiscard]] const FieldCatalog &catalog() const { return m_catalog; }

signals:
    void catalogChanged();

private:
    [[nodiscard]] QByteArrayList foldersToSample() const;
    [[nodiscard]] std::vector<KeyRange> rangesToRead() const;
    void readNextRange();
    void addToCatalog(EntryBatch &batch);

    KeySpace &m_keys;
    std::vector<KeyRange> m_ranges; // the key ranges still to read, in reverse order
    Call<ListedPage> m_listing;
    FieldCatalog m_catalog;
    qsizetype m_bytes = 0;
    bool m_isRead = false;
    bool m_isOld = false; // m_catalog is from the previous sample, and the next result replaces it
};

} // namespace etcdscope
