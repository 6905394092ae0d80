// SPDX-License-Identifier: Apache-2.0
#include "ui/edit/transactions/transactionpage.h"

#include "core/commands/txnsource.h"
#include "core/edit/transactions/handtransaction.h"
#include "core/edit/transactions/transactionvalidation.h"
#include "core/edit/writes/keyspace.h"
#include "core/edit/writes/stage/stageapply.h"
#include "core/values/preferences/preferences.h"
#include "ui/edit/transactions/runsheet.h"
#include "ui/edit/transactions/templatemenu.h"
#include "ui/edit/transactions/txneditor.h"
#include "ui/edit/transactions/txnwords.h"
#include "ui/edit/values/exittext.h"
#include "ui/text/errortext.h"
#include "ui/text/storetext.h"
#include "ui/widgets/accessibility/taborder.h"
#include "ui/widgets/cutlabel.h"
#include "ui/widgets/editor/rowtextview.h"
#include "ui/widgets/layout/framerow.h"
#include "ui/widgets/layout/layouts.h"
#include "ui/widgets/messagebar.h"
#include "ui/widgets/plaintext.h"
#include "ui/widgets/style/flatstyle.h"
#include "ui/workspace/backbutton.h"
#include "ui/workspace/pageframe.h"
#include "ui/workspace/sheets/sheetstack.h"
#include "ui/workspace/undonote.h"
#include "ui/workspace/workspace.h"
#include "ui/workspace/writetarget.h"

#include <QCheckBox>
#include <QFrame>
#include <QKeyEvent>
#include <QKeySequence>
#include <QLabel>
#include <QList>
#include <QMenu>
#include <QPlainTextEdit>
#include <QPushButton>
#include <QShortcut>
#include <QSizePolicy>
#include <QSplitter>
#include <QToolButton>

