// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "app/verbs/console.h"

#include <QCommandLineOption>
#include <QCoreApplication>

#include <map>

class QCommandLineParser;

namespace etcdscope {

/// What became of each key or file that `check` or `diff` was given, and the exit status that follows.
/// KeyInput counts what it meets, and the subcommand gives the results. If they do not add up, the status
/// is 2.
class InputAccount final
{
    Q_DECLARE_TR_FUNCTIONS(InputAccount)
    Q_DISABLE_COPY_MOVE(InputAccount)

public:
    /// Why a key was not checked.
    struct Omission
    {
        enum class Cause {
            Chosen,    ///< the user wants that; it never changes the status
            NoVerdict, ///< as for a template; the status is 1 with --strict
            Unread,    ///< the status is 2
        };
        Cause cause = Cause::Unread;
        QString reason = {}; ///< a sentence
    };

    [[nodiscard]] static QCommandLineOption summaryOption();
    /// `console` is borrowed.
    InputAccount(const QCommandLineParser &parser, Console &console);

    /// Each of these keys needs one of the next three calls. A negative number takes back keys that were met
    /// twice.
    void expect(qint64 keys) { m_total += keys; }
    void pass(qint64 keys) { m_passed += keys; }
    void fail(qint64 keys) { m_failed += keys; }
    /// A key that is skipped twice, as on both sides of a diff, counts once and keeps its first reason.
    void skip(const QByteArray &key, const Omission &omission);
    [[nodiscard]] bool isSkipped(const QByteArray &key) const { return m_skipped.contains(key); }
    /// A later check fails a key that was passed or skipped.
    void failAfterAll(const QByteArray &key);
    /// The same for keys that were passed, and whose names are not known.
    void failUnnamed(qint64 keys);

    /// For the keys of a file that lie outside the prefix. They need no expect().
    void dropByPrefix(qint64 keys, const QByteArray &example);
    /// For a cluster or a snapshot, which is read only within --prefix, so that dropByPrefix() is not called.
    /// If there is no key at all, the prefix is probably mistyped, and the status is 2.
    void requireKeyWithPrefix() { m_needsKey = m_options.contains(u"prefix"); }
    /// An unknown number of keys was not read, so the status is 2. An empty sentence is ignored.
    void addGap(const QString &sentence);

    /// Prints what was not checked and the summary, and ends the subcommand. `summary` has places for the
    /// total and the three counts. With `hasFindings`, the status is at least 1.
    void conclude(const QString &summary, bool hasFindings = false);

private:
    [[nodiscard]] qint64 notChecked() const { return qint64(m_skipped.size()) + m_outside; }
    [[nodiscard]] qint64 countOf(Omission::Cause cause) const;
    void sayOmissions() const;
    [[nodiscard]] QByteArray json() const;

    const QStringList m_options; // the names of those that are given
    Console &m_console;
    qint64 m_total = 0;
    qint64 m_passed = 0;
    qint64 m_failed = 0;
    qint64 m_outside = 0;
    QByteArray m_firstOutside;
    std::map<QByteArray, Omission> m_skipped;
    QStringList m_gaps;
    bool m_needsKey = false;
    Call<Console::Reader> m_printing;
};

} // namespace etcdscope
