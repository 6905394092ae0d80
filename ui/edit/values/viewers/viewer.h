// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/values/content/valuetext.h"
#include "ui/edit/values/valuereader.h"

#include <functional>

class QWidget;

namespace etcdscope {

class ValueFinder;

/// One way to show and edit the ValueDocument of an editor: as text, decoded, as hex, or as an image or a
/// credential. ViewerStack owns one of each.
class Viewer
{
    Q_DISABLE_COPY_MOVE(Viewer)

public:
    Viewer() = default;
    virtual ~Viewer() = default;

    /// The widget that shows the document's present value.
    [[nodiscard]] virtual QWidget *widget() const = 0;
    /// Puts the document's bytes into widget(). Only a viewer that decodes them uses the arguments.
    virtual void fill(const Encoding &encoding, NestedJson nested) = 0;
    virtual void searchWith(ValueFinder &finder) const = 0;
    /// Whether the viewer has no place for masks, and so must stay hidden if the value has a secret.
    [[nodiscard]] virtual bool needsCover() const = 0;
    /// Whether the viewer has no editing and no undo of its own for this value.
    [[nodiscard]] virtual bool onlyReads() const = 0;

    /// Copies the viewer's content, and returns a function that turns the copy into bytes on any thread. For
    /// a text, that function also records its masks with ValueDocument::keepMasks(), so that other views hide
    /// the same secrets.
    [[nodiscard]] virtual std::function<TypedEdit()> editReader() const = 0;

    /// These concern the steps that were typed in the viewer. The document has those of whole values.
    [[nodiscard]] virtual bool canUndo() const = 0;
    [[nodiscard]] virtual bool canRedo() const = 0;
    /// The editor needs this before it undoes a whole value. The widget handles the Undo key itself.
    virtual void redo() = 0;
};

} // namespace etcdscope
