// SPDX-License-Identifier: Apache-2.0
#include "ui/workspace/writetarget.h"

#include "core/connections/session/session.h"
#include "ui/text/connections/tunneltext.h"
#include "ui/text/errortext.h"
#include "ui/text/kinetext.h"
#include "ui/workspace/environmentlook.h"

#include <QStringList>

namespace etcdscope {

WriteTarget::WriteTarget(Session &session, QObject *parent, std::optional<Api> api)
    : QObject(parent)
    , m_session(session)
    , m_api(api)
    , m_name(session.name())
    , m_environment(session.settings().environment)
{
    connect(&session, &Session::readOnlyChanged, this, &WriteTarget::changed);
    if (api == Api::V2)
        connect(&session, &Session::v2HazardChanged, this, &WriteTarget::changed);
    connect(&session, &Session::endpointChanged, this, &WriteTarget::textChanged);
    connect(&session, &Session::linkAdded, this, &WriteTarget::textChanged);
}

Link &WriteTarget::link() const
{
    Link *const ofApi = m_api ? m_session.linkOf(*m_api) : nullptr;
    return *(ofApi ? ofApi : m_session.firstLink());
}

KeySpace &WriteTarget::keys() const
{
    return link().keys();
}

std::optional<KeyRanges> WriteTarget::writableKeys() const
{
    const std::optional<AccessRights> &rights = link().rights().rights();
    return rights && !rights->everything ? std::optional(rights->writable) : std::nullopt;
}

QString WriteTarget::text() const
{
    constexpr qsizetype half = 14;
    const QList<uint> letters = m_name.toUcs4();
    const auto part = [&letters](qsizetype from) {
        return QString::fromUcs4(reinterpret_cast<const char32_t *>(letters.constData()) + from, half);
    };
    const QString name =
        letters.size() > 2 * half + 2 ? part(0) + u'…' + part(letters.size() - half) : m_name;
    return m_api == Api::V2 && m_session.links().size() > 1 ? tr("%1 (v2)").arg(name) : name;
}

QString WriteTarget::address() const
{
    const QUrl endpoint = m_session.endpointInUse();
    return endpoint.isEmpty() || m_name.contains(QString::fromUtf8(EndpointSet::hostAndPort(endpoint)))
               ? QString()
               : endpointVia(m_session);
}

QString WriteTarget::fullText() const
{
    QStringList more;
    if (m_api && m_session.links().size() > 1)
        more += *m_api == Api::V2 ? tr("v2 keys") : tr("v3 keys");
    if (const QString endpoint = address(); !endpoint.isEmpty())
        more += endpoint;
    if (const QString label = environmentLabel(m_environment); !label.isEmpty())
        more += label;
    return more.isEmpty() ? m_name
                          : tr("%1 (%2)", "cluster, API, endpoint and environment")
                                .arg(m_name, more.join(tr(", ", "between endpoint and environment")));
}

bool WriteTarget::asksToType(qint64 keys) const
{
    return keys > mostWithoutTyping || (keys > 0 && m_environment.isProduction());
}

bool WriteTarget::canUnlock() const
{
    return unwritableText(m_session).isEmpty() &&
           (m_api != Api::V2 || m_session.v2Hazard() != V2Hazard::NewerMember);
}

QString WriteTarget::refusal() const
{
    if (const QString never = unwritableText(m_session); !never.isEmpty())
        return never;
    if (m_session.isReadOnly() && canUnlock())
        return tr("This session is read-only.");
    return m_api == Api::V2 ? v2HazardText(m_session.v2Hazard()) : QString();
}

} // namespace etcdscope
