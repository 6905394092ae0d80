// SPDX-License-Identifier: Apache-2.0
// Fills a cluster for the benchmarks: transactions of 128 puts, many in flight.
#include "tests/bench/benchkeys.h"
#include "tests/bench/benchsupport.h"

#include <QByteArrayList>
#include <QRandomGenerator>

#include <vector>

using namespace etcdscope;

namespace {

QByteArray keyOf(qint64 i, bool flat, const QByteArray &prefix)
{
    return flat ? prefix + "key" + QByteArray::number(i).rightJustified(7, '0') : benchKey(prefix, i);
}

/// Some 110 bytes. Every user is another one.
QByteArray jsonOf(qint64 i)
{
    static const QByteArrayList teams{"red", "green", "blue", "amber", "grey"};
    return R"({"user":"u-)" + QByteArray::number(i * 7'919 % 10'000'019) + R"(","owner":{"team":")" +
           teams[i % teams.size()] + R"("},"items":[1,2],"total":)" + QByteArray::number(i % 9'973) +
           R"(,"note":"leave it at the door of the house"})";
}

/// A JSON array of at least `size` bytes.
QByteArray jsonArrayOf(qint64 i, int size)
{
    QByteArray array = '[' + jsonOf(i * size);
    while (array.size() < size)
        array += ',' + jsonOf(i * size + array.size());
    return array + ']';
}

QByteArray randomOf(qint64 i, int size)
{
    QRandomGenerator generator{quint32(i)};
    QByteArray bytes(size, Qt::Uninitialized);
    for (char &byte : bytes)
        byte = char(generator.generate());
    if (bytes.startsWith("x\x9c")) // it would pass for damaged zlib, and make each search incomplete
        bytes[0] = 'y';
    return bytes;
}

struct Fill
{
    KeyStore *store = nullptr;
    qint64 keys = 0;
    qint64 next = 0;
    int valueSize = 90;
    bool flat = false;
    bool json = false;
    bool isRandom = false;
    qint64 stride = 1; // a prime, so that every key has its turn
    QByteArray prefix;
    int underWay = 0;
    QElapsedTimer clock;
    std::vector<Call<TransactionResult>> calls = std::vector<Call<TransactionResult>>(32);

    [[nodiscard]] QByteArray valueOf(qint64 i) const
    {
        if (json)
            return valueSize > 110 ? jsonArrayOf(i, valueSize) : jsonOf(i);
        return isRandom ? randomOf(i, valueSize) : QByteArray(valueSize, char('a' + i % 26));
    }

    void pump(size_t slot)
    {
        if (next >= keys) {
            if (underWay == 0) {
                report({{QStringLiteral("bench"), QStringLiteral("fill")},
                        {QStringLiteral("keys"), keys},
                        {QStringLiteral("seconds"), double(clock.elapsed()) / 1000.0}});
                QCoreApplication::quit();
            }
            return;
        }
        Transaction transaction;
        for (int i = 0; i < 128 && next < keys; ++i, ++next) {
            const QByteArray key = keyOf(next * stride % keys, flat, prefix);
            const QByteArray value = valueOf(next);
            transaction.success.push_back(PutStep{.key = key, .value = value, .isNew = true});
        }
        ++underWay;
        calls[slot] = store->commit(transaction);
        calls[slot].then(QCoreApplication::instance(), [this, slot](Result<TransactionResult> result) {
            --underWay;
            if (!result) {
                std::fprintf(stderr, "%s\n", qPrintable(result.error().toString()));
                QCoreApplication::exit(1);
                return;
            }
            pump(slot);
        });
    }
};

} // namespace

int main(int argc, char **argv)
{
    QCoreApplication application(argc, argv);
    StoreBench bench(application, QStringLiteral("Fills a cluster for the benchmarks."));
    bench.parser().addOption({QStringLiteral("keys"), QStringLiteral("How many."), QStringLiteral("N"),
                              QStringLiteral("1000000")});
    bench.parser().addOption({QStringLiteral("value-size"), QStringLiteral("Bytes a value."),
                              QStringLiteral("N"), QStringLiteral("90")});
    bench.parser().addOption({QStringLiteral("prefix"), QStringLiteral("What every key starts with."),
                              QStringLiteral("TEXT"), QStringLiteral("/app/")});
    bench.parser().addOption({QStringLiteral("flat"), QStringLiteral("All keys in one directory.")});
    bench.parser().addOption({QStringLiteral("scattered"), QStringLiteral("Writes the keys out of order.")});
    bench.parser().addOption(
        {QStringLiteral("json"),
         QStringLiteral("The values are JSON records, or arrays of them above 110 bytes.")});
    bench.parser().addOption({QStringLiteral("random"), QStringLiteral("The values are random bytes.")});
    Fill fill;
    return bench.run([&](KeyStore &store) {
        fill.store = &store;
        fill.keys = bench.parser().value(QStringLiteral("keys")).toLongLong();
        fill.valueSize = bench.parser().value(QStringLiteral("value-size")).toInt();
        fill.prefix = bench.parser().value(QStringLiteral("prefix")).toUtf8();
        fill.flat = bench.parser().isSet(QStringLiteral("flat"));
        fill.json = bench.parser().isSet(QStringLiteral("json"));
        fill.isRandom = bench.parser().isSet(QStringLiteral("random"));
        fill.stride = bench.parser().isSet(QStringLiteral("scattered")) ? 611'953 : 1;
        fill.clock.start();
        for (size_t slot = 0; slot < fill.calls.size(); ++slot)
            fill.pump(slot);
    });
}
