// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QPoint>
#include <QRect>
#include <QtGlobal>

class QFontMetrics;

namespace etcdscope {

enum class HexPane { Hex, Text };

/// Positions in a HexView, in pixels of its contents. The columns are: offset, hex digits in groups of eight
/// bytes, and text. A row has 16 bytes, or 8 or 4 if the view is too narrow.
class HexLayout final
{
public:
    HexLayout() = default;
    HexLayout(const QFontMetrics &metrics, int width, qsizetype size);

    [[nodiscard]] int bytesPerRow() const { return m_bytesPerRow; }
    [[nodiscard]] int offsetDigits() const { return m_offsetDigits; }
    [[nodiscard]] int rowHeight() const { return m_rowHeight; }
    [[nodiscard]] int width() const { return textX(m_bytesPerRow) + margin; }
    [[nodiscard]] qsizetype rows() const
    {
        return m_size / m_bytesPerRow + 1;
    } // with room for the cursor at
      // the end
    [[nodiscard]] qsizetype rowOf(qsizetype offset) const { return offset / m_bytesPerRow; }

    [[nodiscard]] int offsetX() const { return margin; }
    /// Return the left edge of the hex digits, and of the character, of byte `index` in a row.
    [[nodiscard]] int hexX(int index) const;
    [[nodiscard]] int textX(int index) const;
    [[nodiscard]] int character() const { return m_character; }

    struct Hit
    {
        qsizetype offset = 0; ///< from 0 to the size, both included
        HexPane pane = HexPane::Hex;
    };
    /// Returns the byte nearest to a point of the contents.
    [[nodiscard]] Hit hit(int x, qsizetype row) const;

private:
    static constexpr int margin = 8;

    [[nodiscard]] int hexColumns(int bytes) const { return bytes * 3 - 1 + (bytes - 1) / 8; }

    qsizetype m_size = 0;
    int m_bytesPerRow = 16;
    int m_offsetDigits = 4;
    int m_character = 8;
    int m_rowHeight = 16;
};

} // namespace etcdscope
