// SPDX-License-Identifier: Apache-2.0
#include "core/connections/profiles/secretkeeper.h"

#include "core/base/async/chained.h"
#include "core/base/async/foreachcall.h"
#include "core/client/net/endpoints/endpointset.h"

#include <algorithm>
#include <array>

namespace etcdscope {

namespace {

constexpr std::array allKinds{SecretKind::Password, SecretKind::KeyPassphrase, SecretKind::ProxyPassword,
                              SecretKind::Token, SecretKind::SshAnswers};

using ReadSecret = Result<std::optional<QString>>;

template<class T> std::optional<Error> failureOf(const Result<T> &result)
{
    return result ? std::nullopt : std::optional(result.error());
}

/// A store that does not exist here has no secrets, so its error does not count.
template<class T> Result<void> ignoringAbsentStore(const Result<T> &result)
{
    return result || result.error().kind == ErrorKind::Unsupported ? Result<void>() : result.error();
}

/// Makes the calls one after the other, also after a failure. The answer is the last error.
Call<std::monostate> tryEachCall(size_t count, QObject *context,
                                 const std::function<Call<void>(size_t)> &start)
{
    const auto outcome = std::make_shared<Result<std::monostate>>(std::monostate());
    const auto step = [start, outcome](size_t index) {
        return start(index).transform([outcome](const Result<void> &result) {
            if (!result)
                *outcome = result.error();
            return Result<void>();
        });
    };
    return forEachCall(count, 1, context, step).transform([outcome](const Result<void> &) {
        return *outcome;
    });
}

} // namespace

SecretKeeper::SecretKeeper(SecretStore &keychain, SecretStore &thisRun,
                           const QProcessEnvironment &environment, QObject *parent)
    : QObject(parent)
    , m_keychain(keychain)
    , m_thisRun(thisRun)
    , m_environment(environment)
{
}

Call<SecretKeeper::Found> SecretKeeper::find(const Profile &profile, SecretKind kind, Prompting prompting)
{
    if (profile.secretKeeping == Profile::SecretKeeping::AskEachTime)
        return answered<Found>(fromEnvironment(profile, kind, {}));
    if (profile.secretKeeping == Profile::SecretKeeping::ThisRun)
        return findInThisRun(profile, kind, {});
    return chained<Found>(m_keychain.with(prompting).read({profile.id, kind}), this,
                          [=, this](const ReadSecret &read) {
                              return read && *read ? answered<Found>(Found{Place::Keychain, **read, {}})
                                                   : findInThisRun(profile, kind, failureOf(read));
                          });
}

Call<SecretKeeper::Found> SecretKeeper::findInThisRun(const Profile &profile, SecretKind kind,
                                                      const std::optional<Error> &error)
{
    return m_thisRun.read({profile.id, kind})
        .transform([error, otherwise = fromEnvironment(profile, kind, error)](
                       const ReadSecret &read) -> Result<Found> {
            return read && *read ? Found{Place::ThisRun, **read, error} : otherwise;
        });
}

Login SecretKeeper::environmentLogin() const
{
    const QString user = m_environment.value(QStringLiteral("ETCDCTL_USER"));
    const qsizetype colon = user.indexOf(QLatin1Char(':'));
    const QString password = QStringLiteral("ETCDCTL_PASSWORD");
    Login login{colon < 0 ? user : user.left(colon), {}};
    if (m_environment.contains(password))
        login.password = m_environment.value(password);
    else if (colon >= 0)
        login.password = user.mid(colon + 1);
    else
        return login;
    if (login.password.isNull()) // an empty one is one that is said
        login.password = QStringLiteral("");
    return login;
}

QString SecretKeeper::environmentToken() const
{
    return m_environment.value(QStringLiteral("ETCDCTL_AUTH_JWT_TOKEN"));
}

SecretKeeper::Found SecretKeeper::fromEnvironment(const Profile &profile, SecretKind kind,
                                                  const std::optional<Error> &error) const
{
    const Login login = environmentLogin();
    const bool known = kind == SecretKind::Password && !profile.isFromOthers && !profile.user.isEmpty() &&
                       profile.user == login.user && !login.password.isNull();
    return known ? Found{Place::Environment, login.password, error} : Found{Place::Nowhere, {}, error};
}

Call<SecretKeeper::Kept> SecretKeeper::keep(const Profile &profile, SecretKind kind, const QString &secret)
{
    const SecretId id{profile.id, kind};
    if (profile.secretKeeping == Profile::SecretKeeping::AskEachTime)
        return answered(Result(Kept{}));
    const auto keepForThisRun = [=, this](const std::optional<Error> &error) {
        return m_thisRun.write(id, secret).transform([error](const Result<std::monostate> &written) {
            return written ? Result(Kept{Place::ThisRun, error}) : Result<Kept>(written.error());
        });
    };
    if (profile.secretKeeping == Profile::SecretKeeping::ThisRun)
        return keepForThisRun({});
    return chained<Kept>(
        m_keychain.with(Prompting::Allowed).write(id, secret), this,
        [keepForThisRun](const Result<std::monostate> &written) {
            return written ? answered<Kept>(Kept{Place::Keychain, {}}) : keepForThisRun(written.error());
        });
}

Call<SecretKeeper::Kept> SecretKeeper::move(const Profile &profile, Profile::SecretKeeping former)
{
    const auto moveKind = [=, this](size_t index) { return moveSecret(profile, allKinds[index], former); };
    auto moving = profile.secretKeeping == Profile::SecretKeeping::AskEachTime
                      ? forget(profile.id, Prompting::Allowed)
                      : tryEachCall(allKinds.size(), this, moveKind);
    return std::move(moving).transform([](const Result<std::monostate> &moved) {
        return Result(Kept{Place::Nowhere, failureOf(moved)});
    });
}

Call<void> SecretKeeper::moveSecret(const Profile &profile, SecretKind kind, Profile::SecretKeeping former)
{
    if (kind == SecretKind::SshAnswers) { // never moved: the user has chosen the place of each
        return profile.secretKeeping == Profile::SecretKeeping::Keychain
                   ? answered<void>({})
                   : withoutValue(forget(profile.id, kind, Prompting::Allowed));
    }
    const SecretId id{profile.id, kind};
    SecretStore *const keychain = &m_keychain.with(Prompting::Allowed);
    const auto put = [=, this](const QString &secret) {
        return chained<void>(keep(profile, kind, secret), this, [=, this](const Result<Kept> &kept) {
            if (const std::optional<Error> error = kept ? kept->error : kept.error())
                return answered<void>(*error); // the secret is safe where it was
            SecretStore &other = kept->place == Place::Keychain ? m_thisRun : *keychain;
            return other.remove(id).transform(ignoringAbsentStore<std::monostate>);
        });
    };
    // The keychain may not have taken one that it was to keep: it is looked for in both.
    const bool isInKeychain = former != Profile::SecretKeeping::ThisRun;
    SecretStore &first = isInKeychain ? *keychain : m_thisRun;
    SecretStore &second = isInKeychain ? m_thisRun : *keychain;
    return chained<void>(first.read(id), this, [=, this, &second](const ReadSecret &read) {
        if (read && *read)
            return put(**read);
        return chained<void>(second.read(id), this, [put, read](const ReadSecret &other) {
            return other && *other ? put(**other) : answered(ignoringAbsentStore(read ? other : read));
        });
    });
}

bool SecretKeeper::isForOthers(const Profile &changed, const Profile &saved)
{
    if (!changed.srv.domain.isEmpty() && changed.srv.domain != saved.srv.domain)
        return true;
    // The same address is another host behind another tunnel.
    if (changed.tunnel.farEnd() != saved.tunnel.farEnd() ||
        changed.tunnel.jumpHosts != saved.tunnel.jumpHosts)
        return true;
    const auto known = EndpointSet::parse(saved.endpoints);
    const auto wanted = EndpointSet::parse(changed.endpoints);
    if (!wanted)
        return false; // nothing is sent there
    const QList<QUrl> all = known ? known->urls() : QList<QUrl>();
    return std::ranges::any_of(wanted->urls(), [&all](const QUrl &url) {
        return std::ranges::none_of(all, [&url](const QUrl &other) {
            return other.host() == url.host() && other.port() == url.port() &&
                   (other.scheme() == url.scheme() || url.scheme() == QLatin1String("https"));
        });
    });
}

Call<std::monostate> SecretKeeper::forget(const QUuid &profile, Prompting prompting)
{
    return forgetKinds(profile, {allKinds.begin(), allKinds.end()}, prompting);
}

Call<std::monostate> SecretKeeper::forget(const QUuid &profile, SecretKind kind, Prompting prompting)
{
    return forgetKinds(profile, {kind}, prompting);
}

Call<std::monostate> SecretKeeper::forgetKinds(const QUuid &profile, const std::vector<SecretKind> &kinds,
                                               Prompting prompting)
{
    return tryEachCall(2 * kinds.size(), this, [=, this](size_t step) {
        SecretStore &store = step % 2 ? m_keychain.with(prompting) : m_thisRun;
        return store.remove({profile, kinds[step / 2]}).transform(ignoringAbsentStore<std::monostate>);
    });
}

} // namespace etcdscope
