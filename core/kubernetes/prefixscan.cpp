// SPDX-License-Identifier: Apache-2.0
#include "core/kubernetes/prefixscan.h"

#include "core/base/error.h"
#include "core/base/result.h"
#include "core/keys/index/keyindex.h"
#include "core/store/keystore.h"
#include "core/store/listedpage.h"
#include "core/values/content/kubernetesobject.h"
#include "core/values/kubernetes/knownkeys.h"
#include "core/values/kubernetes/objectkey.h"
#include "core/values/kubernetes/resourcepath.h"
#include "core/values/kubernetes/storedobject.h"
#include "core/values/kubernetes/valuemarks.h"

#include <QByteArray>
#include <QHash>
#include <QObject>
#include <QPointer>
#include <QSet>

#include <algorithm>
#include <deque>
#include <optional>
#include <utility>

namespace etcdscope {

namespace {

constexpr qsizetype namesInPage = 64;
// The limits of one scan: pages of key names, and values read that reveal no prefix. Few pages are read from
// the server, because etcd counts all keys in the range for each page, which is slow.
constexpr int maxStorePages = 48;
constexpr int maxIndexPages = 2'000;
constexpr int maxVainChecks = 32;
constexpr qint64 maxVainTime = 5'000; // stop after this many ms of transferring values that reveal no prefix
constexpr int maxChecksOfPrefix = 3;
constexpr int maxScannedLevels = 5;
constexpr qsizetype maxFoundPrefixes = 2'000;

/// The prefix of `key` that covers `level` folders: "/a/b/" for "/a/b/cde" at level 2. If the key has too few
/// folders, each missing level adds one byte of its name: "/a/b/c" at level 3.
QByteArray skippedPart(const QByteArray &key, int level)
{
    qsizetype end = 0;
    for (; level > 0; --level) {
        const qsizetype next = key.indexOf('/', end + 1);
        if (next < 0)
            return key.left(end + 1 + level);
        end = next;
    }
    return key.left(end + 1);
}

/// Whether the value is CBOR of the built-in object that its key names. Unlike JSON, CBOR is accepted without
/// a uid, because nobody writes manifests in CBOR.
bool isCborMatchingKey(QByteArrayView key, const QByteArray &value, const QByteArray &prefix)
{
    const std::optional<ResourcePath> path = ResourcePath::below(prefix, key);
    if (!path || !path->builtIn || !value.startsWith(kubernetesCborMagic))
        return false;
    const ObjectHead head = examineObject(value);
    return QByteArrayView(head.kind) == path->kind() && QByteArrayView(head.name) == path->name &&
           QByteArrayView(head.nameSpace) == path->nameSpace;
}

/// The prefix of the API server that has stored this value; empty if it is not a stored object. An encrypted
/// or damaged object cannot be compared with its key, so `candidate` is returned for it.
QByteArray prefixShownBy(QByteArrayView key, const QByteArray &value, const QByteArray &candidate)
{
    const std::optional<StoredObject> object = storedObject(value);
    if (object ? object->isDamaged || !object->provider.isEmpty() : isCborMatchingKey(key, value, candidate))
        return candidate;
    const std::optional<ResourcePath> path = pathOfObject(key, value);
    return path ? path->prefix.toByteArray() : QByteArray();
}

bool overlapsAnyPrefix(const QByteArray &prefix, const QByteArrayList &known)
{
    return std::ranges::any_of(
        known, [&](const QByteArray &one) { return one.startsWith(prefix) || prefix.startsWith(one); });
}

/// One run of scanForPrefixes(). It deletes itself when its call has ended.
class PrefixScan final : public QObject
{
public:
    PrefixScan(KeyStore &store, const KeyIndex *index, const KeyRanges &ranges)
        : QObject(&store)
        , m_store(store)
        , m_index(index)
        , m_ranges(ranges)
        , m_pagesLeft(index ? maxIndexPages : maxStorePages)
    {
        // Queue "/registry/namespaces/" first, so that "/registry/" wins over a prefix nested in it. Queue
        // the usual prefixes next, so that the page limit cannot hide them.
        queueRange(KeyRange::prefix(namespacesOf(defaultApiServerPrefix)), maxScannedLevels);
        for (const QByteArray &usual : usualApiServerPrefixes())
            queueRange(KeyRange::prefix(usual), 2);
        queueRange(KeyRange::prefix("/"), 1);
    }

