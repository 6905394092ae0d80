// SPDX-License-Identifier: Apache-2.0
#include "core/history/revisions/paststore.h"

#include <QPointer>
#include <QTimer>

#include <optional>

namespace etcdscope {

namespace {

class StillStream final : public ChangeStream
{
public:
    explicit StillStream(Position at)
        : m_at(at)
    {
        QTimer::singleShot(0, this, [this] { emit opened(m_at); });
    }

    [[nodiscard]] Position resumePosition() const override { return m_at; }
    void setPaused(bool) override {}
    void requestProgress() override {}

private:
    const Position m_at;
};

} // namespace

class PastStore::PastListing final : public Listing
{
public:
    PastListing(PastStore &store, const ListQuery &query)
        : m_at(query.at)
        , m_listing(store.m_store.list(query))
    {
        connect(m_listing.get(), &Listing::received, this, [this] {
            take();
            emit received();
        });
        connect(m_listing.get(), &Listing::finished, this, [this, &store](const std::optional<Error> &error) {
            take();
            emit finished(error ? store.noted(*error) : error);
        });
    }

    [[nodiscard]] Position position() const override { return m_at; }
    [[nodiscard]] qint64 total() const override { return m_listing->total(); }
    [[nodiscard]] bool more() const override { return m_listing->more(); }
    void setPaused(bool paused) override { m_listing->setPaused(paused); }

private:
    void take()
    {
        EntryBatch &batch = m_listing->pending();
        if (m_pending.isEmpty())
            m_pending.swap(batch);
        for (qsizetype i = 0; i < batch.size(); ++i)
            m_pending.append(batch.key(i), batch.value(i), batch.at(i));
        batch.clear();
    }

    const Position m_at;
    const std::unique_ptr<Listing> m_listing;
};

PastStore::PastStore(KeyStore &store, Position at)
    : m_store(store)
    , m_at(at)
{
}

Error PastStore::noted(Error error)
{
    if (error.kind == ErrorKind::Compacted) {
        error.kind = ErrorKind::Unsupported;
        emit compacted();
    }
    return error;
}

template<class T> Call<T> PastStore::pinned(Call<T> call)
{
    return std::move(call).transform([store = QPointer(this), at = m_at](Result<T> result) -> Result<T> {
        if (!result)
            return store ? store->noted(result.error()) : result.error();
        result->position = at;
        return result;
    });
}

Call<ReadResult> PastStore::get(const QByteArray &key, const ReadOptions &options)
{
    ReadOptions past = options;
    past.at = m_at;
    return pinned(m_store.get(key, past));
}

std::unique_ptr<Listing> PastStore::list(const ListQuery &query)
{
    ListQuery past = query;
    past.at = m_at;
    return std::make_unique<PastListing>(*this, past);
}

std::unique_ptr<ChangeStream> PastStore::watch(const WatchQuery &)
{
    return std::make_unique<StillStream>(m_at);
}

Call<TransactionResult> PastStore::commit(const Transaction &transaction)
{
    Transaction past = transaction;
    for (Step &step : past.success) {
        auto *const read = std::get_if<ReadStep>(&step);
        if (!read || !past.conditions.empty())
            return answered<TransactionResult>(
                Error{.kind = ErrorKind::ReadOnly, .detail = QStringLiteral("the past can only be read")});
        read->at = m_at;
    }
    past.failure.clear();
    return pinned(m_store.commit(past));
}

} // namespace etcdscope
