// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QStringList>
#include <QWidget>

class QAbstractItemView;
class QLabel;
class QPushButton;

namespace etcdscope {

/// Shown instead of an empty list: what would be here, why it is not, and a button for the next step.
class EmptyView final : public QWidget
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(EmptyView)

public:
    explicit EmptyView(QWidget *parent = nullptr);

    /// All texts are plain text. If `button` is empty, there is no button.
    void setContent(const QString &title, const QString &explanation, const QString &button = {});

    /// Puts a row of several buttons below the texts, in place of the one button.
    void addButtons(QWidget *row);

    /// Shows a link for each name, below `heading`. Without names, nothing is shown.
    void setLinks(const QString &heading, const QStringList &names);

    [[nodiscard]] QString title() const;
    [[nodiscard]] QString explanation() const;
    /// Gives the focus to the button, if there is one.
    void focusButton();

signals:
    /// The user pressed the button.
    void activated();
    void linkActivated(qsizetype index);

private:
    QLabel *m_title;
    QLabel *m_explanation;
    QPushButton *m_button;
    QWidget *m_links = nullptr;
    QStringList m_linkNames;
};

/// Shows `text` in the middle of `list` while that has no rows. Unlike an EmptyView, it leaves the list in
/// its place, with its column headers and the focus. The list must keep its model. `text` is plain text.
void setTextWhileEmpty(QAbstractItemView &list, const QString &text);

} // namespace etcdscope
