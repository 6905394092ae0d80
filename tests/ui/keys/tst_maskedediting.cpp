// SPDX-License-Identifier: Apache-2.0
#include "core/edit/writes/keyspace.h"
#include "core/text/charset.h"
#include "core/values/content/secrets/valuesecrets.h"
#include "core/values/content/valuedecoder.h"
#include "core/values/preferences/preferences.h"
#include "tests/support/kubernetessecrets.h"
#include "tests/support/seeds.h"
#include "tests/support/testclass.h"
#include "tests/ui/keys/keysfixture.h"
#include "ui/edit/values/valueeditor.h"
#include "ui/edit/values/valueproblems.h"
#include "ui/widgets/editor/codeeditor.h"
#include "ui/widgets/editor/editormasks.h"
#include "ui/widgets/editor/findbar.h"
#include "ui/widgets/editor/rowtextview.h"
#include "ui/widgets/fields/patternfield.h"
#include "ui/widgets/hex/hexview.h"
#include "ui/widgets/messagebar.h"
#include "ui/workspace/problemlist.h"

#include <QAbstractButton>
#include <QAccessible>
#include <QApplication>
#include <QClipboard>
#include <QMenu>
#include <QMimeData>
#include <QSignalSpy>
#include <QTest>
#include <QToolTip>

#include <algorithm>
#include <array>
#include <functional>
#include <memory>

using namespace etcdscope;
using namespace Qt::StringLiterals;

/// Editing a value while its secrets are masks. Every secret here has "hunter" in it.
class TestMaskedEditing final : public QObject
{
    Q_OBJECT

    static inline const QByteArray config = "{\n  \"port\": 1,\n  \"password\": \"hunter2\",\n"
                                            "  \"token\": \"hunter-and-much-longer\"\n}\n";

    void open(const QByteArray &value, const QByteArray &key = "/key")
    {
        f = std::make_unique<KeysFixture>();
        f->keys->preferences().useSecretRules(false);
        f->store->put(key, value);
        f->store->put("/other", "a: 1\n");
        f->show();
        f->select(key);
        f->press(Qt::Key_Return);
        editor().focusViewer();
    }
    [[nodiscard]] ValueEditor &editor() const { return *f->find<ValueEditor>("valueEditor"); }
    [[nodiscard]] CodeEditor &text() const { return *editor().textEditor(); }
    [[nodiscard]] QString note() const
    {
        return f->isShown("valueNote") ? f->find<MessageBar>("valueNote")->text() : QString();
    }
    /// The position of a mask, from 0.
    [[nodiscard]] int mask(int number = 0) const
    {
        qsizetype at = -1;
        for (int i = 0; i <= number; ++i)
            at = text().masks().table().indexOfMask(text().toPlainText(), at + 1);
        return int(at);
    }
    [[nodiscard]] QRect placeOf(int position) const
    {
        QTextCursor cursor(text().document());
        cursor.setPosition(position);
        return text().cursorRect(cursor);
    }
    /// Asks the accessibility tree, also for what is hidden.
    [[nodiscard]] bool shows(const QString &secret = u"hunter"_s) const
    {
        return std::ranges::any_of(f->window().findChildren<QWidget *>(), [&secret](QWidget *part) {
            QAccessibleInterface *const spoken = QAccessible::queryAccessibleInterface(part);
            QString all = spoken->text(QAccessible::Name) + spoken->text(QAccessible::Value);
            if (QAccessibleTextInterface *const content = spoken->textInterface())
                all += content->text(0, content->characterCount());
            return all.contains(secret);
        });
    }
    void replaceAll(const TextSearch &search)
    {
        editor().findAndReplace();
        auto *const bar = f->find<FindBar>("valueFind");
        bar->searchField().setSearch(search);
        bar->replacementField().setText(search.replacement);
        emit bar->replaceAllRequested();
    }

