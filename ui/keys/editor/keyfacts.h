// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/store/keystore.h"

#include <QObject>

#include <optional>

class QWidget;

namespace etcdscope {

class FactsLabel;
class KeySpace;

/// The metadata of a key or directory in one line: version, revision, time and size. The tooltip has the
/// rest. The page owns it and places its label().
class KeyFacts final : public QObject
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(KeyFacts)

public:
    KeyFacts(KeySpace &keys, QWidget *page);

    [[nodiscard]] FactsLabel *label() const { return m_label; }
    /// If `entry` is empty, the label shows `words` instead, as an explanation.
    void setFacts(const std::optional<Entry> &entry, const QString &words = {});

private:
    KeySpace &m_keys;
    FactsLabel *m_label;
    std::optional<Entry> m_entry;
    bool m_lacksTime = false;
};

} // namespace etcdscope
