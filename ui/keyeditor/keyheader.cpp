// SPDX-License-Identifier: Apache-2.0
#include "ui/keyeditor/keyheader.h"

#include "core/keys/livefeed.h"
#include "ui/text/format.h"
#include "ui/text/storetext.h"
#include "ui/widgets/cutlabel.h"
#include "ui/widgets/framerow.h"
#include "ui/widgets/glyphs.h"
#include "ui/widgets/keylabel.h"
#include "ui/widgets/plaintext.h"
#include "ui/workspace/clocktext.h"
#include "ui/workspace/itempage.h"
#include "ui/workspace/workspace.h"

#include <QHBoxLayout>
#include <QToolButton>
#include <QVBoxLayout>

#include <utility>

namespace etcdscope {

KeyHeader::KeyHeader(char separator, QWidget *parent)
    : QWidget(parent)
    , m_key(new KeyLabel(this))
    , m_copy(new QToolButton(this))
    , m_facts(new FactsLabel(this))
{
    setObjectName(QStringLiteral("keyHeader"));
    m_key->setObjectName(QStringLiteral("keyTitle"));
    m_key->setSeparator(separator);
    QFont title = m_key->font();
    title.setPointSizeF(title.pointSizeF() * 10 / 9);
    m_key->setFont(title);
    m_copy->setObjectName(QStringLiteral("copyKeyButton"));
    m_copy->setText(tr("Copy Key"));
    m_copy->setToolTip(tr("Copies the key name. For the value, use Copy As."));
    m_copy->setAccessibleName(m_copy->text());
    m_copy->setIcon(glyphIcon(Glyph::Copy));
    connect(m_copy, &QToolButton::clicked, this, &KeyHeader::copyRequested);
    auto *const more = new QToolButton(this);
    more->setObjectName(QStringLiteral("keyMore"));
    more->setToolTip(tr("More actions for the key"));
    more->setAccessibleName(more->toolTip());
    more->setIcon(glyphIcon(Glyph::More));
    connect(more, &QToolButton::clicked, this,
            [this, more] { emit menuRequested(more->mapToGlobal(QPoint(0, more->height()))); });
    for (QToolButton *button : {m_copy, more}) {
        button->setAutoRaise(true);
        button->setFocusPolicy(Qt::StrongFocus);
    }
    connect(m_facts, &FactsLabel::linkClicked, this,
            [this](qint64 revision) { Workspace::lead(this, ToPast{.item = key(), .revision = revision}); });
    m_facts->setObjectName(QStringLiteral("keyFacts"));

    auto *const head = new FrameRow(FrameRow::Kind::Head, this);
    head->parts().setContentsMargins(12, 0, 8, 1); // the label has a margin of its own
    head->parts().addWidget(m_key, 1);
    head->parts().addWidget(m_copy);
    head->parts().addWidget(more);
    auto *const second = new FrameRow(FrameRow::Kind::Second, this);
    second->parts().addWidget(m_facts, 1);
    auto *const layout = new QVBoxLayout(this);
    layout->setContentsMargins(0, 0, 0, 0);
    layout->setSpacing(0);
    layout->addWidget(head);
    layout->addWidget(second);
}

void KeyHeader::resizeEvent(QResizeEvent *event)
{
    constexpr int leastForWords = 1'100; // pixels of the window
    m_copy->setToolButtonStyle(window()->width() < leastForWords ? Qt::ToolButtonIconOnly
                                                                 : Qt::ToolButtonTextBesideIcon);
    QWidget::resizeEvent(event);
}

void KeyHeader::setKey(const QByteArray &key)
{
    m_key->setKey(key);
}

QString KeyHeader::spokenKey() const
{
    return m_key->accessibleName();
}

const QByteArray &KeyHeader::key() const
{
    return m_key->key();
}

void KeyHeader::useClockOf(const LiveFeed &feed)
{
    m_clock = &feed.clock();
    // The answer to a write can come before the watch tells of it.
    connect(&feed, &LiveFeed::applied, this, [this] {
        if (m_withoutTime && m_clock->timeOf(m_withoutTime->modRevision))
            setFacts(std::exchange(m_withoutTime, std::nullopt));
    });
}

void KeyHeader::setFacts(const std::optional<Entry> &entry, const QString &words)
{
    const auto times = entry && m_clock ? m_clock->timeOf(entry->modRevision) : std::nullopt;
    m_withoutTime = times ? std::nullopt : entry;
    if (!entry) {
        m_facts->setSentence(words);
        m_facts->setToolTip({});
        return;
    }
    const Entry &e = *entry;
    QList<Fact> facts;
    QStringList whole;
    const QString created = formatNumber(e.createRevision);
    const QString modified = formatNumber(e.modRevision);
    if (m_features.history) {
        if (m_features.versions) {
            facts += Fact{tr("version %1"), formatNumber(e.version)};
            whole += tr("Version %1: number of writes since it was created").arg(formatNumber(e.version));
        }
        facts += {Fact{tr("created r %1"), created, e.createRevision},
                  Fact{tr("modified r %1"), modified, e.modRevision}};
    } else {
        facts += {Fact{tr("created at index %1"), created}, Fact{tr("modified at index %1"), modified}};
    }
    if (times)
        facts += Fact{QStringLiteral("%1"), shortTimesText(*times)};
    const auto at = [this](qint64 revision) {
        return withRevisionTime(positionText(m_features, revision), m_clock, revision);
    };
    whole += tr("Created at %1").arg(at(e.createRevision));
    whole += tr("Modified at %1").arg(at(e.modRevision));
    if (e.lease != 0) {
        facts += Fact{tr("lease %1"), leaseText(e.lease.idIfKnown())};
        whole += tr("Lease %1 (hexadecimal): the key is deleted when the lease expires")
                     .arg(leaseText(e.lease.idIfKnown()));
    } else if (m_features.leases) {
        facts += Fact{tr("no lease"), {}};
    }
    if (m_features.timeToLive && !e.timeToLive) // or the time left stands beside the facts
        facts += Fact{tr("no TTL"), {}};
    if (e.kind == Entry::Kind::Value)
        facts += Fact{tr("value %1"), formatSize(e.value.size())};
    facts += Fact{tr("key %1"), formatSize(e.key.size())};
    whole += tr("Key: %1").arg(formatExactSize(e.key.size()));
    if (e.kind == Entry::Kind::Value)
        whole += tr("Value: %1").arg(formatExactSize(e.value.size()));
    m_facts->setFacts(facts);
    m_facts->setToolTip(plainToolTip(whole.join(QLatin1Char('\n'))));
    m_facts->setAccessibleDescription(whole.join(QStringLiteral(". ")));
}

QString KeyHeader::facts() const
{
    return m_facts->text();
}

void KeyHeader::setFactsVisible(bool isVisible)
{
    m_facts->parentWidget()->setVisible(isVisible);
}

void KeyHeader::addBesideFacts(QWidget *link)
{
    m_facts->parentWidget()->layout()->addWidget(link);
}

QToolButton *KeyHeader::addHeadButton(QAction *action)
{
    QToolButton *const button = newHeadButton(action, this);
    static_cast<FrameRow *>(m_copy->parentWidget())->parts().insertWidget(1, button);
    setTabOrder(m_key, button);
    return button;
}

} // namespace etcdscope
