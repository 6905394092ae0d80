// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/text/charset.h"

#include <QComboBox>

namespace etcdscope {

class CharsetBox final : public QComboBox
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(CharsetBox)

public:
    explicit CharsetBox(QWidget *parent = nullptr);

    [[nodiscard]] Charset charset() const;
    void setCharset(Charset charset);

    [[nodiscard]] static QString label(Charset charset);
};

} // namespace etcdscope
