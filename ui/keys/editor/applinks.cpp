// SPDX-License-Identifier: Apache-2.0
#include "ui/keys/editor/applinks.h"

#include "core/apps/definitions/appchanges.h"
#include "core/apps/definitions/apps.h"
#include "core/base/printable.h"
#include "core/edit/writes/keyspace.h"
#include "ui/widgets/menubutton.h"
#include "ui/widgets/plaintext.h"
#include "ui/widgets/style/flatstyle.h"
#include "ui/workspace/workspace.h"

#include <QHBoxLayout>
#include <QLabel>
#include <QMenu>
#include <QPushButton>

namespace etcdscope {

AppLinks::AppLinks(KeySpace &keys, QWidget *parent)
    : QWidget(parent)
    , m_keys(keys)
    , m_unchecked(plainLabel(tr("not checked"), this))
{
    setObjectName(QStringLiteral("appLinks"));
    m_unchecked->setObjectName(QStringLiteral("appUnchecked"));
    auto *const row = new QHBoxLayout(this);
    row->setContentsMargins(16, 2, 12, 2);
    for (Group *const group : {&m_targets, &m_users}) {
        const QString name = group == &m_users ? QStringLiteral("appUser") : QStringLiteral("appTarget");
        group->title = plainLabel(group == &m_users ? tr("Used by:") : tr("Refers to:"), this);
        row->addWidget(group->title);
        for (int i = 0; QPushButton * &button : group->buttons) {
            button = newLinkButton(name + QString::number(i), {}, this);
            button->setMinimumWidth(1); // a long name must not widen the page
            connect(button, &QPushButton::clicked, this,
                    [this, group, at = i++] { openLink(group->links.value(at).second); });
            row->addWidget(button);
        }
        const auto fill = [this, group](QMenu &menu) {
            for (const auto &link : group->links.mid(qsizetype(group->buttons.size())))
                menu.addAction(withPlainAmpersands(printable(link.first)), this,
                               [this, link] { openLink(link.second); });
        };
        row->addWidget(group->more = new MenuButton(name + QLatin1String("More"), fill, this));
    }
    row->addWidget(m_unchecked);
    row->addStretch();
    hide();
}

void AppLinks::setKey(const QByteArray &key)
{
    Apps *const apps = Apps::find(m_keys);
    if (!apps || std::exchange(m_key, key) == key)
        return;
    connect(apps, &Apps::installationsChanged, this, &AppLinks::connectToReader, Qt::UniqueConnection);
    connect(apps, &Apps::installationsChanged, this, &AppLinks::appChanged, Qt::UniqueConnection);
    connectToReader();
}

void AppLinks::connectToReader()
{
    Apps &apps = Apps::of(m_keys);
    const auto installation = apps.at(m_key);
    if (m_reader)
        m_reader->disconnect(this);
    m_reader = installation ? &apps.reader(*installation) : nullptr;
    if (m_reader)
        connect(m_reader, &AppReader::analysisChanged, this, &AppLinks::refresh);
    m_reader ? refresh() : hide();
}

void AppLinks::refresh()
{
    constexpr qsizetype maxLinks = 100;
    const SharedAnalysis analysis = !m_reader ? nullptr
                                    : m_reader->stagedAnalysis()->objectOf(m_key)
                                        ? m_reader->stagedAnalysis()
                                        : m_reader->storedAnalysis();
    const AppObject none;
    const AppObject &object = analysis && analysis->objectOf(m_key) ? *analysis->objectOf(m_key) : none;
    m_targets.links.clear();
    for (const AppReference &reference : object.references) {
        const std::pair link(reference.name, analysis->targetOf(reference));
        const bool isOwn =
            reference.spot.key == m_key || (m_key.endsWith('/') && reference.spot.key.startsWith(m_key));
        if (isOwn && !link.second.isEmpty() && m_targets.links.size() < maxLinks &&
            !m_targets.links.contains(link))
            m_targets.links.append(link);
    }
    m_targets.count = m_targets.links.size();
    m_users.links.clear();
    m_users.count = std::ssize(object.users);
    for (const quint32 user : std::span(object.users).first(size_t(std::min(m_users.count, maxLinks))))
        m_users.links.append({analysis->objects[user].id, analysis->objects[user].path});

    for (const Group *const group : {&m_targets, &m_users}) {
        group->title->setVisible(group->count > 0);
        for (qsizetype i = 0; QPushButton *const button : group->buttons) {
            const auto [name, key] = group->links.value(i++);
            button->setText(
                withPlainAmpersands(fontMetrics().elidedText(printable(name), Qt::ElideMiddle, 160)));
            button->setAccessibleName(group->title->text() + u' ' + printable(key));
            button->setToolTip(plainToolTip(printable(key)));
            button->setVisible(!key.isEmpty());
        }
        const int others = int(group->count - std::ssize(group->buttons));
        group->more->setWords(tr("%Ln more", "links", std::max(others, 0)));
        group->more->setVisible(others > 0);
    }
    const bool isUnchecked = object.type && !analysis->keys.unread.isEmpty() && !m_reader->isLoading() &&
                             isReferredTo(*analysis->installation.definition, *object.type);
    m_unchecked->setText(m_users.count > 0 ? tr("others not checked") : tr("not checked"));
    m_unchecked->setVisible(isUnchecked);
    m_users.title->setVisible(isUnchecked || m_users.count > 0);
    setVisible(isUnchecked || m_users.count + m_targets.count > 0);
    emit appChanged();
}

void AppLinks::openLink(const QByteArray &key)
{
    const Api api = m_keys.store().api();
    Workspace::lead(this, key.endsWith('/') ? Destination(ToFolder{key, api}) : ToKey{key, api});
}

} // namespace etcdscope
