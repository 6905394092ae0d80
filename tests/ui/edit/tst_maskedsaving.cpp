// SPDX-License-Identifier: Apache-2.0
#include "app/storage/workshelf.h"
#include "core/edit/writes/storage/workkeeper.h"
#include "core/models/keytreemodel.h"
#include "core/values/content/secrets/keptmasks.h"
#include "tests/support/seeds.h"
#include "tests/support/window/changesfixture.h"
#include "ui/edit/values/valueeditor.h"
#include "ui/keys/tree/keytreeview.h"
#include "ui/widgets/editor/codeeditor.h"
#include "ui/widgets/editor/editormasks.h"

#include <QAbstractItemView>
#include <QAccessible>
#include <QClipboard>
#include <QDirIterator>
#include <QMenu>
#include <QTemporaryDir>
#include <QTextBlock>
#include <QThreadPool>
#include <QToolTip>

using namespace etcdscope;
using namespace Qt::StringLiterals;

/// An edit beside a password reaches a real etcd with that password, which is never on the screen.
class TestMaskedSaving : public QObject, ChangesFixture
{
    Q_OBJECT

    static QByteArray config(const QByteArray &timeout, const QByteArray &password = "hunter\\u00e9")
    {
        return "{\n  \"timeout\": " + timeout + ",\n  \"a\": 1,\n  \"password\": \"" + password + "\"\n}\n";
    }
    void put(const QByteArray &value) const { server->etcdctl({"put", "/k"}, value); }
    [[nodiscard]] QByteArray stored() const { return ctl("get /k --print-value-only").chopped(1); }
    void press(Qt::Key key, Qt::KeyboardModifiers modifiers = {}) const
    {
        QTest::keyClick(w->window.focusWidget(), key, modifiers);
    }
    [[nodiscard]] bool showsPassword() const
    {
        return std::ranges::any_of(w->window.findChildren<QWidget *>(), [](const QWidget *part) {
            return part->isVisible() &&
                   (part->property("plainText").toString() + part->property("text").toString())
                       .contains(u"hunter");
        });
    }
    [[nodiscard]] CodeEditor *editor() const
    {
        return w->part("valueText") ? w->part<CodeEditor>("valueText") : w->part<CodeEditor>("valueReader");
    }
    void doubleClickTimeout()
    {
        ETCDSCOPE_SOON(editor() && !editor()->isReadOnly());
        QTextCursor number(editor()->document()->findBlockByNumber(1));
        number.movePosition(QTextCursor::Right, QTextCursor::MoveAnchor, 15);
        editor()->setFocus(Qt::MouseFocusReason);
        QTest::mouseDClick(editor()->viewport(), Qt::LeftButton, {}, editor()->cursorRect(number).center());
    }
    void openKept(const QString &folder)
    {
        w.reset();
        QThreadPool::globalInstance()->waitForDone();
        open();
        new WorkShelf(*w->view, folder);
        emit w->view->session().statusChanged();
        ETCDSCOPE_SOON(keys().drafts().isKept());
    }

