// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "ui/keyhistory/summaryview.h"
#include "ui/text/destination.h"

#include <QByteArrayList>
#include <QWidget>

class QButtonGroup;
class QKeyEvent;
class QPushButton;

namespace etcdscope {

class CommandPlaces;
class EachChangeView;
class FactsLabel;
class FilterField;
class KeyLabel;
class Link;
class MessageBar;
class ReadingLine;

/// The History of a folder or of all keys, as Each Change or as Summary. Both share the baseline and the
/// filter. It writes nothing.
class FolderHistoryPage final : public QWidget
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(FolderHistoryPage)

public:
    /// `sources` are of `link`. Without StoreFeatures::history there is no Summary.
    FolderHistoryPage(Link &link, const SummaryView::Sources &sources, const CommandPlaces &actions,
                      QWidget *parent);

    [[nodiscard]] const QByteArray &folder() const { return m_folder; } ///< empty for all keys
    [[nodiscard]] SummaryView &summary() const { return *m_summary; }

    /// Begins anew.
    void present(const ToFolderHistory &destination);
    /// Shows `folder` again after leave(). The choices stay if it is the same folder.
    void resume(const QByteArray &folder);
    /// Ends all reading.
    void leave();
    /// The keys of the selected rows, each once; no more than `limit`.
    [[nodiscard]] QByteArrayList selectedKeys(qsizetype limit) const;
    void clearSelection();

signals:
    void left();
    void selectionChanged();

protected:
    void keyPressEvent(QKeyEvent *event) override;

private:
    void buildLayout(const CommandPlaces &actions);
    void connectParts();
    void showView(ToFolderHistory::View view);
    void applyBaseline();
    void applyFilter();
    void updateFacts();
    void restore(qint64 revision, const QByteArray &key);
    [[nodiscard]] bool showsSummary() const;

    Link &m_link;
    QByteArray m_folder;
    qint64 m_wantedRevision = 0; // to be selected in Each Change
    bool m_isActive = false;
    QButtonGroup *m_views;
    KeyLabel *m_title;
    QPushButton *m_allKeys;
    FactsLabel *m_facts;
    BaselineChooser *m_chooser;
    FilterField *m_filter;
    ReadingLine *m_reading = nullptr;
    MessageBar *m_message;
    EachChangeView *m_changes;
    SummaryView *m_summary;
};

} // namespace etcdscope
