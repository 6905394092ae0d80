// SPDX-License-Identifier: Apache-2.0
#include "ui/keys/tables/tabletools.h"

#include "core/apps/tables/foldertable.h"
#include "core/keys/query/fields/kubectlcolumns.h"
#include "core/values/preferences/preferences.h"
#include "ui/edit/values/formatdialog.h"
#include "ui/edit/values/formatmenu.h"
#include "ui/keys/query/queryfield.h"
#include "ui/text/formatname.h"
#include "ui/text/keytext.h"
#include "ui/widgets/layout/layouts.h"
#include "ui/widgets/menubutton.h"

#include <QList>

namespace etcdscope {

TableTools::TableTools(FolderTable &table, Preferences &preferences, QueryField &filter, QWidget *parent)
    : QWidget(parent)
    , m_table(table)
    , m_preferences(preferences)
    , m_filter(&filter)
{
    m_filter->setToolTip(tr("Searches names and decoded values. Conditions such as “port > 5” work too."));
    QHBoxLayout *const search = newRow(this, 4);
    search->addWidget(m_filter, 1);
    search->addWidget(m_filter->makeSavedQueriesButton(preferences, this));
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
    QHash<QString, QMenu *> byFirstPart;
    for (const KeyType &type : KeyType::all()) {
        const QString name = formatName(type.name());
        const QString first = formatName(KeyType{{type.parts.front()}}.name());
        if (type.parts.size() > 1 && !byFirstPart.contains(first))
            byFirstPart[first] = pairs->addMenu(first);
        addChoice(type.parts.size() > 1 ? *byFirstPart[first] : menu, name,
                  type == m_table.contents()->layout.keyType, [this, type] { m_table.chooseKeyType(type); });
    }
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
    fillKeyTypes(*menu.addMenu(tr("Key Type")));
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
