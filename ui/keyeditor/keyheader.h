// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/store/keystore.h"

#include <QWidget>

#include <optional>

class QToolButton;

namespace etcdscope {

class FactsLabel;
class KeyLabel;
class LiveFeed;
class RevisionClock;

/// The two rows above a key or directory: its name with what can be done with it, and its facts.
class KeyHeader final : public QWidget
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(KeyHeader)

public:
    /// `separator` separates the levels of the key.
    explicit KeyHeader(char separator, QWidget *parent = nullptr);

    void setKey(const QByteArray &key);
    [[nodiscard]] const QByteArray &key() const;
    /// The key as a screen reader says it.
    [[nodiscard]] QString spokenKey() const;
    /// Without facts `words` stand in their place: why there are none.
    void setFacts(const std::optional<Entry> &entry, const QString &words = {});
    /// Which facts there are; those of a store with everything at first.
    void setFeatures(const StoreFeatures &features) { m_features = features; }
    /// Adds the times of the revisions to the facts, where they are known. `feed` is borrowed.
    void useClockOf(const LiveFeed &feed);

    [[nodiscard]] QString facts() const;
    /// Shows or hides the second row.
    void setFactsVisible(bool isVisible);
    /// Takes a link for the end of the second row.
    void addBesideFacts(QWidget *link);
    /// Adds a button behind the name. `action` is borrowed.
    QToolButton *addHeadButton(QAction *action);

signals:
    void copyRequested();
    /// The user wants to see what else can be done with the key.
    void menuRequested(const QPoint &globalPosition);

protected:
    void resizeEvent(QResizeEvent *event) override;

private:
    KeyLabel *m_key;
    QToolButton *m_copy;
    FactsLabel *m_facts;
    StoreFeatures m_features;
    const RevisionClock *m_clock = nullptr;
    std::optional<Entry> m_withoutTime; // the entry that is shown, while its time is not known
};

} // namespace etcdscope
