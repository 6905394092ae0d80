// SPDX-License-Identifier: Apache-2.0
#include "ui/edit/transactions/txneditor.h"

#include "core/commands/txnsource.h"
#include "ui/edit/transactions/txnform.h"
#include "ui/edit/transactions/txnwords.h"
#include "ui/widgets/accessibility/taborder.h"
#include "ui/widgets/editor/tabcapture.h"
#include "ui/widgets/layout/framerow.h"
#include "ui/widgets/noteline.h"
#include "ui/widgets/style/palette.h"
#include "ui/workspace/pageframe.h"

#include <QAbstractButton>
#include <QButtonGroup>
#include <QFrame>
#include <QHBoxLayout>
#include <QPlainTextEdit>
#include <QScrollArea>
#include <QStackedWidget>

namespace etcdscope {

TxnEditor::TxnEditor(KeySpace &keys, QWidget *parent)
    : QWidget(parent)
    , m_pages(new QButtonGroup(this))
    , m_note(new NoteLine(Glyph::Information, QStringLiteral("txnNote"), this))
    , m_stack(new QStackedWidget(this))
    , m_form(new TxnForm(keys, this))
    , m_text(new QPlainTextEdit(this))
{
    m_text->setObjectName(QStringLiteral("txnText"));
    m_text->setAccessibleName(tr("Text"));
    m_text->setPlaceholderText(tr("The input of etcdctl txn: comparisons, an empty line, operations for "
                                  "success, an empty line, operations for failure."));
    m_text->setFont(monospaceFont());
    m_text->setFrameShape(QFrame::NoFrame);
    m_text->document()->setDocumentMargin(14);
    captureTab(*m_text);
    escapeToNextControl(*this);
    m_note->setContentsMargins(16, 4, 12, 4);
    m_stack->addWidget(inScrollArea(m_form, this));
    m_stack->addWidget(m_text);
    auto *const tools = new FrameRow(FrameRow::Kind::Head, this);
    tools->parts().addLayout(
        newSegments(*m_pages, {{tr("Form"), "txnAsForm"}, {tr("Text"), "txnAsText"}}, this));
    tools->parts().addStretch(1);
    framePage(*this, {.header = tools, .facts = m_note, .content = m_stack});
    setFirstFocus(*this, m_pages->button(FormPage));
    connect(m_pages, &QButtonGroup::idClicked, this, &TxnEditor::turnTo);
    connect(m_form, &TxnForm::changed, this, &TxnEditor::changed);
    connect(m_text, &QPlainTextEdit::textChanged, this, &TxnEditor::changed);
    connect(this, &TxnEditor::changed, this, [this] {
        const bool isCommand = m_stack->currentIndex() == TextPage && parseTxn(text()).input;
        m_note->setText(isCommand ? tr("Only the transaction is taken from this command. It runs in this "
                                       "tab, whatever endpoints and user the command names.")
                                  : QString());
    });
}

void TxnEditor::setText(const QString &text)
{
    m_stack->setCurrentIndex(TextPage);
    m_text->setPlainText(text);
    turnTo(FormPage);
}

QString TxnEditor::text() const
{
    QString problem;
    // toPlainText() would turn a no-break space into a space.
    return m_stack->currentIndex() == FormPage
               ? txnText(m_form->transaction(problem))
               : m_text->document()->toRawText().replace(QChar::ParagraphSeparator, u'\n');
}

Transaction TxnEditor::transaction(QString &problem) const
{
    if (m_stack->currentIndex() == FormPage)
        return m_form->transaction(problem);
    const ParsedTxn parsed = parseTxn(text());
    problem = TxnWords::problem(parsed);
    return parsed.transaction;
}

QString TxnEditor::fillForm()
{
    constexpr qsizetype mostLines = 32; // more rows take noticeably long to build
    QString problem;
    const Transaction typed = transaction(problem);
    const QString canonical = txnText(typed);
    if (!problem.isEmpty())
        return problem;
    if (canonical.count(u'\n') > mostLines || canonical.size() > 32'000)
        return tr("This transaction is too long for the form.");
    m_form->setTransaction(typed);
    return txnText(m_form->transaction(problem)) == canonical
               ? QString()
               : tr("Part of this text cannot be shown in the form.");
}

void TxnEditor::turnTo(int page)
{
    if (page == m_stack->currentIndex())
        return;
    QString problem;
    if (page == FormPage)
        problem = fillForm();
    else
        m_text->setPlainText(txnText(transaction(problem)));
    if (problem.isEmpty())
        m_stack->setCurrentIndex(page);
    m_pages->button(m_stack->currentIndex())->setChecked(true);
    emit changed();
    m_note->setText(problem);
}

} // namespace etcdscope
