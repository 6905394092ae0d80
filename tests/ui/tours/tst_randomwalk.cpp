// SPDX-License-Identifier: Apache-2.0
#include "tests/support/seeds.h"
#include "tests/ui/tours/walklocations.h"
#include "ui/edit/values/valueproblems.h"
#include "ui/keys/browser/keybrowser.h"
#include "ui/keys/editor/keypage.h"
#include "ui/keys/page/commands/keycommand.h"
#include "ui/keys/page/parts/keynavigator.h"
#include "ui/keys/tree/keytreeview.h"
#include "ui/widgets/editor/codeeditor.h"
#include "ui/widgets/editor/editormasks.h"

#include <QTableView>

using namespace etcdscope;
using namespace Qt::StringLiterals;

/// Random steps through the real window, where the editing features meet. After each step the server has
/// exactly what the last review showed, no pending work or lease has gone unasked, no secret has come
/// out, and commands act on the key that is shown. A failure prints the shortest sequence that still fails.
///
/// ETCDSCOPE_WALK="first seed,steps" runs a longer or another walk.
class TestRandomWalk : public QObject, walk::WalkLocations
{
    Q_OBJECT

    /// It means the same in every sequence, so that others can be left out.
    struct Step
    {
        QByteArray act; ///< of acts(), or the id of a command
        QByteArray key;
        quint32 seed = 0;
    };
    struct Act
    {
        const char *name;
        int weight;
        void (TestRandomWalk::*run)(const QByteArray &key);
    };

    static constexpr int stepsPerWindow = 50;

    static const QList<Act> &acts()
    {
        static const QList<Act> all{
            {"type", 14, &TestRandomWalk::typeToken},
            {"type a secret", 3, &TestRandomWalk::typeSecret},
            {"break the JSON", 3, &TestRandomWalk::breakJson},
            {"edit a cell", 8, &TestRandomWalk::editCell},
            {"copy rows", 1, &TestRandomWalk::copyRows},
            {"save in the external editor", 7, &TestRandomWalk::saveExternally},
            {"replace in keys", 2, &TestRandomWalk::replaceInKeys},
            {"export and import the folder", 2, &TestRandomWalk::transferFolder},
            {"promote with ignore rules", 2, &TestRandomWalk::promote},
            {"select rows", 7, &TestRandomWalk::selectRows},
            {"search", 5, &TestRandomWalk::search},
            {"go back, forward and up", 4, &TestRandomWalk::goBackAndForth},
            {"visit another page", 4, &TestRandomWalk::visitPage},
            {"sort the folder", 2, &TestRandomWalk::sortFolder},
            {"resize the window", 2, &TestRandomWalk::resizeWindow},
            {"apply", 7, &TestRandomWalk::applyStage},
            {"unstage", 3, &TestRandomWalk::unstage},
            {"settle a staged conflict", 3, &TestRandomWalk::settleConflict},
            {"undo", 4, &TestRandomWalk::undo},
            {"another client writes", 8, &TestRandomWalk::writeAsOther},
            {"another client deletes, or the lease ends", 3, &TestRandomWalk::removeAsOther},
            {"compact, restart or reopen", 1, &TestRandomWalk::disturb}};
        return all;
    }

    static QList<Step> stepsOf(quint32 seed)
    {
        QByteArrayList drawn;
        for (const Act &act : acts())
            drawn += QByteArrayList(act.weight * 3, act.name);
        for (const KeyCommand &command : KeyCommands::all({})) {
            const bool isCommon = command.id == "keys.save" || command.id == "keys.stage";
            const bool edits =
                command.effect == ActionRegistry::Effect::Writes || command.id == "keys.history";
            drawn += QByteArrayList(isCommon ? 26 : edits ? 7 : 1, command.id);
        }
        QRandomGenerator random(testSeed(seed));
        QList<Step> steps;
        QByteArray key;
        while (steps.size() < stepsPerWindow) {
            if (key.isEmpty() || random.bounded(5) == 0) // features meet on the same key
                key = QByteArray("/w/") + "aabbccde"[random.bounded(8)];
            steps += Step{drawn[random.bounded(drawn.size())], key, random.generate()};
        }
        // By chance alone, a key of v2 seldom has an earlier version when its history is opened.
        for (const char *const act : {"another client writes", "keys.history"})
            steps += Step{act, key, random.generate()};
        return steps;
    }

