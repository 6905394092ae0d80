// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/values/encoding.h"

#include <QPushButton>
#include <QString>
#include <QWidget>

namespace etcdscope {

/// The "Show Values" button beside a view that masks secrets. It is hidden until the view shows it.
class SecretButton final : public QPushButton
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(SecretButton)

public:
    /// Its object name is `name` + "ShowValues".
    SecretButton(const QString &name, QWidget *parent);
    ~SecretButton() override = default;

    [[nodiscard]] bool showsValues() const { return m_showsValues; }
    /// Call this when the selection moves. Returns whether the values were shown before.
    bool hideValues();
    /// Lets replaceRules() update the secret rules in `encoding`, which the owning view keeps.
    void trackEncoding(Encoding &encoding) { m_followed = &encoding; }
    /// Call it when the secret rules change. If the view uses the `former` rules, or is visible and has no
    /// tracked encoding, this hides the values and emits switched().
    void replaceRules(const std::shared_ptr<const SecretRules> &former,
                      const std::shared_ptr<const SecretRules> &present);

signals:
    /// The user has changed showsValues() or the rules.
    void switched();

private:
    void setShowsValues(bool shows);

    Encoding *m_followed = nullptr;
    bool m_showsValues = false;
};

} // namespace etcdscope
