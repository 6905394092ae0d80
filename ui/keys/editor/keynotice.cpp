// SPDX-License-Identifier: Apache-2.0
#include "ui/keys/editor/keynotice.h"

#include "core/base/printable.h"
#include "core/connections/session/link.h"
#include "core/edit/writes/keyspace.h"
#include "core/edit/writes/openkey.h"
#include "core/keys/search/similarnames.h"
#include "ui/text/errortext.h"
#include "ui/text/lookalikes.h"
#include "ui/text/storetext.h"
#include "ui/widgets/lists/emptyview.h"
#include "ui/workspace/workspace.h"
#include "ui/workspace/writetarget.h"

namespace etcdscope {

KeyNotice::KeyNotice(OpenKey &key, WriteTarget &target, Link &link, QWidget &page)
    : QObject(&page)
    , m_key(key)
    , m_target(target)
    , m_hasLog(link.snapshot() && link.snapshot()->facts().isDataDirectory)
    , m_view(new EmptyView(&page))
    , m_similar(new SimilarNames(key.keys().index(), this))
{
    m_view->setObjectName(QStringLiteral("keyNotice"));
    connect(&target, &WriteTarget::changed, this, &KeyNotice::updateText);
    connect(m_view, &EmptyView::activated, this, &KeyNotice::takeNextStep);
    connect(m_similar, &SimilarNames::nameSearchFinished, this, &KeyNotice::showSimilarNames);
    connect(&key.keys().feed(), &LiveFeed::stateChanged, this,
            [this] { m_similar->start(m_similar->searchedName()); });
    connect(m_view, &EmptyView::linkActivated, this, [this](qsizetype index) {
        if (const QByteArray name = m_similar->names().value(index); !name.isEmpty())
            Workspace::lead(m_view, ToFolder{name, m_key.keys().store().api()}); // which also opens a key
    });
}

void KeyNotice::takeNextStep()
{
    if (m_key.state() == OpenKey::State::Absent && m_hasLog)
        Workspace::lead(m_view, ToKey{.key = m_key.key(), .show = ToKey::Show::History});
    else if (m_key.state() == OpenKey::State::Absent || mayWriteUnread())
        emit createRequested(m_key.key());
    else
        m_key.reload();
}

bool KeyNotice::mayWriteUnread() const
{
    return m_key.state() == OpenKey::State::Failed && m_key.error() &&
           m_key.error()->kind == ErrorKind::PermissionDenied && m_key.mayWrite() &&
           m_target.refusal().isEmpty();
}

void KeyNotice::updateText()
{
    switch (m_key.state()) {
    case OpenKey::State::Nothing:
    case OpenKey::State::Present:
        m_view->setContent({}, {});
        break;
    case OpenKey::State::Reading:
        m_view->setContent(tr("Loading value…"), {});
        break;
    case OpenKey::State::Absent: {
        const bool writable = m_target.refusal().isEmpty(); // nothing is offered that would be refused
        const QString search = m_hasLog ? tr("Search WAL") : QString();
        if (m_key.wasDeleted() && m_key.author() == Author::Expiry)
            m_view->setContent(tr("Key expired"),
                               tr("At %1.").arg(positionText(m_key.features(), m_key.readAt().value)),
                               writable ? tr("Recreate…") : QString());
        else if (m_key.wasDeleted() && m_key.author() == Author::LeaseEnd)
            m_view->setContent(tr("Lease ended"),
                               tr("The key was deleted at %1. Its lease has expired or was revoked.")
                                   .arg(positionText(m_key.features(), m_key.readAt().value)),
                               writable ? tr("Recreate…") : QString());
        else if (m_key.wasDeleted())
            m_view->setContent(tr("Key deleted"),
                               tr("At %1.").arg(positionText(m_key.features(), m_key.readAt().value)),
                               writable ? tr("Recreate…") : QString());
        else if (const QString absence = absenceText(m_key.features().completeness); !absence.isEmpty())
            m_view->setContent(tr("Key not found"), absence, search);
        else
            m_view->setContent(
                tr("Key does not exist"),
                tr("Not found in %1 at %2.")
                    .arg(m_target.text(), positionText(m_key.features(), m_key.readAt().value)),
                writable ? tr("Create Key…") : search);
        break;
    }
    case OpenKey::State::Failed:
        if (mayWriteUnread())
            m_view->setContent(tr("No read permission"),
                               tr("With write permission, you can still set a new value."),
                               tr("Write Value…"));
        else
            m_view->setContent(m_key.error() && m_key.error()->kind == ErrorKind::PermissionDenied
                                   ? tr("No read permission")
                                   : tr("The value could not be loaded"),
                               errorText(m_key.error().value_or(Error())), tr("Retry"));
        break;
    }
}

void KeyNotice::showSimilarNames()
{
    const char separator = m_key.keys().index().separator();
    QStringList names;
    for (const QByteArray &name : m_similar->names()) {
        const QByteArray typed =
            name.endsWith(separator) ? directoryNamed(m_key.key(), separator) : m_key.key();
        names += withLookalikesMarked(printable(name), {printable(typed)});
    }
    m_view->setLinks(tr("Similar names:"), names);
}

void KeyNotice::updateSimilarNames()
{
    const bool isUnknown =
        m_key.state() == OpenKey::State::Absent && !m_key.hasValue() && !m_key.wasDeleted();
    if (const QByteArray name = isUnknown ? m_key.key() : QByteArray(); name != m_similar->searchedName()) {
        m_similar->start(name);
        showSimilarNames();
    }
}

} // namespace etcdscope
