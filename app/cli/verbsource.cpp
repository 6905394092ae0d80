// SPDX-License-Identifier: Apache-2.0
#include "app/cli/verbsource.h"

#include "app/cli/connectionnames.h"
#include "app/cli/console.h"
#include "app/cli/endpointagreement.h"
#include "app/cli/filekind.h"
#include "app/cli/findtext.h"
#include "app/cli/processstart.h"
#include "app/cli/spool.h"
#include "app/cli/terminalsecrets.h"
#include "core/analysis/datadir/lonefile.h"
#include "core/analysis/datadir/memberfiles.h"
#include "core/analysis/datadir/snapshotopening.h"
#include "core/base/async/chained.h"
#include "core/base/printable.h"
#include "core/base/result.h"
#include "core/base/steadytime.h"
#include "core/client/net/endpoints/unixendpoint.h"
#include "core/client/net/tls/tlsfiles.h"
#include "core/client/net/tls/tlstrust.h"
#include "core/client/net/token.h"
#include "core/client/net/transporterror.h"
#include "core/client/snapshot/scratchfile.h"
#include "core/client/tunnel/tunnelfailure.h"
#include "core/connections/session/clustersources.h"
#include "core/connections/session/link.h"
#include "core/connections/session/profilesettings.h"
#include "core/connections/session/proxyroute.h"
#include "core/connections/session/session.h"
#include "core/connections/session/v2finder.h"
#include "core/store/snapshotinfo.h"
#include "core/transfer/keysource.h"
#include "core/values/preferences/preferences.h"
#include "ui/text/connections/tunneltext.h"
#include "ui/text/datadir/losstext.h"
#include "ui/text/datadir/membertext.h"
#include "ui/text/errortext.h"
#include "ui/text/format.h"
#include "ui/text/snapshotfaultsentence.h"
#include "ui/text/storetext.h"

#include <QDir>
#include <QStandardPaths>
#include <QTimer>

#include <algorithm>
#include <utility>

