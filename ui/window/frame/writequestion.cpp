// SPDX-License-Identifier: Apache-2.0
#include "ui/window/frame/writequestion.h"

#include "core/connections/session/session.h"
#include "core/edit/writes/keyspace.h"
#include "core/values/content/encryption/encryption.h"
#include "core/values/content/kubernetesobject.h"
#include "core/values/preferences/preferences.h"
#include "ui/edit/values/objecttext.h"
#include "ui/text/format.h"
#include "ui/text/keytext.h"
#include "ui/text/problemtext.h"
#include "ui/workspace/sheets/question.h"
#include "ui/workspace/writetarget.h"

#include <QCoreApplication>
#include <QPointer>

namespace etcdscope {

namespace {

struct EffectText
{
    Q_DECLARE_TR_FUNCTIONS(EffectText)

public:
    static QString keys(const WriteEffects::Finding &finding)
    {
        const QByteArray what = finding.object.kindAndName();
        QString first = shortName(finding.key);
        if (!finding.object.provider.isEmpty())
            first = tr("%1 (encrypted with %2)").arg(first, shortName(finding.object.provider));
        else if (!what.isEmpty())
            first = tr("%1 (%2)", "a key, and the object in it").arg(first, shortName(what));
        return finding.count == 1 ? first : tr("%1 and %2 more").arg(first, formatNumber(finding.count - 1));
    }

    static QString consequence(ApiServerEffect effect)
    {
        switch (effect) {
        case ApiServerEffect::Unreadable:
            return tr("The new value is not an object as the API server stores it. If the API server cannot "
                      "read it, listing this kind of object fails until the key is fixed or deleted.");
        case ApiServerEffect::BoundToKey:
            return tr(
                "This value can be decrypted only under the name that it was stored with, and only with "
                "the same encryption key. Otherwise listing this kind of object fails until the key is "
                "deleted.");
        case ApiServerEffect::Misnamed:
            return tr(
                "The name inside the object differs from the key. The API server goes by the name inside, "
                "and takes this for the original. Deleting the key later, also with Undo, announces the "
                "original as deleted, and controllers remove what belongs to it.");
        case ApiServerEffect::Encrypted:
            return tr(
                "The name inside cannot be checked. Under another name than its own, the API server takes "
                "this for the original, and deleting it later, also with Undo, announces the original "
                "as deleted. Without the same encryption key, listing this kind of object fails.");
        case ApiServerEffect::Unencrypted:
            return tr("The stored object is encrypted, and the new one is not. Whoever reads etcd or a "
                      "snapshot can read it. If the API server accepts only encrypted objects of this kind, "
                      "listing them fails.");
        case ApiServerEffect::MisnamedGone:
            return tr(
                "The name inside the object differs from the key. The API server announces the original "
                "as deleted, and controllers remove what belongs to it.");
        case ApiServerEffect::EncryptedGone:
            return tr("If the API server can decrypt the value, it announces the object inside as deleted, "
                      "without waiting for finalizers, and controllers remove what belongs to it. If it "
                      "cannot, deleting the key is the way to make listing work again.");
        case ApiServerEffect::Deleted:
            return tr("The API server announces the object as deleted, without waiting for finalizers. "
                      "Controllers remove what belongs to it, and Undo does not create that again.");
        case ApiServerEffect::RejectedGone:
            return tr("The selected EncryptionConfiguration does not decrypt this value. If the API server "
                      "uses that file, listing this kind of object fails, and deleting the key fixes that. "
                      "If it has another key that matches, it announces the object as deleted, and "
                      "controllers remove what belongs to it.");
        case ApiServerEffect::Expires:
            return tr("etcd deletes the object when its TTL expires, without waiting for finalizers, unless "
                      "the API server rewrites it first.");
        case ApiServerEffect::Changed:
            return tr("The API server serves the change without validating it, and controllers act on it. If "
                      "it cannot read a field, listing this kind of object fails.");
        case ApiServerEffect::Created:
            return tr("The API server serves the object without validating it, and controllers act on it.");
        case ApiServerEffect::NoLongerExpires:
            return tr("The object no longer expires. It stays until somebody deletes it.");
        }
        return {};
    }

