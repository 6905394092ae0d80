// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QObject>
#include <QTimer>
#include <QWidget>

namespace etcdscope {

class KeyActions;
class Preferences;

/// Favourites and recent keys: marks them, and offers them in a menu. A key is recent once it was open for a
/// second.
class KeyPlaces final : public QObject
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(KeyPlaces)

public:
    /// All are borrowed. The menu opens on `list`, which owns this object.
    KeyPlaces(Preferences &preferences, const KeyActions &actions, QWidget &list);

signals:
    void chosen(const QByteArray &key);

private:
    void showMenu(QWidget &list);

    Preferences &m_preferences;
    QByteArray m_current;
    QTimer m_stay;
};

} // namespace etcdscope
