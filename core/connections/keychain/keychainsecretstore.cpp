// SPDX-License-Identifier: Apache-2.0
#include "core/connections/keychain/keychainsecretstore.h"

#include "core/base/async/chained.h"
#include "core/connections/keychain/keychainprobe.h"

#include <QAbstractEventDispatcher>
#include <QFileInfo>

#include <qt6keychain/keychain.h>

#include <memory>

namespace etcdscope {

namespace {

[[maybe_unused]] Error unsupported(const char *why)
{
    return {.kind = ErrorKind::Unsupported, .detail = QLatin1String(why)};
}

/// Why no keychain can be reached from here, found out without reaching for one: libraries below would start
/// a session bus of their own, or never answer.
std::optional<Error> obstacle()
{
#if defined(Q_OS_UNIX) && !defined(Q_OS_DARWIN)
    if (qEnvironmentVariableIsEmpty("DBUS_SESSION_BUS_ADDRESS")) {
        const QString folder = qEnvironmentVariable("XDG_RUNTIME_DIR");
        if (folder.isEmpty() || !QFileInfo::exists(folder + QStringLiteral("/bus")))
            return unsupported("there is no session bus");
    }
    // libsecret answers from GLib's main loop; KWallet does not need it.
    const bool kde = qEnvironmentVariable("XDG_CURRENT_DESKTOP").contains(QLatin1String("KDE"));
    const QAbstractEventDispatcher *dispatcher = QAbstractEventDispatcher::instance();
    if (!kde && (!dispatcher || !dispatcher->inherits("QEventDispatcherGlib")))
        return unsupported("the event loop is not that of GLib");
#endif
    return std::nullopt;
}

QString keyOf(const SecretId &id)
{
    const char *kind = "password";
    if (id.kind == SecretKind::KeyPassphrase)
        kind = "key-passphrase";
    else if (id.kind == SecretKind::ProxyPassword)
        kind = "proxy-password";
    else if (id.kind == SecretKind::Token)
        kind = "token";
    else if (id.kind == SecretKind::SshAnswers)
        kind = "ssh-answers";
    else if (id.kind == SecretKind::WorkKey)
        kind = "local-data-key";
    return id.profile.toString(QUuid::WithoutBraces) + QLatin1Char('/') + QLatin1String(kind);
}

std::optional<Error> errorOf(const QKeychain::Job &job)
{
    Error error{.detail = QLatin1String(hasCredentialManager ? "Credential Manager: " : "keychain: ") +
                          job.errorString()};
    switch (job.error()) {
    case QKeychain::NoError:
    case QKeychain::EntryNotFound:
        return std::nullopt;
    case QKeychain::CouldNotDeleteEntry:
    case QKeychain::AccessDeniedByUser:
    case QKeychain::AccessDenied:
        return error;
    case QKeychain::NoBackendAvailable:
    case QKeychain::NotImplemented:
    case QKeychain::OtherError: // what 0.13 says of a bus without a Secret Service
        break;
    }
    if (!hasCredentialManager) // it is always there, but refuses a secret of more than about 18 KB
        error.kind = ErrorKind::Unsupported;
    return error;
}

} // namespace

KeychainSecretStore::KeychainSecretStore(const QString &service, QObject *parent)
    : SecretStore(parent)
    , m_service(service)
    , m_probe(std::make_shared<KeychainProbe>())
{
}

SecretStore &KeychainSecretStore::promptingStore()
{
    if (!m_promptingStore) {
        m_promptingStore = new KeychainSecretStore(m_service, this);
        m_promptingStore->m_prompting = Prompting::Allowed;
        m_promptingStore->m_probe = m_probe;
    }
    return *m_promptingStore;
}

template<class T, class Start>
Call<T> KeychainSecretStore::afterProbe(const SecretId &id, bool isWrite, Start start)
{
    if (const auto error = obstacle())
        return answered(Result<T>(*error));
    const bool mayPrompt = m_prompting == Prompting::Allowed;
    const auto proceed = [mayPrompt, start](const Result<void> &probed) {
        if (!probed && !mayPrompt)
            return answered(Result<T>(probed.error()));
        return start(!probed && needsUnlock(probed.error()));
    };
    const Promise<T> promise;
    letFinish(chained<T>(m_probe->checkAccessNeedsNoPrompt({m_service, keyOf(id), isWrite, mayPrompt}), this,
                         proceed),
              this, [promise](const Result<T> &result) { promise.finish(result); });
    return promise.call();
}

template<class T, class Job, class Take>
Call<T> KeychainSecretStore::run(const SecretId &id, Job *job, Take take)
{
    const Promise<T> promise;
    auto call = promise.call();
    // The Credential Manager lists the secrets of all programs together, and QtKeychain gives it the key
    // alone.
    job->setKey(hasCredentialManager ? QString(m_service + u'/' + keyOf(id)) : keyOf(id));
    job->setInsecureFallback(false);
    // The job deletes itself when it is done, and not before: the library's answer comes to it.
    QObject::connect(job, &QKeychain::Job::finished, job, [promise, job, take](QKeychain::Job *) {
        const auto error = errorOf(*job);
        promise.finish(error ? Result<T>(*error) : Result<T>(take(*job)));
    });
    job->start();
    return call;
}

Call<std::optional<QString>> KeychainSecretStore::read(const SecretId &id)
{
    using Secret = std::optional<QString>;
    return afterProbe<Secret>(id, false, [this, id](bool wasLocked) {
        auto reading = run<Secret>(
            id, new QKeychain::ReadPasswordJob(m_service), [](const QKeychain::ReadPasswordJob &job) {
                return job.error() == QKeychain::EntryNotFound ? std::nullopt : Secret(job.textData());
            });
        return chained<Secret>(std::move(reading), this, [this, id, wasLocked](const Result<Secret> &read) {
            if (!wasLocked || (read && *read))
                return answered(read);
            // libsecret answers "not found" if the user has cancelled its prompt.
            return m_probe->checkAccessNeedsNoPrompt({m_service, keyOf(id)})
                .transform([read](const Result<void> &probed) {
                    return probed ? read : Result<Secret>(probed.error());
                });
        });
    });
}

Call<std::monostate> KeychainSecretStore::write(const SecretId &id, const QString &secret)
{
    return afterProbe<std::monostate>(id, true, [this, id, secret](bool) {
        auto *job = new QKeychain::WritePasswordJob(m_service);
        job->setTextData(secret);
        return run<std::monostate>(id, job, [](const QKeychain::Job &) { return std::monostate(); });
    });
}

Call<std::monostate> KeychainSecretStore::remove(const SecretId &id)
{
    const auto removeNow = [this, id] {
        return run<std::monostate>(id, new QKeychain::DeletePasswordJob(m_service),
                                   [](const QKeychain::Job &) { return std::monostate(); });
    };
    return afterProbe<std::monostate>(id, false, [this, id, removeNow](bool isLocked) {
        if (!isLocked)
            return removeNow();
        // libsecret skips a locked secret and reports success. Reading it makes the desktop prompt.
        return chained<std::monostate>(read(id), this,
                                       [removeNow](const Result<std::optional<QString>> &read) {
                                           return read ? removeNow() : answered<std::monostate>(read.error());
                                       });
    });
}

} // namespace etcdscope
