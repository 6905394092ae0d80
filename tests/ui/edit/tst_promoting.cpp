// SPDX-License-Identifier: Apache-2.0
#include "core/values/preferences/preferences.h"
#include "tests/support/shareddata.h"
#include "tests/support/window/transferfixture.h"

#include <QHeaderView>
#include <QPlainTextEdit>
#include <QRandomGenerator>
#include <QScrollArea>
#include <QSignalSpy>
#include <QTableView>

using namespace etcdscope;
using namespace Qt::StringLiterals;

/// Compare between two clusters: its list, its ignore rules, and what it stages.
class TestPromoting : public QObject, TransferFixture
{
    Q_OBJECT

    [[nodiscard]] bool compare(const char *left, const char *right) const
    {
        return w->trigger("view.transfer") && w->click("transferDifferences") &&
               w->choose("leftPlace", left) && w->choose("rightPlace", right) && w->click("differencesStart");
    }

    static void putAll(const EtcdServer &etcd, const Contents &contents)
    {
        for (const auto &[key, value] : contents)
            etcd.etcdctl({"put", key}, value);
    }

    [[nodiscard]] QTableView &table() const { return *w->part<QTableView>("differencesRows"); }

    /// "[x]a [ ]b c", where c cannot be checked.
    [[nodiscard]] QByteArray listed() const
    {
        QByteArrayList rows;
        for (int row = 0; w->part("differencesRows") && row < table().model()->rowCount(); ++row) {
            const QModelIndex key = table().model()->index(row, 0);
            const char *const box = !key.flags().testFlag(Qt::ItemIsUserCheckable)        ? ""
                                    : key.data(Qt::CheckStateRole).toInt() == Qt::Checked ? "[x]"
                                                                                          : "[ ]";
            rows += box + key.data().toString().toUtf8();
        }
        return rows.join(' ');
    }

    [[nodiscard]] QByteArray words() const { return w->part<QLineEdit>("ignoreWords")->text().toUtf8(); }

private slots:
    void init() { beginBoth(); }
    void cleanup() { end(); }

    void aPromotionLeavesWhatIsIgnored()
    {
        const QByteArray source = "db: db.stg\npassword: one\nreplicas: 1\ntimeout: 30\n";
        const QByteArray target = "db: db.prod\npassword: two\nreplicas: 5\ntimeout: 10\n";
        putAll(*server, {{"/stg/web", source}, {"/stg/token", "t"}, {"/leader", "a"}});
        putAll(*other, {{"/prod/web", target}, {"/leader", "b"}});
        openTransfer();
        openOther();
        keys().preferences().keepIn(path("preferences.ini"), false);
        QVERIFY(compare("source", "destination") && w->compares("1 2 1 0"));
        QVERIFY(w->type("ignoreKeys", "*/leader") && w->type("ignoreFields", "replicas") &&
                w->click("ignoreSecrets") && w->type("ignoreWords", "stg"));
        QVERIFY(w->says("differencesStatus", "“stg” is not valid") && !w->has("differencesStage"));
        QVERIFY(w->type("ignoreWords", "stg=prod") && w->compares("1 1 0 1") &&
                w->says("ignoreRules", "(4)"));
        QVERIFY(w->says("differencesIgnored",
                        "1 key(s) by pattern, fields in 1 key(s), secrets in 1 key(s), words in 1"));
        QVERIFY(!w->has("differencesUnmatched"));
        QVERIFY(w->type("ignoreFields", "replica") &&
                w->says("differencesUnmatched", "matched nothing in the keys that differ: replica."));
        QVERIFY(w->type("ignoreFields", "replicas") && w->says("differencesIgnored", "fields in 1 key(s)"));
        QVERIFY(!w->has("differencesUnmatched"));

        QVERIFY(w->click("differencesStart") && w->select("differencesRows", "prod/web|timeout: 10 → 30|"));
        ETCDSCOPE_SOON(textOf("reviewRows").contains("timeout"));
        QVERIFY(textOf("reviewRows").contains("db.prod") && !textOf("reviewRows").contains("db.stg"));
        QVERIFY(!w->part("differencesSideBySide")->isEnabled());
        QCOMPARE(listed(), "/prod/token [x]/prod/web");
        QVERIFY(w->click("differencesStage") && w->says("differencesMessage", "1 marked key(s) still need"));
        QVERIFY(w->click("differencesShowChanges") && apply());
        QCOMPARE(contentsOf(*other),
                 (Contents{{"/prod/web", QByteArray(target).replace("10", "30")}, {"/leader", "b"}}));

        // The rules belong to the pair in either order, and each word stays with its connection.
        ctl("del /stg/token");
        QVERIFY(compare("destination", "destination") && words().isEmpty());
        QVERIFY(compare("destination", "source") && w->says("differencesEmpty", "No differences") &&
                w->says("differencesEmpty", "Ignored: 1 key(s) by pattern"));
        QCOMPARE(words(), "prod=stg");
        QVERIFY(w->click("ignoreOn") && w->compares("1 1 1 0"));
        ETCDSCOPE_SOON(bytesOf("preferences.ini").contains("prod=stg"));
        QVERIFY(!bytesOf("preferences.ini").contains("db.stg"));
    }

