// SPDX-License-Identifier: Apache-2.0
#include "ui/transfer/importoptions.h"

#include "ui/text/importfaulttext.h"
#include "ui/transfer/importtext.h"
#include "ui/widgets/fields/charsetbox.h"
#include "ui/widgets/layout/formlayout.h"

#include <QCheckBox>
#include <QComboBox>
#include <QScopedValueRollback>
#include <QSpinBox>
#include <QStringList>

#include <algorithm>
#include <optional>
#include <type_traits>
#include <utility>

namespace etcdscope {

ImportOptions::ImportOptions(const QString &name, QWidget *parent)
    : QWidget(parent)
{
    setObjectName(name + QLatin1String("Options"));
    m_form = new FormLayout(this);
    m_form->setContentsMargins(0, 0, 0, 0);
    addGeneralFields(name);
    addTableFields(name);
    addCheckBoxes(name);
    updateFields();
}

template<class Field> Field *ImportOptions::addField(const QString &name, const QString &label)
{
    auto *const field = new Field(this);
    field->setObjectName(name);
    field->setAccessibleName(label);
    if constexpr (std::is_same_v<Field, QCheckBox>)
        field->setText(label);
    m_form->addRow(std::is_same_v<Field, QCheckBox> ? QString() : label, field);
    return field;
}

/// Calls `take` and applies the choice whenever the user changes the field.
template<class Field, class Signal, class Take>
void ImportOptions::whenChosen(Field *field, Signal signal, Take take)
{
    connect(field, signal, this, [this, take] {
        if (m_isArranging)
            return;
        take();
        applyChoice();
    });
}

void ImportOptions::addGeneralFields(const QString &name)
{
    using enum ImportFormat;
    m_format = addField<QComboBox>(name + QLatin1String("Format"), tr("Format"));
    for (const ImportFormat format : {Export, EtcdctlJson, EtcdctlPuts, Json, Yaml, Toml, Ini, Csv, Env,
                                      Properties, V2Dump, Consul, Apisix, Workbench, Dbx, TableCraft})
        m_format->addItem(ImportText::formatName(format), int(format));
    m_format->setMaxVisibleItems(m_format->count());
    whenChosen(m_format, &QComboBox::currentIndexChanged,
               [this] { chooseFormat(ImportFormat(m_format->currentData().toInt())); });

    m_charset = addField<CharsetBox>(name + QLatin1String("Charset"), tr("Character set"));
    whenChosen(m_charset, &QComboBox::currentIndexChanged,
               [this] { m_choice.charset = m_charset->charset(); });

    m_nesting = addField<QComboBox>(name + QLatin1String("Nesting"), tr("Nested values"));
    m_nesting->addItems({tr("One key per leaf"), tr("One key per top-level name")});
    whenChosen(m_nesting, &QComboBox::currentIndexChanged,
               [this] { m_choice.splitsNested = m_nesting->currentIndex() == 0; });

    m_joiner = addField<QComboBox>(name + QLatin1String("Joiner"), tr("Name separator"));
    for (const char joiner : {'/', '.', ':', '_'})
        m_joiner->addItem(QString(QLatin1Char(joiner)), int(joiner));
    whenChosen(m_joiner, &QComboBox::currentIndexChanged,
               [this] { m_choice.joiner = char(m_joiner->currentData().toInt()); });
}

void ImportOptions::addCheckBoxes(const QString &name)
{
    const auto addBox = [&](const char *part, const QString &text, auto option) {
        auto *const box = addField<QCheckBox>(name + QLatin1String(part), text);
        whenChosen(box, &QCheckBox::toggled, [this, box, option] { m_choice.*option = box->isChecked(); });
        return box;
    };
    m_guards = addBox("Guards", tr("Remove apostrophes before formulas"), &ImportChoice::removesGuards);
    m_escapes = addBox("Escapes", tr("Backslashes are escapes"), &ImportChoice::unescapes);
    m_literal = addBox("Literal", tr("Keep # and backslashes"), &ImportChoice::isLiteral);
    m_ttl = addBox("Ttl", tr("Use the TTL column"), &ImportChoice::takesTtl);
    m_ttl->setToolTip(tr("Each key expires after the seconds in its row. An empty cell or 0 means never."));
    m_lastWins = addBox("LastWins", tr("Last one wins"), &ImportChoice::lastWins);
    m_lastWins->setToolTip(tr("A key that appears more than once gets its last value."));
    m_empties = addBox("Empties", tr("Import empty values"), &ImportChoice::emptiesKeys);
    m_empties->setToolTip(tr("Existing keys count as changed, and overwriting empties them."));
}

void ImportOptions::addTableFields(const QString &name)
{
    // Another separator or header row changes the columns, so the chosen columns are reset.
    const auto resetColumns = [this] { m_choice.keyColumn = m_choice.valueColumn = -1; };
    m_separator = addField<QComboBox>(name + QLatin1String("Separator"), tr("Separator"));
    for (const char separator : {',', ';', '\t', '|'})
        m_separator->addItem(separatorName(separator), int(separator));
    whenChosen(m_separator, &QComboBox::currentIndexChanged, [this, resetColumns] {
        m_choice.separator = char(m_separator->currentData().toInt());
        resetColumns();
    });

    m_headerRow = addField<QSpinBox>(name + QLatin1String("HeaderRow"), tr("Header row"));
    m_headerRow->setRange(0, 999);
    m_headerRow->setSpecialValueText(tr("no header"));
    m_headerRow->setToolTip(tr("The row with the column names. Keys begin below it."));
    whenChosen(m_headerRow, &QSpinBox::valueChanged, [this, resetColumns] {
        m_choice.headerRow = m_headerRow->value();
        resetColumns();
    });

    m_keyColumn = addField<QComboBox>(name + QLatin1String("KeyColumn"), tr("Key column"));
    m_valueColumn = addField<QComboBox>(name + QLatin1String("ValueColumn"), tr("Value column"));
    whenChosen(m_keyColumn, &QComboBox::currentIndexChanged, [this] {
        chooseColumn(&ImportChoice::keyColumn, &ImportChoice::valueColumn, m_keyColumn->currentIndex());
    });
    whenChosen(m_valueColumn, &QComboBox::currentIndexChanged, [this] {
        chooseColumn(&ImportChoice::valueColumn, &ImportChoice::keyColumn, m_valueColumn->currentIndex());
    });
}

void ImportOptions::reset(const ImportChoice &choice)
{
    m_choice = choice;
    m_facts = {};
    m_needsCharset = false;
    updateFields();
}

void ImportOptions::choose(const ImportChoice &choice)
{
    m_choice = choice;
    applyChoice();
}

/// Resets all options that depend on the format. The character set and the pasted text stay.
void ImportOptions::chooseFormat(ImportFormat format)
{
    m_choice = {.format = format, .charset = m_choice.charset, .pasted = m_choice.pasted};
    m_facts = {};
}

/// Sets the key or value column, and pins the other to its shown column. If both collide, they are swapped.
void ImportOptions::chooseColumn(int ImportChoice::*chosen, int ImportChoice::*other, int column)
{
    for (const auto side : {chosen, other}) {
        if (m_choice.*side < 0)
            m_choice.*side = m_facts.used.*side;
    }
    if (m_choice.*other == column)
        m_choice.*other = m_choice.*chosen;
    m_choice.*chosen = column;
}

void ImportOptions::applyChoice()
{
    updateFields();
    emit choiceChanged();
}

/// Unless `isComplete`, `facts` cover only the start of the file, so they are merged with the earlier ones.
/// Otherwise an option would disappear that only a later part of the file has made relevant.
void ImportOptions::showFacts(const ImportFacts &facts, bool isComplete)
{
    const ImportFacts before = std::exchange(m_facts, facts);
    if (!isComplete) {
        m_facts.hasNested = facts.hasNested || before.hasNested;
        m_facts.hasNoValues = facts.hasNoValues || before.hasNoValues;
        m_facts.guardedCells = std::max(facts.guardedCells, before.guardedCells);
        m_facts.doubtfulLine = std::max(facts.doubtfulLine, before.doubtfulLine);
    }
    updateFields();
}

void ImportOptions::focusCharset()
{
    m_charset->setFocus(Qt::OtherFocusReason);
}

void ImportOptions::showFault(const ImportFault &fault)
{
    if (fault.cause == ImportFault::Cause::Text && fault.text.cause == TextFault::Cause::NotInCharset)
        m_needsCharset = true;
    // Leave the separator box empty. If it showed a guess, choosing that one would emit no change.
    if (fault.cause == ImportFault::Cause::UnclearSeparator)
        m_facts.used.separator = 0;
    if (fault.cause == ImportFault::Cause::UnclearColumns)
        m_facts.used.keyColumn = m_facts.used.valueColumn = -1;
    updateFields();
}

void ImportOptions::updateFields()
{
    const QScopedValueRollback arranging(m_isArranging, true);
    const std::optional<ImportFormat> format = m_choice.format ? m_choice.format : m_facts.used.format;
    m_format->setPlaceholderText(format ? ImportText::formatName(*format) : tr("not recognized"));
    m_format->setCurrentIndex(format ? m_format->findData(int(*format)) : -1);

    m_charset->setVisible(m_needsCharset || m_choice.charset);
    m_charset->setCharset(m_choice.charset.value_or(m_facts.text.charset));

    const bool isNested = m_facts.hasNested || !m_choice.splitsNested;
    m_nesting->setVisible(isNested);
    m_nesting->setCurrentIndex(m_choice.splitsNested ? 0 : 1);
    m_joiner->setVisible(isNested && m_choice.splitsNested);
    m_joiner->setCurrentIndex(m_joiner->findData(int(m_choice.joiner)));

    m_guards->setVisible(m_facts.guardedCells > 0 || m_choice.removesGuards.has_value());
    m_guards->setChecked(m_choice.removesGuards.value_or(m_facts.used.removesGuards == true));
    m_escapes->setVisible(format == ImportFormat::Csv && (m_facts.doubtfulLine > 0 || m_choice.unescapes));
    m_escapes->setChecked(m_choice.unescapes);
    m_literal->setVisible(format == ImportFormat::Env && (m_facts.doubtfulLine > 0 || m_choice.isLiteral));
    m_literal->setChecked(m_choice.isLiteral);
    m_ttl->setVisible(m_facts.hasTtlColumn || m_choice.takesTtl);
    m_ttl->setChecked(m_choice.takesTtl);
    // "Last one wins" stays hidden until the user turns it on with the button in a duplicate-key error.
    m_lastWins->setVisible(m_choice.lastWins);
    m_lastWins->setChecked(m_choice.lastWins);
    m_empties->setVisible(m_facts.hasNoValues || m_choice.emptiesKeys);
    m_empties->setChecked(m_choice.emptiesKeys);
    const bool isUnread = m_needsCharset && !m_choice.charset && m_facts.columns.isEmpty();
    updateTableFields(format == ImportFormat::Csv && !isUnread);
}

void ImportOptions::updateTableFields(bool isTable)
{
    const ImportChoice &used = m_facts.used;
    m_separator->setVisible(isTable);
    const char separator = m_choice.separator != 0 ? m_choice.separator : used.separator;
    if (separator != 0 && m_separator->findData(int(separator)) < 0)
        m_separator->addItem(separatorName(separator), int(separator));
    m_separator->setCurrentIndex(m_separator->findData(int(separator)));

    m_headerRow->setVisible(isTable);
    const qint64 headerRow = m_choice.headerRow >= 0 ? m_choice.headerRow : used.headerRow;
    if (const int shown = int(std::max<qint64>(headerRow, 0)); shown != m_headerRow->value())
        m_headerRow->setValue(shown); // only if it differs, because setValue() disturbs typing

    QStringList names;
    for (const QString &name : std::as_const(m_facts.columns))
        names += ImportText::columnName(names.size(), name);
    for (const auto &[box, column] :
         {std::pair{m_keyColumn, &ImportChoice::keyColumn}, {m_valueColumn, &ImportChoice::valueColumn}}) {
        box->setVisible(isTable && !names.isEmpty());
        if (box->property("names").toStringList() != names) { // refilling closes an open popup
            box->setProperty("names", names);
            box->clear();
            box->addItems(names);
        }
        box->setCurrentIndex(m_choice.*column >= 0 ? m_choice.*column : used.*column);
    }
}

} // namespace etcdscope