    /// Selects the same part of the real text in both editors.
    static void selectInBoth(CodeEditor &masked, CodeEditor &clear, int from, int to)
    {
        std::array<int, 2> inMasked{from, to};
        std::array<int, 2> inClear{};
        for (const size_t end : {0, 1}) {
            int &at = inMasked[end];
            at = std::min(at, masked.document()->characterCount() - 1);
            at -= masked.document()->characterAt(at).isLowSurrogate() ? 1 : 0;
            clear.goTo(masked.positionAt(at).line, masked.positionAt(at).column);
            inClear[end] = clear.textCursor().position();
        }
        masked.select({inMasked[0], inMasked[1]});
        clear.select({inClear[0], inClear[1]});
    }

    static void editAtRandom(CodeEditor &masked, CodeEditor &clear, QRandomGenerator &random)
    {
        const auto inBoth = [&](const std::function<void(CodeEditor &)> &act) {
            act(masked);
            act(clear);
        };
        const auto selectSome = [&](int most) {
            const int from = random.bounded(masked.document()->characterCount());
            selectInBoth(masked, clear, from, from + random.bounded(most + 1));
        };
        const int way = random.bounded(8);
        selectSome(way < 2 ? 0 : 20);
        if (way < 3) {
            const QString typed = QStringList{u"x"_s, u"7 "_s, u"\""_s, u"\r"_s}[random.bounded(4)];
            inBoth([&](CodeEditor &text) { QTest::keyClicks(&text, typed); });
        } else if (way == 3 && masked.textCursor().hasSelection()) {
            inBoth([](CodeEditor &text) { QTest::keyClick(&text, Qt::Key_Backspace); });
        } else if (way == 4 && masked.textCursor().hasSelection()) {
            const Qt::Key key = random.bounded(2) == 0 ? Qt::Key_X : Qt::Key_C;
            QTest::keyClick(&clear, key, Qt::ControlModifier);
            const QString copied = QGuiApplication::clipboard()->text();
            QTest::keyClick(&masked, key, Qt::ControlModifier);
            QCOMPARE(QGuiApplication::clipboard()->text(), copied);
            selectSome(0);
            masked.paste();
            QGuiApplication::clipboard()->setText(copied);
            clear.paste();
        } else if (way == 5) {
            const bool redoes = random.bounded(3) == 0;
            inBoth([redoes](CodeEditor &text) { redoes ? text.redo() : text.undo(); });
        } else {
            const auto command = EditorCommand(int(EditorCommand::Indent) + random.bounded(6));
            inBoth([command](CodeEditor &text) { text.run(command); });
        }
    }

    std::unique_ptr<KeysFixture> f;

private slots:
    void cleanup() { f.reset(); }

    void randomEditsGiveTheBytesOfTheClearText_data()
    {
        QTest::addColumn<QByteArray>("key");
        QTest::addColumn<QByteArray>("value");
        QTest::addColumn<QByteArrayList>("wrappers");
        const auto add = [](const char *name, const QByteArray &value, const QByteArrayList &wrappers = {}) {
            QTest::newRow(name) << QByteArray("/app/"_ba + name) << value << wrappers;
        };
        add("a.json", config);
        add("minified.json", "{\"name\":\"caf\\u00e9\",\"password\":\"hunter\\u00e9\\\"\\/"
                             "\",\"db\":{\"pwd\":12345,\"size\":[1,2]}}");
        add("gzip.json", wrapValue({.encoding = {"json", {"gzip"}}}, config));
        add("a.yaml", "é: 1\ndb:\n  password: hunter2\n  token: |\n    hunter3\n    hunter4\n  port: 5\n");
        add("a.toml", "[db]\npassword = \"hunter2\"\ntoken = '''\nhunter3\nhunter4'''\nport = 5\n");
        add("a.xml", "<a>\n  <password>hunter2</password>\n  <db token=\"hunter3\"/>\n</a>\n");
        add("a.ini", "[db]\r\npassword = hunter\xf0\x9f\x94\x91\r\nport = 5\r\n");
        add("a.properties", "db.password=hunter2\ndb.url=pg://app:hunter3@host/db\r\nport=5\n");
        add("a.env", "ICON=\xf4\x8f\xbf\xbd\nDB_PASSWORD=hunter2\nAPI_TOKEN=hunter2\nPORT=5\n");
        add("a.txt",
            "a key\r\n-----BEGIN PRIVATE KEY-----\r\nhunter2\r\nhunter3\r\n-----END PRIVATE KEY-----\r\n");
        add("latin.ini", "[db]\nname = caf\xe9\npassword = hunter\xe9\n",
            {charsetName(Charset::Latin1).toUtf8()});
        add("bundle.yaml",
            "# é\napiVersion: v1\nkind: Secret\nstringData:\n  a: hunter2\n  b: 'hunter3'\n---\nport: 5\n");
    }

