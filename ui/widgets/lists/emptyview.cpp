// SPDX-License-Identifier: Apache-2.0
#include "ui/widgets/lists/emptyview.h"

#include "ui/widgets/lists/namefit.h"
#include "ui/widgets/plaintext.h"
#include "ui/widgets/style/flatstyle.h"

#include <QAbstractItemView>
#include <QLabel>
#include <QPushButton>
#include <QVBoxLayout>

namespace etcdscope {

EmptyView::EmptyView(QWidget *parent)
    : QWidget(parent)
    , m_title(new QLabel(this))
    , m_explanation(new QLabel(this))
    , m_button(new QPushButton(this))
{
    setObjectName(QStringLiteral("emptyView"));
    m_title->setObjectName(QStringLiteral("emptyTitle"));
    m_explanation->setObjectName(QStringLiteral("emptyExplanation"));
    m_button->setObjectName(QStringLiteral("emptyButton"));
    for (QLabel *const label : {m_title, m_explanation}) {
        label->setTextFormat(Qt::PlainText);
        label->setWordWrap(true);
        label->setContentsMargins(0, 1, 0, 0); // the dots of an Ö stand above some fonts' first line
        label->setAlignment(Qt::AlignHCenter | Qt::AlignTop);
    }
    m_button->setAutoDefault(false);
    m_button->hide();
    makeBold(m_title);
    connect(m_button, &QPushButton::clicked, this, &EmptyView::activated);

    // A column of text wider than this is hard to read.
    const int width = fontMetrics().averageCharWidth() * 80;
    m_title->setMaximumWidth(width);
    m_explanation->setMaximumWidth(width);
    auto *const layout = new QVBoxLayout(this);
    layout->setContentsMargins(24, 8, 24, 8);
    layout->setSpacing(8);
    layout->addStretch(2);
    for (QLabel *const label : {m_title, m_explanation}) {
        auto *const row = new QHBoxLayout;
        row->addStretch(1);
        row->addWidget(label, 1000);
        row->addStretch(1);
        layout->addLayout(row);
    }
    layout->addWidget(m_button, 0, Qt::AlignHCenter);
    layout->addStretch(3);
}

void EmptyView::addButtons(QWidget *row)
{
    auto *const rows = static_cast<QVBoxLayout *>(layout());
    rows->insertWidget(rows->indexOf(m_button), row, 0, Qt::AlignHCenter);
}

void EmptyView::setLinks(const QString &heading, const QStringList &names)
{
    if (names == m_linkNames)
        return;
    m_linkNames = names;
    if (m_links) {
        m_links->hide();
        m_links->deleteLater(); // one of its buttons may be sending a signal
    }
    m_links = new QWidget(this);
    m_links->setSizePolicy(QSizePolicy::Ignored,
                           QSizePolicy::Preferred); // a long name must not widen the view
    auto *const column = new QVBoxLayout(m_links);
    column->setSpacing(2);
    column->addWidget(plainLabel(heading, m_links), 0, Qt::AlignHCenter);
    for (qsizetype index = 0; index < names.size(); ++index) {
        QString shown = fontMetrics().elidedText(withoutFarMiddle(names[index]), Qt::ElideLeft, width() - 96);
        auto *const link =
            newLinkButton(QStringLiteral("emptyLink"), shown.replace(u'&', QLatin1String("&&")), m_links);
        link->setAccessibleName(names[index]);
        link->setAutoDefault(false);
        column->addWidget(link, 0, Qt::AlignHCenter);
        connect(link, &QPushButton::clicked, this, [this, index] { emit linkActivated(index); });
    }
    auto *const rows = static_cast<QVBoxLayout *>(layout());
    rows->insertWidget(rows->indexOf(m_button) + 1, m_links);
    m_links->setVisible(!names.isEmpty());
}

void EmptyView::setContent(const QString &title, const QString &explanation, const QString &button)
{
    m_title->setText(title);
    m_explanation->setText(explanation);
    m_explanation->setVisible(!explanation.isEmpty());
    m_button->setText(button);
    m_button->setVisible(!button.isEmpty());
    setAccessibleName(title);
    setAccessibleDescription(explanation);
}

void EmptyView::focusButton()
{
    if (!m_button->isHidden())
        m_button->setFocus(Qt::OtherFocusReason);
}

QString EmptyView::title() const
{
    return m_title->text();
}

QString EmptyView::explanation() const
{
    return m_explanation->text();
}

void setTextWhileEmpty(QAbstractItemView &list, const QString &text)
{
    const QString name = QStringLiteral("textWhileEmpty");
    auto *label = list.viewport()->findChild<QLabel *>(name);
    if (!label) {
        label = makeSentences(name, list.viewport());
        label->setAlignment(Qt::AlignCenter);
        label->setForegroundRole(QPalette::PlaceholderText);
        label->setAttribute(Qt::WA_TransparentForMouseEvents);
        (new QVBoxLayout(list.viewport()))->addWidget(label);
        const QAbstractItemModel *const model = list.model();
        const auto follow = [label, model] { label->setVisible(model->rowCount() == 0); };
        QObject::connect(model, &QAbstractItemModel::modelReset, label, follow);
        QObject::connect(model, &QAbstractItemModel::layoutChanged, label, follow);
        QObject::connect(model, &QAbstractItemModel::rowsInserted, label, follow);
        QObject::connect(model, &QAbstractItemModel::rowsRemoved, label, follow);
        follow();
    }
    label->setText(text);
}

} // namespace etcdscope
