// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/analysis/datadir/keytrail.h"
#include "ui/analysis/datadir/requestrows.h"
#include "ui/analysis/datadir/statuspanel.h"
#include "ui/widgets/cutlabel.h"
#include "ui/widgets/lists/listcell.h"

#include <QCoreApplication>

#include <optional>

namespace etcdscope {

/// A value of a key that a request touches, and how far it can be trusted.
struct FoundValue
{
    /// Returns the written value, or the previous one if `wantsFormer` is set or the request deletes the key.
    [[nodiscard]] static FoundValue of(const MemberFiles &files, qsizetype row, const RowKeys::Key &key,
                                       bool wantsFormer);

    std::optional<QByteArray> value = {};
    bool isFormer = false;
    bool isCertain = false;
    bool isUnread = false; ///< the value exists, but keysOfRow() skipped it to save memory
    bool hasLease = false;
};

/// The plain texts for RequestList and RequestPane. The functions run on any thread.
class RequestPaneText final
{
    Q_DECLARE_TR_FUNCTIONS(RequestPaneText)

public:
    [[nodiscard]] static bool mayChangeKeys(LoggedRequest::Kind kind);

    /// The list cell for a mark: a section heading, or a fault in the WAL.
    [[nodiscard]] static ListCell markCell(const MemberFiles &files, const RequestRows::Mark &mark);
    /// A longer explanation of a section heading or WAL fault. It never quotes bytes of the WAL.
    [[nodiscard]] static QString markDetails(const MemberFiles &files, const RequestRows::Mark &mark);

    /// The text before the key: "alice deleted", or "alice asked to delete" if the result is not proven.
    [[nodiscard]] static QString title(const LoggedRequest &request, RequestStatus status,
                                       const RequestOutcome &outcome);
    /// The request's index, term and revision. Fact::link is the revision, if the tab can show it.
    [[nodiscard]] static QList<Fact> facts(const MemberFiles &files, qsizetype row,
                                           const RequestOutcome &outcome);
    /// Explains why the request had no effect, or may have had none. Empty if there is nothing to explain.
    [[nodiscard]] static QString outcomeCaveat(const LoggedRequest &request, RequestStatus status,
                                               const RequestOutcome &outcome);
    /// The conditions of a transaction, one in a line, and the branch that it took.
    [[nodiscard]] static QString conditions(const LoggedRequest &request, const RequestOutcome &outcome);

    /// "put" or "delete". In a transaction, the branch comes first: "else: delete".
    [[nodiscard]] static QString operationText(const KeyTouch &touch);
    /// A few words for the Status column: "not applied", "value found", "value uncertain".
    [[nodiscard]] static ListCell keyStatus(const RowKeys::Key &key, const FoundValue &found);
    /// Says how certain the shown value is. The link leads to the WAL entry FormerValue::row.
    [[nodiscard]] static StatusPanel::Content valueCertaintyBanner(const RowKeys::Key &key,
                                                                   const FoundValue &found);

private:
    [[nodiscard]] static QString comparison(const LoggedRequest::Comparison &one);
    [[nodiscard]] static QString uncertaintyReason(KeyTouch::Fate fate);
    [[nodiscard]] static QString previousValueNote(const FormerValue &former, bool isCertain);
};

} // namespace etcdscope
