// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/slicer.h"
#include "core/keys/keymatcher.h"

#include <QByteArrayList>
#include <QObject>

namespace etcdscope {

class KeyIndex;

/// Puts the names of results on the clipboard, one in each line: all of them, or none.
class NameCopier final : public QObject
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(NameCopier)

public:
    static constexpr qsizetype maxNames = 100'000;

    /// `index` is borrowed.
    NameCopier(const KeyIndex &index, QObject *parent);

    /// Copies the keys of the index that match `pattern`, and then `keys`.
    void copy(QByteArrayList keys, const KeyPattern &pattern = {});

signals:
    /// Says what was copied, or why nothing was.
    void noted(const QString &text);

private:
    [[nodiscard]] bool step();
    void finish();

    const KeyIndex &m_index;
    Slicer m_slicer;
    KeyMatcher m_matcher;
    QByteArray m_next;     // in the index
    QByteArrayList m_keys; // that are still to be added
    bool m_isInIndex = false;
    QString m_text;
    qsizetype m_count = 0;
};

} // namespace etcdscope
