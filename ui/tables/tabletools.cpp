// SPDX-License-Identifier: Apache-2.0
#include "ui/tables/tabletools.h"

#include "core/preferences/preferences.h"
#include "core/query/kubectlcolumns.h"
#include "core/tables/foldertable.h"
#include "ui/query/queryfield.h"
#include "ui/text/formatname.h"
#include "ui/text/keytext.h"
#include "ui/values/formatdialog.h"
#include "ui/values/formatmenu.h"
#include "ui/widgets/layouts.h"
#include "ui/widgets/menubutton.h"

#include <QList>

namespace etcdscope {

TableTools::TableTools(FolderTable &table, Preferences &preferences, QWidget *parent)
    : QWidget(parent)
    , m_table(table)
    , m_preferences(preferences)
    , m_choices(new QWidget(parent))
    , m_filter(new QueryField(this))
    , m_keyType(new MenuButton(
          QStringLiteral("tableKeyType"), [this](QMenu &menu) { fillKeyTypes(menu); }, this))
    , m_format(new MenuButton(
          QStringLiteral("tableFormat"), [this](QMenu &menu) { fillFormats(menu); }, this))
    , m_columns(new MenuButton(
          QStringLiteral("tableColumns"), [this](QMenu &menu) { fillColumns(menu); }, this))
{
    m_filter->setObjectName(QStringLiteral("tableFilter"));
    m_filter->setAccessibleName(tr("Search rows"));
    m_filter->setPlaceholderText(tr("Text, or field > 5"));
    m_filter->setToolTip(tr("Searches names and decoded values. Conditions work as in Keys."));
    m_filter->setMinimumWidth(100);
    m_columns->setWords(tr("Columns"));
    QHBoxLayout *const search = newRow(this, 4);
    search->addWidget(m_filter, 1);
    search->addWidget(m_filter->makeSavedQueriesButton(preferences, this));
    QHBoxLayout *const choices = newRow(m_choices, styleSpacing);
    for (QWidget *const button : {m_keyType, m_format, m_columns})
        choices->addWidget(button);
    connect(m_filter, &QueryField::queryChanged, this, [this] {
        m_table.setQuery(
            {m_filter->interpretedQuery().text(), m_table.query().sorted, m_table.query().isDescending});
    });
    connect(m_filter, &QueryField::fieldCatalogRequested, this,
            [this] { m_filter->setCatalog(m_table.contents()->catalog); });
    connect(&table, &FolderTable::changed, this, &TableTools::refresh);
}

void TableTools::refresh()
{
    const TableLayout &layout = m_table.contents()->layout;
    m_keyType->setWords(tr("Keys: %1").arg(formatName(layout.keyType.name())));
    m_format->setWords(layout.encoding.isAutomatic()
                           ? tr("Values: auto-detect")
                           : tr("Values: %1").arg(formatName(encodingName(layout.encoding))));
    if (!m_filter->hasFocus() || m_table.contents()->rows.empty()) // the offers stay while the user types
        m_filter->setCatalog(m_table.contents()->catalog);
    if (m_filter->interpretedQuery().text().pattern.text != m_table.query().filter.pattern.text)
        m_filter->setQuery(QueryText(m_table.query().filter));
}

void TableTools::fillKeyTypes(QMenu &menu)
{
    addChoice(menu, tr("Auto-Detect"), !m_table.contents()->choices.keyType,
              [this] { m_table.chooseKeyType({}); });
    menu.addSeparator();
    auto *const pairs = new QMenu(tr("Pairs"), &menu);
    for (const KeyType &type : KeyType::all())
        addChoice(type.parts.size() > 1 ? *pairs : menu, formatName(type.name()),
                  type == m_table.contents()->layout.keyType, [this, type] { m_table.chooseKeyType(type); });
    menu.addMenu(pairs);
}

void TableTools::fillFormats(QMenu &menu)
{
    const QByteArray prefix = m_table.scope().prefix;
    const FormatRule rule{keyPattern(prefix) + u'*', m_table.contents()->layout.encoding};
    fillFormatMenu(menu, rule.encoding, m_preferences.rules().ruleOf(prefix).encoding.isAutomatic(),
                   [this, prefix, rule](const Encoding &chosen) {
                       m_preferences.choose(prefix, {rule.pattern, chosen});
                   });
    menu.addAction(tr("Schema and Key Pattern…"), this,
                   [this, prefix, rule] { (new FormatDialog(m_preferences, prefix, rule, this))->open(); });
}

void TableTools::fillColumns(QMenu &menu)
{
    const TableLayout &layout = m_table.contents()->layout;
    addChoice(menu, tr("Common Fields"), !m_table.contents()->choices.fields,
              [this] { m_table.chooseFields({}); });
    menu.addSeparator();
    QList<FieldPath> all = QList<FieldPath>{FieldPath()} + layout.offered;
    for (const FieldPath &path : layout.fields) {
        if (!all.contains(path))
            all.append(path);
    }
    for (const FieldPath &path : std::as_const(all)) {
        QList<FieldPath> fields = all;
        fields.removeIf([&](const FieldPath &one) { return layout.fields.contains(one) == (one == path); });
        addChoice(menu, path.isEmpty() ? tr("Value") : shortName(columnName(path)),
                  layout.fields.contains(path), [this, fields] { m_table.chooseFields(fields); });
    }
}

} // namespace etcdscope