namespace etcdscope {

namespace {

void passValues(const Transaction &transaction, const FormatRules &rules, ValueExit &exit)
{
    for (const Condition &condition : transaction.conditions)
        exit.countIfSecret(condition.value, rules.ruleOf(condition.key).encoding);
    for (const std::vector<Step> *const steps : {&transaction.success, &transaction.failure}) {
        for (const Step &step : *steps) {
            if (const auto *const put = std::get_if<PutStep>(&step))
                exit.countIfSecret(put->value, rules.ruleOf(put->key).encoding);
            else if (const auto *const nested = std::get_if<NestedStep>(&step))
                passValues(*nested->transaction, rules, exit);
        }
    }
}

} // namespace

TransactionPage::TransactionPage(KeySpace &keys, WriteTarget &target, std::function<EtcdctlAccess()> access,
                                 QWidget *parent)
    : QWidget(parent)
    , m_keys(keys)
    , m_target(target)
    , m_access(std::move(access))
    , m_editor(new TxnEditor(keys, this))
    , m_sheets(new SheetStack(QStringLiteral("txn"), this))
    , m_words(new QPlainTextEdit(this))
    , m_outcome(new MessageBar(this))
    , m_responses(new RowTextView(this))
    , m_state(makeSentences(QStringLiteral("txnState"), this))
    , m_keepFormer(new QCheckBox(tr("Keep previous values"), this))
    , m_undoNote(new UndoNote(keys, QStringLiteral("txn"), this))
    , m_run(new QPushButton(this))
{
    setObjectName(QStringLiteral("transactionPage"));
    auto *const sides = new QSplitter(this);
    stackWhenNarrow(*sides);
    sides->setChildrenCollapsible(false);
    sides->addWidget(m_editor);
    sides->addWidget(m_sheets);
    sides->setSizes({7'000, 5'000});
    framePage(*this, {.header = newHead(), .content = sides});
    m_sheets->setPage(newAnswerPage());
    setFirstFocus(*this, m_editor);

    connect(m_editor, &TxnEditor::changed, this, &TransactionPage::follow);
    connect(&target, &WriteTarget::changed, this, &TransactionPage::follow);
    connect(m_run, &QPushButton::clicked, this, &TransactionPage::askToRun);
    connect(m_sheets, &SheetStack::sheetShown, this, [this] { m_editor->setEnabled(false); });
    connect(m_sheets, &SheetStack::sheetLeft, this, [this] {
        m_editor->setEnabled(true);
        m_words->setFocus(Qt::OtherFocusReason);
    });
    auto *const shortcut = new QShortcut(QKeySequence(Qt::CTRL | Qt::Key_Return), this);
    shortcut->setContext(Qt::WidgetWithChildrenShortcut);
    shortcut->setAutoRepeat(false);
    connect(shortcut, &QShortcut::activated, m_run, &QPushButton::click);
    follow();
}

FrameRow *TransactionPage::newHead()
{
    auto *const head = new FrameRow(FrameRow::Kind::Head, this);
    const auto addButton = [head](const QString &text, const char *name, QMenu *menu) {
        auto *const button = new QPushButton(text, head);
        button->setObjectName(QLatin1String(name));
        button->setMenu(menu);
        head->parts().addWidget(button);
        return button;
    };
    const bool hasTransactions = m_keys.store().features().transactions;
    auto *const title = new CutLabel(head);
    makeBold(title);
    m_target.showText(title, [title, hasTransactions](const QString &text) {
        title->setText((hasTransactions ? tr("Transaction on %1") : tr("Compare and swap on %1")).arg(text));
    });
    QToolButton *const back = newBackButton("txnBack", tr("Back to Changes"), head);
    connect(back, &QToolButton::clicked, this, &TransactionPage::left);
    head->parts().addWidget(back);
    head->parts().addWidget(title, 1);
    auto *const templates = new TemplateMenu(
        m_keys, [this] { return m_editor->text(); }, this);
    addButton(tr("Templates"), "txnTemplates", templates);
    if (hasTransactions)
        addButton(tr("Copy As"), "txnCopy", newCopyMenu());
    connect(templates, &TemplateMenu::chosen, this, &TransactionPage::replaceText);
    connect(templates, &TemplateMenu::noted, this,
            [this](const QString &text) { m_sheets->message().showMessage(Severity::Note, text); });
    m_settled = templates->firstText();
    m_editor->setText(m_settled);
    return head;
}

QWidget *TransactionPage::newAnswerPage()
{
    m_words->setObjectName(QStringLiteral("txnWords"));
    m_words->setAccessibleName(tr("Summary"));
    m_words->setReadOnly(true);
    m_words->setFrameShape(QFrame::NoFrame);
    m_words->document()->setDocumentMargin(14);
    m_outcome->setObjectName(QStringLiteral("txnOutcome"));
    m_outcome->setClosable(false);
    m_responses->setObjectName(QStringLiteral("txnResponses"));
    m_responses->setAccessibleName(tr("Responses"));
    m_state->setContentsMargins(16, 6, 12, 6);
    m_keepFormer->setObjectName(QStringLiteral("txnKeepFormer"));
    m_keepFormer->setToolTip(tr("Required for Undo. Needs read permission for the keys."));
    m_keepFormer->setChecked(true);
    m_run->setObjectName(QStringLiteral("txnRun"));
    setButtonRole(*m_run, ButtonRole::Main);

    const auto newTitle = [this](const QWidget *part) {
        auto *const row = new FrameRow(FrameRow::Kind::Head, this);
        QLabel *const title = plainLabel(part->accessibleName(), row);
        makeBold(title);
        row->parts().addWidget(title);
        return row;
    };
    auto *const buttons = new FrameRow(FrameRow::Kind::Actions, this);
    buttons->parts().addWidget(m_keepFormer, 1);
    buttons->parts().addWidget(m_run);
    for (QWidget *const part : QList<QWidget *>{m_words, m_responses})
        part->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Ignored);
    auto *const halves = new QWidget(this);
    QVBoxLayout *const column = newColumn(halves);
    column->addWidget(
        newPane({.header = newTitle(m_words), .content = m_words, .footer = newLine(this)}, this), 1);
    column->addWidget(
        newPane({.header = newTitle(m_responses), .notices = {m_outcome}, .content = m_responses}, this), 1);
    m_responses->parentWidget()->hide(); // until the first run
    return newPane({.content = halves, .notes = {m_undoNote, m_state}, .footer = buttons}, this);
}

