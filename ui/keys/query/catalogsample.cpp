// SPDX-License-Identifier: Apache-2.0
#include "ui/keys/query/catalogsample.h"

#include "core/base/async/background.h"
#include "core/edit/writes/keyspace.h"
#include "core/keys/query/fields/valuefields.h"
#include "core/values/content/secrets/secret.h"
#include "core/values/content/valuedecoder.h"
#include "core/values/preferences/preferences.h"

#include <algorithm>
#include <functional>
#include <optional>
#include <utility>

namespace etcdscope {

CatalogSample::CatalogSample(KeySpace &keys, QObject *parent)
    : QObject(parent)
    , m_keys(keys)
{
}

void CatalogSample::markOutdated()
{
    m_isRead = false;
}

void CatalogSample::sampleValuesOnce()
{
    if (m_listing.isActive() || std::exchange(m_isRead, true))
        return;
    m_isOld = true;
    m_bytes = 0;
    m_ranges = rangesToRead();
    readNextRange();
}

/// Descends until a level of the tree has enough folders. Returns its largest folders, and then the root.
QByteArrayList CatalogSample::foldersToSample() const
{
    constexpr int maxRows = 500; // the most rows that are examined in one folder
    const KeyIndex &index = m_keys.index();
    std::vector<DirectoryId> found{rootDirectory};
    for (bool goesDeeper = true; goesDeeper && found.size() < maxFolders;) {
        std::vector<DirectoryId> deeper;
        goesDeeper = false;
        for (const DirectoryId directory : found) {
            const size_t before = deeper.size();
            const int rows = index.rowCount(directory);
            for (int row = 0; row < rows; row += 1 + rows / maxRows) {
                if (const KeyIndex::Row child = index.row(directory, row); child.isDirectory())
                    deeper.push_back(child.directory);
            }
            goesDeeper |= deeper.size() > before;
            if (deeper.size() == before)
                deeper.push_back(directory);
        }
        found = std::move(deeper);
    }
    std::ranges::stable_sort(found, std::greater(),
                             [&index](DirectoryId one) { return index.keyCount(one); });
    QByteArrayList prefixes;
    for (size_t i = 0; i < std::min(found.size(), maxFolders - 1); ++i) {
        if (found[i] != rootDirectory)
            prefixes.append(index.prefix(found[i]));
    }
    return prefixes << QByteArray();
}

/// Returns a narrow range per folder, with only the keys to sample, because etcd counts all keys in a range.
std::vector<KeyRange> CatalogSample::rangesToRead() const
{
    const bool hasPages = m_keys.store().features().pages;
    std::vector<KeyRange> ranges;
    const QByteArrayList prefixes = foldersToSample();
    for (const QByteArray &prefix : prefixes) {
        const KeyRanges readable =
            m_keys.feed().ranges().within(KeyRange::prefix(prefix)).minus(KeyRanges(ranges));
        if (readable.isEmpty())
            continue;
        QByteArrayList keys;
        m_keys.index().visit(readable.front().begin, [&](QByteArrayView key, const KeyIndex::Row &) {
            if (readable.front().contains(key))
                keys.append(key.toByteArray());
            return readable.front().contains(key) && keys.size() < keysOfFolder;
        });
        if (!keys.isEmpty())
            ranges.push_back(hasPages ? KeyRange::span(keys.first(), successorOf(keys.last()))
                                      : KeyRange::single(keys.first()));
        else if (hasPages)
            ranges.push_back(readable.front());
    }
    std::ranges::reverse(ranges);
    return ranges;
}

void CatalogSample::readNextRange()
{
    constexpr qint64 maxSlowTime = 2'000; // on a slow link, reading stops after about this many ms
    if (m_ranges.empty() || m_bytes > maxBytes ||
        m_keys.store().linkSpeed().millisecondsFor(m_bytes) > maxSlowTime)
        return;
    m_listing = listPage(m_keys.store(), {.range = m_ranges.back(), .limit = keysOfFolder}, this);
    m_ranges.pop_back();
    m_listing.then(this, [this](Result<ListedPage> page) {
        if (!page) // stop silently: only completions are lost, and a real search reports the error
            return;
        addToCatalog(page->entries);
        readNextRange();
    });
}

void CatalogSample::addToCatalog(EntryBatch &batch)
{
    m_bytes += batch.byteSize();
    const auto values = std::make_shared<EntryBatch>();
    values->swap(batch);
    inBackground(
        this,
        [values, rules = m_keys.preferences().rules()] {
            FieldCatalog catalog;
            for (qsizetype i = 0; i < values->size(); ++i) {
                const QByteArray value = values->value(i).toByteArray();
                const Encoding encoding = rules.ruleOf(values->key(i)).encoding;
                if (const std::optional<Datum> covered = maskedSecret(value, withoutSecretRules(encoding))) {
                    catalog.add(*covered, encoding);
                } else if (const DecodedValue decoded = decodeValue(value, encoding); !decoded.error) {
                    const auto expanded = expandedFields(decoded, encoding.format.isEmpty(), {});
                    catalog.add(expanded ? expanded->datum : decoded.datum, encoding);
                }
            }
            return catalog;
        },
        [this](const FieldCatalog &catalog) {
            if (std::exchange(m_isOld, false))
                m_catalog = {};
            m_catalog.merge(catalog);
            emit catalogChanged();
        });
}

} // namespace etcdscope
