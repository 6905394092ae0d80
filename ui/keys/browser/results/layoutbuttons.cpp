// SPDX-License-Identifier: Apache-2.0
#include "ui/keys/browser/results/layoutbuttons.h"

#include "ui/keys/browser/results/resultmodel.h"
#include "ui/keys/browser/search/conditionsearch.h"
#include "ui/keys/browser/search/resultcolumns.h"
#include "ui/widgets/menubutton.h"
#include "ui/widgets/plaintext.h"
#include "ui/widgets/style/glyphs.h"

#include <QCompleter>
#include <QHBoxLayout>
#include <QLineEdit>
#include <QMenu>
#include <QToolTip>
#include <QWidgetAction>

#include <algorithm>
#include <optional>
#include <utility>

namespace etcdscope {

LayoutButtons::LayoutButtons(ConditionSearch &search, ResultModel &results, const StoreFeatures &features,
                             QWidget *parent)
    : QWidget(parent)
    , m_search(search)
    , m_results(results)
    , m_facts(factsOfStore(features))
    , m_group(new MenuButton(
          QStringLiteral("resultGroup"), [this](QMenu &menu) { fillGroupMenu(menu); }, this))
    , m_columns(new MenuButton(
          QStringLiteral("resultColumns"), [this](QMenu &menu) { fillColumnMenu(menu); }, this))
{
    m_columns->setWords(tr("Columns"));
    m_columns->setIcon(glyphIcon(Glyph::Columns));
    QToolButton *const more = newMoreMenuButton(
        QStringLiteral("resultLayout"), tr("Sorting, grouping and columns"),
        [this](QMenu &menu) { fillMoreMenu(menu); }, this);
    auto *const row = new QHBoxLayout(this);
    row->setContentsMargins(4, 0, 0, 0);
    row->setSpacing(4);
    for (QWidget *const button : QWidgetList{m_group, m_columns, more})
        row->addWidget(button);
    connect(&search, &ConditionSearch::layoutChanged, this, &LayoutButtons::showGrouping);
    connect(&search, &ConditionSearch::restarted, this, &LayoutButtons::showGrouping);
    showGrouping();
}

void LayoutButtons::setNarrow(bool isNarrow)
{
    m_group->setVisible(!isNarrow);
    m_columns->setVisible(!isNarrow);
}

void LayoutButtons::showGrouping()
{
    const std::optional<QuerySubject> &subject = m_search.layout().groupedBy;
    m_group->setWords(subject ? tr("Group by %1").arg(subjectTitle(*subject).right(30)) : tr("Group by"));
}

void LayoutButtons::fillGroupMenu(QMenu &menu)
{
    const std::optional<QuerySubject> &subject = m_search.layout().groupedBy;
    addChoice(menu, tr("No Groups"), !subject, [this] { m_search.groupBy(std::nullopt); });
    menu.addSeparator();
    addSubjects(menu, subject ? QList{*subject} : QList<QuerySubject>(),
                [this](const QuerySubject &chosen, bool) { m_search.groupBy(chosen); });
}

void LayoutButtons::fillColumnMenu(QMenu &menu)
{
    addSubjects(menu, m_search.layout().columns,
                [this](const QuerySubject &chosen, bool isOn) { m_search.setColumnShown(chosen, isOn); });
}

void LayoutButtons::fillMoreMenu(QMenu &menu)
{
    if (m_group->isHidden()) {
        fillGroupMenu(*menu.addMenu(tr("Group by")));
        fillColumnMenu(*menu.addMenu(tr("Columns")));
    }
    m_results.addSortMenu(menu);
}

/// Fills `menu` with common fields, a line edit for any other field, and key metadata such as Size.
void LayoutButtons::addSubjects(QMenu &menu, const QList<QuerySubject> &checked,
                                const std::function<void(const QuerySubject &, bool isOn)> &chosen)
{
    constexpr qsizetype maxListed = 10;
    const FieldCatalog &catalog = m_search.catalog();
    QList<QuerySubject> candidates = checked + m_search.layout().columns;
    // Avoid duplicates: omit the field "type" if kubectl's column Type is listed, and "kind" beside Kind.
    QStringList taken;
    for (const QuerySubject &subject : std::as_const(candidates)) {
        if (subject.kind == QuerySubject::Kind::Field && subjectName(subject) != subject.text())
            taken += subjectName(subject).toLower();
    }
    if (catalog.find({"apiVersion"}).count > 0)
        taken += QStringLiteral("kind");
    for (const QuerySubject &usual : usualFields(catalog, maxListed)) {
        if (!taken.contains(usual.text()))
            candidates += usual;
    }
    QList<QuerySubject> fields;
    for (const QuerySubject &subject : std::as_const(candidates)) {
        if (subject.kind == QuerySubject::Kind::Field && !fields.contains(subject))
            fields.append(subject);
    }
    const auto add = [&](const QString &text, const QuerySubject &subject) {
        const bool isChecked = checked.contains(subject);
        addChoice(menu, text, isChecked, [=] { chosen(subject, !isChecked); });
    };
    for (const QuerySubject &field : std::as_const(fields))
        add(menu.fontMetrics().elidedText(subjectName(field), Qt::ElideMiddle, 500), field);

    auto *const other = new QLineEdit(&menu);
    other->setObjectName(QStringLiteral("resultOtherField"));
    other->setPlaceholderText(tr("Other field"));
    other->setAccessibleName(other->placeholderText());
    QStringList paths;
    const QList<FieldCatalog::Field> known = catalog.fieldsBelow({});
    for (const FieldCatalog::Field &field : known)
        paths.append(QuerySubject{QuerySubject::Kind::Field, field.path}.text());
    auto *const completer = new QCompleter(paths, other);
    completer->setCompletionMode(QCompleter::InlineCompletion);
    completer->setCaseSensitivity(Qt::CaseInsensitive);
    other->setCompleter(completer);
    auto *const typing = new QWidgetAction(&menu);
    typing->setDefaultWidget(other);
    menu.addAction(typing);
    connect(other, &QLineEdit::returnPressed, this, [other, chosen] {
        const std::optional<QuerySubject> subject = QuerySubject::read(other->text().trimmed());
        if (!subject)
            return QToolTip::showText(other->mapToGlobal(other->rect().bottomLeft()),
                                      plainToolTip(tr("Enter a path such as metadata.name.")), other);
        for (auto *open = qobject_cast<QMenu *>(other->parentWidget()); open;
             open = qobject_cast<QMenu *>(open->parentWidget()))
            open->close();
        chosen(*subject, true);
    });
    menu.addSeparator();
    for (const QuerySubject &fact : m_facts)
        add(subjectTitle(fact), fact);
    // Offer Kubernetes columns only for objects, or if nothing was sampled, as with encrypted values.
    if (catalog.find({"apiVersion"}).count == 0 && catalog.sampledValueCount() > 0 &&
        std::ranges::none_of(candidates, &QuerySubject::isKubernetesObjectProperty))
        return;
    using enum QuerySubject::Kind;
    menu.addSeparator();
    for (const QuerySubject::Kind fact : {ObjectKind, Namespace, Name, Manager})
        add(subjectTitle({fact}), {fact});
}

} // namespace etcdscope
