// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/client/v2/keysapi.h"
#include "core/client/v2/v2listingreader.h"

namespace etcdscope {

/// Lists a range with one GET of the directory that contains it, either recursive or of one level. The answer
/// is parsed on another thread, and all entries come at once. A directory that does not exist gives an empty
/// listing. Hidden names are included only if the directory itself is hidden or lies in a hidden one.
class V2Listing final : public Listing
{
    Q_OBJECT

public:
    V2Listing(const v2::KeysApi &keys, const ListQuery &query);

    [[nodiscard]] Position position() const override { return m_position; }
    [[nodiscard]] qint64 total() const override { return m_total; }
    [[nodiscard]] bool more() const override { return m_more; }
    [[nodiscard]] quint64 clusterId() const override { return m_clusterId; }
    /// Delays only the delivery of the entries. The server's answer cannot be held back.
    void setPaused(bool paused) override;

private:
    void answered(const Result<v2::Response> &response);
    void read(V2Listed &listed);
    void deliver();

    ListQuery m_query;
    Call<v2::Response> m_call;
    EntryBatch m_read; // complete, but not delivered yet
    Position m_position;
    qint64 m_total = 0;
    quint64 m_clusterId = 0;
    std::optional<Error> m_error;
    bool m_more = false;
    bool m_paused = false;
    bool m_isRead = false;
    bool m_isOver = false;
};

} // namespace etcdscope
