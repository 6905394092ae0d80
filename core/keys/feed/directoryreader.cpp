// SPDX-License-Identifier: Apache-2.0
#include "core/keys/feed/directoryreader.h"

#include "core/keys/index/keyindex.h"
#include "core/keys/index/keytree.h"

#include <algorithm>

namespace etcdscope {

namespace {

constexpr qint64 smallPage = 200; // enough to fill a window, little to throw away
constexpr qint64 largeDirectoryPage = 4'000;
constexpr qint64 smallRest = 1'000;
constexpr qint64 costlyCount = 100'000; // keys; counting them takes as long as some round trips
constexpr size_t mostRests = 4;
constexpr qsizetype keysAtOnce = 1'000; // some 0.5 ms of work

/// What a set has from `key` on.
KeyRanges startingAt(const KeyRanges &ranges, const QByteArray &key)
{
    return ranges.within(KeyRange::from(key));
}

} // namespace

DirectoryReader::DirectoryReader(KeyStore &store, KeyIndex &index, QObject *parent)
    : QObject(parent)
    , m_store(store)
    , m_index(index)
{
    connect(&m_slicer, &Slicer::finished, this, &DirectoryReader::go);
}

DirectoryReader::~DirectoryReader() = default;

void DirectoryReader::read(const QByteArray &prefix, const KeyRanges &scope)
{
    cancel();
    m_prefix = prefix;
    m_scope = scope;
    m_ranges = scope.within(KeyRange::prefix(prefix));
    m_isBegun = false;
    m_refused.reset();
    m_position = {};
    m_pageSize = smallPage;
    m_keysRead = 0;
    m_total = 0;
    m_active = true;
    go();
}

void DirectoryReader::cancel()
{
    m_active = false;
    m_slicer.cancel();
    m_page.cancel();
    m_rests.clear();
}

/// Asks for what comes next, from the event loop at the earliest.
void DirectoryReader::go()
{
    QMetaObject::invokeMethod(
        this,
        [this] {
            if (!m_active || m_page.isActive() || m_slicer.isActive() || m_rests.size() >= mostRests)
                return;
            if (!m_ranges.isEmpty()) {
                askPage();
                return;
            }
            if (const auto own = m_index.findDirectory(m_prefix); own && !m_position.isValid())
                m_index.forgetUnlistedIn(*own); // nothing of it is in the scope any more
            if (m_rests.empty())
                end(std::nullopt);
        },
        Qt::QueuedConnection);
}

/// For example, after `svc009/` with a depth of 6 it ends at `svc00;`, and with a depth of 5 at `svc02`.
KeyRange DirectoryReader::nextRange()
{
    const KeyRange &rest = m_ranges.front();
    for (; m_isBegun && m_total > costlyCount && m_depth > m_prefix.size(); --m_depth) {
        const QByteArray end = prefixSuccessor(prefixSuccessor(QByteArrayView(m_lastName).first(m_depth)));
        if (end > rest.begin && rest.contains(end))
            return KeyRange::span(rest.begin, end);
    }
    return rest;
}

/// All keys of m_asked have come.
void DirectoryReader::passRange()
{
    m_isBegun = m_asked != m_ranges.front();
    m_ranges = m_isBegun ? startingAt(m_ranges, m_asked.end) : m_ranges.without(m_ranges.front());
    go();
}

void DirectoryReader::askPage()
{
    ListQuery query;
    query.range = m_asked = nextRange();
    const StoreFeatures features = m_store.features();
    if (features.pages)
        query.limit = std::min<qint64>(m_pageSize, m_store.pageLimit());
    query.oneLevel = !features.pages;
    if (features.history)
        query.at = m_position;
    query.keysOnly = true;
    m_page = listPage(m_store, query, this).then(this, std::bind_front(&DirectoryReader::pageEnded, this));
}

void DirectoryReader::pageEnded(Result<ListedPage> page)
{
    if (!page) {
        noteRefusal(page.error(), m_ranges.front());
        end(page.error());
        return;
    }
    if (!m_position.isValid())
        m_position = page->position;
    if (!m_store.features().pages) {
        insertLevel(std::move(*page));
        return;
    }
    const EntryBatch &entries = page->entries;
    if (page->more && entries.isEmpty()) {
        end(Error{.kind = ErrorKind::Protocol,
                  .fate = RequestFate::Answered,
                  .detail = QStringLiteral("the server says that there are more keys and sends none")});
        return;
    }
    const bool beginsRange = !std::exchange(m_isBegun, true);
    const bool isFirst = beginsRange && m_total == 0 && m_keysRead == 0;
    if (const auto own = m_index.findDirectory(m_prefix); isFirst && own)
        m_index.forgetUnlistedIn(*own);
    insert(*page);
    if (!m_active)
        return;
    if (beginsRange) {
        m_total += page->total;
        setCount(m_prefix, m_total);
    }
    if (!page->more)
        return passRange();
    const QByteArray last = entries.key(entries.size() - 1).toByteArray();
    const KeyPiece piece = keyPiece(last, m_prefix.size(), m_index.separator());
    const QByteArray before = std::exchange(m_lastName, last.first(piece.end));
    // The next name may differ some bytes later than the last two did. The first name tells nothing yet.
    const qsizetype shared = std::ranges::mismatch(m_lastName, before).in1 - m_lastName.begin();
    m_depth = std::min(m_lastName.size() - piece.isDirectory,
                       beginsRange ? m_prefix.size() + 16 : shared + (piece.isDirectory ? 3 : 1));
    if (piece.isDirectory) {
        leaveOut(last.first(piece.end), last);
        m_pageSize = smallPage;
    } else {
        m_ranges = startingAt(m_ranges, successorOf(last));
        m_pageSize = std::min(4 * m_pageSize, largeDirectoryPage);
    }
    go();
}

/// A level comes whole, however many keys it has.
void DirectoryReader::insertLevel(ListedPage level)
{
    if (level.clusterId != 0)
        m_clusterId = level.clusterId;
    const auto entries = std::make_shared<const EntryBatch>(std::move(level.entries));
    m_slicer.start([this, entries, taken = qsizetype(0)]() mutable {
        if (insertSome(*entries, &taken))
            return true;
        m_ranges = m_ranges.without(m_ranges.front());
        emit progressed();
        return false;
    });
}

/// False when nothing is left.
bool DirectoryReader::insertSome(const EntryBatch &entries, qsizetype *taken)
{
    const qsizetype until = std::min(entries.size(), *taken + keysAtOnce);
    m_index.insertListing(entries, *taken, until);
    m_keysRead += until - *taken;
    for (qsizetype i = *taken; i < until; ++i) {
        const QByteArrayView key = entries.key(i);
        if (entries.at(i).kind != Entry::Kind::Directory || m_ranges.front().begin.startsWith(key) ||
            (m_isRead && m_isRead(key)))
            continue;
        if (const auto directory = m_index.findDirectory(key))
            m_index.setUnread(*directory);
    }
    *taken = until;
    return until < entries.size();
}

/// Goes on behind a directory, of which nothing after `last` was read.
void DirectoryReader::leaveOut(const QByteArray &directory, const QByteArray &last)
{
    auto rest = std::make_unique<Rest>();
    rest->directory = directory;
    rest->last = last;
    rest->ranges = startingAt(m_ranges, successorOf(last)).within(KeyRange::prefix(directory));
    askRest(std::move(rest), true);
    const KeyRange own = m_ranges.front();
    const QByteArray behind = prefixSuccessor(directory);
    m_ranges = behind.isEmpty() ? KeyRanges() : startingAt(m_ranges, behind);
    m_isBegun = !m_ranges.isEmpty() && own.contains(m_ranges.front().begin);
}

void DirectoryReader::askRest(std::unique_ptr<Rest> rest, bool isCount)
{
    rest->asked = isCount ? m_scope.within(KeyRange::prefix(rest->directory)) : rest->ranges;
    rest->part = 0;
    rest->isCount = isCount;
    if (rest->asked.isEmpty())
        return;
    askPart(*rest);
    m_rests.push_back(std::move(rest));
}

void DirectoryReader::askPart(Rest &rest)
{
    ListQuery query;
    query.range = rest.asked[rest.part];
    query.at = m_position;
    query.countOnly = rest.isCount;
    query.keysOnly = true;
    rest.listing =
        listPage(m_store, query, this).then(this, std::bind_front(&DirectoryReader::restEnded, this, &rest));
}

void DirectoryReader::restEnded(Rest *rest, const Result<ListedPage> &part)
{
    if (!part) {
        noteRefusal(part.error(), rest->asked[rest->part]);
        end(part.error());
        return;
    }
    if (rest->isCount) {
        rest->counted += part->total;
        if (QByteArrayView(rest->asked[rest->part].begin) > QByteArrayView(rest->last))
            m_total += part->total; // no page of this range has come
    } else {
        insert(*part);
    }
    const auto at = std::ranges::find_if(m_rests, [rest](const auto &one) { return one.get() == rest; });
    if (!m_active || at == m_rests.end())
        return;
    if (++rest->part < rest->asked.size()) {
        askPart(*rest);
        return;
    }
    std::unique_ptr<Rest> done = std::move(*at);
    m_rests.erase(at);
    if (done->isCount)
        restCounted(std::move(done));
    if (m_active)
        go();
}

void DirectoryReader::restCounted(std::unique_ptr<Rest> rest)
{
    const qint64 left = setCount(rest->directory, rest->counted);
    setCount(m_prefix, m_total); // what is unlisted there now was counted here till now
    if (left > 0 && left <= smallRest)
        askRest(std::move(rest), false);
    emit progressed();
}

void DirectoryReader::noteRefusal(const Error &error, const KeyRange &asked)
{
    if (const KeyRange *whole = m_scope.find(asked.begin); whole && error.kind == ErrorKind::PermissionDenied)
        m_refused = *whole;
}

/// The store has `count` keys in a directory: what the index lacks of them is unlisted. Returns how many.
qint64 DirectoryReader::setCount(const QByteArray &prefix, qint64 count)
{
    const auto directory = m_index.findDirectory(prefix);
    if (!directory)
        return 0;
    const qint64 here = m_index.keyCount(*directory) - m_index.unlistedCount(*directory);
    m_index.setUnlisted(*directory, std::max<qint64>(0, count - here), m_position.value);
    return std::max<qint64>(0, count - here);
}

void DirectoryReader::insert(const ListedPage &page)
{
    if (page.clusterId != 0)
        m_clusterId = page.clusterId;
    m_index.insertListing(page.entries, 0, page.entries.size());
    m_keysRead += page.entries.size();
    emit progressed();
}

void DirectoryReader::end(const std::optional<Error> &error)
{
    cancel();
    if (!error) {
        if (const auto directory = m_index.findDirectory(m_prefix))
            m_index.setUnlisted(*directory, 0, m_position.value);
    }
    emit finished(error);
}

} // namespace etcdscope
