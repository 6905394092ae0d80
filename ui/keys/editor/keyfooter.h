// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/async/call.h"
#include "ui/widgets/layout/framerow.h"

#include <QByteArray>
#include <QTimer>

class QAction;
class QPushButton;

namespace etcdscope {

class CommandPlaces;
class CutLabel;
class OpenKey;
class ValueEditor;
struct Draft;

/// The row below a value. It says what is unsaved, or what just happened to the key, and where the cursor is.
/// It has Save, and with an edit also Discard and Stage. Owned by the key page.
class KeyFooter final : public FrameRow
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(KeyFooter)

public:
    /// Key, editor and actions are borrowed.
    KeyFooter(const OpenKey &key, ValueEditor &editor, const CommandPlaces &actions,
              QWidget *parent = nullptr);

    /// Describes another editor from now on. It is borrowed, and the former one still exists.
    void setEditor(ValueEditor &editor);

    /// Where the editors put their format, see ValueEditor::lendControls().
    [[nodiscard]] QHBoxLayout &formats() const { return *m_formats; }

    /// Says for four seconds what just happened. An unsaved edit hides this note.
    void sayPassing(const QString &text);
    /// Forgets the passing note; the next updateNote() shows that.
    void forgetPassing() { m_passing.clear(); }
    /// Shows the state of the key and its draft. The page calls this when either changes.
    void updateNote();

protected:
    void mousePressEvent(QMouseEvent *event) override;
    void paintEvent(QPaintEvent *event) override;

private:
    [[nodiscard]] QString noteText();
    [[nodiscard]] QString changedText(const Draft &draft);
    void countLines(const Draft &draft);
    void updateStatus();
    static void follow(QPushButton &button, QAction &action);

    const OpenKey &m_key;
    ValueEditor *m_editor;
    QString m_passing;
    QTimer m_passingTime;
    QByteArray m_measuredBase; // m_changed counts the lines that differ between these two
    QByteArray m_measured;
    bool m_measuredFormatted = false;
    qsizetype m_changed = 0; // 0 = not known
    Call<void> m_counting;
    QTimer m_statusUpdate;
    QHBoxLayout *m_formats;
    CutLabel *m_note;
    CutLabel *m_status;
    QPushButton *m_discard;
    QPushButton *m_stage;
};

} // namespace etcdscope
