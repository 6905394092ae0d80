// SPDX-License-Identifier: Apache-2.0
#include "core/values/preferences/preferences.h"
#include "tests/support/seeds.h"
#include "tests/support/window/targetfixture.h"
#include "ui/keys/browser/keybrowser.h"
#include "ui/keys/browser/search/searchbar.h"
#include "ui/keys/editor/external/editorcommand.h"
#include "ui/keys/page/commands/keycommandactions.h"
#include "ui/keys/page/parts/keynavigator.h"
#include "ui/keys/page/parts/keypanel.h"
#include "ui/widgets/keylabel.h"
#include "ui/widgets/lists/groupedlist.h"
#include "ui/workspace/sheets/sheet.h"

#include <QJsonArray>
#include <QRegularExpression>
#include <QSet>

using namespace etcdscope;
using namespace Qt::StringLiterals;

/// Goes through every command of every page, on every page, by menu, palette and shortcut. The commands come
/// from the registry, so a new one is covered without a change here.
///
/// Each key has a word of its own in its name and its value. The judge reads the words of the rows that are
/// painted as selected. No other word may turn up in what the command shows, copies, stages or watches, and
/// etcdctl must find no other key changed. Hidden pages have selected rows and an edit with the word "decoy".
///
/// On the rows of a table, each command on keys must also have the same result as on those rows in the tree.
///
/// With the seed 0, each command takes one of the three ways in each situation, in turn. Any other seed tries
/// all three.
class TestEveryCommand : public QObject, TargetFixture
{
    Q_OBJECT

    enum class Way { Menu, Palette, Shortcut };
    using Words = QSet<QString>;
    /// A page, and the rows that are clicked there: first `outer`, and then each of `rows` in `list`.
    struct Situation
    {
        const char *name;
        const char *page;
        const char *list = "";
        QByteArrayList rows = {};
        std::pair<const char *, const char *> outer = {};
    };

    static QList<Situation> situations()
    {
        return {{"tree, nothing", "keys", "keyTree"},
                {"tree, one", "keys", "keyTree", {"bravo"}},
                {"tree, several", "keys", "keyTree", {"alpha", "carol"}},
                {"results, one", "keys", "searchResults", {"bravo"}},
                {"results, several", "keys", "searchResults", {"alpha", "carol"}},
                {"table, one", "keys", "tableRows", {"bravo"}},
                {"table, several", "keys", "tableRows", {"alpha", "carol"}},
                {"watch, nothing", "watch", "eventTable"},
                {"watch, one", "watch", "eventTable", {"bravo"}},
                {"watch, several", "watch", "eventTable", {"alpha", "carol"}},
                {"leases, a lease", "leases", "leaseKeys", {}, {"leasesList", "delta"}},
                {"leases, a key", "leases", "leaseKeys", {"eagle"}, {"leasesList", "delta"}},
                {"leases, several", "leases", "leasesList", {"delta", "flint"}},
                {"locks, one", "locks", "locksList", {"flint"}},
                {"changes, nothing", "changes", "stageList"},
                {"changes, one", "changes", "stageList", {"carol"}},
                {"cluster", "cluster"},
                {"usage", "usage"},
                {"access", "access", "", {}, {"accessList", "delta"}},
                {"transfer", "transfer"}};
    }

    static Words wordsIn(const QStringList &texts)
    {
        Words found;
        for (const char *const word : {"alpha", "bravo", "carol", "delta", "eagle", "flint", "decoy"}) {
            if (!texts.filter(QLatin1String(word)).isEmpty())
                found += QLatin1String(word);
        }
        return found;
    }
    static QByteArray joined(const Words &words) { return QStringList(words.values()).join(u' ').toUtf8(); }

    // --- the cluster ---

    /// One line for each key, with its value and its lease.
    [[nodiscard]] QStringList storedKeys() const
    {
        QStringList lines;
        for (const QByteArray &line : server.etcdctl({"get", "--prefix", "/", "-w", "fields"}).split('\n')) {
            if (line.startsWith("\"Key\""))
                lines += QString::fromUtf8(line);
            else if (line.startsWith("\"Value\"") || line.startsWith("\"Lease\""))
                lines.last() += QString::fromUtf8(line);
        }
        return lines;
    }

    void fillCluster()
    {
        server.etcdctl({"del", "--prefix", "/"});
        server.etcdctl({"txn"},
                       "\nput /t/alpha alpha\nput /t/bravo bravo\nput /t/carol carol\nput /x/decoy decoy\n"
                       "put --lease=" +
                           m_leases[0] +
                           " /l/delta delta\n"
                           "put --lease=" +
                           m_leases[0] +
                           " /l/eagle eagle\n"
                           "put --lease=" +
                           m_leases[1] + " /flint/" + m_leases[1] +
                           " \"\"\n"
                           "put --lease=" +
                           m_leases[2] + " /y/decoy decoy\n\n\n");
        m_stored = storedKeys();
    }

