// SPDX-License-Identifier: Apache-2.0
#include "ui/transfer/namespace/namespacepage.h"

#include "core/edit/writes/keyspace.h"
#include "core/kubernetes/apiserverprefixes.h"
#include "core/kubernetes/lostnamespaces.h"
#include "core/values/kubernetes/knownkeys.h"
#include "core/values/preferences/preferences.h"
#include "ui/edit/values/encryptionchooser.h"
#include "ui/text/errortext.h"
#include "ui/text/format.h"
#include "ui/text/keytext.h"
#include "ui/text/storetext.h"
#include "ui/transfer/namespace/manifestpreview.h"
#include "ui/transfer/namespace/manifestsavebar.h"
#include "ui/transfer/namespace/namespacechoice.h"
#include "ui/transfer/namespace/namespacereader.h"
#include "ui/transfer/namespace/planmodel.h"
#include "ui/transfer/namespace/planview.h"
#include "ui/transfer/openplaces.h"
#include "ui/widgets/accessibility/taborder.h"
#include "ui/widgets/fields/filefield.h"
#include "ui/widgets/layout/framerow.h"
#include "ui/widgets/lists/emptyview.h"
#include "ui/widgets/messagebar.h"
#include "ui/workspace/pageframe.h"

#include <QApplication>
#include <QKeyEvent>
#include <QPushButton>
#include <QSplitter>
#include <QStackedWidget>
#include <QVBoxLayout>

#include <algorithm>
#include <utility>

namespace etcdscope {

NamespacePage::NamespacePage(OpenTabs &openTabs, KeySpace &keys, const ApiServerPrefixes &prefixes,
                             OpenPlaces &places, FrameRow &head, QWidget *parent)
    : QWidget(parent)
    , m_apiServerPrefixes(prefixes)
    , m_keys(keys)
    , m_places(places)
    , m_head(head)
    , m_reader(new NamespaceReader(keys, places, this))
    , m_model(new PlanModel(this))
    , m_message(new MessageBar(this))
    , m_choice(new NamespaceChoice(*m_reader, isLive(), *m_message, this))
    , m_encryption(new EncryptionChooser(keys.preferences(), this))
    , m_encryptionRow(new QWidget(this))
    , m_sides(new QSplitter(this))
    , m_lists(new QStackedWidget(this))
    , m_list(new PlanView(*m_model, this))
    , m_empty(new EmptyView(this))
    , m_preview(new ManifestPreview(this))
    , m_saveBar(new ManifestSaveBar(openTabs, *m_message, this))
    , m_encryptionKeys(keys.preferences().rules().encryptionKeys())
{
    setObjectName(QStringLiteral("namespacePage"));
    buildLayout();
    m_preview->setClock(&keys.feed().clock());
    m_progress.setInterval(100);
    connect(&m_progress, &QTimer::timeout, this, &NamespacePage::explainEmptyList);
    connect(m_reader, &NamespaceReader::changed, this, &NamespacePage::showReaderState);
    connect(m_model, &PlanModel::tickedChanged, this, &NamespacePage::showCheckedObjects);
    connect(m_list, &PlanView::objectsSelected, m_preview, &ManifestPreview::select);
    connect(m_empty, &EmptyView::activated, this, &NamespacePage::runNextStep);
    connect(m_choice, &NamespaceChoice::openSnapshotRequested, this, &NamespacePage::openSnapshotDialog);
    connect(m_preview, &ManifestPreview::fileMade, m_saveBar, &ManifestSaveBar::showFileFacts);
    connect(m_preview, &ManifestPreview::encryptionFileRequested, m_encryption,
            &EncryptionChooser::chooseFile);
    connect(m_preview, &ManifestPreview::textWithMaskedSecretsCopied, this, [this] {
        m_message->showMessage(Severity::Warning,
                               tr("Secret values were copied masked. Save the file to get them."));
    });
    connect(m_preview, &ManifestPreview::revisionRequested, this, [this](const QByteArray &key, qint64 at) {
        Workspace::lead(this, ToPast{.item = key, .revision = at});
    });
    connect(&prefixes, &ApiServerPrefixes::scanResultChanged, this, &NamespacePage::applyPrefixes);
    connect(&keys.preferences(), &Preferences::changed, this, &NamespacePage::reloadIfEncryptionChanged);
    connect(&keys.preferences(), &Preferences::encryptionFileChanged, this, &NamespacePage::updateLayout);
    connect(&keys.feed(), &LiveFeed::historyReplaced, this, [this] { showRequest({}); });
    // Queued, because OpenPlaces emits this while the new tab's page is still being constructed.
    connect(&places, &OpenPlaces::changed, this, &NamespacePage::continueInSnapshotTab, Qt::QueuedConnection);
    applyPrefixes();
}

NamespacePage::~NamespacePage()
{
    // The revision field loses the focus during destruction, which can make the reader emit changed().
    m_reader->disconnect(this);
    delete m_encryption;
}

bool NamespacePage::isLive() const
{
    return m_keys.store().features().changes;
}

void NamespacePage::buildLayout()
{
    m_message->setObjectName(QStringLiteral("namespaceMessage"));
    m_empty->setObjectName(QStringLiteral("namespaceEmpty"));
    m_empty->setBackgroundRole(QPalette::Base);
    m_empty->setAutoFillBackground(true);
    m_lists->addWidget(m_empty);
    m_lists->addWidget(m_list);
    (new QVBoxLayout(m_encryptionRow))->addWidget(m_encryption);
    m_encryptionRow->layout()->setContentsMargins(16, 6, 8, 6);
    QWidget *const left = newPane({.header = m_choice->nameRow(), .content = m_lists}, this);
    m_sides->setChildrenCollapsible(false);
    // Ignore the children's minimum width, or the page could not shrink enough to stack them vertically.
    m_sides->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Expanding);
    m_sides->addWidget(left);
    m_sides->addWidget(m_preview);
    m_sides->setSizes({5'100, 4'900});
    QWidget *const content =
        newPane({.header = m_choice->sourceRow(), .facts = m_encryptionRow, .content = m_sides}, this);
    framePage(*this,
              {.notices = {m_message}, .content = content, .notes = {newLine(this)}, .footer = m_saveBar});
    setFirstFocus(*this, m_choice->firstField());
}

