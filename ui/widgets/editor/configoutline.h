// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/values/content/configline.h"

#include <QObject>
#include <QTextBlock>
#include <QTimer>

#include <vector>

class QPlainTextEdit;

namespace etcdscope {

/// Finds where the sections, elements, comments and strings of a configuration text begin and end. It scans
/// lazily, up to the requested line, and rescans from an edited line on. Owned by Folding.
class ConfigOutline final : public QObject
{
    Q_DISABLE_COPY_MOVE(ConfigOutline)

public:
    explicit ConfigOutline(QPlainTextEdit &editor);

    void setSyntax(TextSyntax syntax);
    [[nodiscard]] bool isActive() const { return isConfigSyntax(m_syntax); }

    /// The parser state at the start of `block`, such as an open string. For a block far below the scanned
    /// lines, returns the default state; the scan then catches up in slices and repaints the editor.
    [[nodiscard]] ConfigState stateBefore(const QTextBlock &block);

    enum class Reach { FirstLine, Whole };
    /// The last block that folding `head` hides; `head` itself if there is none. With Reach::FirstLine, the
    /// search stops as soon as it has found a block to hide.
    [[nodiscard]] QTextBlock foldEnd(const QTextBlock &head, Reach reach);

private:
    [[nodiscard]] ConfigLine scan(const QTextBlock &block, ConfigState before) const;
    void scanTowards(int blockNumber);

    QPlainTextEdit &m_editor;
    TextSyntax m_syntax = TextSyntax::Plain;
    std::vector<ConfigState> m_states{1}; // the state before each block that has been scanned
    int m_wanted = 0;                     // the block number up to which m_catchUp scans
    QTimer m_catchUp;
};

} // namespace etcdscope
