// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/analysis/datadir/keytrail.h"
#include "core/base/async/call.h"
#include "core/history/revisions/keytimeline.h"

#include <QObject>
#include <QStringList>

#include <memory>
#include <optional>
#include <vector>

namespace etcdscope {

class OutcomeMatching;

/// Finds the requests for one key in the write-ahead log of a data directory, and describes them for the
/// key's history. It reads on a worker, and stops when it is destroyed.
class LogHistory final : public QObject
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(LogHistory)

public:
    LogHistory(std::shared_ptr<const MemberFiles> files, OutcomeMatching &matching, QByteArray key);

    [[nodiscard]] bool isFinished() const { return m_isFinished; }
    /// Returns `stored` with each version linked to its WAL request, and the other requests in between.
    [[nodiscard]] std::vector<KeyVersion> joinedWith(std::vector<KeyVersion> stored) const;
    /// Null if no request is known for the version.
    [[nodiscard]] const TrailStep *walRequestOf(const KeyVersion &version) const;
    /// Reads the value of a version for which walRequestOf() is not null. Empty if the WAL file has changed.
    [[nodiscard]] Call<std::optional<QByteArray>> readValue(const KeyVersion &version);
    /// Whether the key is known to have had this version.
    [[nodiscard]] bool isCertain(const KeyVersion &version) const;

    /// Returns sentences on who wrote the version, and on whether that write is known to have been applied.
    [[nodiscard]] QString describeVersion(const KeyVersion &version) const;
    /// Sentences about the WAL as a whole, such as missing entries.
    [[nodiscard]] QStringList notes() const;

signals:
    void finished();

private:
    void read();
    [[nodiscard]] KeyVersion versionOf(size_t step) const;

    const std::shared_ptr<const MemberFiles> m_files;
    OutcomeMatching &m_matching;
    const QByteArray m_key;
    KeyTrail m_trail;
    bool m_isFinished = false;
    Call<void> m_reading;
};

} // namespace etcdscope
