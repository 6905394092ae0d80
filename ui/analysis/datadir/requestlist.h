// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/analysis/datadir/requestfilter.h"
#include "core/base/async/call.h"

#include <QTimer>
#include <QWidget>

#include <memory>
#include <optional>

class QAction;
class QComboBox;
class QProgressBar;
class QPushButton;

namespace etcdscope {

class ActionRegistry;
class CutLabel;
class EmptyView;
class Preferences;
class QueryField;
class QueryLine;
class ReadingLine;
class RequestModel;
class RequestOutcomes;
class RequestRows;
class RequestTable;
struct MemberFiles;

/// The table of a member's WAL requests, with a filter field above it. Searches run on workers, and are
/// cancelled when this widget is destroyed.
class RequestList final : public QWidget
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(RequestList)

public:
    RequestList(std::shared_ptr<const MemberFiles> files, Preferences &preferences, ActionRegistry &registry,
                QWidget *parent);

    void setOutcomes(std::shared_ptr<const RequestOutcomes> outcomes);
    /// Selects a row of the log. A filter that hides it is cleared.
    void showRow(qsizetype row);
    void focusFilter();
    void focusTable();
    [[nodiscard]] RequestTable &table() const { return *m_table; }
    [[nodiscard]] const RequestRows &rows() const;

signals:
    /// Emitted just before rows() changes to the result of `filter`.
    void aboutToShowFilteredRows(const etcdscope::RequestFilter &filter);
    /// The current position in rows() has changed; -1 = none.
    void currentPositionChanged(int position);
    void messageRequested(const QString &text);

protected:
    void keyPressEvent(QKeyEvent *event) override;

private:
    void buildLayout();
    void connectFilter();
    void detectUserNames();
    [[nodiscard]] RequestFilter typedFilter() const;
    void search(const RequestFilter &filter);
    void stopSearch();
    void showProgress();
    void showRows(const std::shared_ptr<const RequestRows> &rows);
    void showFound(const RequestFilter &filter, const FilteredRequests &found, qint64 matches);
    void applyCurrentPosition(int position);
    void copy();

    const std::shared_ptr<const MemberFiles> m_files;
    Preferences &m_preferences;
    RequestModel *m_model;
    CutLabel *m_remark;
    QueryField *m_field;
    QComboBox *m_group;
    ReadingLine *m_reading = nullptr;
    QueryLine *m_line;
    QProgressBar *m_bar;
    QPushButton *m_stop;
    RequestTable *m_table;
    EmptyView *m_nothing;
    QAction *m_showKeys;
    std::optional<qsizetype> m_chosenRow; // the WAL row to select after a search; empty = the last
    bool m_isStopped = false;
    QTimer m_typing;
    QTimer m_clock; // updates the progress bar during a search
    std::shared_ptr<RequestFilterProgress> m_progress = std::make_shared<RequestFilterProgress>();
    Call<void> m_searching;
    Call<void> m_lookingForUsers;
    Call<QString> m_copying;
};

} // namespace etcdscope
