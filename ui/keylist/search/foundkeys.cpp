// SPDX-License-Identifier: Apache-2.0
#include "ui/keylist/search/foundkeys.h"

#include "core/models/keytreemodel.h"
#include "core/models/searchresults.h"
#include "core/models/valuematches.h"
#include "ui/keylist/search/matchdelegate.h"
#include "ui/keylist/search/resultlist.h"
#include "ui/keylist/search/shownrows.h"
#include "ui/text/format.h"
#include "ui/widgets/columnpolicy.h"
#include "ui/widgets/framerow.h"
#include "ui/widgets/layouts.h"
#include "ui/widgets/palette.h"
#include "ui/widgets/plaintext.h"

#include <QHeaderView>
#include <QLabel>

#include <algorithm>

namespace etcdscope {

namespace {

constexpr int digitsOfSize = 10; // "999 KiB" and its padding

/// The height of all rows, at most `most`.
int heightOf(const ResultList &list, int most)
{
    const qint64 rows = list.model()->rowCount();
    return int(std::min<qint64>(rows * listRowHeight(list.fontMetrics()), most));
}

} // namespace

FoundKeys::FoundKeys(SearchResults &names, ValueMatches &values, QWidget *parent)
    : QWidget(parent)
    , m_results(names)
    , m_hints(plainLabel(tr("Enter: open · ↑ ↓: select · Esc: back to the tree"), this))
{
    setObjectName(QStringLiteral("foundKeys"));
    setAutoFillBackground(true);
    setBackgroundRole(QPalette::Base);
    m_names = makeSection(tr("Names"), new ResultList(names, this));
    m_names.list->setObjectName(QStringLiteral("searchResults"));
    m_names.list->setAccessibleName(tr("Matching keys"));
    m_values = makeSection(tr("Values"), new ResultList(values, this));
    m_values.list->setObjectName(QStringLiteral("valueResults"));
    m_values.list->setAccessibleName(tr("Keys with matching values"));
    m_values.list->setItemDelegate(new ValueMatchDelegate(m_values.list));
    auto *const shown = new ShownRows(
        *m_values.list, [&values](int first, int last) { values.search().showRows(first, last); });
    connect(&values.search(), &QuerySearch::aboutToChangeRows, shown, &ShownRows::forget);
    const ColumnRule content{.max = ColumnRule::unlimited};
    QList<ColumnRule> nameAlone(names.columnCount(), {.isWanted = false}); // the others have no heads here
    nameAlone.first() = content;
    new ColumnPolicy(*m_names.list, *m_names.list->header(), nameAlone);
    new ColumnPolicy(*m_values.list, *m_values.list->header(), {content, content, {.min = digitsOfSize}});
    m_hints->setForegroundRole(QPalette::PlaceholderText);
    m_hints->setContentsMargins(12, 6, 12, 6);
    m_hints->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Fixed);

    QVBoxLayout *const layout = newColumn(this);
    for (const Section &section : {m_names, m_values}) {
        layout->addWidget(section.head);
        layout->addWidget(section.list);
    }
    layout->addWidget(m_hints);
    layout->addStretch(1);
    setValuesShown(false);

    connect(m_names.list, &ResultList::leftDown, this, [this] {
        if (m_valuesShown)
            goTo(*m_values.list, 0, true);
    });
    connect(m_names.list, &ResultList::leftUp, this, &FoundKeys::fieldRequested);
    connect(m_values.list, &ResultList::leftUp, this, [this] {
        if (m_results.rowCount() > 0)
            goTo(*m_names.list, m_results.rowCount() - 1, true);
        else
            emit fieldRequested();
    });
}

FoundKeys::Section FoundKeys::makeSection(const QString &title, ResultList *list)
{
    auto *const head = new FrameRow(FrameRow::Kind::Section, this);
    Section section{.head = head, .count = plainLabel({}, this), .list = list};
    QLabel *const name = plainLabel(title, head);
    QFont bold = name->font();
    bold.setBold(true);
    name->setFont(bold);
    section.count->setForegroundRole(QPalette::PlaceholderText);
    head->parts().setContentsMargins(8, 0, 12, 1);
    head->parts().addWidget(name, 1);
    head->parts().addWidget(section.count);
    for (const auto change : {&QAbstractItemModel::rowsInserted, &QAbstractItemModel::rowsRemoved})
        connect(list->model(), change, this, &FoundKeys::fit);
    connect(list->model(), &QAbstractItemModel::modelReset, this, &FoundKeys::fit);
    connect(list, &ResultList::targetChanged, this, [this, list](const KeyTarget &target) {
        ResultList *const other = list == m_names.list ? m_values.list : m_names.list;
        other->leave();
        emit targetChanged(target);
    });
    connect(list, &ResultList::chosen, this, &FoundKeys::chosen);
    connect(list, &ResultList::left, this, &FoundKeys::left);
    connect(list, &ResultList::menuRequested, this, &FoundKeys::menuRequested);
    return section;
}

