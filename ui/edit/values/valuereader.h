// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/async/call.h"
#include "core/values/content/valuetext.h"
#include "ui/widgets/editor/codeeditor.h"

#include <QWidget>

#include <functional>
#include <memory>
#include <optional>

namespace etcdscope {

/// What an edited text means. With both, the bytes can be saved but are no longer valid.
struct TypedEdit
{
    std::optional<QByteArray> bytes = {};
    std::optional<DecodingError> error = {};
};

/// Shows the decoded text of a value, and turns edits of that text back into bytes. The managedFields of a
/// Kubernetes object are folded. Once opened, they stay open for further versions, until the text is cleared.
class ValueReader final : public CodeEditor
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(ValueReader)

public:
    explicit ValueReader(QWidget *parent = nullptr);

    /// Shows the text of `value`. A small value shows at once. A worker decodes the others; until then the
    /// former text stays, read-only. A decoding under way is cancelled. loaded() comes when the whole text is
    /// shown.
    void decode(const QByteArray &value, const Encoding &encoding, NestedJson nested = NestedJson::AsStrings);
    /// Shows what decoded() was earlier.
    void present(const ValueText &decoded);
    /// Cancels the decoding under way and forgets the value.
    void cancel();
    /// Whether the user may edit where the format allows it; false at first.
    void setMayEdit(bool mayEdit);

    [[nodiscard]] bool isDecoding() const { return m_decoding.isActive(); }
    [[nodiscard]] const ValueText &decoded() const { return m_decoded; }
    /// Why the value is not decoded.
    [[nodiscard]] const std::optional<DecodingError> &error() const { return m_decoded.value.error; }
    /// Returns a function that encodes the text as it is now. It may run on any thread.
    [[nodiscard]] std::function<TypedEdit()> encoder() const;

protected:
    /// The masks of maskedValueText() are not copied.
    [[nodiscard]] QMimeData *createMimeDataFromSelection() const override;

private:
    [[nodiscard]] bool hasMasks() const;
    void foldManagedFields();

    ValueText m_decoded;
    bool m_mayEdit = false;
    bool m_hasManagedFields = false; // in the text that is shown
    bool m_showsManagedFields = false;
    Call<void> m_decoding;
};

/// Decoding a value of this size within these limits takes no more than a few milliseconds.
inline constexpr qsizetype quickValue = 8 * 1024;
inline const DecodingLimits quickLimits{.bytes = 32 * 1024, .items = 10'000, .needsTree = false};

} // namespace etcdscope
