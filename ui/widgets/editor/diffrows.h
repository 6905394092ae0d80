// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/values/content/compare/difference.h"
#include "ui/widgets/editor/rowtextview.h"

#include <QHash>
#include <QList>
#include <QSet>

namespace etcdscope {

/// The unchanged lines that a diff does not fold away. They are lines of the right side, counted from 0.
struct ShownLines
{
    QHash<qsizetype, QString> notes = {}; ///< see TextRow::note
    QSet<qsizetype> unfolded = {};        ///< see TextRow::foldedLine

    bool operator==(const ShownLines &) const = default;
};

/// Returns the rows of a unified diff. Each line begins with '-', '+' or a space, and the changed part of a
/// line is marked. Very long lines are cut around the change. A heading stands for unchanged lines beyond
/// `context`; with `shown`, it can be unfolded. If there are more than `mostRows`, a last row says so. A
/// binary difference is shown as hex around the changed part. May be called on any thread.
[[nodiscard]] QList<TextRow> unifiedRows(const Difference &difference, qsizetype context = 3,
                                         qsizetype mostRows = 5000, const ShownLines *shown = nullptr);

} // namespace etcdscope
