// SPDX-License-Identifier: Apache-2.0
#include "core/client/snapshot/boltsalvager.h"

#include <QByteArray>

#include <algorithm>
#include <array>
#include <cstring>
#include <utility>

namespace etcdscope {

namespace {

using PageDamage = BoltSalvager::Damage;

constexpr qint64 sectorSize = 512;

/// `bytes` must not be longer than one sector.
bool areZeros(QByteArrayView bytes)
{
    static constexpr std::array<char, sectorSize> zeros{};
    return bytes.isEmpty() ||
           (bytes.front() == '\0' && std::memcmp(bytes.data(), zeros.data(), size_t(bytes.size())) == 0);
}

QByteArrayView clipped(QByteArrayView bytes, qint64 begin, qint64 end)
{
    begin = std::clamp<qint64>(begin, 0, bytes.size());
    return bytes.sliced(begin, std::clamp<qint64>(end, begin, bytes.size()) - begin);
}

/// Classifies a bad page header or element: Lost if `bytes` are cut off or all zeros, otherwise Changed.
PageDamage damageOf(QByteArrayView bytes, const char *what, qint64 offset)
{
    const bool isLost = bytes.size() < bolt::elementSize || areZeros(bytes);
    return {isLost ? PageDamage::Kind::Lost : PageDamage::Kind::Changed, what, offset};
}

bool isPageHead(std::optional<QByteArrayView> head, quint64 id)
{
    if (!head || bolt::numberAt<quint64>(*head, 0) != id)
        return false;
    const auto flags = bolt::numberAt<quint16>(*head, 8);
    return flags == bolt::leafFlag || flags == bolt::branchFlag;
}

qint64 extentOf(QByteArrayView head, qint64 pageSize)
{
    return (qint64(bolt::numberAt<quint32>(head, 12)) + 1) * pageSize;
}

/// Fills `leaf.items`. `extent` is the page's full size. `leaf.bytes` may be shorter, but has the header.
void readItems(BoltSalvager::Leaf &leaf, qint64 extent)
{
    const QByteArrayView page = leaf.bytes;
    const qint64 elementsEnd = bolt::pageHeadSize + bolt::elementSize * bolt::numberAt<quint16>(page, 10);
    const auto note = [&leaf](const PageDamage &damage) { leaf.damage = leaf.damage.value_or(damage); };
    qint64 formerEnd = elementsEnd;
    for (qint64 at = bolt::pageHeadSize; at < elementsEnd; at += bolt::elementSize) {
        const QByteArrayView element = clipped(page, at, at + bolt::elementSize);
        if (element.size() < bolt::elementSize) {
            note({page.size() < extent ? PageDamage::Kind::Lost : PageDamage::Kind::Changed,
                  "a page has more items than room", leaf.offset});
            return;
        }
        const auto flags = bolt::numberAt<quint32>(element, 0);
        const qint64 keyBegin = at + bolt::numberAt<quint32>(element, 4);
        const qint64 valueBegin = keyBegin + bolt::numberAt<quint32>(element, 8);
        const qint64 end = valueBegin + bolt::numberAt<quint32>(element, 12);
        const bool isBucket = flags == bolt::bucketFlag;
        const bool isInBounds = keyBegin >= formerEnd && valueBegin > keyBegin && end <= extent;
        const bool isValidBucket = isBucket && end - valueBegin >= bolt::bucketHeadSize;
        const bool fits = isInBounds && (flags == 0 || isValidBucket);
        if (!fits || keyBegin != formerEnd)
            note(damageOf(element, "an item lies outside of its place", leaf.offset + at));
        if (!fits)
            continue;
        if (end > page.size()) {
            note({PageDamage::Kind::Lost, "a page is cut off", leaf.offset});
            return;
        }
        formerEnd = end;
        BoltReader::Item &item = leaf.items.emplace_back();
        item.key = page.sliced(keyBegin, valueBegin - keyBegin);
        item.value = page.sliced(valueBegin, end - valueBegin);
        item.valueOffset = leaf.offset + valueBegin;
        if (isBucket)
            item.bucket = {.rootPage = bolt::numberAt<quint64>(item.value, 0),
                           .offset = item.valueOffset + bolt::bucketHeadSize,
                           .size = item.value.size() - bolt::bucketHeadSize};
    }
    if (!areZeros(clipped(page, formerEnd, formerEnd + bolt::elementSize)))
        note({PageDamage::Kind::Changed, "bytes follow the last item of a page", leaf.offset});
    if (leaf.firstKey.isEmpty() || (!leaf.items.empty() && leaf.items.front().key == leaf.firstKey))
        return;
    const bool isZeroed = !leaf.items.empty() && leaf.zeroedBytesOf(leaf.items.front().key) > 0;
    note({isZeroed ? PageDamage::Kind::Lost : PageDamage::Kind::Misplaced,
          "a page does not begin as its branch says", leaf.offset});
}

/// Truncates the leaf at an overflow page that begins with a page header. An overflow page has none, so its
/// write was lost and an older page is still there.
void cutAtOlderPage(BoltSalvager::Leaf &leaf, qint64 pageSize)
{
    for (qint64 at = pageSize; at + bolt::pageHeadSize <= leaf.bytes.size(); at += pageSize) {
        if (isPageHead(leaf.bytes.sliced(at), quint64((leaf.offset + at) / pageSize))) {
            leaf.bytes = leaf.bytes.first(at);
            leaf.damage = {PageDamage::Kind::Misplaced, "a page lies inside another", leaf.offset + at};
        }
    }
}

struct WaitingPage
{
    quint64 id = 0;
    QByteArray firstKey = {};
    std::optional<PageDamage> damage = {}; ///< if set, this damage is reported, and no page is read
};

/// Pushes a branch's children onto the stack `waiting`, the first on top. `branch.bytes` has the header.
void addChildren(const BoltSalvager::Leaf &branch, qint64 extent, std::vector<WaitingPage> &waiting)
{
    const QByteArrayView page = branch.bytes;
    const auto before = qsizetype(waiting.size());
    const qint64 elementsEnd = bolt::pageHeadSize + bolt::elementSize * bolt::numberAt<quint16>(page, 10);
    std::optional<PageDamage> flaw; // damage to the branch's keys; all children are still visited
    qint64 formerEnd = elementsEnd;
    if (elementsEnd == bolt::pageHeadSize || elementsEnd > extent) {
        const PageDamage damage{.what = "a branch has no children, or more than room",
                                .offset = branch.offset};
        waiting.push_back({.damage = damage});
        return;
    }
    for (qint64 at = bolt::pageHeadSize; at < elementsEnd; at += bolt::elementSize) {
        const QByteArrayView element = clipped(page, at, at + bolt::elementSize);
        if (element.size() < bolt::elementSize || areZeros(element)) {
            if (qsizetype(waiting.size()) == before || !waiting.back().damage)
                waiting.push_back({.damage = damageOf(element, "a part of a branch is lost", branch.offset)});
            continue;
        }
        const qint64 begin = at + bolt::numberAt<quint32>(element, 0);
        const qint64 end = begin + bolt::numberAt<quint32>(element, 4);
        const bool followsChild = qsizetype(waiting.size()) == before || !waiting.back().damage;
        WaitingPage &child = waiting.emplace_back(WaitingPage{.id = bolt::numberAt<quint64>(element, 8)});
        if (begin == at && end == at) // the element has no key to check the child against
            continue;
        if (begin < formerEnd || end > extent || (followsChild && begin != formerEnd)) {
            flaw = {PageDamage::Kind::Changed, "a key of a branch lies outside of its place", branch.offset};
            continue;
        }
        formerEnd = end;
        const QByteArrayView key = clipped(page, begin, end);
        const qint64 zeroed = end - begin - key.size() + branch.zeroedBytesOf(key);
        if (zeroed == 0)
            child.firstKey = key.toByteArray();
        // Up to 8 zeroed bytes are not damage, because a revision key often ends with 8 zeros.
        else if (zeroed > 8 && !flaw)
            flaw = {PageDamage::Kind::Lost, "keys of a branch are lost", branch.offset, false};
    }
    WaitingPage &first = waiting[size_t(before)];
    if (first.firstKey.isEmpty())
        first.firstKey = branch.firstKey.toByteArray();
    else if (!branch.firstKey.isEmpty() && branch.firstKey != QByteArrayView(first.firstKey) && !flaw)
        flaw = {PageDamage::Kind::Misplaced, "a page does not begin as its branch says", branch.offset};
    std::reverse(waiting.begin() + before, waiting.end());
    if (flaw)
        waiting.push_back({.damage = flaw});
}

} // namespace

qint64 BoltSalvager::Leaf::zeroedBytesOf(QByteArrayView part) const
{
    if (part.isEmpty())
        return 0;
    const qint64 begin = part.data() - bytes.data();
    qint64 zeroed = 0;
    for (qint64 sector = begin - (offset + begin) % sectorSize; sector < begin + part.size();
         sector += sectorSize) {
        if (areZeros(clipped(bytes, sector, sector + sectorSize)))
            zeroed += clipped(part, sector - begin, sector - begin + sectorSize).size();
    }
    return zeroed;
}

bool BoltSalvager::Leaf::hasAlignedZeros(QByteArrayView part) const
{
    // Zeros that extend this far beyond a sector boundary are not aligned with it. Fewer may be chance.
    constexpr qint64 slack = 3;
    // A shorter run of zeros counts as damage only after text, because binary values often end with zeros.
    constexpr qint64 shortest = 16;
    const qint64 begin = part.data() - bytes.data();
    const auto isOfText = [](char byte) { return uchar(byte) >= '\t'; };
    const auto isZeroSector = [&](qint64 at) {
        return at < part.size() && areZeros(clipped(bytes, begin + at, begin + at + sectorSize));
    };
    for (qint64 at = (sectorSize - (offset + begin) % sectorSize) % sectorSize; at < part.size();
         at += sectorSize) {
        const qint64 first = at;
        while (isZeroSector(at))
            at += sectorSize;
        if (at == first)
            continue;
        const bool isLong = clipped(part, first, at).size() >= shortest;
        const bool beginsAtSector = first == 0 || !areZeros(clipped(part, first - slack, first));
        const bool endsAtSector = at >= part.size() || !areZeros(clipped(part, at, at + slack));
        const auto followsText = [&] {
            return first > 0 && std::ranges::all_of(part.first(first), isOfText);
        };
        if ((isLong || followsText()) && beginsAtSector && endsAtSector)
            return true;
    }
    return false;
}

std::optional<qint64> BoltSalvager::guessPageSize(const RawFile &file)
{
    constexpr qint64 samples = 4'096;
    constexpr qint64 enough = 64;
    constexpr qint64 largestInUse = 65'536;
    FileWindow window(file);
    std::optional<qint64> best;
    qint64 mostFound = 0;
    for (qint64 size = bolt::smallestPage; size <= largestInUse && mostFound < enough; size *= 2) {
        const qint64 pages = file.size() / size;
        qint64 found = 0;
        for (qint64 id = 2; id < pages && found < enough; id += id < samples ? 1 : (pages / samples) | 1)
            found += isPageHead(window.bytes(id * size, bolt::pageHeadSize), quint64(id)) ? 1 : 0;
        if (found > mostFound) {
            mostFound = found;
            best = size;
        }
    }
    return best;
}

BoltSalvager::BoltSalvager(const RawFile &file, const bolt::Meta &meta, BoltReader::Progress progress)
    : m_file(file)
    , m_window(file)
    , m_progress(std::move(progress))
    , m_pageSize(meta.pageSize)
    , m_pages(meta.pages)
    , m_isRead(std::min(m_pages, quint64((file.size() + m_pageSize - 1) / m_pageSize)))
{
}

std::optional<QByteArrayView> BoltSalvager::bytes(qint64 offset, qint64 size)
{
    // Retry once: the first read may have failed only because its read-ahead hit a bad sector elsewhere.
    const std::optional<QByteArrayView> found = m_window.bytes(offset, size);
    return found ? found : m_window.bytes(offset, size);
}

std::optional<PageDamage> BoltSalvager::readPage(quint64 id, QByteArrayView &page)
{
    using enum Damage::Kind;
    if (id < 2 || id >= m_pages)
        return Damage{Changed, "a pointer leads to no page"};
    const qint64 offset = qint64(id) * m_pageSize;
    const qint64 rest = m_file.size() - offset;
    if (rest < bolt::pageHeadSize)
        return Damage{Lost, "a page lies beyond the end of the file", offset};
    if (isRead(id))
        return Damage{Misplaced, "a page is used twice", offset};
    const std::optional<QByteArrayView> head = bytes(offset, std::min(m_pageSize, rest));
    if (!head)
        return Damage{Lost, "the disk does not deliver a page", offset};
    if (!isPageHead(head, id))
        return damageOf(head->first(bolt::pageHeadSize), "a page has a wrong head", offset);
    const qint64 extent = extentOf(*head, m_pageSize);
    const quint64 end = id + quint64(extent / m_pageSize);
    if (end > m_pages || extent > bolt::largestExtent)
        return Damage{Changed, "a page is too long", offset};
    for (quint64 part = id; part < std::min<quint64>(end, m_isRead.size()); ++part) {
        if (m_isRead[part])
            return Damage{Misplaced, "a page is used twice", offset};
        m_isRead[part] = true;
    }
    const std::optional<QByteArrayView> whole = bytes(offset, std::min(extent, rest));
    if (!whole)
        return Damage{Lost, "the disk does not deliver a page", offset};
    page = *whole;
    m_bytesRead += page.size();
    return std::nullopt;
}

bool BoltSalvager::walk(const BoltReader::Bucket &bucket, const Visitor &visit)
{
    Leaf leaf;
    if (bucket.rootPage == 0) {
        leaf.offset = bucket.offset;
        leaf.bytes = bytes(bucket.offset, bucket.size).value_or(QByteArrayView());
        if (leaf.bytes.size() >= bolt::pageHeadSize &&
            bolt::numberAt<quint16>(leaf.bytes, 8) == bolt::leafFlag)
            readItems(leaf, bucket.size);
        else
            leaf.damage =
                damageOf(clipped(leaf.bytes, 0, bolt::pageHeadSize), "a bucket has no page", bucket.offset);
        visit(leaf);
        return m_progress(m_bytesRead);
    }
    std::vector<WaitingPage> waiting{{.id = bucket.rootPage}}; // a stack; the last page is read next
    while (!waiting.empty()) {
        const WaitingPage next = std::move(waiting.back());
        waiting.pop_back();
        leaf.items.clear();
        leaf.bytes = {};
        leaf.firstKey = next.firstKey;
        leaf.damage = next.damage ? next.damage : readPage(next.id, leaf.bytes);
        leaf.offset = leaf.damage ? leaf.damage->offset : qint64(next.id) * m_pageSize;
        if (!m_progress(m_bytesRead))
            return false;
        if (!leaf.damage && bolt::numberAt<quint16>(leaf.bytes, 8) == bolt::branchFlag) {
            addChildren(leaf, extentOf(leaf.bytes, m_pageSize), waiting);
            continue;
        }
        if (!leaf.damage) {
            cutAtOlderPage(leaf, m_pageSize);
            readItems(leaf, extentOf(leaf.bytes, m_pageSize));
        }
        visit(leaf);
    }
    return true;
}

bool BoltSalvager::isFreeListValid(quint64 id)
{
    std::vector<bool> isTaken = m_isRead;
    const auto take = [&isTaken](quint64 page) {
        if (page < 2 || page >= isTaken.size() || isTaken[page])
            return false;
        isTaken[page] = true;
        return true;
    };
    const auto head = take(id) ? bytes(qint64(id) * m_pageSize, bolt::pageHeadSize) : std::nullopt;
    if (!head || bolt::numberAt<quint64>(*head, 0) != id ||
        bolt::numberAt<quint16>(*head, 8) != bolt::freeListFlag)
        return false;
    const qint64 extent = extentOf(*head, m_pageSize);
    const auto page = extent <= bolt::largestExtent ? bytes(qint64(id) * m_pageSize, extent) : std::nullopt;
    if (!page)
        return false;
    for (qint64 overflow = 1; overflow < extent / m_pageSize; ++overflow) {
        if (!take(id + quint64(overflow)))
            return false;
    }
    qint64 at = bolt::pageHeadSize;
    quint64 count = bolt::numberAt<quint16>(*page, 10);
    if (count == 0xffff) { // the count overflowed its 16 bits, so bbolt stores it in the first element
        count = bolt::numberAt<quint64>(*page, at);
        at += 8;
    }
    for (; count > 0; --count, at += 8) {
        if (at + 8 > extent || !take(bolt::numberAt<quint64>(*page, at)))
            return false;
    }
    return true;
}

bool BoltSalvager::walkUnreferencedLeaves(const Visitor &visit)
{
    Leaf leaf;
    for (quint64 id = 2; qint64(id) * m_pageSize < m_file.size(); ++id) {
        leaf.offset = qint64(id) * m_pageSize;
        if (!m_progress(leaf.offset))
            return false;
        const auto head = isRead(id) ? std::nullopt : bytes(leaf.offset, bolt::pageHeadSize);
        if (!isPageHead(head, id) || bolt::numberAt<quint16>(*head, 8) != bolt::leafFlag)
            continue;
        // bbolt may have reused the overflow pages of a freed page, and then the page ends early. So read it
        // in growing pieces up to the next page header, whatever length it claims.
        const qint64 extent = extentOf(*head, m_pageSize);
        const qint64 most = std::min({extent, bolt::largestExtent, m_file.size() - leaf.offset});
        std::optional<QByteArrayView> page = bytes(leaf.offset, std::min(most, 16 * m_pageSize));
        qint64 size = m_pageSize;
        for (; page && size + bolt::pageHeadSize <= most && !isRead(id + 1); size += m_pageSize, ++id) {
            if (size == page->size())
                page = bytes(leaf.offset, std::min(most, 4 * size));
            if (!page || isPageHead(page->sliced(size), id + 1))
                break;
        }
        if (!page)
            continue;
        leaf.bytes = page->first(std::min(size, most));
        leaf.items.clear();
        leaf.damage.reset();
        readItems(leaf, extent);
        visit(leaf);
    }
    return true;
}

} // namespace etcdscope
