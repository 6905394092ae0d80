// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "app/cli/connectionnames.h"
#include "core/connections/diagnosis/knownhealth.h"

#include <QHash>
#include <QJsonObject>
#include <QObject>
#include <QSet>
#include <QString>
#include <QThreadPool>
#include <QTimer>

namespace etcdscope {

struct Profile;

/// Joins a saved connection's addresses into one string. If it changes, the stored health no longer applies.
[[nodiscard]] QString placeOfProfile(const Profile &profile);

/// Stores the last known health of each connection and address under its shelfName(), in a file that only the
/// user can read. The file has no keys and no secrets. It is a cache: if it cannot be read or written, the
/// health is unknown at the next start. A worker reads and writes it. The destructor saves unsaved changes.
class HealthStore final : public QObject
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(HealthStore)

public:
    struct Record
    {
        KnownHealth health;
        QString place;          ///< the addresses that `health` was seen at; empty for an unsaved address
        QJsonObject connection; ///< for an unsaved address: its settings, as from profileToJson()
    };

    /// With an empty `path`, nothing is saved.
    explicit HealthStore(QString path);
    ~HealthStore() override;

    /// Starts to read the file, unless that was done before. healthRecordsChanged() follows.
    void load();
    [[nodiscard]] bool isLoaded() const { return m_isLoaded; }
    [[nodiscard]] Record record(const QString &id) const { return m_records.value(id); }
    [[nodiscard]] QList<QString> ids() const { return m_records.keys(); }
    /// If `record.health.answered` is not set, the previous time is kept, provided that `place` is the same.
    void setRecord(const QString &id, Record record);
    void removeAllExcept(const QSet<QString> &ids);

signals:
    void healthRecordsChanged();

private:
    void merge(const QHash<QString, Record> &read);
    void saveSoon(bool isNews);
    void save();

    const QString m_path;
    QHash<QString, Record> m_records;
    bool m_isLoading = false;
    bool m_isLoaded = false;
    QTimer m_pause; // delays the next save; active while there are unsaved changes
    QThreadPool m_writer;
};

} // namespace etcdscope
