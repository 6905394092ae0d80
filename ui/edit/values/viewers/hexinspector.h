// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QWidget>

class QCheckBox;
class QLabel;

namespace etcdscope {

class HexView;

/// Says what the bytes at the cursor of a hex view are as numbers, as a time and as a UUID.
class HexInspector final : public QWidget
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(HexInspector)

public:
    /// `view` is borrowed. `name` is the object name of the text.
    HexInspector(const HexView &view, const QString &name, QWidget *parent);

    void refresh();

private:
    const HexView &m_view;
    QLabel *m_text;
    QCheckBox *m_isLittle;
};

} // namespace etcdscope
