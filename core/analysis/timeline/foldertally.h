// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QByteArray>
#include <QByteArrayView>

#include <map>

namespace etcdscope {

/// The deepest folder that holds `key`, at most 16 levels down; empty = none.
[[nodiscard]] QByteArrayView folderOfKey(QByteArrayView key, char separator);
/// The deepest folder that holds both keys or folders; empty = none.
[[nodiscard]] QByteArray sharedFolder(QByteArrayView one, QByteArrayView other, char separator);

/// A number of changes, and a second measure of them, such as their bytes.
struct ChangeAmount
{
    qint64 count = 0;
    qint64 weight = 0;

    ChangeAmount &operator+=(const ChangeAmount &other)
    {
        count += other.count;
        weight += other.weight;
        return *this;
    }
};

/// Sums changes by folder in bounded memory. With too many folders, the deepest small ones are merged into
/// their parents. So the sum of a folder may be too low, but never too high.
class FolderTally final
{
public:
    struct Share
    {
        QByteArray folder = {}; ///< empty = the root, which holds all keys
        ChangeAmount amount = {};
    };

    explicit FolderTally(char separator)
        : m_separator(separator)
    {
    }

    void add(const QByteArray &folder, ChangeAmount amount);
    void add(const FolderTally &other);

    [[nodiscard]] ChangeAmount total() const { return m_total; }
    /// The deepest folder that, with its subfolders, has at least two thirds of the total `measure`.
    [[nodiscard]] Share dominantFolder(qint64 ChangeAmount::*measure) const;

private:
    void mergeDeepest();

    char m_separator;
    ChangeAmount m_total;
    std::map<QByteArray, ChangeAmount> m_folders;
};

} // namespace etcdscope
