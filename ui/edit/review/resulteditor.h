// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/values/content/compare/resolution.h"
#include "ui/widgets/editor/codeeditor.h"

#include <QTimer>

namespace etcdscope {

/// Edits a Resolution, and marks its open conflicts. Undo and redo cover typing and accepted sides.
class ResultEditor final : public CodeEditor
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(ResultEditor)

public:
    explicit ResultEditor(QWidget *parent);

    /// A binary merge shows no text, and can only be resolved with accept().
    void setMerge(const Merge &merge);
    /// First applies any pending typing, so it may emit resolutionChanged().
    [[nodiscard]] const Resolution &resolution();
    void accept(qsizetype conflict, Resolution::Choice choice);
    void goToConflict(qsizetype conflict);
    /// Returns -1 if the cursor is in no conflict.
    [[nodiscard]] qsizetype conflictAtCursor() const;

signals:
    /// The user has changed resolution(). In a large text, this waits until typing pauses.
    void resolutionChanged();

protected:
    void paintEvent(QPaintEvent *event) override;

private:
    void updateResolution();
    void undoOrRedo(QList<Resolution> &from, QList<Resolution> &to);
    void load(const Resolution &loaded);
    void findConflictLines();
    [[nodiscard]] int lineOfBlock(const QTextBlock &block) const;

    Resolution m_loaded; // the state last loaded into the editor; typing is diffed against it
    Resolution m_current;
    QList<Resolution> m_undo;
    QList<Resolution> m_redo;
    QList<LineRange> m_conflictLines;
    QTimer m_pause;
    bool m_isBinary = false;
};

} // namespace etcdscope
