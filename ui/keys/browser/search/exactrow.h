// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QAbstractButton>

namespace etcdscope {

class KeyHint;

/// The row above the results that opens exactly what the user typed: a key, loaded or not, or a folder.
class ExactRow final : public QAbstractButton
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(ExactRow)

public:
    explicit ExactRow(QWidget *parent = nullptr);

    /// `isFirst`: Enter opens it too, not only Ctrl+Enter.
    void present(const QString &key, bool isFolder, bool isFirst);

    [[nodiscard]] QSize sizeHint() const override;

protected:
    void paintEvent(QPaintEvent *event) override;
    void keyPressEvent(QKeyEvent *event) override;

private:
    QString m_key;
    KeyHint *m_enter;
    KeyHint *m_controlEnter;
};

} // namespace etcdscope
