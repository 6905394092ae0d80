// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/async/slicer.h"
#include "core/keys/index/keyindex.h"
#include "core/keys/search/textfilter.h"

#include <QByteArray>
#include <QObject>
#include <QSet>

namespace etcdscope {

/// Finds the leases that have a loaded key which a filter matches. It goes through the index in slices.
class LeaseSearch final : public QObject
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(LeaseSearch)

public:
    /// `index` is borrowed.
    explicit LeaseSearch(const KeyIndex &index);

    /// Starts anew if `filter` is another one. An empty one ends the search.
    void setFilter(const TextFilter &filter);
    /// Searches for the same text again, because the index knows more leases now.
    void restart();
    [[nodiscard]] bool hasFound(qint64 lease) const { return m_found.contains(lease); }
    [[nodiscard]] bool isActive() const { return m_slicer.isActive(); }

signals:
    void finished();

private:
    const KeyIndex &m_index;
    TextFilter m_filter;
    QByteArray m_next; // the key at which the next slice begins
    QSet<qint64> m_found;
    Slicer m_slicer;
};

} // namespace etcdscope
