// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/call.h"
#include "core/history/historyspan.h"
#include "core/objects/lostnamespaces.h"
#include "core/objects/namespaceplan.h"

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

/// Reads what the page "Restore a Namespace" shows: the namespaces to choose from, and the plan of one. It
/// compares both with the cluster as it is now. For an older revision that is the same key space, and for a
/// snapshot it is the tab that has the same Kubernetes cluster.
class NamespaceReader final : public QObject
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(NamespaceReader)

public:
    enum class State { Reading, Stopped, Failed, Finished };
    /// What has become of a namespace in the cluster, from best to worst.
    enum class Fate { Unknown, Present, Terminating, Lost };

    /// Both are borrowed.
    NamespaceReader(KeySpace &keys, OpenPlaces &places, QObject *parent);
    ~NamespaceReader() override;

    // Each of these ends the reading that is under way, and starts another.

    /// Forgets all that was read. `revision` 0 = the newest. Without a name, the first lost namespace is
    /// taken. See TransferRequest for `isBeforeDeletion`.
    void start(const QByteArrayList &prefixes, qint64 revision, const QByteArray &name,
               bool isBeforeDeletion = false);
    void refresh();
    /// A deleted namespace is read at the last revision before its deletion began.
    void chooseName(const QByteArray &name);
    void chooseRevision(qint64 revision, bool isBeforeDeletion = false);
    /// For a plan whose Namespace is being deleted.
    void goBeforeDeletion();

    void stop();
    /// Whether clusters were opened that this snapshot has not been compared with.
    [[nodiscard]] bool hasNewClusters() const;

    [[nodiscard]] KeySpace &keys() const { return m_keys; }
    [[nodiscard]] State state() const { return m_state; }
    [[nodiscard]] const QByteArrayList &prefixes() const { return m_prefixes; }
    [[nodiscard]] qint64 revision() const { return m_revision; }
    [[nodiscard]] const QByteArray &name() const { return m_name; }
    [[nodiscard]] qint64 objectsRead() const { return *m_objectsRead; }
    /// Of Failed. history() is as of that moment, or zero if it is not known.
    [[nodiscard]] const Error &error() const { return m_error; }
    [[nodiscard]] HistorySpan history() const { return m_history; }

    /// The namespaces that the cluster has lost or is deleting, and all others. Both are in byte order.
    [[nodiscard]] QByteArrayList lostNames() const;
    [[nodiscard]] QByteArrayList otherNames() const;
    [[nodiscard]] Fate fateOf(const QByteArray &name) const;
    /// The name of the cluster's tab; empty if none is open.
    [[nodiscard]] const QString &clusterName() const { return m_clusterName; }
    /// Why the cluster could not be compared. The plan is there all the same.
    [[nodiscard]] const std::optional<Error> &comparisonError() const { return m_comparisonError; }

    /// Null unless it has Finished with a name.
    [[nodiscard]] SharedPlan plan() const { return m_state == State::Finished ? m_plan : nullptr; }
    /// A bit for each object of plan(), set if the cluster has it and is going to keep it.
    [[nodiscard]] const QBitArray &existing() const { return m_existing; }
    /// Whether the cluster is known to lack the objects that are not in existing().
    [[nodiscard]] bool isCompared() const { return m_cluster && m_phases && !m_comparisonError; }

signals:
    /// Not for objectsRead().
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
    [[nodiscard]] Call<void> findDeleted();
    [[nodiscard]] Call<void> findRevision();
    [[nodiscard]] Call<void> listNames();
    [[nodiscard]] Call<void> findCluster();
    [[nodiscard]] Call<void> compareNames();
    [[nodiscard]] Call<void> readPlan();
    [[nodiscard]] Call<void> compareObjects();

    KeySpace &m_keys;
    OpenPlaces &m_places;
    State m_state = State::Stopped;
    Error m_error;

    QByteArrayList m_prefixes;
    qint64 m_revision = 0;
    QByteArray m_name;
    Position m_seenAt;              // valid while the revision before a deletion has to be found
    bool m_isRevisionFound = false; // and not entered, so it holds only for this namespace

    HistorySpan m_history;
    std::optional<QMap<QByteArray, Position>> m_deleted;
    bool m_isListed = false;
    QByteArrayList m_names;
    QList<KeySpace *> m_asked; // only compared, because they may be gone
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
