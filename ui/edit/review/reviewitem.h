// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/values/content/encoding.h"
#include "ui/text/unifiedtext.h"
#include "ui/widgets/lists/listcell.h"

#include <QHash>
#include <QList>

#include <functional>
#include <optional>

namespace etcdscope {

/// The change of one key, as a ReviewPage shows it. All texts are translated plain text.
struct ReviewItem
{
    struct Act
    {
        QString text = {};     ///< empty = there is no such act
        const char *name = ""; ///< the object name of its button
        std::function<void()> run = {};
    };

    QByteArray key = {};
    QByteArray newName = {};               ///< empty = the key is not renamed
    std::optional<QByteArray> before = {}; ///< empty = the key did not exist
    std::optional<QByteArray> after = {};  ///< empty = the key is deleted
    bool isBeforeKnown = true;             ///< if not, the sign of the change is "?"
    QString note = {};                     ///< stands in the head
    QString readableKey = {};              ///< stands before the bytes of the key: "slot 2 · 300"
    Encoding encoding = {};                ///< of the values
    Act headAct = {};
    /// Short remarks, such as "kept", by the line of `after`, counted from 0. Each stands at the right of its
    /// line, which is never folded away.
    QHash<qsizetype, QString> lineNotes = {};

    QString alert = {}; ///< what the person has to settle; empty = nothing
    QList<Act> remedies = {};
    std::optional<QByteArray> theirs = {}; ///< what others have made of `before`
    /// Offered if their change and this one are in different lines or members. Gets the value with both.
    std::function<void(const QByteArray &)> takeBoth = {};

    /// The key with the sign of its change: "/shop/promo → campaign" for a renaming.
    [[nodiscard]] ListCell title() const;
    /// For Copy Diff.
    [[nodiscard]] ComparedValues values() const;
};

} // namespace etcdscope
