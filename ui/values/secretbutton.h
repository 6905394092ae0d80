// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/values/encoding.h"

#include <QPushButton>
#include <QString>
#include <QWidget>

namespace etcdscope {

/// "Show Values", beside a view that masks secrets. It is hidden at first: the view
/// shows it while it has a secret.
class SecretButton final : public QPushButton
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(SecretButton)

public:
    /// Its object name is `name` + "ShowValues".
    SecretButton(const QString &name, QWidget *parent);
    ~SecretButton() override = default;

    [[nodiscard]] bool showsValues() const { return m_showsValues; }
    /// Call this when the selection moves. Returns whether the values were shown.
    bool cover();
    /// `encoding` is the owner's copy, which replaceRules() keeps current.
    void follow(Encoding &encoding) { m_followed = &encoding; }
    /// The user has changed the rules of a key space. Emits switched() if the view may show its values.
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
