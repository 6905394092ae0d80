// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/apps/apptable.h"
#include "core/base/call.h"
#include "core/tables/rowstager.h"

#include <QPointer>
#include <QWidget>

namespace etcdscope {

class AppReader;
class AppTableModel;
class FactsLabel;
class FrameRow;
class MenuButton;
class MessageBar;
class NoteLine;
class ProblemList;
class QueryField;
class ReadingLine;
class StagedProblems;
class TableView;

/// Shows the tables that an app defines for a folder, with counts and problems. It reads only while visible.
class AppPanel final : public QWidget
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(AppPanel)

public:
    /// With `isPast`, `keys` is a past revision, and nothing can be staged.
    AppPanel(KeySpace &keys, bool isPast, QWidget *parent);
    ~AppPanel() override;

    /// Shows the folder's app table. If no app is detected there yet, the table appears once one is.
    void open(const QByteArray &folder);
    /// "Traefik Routers"; empty if the folder has no table.
    [[nodiscard]] QString title() const;
    /// Hides the header row. Call it after moving filter() and factsWidget() into another layout.
    void hideHeader();
    [[nodiscard]] QueryField &filter() const { return *m_filter; }
    [[nodiscard]] QWidget &factsWidget() const;
    void focusFilter();
    /// The number of cell edits that are not staged yet.
    [[nodiscard]] int unstagedEditCount() const;
    [[nodiscard]] TableView &view() const { return *m_view; }

signals:
    void titleChanged();
    void keyRequested(const QByteArray &key);
    void folderRequested(const QByteArray &prefix);
    void statusMessageRequested(const QString &text);

protected:
    void showEvent(QShowEvent *event) override;
    void hideEvent(QHideEvent *event) override;

private:
    void buildLayout();
    void addCommands();
    void chooseTable();
    void connectToReader();
    void rebuildTable();
    void cancelBuild();
    void showFacts(bool isLoading);
    void request(const QByteArray &path);
    void goToLinkTarget(const QByteArray &target);
    void openCurrentLink();
    void sortBy(int column);
    [[nodiscard]] RowStager::Edit editOfCell(const QModelIndex &cell, const QString &text) const;
    void stageCells(const QModelIndex &cell, const QString &text);
    void refuse(const QString &typed, const QString &reason);
    void warn(const QString &text);

    KeySpace &m_keys;
    const bool m_isEditable;
    std::optional<AppInstallation> m_app;
    AppTable::Source m_source;    // folder, table, filter and sorting; rebuildTable() adds the data
    QPointer<AppReader> m_reader; // null while the panel is hidden
    RowStager m_stager;
    FrameRow *m_header;
    FactsLabel *m_facts;
    QueryField *m_filter;
    ReadingLine *m_reading = nullptr;
    MenuButton *m_tables;
    MessageBar *m_message;
    AppTableModel *m_model;
    TableView *m_view;
    NoteLine *m_note;
    QWidget *m_problemsHead = nullptr;
    ProblemList *m_problems;
    NoteLine *m_staged;
    StagedProblems *m_stagedProblems;
    Call<void> m_building;
    QByteArray m_awaited; // the row to select after the next build
    std::shared_ptr<std::atomic<bool>> m_isCancelled = std::make_shared<std::atomic<bool>>(false);
    bool m_isStale = false;
    bool m_isEditing = false;
};

} // namespace etcdscope
