// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/history/keyhistory.h"
#include "core/history/keytimeline.h"
#include "core/history/pastvalues.h"

#include <QPointer>
#include <QTimer>
#include <QWidget>

#include <functional>
#include <memory>
#include <vector>

class QAction;
class QKeyEvent;
class QLabel;
class QPushButton;
class QShowEvent;

namespace etcdscope {

class CommandPlaces;
class FactsLabel;
class HistoryList;
class KeyLabel;
class LogHistory;
class NoteLine;
class QuestionSheet;
class OpenKey;
class OpenTabs;
class OutcomeMatching;
class RecoveredKeysBar;
class SnapshotInfo;
class WriteTarget;

/// The History of the open key. It reads only while it is visible. In a store without history, it has the
/// values of the journal and those that the tab has seen. In a data directory, it goes on into the
/// write-ahead log.
class KeyHistoryPage final : public QWidget
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(KeyHistoryPage)

public:
    /// All are borrowed. `snapshot` is null for a cluster, and `matching` for all but a data directory.
    KeyHistoryPage(OpenTabs &openTabs, OpenKey &key, WriteTarget &target, const SnapshotInfo *snapshot,
                   OutcomeMatching *matching, const CommandPlaces &actions, QWidget *parent);
    ~KeyHistoryPage() override;

    /// Begins anew, with the key that is open now.
    void present();

signals:
    /// For the status line.
    void noted(const QString &text);
    void left();
    /// The chosen value has become the draft of the key. It is to be saved, or staged.
    void restoreRequested(bool stages);

protected:
    void resizeEvent(QResizeEvent *event) override;
    void keyPressEvent(QKeyEvent *event) override;
    void showEvent(QShowEvent *event) override;

private:
    void buildLayout(const CommandPlaces &actions);
    QPushButton *newButton(const QString &text, const char *name, const std::function<void()> &act);
    void read();
    void showVersions(const std::vector<Entry> &stored, qint64 oldest);
    void addLog();
    [[nodiscard]] int initialRow() const;
    /// The row of the version to copy or restore. For a deletion, it is the deleted one. May be -1.
    [[nodiscard]] int offeredRow() const;
    [[nodiscard]] PastValue offeredValue() const;
    void showSummary(const std::vector<KeyVersion> &versions);
    [[nodiscard]] const KeyVersion *chosen() const;
    void compareWithCurrent();
    void showSimilarKeys();
    void updateButtons();
    void showRequest();
    void placeEffect();
    /// Whether the chosen version is known to have another lease than the key has now.
    [[nodiscard]] bool hasOtherLease() const;
    void restore(bool stages);
    void copyValue();
    void askToReplace(bool stages);

    OpenTabs &m_openTabs;
    OpenKey &m_key;
    WriteTarget &m_target;
    const SnapshotInfo *const m_snapshot;
    OutcomeMatching *const m_matching;
    std::unique_ptr<KeyHistory> m_history;
    std::unique_ptr<LogHistory> m_log; // only in a data directory
    KeyLabel *m_title;
    FactsLabel *m_facts;
    HistoryList *m_list;
    QAction *m_compare;
    QAction *m_others;
    NoteLine *m_leaseEffect;
    QLabel *m_effect;
    QPointer<QuestionSheet> m_question;
    QPushButton *m_copy;
    QPushButton *m_travel;
    QPushButton *m_stage;
    QPushButton *m_restore;
    NoteLine *m_request = nullptr; // these two only in a data directory
    RecoveredKeysBar *m_recovered = nullptr;
    QTimer m_again;
    bool m_hasFailed = false; // the last reading
    QString m_effectText;     // of restoring, or why it is not possible
    QString m_leaseText;
};

} // namespace etcdscope
