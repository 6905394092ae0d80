// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/store/keyranges.h"
#include "core/store/keystore.h"

#include <QObject>
#include <QTimer>

#include <deque>
#include <memory>
#include <vector>

namespace etcdscope {

class KeyIndex;

/// Finds some first rows while a server is still counting for the first page of a listing. A range costs the
/// server what it holds, so the scout asks for narrow ones:
/// - a key that was written last, whose name a watch tells without any count;
/// - then the other names of the top level, by their first letter.
///
/// It stays silent for the first moments, so that a small cluster never hears of it. Errors are ignored.
/// Owned by an IndexLoader.
class RowScout final : public QObject
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(RowScout)

public:
    /// `store` has StoreFeatures::history and pages.
    RowScout(KeyStore &store, KeyIndex &index, QObject *parent = nullptr);
    ~RowScout() override;

    void start(const KeyRanges &ranges);
    /// Stops, and returns the position of the keys that were put into the index; invalid if there are none.
    Position stop();
    /// True from start() until searched() or stop().
    [[nodiscard]] bool isSearching() const { return m_isSearching; }
    /// A key that was written shortly before start(); empty if none is known.
    [[nodiscard]] const QByteArray &lastWritten() const { return m_lastWritten; }

signals:
    /// More keys are in the index.
    void found();
    /// The search for lastWritten() has ended, with or without a key.
    void searched();

private:
    void askPosition();
    void watchLastWrites();
    void takeLastWrite();
    void endSearch();
    void addLetters();
    void probe();
    void takeProbe(Listing *listing, bool isGood);
    void after(int milliseconds, void (RowScout::*step)());

    KeyStore &m_store;
    KeyIndex &m_index;
    KeyRanges m_unknown; // what is still to be cut by letters
    Position m_position;
    QByteArray m_lastWritten;
    Call<ReadResult> m_asking;
    std::unique_ptr<ChangeStream> m_watch;
    std::deque<KeyRange> m_waiting;
    std::vector<std::unique_ptr<Listing>> m_probes;
    QTimer m_pause;
    void (RowScout::*m_step)() = nullptr; // after m_pause
    bool m_hasFound = false;
    bool m_isSearching = false;
};

} // namespace etcdscope
