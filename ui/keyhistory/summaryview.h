// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/result.h"
#include "core/history/pastchange.h"
#include "core/keys/textfilter.h"
#include "ui/keyhistory/baselinechooser.h"

#include <QTimer>
#include <QWidget>

#include <functional>
#include <memory>
#include <optional>

class QCheckBox;
class QPushButton;

namespace etcdscope {

class BaselineFile;
class DiffCopier;
class DifferenceView;
class EmptyView;
class NoteLine;
class RestoreModel;
class RevisionComparison;
class RowTable;

/// The Summary in a folder's History: one row for each key that differs from a Baseline. It says what cannot
/// be known, and stages the restore of the checked keys.
class SummaryView final : public QWidget
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(SummaryView)

public:
    struct Sources
    {
        KeySpace &keys; ///< must support StoreFeatures::history
        OpenTabs &openTabs;
        const VisitLog *visits = nullptr;
        QString namesFile = {}; ///< the IndexCache file with the key names; may be empty
    };

    /// `chooser` is borrowed.
    SummaryView(const Sources &sources, BaselineChooser &chooser, QWidget *parent);
    ~SummaryView() override;

    /// Compares with the chooser's baseline. An empty `folder` means all keys.
    void compare(const QByteArray &folder);
    /// Cancels the comparison and drops its result, so that an old list never appears under a new title.
    void stop();
    void setFilter(const TextFilter &filter);
    /// Prepares the next list: the row to select, and whether keys with a lease are listed.
    void selectWhenListed(const QByteArray &key, bool showsLeased);
    [[nodiscard]] RowTable &table() const;
    [[nodiscard]] QByteArrayList selectedKeys(qsizetype limit) const;

signals:
    void rowsChanged();
    void eachChangeRequested();
    void messageRequested(const QString &text);
    /// The user has chosen Mark in Tree. The arguments are for ChangeMarks::setChanges().
    void markInTreeRequested(const QList<etcdscope::PastChange> &changes, const QString &meaning);

private:
    [[nodiscard]] QWidget *makeFooter();
    void compareAgain() { compare(m_folder); }
    void showProgress();
    void showResult(const Result<PastChanges> &changes);
    void showEmpty(const QString &title, const QString &explanation, const QString &button = {},
                   std::function<void()> pressed = {});
    [[nodiscard]] QString caveatsText() const;
    [[nodiscard]] QString missingTimesText() const;
    void applyFilter();
    void warnIfOutdated();
    void selectKey(const QByteArray &key);
    void showCounts();
    void updateStageButton();
    void stage();
    void copyDiff();

    const Sources m_sources;
    QByteArray m_folder;
    TextFilter m_filter;
    BaselineChooser *m_chooser;
    std::optional<QByteArray> m_wantedKey; // to select in the next list
    RestoreModel *m_model;
    DifferenceView *m_view;
    QPushButton *m_stage;
    QWidget *m_footer = nullptr;
    EmptyView *m_empty;
    QCheckBox *m_leased;
    NoteLine *m_unknown;
    NoteLine *m_missingTimes;
    NoteLine *m_outdated;
    DiffCopier *m_copier;
    std::function<void()> m_pressed; // what the button of m_empty does
    std::unique_ptr<RevisionComparison> m_sinceRevision;
    std::unique_ptr<BaselineFile> m_sinceFile;
    PastChanges m_result;         // m_result.now is invalid while there is no result
    bool m_awaitsCluster = false; // after a temporary error: compare again when the feed is live
    QTimer m_progress;
};

} // namespace etcdscope
