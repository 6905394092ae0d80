// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QMap>
#include <QObject>

namespace etcdscope {

/// Transactions that the person has kept under a name, as text. They contain values, so they are saved where
/// drafts are.
class TemplateStore final : public QObject
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(TemplateStore)

public:
    using Texts = QMap<QString, QString>; ///< by name

    TemplateStore() = default;

    [[nodiscard]] const Texts &texts() const { return m_texts; }
    void setTexts(const Texts &texts)
    {
        m_texts = texts;
        emit changed();
    }

signals:
    void changed();

private:
    Texts m_texts;
};

} // namespace etcdscope
