// SPDX-License-Identifier: Apache-2.0
#include "ui/keys/history/historyfooter.h"

#include "core/analysis/datadir/memberfiles.h"
#include "core/connections/session/link.h"
#include "core/edit/writes/keyspace.h"
#include "core/edit/writes/openkey.h"
#include "ui/keys/history/historylist.h"
#include "ui/keys/history/loghistory.h"
#include "ui/text/format.h"
#include "ui/text/keytext.h"
#include "ui/text/storetext.h"
#include "ui/widgets/cutlabel.h"
#include "ui/widgets/layout/framerow.h"
#include "ui/widgets/layout/layouts.h"
#include "ui/widgets/noteline.h"
#include "ui/widgets/plaintext.h"
#include "ui/widgets/style/flatstyle.h"
#include "ui/workspace/recoveredkeys.h"
#include "ui/workspace/workspace.h"

#include <QBoxLayout>
#include <QPushButton>

#include <memory>

namespace etcdscope {

HistoryFooter::HistoryFooter(Link &link, OpenKey &key, OpenTabs &openTabs, HistoryList &list, QWidget *parent)
    : QWidget(parent)
    , m_keys(link.keys())
    , m_key(key)
    , m_list(list)
    , m_buttons(new FrameRow(FrameRow::Kind::Actions, this))
    , m_effect(new CutLabel(this))
    , m_browse(new QPushButton(this))
    , m_restore(new QPushButton(tr("Restore This Version…"), this))
    , m_revert(new QPushButton(this))
{
    m_effect->setObjectName(QStringLiteral("historyEffect"));
    m_effect->setFallback({});
    m_browse->setObjectName(QStringLiteral("historyTravel"));
    m_restore->setObjectName(QStringLiteral("historyRestore"));
    m_revert->setObjectName(QStringLiteral("historyRevert"));
    setButtonRole(m_keys.store().features().history ? *m_revert : *m_restore, ButtonRole::Main);
    for (QWidget *const part : QList<QWidget *>{m_effect, m_browse, m_restore, m_revert})
        m_buttons->parts().addWidget(part, part == m_effect ? 1 : 0);
    QVBoxLayout *const rows = newColumn(this);
    if (const std::shared_ptr<const MemberFiles> files = memberFilesOf(link.snapshot())) {
        m_request = new NoteLine(Glyph::History, QStringLiteral("historyRequest"), this);
        m_request->makeRowOfPage();
        m_recovered =
            new RecoveredKeysBar(openTabs, QStringLiteral("historyRecovered"), files->clusterId, this);
        rows->addWidget(m_request);
        rows->addWidget(m_recovered);
        connect(m_request, &NoteLine::linkClicked, this, [this] {
            const HistoryModel &model = m_list.model();
            Workspace::lead(
                this,
                ToWalEntry{model.source()->log()->walRequestOf(model.versionAt(m_list.chosenRow()))->row});
        });
    }
    rows->addWidget(m_buttons);
    connect(m_browse, &QPushButton::clicked, this, &HistoryFooter::browse);
    connect(m_restore, &QPushButton::clicked, this, [this] { request(false); });
    connect(m_revert, &QPushButton::clicked, this, [this] { request(true); });
    connect(&list, &HistoryList::selectionUpdated, this, &HistoryFooter::updateButtons);
    connect(&key, &OpenKey::factsChanged, this, &HistoryFooter::updateButtons);
    updateButtons();
}

QString HistoryFooter::whyNotRestore() const
{
    const int row = m_list.chosenRow();
    if (row < 0)
        return tr("Select one version.");
    if (m_list.model().versionAt(row).isDeletion)
        return tr("A deletion has no value. Select the version below it.");
    const PastValue version = m_list.model().valueAfter(row);
    if (!version.isKnown())
        return version.state == PastValue::State::Loading ? tr("Loading…") : tr("This value is unavailable.");
    const std::optional<Entry> &now = m_key.current();
    const bool isCurrent =
        now && now->value == version.bytes && (!version.lease.isKnown() || now->lease == version.lease);
    return isCurrent ? tr("The key has this value now.") : QString();
}

void HistoryFooter::updateButtons()
{
    const HistoryModel &model = m_list.model();
    const std::vector<int> &rows = m_list.selectedRows();
    const StoreFeatures features = m_keys.store().features();
    const KeyVersion *const newest = rows.empty() ? nullptr : &model.versionAt(rows.front());
    const bool isStored = newest && newest->source == KeyVersion::Source::Store &&
                          newest->revision >= model.source()->span().oldest;
    m_browse->setVisible(features.history && isStored);
    m_browse->setText(tr("Browse at %1").arg(formatNumber(newest ? newest->revision : 0)));
    m_browse->setToolTip(tr("Shows all keys as they were at this revision"));

    const QString denial =
        model.isOfOneKey() && !m_key.mayWrite() ? tr("This user may not write this key.") : QString();
    const QString notRestored = !model.isOfOneKey() || !denial.isEmpty() ? denial : whyNotRestore();
    m_restore->setVisible(features.changes && model.isOfOneKey());
    m_restore->setEnabled(notRestored.isEmpty());
    m_restore->setToolTip(plainToolTip(
        notRestored.isEmpty() ? tr("Makes the key as it was then. Later changes are overwritten.")
                              : notRestored));

    const bool canRevert = features.changes && features.history;
    const bool areTooMany = rows.size() > HistoryList::maxSelected;
    m_revert->setVisible(canRevert);
    m_revert->setEnabled(newest && !areTooMany && denial.isEmpty());
    m_revert->setText(newest && !areTooMany ? tr("Revert %Ln Change(s)…", nullptr, int(rows.size()))
                                            : tr("Revert…"));
    m_revert->setToolTip(tr("Takes back the selected changes. Later changes are kept."));
    m_effect->setText(!features.changes                 ? unchangeableText()
                      : !denial.isEmpty() || !canRevert ? notRestored
                      : m_revert->isEnabled()           ? tr("Revert keeps later changes.")
                                                        : QString());
    const bool hasLog = model.source() && model.source()->log();
    m_buttons->setVisible(newest && !hasLog && (features.history || model.isOfOneKey()));
    if (!m_recovered)
        return;
    m_recovered->setVisible(hasLog);
    hasLog ? showWalRequest() : m_request->setText({});
}

void HistoryFooter::showWalRequest()
{
    const HistoryModel &model = m_list.model();
    const LogHistory &log = *model.source()->log();
    const int row = m_list.chosenRow();
    const KeyVersion *const chosen = row < 0 ? nullptr : &model.versionAt(row);
    m_request->setText(chosen ? log.describeVersion(*chosen) : QString(),
                       chosen && log.walRequestOf(*chosen) ? tr("Show in WAL") : QString());
    // For a deletion, it offers the value that was deleted.
    const KeyVersion *const offered =
        chosen && chosen->isDeletion ? model.source()->versionBefore(model.placeOf(row)) : chosen;
    const PastValue value = !offered            ? PastValue()
                            : offered == chosen ? model.valueAfter(row)
                                                : model.valueBefore(row);
    QList<RecoveredKey> keys;
    if (offered && value.bytes)
        keys +=
            RecoveredKey{offered->key, *value.bytes, !log.isCertain(*offered), value.lease.idIfKnown() != 0};
    m_recovered->setKeys(keys);
}

void HistoryFooter::browse()
{
    const HistoryScope &scope = m_list.model().source()->scope();
    Workspace::lead(this, ToPast{.item = scope.name,
                                 .revision = m_list.model().versionAt(m_list.selectedRows().front()).revision,
                                 .isFolder = !scope.isKey});
}

void HistoryFooter::request(bool isRevert)
{
    KeyChanges changes = m_list.selectedChanges();
    const qint64 oldest = m_list.model().source()->span().oldest;
    const auto plan = isRevert ? planRevert : planRestore;
    const QString title = isRevert
                              ? tr("Revert %Ln change(s)", nullptr, int(changes.size()))
                              : tr("Restore %1 as it was at %2")
                                    .arg(shortName(changes.front().key),
                                         positionText(m_keys.store().features(), changes.front().revision));
    emit restoreRequested({title, isRevert, [&keys = m_keys, plan, changes = std::move(changes), oldest] {
                               return plan(keys, changes, oldest);
                           }});
}

} // namespace etcdscope
