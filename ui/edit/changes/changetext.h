// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/edit/writes/journal.h"
#include "core/edit/writes/stage/stageapply.h"
#include "core/values/content/compare/changeline.h"
#include "core/values/preferences/formatrules.h"
#include "ui/edit/review/reviewitem.h"

#include <QCoreApplication>

namespace etcdscope {

/// Staged changes and the runs of the journal in words.
struct ChangeText
{
    Q_DECLARE_TR_FUNCTIONS(ChangeText)

public:
    /// "Deleted 26 keys in /config/promo/".
    [[nodiscard]] static QString title(const JournalRun &run, const Journal &journal, char separator);
    /// What the user did, in a word for the Edit menu: "Rename". For an undo, it names the first run of its
    /// chain.
    [[nodiscard]] static QString commandName(const JournalRun &run, const Journal &journal);
    /// False for the undo of an undo, and so on.
    [[nodiscard]] static bool isUndo(const JournalRun &run, const Journal &journal);
    /// "3 created, 1 deleted · undone at revision 47,120".
    [[nodiscard]] static QString detail(const JournalRun &run, const StoreFeatures &features,
                                        const FormatRules &rules);
    /// "3 older changes were forgotten to make room".
    [[nodiscard]] static QString displaced(const JournalRun &run);
    /// "port: 8080 → 8081" if `line` names a field; otherwise "1 line", "new, 96 B", "deleted".
    [[nodiscard]] static QString effect(const ReviewItem &item, const ChangeLine &line);
    /// What others did to the key of an overtaken change, as a sentence.
    [[nodiscard]] static QString conflict(const StagedChange &change, const StoreFeatures &features);
    [[nodiscard]] static QString report(const StageApply::Report &report, const Stage &stage,
                                        const StoreFeatures &features);

    /// For StageCheck::foundDeleted().
    [[nodiscard]] static QString alreadyDeleted(qint64 keys);

    /// The item has keys, values and note, but no acts.
    [[nodiscard]] static ReviewItem item(const JournalRun &run, qsizetype entry);

private:
    [[nodiscard]] static QString outcome(const StageApply::Report &report, const Stage &stage,
                                         const StoreFeatures &features);
};

} // namespace etcdscope
