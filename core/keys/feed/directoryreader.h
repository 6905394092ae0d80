// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/async/slicer.h"
#include "core/base/error.h"
#include "core/store/keyranges.h"
#include "core/store/listedpage.h"

#include <QObject>

#include <deque>
#include <functional>
#include <memory>
#include <optional>
#include <vector>

namespace etcdscope {

class KeyIndex;

/// Reads one directory into a KeyIndex: the keys directly in it, and those keys of its subdirectories that
/// come with the same pages. The other keys are only counted, see KeyIndex::setUnlisted(). So the user can
/// browse a cluster that is too large or too slow to be read completely, and still sees exact counts.
///
/// When a page ends inside a subdirectory, the reader skips the rest of that subdirectory. It still reads a
/// rest of up to a thousand keys.
///
/// A server counts all that is left of a range for each page. So in a large directory, a page ends soon after
/// the name that is likely to come next, and reaches further only if there is none.
///
/// If the store has no pages, the reader lists only one level, and the subdirectories remain unread, see
/// KeyIndex::setUnread().
class DirectoryReader final : public QObject
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(DirectoryReader)

public:
    DirectoryReader(KeyStore &store, KeyIndex &index, QObject *parent = nullptr);
    ~DirectoryReader() override;

    /// Reads the part of the directory `prefix` that is in `scope`, as it is now, all at one position.
    /// `prefix` ends with the separator; empty = the root. Cancels a read that is still running.
    void read(const QByteArray &prefix, const KeyRanges &scope);
    /// Sets a function that says which directories are read already, or will be. The reader does not mark
    /// these as unread.
    void setIsRead(std::function<bool(QByteArrayView prefix)> isRead) { m_isRead = std::move(isRead); }
    /// Stops reading. Keys that were read stay, and the others remain unlisted. finished() is not emitted.
    void cancel();

    [[nodiscard]] bool isActive() const { return m_active; }
    [[nodiscard]] const QByteArray &prefix() const { return m_prefix; }
    [[nodiscard]] Position position() const { return m_position; } ///< invalid until the first page is there
    [[nodiscard]] qint64 keysRead() const { return m_keysRead; }
    [[nodiscard]] quint64 clusterId() const { return m_clusterId; }
    /// After finished() with PermissionDenied: the range of the scope that the server refused.
    [[nodiscard]] const std::optional<KeyRange> &refused() const { return m_refused; }

signals:
    void progressed();
    /// Emitted once for each read(), from the event loop.
    void finished(const std::optional<etcdscope::Error> &error);

private:
    /// The part of a subdirectory that was skipped at the end of a page.
    struct Rest
    {
        QByteArray directory;
        QByteArray last;  ///< the last key that was read
        KeyRanges ranges; ///< the keys after `last`
        KeyRanges asked;  ///< the ranges that are counted or read now, one after the other
        size_t part = 0;  ///< index in `asked`
        qint64 counted = 0;
        Call<ListedPage> listing;
        bool isCount = true;
    };

    void go();
    void askPage();
    [[nodiscard]] KeyRange nextRange();
    void passRange();
    void pageEnded(Result<ListedPage> page);
    void insertLevel(ListedPage level);
    bool insertSome(const EntryBatch &entries, qsizetype *taken);
    void leaveOut(const QByteArray &directory, const QByteArray &last);
    void askRest(std::unique_ptr<Rest> rest, bool isCount);
    void askPart(Rest &rest);
    void restEnded(Rest *rest, const Result<ListedPage> &part);
    void restCounted(std::unique_ptr<Rest> rest);
    void noteRefusal(const Error &error, const KeyRange &asked);
    qint64 setCount(const QByteArray &prefix, qint64 count);
    void insert(const ListedPage &page);
    void end(const std::optional<Error> &error);

    KeyStore &m_store;
    KeyIndex &m_index;
    QByteArray m_prefix;
    KeyRanges m_scope;
    KeyRanges m_ranges;     ///< ranges that still have to be read
    bool m_isBegun = false; ///< a page of the first range has arrived
    std::optional<KeyRange> m_refused;
    Call<ListedPage> m_page;
    KeyRange m_asked;      ///< of m_page
    QByteArray m_lastName; ///< the subdirectory or key at which the last page ended
    qsizetype m_depth = 0; ///< the next page reaches to the next name that differs in so many bytes of that
    std::vector<std::unique_ptr<Rest>> m_rests;
    std::function<bool(QByteArrayView)> m_isRead;
    Slicer m_slicer;
    Position m_position;
    qint64 m_pageSize = 0;
    qint64 m_keysRead = 0;
    qint64 m_total = 0; ///< keys of the directory, as far as it was read
    quint64 m_clusterId = 0;
    bool m_active = false;
};

} // namespace etcdscope
