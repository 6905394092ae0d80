// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QDialog>

class QLabel;
class QListWidget;
class QListWidgetItem;

namespace etcdscope {

class FilterField;
class ManualPage;

/// The manual: its chapters and the reference on the left, with a search field, and one page on the right. It
/// stays open beside the window, and deletes itself when it is closed.
class ManualDialog final : public QDialog
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(ManualDialog)

public:
    /// `folder` has the manual in one language: one Markdown file per chapter, and index.md, whose links give
    /// their order. They may lead out of the folder. A page is followed by those in a folder of its name.
    /// It opens at the chapter `fileName`, or else at the first.
    ManualDialog(const QString &folder, const QString &fileName, QWidget *parent);

    /// Turns to the chapter in this file, such as "keys.md", if there is one. The names are the same in all
    /// languages.
    void turnTo(const QString &fileName);

protected:
    void keyPressEvent(QKeyEvent *event) override;

private:
    void readChapters();
    QListWidgetItem *addPage(const QString &path);
    void openPage(const QString &path);
    void followLink(const QUrl &link);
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
