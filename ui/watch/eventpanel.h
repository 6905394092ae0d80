// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/history/watch/eventlog.h"
#include "ui/watch/eventmodel.h"

#include <QTimer>
#include <QWidget>

#include <optional>

class QCheckBox;
class QKeyEvent;
class QPushButton;

namespace etcdscope {

class CutLabel;
class EmptyView;
class FrameRow;
class MessageBar;
class Preferences;
class QueryField;
class QueryLine;
class ReadingLine;
class RowTable;
class ValueChangeView;
struct PageSelection;

/// The list of events with its filter, and the difference of the chosen event below it.
class EventPanel final : public QWidget
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(EventPanel)

public:
    /// `log` is borrowed and outlives the panel. The panel takes `notices` and `footer`.
    EventPanel(const EventLog &log, const QList<MessageBar *> &notices, QWidget *footer, QWidget *parent);

    void setRules(const EventModel::Rules &rules) { m_model->setRules(rules); }
    void setDeletionCauses(const DeletionCauses &causes) { m_model->setDeletionCauses(causes); }
    void setClocks(const EventModel::Clocks &clocks) { m_model->setClocks(clocks); }
    /// Gives the filter its star, once. `preferences` is borrowed.
    void keepQueriesIn(Preferences &preferences);
    /// Shows only the events of one source; 0 = all.
    void setSource(int source);
    /// What the panel says while no event has come.
    void setWaitingText(const QString &title, const QString &explanation);
    /// Hides all events so far.
    void clear();
    /// Adds a condition to the filter that excludes the chosen event's key. False if the filter cannot take
    /// it.
    [[nodiscard]] bool hideChosenKey();
    /// The number of the first event that was not cleared.
    [[nodiscard]] qint64 firstShown() const;
    [[nodiscard]] const std::optional<WatchEvent> &chosen() const { return m_chosen; }
    /// The keys of the selected events, each once.
    [[nodiscard]] PageSelection selectedKeys() const;
    /// Copies the selected events as JSON Lines.
    void copy();
    void focusFilter();
    [[nodiscard]] RowTable &table() const { return *m_table; }
    void addHeadButton(QWidget *button);
    void addEventButton(QWidget *button);

signals:
    void chosenChanged();

protected:
    void keyPressEvent(QKeyEvent *event) override;

private:
    void connectFilter();
    void connectStop();
    void connectTable();
    void choose(int row);
    void showState();
    void showOutcome();

    const EventLog &m_log;
    EventModel *m_model;
    FrameRow *m_head;
    QueryField *m_filter;
    QWidget *m_star = nullptr;
    CutLabel *m_count;
    QCheckBox *m_follow;
    ReadingLine *m_reading = nullptr;
    QueryLine *m_line;
    QPushButton *m_stop;
    QTimer m_quick; // runs while a new search may still end before the user notices it
    RowTable *m_table;
    EmptyView *m_nothing;
    ValueChangeView *m_view;
    std::optional<WatchEvent> m_chosen;
    qint64 m_chosenNumber = -1;
    std::pair<QString, QString> m_waiting;
    Call<FieldCatalog> m_sampling;
};

} // namespace etcdscope
