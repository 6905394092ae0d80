// SPDX-License-Identifier: Apache-2.0
#include "ui/edit/review/reviewpage.h"

#include "ui/edit/review/reviewsection.h"
#include "ui/edit/values/diff/diffcopier.h"
#include "ui/text/format.h"
#include "ui/widgets/accessibility/taborder.h"
#include "ui/widgets/cutlabel.h"
#include "ui/widgets/layout/framerow.h"
#include "ui/widgets/layout/layouts.h"
#include "ui/widgets/lists/emptyview.h"
#include "ui/widgets/plaintext.h"
#include "ui/widgets/style/flatstyle.h"
#include "ui/workspace/pageframe.h"

#include <QButtonGroup>
#include <QLabel>
#include <QPalette>
#include <QPushButton>
#include <QScrollArea>
#include <QScrollBar>
#include <QToolButton>

#include <utility>
#include <vector>

namespace etcdscope {

ReviewPage::ReviewPage(QWidget *parent)
    : QWidget(parent)
    , m_title(new CutLabel(this))
    , m_manner(new QButtonGroup(this))
    , m_scroll(inScrollArea(new QWidget, this))
    , m_nothing(new EmptyView(this))
    , m_pager(new FrameRow(FrameRow::Kind::Section, this))
    , m_place(plainLabel({}, this))
    , m_previous(newLinkButton(QStringLiteral("reviewPrevious"), tr("Previous"), this))
    , m_next(newLinkButton(QStringLiteral("reviewNext"), tr("Next"), this))
    , m_copy(DiffCopier::newButton(QStringLiteral("review"), this))
    , m_copier(new DiffCopier(this))
{
    setObjectName(QStringLiteral("review"));
    m_title->setObjectName(QStringLiteral("reviewTitle"));
    m_nothing->setObjectName(QStringLiteral("reviewNothing"));
    m_place->setObjectName(QStringLiteral("reviewPlace"));
    makeBold(m_title);
    auto *const head = new FrameRow(FrameRow::Kind::Head, this);
    head->parts().addWidget(m_title, 1);
    head->parts().addWidget(m_copy);
    head->parts().addLayout(newSegments(
        *m_manner, {{tr("Unified"), "reviewUnified"}, {tr("Side by Side"), "reviewSideBySide"}}, this));
    m_pager->parts().addWidget(m_place, 1);
    for (QPushButton *const button : {m_previous, m_next})
        m_pager->parts().addWidget(button);
    m_scroll->widget()->setBackgroundRole(QPalette::Base);
    m_scroll->widget()->setAutoFillBackground(true);
    newColumn(m_scroll->widget())->addStretch(1);
    framePage(*this, {.header = head, .facts = m_pager, .content = m_scroll, .empty = m_nothing});

    const QScrollBar *const bar = m_scroll->verticalScrollBar();
    connect(bar, &QScrollBar::actionTriggered, this, [this] { m_wanted = -1; });
    connect(bar, &QScrollBar::rangeChanged, this, &ReviewPage::follow, Qt::QueuedConnection);
    connect(bar, &QScrollBar::valueChanged, this, [this](int top) {
        for (ReviewSection *const section : std::as_const(m_sections))
            section->setScrolledOut(top - section->y());
    });
    connect(&m_slicer, &Slicer::finished, this, &ReviewPage::follow);
    connect(m_manner, &QButtonGroup::idClicked, this, &ReviewPage::fill);
    connect(m_copy, &QToolButton::clicked, this, &ReviewPage::copyDiff);
    connect(m_previous, &QPushButton::clicked, this, [this] { scrollTo(m_first - pageSize); });
    connect(m_next, &QPushButton::clicked, this, [this] { scrollTo(m_first + pageSize); });
    fill();
}

void ReviewPage::setTitle(const QString &title)
{
    m_title->setText(title);
    m_title->setFallback(tr("Changes"));
}

void ReviewPage::addFooter(QWidget *footer)
{
    layout()->addWidget(footer);
}

void ReviewPage::setItems(qsizetype count, Items items)
{
    m_count = count;
    m_items = std::move(items);
    fill();
}

void ReviewPage::scrollTo(qsizetype item)
{
    m_wanted = item;
    for (qsizetype i = 0; i < m_sections.size(); ++i) {
        if (m_first + i != item)
            m_sections[i]->cover();
    }
    if (const qsizetype first = item - item % pageSize; std::exchange(m_first, first) != first)
        fill();
    follow();
}

void ReviewPage::follow()
{
    QScrollBar &bar = *m_scroll->verticalScrollBar();
    if (const ReviewSection *const wanted = m_sections.value(m_wanted - m_first))
        bar.setValue(wanted->y());
    for (ReviewSection *const section : std::as_const(m_sections))
        section->setScrolledOut(bar.value() - section->y());
}

void ReviewPage::resizeEvent(QResizeEvent *)
{
    constexpr int digitsForWords = 76; // below that, the title would have no room
    const bool isNarrow = width() < digitsForWords * fontMetrics().horizontalAdvance(u'0');
    m_copy->setToolButtonStyle(isNarrow ? Qt::ToolButtonIconOnly : Qt::ToolButtonTextBesideIcon);
}

void ReviewPage::copyDiff()
{
    m_collector.start([this, items = m_items, count = m_count, keys = std::vector<ComparedValues>(),
                       remarks = QStringList()]() mutable {
        if (qsizetype(keys.size()) == count) {
            m_copier->copy(std::move(keys), DiffCopier::Secrets::Masked, remarks);
            return false;
        }
        const ReviewItem item = items(qsizetype(keys.size()));
        keys.push_back(item.values());
        if (item.before == item.after) // a rename or a new TTL has no lines
            remarks += QString(item.title().text + u' ' + item.note).simplified();
        return true;
    });
}

void ReviewPage::fill()
{
    m_first = std::min(m_first, (m_count - 1) / pageSize * pageSize);
    const qsizetype shown = std::min(m_count - m_first, pageSize);
    m_scroll->setVisible(m_count > 0);
    m_nothing->setVisible(m_count == 0);
    m_copy->setVisible(m_count > 0);
    m_copy->setToolTip(
        plainToolTip(tr("Copies the diff of %Ln key(s), with secrets masked.", nullptr, int(m_count))));
    m_pager->setVisible(m_count > pageSize);
    m_place->setText(
        tr("Keys %1–%2 of %3")
            .arg(formatNumber(m_first + 1), formatNumber(m_first + shown), formatNumber(m_count)));
    m_previous->setEnabled(m_first > 0);
    m_next->setEnabled(m_first + shown < m_count);
    for (qsizetype i = shown; i < m_sections.size(); ++i)
        m_sections[i]->hide();
    m_slicer.start([this, shown, next = 0]() mutable {
        if (next == shown) {
            orderTabsByLayout(*this);
            return false;
        }
        if (next == m_sections.size()) {
            m_sections += new ReviewSection(m_scroll->widget());
            static_cast<QVBoxLayout *>(m_scroll->widget()->layout())->insertWidget(next, m_sections.last());
        }
        m_sections[next]->present(m_items(m_first + next), m_manner->checkedId() == 1);
        m_sections[next++]->show();
        return true;
    });
}

} // namespace etcdscope
