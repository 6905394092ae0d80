// SPDX-License-Identifier: Apache-2.0
#include "core/commands/scriptformat.h"

#include "core/commands/quoting.h"
#include "core/commands/shellcommand.h"

#include <map>
#include <utility>

namespace etcdscope {

namespace {

class ScriptExport final : public ExportFormat
{
    QByteArray head(const SourceFacts &facts, const ExportCounts &counts) const override
    {
        return "#!/bin/sh\n" + headComment(facts, counts) +
               "# Overwrites keys in the cluster of ETCDCTL_ENDPOINTS, without comparing them.\n"
               "set -e\n"
               "unset ETCDCTL_API ETCDCTL_WRITE_OUT\n"
               "etcdctl version >/dev/null 2>&1 || export ETCDCTL_API=3 # before 3.4\n"
               "case ${ETCDCTL_USER-} in '' | *:*) ;; *)\n" +
               passwordPrompt().toUtf8() +
               "esac\n"
               "lease=\n"
               "etcdctl() { command etcdctl ${lease:+--lease=$lease} \"$@\" >/dev/null; }\n"
               "grant() { granted=$(command etcdctl lease grant \"$1\") && echo \"$granted\" | cut -d ' ' -f "
               "2; }\n";
    }

    void append(QByteArray &text, const SourcePart &part, qsizetype i) override
    {
        const QByteArrayView key = part.keys.key(i);
        const QByteArrayView value = part.keys.value(i);
        const qint64 seconds = part.seconds[size_t(i)];
        if (seconds == SourcePart::ended || part.keys.at(i).kind == Entry::Kind::Directory) {
            text += (part.isTtlUnknown(i)           ? "# The TTL of its lease is unknown: "
                     : seconds == SourcePart::ended ? "# Its lease has ended: "
                                                    : "# An empty directory: ") +
                    goLiteral(key).toUtf8() + '\n';
            return;
        }
        chooseLease(text, part.keys.at(i).lease.stored(), seconds);
        if (const std::optional<QString> put = etcdctlPut(key, value, 0, {})) {
            text += put->toUtf8() + '\n';
            return;
        }
        // No argument can hold a NUL, but the text of a transaction can.
        text += "{ printf '\\nput %s -- ' \"${lease:+--lease=$lease}\"; cat <<'END'\n" +
                goLiteral(key).toUtf8() + ' ' + goLiteral(value).toUtf8() +
                "\n\n\nEND\n} | command etcdctl txn >/dev/null\n";
    }

    void chooseLease(QByteArray &text, qint64 lease, qint64 seconds)
    {
        QByteArray variable;
        if (seconds > 0) {
            const auto [known, isNew] = m_variables.try_emplace(
                {lease, seconds}, "lease" + QByteArray::number(qint64(m_variables.size()) + 1));
            if (isNew)
                text += known->second + "=$(grant " + QByteArray::number(seconds) + ")\n";
            variable = '$' + known->second;
        }
        if (std::exchange(m_variable, variable) != variable)
            text += "lease=" + variable + '\n';
    }

    std::map<std::pair<qint64, qint64>, QByteArray> m_variables; // by lease and seconds
    QByteArray m_variable;                                       // what $lease has now
};

} // namespace

std::unique_ptr<ExportFormat> scriptFormat()
{
    return std::make_unique<ScriptExport>();
}

} // namespace etcdscope
