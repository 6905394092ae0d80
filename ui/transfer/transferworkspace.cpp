// SPDX-License-Identifier: Apache-2.0
#include "ui/transfer/transferworkspace.h"

#include "core/analysis/timeline/sessionobservers.h"
#include "core/connections/session/session.h"
#include "core/kubernetes/apiserverprefixes.h"
#include "ui/transfer/copypage.h"
#include "ui/transfer/differencespage.h"
#include "ui/transfer/exportpage.h"
#include "ui/transfer/namespace/namespacepage.h"
#include "ui/widgets/layout/framerow.h"
#include "ui/widgets/style/flatstyle.h"
#include "ui/widgets/style/glyphs.h"
#include "ui/workspace/pageframe.h"
#include "ui/workspace/sheets/sheet.h"
#include "ui/workspace/sheets/sheetstack.h"
#include "ui/workspace/transferrequest.h"
#include "ui/workspace/writetarget.h"

#include <QAbstractButton>
#include <QApplication>
#include <QButtonGroup>
#include <QMenu>
#include <QVBoxLayout>

#include <utility>

namespace etcdscope {

TransferWorkspace::TransferWorkspace(const TabContext &tab, std::shared_ptr<OpenPlaces> places,
                                     QWidget *parent)
    : Workspace(parent)
    , m_tab(tab)
    , m_places(std::move(places))
    , m_head(new FrameRow(FrameRow::Kind::Head, this))
    , m_pages(new QButtonGroup(this))
    , m_sheets(new SheetStack(QStringLiteral("transfer"), this))
{
    setObjectName(QStringLiteral("transferWorkspace"));
    m_head->parts().addLayout(newSegments(*m_pages,
                                          {{tr("Export"), "transferExport"},
                                           {tr("Import and Copy"), "transferCopy"},
                                           {tr("Compare"), "transferDifferences"},
                                           {tr("Restore Namespace"), "transferNamespace"}},
                                          this));
    m_head->parts().addStretch();
    framePage(*this, {.header = m_head, .content = m_sheets});
    connect(m_pages, &QButtonGroup::idClicked, this, [this](int page) { carrySidesTo(turnTo(Page(page))); });
    connect(m_sheets, &SheetStack::sheetLeft, this, &TransferWorkspace::focusFirst);
    connect(&tab.session, &Session::linkAdded, this, &TransferWorkspace::addPlaces);
    addPlaces();
}

/// The pages borrow the list of places, and the targets in it.
TransferWorkspace::~TransferWorkspace()
{
    delete m_sheets;
    m_places->removeAllOf(*this);
}

void TransferWorkspace::addPlaces()
{
    for (Link *const link : m_tab.session.links()) {
        KeySpace &keys = link->keys();
        if (m_places->find(&keys))
            continue;
        auto *const target = new WriteTarget(m_tab.session, this, link->api());
        connect(target, &WriteTarget::unlockRequested, this, &Workspace::unlockRequested);
        const QUuid profile = m_tab.session.settings().profile;
        m_places->add({&keys, target, this, &m_tab,
                       profile.isNull() ? target->name().toUtf8() : profile.toByteArray()});
        connect(&keys, &KeySpace::workKept, this, [this, &keys] { lookForCopy(keys); });
        lookForCopy(keys);
        if (link->api() == Api::V3) {
            m_objectKeys = &keys;
            connect(&m_tab.observers.apiServerPrefixes(keys), &ApiServerPrefixes::scanResultChanged, this,
                    &TransferWorkspace::offerNamespacePage);
        }
    }
    offerNamespacePage();
}

void TransferWorkspace::offerNamespacePage()
{
    const bool isOffered =
        m_namespace ||
        (m_objectKeys && !m_tab.observers.apiServerPrefixes(*m_objectKeys).prefixes().isEmpty());
    QList<QAbstractButton *> shown = m_pages->buttons();
    shown.last()->setVisible(isOffered);
    joinButtons(isOffered ? shown : shown.first(Namespace));
}

void TransferWorkspace::lookForCopy(KeySpace &keys)
{
    std::unique_ptr<CopyRun> run = CopyRun::leftOver(keys);
    if (!run)
        return;
    turnTo(Copy);
    m_copy->takeLeftOver(keys, std::move(run));
    QMetaObject::invokeMethod(
        this, [this] { emit messageRequested(tr("A copy is not finished. See Transfer.")); },
        Qt::QueuedConnection);
}

QWidget *TransferWorkspace::turnTo(Page page)
{
    if (page == Export && !m_export) {
        m_export = new ExportPage(m_tab.openTabs, *m_places, m_tab.session, this);
    } else if (page == Copy && !m_copy) {
        m_copy = new CopyPage(*m_places, m_tab.session, *m_head, this);
        connect(m_copy, &CopyPage::sheetMade, m_sheets, &SheetStack::present);
        connect(m_copy, &CopyPage::snapshotRequested, this, &Workspace::snapshotRequested);
        connect(m_copy, &TransferPage::stateChanged, this, &Workspace::badgeChanged);
        connect(m_copy, &SurveyPage::sidesChanged, this, [this] { m_newestSides = m_copy; });
    } else if (page == Differences && !m_differences) {
        m_differences = new DifferencesPage(*m_places, m_tab.session, *m_head, this);
        m_differences->present({.keys = &m_tab.session.firstLink()->keys()});
        connect(m_differences, &SurveyPage::sidesChanged, this, [this] { m_newestSides = m_differences; });
    } else if (page == Namespace && !m_namespace) {
        m_namespace =
            new NamespacePage(m_tab.openTabs, *m_objectKeys, m_tab.observers.apiServerPrefixes(*m_objectKeys),
                              *m_places, *m_head, this);
        connect(m_namespace, &NamespacePage::snapshotRequested, this, &Workspace::snapshotRequested);
        offerNamespacePage();
    }
    QWidget *const shown = QList<QWidget *>{m_export, m_copy, m_differences, m_namespace}[page];
    m_pages->button(page)->setChecked(true);
    m_sheets->closeSheet();
    m_sheets->setPage(shown);
    return shown;
}

/// Copy and Compare show the sides that were chosen last in either, so that the direction never turns round.
void TransferWorkspace::carrySidesTo(const QWidget *page)
{
    if (!m_newestSides || m_newestSides == page || (page != m_copy && page != m_differences) ||
        !m_newestSides->source().problemOfPlace().isEmpty())
        return;
    // A copy writes only to this tab, and cannot filter its target. An import that is set up stays.
    const PlaceForm &target = m_newestSides->target();
    const bool isNarrowed =
        target.hasSelection() || target.choice().isFiltered() || target.choice().at.isValid();
    const bool fitsCopy = target.place() && target.place()->workspace == this && !isNarrowed;
    if (page == m_differences)
        m_differences->takeSides(*m_newestSides);
    else if (fitsCopy && !m_copy->unfinished() &&
             !(m_copy->source().isFile() && m_copy->source().problemOfPlace().isEmpty()))
        m_copy->takeSides(*m_newestSides);
    m_newestSides = nullptr;
}

void TransferWorkspace::showEvent(QShowEvent *)
{
    if (!m_sheets->sheet())
        turnTo(Page(m_pages->checkedId()));
}

void TransferWorkspace::focusFirst()
{
    (m_sheets->sheet() ? m_sheets->sheet() : turnTo(Page(m_pages->checkedId())))
        ->setFocus(Qt::OtherFocusReason);
}

bool TransferWorkspace::actUnseen(const Destination &destination)
{
    const auto *const to = std::get_if<ToTransfer>(&destination);
    const auto *const asked = to ? std::get_if<CopyToRequest>(to->request.get()) : nullptr;
    if (!asked)
        return false;
    const CopyHereRequest request{asked->source};
    const auto copyTo =
        [this, here = ToTransfer{std::make_shared<TransferRequest>(request)}](const KeySpace *keys) {
            if (const std::optional<Place> place = m_places->find(keys))
                OpenPlaces::lead(*place, here);
        };
    QList<Place> places = m_places->all();
    places.removeIf([](const Place &place) { return !place.keys->store().features().changes; });
    if (places.isEmpty())
        emit messageRequested(tr("First open the destination cluster in another tab."));
    else if (places.size() == 1)
        copyTo(places.first().keys);
    if (places.size() < 2)
        return true;
    auto *const menu = new QMenu(this);
    menu->setAttribute(Qt::WA_DeleteOnClose);
    menu->setAccessibleName(tr("Copy to"));
    menu->addAction(tr("Copy to:"))->setEnabled(false);
    for (const Place &place : std::as_const(places))
        menu->addAction(m_places->choiceOf(place).replace(u'&', QLatin1String("&&")), this,
                        [copyTo, keys = place.keys] { copyTo(keys); });
    const QWidget *const near = QApplication::focusWidget() ? QApplication::focusWidget() : window();
    menu->popup(near->mapToGlobal(near->rect().center()));
    return true;
}

void TransferWorkspace::showItem(const Destination &destination)
{
    const auto *const to = std::get_if<ToTransfer>(&destination);
    if (!to)
        return;
    const TransferRequest &request = *to->request;
    if (const auto *const toExport = std::get_if<ExportRequest>(&request)) {
        turnTo(Export);
        m_export->present(toExport->source);
        focusFirst();
    } else if (const auto *const toCompare = std::get_if<CompareRequest>(&request)) {
        turnTo(Differences);
        m_differences->present(toCompare->source);
        focusFirst();
        m_differences->compareOrChooseTarget();
    } else if (const auto *const toRestore = std::get_if<RestoreNamespaceRequest>(&request)) {
        turnTo(Namespace);
        m_namespace->showRequest(*toRestore);
        focusFirst();
    } else {
        turnTo(Copy);
        Link *const first = m_tab.session.firstLink();
        m_copy->present(request, (first->api() == to->api ? first : m_tab.session.links().back())->keys());
        focusFirst();
        m_copy->askForWhatIsMissing();
    }
}

qint64 TransferWorkspace::badge() const
{
    return m_copy && m_copy->unfinished() && !m_copy->unfinished()->isActive();
}

void TransferWorkspace::showJob(const Job &job)
{
    turnTo(job.type() == Job::Type::Export ? Export : Copy);
    focusFirst();
}

WorkspaceSpec transferWorkspace()
{
    return {.id = "transfer",
            .title = TransferWorkspace::tr("Transfer"),
            .icon = glyphIcon(Glyph::Transfer),
            .make = [places = std::make_shared<OpenPlaces>()](const TabContext &tab, QWidget *parent)
                -> Workspace * { return new TransferWorkspace(tab, places, parent); }};
}

} // namespace etcdscope
