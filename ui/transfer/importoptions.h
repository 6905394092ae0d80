// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/transfer/import/importchoice.h"

#include <QString>
#include <QWidget>

class QCheckBox;
class QComboBox;
class QSpinBox;

namespace etcdscope {

class CharsetBox;
class FormLayout;

/// The form for the import options of one file. The fields show the detected values until the user changes
/// them, and only fields that matter for this file are visible.
class ImportOptions final : public QWidget
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(ImportOptions)

public:
    /// The object name of each field is `name` plus a suffix, such as "Format" or "KeyColumn".
    ImportOptions(const QString &name, QWidget *parent);

    /// Holds only the options that the user has chosen. The reader detects the others again.
    [[nodiscard]] const ImportChoice &choice() const { return m_choice; }
    /// Forgets all that is known of the file. choiceChanged() is not emitted.
    void reset(const ImportChoice &choice = {});
    /// Sets the options as if the user had chosen them, and emits choiceChanged().
    void choose(const ImportChoice &choice);

    /// Shows what a reader has found at the start of the file, or in all of it if `isComplete`.
    void showFacts(const ImportFacts &facts, bool isComplete);
    /// Offers the option that helps against this fault, if there is one.
    void showFault(const ImportFault &fault);
    void focusCharset();

signals:
    void choiceChanged();

private:
    template<class Field> Field *addField(const QString &name, const QString &label);
    template<class Field, class Signal, class Take> void whenChosen(Field *field, Signal signal, Take take);
    void addGeneralFields(const QString &name);
    void addTableFields(const QString &name);
    void addCheckBoxes(const QString &name);
    void chooseFormat(ImportFormat format);
    void chooseColumn(int ImportChoice::*chosen, int ImportChoice::*other, int column);
    void applyChoice();
    void updateFields();
    void updateTableFields(bool isTable);

    ImportChoice m_choice;
    ImportFacts m_facts;
    bool m_needsCharset = false;
    bool m_isArranging = false; // the program is updating the fields, so their signals are ignored
    FormLayout *m_form = nullptr;
    QComboBox *m_format = nullptr;
    CharsetBox *m_charset = nullptr;
    QComboBox *m_nesting = nullptr;
    QComboBox *m_joiner = nullptr;
    QCheckBox *m_guards = nullptr;
    QCheckBox *m_empties = nullptr;
    QCheckBox *m_escapes = nullptr;
    QCheckBox *m_literal = nullptr;
    QCheckBox *m_ttl = nullptr;
    QCheckBox *m_lastWins = nullptr;
    QComboBox *m_separator = nullptr;
    QSpinBox *m_headerRow = nullptr;
    QComboBox *m_keyColumn = nullptr;
    QComboBox *m_valueColumn = nullptr;
};

} // namespace etcdscope
