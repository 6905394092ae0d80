// SPDX-License-Identifier: Apache-2.0
#include "core/transfer/copyjob.h"
#include "core/transfer/keysource.h"
#include "tests/support/otherclient.h"
#include "tests/support/testclass.h"

#include <QBitArray>
#include <QFile>
#include <QTemporaryDir>
#include <QTest>

#include <memory>
#include <optional>

using namespace etcdscope;
using namespace Qt::StringLiterals;

/// A query on files. The window's tests have the key spaces.
class TestMatchingSource : public QObject
{
    Q_OBJECT

    struct Reading
    {
        QByteArrayList keys;
        QByteArrayList leftOut;
        SourceFacts facts;
        std::optional<TransferFailure> failure;
    };

    [[nodiscard]] QString saved(const QByteArray &bytes, const char *name) const
    {
        QFile file(m_folder.filePath(QLatin1String(name)));
        return file.open(QIODevice::WriteOnly) && file.write(bytes) == bytes.size() ? file.fileName()
                                                                                    : QString();
    }

    /// The keys /1000 to /6999, in several parts. Each value has the rest of its number by 1,000.
    [[nodiscard]] QString manyKeys() const
    {
        QByteArray lines = "{\"format\":\"etcdscope-export\",\"version\":1}\n";
        for (int i = 1'000; i < 7'000; ++i)
            lines += "{\"key\":\"/" + QByteArray::number(i) +
                     "\",\"value\":\"{\\\"rest\\\":" + QByteArray::number(i % 1'000) + "}\"}\n";
        return saved(lines, "many.jsonl");
    }

    static Reading readAll(const SourceChoice &choice)
    {
        Reading reading;
        const std::unique_ptr<KeySource> source = KeySource::open(choice, nullptr);
        Result<SharedPart> part = awaited(source->next());
        for (; part && *part; part = awaited(source->next())) {
            for (qsizetype i = 0; i < (*part)->keys.size(); ++i)
                reading.keys += (*part)->keys.key(i).toByteArray();
            reading.leftOut += (*part)->leftOut;
        }
        reading.facts = source->facts();
        if (!part)
            reading.failure = source->failure();
        return reading;
    }

    QTemporaryDir m_folder;

private slots:
    void matchesComeInOrderAndAreCounted()
    {
        const Reading found = readAll({.file = manyKeys(), .query = {{u"rest = 7"_s}}, .listsLeftOut = true});
        QVERIFY(!found.failure);
        QCOMPARE(found.keys.join(' '), "/1007 /2007 /3007 /4007 /5007 /6007");
        QCOMPARE(found.leftOut.size(), 5'994);
        QVERIFY(found.facts.tally.searched == 6'000 && found.facts.tally.matches == 6);
    }

    void plainTextSearchesValuesOnlyOnRequest()
    {
        const QString file = saved("needle=1\nb=needle\nc=3\n", "a.env");
        QCOMPARE(readAll({.file = file, .query = {{u"needle"_s}}}).keys.join(' '), "needle");
        QCOMPARE(readAll({.file = file, .query = {{u"needle"_s}, true}}).keys.join(' '), "needle b");
    }

    void whatAFileLacksIsSkipped()
    {
        const QString file = saved("a=1\nb=2\n", "b.env");
        for (const QString &query : {u"@modified < 5"_s, u"not @version = 1"_s, u"not has @ttl"_s}) {
            const Reading found = readAll({.file = file, .query = {{query}}});
            QVERIFY2(found.keys.isEmpty() && found.facts.tally.lackingFacts == 2, qPrintable(query));
        }
        QCOMPARE(readAll({.file = file, .query = {{u"@key = b or @modified < 5"_s}}}).keys.join(' '), "b");
    }

    void aMistakeGivesNoKeys()
    {
        for (const QString &query : {u"rest ="_s, u"rest = 7 and rest ="_s, u"(rest = 7"_s}) {
            const Reading found = readAll({.file = manyKeys(), .query = {{query}}});
            QVERIFY2(found.failure && found.keys.isEmpty(), qPrintable(query));
        }
    }

    void aStoredCopyTakesTheKeysOfItsPreview()
    {
        CopyJob job{.source = {.file = manyKeys(), .query = {{u"rest = 7"_s}}}, .isQueryOfDestination = true};
        const Reading previewed = readAll(job.source);
        job.source.picks = previewed.facts.picks;
        job.source.query = {{u"rest = 8"_s}}; // stands for a query whose result has changed
        const QByteArray bytes = job.toBytes();
        QVERIFY(bytes.startsWith("etcdscope copy 5\n"));
        std::optional<CopyJob> again = CopyJob::fromBytes(bytes);
        QVERIFY(again && again->source.query == job.source.query && again->isQueryOfDestination);
        QCOMPARE(readAll(again->source).keys, previewed.keys);

        for (const qsizetype size : {5'999, 6'001}) {
            again->source.picks->resize(size);
            const std::optional<TransferFailure> failure = readAll(again->source).failure;
            QVERIFY(failure && failure->cause == TransferFailure::Cause::Changed);
        }
    }
};

ETCDSCOPE_TEST_MAIN(TestMatchingSource, QCoreApplication)
#include "tst_matchingsource.moc"
