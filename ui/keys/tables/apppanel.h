// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/apps/definitions/apptable.h"
#include "core/base/async/call.h"
#include "ui/keys/tables/rowpanel.h"

#include <QPointer>

namespace etcdscope {

class AppReader;
class AppTableModel;
class FactsLabel;
class FrameRow;
class MenuButton;
class ProblemList;
class ReadingLine;
class StagedProblems;

/// Shows the tables that an app defines for a folder, with counts and problems. It reads only while visible.
class AppPanel final : public RowPanel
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
    [[nodiscard]] QWidget &factsWidget() const;
    void sortByColumn(int column) override;
    /// Always copies tab-separated text.
    void copyRows(TableFormat format) override;

signals:
    void titleChanged();

protected:
    void showEvent(QShowEvent *event) override;
    void hideEvent(QHideEvent *event) override;

private:
    void buildLayout();
    void chooseTable();
    void connectToReader();
    void rebuildTable();
    void showFacts(bool isLoading);
    void request(const QByteArray &path);
    void goToLinkTarget(const QByteArray &target);
    void openCurrentLink();
    void openCell(const QModelIndex &cell) override;
    [[nodiscard]] RowStager::Edit editOfCell(const QModelIndex &cell, const QString &text) const override;
    [[nodiscard]] QString addRows(RowStager::Edit &edit, const QModelIndex &cell,
                                  const std::vector<int> &places) const override;

    const bool m_isEditable;
    std::optional<AppInstallation> m_app;
    AppTable::Source m_source;    // folder, table, filter and sorting; rebuildTable() adds the data
    QPointer<AppReader> m_reader; // null while the panel is hidden
    FrameRow *m_header;
    FactsLabel *m_facts;
    ReadingLine *m_reading = nullptr;
    MenuButton *m_tables;
    AppTableModel *m_model;
    NoteLine *m_note;
    QWidget *m_problemsHead = nullptr;
    ProblemList *m_problems;
    StagedProblems *m_stagedProblems;
    Call<void> m_building;
    QByteArray m_awaited; // the row to select after the next build
    bool m_isStale = false;
    bool m_isEditing = false;
};

} // namespace etcdscope