    /// Where the password can be read: in a widget, also a hidden one, in a row of a list, or in a file.
    [[nodiscard]] QString leaks(const QString &folder = {}) const
    {
        QString found;
        for (QWidget *const part : w->window.findChildren<QWidget *>()) {
            QAccessibleInterface *const spoken = QAccessible::queryAccessibleInterface(part);
            QString text =
                part->toolTip() + part->property("plainText").toString() + part->property("text").toString();
            for (const QAccessible::Text kind :
                 {QAccessible::Name, QAccessible::Value, QAccessible::Description})
                text += spoken->text(kind);
            const auto *const list = qobject_cast<QAbstractItemView *>(part);
            for (int column = 0; list && list->model() && column < 6; ++column) {
                if (list->model()->hasIndex(0, column) &&
                    !list->model()
                         ->match(list->model()->index(0, column), Qt::DisplayRole, u"hunter"_s, 1,
                                 Qt::MatchContains | Qt::MatchRecursive)
                         .isEmpty())
                    text += u"hunter"_s;
            }
            if (text.contains(u"hunter"))
                found += QString::fromLatin1(part->metaObject()->className()) + u' ' + part->objectName() +
                         u": "_s + text + u'\n';
        }
        for (QDirIterator files(folder, QDir::Files, QDirIterator::Subdirectories);
             !folder.isEmpty() && files.hasNext();) {
            if (QFile file(files.next()); file.open(QIODevice::ReadOnly) && file.readAll().contains("hunter"))
                found += file.fileName();
        }
        return found;
    }
    void openAsText(const QByteArray &key)
    {
        QVERIFY(goTo(key));
        ETCDSCOPE_SOON(editor() && !editor()->isLoading());
        w->part<ValueEditor>("valueEditor")->chooseViewer(textViewer);
        if (editor()->masks().table().isWholeTextMasked())
            return;
        ETCDSCOPE_SOON(!editor()->isReadOnly());
        editor()->setFocus(Qt::OtherFocusReason);
    }
    [[nodiscard]] QList<int> maskPositions() const
    {
        QList<int> positions;
        for (int at = 0; at < editor()->document()->characterCount(); ++at) {
            if (editor()->masks().maskAt(at))
                positions += at;
        }
        return positions;
    }
    /// Selects whole characters, and returns the same range in the value's bytes.
    SecretSpan select(int from, int to) const
    {
        const QString text = editor()->toPlainText();
        const auto fit = [&text](int at) {
            at = std::clamp(at, 0, int(text.size()));
            return at < text.size() && text[at].isLowSurrogate() ? at - 1 : at;
        };
        const auto offsetOf = [&](int at) {
            return editor()->masks().table().restore(text.first(at).toUtf8()).text.size();
        };
        editor()->select({fit(from), fit(to)});
        return {offsetOf(fit(from)), offsetOf(fit(to))};
    }
    /// Makes the same random edit in the editor and in `model`. `copied` is the secret on the clipboard.
    void editAtRandom(QRandomGenerator &random, QByteArray &model, QByteArray &copied) const
    {
        const QList<int> masks = maskPositions();
        const int anywhere = random.bounded(editor()->document()->characterCount());
        const int mask = masks.isEmpty() ? anywhere : masks[random.bounded(masks.size())];
        const auto replace = [&](SecretSpan range, const QByteArray &text) {
            model.replace(range.begin, range.end - range.begin, text);
        };
        const int way = random.bounded(8);
        if (way < 2) { // typing, or renaming the field before a mask
            const int at = way == 0 ? anywhere : mask - 6;
            replace(select(at, at + way), "x");
            QTest::keyClicks(editor(), u"x"_s);
        } else if (way == 2) { // deleting at or across an edge of a mask
            const int from = mask + QList{-2, -1, 2}[random.bounded(3)];
            replace(select(from, from + 1 + random.bounded(3)), {});
            if (editor()->textCursor().hasSelection())
                QTest::keyClick(editor(), Qt::Key_Delete);
        } else if (way < 5 && !masks.isEmpty()) {
            const SecretSpan secret = select(mask, mask + TextMasks::maskLength);
            copied = model.sliced(secret.begin, secret.end - secret.begin);
            editor()->copy();
        } else if (way < 7 && !copied.isEmpty()) {
            replace(select(anywhere, anywhere), copied);
            editor()->paste();
        } else if (way == 7) {
            select(anywhere, anywhere + 9);
            QTest::keyClick(editor(), Qt::Key_Delete);
            if (editor()->bytes() != model)
                QTest::keyClick(editor(), Qt::Key_Z, Qt::ControlModifier);
        }
    }

private slots:
    void init()
    {
        begin();
        put(config("4500"));
    }
    void cleanup()
    {
        end();
        QThreadPool::globalInstance()->waitForDone();
    }

    void aNumberBesideAPasswordTakesFiveSteps()
    {
        open();
        auto *const tree = w->part<KeyTreeView>("keyTree");
        ETCDSCOPE_SOON(keys().feed().isComplete() && tree->keys().indexOf("/k").isValid());
        const QList<std::function<void()>> steps{
            [tree] {
                QTest::mouseClick(tree->viewport(), Qt::LeftButton, {},
                                  tree->visualRect(tree->keys().indexOf("/k")).center());
            },
            [this] { doubleClickTimeout(); },
            [this] { QTest::keyClicks(w->window.focusWidget(), u"5000"_s); },
            [this] {
                press(Qt::Key_S, Qt::ControlModifier);
                ETCDSCOPE_SOON(w->part("saveConfirm") && w->part("saveConfirm")->isEnabled());
            },
            [this] { press(Qt::Key_Return); }};
        for (const auto &step : steps) {
            step();
            QVERIFY(!showsPassword());
        }
        ETCDSCOPE_SOON(!keys().drafts().contains("/k"));
        QCOMPARE(stored(), config("5000"));
    }

    void stagingMasksATypedSecret()
    {
        put(config("4500", ""));
        open();
        QVERIFY(goTo("/k"));
        ETCDSCOPE_SOON(editor() && !editor()->isReadOnly());
        editor()->goTo(4, 16);
        QTest::keyClicks(editor(), u"hunter2"_s);
        QVERIFY(showsPassword() && w->trigger("keys.stage"));
        ETCDSCOPE_SOON(keys().stage().find("/k") && !showsPassword());
        QCOMPARE(keys().stage().find("/k")->write.value, config("4500", "hunter2"));
    }

