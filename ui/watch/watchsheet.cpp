// SPDX-License-Identifier: Apache-2.0
#include "ui/watch/watchsheet.h"

#include "core/base/async/onworker.h"
#include "core/connections/session/session.h"
#include "core/history/watch/eventmatcher.h"
#include "core/values/preferences/preferences.h"
#include "ui/keys/query/queryfield.h"
#include "ui/text/errortext.h"
#include "ui/text/format.h"
#include "ui/text/keytext.h"
#include "ui/text/query/querysentences.h"
#include "ui/widgets/style/palette.h"
#include "ui/workspace/apiswitch.h"
#include "ui/workspace/fields/prefixfield.h"
#include "ui/workspace/fields/typedtext.h"
#include "ui/workspace/readingline.h"

#include <QCheckBox>
#include <QComboBox>
#include <QLineEdit>

#include <array>

namespace etcdscope {

WatchSheet::WatchSheet(WriteTarget &target, Session &session)
    : EffectSheet(target, QStringLiteral("newWatch"), Kind::Form)
    , m_api(addApiSwitch(session))
    , m_key(addPrefix(tr("Ke&y"), "watchKey", link().keys(), tr("empty = all keys")))
    , m_extent(addChoice(tr("&Watch"), "watchExtent", {tr("Key prefix"), tr("Single key"), tr("Key range")}))
    , m_end(addLine(tr("Range en&d (exclusive)"), "watchEnd", {}, tr("empty = no end")))
    , m_query(addQuery())
    , m_from(addLine(tr("Sta&rt at"), "watchFrom", {}, tr("now, or a revision, or a time such as 14:00")))
    , m_kinds(addChoice(tr("Event&s"), "watchKinds",
                        {tr("Puts and deletes"), tr("Puts only"), tr("Deletes only")}))
    , m_timeout(addLine(tr("&Timeout"), "watchTimeout", {}, tr("none, or e.g. 30 s")))
    , m_once(addSwitch(tr("St&op after the first change"), "watchOnce", false))
    , m_notify(addSwitch(tr("Show desktop &notifications"), "watchNotify", false))
{
    m_end->setFont(monospaceFont());
    setWritesNothing();
    setWords(tr("New watch"), tr("Watch"));
    showEffect([this] { return effect(); });
    m_again.setSingleShot(true);
    connect(&m_again, &QTimer::timeout, this, [this] { isVisible() ? readSpan() : m_again.start(); });
    connect(m_extent, &QComboBox::currentIndexChanged, this, [this](int extent) {
        m_key->setMode(extent == Prefix ? PrefixField::Mode::Prefix : PrefixField::Mode::Literal);
    });
    connect(m_api, &ApiSwitch::currentIndexChanged, this, [this] {
        m_span = {};
        m_key->setKeys(&link().keys());
        readSpan();
        follow();
    });
    readSpan();
}

ApiSwitch *WatchSheet::addApiSwitch(Session &session)
{
    auto *const api = new ApiSwitch(session, QStringLiteral("watchApi"), this);
    addField({}, api);
    return api;
}

QueryField *WatchSheet::addQuery()
{
    auto *const field = new QueryField(this);
    field->setAccessibleName(tr("Query"));
    field->setPlaceholderText(tr("none, or e.g. status = down"));
    addRow(tr("&Query"), "watchQuery", field);
    ReadingLine *const reading = field->makeInterpretationLine(this, ReadingLine::Choice::Widest);
    reading->setContentsMargins({});
    addField({}, reading);
    connect(field, &QueryField::queryChanged, this, &WatchSheet::follow);
    connect(field, &QueryField::fieldCatalogRequested, this, &WatchSheet::sampleFields);
    for (const QLineEdit *const line : std::array<QLineEdit *, 2>{m_key, m_end}) {
        connect(line, &QLineEdit::textChanged, field, [this, field] {
            m_sample.reset();
            m_sampled.clear();
            m_cataloguing.cancel();
            field->setCatalog({});
        });
    }
    return field;
}

/// Offers the fields of the first values of the range. If they cannot be read, nothing is offered.
void WatchSheet::sampleFields()
{
    constexpr qint64 sampleSize = 20;
    if (m_sample || options().range.isEmpty() || !link().keys().store().features().pages)
        return;
    m_sample = link().keys().store().list({.range = ranges().front(), .limit = sampleSize});
    connect(m_sample.get(), &Listing::received, this, [this] {
        const EntryBatch batch = std::exchange(m_sample->pending(), {});
        for (qsizetype i = 0; i < batch.size(); ++i)
            m_sampled.push_back({.key = batch.key(i).toByteArray(), .value = batch.value(i).toByteArray()});
        m_cataloguing = onWorker(
            this,
            [values = m_sampled, rules = link().keys().preferences().rules()] {
                return catalogOfEvents(values, {rules});
            },
            [this](const FieldCatalog &catalog) { m_query->setCatalog(catalog); });
    });
}

Link &WatchSheet::link() const
{
    return m_api->link();
}

bool WatchSheet::notifies() const
{
    return m_notify->isChecked();
}

void WatchSheet::readSpan()
{
    KeySpace &keys = link().keys();
    m_spanning = readHistorySpan(keys.store(), keys.feed().ranges().hull(), m_span.oldest);
    m_spanning.then(this, [this](const Result<HistorySpan> &span) {
        m_span = span ? *span : m_span;
        m_spanProblem = span ? QString() : errorSentence(span.error());
        m_again.start(2'000);
        follow();
    });
}

qint64 WatchSheet::firstRevision() const
{
    const TypedRevision typed = m_start.read(m_from->text(), link().keys());
    return typed.isTime && typed.revision > 0 ? typed.revision + 1 : typed.revision;
}

Watcher::Options WatchSheet::options() const
{
    QByteArray key = m_key->bytes();
    if (link().keys().store().features().explicitDirectories && !key.startsWith('/'))
        key.prepend('/');
    const QByteArray end = readTypedKey(m_end->text()).bytes;
    const qint64 from = firstRevision();
    QueryText query = m_query->text().trimmed().isEmpty() ? QueryText() : m_query->interpretedQuery().text();
    query.inValues = true;
    return {.range = std::array{KeyRange::prefix(key), KeyRange::single(key),
                                end.isEmpty() ? KeyRange::from(key)
                                              : KeyRange::span(key, end)}[size_t(m_extent->currentIndex())],
            .since = {from > 1 ? from - 1 : from}, // no key changes at 1
            .puts = m_kinds->currentIndex() != 2,
            .deletes = m_kinds->currentIndex() != 1,
            .once = m_once->isChecked(),
            .timeout = readDuration(m_timeout->text()).value_or(0) * 1'000,
            .query = query};
}

KeyRanges WatchSheet::ranges() const
{
    const KeyRange typed = options().range;
    const std::optional<AccessRights> &rights = link().rights().rights();
    const KeyRanges readable = rights && !rights->everything ? rights->readable.within(typed) : KeyRanges();
    return readable.isEmpty() ? KeyRanges(typed) : readable; // if none is readable, the server says so
}

EffectSheet::Effect WatchSheet::effect()
{
    constexpr qint64 longestTimeout = 24 * 24 * 3'600'000; // of a QTimer
    setShown(m_end, m_extent->currentIndex() == Span);
    const Watcher::Options typed = options();
    Effect now = effectOfStart();
    if (!typed.range.isEmpty() && !ranges().covers(typed.range))
        now.warning =
            QString(tr("You may read only some of these keys. Each readable range gets its own watch.") +
                    u' ' + now.warning)
                .trimmed();
    const Query query(typed.query);
    if (!typed.query.isEmpty() && !query.mistake())
        now.text = QString(tr("Only keys that match before or after a change: %1.").arg(queryMeaning(query)) +
                           u' ' + now.text)
                       .trimmed();
    if (query.mistake())
        now.problem = queryMistakeSentence(query);
    else if (m_extent->currentIndex() == Single && m_key->text().trimmed().isEmpty())
        now.problem = tr("Enter a key.");
    else if (typed.range.isEmpty())
        now.problem = tr("The range end must sort after the first key.");
    else if (!m_timeout->text().trimmed().isEmpty() && (typed.timeout == 0 || typed.timeout > longestTimeout))
        now.problem = tr("Enter a timeout of up to 24 days, such as “30 s” or “2 h”.");
    return now;
}

EffectSheet::Effect WatchSheet::effectOfStart() const
{
    constexpr qint64 farBack = 10'000;
    constexpr qint64 farAhead = 1'000;
    const bool isNow = m_from->text().trimmed().isEmpty();
    if (m_span.newest == 0)
        return {m_spanProblem, isNow ? QString() : tr("The oldest available revision is not known yet.")};
    const bool hasRevisions = link().keys().store().features().history;
    const qint64 first = m_span.oldest == 1 ? 1 : m_span.oldest + 1;
    const qint64 from = firstRevision();
    Effect now{
        (hasRevisions
             ? tr("A watch can start at any revision from %1 to %2.")
             : tr("A watch can start at any index from %1 to %2. The v2 API keeps its last 1,000 events."))
            .arg(formatNumber(first), formatNumber(m_span.newest + 1))};
    if (isNow)
        return now;
    const TypedRevision typed = m_start.read(m_from->text(), link().keys());
    if (typed.isTime && from > 0)
        now.text = typed.note + u' ' + tr("The watch reports all changes after it.");
    if (typed.isRefusedTime())
        now.problem = typed.note;
    else if (from == 0)
        now.problem = tr("Start at 1 or later, or leave the field empty to start now.");
    else if (from < first)
        now.problem = tr("The cluster no longer has the changes before %1.").arg(formatNumber(first));
    else if (from - m_span.newest > farAhead)
        now.problem =
            tr("%1 is far in the future. The watch would be silent until then.").arg(formatNumber(from));
    else if (from > m_span.newest + 1)
        now.warning = tr("%1 is in the future. The watch is silent until then.").arg(formatNumber(from));
    else if (m_span.newest - from > farBack)
        now.warning = tr("The server must read all %1 revisions since then, which can block other clients' "
                         "writes for seconds. For a single key, use History instead.")
                          .arg(formatNumber(m_span.newest - from));
    return now;
}

} // namespace etcdscope
