// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/apps/apps.h"
#include "core/transfer/keysource.h"

#include <QPointer>

#include <deque>
#include <memory>
#include <optional>
#include <vector>

namespace etcdscope {

/// Hands out the parts of another source, and finds the problems of the apps among them. It needs no index,
/// and reads each key once: it holds up to AppReader::limit, analyzes those keys, and hands out the first
/// half. Keys that it does not hold, or that lie outside the chosen ranges, are unread.
class AppSource final : public KeySource
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(AppSource)

public:
    /// `all` reads the values of `choice`. `keys` is null for a file, which is read whole if `choice` names
    /// it.
    AppSource(std::unique_ptr<KeySource> all, const SourceChoice &choice, KeySpace *keys, FormatRules rules);

    [[nodiscard]] Call<SharedPart> next() override;
    /// For the part that was handed out last; see FormatRules::appProblems().
    [[nodiscard]] const std::shared_ptr<const StoredAppProblems> &problems() const { return m_problems; }

private:
    struct Held;

    void read();
    void recognize();
    void analyze(const std::shared_ptr<const Held> &held);
    void answer();

    const std::unique_ptr<KeySource> m_all;
    const FormatRules m_rules;
    const QPointer<Apps> m_apps;
    const bool m_isFile;
    KeyRanges m_ranges; // that are not handed out yet
    std::deque<SharedPart> m_parts;
    size_t m_analyzed = 0; // the first of m_parts
    FolderReader::Limit m_room = AppReader::limit;
    std::vector<SharedAnalysis> m_analyses;
    std::shared_ptr<const StoredAppProblems> m_problems;
    std::optional<Promise<SharedPart>> m_asked;
    Call<SharedPart> m_reading;
    Call<void> m_working;
    bool m_isRead = false;
};

} // namespace etcdscope
