// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "ui/widgets/style/glyphs.h"
#include "ui/widgets/style/palette.h"

#include <QWidget>

class QHBoxLayout;
class QLabel;

namespace etcdscope {

/// Shows a glyph, a title, a sentence that may have a link, and a muted note, above a separator line.
class StatusPanel final : public QWidget
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(StatusPanel)

public:
    /// All texts are plain.
    struct Content
    {
        Glyph glyph = Glyph::Information;
        Tone tone = Tone::Muted;
        QString title = {};
        QString sentence = {};
        QString link = {}; ///< the part of `sentence` that is shown as a link; empty = none
        QString note = {};
    };
    enum class Form {
        Card,   ///< title, sentence and note below each other
        Line,   ///< the sentence follows the title, and the note is in the tooltip
        Banner, ///< the sentence follows the title, and the background has the colour of `tone`
    };

    /// The object names of its parts are `name` + "Title", "Text" and "Note".
    StatusPanel(const QString &name, Form form, QWidget *parent);

    void setContent(const Content &content);
    [[nodiscard]] const Content &content() const { return m_content; }
    void setForm(Form form);
    /// The panel's horizontal layout, to which the caller may add buttons.
    [[nodiscard]] QHBoxLayout &horizontalLayout() const { return *m_parts; }

signals:
    void linkClicked();

protected:
    bool event(QEvent *event) override;
    bool eventFilter(QObject *watched, QEvent *event) override;
    void paintEvent(QPaintEvent *event) override;

private:
    void updateLabels();

    Content m_content;
    Form m_form;
    QHBoxLayout *m_parts;
    QLabel *m_title;
    QLabel *m_text;
    QLabel *m_note;
    int m_glyphTop = 0;
};

} // namespace etcdscope
