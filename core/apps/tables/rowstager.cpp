// SPDX-License-Identifier: Apache-2.0
#include "core/apps/tables/rowstager.h"

#include "core/base/async/background.h"
#include "core/base/async/chained.h"
#include "core/base/async/onworker.h"
#include "core/edit/writes/keyspace.h"
#include "core/store/readsteps.h"
#include "core/values/content/valuetext.h"

#include <map>

namespace etcdscope {

struct RowStager::Plan
{
    /// A row of an index that has to come or to go.
    struct Link
    {
        QByteArray key;
        QByteArray target;
        bool isWanted;
    };

    std::vector<Write> writes;
    std::vector<Link> links;
    std::optional<Refusal> refusal;
    StagedChanges seen;

    void add(const Edit &edit, const Entry &row, const SharedChange &staged, const QList<TableIndex> &indexes)
    {
        if (staged && !staged->write.partner.isEmpty()) {
            refusal = {.key = row.key, .isRenamed = true};
            return;
        }
        // A second edit of a row builds on the first.
        const Entry absent{.key = row.key};
        Write write = Write::save(staged ? staged->write.expected.value_or(absent) : row, {});
        const auto before = staged                ? staged->write.valueAfter()
                            : row.modRevision > 0 ? std::optional(row.value)
                                                  : std::nullopt;
        if (before.has_value() == (edit.kind == Edit::Kind::Create)) {
            if (before)
                refusal = {row.key};
            return;
        }
        const DecodedValue former = before ? edit.layout.decode(row.key, *before) : DecodedValue();
        const EncodedValue after = edit.kind == Edit::Kind::SetField
                                       ? edit.layout.withCell(former, edit.path, edit.typed, edit.isText)
                                       : EncodedValue{row.value};
        if (after.error) {
            refusal = {row.key, after.error};
            return;
        }
        if (const auto damage = edit.kind == Edit::Kind::SetField
                                    ? objectDamageOf(*before, after.bytes, edit.layout.encodingOf(row.key))
                                    : std::nullopt) {
            refusal = {.key = row.key, .encoding = damage, .breaksObject = true};
            return;
        }
        if (edit.kind == Edit::Kind::Remove)
            write = write.expected ? Write::remove(*write.expected)
                                   : Write{.key = row.key, .wanted = Write::Wanted::Gone};
        else
            write.value = after.bytes;
        if (write.valueAfter() != before)
            writes.push_back(write);

        for (const TableIndex &index : indexes) {
            if (index.table != edit.layout.scope.prefix)
                continue;
            const QByteArray from = index.keyOf(former.datum);
            const QByteArray to = write.valueAfter()
                                      ? index.keyOf(edit.layout.decode(row.key, write.value).datum)
                                      : QByteArray();
            for (const QByteArray &key : {from, to}) {
                if (from != to && !key.isEmpty())
                    links.push_back({key, row.key.sliced(index.table.size()), key == to});
            }
        }
    }
};

RowStager::RowStager(KeySpace &keys)
    : m_keys(keys)
{
}

RowStager::~RowStager()
{
    dropBackup();
}

void RowStager::backUp(Edit edit)
{
    const SharedChange staged = m_keys.stage().find(edit.rows.front().key);
    m_backingUp = onWorker(
        this,
        [edit = std::move(edit), staged] {
            Plan made;
            made.add(edit, edit.rows.front(), staged, {});
            return made;
        },
        [this, staged](const Plan &made) {
            if (made.refusal)
                return;
            if (made.writes.empty())
                return dropBackup();
            const Write &write = made.writes.front();
            Draft draft{.key = write.key,
                        .base = write.expected.value_or(Entry{.key = write.key}),
                        .isNew = !write.expected,
                        .value = write.value};
            if (draft.isNew && staged) {
                draft.lease = staged->write.lease;
                draft.timeToLive = staged->write.timeToLive;
            }
            m_backupKeeper = m_keys.workKeeper();
            if (m_backupKeeper)
                m_backupKeeper->setCellBackup(std::move(draft));
        });
}

void RowStager::dropBackup()
{
    m_backingUp.cancel();
    if (const QPointer<WorkKeeper> keeper = std::exchange(m_backupKeeper, nullptr))
        keeper->setCellBackup({});
}

void RowStager::stage(Edit edit)
{
    m_edits.push_back(std::move(edit));
    if (m_edits.size() == 1)
        start();
}

void RowStager::start()
{
    if (!m_edits.front().layout.scope.isSlot)
        return plan({});
    lookForIndexes([this](const std::optional<Error> &error) {
        error ? finish(Refusal{.reading = error}) : plan(indexes());
    });
}

void RowStager::lookForIndexes(const std::function<void(const std::optional<Error> &)> &then)
{
    letFinish(findIndexes(m_keys), this, [this, then](const Result<QList<TableIndex>> &found) {
        for (const TableIndex &index : found ? *found : QList<TableIndex>()) {
            if (index.field || !m_indexes[index.slot].field)
                m_indexes[index.slot] = index;
        }
        emit indexesChanged();
        if (then)
            then(found ? std::nullopt : std::optional(found.error()));
    });
}

void RowStager::plan(const QList<TableIndex> &indexes)
{
    inBackground(
        this,
        [edit = m_edits.front(), staged = m_keys.stage().changes(), indexes] {
            Plan made;
            made.seen = staged;
            for (size_t i = 0; i < edit.rows.size() && !made.refusal; ++i)
                made.add(edit, edit.rows[i], changeOf(staged, edit.rows[i].key), indexes);
            return made;
        },
        [this](const Plan &made) {
            if (made.refusal)
                return finish(made.refusal);
            std::vector<QByteArray> keys;
            for (const Plan::Link &link : made.links)
                keys.push_back(link.key);
            if (m_edits.front().kind == Edit::Kind::Create)
                keys.push_back(made.writes[0].key);
            letFinish(readKeys(m_keys.store(), keys), this,
                      [this, made](const Result<std::vector<Entry>> &existing) {
                          existing ? check(made, *existing) : finish(Refusal{.reading = existing.error()});
                      });
        });
}

void RowStager::check(const Plan &plan, const std::vector<Entry> &existing)
{
    std::map<QByteArray, std::optional<Entry>> stored;
    for (const Entry &entry : existing)
        stored[entry.key] = entry;
    if (m_edits.front().kind == Edit::Kind::Create && !plan.writes[0].expected && stored[plan.writes[0].key])
        return finish(Refusal{plan.writes[0].key});

    std::map<QByteArray, Write> linked;
    std::map<QByteArray, QByteArrayList> indexedRows;
    for (const Plan::Link &link : plan.links) {
        const std::optional<Entry> &entry = stored[link.key];
        const SharedChange earlier = m_keys.stage().find(link.key);
        const auto target = linked.contains(link.key) ? linked[link.key].valueAfter()
                            : earlier                 ? earlier->write.valueAfter()
                            : entry                   ? std::optional(entry->value)
                                                      : std::nullopt;
        if (link.isWanted && target && target != link.target)
            return finish(Refusal{link.key});
        indexedRows[link.key] += m_edits.front().layout.scope.prefix + link.target;
        if (link.isWanted)
            linked[link.key] =
                entry ? Write::save(*entry, link.target) : Write::create(link.key, link.target);
        else if (target == link.target)
            linked[link.key] =
                entry ? Write::remove(*entry) : Write{.key = link.key, .wanted = Write::Wanted::Gone};
    }
    std::vector<Write> writes = plan.writes;
    for (Write &write : writes)
        write.isTypedInForm = true;
    for (const auto &[key, write] : linked)
        writes.push_back(write);
    if (const QByteArray key = m_keys.pending().put(writes, plan.seen, indexedRows).blockedKey;
        !key.isEmpty())
        return finish(Refusal{.key = key, .isPending = true});
    emit staged(qint64(plan.writes.size()), qint64(linked.size()));
    finish({});
}

void RowStager::finish(const std::optional<Refusal> &refusal)
{
    const Edit edit = std::move(m_edits.front());
    m_edits.pop_front();
    if (!m_edits.empty())
        start();
    if (refusal)
        emit refused(*refusal, edit);
}

} // namespace etcdscope