    static QString all(const WriteEffects &effects)
    {
        QStringList paragraphs;
        bool hasEvents = false;
        for (const auto &[effect, finding] : effects.findings()) {
            QStringList lines{keys(finding)};
            if (!finding.isInUsualPlace)
                lines += tr("This is not the usual prefix of an API server. The following applies only if "
                            "one uses it.");
            lines += finding.defect.isEmpty() ? consequence(effect) : finding.defect;
            const bool isEncryptedGone =
                effect == ApiServerEffect::EncryptedGone || effect == ApiServerEffect::RejectedGone;
            if (effect == ApiServerEffect::MisnamedGone ||
                (isEncryptedGone && !finding.object.isBoundToKey()))
                lines += tr("If deleting a copy takes the original off the lists, write the same bytes to "
                            "the original's key again. Then it is listed again.");
            paragraphs += lines.join(u'\n');
            hasEvents |= finding.object.kind == "Event" || finding.key.contains("/events/");
        }
        if (effects.revokesLease && hasEvents)
            paragraphs += tr("The API server reuses the lease of Events for a while. Until it takes another, "
                             "new Events may fail.");
        if (effects.isPartial)
            paragraphs += tr("Not all keys were checked, so there may be more. Your answer applies to them "
                             "too, but a copy or import asks again if it finds a greater risk.");
        // Recommend kubectl, unless the write only deletes undecryptable values, which kubectl cannot do.
        if (effects.findings().size() > 1 || !effects.findings().contains(ApiServerEffect::RejectedGone))
            paragraphs +=
                tr("An API server sees only the keys below its prefix, usually /registry/. There, kubectl "
                   "is the safe way.");
        return paragraphs.join(QLatin1String("\n\n"));
    }
};

QStringList problemParagraphs(const ProblemReport &report)
{
    constexpr qsizetype maxListed = 5;
    QStringList paragraphs;
    for (const ProblemReport::Row &row : report.rows) {
        if (row.problem.interrupts() && paragraphs.size() < maxListed)
            paragraphs += shortName(row.key) + u'\n' + ProblemText::sentence(row.problem);
    }
    if (report.problemKeys > 1)
        paragraphs += ProblemText::summary(report);
    if (report.changedSecrets > 0)
        paragraphs += ProblemText::changedSecrets(report);
    return paragraphs;
}

/// Decrypts and checks a Kubernetes object. It runs on the GUI thread, so it stops after 50,000 items.
ObjectReading readingOfObject(const QByteArray &key, const QByteArray &value, const EncryptionKeys *keys)
{
    const Decrypted clear = clearValue(value, key, keys);
    if (clear.problem)
        return {.value = value, .isRejected = clear.problem == DecryptionProblem::Rejected};
    const std::optional<ObjectDefect> defect = examineObject(clear.bytes, {.items = 50'000}).defect;
    return {clear.bytes, defect ? ObjectText::defect(*defect) : QString()};
}

} // namespace

void WriteQuestion::install(Session &session, KeySpace &keys, QWidget &view)
{
    if (keys.guard().hasQuestion())
        return;
    const auto review = [&session, view = QPointer(&view)](const WriteFindings &findings) {
        if (!view)
            return answered<bool>(false);
        const Promise<bool> promise;
        const bool concernsApiServer = !findings.effects.findings().empty();
        QStringList paragraphs = problemParagraphs(findings.problems);
        if (concernsApiServer)
            paragraphs += EffectText::all(findings.effects);
        if (findings.isProduction)
            paragraphs += tr("This is a production cluster.");
        const QString label = concernsApiServer && findings.effects.onlyDeletes()   ? tr("Delete Anyway")
                              : concernsApiServer || findings.problems.interrupts() ? tr("Write Anyway")
                                                                                    : tr("Write");
        const QPointer sheet = &ask(
            *view,
            {.name = "writeQuestion",
             .title = (concernsApiServer ? tr("Bypass the Kubernetes API server in %1?") : tr("Write to %1?"))
                          .arg(WriteTarget(session).text()),
             .text = paragraphs.join(QLatin1String("\n\n")),
             .answers = {{.label = label,
                          .name = "writeConfirm",
                          .chosen = [promise] { promise.finish(true); },
                          .takesEnter = false}},
             .cancel = {.name = "writeCancel", .chosen = [promise] { promise.finish(false); }}});
        promise.onCancel([sheet] {
            if (sheet)
                sheet->cancel();
        });
        return promise.call();
    };
    keys.guard().setQuestion(review, session.settings().environment.isProduction(),
                             [&keys](const QByteArray &key, const QByteArray &value) {
                                 return readingOfObject(key, value,
                                                        keys.preferences().rules().encryptionKeys().get());
                             });
}

} // namespace etcdscope
