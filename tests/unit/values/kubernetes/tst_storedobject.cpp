// SPDX-License-Identifier: Apache-2.0
#include "core/values/kubernetes/writeeffects.h"
#include "tests/support/kubernetesobjects.h"
#include "tests/support/shareddata.h"
#include "tests/support/testclass.h"

#include <QCborMap>
#include <QCborValue>
#include <QFile>
#include <QJsonDocument>
#include <QJsonObject>
#include <QRandomGenerator>
#include <QTest>

using namespace etcdscope;
using namespace etcdscope::testing;
using namespace Qt::StringLiterals;

/// Which values an API server owns, and what it makes of writes to them.
class TestStoredObject : public QObject
{
    Q_OBJECT

    /// With byte strings for all names and strings, as Kubernetes writes it.
    static QByteArray cborWidget(const QByteArray &uid)
    {
        const QCborMap metadata{{"name"_ba, "a"_ba}, {"namespace"_ba, "shop"_ba}, {"uid"_ba, uid}};
        const QCborMap object{
            {"kind"_ba, "Widget"_ba}, {"metadata"_ba, metadata}, {"apiVersion"_ba, "example.com/v1"_ba}};
        return QCborValue(QCborKnownTags::Signature, object).toCbor();
    }

    static QByteArray contentOf(const QString &path)
    {
        QFile file(path);
        return file.open(QIODevice::ReadOnly) ? file.readAll() : QByteArray();
    }

private slots:
    void ownershipIsJudgedByContent_data()
    {
        QTest::addColumn<QByteArray>("value");
        QTest::addColumn<QByteArray>("expected");
        const auto row = [](const char *name, const QByteArray &value,
                            const QByteArray &expected = "not owned") {
            QTest::newRow(name) << value << expected;
        };
        const QByteArray widget = storedWidget("a");
        row("protobuf", protobufObject("Pod", "shop", "web"), "Pod shop/web");
        row("no namespace", protobufObject("Node", "", "n1"), "Node n1");
        row("no name", protobufObject("RangeAllocation", "", ""), "RangeAllocation");
        row("line feed of a terminal", protobufObject("Pod", "shop", "web") + '\n', "damaged");
        row("magic alone", QByteArray("k8s\0", 4), "damaged");
        row("encrypted", "k8s:enc:aesgcm:v1:key2:\xff", "aesgcm");
        row("encrypted and cut", "k8s:enc:", "damaged");
        row("JSON", widget, "Widget shop/a");
        row("JSON with an earlier member", "{\"acl\":1," + widget.mid(1), "Widget shop/a");
        row("CBOR", cborWidget("6c1f3c1e"), "Widget shop/a");
        row("CBOR manifest", cborWidget(""));
        row("other CBOR", "\xd9\xd9\xf7\x01");
        row("manifest", QByteArray(widget).replace("uid", "generateName"));
        row("uid of an owner",
            QByteArray(widget).replace("\"uid\":\"6c1f3c1e\"", "\"owner\":{\"uid\":\"1\"}"));
        row("what a client got", QByteArray(widget).replace("\"uid\"", "\"resourceVersion\":\"7\",\"uid\""));
        row("indented", QJsonDocument::fromJson(widget).toJson());
        row("stored by another program", widget.chopped(1));
        row("YAML", "apiVersion: v1\nkind: Pod\nmetadata:\n  name: web\n  uid: a\n");
        row("text", "k8s is short for Kubernetes");
        row("empty", "");
    }

    void ownershipIsJudgedByContent()
    {
        QFETCH(QByteArray, value);
        QFETCH(QByteArray, expected);
        const std::optional<StoredObject> object = storedObject(value);
        QCOMPARE(!object             ? "not owned"_ba
                 : object->isDamaged ? "damaged"_ba
                                     : QByteArray(object->kindAndName() + object->provider),
                 expected);
    }

    void realObjectsAreOwnedButNotWhatKubectlPrints()
    {
        const QDir folder(dataPath(u"kubernetes/objects"_s));
        const QStringList names = folder.entryList({u"*.bin"_s});
        QVERIFY(names.size() > 50);
        for (const QString &name : names) {
            const QByteArray printed = contentOf(folder.filePath(name.chopped(3) + u"json"_s));
            const QJsonDocument json = QJsonDocument::fromJson(printed);
            const std::optional<StoredObject> object = storedObject(contentOf(folder.filePath(name)));
            QVERIFY2(object && !object->isDamaged, qPrintable(name));
            QCOMPARE(object->kind, json[u"kind"].toString().toUtf8());
            QCOMPARE(object->name, json[u"metadata"][u"name"].toString().toUtf8());
            QCOMPARE(object->nameSpace, json[u"metadata"][u"namespace"].toString().toUtf8());
            QVERIFY(!storedObject(printed) && !storedObject(json.toJson(QJsonDocument::Compact) + '\n'));
        }
    }

