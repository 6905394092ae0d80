// SPDX-License-Identifier: Apache-2.0
#include "ui/workspace/sheets/sheetstack.h"

#include "ui/widgets/accessibility/taborder.h"
#include "ui/widgets/layout/framerow.h"
#include "ui/widgets/layout/pagestack.h"
#include "ui/widgets/messagebar.h"
#include "ui/workspace/pageframe.h"
#include "ui/workspace/sheets/sheet.h"
#include "ui/workspace/sheets/sheetlayer.h"

#include <QPushButton>
#include <QScrollArea>
#include <QStackedWidget>
#include <QVBoxLayout>

#include <utility>

namespace etcdscope {

SheetStack::SheetStack(const QString &name, QWidget *parent)
    : QWidget(parent)
    , m_message(new MessageBar(this))
    , m_stack(new PageStack(this))
    , m_layer(new SheetLayer(*this))
{
    m_message->setObjectName(name + QLatin1String("Message"));
    // A scroll area asks the layout of its widget, and the layout of a stack answers for its highest page.
    auto *const content = new QWidget;
    (new QVBoxLayout(content))->addWidget(m_stack);
    content->layout()->setContentsMargins(0, 0, 0, 0);
    // A page must not push the window off a small screen.
    framePage(*this, {.notices = {m_message}, .content = inScrollArea(content, this)});
}

void SheetStack::setPage(QWidget *page)
{
    if (m_stack->indexOf(page) < 0) {
        m_stack->addWidget(page);
        orderTabsByLayout(*parentWidget());
    }
    m_stack->setCurrentWidget(page);
}

Sheet *SheetStack::sheet() const
{
    return m_layer->sheet();
}

void SheetStack::present(Sheet *sheet)
{
    if (m_sheet)
        closeSheet();
    m_sheet = sheet;
    connect(sheet, &Sheet::cancelled, this, &SheetStack::closeSheet);
    connect(sheet, &Sheet::setAside, this, [this](const QString &kept) {
        hideSheet();
        m_message->showMessage(Severity::Note, kept);
        connect(m_message->addButton(tr("Continue"), QStringLiteral("sheetContinue")), &QPushButton::clicked,
                m_sheet, [this] { showSheet(); });
        emit sheetLeft();
    });
    showSheet();
}

void SheetStack::showSheet()
{
    m_message->dismiss();
    // What is said now is about the sheet, and must not be dimmed.
    qobject_cast<QBoxLayout *>(m_layer->layout())->insertWidget(0, m_message);
    m_layer->setSheet(m_sheet);
    emit sheetShown();
    m_sheet->setFocus(Qt::OtherFocusReason);
}

void SheetStack::hideSheet()
{
    m_message->dismiss();
    qobject_cast<QBoxLayout *>(layout())->insertWidget(0, m_message);
    m_layer->setSheet(nullptr);
}

bool SheetStack::resume()
{
    if (m_sheet)
        showSheet();
    return m_sheet;
}

void SheetStack::closeSheet()
{
    if (!m_sheet)
        return;
    hideSheet();
    m_sheet->disconnect(this);
    std::exchange(m_sheet, nullptr)->deleteLater();
    emit sheetLeft();
}

} // namespace etcdscope
