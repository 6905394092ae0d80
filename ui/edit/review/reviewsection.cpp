// SPDX-License-Identifier: Apache-2.0
#include "ui/edit/review/reviewsection.h"

#include "ui/edit/values/diff/diffcopier.h"
#include "ui/edit/values/diff/diffview.h"
#include "ui/edit/values/secretbutton.h"
#include "ui/widgets/accessibility/taborder.h"
#include "ui/widgets/layout/framerow.h"
#include "ui/widgets/messagebar.h"
#include "ui/widgets/plaintext.h"
#include "ui/widgets/style/flatstyle.h"

#include <QEvent>
#include <QHBoxLayout>
#include <QLabel>
#include <QPainter>
#include <QPalette>
#include <QPushButton>
#include <QResizeEvent>
#include <QStyleOptionViewItem>
#include <QVBoxLayout>

#include <algorithm>
#include <functional>
#include <utility>

namespace etcdscope {

ReviewSection::ReviewSection(QWidget *parent)
    : QWidget(parent)
    , m_head(new FrameRow(FrameRow::Kind::Section, this))
    , m_title(new QLabel(this))
    , m_note(plainLabel({}, this))
    , m_secret(new SecretButton(QStringLiteral("review"), this))
    , m_act(new QPushButton(this))
    , m_diff(new DiffView(QStringLiteral("review"), DiffView::Height::OfContent, this))
{
    m_title->installEventFilter(this);
    m_note->setObjectName(QStringLiteral("reviewNote"));
    m_note->setForegroundRole(QPalette::PlaceholderText);
    setButtonRole(*m_act, ButtonRole::Link);
    m_head->parts().setContentsMargins(0, 0, 8, 1);
    m_head->parts().addWidget(m_title, 1);
    m_head->parts().addWidget(m_note);
    m_head->parts().addWidget(m_secret);
    m_head->parts().addWidget(m_act);
    auto *const layout = new QVBoxLayout(this);
    layout->setContentsMargins(0, m_head->minimumHeight(), 0, 0);
    layout->setSpacing(0);
    layout->addWidget(m_diff);
    layout->addWidget(newLine(this));
    connect(m_act, &QPushButton::clicked, this, [this] { std::function(m_item.headAct.run)(); });
    m_act->installEventFilter(this);
    m_secret->trackEncoding(m_source.encoding);
    connect(m_secret, &SecretButton::maskingChanged, this, [this] { compare(false); });
    connect(m_diff, &DiffView::compared, this, &ReviewSection::onCompared);
    DiffCopier::addCopyActionsTo({m_diff, m_diff->unifiedOrLeftView()}, [this] {
        ReviewItem shown = m_item;
        shown.encoding = m_source.encoding; // it has the present rules for secrets
        return shown.values();
    });
    m_head->raise();
}

void ReviewSection::present(const ReviewItem &item, bool isSideBySide)
{
    const bool isOtherKey = m_item.key != item.key;
    if (isOtherKey || m_item.before != item.before || m_item.after != item.after)
        m_secret->hideValues();
    m_item = item;
    m_title->setAccessibleName(item.title().text);
    m_title->setToolTip(plainToolTip(m_title->accessibleName()));
    m_title->update();
    m_note->setText(item.note);
    m_act->setText(item.headAct.text);
    m_act->setObjectName(QLatin1String(item.headAct.name));
    m_act->setVisible(!item.headAct.text.isEmpty());
    const ReviewRows::Source source{.before = item.before.value_or(QByteArray()),
                                    .after = item.after.value_or(QByteArray()),
                                    .theirs = item.theirs,
                                    .isSideBySide = isSideBySide,
                                    .encoding = item.encoding,
                                    .showsSecret = m_secret->showsValues(),
                                    .lines = {.notes = item.lineNotes},
                                    .maxRows = 1'000};
    const bool hasSameMasks = !isOtherKey && m_source.encoding.secrets == source.encoding.secrets;
    std::exchange(m_source, source) == source &&hasSameMasks ? showAlert() : compare(isOtherKey);
}

void ReviewSection::cover()
{
    if (m_secret->hideValues())
        compare(true);
}

void ReviewSection::compare(bool isOtherKey)
{
    m_source.showsSecret = m_secret->showsValues();
    constexpr qsizetype mostComparedAtOnce = 4'096; // bytes; small values do not flicker then
    const qsizetype size =
        m_source.before.size() + m_source.after.size() + m_source.theirs.value_or(QByteArray()).size();
    if (size < mostComparedAtOnce && m_source.encoding.schemaFile.isEmpty()) {
        const ReviewRows rows = ReviewRows::of(m_source);
        m_diff->setRows(m_source, rows);
        return onCompared(rows);
    }
    m_merged.reset();
    if (isOtherKey) {
        m_diff->clear();
        m_secret->hide();
    }
    showAlert();
    m_diff->compare(m_source);
}

void ReviewSection::onCompared(const ReviewRows &rows)
{
    m_merged = rows.merged;
    m_secret->setVisible(rows.hasSecret);
    showAlert();
}

void ReviewSection::showAlert()
{
    const bool canMerge = m_merged && m_item.takeBoth;
    const QString text = canMerge ? tr("%1 The two changes can be merged.").arg(m_item.alert) : m_item.alert;
    if (m_alert && !m_alert->isHidden() && m_alert->text() == text && m_alert->property("key") == m_item.key)
        return;
    if (FrameRow *const former = std::exchange(m_remedies, nullptr)) {
        former->hide();
        former->deleteLater(); // one of its buttons may be the caller
    }
    if (text.isEmpty()) {
        if (m_alert)
            m_alert->dismiss();
        return;
    }
    if (!m_alert) {
        MessageBar::showAll(*this); // its remedies are always shown
        m_alert = new MessageBar(this);
        m_alert->setObjectName(QStringLiteral("reviewAlert"));
        m_alert->setClosable(false);
        static_cast<QVBoxLayout *>(layout())->insertWidget(0, m_alert);
    }
    m_alert->setProperty("key", m_item.key);
    m_alert->showMessage(Severity::Warning, text);
    if (canMerge || !m_item.remedies.isEmpty())
        showRemedies(canMerge);
    m_head->raise();
}

/// In a row of their own, which wraps: up to four would leave the alert no room.
void ReviewSection::showRemedies(bool canMerge)
{
    m_remedies = new FrameRow(FrameRow::Kind::Actions, this);
    m_remedies->parts().addStretch(1);
    const auto add = [this](const QString &text, const char *name, const std::function<void()> &run) {
        auto *const button = new QPushButton(text, m_remedies);
        button->setObjectName(QLatin1String(name));
        button->setAccessibleDescription(m_alert->text());
        m_remedies->parts().addWidget(button);
        connect(button, &QPushButton::clicked, this, run);
    };
    if (canMerge)
        add(tr("Merge Both"), "reviewTakeBoth", [this] { std::function(m_item.takeBoth)(*m_merged); });
    for (qsizetype i = 0; i < m_item.remedies.size(); ++i)
        add(m_item.remedies[i].text, m_item.remedies[i].name, [this, i] {
            if (const auto run = m_item.remedies.value(i).run)
                run();
        });
    static_cast<QVBoxLayout *>(layout())->insertWidget(1, m_remedies);
    m_remedies->show();
    orderTabsByLayout(*this);
}

void ReviewSection::setScrolledOut(int pixels)
{
    m_head->move(0, std::clamp(pixels, 0, std::max(height() - m_head->height(), 0)));
}

void ReviewSection::resizeEvent(QResizeEvent *)
{
    m_head->resize(width(), m_head->height());
    setScrolledOut(m_head->y());
}

bool ReviewSection::eventFilter(QObject *watched, QEvent *event)
{
    if (watched == m_act) // after the first click, the button may belong to the next key
        return event->type() == QEvent::MouseButtonDblClick;
    if (event->type() != QEvent::Paint)
        return false;
    QPainter painter(m_title);
    QStyleOptionViewItem option;
    option.initFrom(m_title);
    ListCell cell = m_item.title();
    cell.isBold = true;
    paintListCell(painter, option, cell);
    return true;
}

} // namespace etcdscope
