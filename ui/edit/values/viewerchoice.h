// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/values/content/encoding.h"
#include "ui/edit/values/viewers/valueviewer.h"

#include <QByteArray>
#include <QCoreApplication>
#include <QString>

namespace etcdscope {

class ValueDocument;

/// Returns the id of the viewer that a value opens in if the user has chosen none: hex for binary data, for
/// example.
[[nodiscard]] QByteArray suitableViewer(const ValueDocument &document);
/// Returns the viewer with this id, or the rich or the recoded one if that takes its place for this value.
[[nodiscard]] ValueViewer viewerFor(const ValueDocument &document, const QByteArray &id);

/// How the controls that choose a viewer and a format name the format of a value.
struct FormatLabels
{
    Q_DECLARE_TR_FUNCTIONS(FormatLabels)

public:
    /// `checked` is the syntax that the validator has found, and `shown` the viewer on screen.
    [[nodiscard]] static FormatLabels of(const ValueDocument &document, TextSyntax checked,
                                         const ValueViewer &shown);

    QString encoding;            ///< on the button with the menu of formats
    QString formatted;           ///< on the button of the decoded viewer
    bool offersFormatted = true; ///< whether that button is shown
};

} // namespace etcdscope
