// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/call.h"
#include "core/edit/stage/stagedchange.h"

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
    bool hadLease = false;    ///< the user is told that the lease does not come back

    friend bool operator==(const RecoveredKey &, const RecoveredKey &) = default;
};

/// The row below recovered values: "staging-eu does not have this key.", Save Value… (for several keys:
/// Export…) and Stage in…. It asks its own questions and shows its own results, in a bar above the row.
///
/// Stage in… offers the clusters of all tabs, the one with the same id first. It stages a change for each
/// key, which expects the key as that cluster has it now, and leads to its Changes. It never writes to a
/// cluster. Certain and uncertain values never go into one file or one staging: the user chooses the kind.
class RecoveredKeysBar final : public QWidget
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(RecoveredKeysBar)

public:
    /// The object names of its parts are `name` + "State", "Save", "Stage" and "Message". `clusterId` is that
    /// of the member's files; 0 = unknown.
    RecoveredKeysBar(OpenTabs &openTabs, const QString &name, quint64 clusterId, QWidget *parent = nullptr);
    ~RecoveredKeysBar() override;

    /// Without keys, both buttons are disabled. Of a key that is there twice, the last value counts.
    void setKeys(QList<RecoveredKey> keys);

    /// What the buttons do, for entries of a menu. The bar must be visible, because it shows the results.
    void askToSave();
    void askToStage();

protected:
    void showEvent(QShowEvent *event) override;
    void hideEvent(QHideEvent *event) override;

private:
    [[nodiscard]] QList<Session *> clusters() const;
    [[nodiscard]] bool isSameCluster(const Session &cluster) const;
    void showState();
    [[nodiscard]] QString stateIn(Session &cluster) const;
    void askForPath(const QList<RecoveredKey> &keys, bool isExport);
    void write(const QList<RecoveredKey> &keys, bool isExport, const QString &path);
    [[nodiscard]] static QString cautionsOf(const QList<RecoveredKey> &keys);
    void readPresent(const QList<RecoveredKey> &keys, Session &cluster);
    void stage(const QList<RecoveredKey> &keys, Session &cluster, StagedChanges changes);

    OpenTabs &m_openTabs;
    const quint64 m_clusterId;
    QList<RecoveredKey> m_keys; // in byte order
    MessageBar *m_message;
    CutLabel *m_state;
    QPushButton *m_save;
    QPushButton *m_stage;
    QTimer m_refresh; // clusters open, close and change while the row is shown
    Call<std::vector<Entry>> m_reading;
};

} // namespace etcdscope
