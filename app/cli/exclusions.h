// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QRegularExpression>
#include <QStringList>

namespace etcdscope {

/// The patterns of --exclude. A pattern matches whole path segments anywhere in a key, and all keys below:
/// `tmp` matches `a/tmp/b`, but not `a/tmp2`. With a leading '/' it matches only at the start. `*` and `?` do
/// not match '/', but `**` does. An empty pattern matches nothing.
class Exclusions final
{
public:
    Exclusions() = default;
    explicit Exclusions(const QStringList &patterns);

    [[nodiscard]] bool isEmpty() const { return m_expression.pattern().isEmpty(); }
    [[nodiscard]] bool matches(QByteArrayView key) const;

private:
    QRegularExpression m_expression;
};

} // namespace etcdscope