    void putAsOther(const QByteArray &key, const QByteArray &value, bool expires, qint64 lease = 0)
    {
        if (isV2)
            walk::curl(*server, "/v2/keys" + key,
                       "-X PUT -d value=" + value.toPercentEncoding() + (expires ? " -d ttl=3600" : ""));
        else
            server->etcdctl(
                {"put", key,
                 "--lease=" + QByteArray::number(
                                  expires && lease == 0 ? leaseWithKeys(*server, 3'600, {}) : lease, 16)},
                value);
    }

    /// Returns the number of steps up to the first failure, or of all.
    qsizetype play(const QList<Step> &steps, quint32 seed)
    {
        w.reset();
        QThreadPool::globalInstance()->waitForDone();
        files.emplace();
        externalEditorSettings() = {u"true"_s, path("external")};
        for (const char *const folder : {"/w/", "/x/", "/j/", "/t/"})
            isV2 ? walk::curl(*server, "/v2/keys"_ba + folder + "?recursive=true", "-X DELETE")
                 : ctl("del --prefix "_ba + folder);
        for (const char name : {'a', 'b', 'c'})
            putAsOther("/w/"_ba + name, walk::firstValue(name, name == 'b'), name == 'c');
        settings.environment.kind =
            seed % 4 == 3 ? Environment::Kind::Production : Environment::Kind::Unspecified;
        openWindow();
        if (seed % 3 == 1)
            resizeWindow({});
        failure.clear();
        trace.clear();
        stored.clear();
        owedLeases.clear();
        unwritten = {};
        m_exported.clear();
        noteForeignChange(Author::Other);
        qsizetype done = 0;
        for (; done < steps.size() && failure.isEmpty(); ++done)
            take(steps[done]);
        judgeWorkFiles();
        return done;
    }

    void take(const Step &step)
    {
        dice.seed(step.seed);
        pasted.clear();
        trace += '\n' + step.key + ": " + step.act;
        w->window.activateWindow(); // the offscreen platform does not do that after a dialog
        soon([this] { return w->window.isActiveWindow(); }, 1'000);
        const auto act = std::ranges::find(acts(), step.act, &Act::name);
        act != acts().end() ? (this->*act->run)(step.key) : runCommand(step.act, step.key);
        answerAll();
        judge(step.act.startsWith("keys.close"));
        checkTarget();
    }

    /// Leaves out runs of steps for as long as the same rule is broken.
    QList<Step> shortened(QList<Step> steps, quint32 seed)
    {
        const QByteArray rule = failure.first(failure.indexOf(':'));
        const QDeadlineTimer end(120'000);
        for (qsizetype size = steps.size() / 2; size > 0; size /= 2) {
            for (qsizetype at = 0; at + size < steps.size() && !end.hasExpired();) {
                const QList<Step> fewer = steps.first(at) + steps.sliced(at + size);
                const qsizetype done = play(fewer, seed);
                if (failure.startsWith(rule))
                    steps = fewer.first(done);
                else
                    at += size;
            }
        }
        return steps;
    }

    // The steps. Each does nothing where the window does not allow it.

    /// Selects the key in the tree, which previews it, or opens it as Enter does.
    void goToKey(const QByteArray &key, bool opens)
    {
        run("view.keys");
        if (opens || key.endsWith('/') || !view().tree().isVisible() || !view().tree().reveal(key))
            key.endsWith('/') ? view().navigator().showTable(key, false) : view().goToKey(key);
        settle();
        if (opens)
            view().navigator().focusValue();
    }

    void runCommand(const QByteArray &id, const QByteArray &key)
    {
        goToKey(key, chance(60));
        if ((id == "keys.rename" || id == "keys.delete") && chance(10) && view().tree().reveal("/w/"))
            settle();
        if (id == "keys.revert" || id == "keys.undoDiscard")
            id == "keys.revert" ? forgivePending(view().current().key()) : unwritten.forgiveAll();
        const bool creates = id == "keys.save" && shows("newKeyName");
        // The form shows what it creates, and has no review. But a folder's name is only prefilled.
        if (creates && !textOf("newKeyName").endsWith('/'))
            promised[textOf("newKeyName")] = keys().drafts().newKey().value;
        const QByteArray target = view().currentTarget().bytes;
        const auto *const action = w->view->findChild<QAction *>(QLatin1String(id));
        // With the focus in an editor, the palette's first Paste is that of the text.
        const bool usesPalette = action && chance(25) && id != "keys.paste";
        if (usesPalette ? !runFromPalette(ActionRegistry::fullTextOf(action).remove(u'…')) : !run(id))
            return;
        count(usesPalette ? "command from the palette" : "command");
        if (creates) { // the write begins only when the value is checked
            soon([this] {
                return std::ranges::all_of(w->view->findChildren<ValueEditor *>(), [](ValueEditor *editor) {
                    return editor->problems().isCurrent();
                });
            });
        }
        m_copied = id == "keys.copyKey" || id == "keys.cut" ? target : m_copied;
        pasted = id == "keys.paste" ? m_copied : QByteArray();
        if (!QByteArrayList{"keys.readOnDemand", "keys.stopReading", "keys.typedTables"}.contains(id))
            return;
        judge(false);
        reopen(); // the other steps need the live tree
    }

    /// Types over the first `former` in the editor of the open key.
    bool typeOver(const QByteArray &former, const QByteArray &text)
    {
        auto *const editor = view().panel().page().editor().textEditor();
        if (former.isEmpty() || !editor || !editor->isVisible() || editor->isReadOnly())
            return false;
        editor->moveCursor(QTextCursor::Start);
        if (!editor->find(QString::fromUtf8(former)))
            return false;
        editor->insertPlainText(QString::fromUtf8(text));
        view().panel().page().flush();
        return true;
    }

    void typeToken(const QByteArray &key)
    {
        goToKey(key, true);
        const QByteArray former = walk::tokenOf(view().current().value(), chance(80) ? "edit" : "other");
        const QByteArray token = unwritten.next(former);
        if (!typeOver(former, token))
            return;
        unwritten.entered(token, former);
        count("type");
        if (view().panel().page().editor().textEditor()->masks().hasMasks())
            count("type beside a mask");
        if (chance(30))
            run(chance(50) ? "keys.save" : "keys.stage");
    }

    void typeSecret(const QByteArray &key)
    {
        goToKey(key, true);
        const CodeEditor *const editor = view().panel().page().editor().textEditor();
        const QString shown = editor ? editor->toPlainText() : QString();
        const qsizetype mask = editor ? editor->masks().table().indexOfMask(shown) : -1;
        const QByteArray secret = "Zq" + QByteArray::number(dice.bounded(1'000)) + 'x';
        if (!typeOver(mask < 0 ? walk::secretOf(shown.toUtf8())
                               : shown.sliced(mask, TextMasks::maskLength).toUtf8(),
                      secret))
            return;
        typedSecret = secret;
        keyOfTypedSecret = key;
        if (walk::secretOf(view().current().value()) != secret)
            fail("a typed secret has not replaced its mask", view().current().value());
    }

    void breakJson(const QByteArray &key)
    {
        goToKey(key, true);
        walk::isBroken(view().current().value()) ? typeOver(",,", ",") : typeOver(",", ",,");
    }

    /// Returns the table of the folder with the key's row selected; null if it has none.
    QTableView *selectRow(const QByteArray &key)
    {
        goToKey("/w/", false);
        const bool isListed =
            stored.contains(key) && soon([&] { return w->select("tableRows", key.sliced(3) + '|'); }, 500);
        return isListed ? visible<QTableView>("tableRows") : nullptr;
    }

    void editCell(const QByteArray &key)
    {
        QTableView *const rows = selectRow(key);
        for (int column = 0; rows && column < rows->model()->columnCount(); ++column) {
            const QModelIndex cell = rows->currentIndex().siblingAtColumn(column);
            const QByteArray former = walk::tokenOf(cell.data().toString().toUtf8(), "cell");
            if (former.isEmpty())
                continue;
            rows->setCurrentIndex(cell);
            const QByteArray token = unwritten.next(former);
            if (!run("table.edit") || !shows("tableCell") || !w->type("tableCell", token))
                return;
            QTest::keyClick(visible<QWidget>("tableCell"), Qt::Key_Return);
            soon([&] { return isPending(token) || says("tableMessage", "Nothing was staged"); }, 1'000);
            if (shows("tableCell"))
                QTest::keyClick(visible<QWidget>("tableCell"), Qt::Key_Escape);
            return noteEntered(token, former, "cell", says("tableMessage", "Nothing was staged"));
        }
    }

    [[nodiscard]] bool isPending(const QByteArray &token) const
    {
        return std::ranges::any_of(walk::pendingValues(keys()), [&](const auto &one) {
            return walk::tokensIn(one.second).contains(token);
        });
    }

    void noteEntered(const QByteArray &token, const QByteArray &former, const char *feature, bool isRefused)
    {
        if (isRefused && !isPending(token))
            return;
        unwritten.entered(token, former);
        count(feature);
    }

    void copyRows(const QByteArray &key)
    {
        const bool isForReading = chance(50);
        if (!selectRow(key) || !run(isForReading ? "table.copyMarkdown" : "table.copyJson"))
            return;
        settle();
        if (isForReading && QGuiApplication::clipboard()->text().contains(QLatin1String(walk::secretStart)))
            fail("Markdown has a secret");
    }

    void saveExternally(const QByteArray &key)
    {
        const auto editOfKey = [&]() -> ExternalEdit * {
            const QList<ExternalEdit *> all = w->view->findChildren<ExternalEdit *>();
            const auto found = std::ranges::find(all, key, &ExternalEdit::key);
            return found == all.end() ? nullptr : *found;
        };
        if (!editOfKey()) {
            goToKey(key, true);
            run("keys.openExternally");
            answerAll();
        }
        ExternalEdit *const edit = editOfKey();
        QFile file(edit ? edit->file()->path(edit->record()) : QString());
        if (!edit || !file.open(QIODevice::ReadWrite))
            return;
        QByteArray text = file.readAll();
        const QByteArray former = walk::tokenOf(text, "file");
        const QByteArray token = unwritten.next(former);
        if (former.isEmpty() || !file.resize(0) || file.write(text.replace(former, token)) < 0 ||
            !file.flush())
            return;
        edit->readNow();
        noteEntered(token, former, "external save", edit->problem() != ExternalEdit::Problem::None);
    }

    void replaceInKeys(const QByteArray &key)
    {
        goToKey(key, false);
        const QByteArray former = walk::tokenOf(view().current().value(), "swap");
        const QByteArray token = unwritten.next(former);
        if (former.isEmpty() || !run("keys.replaceInKeys") || !shows("replaceText"))
            return;
        for (const auto &[name, text] : {std::pair<const char *, QByteArray>{"replacePrefix", key},
                                         {"replaceText", former + '"'},
                                         {"replaceWith", token + '"'}})
            visible<QLineEdit>(name)->setText(QString::fromUtf8(text));
        visible<QWidget>("replaceText")->setFocus();
        QTest::keyClick(visible<QWidget>("replaceText"), Qt::Key_Return);
        settle();
        if (soon([this] { return isOn("replaceStage"); }, 200) && press("replaceStage"))
            soon([&] { return isPending(token); }, 200);
        noteEntered(token, former, "replace", true);
    }

    void transferFolder(const QByteArray &changed)
    {
        if (m_exported.empty()) {
            QDir().mkpath(path("git"));
            if (!run("view.transfer") || !press("transferExport") || !w->choose("exportFormat", "Folder") ||
                !w->type("exportPrefix", "/w/") || !startExport("git") ||
                !soon([this] { return says("exportMessage", "Exported"); }, 2'000))
                return;
            std::ranges::copy_if(stored, std::inserter(m_exported, m_exported.end()), [](const auto &one) {
                return one.first.startsWith("/w/") && !one.second.expires;
            });
            const bool hasSecret = std::ranges::any_of(
                m_exported, [](const auto &one) { return one.second.value.contains(walk::secretStart); });
            if (hasSecret != says("exportMessage", "in the clear"))
                fail("an export does not count its secrets");
            writeAsOther(changed);
        }
        if (!run("view.transfer") || !press("transferCopy") || !w->choose("fromPlace", "Folder") ||
            !w->type("fromFolder", QFile::encodeName(path("git"))) || !w->type("toPrefix", "/w/") ||
            !w->choose("copyExisting", "Overwrite always") || !press("copyPreview") ||
            !soon([this] { return says("copyStatus", "never deletes"); }, 2'000))
            return;
        for (const auto &[key, one] : m_exported) {
            if (stored.contains(key) && stored[key].value != one.value && !says("copyEffect", "conflict") &&
                !says("copyEffect", "may have newer values"))
                fail("an import denies a conflict", key);
            owedLeases -= key;
        }
        if (soon([this] { return isOn("copyStage"); }, 300) && press("copyStage"))
            count("import");
    }

    /// The source differs from the key in one change, and in a field, a secret and a word that are ignored.
    void promote(const QByteArray &key)
    {
        const QByteArray before = stored.contains(key) ? stored[key].value : QByteArray();
        const QByteArray former = walk::tokenOf(before, "other");
        if (former.isEmpty() || !before.contains("\"swap\": \"swap-") || !before.contains("\"file\"") ||
            keys().pending().hasValue(key) || keys().stage().find(key))
            return;
        const QByteArray wanted = QByteArray(before).replace(former, unwritten.next(former));
        const QByteArray source = "/s/" + key.sliced(3);
        putAsOther(
            source,
            QByteArray(wanted).replace("swap-", "own-").replace("Zq", "Zq7").replace("\"file", "\"stg"),
            stored[key].expires, stored[key].lease);
        noteForeignChange(Author::Other);
        const bool isCompared =
            run("view.transfer") && press("transferDifferences") &&
            w->choose("leftPlace", w->part<QComboBox>("rightPlace")->currentText().toLatin1().constData()) &&
            w->type("leftPrefix", "/s/") && w->type("rightPrefix", "/w/") &&
            w->type("ignoreFields", "swap") && w->type("ignoreWords", "stg=file") &&
            (visible<QCheckBox>("ignoreSecrets")->isChecked() || press("ignoreSecrets")) &&
            press("differencesStart") &&
            soon([&] { return w->select("differencesRows", key.sliced(3) + '|'); }, 2'000);
        if (isCompared) {
            if (press("differencesStage"))
                soon([&] { return keys().stage().find(key) != nullptr; }, 2'000);
            const SharedChange change = keys().stage().find(key);
            if (change ? change->write.value != wanted : !walk::isBroken(before))
                fail("a promotion has not kept what is ignored", change ? change->write.value : key);
            count(change ? "promote" : "refuse a promotion");
        }
        isV2 ? walk::curl(*server, "/v2/keys/s?recursive=true", "-X DELETE") : ctl("del " + source);
        noteForeignChange(Author::Other);
    }

    void selectRows(const QByteArray &key)
    {
        const QByteArrayList names = keysToSelect();
        const QByteArray &late = names[dice.bounded(names.size())];
        for (const QByteArray &name : names) {
            if (name != late && !stored.contains(name))
                putAsOther(name, "1", false);
        }
        noteForeignChange(Author::Other);
        goToKey(key, false);
        KeyTreeView &tree = view().navigator().turnToList().tree();
        if (!tree.isVisible())
            return;
        tree.setFocus();
        if (chance(50))
            QTest::keyClick(&tree, Qt::Key_A, Qt::ControlModifier);
        for (int left = 1 + dice.bounded(8); left > 0; --left)
            makeGesture();
        if (chance(30)) { // it may arrive among the selected rows
            putAsOther(late, "1", false);
            noteForeignChange(Author::Other);
        }
        copyHighlightedNames();
        deleteHighlightedRows();
    }

    void applyStage(const QByteArray &) { WalkSheets::apply(); }

    void unstage(const QByteArray &key)
    {
        run("view.changes");
        awaitReview();
        auto *const list = visible<GroupedList>("stageList");
        // A value from a table cell or a replacement does not return as an edit. Undo brings it back.
        for (const SharedChange &change : keys().stage().changes()) {
            if (!change->write.isTyped && (change->write.key == key || change->write.partner == key))
                unwritten.forgive(change->write.value);
        }
        if (list && list->select(key) && run("changes.drop"))
            count("unstage");
    }

    void settleConflict(const QByteArray &)
    {
        run("view.changes");
        awaitReview();
        if (press("reviewChooseTime")) {
            (void)w->type("endedLeaseTime", "1 h");
            return (void)press("endedLeaseConfirm");
        }
        const char *const way = std::array{"reviewTakeBoth", "reviewKeepMine", "reviewResolve",
                                           "reviewAcceptTheirs"}[dice.bounded(4)];
        if (isOn(way) && QByteArray(way) == "reviewAcceptTheirs")
            unwritten.forgiveAll();
        if (press(way))
            count("settle");
    }

    /// As Edit > Undo does, it takes back the last staging step, or stages the undo of the last write.
    void undo(const QByteArray &)
    {
        run("view.changes");
        for (const SharedChange &change : keys().stage().changes()) {
            if (!change->write.isTyped)
                unwritten.forgive(change->write.value);
        }
        if (run("changes.undoWrite"))
            count("undo");
    }

    void writeAsOther(const QByteArray &key)
    {
        const walk::Stored before =
            stored.contains(key) ? stored[key] : walk::Stored{walk::firstValue(key.back(), false)};
        const QByteArray former = walk::tokenOf(before.value, chance(70) ? "other" : "edit");
        if (former.isEmpty())
            return;
        putAsOther(key, QByteArray(before.value).replace(former, unwritten.next(former)), before.expires,
                   before.lease);
        noteForeignChange(Author::Other);
    }

    void removeAsOther(const QByteArray &key)
    {
        const qint64 lease = stored.contains(key) && chance(70) ? stored[key].lease : 0;
        if (isV2)
            walk::curl(*server, "/v2/keys" + key, "-X DELETE");
        else
            ctl(lease != 0 ? "lease revoke " + QByteArray::number(lease, 16) : "del " + key);
        noteForeignChange(lease != 0 ? Author::Expiry : Author::Other);
    }

    void disturb(const QByteArray &)
    {
        if (chance(50))
            return reopen();
        if (chance(10)) {
            server->kill();
            if (!server->restart() ||
                !soon([this] { return keys().feed().state() == LiveFeed::State::Live; }))
                fail("the window has not reconnected");
        } else if (!isV2) {
            ctl("put /probe/compacted 1");
            ctl("del /probe/compacted");
            ctl("compact " + QByteArray::number(field("/", "Revision")));
        }
    }

    /// Without a keychain, work with secrets is not kept, which closing the tab says.
    void reopen()
    {
        for (const auto &[key, value] : walk::pendingValues(keys())) {
            if (value.contains(walk::secretStart) ||
                (stored.contains(key) && stored[key].value.contains(walk::secretStart)))
                unwritten.forgive(value);
        }
        if (keys().changesInMemoryOnly() > 0)
            unwritten.forgiveAll();
        authors.clear();
        openWindow();
        count("reopen");
    }

    walk::ServerState m_exported;
    QByteArray m_copied;

private slots:
    void cleanup() { end(); }

    void nothingIsLostOrWrittenUnseen_data()
    {
        QTest::addColumn<bool>("usesV2");
        QTest::newRow("v3") << false;
        QTest::newRow("v2") << true;
    }

    void nothingIsLostOrWrittenUnseen()
    {
        QFETCH(const bool, usesV2);
        if (usesV2 && !EtcdServer::hasV2())
            QSKIP("this etcd has no v2 API");
        isV2 = usesV2;
        begin(isV2 ? v2Options().arguments : QStringList());
        settings = settingsAt(server->port());
        settings.api = isV2 ? Profile::ApiChoice::V2 : Profile::ApiChoice::V3;
        counts.clear();
        const QByteArrayList wanted = qgetenv("ETCDSCOPE_WALK").split(',');
        const int steps = wanted.value(1, isV2 ? "500" : "1000").toInt();
        for (quint32 seed = wanted[0].toUInt(), last = seed + steps / stepsPerWindow; seed < last; ++seed) {
            const QList<Step> all = stepsOf(seed);
            const qsizetype done = play(all, seed);
            if (failure.isEmpty())
                continue;
            const QByteArray found = failure;
            printf("%s\n\n", trace.right(6'000).constData()); // for a failure that depends on timing
            for (const Step &step : shortened(all.first(done), seed))
                printf("%s: %s\n", step.key.constData(), step.act.constData());
            QFAIL(QByteArray("seed " + QByteArray::number(seed) + ": " + found).constData());
        }
        QByteArray report;
        for (const auto &[what, times] : counts)
            report += what + ' ' + QByteArray::number(times) + "; ";
        printf("%s\n", report.constData());
        if (runSeed() != 0) // another sample may miss a rare step by chance
            return;
        for (const char *const what : {"type",
                                       "type beside a mask",
                                       "cell",
                                       "external save",
                                       "save",
                                       "apply",
                                       "rename",
                                       "resolve",
                                       "restore",
                                       "undo",
                                       "import",
                                       "promote",
                                       "delete a selection",
                                       "open a result",
                                       "select results",
                                       "go back",
                                       "sort",
                                       "visit a page",
                                       "clear a search",
                                       "command from the palette",
                                       "click in half a screen"})
            QVERIFY2(steps < 500 || counts[what] > 0 || (isV2 && what == "rename"_ba), what);
    }
};

ETCDSCOPE_ETCD_TEST_MAIN(TestRandomWalk, QApplication)
#include "tst_randomwalk.moc"
