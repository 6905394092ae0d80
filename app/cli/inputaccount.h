// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "app/cli/console.h"

#include <QCommandLineOption>
#include <QCoreApplication>

#include <map>

class QCommandLineParser;

namespace etcdscope {

/// Counts the result of each key or file that `check` or `diff` was given, and derives the exit status.
/// KeyInput adds each key to the total, and the subcommand adds the results. If the results do not add up to
/// the total, the exit status is 2.
class InputAccount final
{
    Q_DECLARE_TR_FUNCTIONS(InputAccount)
    Q_DISABLE_COPY_MOVE(InputAccount)

public:
    struct Omission
    {
        enum class Cause {
            Chosen,    ///< left out on purpose, as by --exclude; it does not change the exit status
            NoVerdict, ///< cannot be checked, such as a template; the exit status is 1 with --strict
            Unread,    ///< could not be read; the exit status is 2
        };
        Cause cause = Cause::Unread;
        QString reason = {}; ///< a full sentence for the user
    };

    [[nodiscard]] static QCommandLineOption summaryOption();
    InputAccount(const QCommandLineParser &parser, Console &console);

    /// Each key in the total must later be counted as passed, failed or skipped. A negative number corrects
    /// the total for keys that were added twice, as on both sides of a diff.
    void addToTotal(qint64 keys) { m_total += keys; }
    void addPassed(qint64 keys) { m_passed += keys; }
    void addFailed(qint64 keys) { m_failed += keys; }
    /// A key that is skipped twice, as on both sides of a diff, counts once and keeps its first reason.
    void addSkipped(const QByteArray &key, const Omission &omission);
    [[nodiscard]] bool isSkipped(const QByteArray &key) const { return m_skipped.contains(key); }
    /// Counts a key as failed that was counted as passed or skipped before.
    void changeToFailed(const QByteArray &key);
    /// Moves this many keys from passed to failed. It is for keys whose names are not known.
    void movePassedToFailed(qint64 keys);

    /// Counts input keys that lie outside the prefix. It adds them to the total itself.
    void addOutsidePrefix(qint64 keys, const QByteArray &example);
    /// Makes the exit status 2 if --prefix matches no key, since it is probably mistyped. Call it for a
    /// cluster or a snapshot, whose keys outside the prefix are never read or counted.
    void requireKeyWithPrefix() { m_needsKey = m_options.contains(u"prefix"); }

    /// Prints the skipped keys and the summary, and ends the subcommand. In `summary`, %1 to %4 are the
    /// total, passed, failed and unchecked keys. With `hasFindings`, the exit status is at least 1.
    void finishWithSummary(const QString &summary, bool hasFindings = false);

private:
    [[nodiscard]] qint64 notChecked() const { return qint64(m_skipped.size()) + m_outside; }
    [[nodiscard]] qint64 countOf(Omission::Cause cause) const;
    void printOmissions() const;
    [[nodiscard]] QByteArray json() const;

    const QStringList m_options; // the names of the options on the command line
    Console &m_console;
    qint64 m_total = 0;
    qint64 m_passed = 0;
    qint64 m_failed = 0;
    qint64 m_outside = 0;
    QByteArray m_firstOutside;
    std::map<QByteArray, Omission> m_skipped;
    bool m_needsKey = false;
};

} // namespace etcdscope
