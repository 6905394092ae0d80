// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QByteArray>
#include <QByteArrayView>
#include <QString>

#include <vector>

namespace etcdscope {

/// What the user has entered to find and replace text. TextReplacer has the rules.
struct TextSearch
{
    QString text = {};
    QString replacement = {};
    bool matchCase = false;
    bool wholeWord = false;
    bool isRegex = false;

    bool operator==(const TextSearch &) const = default;
};

/// A part of a text, and the text that replaces it.
struct TextReplacement
{
    qsizetype from = 0;
    qsizetype to = 0;
    QString text = {};
};

/// Returns where `needle` occurs, at most `most` times and without overlaps. An empty needle occurs nowhere.
/// May be called on any thread. Takes some 10 ms for 1 MiB when case is ignored.
[[nodiscard]] std::vector<qsizetype> occurrencesOf(const QString &needle, QStringView text,
                                                   Qt::CaseSensitivity sensitivity, qsizetype most);
[[nodiscard]] std::vector<qsizetype> occurrencesOf(const QByteArray &needle, QByteArrayView bytes,
                                                   qsizetype most);

} // namespace etcdscope
