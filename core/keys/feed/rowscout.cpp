// SPDX-License-Identifier: Apache-2.0
#include "core/keys/feed/rowscout.h"

#include "core/keys/index/keyindex.h"
#include "core/keys/index/keytree.h"

#include <algorithm>
#include <utility>

namespace etcdscope {

namespace {

constexpr int scoutPatience = 10;   // milliseconds for the first page; it also gets one round trip
constexpr int lastWriteWait = 150;  // milliseconds; etcd looks at watches that are behind every 100
constexpr qint64 lastRevisions = 4; // some of them may be deletions, or lie outside of the ranges
constexpr qint64 probeKeys = 100;
constexpr size_t mostProbes = 3;

} // namespace

RowScout::RowScout(KeyStore &store, KeyIndex &index, QObject *parent)
    : QObject(parent)
    , m_store(store)
    , m_index(index)
{
    m_pause.setSingleShot(true);
    connect(&m_pause, &QTimer::timeout, this, [this] { (this->*m_step)(); });
}

RowScout::~RowScout() = default;

void RowScout::after(int milliseconds, void (RowScout::*step)())
{
    m_step = step;
    m_pause.start(milliseconds);
}

void RowScout::start(const KeyRanges &ranges)
{
    stop();
    m_unknown = ranges;
    m_lastWritten.clear();
    m_isSearching = !ranges.isEmpty();
    if (m_isSearching)
        after(scoutPatience, &RowScout::askPosition);
}

Position RowScout::stop()
{
    m_isSearching = false;
    m_pause.stop();
    m_asking.cancel();
    m_watch.reset();
    m_waiting.clear();
    m_probes.clear();
    return std::exchange(m_hasFound, false) ? m_position : Position();
}

void RowScout::askPosition()
{
    const QByteArray &begin = m_unknown.front().begin;
    m_asking = m_store.get(begin.isEmpty() ? successorOf({}) : begin, {.isAutomatic = true});
    m_asking.then(this, [this](const Result<ReadResult> &result) {
        if (!result)
            return endSearch();
        m_position = result->position;
        after(0, &RowScout::watchLastWrites);
    });
}

void RowScout::watchLastWrites()
{
    m_watch = m_store.watch({.range = m_unknown.front(),
                             .since = {std::max<qint64>(1, m_position.value - lastRevisions)},
                             .valueBytes = 0,
                             .deletes = false});
    connect(m_watch.get(), &ChangeStream::received, this, [this] { after(0, &RowScout::takeLastWrite); });
    connect(m_watch.get(), &ChangeStream::finished, this, [this] { after(0, &RowScout::takeLastWrite); });
    after(lastWriteWait, &RowScout::takeLastWrite);
}

/// The key is read again, because it may have been deleted since.
void RowScout::takeLastWrite()
{
    const std::unique_ptr<ChangeStream> watch = std::move(m_watch);
    const EntryBatch &writes = watch->pending();
    qsizetype last = writes.size() - 1;
    while (last >= 0 && writes.at(last).modRevision > m_position.value)
        --last;
    if (last >= 0) {
        const QByteArray &key = m_lastWritten = writes.key(last).toByteArray();
        m_waiting.push_back(KeyRange::single(key));
        // Most writes go to the largest directory, which would take as long to count as everything.
        if (const KeyPiece top = keyPiece(key, 0, m_index.separator()); top.isDirectory)
            m_unknown = m_unknown.minus(KeyRange::prefix(top.label.toByteArray()));
    }
    addLetters();
    probe();
    endSearch();
}

void RowScout::endSearch()
{
    m_isSearching = false;
    emit searched();
}

/// No key is in two of these ranges. So together they cost the server at most one more count.
void RowScout::addLetters()
{
    std::vector<QByteArray> cuts{{}};
    for (const QByteArray &stem : {QByteArray(), QByteArray(1, m_index.separator())}) {
        for (const char first : QByteArrayView("0Aabcdefghijklmnopqrstuvwxyz{"))
            cuts.push_back(stem + first);
    }
    std::ranges::sort(cuts);
    for (size_t i = 0; i < cuts.size(); ++i) {
        const KeyRanges parts = m_unknown.within(i + 1 < cuts.size() ? KeyRange::span(cuts[i], cuts[i + 1])
                                                                     : KeyRange::from(cuts[i]));
        m_waiting.insert(m_waiting.end(), parts.begin(), parts.end());
    }
}

void RowScout::probe()
{
    for (; !m_waiting.empty() && m_probes.size() < mostProbes; m_waiting.pop_front()) {
        Listing *const listing =
            m_probes
                .emplace_back(m_store.list(
                    {.range = m_waiting.front(), .limit = probeKeys, .at = m_position, .keysOnly = true}))
                .get();
        connect(listing, &Listing::finished, this,
                [this, listing](const std::optional<Error> &error) { takeProbe(listing, !error); });
    }
}

void RowScout::takeProbe(Listing *listing, bool isGood)
{
    const auto done = std::ranges::find(m_probes, listing, &std::unique_ptr<Listing>::get);
    listing->setParent(this); // it must not outlive the store
    done->release()->deleteLater();
    m_probes.erase(done);
    if (!isGood)
        m_waiting.clear();
    probe();
    const EntryBatch &keys = listing->pending();
    if (!isGood || keys.isEmpty())
        return;
    m_index.insertListing(keys, 0, std::min<qsizetype>(keys.size(), probeKeys));
    m_hasFound = true;
    emit found();
}

} // namespace etcdscope
