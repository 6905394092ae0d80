// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/connections/profiles/environment.h"
#include "core/store/api.h"
#include "core/store/keyranges.h"

#include <QObject>
#include <QString>

#include <optional>

namespace etcdscope {

class KeySpace;
class Link;
class Session;

/// The cluster that a panel writes to, and whether it may write. Panels use this for questions, buttons and
/// the ConfirmationField. Owned by the workspace; the panels borrow it.
class WriteTarget final : public QObject
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(WriteTarget)

public:
    static constexpr qint64 mostWithoutTyping = 100; ///< number of keys

    /// `session` is borrowed and must outlive this object. `api` says whose keys are written. The texts name
    /// it while the session has keys of another API too.
    explicit WriteTarget(Session &session, QObject *parent = nullptr, std::optional<Api> api = {});

    /// The cluster's name, which the user types to confirm. It does not depend on the endpoint in use.
    [[nodiscard]] const QString &name() const { return m_name; }
    /// For titles and buttons: "payments", or "payments (v2)" if the session has both APIs. A long name loses
    /// its middle.
    [[nodiscard]] QString text() const;
    /// The endpoint in use; empty if the name tells it.
    [[nodiscard]] QString address() const;
    /// For tooltips, and to tell two of one name apart: "payments (v3 keys, https://10.0.0.4:2379, PROD)".
    [[nodiscard]] QString fullText() const;
    /// Calls `show` with text(), now and whenever it or address() may have changed, until `context` is
    /// destroyed.
    template<class Show> void showText(QObject *context, Show show)
    {
        show(text());
        connect(this, &WriteTarget::textChanged, context, [this, show] { show(text()); });
    }
    /// The keys of `api`, or else of the first API. Requires a session that has been open.
    [[nodiscard]] KeySpace &keys() const;
    [[nodiscard]] const Environment &environment() const { return m_environment; }
    /// Whether the user must type a confirmation before this many keys are deleted or moved.
    [[nodiscard]] bool asksToType(qint64 keys) const;

    /// Returns why nothing can be written now; empty when writing is allowed. A write that is sent anyway is
    /// refused by the session.
    [[nodiscard]] QString refusal() const;
    /// The keys that the user's roles allow to write; empty if these are all keys, or if that is not known.
    /// Roles may have changed since, so this marks keys in a review, and the cluster decides.
    [[nodiscard]] std::optional<KeyRanges> writableKeys() const;
    /// Whether the user can end a refusal(). A snapshot stays read-only.
    [[nodiscard]] bool canUnlock() const;
    /// Call this when the user wants to write although the session is read-only.
    void requestUnlock() { emit unlockRequested(); }

signals:
    /// refusal() has changed.
    void changed();
    void textChanged();
    void unlockRequested();

private:
    [[nodiscard]] Link &link() const;

    Session &m_session;
    const std::optional<Api> m_api;
    const QString m_name;
    const Environment m_environment;
};

} // namespace etcdscope