void NamespacePage::updateLayout()
{
    // Below this width, the panes are stacked. It is a window of 1,100 pixels minus the page buttons.
    constexpr int leastWide = 1'040;
    const bool isNarrow = width() < leastWide;
    m_sides->setOrientation(isNarrow ? Qt::Vertical : Qt::Horizontal);
    m_saveBar->setNarrow(isNarrow);
    const bool hasError = m_keys.preferences().encryptionFile().error.has_value();
    // The encryption chooser leaves the header row if the page is narrow, or if it shows a tall error.
    QWidget *const row = isNarrow || hasError ? m_encryptionRow : &m_head;
    QWidget *const focus =
        m_encryption->isAncestorOf(window()->focusWidget()) ? window()->focusWidget() : nullptr;
    if (m_encryption->parentWidget() != row) {
        row->layout()->addWidget(m_encryption);
        orderTabsByLayout(*m_head.parentWidget());
    }
    m_encryptionRow->layout()->setAlignment(m_encryption, hasError ? Qt::Alignment() : Qt::AlignLeft);
    m_encryptionRow->setVisible(row == m_encryptionRow);
    m_encryption->setVisible(isVisible());
    if (focus)
        focus->setFocus(Qt::OtherFocusReason);
}

void NamespacePage::showRequest(const RestoreNamespaceRequest &request)
{
    m_request = request;
    applyPrefixes();
}

void NamespacePage::applyPrefixes()
{
    const QList<QByteArrayList> clusters = clustersOf(m_apiServerPrefixes.prefixes());
    m_choice->setClusters(clusters);
    if (clusters.isEmpty() || (!m_request && clusters.contains(m_reader->prefixes())))
        return showReaderState();
    const RestoreNamespaceRequest request =
        std::exchange(m_request, std::nullopt).value_or(RestoreNamespaceRequest());
    const auto asked = std::ranges::find_if(clusters, [&request](const QByteArrayList &prefixes) {
        return std::ranges::any_of(prefixes,
                                   [&](const QByteArray &one) { return request.key.startsWith(one); });
    });
    const QByteArrayList &prefixes = asked == clusters.end() ? clusters.first() : *asked;
    m_reader->start(prefixes, request.revision, namespaceOfKey(prefixes, request.key),
                    request.isBeforeDeletion);
}

void NamespacePage::reloadIfEncryptionChanged()
{
    const std::shared_ptr<const EncryptionKeys> &keys = m_keys.preferences().rules().encryptionKeys();
    if (std::exchange(m_encryptionKeys, keys) != keys && !m_reader->prefixes().isEmpty())
        m_reader->refresh();
}

