// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/apps/definitions/apps.h"
#include "core/transfer/keysource.h"

#include <QPointer>

#include <deque>
#include <memory>
#include <optional>
#include <vector>

namespace etcdscope {

/// Wraps another source, passes on its batches of keys, and checks them against the definitions of the apps
/// that own them. Each key is read once: it buffers keys up to AppReader::limit, analyzes them, returns the
/// first half, and refills. Keys outside the buffer or the chosen ranges count as unread.
class AppSource final : public KeySource
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(AppSource)

public:
    /// `all` is the source to wrap, and returns the keys of `choice` with their values. `keys` is null if
    /// that source is a file. If SourceChoice::file is set, `choice.ranges` does not apply.
    AppSource(std::unique_ptr<KeySource> all, const SourceChoice &choice, KeySpace *keys, FormatRules rules);

    [[nodiscard]] Call<SharedPart> next() override;
    /// What the app definitions found wrong in the batch that next() returned last.
    [[nodiscard]] const std::shared_ptr<const StoredAppProblems> &problems() const { return m_problems; }

private:
    struct Held;

    void fillBuffer();
    void findInstallations();
    void analyzeInstallations(const std::shared_ptr<const Held> &held);
    void returnNextPart();

    const std::unique_ptr<KeySource> m_all;
    const FormatRules m_rules;
    const QPointer<Apps> m_apps;
    const bool m_isFile;
    KeyRanges m_ranges; // the key ranges that next() has not returned yet
    std::deque<SharedPart> m_parts;
    size_t m_analyzed = 0; // how many parts at the front of m_parts are analyzed and may be returned
    FolderReader::Limit m_room = AppReader::limit;
    std::vector<SharedAnalysis> m_analyses;
    std::shared_ptr<const StoredAppProblems> m_problems;
    std::optional<Promise<SharedPart>> m_asked;
    Call<SharedPart> m_reading;
    Call<void> m_working;
    bool m_isRead = false;
};

} // namespace etcdscope