    void randomEditsGiveTheBytesOfTheClearText()
    {
        QFETCH(const QByteArray, key);
        QFETCH(const QByteArray, value);
        QFETCH(const QByteArrayList, wrappers);
        const Encoding encoding{.wrappers = wrappers, .key = key, .secrets = std::make_shared<SecretRules>()};
        ValueEditor masked(u"masked"_s);
        ValueEditor clear(u"clear"_s);
        masked.maskSecrets();
        for (int seed = 0; seed < 8; ++seed) {
            QRandomGenerator random(testSeed(seed));
            masked.openValue(value, {}, encoding);
            clear.openValue(value, {}, encoding);
            CodeEditor &text = *masked.textEditor();
            QVERIFY(!text.isReadOnly() && clear.textEditor()->toPlainText().contains(u"hunter"));
            for (int step = 0; step < 25 && !QTest::currentTestFailed(); ++step) {
                editAtRandom(text, *clear.textEditor(), random);
                QVERIFY2(!text.toPlainText().contains(u"hunter"), qPrintable(text.toPlainText()));
                QCOMPARE(masked.value(), clear.value());
                QCOMPARE(masked.blockedText(), clear.blockedText());
            }
            // Neither showing nor masking changes a byte.
            for (const bool shows : {true, false}) {
                masked.setShowsSecrets(shows);
                QCOMPARE(text.bytes(), clear.textEditor()->bytes());
            }
        }
    }

    void aMaskIsOneCharacterOfOneWidth()
    {
        open(config);
        QVERIFY(!shows() && !text().isReadOnly());
        text().repaint();
        const auto widthOf = [this](int at) { return placeOf(at + 2).x() - placeOf(at).x(); };
        QVERIFY(widthOf(mask(0)) > 8 * text().fontMetrics().horizontalAdvance(u' '));
        QVERIFY(qAbs(widthOf(mask(0)) - widthOf(mask(1))) <= 1);
        text().select({mask(), mask()});
        f->press(Qt::Key_Right);
        QTRY_COMPARE(f->find<QLabel>("keyTextStatus")->text(), u"Ln 3, Col 17"_s);
        f->type(u"!"_s);
        QCOMPARE(editor().value(), QByteArray(config).replace("hunter2", "hunter2!"));
        f->press(Qt::Key_Backspace);
        f->press(Qt::Key_Backspace);
        QCOMPARE(editor().value(), QByteArray(config).replace("hunter2", ""));
        f->press(Qt::Key_Z, Qt::ControlModifier);
        QVERIFY(editor().value().contains("hunter2") && !shows());
    }

    void theEyeShowsOneSecretUntilAnotherKeyOpens()
    {
        open(config);
        text().repaint();
        QTest::mouseClick(text().viewport(), Qt::LeftButton, {}, placeOf(mask()).center() + QPoint(8, 0));
        QVERIFY(!shows());
        QTest::mouseClick(text().viewport(), Qt::LeftButton, {},
                          placeOf(mask() + 2).center() - QPoint(10, 0));
        QVERIFY(shows(u"hunter2"_s) && !shows(u"longer"_s) && !f->keys->drafts().contains("/key"));
        text().goTo(4, 1);
        f->press(Qt::Key_M, Qt::ControlModifier | Qt::ShiftModifier);
        QVERIFY(shows(u"longer"_s));
        f->select("/other");
        QVERIFY(!shows());
        f->select("/key");
        QVERIFY(!shows() && editor().value() == config);
    }

