// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/store/snapshotinfo.h"

#include <memory>

namespace etcdscope {

struct MemberFiles;
struct SnapshotContents;

/// The facts of an open snapshot. If the file ends with a SHA-256, workers compare it with the file, a piece
/// at a time. Destroying the object ends that.
class CheckedSnapshot final : public SnapshotInfo
{
public:
    explicit CheckedSnapshot(std::shared_ptr<const SnapshotContents> contents,
                             std::shared_ptr<const MemberFiles> member = {});

    [[nodiscard]] const SnapshotFacts &facts() const override;
    [[nodiscard]] Checksum checksum() const override { return m_checksum; }
    [[nodiscard]] const std::shared_ptr<const SnapshotContents> &contents() const { return m_contents; }
    /// Null unless the contents are those of a data directory.
    [[nodiscard]] const std::shared_ptr<const MemberFiles> &member() const { return m_member; }

private:
    class Hashing;

    void checkOn(const std::shared_ptr<Hashing> &hashing);

    const std::shared_ptr<const SnapshotContents> m_contents;
    const std::shared_ptr<const MemberFiles> m_member;
    Checksum m_checksum = Checksum::Absent;
};

} // namespace etcdscope
