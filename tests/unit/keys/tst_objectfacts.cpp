// SPDX-License-Identifier: Apache-2.0
#include "core/history/watch/eventmatcher.h"
#include "core/history/watch/watchevent.h"
#include "core/keys/query/fields/fieldcatalog.h"
#include "core/keys/query/fields/objectfacts.h"
#include "core/keys/query/language/querytext.h"
#include "core/keys/query/language/querytree.h"
#include "core/keys/query/query.h"
#include "core/keys/query/querymatcher.h"
#include "core/keys/query/querytally.h"
#include "core/values/content/valueline.h"
#include "core/values/preferences/formatrules.h"
#include "tests/support/kubernetesencryption.h"
#include "tests/support/kubernetesobjects.h"
#include "tests/support/testclass.h"

#include <QByteArray>
#include <QByteArrayList>
#include <QCoreApplication>
#include <QObject>
#include <QString>
#include <QStringList>
#include <QTest>

#include <optional>

using namespace etcdscope;

/// @kind, @namespace, @name and @manager.
class TestObjectFacts : public QObject
{
    Q_OBJECT

    static Query queryOf(const char *text) { return Query(QueryText{{QString::fromUtf8(text)}}); }

    /// "kind|namespace|name", with "-" for what the key lacks, and "?" for what is not known.
    static QByteArray factsOf(const QByteArray &key, const QByteArray &value, const FormatRules &rules = {})
    {
        using enum QuerySubject::Kind;
        QByteArrayList facts;
        for (const QueryCell &cell :
             QueryMatcher(Query(), rules)
                 .cells({.key = key, .value = QByteArrayView(value)}, {{ObjectKind}, {Namespace}, {Name}}))
            facts += cell.text.value_or(cell.obstacle ? "?" : "-");
        return facts.join('|');
    }

    const QByteArray m_pod = testing::protobufObject("Pod", "shop", "web");
    const QByteArray m_widget = testing::storedWidget("a");
    const QByteArray m_encrypted = "k8s:enc:aesgcm:v1:key2:\x01\xfe";

private slots:
    void theContentDecides()
    {
        QCOMPARE(factsOf("/copy", m_pod), "Pod|shop|web");
        QCOMPARE(factsOf("/registry/secrets/lab/db", m_pod), "Pod|shop|web");
        QCOMPARE(factsOf("/registry/minions/n", testing::protobufObject("Node", "", "n")), "Node|-|n");
        QCOMPARE(factsOf("/a/example.com/widgets/shop/a", m_widget), "Widget|shop|a");
        QCOMPARE(factsOf("/a/example.com/widgets/shop/a", m_widget.chopped(1)), "Widget|shop|a");
        QCOMPARE(factsOf("/manifests/a", m_widget.chopped(1)), "-|-|-");
        QCOMPARE(factsOf("/app/jobs/mail/7", "{\"to\":\"ann\"}"), "-|-|-");
        QCOMPARE(factsOf("/registry/masterleases/10.0.0.1", testing::protobufObject("Endpoints", "", "")),
                 "-|-|-");
    }

    void theKeyDecidesForWhatCannotBeRead()
    {
        QCOMPARE(factsOf("/tenant/secrets/shop/db", m_encrypted), "Secret|shop|db");
        QCOMPARE(factsOf("/tenant/pods/shop/web", m_pod.chopped(3)), "Pod|shop|web");
        QCOMPARE(factsOf("/tenant/example.com/widgets/shop/a", m_encrypted), "?|shop|a");
        QCOMPARE(factsOf("/tenant/example.com/widgets/shop/a", m_widget.left(50)), "?|shop|a");
        QCOMPARE(factsOf("/tenant/ranges/serviceips", m_encrypted), "-|-|-");
        QCOMPARE(factsOf("/copy", m_encrypted), "?|?|?");
    }

