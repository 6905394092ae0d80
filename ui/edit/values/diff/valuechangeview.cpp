// SPDX-License-Identifier: Apache-2.0
#include "ui/edit/values/diff/valuechangeview.h"

#include "core/base/async/onworker.h"
#include "core/values/content/secrets/secret.h"
#include "ui/edit/values/diff/diffcopier.h"
#include "ui/edit/values/diff/diffview.h"
#include "ui/edit/values/secretbutton.h"
#include "ui/edit/values/secretcover.h"
#include "ui/edit/values/valueeditor.h"
#include "ui/widgets/cutlabel.h"
#include "ui/widgets/editor/rowtextview.h"
#include "ui/widgets/layout/framerow.h"
#include "ui/widgets/layout/pagestack.h"
#include "ui/widgets/lists/emptyview.h"
#include "ui/workspace/pageframe.h"

#include <QAbstractButton>
#include <QAction>
#include <QButtonGroup>
#include <QHBoxLayout>
#include <QList>
#include <QSizePolicy>
#include <QStackedWidget>
#include <QToolButton>

#include <algorithm>
#include <utility>

namespace etcdscope {

ValueChangeView::ValueChangeView(const QString &name, QWidget *parent)
    : QWidget(parent)
    , m_name(name)
    , m_tools(new FrameRow(FrameRow::Kind::Head, this))
    , m_title(new CutLabel(this))
    , m_secret(new SecretButton(name, this))
    , m_manner(new QButtonGroup(this))
    , m_stack(new PageStack(this))
    , m_nothing(new EmptyView(this))
    , m_diff(new DiffView(name, DiffView::Height::Available, this))
    , m_copy(DiffCopier::newButton(name, this))
{
    m_title->setObjectName(name + QStringLiteral("Title"));
    m_nothing->setObjectName(name + QStringLiteral("Nothing"));
    m_tools->parts().addWidget(m_title, 1);
    m_tools->parts().addWidget(m_secret);
    m_tools->parts().addWidget(m_copy);
    m_tools->parts().addLayout(
        newSegments(*m_manner, {{tr("Diff"), "showDifference"}, {tr("Value"), "showValue"}}, this));
    m_stack->addWidget(m_nothing);
    m_stack->addWidget(m_diff);
    m_stack->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Ignored);
    m_stack->setMinimumHeight(3 * fontMetrics().height());
    framePage(*this, {.header = m_tools, .content = m_stack});
    connect(m_manner, &QButtonGroup::idClicked, this, [this](int id) {
        m_wantsValue = id == 1;
        arrange();
    });
    m_secret->trackEncoding(m_encoding);
    connect(m_secret, &SecretButton::maskingChanged, this, &ValueChangeView::arrange);
    connect(m_diff, &DiffView::compared, this, [this](const ReviewRows &rows) {
        // In a low view, the lines before the first change would be all that is seen.
        const auto change =
            std::ranges::find_if(rows.left, [](const TextRow &row) { return row.kind > RowKind::Heading; });
        if (change != rows.left.end())
            m_diff->unifiedOrLeftView()->goToRow(int(change - rows.left.begin()));
        m_secret->setVisible(rows.hasSecret);
    });
    QAction *const copy = DiffCopier::addCopyActionsTo({this, m_diff->unifiedOrLeftView()}, [this] {
        return ComparedValues::of(m_before, m_after, m_encoding);
    });
    connect(m_copy, &QToolButton::clicked, copy, &QAction::trigger);
    arrange();
}

void ValueChangeView::addTool(QWidget *tool)
{
    m_tools->parts().insertWidget(m_tools->parts().count() - 1, tool);
}

void ValueChangeView::present(const QString &title, const std::optional<QByteArray> &before,
                              const std::optional<QByteArray> &after, const Encoding &encoding)
{
    m_title->setText(title);
    m_nothing->setContent(tr("No value"), {});
    const bool hasSameValues = before == m_before && after == m_after && encoding == m_encoding &&
                               encoding.key == m_encoding.key && encoding.secrets == m_encoding.secrets;
    const bool hasMoved = std::exchange(m_subject, title) != title || !hasSameValues;
    const bool isCoveredAgain = hasMoved && m_secret->hideValues();
    if (hasSameValues && !isCoveredAgain)
        return;
    m_encoding = encoding;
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
    m_copy->setVisible(before != after);
    m_comparing.cancel();
    m_diff->clear();
    if (m_before || m_after)
        return showsValue ? showValue() : showDifference();
    m_secret->hide();
    m_stack->setCurrentWidget(m_nothing);
}

const QByteArray &ValueChangeView::shownValue() const
{
    return m_after && !(m_valueIsBefore && m_before) ? *m_after : *m_before;
}

void ValueChangeView::openEditor()
{
    if (!m_value) {
        m_value = new ValueEditor(m_name, this);
        m_value->setEditable(false);
        m_stack->addWidget(m_value);
    }
    m_value->openValue(shownValue(), {}, m_encoding);
    m_stack->setCurrentWidget(m_value);
}

void ValueChangeView::showValue()
{
    const QByteArray value = shownValue();
    if (m_secret->showsValues() || !mayBeSecret(value, m_encoding)) {
        m_secret->setVisible(m_secret->showsValues());
        return openEditor();
    }
    m_stack->setCurrentWidget(m_diff);
    m_comparing = onWorker(
        this, [value, encoding = m_encoding] { return maskedValueRows(value, encoding); },
        [this](const QList<TextRow> &rows) {
            m_secret->setVisible(!rows.isEmpty());
            rows.isEmpty() ? openEditor() : m_diff->unifiedOrLeftView()->setRows(rows);
        });
}

void ValueChangeView::showDifference()
{
    m_stack->setCurrentWidget(m_diff);
    m_diff->compare({.before = m_before.value_or(QByteArray()),
                     .after = m_after.value_or(QByteArray()),
                     .encoding = m_encoding,
                     .showsSecret = m_secret->showsValues(),
                     .context = 8});
}

} // namespace etcdscope
