// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/error.h"
#include "core/store/listedpage.h"

#include <QObject>

#include <optional>

namespace etcdscope {

/// Asks the store for the keys with a prefix, whether they are loaded or not. Reads up to 10,000 keys without
/// values, in byte order, page by page, all at one position.
class PrefixSearch final : public QObject
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(PrefixSearch)

public:
    static constexpr qint64 mostKeys = 10'000;

    /// The store is borrowed.
    explicit PrefixSearch(KeyStore &store, QObject *parent = nullptr);
    ~PrefixSearch() override;

    /// Starts a new search and forgets the old results.
    void start(const QByteArray &prefix);
    /// Stops the search. Pages that were read stay. finished() is not emitted.
    void cancel() { m_listing.cancel(); }

    [[nodiscard]] bool isActive() const { return m_listing.isActive(); }
    [[nodiscard]] const QByteArray &prefix() const { return m_prefix; }
    [[nodiscard]] const EntryBatch &entries() const { return m_entries; }
    [[nodiscard]] Position position() const { return m_position; } ///< invalid until the first page is there
    /// How many keys have the prefix at position(). Valid after the first page.
    [[nodiscard]] qint64 total() const { return m_total; }
    /// Why the search ended early. Pages that were read before stay.
    [[nodiscard]] const std::optional<Error> &error() const { return m_error; }

signals:
    /// A page has arrived.
    void progressed();
    /// Emitted once for each start(), from the event loop: all keys are there, or error() says why not.
    void finished();

private:
    void readPage();
    void addPage(const ListedPage &page);

    KeyStore &m_store;
    Call<ListedPage> m_listing;
    QByteArray m_prefix;
    EntryBatch m_entries;
    Position m_position;
    qint64 m_total = 0;
    std::optional<Error> m_error;
};

} // namespace etcdscope
