// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/history/revisions/historyspan.h"
#include "ui/keys/history/pasttree.h"

#include <QTimer>
#include <QWidget>

#include <vector>

class QEvent;
class QKeyEvent;
class QLineEdit;
class QShowEvent;

namespace etcdscope {

class BackToResults;
class CutLabel;
class MessageBar;
class NoteLine;
class PastValuePanel;
class RevisionSlider;
class VisitLog;

/// All keys, or those of a folder, as they were at another revision. While it is visible, it checks that the
/// store still has that revision.
class TimeTravelPage final : public QWidget
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(TimeTravelPage)

public:
    /// `present` is borrowed and has StoreFeatures::history. `revision` 0 = just before the last change
    /// there. `visits` are marks on the slider; it is borrowed, and may be null.
    TimeTravelPage(KeySpace &present, const QByteArray &folder, qint64 revision, PastTree::Place place,
                   const VisitLog *visits, QWidget *parent);
    ~TimeTravelPage() override;

    [[nodiscard]] PastTree::Place place() const { return m_tree ? m_tree->place() : m_place; }
    [[nodiscard]] const QByteArray &folder() const { return m_folder; }
    /// 0 until the history is read.
    [[nodiscard]] qint64 revision() const { return m_revision; }

signals:
    /// The person wants the present again.
    void left();

protected:
    bool event(QEvent *event) override;
    void keyPressEvent(QKeyEvent *event) override;
    void showEvent(QShowEvent *event) override;
    void changeEvent(QEvent *event) override;

private:
    void buildLayout();
    void tintHead();
    void choose(qint64 revision, int pause);
    void takeTyped();
    void dropTree();
    void readSpan();
    void findLastChange(HistorySpan span);
    void takeSpan(HistorySpan span);
    void load();
    void connectResults(KeyBrowser &browser);
    void showSides(bool tree, bool panel);
    void backToResults();
    void showRevision();
    [[nodiscard]] QByteArray chosenFolder() const;
    void restore();
    [[nodiscard]] std::vector<qint64> seenChanges() const;

    KeySpace &m_present;
    const QByteArray m_folder;
    const KeyRanges m_ranges;
    qint64 m_revision;
    HistorySpan m_span;
    PastTree::Place m_place;
    QWidget *m_head = nullptr;
    CutLabel *m_title;
    QLineEdit *m_number;
    MessageBar *m_message;
    RevisionSlider *m_slider;
    NoteLine *m_error;
    BackToResults *m_back;
    QWidget *m_left;
    PastValuePanel *m_panel;
    PastTree *m_tree = nullptr;
    Call<HistorySpan> m_spanning;
    Call<qint64> m_findingLast;
    QTimer m_next;
};

} // namespace etcdscope
