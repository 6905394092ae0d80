// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "app/verbs/sourceoptions.h"
#include "core/base/call.h"
#include "core/base/error.h"
#include "core/history/historyspan.h"
#include "core/net/srvlookup.h"
#include "core/profiles/secretstore.h"
#include "core/session/sessionsettings.h"
#include "core/snapshot/snapshotfault.h"
#include "core/store/accessrights.h"
#include "core/store/entry.h"
#include "core/store/keyranges.h"
#include "core/store/keystore.h"

#include <QList>
#include <QObject>
#include <QString>
#include <QStringList>

#include <functional>
#include <memory>
#include <optional>

namespace etcdscope {

class Console;
class EndpointAgreement;
class KeySource;
class Link;
class Session;
class SnapshotOpening;
class TerminalSecrets;

/// Opens the cluster or the snapshot of a verb as a read-only session, which loads no index and writes no
/// file. Unlike the window, it gives up when each endpoint has failed. It ends the verb by Console::fail() if
/// the source cannot be opened, or falls silent while keys are read.
class VerbSource final : public QObject
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(VerbSource)

public:
    /// `console` is borrowed.
    VerbSource(SourceRequest request, Console &console);
    ~VerbSource() override;

    // After opened().
    [[nodiscard]] Session &session() const { return *m_session; }
    [[nodiscard]] Link &link() const;
    /// The requested keys, as far as the connection shows them and the user may read them.
    [[nodiscard]] const KeyRanges &ranges() const { return m_ranges; }
    [[nodiscard]] bool isLimitedByRights() const { return m_isLimitedByRights; }
    /// The keys that the user has asked for, and that the connection or the user's rights hide.
    [[nodiscard]] KeyRanges withheld() const { return m_asked.minus(m_ranges); }
    [[nodiscard]] Position at() const { return m_request.at; }
    [[nodiscard]] bool isSnapshot() const { return !m_request.snapshot.isEmpty(); }
    /// Sentences about keys of the source that are always left out, for a verb that has found nothing.
    [[nodiscard]] QStringList omissions() const;
    /// Why a read has failed, in sentences.
    [[nodiscard]] QString failureText(const Error &error) const;
    /// Ends the subcommand with failureText(). If a certificate was denied access, first asks whether its
    /// name is a user.
    void fail(const Error &error);
    /// Calls `proceed`. For a cluster, first lets the endpoints be compared.
    void whenVerified(const std::function<void()> &proceed);
    /// Calls `proceed` once omissions() knows whether the cluster has the v2 API too, or after three seconds.
    void whenApisAreKnown(const std::function<void()> &proceed);
    /// Passes on a sentence if the source may have v2 keys with these prefixes that it does not read, and
    /// otherwise an empty one.
    void findV2Keys(const QByteArrayList &prefixes, const std::function<void(const QString &)> &proceed);

signals:
    void opened();

private:
    void openSnapshot();
    void takeSnapshot();
    void refuseSnapshot(const QString &reason);
    [[nodiscard]] QStringList recoveryNotes() const;
    void findEndpoints();
    void makeSettings();
    void findSecrets(QList<SecretKind> kinds);
    void connectToCluster();
    void followSession();
    void chooseRanges();
    void narrowRanges(const AccessRights &rights);
    void checkRevision();
    void finishOpening();
    [[nodiscard]] QString refusalText(const Error &error) const;

    SourceRequest m_request;
    Console &m_console;
    DnsSrvResolver m_resolver;
    SessionSettings m_settings;
    std::shared_ptr<TerminalSecrets> m_secrets;
    std::unique_ptr<SnapshotOpening> m_snapshot;
    std::unique_ptr<Session> m_session;
    std::unique_ptr<EndpointAgreement> m_agreement; // null for a single endpoint
    std::unique_ptr<KeySource> m_v2Keys;
    KeyRanges m_asked;
    KeyRanges m_ranges;
    std::optional<KeyRanges> m_readable; // by the roles of a user who may not read everything
    bool m_isLimitedByRights = false;
    bool m_isNoUser = false; // the cluster does not know the name in the client certificate
    qsizetype m_failedAttempts = 0;
    Call<SrvEndpoints> m_endpoints;
    Call<QString> m_secret;
    Call<AccessRights> m_rights;
    Call<ReadResult> m_probe;
    Call<HistorySpan> m_span;
};

/// Says why `path` does not open as a snapshot. It may read the file, to say what that is instead.
[[nodiscard]] QString verbFaultSentence(const SnapshotFault &fault, const QString &path);

} // namespace etcdscope
