// SPDX-License-Identifier: Apache-2.0
// Runs hot paths on fixed inputs, for tests/bench/instructions to count their instructions under callgrind.
// The counted work must not start a thread, and must not depend on the time.
#include "core/client/rpc/hotdecoder.h"
#include "core/client/snapshot/snapshotcontents.h"
#include "core/keys/index/keyindex.h"
#include "core/keys/query/querymatcher.h"
#include "core/keys/query/textreplacer.h"
#include "core/keys/search/keyhits.h"
#include "core/keys/search/keymatcher.h"
#include "core/transfer/import/recognition.h"
#include "core/values/content/compare/difference.h"
#include "core/values/content/notation.h"
#include "core/values/content/secrets/secret.h"
#include "core/values/content/secrets/secretrules.h"
#include "core/values/content/valuetext.h"
#include "tests/bench/benchkeys.h"
#include "tests/unit/client/snapshot/boltfile.h"

#include <QByteArrayList>
#include <QCoreApplication>
#include <QHash>
#include <QStringList>
#include <QTemporaryFile>

#include <algorithm>
#include <array>
#include <cstdio>
#include <functional>
#include <memory>
#include <optional>
#include <utility>
#include <vector>

using namespace etcdscope;
using namespace Qt::StringLiterals;

/// Callgrind counts only inside this function, which it finds by name.
extern "C" [[gnu::noinline]] void runCounted(const std::function<void()> &work)
{
    work();
}

namespace {

/// Each path gives its hot part to run(). Making the input and checking the result are not counted.
struct Counter
{
    bool isWarmUp = false;

    void run(const std::function<void()> &work) const { isWarmUp ? work() : runCounted(work); }
};

constexpr char recordNote[] = "leave it at the door";

QByteArray jsonRecord(int i)
{
    return R"({"user":"u-)" + QByteArray::number(i * 7'919 % 100'003) +
           R"(","device":"android 15, tablet","items":[1,2],"total":)" + QByteArray::number(i) +
           R"(,"note":")" + recordNote + R"("})";
}

QByteArray jsonList(int count)
{
    QByteArrayList records;
    for (int i = 0; i < count; ++i)
        records += jsonRecord(i);
    return '[' + records.join(',') + ']';
}

bool showValue(Counter counter, const QByteArray &value, const char *format, int records)
{
    ValueText shown;
    counter.run([&] { shown = textOfValue(value); });
    return !shown.value.error && shown.value.encoding.isBare(format) &&
           shown.text.count(recordNote) == records;
}

bool showJson(Counter counter)
{
    constexpr int records = 2'000;
    return showValue(counter, jsonList(records), "json", records);
}

bool showYaml(Counter counter)
{
    constexpr int records = 500;
    QByteArray value = "orders:\n";
    for (int i = 0; i < records; ++i) {
        value += "- user: u-" + QByteArray::number(i) +
                 "\n  device: android 15, tablet\n  items: [1, 2]\n  note: " + recordNote + '\n';
    }
    return showValue(counter, value, "yaml", records);
}

/// One long text pads the value to exactly 1 MiB. A smaller value is decoded in another way, see
/// appendItem(). For a larger value, textOfValue() starts a thread.
bool showBinary(Counter counter, const char *format)
{
    constexpr int records = 2'000;
    constexpr qsizetype size = 1024 * 1024;
    QByteArray start = R"({"items":)" + jsonList(records) + R"(,"padding":")";
    if (qstrcmp(format, "protobuf") == 0) {
        int field = 0;
        for (const QByteArray name : {"user", "device", "items", "total", "note", "padding"})
            start.replace('"' + name + '"', QByteArray::number(++field));
    }
    const auto encodeWithPadding = [&](qsizetype padding) {
        Coding notation(start + QByteArray(padding, 'l') + R"("})");
        return encodeValue({.encoding = {format}}, parseNotation(notation)).bytes;
    };
    const QByteArray value = encodeWithPadding(size / 2 + size - encodeWithPadding(size / 2).size());
    return value.size() == size && showValue(counter, value, format, records);
}