    void everyCutOfAnObjectIsHarmless()
    {
        const QByteArray pod = protobufObject("Pod", "shop", "web");
        for (qsizetype size = 4; size < pod.size(); ++size) {
            const std::optional<StoredObject> object = storedObject(pod.left(size));
            QVERIFY(object && (object->isDamaged || object->name.isEmpty()));
        }
        for (const QByteArray &whole : {cborWidget("1"), storedWidget("a")}) {
            for (qsizetype size = 0; size < whole.size(); ++size)
                QVERIFY(!storedObject(whole.left(size)));
        }
    }

    void aMutatedObjectStaysOwnedAndNamesOnlyItsOwnBytes()
    {
        QRandomGenerator random(testSeed(1));
        for (int round = 0; round < 20'000; ++round) {
            QByteArray pod = protobufObject("Pod", "shop", "web");
            for (int left = random.bounded(1, 4); left > 0; --left)
                pod[random.bounded(4, int(pod.size()))] = char(random.bounded(256));
            const std::optional<StoredObject> object = storedObject(pod);
            QVERIFY(object && pod.contains(object->kind) && pod.contains(object->nameSpace) &&
                    pod.contains(object->name));
        }
    }

    void eachWriteHasItsEffect()
    {
        using enum ApiServerEffect;
        using Effects = QList<ApiServerEffect>;
        const auto effectsOf = [](const WriteEffects &all) {
            Effects effects;
            for (const auto &[effect, finding] : all.findings())
                effects += effect;
            return effects;
        };
        const auto put = [&](const QByteArray &key, const QByteArray &before, const QByteArray &after,
                             WriteEffects::Expiry expiry = WriteEffects::Expiry::Same) {
            WriteEffects all;
            all.addPut(key, before, after, expiry);
            return effectsOf(all);
        };
        const auto remove = [&](const QByteArray &key, const QByteArray &value) {
            WriteEffects all;
            all.addDeletion(key, value);
            return effectsOf(all);
        };
        const QByteArray web = protobufObject("Service", "shop", "web");
        QCOMPARE(put("/r/shop/web", "", web), Effects{Created});
        QCOMPARE(put("/r/shop/web", "broken", web), Effects{Changed});
        QCOMPARE(put("/r/shop/web2", "", web), Effects{Misnamed});
        QCOMPARE(put("/r/workshop/web", "", web), Effects{Misnamed});
        QCOMPARE(put("/r/shop/web", web, "text"), Effects{Unreadable});
        QCOMPARE(put("/r/shop/web", web, web + '\n'), Effects{Unreadable});
        QCOMPARE(put("/r/shop/web", web, web, WriteEffects::Expiry::Set), Effects{Expires});
        QCOMPARE(put("/r/shop/web", web, web, WriteEffects::Expiry::Removed), Effects{NoLongerExpires});
        QCOMPARE(put("/r/shop/web", "", web, WriteEffects::Expiry::Set), (Effects{Expires, Created}));
        QCOMPARE(put("/r/s", "", "k8s:enc:aesgcm:v1:k:x"), Effects{BoundToKey});
        QCOMPARE(put("/r/s", "", "k8s:enc:aescbc:v1:k:x"), Effects{Encrypted});
        QCOMPARE(put("/r/shop/web", "k8s:enc:aescbc:v1:k:x", web), Effects{Unencrypted});
        QCOMPARE(put("/registry/mine", "a", "b", WriteEffects::Expiry::Set), Effects{});
        QCOMPARE(remove("/r/shop/web", web), Effects{Deleted});
        QCOMPARE(remove("/r/shop/web2", web), Effects{MisnamedGone});
        QCOMPARE(remove("/r/shop/web", web + '\n'), Effects{});
    }
};

ETCDSCOPE_TEST_MAIN(TestStoredObject, QCoreApplication)
#include "tst_storedobject.moc"
