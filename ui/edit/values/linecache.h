// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/async/call.h"
#include "core/values/content/compare/changeline.h"
#include "core/values/content/encoding.h"

#include <QByteArray>
#include <QHash>
#include <QObject>

#include <deque>
#include <optional>

namespace etcdscope {

/// Caches the one-line summary of each row that a list has shown, so that painting decodes nothing twice.
/// Small values are decoded at once, and the others on a worker. The list owns it.
class LineCache final : public QObject
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(LineCache)

public:
    /// The old and new value of a list row. A list that shows values rather than changes sets only `after`.
    struct Row
    {
        QByteArray id = {}; ///< rows with the same id have the same values, until clear()
        std::optional<QByteArray> before = {};
        std::optional<QByteArray> after = {};
        Encoding encoding = {};
    };

    explicit LineCache(QObject *parent);
    ~LineCache() override = default;

    /// While a worker decodes the row, each side of the line is "…". lineDecoded() is emitted when it is
    /// ready.
    [[nodiscard]] ChangeLine line(const Row &row);
    void clear();

signals:
    /// A line has come from the worker. Paint the list again.
    void lineDecoded();

private:
    struct Known
    {
        Encoding encoding;
        ChangeLine line;
    };

    void decodeNext();

    QHash<QByteArray, Known> m_lines;
    std::deque<Row> m_waiting; // the row that was asked for last is decoded first
    Call<void> m_decoding;
};

} // namespace etcdscope
