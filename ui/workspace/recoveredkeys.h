// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/async/call.h"
#include "core/edit/writes/stage/stagedchange.h"

#include <QByteArray>
#include <QList>
#include <QTimer>
#include <QWidget>

#include <vector>

class QPushButton;

namespace etcdscope {

class CutLabel;
class MessageBar;
class OpenTabs;
class Session;

/// A value that was found in a member's files.
struct RecoveredKey
{
    QByteArray key = {};
    QByteArray value = {};
    bool isUncertain = false; ///< the key may never have had this value, or not at that time
    bool hadLease = false;    ///< the key had a lease, which recovery does not restore

    friend bool operator==(const RecoveredKey &, const RecoveredKey &) = default;
};

/// The row below values that were recovered from a member's files. It says whether an open cluster has the
/// keys, and has the buttons Save Value… (Export… for several keys) and Stage in…. Results appear above it.
///
/// Stage in… lists the clusters of all tabs, those with the same id first. It stages a change for each key,
/// based on the key's current state in the chosen cluster, and opens that tab's Changes page. It never writes
/// to a cluster. Certain and uncertain values are never saved or staged together: the user picks one kind.
class RecoveredKeysBar final : public QWidget
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(RecoveredKeysBar)

public:
    /// Its widgets are named `name` + "State", "Save", "Stage" and "Message". `clusterId` is the id of the
    /// cluster that the files come from; 0 = unknown.
    RecoveredKeysBar(OpenTabs &openTabs, const QString &name, quint64 clusterId, QWidget *parent = nullptr);
    ~RecoveredKeysBar() override;

    /// An empty list disables both buttons. If a key appears twice, its last value is used.
    void setKeys(QList<RecoveredKey> keys);

    /// These do what the Save and Stage buttons do. The bar must be visible, because it shows the results.
    void startSaving();
    void showStageMenu();

protected:
    void showEvent(QShowEvent *event) override;
    void hideEvent(QHideEvent *event) override;

private:
    [[nodiscard]] QList<Session *> clusters() const;
    [[nodiscard]] bool isSameCluster(const Session &cluster) const;
    void showState();
    [[nodiscard]] QString keyPresenceText(Session &cluster) const;
    void chooseSavePath(const QList<RecoveredKey> &keys, bool isExport);
    void write(const QList<RecoveredKey> &keys, bool isExport, const QString &path);
    [[nodiscard]] static QString cautionsOf(const QList<RecoveredKey> &keys);
    void readCurrentEntries(const QList<RecoveredKey> &keys, Session &cluster);
    void stage(const QList<RecoveredKey> &keys, Session &cluster, StagedChanges changes);

    OpenTabs &m_openTabs;
    const quint64 m_clusterId;
    QList<RecoveredKey> m_keys; // in byte order
    MessageBar *m_message;
    CutLabel *m_state;
    QPushButton *m_save;
    QPushButton *m_stage;
    QTimer m_refresh; // rechecks the open clusters for the keys every second, while visible
    Call<std::vector<Entry>> m_reading;
};

} // namespace etcdscope
