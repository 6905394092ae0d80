// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "ui/keyhistory/restoremodel.h"

#include <QWidget>

#include <optional>

class QCheckBox;
class QPushButton;

namespace etcdscope {

class CutLabel;
class FrameRow;
class KeySpace;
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
    RestorePanel(KeySpace &present, QWidget *parent);

    /// Adds a control that chooses rows, before "All".
    void addFilter(QWidget *control);
    /// Adds a button before the one that stages.
    void addButton(QWidget *button);

    [[nodiscard]] RestoreModel &model() const { return *m_model; }
    [[nodiscard]] const QByteArray &key() const { return m_key; }
    [[nodiscard]] RowTable &table() const { return *m_table; }
    void showChanges(const PastChanges &changes);
    /// Shows the difference of a key, if it has a row.
    void showKey(const QByteArray &key);

signals:
    /// The person should read this.
    void noted(const QString &text);
    /// Enter or a double click on a row.
    void activated(const etcdscope::PastChange &change);

protected:
    void resizeEvent(QResizeEvent *event) override;

private:
    void showPastChange(const PastChange &change);
    [[nodiscard]] QString countsText() const;
    void countTicks();
    void stage();

    KeySpace &m_present;
    RestoreModel *m_model;
    FrameRow *m_head;
    FrameRow *m_buttons;
    QCheckBox *m_all;
    CutLabel *m_title;
    RowTable *m_table;
    ValueChangeView *m_view;
    QPushButton *m_stage;
    QByteArray m_key;
    std::optional<qint64> m_unnamedDeletions = 0; // as in PastChanges
};

} // namespace etcdscope