    [[nodiscard]] Call<QByteArrayList> start()
    {
        // Delete at once, not with deleteLater(), because the store may be destroyed right after the cancel.
        m_promise.onCancel([self = QPointer(this)] { delete self.data(); });
        scanNextRange();
        return m_promise.call();
    }

private:
    struct Part
    {
        KeyRange range;
        int level = 1; ///< after one page of a folder at this depth, the scan skips the rest of it
    };

    void queueRange(const KeyRange &wanted, int level)
    {
        for (const KeyRange &range : m_ranges.within(wanted))
            m_parts.push_back({range, level});
    }

    void end(Result<QByteArrayList> result)
    {
        deleteLater();
        m_promise.finish(std::move(result));
    }

    void scanNextRange()
    {
        while (!m_parts.empty() && m_pagesLeft > 0 && m_checksLeft > 0 && m_found.size() < maxFoundPrefixes) {
            Part part = std::move(m_parts.front());
            m_parts.pop_front();
            if (const qsizetype known = indexOfFoundPrefix(part.range.begin); known >= 0)
                part.range = part.range.startingAt(prefixSuccessor(m_found[known]));
            if (part.range.isEmpty())
                continue;
            --m_pagesLeft;
            m_reading = namesIn(part.range);
            m_reading.then(this, [this, part](const Result<ListedPage> &page) {
                page ? findCandidateInPage(part, *page) : failUnlessDenied(page.error());
            });
            return;
        }
        std::sort(m_found.begin(), m_found.end());
        if (m_found.isEmpty() && m_refusal)
            return end(*m_refusal);
        end(m_found);
    }

    /// Ends the scan, unless the read was denied: the user may still be allowed to read another range.
    void failUnlessDenied(const Error &error)
    {
        if (error.kind != ErrorKind::PermissionDenied)
            return end(error);
        m_refusal = error;
        scanNextRange();
    }

    [[nodiscard]] qsizetype indexOfFoundPrefix(QByteArrayView key) const
    {
        for (qsizetype i = 0; i < m_found.size(); ++i) {
            if (key.startsWith(m_found[i]))
                return i;
        }
        return -1;
    }

    [[nodiscard]] Call<ListedPage> namesIn(const KeyRange &range)
    {
        if (!m_index)
            return listPage(m_store, {.range = range, .limit = namesInPage, .keysOnly = true}, this);
        ListedPage page;
        m_index->visit(range.begin, [&](QByteArrayView key, const KeyIndex::Row &) {
            if (!range.contains(key))
                return false;
            page.more = page.entries.size() == namesInPage;
            if (!page.more)
                page.entries.append(key, {}, {});
            return !page.more;
        });
        return answered<ListedPage>(std::move(page));
    }

    void findCandidateInPage(const Part &part, const ListedPage &page)
    {
        for (qsizetype i = 0; i < page.entries.size(); ++i) {
            const QByteArray key = page.entries.key(i).toByteArray();
            const std::optional<ResourcePath> path = ResourcePath::guessed(key);
            if (!path)
                continue;
            if (indexOfFoundPrefix(key) >= 0) {
                m_parts.push_front({part.range.startingAt(key), part.level});
                ++m_pagesLeft;
                return scanNextRange();
            }
            const QByteArray candidate = path->prefix.toByteArray();
            if (m_checks.value(candidate) < maxChecksOfPrefix &&
                !m_checkedFolders.contains(path->folderKey())) {
                m_checkedFolders.insert(path->folderKey());
                m_parts.push_front({part.range.startingAt(successorOf(key)), part.level});
                return verifyCandidate(candidate, key);
            }
        }
        if (page.more && !page.entries.isEmpty())
            skipRestOfFolder(page.entries.key(page.entries.size() - 1).toByteArray(), part);
        scanNextRange();
    }

