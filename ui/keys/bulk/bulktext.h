// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/edit/writes/bulk/bulkrunner.h"
#include "ui/keys/tree/selectedkeys.h"
#include "ui/widgets/editor/rowtextview.h"

#include <QString>

namespace etcdscope {

/// "1,204 keys", "5 keys and 2 directories".
[[nodiscard]] QString planText(const BulkPlan &plan);
/// "3 Keys", for a button.
[[nodiscard]] QString keysButtonText(qint64 keys);
/// "5 Keys and 2 Directories", for a button.
[[nodiscard]] QString planButtonText(const BulkPlan &plan);
/// "/app/", or "3 rows".
[[nodiscard]] QString nameOf(const SelectedKeys &selection);
/// Which keys below the selected rows are left alone because the session does not show them; else empty.
[[nodiscard]] QString limitText(const SelectedKeys &selection);
/// Which similar names a selected folder does not include; empty for any other selection.
[[nodiscard]] QString boundaryText(const SelectedKeys &selection);
/// What a user has to know who deletes a key that he may not read.
[[nodiscard]] QString unreadText();
/// What is being done, or was, to how many keys.
[[nodiscard]] QString runTitle(const BulkRun &run);
/// How far it is, or how it ended. For a run that isAllDone(), it has only what runTitle() does not say.
[[nodiscard]] QString runText(const BulkRun &run);
[[nodiscard]] bool isAllDone(const BulkRun &run);
/// What another operation means for one that is to start; empty when there is none to care about.
[[nodiscard]] QString otherRunText(const BulkRunner &runner);
/// Above the keys that were not done for one reason.
[[nodiscard]] QString reasonText(BulkRun::Outcome outcome);

constexpr int sampleSize = 20; ///< keys shown before anything is done

} // namespace etcdscope
