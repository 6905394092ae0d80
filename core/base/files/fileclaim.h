// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QLockFile>
#include <QString>

namespace etcdscope {

/// The right to write a file. At most one FileClaim of a path has this right, in this program and all others.
/// It ends with the object or its program. A file with the ending ".lock" marks it. All functions block for a
/// few file operations. Use an object on one thread at a time.
class FileClaim final
{
    Q_DISABLE_COPY_MOVE(FileClaim)

public:
    enum class Outcome {
        Ours,
        Others,     ///< another FileClaim has the right now
        Impossible, ///< the folder does not exist, or is not writable
    };

    explicit FileClaim(const QString &path);

    /// Takes the right. Answers Ours also when this object has it already. The folder must exist.
    [[nodiscard]] Outcome take();
    void giveBack();

private:
    QLockFile m_lock;
};

} // namespace etcdscope
