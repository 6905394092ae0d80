// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/result.h"
#include "core/history/revisions/changesearch.h"
#include "core/history/revisions/pastchange.h"
#include "ui/keys/history/baselinechooser.h"
#include "ui/keys/history/restoresheet.h"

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

/// The Summary in a folder's History: one row for each key that differs between From and To. It says what
/// cannot be known, and offers to make the checked keys as they were at From.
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

    /// `from` and `to` are borrowed.
    SummaryView(const Sources &sources, BaselineChooser &from, const BaselineChooser &to, QWidget *parent);
    ~SummaryView() override;

    /// Compares From with To. An empty `folder` means all keys.
    void compare(const QByteArray &folder);
    /// Cancels the comparison and drops its result, so that an old list never appears under a new title.
    void stop();
    void setQuery(const Query &query);
    [[nodiscard]] ChangeSearch &search() const { return *m_search; }
    /// Prepares the next list: the row to select, and whether keys with a lease are listed.
    void selectWhenListed(const QByteArray &key, bool showsLeased);
    [[nodiscard]] RowTable &table() const;
    [[nodiscard]] QByteArrayList selectedKeys(qsizetype limit) const;

signals:
    void rowsChanged();
    void eachChangeRequested();
    void restoreRequested(const etcdscope::RestoreRequest &request);
    /// The user has chosen Mark in Tree. The arguments are for ChangeMarks::setChanges().
    void markInTreeRequested(const QList<etcdscope::PastChange> &changes, const QString &meaning);

private:
    [[nodiscard]] QWidget *makeFooter();
    [[nodiscard]] qint64 until() const { return m_to.baseline().visit.revision; } // 0 = now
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
    void updateRestoreButton();
    void requestRestore();
    void copyDiff();

    const Sources m_sources;
    QByteArray m_folder;
    BaselineChooser *m_chooser; // From
    const BaselineChooser &m_to;
    ChangeSearch *m_search;                // of m_result.keys
    std::optional<QByteArray> m_wantedKey; // to select in the next list
    RestoreModel *m_model;
    DifferenceView *m_view;
    QPushButton *m_restore;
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
