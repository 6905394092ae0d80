// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/store/keystore.h"
#include "ui/keyhistory/restoremodel.h"

#include <QWidget>

#include <optional>

class QCheckBox;
class QPushButton;
class QResizeEvent;

namespace etcdscope {

class AppPanel;
class CutLabel;
class FrameRow;
class KeySpace;
class PastTree;
class RowTable;
class ValueChangeView;

/// The keys that differ from an earlier state, the diff of the chosen key, and the button that stages the
/// rollback of the ticked keys. It writes nothing.
class RestorePanel final : public QWidget
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(RestorePanel)

public:
    /// `present` is borrowed.
    RestorePanel(KeySpace &present, RestoreModel::Wording wording, QWidget *parent);

    /// Adds a control that chooses rows, before "All".
    void addFilter(QWidget *control);
    /// Adds a line below these controls.
    void addFilterLine(QWidget *line);
    /// Adds a button before the one that stages.
    void addButton(QWidget *button);
    void focusList();

    [[nodiscard]] RestoreModel &model() const { return *m_model; }
    [[nodiscard]] const QByteArray &key() const { return m_key; }
    /// Forgets the differences. Null = there is no tree; otherwise it is borrowed until the next call.
    void setTree(PastTree *tree);
    void showChanges(const Result<PastChanges> &changes);
    /// Shows the difference of a key, or its value at that time.
    void showKey(const QByteArray &key);

signals:
    /// The person should read this.
    void noted(const QString &text);
    /// Enter or a double click on a row.
    void activated(const etcdscope::PastChange &change);

private:
    void showFolder(const QByteArray &folder);
    void showChange(const PastChange &change);
    void showPastChange(const PastChange &change);
    [[nodiscard]] QString countsText() const;
    void tickSelected();
    void countTicks();
    void stage();

    KeySpace &m_present;
    PastTree *m_tree = nullptr;
    RestoreModel *m_model;
    FrameRow *m_head;
    FrameRow *m_buttons;
    QCheckBox *m_all;
    CutLabel *m_title;
    QPushButton *m_selected;
    RowTable *m_table;
    ValueChangeView *m_view;
    AppPanel *m_app = nullptr; // takes the place of m_view for a folder of an app; it ends with the tree
    QPushButton *m_stage;
    QByteArray m_key;
    std::optional<qint64> m_unnamedDeletions = 0; // as in PastChanges
    Call<ReadResult> m_reading;
};

} // namespace etcdscope