    void aDecryptedObjectTellsItsKind()
    {
        const QByteArray key = "/registry/example.com/widgets/shop/a";
        FormatRules rules;
        rules.setEncryptionKeys(testing::encryptionKeys());
        QCOMPARE(factsOf(key, testing::encrypted(m_widget, key), rules), "Widget|shop|a");
    }

    void anEncryptedSecretIsNotSkipped()
    {
        QueryMatcher matcher(queryOf("@kind = secret and @namespace in (shop, lab) and @name ~ D"), {});
        for (const char *key :
             {"/registry/secrets/shop/db", "/registry/secrets/other/db", "/registry/configmaps/shop/db"})
            (void)matcher.match({.key = key, .value = QByteArrayView(m_encrypted)});
        const QueryTally tally = matcher.takeTally();
        QCOMPARE(tally.matches, 1);
        QCOMPARE(tally.skipped(), 0);
        QCOMPARE(matcher.matchUncounted({.key = "/registry/secrets/shop/db"}), QueryVerdict::LacksFact);
    }

    void theNewestManagerCounts()
    {
        const QByteArray managed =
            "{\"metadata\":{\"managedFields\":[{\"manager\":\"new\",\"time\":\"2026-02\"},"
            "{\"manager\":\"old\",\"time\":\"2026-01\"}]}}";
        QueryMatcher isNew(queryOf("@manager = new and not @manager = old"), {});
        QCOMPARE(isNew.matchUncounted({.value = QByteArrayView(managed)}), QueryVerdict::Yes);
        QCOMPARE(isNew.matchUncounted({.value = QByteArrayView(m_pod)}), QueryVerdict::No);
        QCOMPARE(isNew.matchUncounted({.value = QByteArrayView(m_encrypted)}), QueryVerdict::Encrypted);
    }

    void aDeletionIsJudgedByItsFormerValueOrItsKey()
    {
        EventMatcher matcher(queryOf("@kind = Pod and @namespace = shop"), {}, {});
        const auto verdict = [&matcher](const char *key, const std::optional<QByteArray> &previous) {
            return matcher.match({.kind = WatchEvent::Kind::Deleted, .key = key, .previous = previous})
                .byQuery;
        };
        QCOMPARE(verdict("/copy", m_pod), QueryVerdict::Yes);
        QCOMPARE(verdict("/tenant/pods/shop/web", "text"), QueryVerdict::No);
        QCOMPARE(verdict("/tenant/pods/shop/web", std::nullopt), QueryVerdict::Yes);
        QCOMPARE(verdict("/tenant/pods/lab/web", std::nullopt), QueryVerdict::No);
        QCOMPARE(verdict("/app/x", std::nullopt), QueryVerdict::No);
    }

    void aMistypedKindHasProposals()
    {
        const auto proposed = [](const char *typed, bool matchCase = false) {
            return kindsNear(QString::fromUtf8(typed), matchCase, {}).join(u' ').toUtf8();
        };
        QCOMPARE(proposed("pod"), "");
        QCOMPARE(proposed("pod", true), "Pod");
        QCOMPARE(proposed("pods"), "Pod");
        QCOMPARE(proposed("minions"), "Node");
        QCOMPARE(proposed("deploy"), "Deployment");
        QCOMPARE(proposed("Secert"), "Secret");
        QCOMPARE(proposed("Certificate1234"), "");
    }

    void aLineNamesItsObject()
    {
        const ValueLine line = valueLine(m_encrypted, {.key = "/tenant/secrets/shop/db"});
        QVERIFY(line.kind == ValueLine::Kind::Encrypted);
        QCOMPARE((QStringList{line.text, line.objectKind, line.object}).join(u'|').toUtf8(),
                 "key2 (aesgcm)|Secret|Secret shop/db");
        QCOMPARE(valueLine(m_widget).object.toUtf8(), "Widget shop/a");
        QVERIFY(valueLine("text", {.key = "/tenant/secrets/shop/db"}).object.isEmpty());
    }
};

ETCDSCOPE_TEST_MAIN(TestObjectFacts, QCoreApplication)
#include "tst_objectfacts.moc"