    /// A step is a click, a shortcut or a filled field. It begins with the folder selected, and without
    /// rules.
    void comparingKeysWithThemselvesSaysSo()
    {
        putAll(*server, {{"/stg/web", "a: 1\n"}});
        openTransfer();
        openOther();
        QVERIFY(compare("source", "source") && w->type("leftPrefix", "/stg/") &&
                w->type("rightPrefix", "/stg/") && w->click("differencesStart"));
        QVERIFY(w->says("differencesEmpty", "Choose another target"));
        ctl("put /other 1");
        QVERIFY(w->type("leftRevision", "2") && w->click("differencesStart"));
        QVERIFY(w->says("differencesEmpty", "same names and values"));
    }

    void aNewServiceWithASecretTakesTwelveSteps()
    {
        putAll(*server, {{"/config/giftcards/api_url", "https://giftcards.stg.internal"},
                         {"/config/giftcards/db.json", R"({"host":"pg.stg","password":"hunter2"})"},
                         {"/config/giftcards/port", "8080"}});
        openTransfer();
        SessionView *const staging = w->view;
        openOther();
        SessionView *const production = w->view;
        w->window.bringToFront(w->view = staging);
        QVERIFY(goTo("/config/"));
        int steps = 0;
        const auto step = [&steps](bool isDone) { return ++steps > 0 && isDone; };

        QVERIFY(step(w->trigger("keys.differences")) && w->compares("0 3 0 0"));
        QVERIFY(step(w->click("ignoreRules")) && step(w->type("ignoreWords", "stg=prod")) &&
                step(w->click("ignoreSecrets")));
        ETCDSCOPE_SOON(listed() == "[x]giftcards/api_url giftcards/db.json [x]giftcards/port");
        QVERIFY(w->lists("differencesRows", "db.json|Needs a value (password)"));
        QVERIFY(w->says("differencesStage", "Stage 2 Key(s) in destination") &&
                step(w->click("differencesStage")) && w->says("differencesMessage", "Staged 2"));
        const QRect cell = table().visualRect(table().model()->index(1, 1));
        QTest::mouseClick(table().viewport(), Qt::LeftButton, {}, {cell.right() - 20, cell.center().y()});
        QVERIFY(step(production->isVisible()));
        w->view = production;
        ETCDSCOPE_SOON(textOf("valueText").contains("pg.prod"));
        QCOMPARE(keys().drafts().find("/config/giftcards/db.json")->value,
                 R"({"host":"pg.prod","password":""})");
        auto *const editor = w->part<QPlainTextEdit>("valueText");
        QTest::keyClicks(editor, u"own"_s); // the cursor is between the quotes
        ++steps;
        QVERIFY(step(w->trigger("keys.stage")));
        ETCDSCOPE_SOON(keys().stage().changes().size() == 3);
        QVERIFY(step(w->trigger("view.changes")) && step(w->trigger("changes.apply")));
        ETCDSCOPE_SOON(!w->says("applyText", "Checking values"));
        QVERIFY(!w->part("applyConfirm") || step(w->confirm("apply")));
        ETCDSCOPE_SOON(contentsOf(*other, "/config/giftcards/") ==
                       (Contents{{"api_url", "https://giftcards.prod.internal"},
                                 {"db.json", R"({"host":"pg.prod","password":"own"})"},
                                 {"port", "8080"}}));
        qInfo() << steps << "steps";
        QVERIFY(steps <= 12);
    }

