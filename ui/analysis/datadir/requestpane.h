// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/analysis/datadir/keytrail.h"
#include "core/analysis/datadir/requestfilter.h"
#include "core/base/async/call.h"
#include "ui/analysis/datadir/requestrows.h"

#include <QWidget>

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

/// Shows one request of a member's WAL: the user, the operation, its keys, and each key's written or previous
/// value. Workers read the data, and are cancelled when another request is shown.
class RequestPane final : public QWidget
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(RequestPane)

public:
    RequestPane(OpenTabs &openTabs, std::shared_ptr<const MemberFiles> files, Preferences &preferences,
                ActionRegistry &registry, QWidget *parent);

    /// Until this is called, the pane does not show whether a request took effect.
    void setOutcomes(std::shared_ptr<const RequestOutcomes> outcomes);
    /// When a request has several keys, the pane selects the first one that matches `filter`.
    void setFilter(const RequestFilter &filter);
    /// Shows the request, heading or WAL fault at this position of `rows`; -1 = nothing.
    void showPosition(const RequestRows &rows, int position);
    /// Shows the Back button. A narrow window needs it, because there the pane replaces the list.
    void setBackButtonVisible(bool isAlone);
    void focusFirst();

signals:
    void rowRequested(qsizetype row);
    void revisionRequested(qint64 revision);
    void recoveryAdviceRequested();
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
    void readPreviousValue(int key);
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
    std::optional<QByteArray> m_key;   // the key that the Key History action opens
    std::optional<QByteArray> m_value; // the value in m_editor
    Call<void> m_readingRequest;
    Call<void> m_readingKeys;
};

} // namespace etcdscope
