// SPDX-License-Identifier: Apache-2.0
#include "ui/values/valuechangeview.h"

#include "core/base/onworker.h"
#include "core/base/printable.h"
#include "core/values/valuetext.h"
#include "ui/values/valueeditor.h"
#include "ui/widgets/cutlabel.h"
#include "ui/widgets/diffrows.h"
#include "ui/widgets/emptyview.h"
#include "ui/widgets/framerow.h"
#include "ui/widgets/pagestack.h"
#include "ui/widgets/rowtextview.h"

#include <QAbstractButton>
#include <QButtonGroup>
#include <QList>
#include <QSizePolicy>
#include <QStackedWidget>
#include <QVBoxLayout>

namespace etcdscope {

ValueChangeView::ValueChangeView(const QString &name, QWidget *parent)
    : QWidget(parent)
    , m_name(name)
    , m_tools(new FrameRow(FrameRow::Kind::Tools, this))
    , m_title(new CutLabel(this))
    , m_manner(new QButtonGroup(this))
    , m_stack(new PageStack(this))
    , m_nothing(new EmptyView(this))
    , m_rows(new RowTextView(this))
{
    m_title->setObjectName(name + QStringLiteral("Title"));
    m_nothing->setObjectName(name + QStringLiteral("Nothing"));
    m_rows->setObjectName(name + QStringLiteral("Rows"));
    m_rows->setAccessibleName(tr("Difference"));
    m_tools->parts().addWidget(m_title, 1);
    m_tools->parts().addLayout(
        newSegments(*m_manner, {{tr("Difference"), "showDifference"}, {tr("Value"), "showValue"}}, this));
    m_stack->addWidget(m_nothing);
    m_stack->addWidget(m_rows);
    m_stack->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Ignored);
    m_stack->setMinimumHeight(3 * fontMetrics().height());
    auto *const layout = new QVBoxLayout(this);
    layout->setContentsMargins(0, 0, 0, 0);
    layout->setSpacing(0);
    layout->addWidget(m_tools);
    layout->addWidget(m_stack, 1);
    connect(m_manner, &QButtonGroup::idClicked, this, [this](int id) {
        m_wantsValue = id == 1;
        arrange();
    });
    connect(m_rows, &RowTextView::changeRequested, this, [this](bool forward) {
        if (const int row = m_rows->nextChange(forward); row >= 0)
            m_rows->goToRow(row);
    });
    arrange();
}

void ValueChangeView::addTool(QWidget *tool)
{
    m_tools->parts().insertWidget(m_tools->parts().count() - 1, tool);
}

void ValueChangeView::present(const QString &title, const std::optional<QByteArray> &before,
                              const std::optional<QByteArray> &after)
{
    m_title->setText(title);
    m_nothing->setContent(tr("No value"), {});
    if (before == m_before && after == m_after)
        return;
    m_before = before;
    m_after = after;
    arrange();
}

void ValueChangeView::showNothing(const QString &title, const QString &explanation)
{
    present({}, {}, {});
    m_nothing->setContent(title, explanation);
}

void ValueChangeView::arrange()
{
    const QByteArray before = m_before.value_or(QByteArray());
    const QByteArray after = m_after.value_or(QByteArray());
    const bool showsValue = m_wantsValue || before == after;
    m_manner->button(0)->setEnabled(before != after);
    m_manner->button(1)->setEnabled(m_before || m_after);
    m_manner->button(showsValue)->setChecked(true);
    m_comparing.cancel();
    if (!m_before && !m_after)
        return m_stack->setCurrentWidget(m_nothing);
    if (showsValue) {
        if (!m_value) {
            m_value = new ValueEditor(m_name, this);
            m_value->setEditable(false);
            m_stack->addWidget(m_value);
        }
        m_value->openValue(m_after.value_or(before));
        return m_stack->setCurrentWidget(m_value);
    }
    m_rows->setRows({});
    m_stack->setCurrentWidget(m_rows);
    m_comparing = onWorker(
        this,
        [before, after] {
            const Difference difference = readableDifference(before, after);
            return unifiedRows(difference, 8)
                .mid(difference.binary || !difference.decodedAs.isEmpty()
                         ? 0
                         : 1); // the title stands for the first heading
        },
        [this](const QList<TextRow> &rows) { m_rows->setRows(rows); });
}

QString valueExcerpt(const QByteArray &value, const QByteArray &other, qsizetype length)
{
    constexpr qsizetype lead = 8;
    constexpr qsizetype mostCompared = 64 * 1024; // this runs for each row that is painted
    const auto onCharacter = [&value](qsizetype at) {
        for (int back = 0; back < 3 && at > 0 && at < value.size() && (uchar(value[at]) & 0xc0) == 0x80;
             ++back)
            --at;
        return std::min(at, value.size());
    };
    const qsizetype same = std::mismatch(value.begin(), value.begin() + std::min(value.size(), mostCompared),
                                         other.begin(), other.end())
                               .first -
                           value.begin();
    const qsizetype from = same < lead + 4 ? 0 : onCharacter(same - lead);
    const qsizetype to = onCharacter(from + length);
    return (from > 0 ? QStringLiteral("…") : QString()) +
           printable(value.sliced(from, to - from).simplified()) +
           (to < value.size() ? QStringLiteral("…") : QString());
}

} // namespace etcdscope
