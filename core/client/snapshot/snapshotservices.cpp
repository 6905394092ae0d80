// SPDX-License-Identifier: Apache-2.0
#include "core/client/snapshot/snapshotservices.h"

#include "core/base/async/onworker.h"
#include "core/client/snapshot/checkedsnapshot.h"
#include "core/client/snapshot/snapshotreader.h"
#include "core/client/snapshot/snapshotstreams.h"
#include "core/store/salvagedstore.h"

#include <QTimer>

namespace etcdscope {

namespace {

Error unchangeable()
{
    return {.kind = ErrorKind::ReadOnly, .detail = QStringLiteral("a snapshot can only be read")};
}

/// Gives a service its share of the contents.
struct OverContents
{
    const std::shared_ptr<const SnapshotContents> m_contents;
};

class SnapshotKeyStore final : public KeyStore, public SalvagedStore, private OverContents
{
public:
    SnapshotKeyStore(const OverContents &contents, Completeness completeness)
        : OverContents(contents)
        , m_completeness(completeness)
    {
    }

    [[nodiscard]] Api api() const override { return Api::V3; }
    [[nodiscard]] StoreFeatures features() const override
    {
        return {.changes = false, .completeness = m_completeness};
    }
    [[nodiscard]] bool reportsTrueRevisionAt(Position at) const override
    {
        const SnapshotFacts &facts = m_contents->facts;
        return !facts.loss || !facts.loss->isEndLost || (at.isValid() && at < facts.position);
    }
    [[nodiscard]] int pageLimit() const override { return 100'000; }

    [[nodiscard]] Call<ReadResult> get(const QByteArray &key, const ReadOptions &options) override
    {
        Transaction reading;
        reading.success.emplace_back(ReadStep{.range = KeyRange::single(key), .at = options.at});
        return commit(reading).transform([](Result<TransactionResult> result) -> Result<ReadResult> {
            if (!result)
                return result.error();
            std::vector<Entry> &found = result->steps.front().entries;
            return ReadResult{.entry = found.empty() ? std::nullopt : std::optional(std::move(found.front())),
                              .position = result->position};
        });
    }

    [[nodiscard]] std::unique_ptr<Listing> list(const ListQuery &query) override
    {
        return listSnapshot(m_contents, query);
    }

    [[nodiscard]] std::unique_ptr<ChangeStream> watch(const WatchQuery &query) override
    {
        return watchSnapshot(m_contents, query);
    }

    [[nodiscard]] Call<TransactionResult> commit(const Transaction &transaction) override
    {
        if (transaction.mutates())
            return answered<TransactionResult>(unchangeable());
        return onWorker<TransactionResult>(this, [contents = m_contents, transaction] {
            return SnapshotReader(*contents).run(transaction);
        });
    }

private:
    const Completeness m_completeness;
};

class RefusedKeepAlive final : public LeaseKeepAlive
{
public:
    RefusedKeepAlive()
    {
        QTimer::singleShot(0, this, [this] { emit ended(unchangeable()); });
    }
};

class SnapshotLeases final : public Leases, private OverContents
{
public:
    explicit SnapshotLeases(const OverContents &contents)
        : OverContents(contents)
    {
    }

    [[nodiscard]] bool countsDown() const override { return false; }

    [[nodiscard]] Call<LeaseState> state(qint64 id, bool withKeys) override
    {
        LeaseState state{.id = id, .position = m_contents->facts.position};
        const auto found = m_contents->leases.find(id);
        if (found != m_contents->leases.end())
            state.granted = state.left = found->second.granted;
        if (!state.exists() || !withKeys)
            return answered<LeaseState>(state);
        return onWorker<LeaseState>(this, [contents = m_contents, state]() mutable {
            for (const VersionNumber number : contents->leases.at(state.id).versions) {
                if (contents->order.isNewest(number))
                    state.keys.push_back(contents->log.key(number).toByteArray());
            }
            return std::move(state);
        });
    }

    [[nodiscard]] Call<std::vector<qint64>> list() override
    {
        std::vector<qint64> ids;
        for (const auto &[id, lease] : m_contents->leases)
            ids.push_back(id);
        return answered<std::vector<qint64>>(std::move(ids));
    }

    [[nodiscard]] Call<LeaseState> grant(qint64, qint64) override
    {
        return answered<LeaseState>(unchangeable());
    }
    [[nodiscard]] Call<qint64> revoke(qint64) override { return answered<qint64>(unchangeable()); }
    [[nodiscard]] Call<LeaseState> renew(qint64) override { return answered<LeaseState>(unchangeable()); }
    [[nodiscard]] bool isKeptAlive(qint64) const override { return false; }

    [[nodiscard]] std::unique_ptr<LeaseKeepAlive> keepAlive(qint64) override
    {
        return std::make_unique<RefusedKeepAlive>();
    }
};

class SnapshotAccess final : public Access, private OverContents
{
public:
    explicit SnapshotAccess(const OverContents &contents)
        : OverContents(contents)
    {
    }

    /// Whoever has the file can read all of it, whatever the roles say.
    [[nodiscard]] Call<AccessRights> rightsOf(const QByteArray &) override { return {}; }
    [[nodiscard]] Call<Accounts> read(const QByteArray &) override
    {
        return answered<Accounts>(m_contents->accounts);
    }
    [[nodiscard]] Call<void> change(const AccountChange &) override { return answered<void>(unchangeable()); }
};

class SnapshotMembers final : public Members, private OverContents
{
public:
    explicit SnapshotMembers(const OverContents &contents)
        : OverContents(contents)
    {
    }

    [[nodiscard]] Call<std::vector<Member>> list(const QUrl &) override
    {
        return answered<std::vector<Member>>(m_contents->members);
    }

    [[nodiscard]] Call<void> change(const MemberChange &, const QUrl &) override
    {
        return answered<void>(unchangeable());
    }
};

} // namespace

Services snapshotServices(const std::shared_ptr<const SnapshotContents> &contents,
                          const std::shared_ptr<const MemberFiles> &member, Completeness completeness)
{
    const OverContents shared{contents};
    return {.keys = std::make_unique<SnapshotKeyStore>(shared, completeness),
            .members = std::make_unique<SnapshotMembers>(shared),
            .access = std::make_unique<SnapshotAccess>(shared),
            .leases = std::make_unique<SnapshotLeases>(shared),
            .snapshot = std::make_unique<CheckedSnapshot>(contents, member)};
}

} // namespace etcdscope
