// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QWidget>

class QBoxLayout;
class QLabel;
class QToolButton;

namespace etcdscope {

class PatternField;

/// A bar to search for text in a view: a text field, the number of results, and buttons for the next and
/// previous one. The bar does not search: its owner does, and reports the result with setResult(). Hidden
/// until open(). Enter goes to the next result, Shift+Enter to the previous one, Escape closes the bar.
/// In the field for the replacement, Enter replaces one match and Ctrl+Enter all of them.
class FindBar final : public QWidget
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(FindBar)

public:
    /// The object names of its widgets begin with `name`: "valueFindText", "valueFindNext".
    explicit FindBar(const QString &name, QWidget *parent = nullptr);

    /// Shows the bar and gives it the focus. If `text` is not empty, it becomes the search text.
    void open(const QString &text = {});
    void close();
    [[nodiscard]] QString text() const;
    [[nodiscard]] PatternField &searchField() const { return *m_text; }
    [[nodiscard]] PatternField &replacementField() const { return *m_replacement; }
    /// Adds the controls for replacing, until the bar is closed.
    void showReplace();
    /// Disables the buttons that replace, and says why. An empty reason enables them.
    void setReplaceRefusal(const QString &reason);
    /// Shows a sentence below the fields; empty = none.
    void setProblem(const QString &problem);
    void setPlaceholder(const QString &text);

    /// Shows the result in words; empty while there is no search text. `none` means that nothing was found.
    void setResult(const QString &words, bool none);

signals:
    /// The search text or an option has changed.
    void changed();
    void nextRequested();
    void previousRequested();
    void replaceRequested();
    void replaceAllRequested();
    void closed();

protected:
    void keyPressEvent(QKeyEvent *event) override;
    void changeEvent(QEvent *event) override;
    void resizeEvent(QResizeEvent *event) override;

private:
    void buildLayout();
    void arrange();
    void updateLook();

    PatternField *m_text;
    QLabel *m_result;
    QToolButton *m_previous;
    QToolButton *m_next;
    QWidget *m_replaceRow;
    PatternField *m_replacement;
    QToolButton *m_replace;
    QToolButton *m_replaceAll;
    QToolButton *m_close;
    QLabel *m_note;
    QBoxLayout *m_rows = nullptr; // side by side, or stacked in a narrow bar
    QString m_problem;
    QString m_refusal;
    bool m_none = false; // the search found nothing
};

} // namespace etcdscope