    void theMenuShowsAllLinesOfASecret()
    {
        open("token: |\n  hunter3\n  hunter4\npassword: hunter5\n");
        text().goTo(3, 1);
        QContextMenuEvent request(QContextMenuEvent::Keyboard, {}, text().mapToGlobal(QPoint()));
        QCoreApplication::sendEvent(&text(), &request);
        auto *const menu = qobject_cast<QMenu *>(QApplication::activePopupWidget());
        QVERIFY(menu);
        const QList<QAction *> actions = menu->actions();
        (*std::ranges::find(actions, u"Show Secret"_s, &QAction::text))->trigger();
        menu->close();
        QVERIFY(shows(u"hunter3\n  hunter4"_s) || shows(u"hunter3\u2029  hunter4"_s));
        QVERIFY(!shows(u"hunter5"_s));
    }

    void aTypedSecretStaysUntilAnotherKeyOpens()
    {
        open("port: 1\n");
        f->type(u"password: hunter2\r"_s);
        QTRY_VERIFY(editor().problems().isCurrent());
        QVERIFY(text().toPlainText().contains(u"hunter2"));
        f->select("/other");
        f->select("/key");
        QVERIFY(!shows() && text().document()->isUndoAvailable());
        QCOMPARE(editor().value(), "password: hunter2\nport: 1\n");
    }

    void aCopyHasTheRealTextAndIsPastedWithMasks()
    {
        open("password: hunter2\n");
        text().selectAll();
        f->press(Qt::Key_C, Qt::ControlModifier);
        QCOMPARE(QGuiApplication::clipboard()->text(), u"password: hunter2\n"_s);
        QVERIFY(QToolTip::text().contains(u"in the clear"));
        f->select("/other");
        text().paste();
        QCOMPARE(editor().value(), "password: hunter2\na: 1\n");
        QVERIFY(!shows());
    }

    void aPasteOverAMaskIsMaskedAtOnce_data()
    {
        QTest::addColumn<QByteArray>("text"); // § is the secret
        QTest::addColumn<int>("margin");      // how many characters around the mask are replaced too
        QTest::addColumn<bool>("deletesFirst");
        QTest::newRow("the mask") << QByteArray("{\"port\": 1, \"password\": \"§\"}\n") << 0 << false;
        QTest::newRow("with its quotes") << QByteArray("{\"port\": 1, \"password\": \"§\"}\n") << 1 << false;
        QTest::newRow("after deleting it") << QByteArray("port: 1\r\npassword: §\r\n") << 0 << true;
        QTest::newRow("in a URL") << QByteArray("port: 1\nurl: pg://app:§@db/shop\n") << 0 << false;
    }

    void aPasteOverAMaskIsMaskedAtOnce()
    {
        QFETCH(const QByteArray, text);
        QFETCH(const int, margin);
        QFETCH(const bool, deletesFirst);
        open(QByteArray(text).replace("§", "hunter2"));
        editor().chooseViewer(textViewer);
        editor().focusViewer();
        bool wasShown = false;
        const QObject listener;
        connect(this->text().document(), &QTextDocument::contentsChanged, &listener,
                [&] { wasShown = wasShown || this->text().toPlainText().contains(u"hunter"); });
        this->text().select({mask() - margin, mask() + TextMasks::maskLength + margin});
        if (deletesFirst)
            f->press(Qt::Key_Backspace);
        QGuiApplication::clipboard()->setText(margin > 0 ? u"\"hunter-new\""_s : u"hunter-new"_s);
        f->press(Qt::Key_V, Qt::ControlModifier);
        QCOMPARE(editor().value(), QByteArray(text).replace("§", "hunter-new"));
        QVERIFY(!wasShown && !shows() && shows(u"port"_s));
    }