    // --- the window ---

    [[nodiscard]] bool selectDecoys()
    {
        showPage("leases");
        const bool hasLease = click("leasesList", "decoy") && click("leaseKeys", "decoy");
        showPage("access");
        return hasLease && click("accessList", "decoy");
    }

    void stageOnly(const QByteArrayList &names)
    {
        const auto isStaged = [this](const QByteArray &key) { return keys().stage().find(key) != nullptr; };
        if (keys().stage().counts().changes == names.size() && std::ranges::all_of(names, isStaged))
            return;
        keys().pending().discardStaged([](const StagedChange &) { return true; });
        for (const QByteArray &name : names)
            (void)keys().pending().put(
                {Write::setTimeToLive(*awaited(keys().store().get(name))->entry, TimeToLive::none())});
    }

    [[nodiscard]] QJsonArray watches() const
    {
        return tab().workspace("watch")->saveState()[u"watches"].toArray();
    }

    /// Leaves one watch of /t/, with an event for each of its keys.
    [[nodiscard]] bool prepareWatch()
    {
        auto *const sources = part<GroupedList>("watchList");
        const auto hasEvents = [this] {
            QStringList rows;
            auto *const events = part<QAbstractItemView>("eventTable");
            for (const QModelIndex &row : events ? linesOf(*events) : QModelIndexList())
                rows += textOf(row);
            return wordsIn(rows).size() == 3;
        };
        if (auto *const filter = part<QLineEdit>("eventFilter")) // Hide This Key adds to it
            filter->clear();
        if (watches().size() == 1 && hasEvents())
            return true;
        while (sources->model()->rowCount() > 1) {
            sources->setCurrentIndex(sources->model()->index(1, 0));
            action("watch.remove")->trigger();
        }
        Workspace::lead(sources, ToWatch{.item = "/t/", .isFolder = true});
        return soon([&] {
            if (!hasEvents()) // the watch may not have begun
                server.etcdctl({"txn"}, "\nput /t/alpha alpha\nput /t/bravo bravo\nput /t/carol carol\n\n\n");
            waitForIdle();
            return hasEvents();
        });
    }

    [[nodiscard]] bool prepareKeys(const Situation &situation)
    {
        const QByteArray list = situation.list;
        qobject_cast<KeysWorkspace *>(tab().workspace("keys"))->openKeySpace(keys());
        view().goToKey("/x/decoy");
        if (!keys().drafts().contains("/x/decoy")) {
            showPage("keys");
            if (!soon([this] { return part("valueText") != nullptr; }))
                return false;
            part("valueText")->setFocus();
            type(u"x"_s);
            view().panel().flush();
        }
        showPage(situation.page);
        if (list == "keyTree" && situation.rows.isEmpty())
            view().goToKey({});
        else if (list == "keyTree")
            view().openDirectory("/t/", false);
        else if (list == "searchResults")
            view().showQuery({.pattern = {u"t/"_s}});
        else if (list == "tableRows")
            view().navigator().goToFolder("/t/");
        return true;
    }

    [[nodiscard]] bool getInto(const Situation &situation)
    {
        const QByteArray page = situation.page;
        closeWhatHasOpened();
        stageOnly(page == "changes" ? QByteArrayList{"/t/carol", "/y/decoy"} : QByteArrayList{"/y/decoy"});
        for (const QByteArray &key : QByteArrayList(keys().preferences().favourites()))
            keys().preferences().setFavourite(key, false);
        if (!prepareKeys(situation) || (page == "watch" && !prepareWatch()))
            return false;
        if (page == "changes")
            Workspace::lead(&view(), ToStage());
        if (situation.outer.first && !click(situation.outer.first, situation.outer.second))
            return false;
        for (const QByteArray &row : situation.rows) {
            if (!click(situation.list, row.constData(),
                       row == situation.rows.first() ? Qt::NoModifier : Qt::ControlModifier))
                return false;
        }
        waitForIdle();
        if (auto *const list = part<QAbstractItemView>(situation.list); list && situation.rows.isEmpty())
            list->clearSelection();
        QCoreApplication::processEvents();
        QGuiApplication::clipboard()->clear();
        return true;
    }