    void aRestartKeepsTheSecret()
    {
        const QTemporaryDir folder;
        settings.keepSecrets = true;
        openKept(folder.path());
        QVERIFY(goTo("/k"));
        doubleClickTimeout();
        QTest::keyClicks(editor(), u"5000"_s);
        openKept(folder.path());
        ETCDSCOPE_SOON(keys().drafts().contains("/k"));
        QVERIFY(goTo("/k") && editor()->toPlainText().contains(u"5000") && !showsPassword());
        QVERIFY(w->trigger("keys.save") && w->confirm("save"));
        ETCDSCOPE_SOON(!keys().drafts().contains("/k"));
        QCOMPARE(stored(), config("5000"));
        w.reset();
    }

    void noRandomEditUncoversASecret_data()
    {
        QTest::addColumn<QByteArray>("value");
        QTest::addColumn<bool>("keepsSecrets");
        const std::pair<const char *, QByteArray> formats[] = {
            {"json",
             "{\n  \"note\": \"\",\n  \"password\": \"hunter1\",\n  \"url\": \"pg://app:hunter2@db\"\n}"},
            {"yaml", "note: a\ndb:\n  password: hunter1\n  url: pg://app:hunter2@db\n"},
            {"toml", "[db]\nnote = 1\npassword = \"hunter1\"\n"},
            {"xml", "<db><note>a</note><password>hunter1</password></db>"},
            {"ini", "[db]\nnote = a b\npassword = hunter1\n"},
            {"properties", "db.note=a\ndb.password=hunter1\n"},
            {"env", "NOTE=a\nDB_PASSWORD=hunter1\n"},
            {"url", "postgres://app:hunter1@db/x"}};
        for (quint32 i = runSeed(); const auto &[name, value] : formats)
            QTest::newRow(name) << value << (i++ % 2 == 0);
    }
    void noRandomEditUncoversASecret()
    {
        QFETCH(const QByteArray, value);
        QFETCH(const bool, keepsSecrets);
        const QTemporaryDir folder;
        QMap<QByteArray, QByteArray> models{{"/k", value}, {"/other", "note=a\nb=2\n"}};
        for (const auto &[key, model] : models.asKeyValueRange())
            server->etcdctl({"put", key}, model);
        settings.keepSecrets = keepsSecrets;
        openKept(folder.path());
        QRandomGenerator random(testSeed(value.size()));
        QByteArray copied;
        for (int round = 0; round < 5; ++round) {
            const QByteArray key = round % 2 == 0 ? "/k" : "/other";
            QByteArray &model = models[key];
            openAsText(key);
            for (int edit = 0; edit < 6 && !editor()->isReadOnly(); ++edit)
                editAtRandom(random, model, copied);
            auto *const valueEditor = w->part<ValueEditor>("valueEditor");
            QCOMPARE(valueEditor->value(), model);
            if (round == 0 && model.startsWith('{')) {
                valueEditor->run(EditorCommand::MinifyJson);
                QCOMPARE(valueEditor->value().simplified().replace(" ", ""),
                         model.simplified().replace(" ", ""));
                model = valueEditor->value();
            }
            for (const char *viewer : {decodedViewer, hexViewer, textViewer}) {
                valueEditor->chooseViewer(viewer);
                waitUntilIdle();
                QCOMPARE(leaks(), QString());
            }
            if (random.bounded(2) == 0)
                keys().pending().stageEdits({key});
            QVERIFY(w->trigger("view.changes"));
            if (keys().pending().hasValue(key))
                ETCDSCOPE_SOON(w->select("stageList", key) || !keys().stage().find(key));
            waitUntilIdle();
            QCOMPARE(leaks(), QString());
            QVERIFY(awaited(keys().workKeeper()->save()));
            QCOMPARE(leaks(keepsSecrets ? QString() : folder.path()), QString());
            if (keepsSecrets && round % 2 == 1) {
                openKept(folder.path());
                copied.clear();
            }
        }
        keys().pending().stageEdits(keys().drafts().keys());
        QVERIFY(w->trigger("view.changes"));
        if (keys().stage().counts().changes > 0) {
            QVERIFY(w->click("reviewCopyDiff"));
            ETCDSCOPE_SOON(QGuiApplication::clipboard()->text().contains(u"+++"));
            QVERIFY2(!QGuiApplication::clipboard()->text().contains(u"hunter"),
                     qPrintable(QGuiApplication::clipboard()->text()));
            QVERIFY(apply());
        }
        for (const auto &[key, model] : models.asKeyValueRange())
            QCOMPARE(entry(key).value, model);
        w.reset();
        QThreadPool::globalInstance()->waitForDone();
        open();
        QCOMPARE(leaks(keepsSecrets ? QString() : folder.path()).contains(folder.path()), false);
    }

