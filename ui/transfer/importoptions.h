// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/transfer/import/importchoice.h"

#include <QHash>
#include <QString>
#include <QWidget>

class QBoxLayout;
class QCheckBox;
class QComboBox;
class QLabel;
class QSpinBox;

namespace etcdscope {

class CharsetBox;

/// How one file is read. The fields show what the reader has recognised until the user chooses otherwise, and
/// only those appear that make a difference for this file. They stand in lines as wide as the card, which
/// leaves a low window room for the preview.
class ImportOptions final : public QWidget
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(ImportOptions)

public:
    /// The object names of its parts are `name` + "Format", "Charset", "Nesting", "Joiner", "Guards",
    /// "Empties", "Escapes", "Literal", "Ttl", "LastWins", "Separator", "HeaderRow", "KeyColumn" and
    /// "ValueColumn".
    ImportOptions(const QString &name, QWidget *parent);

    /// Has only what the user chose; the reader recognises the rest again.
    [[nodiscard]] const ImportChoice &choice() const { return m_choice; }
    /// Forgets all that is known of the file. changed() is not emitted.
    void reset(const ImportChoice &choice = {});
    /// As if the user had chosen this. changed() is emitted.
    void choose(const ImportChoice &choice);

    /// Takes what a reader has found at the start of the file, or with `isComplete` in all of it.
    void showFacts(const ImportFacts &facts, bool isComplete);
    /// Offers the option that helps against this fault, if there is one.
    void showFault(const ImportFault &fault);

signals:
    /// The user has changed an option.
    void changed();

private:
    template<class Field> Field *addField(QBoxLayout &line, const QString &name, const QString &label);
    void addGeneralFields(QBoxLayout &line, const QString &name);
    void addTableFields(QBoxLayout &line, const QString &name);
    void addCheckBoxes(QBoxLayout &line, const QString &name);
    void chooseFormat(ImportFormat format);
    void chooseColumn(int ImportChoice::*chosen, int ImportChoice::*other, int column);
    void accept();
    void offer(QWidget *field, bool applies);
    void arrange();
    void arrangeTable(bool isTable);

    ImportChoice m_choice;
    ImportFacts m_facts;
    bool m_needsCharset = false;
    bool m_isArranging = false; // the fields change, but not by the user
    QHash<const QWidget *, QLabel *> m_labels;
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
