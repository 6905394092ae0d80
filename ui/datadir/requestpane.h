// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/call.h"
#include "core/datadir/keytrail.h"
#include "core/datadir/requestfilter.h"
#include "ui/datadir/requestrows.h"

#include <QWidget>

#include <atomic>
#include <memory>
#include <optional>

class QAction;
class QButtonGroup;
class QLabel;
class QStackedWidget;
class QToolButton;

namespace etcdscope {

class ActionRegistry;
class CutLabel;
class EmptyView;
class FactsLabel;
class FrameRow;
class KeyLabel;
class NoteLine;
class OpenTabs;
class Preferences;
class RecoveredKeysBar;
class RowTable;
class StatusPanel;
class TouchedKeys;
class ValueEditor;

/// One request of a member's log: who did what, its keys, and the value that a key got or had before. Workers
/// read all of it, and stop when something else is shown.
class RequestPane final : public QWidget
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(RequestPane)

public:
    /// `preferences` are borrowed.
    RequestPane(OpenTabs &openTabs, std::shared_ptr<const MemberFiles> files, Preferences &preferences,
                ActionRegistry &registry, QWidget *parent);
    ~RequestPane() override;

    /// Until then, the pane says of no request what became of it.
    void setOutcomes(std::shared_ptr<const RequestOutcomes> outcomes);
    /// Of the keys of a request, the first that the filter finds is selected.
    void setFilter(const RequestFilter &filter);
    /// Shows what stands at this position; -1 = nothing.
    void showPosition(const RequestRows &rows, int position);
    /// Whether it stands in the place of the list, and needs a button that leads back.
    void setAlone(bool isAlone);
    void focusFirst();

signals:
    void rowRequested(qsizetype row);
    void revisionRequested(qint64 revision);
    void whatToDoRequested();
    void backRequested();

private:
    void makeActions(ActionRegistry &registry);
    void buildLayout();
    void connectParts();
    void clear();
    void showMessage(const QString &title, const QString &explanation = {}, const QString &button = {});
    void readRequest();
    void showRequest(const LoggedRequest &request);
    void showKeys(RowKeys found, int current, bool listsKeys);
    void showCurrentKey();
    void readFormer(int key);
    void showValue(const QByteArray &key, const QByteArray &value);
    void setKey(const std::optional<QByteArray> &key);

    const std::shared_ptr<const MemberFiles> m_files;
    Preferences &m_preferences;
    std::shared_ptr<const RequestOutcomes> m_outcomes;
    RequestFilter m_filter;
    TouchedKeys *m_keys;
    QToolButton *m_back;
    CutLabel *m_title;
    KeyLabel *m_heading;
    FactsLabel *m_facts;
    NoteLine *m_doubt;
    QLabel *m_conditions;
    NoteLine *m_lack;
    RowTable *m_table;
    FrameRow *m_tools;
    QButtonGroup *m_side; // 0 = the written value, 1 = the former one
    StatusPanel *m_banner;
    QStackedWidget *m_stack;
    EmptyView *m_nothing;
    ValueEditor *m_editor;
    RecoveredKeysBar *m_bar;
    QAction *m_history = nullptr;
    QAction *m_tickAll = nullptr;
    QAction *m_tickNone = nullptr;

    std::optional<qsizetype> m_row;
    std::optional<QByteArray> m_key;   // whose history is offered
    std::optional<QByteArray> m_value; // of that key, in the viewer
    std::shared_ptr<std::atomic<bool>> m_isCancelled = std::make_shared<std::atomic<bool>>(false);
    Call<void> m_readingRequest;
    Call<void> m_readingKeys;
};

} // namespace etcdscope
