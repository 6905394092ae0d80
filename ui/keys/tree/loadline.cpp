// SPDX-License-Identifier: Apache-2.0
#include "ui/keys/tree/loadline.h"

#include "core/base/printable.h"
#include "core/edit/writes/keyspace.h"
#include "core/keys/feed/feedlag.h"
#include "ui/text/errortext.h"
#include "ui/text/format.h"
#include "ui/text/keytext.h"
#include "ui/text/query/rightstext.h"
#include "ui/text/storetext.h"
#include "ui/widgets/cutlabel.h"
#include "ui/widgets/plaintext.h"
#include "ui/widgets/style/flatstyle.h"

#include <QHBoxLayout>
#include <QProgressBar>
#include <QPushButton>

#include <utility>

namespace etcdscope {

namespace {

constexpr int updateInterval = 100; // milliseconds: a person reads no faster

bool isLoading(const LiveFeed &feed)
{
    return !feed.isPolling() &&
           (feed.state() == LiveFeed::State::Loading || feed.state() == LiveFeed::State::Comparing) &&
           (feed.loader().isActive() || feed.demandLoader().isActive());
}

/// Those ranges that hold a key, or that hold none.
KeyRanges rangesOf(KeySpace &keys, bool withKeys)
{
    std::vector<KeyRange> found;
    for (const KeyRange &range : keys.feed().ranges()) {
        bool hasKey = false;
        keys.index().visit(range.begin, [&](QByteArrayView key, const KeyIndex::Row &) {
            hasKey = range.contains(key);
            return false;
        });
        if (hasKey == withKeys)
            found.push_back(range);
    }
    return KeyRanges(std::move(found));
}

/// How much is loaded, and of what, where the session does not show all keys.
QString withScope(const QString &text, KeySpace &keys)
{
    const QString scope = scopeNames(keys.feed().ranges());
    if (scope.isEmpty())
        return text;
    const KeyRanges filled = rangesOf(keys, true);
    if (!keys.feed().isComplete() || filled.isEmpty() || filled == keys.feed().ranges())
        return LoadLine::tr("%1 in %2", "how much is loaded, the prefixes it is limited to").arg(text, scope);
    return LoadLine::tr("%1 in %2; none yet in %3", "how much is loaded, prefixes, prefixes without keys")
        .arg(text, scopeNames(filled), scopeNames(rangesOf(keys, false)));
}

} // namespace

LoadLine::LoadLine(KeySpace &keys, QWidget *parent)
    : FrameRow(Kind::Second, parent)
    , m_keys(keys)
    , m_text(new CutLabel(this))
    , m_progress(new QProgressBar(this))
    , m_button(newLinkButton(QStringLiteral("loadButton"), {}, this))
{
    setObjectName(QStringLiteral("loadLine"));
    m_text->setObjectName(QStringLiteral("loadText"));
    m_progress->setObjectName(QStringLiteral("loadProgress"));
    m_progress->setAccessibleName(tr("Keys loaded"));
    m_progress->setRange(0, 1000);
    m_progress->setTextVisible(false);
    m_progress->setFixedSize(80, 4);
    connect(m_button, &QPushButton::clicked, this, &LoadLine::act);

    parts().setContentsMargins(12, 0, 8, 1);
    parts().addWidget(m_text, 1);
    parts().addWidget(m_progress);
    parts().addWidget(m_button);

    m_update.setSingleShot(true);
    m_update.setInterval(updateInterval);
    connect(&m_update, &QTimer::timeout, this, &LoadLine::updateNow);
    m_ageing.setInterval(1000);
    connect(&m_ageing, &QTimer::timeout, this, &LoadLine::updateNow);
    const LiveFeed *const feed = &keys.feed();
    connect(feed, &LiveFeed::stateChanged, this,
            &LoadLine::scheduleUpdate); // the loader starts only after it
    connect(feed, &LiveFeed::firstRows, this, &LoadLine::scheduleUpdate);
    connect(feed, &LiveFeed::progressed, this, &LoadLine::scheduleUpdate);
    connect(feed, &LiveFeed::applied, this, &LoadLine::scheduleUpdate);
    connect(feed, &LiveFeed::positionChanged, this, &LoadLine::scheduleUpdate);
    connect(feed, &LiveFeed::lagChanged, this, &LoadLine::scheduleUpdate);
    updateNow();
}

LoadLine::Need LoadLine::need() const
{
    const LiveFeed &feed = m_keys.feed();
    if (feed.isPolling() || feed.lag().isBehind())
        return Need::Lasting;
    if (feed.state() != LiveFeed::State::Live)
        return Need::Passing;
    return feed.isComplete() && scopeNames(feed.ranges()).isEmpty() ? Need::None : Need::Lasting;
}

void LoadLine::scheduleUpdate()
{
    if (!m_update.isActive())
        m_update.start();
}

void LoadLine::updateNow()
{
    if (std::exchange(m_need, need()) != m_need)
        emit needChanged();
    const LiveFeed &feed = m_keys.feed();
    const IndexLoader &loader = feed.loader();
    const QString count = keysText(m_keys.index().keyCount());
    const bool onDemand = feed.mode() == LoadMode::OnDemand;
    const qint64 keysLoaded = onDemand ? feed.loadedKeys() : loader.loaded();
    const qint64 keysInAll = onDemand ? feed.totalKeys() : std::max(loader.total(), loader.loaded());
    const QString loaded = formatNumber(keysLoaded);
    const bool isCounted = onDemand || loader.total() > 0 || feed.isComplete();
    const QString total = isCounted ? formatNumber(keysInAll) : QStringLiteral("?");
    const bool isCurrent = (onDemand || feed.isComplete()) && !isLoading(feed);
    const Position position = isCurrent  ? feed.position()
                              : onDemand ? feed.demandLoader().position()
                                         : loader.position();
    const StoreFeatures features = m_keys.store().features();
    const QString revision = positionText(features, position.value);
    QString why = feed.lastError() ? errorSentence(*feed.lastError()) : QString();

    QString text;
    QString button;
    switch (feed.state()) {
    case LiveFeed::State::Idle:
        if (feed.isPartlyCompared())
            text = tr("%1 at %2, partly reloaded since, not live").arg(count, revision);
        else if (feed.isComplete() && !features.changes)
            text = tr("%1 at %2").arg(count, revision);
        else if (feed.isComplete())
            text = tr("%1 at %2, not live").arg(count, revision);
        else if (onDemand && position.isValid())
            text = tr("%1 of %2 keys loaded at %3, not live").arg(loaded, total, revision);
        else if (position.isValid())
            text = tr("%1 of %2 keys at %3, loading stopped")
                       .arg(formatNumber(feed.loadedKeys()), total, revision);
        else
            text = tr("No keys loaded");
        button = feed.isComplete() || (onDemand && position.isValid()) ? tr("Go Live") : tr("Load Remaining");
        if (!features.changes)
            button = feed.isComplete() ? QString() : tr("Load Remaining");
        break;
    case LiveFeed::State::Loading:
        if (!isLoading(feed)) {
            text = position.isValid()
                       ? tr("%1 of %2 keys at %3, connection lost, retrying").arg(loaded, total, revision)
                       : tr("Loading failed, retrying");
            button = tr("Retry");
        } else {
            text = !position.isValid() ? tr("Loading keys…")
                   : isCounted         ? tr("%1 of %2 keys at %3").arg(loaded, total, revision)
                                       : tr("%1 so far at %2").arg(keysText(keysLoaded), revision);
            button = tr("Cancel");
        }
        break;
    case LiveFeed::State::CatchingUp:
        text = tr("%1 as of %2, catching up").arg(count, revision);
        why = tr("Showing cached key names while loading the changes since the last session.");
        break;
    case LiveFeed::State::Live:
        if (feed.isComplete())
            text = tr("%1 at %2").arg(count, revision);
        else if (m_keys.index().unreadCount() > 0) // of which nobody has said how much they hold
            text = tr("%1 keys loaded at %2, folders load when opened").arg(loaded, revision);
        else
            text = tr("%1 of %2 keys loaded at %3").arg(loaded, total, revision);
        if (feed.lag().isBehind()) {
            text = tr("%1, %2", "the keys at a revision, the lag").arg(text, lagText(feed));
            why = lagReason(feed);
        }
        if (onDemand)
            button = describeReading(text, why);
        break;
    case LiveFeed::State::Reconnecting:
        if (feed.isPolling()) {
            text =
                (feed.isOverloaded() ? tr("%1 at %2, polling") : tr("%1 at %2, reloaded every few seconds"))
                    .arg(count, revision);
            why = lagReason(feed);
            break;
        }
        text = tr("%1 at %2, %3 old, reconnecting")
                   .arg(count, revision, formatDuration(std::chrono::milliseconds(feed.staleFor())));
        button = tr("Retry");
        break;
    case LiveFeed::State::Comparing:
        if (feed.isPolling())
            return; // too short to be said
        if (!isLoading(feed))
            text = tr("%1, reload interrupted, retrying").arg(count);
        else if (feed.isFromCache())
            text = tr("%1 as of %2, comparing").arg(count, positionText(features, feed.position().value));
        else
            text = tr("Reloading: %1 of %2 keys at %3").arg(loaded, total, revision);
        button = isLoading(feed) ? tr("Cancel") : tr("Retry");
        break;
    case LiveFeed::State::Failed:
        // Without rows the reason stands in their place.
        text = m_keys.index().keyCount() == 0 ? tr("Nothing loaded") : tr("%1, not live: %2").arg(count, why);
        button = tr("Retry");
        break;
    }
    QString details = why;
    if (feed.startedOver() > 1) {
        text = tr("%1, restarted").arg(text);
        details = onDemand
                      ? tr("The cluster compacts its history faster than the keys can be loaded. Loading "
                           "restarted %n time(s).",
                           nullptr, feed.startedOver())
                      : tr("The cluster compacts its history faster than all keys can be loaded. Loading "
                           "restarted %n time(s). Try “Load Folders on Demand”.",
                           nullptr, feed.startedOver());
    }
    if (const auto [from, to] = feed.lastGap(); from.isValid()) {
        text = tr("%1, reloaded after compaction").arg(text);
        details = tr("Changes after %1 up to %2 were compacted before they arrived. The keys were reloaded.")
                      .arg(positionText(features, from.value), positionText(features, to.value));
    }
    if (position.isValid())
        text = withScope(text, m_keys);
    m_text->setText(text);
    m_text->setToolTip(plainToolTip(details.isEmpty() ? text : text + QLatin1Char('\n') + details));
    m_progress->setVisible(isLoading(feed));
    m_progress->setValue(keysInAll > 0 ? int(1000 * keysLoaded / keysInAll) : 0);
    m_button->setVisible(!button.isEmpty());
    m_button->setText(button);
    m_button->setAccessibleName(button);
    if (feed.state() == LiveFeed::State::Reconnecting)
        m_ageing.start();
    else
        m_ageing.stop();
}

/// Directories are read when they are opened: which one, or what went wrong with it. Returns what the button
/// does.
QString LoadLine::describeReading(QString &text, QString &details) const
{
    const LiveFeed &feed = m_keys.feed();
    const DemandLoader &loader = feed.demandLoader();
    if (loader.isReading()) {
        const QByteArray prefix = loader.reader().prefix();
        text = tr("Loading “%1”: %2 keys so far")
                   .arg(prefix.isEmpty() ? tr("top level", "of the tree of keys") : printable(prefix),
                        formatNumber(loader.reader().keysRead()));
    } else if (loader.readError()) {
        details = errorSentence(*loader.readError());
        text = tr("“%1” could not be loaded. Open it again to retry. %2")
                   .arg(printable(loader.reader().prefix()), details);
    }
    return feed.isComplete() ? QString() : tr("Load All");
}

void LoadLine::act()
{
    const LiveFeed &feed = m_keys.feed();
    if (isLoading(feed))
        m_keys.feed().cancelReading();
    else if (feed.mode() == LoadMode::OnDemand && feed.state() == LiveFeed::State::Live)
        emit everythingRequested();
    else
        emit refreshRequested();
}

} // namespace etcdscope
