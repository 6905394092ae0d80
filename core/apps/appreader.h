// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/apps/appanalysis.h"
#include "core/tables/folderreader.h"

#include <QDeadlineTimer>
#include <QElapsedTimer>

namespace etcdscope {

/// Reads the keys of an installation, follows their changes, and analyzes them on a worker. Apps owns it.
class AppReader final : public QObject
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(AppReader)

public:
    /// Further keys stay unread.
    static constexpr FolderReader::Limit limit{200'000, qint64(64) * 1024 * 1024};

    /// `keys` is borrowed.
    AppReader(KeySpace &keys, AppInstallation installation);
    ~AppReader() override;

    [[nodiscard]] const AppInstallation &installation() const { return m_installation; }
    /// The keys as the store has them. Never null; at first, all keys are unread.
    [[nodiscard]] const SharedAnalysis &stored() const { return m_stored; }
    /// The same with the staged changes.
    [[nodiscard]] const SharedAnalysis &staged() const { return m_staged; }

    /// Whether the analyses still lack keys that are about to be read for the first time.
    [[nodiscard]] bool isLoading() const { return m_isLoading && !error(); }
    [[nodiscard]] const std::optional<Error> &error() const { return m_reader.error(); }
    void retry() { m_reader.readUpTo(limit); }

    /// Answers with stored() once that has every change that the index knows, after an error, or after
    /// `timeout` milliseconds. It never fails, and also answers if the reader ends.
    [[nodiscard]] Call<SharedAnalysis> current(int timeout);
    /// Whether nobody is connected to changed(), and nobody has asked for current() for a minute.
    [[nodiscard]] bool isIdle() const;

signals:
    void changed();

private:
    struct Waiter
    {
        Promise<SharedAnalysis> promise;
        QDeadlineTimer deadline;
        std::optional<qint64> needed = {}; ///< m_analyses that suffice; known once the reader has caught up
    };

    void schedule();
    void update();
    void answerWaiters();

    KeySpace &m_keys;
    const AppInstallation m_installation;
    FolderReader m_reader;
    std::vector<RangeContents> m_read; // not yet analyzed
    SharedAnalysis m_stored;
    SharedAnalysis m_staged;
    std::vector<Waiter> m_waiters;
    const std::shared_ptr<std::atomic<bool>> m_isCancelled = std::make_shared<std::atomic<bool>>(false);
    Call<void> m_analyzing;
    QTimer m_update;
    QTimer m_waiting;
    QElapsedTimer m_asked;
    qint64 m_cost = 0;     // milliseconds of the last analysis
    qint64 m_analyses = 0; // that have finished
    bool m_isStale = false;
    bool m_isLoading = true;
};

} // namespace etcdscope
