// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QByteArray>
#include <QList>
#include <QWidget>

namespace etcdscope {

/// Shows a key in monospace. If there is not enough room, the key is cut in the middle; the tooltip has all
/// of it. The label accepts the focus, so that the key can be read and copied (Ctrl+C, context menu) without
/// a mouse.
class KeyLabel final : public QWidget
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(KeyLabel)

public:
    explicit KeyLabel(QWidget *parent = nullptr);

    /// Sets the key in bytes. The label shows its printable form.
    void setKey(const QByteArray &key);
    /// Makes the label a title: the last part of the key is bold and what is above it muted.
    void setSeparator(char separator);
    /// Makes each folder in a title a link, see folderClicked().
    void linkFolders();
    [[nodiscard]] const QByteArray &key() const { return m_key; }
    /// The complete printable form.
    [[nodiscard]] const QString &text() const { return m_text; }

    [[nodiscard]] QSize sizeHint() const override;
    [[nodiscard]] QSize minimumSizeHint() const override;

public slots:
    /// Copies the printable form. It equals the key unless the key contains something invisible.
    void copy();

signals:
    /// `prefix` ends with the separator.
    void folderClicked(const QByteArray &prefix);

protected:
    bool event(QEvent *event) override;
    void paintEvent(QPaintEvent *event) override;
    void keyPressEvent(QKeyEvent *event) override;
    void mousePressEvent(QMouseEvent *event) override;
    void mouseMoveEvent(QMouseEvent *event) override;
    void leaveEvent(QEvent *event) override;
    void contextMenuEvent(QContextMenuEvent *event) override;

private:
    /// The name of one folder in a title.
    struct PathPart
    {
        QString text;
        QRect place;
        qsizetype depth = -1; ///< the number of separators before it in the key; -1 = it is no link
    };

    /// The folders above the last part of a title, elided as they are painted.
    [[nodiscard]] QList<PathPart> pathParts() const;
    /// The depth of the link at this position; -1 = there is none.
    [[nodiscard]] qsizetype linkAt(const QPoint &position) const;
    [[nodiscard]] qsizetype nameStart() const;
    void setHovered(qsizetype depth);
    void paintTitle(QPainter &painter, const QRect &place) const;

    QByteArray m_key;
    QString m_text;
    char m_separator = 0; // 0 = no title
    bool m_linksFolders = false;
    qsizetype m_hovered = -1; // the depth of the link under the pointer
};

} // namespace etcdscope
