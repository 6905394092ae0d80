// SPDX-License-Identifier: Apache-2.0
#include "ui/workspace/sheetstack.h"

#include "ui/widgets/framerow.h"
#include "ui/widgets/messagebar.h"
#include "ui/widgets/pagestack.h"
#include "ui/widgets/taborder.h"
#include "ui/workspace/sheet.h"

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
{
    m_message->setObjectName(name + QLatin1String("Message"));
    auto *const layout = new QVBoxLayout(this);
    layout->setContentsMargins(0, 0, 0, 0);
    layout->setSpacing(0);
    layout->addWidget(m_message);
    // A scroll area asks the layout of its widget, and the layout of a stack answers for its highest page.
    auto *const content = new QWidget;
    (new QVBoxLayout(content))->addWidget(m_stack);
    content->layout()->setContentsMargins(0, 0, 0, 0);
    layout->addWidget(inScrollArea(content, this), 1); // a page must not push the window off a small screen
}

void SheetStack::setPage(QWidget *page)
{
    m_page = page;
    if (m_stack->indexOf(page) < 0) {
        m_stack->addWidget(page);
        orderTabsByLayout(*parentWidget());
    }
    if (!sheet())
        m_stack->setCurrentWidget(page);
}

Sheet *SheetStack::sheet() const
{
    return m_stack->currentWidget() == m_sheet ? m_sheet : nullptr;
}

void SheetStack::present(Sheet *sheet)
{
    if (m_sheet)
        closeSheet();
    m_sheet = sheet;
    m_stack->addWidget(sheet);
    orderTabsByLayout(*parentWidget());
    connect(sheet, &Sheet::cancelled, this, &SheetStack::closeSheet);
    connect(sheet, &Sheet::setAside, this, [this](const QString &kept) {
        m_stack->setCurrentWidget(m_page);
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
    m_stack->setCurrentWidget(m_sheet);
    emit sheetShown();
    m_sheet->setFocus(Qt::OtherFocusReason);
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
    m_stack->setCurrentWidget(m_page);
    m_message->dismiss(); // it was about the sheet
    m_sheet->disconnect(this);
    std::exchange(m_sheet, nullptr)->deleteLater();
    emit sheetLeft();
}

} // namespace etcdscope
