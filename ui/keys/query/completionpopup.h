// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/keys/query/language/completion.h"

#include <QList>
#include <QWidget>

class QKeyEvent;
class QLineEdit;
class QListWidget;

namespace etcdscope {

/// The list of completions below a field. It is a child of the field's window and never takes the focus, so
/// input methods and shortcuts keep working. While it is shown, it sees the field's key presses first.
class CompletionPopup final : public QWidget
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(CompletionPopup)

public:
    /// `field` must outlive the popup.
    explicit CompletionPopup(QLineEdit &field);

    /// Shows `completions` (not empty) near `x` of the field. `sampled` is the number of values in which the
    /// fields were counted. With `keepsChoice`, a row that the user has moved to stays chosen.
    void showCompletions(const QList<QueryCompletion> &completions, qint64 sampled, int x, bool keepsChoice);

signals:
    void chosen(const etcdscope::QueryCompletion &completion);
    void dismissed();

protected:
    bool event(QEvent *event) override;
    bool eventFilter(QObject *watched, QEvent *event) override;
    void paintEvent(QPaintEvent *event) override;

private:
    [[nodiscard]] bool handlesKey(const QKeyEvent &key) const;
    void handleKey(int key);
    void chooseRow(int row);
    void moveNextToField(int x, int wantedWidth);

    QLineEdit &m_field;
    QListWidget *m_list;
    QWidget *m_foot;
    QList<QueryCompletion> m_completions;
    bool m_isEntered = false; // the user has pressed Up or Down, so Enter accepts the current row
};

} // namespace etcdscope
