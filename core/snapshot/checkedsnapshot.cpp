// SPDX-License-Identifier: Apache-2.0
#include "core/snapshot/checkedsnapshot.h"

#include "core/base/background.h"
#include "core/snapshot/snapshotcontents.h"
#include "core/store/snapshotstream.h"

#include <openssl/evp.h>

#include <algorithm>
#include <array>

namespace etcdscope {

/// Only one worker at a time uses it.
class CheckedSnapshot::Hashing final
{
public:
    /// Hashes some megabytes, so that reads do not wait long for the worker. Returns Checking until the end.
    [[nodiscard]] Checksum step(const RawFile &file, qint64 end)
    {
        constexpr int piecesInStep = 16;
        if (m_done == 0 && (!m_hash || EVP_DigestInit_ex(m_hash.get(), EVP_sha256(), nullptr) != 1))
            return Checksum::Unreadable;
        for (int i = 0; i < piecesInStep && m_done < end; ++i) {
            const qint64 size = std::min(qint64(m_piece.size()), end - m_done);
            if (!file.read(m_done, m_piece.data(), size))
                return Checksum::Unreadable;
            EVP_DigestUpdate(m_hash.get(), m_piece.data(), size_t(size));
            m_done += size;
        }
        if (m_done < end)
            return Checksum::Checking;
        std::array<char, SnapshotStream::checksumSize> stored{};
        std::array<char, SnapshotStream::checksumSize> found{};
        if (!file.read(end, stored.data(), qint64(stored.size())) || file.hasChanged() ||
            EVP_DigestFinal_ex(m_hash.get(), reinterpret_cast<uchar *>(found.data()), nullptr) != 1)
            return Checksum::Unreadable;
        return found == stored ? Checksum::Fits : Checksum::Differs;
    }

private:
    std::unique_ptr<EVP_MD_CTX, decltype(&EVP_MD_CTX_free)> m_hash{EVP_MD_CTX_new(), EVP_MD_CTX_free};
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
