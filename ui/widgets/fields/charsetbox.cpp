// SPDX-License-Identifier: Apache-2.0
#include "ui/widgets/fields/charsetbox.h"

namespace etcdscope {

CharsetBox::CharsetBox(QWidget *parent)
    : QComboBox(parent)
{
    setAccessibleName(tr("Character set"));
    for (const Charset one : allCharsets())
        addItem(label(one), int(one));
    setMaxVisibleItems(count());
}

Charset CharsetBox::charset() const
{
    return Charset(currentData().toInt());
}

void CharsetBox::setCharset(Charset charset)
{
    setCurrentIndex(findData(int(charset)));
}

QString CharsetBox::label(Charset charset)
{
    QString name = charsetName(charset);
    switch (charset) {
    case Charset::Windows1252:
    case Charset::Latin1:
        return tr("%1 (Western European)").arg(name);
    case Charset::Windows1250:
        return tr("%1 (Central European)").arg(name);
    case Charset::Windows1251:
        return tr("%1 (Cyrillic)").arg(name);
    case Charset::Gbk:
    case Charset::Gb18030:
        return tr("%1 (Simplified Chinese)").arg(name);
    case Charset::Big5:
        return tr("%1 (Traditional Chinese)").arg(name);
    case Charset::ShiftJis:
        return tr("%1 (Japanese)").arg(name);
    case Charset::EucKr:
        return tr("%1 (Korean)").arg(name);
    case Charset::Utf8:
    case Charset::Utf16Le:
    case Charset::Utf16Be:
        break;
    }
    return name;
}

} // namespace etcdscope
