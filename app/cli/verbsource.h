// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "app/cli/sourceoptions.h"
#include "core/base/async/call.h"
#include "core/base/error.h"
#include "core/client/net/endpoints/srvlookup.h"
#include "core/client/snapshot/snapshotfault.h"
#include "core/cluster/health/polling/metrics.h"
#include "core/connections/profiles/secretstore.h"
#include "core/connections/session/sessionsettings.h"
#include "core/history/revisions/historyspan.h"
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
struct SourceChoice;

/// Opens the cluster or snapshot of a subcommand as a read-only session, which loads no index and writes no
/// file. Unlike the window, it gives up when every endpoint has failed. It calls Console::fail() if the
/// source cannot be opened, or stops answering while keys are read. It calls Console::markIncomplete() if
/// requested keys are hidden or lost.
class VerbSource final : public QObject
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(VerbSource)

public:
    VerbSource(SourceRequest request, Console &console);
    ~VerbSource() override;

    // The following functions may only be called after opened().
    [[nodiscard]] Session &session() const { return *m_session; }
    [[nodiscard]] Link &link() const;
    /// The requested keys, limited to the connection's prefixes and to the user's read permissions.
    [[nodiscard]] const KeyRanges &readableRanges() const { return m_ranges; }
    [[nodiscard]] bool isLimitedByRights() const { return m_isLimitedByRights; }
    [[nodiscard]] Position requestedRevision() const { return m_request.at; }
    [[nodiscard]] bool isSnapshot() const { return !m_request.snapshot.isEmpty(); }
    /// Notes on keys that this source cannot show. They are printed when nothing was found.
    [[nodiscard]] QStringList omissionNotes() const;
    [[nodiscard]] QString failureText(const Error &error) const;
    /// Ends the subcommand with failureText(). If a client certificate was denied access, it first checks
    /// whether the certificate's name is an etcd user, to give a better message.
    void fail(const Error &error);
    /// Calls `proceed` once the check that all endpoints are one cluster is done; at once for one endpoint.
    void afterEndpointCheck(const std::function<void()> &proceed);
    /// Calls `proceed` after it has marked the input as incomplete if the cluster also has v2 keys that were
    /// requested and may match `search`. Call it once, after the keys are read.
    void searchOtherApi(SourceChoice search, const std::function<void()> &proceed);
    [[nodiscard]] static QString hiddenKeysAdvice();

signals:
    /// Comes only after the check that all endpoints are one cluster.
    void opened();

private:
    void openSnapshot();
    void openSnapshotSession();
    void refuseSnapshot(const QString &reason);
    [[nodiscard]] QStringList recoveryNotes() const;
    void findEndpoints();
    void makeSettings();
    void findSecrets(QList<SecretKind> kinds);
    void connectToCluster();
    void lookForDefragmentation();
    void handleFailedAttempt();
    void chooseRanges();
    void narrowRanges(const AccessRights &rights);
    void checkRevision();
    void finishOpening();
    void markHidden(const KeyRanges &hidden, const QString &cause);
    /// Calls `proceed` once it is known whether the cluster also has the v2 API, or after three seconds.
    void whenApisAreKnown(const std::function<void()> &proceed);
    void readV2Keys(const std::function<void()> &proceed);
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
    KeyRanges m_ranges;
    std::optional<KeyRanges> m_readable; // what the user's roles may read; nullopt = all keys, or unknown
    bool m_isLimitedByRights = false;
    bool m_isNoUser = false; // the cluster does not know the name in the client certificate
    qsizetype m_failedAttempts = 0;
    Call<SrvEndpoints> m_endpoints;
    Call<Metrics> m_metrics;
    std::optional<std::pair<QUrl, quint64>> m_defragmenting; // the endpoint and the ID of such a member
    Call<QString> m_secret;
    Call<AccessRights> m_rights;
    Call<ReadResult> m_probe;
    Call<HistorySpan> m_span;
};

/// Returns the message for a path that is not a usable snapshot. It may read the file to say what it is.
[[nodiscard]] QString verbFaultSentence(const SnapshotFault &fault, const QString &path);

} // namespace etcdscope
