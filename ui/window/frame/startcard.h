// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "ui/widgets/style/glyphs.h"
#include "ui/widgets/style/palette.h"

#include <QString>
#include <QWidget>

class QHBoxLayout;
class QLabel;

namespace etcdscope {

/// A card on the start page, such as Connect: a title, a note, and a row of controls.
class StartCard : public QWidget
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(StartCard)

public:
    StartCard(Glyph glyph, const QString &title, const QString &noteName, QWidget *parent);

    void setNote(const QString &text, Tone tone = Tone::Muted);
    [[nodiscard]] QHBoxLayout &controls() { return *m_controls; }

protected:
    void paintEvent(QPaintEvent *event) override;
    void changeEvent(QEvent *event) override;

private:
    const Glyph m_glyph;
    QLabel *m_title;
    QLabel *m_note;
    QHBoxLayout *m_controls;
    Tone m_tone = Tone::Muted;
};

} // namespace etcdscope
