// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QPushButton>
#include <QString>
#include <QWidget>

namespace etcdscope {

/// "Show Values", beside a view that covers the data of a Kubernetes Secret. It is hidden at first: the view
/// shows it while it has a Secret.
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

signals:
    /// The user has changed showsValues().
    void switched();

private:
    void setShowsValues(bool shows);

    bool m_showsValues = false;
};

} // namespace etcdscope