    void aPasteOverATokenStaysMaskedWithoutItsPrefix()
    {
        open("port: 1\npay: sk_live_hunter2hunter2\n");
        QTest::mouseDClick(text().viewport(), Qt::LeftButton, {}, placeOf(mask()).center() + QPoint(8, 0));
        QGuiApplication::clipboard()->setText(u"hunter3"_s);
        f->press(Qt::Key_V, Qt::ControlModifier);
        QCOMPARE(editor().value(), "port: 1\npay: hunter3\n");
        f->select("/other");
        f->select("/key");
        QVERIFY(!shows());
    }

    void aPasteReplacesAValueThatIsAllSecret_data()
    {
        QTest::addColumn<QByteArray>("key");
        QTest::addColumn<QByteArray>("value");
        QTest::addColumn<QByteArrayList>("wrappers");
        QTest::newRow("a password") << "/password"_ba
                                    << "hunter2\nhunter3\n"_ba << QByteArrayList();
        QTest::newRow("a token") << "/key"_ba
                                 << "sk_live_hunter2hunter2"_ba << QByteArrayList();
        QTest::newRow("a JWT") << "/key"_ba
                               << "eyJhbGciOiJIUzI1NiJ9.eyJzdWIiOiJhbm4ifQ.c2lnbmF0dXJlcw"_ba
                               << QByteArrayList();
        QTest::newRow("compressed") << "/password"_ba
                                    << wrapValue({.encoding = {"text", {"gzip"}}}, "hunter2")
                                    << QByteArrayList{"gzip"};
    }

    void aPasteReplacesAValueThatIsAllSecret()
    {
        QFETCH(const QByteArray, key);
        QFETCH(const QByteArray, value);
        QFETCH(const QByteArrayList, wrappers);
        open(value, key);
        if (!wrappers.isEmpty())
            editor().chooseViewer(decodedViewer);
        QTRY_VERIFY(editor().textEditor() && text().masks().table().isWholeTextMasked());
        editor().focusViewer();
        for (const QString &useless : {QString(), u"••••••••"_s}) {
            QGuiApplication::clipboard()->setText(useless);
            f->press(Qt::Key_V, Qt::ControlModifier);
            QCOMPARE(editor().value(), value);
        }
        QGuiApplication::clipboard()->setText(u"hunter-new"_s);
        f->press(Qt::Key_V, Qt::ControlModifier);
        QCOMPARE(decodeValue(editor().value(), {"text", wrappers}).layers.last(), "hunter-new");
        QVERIFY(!shows() && f->keys->drafts().contains(key));
        f->press(Qt::Key_Z, Qt::ControlModifier);
        QCOMPARE(editor().value(), value);
        QVERIFY(!shows());
    }

    void theMenuPastesOverAWholeMask()
    {
        open("hunter2", "/password");
        QGuiApplication::clipboard()->setText(u"hunter-new"_s);
        QContextMenuEvent request(QContextMenuEvent::Keyboard, {}, text().mapToGlobal(QPoint()));
        QCoreApplication::sendEvent(&text(), &request);
        auto *const menu = qobject_cast<QMenu *>(QApplication::activePopupWidget());
        QVERIFY(menu);
        const QList<QAction *> actions = menu->actions();
        (*std::ranges::find(actions, u"Paste"_s, &QAction::text))->trigger();
        menu->close();
        QVERIFY(editor().value() == "hunter-new" && !shows());
    }

