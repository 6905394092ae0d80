// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/values/difference.h"

#include <QString>
#include <QWidget>

class QLabel;

namespace etcdscope {

class RowTextView;
struct TextRow;

/// Shows a difference as a unified diff: removed lines begin with '-' and added lines with '+', and both are
/// coloured. The line numbers of both sides stand beside the text, and the numbers of changed lines above it.
/// Read-only; copied lines keep their signs. Alt+Down and Alt+Up go to the next and previous change.
class DiffView final : public QWidget
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(DiffView)

public:
    explicit DiffView(QWidget *parent = nullptr);

    /// Sets the names of the two sides, such as "at revision 812" and "your edit". Call this before
    /// setDifference().
    void setSides(const QString &left, const QString &right);

    /// Shows a difference. The caller computes `rows` with unifiedRows(), on a worker thread if the values
    /// are large.
    void setDifference(const Difference &difference, QList<TextRow> rows);

    [[nodiscard]] RowTextView *rows() const { return m_rows; }
    [[nodiscard]] QString summary() const;

private:
    void goToChange(bool forward);

    QString m_left;
    QString m_right;
    QLabel *m_summary;
    RowTextView *m_rows;
};

} // namespace etcdscope
