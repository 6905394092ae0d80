// SPDX-License-Identifier: Apache-2.0
// What a search over a million loaded keys costs: when the first hits are there, when all are, and how long
// the event loop was away, at rest and while 2,000 changes a second come in. Then the same keys in a
// KeyBrowser: keystrokes until their results are painted, and sorting. One JSON object a line.
#include "core/base/async/heartbeat.h"
#include "core/connections/profiles/environment.h"
#include "core/edit/writes/keyspace.h"
#include "core/keys/index/keyindex.h"
#include "core/keys/search/keysearch.h"
#include "core/keys/search/similarnames.h"
#include "core/keys/search/wordsearch.h"
#include "core/models/searchresults.h"
#include "tests/bench/benchsupport.h"
#include "tests/ui/keys/memorykeystore.h"
#include "ui/keys/browser/keybrowser.h"
#include "ui/keys/browser/results/resulttable.h"

#include <QApplication>
#include <QElapsedTimer>
#include <QEventLoop>
#include <QLineEdit>
#include <QRandomGenerator>
#include <QTimer>

#include <algorithm>
#include <cstdio>
#include <functional>
#include <memory>

using namespace etcdscope;

namespace {

constexpr int million = 1'000'000;

QByteArray keyOf(int number)
{
    char key[64];
    const int size = std::snprintf(key, sizeof key, "/app/svc%03d/inst%03d/key%06d", number / 10'000,
                                   number / 100 % 100, number % 100);
    return {key, size};
}

void load(KeyIndex &index)
{
    constexpr int listed = 3'000;
    for (int from = 0; from < million; from += listed) {
        EntryBatch batch;
        for (int i = from; i < std::min(from + listed, million); ++i)
            batch.append(keyOf(i), {}, {.modRevision = i + 1, .version = 1});
        index.insertListing(batch, 0, batch.size());
    }
}

/// 2,000 changes a second in batches of 20: a third come, a third go, a third change.
class Traffic
{
public:
    explicit Traffic(KeyIndex &index)
    {
        m_timer.setTimerType(Qt::PreciseTimer);
        m_timer.setInterval(10);
        QObject::connect(&m_timer, &QTimer::timeout, &m_timer, [this, &index] {
            EntryBatch changes;
            for (int i = 0; i < 20; ++i) {
                const int number = int(m_random.bounded(million));
                changes.append(i % 3 == 0 ? keyOf(number) + 'n' : keyOf(number), {},
                               {.isDelete = i % 3 == 1, .modRevision = m_revision++, .version = 2});
            }
            index.applyChanges(changes, 0, changes.size());
        });
        m_timer.start();
    }

private:
    QTimer m_timer;
    QRandomGenerator m_random{1};
    qint64 m_revision = million + 1;
};

void measure(KeyIndex &index, const char *name, const KeyPattern &pattern, bool isLive)
{
    KeySearch search(index);
    Heartbeat heartbeat;
    QEventLoop loop;
    QElapsedTimer clock;
    double first = -1;
    QObject::connect(&search, &KeySearch::progressed, &loop, [&] {
        if (first < 0)
            first = double(clock.nsecsElapsed()) / 1e6;
        if (!search.isFirstPass())
            loop.quit();
    });
    heartbeat.start();
    clock.start();
    search.start(KeyMatcher(pattern));
    loop.exec();
    report({{QStringLiteral("bench"), QStringLiteral("search")},
            {QStringLiteral("name"), QLatin1String(name)},
            {QStringLiteral("pattern"), pattern.text},
            {QStringLiteral("changing"), isLive},
            {QStringLiteral("keys"), search.searched()},
            {QStringLiteral("matches"), search.matches()},
            {QStringLiteral("undecided"), search.undecided()},
            {QStringLiteral("first_ms"), first},
            {QStringLiteral("pass_ms"), double(clock.nsecsElapsed()) / 1e6},
            {QStringLiteral("longest_gap_us"), heartbeat.longestGap()}});
}

void measurePalette(KeyIndex &index, const QString &text)
{
    WordSearch search(index, 8);
    Heartbeat heartbeat;
    QEventLoop loop;
    QElapsedTimer clock;
    QObject::connect(&search, &WordSearch::progressed, &loop, [&] {
        if (!search.isActive())
            loop.quit();
    });
    heartbeat.start();
    clock.start();
    search.start({.text = text});
    loop.exec();
    report({{QStringLiteral("bench"), QStringLiteral("palette")},
            {QStringLiteral("pattern"), text},
            {QStringLiteral("pass_ms"), double(clock.nsecsElapsed()) / 1e6},
            {QStringLiteral("longest_gap_us"), heartbeat.longestGap()}});
}

void measureAll(KeyIndex &index, bool isLive)
{
    using Kind = KeyPattern::Kind;
    const auto run = [&](const char *name, const char *text, Kind kind, bool matchCase) {
        measure(index, name, {QLatin1String(text), kind, matchCase}, isLive);
    };
    run("substring", "inst042/key", Kind::Substring, true);
    run("substring of every key", "app", Kind::Substring, true);
    run("substring, any case", "INST042/key", Kind::Substring, false);
    run("substring, any case, nowhere", "nosuchkey", Kind::Substring, false);
    run("substring beyond ASCII",
        "\xfc"
        "ber",
        Kind::Substring, false);
    run("pattern", "*inst04?/key*42", Kind::Wildcard, false);
    run("three words", "key42 svc012 inst04", Kind::Words, false);
    run("fuzzy", "svc12key7", Kind::Fuzzy, false);
    run("fuzzy in every key", "ak", Kind::Fuzzy, false);
    run("regular expression", "inst0[37]\\d/key.*42$", Kind::RegularExpression, false);
    run("regular expression in every key", ".*", Kind::RegularExpression, false);
    run("catastrophic expression", "^/(([a-z0-9]+)/?)+[+!]$", Kind::RegularExpression, false);
}

void measureSimilarNames(KeyIndex &index, const char *typed)
{
    SimilarNames similar(index);
    QEventLoop loop;
    QElapsedTimer clock;
    QObject::connect(&similar, &SimilarNames::nameSearchFinished, &loop, &QEventLoop::quit);
    clock.start();
    similar.start(typed);
    loop.exec();
    report({{QStringLiteral("bench"), QStringLiteral("similar_names")},
            {QStringLiteral("typed"), QLatin1String(typed)},
            {QStringLiteral("names"), similar.names().size()},
            {QStringLiteral("ms"), double(clock.nsecsElapsed()) / 1e6}});
}

void runUntil(const std::function<bool()> &isDone)
{
    QTimer wake;
    wake.start(1);
    while (!isDone())
        QCoreApplication::processEvents(QEventLoop::WaitForMoreEvents);
}

void runFor(int milliseconds)
{
    QEventLoop loop;
    QTimer::singleShot(milliseconds, &loop, &QEventLoop::quit);
    loop.exec();
}

/// Each keystroke goes through the readings until one has a match, or none is left.
void measureTyping(KeyBrowser &browser, const char *name, const QString &text)
{
    constexpr int betweenKeystrokes = 150;
    QLineEdit &field = *browser.findChild<QLineEdit *>(QStringLiteral("keyFilter"));
    const SearchResults &results = *browser.findChild<SearchResults *>();
    field.clear();
    double slowest = 0;
    QString slowestText;
    for (const QChar character : text) {
        runFor(betweenKeystrokes);
        QElapsedTimer clock;
        clock.start();
        field.insert(character);
        runUntil([&results] { return results.hasMatches() || !results.isSearching(); });
        browser.lists()->repaint();
        if (const double time = double(clock.nsecsElapsed()) / 1e6; time > slowest) {
            slowest = time;
            slowestText = field.text();
        }
    }
    report({{QStringLiteral("bench"), QStringLiteral("typing")},
            {QStringLiteral("name"), QLatin1String(name)},
            {QStringLiteral("slowest_text"), slowestText},
            {QStringLiteral("rows"), results.rowCount()},
            {QStringLiteral("slowest_ms"), slowest}});
}

void measureSorting(KeyBrowser &browser)
{
    const SearchResults &results = *browser.findChild<SearchResults *>();
    ResultModel &model = browser.findChild<ResultTable *>(QStringLiteral("searchResults"))->results();
    browser.findChild<QLineEdit *>(QStringLiteral("keyFilter"))->setText(QStringLiteral("svc04"));
    runUntil([&results] { return !results.isSearching(); });
    for (const int first : {400'000, 499'999}) {
        runFor(300);
        Heartbeat heartbeat;
        QElapsedTimer clock;
        heartbeat.start();
        clock.start();
        model.sortBy(0);
        runUntil([&] { return results.listsAllMatches() && model.keyAt(0) == keyOf(first); });
        const double time = double(clock.nsecsElapsed()) / 1e6;
        runFor(300); // the new rows are painted
        report({{QStringLiteral("bench"), QStringLiteral("sorting")},
                {QStringLiteral("descending"), model.sortOrder().isDescending},
                {QStringLiteral("rows"), model.rowCount()},
                {QStringLiteral("ms"), time},
                {QStringLiteral("longest_gap_us"), heartbeat.longestGap()}});
    }
}

/// The keys are only in the index, because searching and sorting names reads nothing else.
void measureBrowser()
{
    KeySpace keys(std::make_unique<MemoryKeyStore>(), '/');
    keys.feed().start(KeyRange::all());
    runUntil([&keys] { return keys.feed().state() == LiveFeed::State::Live; });
    load(keys.index());
    KeyBrowser browser(keys, Environment());
    browser.resize(640, 800);
    browser.show();
    // The matches are among the last keys, so every reading goes through nearly all of them.
    measureTyping(browser, "pattern", QStringLiteral("svc099/*t09?/*42"));
    measureTyping(browser, "three words", QStringLiteral("inst09 key000042 svc099"));
    measureSorting(browser);
}

} // namespace

int main(int argc, char **argv)
{
    const QApplication application(argc, argv);
    measureBrowser();
    KeyIndex index;
    load(index);
    for (const char *text : {"svc099 key000042", "app key"})
        measurePalette(index, QLatin1String(text));
    measureSimilarNames(index, "/app/svc012/inst034/kye000042");
    measureAll(index, false);
    const Traffic traffic(index);
    measureAll(index, true);
    return 0;
}