    void anEditThatHasBegunIsNotReplaced()
    {
        putAll(*server, {{"/db", R"({"password":"hunter2"})"}});
        openTransfer();
        openOther();
        keys().pending().updateEdit({.key = "/db", .base = {.key = "/db"}, .isNew = true, .value = "typed"});
        QVERIFY(compare("source", "destination") && w->click("ignoreSecrets") &&
                w->select("differencesRows", "Needs a value") && w->click("differencesEditForTarget"));
        ETCDSCOPE_SOON(textOf("valueText") == "typed");
    }

    void rowsSayWhatIsPendingInTheTarget()
    {
        putAll(*server, {{"/db", R"({"user":"a","password":"hunter2"})"}, {"/port", "1"}});
        openTransfer();
        SessionView *const staging = w->view;
        openOther();
        SessionView *const production = w->view;
        const QSignalSpy warnings(production->workspace("transfer"), &Workspace::messageRequested);
        const auto rowSays = [&](const QByteArray &text) {
            w->window.bringToFront(w->view = staging);
            return w->select("differencesRows", text);
        };
        const auto inTarget = [&] {
            w->window.bringToFront(w->view = production);
            return true;
        };
        w->window.bringToFront(w->view = staging);
        QVERIFY(compare("source", "destination") && w->click("ignoreSecrets") &&
                rowSays("/db|Needs a value (password)|") && w->click("differencesStage"));
        QVERIFY(rowSays("/port|staged|") && w->says("differencesStage", "Stage 0"));
        QCOMPARE(listed(), "/db /port");
        QVERIFY(rowSays("/db|") && w->click("differencesEditForTarget") && inTarget());
        ETCDSCOPE_SOON(textOf("valueText").contains("password"));
        QVERIFY(rowSays("/db|Needs a value (password) · edited in destination|"));
        QVERIFY(!w->has("differencesMessage"));

        // Another field is changed, and the secret stays empty.
        QVERIFY(inTarget() && w->type("valueText", R"({"user":"b","password":""})") &&
                w->trigger("keys.stage"));
        ETCDSCOPE_SOON(warnings.size() == 1);
        QCOMPARE(warnings[0][0].toString(), u"“/db” is staged, but still needs a value."_s);
        QVERIFY(rowSays("/db|Needs a value (password) · staged|"));

        QVERIFY(inTarget() && w->type("valueText", R"({"user":"b","password":"own"})") &&
                w->trigger("keys.stage") && rowSays("/db|staged|"));
        ETCDSCOPE_SOON(!w->part("reviewAlert") && textOf("reviewRows").contains("\"b\""));
        QVERIFY(!textOf("reviewRows").contains("own"));
        QVERIFY(inTarget());
        keys().pending().unstage([](const StagedChange &) { return true; });
        QVERIFY(rowSays("/db|edited in destination|") && rowSays("/port|new|"));
        QCOMPARE(listed(), "/db [x]/port");

        QVERIFY(inTarget() && save("/db", R"({"user":"a","password":"own"})"));
        QCoreApplication::sendPostedEvents(); // the page hears of the write before it is shown again
        QVERIFY(rowSays("/port|new|") && w->compares("0 1 0 1"));
        QCOMPARE(warnings.size(), 1);
    }

    void aSecretThatWasSavedEmptyStillNeedsAValue()
    {
        putAll(*server, {{"/a.json", R"({"password":"hunter2"})"},
                         {"/b.yaml", "password: hunter2\n"},
                         {"/c.env", "DB_PASSWORD=hunter2\n"},
                         {"/d/password", "hunter2"},
                         {"/e", "pg://u:hunter2@db/x"}});
        openTransfer();
        openOther();
        put({{"/a.json", R"({"password":""})"},
             {"/b.yaml", "password: \"\"\n"},
             {"/c.env", "DB_PASSWORD=\n"},
             {"/d/password", ""},
             {"/e", "pg://u:@db/x"}});
        QVERIFY(compare("source", "destination") && w->click("ignoreSecrets") &&
                w->select("differencesRows", "Needs a value"));
        for (const auto &[key, value] : contentsOf(*server))
            QVERIFY2(w->lists("differencesRows", key + "|Needs a value"), key.constData());
    }

