// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "app/common/connectionnames.h"
#include "core/diagnosis/knownhealth.h"

#include <QHash>
#include <QJsonObject>
#include <QObject>
#include <QSet>
#include <QString>
#include <QThreadPool>
#include <QTimer>

namespace etcdscope {

struct Profile;

/// Names where a saved connection leads. Health that was seen at another place is not that of its cluster.
[[nodiscard]] QString placeOfProfile(const Profile &profile);

/// The last known health of each connection and address, by shelfName(), in a file that only the user can
/// read. It has no keys and no secrets. The file is a cache: if it cannot be read or written, the health is
/// unknown at the next start. A worker reads and writes it. The destructor writes what is left.
class HealthStore final : public QObject
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(HealthStore)

public:
    struct Record
    {
        KnownHealth health;
        QString place;          ///< see placeOfProfile(); empty for an address
        QJsonObject connection; ///< for an address: how to open it again, see profileToJson()
    };

    /// An empty `path` keeps nothing between runs.
    explicit HealthStore(QString path);
    ~HealthStore() override;

    /// Starts to read the file, unless that was done before. changed() follows.
    void load();
    [[nodiscard]] bool isLoaded() const { return m_isLoaded; }
    [[nodiscard]] Record record(const QString &id) const { return m_records.value(id); }
    [[nodiscard]] QList<QString> ids() const { return m_records.keys(); }
    /// Keeps the time of the last answer if this is none.
    void note(const QString &id, Record record);
    void keepOnly(const QSet<QString> &ids);

signals:
    void changed();

private:
    void merge(const QHash<QString, Record> &read);
    void saveSoon(bool isNews);
    void save();

    const QString m_path;
    QHash<QString, Record> m_records;
    bool m_isLoading = false;
    bool m_isLoaded = false;
    QTimer m_pause; // runs while there is something to write
    QThreadPool m_writer;
};

} // namespace etcdscope
