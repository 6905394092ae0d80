// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/datadir/keytrail.h"
#include "ui/datadir/requestrows.h"
#include "ui/datadir/statuspanel.h"
#include "ui/widgets/cutlabel.h"
#include "ui/widgets/listcell.h"

#include <QCoreApplication>

#include <optional>

namespace etcdscope {

/// A value of a key that a request touches, and how far it can be trusted.
struct FoundValue
{
    /// That of a deletion is always the former value.
    [[nodiscard]] static FoundValue of(const MemberFiles &files, qsizetype row, const RowKeys::Key &key,
                                       bool wantsFormer);

    std::optional<QByteArray> value = {};
    bool isFormer = false;
    bool isCertain = false;
    bool isUnread = false; ///< it exists, but keysOfRow() left it out
    bool hasLease = false;
};

/// What the list of requests and its pane say. All texts are plain. Any thread may ask.
class RequestPaneText final
{
    Q_DECLARE_TR_FUNCTIONS(RequestPaneText)

public:
    [[nodiscard]] static bool mayChangeKeys(LoggedRequest::Kind kind);

    /// A head or a fault, as its row shows it.
    [[nodiscard]] static ListCell markCell(const MemberFiles &files, const RequestRows::Mark &mark);
    /// The same at length. It has no bytes of a request.
    [[nodiscard]] static QString markDetails(const MemberFiles &files, const RequestRows::Mark &mark);

    /// "alice deleted", which the key follows. It says "asked to" unless the files prove that it happened.
    [[nodiscard]] static QString title(const LoggedRequest &request, RequestStatus status,
                                       const RequestOutcome &outcome);
    /// The link of a fact is a revision.
    [[nodiscard]] static QList<Fact> facts(const MemberFiles &files, qsizetype row,
                                           const RequestOutcome &outcome);
    /// Whether the request happened. Empty if it simply did.
    [[nodiscard]] static QString doubt(const LoggedRequest &request, RequestStatus status,
                                       const RequestOutcome &outcome);
    /// The conditions of a transaction, one in a line, and the branch that it took.
    [[nodiscard]] static QString conditions(const LoggedRequest &request, const RequestOutcome &outcome);

    /// "put", "else: delete".
    [[nodiscard]] static QString change(const KeyTouch &touch);
    /// What became of the key, or what is known of its value, in a few words.
    [[nodiscard]] static ListCell keyStatus(const RowKeys::Key &key, const FoundValue &found);
    /// The link of the banner is the entry FormerValue::row.
    [[nodiscard]] static StatusPanel::Content banner(const RowKeys::Key &key, const FoundValue &found);

private:
    [[nodiscard]] static QString comparison(const LoggedRequest::Comparison &one);
    [[nodiscard]] static QString fate(KeyTouch::Fate fate);
    [[nodiscard]] static QString formerNote(const FormerValue &former, bool isCertain);
};

} // namespace etcdscope
