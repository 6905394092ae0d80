// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/keys/feed/rangescan.h"
#include "core/transfer/keysource.h"

#include <QHash>

#include <deque>
#include <map>
#include <memory>
#include <optional>

namespace etcdscope {

/// The keys of a key space. A store with pages is read in several parts at once, which are put in order. One
/// without is read whole, and then cut into parts.
class StoreSource final : public KeySource
{
    Q_OBJECT

public:
    /// With `keys` null, the source counts as closed. It gives all keys, with what the query needs of them.
    StoreSource(const SourceChoice &choice, KeySpace *keys);
    ~StoreSource() override;

    [[nodiscard]] Call<SharedPart> next() override;

private:
    void scan(const KeyRanges &ranges, Position at);
    void listWhole(std::vector<KeyRange> ranges);
    void answer();
    void askLeases(const std::vector<qint64> &leases);
    void fail(TransferFailure::Cause cause, const Error &error);

    KeySpace *m_keys; // null once it is closed
    const QByteArray m_stamp;
    const bool m_asksLeases;
    bool m_readsValues = true;
    std::unique_ptr<RangeScan> m_scan;
    std::unique_ptr<Listing> m_listing;
    std::vector<EntryBatch> m_listed; // without pages
    std::map<QByteArray, std::shared_ptr<SourcePart>>
        m_early; // by their first keys; some before them are missing
    std::deque<std::shared_ptr<SourcePart>> m_ready;
    QHash<qint64, qint64> m_leases; // as SourcePart::seconds
    std::optional<Promise<SharedPart>> m_asked;
    Call<void> m_work;
    bool m_isRead = false;
    bool m_hasFailed = false;
};

} // namespace etcdscope
