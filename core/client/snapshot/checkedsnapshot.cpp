// SPDX-License-Identifier: Apache-2.0
#include "core/client/snapshot/checkedsnapshot.h"

#include "core/base/async/background.h"
#include "core/client/snapshot/snapshotcontents.h"
#include "core/store/sha256.h"
#include "core/store/snapshotstream.h"

#include <algorithm>

namespace etcdscope {

/// Only one worker at a time uses it.
class CheckedSnapshot::Hashing final
{
public:
    /// Hashes some megabytes, so that reads do not wait long for the worker. Returns Checking until the end.
    [[nodiscard]] Checksum step(const RawFile &file, qint64 end)
    {
        constexpr int piecesInStep = 16;
        for (int i = 0; i < piecesInStep && m_done < end; ++i) {
            const qint64 size = std::min(qint64(m_piece.size()), end - m_done);
            if (!file.read(m_done, m_piece.data(), size))
                return Checksum::Unreadable;
            m_hash.add({m_piece.data(), size});
            m_done += size;
        }
        if (m_done < end)
            return Checksum::Checking;
        const QByteArray found = m_hash.finish();
        QByteArray stored(SnapshotStream::checksumSize, '\0');
        if (found.isEmpty() || !file.read(end, stored.data(), stored.size()) || file.hasChanged())
            return Checksum::Unreadable;
        return found == stored ? Checksum::Fits : Checksum::Differs;
    }

private:
    Sha256 m_hash;
    std::vector<char> m_piece = std::vector<char>(256 * 1024);
    qint64 m_done = 0;
};

CheckedSnapshot::CheckedSnapshot(std::shared_ptr<const SnapshotContents> contents,
                                 std::shared_ptr<const MemberFiles> member)
    : m_contents(std::move(contents))
    , m_member(std::move(member))
{
    if (!m_contents->hasChecksum())
        return;
    m_checksum = m_contents->isChecksumVerified ? Checksum::Fits : Checksum::Checking;
    if (m_checksum == Checksum::Checking)
        checkOn(std::make_shared<Hashing>());
}

const SnapshotFacts &CheckedSnapshot::facts() const
{
    return m_contents->facts;
}

void CheckedSnapshot::checkOn(const std::shared_ptr<Hashing> &hashing)
{
    inBackground(
        this,
        [hashing, contents = m_contents] { return hashing->step(contents->file, contents->checksumOffset); },
        [this, hashing](Checksum checksum) {
            m_checksum = checksum;
            if (checksum == Checksum::Checking)
                checkOn(hashing);
            else
                emit checked();
        });
}

} // namespace etcdscope