    void theEditorMasksWhatMayHaveASecret()
    {
        const QByteArrayList names{"password", "AppKey", "kennwort", "sortKey", "publicKey", "key", "port"};
        const QByteArrayList contents{"plain", "sk_live_hunter2hunter2", "pg://app:hunter2@db/x", "${PW}",
                                      "two words"};
        const QByteArrayList formats{"json", "cbor", "msgpack"};
        const QByteArrayList wrappers{"gzip", "base64", "zstd"};
        const auto rules = std::make_shared<const SecretRules>(SecretPatterns{.fields = {u"port"_s}});
        const SecretRules revealed(rules->patterns(), true);
        ValueEditor shown(u"shown"_s);
        shown.maskSecrets();
        QRandomGenerator random(testSeed(119));
        const auto pick = [&random](const QByteArrayList &list) {
            return list[random.bounded(int(list.size()))];
        };
        std::array<int, 2> answers{};
        for (int run = 0; run < 300; ++run) {
            Datum map{Datum::Kind::Map};
            map.add(Datum::ofText("host"), Datum::ofText("db.example"));
            map.add(Datum::ofText(pick(names)), Datum::ofText(pick(contents)));
            QByteArray value = random.bounded(10) == 0
                                   ? testing::yamlSecret("hunter2")
                                   : encodeValue({.encoding = {pick(formats)}}, map).bytes;
            QVERIFY(!value.isEmpty());
            for (int depth = random.bounded(3); depth > 0; --depth)
                value = wrapValue({.encoding = {"binary", {pick(wrappers)}}}, value);
            shown.openValue(value, hexViewer, {.key = "/key", .secrets = rules});
            const bool isMasked = shown.textEditor() && shown.textEditor()->masks().hasMasks();
            QVERIFY2(mayHaveSecret("/key", value, rules.get()) == isMasked,
                     value.toPercentEncoding().constData());
            QCOMPARE(mayHaveSecret("/key", value, &revealed), isMasked);
            ++answers.at(isMasked ? 1 : 0);
        }
        QVERIFY(answers[0] > 20 && answers[1] > 20);
    }

    void theDotsOfAMaskAreNotPasted()
    {
        open("password: hunter2\n");
        const QSignalSpy refusals(&text(), &CodeEditor::commandRefused);
        QGuiApplication::clipboard()->setText(u"password: ••••••••\n"_s);
        text().selectAll();
        text().paste();
        QCOMPARE(editor().value(), "password: hunter2\n");
        QCOMPARE(refusals.size(), 1);
    }

    void aSelectionOrADragOffersNoText()
    {
        struct Source : CodeEditor
        {
            using CodeEditor::createMimeDataFromSelection;
            using CodeEditor::insertFromMimeData;
        } source;
        source.masks().setFinder(SecretFinder{{.secrets = std::make_shared<SecretRules>()}});
        source.setBytes("password: hunter2\n");
        source.selectAll();
        const std::unique_ptr<QMimeData> dragged(source.createMimeDataFromSelection());
        QVERIFY(!dragged->hasText());
        source.moveCursor(QTextCursor::End);
        source.insertFromMimeData(dragged.get());
        QCOMPARE(source.bytes(), "password: hunter2\npassword: hunter2\n");
    }

    void replaceAndFormatKeepTheSecrets()
    {
        open(R"({"a":"\u00e9","b":"x","password":"hunter2"})");
        editor().chooseViewer(textViewer);
        replaceAll({.text = u"hunter"_s, .replacement = u"x"_s});
        QVERIFY(!f->keys->drafts().contains("/key"));
        // The group moves the mask, in a text that escapes all but ASCII.
        replaceAll({.text = u"(\"b\":\"x\"),(\"password\":\"[^\"]*\")"_s,
                    .replacement = u"$2,$1"_s,
                    .isRegex = true});
        QTRY_COMPARE(editor().value(), R"({"a":"\u00e9","password":"hunter2","b":"x"})");
        replaceAll({.text = u"\"a\":\"([^\"]*)\",\"password\":\"([^\"]*)\""_s,
                    .replacement = u"\"token\":\"$2\",\"password\":\"$1\""_s,
                    .isRegex = true});
        QTRY_COMPARE(editor().value(), R"({"token":"hunter2","password":"\u00e9","b":"x"})");
        editor().run(EditorCommand::FormatJson);
        QVERIFY(editor().value().contains("\n  \"token\": \"hunter2\",\n") && !shows());
    }

    void problemsAndFixesFindTheirPlaceBehindAMask()
    {
        open("{\"password\": \"hunter-and-much-longer\", \"port\": 1}\n");
        text().goTo(1, 49);
        f->type(u","_s);
        QTRY_VERIFY(editor().problems().isCurrent() && !editor().problems().result().problems.isEmpty());
        const Problem problem = editor().problems().result().problems.first();
        f->press(Qt::Key_Home);
        f->press(Qt::Key_F8);
        QCOMPARE(text().positionAt(text().textCursor().position()).column, problem.column);
        QVERIFY(text().textCursor().position() > text().toPlainText().indexOf(u"port"));
        emit editor().findChild<ProblemList *>()->fixRequested(problem);
        QCOMPARE(editor().value(), "{\"password\": \"hunter-and-much-longer\", \"port\": 1}\n");
        QVERIFY(!shows());
    }

