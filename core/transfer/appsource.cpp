// SPDX-License-Identifier: Apache-2.0
#include "core/transfer/appsource.h"

#include "core/apps/definitions/apprules.h"
#include "core/apps/definitions/definitionfiles.h"
#include "core/base/async/onworker.h"
#include "core/edit/writes/keyspace.h"

#include <algorithm>

namespace etcdscope {

struct AppSource::Held
{
    std::deque<SharedPart> parts = {};
    std::vector<Entry> entries = {}; ///< in byte order; they borrow their bytes from `parts`
    QList<AppInstallation> installations = {};
};

AppSource::AppSource(std::unique_ptr<KeySource> all, const SourceChoice &choice, KeySpace *keys,
                     FormatRules rules)
    : m_all(std::move(all))
    , m_rules(std::move(rules))
    , m_apps(keys ? &Apps::of(*keys) : nullptr)
    , m_isFile(!keys)
    , m_ranges(keys                    ? choice.ranges.within(keys->feed().ranges())
               : choice.file.isEmpty() ? choice.ranges
                                       : KeyRanges(KeyRange::all()))
{
}

Call<SharedPart> AppSource::next()
{
    Call<SharedPart> call = m_asked.emplace().call();
    m_analyzed > 0 || m_isRead ? returnNextPart() : fillBuffer();
    return call;
}

void AppSource::fillBuffer()
{
    m_reading = m_all->next();
    m_reading.then(this, [this](const Result<SharedPart> &part) {
        m_facts = m_all->facts();
        m_failure = m_all->failure();
        if (!part)
            return std::exchange(m_asked, std::nullopt)->finish(part.error());
        m_isRead = !*part;
        if (*part) {
            m_parts.push_back(*part);
            m_room = {m_room.rows - (*part)->keys.size(), m_room.bytes - (*part)->keys.byteSize()};
        }
        m_isRead || m_room.rows < 0 || m_room.bytes < 0 ? findInstallations() : fillBuffer();
    });
}

void AppSource::findInstallations()
{
    const auto work = [parts = m_parts, definitions = m_rules.apps()] {
        const auto borrowed = [](QByteArrayView bytes) {
            return QByteArray::fromRawData(bytes.data(), bytes.size());
        };
        const auto held = std::make_shared<Held>(Held{parts});
        for (const SharedPart &part : parts) {
            for (qsizetype i = 0; i < part->keys.size(); ++i) {
                if (const EntryBatch::Item &item = part->keys.at(i); item.kind == Entry::Kind::Value)
                    held->entries.push_back({.key = borrowed(part->keys.key(i)),
                                             .value = borrowed(part->keys.value(i)),
                                             .lease = item.lease});
            }
        }
        if (!std::ranges::is_sorted(held->entries, std::less(), &Entry::key))
            std::ranges::sort(held->entries, std::less(), &Entry::key);
        held->installations = recognizeApps(
            held->entries, definitions.isEmpty() ? builtInDefinitions() : definitions, Apps::maxFolders);
        return std::shared_ptr<const Held>(held);
    };
    m_working =
        onWorker(this, work, [this](const std::shared_ptr<const Held> &held) { analyzeInstallations(held); });
}

void AppSource::analyzeInstallations(const std::shared_ptr<const Held> &held)
{
    // Keep an app's analysis only if next() has returned some of that app's keys, but not all. A new analysis
    // would miss the returned keys, which have left the buffer.
    std::erase_if(m_analyses, [this](const SharedAnalysis &former) {
        return m_isFile || m_ranges.within(KeyRange::prefix(former->installation.root)).isEmpty() ||
               (!former->keys.entries.empty() && m_ranges.contains(former->keys.entries.front().key));
    });
    QList<AppInstallation> found = held->installations;
    found.removeIf([this](const AppInstallation &one) {
        return (m_apps && (m_apps->isIgnored({}) || m_apps->isIgnored(one.root))) ||
               std::ranges::count(m_analyses, one, &AppAnalysis::installation) > 0;
    });
    // The keys of a file can be in any order, so no range is complete until the whole file has been read.
    if (m_isFile)
        m_ranges =
            m_isRead ? m_ranges.within(KeyRange::prefix(m_facts.prefix)).minus(m_facts.unread) : KeyRanges();
    const KeyRanges known = m_isRead || held->entries.empty()
                                ? m_ranges
                                : m_ranges.minus(KeyRange::from(successorOf(held->entries.back().key)));
    const auto work = [held, found, known, analyses = m_analyses, rules = m_rules]() mutable {
        for (const AppInstallation &one : std::as_const(found)) {
            AppKeys keys{.unread = KeyRanges(KeyRange::prefix(one.root)).minus(known)};
            for (auto at = std::ranges::lower_bound(held->entries, one.root, std::less(), &Entry::key);
                 at != held->entries.end() && at->key.startsWith(one.root); ++at) {
                keys.entries.push_back(*at);
                keys.entries.back().key.detach();
                keys.entries.back().value.detach();
            }
            analyses.push_back(AppAnalysis::of(one, std::move(keys), rules));
        }
        return std::pair(analyses, problemsOfApps(analyses));
    };
    m_working = onWorker(this, work, [this](const auto &made) {
        std::tie(m_analyses, m_problems) = made;
        m_analyzed = m_isRead ? m_parts.size() : (m_parts.size() + 1) / 2;
        returnNextPart();
    });
}

void AppSource::returnNextPart()
{
    SharedPart part;
    if (!m_parts.empty()) {
        part = m_parts.front();
        m_parts.pop_front();
        --m_analyzed;
        const EntryBatch &keys = part->keys;
        m_room = {m_room.rows + keys.size(), m_room.bytes + keys.byteSize()};
        if (!keys.isEmpty())
            m_ranges = m_ranges.within(KeyRange::from(successorOf(keys.key(keys.size() - 1).toByteArray())));
    }
    std::exchange(m_asked, std::nullopt)->finish(part);
}

} // namespace etcdscope
