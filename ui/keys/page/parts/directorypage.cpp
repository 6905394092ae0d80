// SPDX-License-Identifier: Apache-2.0
#include "ui/keys/page/parts/directorypage.h"

#include "core/base/steadytime.h"
#include "core/edit/writes/keyspace.h"
#include "ui/coordination/ttl/timetolivepanel.h"
#include "ui/keys/editor/keyfacts.h"
#include "ui/text/errortext.h"
#include "ui/text/format.h"
#include "ui/text/keytext.h"
#include "ui/widgets/cutlabel.h"
#include "ui/widgets/layout/layouts.h"
#include "ui/widgets/messagebar.h"
#include "ui/widgets/plaintext.h"
#include "ui/workspace/remark.h"

#include <QPushButton>

namespace etcdscope {

DirectoryPage::DirectoryPage(KeySpace &keys, WriteTarget &target, QWidget *parent)
    : QWidget(parent)
    , m_keys(keys)
    , m_facts(new KeyFacts(keys, this))
    , m_timeToLive(new TimeToLivePanel(keys, target, parent)) // this row is too low for the popover
    , m_message(new MessageBar(parent))
    , m_contents(new Remark(QStringLiteral("directoryContents"), parent))
{
    setObjectName(QStringLiteral("directoryPage"));
    m_message->setObjectName(QStringLiteral("directoryMessage"));
    QHBoxLayout *const row = newRow(this, styleSpacing);
    row->addWidget(m_facts->label(), 1);
    row->addWidget(m_timeToLive);
    connect(m_timeToLive, &TimeToLivePanel::written, this, &DirectoryPage::read);
}

std::pair<qint64, qint64> DirectoryPage::known() const
{
    const KeyIndex &index = m_keys.index();
    const auto directory = index.findDirectory(m_directory);
    if (!directory || *directory == rootDirectory)
        return {};
    const KeyIndex::Row row = index.row(index.rowOf(*directory));
    return row.isExplicit && !row.isGoing ? std::pair(row.modRevision, row.expires)
                                          : std::pair<qint64, qint64>();
}

void DirectoryPage::showDirectory(const KeyTarget &directory)
{
    if (directory.bytes != m_directory) {
        m_directory = directory.bytes;
        m_entry.reset();
        m_isRead = false;
        m_message->dismiss();
        m_timeToLive->setEntry(m_directory, std::nullopt, 0);
        read();
    }
    updateDirectory(directory);
}

void DirectoryPage::updateDirectory(const KeyTarget &directory)
{
    if (directory.bytes != m_directory)
        return;
    if (m_isRead && known() != m_known)
        read();
    showFacts();
}

void DirectoryPage::leave()
{
    m_reading.cancel();
    m_directory.clear();
    m_entry.reset();
    m_timeToLive->setEntry({}, std::nullopt, 0);
    m_message->dismiss();
    m_contents->setText({});
}

QList<MessageBar *> DirectoryPage::notices() const
{
    return {&m_timeToLive->message(), m_message, m_contents->bar()};
}

void DirectoryPage::read()
{
    if (m_directory.isEmpty())
        return;
    m_known = known();
    m_reading = m_keys.store().get(m_directory);
    m_reading.then(this, [this](const Result<ReadResult> &result) { received(result); });
}

void DirectoryPage::received(const Result<ReadResult> &result)
{
    m_isRead = true;
    if (!result) {
        m_message->showMessage(Severity::Critical,
                               tr("The directory could not be loaded. %1").arg(errorText(result.error())));
        connect(m_message->addButton(tr("Retry"), QStringLiteral("directoryRetry")), &QPushButton::clicked,
                this, &DirectoryPage::read);
        return;
    }
    m_message->dismiss();
    m_entry = result->entry;
    m_timeToLive->setEntry(m_directory, m_entry, steadyNow());
    if (!m_entry)
        m_message->showMessage(Severity::Note, tr("This directory expired or was deleted."));
    showFacts();
}

void DirectoryPage::showFacts()
{
    m_facts->setFacts(m_entry, m_isRead ? tr("does not exist") : tr("loading…"));
    const KeyIndex &index = m_keys.index();
    const auto directory = index.findDirectory(m_directory);
    const bool isEmpty = directory && !index.isPartial(*directory) && index.rowCount(*directory) == 0;
    m_contents->setText(isEmpty ? tr("No visible keys. Names starting with “_” are hidden.") : QString());
}

} // namespace etcdscope
