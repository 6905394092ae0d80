// SPDX-License-Identifier: Apache-2.0
#include "app/cli/inputaccount.h"

#include "app/cli/keyverbs.h"
#include "app/cli/streams.h"
#include "app/cli/terminaltext.h"
#include "core/base/printable.h"
#include "core/transfer/exportlines.h"
#include "ui/text/format.h"

#include <QCommandLineParser>

#include <algorithm>

namespace etcdscope {

using namespace Qt::StringLiterals;

QCommandLineOption InputAccount::summaryOption()
{
    return {u"summary"_s, tr("Prints the summary to standard output instead of standard error.")};
}

InputAccount::InputAccount(const QCommandLineParser &parser, Console &console)
    : m_options(parser.optionNames())
    , m_console(console)
{
}

void InputAccount::addSkipped(const QByteArray &key, const Omission &omission)
{
    if (!m_skipped.try_emplace(key, omission).second)
        --m_total;
}

void InputAccount::changeToFailed(const QByteArray &key)
{
    if (m_skipped.erase(key) > 0)
        ++m_failed;
    else
        movePassedToFailed(1);
}

void InputAccount::movePassedToFailed(qint64 keys)
{
    const qint64 moved = std::min(keys, m_passed);
    m_passed -= moved;
    m_failed += moved;
}

void InputAccount::addOutsidePrefix(qint64 keys, const QByteArray &example)
{
    if (m_outside == 0)
        m_firstOutside = example;
    m_outside += keys;
    m_total += keys;
}

qint64 InputAccount::countOf(Omission::Cause cause) const
{
    return std::ranges::count(m_skipped, cause, [](const auto &skipped) { return skipped.second.cause; });
}

void InputAccount::finishWithSummary(const QString &summary, bool hasFindings)
{
    using enum Omission::Cause;
    if (m_total != m_passed + m_failed + notChecked())
        m_console.markIncomplete(tr("Some keys have no result. Please report this as a bug."));
    if (m_total == m_outside + countOf(Chosen) && (m_outside > 0 || (m_total == 0 && m_needsKey)))
        m_console.markIncomplete(tr("No key begins with the prefix."));
    const bool fails =
        hasFindings || m_failed > 0 || (m_options.contains(u"strict") && countOf(NoVerdict) > 0);
    const bool isIncomplete = !m_console.incompleteCauses().isEmpty() || countOf(Unread) > 0;
    const ExitStatus status = isIncomplete ? ExitStatus::Error
                              : fails      ? ExitStatus::Warning
                                           : ExitStatus::Success;
    const bool isQuiet =
        (m_options.contains(u"quiet") || m_options.contains(u"q")) && status != ExitStatus::Error;
    if (!isQuiet)
        printOmissions();
    const QString sentence = summary.arg(formatNumber(m_total), formatNumber(m_passed),
                                         formatNumber(m_failed), formatNumber(notChecked()));
    const bool isJson = m_options.contains(u"json");
    // Scripts treat each line of stdout as a result, so the summary only goes there with --summary.
    if (m_options.contains(u"summary")) {
        printThen(m_console, isJson ? json() : QByteArray(sentence.toUtf8() + '\n'), status,
                  [this, status] { m_console.finish(status); });
        return;
    }
    m_console.finish(status); // before the summary, to clear the progress line
    if (!isQuiet)
        isJson ? printText(stderr, QString::fromUtf8(withEscapedControls(json())))
               : m_console.printNote(sentence);
}

void InputAccount::printOmissions() const
{
    constexpr qint64 maxNames = 50; // at most this many skipped keys are named for each reason
    std::map<QString, qint64> counts;
    for (const auto &[key, omission] : m_skipped) {
        if (++counts[omission.reason] <= maxNames)
            m_console.printNote(printable(key) + u": "_s + omission.reason);
    }
    for (const auto &[reason, count] : counts) {
        if (count > maxNames)
            m_console.printNote(
                tr("%1 more, which --json names: %2").arg(formatNumber(count - maxNames), reason));
    }
    if (m_outside > 0)
        m_console.printNote(tr("The prefix leaves out %Ln key(s), such as %1.", nullptr, int(m_outside))
                                .arg(printable(m_firstOutside)));
}

QByteArray InputAccount::json() const
{
    QByteArrayList skipped;
    for (const auto &[key, omission] : m_skipped) {
        QByteArray &object = skipped.emplace_back("{");
        appendExportedBytes(object, "key", key);
        appendExportedBytes(object += ',', "reason", omission.reason.toUtf8());
        object += '}';
    }
    QByteArray json =
        uR"({"summary":{"total":%1,"checked":%2,"failed":%3,"notChecked":%4,"outsidePrefix":%5)"_s
            .arg(m_total)
            .arg(m_passed)
            .arg(m_failed)
            .arg(notChecked())
            .arg(m_outside)
            .toUtf8();
    if (const QStringList &causes = m_console.incompleteCauses(); !causes.isEmpty())
        appendExportedBytes(json += ',', "incomplete", causes.join(u' ').toUtf8());
    return json + R"(,"skipped":[)" + skipped.join(',') + "]}}\n";
}

} // namespace etcdscope