void FoundKeys::setValuesShown(bool shown)
{
    m_valuesShown = shown;
    m_values.head->setVisible(shown);
    m_values.list->setVisible(shown);
    if (!shown)
        m_values.list->leave();
    fit();
}

void FoundKeys::updateRows()
{
    m_names.list->viewport()->update();
    m_values.list->viewport()->update();
}

// --- where the user stands ---

ResultList *FoundKeys::currentList() const
{
    for (ResultList *const list : {m_names.list, m_values.list}) {
        if (list->currentIndex().isValid())
            return list;
    }
    return nullptr;
}

KeyTarget FoundKeys::currentTarget() const
{
    const ResultList *const list = currentList();
    return list ? list->currentTarget() : KeyTarget();
}

QByteArray FoundKeys::firstKey() const
{
    for (const ResultList *const list : {m_names.list, m_values.list}) {
        if (!list->isHidden() && list->model()->rowCount() > 0)
            return list->model()->index(0, 0).data(KeyTreeModel::KeyBytesRole).toByteArray();
    }
    return {};
}

bool FoundKeys::hasKeyboard() const
{
    return m_names.list->hasFocus() || m_values.list->hasFocus();
}

void FoundKeys::focusFirst()
{
    if (ResultList *const list = currentList())
        list->setFocus(Qt::OtherFocusReason);
    else
        goTo(m_results.rowCount() > 0 || !m_valuesShown ? *m_names.list : *m_values.list, 0, true);
}

void FoundKeys::goTo(ResultList &list, int row, bool takesFocus)
{
    if (takesFocus)
        list.setFocus(Qt::OtherFocusReason);
    list.setCurrentIndex(list.model()->index(row, 0));
}

void FoundKeys::step(bool forward, const QByteArray &from)
{
    const int names = m_names.list->model()->rowCount();
    const int all = names + (m_valuesShown ? m_values.list->model()->rowCount() : 0);
    if (all == 0)
        return;
    int at = forward ? -1 : all;
    if (const ResultList *const list = currentList()) {
        at = list->currentIndex().row() + (list == m_names.list ? 0 : names);
    } else if (!from.isEmpty()) {
        for (int row = 0; row < names; ++row) {
            if (m_results.keyAt(row) == from)
                at = row;
        }
    }
    const int next = (at + (forward ? 1 : -1) + all) % all;
    if (next < names)
        goTo(*m_names.list, next, hasKeyboard());
    else
        goTo(*m_values.list, next - names, hasKeyboard());
}

// --- how high the lists are ---

void FoundKeys::resizeEvent(QResizeEvent *event)
{
    fit();
    QWidget::resizeEvent(event);
}

QSize FoundKeys::minimumSizeHint() const
{
    return {100, 2 * m_names.head->height()};
}

void FoundKeys::fit()
{
    const int names = m_names.list->model()->rowCount();
    const int values = m_values.list->model()->rowCount();
    m_names.count->setText(formatNumber(names));
    m_values.count->setText(formatNumber(values));
    const int heads = m_names.head->height() * (m_valuesShown ? 2 : 1);
    const int room = std::max(height() - heads - m_hints->sizeHint().height(), 0);
    const int valuesWanted = m_valuesShown ? heightOf(*m_values.list, room) : 0;
    const int namesHeight = heightOf(*m_names.list, std::max(room - valuesWanted, room / 2));
    m_names.list->setFixedHeight(namesHeight);
    m_values.list->setFixedHeight(std::min(valuesWanted, room - namesHeight));
    // An empty list has no height, so the focus would be out of sight there.
    m_names.list->setFocusPolicy(names > 0 ? Qt::StrongFocus : Qt::ClickFocus);
    m_values.list->setFocusPolicy(values > 0 ? Qt::StrongFocus : Qt::ClickFocus);
}

} // namespace etcdscope
