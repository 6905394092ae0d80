// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QByteArray>
#include <QHash>
#include <QObject>
#include <QVariant>

#include <memory>

namespace etcdscope {

class Preferences;

/// Decodes the staged values of new keys into the one line that the tree shows, and caches these lines by
/// key. A value that is slow to decode goes to a worker. A KeyTreeModel owns this.
class StagedLines final : public QObject
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(StagedLines)

public:
    explicit StagedLines(QObject *parent);

    /// `preferences` say which format a key has, and are borrowed. Without them, all formats are detected.
    void setPreferences(const Preferences *preferences) { m_preferences = preferences; }
    /// Returns a ValueLine. The result is invalid while a worker decodes the value; lineArrived() follows.
    [[nodiscard]] QVariant line(const QByteArray &key, const QByteArray &value);
    /// Empties the cache. Call it when the staged values or the format rules have changed.
    void clear();

signals:
    void lineArrived(const QByteArray &key);

private:
    using Lines = QHash<QByteArray, QVariant>;

    const Preferences *m_preferences = nullptr;
    /// A worker writes only into the cache that it was started for.
    std::shared_ptr<Lines> m_lines = std::make_shared<Lines>();
};

} // namespace etcdscope
