// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/async/slicer.h"
#include "core/keys/search/keymatcher.h"

#include <QByteArrayList>
#include <QObject>

namespace etcdscope {

class KeyIndex;

/// Copies key names to the clipboard, one per line. With more than `maxNames` names, it copies nothing.
class NameCopier final : public QObject
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(NameCopier)

public:
    static constexpr qsizetype maxNames = 100'000;

    NameCopier(const KeyIndex &index, QObject *parent);

    /// Copies the keys of the index that match `pattern`, and then `keys`.
    void copy(QByteArrayList keys, const KeyPattern &pattern = {});

signals:
    void statusMessageRequested(const QString &text);

private:
    [[nodiscard]] bool collectNextNames();
    void copyToClipboard();

    const KeyIndex &m_index;
    Slicer m_slicer;
    KeyMatcher m_matcher;
    QByteArray m_next;     // the index key at which the scan continues
    QByteArrayList m_keys; // the given keys that are not yet in m_text
    bool m_isInIndex = false;
    QString m_text;
    qsizetype m_count = 0;
};

} // namespace etcdscope
