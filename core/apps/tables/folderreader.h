// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/keys/index/keyindex.h"
#include "core/store/keystore.h"

#include <QByteArrayView>
#include <QObject>
#include <QTimer>

#include <functional>
#include <memory>
#include <optional>
#include <set>
#include <vector>

namespace etcdscope {

class KeySpace;

/// The keys of a table.
struct TableScope
{
    QByteArray prefix = {};
    bool isSlot = false; ///< the prefix is the two bytes of a typed table
    bool isDeep =
        false; ///< keys in subfolders are rows; otherwise the subfolders are. Always true for a slot

    [[nodiscard]] static TableScope ofSlot(const QByteArray &prefix) { return {prefix, true, true}; }
    /// The key of the row that stands for `key`: the key itself, or its subfolder.
    [[nodiscard]] QByteArrayView rowOf(QByteArrayView key, char separator) const;
    /// Whether the key lies in a subfolder that is one row.
    [[nodiscard]] bool isBelow(QByteArrayView key, char separator) const
    {
        return !isDeep && key.indexOf(separator, prefix.size()) >= 0;
    }
    bool operator==(const TableScope &) const = default;
};

/// What a range of a table holds now. A subfolder is an entry of the kind Directory. Its keys follow it if
/// the folder hasSimilarSubfolders().
struct RangeContents
{
    KeyRange range;
    std::vector<Entry> entries; ///< in byte order
};

/// Reads the values of a folder in byte order, a bounded part at a time, up to a limit. Then it reads each
/// key again that changes in the index. It has no watch of its own and keeps no entries.
class FolderReader final : public QObject, private KeyListener
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(FolderReader)

public:
    /// Reading stops after the part that reaches one of these.
    struct Limit
    {
        qint64 rows = 0;
        qint64 bytes = 0;
    };

    /// `keys` is borrowed.
    FolderReader(KeySpace &keys, TableScope scope);
    ~FolderReader() override;

    /// Starts to read, or goes on. Also tries again after an error. A limit that is reached already stops
    /// reading.
    void readUpTo(const Limit &limit);
    /// While paused, no request begins.
    void setPaused(bool paused);

    [[nodiscard]] bool isReading() const { return !m_hasRested; } ///< not while it only follows changes
    /// Whether every change that the index has told of was read.
    [[nodiscard]] bool isSettled() const
    {
        return !m_isInPass && !m_isBusy && !m_needsPass && m_changed.empty();
    }
    [[nodiscard]] bool isComplete() const { return m_isComplete; }
    [[nodiscard]] const std::optional<Error> &error() const { return m_error; }

signals:
    void received(const etcdscope::RangeContents &contents);
    void stateChanged();

private:
    void keyChanged(const Change &change) override;
    void keysForgotten() override;
    void lookForDirectories();
    void step();
    void readPart(const KeyRange &rest);
    void list(const KeyRange &range);
    void takeListed();
    void readRows(const std::vector<QByteArray> &rows, const std::function<void(std::vector<Entry>)> &then);
    void readChanged();
    void advance(std::vector<Entry> entries, const QByteArray &end);
    void endRequest(const std::optional<Error> &error, int pause);
    [[nodiscard]] bool isFull() const { return m_read.rows >= m_limit.rows || m_read.bytes >= m_limit.bytes; }

    KeySpace &m_keys;
    const TableScope m_scope;
    Limit m_limit;
    Limit m_read;                          // in this pass
    Limit m_added;                         // by changes since this pass began
    std::optional<QByteArray> m_next;      // all before it were read; empty = all were
    std::set<QByteArray> m_changed;        // keys of rows
    std::vector<QByteArray> m_directories; // the explicit ones among the rows
    qint64 m_partRows = 16;
    bool m_needsPass = false; // too much has changed to read it key by key
    bool m_readsSubfolders = false;
    bool m_isInPass = true;
    bool m_isBusy = false;
    bool m_isPaused = false;
    bool m_hasRested = false;
    bool m_isComplete = false;
    std::optional<Error> m_error;
    std::unique_ptr<Listing> m_listing;
    Call<std::vector<Entry>> m_reading;
    QTimer m_step;
};

} // namespace etcdscope
