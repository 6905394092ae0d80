// SPDX-License-Identifier: Apache-2.0
#include "ui/keys/editor/keyfacts.h"

#include "core/edit/writes/keyspace.h"
#include "core/keys/feed/livefeed.h"
#include "ui/text/format.h"
#include "ui/text/storetext.h"
#include "ui/text/timetext.h"
#include "ui/widgets/cutlabel.h"
#include "ui/widgets/plaintext.h"
#include "ui/workspace/clocktext.h"
#include "ui/workspace/workspace.h"

namespace etcdscope {

KeyFacts::KeyFacts(KeySpace &keys, QWidget *page)
    : QObject(page)
    , m_keys(keys)
    , m_label(new FactsLabel(page))
{
    m_label->setObjectName(QStringLiteral("keyFacts"));
    connect(m_label, &FactsLabel::linkClicked, this, [this](qint64 revision) {
        if (m_entry)
            Workspace::lead(m_label, ToPast{.item = m_entry->key, .revision = revision});
    });
    // A write's response can precede its watch event, which provides the time. Show the time when it arrives.
    connect(&keys.feed(), &LiveFeed::applied, this, [this] {
        if (m_lacksTime && m_keys.feed().clock().timeOf(m_entry->modRevision))
            setFacts(m_entry);
    });
}

void KeyFacts::setFacts(const std::optional<Entry> &entry, const QString &words)
{
    const RevisionClock &clock = m_keys.feed().clock();
    const auto times = entry ? clock.timeOf(entry->modRevision) : std::nullopt;
    m_entry = entry;
    m_lacksTime = entry && !times;
    if (!entry) {
        m_label->setSentence(words);
        m_label->setToolTip({});
        m_label->setAccessibleDescription({});
        return;
    }
    const StoreFeatures features = m_keys.store().features();
    const QString modified = formatNumber(entry->modRevision);
    QList<Fact> facts;
    QStringList whole;
    if (features.history && features.versions) {
        facts += Fact{tr("version %1"), formatNumber(entry->version)};
        whole += tr("Version %1: number of writes since it was created").arg(formatNumber(entry->version));
    }
    facts += features.history ? Fact{tr("revision %1"), modified, entry->modRevision}
                              : Fact{tr("index %1"), modified};
    // A span of a few seconds would read as the duration of the write. The tooltip has it.
    if (times && times->latest / 1'000 != times->earliest / 1'000 && isNarrowSpan(*times))
        facts += Fact{tr("written about %1"), momentText(times->latest)};
    else if (times)
        facts += Fact{tr("written %1"), shortTimesText(*times)};
    const auto at = [&](qint64 revision) {
        return withRevisionTime(positionText(features, revision), &clock, revision);
    };
    whole += tr("Created at %1").arg(at(entry->createRevision));
    whole += tr("Modified at %1").arg(at(entry->modRevision));
    if (entry->lease != 0)
        whole += tr("Lease %1 (hexadecimal): the key is deleted when the lease expires")
                     .arg(leaseText(entry->lease.idIfKnown()));
    whole += tr("Key: %1").arg(formatExactSize(entry->key.size()));
    if (entry->kind == Entry::Kind::Value) {
        facts += Fact{QStringLiteral("%1"), formatSize(entry->value.size())};
        whole += tr("Value: %1").arg(formatExactSize(entry->value.size()));
    }
    m_label->setFacts(facts);
    m_label->setToolTip(plainToolTip(whole.join(QLatin1Char('\n'))));
    m_label->setAccessibleDescription(whole.join(QStringLiteral(". ")));
}

} // namespace etcdscope
