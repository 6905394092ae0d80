// SPDX-License-Identifier: Apache-2.0
#include "ui/transfer/namespace/manifestpreview.h"

#include "core/base/async/onworker.h"
#include "core/base/printable.h"
#include "core/values/content/encryption/encryption.h"
#include "core/values/content/secrets/secret.h"
#include "core/values/content/valuetext.h"
#include "ui/edit/values/secretbutton.h"
#include "ui/text/format.h"
#include "ui/text/keytext.h"
#include "ui/text/kubernetes/remarktext.h"
#include "ui/text/revisiontext.h"
#include "ui/transfer/namespace/manifestview.h"
#include "ui/widgets/cutlabel.h"
#include "ui/widgets/keylabel.h"
#include "ui/widgets/layout/framerow.h"
#include "ui/widgets/lists/emptyview.h"
#include "ui/widgets/noteline.h"
#include "ui/widgets/plaintext.h"
#include "ui/workspace/clocktext.h"
#include "ui/workspace/pageframe.h"

#include <QAbstractButton>
#include <QButtonGroup>
#include <QHBoxLayout>
#include <QLabel>
#include <QScrollArea>
#include <QStackedWidget>

#include <optional>
#include <utility>

namespace etcdscope {

struct PreviewedFile
{
    PreviewedFile(const NamespacePlan &plan, const QBitArray &ticked, qsizetype uncovered = -1)
        : file(manifestFile(plan, ticked, SecretValues::Covered, uncovered))
        , lines(std::make_shared<IndexedLines>(file.text))
    {
    }

