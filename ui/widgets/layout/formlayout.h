// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "ui/widgets/style/palette.h"

#include <QGridLayout>
#include <QHash>
#include <QLabel>
#include <QPointer>

namespace etcdscope {

/// A line below a field that explains the field or says what is wrong. Screen readers announce it with the
/// field.
class FieldNote final : public QLabel
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(FieldNote)

public:
    explicit FieldNote(QWidget *field);

    void explain(const QString &text); ///< an empty `text` hides the note
    void complain(const QString &text);
    void warn(const QString &text);

protected:
    void changeEvent(QEvent *event) override;

private:
    void showText(const QString &text, Tone tone);
    void updateLook();

    QWidget *m_field;
    Tone m_tone = Tone::Muted;
};

/// Explains a field in its tooltip. Screen readers get the text too, unless a FieldNote says something else.
void setFieldHint(QWidget &field, const QString &text);

/// Appends a colon to a field's label, unless it has one. Screen readers get the name without the colon.
void addColon(QLabel &label);

/// Gives the labels of all FormLayouts in `parent` one width, so that their fields line up.
void alignLabels(const QWidget &parent);

/// The layout of every form: labels, each with a colon, on the left, fields on the right, all rows at the
/// top. A label is hidden and shown with its field. Replaces QFormLayout, which in Qt 6.4 writes outside its
/// memory when a row with wrapped text is hidden after it was shown.
class FormLayout final : public QGridLayout
{
public:
    explicit FormLayout(QWidget *parent = nullptr);

    /// `field` becomes the buddy of the label. If the text is empty, there is no label.
    void addRow(const QString &label, QWidget *field);
    /// Puts `beside` after the field in the same row. Neither is stretched.
    void addRow(const QString &label, QWidget *field, QWidget *beside);
    void addRow(QLabel *label, QWidget *field);
    void addRow(QLabel *label, QLayout *fields);
    [[nodiscard]] QLabel *labelForField(const QWidget *field) const { return m_labels.value(field); }

    bool eventFilter(QObject *field, QEvent *event) override;

private:
    int nextRow(QLabel *label);
    void bindLabelToField(QLabel *label, QWidget *field);

    QHash<const QObject *, QPointer<QLabel>> m_labels;
    int m_rows = 0;
};

} // namespace etcdscope