    void aMaskThatIsNoLongerRecognizedIsNamed()
    {
        open(config);
        text().goTo(3, 12);
        f->type(u"_hint"_s);
        QTRY_VERIFY(note().contains(u"no longer recognized"));
        QVERIFY(!shows());
        f->press(Qt::Key_Z, Qt::ControlModifier);
        QTRY_COMPARE(note(), QString());
    }

    void aMaskThatIsNoLongerRecognizedStaysWhileAnotherKeyIsOpen()
    {
        open(config);
        text().goTo(3, 12);
        f->type(u"_hint"_s);
        f->select("/other");
        f->select("/key");
        QVERIFY(text().toPlainText().contains(u"password_hint") && !shows());
        QTRY_VERIFY(note().contains(u"no longer recognized"));
        QCOMPARE(editor().value(), QByteArray(config).replace("password", "password_hint"));
    }

    void aMaskedWholeAnswersWithShowSecret_data()
    {
        QTest::addColumn<QByteArray>("key");
        QTest::addColumn<QByteArray>("value");
        QTest::addColumn<QByteArray>("viewer");
        QTest::newRow("a password") << "/password"_ba
                                    << "hunter2\nhunter3\n"_ba << QByteArray(textViewer);
        QTest::newRow("hex") << "/key"_ba << config << QByteArray(hexViewer);
        QTest::newRow("Base64") << "/key"_ba << config.toBase64() << QByteArray(textViewer);
    }

    void aMaskedWholeAnswersWithShowSecret()
    {
        QFETCH(const QByteArray, key);
        QFETCH(const QByteArray, value);
        QFETCH(const QByteArray, viewer);
        open(value, key);
        editor().chooseViewer(viewer);
        editor().focusViewer();
        QVERIFY(!shows() && text().masks().table().isWholeTextMasked() && f->hex()->data().isEmpty());
        f->press(Qt::Key_Escape);
        f->press(Qt::Key_Return); // it opens the key, and is no edit
        QVERIFY(text().hasFocus() && note().isEmpty());
        f->type(u"1"_s);
        QVERIFY(note().contains(u"Show Secret") && editor().value() == value);
        f->click("noteShowSecret");
        QVERIFY(viewer == hexViewer ? f->hex()->data() == value : text().toPlainText().toUtf8() == value);
        f->type(u"1"_s);
        QVERIFY(editor().value() != value);
    }

    void aKubernetesSecretKeepsItsMetadataReadable_data()
    {
        QTest::addColumn<QByteArray>("value");
        QTest::newRow("protobuf") << testing::protobufSecret("hunter2");
        QTest::newRow("CBOR") << testing::cborSecret("hunter2");
        QTest::newRow("YAML") << testing::yamlSecret("hunter2");
        QTest::newRow("JSON") << QByteArray(R"({"apiVersion":"v1","kind":"Secret","metadata":{"name":"é"},)"
                                            R"("stringData":{"a":"hunter2"}})");
    }

    void aKubernetesSecretKeepsItsMetadataReadable()
    {
        QFETCH(const QByteArray, value);
        open(value, "/secret");
        QVERIFY(text().toPlainText().contains(u"Secret"));
        for (const char *const viewer : {textViewer, decodedViewer, hexViewer}) {
            editor().chooseViewer(viewer);
            QVERIFY2(text().masks().hasMasks(), viewer);
            QVERIFY2(!testing::revealsPassword(text().toPlainText().toUtf8(), "hunter"), viewer);
        }
    }