/// The texts are ASCII, so the positions of find() are also positions in bytes.
bool replaceAll(Counter counter, const TextSearch &search, int texts, int lines)
{
    const QByteArray bytes = ("host db-old " + QByteArray(92, '.') + '\n').repeated(lines);
    const QString text = QString::fromLatin1(bytes);
    QByteArrayList results;
    counter.run([&] {
        TextReplacer replacer(search);
        for (int i = 0; i < texts; ++i)
            results += replacedBytes(bytes, replacer.find(text).items);
    });
    return results.count(QByteArray(bytes).replace("db-old", "db-newer")) == texts;
}

bool replaceText(Counter counter)
{
    return replaceAll(counter, {.text = u"db-old"_s, .replacement = u"db-newer"_s}, 1, 5'000);
}

/// Uses many short texts, because a regex has a time limit for each text, and callgrind is slow.
bool replaceRegex(Counter counter)
{
    return replaceAll(counter, {.text = u"(\\w+)-old"_s, .replacement = u"$1-newer"_s, .isRegex = true}, 20,
                      100);
}

QByteArray numberedKey(int i)
{
    return benchKey("/app/", i);
}

/// Visits each of `count` keys once, in an order that jumps around.
QByteArray scatteredKey(int i, int count)
{
    return numberedKey(i * 7'919 % count);
}

void fillIndex(KeyIndex &index, int keys)
{
    EntryBatch batch;
    for (int i = 0; i < keys; ++i)
        batch.append(numberedKey(i), {}, {.modRevision = 1, .version = 1});
    index.insertListing(batch, 0, batch.size());
}

QByteArray keyValueMessage(const QByteArray &key, qint64 revision, const QByteArray &value = {})
{
    return BoltFile::put(revision, key, value).value;
}

bool decodeMessage(MessageSink &decoder, const QByteArray &message)
{
    return !decoder.messageStarted(message.size()) && !decoder.messageData(message) &&
           !decoder.messageEnded();
}

void appendKeyValue(EntryBatch &batch, const KeyValueView &view, bool isDelete)
{
    batch.append(view.key, view.value,
                 {.isDelete = isDelete,
                  .createRevision = view.createRevision,
                  .modRevision = view.modRevision,
                  .version = view.version,
                  .lease = view.lease});
}

bool decodeListing(Counter counter)
{
    struct Decoder final : RangeDecoder
    {
        void keyValue(const KeyValueView &view) override { appendKeyValue(batch, view, false); }

        EntryBatch batch;
    };
    constexpr int keys = 20'000;
    constexpr int pageKeys = 2'000;
    QByteArrayList pages(keys / pageKeys);
    for (int i = 0; i < keys; ++i)
        pages[i / pageKeys] += BoltFile::field(2, keyValueMessage(numberedKey(i), i + 2));
    Decoder decoder;
    KeyIndex index;
    counter.run([&] {
        for (const QByteArray &page : pages) {
            decoder.batch.clear();
            if (decodeMessage(decoder, page))
                index.insertListing(decoder.batch, 0, decoder.batch.size());
        }
    });
    return index.keyCount() == keys && index.find(numberedKey(keys - 1)).has_value();
}

/// A quarter of the events delete a key, an eighth add a key, and the rest change a key.
bool applyEvents(Counter counter)
{
    struct Decoder final : WatchDecoder
    {
        void event(bool isDelete, const KeyValueView &view, const KeyValueView * /*previous*/) override
        {
            appendKeyValue(batch, view, isDelete);
        }
        void responseEnded(const Response & /*response*/) override {}

        EntryBatch batch;
    };
    constexpr int keys = 20'000;
    constexpr int events = 8'000;
    constexpr int responseEvents = 500;
    QByteArrayList responses(events / responseEvents);
    for (int i = 0; i < events; ++i) {
        const QByteArray key = scatteredKey(i, keys) + (i % 8 == 1 ? "-new" : "");
        const QByteArray type = BoltFile::field(1, quint64(i % 4 == 0));
        const QByteArray keyValue = BoltFile::field(2, keyValueMessage(key, i + 2, "value"));
        responses[i / responseEvents] += BoltFile::field(11, type + keyValue);
    }
    Decoder decoder;
    KeyIndex index;
    fillIndex(index, keys);
    counter.run([&] {
        for (const QByteArray &response : responses) {
            decoder.batch.clear();
            if (decodeMessage(decoder, response))
                index.applyChanges(decoder.batch, 0, decoder.batch.size());
        }
    });
    const std::optional<RowRef> last = index.find(scatteredKey(events - 1, keys));
    return index.keyCount() == keys - events / 4 + events / 8 && last &&
           index.row(*last).modRevision == events + 1;
}

/// Leaves out KeySearch itself, whose work depends on the time. The pattern must match one folder.
bool searchNames(Counter counter, const KeyPattern &pattern)
{
    KeyIndex index;
    fillIndex(index, 40'000);
    const KeyMatcher matcher(pattern);
    KeyHits hits(1'000);
    counter.run([&] {
        index.visit({}, [&](QByteArrayView key, const KeyIndex::Row &) {
            if (int score = 0; matcher.match(key, &score) == KeyMatcher::Answer::Yes)
                hits.addRanked(key, score);
            return true;
        });
    });
    return hits.count() == 100;
}

bool searchSubstring(Counter counter)
{
    return searchNames(counter, {u"svc003/inst099"_s});
}

bool searchFuzzy(Counter counter)
{
    return searchNames(counter, {u"svc003inst099key"_s, KeyPattern::Kind::Fuzzy});
}

bool queryField(Counter counter)
{
    EntryBatch batch;
    for (int i = 0; i < 5'000; ++i)
        batch.append(numberedKey(i), jsonRecord(i), {.modRevision = 1, .version = 1});
    const Query query(QueryText{.pattern = {u"total >= 4000"_s}});
    QueryMatcher matcher(query, {});
    int matches = 0;
    counter.run([&] {
        for (qsizetype i = 0; i < batch.size(); ++i)
            matches += matcher.match(QueriedKey::of(batch, i)) == QueryVerdict::Yes ? 1 : 0;
    });
    return matches == 1'000;
}

bool compareTexts(Counter counter)
{
    QByteArray left;
    QByteArray right;
    for (int i = 0; i < 10'000; ++i) {
        const QByteArray line = jsonRecord(i) + '\n';
        left += line;
        right += i % 50 == 0 ? ' ' + line : line;
    }
    Difference difference;
    counter.run([&] { difference = differenceOf(left, right); });
    return !difference.coarse && difference.removed == 200 && difference.added == 200;
}

bool maskPasswords(Counter counter)
{
    constexpr int records = 1'000;
    const QByteArray value = jsonList(records).replace("note", "password").replace(recordNote, "hunter2");
    const Encoding encoding{.secrets = std::make_shared<SecretRules>()};
    std::optional<ValueText> shown;
    counter.run([&] { shown = maskedValueText(value, encoding); });
    return shown && shown->text.count(secretMask) == records && !shown->text.contains("hunter2");
}

bool parseImport(Counter counter)
{
    constexpr int keys = 2'000;
    QByteArrayList items;
    for (int i = 0; i < keys; ++i) {
        items += R"({"key":")" + numberedKey(i).toBase64() +
                 R"(","create_revision":2,"mod_revision":2,"version":1,"value":")" +
                 jsonRecord(i).toBase64() + R"("})";
    }
    const ImportChoice choice{.pasted = R"({"header":{"cluster_id":1,"revision":2},"kvs":[)" +
                                        items.join(',') + R"(],"count":)" + QByteArray::number(keys) + '}'};
    int count = 0;
    ImportedKey last;
    counter.run([&] {
        const std::unique_ptr<KeyReader> reader = openKeyReader(u"etcdctl.json"_s, choice);
        for (; std::optional<ImportedKey> key = reader->next(); ++count)
            last = std::move(*key);
    });
    return count == keys && last.key == numberedKey(keys - 1) && last.value == jsonRecord(keys - 1);
}

bool scanSnapshot(Counter counter)
{
    constexpr int keys = 16'000; // from 20,000 on, KeyOrder sorts with a second thread
    constexpr int leafKeys = 20;
    BoltFile database;
    std::vector<quint64> leaves;
    std::vector<BoltFile::Item> items;
    for (int i = 0; i < keys; ++i) {
        items.push_back(BoltFile::put(i + 2, scatteredKey(i, keys), QByteArray(90, 'v')));
        if (std::ssize(items) == leafKeys)
            leaves.push_back(database.addLeaf(std::exchange(items, {})));
    }
    const QByteArray bytes = database.finish({BoltFile::bucket("key", database.addBranch(leaves)),
                                              BoltFile::bucket("meta", std::vector<BoltFile::Item>())});
    QTemporaryFile file;
    if (!file.open() || file.write(bytes) != bytes.size() || !file.flush())
        return false;
    const QString path = file.fileName();
    SnapshotContents contents;
    SnapshotProgress progress;
    bool isRead = false;
    counter.run([&] { isRead = !contents.read(path, progress); });
    return isRead && std::ssize(contents.order.within(KeyRange::all())) == keys;
}

struct HotPath
{
    const char *name;
    bool (*run)(Counter); ///< returns whether the result is right
};

constexpr std::array hotPaths{
    HotPath{"listing", decodeListing},
    HotPath{"watch-events", applyEvents},
    HotPath{"name-substring", searchSubstring},
    HotPath{"name-fuzzy", searchFuzzy},
    HotPath{"field-query", queryField},
    HotPath{"json", showJson},
    HotPath{"yaml", showYaml},
    HotPath{"cbor", [](Counter counter) { return showBinary(counter, "cbor"); }},
    HotPath{"msgpack", [](Counter counter) { return showBinary(counter, "msgpack"); }},
    HotPath{"protobuf", [](Counter counter) { return showBinary(counter, "protobuf"); }},
    HotPath{"replace-text", replaceText},
    HotPath{"replace-regex", replaceRegex},
    HotPath{"diff", compareTexts},
    HotPath{"masking", maskPasswords},
    HotPath{"import", parseImport},
    HotPath{"snapshot", scanSnapshot},
};

} // namespace

int main(int argc, char **argv)
{
    QHashSeed::setDeterministicGlobalSeed();
    const QCoreApplication application(argc, argv);
    const QStringList names = QCoreApplication::arguments().mid(1);
    if (names.isEmpty()) {
        std::fputs("usage: bench_instructions --list | PATH...\n", stderr);
        return 2;
    }
    if (names == QStringList{u"--list"_s}) {
        for (const HotPath &path : hotPaths)
            std::puts(path.name);
        return 0;
    }
    for (const QString &name : names) {
        const auto path = std::ranges::find_if(
            hotPaths, [&name](const HotPath &candidate) { return name == QLatin1String(candidate.name); });
        if (path == hotPaths.end()) {
            std::fprintf(stderr, "there is no path %s; --list has the names\n", qPrintable(name));
            return 2;
        }
        // The warm-up initialises lazy statics. Its result is ignored, because a regex may run out of time
        // while callgrind translates code that runs for the first time.
        path->run({.isWarmUp = true});
        if (!path->run({})) {
            std::fprintf(stderr, "%s gave a wrong result\n", path->name);
            return 1;
        }
    }
    return 0;
}
