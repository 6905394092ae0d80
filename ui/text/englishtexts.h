// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QString>
#include <QTranslator>

namespace etcdscope {

/// A translator that remembers what it has translated, for englishTextOf(). Thread-safe, as QTranslator is.
class RecordingTranslator final : public QTranslator
{
public:
    using QTranslator::QTranslator;

    [[nodiscard]] QString translate(const char *context, const char *sourceText, const char *disambiguation,
                                    int n) const override;
};

/// Returns an English text that a RecordingTranslator has translated as `translated`; empty if there is none.
[[nodiscard]] QString englishTextOf(const QString &translated);

} // namespace etcdscope