    ManifestFile file;
    std::shared_ptr<const IndexedLines> lines;
};

struct PreviewedObject
{
    QByteArrayList dropped = {};
    bool isSecret = false;
    std::shared_ptr<const IndexedLines> alone = {};
    std::shared_ptr<const PreviewedFile> uncoveredFile = {};
};

namespace {

PreviewedObject previewOfStored(const NamespacePlan &plan, qsizetype index, bool showsValues)
{
    const PlannedObject &object = plan.objects[size_t(index)];
    const Decrypted clear = clearValue(object.value, object.key, plan.encryptionKeys.get());
    if (clear.problem)
        return {.alone = std::make_shared<IndexedLines>(QByteArray())};
    const std::optional<ValueText> covered = maskedValueText(clear.bytes);
    // Also mask by the object's kind, because maskedValueText() may not recognize a damaged Secret.
    const bool isSecret = covered || (object.kind == "Secret" && object.group.isEmpty());
    const QByteArray text = showsValues || !isSecret ? textOfValue(clear.bytes).text
                            : covered                ? covered->text
                                                     : QByteArray(secretMask);
    return {.isSecret = isSecret, .alone = std::make_shared<IndexedLines>(text)};
}

PreviewedObject previewOfManifest(const NamespacePlan &plan, qsizetype index, bool showsValues,
                                  const QBitArray &ticked)
{
    if (plan.objects[size_t(index)].advice == PlannedObject::Advice::Impossible)
        return {.alone = std::make_shared<IndexedLines>(QByteArray())};
    const Manifest manifest = plannedManifest(plan, index);
    PreviewedObject shown{manifest.dropped, manifest.isSecret};
    if (!ticked.testBit(index))
        shown.alone = std::make_shared<IndexedLines>(showsValues ? manifestText(manifest)
                                                                 : coveredManifestText(manifest));
    else if (showsValues)
        shown.uncoveredFile = std::make_shared<PreviewedFile>(plan, ticked, index);
    return shown;
}

} // namespace

ManifestPreview::ManifestPreview(QWidget *parent)
    : QWidget(parent)
    , m_kind(plainLabel({}, this))
    , m_name(new KeyLabel(this))
    , m_showValues(new SecretButton(QStringLiteral("namespace"), this))
    , m_forms(new QButtonGroup(this))
    , m_facts(new FactsLabel(this))
    , m_advice(new NoteLine(Glyph::Warning, QStringLiteral("namespaceAdvice"), this))
    , m_stack(new QStackedWidget(this))
    , m_view(new ManifestView(this))
    , m_nothing(new EmptyView(this))
    , m_nothingArea(inScrollArea(m_nothing, this))
    , m_dropped(makeSentences(QStringLiteral("namespaceDropped"), this))
{
    buildLayout();
    connect(m_forms, &QButtonGroup::idClicked, this, &ManifestPreview::refresh);
    connect(m_showValues, &SecretButton::maskingChanged, this, &ManifestPreview::refresh);
    connect(m_view, &ManifestView::textWithMaskedSecretsCopied, this,
            &ManifestPreview::textWithMaskedSecretsCopied);
    connect(m_nothing, &EmptyView::activated, this, &ManifestPreview::encryptionFileRequested);
    connect(m_facts, &FactsLabel::linkClicked, this, [this](qint64 revision) {
        if (object())
            emit revisionRequested(object()->key, revision);
    });
    refresh();
}

ManifestPreview::~ManifestPreview() = default;

void ManifestPreview::buildLayout()
{
    m_kind->setForegroundRole(QPalette::PlaceholderText);
    m_name->setObjectName(QStringLiteral("namespaceObjectName"));
    m_name->setSeparator('/');
    m_facts->setObjectName(QStringLiteral("namespaceFacts"));
    m_nothing->setObjectName(QStringLiteral("namespaceNoManifest"));
    m_nothing->setBackgroundRole(QPalette::Base);
    m_nothing->setAutoFillBackground(true);
    // EmptyView's layout underestimates the height, because it ignores the maximum width of its labels.
    m_nothing->setMinimumHeight(8 * fontMetrics().height());
    m_dropped->setForegroundRole(QPalette::PlaceholderText);
    m_dropped->setContentsMargins(16, 6, 12, 6);
    auto *const head = new FrameRow(FrameRow::Kind::Head, this);
    head->parts().setSpacing(8);
    head->parts().addWidget(m_kind);
    head->parts().addWidget(m_name, 1);
    head->parts().addStretch();
    head->parts().addWidget(m_showValues);
    head->parts().addLayout(newSegments(
        *m_forms, {{tr("Manifest"), "namespaceManifest"}, {tr("As Stored"), "namespaceStored"}}, this));
    auto *const second = new FrameRow(FrameRow::Kind::Second, this);
    second->parts().addWidget(m_facts, 1);
    m_stack->addWidget(m_view);
    m_stack->addWidget(m_nothingArea);
    framePage(*this, {.header = head, .facts = second, .content = m_stack, .notes = {m_advice, m_dropped}});
}

void ManifestPreview::setFile(const SharedPlan &plan, const QBitArray &ticked)
{
    m_ticked = ticked;
    if (std::exchange(m_plan, plan) != plan) {
        m_makingFile.cancel();
        m_file.reset();
        m_selected = {};
        m_showValues->hideValues();
    }
    if (m_plan && !m_makingFile.isActive())
        makeFile();
    refresh();
}

/// Only one file is generated at a time, so that quick clicks on check boxes do not occupy all workers. If
/// the checks have changed meanwhile, the file is generated again.
void ManifestPreview::makeFile()
{
    m_makingFile = onWorker(
        this, [plan = m_plan, ticked = m_ticked] { return std::make_shared<PreviewedFile>(*plan, ticked); },
        [this, ticked = m_ticked](const std::shared_ptr<PreviewedFile> &made) {
            if (ticked != m_ticked)
                return makeFile();
            m_file = made;
            refresh();
            emit fileMade(made->file);
        });
}

void ManifestPreview::select(PlanRange objects)
{
    if (objects.first + objects.count > m_ticked.size() || std::exchange(m_selected, objects) == objects)
        return;
    m_showValues->hideValues();
    refresh();
}

const PlannedObject *ManifestPreview::object() const
{
    return m_plan && m_selected.count == 1 ? &m_plan->objects[size_t(m_selected.first)] : nullptr;
}

bool ManifestPreview::showsObjectsAsStored() const
{
    return m_forms->checkedId() == 1;
}

/// Replaces the shown text at once, so that no revealed secret lingers while a worker reads the new details.
void ManifestPreview::refresh()
{
    m_readingObject.cancel();
    showHead();
    if (!object()) {
        m_showValues->hide();
        m_dropped->setText(tr("Select an object to see which fields its manifest omits."));
        m_dropped->setVisible(m_plan != nullptr);
        if (m_plan && showsObjectsAsStored())
            return showNothing(tr("No object selected"), tr("Expand a kind and select an object."));
        return showFile(m_file.get());
    }
    showFile(showsObjectsAsStored() || !m_ticked.testBit(m_selected.first) ? nullptr : m_file.get());
    m_readingObject = onWorker(
        this,
        [plan = m_plan, index = m_selected.first, ticked = m_ticked, isStored = showsObjectsAsStored(),
         showsValues = m_showValues->showsValues()] {
            return isStored ? previewOfStored(*plan, index, showsValues)
                            : previewOfManifest(*plan, index, showsValues, ticked);
        },
        [this](const PreviewedObject &shown) { showObject(shown); });
}

void ManifestPreview::showHead()
{
    const PlannedObject *const one = object();
    const bool hasSelection = m_plan && m_selected.count > 0;
    m_kind->setText(hasSelection ? shortName(m_plan->objects[size_t(m_selected.first)].kind) : QString());
    m_name->setKey(!one                ? QByteArray()
                   : one->isNamespaced ? QByteArray(m_plan->name + '/' + one->name)
                                       : one->name);
    m_name->setVisible(one != nullptr);
    const bool canRestore = one && one->advice != PlannedObject::Advice::Impossible;
    m_advice->setText(canRestore || (one && showsObjectsAsStored() && !one->problem) ? remarkAdvice(*one)
                                                                                     : QString());
    QList<Fact> facts;
    if (one && !m_ticked.testBit(m_selected.first))
        facts.append({tr("left out of the manifests"), {}});
    if (one && one->encryptedBy)
        facts.append(
            {one->problem ? tr("encrypted with %1") : tr("decrypted with %1"),
             tr("%1 (%2)").arg(shortName(one->encryptedBy->keyName), shortName(one->encryptedBy->provider))});
    if (one && one->modified.isValid()) {
        facts.append({tr("changed at %1"),
                      withRevisionTime(revisionText(one->modified.value), m_clock, one->modified.value),
                      one->modified.value});
        facts.append({QStringLiteral("%1"), formatSize(one->value.size())});
    }
    if (m_plan && !one)
        facts.append({tr("as of %1"), revisionText(m_plan->at.value)});
    m_facts->setFacts(facts);
}

void ManifestPreview::showFile(const PreviewedFile *file)
{
    if (file && file->file.objects == 0)
        return showNothing(tr("The file is empty"), tr("Check the objects to restore."));
    qsizetype first = -1;
    qsizetype end = -1;
    for (qsizetype i = m_selected.first; file && i < m_selected.first + m_selected.count; ++i) {
        if (const qsizetype line = file->file.firstLines[size_t(i)]; line >= 0) {
            first = first < 0 ? line : first;
            end = line + file->file.lineCounts[size_t(i)];
        }
    }
    m_stack->setCurrentWidget(m_view);
    m_view->setLines(file ? file->lines : nullptr, first, end - first);
}

void ManifestPreview::showObject(const PreviewedObject &shown)
{
    m_showValues->setVisible(shown.isSecret);
    m_dropped->setText(shown.dropped.isEmpty() ? QString()
                                               : tr("Omitted: %1.").arg(printable(shown.dropped.join(", "))));
    m_dropped->setVisible(!shown.dropped.isEmpty());
    if (shown.uncoveredFile) {
        showFile(shown.uncoveredFile.get());
    } else if (shown.alone && shown.alone->count() > 0) {
        m_view->setLines(shown.alone);
    } else if (shown.alone) {
        const PlannedObject &one = *object();
        const bool needsKeys = one.problem && one.problem != DecryptionProblem::Kms;
        m_advice->setText({});
        showNothing(remarkText(one), remarkAdvice(one), needsKeys ? tr("Choose File…") : QString());
    }
}

void ManifestPreview::showNothing(const QString &title, const QString &explanation, const QString &button)
{
    m_view->setLines(nullptr);
    m_nothing->setContent(title, explanation, button);
    m_stack->setCurrentWidget(m_nothingArea);
}

} // namespace etcdscope
