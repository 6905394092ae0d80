// SPDX-License-Identifier: Apache-2.0
#include "core/connections/profiles/pastedkey.h"
#include "tests/support/testclass.h"
#include "tests/ui/keys/keysfixture.h"
#include "ui/keys/browser/search/exactrow.h"
#include "ui/keys/browser/search/searchbar.h"
#include "ui/widgets/lists/emptyview.h"
#include "ui/workspace/readingline.h"

#include <QAbstractItemView>
#include <QApplication>
#include <QLineEdit>
#include <QPushButton>
#include <QTest>

#include <memory>

using namespace etcdscope;
using namespace Qt::StringLiterals;

/// How the search field reads what people type or paste.
class TestSearchReadings : public QObject
{
    Q_OBJECT

    void search(const QString &text)
    {
        f->press(Qt::Key_F, Qt::ControlModifier);
        f->find<QLineEdit>("keyFilter")->insert(text);
    }
    [[nodiscard]] SearchBar &bar() const { return *f->find<SearchBar>("searchBar"); }
    [[nodiscard]] QString note() const { return f->find<QLabel>("filterNote")->text(); }
    [[nodiscard]] QString results() const
    {
        const QAbstractItemModel *const model = f->find<QAbstractItemView>("searchResults")->model();
        QStringList names;
        for (int row = 0; row < model->rowCount(); ++row)
            names += model->index(row, 0).data().toString();
        return names.join(u'|');
    }

    std::unique_ptr<KeysFixture> f;

private slots:
    void init()
    {
        f = std::make_unique<KeysFixture>();
        for (const char *key :
             {"/db/indexes.yml", "/flags/dark", "/odd/a*b", "/odd/axb", "/odd/two words", "/odd/words two",
              "/payments/app.yaml", "/payments/timeout", "/sess/1", "/sess/22"})
            f->store->put(key, "x");
        f->store->put("/shop/app.json", R"({"retries": 3, "host": "pg-1.internal"})");
        f->show();
    }
    void cleanup() { f.reset(); }

    void theFirstReadingWithAMatchIsUsed_data()
    {
        QTest::addColumn<QString>("typed");
        QTest::addColumn<QString>("found");
        QTest::addColumn<QString>("said");
        const auto row = [](const char *typed, const char *found, const char *said) {
            QTest::newRow(typed) << QString::fromUtf8(typed) << QString::fromUtf8(found)
                                 << QString::fromUtf8(said);
        };
        row("*.yaml", "/payments/app.yaml", "Pattern “*.yaml”");
        row("/sess/*", "/sess/1|/sess/22", "Pattern “/sess/*”");
        row("/sess/?", "/sess/1", "Pattern");
        row("APP.*", "/payments/app.yaml|/shop/app.json", "Pattern “*APP.*”");
        row("timeout payments", "/payments/timeout", "All words");
        row("payments *.yaml", "/payments/app.yaml", "Pattern “*payments*.yaml”");
        row("*.yaml payments", "/payments/app.yaml", "Pattern “*payments*.yaml”");
        row("pay* time", "/payments/timeout", "Pattern “*pay*time*”");
        row("odd a*b", "/odd/a*b", "All words");
        row("\"/flags/dark\"", "/flags/dark", "Read as “/flags/dark”");
        row("/flags/dark ", "/flags/dark", "Read as");
        row("a*b", "/odd/a*b", "1 of");
        row("two words", "/odd/two words", "1 of");
        row("etcd://elsewhere:2379?prefix=/sess/", "/sess/1|/sess/22",
            "Looked up “/sess/*” in this connection");
        row("etcd://h:2379//odd/a*b", "/odd/a*b", "Looked up");
        row("etcdctl --endpoints=h:2379 get /flags --prefix", "/flags/dark", "Looked up");
    }

    void theFirstReadingWithAMatchIsUsed()
    {
        QFETCH(QString, typed);
        QFETCH(QString, found);
        QFETCH(QString, said);
        search(typed);
        QTRY_COMPARE(results(), found);
        QTRY_VERIFY2(note().startsWith(said), qPrintable(note()));
    }

