// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/async/stoptoken.h"
#include "core/values/content/encoding.h"
#include "ui/edit/values/diff/changesummary.h"
#include "ui/widgets/editor/diffrows.h"
#include "ui/widgets/editor/rowtextview.h"

#include <QCoreApplication>
#include <QList>

#include <optional>

namespace etcdscope {

/// The difference of one key, ready to be shown in a DiffView.
struct ReviewRows
{
    Q_DECLARE_TR_FUNCTIONS(ReviewRows)

public:
    struct Source
    {
        QByteArray before = {};
        QByteArray after = {};
        std::optional<QByteArray> theirs = {}; ///< a newer value in the cluster; its diff is shown below
        bool isSideBySide = false;
        Encoding encoding = {};
        bool showsSecret = false;
        ShownLines lines = {}; ///< lines of `after` that have a note or were unfolded
        qsizetype context = 3;
        qsizetype maxRows = 5'000;

        bool operator==(const Source &) const = default;
    };

    ChangeSummary summary;
    QList<TextRow> left;
    QList<TextRow> right;             ///< as many as `left` if side by side, otherwise none
    std::optional<QByteArray> merged; ///< `after` merged with `theirs`; empty = a conflict, or no `theirs`
    bool hasSecret = false;
    qsizetype changedSecrets = 0;

    /// Once `stop` is set, the call ends after its current step, and the result is useless.
    [[nodiscard]] static ReviewRows of(const Source &source, const StopToken &stop = {});
    /// Turns the unified diff in `left` into a side-by-side diff in `left` and `right`.
    void splitSides();

private:
    void addConcurrentChangeDiff(const Source &source, const QByteArray &theirs);
};

} // namespace etcdscope