    /// All that a command can have done with its target, short of writing it.
    [[nodiscard]] QStringList traces(bool withOpenKey) const
    {
        QStringList texts{clipboard()};
        for (const Sheet *const sheet : window().findChildren<Sheet *>()) {
            for (QWidget *const part :
                 sheet->isVisible() ? sheet->findChildren<QWidget *>() : QList<QWidget *>()) {
                auto *const list = qobject_cast<QAbstractItemView *>(part);
                if (!part->isVisible() || (list && list->inherits("QHeaderView")))
                    continue;
                texts += part->property("text").toString() + part->property("plainText").toString();
                for (const QModelIndex &row : list ? linesOf(*list) : QModelIndexList())
                    texts += textOf(row);
            }
        }
        for (const SharedChange &change : keys().stage().changes())
            texts +=
                u"staged %1 %2"_s.arg(QString::fromUtf8(change->write.key)).arg(int(change->write.wanted));
        for (const QByteArray &key : keys().preferences().favourites())
            texts += u"favorite "_s + QString::fromUtf8(key);
        const auto *const sources = tab().findChild<GroupedList *>(u"watchList"_s);
        for (int row = 0; row < sources->model()->rowCount(); ++row)
            texts += u"watch %1 %2"_s.arg(row).arg(textOf(sources->model()->index(row, 0)));
        if (const auto *const title = part<KeyLabel>("keyTitle"); title && withOpenKey)
            texts += u"open "_s + QString::fromUtf8(title->key());
        return texts;
    }

    /// Whether a sheet still reads what it is going to show. A preview can outlast waitForIdle().
    [[nodiscard]] bool isSheetReading() const
    {
        for (const Sheet *const sheet : window().findChildren<Sheet *>()) {
            for (const QWidget *const part : sheet->findChildren<QWidget *>()) {
                const bool saysSo = part->toolTip().contains(u"still being checked") ||
                                    part->property("text").toString() == u"Reading the keys…";
                if (part->isVisible() && (saysSo || part->inherits("QProgressBar")))
                    return true;
            }
        }
        return false;
    }

    /// Returns whether the command has run. Its shortcut may be one that the page uses itself.
    bool choose(QAction *command, Way way)
    {
        bool hasRun = false;
        const QObject context;
        connect(command, &QAction::triggered, &context, [&hasRun] { hasRun = true; });
        if (way == Way::Menu) {
            chooseInMenu(command);
        } else if (way == Way::Shortcut) {
            press(command->shortcut());
        } else {
            typeInPalette(ActionRegistry::groupOf(command) + u' ' + ActionRegistry::fullTextOf(command));
            auto *const list = part<QAbstractItemView>("palette.list");
            for (const QModelIndex &row : list ? linesOf(*list) : QModelIndexList()) {
                if (row.data(Qt::UserRole).value<QPointer<QAction>>() == command)
                    list->setCurrentIndex(row);
            }
            press(Qt::Key_Return);
        }
        waitForIdle();
        return hasRun;
    }

    [[nodiscard]] static QList<Way> waysOf(const QAction *command, int turn, bool prefersShortcut)
    {
        QList<Way> ways{Way::Palette};
        if (isInMenuBar(command))
            ways += Way::Menu;
        // Ctrl+W goes on to close the connection.
        if (!command->shortcut().isEmpty() && ActionRegistry::sectionOf(command) != MenuSection::CloseKey)
            ways += Way::Shortcut;
        if (runSeed() == 0 && prefersShortcut && ways.contains(Way::Shortcut))
            return {Way::Shortcut};
        return runSeed() == 0 ? QList{ways[(turn + testSeed(0)) % ways.size()]} : ways;
    }

    void confirmSheet(const Words &painted)
    {
        // The new names sort last, so that a click does not hit their deleted rows while those are still
        // shown.
        if (auto *const name = part<QLineEdit>("renameName"))
            name->setText(painted.size() == 1 ? u"/zone/"_s + *painted.cbegin() : u"/zone/"_s);
        for (const char *const button :
             {"bulkDeleteConfirm", "renameConfirm", "severalTtlConfirm", "timeToLiveSet"}) {
            if (part(button) && confirm(button))
                waitForIdle();
        }
    }

    /// Returns the words of the keys that etcdctl finds changed, and restores those keys.
    [[nodiscard]] Words compareWithCluster()
    {
        const QStringList now = storedKeys();
        QStringList changed = now + m_stored;
        changed.removeIf([&](const QString &line) { return now.contains(line) && m_stored.contains(line); });
        if (!changed.isEmpty()) {
            fillCluster();
            waitForIdle();
        }
        return wordsIn(changed);
    }

