// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/async/call.h"
#include "core/history/revisions/historyspan.h"
#include "core/kubernetes/lostnamespaces.h"
#include "core/kubernetes/namespaceplan.h"

#include <QBitArray>
#include <QByteArrayList>
#include <QList>
#include <QMap>
#include <QObject>
#include <QPointer>
#include <QString>

#include <atomic>
#include <memory>
#include <optional>

namespace etcdscope {

class KeySpace;
class OpenPlaces;

/// Reads what the page "Restore a Namespace" shows: the list of namespaces, and the restore plan for the
/// chosen one. It compares both with the live cluster. For an older revision, that is the same key space. For
/// a snapshot, it is the open tab that has the same Kubernetes cluster.
class NamespaceReader final : public QObject
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(NamespaceReader)

public:
    enum class State { Reading, Stopped, Failed, Finished };
    /// A namespace's status in the live cluster. Code compares with `<`, so keep Terminating and Lost last.
    enum class Fate { Unknown, Present, Terminating, Lost };

    NamespaceReader(KeySpace &keys, OpenPlaces &places, QObject *parent);
    ~NamespaceReader() override;

    // The next five functions cancel any running read and start a new one.

    /// Discards all earlier results. `revision` 0 = the newest. If `name` is empty, the first of
    /// lostNamespaces() that exists at that revision is chosen. See RestoreNamespaceRequest for
    /// `isBeforeDeletion`.
    void start(const QByteArrayList &prefixes, qint64 revision, const QByteArray &name,
               bool isBeforeDeletion = false);
    void refresh();
    /// Selects a namespace. A deleted one is read at the last revision before its deletion began.
    void chooseName(const QByteArray &name);
    void chooseRevision(qint64 revision, bool isBeforeDeletion = false);
    /// Reads the namespace again at the last revision before its deletion began. Needs a plan().
    void readBeforeDeletion();

    void stop();
    /// Whether this snapshot has no matching live cluster yet, and a newly opened tab might match.
    [[nodiscard]] bool hasNewClusters() const;

    [[nodiscard]] KeySpace &keys() const { return m_keys; }
    [[nodiscard]] State state() const { return m_state; }
    [[nodiscard]] const QByteArrayList &prefixes() const { return m_prefixes; }
    [[nodiscard]] qint64 revision() const { return m_revision; }
    [[nodiscard]] const QByteArray &name() const { return m_name; }
    [[nodiscard]] qint64 objectsRead() const { return *m_objectsRead; }
    /// Valid in the state Failed. history() then has the available revisions, or zeros if they are unknown.
    [[nodiscard]] const Error &error() const { return m_error; }
    [[nodiscard]] HistorySpan history() const { return m_history; }

    /// lostNamespaces() are the namespaces that are deleted or terminating in the live cluster, and
    /// namespacesNotLost() are the rest. Both are in byte order.
    [[nodiscard]] QByteArrayList lostNamespaces() const;
    [[nodiscard]] QByteArrayList namespacesNotLost() const;
    [[nodiscard]] Fate statusInCluster(const QByteArray &name) const;
    /// The tab name of the live cluster that is compared with; empty if none is open.
    [[nodiscard]] const QString &clusterName() const { return m_clusterName; }
    /// Why the comparison with the live cluster failed. plan() is still available.
    [[nodiscard]] const std::optional<Error> &comparisonError() const { return m_comparisonError; }

    /// Null unless the state is Finished and a namespace is chosen.
    [[nodiscard]] SharedPlan plan() const { return m_state == State::Finished ? m_plan : nullptr; }
    /// A bit for each object of plan(), set if it exists in the live cluster and is not about to be deleted.
    [[nodiscard]] const QBitArray &objectsStillInCluster() const { return m_existing; }
    /// Whether the comparison with the live cluster succeeded, so that objectsStillInCluster() is reliable.
    [[nodiscard]] bool isComparedWithLiveCluster() const
    {
        return m_cluster && m_phases && !m_comparisonError;
    }

signals:
    /// The state or a result has changed. It is not emitted when only objectsRead() grows.
    void changed();

private:
    void read();
    void finish(const Result<void> &outcome);
    void leaveClosingCluster();
    [[nodiscard]] bool isLive() const;
    [[nodiscard]] ObjectSource sourceAt(qint64 revision) const;
    [[nodiscard]] QList<KeySpace *> liveClusters() const;

    // The steps of read(). Each does nothing if its result is known or not needed.
    [[nodiscard]] Call<void> readHistory();
    [[nodiscard]] Call<void> lookUpDeletedNamespaces();
    [[nodiscard]] Call<void> lookUpRevisionBeforeDeletion();
    [[nodiscard]] Call<void> listNames();
    [[nodiscard]] Call<void> findMatchingLiveCluster();
    [[nodiscard]] Call<void> compareNamespacesWithCluster();
    [[nodiscard]] Call<void> readPlan();
    [[nodiscard]] Call<void> compareObjects();

    KeySpace &m_keys;
    OpenPlaces &m_places;
    State m_state = State::Stopped;
    Error m_error;

    QByteArrayList m_prefixes;
    qint64 m_revision = 0;
    QByteArray m_name;
    // A revision at which the namespace existed. Valid until lookUpRevisionBeforeDeletion() has searched from
    // there.
    Position m_seenAt;
    bool m_isRevisionFound =
        false; // lookUpRevisionBeforeDeletion() chose m_revision; the user did not type it

    HistorySpan m_history;
    std::optional<QMap<QByteArray, Position>> m_deleted;
    bool m_isListed = false;
    QByteArrayList m_names;
    QList<KeySpace *> m_asked; // the clusters that findMatchingLiveCluster() has asked; never dereferenced
    QPointer<KeySpace> m_cluster;
    QString m_clusterName;
    std::optional<NamespacePhases> m_phases;
    std::optional<Error> m_comparisonError;
    std::shared_ptr<std::atomic<qint64>> m_objectsRead = std::make_shared<std::atomic<qint64>>(0);
    SharedPlan m_plan;
    QBitArray m_existing;
    Call<void> m_reading;
};

} // namespace etcdscope
