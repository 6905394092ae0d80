// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QByteArray>
#include <QString>

#include <vector>

namespace etcdscope {

/// The viewers that edit the bytes of a value. Each has a widget of its own.
inline constexpr char textViewer[] = "Text";
inline constexpr char hexViewer[] = "Hex";
/// The viewer that shows and edits a value in its format, see ValueReader.
inline constexpr char decodedViewer[] = "Decoded";
/// Takes the place of the decoded viewer, with its button and its action, while the value is an image, a
/// certificate or a JWT. It only reads.
inline constexpr char richViewer[] = "Rich";
/// Takes the place of the text viewer, with its button and its action, while the value is a text in another
/// character set than UTF-8. It shares the widget of the decoded viewer.
inline constexpr char recodedViewer[] = "Recoded";

/// A way to show a value: a button above the value and an action in the menu.
struct ValueViewer
{
    QByteArray id; ///< never translated; the program remembers a choice by it
    QString title; ///< translated, with the mnemonic for the menu: "He&x"

    [[nodiscard]] bool decodes() const { return id == decodedViewer || id == recodedViewer; }
    [[nodiscard]] bool isRich() const { return id == richViewer; }
    /// The id of the one of valueViewers() whose button stands for this viewer.
    [[nodiscard]] QByteArray buttonId() const;
    /// The title without the mnemonic.
    [[nodiscard]] QString name() const;
};

/// All viewers, in the order of their buttons and of their shortcuts (Alt+1, Alt+2, …).
[[nodiscard]] std::vector<ValueViewer> valueViewers();
/// The viewer with this id; the text viewer when there is none.
[[nodiscard]] ValueViewer viewerOf(const QByteArray &id);

} // namespace etcdscope