namespace etcdscope {

namespace {

// Allow this many failed attempts to connect: a session may need them before it tries the v2 API alone.
constexpr qsizetype attemptsForV2 = 3;

QString describeRanges(const KeyRanges &ranges)
{
    constexpr qsizetype maxNamed = 8;
    QStringList names;
    for (const KeyRange &range : ranges) {
        if (names.size() == maxNamed) {
            names += QStringLiteral("…");
            break;
        }
        if (range.extent == KeyRange::Extent::Single)
            names += printable(range.begin);
        else if (range == KeyRange::prefix(range.begin))
            names += printable(range.begin) + u'*';
        else
            names += printable(range.begin) + QStringLiteral(" … ") + printable(range.end);
    }
    return names.join(QStringLiteral(", "));
}

KeyRanges rangesIn(Api api, const QByteArrayList &prefixes)
{
    return KeyRanges::prefixes(api == Api::V2 ? V2Finder::rooted(prefixes) : prefixes);
}

KeyRanges requestedRangesOf(const SourceRequest &request, Api api)
{
    const KeyRanges ranges = rangesIn(api, request.prefixes);
    return request.isOneKey ? KeyRanges(KeyRange::single(ranges.front().begin)) : ranges;
}

QString pipeFaultSentence(const SnapshotFault &fault, const QString &name)
{
    if (fault.content == SnapshotFault::Content::Empty)
        return VerbSource::tr("%1 is empty. The command that writes to it may have failed.").arg(name);
    if (fault.kind == SnapshotFault::Kind::NotAFile && !fault.detail.isEmpty())
        return VerbSource::tr("Standard input is a terminal. Pipe a snapshot into it, or name a file.");
    if (fault.kind == SnapshotFault::Kind::NotUnpacked)
        return VerbSource::tr("%1 cannot be copied into a temporary file: %2").arg(name, fault.detail);
    if (fault.kind == SnapshotFault::Kind::NoSpace)
        return VerbSource::tr("%1 needs a temporary file, but only %2 are free in %3, and %4 must stay free. "
                              "Free up space, or set TMPDIR to a folder on a larger disk.")
            .arg(name, formatSize(fault.freeBytes), fault.detail, formatSize(ScratchFile::usualReserve));
    if (fault.kind == SnapshotFault::Kind::NoDatabase && fault.content == SnapshotFault::Content::Unknown)
        return VerbSource::
            tr("%1 is not an etcd 3 snapshot. Anything else, such as an export, cannot be read from a pipe.")
                .arg(name);
    return faultSentence(fault, name);
}

} // namespace

VerbSource::VerbSource(SourceRequest request, Console &console)
    : m_request(std::move(request))
    , m_console(console)
{
    for (const QString &warning : std::as_const(m_request.warnings))
        console.printNote(warning);
    if (m_request.snapshot.isEmpty())
        findEndpoints();
    else
        openSnapshot();
}

VerbSource::~VerbSource()
{
    m_console.showProgress({});
    // The session may emit signals while it is destroyed. Members declared after it are gone by then.
    if (m_session)
        m_session->disconnect(this);
}

Link &VerbSource::link() const
{
    return *m_session->firstLink();
}

void VerbSource::openSnapshot()
{
    // Salvage mode finds more damage and verifies the checksum before any output. So it is used even without
    // --salvage, and openSnapshotSession() then refuses a damaged database.
    RecoveryChoice choice = m_request.choice;
    choice.salvages = true;
    m_snapshot = std::make_unique<SnapshotOpening>(m_request.snapshot, choice, nullptr,
                                                   spoolingOf(m_request.snapshot));
    m_console.showProgress([this] {
        // Draw nothing yet: the program that feeds the pipe, such as ssh, may be asking for a password.
        if (m_snapshot->progress() == 0)
            return QString();
        return (m_snapshot->isUnpacking() ? tr("Unpacking the snapshot: %1%")
                                          : tr("Reading the snapshot: %1%"))
            .arg(int(m_snapshot->progress() * 100));
    });
    connect(m_snapshot.get(), &SnapshotOpening::finished, this, &VerbSource::openSnapshotSession);
}

void VerbSource::refuseSnapshot(const QString &reason)
{
    m_request.onUnreadable ? m_request.onUnreadable(reason) : m_console.fail(reason);
}

void VerbSource::openSnapshotSession()
{
    if (const std::optional<SnapshotFault> &fault = m_snapshot->fault()) {
        QString sentences = verbFaultSentence(*fault, m_request.snapshot);
        const bool isDamage =
            fault->kind == SnapshotFault::Kind::Truncated || fault->kind == SnapshotFault::Kind::Damaged;
        if (isDamage && fault->isBeyondSalvage)
            sentences += u' ' + tr("It cannot be salvaged while it is compressed. If another program "
                                   "extracts a part of it, give that part.");
        return refuseSnapshot(sentences);
    }
    const MemberFiles *const member = m_snapshot->member().get();
    if (const QString folder = member ? QString() : dataDirectoryOfDatabase(m_request.snapshot);
        !folder.isEmpty())
        m_console.printNote(LossText::logBeside() + u' ' +
                            tr("To read it too, give the data directory: %1").arg(folder));
    if (!member && m_request.choice.apply != RecoveryChoice::Apply::None)
        return refuseSnapshot(
            tr("--apply needs a data directory. %1 has no WAL.").arg(nameOfInput(m_request.snapshot)));
    m_settings.loadsKeys = false;
    m_session = std::make_unique<Session>(m_settings, m_snapshot->services());
    const std::optional<DatabaseLoss> &loss = m_session->snapshot()->facts().loss;
    if (!m_request.choice.salvages && (loss || (member && member->mayLackWrites()))) {
        QString sentences =
            loss ? LossText::headline(*loss, member) : MemberFilesText::missingWrites(*member);
        if (m_request.isChoiceFixed)
            sentences += u' ' + tr("To read what is left of it, give it with --snapshot and add --salvage.");
        else if (!loss)
            sentences += u' ' + tr("To read what is left of it, add --salvage.");
        else if (!member || !member->databaseName.isEmpty())
            sentences += u' ' + tr("Details: %1.").arg(loss->detail) + u' ' +
                         tr("To read what is left of it, add --salvage.");
        else
            sentences += u' ' + tr("%1 wal prints the requests in the WAL.").arg(programName());
        return refuseSnapshot(nameOfInput(m_request.snapshot) + QStringLiteral(": ") + sentences);
    }
    if (!loss && m_request.choice.keys == RecoveryChoice::Keys::Uncertain)
        return refuseSnapshot(tr("The database is intact, so it has no uncertain keys."));
    for (const QString &note : m_request.isForReport ? QStringList() : recoveryNotes())
        m_console.printNote(note);
    m_session->open();
    if (!m_request.isForReport)
        m_console.markIncomplete(salvagedText(link().keys().store().features().completeness));
    chooseRanges();
}

QStringList VerbSource::recoveryNotes() const
{
    const SnapshotFacts &facts = m_session->snapshot()->facts();
    const std::shared_ptr<const MemberFiles> &member = m_snapshot->member();
    QStringList notes{LossText::summary(facts, member.get())};
    if (hasCutChecksum(*m_session->snapshot()))
        notes += LossText::cutChecksum();
    notes += LossText::extraBytes(bytesAfterChecksum(*m_session->snapshot()));
    if (facts.loss && (!member || !member->databaseName.isEmpty())) {
        notes << LossText::details(*facts.loss) << LossText::keyCertaintyExplanation(*facts.loss);
        if (facts.choice.keys == RecoveryChoice::Keys::Certain && facts.loss->uncertainKeys > 0)
            notes += tr("To read the uncertain keys instead, use --salvage=uncertain.");
    }
    if (!member)
        return notes;
    notes << MemberFilesText::inUse(*member) << MemberFilesText::v2Keys(*member)
          << MemberFilesText::missingWrites(*member);
    if (const QString omitted = MemberFilesText::omittedRequests(*member); !omitted.isEmpty())
        notes += omitted + u' ' + tr("To include them, add --apply all.");
    if (const MemberFaultText verdict = MemberFilesText::verdict(*member); verdict.severity != Severity::Note)
        notes += verdict.headline;
    return notes;
}

void VerbSource::findEndpoints()
{
    const Profile &profile = m_request.profile;
    if (profile.srv.domain.isEmpty())
        return makeSettings();
    m_endpoints = lookUpSrvEndpoints(m_resolver, profile.srv.domain, profile.srv.serviceName,
                                     srvSchemeOf(profile), profile.connectTimeout);
    m_endpoints.then(this, [this](const Result<SrvEndpoints> &found) {
        if (found)
            m_request.profile.endpoints += found->endpoints;
        else if (m_request.profile.endpoints.isEmpty())
            return m_console.fail(tr("No endpoints were found in DNS: %1").arg(found.error().detail));
        makeSettings();
    });
}

void VerbSource::makeSettings()
{
    const Profile &profile = m_request.profile;
    Result<SessionSettings> settings = sessionSettings(profile);
    if (!settings)
        return m_console.fail(tr("The connection is not valid: %1").arg(settings.error().detail));
    m_settings = std::move(*settings);
    m_settings.readOnly = true;
    m_settings.quorumReads = m_request.quorumReads;
    m_settings.keepWork = false;
    m_settings.loadsKeys = false;
    m_secrets = std::make_shared<TerminalSecrets>(profile, m_console);

    QList<SecretKind> missing;
    if (m_request.password)
        (profile.usesToken ? m_settings.login.token : m_settings.login.password) = *m_request.password;
    else if (profile.usesToken || !profile.user.isEmpty())
        missing += profile.usesToken ? SecretKind::Token : SecretKind::Password;
    if (!TlsFiles(profile.tls, {}).lockedFile().isEmpty())
        missing += SecretKind::KeyPassphrase;
    if (m_request.proxyPassword)
        m_settings.proxyPassword = *m_request.proxyPassword;
    else if (!profile.proxy.user.isEmpty() && !profile.tunnel.isSet())
        missing += SecretKind::ProxyPassword;
    findSecrets(missing);
}

void VerbSource::findSecrets(QList<SecretKind> kinds)
{
    if (kinds.isEmpty())
        return connectToCluster();
    const SecretKind kind = kinds.takeFirst();
    m_secret = m_secrets->find(kind);
    m_secret.then(this, [this, kind, kinds](const Result<QString> &secret) {
        if (!secret)
            return m_console.fail(secret.error().detail);
        if (kind == SecretKind::Password)
            m_settings.login.password = *secret;
        else if (kind == SecretKind::Token)
            m_settings.login.token = cleanToken(*secret);
        else
            (kind == SecretKind::KeyPassphrase ? m_settings.keyPassphrase : m_settings.proxyPassword) =
                *secret;
        findSecrets(kinds);
    });
}

void VerbSource::connectToCluster()
{
    m_session = std::make_unique<Session>(m_settings);
    m_session->setSshAnswerer(m_secrets);
    connect(m_session.get(), &Session::opened, this, [this, began = steadyNow()] {
        if (m_session->settings().endpoints.size() > 1 && link().members() && !m_request.isForReport)
            m_agreement = std::make_unique<EndpointAgreement>(link(), m_console, steadyNow() - began);
    });
    connect(m_session.get(), &Session::opened, this, &VerbSource::chooseRanges, Qt::QueuedConnection);
    connect(m_session.get(), &Session::stateChanged, this, &VerbSource::handleFailedAttempt);
    connect(m_session.get(), &Session::loginRefused, this,
            [this](const Error &error) { m_console.fail(failureText(error)); });
    QTimer::singleShot(pollTimes::tick, this, &VerbSource::lookForDefragmentation);
    // Fail if the status poll finds the cluster unreachable. A large read would take long to time out.
    connect(m_session.get(), &Session::statusChanged, this, [this] {
        const std::optional<Error> &error = m_session->lastError();
        if (!m_request.readsKeys || !m_session->firstLink() || !error)
            return;
        // For a distant cluster, wait two timeouts, so that a second status call can try a new connection.
        const LinkSpeed speed = link().keys().store().linkSpeed();
        const qint64 patience = qint64(m_settings.callTimeout) * (speed.isRemote ? 2 : 1);
        const bool isUnreachable = error->kind == ErrorKind::Timeout || error->kind == ErrorKind::Network;
        if (isUnreachable && !(speed.isRemote && speed.isBusy) && link().pulse().silence() >= patience)
            m_console.fail(failureText(*error));
    });
    m_console.showProgress([] { return tr("Connecting…"); });
    m_session->open();
}

/// Such a member answers no request, but still serves its metrics.
void VerbSource::lookForDefragmentation()
{
    if (m_session->firstLink() || m_settings.tunnel.isSet())
        return;
    const QUrl endpoint = m_session->endpointInUse();
    m_metrics =
        fetchMetrics(*m_session, endpoint).then(this, [this, endpoint](const Result<Metrics> &metrics) {
            if (metrics && metrics->isDefragmenting > 0)
                m_defragmenting = {endpoint, metrics->memberId};
        });
}

void VerbSource::handleFailedAttempt()
{
    if (m_session->state() != Session::State::Retrying)
        return;
    const Error error = m_session->lastError().value_or(Error());
    // If the TLS client key is on the SSH host, only connecting reveals that it needs a passphrase.
    if (m_settings.tls.isOnSshHost && error.tlsCause == TlsCause::KeyNeedsPassphrase) {
        if (m_secret.isActive())
            return;
        m_secret = m_secrets->find(SecretKind::KeyPassphrase);
        m_secret.then(this, [this, error](const Result<QString> &secret) {
            if (secret && !secret->isEmpty())
                m_session->setKeyPassphrase(*secret);
            else
                m_console.fail(secret ? failureText(error) : secret.error().detail);
        });
        return;
    }
    const qsizetype attempts = std::max(m_settings.endpoints.urls().size(),
                                        error.kind == ErrorKind::Timeout ? qsizetype(1) : attemptsForV2);
    if (++m_failedAttempts < attempts && error.kind != ErrorKind::Local && !tunnelFailure(*m_session))
        return;
    if (!m_defragmenting)
        return m_console.fail(failureText(error));
    m_session->disconnect(this);
    if (m_request.onDefragmenting)
        return m_request.onDefragmenting(m_defragmenting->first, m_defragmenting->second);
    m_console.fail(tr("%1 is being defragmented, and serves no requests until that ends.")
                       .arg(endpointText(m_defragmenting->first)));
}

void VerbSource::chooseRanges()
{
    if (!m_request.readsKeys) { // skip the permissions, since looking them up needs a quorum
        emit opened();
        return;
    }
    if (m_request.needsV3 && link().api() == Api::V2)
        return m_console.fail(tr("This needs the v3 API. The keys of v2 are not in the database file."));
    if (m_request.at.isValid() && !link().keys().store().features().history)
        return m_console.fail(tr("The v2 API keeps no older revisions, so --rev cannot be used."));
    const KeyRanges requested = requestedRangesOf(m_request, link().api());
    const KeyRanges shown = rangesIn(link().api(), m_settings.prefixes);
    m_ranges = requested.within(shown);
    if (m_ranges != requested && !m_request.prefixes.isEmpty()) {
        const QString limit = tr("This connection is limited to %1.").arg(describeRanges(shown));
        if (m_ranges.isEmpty())
            return m_console.fail(limit);
        markHidden(requested.minus(shown), limit);
    }
    if (!m_request.isOneKey)
        m_rights = link().askRights();
    if (!m_rights.isActive())
        return checkRevision();
    m_rights.then(this, [this](const Result<AccessRights> &rights) {
        // NotFound: the client certificate's name is no etcd user. Go on; a read will fail if that matters.
        m_isNoUser = !rights && rights.error().kind == ErrorKind::NotFound;
        rights ? narrowRanges(*rights) : checkRevision();
    });
}

/// Limits m_ranges to what the user's roles may read, but only if a test read outside them is denied. Roles
/// have no effect while authentication is off.
void VerbSource::narrowRanges(const AccessRights &rights)
{
    const KeyRanges readable = m_ranges.within(rights.readable);
    const KeyRanges denied = m_ranges.minus(readable);
    if (!rights.everything)
        m_readable = rights.readable;
    if (rights.everything || readable.isEmpty() || denied.isEmpty())
        return checkRevision();
    const QByteArray &first = denied.front().begin;
    m_probe = link().keys().store().get(first.isEmpty() ? successorOf(first) : first);
    m_probe.then(this, [this, readable, denied](const Result<ReadResult> &read) {
        if (!read && read.error().kind == ErrorKind::PermissionDenied) {
            m_ranges = readable;
            m_isLimitedByRights = true;
            markHidden(
                denied,
                tr("This user may only read %1. Other keys are left out.").arg(describeRanges(readable)));
        }
        checkRevision();
    });
}

void VerbSource::markHidden(const KeyRanges &hidden, const QString &cause)
{
    if (hidden.within(KeyRange::prefix(m_request.folderPrefix)).isEmpty())
        return;
    m_console.markIncomplete(cause);
    m_console.markIncomplete(hiddenKeysAdvice());
}

QString VerbSource::hiddenKeysAdvice()
{
    return tr("The source shows only some of the keys. Choose those with --prefix.");
}

void VerbSource::checkRevision()
{
    const qint64 wanted = m_request.at.value;
    if (!m_request.at.isValid() || m_ranges.isEmpty())
        return finishOpening();
    m_span = readHistorySpan(link().keys().store(), m_ranges.front(), wanted);
    m_span.then(this, [this, wanted](const Result<HistorySpan> &span) {
        if (span && wanted > span->newest)
            m_console.fail(tr("Revision %1 does not exist yet. The newest is %2.")
                               .arg(formatNumber(wanted), formatNumber(span->newest)));
        else if (span && wanted < span->oldest)
            m_console.fail(tr("Revision %1 has been compacted. The oldest that is left is %2.")
                               .arg(formatNumber(wanted), formatNumber(span->oldest)));
        else
            finishOpening(); // if `span` is an error, reading the keys will report it
    });
}

void VerbSource::finishOpening()
{
    KeySpace &keys = link().keys();
    keys.feed().limitTo(m_ranges);
    if (!m_session->snapshot()) {
        const QString state = QStandardPaths::writableLocation(QStandardPaths::AppLocalDataLocation);
        keys.preferences().readOnly(preferencesPath(state, m_session->settings(), link().api()));
    }
    keys.preferences().setEncryptionKeys(m_request.encryptionKeys);
    afterEndpointCheck([this] { emit opened(); });
}

QStringList VerbSource::omissionNotes() const
{
    QStringList sentences;
    if (const QString absence = absenceText(link().keys().store().features().completeness);
        !absence.isEmpty())
        sentences += absence;
    if (const SnapshotInfo *const files = m_session->snapshot(); files && !m_request.choice.readsLoosePages) {
        const std::optional<DatabaseLoss> &loss = files->facts().loss;
        const bool hasDatabase = !m_snapshot->member() || !m_snapshot->member()->databaseName.isEmpty();
        if (loss && (loss->isEndLost || !loss->gaps.empty()) && hasDatabase)
            sentences += tr("Unreferenced pages may have more keys. To search them, use --salvage=uncertain "
                            "--unused-pages.");
    }
    if (!m_settings.prefixes.isEmpty() && m_request.prefixes.isEmpty())
        sentences += tr("This connection is limited to %1.")
                         .arg(describeRanges(KeyRanges::prefixes(m_settings.prefixes)));
    if (link().keys().store().features().hiddenKeys)
        sentences += tr("The v2 API does not list names that begin with “_”.");
    return sentences;
}

/// Explains a failed login or a denied permission with the user's name. Empty for other errors.
QString VerbSource::refusalText(const Error &error) const
{
    if (error.kind == ErrorKind::Unauthenticated && !m_settings.login.user.isEmpty() &&
        (error.serverMessage.contains(u"authentication failed") || error.v2Code == 110))
        return tr("The password is wrong, or there is no user “%1”.")
            .arg(printable(m_settings.login.user.toUtf8()));
    const bool isNoUser = (m_isNoUser && error.kind == ErrorKind::PermissionDenied) ||
                          error.serverMessage.contains(u"user name not found"); // root-only calls say this
    if (isNoUser && !m_settings.login.isSet()) {
        const QString text =
            tr("The client certificate's name, “%1”, is not an etcd user.").arg(printable(m_session->user()));
        return m_request.profile.id.isNull() ? text + u' ' + tr("Sign in with --user.") : text;
    }
    if (error.kind != ErrorKind::PermissionDenied || m_session->user().isEmpty() || m_ranges.isEmpty())
        return {};
    const QString user = printable(m_session->user());
    if (m_readable && m_readable->isEmpty())
        return tr("The user “%1” may not read any keys.").arg(user);
    if (m_readable && m_ranges.within(*m_readable).isEmpty())
        return tr("The user “%1” may not read %2, only %3.")
            .arg(user, describeRanges(m_ranges), describeRanges(*m_readable));
    return m_ranges.covers(KeyRange::all())
               ? tr("The user “%1” may not read all keys. Choose some with --prefix.").arg(user)
               : tr("The user “%1” may not read all of %2.").arg(user, describeRanges(m_ranges));
}

QString VerbSource::failureText(const Error &error) const
{
    if (m_session->snapshot())
        return nameOfInput(m_request.snapshot) + QStringLiteral(": ") + errorSentence(error);
    if (const TunnelFailure *failure = tunnelFailure(*m_session))
        return failure->cause == TunnelFailure::Cause::NeedsAnswer
                   ? tr("ssh has a question, but there is no terminal to ask on.")
                   : tunnelText(*failure);
    if (const QString refusal = refusalText(error); !refusal.isEmpty())
        return endpointVia(*m_session) + QStringLiteral(": ") + refusal;
    Error shown = error;
    const QString fingerprint = m_request.profile.id.isNull() ? cutFingerprint(shown) : QString();
    // errorText() is not used, because its advice refers to the window.
    QString text = endpointVia(*m_session) + QStringLiteral(": ") + errorSentence(shown);
    if (const QString hint = lostQuorumHint(error); !hint.isEmpty() && !m_session->firstLink())
        text += u' ' + hint;
    const bool mayBeOfProxy =
        error.kind == ErrorKind::Network || error.kind == ErrorKind::Timeout || isForeignAnswer(error);
    if (const auto proxy = proxyRouteOf(m_settings, m_session->endpointInUse()); proxy && mayBeOfProxy) {
        text += u' ' + proxySentence(*proxy);
        if (proxy->source == ProxyRoute::Source::Environment)
            text += u' ' +
                    tr("To connect without it, add %1 to no_proxy.").arg(m_session->endpointInUse().host());
    }
    const bool isUnreached =
        !m_session->firstLink() && (error.kind == ErrorKind::Network || error.kind == ErrorKind::Timeout);
    if (QUrl unused = unusedProxyOf(m_settings, m_session->endpointInUse());
        isUnreached && !unused.isEmpty()) {
        if (!unused.userName().isEmpty())
            unused.setPassword(QStringLiteral("PASSWORD"));
        text += u' ' + unusedProxySentence(unused) + u' ' +
                tr("To use it, add --proxy %1").arg(unused.toString(QUrl::FullyEncoded));
    }
    if (!m_request.profile.id.isNull())
        return text;
    if (error.tlsCause == TlsCause::UnknownAuthority || error.tlsCause == TlsCause::SelfSigned ||
        error.tlsCause == TlsCause::BadSignature)
        text += u' ' + tr("Give its CA certificate with --cacert.");
    else if (error.tlsCause == TlsCause::ClientCertificateRequired)
        text += u' ' + tr("Give one with --cert and --key.");
    else if (error.kind == ErrorKind::Unauthenticated && !m_settings.login.isSet())
        text += u' ' + tr("Sign in with --user.");
    if (!fingerprint.isEmpty())
        text +=
            u' ' +
            tr("If you have checked that this certificate is the server's, trust it with --fingerprint %1")
                .arg(fingerprint);
    return text;
}

void VerbSource::fail(const Error &error)
{
    const bool mayBeNoUser =
        error.kind == ErrorKind::PermissionDenied && m_request.isOneKey && !m_settings.login.isSet();
    m_rights = mayBeNoUser ? link().askRights(true) : Call<AccessRights>();
    if (!m_rights.isActive())
        return m_console.fail(failureText(error));
    m_rights.then(this, [this, error](const Result<AccessRights> &rights) {
        m_isNoUser = !rights && rights.error().kind == ErrorKind::NotFound;
        m_console.fail(failureText(error));
    });
}

void VerbSource::afterEndpointCheck(const std::function<void()> &proceed)
{
    if (m_agreement && !m_agreement->isEndpointCheckFinished()) {
        connect(m_agreement.get(), &EndpointAgreement::endpointCheckFinished, this, proceed);
    } else {
        proceed();
    }
}

void VerbSource::whenApisAreKnown(const std::function<void()> &proceed)
{
    if (!m_session->awaitsOtherApi())
        return proceed();
    auto *const timer = new QTimer(this);
    timer->setSingleShot(true);
    connect(timer, &QTimer::timeout, this, proceed);
    connect(m_session.get(), &Session::statusChanged, timer, [this, timer] {
        if (timer->isActive() && !m_session->awaitsOtherApi())
            timer->start(0);
    });
    timer->start(3'000);
}

void VerbSource::searchOtherApi(SourceChoice search, const std::function<void()> &proceed)
{
    // Only v3 has revisions, so --rev chooses the API too.
    if (m_request.profile.api != Profile::ApiChoice::Auto || m_request.at.isValid())
        return proceed();
    if (m_snapshot && m_snapshot->member() && m_snapshot->member()->hasV2Keys)
        m_console.markIncomplete(tr("The v2 keys cannot be read from files. To read only the v3 keys, use "
                                    "--snapshot with --api v3."));
    search.ranges = requestedRangesOf(m_request, Api::V2).within(rangesIn(Api::V2, {m_request.folderPrefix}));
    search.namesOnly = true;
    whenApisAreKnown([this, search, proceed] {
        if (m_session->links().size() < 2)
            return proceed();
        KeySpace &keys = m_session->links().back()->keys();
        keys.feed().limitTo(rangesIn(Api::V2, m_settings.prefixes));
        m_v2Keys = KeySource::open(search, &keys);
        readV2Keys(proceed);
    });
}

void VerbSource::readV2Keys(const std::function<void()> &proceed)
{
    letFinish(m_v2Keys->next(), this, [this, proceed](const Result<SharedPart> &part) {
        if (part && *part && (*part)->keys.isEmpty())
            return readV2Keys(proceed);
        if (!part || *part || !unreadValuesText(m_v2Keys->facts().tally).isEmpty())
            m_console.markIncomplete(tr("The cluster also has v2 keys that may match, and they are left out. "
                                        "Choose the API with --api v2 or --api v3."));
        proceed();
    });
}

QString verbFaultSentence(const SnapshotFault &fault, const QString &path)
{
    if (spoolingOf(path))
        return pipeFaultSentence(fault, nameOfInput(path));
    using enum RecognisedFile::Kind;
    // If a regular file is recognised as DataDirectory, it is a WAL segment inside one.
    const RecognisedFile file =
        fault.kind == SnapshotFault::Kind::NoDatabase ? recogniseFile(path) : RecognisedFile();
    if (file.kind == DataDirectory)
        return VerbSource::tr("%1 is a WAL segment. Give the data directory instead: %2")
            .arg(QDir::toNativeSeparators(path), QDir::toNativeSeparators(file.path));
    if (file.kind == WriteAheadLog)
        return VerbSource::
            tr("%1 is a WAL segment. Give the data directory instead, which has all segments in member/wal.")
                .arg(QDir::toNativeSeparators(path));
    return faultSentence(fault, path);
}

} // namespace etcdscope