    /// The page ended at `last`. Queues the keys after its folder, and that folder's rest one level deeper.
    void skipRestOfFolder(const QByteArray &last, const Part &part)
    {
        const QByteArray skipped = skippedPart(last, part.level);
        const Part behind{part.range.startingAt(prefixSuccessor(skipped)), part.level};
        m_parts.insert(part.level == 1 ? m_parts.begin() : m_parts.end(), behind);
        if (part.level == maxScannedLevels)
            return;
        const KeyRanges rest(part.range.startingAt(successorOf(last)));
        for (const KeyRange &range : rest.within(KeyRange::prefix(skipped)))
            m_parts.push_back({range, part.level + 1});
    }

    /// Reads a value to confirm the prefix `candidate`. Tries a Namespace before `key`, because a Namespace
    /// is small, while a cluster's first key is a CRD of up to a megabyte.
    void verifyCandidate(const QByteArray &candidate, const QByteArray &key)
    {
        const KeyRanges namespaces = m_ranges.within(KeyRange::prefix(candidate + namespaceObjectFolder));
        if (m_checks[candidate]++ > 0 || namespaces.isEmpty() || namespaces.contains(key))
            return verifyByFirstValueIn(KeyRange::single(key), candidate, {});
        verifyByFirstValueIn(namespaces.front(), candidate, key);
    }

    void verifyByFirstValueIn(const KeyRange &range, const QByteArray &candidate, const QByteArray &nextKey)
    {
        m_reading = listPage(m_store, {.range = range, .limit = 1}, this);
        m_reading.then(this, [this, candidate, nextKey](const Result<ListedPage> &page) {
            if (!page && (page.error().kind != ErrorKind::PermissionDenied || nextKey.isEmpty()))
                return failUnlessDenied(page.error());
            const QByteArray prefix =
                page && !page->entries.isEmpty()
                    ? prefixShownBy(page->entries.key(0), page->entries.value(0).toByteArray(), candidate)
                    : QByteArray();
            if (prefix.isEmpty() && page)
                m_vainBytes += page->entries.byteSize();
            if (prefix.isEmpty() && !nextKey.isEmpty())
                return verifyByFirstValueIn(KeyRange::single(nextKey), candidate, {});
            if (prefix.isEmpty() || overlapsAnyPrefix(prefix, m_found)) {
                m_checksLeft =
                    m_store.linkSpeed().millisecondsFor(m_vainBytes) > maxVainTime ? 0 : m_checksLeft - 1;
            } else {
                m_found += prefix;
                ++m_pagesLeft;
            }
            scanNextRange();
        });
    }

    KeyStore &m_store;
    const KeyIndex *const m_index;
    const KeyRanges m_ranges;
    std::deque<Part> m_parts;
    int m_pagesLeft;
    int m_checksLeft = maxVainChecks;
    qint64 m_vainBytes = 0;
    QHash<QByteArray, int> m_checks; // how often each candidate prefix was checked
    QSet<QByteArray> m_checkedFolders;
    QByteArrayList m_found;
    std::optional<Error> m_refusal;
    Call<ListedPage> m_reading;
    Promise<QByteArrayList> m_promise;
};

} // namespace

Call<QByteArrayList> scanForPrefixes(KeyStore &store, const KeyIndex *index, const KeyRanges &ranges)
{
    if (!store.features().pages) // This is the v2 API, which Kubernetes has not supported since 1.13.
        return answered<QByteArrayList>(QByteArrayList());
    return (new PrefixScan(store, index, ranges))->start();
}

QByteArrayList withPrefixesIn(const EntryBatch &keys, QByteArrayList prefixes)
{
    for (qsizetype i = 0; i < keys.size(); ++i) {
        if (!beginsLikeObject(keys.value(i)) || ResourcePath::belowAny(prefixes, keys.key(i)))
            continue;
        const std::optional<ResourcePath> path = ResourcePath::guessed(keys.key(i));
        const QByteArray prefix = prefixShownBy(keys.key(i), keys.value(i).toByteArray(),
                                                path ? path->prefix.toByteArray() : QByteArray());
        if (!prefix.isEmpty() && !overlapsAnyPrefix(prefix, prefixes))
            prefixes += prefix;
    }
    return prefixes;
}

} // namespace etcdscope