QMenu *TransactionPage::newCopyMenu()
{
    auto *const menu = new QMenu(this);
    const auto add = [this, menu](const QString &title, const char *name,
                                  const std::function<QString(const Transaction &)> &source,
                                  const QString &lack) {
        const auto copy = [this, source, lack] {
            QString problem;
            const Transaction transaction = m_editor->transaction(problem);
            const QString text = source(transaction);
            if (!problem.isEmpty() || text.isEmpty())
                return m_sheets->message().showMessage(
                    Severity::Warning, tr("Nothing was copied. %1").arg(problem.isEmpty() ? lack : problem));
            m_sheets->message().dismiss();
            ValueExit exit;
            passValues(transaction, m_keys.preferences().rules(), exit);
            Workspace::say(this, copyValues(text, exit, tr("Transaction copied")));
        };
        menu->addAction(title, this, copy)->setObjectName(QLatin1String(name));
    };
    const QString lack = tr("etcdctl cannot nest transactions, and cannot compare ranges or leases.");
    add(
        tr("etcdctl &Command"), "txnCopyCommand",
        [this](const Transaction &one) {
            return fitsEtcdctl(one) ? etcdctlTxn(txnText(one), m_access()) : QString();
        },
        lack);
    add(
        tr("&Input for etcdctl txn"), "txnCopyText",
        [](const Transaction &one) { return fitsEtcdctl(one) ? txnText(one) : QString(); }, lack);
    add(tr("&Go"), "txnCopyGo", goSource, {});
    add(tr("&Python"), "txnCopyPython", pythonSource,
        tr("python-etcd3 cannot compare or keep a lease, keep a value, or get with options."));
    return menu;
}

bool TransactionPage::hasUnsaved() const
{
    const QString text = m_editor->text();
    return text != m_settled && !text.trimmed().isEmpty() &&
           !(m_keys.keepsTemplate(text) && m_keys.templates().texts().values().contains(text));
}

void TransactionPage::replaceText(const QString &text)
{
    m_sheets->closeSheet();
    MessageBar &message = m_sheets->message();
    message.dismiss();
    if (hasUnsaved() || !m_outcome->isHidden()) {
        message.showMessage(Severity::Note, tr("The template replaced your input."));
        connect(message.addButton(tr("Undo"), QStringLiteral("txnUndoTemplate")), &QPushButton::clicked, this,
                [this, typed = m_editor->text()] {
                    m_editor->setText(typed);
                    m_sheets->message().dismiss();
                });
    }
    m_editor->setText(text);
    m_settled = m_editor->text();
}

void TransactionPage::follow()
{
    const TxnWords words(m_keys.store().features(), m_keys.preferences().rules());
    QString problem;
    const Transaction transaction = m_editor->transaction(problem);
    m_words->setPlainText(problem.isEmpty() ? words.lines(transaction).join(u'\n') : QString());
    if (problem.isEmpty())
        problem = words.problem(transaction);
    if (problem.isEmpty() && transaction.mutates())
        problem = m_target.refusal();
    if (m_validating.isActive() || m_running.isActive())
        problem = tr("Waiting for the cluster…");
    m_state->setText(problem.isEmpty() ? words.size(transaction) : problem);
    const TransactionFacts facts = factsOf(transaction);
    m_undoNote->setWriteSize(problem.isEmpty() && transaction.mutates() ? Journal::bytesFor(0, 0, facts.bytes)
                                                                        : 0,
                             !facts.deletedRanges.empty());
    QFont look = font();
    look.setBold(!problem.isEmpty());
    m_state->setFont(look);
    m_state->setVisible(!m_state->text().isEmpty());
    m_run->setText(RunSheet::isNeeded(m_target, transaction) ? tr("Run…") : tr("Run"));
    m_run->setEnabled(problem.isEmpty());
    m_run->setToolTip(plainToolTip(problem.isEmpty() ? tr("Ctrl+Enter") : problem));
    orderTabsByLayout(*this);
}