    void aReadingStaysUnderItsResults()
    {
        search(u"/sess/*"_s);
        QTRY_COMPARE(results(), u"/sess/1|/sess/22"_s);
        f->store->put("/sess/*", "x");
        QTRY_COMPARE(results(), u"/sess/*|/sess/1|/sess/22"_s);
        const QueryText shown = bar().query().text();
        QCOMPARE(QueryText::fromJson(shown.toJson()).pattern,
                 (KeyPattern{u"/sess/*"_s, KeyPattern::Kind::Wildcard}));

        f->click("searchExactText");
        QTRY_COMPARE(results(), u"/sess/*"_s);
        bar().setQuery(shown, true);
        QTRY_COMPARE(results(), u"/sess/*|/sess/1|/sess/22"_s);
    }

    void aRestoredSearchKeepsItsTextAndReading_data()
    {
        QTest::addColumn<QString>("typed");
        QTest::addColumn<QByteArray>("exactKey");
        QTest::newRow("pattern") << u"APP.*"_s << "/app.*"_ba;
        QTest::newRow("words") << u"timeout payments"_s << "/timeout payments"_ba;
        QTest::newRow("quoted") << u"'dark'"_s << "/'dark'"_ba;
    }

    void aRestoredSearchKeepsItsTextAndReading()
    {
        QFETCH(QString, typed);
        QFETCH(QByteArray, exactKey);
        search(typed);
        QTRY_VERIFY(f->isShown("searchExactText"));
        const QueryText shown = bar().query().text();
        bar().clear();
        f->store->put(exactKey, "x");
        QTRY_VERIFY(f->keys->index().find(exactKey));
        bar().setQuery(shown, true);
        QTRY_VERIFY(f->isShown("searchExactText"));
        QVERIFY(bar().query().text() == shown && results().contains(u'|'));
        QCOMPARE(bar().text(), typed);
        f->click("searchExactText");
        QTRY_COMPARE(results(), QString::fromUtf8(exactKey));
    }

    void aRestoredPatternIsNotOfferedAsAKey()
    {
        bar().setQuery({.pattern = {u"*.yaml"_s, KeyPattern::Kind::Wildcard}}, true);
        QTRY_COMPARE(results(), u"/payments/app.yaml"_s);
        QTRY_VERIFY(f->window().findChild<ExactRow *>()->isHidden());
        f->click("searchExactText");
        QTRY_VERIFY(f->isShown("browserEmpty"));
    }

    void aQueryThatWasSavedAsTextStaysText()
    {
        bar().setQuery({.pattern = {u"*.yaml"_s}}, true);
        QTRY_VERIFY(f->isShown("browserEmpty"));
        QCOMPARE(bar().query().text().pattern.kind, KeyPattern::Kind::Substring);
    }

    void valuesAreSearchedInEachReading()
    {
        search(u"internal retries"_s);
        bar().searchValuesToo();
        QTRY_VERIFY2(note() == u"0 name(s) and 1 value(s) have all words", qPrintable(note()));
        search(u"pg-*.internal"_s);
        QTRY_VERIFY2(note().startsWith(u"Pattern") && note().contains(u"1 value(s) match"),
                     qPrintable(note()));
    }

    void valuesOnlyAddResults_data()
    {
        QTest::addColumn<QString>("typed");
        QTest::addColumn<QString>("names");
        QTest::addColumn<bool>("beginsWithValues");
        for (const bool begins : {false, true}) {
            QTest::addRow("pattern %d", begins) << u"sess/*"_s << u"/sess/1|/sess/22"_s << begins;
            QTest::addRow("words %d", begins) << u"timeout payments"_s << u"/payments/timeout"_s << begins;
            QTest::addRow("both %d", begins) << u"payments *.yaml"_s << u"/payments/app.yaml"_s << begins;
            QTest::addRow("quoted %d", begins) << u"'dark'"_s << u"/flags/dark"_s << begins;
        }
    }

