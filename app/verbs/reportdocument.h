// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QList>
#include <QString>
#include <QStringList>

#include <variant>
#include <vector>

namespace etcdscope {

/// What a report says, in no format. Every text is plain and may have any character, so a writer escapes all
/// of them.
struct ReportDocument
{
    struct Heading
    {
        int level = 1;
        QString text = {};
    };
    struct Paragraph
    {
        QString text = {};
    };
    struct Column
    {
        QString title = {};
        bool isNumber = false;
    };
    struct Table
    {
        std::vector<Column> columns = {};
        QList<QStringList> rows = {}; ///< each has a cell for every column
    };

    void addHeading(int level, const QString &text) { blocks.emplace_back(Heading{level, text}); }
    void addParagraph(const QString &text) { blocks.emplace_back(Paragraph{text}); }
    void addTable(const Table &table) { blocks.emplace_back(table); }

    std::vector<std::variant<Heading, Paragraph, Table>> blocks = {};
};

} // namespace etcdscope
