// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/result.h"
#include "core/history/pastchange.h"
#include "ui/keyhistory/baselinechooser.h"

#include <QTimer>
#include <QWidget>

#include <functional>
#include <memory>

class QCheckBox;
class QKeyEvent;

namespace etcdscope {

class BaselineFile;
class CutLabel;
class DiffCopier;
class EmptyView;
class FilterField;
class MessageBar;
class NoteLine;
class ReadingLine;
class RestorePanel;
class RevisionComparison;

/// Lists the changes in all keys or in a folder since a Baseline, and says what cannot be known. It replaces
/// the tree on the Keys page, as Time Travel does, and writes nothing.
class ChangesSincePage final : public QWidget
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(ChangesSincePage)

public:
    struct Sources
    {
        KeySpace &keys; ///< must support StoreFeatures::history
        OpenTabs &openTabs;
        const VisitLog *visits = nullptr;
        QString namesFile = {}; ///< the IndexCache file with the key names; may be empty
    };

    /// An empty `folder` means all keys. It starts with the last visit, if there is one.
    ChangesSincePage(const Sources &sources, QByteArray folder, QWidget *parent);
    ~ChangesSincePage() override;

signals:
    /// The user wants to go back to the key tree.
    void backToTreeRequested();
    /// The user has chosen Mark in Tree. The arguments are for ChangeMarks::setChanges().
    void markInTreeRequested(const QList<etcdscope::PastChange> &changes, const QString &meaning);

protected:
    void keyPressEvent(QKeyEvent *event) override;

private:
    void buildLayout();
    void addControls();
    void compare();
    void stop();
    void showProgress();
    void showResult(const Result<PastChanges> &changes);
    void showEmpty(const QString &title, const QString &explanation, const QString &button = {},
                   std::function<void()> pressed = {});
    [[nodiscard]] QString caveatsText() const;
    [[nodiscard]] QString missingTimesText() const;
    void filter();
    void reportMatches();
    void warnIfOutdated();
    void copyDiff();

    const Sources m_sources;
    QByteArray m_folder;
    CutLabel *m_title;
    BaselineChooser *m_chooser;
    RestorePanel *m_panel;
    EmptyView *m_empty;
    FilterField *m_filter;
    ReadingLine *m_reading = nullptr;
    QCheckBox *m_leased;
    NoteLine *m_unknown;
    NoteLine *m_missingTimes;
    NoteLine *m_outdated;
    MessageBar *m_message;
    DiffCopier *m_copier;
    std::function<void()> m_pressed; // what the button of m_empty does
    std::unique_ptr<RevisionComparison> m_sinceRevision;
    std::unique_ptr<BaselineFile> m_sinceFile;
    PastChanges m_result;         // m_result.now is invalid while there is no result
    bool m_awaitsCluster = false; // after a temporary error: compare again when the feed is live
    QTimer m_progress;
};

} // namespace etcdscope