    /// Records the result of a command in the tree, and returns how that in a table differs from it.
    [[nodiscard]] QByteArray compareWithTree(const QAction *command, const Situation &situation,
                                             QStringList result)
    {
        const KeyCommand *const onKeys = keyCommandOf(command);
        // Only a click in the tree opens the key in the editor.
        if (!onKeys || !onKeys->id.startsWith("keys.") || onKeys->takes == KeyCommand::Takes::Nothing ||
            onKeys->takes == KeyCommand::Takes::OpenKey)
            return {};
        if (onKeys->id == "keys.parent") // the table is the row's folder already, so it goes one further
            return {};
        result.removeIf([](const QString &text) { return text.startsWith(u"open "); });
        result.replaceInStrings(QRegularExpression(uR"(\d+)"_s), u"0"_s); // revisions and ports
        result.sort();
        const QByteArray name = onKeys->id + situation.rows.join();
        const QByteArray text = result.join(u'|').toUtf8();
        if (QByteArray(situation.list) == "keyTree")
            m_resultsInTree[name] = text;
        if (QByteArray(situation.list) != "tableRows" || !m_resultsInTree.contains(name))
            return {};
        ++m_comparisons;
        return m_resultsInTree[name] == text
                   ? QByteArray()
                   : "it gives “" + text + "”, but in the tree “" + m_resultsInTree[name] + "”";
    }

    /// Returns what is wrong with the command in this situation; empty if nothing is.
    [[nodiscard]] QByteArray judge(QAction *command, Way way, const Situation &situation)
    {
        const KeyCommand *const onKeys = keyCommandOf(command);
        const bool takesKeys = onKeys && onKeys->takes != KeyCommand::Takes::Nothing;
        const bool isOwn =
            !onKeys && ActionRegistry::onOtherPagesOf(command) == ActionRegistry::OnOtherPages::Off;
        const Words painted = wordsIn(paintedRows(situation.list));
        const bool isOnLease = situation.outer.first || QByteArray(situation.list) == "leasesList";
        // Paste and New Key also work without a selection, and show the Keys page as it was.
        const bool showsItsKey =
            takesKeys && (!painted.isEmpty() || onKeys->takes != KeyCommand::Takes::Rows);
        const QByteArray id = ActionRegistry::idOf(command);
        const qint64 staged = keys().stage().counts().changes;
        const QStringList before = traces(showsItsKey);
        const bool hasRun = choose(command, way);
        if (!hasRun && way != Way::Shortcut)
            return "it is enabled, but has not run";
        // Values are read one by one and then go through a worker, which can outlast waitForIdle().
        const bool copies =
            takesKeys && hasRun &&
            (onKeys->section == MenuSection::CopyKey || onKeys->section == MenuSection::CopyKeyAs);
        const bool isCompared = QByteArrayList{"keyTree", "tableRows"}.contains(situation.list);
        if (copies && isCompared && id != "keys.copyManifest" && !soon([] { return !clipboard().isEmpty(); }))
            return "it has copied nothing";
        if (!soon([this] { return !isSheetReading(); }))
            return "its sheet does not finish reading";
        const auto hasAppliedOrAsks = [&] {
            return keys().stage().counts().changes != staged || part("applyConfirm");
        };
        if (id == "changes.apply" && hasRun && QByteArray(situation.page) == "changes" &&
            !soon(hasAppliedOrAsks))
            return "it neither applies nor asks";
        QStringList added = traces(showsItsKey);
        added.removeIf([&before](const QString &text) { return before.contains(text); });
        Words meant = wordsIn(added);
        if (takesKeys && hasRun && onKeys->effect == ActionRegistry::Effect::Writes && !onKeys->staysOnPage) {
            confirmSheet(painted);
            const Words written = compareWithCluster();
            if (!written.isEmpty() && written != painted)
                return "it has written " + joined(written) + " for " + joined(painted);
            m_writes += !written.isEmpty();
            meant += written;
            added += u"writes %1"_s.arg(written.isEmpty() ? u"nothing"_s : u"its keys"_s);
        } else if (isOwn && hasRun && id != "changes.apply") {
            meant += compareWithCluster();
        }
        if (id == "changes.apply" && keys().stage().counts().changes != staged) {
            fillCluster();
            if (QByteArray(situation.page) != "changes")
                return "it has applied changes that were not shown";
        }
        Words allowed = painted;
        if (!hasRun) // the page has used the keys itself, for example to select the next row
            allowed += wordsIn(paintedRows(situation.list));
        if (isOnLease && (!takesKeys || !hasRun || id == "keys.revokeLease")) // these concern the whole lease
            allowed += {u"delta"_s, u"eagle"_s};
        if (id == "access.enable") // it lists all users
            allowed += u"decoy"_s;
        if (!takesKeys && !isOwn) // it may be about all keys, but must not pick a hidden selection
            meant &= {u"decoy"_s};
        if (!allowed.contains(meant))
            return "it acts on " + joined(meant) + " for " + joined(painted) + ": " +
                   added.join(u'|').toUtf8();
        const QByteArrayList naming{"keys.copyKey", "keys.cut", "keys.delete", "keys.copyKeyAs",
                                    "keys.setTimeToLive"};
        if (takesKeys && hasRun && onKeys->takes == KeyCommand::Takes::Rows && painted.size() > 1 &&
            (naming.contains(id) || !meant.isEmpty()) && meant != painted)
            return "it takes only " + joined(meant) + " of " + joined(painted);
        if (hasRun && naming.contains(id) && meant != painted)
            return "it names " + joined(meant) + " for " + joined(painted);
        return compareWithTree(command, situation, added << (hasRun ? u"has run"_s : u"has not run"_s));
    }

