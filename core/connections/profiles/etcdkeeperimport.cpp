// SPDX-License-Identifier: Apache-2.0
#include "core/connections/profiles/etcdkeeperimport.h"

#include "core/client/net/endpoints/endpointset.h"
#include "core/connections/profiles/etcdctloptions.h"
#include "core/connections/profiles/pastedscript.h"
#include "core/connections/profiles/unusedwords.h"

#include <QDir>
#include <QRegularExpression>
#include <QUrl>

namespace etcdscope {

namespace {

using KeeperNote = ProfileImport::Note;

/// The flags after the last "etcdkeeper" of a command, by their names. Before it may stand `docker run`.
std::optional<QHash<QString, ShellWord>> keeperFlags(const QString &text)
{
    static const QRegularExpression program(
        QStringLiteral(R"(^(?!.*(://|=))(.*/)?etcdkeeper(\.exe|\.bin)?$)"));
    static const QRegularExpression flag(QStringLiteral(R"(^--?(\w+)(?:=(.*))?$)"));
    static const QStringList switches{QStringLiteral("usetls"), QStringLiteral("skiptls"),
                                      QStringLiteral("auth")};
    ExactShell::Variables variables;
    ExactShell shell(repairedCommands(text), variables);
    while (const std::optional<ExactShell::Command> command = shell.next()) {
        const QList<ShellWord> words = ShellWord::listOf(*command);
        std::optional<QHash<QString, ShellWord>> flags;
        for (qsizetype i = 0; i < words.size(); ++i) {
            const auto match = flag.match(words[i].text);
            const QString name = match.captured(1);
            if (words[i].text.endsWith(u"etcdctl")) // its keys may have any name
                return std::nullopt;
            if (program.match(words[i].text).hasMatch())
                flags.emplace();
            else if (!flags || !match.hasMatch())
                continue;
            else if (match.capturedStart(2) >= 0)
                flags->insert(name, {match.captured(2), words[i].complete});
            else
                flags->insert(name,
                              switches.contains(name) ? ShellWord{QStringLiteral("true")} : words.value(++i));
        }
        if (flags && !flags->isEmpty())
            return flags;
    }
    return std::nullopt;
}

QString keeperCookie(const QString &text, const char *name)
{
    const QRegularExpression cookie(
        QStringLiteral(R"((?:^|[\s;"'])%1=([^\s;"']+))").arg(QLatin1String(name)));
    return QUrl::fromPercentEncoding(cookie.match(text).captured(1).toUtf8());
}

} // namespace

std::optional<ProfileImport> importFromEtcdkeeper(const QString &text)
{
    if (!text.contains(u"etcdkeeper") && !text.contains(u"etcd-endpoint="))
        return std::nullopt;
    auto flags = keeperFlags(text);
    const QString address = keeperCookie(text, "etcd-endpoint");
    if (!flags && address.isEmpty())
        return std::nullopt;
    ProfileImport read;
    Profile &profile = read.profile;
    const auto value = [&](const char *name) {
        const ShellWord word = flags ? flags->take(QLatin1String(name)) : ShellWord();
        if (!word.complete)
            read.notes << KeeperNote{KeeperNote::Kind::UnresolvedValue, u'-' + QLatin1String(name)};
        return word.complete ? word.text : QString();
    };
    const bool isSecure = goBool(value("usetls")).value_or(false);
    for (const auto &[name, file] : {std::pair{"cacert", &profile.tls.authorityFile},
                                     {"cert", &profile.tls.certificateFile},
                                     {"key", &profile.tls.keyFile}}) {
        *file = isSecure ? value(name) : QString();
        if (!file->isEmpty() && QDir::isRelativePath(*file))
            read.notes << KeeperNote{KeeperNote::Kind::RelativeFile, *file};
    }
    if (goBool(value("skiptls")).value_or(false))
        read.notes << KeeperNote{KeeperNote::Kind::VerificationWanted};
    if (const QByteArray separator = value("sep").toUtf8(); separator.size() == 1)
        profile.separator = separator.front();
    else if (!separator.isEmpty())
        read.notes << KeeperNote{KeeperNote::Kind::BadValue, QStringLiteral("-sep")};
    if (const QString version = keeperCookie(text, "etcd-version"); !version.isEmpty())
        profile.api = version == u"2" ? Profile::ApiChoice::V2 : Profile::ApiChoice::V3;
    if (!address.contains(u'@') && EndpointSet::parseOne(address))
        profile.endpoints << QLatin1String(isSecure && !address.contains(u"://") ? "https://" : "") + address;
    else if (!address.isEmpty())
        read.notes << KeeperNote{KeeperNote::Kind::BadEndpoint};
    const QStringList left = flags ? flags->keys() : QStringList();
    for (const QString &name : left)
        read.unused << shownFlag(u'-' + QString(name.size() > 1 ? 1 : 0, u'-') + name);
    read.unused.sort();
    if (profile == Profile())
        read.notes << KeeperNote{KeeperNote::Kind::NothingFound};
    return read;
}

} // namespace etcdscope