    void valuesOnlyAddResults()
    {
        QFETCH(QString, typed);
        QFETCH(QString, names);
        QFETCH(bool, beginsWithValues);
        f->store->put("/z", "see " + typed.toUtf8());
        QTRY_VERIFY(f->keys->index().find("/z"));
        if (beginsWithValues)
            bar().searchValuesToo();
        search(typed);
        if (!beginsWithValues) {
            QTRY_COMPARE(results(), names);
            bar().searchValuesToo();
        }
        QTRY_COMPARE(results(), QString(names + u"|/z"_s));
    }

    void withoutAMatchingNameTheExactTextInAValueComesFirst()
    {
        f->store->put("/y", "red fox");
        f->store->put("/z", "fox red");
        QTRY_VERIFY(f->keys->index().find("/z"));
        bar().searchValuesToo();
        search(u"red fox"_s);
        QTRY_COMPARE(note(), u"0 name(s) and 1 value(s) match"_s);
        QCOMPARE(results(), u"/y"_s);
    }

    void aFilterKeepsItsReadingWhenTheValuesAreAdded()
    {
        QLineEdit field;
        ReadingLine line(field, nullptr);
        QueryText typed{.pattern = {u"/sess/*"_s}};
        line.setTypedQuery(Query(typed), ReadingLine::Choice::FirstMatch);
        line.reportMatches(false);
        line.reportMatches(true);
        typed.inValues = true;
        line.setTypedQuery(Query(typed), ReadingLine::Choice::FirstMatch);
        QCOMPARE(line.query().text().pattern.kind, KeyPattern::Kind::Wildcard);
        QVERIFY(line.query().text().inValues);
    }

    void aTextLikeARegularExpressionGetsAHint()
    {
        const auto explanation = [this] { return f->find<EmptyView>("browserEmpty")->explanation(); };
        search(u"sess/[12]"_s);
        QTRY_VERIFY(explanation().contains(u"Regular expression"));
        f->click("searchExpression");
        QTRY_COMPARE(results(), u"/sess/1|/sess/22"_s);
        search(u"sess/[34]"_s);
        QTRY_VERIFY(explanation().contains(u"[34]"));
        QVERIFY(!explanation().contains(u"Regular expression"));
    }

    void enterOpensAPastedKey_data()
    {
        QTest::addColumn<QString>("pasted");
        QTest::newRow("link") << u"etcd://h:2379//sess/22"_s;
        QTest::newRow("command") << u"$ etcdctl get -w json '/sess/22' | jq ."_s;
        QTest::newRow("quoted") << u"'/sess/22'"_s;
        QTest::newRow("pattern") << u"/sess/??"_s;
    }

    void enterOpensAPastedKey()
    {
        QFETCH(QString, pasted);
        f->press(Qt::Key_L, Qt::ControlModifier);
        f->find<QLineEdit>("keyFilter")->insert(pasted);
        f->press(Qt::Key_Return);
        QTRY_COMPARE(f->workspace->current().key(), "/sess/22");
    }

    void onlyAGetOfOneKeyOrPrefixIsACommand()
    {
        for (const char *text :
             {"etcdctl del /a", "etcdctl get /a /b", "etcdctl get --from-key /a", "etcdctl get $KEY",
              "etcdctl", "/bin/etcdctl", "etcd://user:secret@h:2379//a"})
            QVERIFY2(!readPastedKey(QString::fromUtf8(text)), text);
        QCOMPARE(readPastedKey(u"ETCDCTL_API=3 /usr/bin/etcdctl --user a:b get -- -odd"_s).value().bytes,
                 "-odd");
    }

    void aMistypedNameLeadsToSimilarOnes()
    {
        search(u"paymnets"_s);
        QTRY_VERIFY(f->isShown("emptyLink"));
        QCOMPARE(f->find<QPushButton>("emptyLink")->accessibleName(), u"/payments/"_s);
        search(u"/db/index.yaml"_s);
        QTRY_VERIFY(f->isShown("emptyLink") &&
                    f->find<QPushButton>("emptyLink")->text() == u"/db/indexes.yml");
        f->click("emptyLink");
        QTRY_COMPARE(f->workspace->current().key(), "/db/indexes.yml");
    }
};

ETCDSCOPE_TEST_MAIN(TestSearchReadings, QApplication)
#include "tst_searchreadings.moc"
