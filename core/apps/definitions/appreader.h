// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/apps/definitions/appanalysis.h"
#include "core/apps/tables/folderreader.h"

#include <QDeadlineTimer>
#include <QElapsedTimer>

namespace etcdscope {

/// Reads the keys of one app, follows their changes, and analyzes them on a worker. Apps owns it.
class AppReader final : public QObject
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(AppReader)

public:
    /// The most keys and bytes that are read for one app. Further keys stay unread.
    static constexpr FolderReader::Limit limit{200'000, qint64(64) * 1024 * 1024};

    AppReader(KeySpace &keys, AppInstallation installation);
    ~AppReader() override;

    [[nodiscard]] const AppInstallation &installation() const { return m_installation; }
    /// The analysis of the keys as they are in etcd. Never null; at first, all keys count as unread.
    [[nodiscard]] const SharedAnalysis &storedAnalysis() const { return m_stored; }
    /// The analysis of the keys with the staged changes applied.
    [[nodiscard]] const SharedAnalysis &stagedAnalysis() const { return m_staged; }

    /// Whether the first read of the keys is still under way, so that the analyses are incomplete.
    [[nodiscard]] bool isLoading() const { return m_isLoading && !error(); }
    [[nodiscard]] const std::optional<Error> &error() const { return m_reader.error(); }
    void retryReadingKeys() { m_reader.readUpTo(limit); }

    /// Answers with storedAnalysis() once it includes every change that the key index has seen. It also
    /// answers after a read error, after `timeout` milliseconds, or if the reader is destroyed. It never
    /// fails.
    [[nodiscard]] Call<SharedAnalysis> requestCurrentAnalysis(int timeout);
    /// Whether analysisChanged() has no receiver, and requestCurrentAnalysis() was not called for a minute.
    [[nodiscard]] bool isIdle() const;

signals:
    void analysisChanged();

private:
    struct Waiter
    {
        Promise<SharedAnalysis> promise;
        QDeadlineTimer deadline;
        /// The request is answered when m_analyses reaches this. Unset while keys are still being read.
        std::optional<qint64> needed = {};
    };

    void scheduleAnalysis();
    void startAnalysis();
    void answerWaiters();

    KeySpace &m_keys;
    const AppInstallation m_installation;
    FolderReader m_reader;
    std::vector<RangeContents> m_read; // keys that were read but are not analyzed yet
    SharedAnalysis m_stored;
    SharedAnalysis m_staged;
    std::vector<Waiter> m_waiters;
    Call<void> m_analyzing;
    QTimer m_update;
    QTimer m_waiting;
    QElapsedTimer m_asked;
    qint64 m_cost = 0; // how long the last analysis took, in milliseconds
    qint64 m_analyses = 0;
    bool m_isStale = false;
    bool m_isLoading = true;
};

} // namespace etcdscope
