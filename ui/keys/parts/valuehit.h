// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QObject>
#include <QPointer>

namespace etcdscope {

class KeyBrowser;
class KeyPage;
class OpenKey;
class ValueFinder;

/// Hands the text of a value search to the editor when a hit opens, so that the match is selected and F3
/// continues in the value. The view owns this object.
class ValueHit final : public QObject
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(ValueHit)

public:
    /// All are borrowed.
    ValueHit(KeyBrowser &browser, const OpenKey &key, KeyPage &page, QObject *parent);

private:
    void restart();
    void update();

    KeyBrowser &m_browser;
    const OpenKey &m_open;
    KeyPage &m_page;
    QPointer<ValueFinder> m_finder; // that shows the hit
    QByteArray m_key;
    bool m_isPending = false; // returning to a key's tab keeps its cursor
};

} // namespace etcdscope
