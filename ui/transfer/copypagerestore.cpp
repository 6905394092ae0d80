// SPDX-License-Identifier: Apache-2.0
// The part of CopyPage that restores the results of a query from a snapshot.
#include "core/edit/writes/keyspace.h"
#include "core/keys/query/query.h"
#include "ui/transfer/copypage.h"
#include "ui/transfer/openplaces.h"
#include "ui/transfer/placeform.h"
#include "ui/transfer/queryrows.h"
#include "ui/widgets/fields/filefield.h"
#include "ui/widgets/messagebar.h"
#include "ui/widgets/noteline.h"
#include "ui/workspace/transferrequest.h"

#include <QComboBox>
#include <QPushButton>

#include <memory>

namespace etcdscope {

namespace {

bool isSnapshotSpace(KeySpace *keys)
{
    return keys && !keys->store().features().changes;
}

KeySpace *lastOpenedSnapshot(const OpenPlaces &places)
{
    KeySpace *last = nullptr;
    for (const Place &place : places.all())
        last = isSnapshotSpace(place.keys) ? place.keys : last;
    return last;
}

} // namespace

void CopyPage::presentRestore(const TransferSource &wanted, const KeySpace &to)
{
    KeySpace *const snapshot = lastOpenedSnapshot(m_places);
    // Selected keys are restored by name. Their old values in the snapshot may not match the query.
    const bool isSelected = !wanted.selection.isEmpty();
    m_source->restore(snapshot, wanted.prefix,
                      {.ranges = isSelected ? wanted.selection : KeyRanges(KeyRange::prefix(wanted.prefix)),
                       .query = isSelected ? QueryText() : wanted.query});
    m_existing->setCurrentIndex(int(CopyChoices::Existing::OverwriteUnchanged));
    m_prefersDestination = true; // apply the query to the cluster, where the user found the results
    m_awaitsSnapshot = !snapshot;
    refresh();
    if (!snapshot) {
        message().showMessage(Severity::Note, tr("Open the snapshot to restore these keys from."));
        connect(message().addButton(tr("Open Snapshot…"), QStringLiteral("copyOpenSnapshot")),
                &QPushButton::clicked, this, &CopyPage::askForSnapshot);
    }
    m_destination->choose(&to, wanted.prefix);
}

void CopyPage::askForSnapshot()
{
    QFileDialog *const dialog = newFileDialog(this, tr("Open Snapshot"), QFileDialog::ExistingFile);
    connect(dialog, &QFileDialog::fileSelected, this, &CopyPage::snapshotRequested);
    dialog->open();
}

/// Continues the restore after the user has opened a snapshot. Its new tab is in front, so this goes back to
/// the destination's tab and repeats the request there.
void CopyPage::takeOpenedSnapshot()
{
    if (!m_awaitsSnapshot || !lastOpenedSnapshot(m_places))
        return;
    m_awaitsSnapshot = false;
    // Do nothing if the user has meanwhile chosen another source or started a copy.
    if (m_run || m_source->place() || m_source->isFile() || m_source->isFolder())
        return;
    const SourceChoice chosen = m_source->choice();
    const bool isWhole = chosen.ranges == KeyRanges(KeyRange::prefix(m_source->prefix()));
    const RestoreKeysRequest request{{.prefix = m_source->prefix(),
                                      .selection = isWhole ? KeyRanges() : chosen.ranges,
                                      .query = chosen.query}};
    OpenPlaces::lead(*m_destination->place(), ToTransfer{std::make_shared<TransferRequest>(request)});
}

bool CopyPage::hasQueryForSnapshot() const
{
    return isSnapshotSpace(m_source->keys()) && !m_source->queryRows()->query().text().isEmpty();
}

bool CopyPage::isQueryOfDestination() const
{
    return m_prefersDestination && hasQueryForSnapshot();
}

void CopyPage::showQuerySide()
{
    if (isQueryOfDestination())
        m_querySide->setText(
            tr("The query is applied to this cluster, and matching keys get their values from the snapshot."),
            tr("Query Snapshot"));
    else if (hasQueryForSnapshot())
        m_querySide->setText(tr("The query is applied to the snapshot, so it also finds keys deleted since."),
                             tr("Query This Cluster"));
    else
        m_querySide->setText({});
}

} // namespace etcdscope
