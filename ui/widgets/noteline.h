// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "ui/widgets/style/glyphs.h"

#include <QWidget>

class QLabel;
class QPaintEvent;
class QPushButton;

namespace etcdscope {

/// A remark on a page: a glyph, some sentences, and perhaps a link. Hidden while it has no text.
class NoteLine : public QWidget
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(NoteLine)

public:
    /// `name` is the object name of the text. That of the link is `name` + "Link".
    NoteLine(Glyph glyph, const QString &name, QWidget *parent);

    /// Both are plain text.
    void setText(const QString &text, const QString &link = {});
    [[nodiscard]] QString text() const;
    void setGlyph(Glyph glyph);
    [[nodiscard]] Glyph glyph() const { return m_glyph; }
    /// Gives it the margins of a row of a page, and a line at the top.
    void makeRowOfPage();

signals:
    void linkClicked();

protected:
    void paintEvent(QPaintEvent *event) override;

private:
    Glyph m_glyph;
    QLabel *m_text;
    QPushButton *m_link;
    bool m_hasLine = false;
};

} // namespace etcdscope
