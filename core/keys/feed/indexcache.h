// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/keys/index/indexfile.h"
#include "core/store/keyranges.h"

#include <QObject>

#include <functional>
#include <optional>

namespace etcdscope {

/// Keeps the key names of one connection in a file, from the end of a session to the start of the next. A
/// LiveFeed uses it, see LiveFeed::useCache(). The file is read and written on workers. Several programs may
/// share it: each writes it whole, and the last one wins.
class IndexCache final : public QObject
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(IndexCache)

public:
    /// A smaller index is not kept, because listing it takes no longer than checking it.
    static constexpr qint64 leastKeys = 1'000;

    /// Why the file was not used.
    enum class Flaw {
        Damaged,
        OtherHistory, ///< of another cluster, or the cluster was restored from a backup
        OtherKeys,    ///< the user, the user's rights, the prefixes or the separator have changed
    };
    Q_ENUM(Flaw)

    /// Starts to read the file, which need not exist. `user` returns the user that the cluster sees.
    IndexCache(const QString &path, std::function<QByteArray()> user, QObject *parent = nullptr);
    ~IndexCache() override;

    [[nodiscard]] const QString &path() const { return m_path; }
    [[nodiscard]] bool isReading() const { return m_isReading; }
    /// Whether take() may still hand something over.
    [[nodiscard]] bool hasMore() const { return m_isReading || m_image; }
    /// Hands over what was read, if it is of these ranges and of the present user.
    [[nodiscard]] std::optional<IndexImage> take(const KeyRanges &ranges, char separator);
    /// Frees what was not taken, because the keys have been listed instead. If it `wasWanted`, the file is
    /// rejected.
    void drop(bool wasWanted);
    /// Deletes the file and emits ignored().
    void reject(Flaw flaw, const QString &detail = {});
    /// Says that the keys are up to date for the present user. Before that, keep() does nothing.
    void confirm() { m_confirmedUser = m_user(); }
    /// Writes the file on a thread of the global pool, for which the application waits at its end. If that
    /// fails, the former file stays. Fills in `image.user` and `image.sample`.
    void keep(IndexImage image);
    /// From now on nothing is written.
    void withdrawConsent() { m_mayWrite = false; }

signals:
    void read(); ///< once; isReading() has become false
    void ignored(etcdscope::IndexCache::Flaw flaw, const QString &detail);

private:
    const QString m_path;
    const std::function<QByteArray()> m_user;
    std::optional<IndexImage> m_image;
    std::vector<PinnedRange> m_taken; // the places in the file
    std::optional<QByteArray> m_confirmedUser;
    bool m_isReading = true;
    bool m_mayWrite = true;
};

} // namespace etcdscope
