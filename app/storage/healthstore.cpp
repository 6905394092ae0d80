// SPDX-License-Identifier: Apache-2.0
#include "app/storage/healthstore.h"

#include "core/base/async/background.h"
#include "core/base/files/storedfile.h"
#include "core/connections/profiles/profile.h"

#include <QJsonDocument>
#include <QStringList>

#include <iterator>
#include <utility>

namespace etcdscope {

namespace {

constexpr int healthFileVersion = 1;
constexpr int pauseAfterNews = 1'000;    // milliseconds until a changed health is saved
constexpr int pauseWithoutNews = 60'000; // the save delay if only a timestamp has changed

QHash<QString, HealthStore::Record> readHealthFile(const QString &path)
{
    constexpr qint64 largestFile = 16 * 1024 * 1024; // a larger file is ignored: it is only a cache
    if (path.isEmpty())
        return {};
    const Result<QByteArray> bytes = StoredFile::readBytes(path, largestFile);
    const QJsonObject root = bytes ? QJsonDocument::fromJson(*bytes).object() : QJsonObject();
    if (root[u"version"].toInt() != healthFileVersion)
        return {};
    QHash<QString, HealthStore::Record> records;
    const QJsonObject clusters = root[u"clusters"].toObject();
    for (auto one = clusters.constBegin(); one != clusters.constEnd(); ++one) {
        const QJsonObject json = one->toObject();
        records.insert(one.key(), {KnownHealth::fromJson(json), json[u"place"].toString(),
                                   json[u"connection"].toObject()});
    }
    return records;
}

void writeHealthFile(const QString &path, const QHash<QString, HealthStore::Record> &records)
{
    QJsonObject clusters;
    for (auto one = records.cbegin(); one != records.cend(); ++one) {
        QJsonObject json = one->health.toJson();
        json.insert(u"place", one->place);
        if (!one->connection.isEmpty())
            json.insert(u"connection", one->connection);
        clusters.insert(one.key(), json);
    }
    const QJsonObject root{{QStringLiteral("version"), healthFileVersion},
                           {QStringLiteral("clusters"), clusters}};
    (void)StoredFile::write(path, QJsonDocument(root).toJson());
}

} // namespace

QString placeOfProfile(const Profile &profile)
{
    QStringList parts = profile.endpoints;
    parts << profile.srv.domain << profile.srv.serviceName << profile.basePath << profile.tunnel.farEnd();
    parts.removeAll(QString());
    return parts.join(u' ');
}

HealthStore::HealthStore(QString path)
    : m_path(std::move(path))
{
    m_writer.setMaxThreadCount(1);
    m_pause.setSingleShot(true);
    connect(&m_pause, &QTimer::timeout, this, &HealthStore::save);
}

HealthStore::~HealthStore()
{
    if (!m_pause.isActive())
        return;
    if (!m_isLoaded)
        merge(readHealthFile(m_path));
    save();
}

void HealthStore::load()
{
    if (std::exchange(m_isLoading, true))
        return;
    inBackground(
        this, [path = m_path] { return readHealthFile(path); },
        [this](const QHash<QString, Record> &read) {
            merge(read);
            emit healthRecordsChanged();
        });
}

void HealthStore::merge(const QHash<QString, Record> &read)
{
    m_isLoaded = true;
    for (auto one = read.cbegin(); one != read.cend(); ++one) {
        const auto noted = m_records.find(one.key());
        if (noted == m_records.end())
            m_records.insert(one.key(), *one);
        else if (noted->place == one->place && noted->health.verdict == KnownHealth::Verdict::Unknown)
            noted->health = one->health;
        else if (noted->place == one->place && !noted->health.answered.isValid())
            noted->health.answered = one->health.answered;
    }
}

void HealthStore::setRecord(const QString &id, Record record)
{
    load();
    const Record former = m_records.value(id);
    if (!record.health.answered.isValid() && former.place == record.place)
        record.health.answered = former.health.answered;
    m_records.insert(id, record);
    saveSoon(record.health.verdict != former.health.verdict || record.health.words != former.health.words ||
             record.connection != former.connection);
    emit healthRecordsChanged();
}

void HealthStore::removeAllExcept(const QSet<QString> &ids)
{
    const qsizetype before = m_records.size();
    for (auto one = m_records.begin(); one != m_records.end();)
        one = ids.contains(one.key()) ? std::next(one) : m_records.erase(one);
    if (m_records.size() < before)
        saveSoon(true);
}

void HealthStore::saveSoon(bool isNews)
{
    if (!m_path.isEmpty() && (!m_pause.isActive() || (isNews && m_pause.interval() > pauseAfterNews)))
        m_pause.start(isNews ? pauseAfterNews : pauseWithoutNews);
}

void HealthStore::save()
{
    if (!m_isLoaded)
        return m_pause.start(pauseAfterNews);
    m_writer.start([path = m_path, records = m_records] { writeHealthFile(path, records); });
}

} // namespace etcdscope
