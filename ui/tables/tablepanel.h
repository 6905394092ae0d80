// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/call.h"
#include "core/tables/foldertable.h"

#include <QList>
#include <QWidget>

#include <functional>
#include <optional>

class QHideEvent;
class QLabel;
class QShowEvent;

namespace etcdscope {

class ActionRegistry;
class CutLabel;
class NoteLine;
class SecretButton;
class SheetStack;
class StagedProblems;
class TableActions;
class TableModel;
class TableQueryLine;
class TableTools;
class TableView;
class ValueReader;
class WriteTarget;

/// A folder or a slot as a table, with the value of the current row below. It reads only while it is visible.
class TablePanel final : public QWidget
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(TablePanel)

public:
    /// All are borrowed.
    TablePanel(KeySpace &keys, WriteTarget &target, ActionRegistry &registry, QWidget *parent);
    ~TablePanel() override;

    /// The table that is open already stays as it is.
    void open(const TableScope &scope);
    /// Sorts the table that is open. The order ends when another table is opened.
    void sortBy(const TableColumn &column, bool isDescending);
    /// Selects the rows of these keys, as soon as the first one is read.
    void selectKeys(const QByteArrayList &keys);
    void focusFilter();
    /// The number of cell edits that are not staged yet.
    [[nodiscard]] int unstagedEditCount() const;
    /// Returns false if no filter runs.
    [[nodiscard]] bool stopFilter() { return m_table.stopFilter(); }
    /// Leads to the export of the rows that match the filter, or says why it cannot. Returns false and does
    /// nothing while the table is hidden or has no filter.
    [[nodiscard]] bool exportMatches();
    [[nodiscard]] const FolderTable &table() const { return m_table; }
    [[nodiscard]] TableView &view() const { return *m_view; }
    /// The owner places these.
    [[nodiscard]] TableTools &tools() const { return *m_tools; }
    [[nodiscard]] TableActions &rowActions() const { return *m_actions; }

signals:
    void keyRequested(const QByteArray &key);
    void folderRequested(const QByteArray &prefix);

protected:
    void showEvent(QShowEvent *event) override;
    void hideEvent(QHideEvent *event) override;

private:
    void buildLayout();
    [[nodiscard]] QWidget *makePreview();
    void connectParts();
    void refresh();
    void sayProgress();
    void sayIndexes();
    void showCurrent();
    void showValue();
    void followIndex();
    void includeSubfolders(bool includes);

    KeySpace &m_keys;
    FolderTable m_table;
    SheetStack *m_sheets;
    TableTools *m_tools;
    TableQueryLine *m_line;
    NoteLine *m_progress;
    NoteLine *m_indexNote;
    NoteLine *m_staged;
    StagedProblems *m_problems;
    TableModel *m_model;
    TableView *m_view;
    TableActions *m_actions;
    QWidget *m_preview = nullptr;
    CutLabel *m_name;
    QLabel *m_format;
    SecretButton *m_secret;
    ValueReader *m_value;
    QLabel *m_noValue; // in place of m_value
    QByteArray m_previewedKey;
    Call<void> m_covering;
    std::optional<std::pair<QByteArray, Encoding>> m_previewed;
    std::function<void()> m_progressLink;
    QByteArrayList m_awaited;    // the rows to select once they are read
    bool m_opensAwaited = false; // if the table turns out not to have the first
};

} // namespace etcdscope