    void aLargeValueIsMaskedBeforeItIsShown()
    {
        const QByteArray value = "password: hunter2\n" + QByteArray("# some words\n").repeated(20'000);
        open(value);
        QVERIFY(!text().toPlainText().contains(u"hunter"));
        QTRY_VERIFY(!text().isReadOnly());
        QVERIFY(text().masks().hasMasks());
        f->type(u"db_"_s);
        QCOMPARE(editor().value(), "db_" + value);
    }

    void aLargeBinaryValueIsMaskedInEachView_data()
    {
        QTest::addColumn<bool>("hasSecret");
        QTest::newRow("with a secret") << true;
        QTest::newRow("without") << false;
    }

    void aLargeBinaryValueIsMaskedInEachView()
    {
        QFETCH(const bool, hasSecret);
        Datum map{Datum::Kind::Map};
        map.add(Datum::ofText(hasSecret ? "password" : "hobby"), Datum::ofText("hunter2"));
        map.add(Datum::ofText("list"),
                {.kind = Datum::Kind::List, .items = {20'000, Datum::ofText("some words")}});
        const QByteArray value = encodeValue({.encoding = {"cbor"}}, map).bytes;
        open(value);
        QTRY_VERIFY(editor().textEditor() && text().toPlainText().contains(u"some words"));
        QCOMPARE(text().toPlainText().contains(u"hunter"), !hasSecret);
        // This view is chosen before the format is known.
        editor().openValue(value, hexViewer, editor().chosenEncoding());
        if (hasSecret)
            QTRY_VERIFY(text().masks().table().isWholeTextMasked() && f->hex()->data().isEmpty());
        else
            QTRY_VERIFY(f->hex()->isVisible() && f->hex()->data() == value);
    }

    void aSecretInBytesThatReadAsTextIsNotShownAsHex()
    {
        const QByteArray field = "postgres://app:hunter2@db/orders\x01";
        open('\n' + (char(field.size()) + field));
        editor().chooseViewer(decodedViewer);
        QCOMPARE(editor().encoding().format, "protobuf");
        QVERIFY(text().masks().table().isWholeTextMasked());
        QVERIFY(!shows() && !shows(QString::fromLatin1("hunter"_ba.toHex())));
    }

    void readOnlyViewsAnswerAKeystroke()
    {
        open("1");
        QWidget window;
        auto *const hex = new HexView(&window);
        hex->setReadOnly(true);
        auto *const code = new CodeEditor(&window);
        code->indentWithTab();
        code->setEditable(false);
        auto *const plain = new QPlainTextEdit(&window);
        plain->setReadOnly(true);
        const QWidgetList views{hex, code, plain, new RowTextView(&window)};
        window.show();
        const QList<QKeyCombination> keys{Qt::Key_X, Qt::Key_Delete, Qt::Key_Return, Qt::CTRL | Qt::Key_V};
        for (QWidget *const view : views) {
            view->setFocus();
            for (const QKeyCombination key : keys) {
                QToolTip::showText({}, u"before"_s, view);
                QTest::keyClick(view, Qt::Key_Left);
                QCOMPARE(QToolTip::text(), u"before"_s);
                QTest::keyClick(view, key.key(), key.keyboardModifiers());
                QVERIFY2(QToolTip::text().contains(u"read-only"), view->metaObject()->className());
            }
        }
    }

    void theFormatMenuConvertsLineEndings()
    {
        open("port: 1\r\npassword: hunter2\r\n");
        f->find<QAbstractButton>("valueFormat")->click();
        QTRY_VERIFY(QApplication::activePopupWidget());
        const QList<QAction *> actions = QApplication::activePopupWidget()->findChildren<QAction *>();
        QVERIFY(std::ranges::count(actions, u"Line Endings: CRLF"_s, &QAction::text) == 1);
        (*std::ranges::find(actions, u"LF"_s, &QAction::text))->trigger();
        QApplication::activePopupWidget()->close();
        QCOMPARE(editor().value(), "port: 1\npassword: hunter2\n");
        QVERIFY(!shows());
    }
};

ETCDSCOPE_TEST_MAIN(TestMaskedEditing, QApplication)
#include "tst_maskedediting.moc"
