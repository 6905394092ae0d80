// SPDX-License-Identifier: Apache-2.0
#include "ui/window/help/reportdialog.h"

#include "ui/widgets/plaintext.h"
#include "ui/widgets/style/flatstyle.h"
#include "ui/widgets/style/palette.h"

#include <QApplication>
#include <QBoxLayout>
#include <QClipboard>
#include <QDialogButtonBox>
#include <QLabel>
#include <QPlainTextEdit>
#include <QPushButton>
#include <QScreen>

namespace etcdscope {

ReportDialog::ReportDialog(const QString &report, QWidget *parent)
    : QDialog(parent)
{
    setObjectName(QStringLiteral("report"));
    setWindowTitle(tr("Report a Problem"));
    setAttribute(Qt::WA_DeleteOnClose);

    QLabel *const introduction = makeSentences(QStringLiteral("report.introduction"), this);
    introduction->setText(
        tr("Copy this into your report, and add what you did and what you expected. It has no "
           "secrets, addresses, keys or values. Etcdscope sends nothing."));
    auto *const text = new QPlainTextEdit(report, this);
    text->setObjectName(QStringLiteral("report.text"));
    text->setAccessibleName(tr("Report"));
    text->setReadOnly(true);
    text->setTextInteractionFlags(Qt::TextSelectableByMouse | Qt::TextSelectableByKeyboard);
    text->setTabChangesFocus(true);
    text->setLayoutDirection(Qt::LeftToRight);
    text->setFont(monospaceFont());

    auto *const buttons = new QDialogButtonBox(this);
    QPushButton *const copy = buttons->addButton(tr("&Copy"), QDialogButtonBox::ActionRole);
    copy->setObjectName(QStringLiteral("report.copy"));
    copy->setDefault(true);
    setButtonRole(*copy, ButtonRole::Main);
    buttons->addButton(tr("Close"), QDialogButtonBox::RejectRole)
        ->setObjectName(QStringLiteral("report.close"));
    connect(buttons, &QDialogButtonBox::rejected, this, &QDialog::reject);
    connect(copy, &QPushButton::clicked, this, [copy, report] {
        QApplication::clipboard()->setText(report);
        copy->setText(tr("&Copied"));
    });

    auto *const layout = new QVBoxLayout(this);
    layout->addWidget(introduction);
    layout->addWidget(text, 1);
    layout->addWidget(buttons);
    copy->setFocus();
    resize(QSize(760, 480).boundedTo(screen()->availableSize() - QSize(32, 64)));
}

} // namespace etcdscope
