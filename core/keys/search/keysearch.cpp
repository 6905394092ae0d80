// SPDX-License-Identifier: Apache-2.0
#include "core/keys/search/keysearch.h"

#include "core/base/printable.h"
#include "core/keys/index/keyindex.h"

#include <QPointer>
#include <QRegularExpression>

#include <algorithm>
#include <cctype>
#include <string>
#include <string_view>
#include <utility>

namespace etcdscope {

namespace {

// A step takes some hundred microseconds.
constexpr int workAStep = 4'000;
constexpr int substringWork = 2;
constexpr int fuzzyWork = 4;
constexpr int expressionWork = 20;
constexpr int undecidedWork = 4'000;

constexpr qint64 mostUndecided = 1'000;
constexpr int publishInterval = 25; // milliseconds
constexpr int rankedInterval = 200; // sorting and showing a changed order is dearer
constexpr int emptyInterval = 100;  // painting the mere progress would delay the first hits
constexpr qint64 shortestPause = 300;
constexpr qint64 longestBreak = 10'000;

int workOf(KeyPattern::Kind kind)
{
    switch (kind) {
    case KeyPattern::Kind::Substring:
        return substringWork;
    case KeyPattern::Kind::Fuzzy:
    case KeyPattern::Kind::Wildcard:
    case KeyPattern::Kind::Words:
        return fuzzyWork;
    case KeyPattern::Kind::RegularExpression:
        break;
    }
    return expressionWork;
}

/// One bit for each kind of byte, the same for both cases of a letter. A text cannot contain another one that
/// has a bit more, and most keys are ruled out by that faster than by a search.
quint32 kindsOfBytes(QByteArrayView bytes)
{
    quint32 kinds = 0;
    for (const char byte : bytes)
        kinds |= 1U << (uchar(byte) % 32U);
    return kinds;
}

/// The ASCII texts that every match of a pattern or of words contains, in lower case.
QByteArrayList requiredTexts(const KeyPattern &pattern)
{
    static const QRegularExpression wildcard(QStringLiteral("[*?]"));
    const QStringList parts = pattern.kind == KeyPattern::Kind::Words ? pattern.words()
                              : pattern.kind == KeyPattern::Kind::Wildcard
                                  ? pattern.text.split(wildcard, Qt::SkipEmptyParts)
                                  : QStringList();
    QByteArrayList texts;
    for (const QString &part : parts) {
        const QByteArray bytes = fromPrintable(part);
        if (std::ranges::all_of(bytes, [](char byte) { return uchar(byte) < 0x80; }))
            texts += bytes.toLower();
    }
    return texts;
}

/// Rules out most keys for a pattern or for words without reading their folder again. A required text that
/// the folder lacks has to end in the key's own name.
class OwnNameFilter
{
public:
    OwnNameFilter(const KeyPattern &pattern, char separator)
        : m_texts(std::isalpha(uchar(separator)) ? QByteArrayList() : requiredTexts(pattern))
        , m_separator(separator)
    {
        setFolder({});
    }

    [[nodiscard]] bool rulesOut(std::string_view folder, QByteArrayView name)
    {
        if (m_texts.isEmpty())
            return false;
        if (m_folder != folder)
            setFolder(folder);
        if (m_needsSeparator && std::ranges::find(name, m_separator) == name.end())
            return true;
        return m_neededKinds != 0 && (m_neededKinds & ~kindsOfBytes(name)) != 0;
    }

private:
    void setFolder(std::string_view folder)
    {
        m_folder = folder;
        const QByteArray lowerFolder = QByteArray(folder.data(), std::ssize(folder)).toLower();
        m_neededKinds = 0;
        m_needsSeparator = false;
        for (const QByteArray &text : m_texts) {
            if (lowerFolder.contains(text))
                continue;
            const qsizetype nameBegin = text.lastIndexOf(m_separator) + 1;
            m_neededKinds |= kindsOfBytes(QByteArrayView(text).sliced(nameBegin));
            m_needsSeparator |= !lowerFolder.endsWith(QByteArrayView(text).first(nameBegin));
        }
    }

