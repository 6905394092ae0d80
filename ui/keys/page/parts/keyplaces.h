// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QObject>
#include <QTimer>
#include <QWidget>

namespace etcdscope {

class Preferences;
struct KeyTarget;

/// Offers favorites and recent keys in a menu. A key is recent once it was open for a second.
class KeyPlaces final : public QObject
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(KeyPlaces)

public:
    /// All are borrowed. `star` is checked for a favourite. The menu opens on `list`, which owns this object.
    KeyPlaces(Preferences &preferences, QAction &star, QWidget &list);

    void setTarget(const KeyTarget &target);
    void showMenu();

signals:
    void chosen(const QByteArray &key);

private:
    Preferences &m_preferences;
    QWidget &m_list;
    QByteArray m_current;
    QTimer m_stay;
};

} // namespace etcdscope
