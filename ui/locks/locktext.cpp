// SPDX-License-Identifier: Apache-2.0
#include "ui/locks/locktext.h"

#include "core/base/printable.h"
#include "core/coordination/lockboard.h"
#include "ui/widgets/format.h"
#include "ui/workspace/errortext.h"

#include <QCoreApplication>

namespace etcdscope {

namespace {

struct LockText
{
    Q_DECLARE_TR_FUNCTIONS(LockText)

public:
    static QString lock(LockWord word)
    {
        switch (word) {
        case LockWord::Tab:
        case LockWord::Group:
        case LockWord::Names:
            return tr("Locks");
        case LockWord::Holder:
            return tr("Holder");
        case LockWord::Waiting:
            return tr("Waiting");
        case LockWord::Queue:
            return tr("Holder and waiting clients");
        case LockWord::NothingTitle:
            return tr("No v2 locks below %1");
        case LockWord::NothingText:
            return tr("Locks from python-etcd and aio-etcd appear here. Locks of the v3 API (etcdctl lock) "
                      "are not shown.");
        case LockWord::ChooseTitle:
            return tr("No lock selected");
        case LockWord::ChooseText:
            return tr("Select a lock to see who holds it and who waits.");
        case LockWord::Acquire:
            return tr("&Acquire…");
        case LockWord::Renew:
            return tr("Renew &Now");
        case LockWord::Release:
            return tr("Re&lease");
        case LockWord::Break:
            return tr("&Break…");
        case LockWord::Refresh:
            return tr("Reload Loc&ks");
        case LockWord::AcquireTitle:
            return tr("Acquire a lock");
        case LockWord::AcquireButton:
            return tr("Acquire");
        case LockWord::NameLabel:
            return tr("&Name of the lock");
        case LockWord::Note:
            return {};
        }
        return {};
    }

    static QString election(LockWord word)
    {
        switch (word) {
        case LockWord::Tab:
        case LockWord::Group:
        case LockWord::Names:
            return tr("Elections");
        case LockWord::Holder:
            return tr("Leader");
        case LockWord::Waiting:
            return tr("Candidates waiting");
        case LockWord::Queue:
            return tr("Leader and other candidates");
        case LockWord::NothingTitle:
            return tr("No v2 elections below %1");
        case LockWord::NothingText:
            return tr("There are no candidates. Elections of the v3 API (etcdctl elect) are not shown.");
        case LockWord::ChooseTitle:
            return tr("No election selected");
        case LockWord::ChooseText:
            return tr("Select an election to see the leader and the other candidates.");
        case LockWord::Acquire:
            return tr("&Stand for Election…");
        case LockWord::Renew:
            return tr("Renew &Now");
        case LockWord::Release:
            return tr("&Withdraw");
        case LockWord::Break:
            return tr("&Remove Candidate…");
        case LockWord::Refresh:
            return tr("Reload &Elections");
        case LockWord::AcquireTitle:
            return tr("Stand for election");
        case LockWord::AcquireButton:
            return tr("Stand");
        case LockWord::NameLabel:
            return tr("&Name of the election");
        case LockWord::Note:
            return tr("Only programs that keep their candidates below /_elections take part. The value of "
                      "each key is the candidate's name. The old module /mod/v2/leader no longer exists: "
                      "client libraries raise NotImplementedError for it.");
        }
        return {};
    }

    static QString queue(LockKind kind, const LockQueue &queue)
    {
        const bool isLock = kind == LockKind::Lock;
        if (queue.contenders.empty())
            return isLock ? tr("Not held.") : tr("No leader.");
        const QString holder = tokenText(queue.contenders.front());
        const int waiting = int(queue.contenders.size()) - 1;
        const QString first = (isLock ? tr("Held by %1.") : tr("%1 leads.")).arg(holder);
        const QString second = waiting == 0 ? (isLock ? tr("Nobody waits.") : tr("No other candidates."))
                               : isLock     ? tr("%n waiting.", nullptr, waiting)
                                            : tr("%n other candidate(s).", nullptr, waiting);
        return first + QLatin1Char(' ') + second;
    }