    QByteArrayList m_leases;
    QStringList m_stored;
    int m_writes = 0;
    QHash<QByteArray, QByteArray> m_resultsInTree; // by command and rows
    int m_comparisons = 0;

private slots:
    void initTestCase()
    {
        QVERIFY(server.start());
        for (int i = 0; i < 3; ++i)
            m_leases += QByteArray::number(leaseWithKeys(server, 36'000, {}), 16);
        for (const char *const user : {"decoy:secret", "delta:secret"})
            server.etcdctl({"user", "add", user});
        externalEditorSettings().command = u"true"_s;
    }

    void cleanup() { closeWindow(); }

    void commandsActOnThePaintedRows_data()
    {
        QTest::addColumn<int>("number");
        for (int number = 0; number < situations().size(); ++number)
            QTest::newRow(situations()[number].name) << number;
    }

    void commandsActOnThePaintedRows()
    {
        QFETCH(const int, number);
        const Situation situation = situations()[number];
        fillCluster();
        QVERIFY(openWindow());
        QVERIFY(selectDecoys());
        QVERIFY(getInto(situation));
        QCOMPARE(wordsIn(paintedRows(situation.list)).size(), situation.rows.size());

        QByteArrayList findings;
        int turn = number;
        int runs = 0;
        const bool isInTable = QByteArray(situation.list) == "tableRows";
        for (QAction *const command : pageCommands()) {
            const QByteArray id = ActionRegistry::idOf(command);
            const KeyCommand *const onKeys = keyCommandOf(command);
            const bool hasTarget =
                onKeys ? onKeys->takes != KeyCommand::Takes::Nothing
                       : ActionRegistry::onOtherPagesOf(command) == ActionRegistry::OnOtherPages::Off;
            const bool isHidden =
                !tab().workspace(situation.page)->isAncestorOf(qobject_cast<QWidget *>(command->parent()));
            window().actions().prepareListing();
            if (!command->isEnabled() && ActionRegistry::reasonOf(command).isEmpty())
                findings += id + ": it is off without a reason";
            if (!command->isEnabled()) {
                const QByteArray wrong =
                    compareWithTree(command, situation, {ActionRegistry::reasonOf(command)});
                if (!wrong.isEmpty())
                    findings += id + ": " + wrong;
            }
            if (command->isEnabled() && hasTarget && isHidden && !onKeys)
                findings += id + ": it is on while its page is hidden";
            // A command without a target does the same everywhere, so the suite spreads those over the pages.
            const bool isDue = ++turn % 7 == 0 || hasTarget || runSeed() != 0;
            for (const Way way :
                 command->isEnabled() && isDue ? waysOf(command, turn, isInTable) : QList<Way>()) {
                const bool wasChecked = command->isChecked();
                if (const QByteArray wrong = judge(command, way, situation); !wrong.isEmpty())
                    findings +=
                        id + " by " + QByteArrayList{"menu", "palette", "shortcut"}[int(way)] + ": " + wrong;
                if (command->isChecked() != wasChecked && !hasTarget)
                    command->trigger();
                QVERIFY2(getInto(situation), id.constData());
                ++runs;
            }
        }
        QVERIFY2(findings.isEmpty(), findings.join('\n').constData());
        QVERIFY(runs > 0);
        QCOMPARE(storedKeys(), m_stored);
    }

    void cleanupTestCase()
    {
        qInfo("%d commands have written, each only the painted keys", m_writes);
        qInfo("%d results in a table were compared with the tree", m_comparisons);
    }
};

ETCDSCOPE_ETCD_TEST_MAIN(TestEveryCommand, QApplication)
#include "tst_everycommand.moc"
