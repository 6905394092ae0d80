// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/async/slicer.h"

#include <QByteArray>
#include <QByteArrayList>
#include <QObject>

#include <bitset>
#include <string>
#include <utility>
#include <vector>

namespace etcdscope {

class KeyIndex;

/// Finds the few keys and folders whose names are most like a mistyped one: "index.yaml" finds
/// /db/indexes.yml. It reads all keys, in slices.
class SimilarNames final : public QObject
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(SimilarNames)

public:
    static constexpr size_t maxNames = 3;

    explicit SimilarNames(KeyIndex &index, QObject *parent = nullptr);

    /// Cancels the previous search. Names are ranked by their likeness to the last segment of `typed`, and
    /// ties by their likeness to the whole path. An empty name finds nothing.
    void start(const QByteArray &typed);
    [[nodiscard]] const QByteArray &searchedName() const { return m_typed; }
    /// Whole keys, and folders with their separator at the end; the best first. Empty until
    /// nameSearchFinished().
    [[nodiscard]] QByteArrayList names() const;

signals:
    void nameSearchFinished();

private:
    /// The pairs of neighboring bytes in a name. A typing error changes only a few of them.
    class BytePairs
    {
    public:
        void setName(QByteArrayView name);
        /// From 0 to 1: the share of the pairs that both names have.
        [[nodiscard]] double similarity(QByteArrayView other) const;

    private:
        std::bitset<65'536> m_pairs;
        qsizetype m_count = 0;
    };
    struct Candidate
    {
        std::pair<double, double> score; ///< the similarity of the last segment, then of the whole name
        QByteArray name;
    };

    [[nodiscard]] bool rateNextKeys();
    void rateNewParts(QByteArrayView key);
    void rateName(QByteArrayView name, QByteArrayView lastPart);

    KeyIndex &m_index;
    Slicer m_slicer;
    QByteArray m_typed;
    BytePairs m_lastPart;
    BytePairs m_whole;
    std::vector<Candidate> m_best;
    QByteArray m_next;
    std::string m_previousKey;
};

} // namespace etcdscope