    static QString claim(LockKind kind, const LockClaim &claim)
    {
        const bool isLock = kind == LockKind::Lock;
        QString text;
        if (claim.state() == LockClaim::State::Held)
            text =
                isLock ? tr("This session holds the lock.") : tr("This session's candidate is the leader.");
        else if (claim.state() == LockClaim::State::Waiting && claim.key().isEmpty())
            text = isLock ? tr("This session is requesting the lock…")
                          : tr("This session's candidate is joining…");
        else if (claim.state() == LockClaim::State::Waiting)
            text = tr("This session is waiting, %n ahead.", nullptr, claim.ahead());
        else
            return {};
        if (claim.isReleasing())
            text = isLock ? tr("This session is releasing the lock…")
                          : tr("This session's candidate is withdrawing…");
        if (!claim.error())
            return text;
        const QString what = errorText(*claim.error());
        const QString end = claim.timeToLive() && !claim.isReleasing()
                                ? tr("It ends when its TTL runs out, unless renewing works again.")
                                : tr("Retrying…");
        return QStringLiteral("%1 %2 %3").arg(text, what, end);
    }

    static QString end(LockKind kind, const LockClaim &claim)
    {
        const bool isLock = kind == LockKind::Lock;
        const QString name = printable(claim.name());
        switch (claim.state()) {
        case LockClaim::State::Lost:
            if (claim.error())
                return (isLock ? tr("The lock “%1” was lost because it could not be renewed in time. %2")
                               : tr("The candidate in “%1” was lost because it could not be renewed in time. "
                                    "%2"))
                    .arg(name, errorText(*claim.error()));
            return (isLock ? tr("The lock “%1” was lost. It expired, or somebody broke it.")
                           : tr("The candidate in “%1” was lost. It expired, or somebody removed it."))
                .arg(name);
        case LockClaim::State::Failed: {
            const Error error = claim.error().value_or(Error());
            if (!error.mayHaveHappened())
                return (isLock ? tr("The lock “%1” could not be acquired. %2")
                               : tr("The candidate could not join “%1”. %2"))
                    .arg(name, errorText(error));
            return (isLock ? tr("The cluster did not answer, so the lock “%1” may have been requested. If it "
                                "appears in the list, break it there. %2")
                           : tr("The cluster did not answer, so the candidate may have joined “%1”. If it "
                                "appears in the list, remove it there. %2"))
                .arg(name, errorText(error));
        }
        case LockClaim::State::Released:
            if (claim.error())
                return tr("Gave up waiting for “%1”.").arg(name);
            return (isLock ? tr("Released “%1”.") : tr("Withdrew from “%1”.")).arg(name);
        case LockClaim::State::Waiting:
        case LockClaim::State::Held:
            break;
        }
        return {};
    }

    static QString left(const LockBoard &board, const Contender &contender)
    {
        const std::optional<qint64> left = board.timeLeft(contender);
        if (!left)
            return tr("until released");
        // Whole seconds: it ticks once in one.
        return *left == 0 ? tr("expired")
                          : formatDuration(std::chrono::milliseconds((*left + 999) / 1'000 * 1'000));
    }
};

} // namespace

QString lockWord(LockKind kind, LockWord word)
{
    return kind == LockKind::Lock ? LockText::lock(word) : LockText::election(word);
}

QString timeLeftText(const LockBoard &board, const Contender &contender)
{
    return LockText::left(board, contender);
}

QString tokenText(const Contender &contender)
{
    return printable(contender.token);
}

QString queueText(LockKind kind, const LockQueue &queue)
{
    return LockText::queue(kind, queue);
}

QString claimText(LockKind kind, const LockClaim &claim)
{
    return LockText::claim(kind, claim);
}

QString endText(LockKind kind, const LockClaim &claim)
{
    return LockText::end(kind, claim);
}

} // namespace etcdscope
