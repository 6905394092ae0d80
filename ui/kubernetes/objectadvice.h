// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/kubernetes/objectreport.h"
#include "ui/widgets/cutlabel.h"
#include "ui/widgets/style/glyphs.h"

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
    /// The advice for an object in ObjectReport::deleting, whose deletion is not overdue yet.
    [[nodiscard]] static ObjectAdvice ofDeletion(const ObjectFinding &finding);
    [[nodiscard]] static ObjectAdvice ofUnusedEncryptionKey(const EncryptedBy &key, Scope scope);

    [[nodiscard]] static QString objectsText(qint64 objects);

    // Shown in the list of findings.
    QString title = {};
    QString summary = {};
    std::optional<Glyph> glyph = {};

    // Shown in the AdvicePage.
    QByteArray heading = {};
    QByteArray key = {}; ///< the key or folder to open; empty = there is none
    QList<Fact> facts = {};
    QString effect = {};
    QString cause = {};
    QString nextStep = {};
    QString command = {}; ///< quoted for chosenShell()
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
    void explainMissingNamespace(const ObjectFinding &finding);

    /// "key2 (aesgcm)", or "not encrypted".
    [[nodiscard]] static QString encryptionKeyText(const std::optional<EncryptedBy> &by);
    [[nodiscard]] static QString missingEncryptionKeyAdvice(const std::optional<EncryptedBy> &by);
    /// The kubectl command that rewrites all objects of a resource. Empty unless isPlainName(resource).
    [[nodiscard]] static QString rewriteCommand(const QByteArray &resource);
    /// Whether a resource or namespace name has only DNS characters, and cannot be mistaken for an option.
    [[nodiscard]] static bool isPlainName(const QByteArray &name);
};

} // namespace etcdscope
