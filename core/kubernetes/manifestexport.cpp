// SPDX-License-Identifier: Apache-2.0
#include "core/kubernetes/manifestexport.h"

#include "core/base/printable.h"
#include "core/kubernetes/manifest.h"
#include "core/kubernetes/namespaceplan.h"
#include "core/kubernetes/objectmembers.h"
#include "core/kubernetes/planentry.h"

#include <utility>

namespace etcdscope {

void ManifestTally::Keys::add(const QByteArray &key)
{
    if (count++ < SourceFacts::maxNames)
        first += key;
}

ManifestExport::ManifestExport(std::shared_ptr<const EncryptionKeys> keys)
    : m_keys(std::move(keys))
{
}

QByteArray ManifestExport::head(const SourceFacts &facts, const ExportCounts &) const
{
    return "# Kubernetes manifests\n" + salvageComment(facts.completeness);
}

void ManifestExport::append(QByteArray &text, const SourcePart &part, qsizetype i)
{
    PlannedObject object{.key = part.keys.key(i).toByteArray(), .value = part.keys.value(i).toByteArray()};
    Datum datum = decodePlannedObject(object, m_keys.get());
    if (object.advice == PlannedObject::Advice::Impossible) {
        (object.problem ? m_tally.encrypted : m_tally.unreadable).add(object.key);
        text += (object.problem ? "# not decrypted: " : "# no manifest: ") + printable(object.key).toUtf8() +
                '\n';
        return;
    }
    const Manifest manifest = manifestOf(std::move(datum));
    text += "---\n";
    if (!manifest.lost.isEmpty()) {
        m_tally.incomplete.add(object.key);
        text += "# lost: " + printable(manifest.lost.join(", ")).toUtf8() + '\n';
    }
    text += manifestText(manifest);
    const QByteArray kind = qualifiedKind(manifest.datum);
    ++m_tally.manifests;
    m_tally.secrets += manifest.isSecret ? 1 : 0;
    m_tally.hasDefinitions |= kind == "Namespace" || kind == "CustomResourceDefinition.apiextensions.k8s.io";
    m_tally.needsServerSide |= manifest.needsServerSide;
    m_tally.hasHelmObjects |= manifest.isFromHelm;
}

} // namespace etcdscope
