// SPDX-License-Identifier: Apache-2.0
#include "ui/cluster/access/accessquestion.h"

#include "ui/cluster/access/accesstext.h"
#include "ui/text/keytext.h"
#include "ui/widgets/accessibility/taborder.h"
#include "ui/widgets/layout/formlayout.h"
#include "ui/widgets/plaintext.h"
#include "ui/widgets/style/glyphs.h"
#include "ui/widgets/style/palette.h"
#include "ui/workspace/fields/prefixfield.h"

#include <QByteArrayList>
#include <QComboBox>
#include <QDir>
#include <QGridLayout>
#include <QHBoxLayout>
#include <QIcon>
#include <QLabel>
#include <QPalette>
#include <QPushButton>
#include <QShowEvent>
#include <QSize>

#include <utility>

namespace etcdscope {

namespace {

/// The v2 API resolves dots and doubled slashes before it checks a permission. A slash at the end stays.
QByteArray cleanedPath(const QByteArray &key)
{
    const QByteArray clean = QDir::cleanPath(u'/' + QString::fromLatin1(key)).toLatin1();
    return key.endsWith('/') && !clean.endsWith('/') ? clean + '/' : clean;
}

} // namespace

AccessQuestion::AccessQuestion(const Realm &realm, QWidget *parent)
    : QWidget(parent)
    , m_realm(realm)
    , m_question(plainLabel({}, this))
    , m_key(new PrefixField(QStringLiteral("questionKey"), &realm.link.keys(), this))
    , m_extent(new QComboBox(this))
    , m_caveat(makeSentences(QStringLiteral("questionCaveat"), this))
{
    setAutoFillBackground(true);
    setBackgroundRole(QPalette::Base);
    m_key->setMode(PrefixField::Mode::Literal);
    m_key->setPlaceholderText(tr("a key, or empty for all keys"));
    m_extent->setObjectName(QStringLiteral("questionExtent"));
    m_extent->setAccessibleName(tr("Keys to check"));
    m_extent->addItems({tr("This Key"), tr("As Prefix")});
    setFirstFocus(*this, m_key);

    auto *const asking = new QHBoxLayout;
    asking->setSpacing(8);
    asking->addWidget(m_question);
    asking->addWidget(m_key, 1);
    asking->addWidget(m_extent);
    auto *const grid = new QGridLayout(this);
    grid->setContentsMargins(16, 8, 8, 8);
    grid->setHorizontalSpacing(10);
    grid->setVerticalSpacing(4);
    grid->addLayout(asking, 0, 0, 1, 4);
    grid->addWidget(m_key->note(), 1, 0, 1, 4);
    grid->setColumnStretch(3, 1);
    for (Row &row : m_rows) {
        const QLatin1String name(row.use == KeyUse::Read ? "mayRead" : "mayWrite");
        QLabel *const use = plainLabel(row.use == KeyUse::Read ? tr("Read") : tr("Write, delete"), this);
        row = {row.use, plainLabel({}, this), plainLabel({}, this),
               makeSentences(name + QStringLiteral("Why"), this), new QPushButton(this)};
        row.word->setObjectName(name);
        row.give->setObjectName(name + QStringLiteral("Give"));
        use->setContentsMargins(0, 0, 8, 0);
        makeBold(row.word);
        const int line = grid->rowCount();
        for (int column = 0; QWidget * part : std::initializer_list<QWidget *>{row.sign, use, row.word})
            grid->addWidget(part, line, column++);
        auto *const rest = new QHBoxLayout;
        rest->addWidget(row.why, 1);
        rest->addWidget(row.give);
        grid->addLayout(rest, line, 3);
        grid->setRowMinimumHeight(line, row.give->sizeHint().height());
        connect(row.give, &QPushButton::clicked, this, [this, &row] { emit roleWanted(row.remedy); });
    }
    grid->addWidget(m_caveat, grid->rowCount(), 0, 1, 4);
    connect(m_key, &PrefixField::changed, this, &AccessQuestion::answer);
    connect(m_extent, &QComboBox::currentIndexChanged, this, [this](int row) {
        m_key->setMode(row == 0 ? PrefixField::Mode::Literal : PrefixField::Mode::Prefix);
    });
}

void AccessQuestion::showEvent(QShowEvent *event)
{
    QWidget::showEvent(event);
    if (const QByteArray &opened = m_realm.link.keys().lastOpened();
        std::exchange(m_proposed, opened) != opened)
        m_key->setBytes(opened);
}

void AccessQuestion::setAccount(const Account &account)
{
    m_account = account;
    m_question->setText(
        tr("Access of %1 to").arg(fontMetrics().elidedText(shortName(account.name), Qt::ElideMiddle, 140)));
    m_key->setAccessibleName(m_question->text());
    answer();
}

QByteArray AccessQuestion::key() const
{
    return m_key->bytes();
}

void AccessQuestion::answer()
{
    const Accounts &accounts = m_realm.accounts();
    const QByteArray name = m_realm.isV3() ? key() : cleanedPath(key());
    const KeyRange keys = key().isEmpty()                 ? KeyRange::all()
                          : m_extent->currentIndex() == 0 ? KeyRange::single(name)
                                                          : KeyRange::prefix(name);
    std::vector<AccessVerdict::Reason> reasons;
    for (Row &row : m_rows) {
        const AccessVerdict verdict = judgeAccess(accounts, m_account.rolesIn(accounts), keys, row.use);
        const bool isYes = verdict.refused.isEmpty();
        const bool isNo = verdict.allowed.isEmpty();
        const QIcon sign = isYes  ? glyphIcon(Glyph::Check, Tone::Good)
                           : isNo ? glyphIcon(Glyph::Close, Tone::Error)
                                  : glyphIcon(Glyph::Warning);
        row.sign->setPixmap(sign.pixmap(QSize(16, 16), devicePixelRatio()));
        row.word->setText(isYes ? tr("yes") : isNo ? tr("no") : tr("partly"));
        row.why->setText(explanation(verdict));
        row.remedy = verdict.remedy;
        row.give->setText(tr("Grant Role %1…")
                              .arg(fontMetrics()
                                       .elidedText(shortName(row.remedy), Qt::ElideMiddle, 120)
                                       .replace(u'&', QStringLiteral("&&"))));
        row.give->setVisible(!row.remedy.isEmpty() && !m_account.isRole);
        if (!key().isEmpty())
            reasons.insert(reasons.end(), verdict.reasons.begin(), verdict.reasons.end());
    }
    m_caveat->setText(tr("This applies once authentication is enabled."));
    m_caveat->setVisible(!accounts.isEnabled);
    emit answered(reasons);
}

QString AccessQuestion::explanation(const AccessVerdict &verdict) const
{
    if (verdict.reasons.empty()) {
        if (m_account.isRole)
            return tr("No permission of this role covers it.");
        const QString name = shortName(m_account.name);
        return verdict.remedy.isEmpty()
                   ? tr("No role of %1 covers it.").arg(name)
                   : tr("No role of %1 covers it. The role %2 would.").arg(name, shortName(verdict.remedy));
    }
    QByteArrayList roles;
    std::vector<KeyRange> ranges;
    for (const auto &[role, range] : verdict.reasons) {
        if (!roles.endsWith(role))
            roles += role;
        ranges.push_back(range);
    }
    if (!verdict.refused.isEmpty())
        return tr("Through %1, but only for %2")
            .arg(AccessText::names(roles), AccessText::ranges(verdict.allowed, 3));
    return tr("Through %1: %2").arg(AccessText::names(roles), AccessText::ranges(KeyRanges(ranges), 3));
}

} // namespace etcdscope
