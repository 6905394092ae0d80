// SPDX-License-Identifier: Apache-2.0
#include "ui/connections/importtext.h"

#include "ui/connections/importdialog.h"
#include "ui/connections/profiletext.h"
#include "ui/widgets/textfaultsentence.h"

#include <algorithm>

namespace etcdscope {

namespace {

QString foundText(const ProfileImport &read)
{
    QStringList parts;
    if (!read.profile.endpoints.isEmpty() || !read.profile.srv.domain.isEmpty())
        parts += profilePlace(read.profile);
    if (!read.profile.user.isEmpty())
        parts += ImportDialog::tr("the user %1").arg(read.profile.user);
    if (read.password)
        parts += read.profile.usesToken ? ImportDialog::tr("a token") : ImportDialog::tr("a password");
    if (!read.profile.tls.certificateFile.isEmpty())
        parts += ImportDialog::tr("a client certificate");
    if (!read.profile.tls.authorityFile.isEmpty())
        parts += ImportDialog::tr("a certificate authority");
    return parts.isEmpty() ? QString()
                           : ImportDialog::tr("Found: %1").arg(parts.join(ImportDialog::tr(", ")));
}

/// "2–4, 7"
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
    return ranges.join(ImportDialog::tr(", "));
}

QString unusedText(const ProfileImport &read, qsizetype maxSize)
{
    const QString all = read.unused.join(ImportDialog::tr(", "));
    if (all.size() <= maxSize)
        return ImportDialog::tr("Not used: %1").arg(all);
    const qsizetype blank = all.lastIndexOf(u' ', maxSize);
    const qsizetype end = blank < 0 ? maxSize : blank;
    return ImportDialog::tr("Not used: %1 and %n more (point here to see all)", "words",
                            int(all.mid(end).count(u' ')))
        .arg(all.left(end));
}

} // namespace

QString importNoteText(const ProfileImport::Note &note)
{
    using Kind = ProfileImport::Note::Kind;
    switch (note.kind) {
    case Kind::MissingValue:
        return ImportDialog::tr("%1 has no value.").arg(note.about);
    case Kind::BadValue:
        return ImportDialog::tr("The value of %1 is not valid.").arg(note.about);
    case Kind::UnresolvedValue:
        if (!note.variable.isEmpty())
            return ImportDialog::tr("The value of %1 depends on your shell: the text does not set %2. Enter "
                                    "the result instead.")
                .arg(note.about, note.variable);
        return ImportDialog::tr("The value of %1 depends on your shell. Enter the result instead.")
            .arg(note.about);
    case Kind::BadEndpoint:
        return note.about.isEmpty() ? ImportDialog::tr("An address is not valid.")
                                    : ImportDialog::tr("%1 is not a valid address.").arg(note.about);
    case Kind::MixedSchemes:
        return ImportDialog::tr("Use either http or https for all addresses of a cluster.");
    case Kind::VerificationWanted:
        return ImportDialog::tr("Verification cannot be turned off. Test the connection and accept the "
                                "server's certificate instead.");
    case Kind::RelativeFile:
        return ImportDialog::tr("Enter the full path of the file %1.").arg(note.about);
    case Kind::OpenQuote:
        return ImportDialog::tr("A closing quote is missing.");
    case Kind::CutValue:
        return ImportDialog::tr("The value of %1 ends at a blank or a sign of the shell. Put it in quotes if "
                                "more belongs to it.")
            .arg(note.about);
    case Kind::UnresolvedWord:
        return ImportDialog::tr("The text does not set %1, which may stand for flags. Enter them instead.")
            .arg(note.about);
    case Kind::ListenAddress:
        return ImportDialog::tr(
                   "The server listens on %1, which is no endpoint. Enter the address of its host.")
            .arg(note.about);
    case Kind::TooLarge:
        return ImportDialog::tr("The text is too long for connection settings.") + u' ' +
               beyondLimitSentence(note.about.toLongLong(), ProfileImport::maxTextSize);
    case Kind::SeveralClusters:
        return ImportDialog::tr("The commands have different endpoints. The last ones were taken.");
    case Kind::ServerSettings:
        return ImportDialog::tr(
            "These are a server's settings. Its paths and local addresses may not be this computer's.");
    case Kind::CertificateWanted:
        return ImportDialog::tr(
            "The server asks for a client certificate. Its own certificate was not taken.");
    case Kind::Elsewhere:
        return ImportDialog::tr("The text is for a container or another host. Its paths and local addresses "
                                "may not be this computer's.");
    case Kind::NothingFound:
        return ImportDialog::tr("No connection settings found.");
    }
    return {};
}

QString readableKindsText(const ProfileImport &read)
{
    if (read.notes != QList<ProfileImport::Note>{{ProfileImport::Note::Kind::NothingFound}})
        return {};
    return ImportDialog::tr(
        "These can be read: addresses, etcdctl and curl commands, ETCDCTL_ variables, and "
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
    return ImportDialog::tr("No endpoint found. etcdctl's default is 127.0.0.1:2379.");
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
        lines += ImportDialog::tr("Lines not used: %1").arg(lineRanges(read.unusedLines));
    lines.removeAll(QString());
    return lines;
}

QString allUnusedText(const ProfileImport &read, qsizetype maxUnused)
{
    constexpr qsizetype maxInToolTip = 4'000; // characters that fit a small screen
    const bool isCut = read.unused.join(ImportDialog::tr(", ")).size() > maxUnused;
    return isCut ? unusedText(read, maxInToolTip) : QString();
}

} // namespace etcdscope