void NamespacePage::showReaderState()
{
    const bool hadFocus = m_lists->isAncestorOf(QApplication::focusWidget());
    const SharedPlan plan = m_reader->plan();
    if (m_reader->state() == NamespaceReader::State::Reading && !m_progress.isActive()) {
        m_message->dismiss();
        m_progress.start();
    } else if (m_reader->state() != NamespaceReader::State::Reading) {
        m_progress.stop();
    }
    if (plan != m_model->plan()) {
        m_model->setPlan(plan, m_reader->objectsStillInCluster(), m_reader->clusterName(),
                         m_reader->isComparedWithLiveCluster());
        warnOfPlan();
    }
    const bool hasObjects = plan && !plan->objects.empty();
    if (!hasObjects)
        explainEmptyList();
    m_lists->setCurrentWidget(hasObjects ? static_cast<QWidget *>(m_list) : m_empty);
    if (hadFocus && hasObjects)
        m_list->setFocus(Qt::OtherFocusReason);
    else if (hadFocus && m_nextStep != NextStep::None)
        m_empty->focusButton();
    else if (hadFocus)
        setFocus(Qt::OtherFocusReason);
}

void NamespacePage::showCheckedObjects()
{
    const SharedPlan &plan = m_model->plan();
    const QBitArray &ticked = m_model->ticked();
    ManifestSaveBar::Missing missing;
    for (qsizetype i = 0; i < ticked.size(); ++i) {
        const PlannedObject &one = plan->objects[size_t(i)];
        const bool lacksKey =
            one.problem == DecryptionProblem::NoKeys || one.problem == DecryptionProblem::MissingKey;
        if (one.advice == PlannedObject::Advice::Impossible && !m_reader->objectsStillInCluster().testBit(i))
            ++(lacksKey ? missing.withoutKey : missing.others);
    }
    m_choice->setCount(ticked.count(true), ticked.size());
    m_saveBar->setFile(plan, ticked, missing);
    m_preview->setFile(plan, ticked);
    m_preview->select(m_model->objectsAt(m_list->currentIndex()));
}

void NamespacePage::warnOfPlan()
{
    const SharedPlan &plan = m_model->plan();
    if (!plan)
        return;
    const auto terminating =
        std::ranges::find(plan->objects, PlannedObject::Remark::WasTerminating, &PlannedObject::remark);
    if (terminating != plan->objects.end()) {
        const QString warning =
            isLive() && m_reader->revision() == 0
                ? tr("%1 is being deleted, so objects may be missing. Try an older revision or snapshot.")
                : tr("%1 was already being deleted, so objects may be missing. Try an older revision or "
                     "snapshot.");
        m_message->showMessage(Severity::Warning, warning.arg(shortName(plan->name)));
        if (m_keys.store().features().history && plan->at.value > m_reader->history().oldest)
            connect(m_message->addButton(tr("Use Older Revision"), QStringLiteral("namespaceGoBack")),
                    &QPushButton::clicked, m_reader, &NamespaceReader::readBeforeDeletion,
                    Qt::QueuedConnection);
    } else if (const std::optional<Error> &error = m_reader->comparisonError()) {
        m_message->showMessage(Severity::Warning, tr("The current objects in %1 could not be checked. %2")
                                                      .arg(m_reader->clusterName(), errorSentence(*error)));
    }
}

void NamespacePage::showEmptyMessage(const QString &title, const QString &explanation, NextStep step)
{
    const QString buttons[] = {{}, tr("Stop"), tr("Reload"), tr("Open Snapshot…")};
    m_nextStep = step;
    m_empty->setContent(title, explanation, buttons[int(step)]);
}

void NamespacePage::explainEmptyList()
{
    using enum NamespaceReader::State;
    const QString name = shortName(m_reader->name());
    if (m_reader->prefixes().isEmpty()) {
        showEmptyMessage(m_apiServerPrefixes.hasScanSucceeded() ? tr("No Kubernetes objects found")
                                                                : tr("Looking for Kubernetes objects…"),
                         m_apiServerPrefixes.error() ? errorText(*m_apiServerPrefixes.error()) : QString());
    } else if (m_reader->state() == Reading) {
        const qint64 objects = m_reader->objectsRead();
        showEmptyMessage(name.isEmpty() ? tr("Loading namespaces…") : tr("Reading %1…").arg(name),
                         objects > 0 ? tr("%Ln object(s) so far", nullptr, int(objects)) : QString(),
                         NextStep::Stop);
    } else if (m_reader->state() == Stopped) {
        showEmptyMessage(tr("Loading stopped"), {}, NextStep::ReadAgain);
    } else if (m_reader->state() == Failed) {
        explainFailure();
    } else if (const QString absence = absenceText(m_keys.store().features().completeness);
               !name.isEmpty() && !absence.isEmpty()) {
        showEmptyMessage(tr("Namespace %1 not found").arg(name), absence, NextStep::OpenSnapshot);
    } else if (!name.isEmpty()) {
        showEmptyMessage(tr("Namespace %1 not found").arg(name),
                         tr("Choose a revision or a snapshot from before its deletion."),
                         NextStep::OpenSnapshot);
    } else if (const QByteArrayList lost = m_reader->lostNamespaces(); !lost.isEmpty()) {
        showEmptyMessage(
            tr("No namespace selected"),
            tr("The history still has %Ln deleted namespace(s), at the top of the list. Save the file "
               "soon: an API server compacts the history every five minutes.",
               nullptr, int(lost.size())));
    } else {
        showEmptyMessage(tr("No namespace selected"),
                         tr("Its objects are saved as manifests for kubectl apply."));
    }
}

