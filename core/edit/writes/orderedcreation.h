// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/async/backoff.h"
#include "core/edit/writes/writeoutcome.h"
#include "core/store/listedpage.h"

#include <QObject>

namespace etcdscope {

class Journal;

/// Creates one key whose name the server chooses, see KeyWriter::createInOrder(). A WriteRun cannot do that,
/// because it must know the name: to compare the key before the write, and to read it after a lost answer.
class OrderedCreation final : public QObject
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(OrderedCreation)

public:
    /// Starts at once. `store` and `journal` are borrowed.
    OrderedCreation(KeyStore &store, Journal &journal, const QByteArray &directory, const QByteArray &value,
                    const TimeToLive &timeToLive);

signals:
    /// Emitted once. The receiver may call deleteLater() on this object.
    void finished(const etcdscope::WriteOutcome &outcome);

private:
    void answered(const Result<Entry> &result);
    void look(const Error &loss);
    void looked(const Error &loss, const Result<ListedPage> &page);
    void end(const WriteOutcome &outcome);

    KeyStore &m_store;
    Journal &m_journal;
    const QByteArray m_directory;
    const QByteArray m_value;
    Position m_since; // the store's position before the creation; invalid = unknown
    Call<ReadResult> m_reading;
    Call<Entry> m_creation;
    Call<ListedPage> m_listing;
    Backoff m_backoff{1'000, 2'000}; // of looking
};

} // namespace etcdscope
