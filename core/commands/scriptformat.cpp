// SPDX-License-Identifier: Apache-2.0
#include "core/commands/scriptformat.h"

#include "core/commands/powershell.h"
#include "core/commands/quoting.h"
#include "core/commands/shellcommand.h"

#include <map>
#include <utility>

namespace etcdscope {

namespace {

/// A script runs in the process of its caller, so `ctl` puts the caller's variables back after each call.
QByteArray powerShellFunctions()
{
    return "$ErrorActionPreference = 'Stop'\n"
           "$api, $password, $lease = $env:ETCDCTL_API, $env:ETCDCTL_PASSWORD, ''\n"
           "$null = etcdctl version; if ($LASTEXITCODE) { $api = 3 } # before 3.4\n"
           "if (!$password -and $env:ETCDCTL_USER -match '^[^:]+$') { $password = " +
           powerShellPassword().toUtf8() +
           " }\n"
           "function ctl($lines) {\n"
           "  $kept = $env:ETCDCTL_API, $env:ETCDCTL_PASSWORD, $env:ETCDCTL_WRITE_OUT\n"
           "  try {\n    " +
           powerShellPipeSetup().toUtf8() +
           "\n"
           "    $env:ETCDCTL_API, $env:ETCDCTL_PASSWORD, $env:ETCDCTL_WRITE_OUT = $api, $password, $null\n"
           "    $lines | etcdctl @args\n"
           "    if ($LASTEXITCODE) { throw 'etcdctl has failed' }\n"
           "  } finally { $env:ETCDCTL_API, $env:ETCDCTL_PASSWORD, $env:ETCDCTL_WRITE_OUT = $kept; " +
           powerShellPipeReset().toUtf8() +
           " }\n"
           "}\n"
           "function grant($seconds) { '--lease=' + (-split (ctl @() lease grant $seconds))[1] }\n"
           "function put($words) { $null = ctl @('', \"put $lease -- $words\", '', '') txn }\n";
}

class ScriptExport final : public ExportFormat
{
public:
    explicit ScriptExport(Shell shell)
        : m_isPowerShell(shell == Shell::PowerShell)
    {
    }

private:
    QByteArray head(const SourceFacts &facts, const ExportCounts &counts) const override
    {
        const QByteArray comment =
            headComment(facts, counts) +
            "# Overwrites keys in the cluster of ETCDCTL_ENDPOINTS, without comparing them.\n";
        if (m_isPowerShell) // 5.1 reads a script in the system's code page, so all of it is ASCII
            return "#!/usr/bin/env pwsh\n" + asciiEscaped(comment) + powerShellFunctions();
        return "#!/bin/sh\n" + comment +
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
                    literal(key) + '\n';
            return;
        }
        chooseLease(text, part.keys.at(i).lease.stored(), seconds);
        if (m_isPowerShell) {
            text += "put '" + QByteArray(literal(key) + ' ' + literal(value)).replace('\'', "''") + "'\n";
            return;
        }
        if (const std::optional<QString> put = etcdctlPut(key, value, 0, {})) {
            text += put->toUtf8() + '\n';
            return;
        }
        // No argument can hold a NUL, but the text of a transaction can.
        text += "{ printf '\\nput %s -- ' \"${lease:+--lease=$lease}\"; cat <<'END'\n" + literal(key) + ' ' +
                literal(value) + "\n\n\nEND\n} | command etcdctl txn >/dev/null\n";
    }

    [[nodiscard]] QByteArray literal(QByteArrayView bytes) const
    {
        const QByteArray text = goLiteral(bytes).toUtf8();
        return m_isPowerShell ? asciiEscaped(text) : text;
    }

    void chooseLease(QByteArray &text, qint64 lease, qint64 seconds)
    {
        QByteArray variable;
        if (seconds > 0) {
            const auto [known, isNew] = m_variables.try_emplace(
                {lease, seconds}, "lease" + QByteArray::number(qint64(m_variables.size()) + 1));
            if (isNew && m_isPowerShell)
                text += '$' + known->second + " = grant " + QByteArray::number(seconds) + '\n';
            else if (isNew)
                text += known->second + "=$(grant " + QByteArray::number(seconds) + ")\n";
            variable = '$' + known->second;
        }
        if (std::exchange(m_variable, variable) == variable)
            return;
        if (m_isPowerShell)
            text += "$lease = \"" + variable + "\"\n";
        else
            text += "lease=" + variable + '\n';
    }

    const bool m_isPowerShell;
    std::map<std::pair<qint64, qint64>, QByteArray> m_variables; // by lease and seconds
    QByteArray m_variable;                                       // what $lease has now
};

} // namespace

std::unique_ptr<ExportFormat> scriptFormat(Shell shell)
{
    return std::make_unique<ScriptExport>(shell);
}

} // namespace etcdscope
