// SPDX-License-Identifier: Apache-2.0
#include "core/connections/keychain/keychainprobe.h"

#include "core/base/async/background.h"
#include "core/base/async/chained.h"

#ifdef QT_DBUS_LIB
#include <QDBusArgument>
#include <QDBusConnection>
#include <QDBusMessage>
#include <QDBusMetaType>
#include <QDBusObjectPath>
#include <QDBusPendingCallWatcher>
#include <QDBusVariant>
#include <QMap>
#include <QVariant>
#endif

namespace etcdscope {

namespace {

#ifdef QT_DBUS_LIB
using namespace Qt::StringLiterals;
using BusReply = Result<QVariantList>;
using ItemAttributes = QMap<QString, QString>;

Result<void> lockedIf(bool isLocked)
{
    if (isLocked)
        return Error{.kind = ErrorKind::Unauthenticated, .detail = u"keychain: locked or not set up"_s};
    return {};
}

Call<QVariantList> callBus(QObject *context, QDBusMessage message, const QVariantList &arguments)
{
    message.setArguments(arguments);
    const Promise<QVariantList> promise;
    auto *const watcher =
        new QDBusPendingCallWatcher(QDBusConnection::sessionBus().asyncCall(message), context);
    QObject::connect(watcher, &QDBusPendingCallWatcher::finished, watcher, [watcher, promise] {
        watcher->deleteLater();
        if (watcher->isError())
            promise.finish(Error{.kind = ErrorKind::Unsupported,
                                 .detail = u"keychain: "_s + watcher->error().message()});
        else
            promise.finish(watcher->reply().arguments());
    });
    return promise.call();
}

QDBusMessage secretServiceCall(const QString &method, const QString &path = u"/org/freedesktop/secrets"_s,
                               const QString &interface = u"org.freedesktop.Secret.Service"_s)
{
    return QDBusMessage::createMethodCall(u"org.freedesktop.secrets"_s, path, interface, method);
}

/// Fails if the secret exists only in a locked keyring. Searches all keyrings, by QtKeychain's attributes.
Call<void> checkItem(QObject *context, const KeychainProbe::Query &query)
{
    qDBusRegisterMetaType<ItemAttributes>();
    const ItemAttributes attributes{{u"server"_s, query.service}, {u"user"_s, query.key}};
    return callBus(context, secretServiceCall(u"SearchItems"_s), {QVariant::fromValue(attributes)})
        .transform([](const BusReply &found) -> Result<void> {
            if (!found)
                return found.error();
            const auto unlocked = qdbus_cast<QList<QDBusObjectPath>>(found->value(0));
            const auto locked = qdbus_cast<QList<QDBusObjectPath>>(found->value(1));
            return lockedIf(unlocked.isEmpty() && !locked.isEmpty());
        });
}

Call<void> checkKeyring(QObject *context, const QString &path, const KeychainProbe::Query &query)
{
    if (path == u"/") // no default keyring; a write would prompt for the password of a new one
        return query.isWrite ? answered(lockedIf(true)) : checkItem(context, query);
    return chained<void>(
        callBus(context, secretServiceCall(u"Get"_s, path, u"org.freedesktop.DBus.Properties"_s),
                {u"org.freedesktop.Secret.Collection"_s, u"Locked"_s}),
        context, [context, query](const BusReply &reply) {
            // A failed call counts as locked: gnome-keyring can name a default keyring that does not exist.
            const bool isLocked = !reply || reply->value(0).value<QDBusVariant>().variant().toBool();
            if (query.isWrite || (isLocked && !query.searchesLocked))
                return answered(lockedIf(isLocked));
            return checkItem(context, query);
        });
}

Call<void> checkSecretService(QObject *context, const KeychainProbe::Query &query)
{
    return chained<void>(callBus(context, secretServiceCall(u"ReadAlias"_s), {u"default"_s}), context,
                         [context, query](const BusReply &alias) {
                             if (!alias)
                                 return answered<void>(alias.error());
                             return checkKeyring(context, alias->value(0).value<QDBusObjectPath>().path(),
                                                 query);
                         });
}

/// Returns the version of the KWallet that QtKeychain tries first; 0 = it uses the Secret Service.
int walletVersion()
{
#ifdef ETCDSCOPE_KEYCHAIN_READS_BACKEND
    const qsizetype chosen = QByteArrayList{"libsecret", "gnome", "kwallet4", "kwallet5", "kwallet6"}.indexOf(
        qgetenv("QTKEYCHAIN_BACKEND"));
    if (chosen >= 0)
        return chosen < 2 ? 0 : int(chosen) + 2;
#endif
    const int plasma = qEnvironmentVariableIntValue("KDE_SESSION_VERSION");
    return plasma > ETCDSCOPE_NEWEST_KWALLET ? 0 : plasma;
}

/// Picks the keychain as QtKeychain does: KWallet if that is wanted and answers, else the Secret Service.
Call<void> checkDesktop(QObject *context, const KeychainProbe::Query &query)
{
    const int plasma = walletVersion();
    if (plasma == 0)
        return checkSecretService(context, query);
    const auto walletCall = [daemon = plasma == 4 ? u"kwalletd"_s
                                                  : u"kwalletd%1"_s.arg(plasma)](const QString &method) {
        return QDBusMessage::createMethodCall(u"org.kde."_s + daemon, u"/modules/"_s + daemon,
                                              u"org.kde.KWallet"_s, method);
    };
    return chained<void>(
        callBus(context, walletCall(u"networkWallet"_s), {}), context,
        [context, query, walletCall](const BusReply &name) {
            if (!name)
                return checkSecretService(context, query);
            return callBus(context, walletCall(u"isOpen"_s), *name).transform([](const BusReply &isOpen) {
                return lockedIf(!isOpen || !isOpen->value(0).toBool());
            });
        });
}

bool connectToBus()
{
    return QDBusConnection::sessionBus().isConnected();
}
#else
Call<void> checkDesktop(QObject *, const KeychainProbe::Query &)
{
    return answered<void>({});
}

bool connectToBus()
{
    return true;
}
#endif

} // namespace

Call<void> KeychainProbe::checkAccessNeedsNoPrompt(const Query &query)
{
    m_queue.push_back({.query = query, .promise = {}});
    Call<void> call = m_queue.back().promise.call();
    if (m_queue.size() == 1)
        checkFirst();
    return call;
}

void KeychainProbe::checkFirst()
{
    const auto finish = [this](const Result<void> &result) {
        const Promise<void> promise = m_queue.front().promise;
        m_queue.pop_front();
        if (!m_queue.empty())
            checkFirst();
        promise.finish(result);
    };
    if (m_isConnected)
        return letFinish(checkDesktop(this, m_queue.front().query), this, finish);
    inBackground(this, &connectToBus, [this, finish](bool isConnected) { // the D-Bus connect blocks
        m_isConnected = isConnected;
        if (isConnected)
            checkFirst();
        else
            finish(
                Error{.kind = ErrorKind::Unsupported, .detail = QStringLiteral("there is no session bus")});
    });
}

} // namespace etcdscope
