// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/profiles/environment.h"
#include "core/store/api.h"

#include <QObject>
#include <QString>

#include <optional>

namespace etcdscope {

class Session;

/// The cluster that a panel writes to, and whether it may write. Panels use this for questions, buttons and
/// the ConfirmationField. Owned by the workspace; the panels borrow it.
class WriteTarget final : public QObject
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(WriteTarget)

public:
    static constexpr qint64 mostWithoutTyping = 100; ///< number of keys

    /// `session` is borrowed and must outlive this object. `api` says whose keys are written. text() names it
    /// while the session has keys of another API too.
    explicit WriteTarget(Session &session, QObject *parent = nullptr, std::optional<Api> api = {});

    /// The cluster's name, which the user types to confirm. It does not depend on the endpoint in use.
    [[nodiscard]] const QString &name() const { return m_name; }
    /// The name with endpoint and environment: "payments (https://10.0.0.4:2379, PROD)". If the session has
    /// both APIs: "payments (v2 keys, https://10.0.0.4:2379, PROD)".
    [[nodiscard]] const QString &text() const { return m_text; }
    /// Calls `show` with text(), now and after every change, until `context` is destroyed.
    template<class Show> void showText(QObject *context, Show show)
    {
        show(m_text);
        connect(this, &WriteTarget::textChanged, context, [this, show] { show(m_text); });
    }
    [[nodiscard]] const Environment &environment() const { return m_environment; }
    /// Whether the user must type a confirmation before this many keys are deleted or moved.
    [[nodiscard]] bool asksToType(qint64 keys) const;

    /// Returns why nothing can be written now; empty when writing is allowed. A write that is sent anyway is
    /// refused by the session.
    [[nodiscard]] QString refusal() const;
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
    void updateText();

    [[nodiscard]] QString describe() const;

    Session &m_session;
    const std::optional<Api> m_api;
    const QString m_name;
    const Environment m_environment;
    QString m_text;
};

} // namespace etcdscope
