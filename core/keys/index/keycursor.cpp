// SPDX-License-Identifier: Apache-2.0
#include "core/keys/index/keycursor.h"

namespace etcdscope {

KeyCursor::KeyCursor(const KeyTree &tree, char separator)
    : m_tree(tree)
    , m_separator(separator)
{
}

void KeyCursor::seek(QByteArrayView from)
{
    m_path.assign(1, Step());
    m_key = from.toByteArray();
    for (;;) {
        Step &step = m_path.back();
        if (step.prefixSize == from.size())
            break;
        const KeyPiece piece = keyPiece(from, step.prefixSize, m_separator);
        step.at = m_tree.lowerBound(step.directory, piece.label);
        if (!piece.isDirectory || step.at == m_tree.endOf(step.directory) ||
            m_tree.label(step.directory, step.at) != piece.label)
            break;
        m_path.push_back({m_tree.record(step.directory, step.at).directory(), {}, piece.end});
    }
    settle();
}

void KeyCursor::advance()
{
    Step &step = m_path.back();
    const KeyRecord &row = record();
    if (row.isDirectory)
        m_path.push_back({row.directory(), {}, m_key.size()});
    else
        step.at = m_tree.next(step.directory, step.at);
    settle();
}

void KeyCursor::moveInBlock(int row)
{
    m_path.back().at.row = row;
    settle();
}

int KeyCursor::skipKeysWithoutLease()
{
    int &row = m_path.back().at.row;
    const KeyBlock &block = m_tree.block(directory(), place().block);
    const int first = row;
    while (row + 1 < block.size() && !block.at(row + 1).isDirectory && block.at(row + 1).lease == 0)
        ++row;
    settle();
    return row - first;
}

void KeyCursor::settle()
{
    while (m_path.back().at == m_tree.endOf(m_path.back().directory)) {
        m_path.pop_back();
        if (m_path.empty())
            return;
        Step &step = m_path.back();
        step.at = m_tree.next(step.directory, step.at);
    }
    m_key.resize(m_path.back().prefixSize);
    m_key.append(label());
}

} // namespace etcdscope
