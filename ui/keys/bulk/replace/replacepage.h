// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/async/slicer.h"
#include "core/edit/replace/replacescan.h"
#include "core/values/validation/problem.h"

#include <QElapsedTimer>
#include <QTimer>
#include <QWidget>

#include <deque>
#include <functional>
#include <memory>

class QCheckBox;
class QLabel;
class QPushButton;
class QToolButton;

namespace etcdscope {

class CutLabel;
class Link;
class PatternField;
class PrefixField;
class ProblemList;
class ReplaceDiff;
class ReplaceList;

/// The Replace in Keys page: its fields, a preview with a checkbox per match, and a button that stages the
/// checked ones. While shown, it searches again whenever a field, the stage or a draft changes.
class ReplacePage final : public QWidget
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(ReplacePage)

public:
    ReplacePage(Link &link, QWidget *parent);

    /// Searches the keys with `prefix`. `limit` narrows that to selected keys or a query's results, until the
    /// user turns it off. If that query is a plain search in values, its text becomes the text to find.
    void setScope(const QByteArray &prefix, const std::optional<ReplaceScope> &limit);
    void focusSearch();

signals:
    void replacementsStaged();
    void cancelled();
    void openRequested(const QByteArray &key);

protected:
    void showEvent(QShowEvent *event) override;
    void hideEvent(QHideEvent *event) override;
    void keyPressEvent(QKeyEvent *event) override;

private:
    void buildLayout();
    [[nodiscard]] QLayout *buildFields();
    void connectParts();
    void discardScanAndScheduleSearch();
    void search();
    void addFoundKeys(const QList<KeyMatches> &keys);
    [[nodiscard]] ReplaceList &shownList() const;
    void showCurrent();
    [[nodiscard]] QString problem() const;
    void updateStatus();
    void collectChecked(Slicer &slicer,
                        const std::function<void(std::shared_ptr<std::deque<KeyMatches>>)> &done);
    void validateCheckedReplacements();
    void stage();
    void cancelStaging();
    void finishStaging(const StagedChanges &changes, const QString &refusal);

    Link &m_link;
    KeySpace &m_keys;
    PatternField *m_text;
    PatternField *m_replacement;
    PrefixField *m_prefix;
    QCheckBox *m_limited;
    QLabel *m_note;
    CutLabel *m_summary;
    QToolButton *m_showSkipped;
    QToolButton *m_stop;
    ReplaceList *m_matches;
    ReplaceList *m_skipped;
    QCheckBox *m_all;
    QPushButton *m_cancel;
    QPushButton *m_stage;
    ReplaceDiff *m_diff;
    ProblemList *m_problems;
    ReplaceScope m_limit;
    QString m_problem; // the message for invalid input, or for failed staging
    QTimer m_pause;    // delays the search until typing pauses
    QTimer m_progress;
    QElapsedTimer m_scanning;
    bool m_isSlow = false; // the last search took long on a slow link, so only Enter starts the next
    std::unique_ptr<ReplaceScan> m_scan; // null = no search has run for the current input
    Slicer m_collecting;                 // copies the checked keys for m_staging
    Call<void> m_staging;
    Slicer m_collectingToValidate;
    Call<ProblemReport> m_validating;
};

} // namespace etcdscope