void NamespacePage::explainFailure()
{
    const HistorySpan history = m_reader->history();
    const qint64 revision = m_reader->revision();
    if (history.newest > 0 && revision > history.newest)
        showEmptyMessage(tr("Revision %1 does not exist yet").arg(formatNumber(revision)),
                         tr("The latest is %1.").arg(formatNumber(history.newest)));
    else if (revision > 0 && revision < history.oldest)
        showEmptyMessage(tr("Revision %1 has been compacted").arg(formatNumber(revision)),
                         tr("The oldest available revision is %1. Anything older needs a snapshot.")
                             .arg(formatNumber(history.oldest)),
                         NextStep::OpenSnapshot);
    else if (m_reader->error().kind == ErrorKind::Compacted && !m_reader->name().isEmpty() &&
             m_reader->statusInCluster(m_reader->name()) == NamespaceReader::Fate::Lost)
        showEmptyMessage(tr("The history has been compacted"),
                         tr("Choose a revision or a snapshot from before its deletion."),
                         NextStep::OpenSnapshot);
    else
        showEmptyMessage(tr("The objects could not be read"), errorText(m_reader->error()),
                         NextStep::ReadAgain);
}

void NamespacePage::runNextStep()
{
    if (m_nextStep == NextStep::Stop)
        m_reader->stop();
    else if (m_nextStep == NextStep::ReadAgain)
        m_reader->refresh();
    else
        openSnapshotDialog();
}

void NamespacePage::openSnapshotDialog()
{
    QFileDialog *const dialog = newFileDialog(this, tr("Open Snapshot"), QFileDialog::ExistingFile);
    connect(dialog, &QFileDialog::fileSelected, this, [this](const QString &path) {
        m_awaitsSnapshot = true;
        emit snapshotRequested(path);
    });
    dialog->open();
}

/// Once the snapshot that the user chose here has opened in a new tab, opens this page there, with the same
/// namespace and EncryptionConfiguration.
void NamespacePage::continueInSnapshotTab()
{
    const Place place = m_places.all().value(m_places.all().size() - 1);
    if (!m_awaitsSnapshot || place.keys == &m_keys || place.keys->store().features().changes)
        return;
    m_awaitsSnapshot = false;
    const QString file = m_keys.preferences().encryptionFile().path;
    Preferences &theirs = place.keys->preferences();
    if (m_encryptionKeys && !file.isEmpty() && theirs.encryptionFile().path.isEmpty())
        theirs.chooseEncryptionFile(file);
    const RestoreNamespaceRequest request{.key = m_reader->prefixes().value(0) + namespaceObjectFolder +
                                                 m_reader->name()};
    OpenPlaces::lead(place, ToTransfer{std::make_shared<TransferRequest>(request)});
}

void NamespacePage::showEvent(QShowEvent *event)
{
    if (event->spontaneous())
        return;
    m_awaitsSnapshot = false;
    updateLayout();
    if (m_reader->hasNewClusters())
        m_reader->refresh();
}

void NamespacePage::hideEvent(QHideEvent *event)
{
    if (m_encryption && !event->spontaneous())
        m_encryption->hide();
}

void NamespacePage::resizeEvent(QResizeEvent *)
{
    updateLayout();
}

void NamespacePage::keyPressEvent(QKeyEvent *event)
{
    if (event->key() == Qt::Key_Escape && m_reader->state() == NamespaceReader::State::Reading)
        m_reader->stop();
    else if (event->key() == Qt::Key_F5 && !m_reader->prefixes().isEmpty())
        m_reader->refresh();
    else
        QWidget::keyPressEvent(event);
}

/// Overrides the window's F5 shortcut, which reloads the keys, so that keyPressEvent() gets F5.
bool NamespacePage::event(QEvent *event)
{
    if (event->type() != QEvent::ShortcutOverride || static_cast<QKeyEvent *>(event)->key() != Qt::Key_F5)
        return QWidget::event(event);
    event->accept();
    return true;
}

} // namespace etcdscope
