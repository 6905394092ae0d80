// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/edit/stage/stagedchange.h"
#include "core/store/keystore.h"

#include <QWidget>

class QCheckBox;
class QPushButton;
class QResizeEvent;

namespace etcdscope {

class AppPanel;
class CutLabel;
class KeySpace;
class PastTree;
class RestoreModel;
class RowTable;
class ValueChangeView;

/// "What restoring changes": the keys that differ from now, the difference of the chosen key, and the button
/// that stages the ticked keys. It writes nothing.
class RestorePanel final : public QWidget
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(RestorePanel)

public:
    /// `present` is borrowed.
    RestorePanel(KeySpace &present, QWidget *parent);

    [[nodiscard]] const RestoreModel &model() const { return *m_model; }
    [[nodiscard]] const QByteArray &key() const { return m_key; }
    /// Forgets the differences. Null = there is no tree; otherwise it is borrowed until the next call.
    void setTree(PastTree *tree);
    void showChanges(const Result<StagedChanges> &changes);
    /// Shows the difference of a key, or its value at that time.
    void showKey(const QByteArray &key);

signals:
    /// The person should read this.
    void noted(const QString &text);

private:
    void showFolder(const QByteArray &folder);
    void tickSelected();
    void countTicks();
    void stage();

    KeySpace &m_present;
    PastTree *m_tree = nullptr;
    RestoreModel *m_model;
    QCheckBox *m_all;
    CutLabel *m_title;
    QPushButton *m_selected;
    RowTable *m_table;
    ValueChangeView *m_view;
    AppPanel *m_app = nullptr; // takes the place of m_view for a folder of an app; it ends with the tree
    QPushButton *m_stage;
    QByteArray m_key;
    Call<ReadResult> m_reading;
};

} // namespace etcdscope
