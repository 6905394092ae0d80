// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/edit/writes/keyspace.h"
#include "core/keys/query/language/querytext.h"
#include "ui/keys/tree/keytarget.h"

#include <QByteArrayList>
#include <QWidget>

namespace etcdscope {

class EmptyView;
class KeyBrowser;

/// The tree and the search of the keys at one revision. It owns a key space on a PastStore.
class PastTree final : public QWidget
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(PastTree)

public:
    /// Where the person is. It is carried from one revision to the next.
    struct Place
    {
        QByteArray key = {};
        QByteArrayList expanded = {};
        QueryText search = {};
        bool isRun = false; ///< `search` is a condition that does not wait for Enter
        bool isLimitedByRights = false;
    };

    /// `present` is borrowed. Nothing is read before the feed of keys() is started.
    PastTree(KeySpace &present, Position at, Place place, QWidget *parent);
    ~PastTree() override;

    [[nodiscard]] KeySpace &keys() { return m_keys; }
    [[nodiscard]] KeyBrowser &browser() const { return *m_browser; }
    [[nodiscard]] Place place() const;
    [[nodiscard]] static Place placeIn(KeyBrowser &browser);

signals:
    /// Emitted from the event loop.
    void compacted();

private:
    void follow();

    KeySpace m_keys;
    KeyBrowser *m_browser;
    EmptyView *m_nothing;
    Place m_place;
    bool m_isAtPlace = false;
};

} // namespace etcdscope