void TransactionPage::askToRun()
{
    QString problem;
    const Transaction transaction = m_editor->transaction(problem);
    const QString text = m_editor->text();
    if (RunSheet::isNeeded(m_target, transaction))
        return ask(transaction, text, std::nullopt);
    if (!needsValidation(m_keys, transaction))
        return run(transaction, text, m_keepFormer->isChecked());
    clearAnswer();
    m_validating = validateTransaction(m_keys, transaction);
    m_validating.then(this, [this, transaction, text](const Result<ProblemReport> &report) {
        follow();
        report->interrupts() ? ask(transaction, text, *report)
                             : run(transaction, text, m_keepFormer->isChecked());
    });
    follow();
}

void TransactionPage::ask(const Transaction &transaction, const QString &text,
                          const std::optional<ProblemReport> &report)
{
    auto *const sheet = new RunSheet(m_target, m_keys, transaction, m_keepFormer->isChecked(), report);
    connect(sheet, &RunSheet::confirmed, this, [this, sheet, transaction, text] {
        m_sheets->closeSheet();
        run(transaction, text, sheet->keepsFormer());
    });
    m_sheets->present(sheet);
}

void TransactionPage::clearAnswer()
{
    m_responses->parentWidget()->show();
    if (m_run->hasFocus()) // it is about to be disabled
        m_responses->setFocus(Qt::OtherFocusReason);
    m_outcome->dismiss();
    m_responses->setRows({});
}

void TransactionPage::run(Transaction transaction, const QString &text, bool keepsFormer)
{
    if (!m_keys.store().features().transactions && !transaction.conditions.empty())
        transaction.failure = {ReadStep{transaction.conditions.front().range()}}; // to show why it failed
    clearAnswer();
    m_running = m_keys.jobs().run(
        Job::Type::Transaction,
        runByHand(m_keys.store(), m_keys.journal(), m_keys.guard(), transaction, keepsFormer), &m_keys);
    m_running.then(this, [this, transaction, text](const Result<TransactionResult> &result) {
        m_settled = result ? text : m_settled;
        showAnswer(transaction, result);
        follow();
    });
    follow();
}

void TransactionPage::showAnswer(const Transaction &transaction, const Result<TransactionResult> &result)
{
    using enum Severity;
    if (!result && isDeclined(result.error()))
        return m_outcome->showMessage(Note, errorSentence(result.error()));
    if (!result) {
        const bool isUnknown = result.error().mayHaveHappened() && transaction.mutates();
        return m_outcome->showMessage(
            Critical,
            (isUnknown ? tr("It is not known whether it ran. Check the keys before you run it again. %1")
                       : tr("Nothing was written. %1"))
                .arg(result.error().serverMessage.endsWith(u"key not found")
                         ? tr("A put can only keep the lease or the value of a key that exists. Choose “no "
                              "lease”.")
                         : errorText(result.error())),
            result.error().toString());
    }
    const StoreFeatures features = m_keys.store().features();
    const QString text = transaction.conditions.empty() ? tr("It ran at %1.")
                         : result->succeeded     ? tr("All comparisons succeeded. “Then” ran at %1.")
                         : features.transactions ? tr("A comparison failed. “Else” ran at %1.")
                                                 : tr("A comparison failed at %1. Nothing was written.");
    m_outcome->showMessage(result->succeeded ? Note : Warning,
                           text.arg(positionText(features, result->position.value)));
    m_responses->setRows(TxnWords(features, m_keys.preferences().rules())
                             .responses(transaction, result->succeeded, result->steps));
}

void TransactionPage::keyPressEvent(QKeyEvent *event)
{
    if (event->key() == Qt::Key_Escape)
        emit left();
    else
        QWidget::keyPressEvent(event);
}

} // namespace etcdscope
