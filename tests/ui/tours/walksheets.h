// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "tests/support/askedquestion.h"
#include "tests/ui/tours/walkwindow.h"

#include <QAbstractSlider>
#include <QCheckBox>
#include <QMenu>

namespace etcdscope::walk {

/// Answers whatever a step of the random walk has opened, by chance, and notes what each review promises.
/// What it does not know is left with Escape.
class WalkSheets : public WalkWindow
{
protected:
    [[nodiscard]] bool chance(int percent) { return dice.bounded(100) < percent; }
    [[nodiscard]] QByteArray anyKey() { return QByteArray("/w/") + char('a' + dice.bounded(5)); }
    void count(const char *what) { ++counts[what]; }

    void answerAll()
    {
        for (int round = 0; round < 6 && failure.isEmpty(); ++round) {
            settle();
            if (!answerOne())
                return;
        }
    }

    void apply()
    {
        run("view.changes");
        awaitReview();
        const StagedChanges staged = keys().stage().changes();
        if (!run("changes.apply"))
            return;
        soon([this] { return !says("applyText", "Checking values"); });
        const bool asks = shows("applyConfirm");
        if (asks && shows("applyTyped"))
            (void)w->type("applyTyped", w->view->session().name().toUtf8());
        if (asks && !soon([this] { return isOn("applyConfirm"); }, 2'000))
            return (void)press("applyCancel");
        const bool warns = says("applyConfirm", "Anyway");
        if (keys().apply().isActive() && settings.environment.isProduction())
            fail("production was written without a question");
        for (const SharedChange &change : staged) {
            const Write &write = change->write;
            promised[write.key] = write.valueAfter();
            isRenaming |= !write.partner.isEmpty();
            if (write.isTyped && !write.isVerbatim && write.expected && isBroken(write.value) &&
                !isBroken(write.expected->value) && !warns)
                fail("broken JSON is applied without a word", write.key);
            if (!write.isTyped || write.expected ? write.changesExpiry() || !write.expected
                                                 : says("applyValueProblems", "never expire"))
                mayLoseLease += write.key;
        }
        count("apply");
        if (asks && shows("applyTyped") && !warns) {
            QTest::keyClick(w->window.focusWidget(), Qt::Key_Return);
            if (shows("applyConfirm"))
                fail("Enter after the cluster's name does not confirm");
        }
        press("applyConfirm");
    }

    /// Waits until Changes shows the stage as it is, and judges its diffs.
    void awaitReview()
    {
        const auto isShown = [this] {
            const qint64 changes = keys().stage().counts().changes;
            const auto *const review = visible<ReviewPage>("review");
            return review && review->isFilled() &&
                   (changes == 0 || says("stageTitle", QByteArray::number(changes)));
        };
        settle();
        if (!shows("applyText")) // an entry of the history is selected, and this shows the stage instead
            run("changes.apply");
        soon([] { return false; }, 20); // the page follows the stage after a pause
        soon(isShown, 2'000);
        for (const SharedChange &change : keys().stage().changes()) {
            const Write &write = change->write;
            const bool isCurrent = stored.contains(write.key)
                                       ? write.expected && write.expected->value == stored[write.key].value
                                       : !write.expected;
            if (write.wanted == Write::Wanted::Value && write.partner.isEmpty() && isCurrent &&
                shows("applyText") &&
                !soon([&] { return showsChange(write.key, write.value, rowsOf("reviewRows")); }))
                fail("the review hides a change", write.key);
        }
    }

    void forgivePending(const QByteArray &key)
    {
        for (const auto &[name, value] : pendingValues(keys())) {
            if (name == key)
                unwritten.forgive(value);
        }
    }

    QRandomGenerator dice;
    QByteArray pasted; ///< the key that this step pastes
    std::map<QByteArray, int> counts;

private:
    bool answerOne()
    {
        if (QWidget *const popup = QApplication::activePopupWidget(); popup && !shows("timeToLivePopover"))
            return popup->close();
        if (shows("writeQuestion"))
            return press("writeConfirm");
        if (press("externalConsent.open"))
            return true;
        if (QWidget *const dialog = QApplication::activeModalWidget())
            return dialog->close();
        if (shows("replaceStagedButton") && chance(60))
            return press("replaceStagedButton");
        if (QuestionSheet *const question = askedQuestion(w->window)) {
            question->cancel();
            return true;
        }
        for (const auto &[part, answer] : {std::pair{"saveConfirm", &WalkSheets::answerSave},
                                           {"resolvePage", &WalkSheets::answerResolve},
                                           {"deleteQuestion", &WalkSheets::answerDelete},
                                           {"bulkDeleteConfirm", &WalkSheets::answerBulkDelete},
                                           {"renameConfirm", &WalkSheets::answerRename},
                                           {"timeToLivePopover", &WalkSheets::answerTimeToLive},
                                           {"historyBack", &WalkSheets::answerHistory}}) {
            if (shows(part)) {
                (this->*answer)();
                return true;
            }
        }
        return false;
    }

    void answerSave()
    {
        const QByteArray key = view().current().key();
        const QByteArray value = view().current().value();
        if (!soon([this] { return isOn("saveConfirm"); }, 2'000) || chance(15))
            return (void)press("saveCancel");
        if (chance(15))
            return (void)press("saveStage");
        if (rowsOf("diffRows").contains("‹changed›") && !says("diffChangedFields", "secret"))
            fail("a changed secret is not counted", key);
        if (isBroken(value) && stored.contains(key) && !isBroken(stored[key].value) &&
            !says("saveProblems", "Not valid JSON"))
            fail("broken JSON is saved without a word", key);
        if (says("saveProblems", "never expire"))
            mayLoseLease += key;
        count(!shows("saveCause") ? "save" : stored.contains(key) ? "overwrite" : "recreate");
        if (showsChange(key, value, rowsOf("diffRows"))) // otherwise the save must meet a conflict
            promised[key] = value;
        press("saveConfirm");
    }

    void answerResolve()
    {
        const QByteArray key = view().current().key();
        soon([this] { return says("resolveStatus", "unresolved"); }, 2'000);
        if (chance(25))
            return (void)press("resolveOverwrite");
        if (chance(5)) {
            forgivePending(key);
            return (void)press("resolveDiscard");
        }
        for (int turn = 0; turn < 5 && !says("resolveStatus", "No unresolved") && shows("resolveResult");
             ++turn)
            resolveOne();
        count("resolve");
        const Tokens result = tokensIn(rowsOf("resolveResult"));
        const bool isResolved = says("resolveStatus", "No unresolved") && m_hasResolved;
        m_hasResolved = false;
        if (chance(60) && press(chance(50) ? "resolveSave" : "resolveStage"))
            return;
        press("resolveBack");
        if (isResolved && tokensIn(view().current().value()) != result)
            fail("going back has lost the resolution", view().current().value());
    }

    /// Takes one side of the current conflict, or types into it.
    void resolveOne()
    {
        m_hasResolved = true;
        const int way = dice.bounded(3);
        if (way == 0)
            return (void)press("resolveMine");
        unwritten.forgive(rowsOf("resolveMineRows"));
        auto *const result = visible<QPlainTextEdit>("resolveResult");
        QTextCursor line = result->textCursor();
        line.select(QTextCursor::LineUnderCursor);
        if (way == 1 || !line.selectedText().contains(u':'))
            return (void)press("resolveTheirs");
        line.setPosition(line.selectionStart() + int(line.selectedText().indexOf(u':')) + 3);
        result->setTextCursor(line);
        QTest::keyClicks(result, QStringLiteral("_"));
        if (!says("resolveStatus", "No unresolved"))
            press("resolveNext");
    }

    void answerDelete()
    {
        soon([this] { return isOn("bulkDeleteConfirm"); }, 500);
        if (chance(40) ? press("bulkDeleteStage") && !shows("bulkDeleteConfirm") : false)
            return count("stage deletion");
        for (const auto &[key, one] : stored) {
            if (says("bulkDeleteTitle", key))
                promised[key] = std::nullopt;
        }
        chance(70) && press("bulkDeleteConfirm") ? count("delete") : (void)press("bulkDeleteCancel");
    }

    void answerBulkDelete()
    {
        soon([this] { return isOn("bulkDeleteStage"); }, 500);
        if (chance(40) && press("bulkDeleteStage"))
            return count("stage deletion");
        const QByteArray selected = view().currentTarget().bytes;
        for (const auto &[key, one] : stored) {
            if (key.startsWith(selected))
                promised[key] = std::nullopt;
        }
        if (shows("bulkDeleteTyped"))
            (void)w->type("bulkDeleteTyped", w->view->session().name().toUtf8());
        chance(50) && press("bulkDeleteConfirm") ? count("delete") : (void)press("bulkDeleteCancel");
    }

    void answerRename()
    {
        const QByteArray from = pasted.isEmpty() ? view().currentTarget().bytes : pasted;
        const QByteArray to = from.endsWith('/') ? QByteArray(from == "/w/" ? "/x/" : "/w/") : anyKey();
        const bool removesOld = !says("renameTitle", "Duplicate");
        (void)w->type("renameName", to);
        const bool isFree = from != to && !stored.contains(to);
        if (isFree &&
            soon([this] { return isOn("renameStage") && (isOn("renameConfirm") || shows("renameTyped")); },
                 700) &&
            chance(40) && press("renameStage"))
            return count("stage rename");
        for (const auto &[key, one] : stored) {
            if (!key.startsWith(from))
                continue;
            promised[to + key.mid(from.size())] = one.value;
            mayLoseLease += one.expires ? QByteArray() : to + key.mid(from.size());
            if (removesOld)
                promised[key] = std::nullopt;
        }
        if (shows("renameTyped"))
            (void)w->type("renameTyped", w->view->session().name().toUtf8());
        isRenaming = removesOld;
        if (isFree && press("renameConfirm"))
            return count("rename");
        QTest::keyClick(visible<QWidget>("renameName"), Qt::Key_Escape);
    }

    void answerTimeToLive()
    {
        if (auto *const stages = visible<QCheckBox>("timeToLiveStage"))
            stages->setChecked(chance(40));
        if (chance(30)) {
            mayLoseLease += view().current().key();
            press("timeToLiveRemove");
        } else if (isOn("timeToLiveText") && w->type("timeToLiveText", "1 h")) {
            press("timeToLiveSet");
        }
        count("TTL");
        settle();
        if (auto *const popover = visible<QWidget>("timeToLivePopover"))
            popover->close();
    }

    void answerHistory()
    {
        const QByteArray key = view().current().key();
        // A walk must restore once. Until it has, wait for an earlier version, and choose that.
        const bool isOwed = counts["restore"] == 0;
        const auto versions = [this] {
            const auto *const table = visible<QAbstractItemView>("historyTable");
            return table ? table->model()->rowCount() : 0;
        };
        const bool takesEarlier = isOwed && soon([&] { return versions() > 1; }, 2'000);
        if (auto *const table = visible<QAbstractItemView>("historyTable"); versions() > 0)
            table->setCurrentIndex(table->model()->index(takesEarlier ? 1 : dice.bounded(versions()), 0));
        settle();
        const char *const button = isOn("historyRevert") && chance(40) ? "historyRevert" : "historyRestore";
        if (soon([&] { return isOn(button); }, takesEarlier ? 2'000 : 80) && press(button)) {
            const bool hasChanges =
                soon([this] { return isOn("restoreStage") || says("restoreConfirm", "Continue"); },
                     takesEarlier ? 2'000 : 300);
            if (hasChanges && (isOwed || chance(80)) &&
                press(shows("restoreStage") ? "restoreStage" : "restoreConfirm")) {
                count("restore");
                owedLeases -= key; // the version has the lease that it had then
                mayLoseLease += key;
            }
            press("restoreCancel");
        }
        press("historyBack");
    }

    bool m_hasResolved = false;
};

} // namespace etcdscope::walk
