// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/values/content/encoding.h"

#include <QPushButton>
#include <QString>
#include <QWidget>

namespace etcdscope {

/// The "Show Values" button beside a view that masks secrets. It starts hidden, and the view calls show().
class SecretButton final : public QPushButton
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(SecretButton)

public:
    /// Its object name is `name` + "ShowValues".
    SecretButton(const QString &name, QWidget *parent);
    ~SecretButton() override = default;

    [[nodiscard]] bool showsValues() const { return m_showsValues; }
    /// Switches back to masked values; call it when the selection moves. Returns whether they were revealed.
    bool hideValues();
    /// Registers the view's own `encoding`, so that replaceRules() can put new secret rules into it.
    void trackEncoding(Encoding &encoding) { m_followed = &encoding; }
    /// Call it when the secret rules change. If the view uses the `former` rules, or is visible and has no
    /// tracked encoding, this hides the values and emits maskingChanged().
    void replaceRules(const std::shared_ptr<const SecretRules> &former,
                      const std::shared_ptr<const SecretRules> &present);

signals:
    /// The user has toggled the button or changed the secret rules, so the view must mask its values anew.
    void maskingChanged();

private:
    void setShowsValues(bool shows);

    Encoding *m_followed = nullptr;
    bool m_showsValues = false;
};

} // namespace etcdscope
