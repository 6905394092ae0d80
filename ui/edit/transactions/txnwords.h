// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/edit/transactions/txnparser.h"
#include "core/store/keystore.h"
#include "core/values/preferences/formatrules.h"
#include "ui/widgets/editor/rowtextview.h"

#include <QList>
#include <QStringList>

#include <utility>
#include <vector>

namespace etcdscope {

/// A transaction, its problems and its answer in words.
class TxnWords
{
    Q_DECLARE_TR_FUNCTIONS(TxnWords)

public:
    /// Values are masked by `rules`.
    TxnWords(const StoreFeatures &features, FormatRules rules)
        : m_features(features)
        , m_rules(std::move(rules))
    {
    }

    /// One line for each comparison and operation.
    [[nodiscard]] QStringList lines(const Transaction &transaction) const;
    /// Each operation that ran, with its response.
    [[nodiscard]] QList<TextRow> responses(const Transaction &transaction, bool succeeded,
                                           const std::vector<StepResult> &results) const;
    /// Why the store cannot run it; empty if it can.
    [[nodiscard]] QString problem(const Transaction &transaction) const;
    /// Its size beside the usual limits of the server.
    [[nodiscard]] QString size(const Transaction &transaction) const;
    [[nodiscard]] static QString problem(const ParsedTxn &parsed);
    [[nodiscard]] static QString keys(const KeyRange &range);

private:
    [[nodiscard]] QString condition(const Condition &condition) const;
    [[nodiscard]] QString step(const Step &step) const;
    [[nodiscard]] QString problemWithoutTransactions(const Transaction &transaction) const;

    const StoreFeatures m_features;
    const FormatRules m_rules;
};

} // namespace etcdscope
