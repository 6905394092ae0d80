// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QHash>
#include <QImage>
#include <QTextBrowser>

namespace etcdscope {

/// Shows one chapter of the manual. Pictures are as wide as the text.
class ManualPage final : public QTextBrowser
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(ManualPage)

public:
    explicit ManualPage(QWidget *parent);

    /// `path` is the file that `markdown` was read from.
    void showChapter(const QString &markdown, const QString &path);
    /// The file that a link or a picture of this chapter names.
    [[nodiscard]] QString pathOf(const QUrl &link) const;
    /// `anchor` is the part of a link after "#", spelled as on GitHub. Does nothing if no heading has it.
    void scrollToHeading(const QString &anchor);
    /// Marks these words wherever they stand, in any case, and scrolls to the first mark.
    void mark(const QStringList &words);
    /// Selects the next mark. False if there is none after the cursor.
    bool goToNextMark();

protected:
    QVariant loadResource(int type, const QUrl &name) override;
    void resizeEvent(QResizeEvent *event) override;

private:
    void arrangeText();
    void fitPictures();

    QString m_folder;                ///< of this chapter
    QHash<QUrl, QImage> m_originals; ///< the pictures of this chapter, before scaling
};

} // namespace etcdscope