    void changesSinceTheComparisonAreNamed()
    {
        putAll(*server, {{"/a/k", "1"}});
        openTransfer();
        openOther();
        QVERIFY(compare("source", "destination") && w->compares("0 1 0 0"));
        QVERIFY(w->type("leftPrefix", "/a/") && w->type("rightPrefix", "/a/") &&
                w->click("differencesStart") && w->compares("0 1 0 0"));
        putAll(*other, {{"/elsewhere", "1"}});
        ETCDSCOPE_SOON(keys().index().find("/elsewhere").has_value());
        QVERIFY(!w->has("differencesOutdated"));
        putAll(*other, {{"/a/k", "2"}});
        QVERIFY(w->says("differencesOutdated", "changed in destination"));
        QVERIFY(w->click("differencesOutdatedLink") && w->compares("1 0 0 0") &&
                !w->has("differencesOutdated"));
        ctl("del /a/k");
        QVERIFY(w->says("differencesOutdated", "changed in source"));
        putAll(*other, {{"/a/k", "3"}});
        QVERIFY(w->says("differencesOutdated", "on both sides"));
    }

    /// 1366x768 at 150 %, without a task bar and the window's frame.
    void aLowWindowShowsSixKeysAndTheirDiff()
    {
        putAll(*server, {{"/db", "{\n  \"user\": \"a\",\n  \"password\": \"hunter2\"\n}"}});
        openTransfer();
        openOther();
        QVERIFY(compare("source", "destination") && w->click("ignoreSecrets") &&
                w->select("differencesRows", "Needs a value"));
        w->window.resize(910, 460);
        ETCDSCOPE_SOON(w->part("reviewAlert") && w->part("reviewRows"));
        const QWidget *const diff = w->part("reviewRows");
        const QWidget *const shown = w->part("review")->findChild<QScrollArea *>()->viewport();
        ETCDSCOPE_SOON(shown->height() - diff->mapTo(shown, QPoint()).y() > 4 * diff->fontMetrics().height());
        QVERIFY(table().viewport()->height() >= 6 * table().rowHeight(0));
        QCOMPARE(w->window.size(), QSize(910, 460));
    }

