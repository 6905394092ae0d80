// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/slicer.h"
#include "core/keys/keyindex.h"

#include <QByteArrayView>
#include <QObject>
#include <QSet>

namespace etcdscope {

/// Finds the leases that have a loaded key with some text in it. It goes through the index in slices.
class LeaseSearch final : public QObject
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(LeaseSearch)

public:
    /// `index` is borrowed.
    explicit LeaseSearch(const KeyIndex &index);

    /// Starts anew if `text` is another one. The case of ASCII letters does not matter. Empty = no search.
    void setText(const QByteArray &text);
    /// Searches for the same text again, because the index knows more leases now.
    void restart();
    [[nodiscard]] bool matches(QByteArrayView key) const;
    [[nodiscard]] bool hasFound(qint64 lease) const { return m_found.contains(lease); }
    [[nodiscard]] bool isActive() const { return m_slicer.isActive(); }

signals:
    void finished();

private:
    const KeyIndex &m_index;
    QByteArray m_text;
    QByteArray m_next; // the key at which the next slice begins
    QSet<qint64> m_found;
    Slicer m_slicer;
};

} // namespace etcdscope
