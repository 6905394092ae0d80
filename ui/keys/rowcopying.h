// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "ui/keytree/keytarget.h"

#include <QByteArrayList>
#include <QObject>

#include <functional>

namespace etcdscope {

class KeyActions;
class KeyBrowser;
class KeyCopier;

/// Carries out the actions that copy: it hands the keys of the selected rows to the copier, which owns this
/// object.
class RowCopying final : public QObject
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(RowCopying)

public:
    static constexpr int maxRows = 10'000;
    /// Says that more than maxRows are selected.
    [[nodiscard]] static QString limitText();

    /// `current` gives the key to copy unless several rows are selected. `browser` is borrowed.
    RowCopying(const KeyActions &actions, KeyCopier &copier, const KeyBrowser &browser,
               std::function<KeyTarget()> current);

signals:
    /// Nothing was copied, and `text` says why.
    void refused(const QString &text);

private:
    [[nodiscard]] QByteArrayList keysToCopy(bool alsoDirectories);

    const KeyBrowser &m_browser;
    const std::function<KeyTarget()> m_current;
};

} // namespace etcdscope
