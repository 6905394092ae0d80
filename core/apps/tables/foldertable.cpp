// SPDX-License-Identifier: Apache-2.0
#include "core/apps/tables/foldertable.h"

#include "core/apps/tables/slots.h"
#include "core/base/async/background.h"
#include "core/base/async/onworker.h"
#include "core/edit/writes/keyspace.h"
#include "core/values/preferences/preferences.h"

#include <QVariant>
#include <QVariantList>

#include <utility>

namespace etcdscope {

namespace {

/// Whoever drops the contents last, a worker destroys them: 100,000 rows take some 30 ms.
SharedContents shareContents(TableContents contents)
{
    return freedOnWorker(new TableContents(std::move(contents)),
                         [](const TableContents &old) { return old.rows.size() >= 1'000; });
}

} // namespace

FolderTable::FolderTable(KeySpace &keys)
    : m_keys(keys)
    , m_expiries(keys)
    , m_contents(shareContents({}))
{
    m_update.setSingleShot(true);
    connect(&m_update, &QTimer::timeout, this, &FolderTable::update);
    m_patience.setSingleShot(true);
    connect(&m_patience, &QTimer::timeout, this, [this] {
        m_isSlow = true;
        emit changed();
    });
    connect(&m_expiries, &TableExpiryReader::expiriesChangedOrStale, this, &FolderTable::schedule);
    connect(&keys.stage(), &Stage::changed, this, &FolderTable::schedule);
    connect(&keys.preferences(), &Preferences::changed, this, &FolderTable::schedule);
}

FolderTable::~FolderTable() = default;

void FolderTable::open(const TableScope &scope)
{
    m_stopSource.stop();
    m_work.cancel();
    m_read.clear();
    m_query = {};
    m_patience.stop();
    m_isSlow = m_isStopped = false;
    m_expiries.forget();
    m_reader = std::make_unique<FolderReader>(m_keys, scope);
    connect(m_reader.get(), &FolderReader::stateChanged, this, &FolderTable::schedule);
    connect(m_reader.get(), &FolderReader::received, this, [this](const RangeContents &contents) {
        m_read.push_back(contents);
        schedule();
    });
    m_reader->setPaused(m_isPaused);
    m_contents = shareContents({.layout = {scope}, .keepsPlaces = false});
    if (m_keys.feed().state() == LiveFeed::State::Loading) // the size of the table is not known yet
        connect(
            &m_keys.feed(), &LiveFeed::stateChanged, m_reader.get(), [this] { readFirst(); },
            Qt::SingleShotConnection);
    readFirst();
}

void FolderTable::readFirst()
{
    constexpr qint64 smallTable = 10'000;
    constexpr qint64 slowSeconds = 5; // the last part can add three more
    const LinkSpeed link = m_keys.store().linkSpeed();
    const qint64 bytes =
        link.isSlow() ? std::min(most.bytes / 8, slowSeconds * link.expectedRate()) : most.bytes / 8;
    readUpTo({total() > smallTable ? smallTable / 10 : smallTable, bytes});
}

void FolderTable::readUpTo(const FolderReader::Limit &limit)
{
    m_limit = limit;
    m_isReading = true;
    m_reader->readUpTo(limit);
    emit changed();
}

void FolderTable::readAll()
{
    readUpTo(most);
}

void FolderTable::stopReading()
{
    readUpTo({0, m_limit.bytes});
}

void FolderTable::retry()
{
    readUpTo(m_limit);
}

void FolderTable::setPaused(bool paused)
{
    m_isPaused = paused;
    if (paused) {
        m_stopSource.stop();
        m_patience.stop();
    }
    if (m_reader)
        m_reader->setPaused(paused || m_isStopped);
    if (m_isStale)
        schedule();
}

void FolderTable::setQuery(const TableQuery &query)
{
    const bool isOtherFilter = std::exchange(m_query, query).filter != query.filter;
    schedule();
    if (!isOtherFilter)
        return;
    m_stopSource.stop();
    endStop();
    if (query.filter.isEmpty())
        m_patience.stop();
    if (m_isSlow)
        emit changed();
}

FolderTable::Filtering FolderTable::filtering() const
{
    if (m_isStopped)
        return Filtering::Stopped;
    if (m_isSlow && !m_query.filter.isEmpty())
        return Filtering::Slow;
    return hasFormerFilter() ? Filtering::Begun : Filtering::Done;
}

bool FolderTable::stopFilter()
{
    if (m_query.filter.isEmpty() || m_isStopped || filtering() == Filtering::Done)
        return false;
    m_isStopped = m_isSlow = true;
    m_patience.stop();
    m_stopSource.stop();
    setPaused(m_isPaused);
    emit changed();
    return true;
}

void FolderTable::resumeFilter()
{
    if (!m_isStopped)
        return;
    endStop();
    schedule();
    emit changed();
}

void FolderTable::endStop()
{
    if (std::exchange(m_isStopped, false))
        setPaused(m_isPaused);
}

void FolderTable::chooseKeyType(const std::optional<KeyType> &type)
{
    m_keys.preferences().setTableChoice(scope().prefix, "type", type ? type->id() : QVariant());
}

void FolderTable::chooseFields(const std::optional<QList<FieldPath>> &fields)
{
    QVariantList paths;
    for (const FieldPath &path : fields.value_or(QList<FieldPath>()))
        paths += QVariant::fromValue(path);
    m_keys.preferences().setTableChoice(scope().prefix, "fields", fields ? paths : QVariant());
}

TableChoices FolderTable::choices() const
{
    const Preferences &preferences = m_keys.preferences();
    TableChoices chosen{preferences.rules()};
    const QVariant id = preferences.tableChoice(scope().prefix, "type");
    for (const KeyType &type : id.isValid() ? KeyType::all() : QList<KeyType>()) {
        if (type.id() == id.toInt())
            chosen.keyType = type;
    }
    if (const QVariant paths = preferences.tableChoice(scope().prefix, "fields"); paths.isValid()) {
        chosen.fields.emplace();
        for (const QVariant &path : paths.toList())
            chosen.fields->append(path.value<FieldPath>());
    }
    return chosen;
}

qint64 FolderTable::total() const
{
    const KeyIndex &index = m_keys.index();
    if (scope().isSlot)
        return leastRowsOfSlot(index, scope().prefix);
    const auto folder = index.findDirectory(scope().prefix);
    return !folder          ? 0
           : scope().isDeep ? index.keyCount(*folder)
                            : index.rowCount(*folder) + index.unlistedCount(*folder);
}

/// An update costs what the table holds, so a large one gathers changes for longer.
void FolderTable::schedule()
{
    m_isStale = true;
    if (!m_update.isActive())
        m_update.start(int(m_contents->rows.size() / 1'000));
}

void FolderTable::update()
{
    if (m_work.isActive() || m_isPaused || m_isStopped || !m_reader)
        return;
    // The updates of a large table that changes all the time must not keep the line flickering.
    if (!m_query.filter.isEmpty() && !m_isSlow && !m_patience.isActive())
        m_patience.start(hasFormerFilter() ? 300 : 1'000);
    m_isStale = false;
    m_stopSource.restart();
    const auto news = std::make_shared<TableContents::Update>(
        TableContents::Update{std::exchange(m_read, {}), m_keys.stage().changes(), choices(), m_query,
                              m_keys.index().separator(), m_expiries.expiries()});
    m_work = onWorker(
        this,
        [before = m_contents, news, stop = m_stopSource.token()] {
            return shareContents(before->updated(*news, stop));
        },
        [this, news, wasReading = m_reader->isReading()](const SharedContents &contents) {
            if (m_stopSource.isStopped() || m_isPaused) {
                m_read.insert(m_read.begin(), std::move_iterator(news->read.begin()),
                              std::move_iterator(news->read.end()));
                return schedule();
            }
            m_contents = contents;
            m_patience.stop();
            m_isSlow = false;
            if (contents->outcome.query.uses(QuerySubject::Kind::TimeToLive))
                m_expiries.refresh(scope().prefix, contents->leases);
            else
                m_expiries.forget();
            m_isReading = wasReading || m_reader->isReading();
            if (m_isStale)
                schedule();
            emit changed();
        });
}

} // namespace etcdscope
