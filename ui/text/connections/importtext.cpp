// SPDX-License-Identifier: Apache-2.0
#include "ui/text/connections/importtext.h"

#include "ui/text/connections/profiletext.h"
#include "ui/text/textfaultsentence.h"

#include <algorithm>

#include <QCoreApplication>

namespace etcdscope {

namespace {

struct ProfileImportText
{
    Q_DECLARE_TR_FUNCTIONS(etcdscope::ImportDialog)
};

QString foundText(const ProfileImport &read)
{
    QStringList parts;
    if (!read.profile.endpoints.isEmpty() || !read.profile.srv.domain.isEmpty())
        parts += profilePlace(read.profile);
    if (!read.profile.basePath.isEmpty())
        parts += ProfileImportText::tr("the base path %1").arg(read.profile.basePath);
    if (!read.profile.user.isEmpty())
        parts += ProfileImportText::tr("the user %1").arg(read.profile.user);
    if (read.password)
        parts +=
            read.profile.usesToken ? ProfileImportText::tr("a token") : ProfileImportText::tr("a password");
    if (!read.profile.tls.certificateFile.isEmpty())
        parts += ProfileImportText::tr("a client certificate");
    if (!read.profile.tls.authorityFile.isEmpty())
        parts += ProfileImportText::tr("a CA certificate");
    if (read.profile.tls.isOnSshHost)
        parts += ProfileImportText::tr("files on the SSH server");
    return parts.isEmpty() ? QString()
                           : ProfileImportText::tr("Found: %1").arg(parts.join(ProfileImportText::tr(", ")));
}

/// Formats sorted line numbers as ranges, such as "2–4, 7".
QString lineRanges(const QList<int> &lines)
{
    constexpr qsizetype maxRanges = 12;
    QStringList ranges;
    for (qsizetype first = 0, last = 0; first < lines.size(); first = ++last) {
        while (last + 1 < lines.size() && lines[last + 1] == lines[last] + 1)
            ++last;
        ranges << (first == last ? QString::number(lines[first])
                                 : QStringLiteral("%1–%2").arg(lines[first]).arg(lines[last]));
    }
    if (ranges.size() > maxRanges)
        ranges = ranges.first(maxRanges) << QStringLiteral("…");
    return ranges.join(ProfileImportText::tr(", "));
}

QString unusedText(const ProfileImport &read, qsizetype maxSize)
{
    const QString all = read.unused.join(ProfileImportText::tr(", "));
    if (all.size() <= maxSize)
        return ProfileImportText::tr("Not used: %1").arg(all);
    const qsizetype blank = all.lastIndexOf(u' ', maxSize);
    const qsizetype end = blank < 0 ? maxSize : blank;
    return ProfileImportText::tr("Not used: %1 and %n more (hover to see all)", "words",
                                 int(all.mid(end).count(u' ')))
        .arg(all.left(end));
}

} // namespace

QString importNoteText(const ProfileImport::Note &note)
{
    using Kind = ProfileImport::Note::Kind;
    switch (note.kind) {
    case Kind::MissingValue:
        return ProfileImportText::tr("%1 has no value.").arg(note.about);
    case Kind::BadValue:
        return ProfileImportText::tr("The value of %1 is not valid.").arg(note.about);
    case Kind::UnresolvedValue:
        if (!note.variable.isEmpty())
            return ProfileImportText::tr(
                       "The value of %1 depends on your shell: the text does not set %2. Enter "
                       "the result instead.")
                .arg(note.about, note.variable);
        return ProfileImportText::tr("The value of %1 depends on your shell. Enter the result instead.")
            .arg(note.about);
    case Kind::BadEndpoint:
        return note.about.isEmpty() ? ProfileImportText::tr("An address is not valid.")
                                    : ProfileImportText::tr("%1 is not a valid address.").arg(note.about);
    case Kind::MixedSchemes:
        return ProfileImportText::tr("Use either http or https for all addresses of a cluster.");
    case Kind::PlainEndpoint:
    case Kind::TlsRequired:
        return ProfileImportText::tr("%1 requires TLS here, so the address must begin with https://.")
            .arg(note.about);
    case Kind::FilesWithoutTls:
        return ProfileImportText::tr("The certificate files are not used, because the address begins with "
                                     "http://. Nothing is encrypted.");
    case Kind::VerificationWanted:
        return ProfileImportText::tr("Verification cannot be turned off. Test the connection and accept the "
                                     "server's certificate instead.");
    case Kind::RelativeFile:
        return ProfileImportText::tr("Enter the full path of the file %1.").arg(note.about);
    case Kind::OpenQuote:
        return ProfileImportText::tr("A closing quote is missing.");
    case Kind::CutValue:
        return ProfileImportText::tr(
                   "The value of %1 ends at a space or a shell metacharacter. Quote it if it is longer.")
            .arg(note.about);
    case Kind::UnresolvedWord:
        return ProfileImportText::tr(
                   "The text does not set %1, which may expand to flags. Enter them instead.")
            .arg(note.about);
    case Kind::ListenAddress:
        return ProfileImportText::tr(
                   "The server listens on %1, which is not an endpoint. Enter the address of its host.")
            .arg(note.about);
    case Kind::UnpublishedPort:
        return ProfileImportText::tr("%1 is an address inside a container, and no published port was found "
                                     "for it. Enter an address that this computer can reach.")
            .arg(note.about);
    case Kind::TooLarge:
        return ProfileImportText::tr("The text is too long for connection settings.") + u' ' +
               beyondLimitSentence(note.about.toLongLong(), ProfileImport::maxTextSize);
    case Kind::SeveralClusters:
        return ProfileImportText::tr("The commands have different endpoints. The last ones are used.");
    case Kind::ServerSettings:
        return ProfileImportText::tr(
            "These are a server's settings. Its paths and local addresses may not be this computer's.");
    case Kind::CertificateWanted:
        return ProfileImportText::tr(
            "The server requires a client certificate. Its own certificate was not imported.");
    case Kind::Elsewhere:
        return ProfileImportText::tr(
            "The text is for a container or another host. Its paths and local addresses "
            "may not be this computer's.");
    case Kind::UnknownRoute:
        return ProfileImportText::tr(
            "The address is local to another host, and this ssh command cannot be "
            "used as a tunnel. Enter the SSH server under Security in a connection.");
    case Kind::SudoWanted:
        return ProfileImportText::tr("The command uses sudo. Etcdscope uses it only if you agree.");
    case Kind::NothingFound:
        return ProfileImportText::tr("No connection settings found.");
    }
    return {};
}

QString readableKindsText(const ProfileImport &read)
{
    if (read.notes != QList<ProfileImport::Note>{{ProfileImport::Note::Kind::NothingFound}})
        return {};
    return ProfileImportText::tr("Supported: addresses, etcdctl and curl commands, ETCDCTL_ variables, and "
                                 "the settings of etcd, kube-apiserver and k3s.");
}

QString noEndpointText(const ProfileImport &read)
{
    using Kind = ProfileImport::Note::Kind;
    const bool isExplained = std::ranges::any_of(read.notes, [](const ProfileImport::Note &note) {
        return (note.isGap() && note.kind != Kind::RelativeFile) || note.kind == Kind::ServerSettings;
    });
    if (isExplained || read.profile == Profile() || !read.profile.endpoints.isEmpty() ||
        !read.profile.srv.domain.isEmpty())
        return {};
    return ProfileImportText::tr("No endpoint found. etcdctl's default is 127.0.0.1:2379.");
}

QStringList importLines(const ProfileImport &read, qsizetype maxUnused)
{
    QStringList lines{foundText(read)};
    for (const ProfileImport::Note &note : read.notes)
        lines += importNoteText(note);
    lines += readableKindsText(read);
    if (!read.unused.isEmpty())
        lines += unusedText(read, maxUnused);
    if (!read.unusedLines.isEmpty())
        lines += ProfileImportText::tr("Lines not used: %1").arg(lineRanges(read.unusedLines));
    lines.removeAll(QString());
    return lines;
}

QString allUnusedText(const ProfileImport &read, qsizetype maxUnused)
{
    constexpr qsizetype maxInToolTip = 4'000; // characters; the tooltip is cut here to fit a small screen
    const bool isCut = read.unused.join(ProfileImportText::tr(", ")).size() > maxUnused;
    return isCut ? unusedText(read, maxInToolTip) : QString();
}

} // namespace etcdscope
