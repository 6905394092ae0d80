// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "ui/workspace/sheets/effectsheet.h"

#include <QCoreApplication>

#include <utility>

namespace etcdscope {

class CopyPreview;
class OpenPlaces;
class PlaceForm;
class Survey;
struct Place;

/// The sentences that describe the preview of a copy. Each CopyPreview must have a result(). `source` is the
/// form from which the survey was started, and `to` is its destination.
struct CopyText
{
    Q_DECLARE_TR_FUNCTIONS(etcdscope::CopyText)

public:
    /// The name of the connection, the file or the folder.
    [[nodiscard]] static QString sourceName(const Survey &found, const PlaceForm &source,
                                            const OpenPlaces &places);
    /// The title and the explanation of a list without rows. `isSnapshotQuery` = the source is a snapshot and
    /// has a query.
    [[nodiscard]] static std::pair<QString, QString> noRows(const Survey &found, const PlaceForm &source,
                                                            bool isSnapshotQuery);
    /// How the source was read, then `effect` if any key differs, and then which keys are left alone.
    [[nodiscard]] static QString summary(const CopyPreview &preview, const QString &effect);
    /// What the user should know before copying; empty if there is nothing.
    [[nodiscard]] static QString warnings(const CopyPreview &preview, const Place &to);

    /// The title of the confirmation, such as "Copy 3 keys from staging to production?".
    [[nodiscard]] static QString question(const CopyPreview &preview, const PlaceForm &source,
                                          const Place &to, const OpenPlaces &places);
    /// Which keys are read, and which names they get.
    [[nodiscard]] static QString origin(const Survey &found, const PlaceForm &source, const Place &to,
                                        const OpenPlaces &places);
    /// The body of the confirmation: `text`, whether one transaction is enough, and the dangers and warnings.
    /// `isStored` = an unfinished copy can be resumed after its tab was closed.
    [[nodiscard]] static EffectSheet::Effect confirmation(const CopyPreview &preview, const Place &to,
                                                          QString text, bool isStored);
};

} // namespace etcdscope
