// SPDX-License-Identifier: Apache-2.0
#include "core/connections/profiles/sshcommand.h"

#include <QHash>
#include <QRegularExpression>

#include <utility>

namespace etcdscope {

using namespace Qt::StringLiterals;

namespace {

/// The options of one ssh command, keyed by lower-case ssh_config names. As in ssh, the first value wins.
class SshOptions final
{
public:
    explicit SshOptions(SshCommand &command)
        : m_command(command)
    {
    }

    /// Reads a word such as "-tp22", and the next one if that is its value.
    void readFlags(const QList<ShellWord> &words, qsizetype &at)
    {
        const ShellWord &word = words[at];
        for (qsizetype place = 1; place < word.text.size(); ++place) {
            const QChar letter = word.text[place];
            if (QStringView(u"DLNRWfGOQV").contains(letter))
                m_command.opensShell = false;
            if (!QStringView(u"BDEFIJLOPQRSWbceilmopw").contains(letter))
                continue;
            const bool isAttached = place + 1 < word.text.size();
            readValue(letter,
                      isAttached ? ShellWord{word.text.mid(place + 1), word.complete} : words.value(++at));
            return;
        }
    }

    /// Reads "[user@]host" or "ssh://[user@]host[:port]".
    void readDestination(const ShellWord &word)
    {
        const bool isUrl = word.text.startsWith(u"ssh://");
        QString host = word.text.mid(isUrl ? 6 : 0);
        if (const qsizetype at = host.lastIndexOf(u'@'); at >= 0) {
            put(u"user"_s, {host.left(at), word.complete});
            host.remove(0, at + 1);
        }
        if (const qsizetype colon = host.lastIndexOf(u':'); isUrl && colon > host.lastIndexOf(u']')) {
            put(u"port"_s, {host.mid(colon + 1), word.complete});
            host.truncate(colon);
        }
        if (host.contains(u':') && !host.startsWith(u'['))
            host = u'[' + host + u']';
        put(u"host"_s, {host, word.complete});
    }

    [[nodiscard]] bool hasDestination() const { return m_values.contains(u"host"_s); }

    [[nodiscard]] SshRoute routeFrom(const SshRoute &from) const
    {
        TunnelSettings tunnel{.kind = TunnelSettings::Kind::Ssh,
                              .host = m_values.value(u"host"_s),
                              .jumpHosts = m_values.value(u"proxyjump"_s).split(u',', Qt::SkipEmptyParts),
                              .identityFile = m_values.value(u"identityfile"_s)};
        tunnel.jumpHosts.removeAll(u"none"_s);
        if (m_values.contains(u"user"_s))
            tunnel.host.prepend(m_values.value(u"user"_s) + u'@');
        if (m_values.contains(u"port"_s))
            tunnel.host += u':' + m_values.value(u"port"_s);
        bool isKnown = m_isKnown && !from.isUnknown;
        if (from.tunnel.isSet()) {
            // An ssh inside another ssh becomes a jump host route, unless either of them names a key file.
            isKnown = isKnown && from.tunnel.identityFile.isEmpty() && tunnel.identityFile.isEmpty();
            tunnel.jumpHosts = from.tunnel.jumpHosts + QStringList{from.tunnel.host} + tunnel.jumpHosts;
        }
        constexpr qsizetype maxJumpHosts = 8;
        if (!isKnown || tunnel.jumpHosts.size() > maxJumpHosts ||
            tunnel.wrongField() != TunnelSettings::Field::None)
            return {.isUnknown = true};
        return {.tunnel = std::move(tunnel)};
    }

private:
    void readValue(QChar letter, ShellWord value)
    {
        static const QHash<QChar, QString> names{
            {u'l', u"user"_s}, {u'p', u"port"_s}, {u'J', u"proxyjump"_s}, {u'i', u"identityfile"_s}};
        static const QRegularExpression option(uR"(^\s*(\w+)[\s=]+)"_s);
        QString name = names.value(letter);
        if (const auto match = option.match(value.text); letter == u'o' && match.hasMatch()) {
            name = match.captured(1).toLower();
            value.text.remove(0, match.capturedEnd());
        }
        // These options can change the host, and a tunnel cannot use them, so the route is unknown.
        if (letter == u'F' || letter == u'S' || name == u"hostname" || name == u"proxycommand")
            m_isKnown = false;
        else if (!names.key(name).isNull())
            put(name, value);
        else
            m_command.ignored << u"-%1 …"_s.arg(letter);
    }

    void put(const QString &name, const ShellWord &value)
    {
        m_isKnown = m_isKnown && value.complete;
        if (!m_values.contains(name))
            m_values.insert(name, value.text);
    }

    SshCommand &m_command;
    QHash<QString, QString> m_values;
    bool m_isKnown = true;
};

} // namespace

bool SshCommand::isProgram(const QString &word)
{
    static const QRegularExpression program(uR"((^|^\./|bin/|\\)ssh(\.exe)?$)"_s);
    return word.contains(program);
}

std::optional<SshCommand> SshCommand::read(const QList<ShellWord> &words, const SshRoute &from)
{
    SshCommand command;
    SshOptions options(command);
    bool hasFlags = true;
    qsizetype at = 1;
    for (; at < words.size(); ++at) { // ssh also takes flags after the destination
        const QString &text = words[at].text;
        if (hasFlags && text == u"--")
            hasFlags = false;
        else if (hasFlags && text.startsWith(u'-'))
            options.readFlags(words, at);
        else if (!options.hasDestination())
            options.readDestination(words[at]);
        else
            break;
    }
    if (!options.hasDestination())
        return std::nullopt;
    command.end = qMin(at, words.size());
    command.route = options.routeFrom(from);
    return command;
}

} // namespace etcdscope
