// SPDX-License-Identifier: Apache-2.0
#include "ui/widgets/diffview.h"

#include "ui/text/format.h"
#include "ui/widgets/framerow.h"
#include "ui/widgets/fullwidthbutton.h"
#include "ui/widgets/layouts.h"
#include "ui/widgets/rowtextview.h"
#include "ui/widgets/taborder.h"

#include <QLabel>

#include <utility>

namespace etcdscope {

DiffView::DiffView(QWidget *parent)
    : QWidget(parent)
    , m_left(tr("before"))
    , m_right(tr("after"))
    , m_summary(new QLabel(this))
    , m_rows(new RowTextView(this))
{
    setObjectName(QStringLiteral("diffView"));
    m_summary->setObjectName(QStringLiteral("diffSummary"));
    m_summary->setTextFormat(Qt::PlainText);
    m_summary->setWordWrap(true);
    m_rows->setObjectName(QStringLiteral("diffRows"));
    m_rows->setAccessibleName(tr("Diff"));
    m_rows->setAccessibleDescription(tr("Alt+Down and Alt+Up move between changes."));
    setFirstFocus(*this, m_rows);
    QVBoxLayout *const layout = newColumn(this);
    auto *const head = new QHBoxLayout;
    head->setContentsMargins(16, 0, 12, 4);
    head->addWidget(m_summary, 1);
    head->addWidget(new FullWidthButton(this));
    layout->addLayout(head);
    layout->addWidget(newLine(this));
    layout->addWidget(m_rows, 1);
    connect(m_rows, &RowTextView::changeRequested, this, &DiffView::goToChange);
}

void DiffView::setSides(const QString &left, const QString &right)
{
    m_left = left;
    m_right = right;
}

void DiffView::setDifference(const Difference &difference, QList<TextRow> rows)
{
    QString text;
    if (difference.isEmpty()) {
        text = tr("%1 and %2 are identical.").arg(m_left, m_right);
    } else {
        const QString removed = formatNumber(difference.removed);
        const QString added = formatNumber(difference.added);
        text = difference.binary ? tr("Bytes: −%1 (%2), +%3 (%4)").arg(removed, m_left, added, m_right)
                                 : tr("Lines: −%1 (%2), +%3 (%4)").arg(removed, m_left, added, m_right);
        if (difference.coarse)
            text = tr("%1. Approximate, because the value is large.").arg(text);
    }
    m_summary->setText(text);
    m_rows->setRows(std::move(rows));
    m_rows->setPlaceholderText(tr("No difference"));
}

QString DiffView::summary() const
{
    return m_summary->text();
}

void DiffView::goToChange(bool forward)
{
    const int row = m_rows->nextChange(forward);
    if (row >= 0)
        m_rows->goToRow(row);
}

} // namespace etcdscope