    const QByteArrayList m_texts;
    const char m_separator;
    std::string m_folder;
    quint32 m_neededKinds = 0;
    bool m_needsSeparator = false;
};

/// No key before this one fits a pattern that begins with a letter. That skips all keys that begin with "/".
QByteArray firstCandidate(const KeyMatcher &matcher)
{
    const QByteArray first = matcher.literalPrefix().left(1).toUpper();
    const bool isLetter = first >= "A" && first <= "Z";
    return matcher.pattern().kind == KeyPattern::Kind::Wildcard && isLetter ? first : QByteArray();
}

} // namespace

KeySearch::KeySearch(KeyIndex &index, QObject *parent)
    : QObject(parent)
    , m_index(index)
    , m_slicer(this)
    , m_again(this)
    , m_found(mostHits)
{
    connect(&m_slicer, &Slicer::finished, this, &KeySearch::finishPass);
    m_again.setSingleShot(true);
    connect(&m_again, &QTimer::timeout, this, &KeySearch::startPass);
}

void KeySearch::start(KeyMatcher matcher)
{
    m_again.stop();
    m_slicer.cancel();
    // One more typed letter cannot match a key that the shorter text did not match. That knowledge outlasts a
    // search for a pattern or for words, because each keystroke tries the exact text first.
    if (matcher.narrows(matcher) && !matcher.narrows(std::exchange(m_missed, matcher)))
        m_misses = {};
    m_matcher = std::move(matcher);
    m_hits.clear();
    m_found.clear();
    m_counts = {};
    m_firstPass = !m_matcher.isEmpty();
    m_isCatchingUp = false;
    if (m_firstPass)
        startPass();
}

void KeySearch::startPass()
{
    if (m_keySet != m_index.keySet())
        m_misses = {};
    const Misses skipped = m_matcher.narrows(m_missed) ? m_misses : Misses{firstCandidate(m_matcher)};
    m_next = skipped.end;
    m_found.clear();
    m_counting = {.searched = skipped.count};
    m_keySet = m_index.keySet();
    m_cost = 0;
    m_sincePublished.start();
    m_slicer.start([this] { return step(); });
}

bool KeySearch::step()
{
    QElapsedTimer clock;
    clock.start();
    const int work = workOf(m_matcher.pattern().kind);
    const bool isRanked = m_matcher.isRanked();
    int left = workAStep;
    bool atEnd = true;
    // After a miss, the folder's name cannot contain the substring. So the other keys in that folder are
    // only searched where a match would reach into their own names, which takes a separator in the text.
    const bool comparesBytes = m_matcher.narrows(m_matcher);
    const QByteArray wanted = m_matcher.literalPrefix().toLower();
    const qsizetype reach = wanted.lastIndexOf(QByteArray(1, m_index.separator()).toLower()) + 1;
    const quint32 wantedKinds = kindsOfBytes(wanted);
    std::string missedFolder;
    OwnNameFilter filter(m_matcher.pattern(), m_index.separator());
    m_index.visit(m_next, [&](QByteArrayView key, const KeyIndex::Row &row) {
        if (left <= 0) {
            m_next = key.toByteArray();
            atEnd = false;
            return false;
        }
        left -= work;
        ++m_counting.searched;
        int score = 0;
        const std::string_view folder(key.data(), size_t(key.size() - row.label.size()));
        if (filter.rulesOut(folder, row.label))
            return true;
        const bool isNeighbour = comparesBytes && folder == missedFolder;
        const qsizetype skipped = isNeighbour ? std::max<qsizetype>(std::ssize(folder) - reach, 0) : 0;
        if (isNeighbour && (wantedKinds & ~kindsOfBytes(key.sliced(skipped))) != 0)
            return true;
        switch (m_matcher.match(key.sliced(skipped), &score)) {
        case KeyMatcher::Answer::No:
            if (comparesBytes && !isNeighbour)
                missedFolder = folder;
            break;
        case KeyMatcher::Answer::Yes:
            if (isRanked)
                m_found.addRanked(key, score);
            else
                m_found.add(key);
            break;
        case KeyMatcher::Answer::Undecided:
            ++m_counting.undecided;
            left -= undecidedWork;
            break;
        }
        return true;
    });
    if (comparesBytes && !atEnd && m_found.count() == 0)
        m_misses = {m_next, m_counting.searched};
    if (atEnd && !firstCandidate(m_matcher).isEmpty())
        m_counting.searched = m_index.keyCount();
    m_cost += clock.nsecsElapsed();
    if (!atEnd && m_counting.undecided >= mostUndecided) {
        m_counting.gaveUp = true;
        return false;
    }
    const bool isFirst = m_counts.searched == 0;
    const bool hasFirstHits = !isRanked && m_hits.empty() && m_found.count() > 0;
    const int interval = m_found.count() == 0   ? emptyInterval
                         : isRanked && !isFirst ? rankedInterval
                                                : publishInterval;
    if (m_firstPass && !atEnd && (hasFirstHits || m_sincePublished.elapsed() >= interval))
        publish(); // may start another search, or destroy this one
    return !atEnd;
}

void KeySearch::publish()
{
    m_counting.matches = m_found.count();
    m_counts = m_counting;
    const std::vector<KeyHit> &best = m_found.best();
    if (!m_firstPass || m_matcher.isRanked())
        m_hits = best;
    else // in byte order: what was found since is behind
        m_hits.insert(m_hits.end(), best.begin() + qsizetype(m_hits.size()), best.end());
    m_sincePublished.start();
    emit progressed();
}

void KeySearch::finishPass()
{
    m_firstPass = false;
    m_isCatchingUp = m_isCatchingUp && m_keySet < m_wantedKeySet;
    const QPointer<KeySearch> alive(this);
    publish();
    if (alive)
        keysChanged();
}

void KeySearch::keysChanged()
{
    if (m_matcher.isEmpty() || m_slicer.isActive() || m_again.isActive() || m_keySet == m_index.keySet())
        return;
    const qint64 pause = std::clamp(4 * m_cost / 1'000'000, shortestPause, longestBreak);
    m_again.start(m_isCatchingUp ? 0 : int(pause));
}

void KeySearch::catchUp()
{
    m_wantedKeySet = m_index.keySet();
    m_isCatchingUp = !m_matcher.isEmpty() && (m_slicer.isActive() || m_keySet != m_wantedKeySet);
    m_again.stop();
    keysChanged();
}

} // namespace etcdscope
