// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/objects/objectreport.h"
#include "ui/widgets/cutlabel.h"
#include "ui/widgets/glyphs.h"

#include <QByteArray>
#include <QCoreApplication>
#include <QList>
#include <QString>

#include <optional>

namespace etcdscope {

/// All that Check Objects says about one row of its report. The texts are plain and translated, and those
/// that do not apply are empty.
struct ObjectAdvice
{
    Q_DECLARE_TR_FUNCTIONS(ObjectAdvice)

public:
    /// What the report is about.
    struct Scope
    {
        bool isSnapshot = false;
        bool hasHistory = false;
        bool hasKeys = false; ///< an EncryptionConfiguration was chosen
    };

    [[nodiscard]] static ObjectAdvice of(const ObjectFinding &finding, const ObjectReport &report,
                                         Scope scope);
    [[nodiscard]] static ObjectAdvice of(const EncryptionUse &use, const ObjectReport &report, Scope scope);
    [[nodiscard]] static ObjectAdvice of(const EncryptionFileFlaw &flaw);
    /// For one of ObjectReport::deleting.
    [[nodiscard]] static ObjectAdvice ofDeletion(const ObjectFinding &finding);
    [[nodiscard]] static ObjectAdvice ofUnusedKey(const EncryptedBy &key, Scope scope);

    /// "1 object", "37,412 objects".
    [[nodiscard]] static QString objectsText(qint64 objects);

    // Its row.
    QString title = {};
    QString summary = {};
    std::optional<Glyph> glyph = {};

    // Its page.
    QByteArray heading = {};
    QByteArray key = {}; ///< the key or folder to open; empty = there is none
    QList<Fact> facts = {};
    QString effect = {};
    QString cause = {};
    QString nextStep = {};
    QString command = {}; ///< for a POSIX shell
    QString caution = {};
    CappedList<QByteArray> objects = {};
    bool offersHistory = false;
    bool offersFile = false; ///< another EncryptionConfiguration may help

private:
    void explainUnreadable(const ObjectFinding &finding);
    void explainUndecryptable(const ObjectFinding &finding);
    void explainRemovedVersion(const ObjectFinding &finding);
    void explainMisnamed(const ObjectFinding &finding);
    void explainStuck(const ObjectFinding &finding);
    void explainStuckNamespace(const ObjectFinding &finding, bool isComplete);
    void explainGone(const ObjectFinding &finding);

    /// "key2 (aesgcm)", or "not encrypted".
    [[nodiscard]] static QString keyText(const std::optional<EncryptedBy> &by);
    [[nodiscard]] static QString missingKeyStep(const std::optional<EncryptedBy> &by);
    /// Writes all objects of a resource again. Empty unless isPlainName().
    [[nodiscard]] static QString rewriteCommand(const QByteArray &resource);
    /// Whether a resource or a namespace has a valid name, which needs no quotes and is no option.
    [[nodiscard]] static bool isPlainName(const QByteArray &name);
};

} // namespace etcdscope
