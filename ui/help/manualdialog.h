// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QDialog>

class QLabel;
class QListWidget;

namespace etcdscope {

class FilterField;
class ManualPage;

/// The manual: its chapters on the left, with a search field, and one chapter on the right. It stays open
/// beside the window, and deletes itself when it is closed.
class ManualDialog final : public QDialog
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(ManualDialog)

public:
    /// `path` is a Markdown file of the program's own. Each heading of the second level begins a chapter.
    ManualDialog(const QString &path, QWidget *parent);

    /// Turns to the chapter with this anchor in the English manual, such as "#finding-keys". All languages
    /// have the same chapters in the same order.
    void turnTo(const QString &anchor);

protected:
    void keyPressEvent(QKeyEvent *event) override;

private:
    void readChapters(const QString &path);
    [[nodiscard]] QStringList words() const;
    void search();
    void showChapter();
    void goToNextMatch();

    const QString m_folder;
    FilterField *m_search;
    QListWidget *m_chapters;
    QLabel *m_nothing;
    ManualPage *m_page;
};

} // namespace etcdscope
