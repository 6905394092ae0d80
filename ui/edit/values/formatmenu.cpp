// SPDX-License-Identifier: Apache-2.0
#include "ui/edit/values/formatmenu.h"

#include "core/values/content/valuedecoder.h"
#include "ui/text/formatname.h"
#include "ui/widgets/fields/charsetbox.h"
#include "ui/widgets/menubutton.h"

#include <QCoreApplication>
#include <QMap>

namespace etcdscope {

void fillCharsetMenu(QMenu &menu, const Encoding &used, const std::function<void(const Encoding &)> &choose)
{
    for (const Charset charset : allCharsets()) {
        Encoding encoding = withCharset({.wrappers = used.wrappers}, charset);
        if (charset == Charset::Utf8 && !encoding.wrappers.isEmpty()) // wrappers alone are no choice
            encoding.format = used.format.isEmpty() ? QByteArray("text") : used.format;
        const bool isText = used.format.isEmpty() || decoderOf(used.format).isText;
        addChoice(menu, CharsetBox::label(charset), isText && charset == charsetOf(used),
                  [choose, encoding] { choose(encoding); });
    }
}

void fillFormatMenu(QMenu &menu, const Encoding &used, bool isDetected,
                    const std::function<void(const Encoding &)> &choose)
{
    addChoice(menu, QCoreApplication::translate("FormatMenu", "Auto-Detect"), isDetected,
              [choose] { choose({}); });
    menu.addSeparator();
    auto *const others = new QMenu(QCoreApplication::translate("FormatMenu", "More Formats"), &menu);
    QMap<QString, const ValueDecoder *> byName;
    for (const ValueDecoder *const decoder : valueDecoders())
        byName[formatName(encodingName({decoder->id}))] = decoder;
    for (const auto [name, decoder] : byName.asKeyValueRange()) {
        const Encoding other =
            withCharset({decoder->id, used.wrappers}, decoder->isText ? charsetOf(used) : Charset::Utf8);
        const Encoding encoding = used.format == decoder->id ? used : other;
        // With the entries that a table adds, the menu has no room for the rarest detected format.
        const bool isCommon = decoder->recognises && QByteArrayView(decoder->id) != "flatbuffers";
        addChoice(isCommon ? menu : *others, name, encoding == used,
                  [choose, encoding] { choose(encoding); });
    }
    menu.addMenu(others);
    menu.addSeparator();
    QMenu *const wrappers =
        menu.addMenu(QCoreApplication::translate("FormatMenu", "Compression and Encoding"));
    wrappers->setEnabled(!used.isAutomatic());
    for (const ValueWrapper &wrapper : valueWrappers()) {
        // A compression replaces another one, and Base64 stands around it.
        const QByteArray id = wrapper.id;
        Encoding encoding = withCharset(used, Charset::Utf8);
        encoding.wrappers.removeIf(
            [&id](const QByteArray &other) { return (other == "base64") == (id == "base64"); });
        if (!used.wrappers.contains(id))
            encoding.wrappers.insert(id == "base64" ? 0 : encoding.wrappers.size(), id);
        encoding = withCharset(encoding, charsetOf(used));
        addChoice(*wrappers, QString::fromLatin1(wrapper.name), used.wrappers.contains(id),
                  [choose, encoding] { choose(encoding); });
    }
    fillCharsetMenu(*menu.addMenu(QCoreApplication::translate("FormatMenu", "Character Set")), used, choose);
}

} // namespace etcdscope