    void theReviewWarnsIfSavingUncoversASecret()
    {
        put("postgres://app:hunter2@db");
        open();
        openAsText("/k");
        select(17, 18);
        QTest::keyClick(editor(), Qt::Key_Delete);
        QVERIFY(w->trigger("keys.save"));
        ETCDSCOPE_SOON(
            w->says("diffChangedFields", "After saving, this is no longer recognized as a secret."));
        QCOMPARE(leaks(), QString());
        QVERIFY(w->confirm("save"));
        ETCDSCOPE_SOON(!keys().drafts().contains("/k"));
        QCOMPARE(stored(), "postgres://app:hunter2db");
        QVERIFY(keys().drafts().masks()->all().isEmpty());
    }

    void aMaskInTheNewKeyFormStaysOffTheDisk()
    {
        const QTemporaryDir folder;
        openKept(folder.path());
        openAsText("/k");
        select(maskPositions().at(0), maskPositions().at(0) + TextMasks::maskLength);
        editor()->copy();
        QVERIFY(w->trigger("keys.new") && w->type("newKeyName", "/new") &&
                w->type("newKeyValueText", "note="));
        w->part<CodeEditor>("newKeyValueText")->paste();
        QVERIFY(awaited(keys().workKeeper()->save()));
        QCOMPARE(leaks(folder.path()), QString());
        QVERIFY(w->click("newKeyStage"));
        ETCDSCOPE_SOON(editor() && editor()->bytes().contains("note="));
        QVERIFY(awaited(keys().workKeeper()->save()));
        QCOMPARE(leaks(folder.path()), QString());
        w.reset();
    }

    void theMenuCopiesWhatTheApplicationReads()
    {
        open();
        openAsText("/k");
        const auto copy = [this](int line, const QString &entry) {
            editor()->goTo(line, 5);
            QContextMenuEvent event(QContextMenuEvent::Keyboard, {}, {});
            QCoreApplication::sendEvent(editor(), &event);
            auto *const menu = qobject_cast<QMenu *>(QApplication::activePopupWidget());
            for (QAction *const action : menu->actions()) {
                if (action->text() == entry)
                    action->trigger();
            }
            menu->close();
            return QGuiApplication::clipboard()->text();
        };
        QCOMPARE(copy(4, u"Copy Secret"_s), u"hunteré");
        QCOMPARE(copy(2, u"Copy Field Value"_s), u"4500");
        QCOMPARE(copy(4, u"Copy Field Value"_s), u"hunteré");
        editor()->paste();
        QCOMPARE(leaks(), QString());
    }

    void aConflictMarksASecretThatTheyHaveChanged()
    {
        put("PASSWORD=hunter2\nN=1\n");
        open();
        QVERIFY(goTo("/k"));
        ETCDSCOPE_SOON(editor() && !editor()->isReadOnly());
        editor()->goTo(2, 4);
        QTest::keyClicks(editor(), u"3"_s);
        put("PASSWORD=hunter3\nN=2\n");
        QVERIFY(w->click("resolveButton"));
        ETCDSCOPE_SOON(textOf("resolveTheirRows").contains("‹changed›"));
        QVERIFY(!textOf("resolveMineRows").contains("‹changed›") && !showsPassword());

        QGuiApplication::clipboard()->setText(u"PASSWORD=••••••••"_s);
        w->part<CodeEditor>("resolveResult")->paste();
        QVERIFY(QToolTip::text().contains(u"Nothing was pasted"));
    }

    void aMergeKeepsTheirNewSecret()
    {
        open();
        QVERIFY(goTo("/k"));
        doubleClickTimeout();
        QTest::keyClicks(editor(), u"5000"_s);
        put(config("6000", "hunter3"));
        QVERIFY(w->click("resolveButton"));
        ETCDSCOPE_SOON(textOf("resolveTheirRows").contains("6000"));
        QVERIFY(!showsPassword() && w->click("resolveMine"));
        auto *const result = w->part<CodeEditor>("resolveResult");
        result->goTo(2, 18);
        QTest::keyClicks(result, u"0"_s);
        QVERIFY(!showsPassword() && w->click("resolveSave") && w->click("saveConfirm"));
        ETCDSCOPE_SOON(!keys().drafts().contains("/k"));
        QCOMPARE(stored(), config("50000", "hunter3"));
    }
};

ETCDSCOPE_ETCD_TEST_MAIN(TestMaskedSaving, QApplication)
#include "tst_maskedsaving.moc"
