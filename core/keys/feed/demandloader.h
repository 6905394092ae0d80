// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/keys/feed/directoryreader.h"
#include "core/keys/feed/keyloader.h"

#include <QTimer>

#include <deque>
#include <set>

namespace etcdscope {

/// Reads directories into a KeyIndex, one after the other. start() reads the topmost directory of the ranges,
/// open() reads others when somebody opens them. For example, start() with the range `/app/` lists `/app/`
/// and counts what lies deeper, and open("/app/users/") lists that directory later.
///
/// With `compare`, start() also reads all directories again that were opened before.
class DemandLoader final : public KeyLoader
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(DemandLoader)

public:
    DemandLoader(KeyStore &store, KeyIndex &index, QObject *parent = nullptr);

    void start(const KeyRanges &ranges, bool compare, Position notBefore = {}) override;
    void resume() override;
    void cancel() override;
    void open(const QByteArray &prefix) override;
    [[nodiscard]] bool holdsChanges() const override { return isReading(); }
    [[nodiscard]] const std::optional<KeyRange> &refused() const override { return m_reader.refused(); }

    /// A directory is being read, for start() or for open(). reader() knows which one.
    [[nodiscard]] bool isReading() const { return m_reader.isActive(); }
    [[nodiscard]] const DirectoryReader &reader() const { return m_reader; }
    /// Why the last directory that was opened could not be read; empty when it was read.
    [[nodiscard]] const std::optional<Error> &readError() const { return m_readError; }

private:
    void readNext();
    void readFinished(const std::optional<Error> &error);
    void sweep();
    void end(const std::optional<Error> &error);

    KeyIndex &m_index;
    DirectoryReader m_reader;
    QTimer m_sweep;
    std::deque<QByteArray> m_waiting;
    std::set<QByteArray> m_opened;
    std::optional<Error> m_readError;
};

} // namespace etcdscope
