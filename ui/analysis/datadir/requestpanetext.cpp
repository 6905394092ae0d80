// SPDX-License-Identifier: Apache-2.0
#include "ui/analysis/datadir/requestpanetext.h"

#include "core/analysis/datadir/memberfiles.h"
#include "ui/analysis/datadir/membercards.h"
#include "ui/text/datadir/membertext.h"
#include "ui/text/datadir/requesttext.h"
#include "ui/text/format.h"
#include "ui/text/keytext.h"
#include "ui/text/revisiontext.h"

#include <QStringList>

#include <algorithm>
#include <array>

namespace etcdscope {

namespace {

bool isAgreedStatus(RequestStatus status)
{
    return status == RequestStatus::Applied || status == RequestStatus::Agreed;
}

bool isAgreedRow(const MemberFiles &files, qsizetype row)
{
    return isAgreedStatus(files.statusOf(files.log->at(row)));
}

} // namespace

FoundValue FoundValue::of(const MemberFiles &files, qsizetype row, const RowKeys::Key &key, bool wantsFormer)
{
    const KeyTouch &touch = key.touch;
    const FormerValue &former = key.former;
    const bool isFormer = wantsFormer || touch.isDelete;
    const bool isWritten = touch.fate == KeyTouch::Fate::Done && isAgreedRow(files, row);
    if (!isFormer && !touch.keepsValue)
        return {.value = touch.value, .isCertain = isWritten, .hasLease = touch.lease != 0};
    const bool exists =
        former.source == FormerValue::Source::Database || former.source == FormerValue::Source::Log;
    const bool isFormerCertain =
        former.doubt == FormerValue::Doubt::None && (!former.row || isAgreedRow(files, *former.row));
    return {.value = former.value,
            .isFormer = isFormer,
            .isCertain = isFormerCertain && (isFormer || isWritten),
            .isUnread = exists && !former.value,
            .hasLease = (isFormer ? former.lease : touch.lease) != 0};
}

bool RequestPaneText::mayChangeKeys(LoggedRequest::Kind kind)
{
    using Kind = LoggedRequest::Kind;
    return kind == Kind::Put || kind == Kind::Delete || kind == Kind::Txn || kind == Kind::RevokeLease ||
           kind == Kind::Unknown;
}

ListCell RequestPaneText::markCell(const MemberFiles &files, const RequestRows::Mark &mark)
{
    if (mark.head == RequestStatus::Applied)
        return {.text = tr("In the database"), .second = tr("committed and applied"), .isBold = true};
    if (mark.head == RequestStatus::Agreed)
        return {.text = tr("Only in the WAL"),
                .second = tr("committed, not yet in the database"),
                .isBold = true};
    if (mark.head)
        return {.text = tr("Possibly uncommitted"),
                .second = tr("these requests may or may not have taken effect"),
                .isBold = true};

    const RaftLogFault &fault = files.log->facts().faults[mark.fault];
    ListCell cell{.text = tr("Damaged."), .tone = Tone::Error, .glyph = Glyph::Error, .isBold = true};
    switch (fault.kind) {
    case RaftLogFault::Kind::TornTail:
        cell.text = tr("Torn.");
        cell.second = tr("The last record was only partly written.");
        cell.tone = Tone::Warning;
        cell.glyph = Glyph::Warning;
        break;
    case RaftLogFault::Kind::WrongChecksum:
        cell.second = tr("Checksum mismatch in a record.");
        break;
    case RaftLogFault::Kind::Malformed:
        cell.second = tr("These bytes are not a valid WAL record.");
        break;
    case RaftLogFault::Kind::CutShort:
        cell.second = tr("A WAL segment is truncated here.");
        break;
    case RaftLogFault::Kind::MissingSegment:
        cell.text = tr("Missing.");
        cell.second = tr("A WAL segment is missing here.");
        break;
    case RaftLogFault::Kind::MissingEntries:
        cell.text = tr("Missing.");
        cell.second = tr("Entries are missing here.");
        break;
    case RaftLogFault::Kind::OtherMember:
        cell.second = tr("The next segment belongs to another member.");
        break;
    case RaftLogFault::Kind::Unreadable:
        cell.text = tr("Missing.");
        cell.second = tr("A WAL segment cannot be read.");
        break;
    }
    return cell;
}

QString RequestPaneText::markDetails(const MemberFiles &files, const RequestRows::Mark &mark)
{
    if (mark.head == RequestStatus::Applied)
        return tr("The requests below this line are applied to the database.");
    if (mark.head == RequestStatus::Agreed)
        return tr("The requests below this line are committed, but not yet in this member's database. This "
                  "tab includes them, as etcd does at its start.");
    if (mark.head)
        return tr("These files do not show whether the requests below this line were committed. They may "
                  "have been acknowledged to clients.");

    const RaftLogFault &fault = files.log->facts().faults[mark.fault];
    QStringList lines{MemberFaultText::of({.log = fault}, files).detail};
    for (size_t i = 0; i < std::min<size_t>(fault.zeros.size(), 5); ++i)
        lines += tr("There are %1 of zeros at offset %2.")
                     .arg(formatSize(fault.zeros[i].bytes), formatNumber(fault.zeros[i].offset));
    if (fault.damagedBytes > 0)
        lines += tr("The damaged bytes are not shown, because they could be those of a password.");
    return lines.join(QLatin1String("\n\n"));
}

QString RequestPaneText::title(const LoggedRequest &request, RequestStatus status,
                               const RequestOutcome &outcome)
{
    if (request.user.isEmpty())
        return requestKindText(request);
    const QString user = shortName(request.user);
    const bool isDone = isAgreedStatus(status) && outcome.effect == RequestOutcome::Effect::Changed;
    if (request.kind == LoggedRequest::Kind::Put)
        return (isDone ? tr("%1 wrote") : tr("%1 asked to write")).arg(user);
    if (request.kind == LoggedRequest::Kind::Delete)
        return (isDone ? tr("%1 deleted") : tr("%1 asked to delete")).arg(user);
    return tr("%1: %2").arg(user, requestKindText(request));
}

QList<Fact> RequestPaneText::facts(const MemberFiles &files, qsizetype row, const RequestOutcome &outcome)
{
    const RaftLog::Entry entry = files.log->at(row);
    QList<Fact> facts{{tr("entry %1"), formatNumber(entry.index)}, {tr("term %1"), formatNumber(entry.term)}};
    const auto add = [&](const QString &words, qint64 revision) {
        facts += Fact{words, revisionText(revision), canShowRevision(files, revision) ? revision : 0};
    };
    // Show no revision unless the request is committed: otherwise another request may have got it.
    if (!isAgreedRow(files, row))
        return facts;
    if (outcome.revision > 0)
        add(tr("at %1"), outcome.revision);
    else if (outcome.revisionBefore > 0 && outcome.revisionAfter > 0)
        facts += Fact{tr("between %1"),
                      tr("revision %1 and revision %2")
                          .arg(formatNumber(outcome.revisionBefore), formatNumber(outcome.revisionAfter))};
    else if (outcome.revisionBefore > 0)
        add(tr("after %1"), outcome.revisionBefore);
    else if (outcome.revisionAfter > 0)
        add(tr("before %1"), outcome.revisionAfter);
    return facts;
}

QString RequestPaneText::outcomeCaveat(const LoggedRequest &request, RequestStatus status,
                                       const RequestOutcome &outcome)
{
    if (status == RequestStatus::Overwritten)
        return tr("A later leader overwrote this request, so it was never applied.");
    QStringList sentences;
    if (request.kind == LoggedRequest::Kind::RevokeLease &&
        (request.user.isEmpty() || request.user == "root"))
        sentences += tr("The lease may have expired: etcd logs that as the same request.");
    if (status == RequestStatus::NotKnown)
        sentences += tr("It is not known whether this request was committed.");
    if (outcome.effect == RequestOutcome::Effect::Refused)
        sentences += tr("etcd refuses this request, so it changes nothing.");
    else if (mayChangeKeys(request.kind) && outcome.effect == RequestOutcome::Effect::Unknown)
        sentences += tr("The WAL has only the request, and etcd may have refused it.");
    else if (mayChangeKeys(request.kind) && outcome.effect == RequestOutcome::Effect::NoChange)
        sentences += tr("This request changes no key.");
    return sentences.join(u' ');
}

QString RequestPaneText::comparison(const LoggedRequest::Comparison &one)
{
    using Target = LoggedRequest::Comparison::Target;
    static constexpr std::array<char16_t, 4> signs{u'=', u'>', u'<', u'≠'};
    const QChar sign(signs[size_t(one.test) % signs.size()]);
    const QString key = one.rangeEnd.isEmpty()
                            ? shortName(one.key)
                            : tr("%1 up to %2").arg(shortName(one.key), shortName(one.rangeEnd));
    const QString number = formatNumber(one.number);
    switch (one.target) {
    case Target::Version:
        return tr("version of %1 %2 %3").arg(key, sign, number);
    case Target::Created:
        return tr("create revision of %1 %2 %3").arg(key, sign, number);
    case Target::Modified:
        return tr("mod revision of %1 %2 %3").arg(key, sign, number);
    case Target::Lease:
        return tr("lease of %1 %2 %3").arg(key, sign, QString::number(quint64(one.number), 16));
    case Target::Value:
        break;
    }
    // Show only the size, because the value may be a Secret.
    return tr("value of %1 %2 a value of %3").arg(key, sign, formatSize(one.value.size()));
}

QString RequestPaneText::conditions(const LoggedRequest &request, const RequestOutcome &outcome)
{
    constexpr size_t maxShown = 4;
    if (request.kind != LoggedRequest::Kind::Txn)
        return {};
    const LoggedRequest::Step &step = request.step;
    QStringList lines;
    for (size_t i = 0; i < std::min(step.comparisons.size(), maxShown); ++i)
        lines += (i == 0 ? tr("If %1") : tr("and %1")).arg(comparison(step.comparisons[i]));
    if (step.comparisons.size() > maxShown)
        lines += tr("and %Ln more condition(s)", nullptr, int(step.comparisons.size() - maxShown));
    if (step.comparisons.empty())
        lines += tr("It has no conditions.");
    else if (outcome.branch == RequestOutcome::Branch::Success)
        lines += tr("The conditions were met, so the “then” branch ran.");
    else if (outcome.branch == RequestOutcome::Branch::Failure)
        lines += tr("A condition was not met, so the “else” branch ran.");
    else
        lines += tr("It is not known which branch ran.");
    const auto isTxn = [](const LoggedRequest::Step &inner) {
        return inner.kind == LoggedRequest::Kind::Txn;
    };
    if (std::ranges::any_of(step.success, isTxn) || std::ranges::any_of(step.failure, isTxn))
        lines += tr("It contains nested transactions with their own conditions.");
    return lines.join(u'\n');
}

QString RequestPaneText::operationText(const KeyTouch &touch)
{
    QString verb = touch.isDelete ? tr("delete") : tr("put");
    if (touch.branch == RequestOutcome::Branch::Unknown)
        return verb;
    return (touch.branch == RequestOutcome::Branch::Success ? tr("then: %1") : tr("else: %1")).arg(verb);
}

QString RequestPaneText::uncertaintyReason(KeyTouch::Fate fate)
{
    switch (fate) {
    // The write succeeds if applied. But it may be uncommitted, or keep an uncertain value.
    case KeyTouch::Fate::Done:
        return tr("The request, or the value that it keeps, is not certain.");
    case KeyTouch::Fate::MayBeRefused:
        return tr("etcd may have refused the request.");
    case KeyTouch::Fate::BranchUnknown:
        return tr("The transaction may have taken the other branch.");
    case KeyTouch::Fate::OtherBranch:
        return tr("The transaction took the other branch.");
    case KeyTouch::Fate::Refused:
        return tr("etcd refused the request.");
    case KeyTouch::Fate::NoChange:
        return tr("The request changed nothing.");
    case KeyTouch::Fate::Overwritten:
        break;
    }
    return tr("A later leader overwrote the request.");
}

ListCell RequestPaneText::keyStatus(const RowKeys::Key &key, const FoundValue &found)
{
    if (!key.touch.mayHaveTakenEffect())
        return {.text = tr("not applied"), .toolTip = uncertaintyReason(key.touch.fate), .tone = Tone::Muted};
    if (found.isUnread)
        return {.text = tr("select to load"), .tone = Tone::Muted};
    if (!found.value)
        return {.text = key.former.source == FormerValue::Source::Absent ? tr("no previous value")
                                                                         : tr("older than this WAL"),
                .tone = Tone::Muted};
    return found.isCertain ? ListCell{.text = tr("value found"), .tone = Tone::Good}
                           : ListCell{.text = tr("value uncertain"), .tone = Tone::Warning};
}

QString RequestPaneText::previousValueNote(const FormerValue &former, bool isCertain)
{
    switch (former.doubt) {
    case FormerValue::Doubt::MayBeRefused:
        return tr("etcd may have refused that request, or a later one for this key.");
    case FormerValue::Doubt::BranchUnknown:
        return tr("A transaction names this key, and it is not known which branch ran.");
    case FormerValue::Doubt::Damage:
        return tr("The database is damaged, so a later change may be lost.");
    case FormerValue::Doubt::GapInLog:
        return tr("Entries are missing from the WAL, so a later change may be lost.");
    case FormerValue::Doubt::None:
        break;
    }
    if (!isCertain)
        return tr("It is not known whether that request was committed.");
    if (former.source == FormerValue::Source::Log)
        return tr("It is only in the WAL: the database does not have it.");
    return {};
}

StatusPanel::Content RequestPaneText::valueCertaintyBanner(const RowKeys::Key &key, const FoundValue &found)
{
    const FormerValue &former = key.former;
    StatusPanel::Content content{.glyph = found.isCertain ? Glyph::Check : Glyph::Warning,
                                 .tone = found.isCertain ? Tone::Good : Tone::Warning};
    if (!found.isFormer) {
        content.title = found.isCertain ? tr("This value was written.")
                        : key.touch.mayHaveTakenEffect()
                            ? tr("It is uncertain whether this value was written.")
                            : tr("This value was not written.");
        content.sentence = key.touch.keepsValue ? tr("The request keeps the previous value.") : QString();
        content.note = found.isCertain ? QString() : uncertaintyReason(key.touch.fate);
        return content;
    }
    if (former.source == FormerValue::Source::OlderThanLog)
        return {.title = tr("Its previous value is older than this WAL."),
                .note = tr("The database does not have it either. The key may also not have existed.")};

    const bool isAbsent = former.source == FormerValue::Source::Absent;
    content.note = previousValueNote(former, found.isCertain);
    if (isAbsent && found.isCertain)
        content = {.title = tr("The key did not exist before.")};
    else if (isAbsent)
        content.title = tr("The key may not have existed before.");
    else
        content.title =
            found.isCertain ? tr("Its previous value was found.") : tr("Its previous value is uncertain.");
    if (former.row) {
        content.link = tr("entry %1").arg(formatNumber(former.index));
        if (former.user.isEmpty()) {
            content.sentence = (!found.isCertain ? tr("Requested in %1.")
                                : isAbsent       ? tr("Deleted in %1.")
                                                 : tr("Written in %1."))
                                   .arg(content.link);
        } else {
            content.sentence = (!found.isCertain ? tr("Requested by %1 in %2.")
                                : isAbsent       ? tr("Deleted by %1 in %2.")
                                                 : tr("Written by %1 in %2."))
                                   .arg(shortName(former.user), content.link);
        }
    } else if (!isAbsent && former.revision > 0) {
        content.sentence = tr("Written at revision %1.").arg(formatNumber(former.revision));
    }
    return content;
}

} // namespace etcdscope