    void onlyShownAndCheckedKeysAreStaged()
    {
        putAll(*server, {{"k2", "new"}, {"k10", "new"}, {"k9", "new"}, {"new", "1"}, {"same", "1"}});
        putAll(*other, {{"k2", "old"}, {"k10", "old"}, {"k9", "old"}, {"old", "1"}, {"same", "1"}});
        openTransfer();
        openOther();
        QVERIFY(compare("source", "destination") && w->compares("3 1 1 1"));
        QCOMPARE(listed(), "[x]k2 [x]k9 [x]k10 [x]new [ ]old");
        QVERIFY(w->says("reviewTitle", "What changes in destination"));
        QCOMPARE(namelessWidgets(*w->view) + misnamedButtons(*w->view), QString());
        QVERIFY(w->select("differencesRows", "k9|old → new"));
        QTest::keyClick(&table(), Qt::Key_Space);
        QVERIFY(w->click("differencesSame"));
        QCOMPARE(listed(), "[x]k2 [ ]k9 [x]k10 [x]new [ ]old same");
        QCOMPARE(table().currentIndex().data().toString(), u"k9"_s);
        QTest::mouseClick(table().horizontalHeader()->viewport(), Qt::LeftButton, {}, {100, 8});
        QCOMPARE(listed(), "same [ ]old [x]new [x]k10 [ ]k9 [x]k2");

        // F5 reads again, and keeps what was unchecked.
        ctl("put same 2");
        QTest::keyClick(&table(), Qt::Key_F5);
        QVERIFY(w->compares("4 1 1 0"));
        QCOMPARE(listed(), "[x]same [ ]old [x]new [x]k10 [ ]k9 [x]k2");

        // The header's box only checks what is shown.
        QVERIFY(w->click("differencesDifferent") && w->click("differencesAll") &&
                w->click("differencesDifferent"));
        QCOMPARE(listed(), "[x]same [x]old [x]new [x]k10 [ ]k9 [x]k2");
        table().selectAll();
        const auto shownDiffs = [this] {
            return std::ranges::count_if(w->view->findChildren<QWidget *>(u"reviewRows"_s),
                                         &QWidget::isVisible);
        };
        ETCDSCOPE_SOON(shownDiffs() == 6);

        const QWidget *const diff = w->part("reviewTitle");
        const auto isBelow = [&] {
            return diff->mapToGlobal(QPoint()).y() > table().mapToGlobal(QPoint()).y();
        };
        QVERIFY(!isBelow());
        w->window.resize(1'000, 700);
        ETCDSCOPE_SOON(isBelow());

        QVERIFY(w->click("differencesOnlySource") &&
                w->says("differencesStage", "Stage 4 Key(s) in destination"));
        QTest::keyClick(&table(), Qt::Key_Return, Qt::ControlModifier);
        ETCDSCOPE_SOON(keys().stage().changes().size() == 4);
        QVERIFY(apply());
        QCOMPARE(contentsOf(*other), (Contents{{"k2", "new"}, {"k10", "new"}, {"k9", "old"}, {"same", "2"}}));
    }

    void rulesOfVersion1AskForTheDirectionOnce()
    {
        const QUuid id(u"601393d6-70d7-4445-9d94-18fabb4f8d95"_s);
        QVERIFY(QFile::copy(
            dataPath(u"stored/8fef83c/data/preferences/%1.ini"_s.arg(id.toString(QUuid::WithoutBraces))),
            path("preferences.ini")));
        putAll(*server, {{"/a/url", "x.prod"}});
        settings.profile = id;
        openTransfer();
        keys().preferences().keepIn(path("preferences.ini"), false);
        const auto comparePrefixes = [this](const QByteArray &left, const QByteArray &right) {
            return w->type("leftPrefix", left) && w->type("rightPrefix", right) &&
                   w->click("differencesStart");
        };
        QVERIFY(w->trigger("view.transfer") && w->click("transferDifferences") &&
                comparePrefixes("/a/", "/b/"));
        QVERIFY(w->says("ignoreDirection", "belongs to source /a/: “stg” or “prod”?") &&
                w->says("differencesStatus", "Answer the question") && !w->has("differencesStage"));
        QVERIFY(!QApplication::activeModalWidget() && w->says("ignoreRules", "(6)"));
        QCOMPARE(w->part<QLineEdit>("ignoreKeys")->text(), u"*/leader, cache/*"_s);
        QCOMPARE(w->part<QLineEdit>("ignoreFields")->text(), u"replicas, db.host"_s);
        QVERIFY(w->part<QAbstractButton>("ignoreSecrets")->isChecked());

        // Another change is no answer.
        QVERIFY(w->click("ignoreSecrets") && w->click("differencesSwap") && w->click("differencesSwap"));
        QVERIFY(w->click("ignoreSecondWord") && w->click("differencesStage") && apply());
        QCOMPARE(all(), "/a/url x.prod /b/url x.stg");
        ETCDSCOPE_SOON(bytesOf("preferences.ini").contains(R"(\"owners\":)"));

        openTransfer();
        keys().preferences().keepIn(path("preferences.ini"), false);
        QVERIFY(w->trigger("view.transfer") && w->click("transferDifferences") &&
                comparePrefixes("/b/", "/a/"));
        QVERIFY(w->compares("0 0 0 1") && !w->has("ignoreDirection"));
        QCOMPARE(words(), "stg=prod");
        // Within one connection, the words belong to the prefixes.
        // Equal sides have no direction. Editing the rules there keeps the stored one.
        QVERIFY(comparePrefixes("/a/", "/a/") && !w->has("ignoreDirection") &&
                w->type("ignoreKeys", "nothing"));
        QVERIFY(comparePrefixes("/a/", "/b/") && w->compares("0 0 0 1") && !w->has("ignoreDirection"));
        QVERIFY(comparePrefixes("/c/", "/d/") && w->has("ignoreDirection"));
    }

    /// Release 1.3.0 saved `stg=prod` while it compared /a/ with /b/.
    void rulesOfVersion2KeepTheirDirection()
    {
        QVERIFY(QFile::copy(dataPath(u"formats/1.3.0/preferences.ini"_s), path("preferences.ini")));
        putAll(*server, {{"/a/url", "x.stg"}, {"/b/url", "x.prod"}});
        settings.profile = QUuid(u"e4510708-b80c-46ee-a48b-2ae9751a9670"_s);
        openTransfer();
        keys().preferences().keepIn(path("preferences.ini"), false);
        QVERIFY(w->trigger("view.transfer") && w->click("transferDifferences"));
        QVERIFY(w->type("leftPrefix", "/b/") && w->type("rightPrefix", "/a/") &&
                w->click("differencesStart"));
        QVERIFY(w->compares("0 0 0 1") && !w->has("ignoreDirection") && w->says("ignoreRules", "(6)"));
        QCOMPARE(words(), "prod=stg");
    }

    /// The expected values are built from the same parts as the two sides, without the code of the rules.
    void randomPromotionsWriteWhatIsExpected()
    {
        QRandomGenerator random(testSeed(95));
        const auto valueOf = [](int format, const QByteArrayList &fields) {
            QByteArrayList lines;
            for (const QByteArray &field : fields) {
                const QByteArrayList part = field.split('=');
                if (field.isEmpty())
                    continue;
                lines += std::array<QByteArray, 4>{"  \"" + part[0] + "\": \"" + part[1] + '"',
                                                   part[0] + ": " + part[1],
                                                   part[0] + " = \"" + part[1] + '"', field}[size_t(format)];
            }
            return format == 0 ? QByteArray("{\n" + lines.join(",\n") + "\n}\n")
                               : QByteArray(lines.join('\n') + '\n');
        };
        Contents expected;
        std::array<std::vector<SampleKey>, 2> sides;
        for (int i = 0; i < 150; ++i) {
            const int format = random.bounded(4);
            const QByteArray end =
                QByteArray::number(i) + std::array{".json", ".yaml", ".toml", ".env"}[size_t(format)];
            const bool hasWordInName = random.bounded(3) == 0;
            const bool isNew = random.bounded(4) == 0;
            QByteArrayList source{"url=api.stg.internal",
                                  "timeout=t" + QByteArray::number(random.bounded(2))};
            QByteArrayList target{"url=api.prod.internal", "timeout=t0"};
            QByteArrayList result{target[0], source[1]};
            bool needsValue = false;
            for (const QByteArray &name : QByteArrayList{"replicas", "password"}) {
                const bool inSource = random.bounded(2) == 0;
                const bool inTarget = !isNew && random.bounded(4) > 0;
                const qsizetype at = random.bounded(source.size() + 1);
                source.insert(at, inSource ? QByteArray(name + "=ofSource") : QByteArray());
                for (QByteArrayList *const fields : {&target, &result})
                    fields->insert(at, inTarget ? QByteArray(name + "=ofTarget") : QByteArray());
                needsValue = needsValue || (inSource && !inTarget);
            }
            const QByteArray key = (hasWordInName ? "/prod-" : "/") + end;
            sides[0].push_back({(hasWordInName ? "/stg-" : "/") + end, valueOf(format, source)});
            if (!isNew)
                sides[1].push_back({key, valueOf(format, target)});
            if (!isNew || !needsValue)
                expected[key] = valueOf(format, needsValue ? target : result);
        }
        openTransfer();
        put(sides[0]);
        openOther();
        put(sides[1]);
        QVERIFY(compare("destination", "source") && w->type("ignoreWords", "prod=stg") &&
                w->type("ignoreFields", "replicas") && w->click("ignoreSecrets") &&
                w->click("differencesSwap") && w->click("differencesStage"));
        ETCDSCOPE_SOON(!keys().stage().changes().isEmpty());
        QVERIFY(apply());
        const Contents written = contentsOf(*other);
        for (const auto &[key, value] : expected)
            QCOMPARE(written.contains(key) ? written.at(key) : key, value);
        QCOMPARE(written.size(), expected.size());
    }
};

ETCDSCOPE_ETCD_TEST_MAIN(TestPromoting, QApplication)
#include "tst_promoting.moc"
