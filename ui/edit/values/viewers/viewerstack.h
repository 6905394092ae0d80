// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/values/content/valuetext.h"
#include "ui/edit/values/viewers/valueviewer.h"

#include <QSet>
#include <QStackedWidget>

#include <memory>

namespace etcdscope {

class CodeEditor;
class CredentialView;
class HexInspector;
class HexView;
class ImageView;
class ValueDocument;
class ValueReader;
class Viewer;

/// Holds the viewers of a value, and shows the chosen one or a cover in its place. A viewer is filled only
/// when it is shown, so the stack remembers which ones have the document's present bytes. It never changes
/// the document. The value editor owns it.
class ViewerStack final : public QStackedWidget
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(ViewerStack)

public:
    /// `document` is borrowed. Object names of the widgets begin with `name`: "valueText", "valueHex".
    ViewerStack(const QString &name, const ValueDocument &document, QWidget *parent);
    ~ViewerStack() override;

    /// Takes effect on screen with showChosen().
    void choose(const ValueViewer &viewer) { m_chosen = viewer; }
    [[nodiscard]] const ValueViewer &chosen() const { return m_chosen; }
    /// The implementation of chosen().
    [[nodiscard]] Viewer &viewer() const;
    /// Shows the chosen viewer, and fills it if it is stale. With `isCovered`, shows cover() instead, and
    /// fills only the rich viewer.
    void showChosen(bool isCovered);

    /// Whether the viewer with this id has the document's bytes. Otherwise it is stale.
    [[nodiscard]] bool isFilled(const QByteArray &id) const { return m_filled.contains(id); }
    void markFilled(const QByteArray &id) { m_filled.insert(id); }
    void markStale(const QSet<QByteArray> &ids) { m_filled -= ids; }
    void markAllStale() { m_filled.clear(); }
    /// Call it when the chosen viewer has an edit that the others lack.
    void markOthersStale() { m_filled = {m_chosen.id}; }

    /// The viewers stay read-only while the document is locked. Call it again when that changes.
    void setEditable(bool editable);
    [[nodiscard]] bool isEditable() const { return m_editable; }
    /// Whether the formatted view lays out the JSON in strings, from its next filling on.
    void setNestedJson(NestedJson nested) { m_nestedJson = nested; }
    [[nodiscard]] NestedJson nestedJson() const { return m_nestedJson; }
    /// The encoding in which reader() decodes the value for the chosen viewer.
    [[nodiscard]] Encoding readerEncoding() const;
    /// Gives the text that is shown as it is stored the colours of its format. `checked` is the syntax that
    /// the validator has found.
    void updateSyntax(TextSyntax checked);

    /// The text of the chosen viewer, even if it is covered. For hex it is text(), and for an image
    /// credential().
    [[nodiscard]] CodeEditor *chosenText() const;
    /// The text on screen, which may be cover(); null for hex and for an image.
    [[nodiscard]] CodeEditor *textOnScreen() const;
    [[nodiscard]] bool showsImage() const;
    [[nodiscard]] bool isWhollyMasked() const;
    /// Whether Paste may replace a value that is one mask. Not in Hex, where it is unclear whether the
    /// clipboard has text or digits.
    [[nodiscard]] bool canPasteOverMask() const;

    [[nodiscard]] CodeEditor *text() const { return m_text; }
    [[nodiscard]] ValueReader *reader() const { return m_reader; }
    [[nodiscard]] CredentialView *credential() const { return m_credential; }
    [[nodiscard]] HexView *hex() const { return m_hex; }
    [[nodiscard]] CodeEditor *cover() const { return m_cover; }
    /// A child of the stack's parent, which places it below the stack and shows it together with hex().
    [[nodiscard]] HexInspector *inspector() const { return m_inspector; }
    /// Installs `filter` on the widgets of all viewers, on the cover, and on their viewports.
    void installViewerFilter(QObject &filter);

private:
    const ValueDocument &m_document;
    CodeEditor *m_text;
    ValueReader *m_reader;
    CredentialView *m_credential;
    ImageView *m_image;
    HexView *m_hex;
    CodeEditor *m_cover;
    HexInspector *m_inspector;
    std::unique_ptr<Viewer> m_textViewer;
    std::unique_ptr<Viewer> m_decodedViewer; // also serves as the recoded viewer
    std::unique_ptr<Viewer> m_richViewer;
    std::unique_ptr<Viewer> m_hexViewer;
    ValueViewer m_chosen = viewerOf(textViewer);
    QSet<QByteArray> m_filled;
    NestedJson m_nestedJson = NestedJson::AsStrings;
    bool m_editable = true;
};

} // namespace etcdscope
