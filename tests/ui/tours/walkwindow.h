// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "app/storage/workshelf.h"
#include "tests/support/window/transferfixture.h"
#include "tests/ui/tours/walkjudge.h"
#include "ui/edit/review/reviewpage.h"
#include "ui/keys/editor/external/editorcommand.h"
#include "ui/keys/editor/external/externaledit.h"
#include "ui/keys/editor/keytabbar.h"
#include "ui/keys/page/keyspaceview.h"
#include "ui/keys/page/parts/keypanel.h"

#include <QAccessible>
#include <QClipboard>
#include <QDirIterator>
#include <QPlainTextEdit>
#include <QRandomGenerator>
#include <QThread>
#include <QThreadPool>

namespace etcdscope::walk {

/// The window of the random walk, and what must hold after every step. Nothing here fails a test at once:
/// the first broken rule goes to `failure`, so that the walk can be replayed with fewer steps.
class WalkWindow : public TransferFixture
{
protected:
    enum class Author { You, Other, Expiry };

    void fail(const QByteArray &rule, const QByteArray &details = {})
    {
        if (failure.isEmpty())
            failure = rule + ": " + details;
    }

    /// Unlike QTest::qWaitFor(), it does not sleep ten milliseconds at a time.
    static bool soon(const std::function<bool()> &condition, int milliseconds = 20'000)
    {
        for (const QDeadlineTimer end(milliseconds); !end.hasExpired(); QThread::usleep(300)) {
            QCoreApplication::processEvents();
            QCoreApplication::sendPostedEvents(nullptr, QEvent::DeferredDelete);
            if (condition())
                return true;
        }
        return false;
    }

    /// Quicker than findChildren(), because it skips the pages that are hidden.
    [[nodiscard]] static QWidgetList visibleParts(QWidget *root)
    {
        QWidgetList parts{root};
        for (qsizetype i = 0; i < parts.size(); ++i) {
            for (QObject *const child : parts[i]->children()) {
                if (child->isWidgetType() && static_cast<QWidget *>(child)->isVisible())
                    parts += static_cast<QWidget *>(child);
            }
        }
        return parts;
    }
    template<class T> [[nodiscard]] T *visible(const char *name) const
    {
        const QWidgetList parts = visibleParts(&w->window);
        const auto found = std::ranges::find(parts, QLatin1String(name), &QObject::objectName);
        return found == parts.end() ? nullptr : qobject_cast<T *>(*found);
    }
    [[nodiscard]] bool says(const char *name, const QByteArray &text) const
    {
        auto *const root = visible<QWidget>(name);
        return root && std::ranges::any_of(visibleParts(root), [&](const QWidget *part) {
                   return part->property("text").toString().contains(QString::fromUtf8(text));
               });
    }

    [[nodiscard]] QByteArray textOf(const char *name) const
    {
        QByteArray text;
        for (const QWidget *const part : visibleParts(visible<QWidget>(name)))
            text += part->property("text").toString().toUtf8() + ' ';
        return text.simplified();
    }

    [[nodiscard]] KeySpaceView &view() const { return *w->view->findChild<KeySpaceView *>(); }
    [[nodiscard]] bool shows(const char *name) const { return visible<QWidget>(name) != nullptr; }
    [[nodiscard]] bool isOn(const char *name) const
    {
        return shows(name) && visible<QWidget>(name)->isEnabled();
    }
    bool press(const char *name) const
    {
        const bool canPress = isOn(name);
        trace += canPress ? " [" + QByteArray(name) + ']' : QByteArray();
        if (canPress)
            visible<QAbstractButton>(name)->click();
        return canPress;
    }
    bool run(const QByteArray &id) const
    {
        auto *const action = w->view->findChild<QAction *>(QLatin1String(id));
        const bool canRun = action && action->isEnabled();
        trace += canRun ? " <" + id + '>' : QByteArray();
        if (canRun)
            action->trigger();
        return canRun;
    }
    [[nodiscard]] QByteArray rowsOf(const char *name) const
    {
        QByteArray text;
        for (const QPlainTextEdit *const one : w->window.findChildren<QPlainTextEdit *>(QLatin1String(name)))
            text += one->isVisible() ? one->toPlainText().toUtf8() + '\n' : QByteArray();
        return text;
    }

    /// Whether the tree knows of a change or a deletion that the page of the key is yet to read.
    [[nodiscard]] bool isOpenKeyBehind() const
    {
        const OpenKey &open = view().current();
        if (!open.current() || !view().panel().isVisible() || !shows("keyPage"))
            return false;
        if (const auto row = keys().index().find(open.key()))
            return keys().index().row(*row).modRevision > open.current()->modRevision;
        return keys().feed().isComplete() && keys().feed().position() > open.readAt();
    }

    /// Waits until nothing is under way but what waits for the user. Returns the server's position.
    qint64 settle()
    {
        qint64 position = 0;
        for (int calm = 0, round = 0; calm < 2 && round < 2'000; ++round) {
            QThreadPool::globalInstance()->waitForDone();
            bool isAnswered = false;
            Call<ReadResult> probe = keys().store().get("/probe");
            probe.then(&keys(), [&](const Result<ReadResult> &read) {
                isAnswered = true;
                position = read ? read->position.value : 0;
            });
            soon([&] { return isAnswered; });
            const OpenKey &open = view().current();
            const bool isBusy =
                position == 0 || keys().isBeingWritten() || keys().writer().writesUnderWay() > 0 ||
                keys().apply().isActive() || open.state() == OpenKey::State::Reading || isOpenKeyBehind() ||
                (keys().feed().state() == LiveFeed::State::Live && keys().feed().position().value < position);
            calm = !isBusy || shows("writeQuestion") ? calm + 1 : 0;
        }
        return position;
    }

    void openWindow()
    {
        w.reset();
        QThreadPool::globalInstance()->waitForDone();
        openTransfer();
        new WorkShelf(*w->view, path("work"));
        emit w->view->session().statusChanged();
        soon([this] { return keys().drafts().isKept() && keys().feed().isComplete(); });
        linkedFiles.clear();
    }

    /// Takes note of what another client, or an expiry, has just done.
    void noteForeignChange(Author author)
    {
        m_position = settle();
        take(stateOf(*server, isV2), author);
    }

    /// Whether a diff shows all that `value` changes on the server, also under a mask.
    [[nodiscard]] bool showsChange(const QByteArray &key, const QByteArray &value, const QByteArray &rows)
    {
        const QByteArray before = stored.contains(key) ? stored[key].value : QByteArray();
        const Tokens changed = (tokensIn(value) - tokensIn(before)) + (tokensIn(before) - tokensIn(value));
        const bool keepsSecret =
            secretOf(before).isEmpty() || secretOf(value).isEmpty() || secretOf(before) == secretOf(value);
        return tokensIn(rows).contains(changed) && (keepsSecret || rows.contains("‹changed›"));
    }

    /// All rules. `mayRemoveFiles` is for steps that close a tab.
    void judge(bool mayRemoveFiles)
    {
        if (const qint64 position = settle(); std::exchange(m_position, position) != position)
            judgeServer(stateOf(*server, isV2));
        const auto pending = pendingValues(keys());
        for (const auto &[key, value] : pending)
            trace += "\n    pending " + key + ' ' + tokensIn(value).values().join(' ');
        for (const auto &[key, one] : stored)
            trace += "\n    stored " + key + ' ' + tokensIn(one.value).values().join(' ');
        if (const Tokens lost = unwritten.lost(pending, stored); !lost.isEmpty())
            fail("pending work has vanished", lost.values().join(' '));
        for (const auto &[key, value] : pending) {
            const QByteArrayList fields =
                matchesIn(value, QStringLiteral("\"(edit|cell|file|swap|other)\":"));
            if (fields.size() != Tokens(fields.begin(), fields.end()).size())
                fail("a line is doubled", value);
        }
        owedLeases.removeIf(
            [&](const QByteArray &key) { return stored.contains(key) || !pending.contains(key); });
        for (const QString &file : std::exchange(linkedFiles, externalFiles())) {
            if (!mayRemoveFiles && !QFile::exists(file))
                fail("the external editor was unlinked");
        }
        judgeWords();
        judgeSecrets();
        promised.clear();
        isRenaming = false;
        mayLoseLease.clear();
    }

    [[nodiscard]] QStringList externalFiles() const
    {
        QStringList all;
        for (const ExternalEdit *const edit : w->view->findChildren<ExternalEdit *>())
            all += edit->file()->path(edit->record());
        return all;
    }

    /// Only secrets that the user has agreed to hand to an editor, or has exported, may be in files.
    void judgeWorkFiles()
    {
        for (QDirIterator all(path("work"), QDir::Files, QDirIterator::Subdirectories); all.hasNext();) {
            QFile file(all.next());
            if (file.open(QIODevice::ReadOnly) && !secretOf(file.readAll()).isEmpty())
                fail("a secret is in a work file");
        }
    }

    bool isV2 = false;
    bool isRenaming = false; ///< in this step
    QByteArray typedSecret;  ///< it stays on the screen while its key is open
    QByteArray keyOfTypedSecret;
    QByteArray failure;
    mutable QByteArray trace; ///< what was pressed, and what came of it
    ServerState stored;       ///< as the judge has read it last
    Promise promised;
    Tokens mayLoseLease; ///< keys of which the user has agreed to that in this step
    Tokens owedLeases;   ///< keys that had a lease when they vanished under an edit
    UnwrittenTokens unwritten;
    QStringList linkedFiles;
    std::map<QByteArray, Author> authors;

private:
    void take(const ServerState &now, Author author)
    {
        for (const auto &[key, one] : stored) {
            if (!now.contains(key))
                authors[key] = author;
            if (!now.contains(key) && one.expires && isEditOfExpiringKey(key))
                owedLeases += key;
        }
        for (const auto &[key, one] : now) {
            if (!stored.contains(key) || stored[key].revision != one.revision)
                authors[key] = author;
            if (one.expires)
                m_expiringRevisions += one.revision;
        }
        stored = now;
    }

    /// An edit of an older version that had no lease owes none, even if the key got one meanwhile.
    [[nodiscard]] bool isEditOfExpiringKey(const QByteArray &key) const
    {
        const Draft *const draft = keys().drafts().find(key);
        const SharedChange change = keys().stage().find(key);
        const bool isStaged =
            change && change->write.wanted == Write::Wanted::Value && change->write.expected;
        return (draft && m_expiringRevisions.contains(draft->base.modRevision)) ||
               (isStaged && m_expiringRevisions.contains(change->write.expected->modRevision));
    }

    void judgeServer(const ServerState &now)
    {
        const auto valueIn = [](const ServerState &contents, const QByteArray &key) {
            return contents.contains(key) ? std::optional(contents.at(key).value) : std::nullopt;
        };
        ServerState both = stored;
        both.insert(now.begin(), now.end());
        for (const auto &[key, one] : both) {
            const std::optional<QByteArray> after = valueIn(now, key);
            if (after != valueIn(stored, key) && !(promised.contains(key) && promised[key] == after))
                fail("the server has what no review showed", key + '\n' + after.value_or("deleted"));
            const bool hadLease = stored.contains(key) ? one.expires : owedLeases.contains(key);
            if (after && hadLease && !now.at(key).expires && !mayLoseLease.contains(key))
                fail("a lease was lost unasked", key);
            if (!after && keys().pending().hasValue(key) && renamedTo(one.value, now))
                fail("pending work has not followed a rename", key);
        }
        take(now, Author::You);
    }

    /// Whether a new key without an edit of its own has this value.
    [[nodiscard]] bool renamedTo(const QByteArray &value, const ServerState &now) const
    {
        return std::ranges::any_of(now, [&](const auto &one) {
            return isRenaming && !stored.contains(one.first) && one.second.value == value &&
                   !keys().pending().hasValue(one.first);
        });
    }

    void judgeWords()
    {
        const QByteArray key = view().current().key();
        for (const char *const name : {"keyMessage", "resolveCause", "saveCause"}) {
            if (authors.contains(key) && ((says(name, "Another client") && authors[key] != Author::Other) ||
                                          (says(name, "You changed") && authors[key] != Author::You)))
                fail("the wrong author is named", key + ": " + textOf(name));
        }
        if (says("applyText", "conflict") && says("reviewAlert", "does not conflict"))
            fail("a conflict is denied");
        if (keys().stage().changes().isEmpty() &&
            (says("undoText", "is staged") || says("changesMessage", "is staged")))
            fail("an undo is called staged");
    }

    /// Only a secret that the user has typed may be on the screen, or in the accessibility tree.
    void judgeSecrets()
    {
        const QByteArray key = view().current().key();
        if (key != keyOfTypedSecret)
            typedSecret.clear();
        for (QWidget *const part : visibleParts(&w->window)) {
            const QString name = part->objectName();
            if (name == u"newKeyValueText")
                continue;
            QString text = part->property(part->inherits("QPlainTextEdit") ? "plainText" : "text").toString();
            if (const QAccessibleInterface *const spoken = QAccessible::queryAccessibleInterface(part)) {
                for (const auto kind : {QAccessible::Name, QAccessible::Description, QAccessible::Value})
                    text += spoken->text(kind);
            }
            if (name.startsWith(u"value") && !typedSecret.isEmpty())
                text.remove(QString::fromUtf8(typedSecret));
            const auto *const list = qobject_cast<const QAbstractItemView *>(part);
            for (int row = 0; list && list->model() && row < list->model()->rowCount(); ++row) {
                for (int column = 0; column < list->model()->columnCount(); ++column)
                    text += list->model()->index(row, column).data(Qt::AccessibleTextRole).toString();
            }
            if (text.contains(QLatin1String(secretStart)) && !secretOf(text.toUtf8()).isEmpty())
                fail("a secret is on the screen", name.toUtf8() + " of " + key + ", focus in " +
                                                      w->window.focusWidget()->objectName().toUtf8());
        }
        if (!secretOf(QGuiApplication::clipboard()->text().toUtf8()).isEmpty()) {
            if (!says("status.note", "in the clear"))
                fail("a secret is in the clipboard without a word");
            QGuiApplication::clipboard()->clear();
        }
    }

    qint64 m_position = 0;
    QSet<qint64> m_expiringRevisions; // at which a key had a lease or a TTL
};

} // namespace etcdscope::walk
