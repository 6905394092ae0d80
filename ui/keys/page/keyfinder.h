// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/keys/search/searchreading.h"
#include "core/keys/search/wordsearch.h"
#include "ui/workspace/finder.h"

class QWidget;

namespace etcdscope {

class KeySpace;

/// Finds the kept queries and the loaded keys of one key space, for the command palette.
class KeyFinder final : public Finder
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(KeyFinder)

public:
    /// `keys` is borrowed. `open` opens a key. `parent` is a part of the workspace that runs a query.
    KeyFinder(KeySpace &keys, std::function<void(const QByteArray &key)> open, QWidget *parent);

    [[nodiscard]] QString title() const override;
    void search(const QString &text) override;
    [[nodiscard]] QList<Found> found() const override;

private:
    void searchNextReading();
    [[nodiscard]] QList<Found> foundQueries(const QString &typed) const;

    QWidget *const m_page;
    KeySpace &m_keys;
    WordSearch m_search;
    QString m_typed;
    std::vector<SearchReading> m_readings; // those that were not tried yet
    const char m_separator;
    const std::function<void(const QByteArray &key)> m_open;
};

} // namespace etcdscope
