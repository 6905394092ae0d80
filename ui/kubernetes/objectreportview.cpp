// SPDX-License-Identifier: Apache-2.0
#include "ui/kubernetes/objectreportview.h"

#include "ui/kubernetes/advicepage.h"
#include "ui/text/encryptiontext.h"
#include "ui/text/format.h"
#include "ui/text/kubernetes/objectfaulttext.h"
#include "ui/widgets/accessibility/taborder.h"
#include "ui/widgets/lists/groupedlist.h"
#include "ui/widgets/lists/listandpage.h"
#include "ui/widgets/style/palette.h"
#include "ui/workspace/pageframe.h"
#include "ui/workspace/workspace.h"

#include <QAction>
#include <QClipboard>
#include <QGuiApplication>
#include <QKeyEvent>
#include <QSplitter>

#include <utility>
#include <vector>

namespace etcdscope {

ObjectReportView::ObjectReportView(Api api, QWidget *parent)
    : QWidget(parent)
    , m_api(api)
{
    const auto add = [this](const char *name, const QString &text, const std::function<void()> &act) {
        auto *const action = new QAction(text, this);
        action->setObjectName(QLatin1String(name));
        connect(action, &QAction::triggered, this, act);
        return action;
    };
    const auto copy = [this] {
        QGuiApplication::clipboard()->setText(m_page->advice().command);
        emit messageRequested(tr("Command copied"));
    };
    const AdvicePage::Actions actions{
        .open = add("adviceOpen", tr("Open Key"), [this] { open(m_page->advice().key); }),
        .history = add("adviceHistory", tr("Show History"), [this] { open(m_page->advice().key, true); }),
        .chooseFile =
            add("adviceFile", EncryptionText::chooseFileLabel(), [this] { emit encryptionFileRequested(); }),
        .copy = add("adviceCopy", tr("Copy Command"), copy)};
    actions.open->setIcon(glyphIcon(Glyph::Keys));
    m_page = new AdvicePage(actions);

    const auto cell = [this](const QByteArray &row, int) {
        const ObjectAdvice advice = adviceOf(row);
        return ListCell{.text = advice.title,
                        .second = advice.summary,
                        .glyph = advice.glyph,
                        .glyphTone = advice.glyph == Glyph::Error     ? Tone::Error
                                     : advice.glyph == Glyph::Warning ? Tone::Warning
                                     : advice.glyph == Glyph::Check   ? Tone::Good
                                                                      : Tone::Muted,
                        .isFixed = true};
    };
    m_list = new GroupedList({{tr("Findings")}}, GroupedList::Lines::Two, cell, this);
    m_list->setObjectName(QStringLiteral("objectFindings"));
    m_list->setAccessibleName(tr("Findings"));
    m_list->setHeaderHidden(true);
    m_list->setMenuActions({actions.open, actions.history, actions.chooseFile, actions.copy});
    m_parts = new ListAndPage(QStringLiteral("objectCheckSplitter"), m_list, m_page, this);
    m_parts->setLeastWidths(260, 480);
    m_parts->splitter().setSizes({520, 700});
    orderTabsByLayout(m_parts->splitter());
    framePage(*this, {.content = m_parts});

    connect(m_list, &GroupedList::chosen, this,
            [this](const QByteArray &row) { m_page->setAdvice(adviceOf(row)); });
    connect(m_list, &GroupedList::activated, this, [this] {
        m_parts->turnToPage();
        m_page->setFocus(Qt::OtherFocusReason);
    });
    connect(m_page, &AdvicePage::keyRequested, this, [this](const QByteArray &key) { open(key); });
    connect(m_page, &AdvicePage::revisionRequested, this, [this](qint64 revision) {
        const QByteArray &key = m_page->advice().key;
        Workspace::lead(
            this, ToPast{.item = key, .api = m_api, .revision = revision, .isFolder = key.endsWith('/')});
    });
}

void ObjectReportView::setReport(const ObjectReport &report, ObjectAdvice::Scope scope)
{
    const QByteArray selected = m_list->current();
    m_rows.clear();
    m_report = report;
    std::vector<ListGroup> groups;
    QByteArray first;
    const auto addRow = [&](const QByteArray &id, const std::function<ObjectAdvice()> &advice) {
        groups.back().rows.push_back(id);
        m_rows.insert(id, advice);
        first = first.isEmpty() ? id : first;
    };
    const auto noteRest = [&groups](qint64 count) {
        if (const qint64 rest = count - qint64(groups.back().rows.size()); rest > 0)
            groups.back().note = tr("and %1 more").arg(formatNumber(rest));
    };

    groups.push_back({.title = tr("Invalid configuration")});
    if (report.fileFlaw)
        addRow("file", [flaw = *report.fileFlaw] { return ObjectAdvice::of(flaw); });
    for (size_t fault = 0; fault < objectFaultCount; ++fault) {
        groups.push_back({.title = ObjectFaultText::title(ObjectFault(fault))});
        const CappedList<ObjectFinding> &findings = m_report.faults.at(fault);
        for (const ObjectFinding &finding : findings.listed)
            addRow("finding " + finding.key,
                   [this, &finding, scope] { return ObjectAdvice::of(finding, m_report, scope); });
        noteRest(findings.count);
    }
    groups.push_back({.title = tr("Terminating")});
    for (const ObjectFinding &finding : std::as_const(m_report.deleting.listed))
        addRow("finding " + finding.key, [&finding] { return ObjectAdvice::ofDeletion(finding); });
    noteRest(m_report.deleting.count);
    groups.push_back({.title = tr("Encryption")});
    for (const EncryptionUse &use : m_report.encryption) {
        if (qsizetype(groups.back().rows.size()) == CappedList<EncryptionUse>::maxListed)
            break;
        const EncryptedBy by = use.by.value_or(EncryptedBy());
        addRow("use " + by.provider + ':' + by.keyName + ':' + use.folder,
               [this, &use, scope] { return ObjectAdvice::of(use, m_report, scope); });
    }
    for (const EncryptedBy &key : std::as_const(m_report.unusedKeys))
        addRow("key " + key.provider + ':' + key.keyName,
               [key, scope] { return ObjectAdvice::ofUnusedEncryptionKey(key, scope); });
    noteRest(qint64(m_report.encryption.size()) + m_report.unusedKeys.size());

    m_list->setGroups(std::move(groups));
    m_list->select(m_rows.contains(selected) ? selected : first);
    m_page->setAdvice(adviceOf(m_list->current()));
}

ObjectAdvice ObjectReportView::adviceOf(const QByteArray &row) const
{
    const auto found = m_rows.constFind(row);
    return found == m_rows.constEnd() ? ObjectAdvice() : (*found)();
}

void ObjectReportView::open(const QByteArray &key, bool wantsHistory)
{
    Workspace::lead(this, ToKey{key, m_api, wantsHistory ? ToKey::Show::History : ToKey::Show::Value});
}

void ObjectReportView::focusList()
{
    m_parts->turnToList();
    m_list->setFocus(Qt::OtherFocusReason);
}

void ObjectReportView::keyPressEvent(QKeyEvent *event)
{
    if (event->key() == Qt::Key_Escape && !m_list->hasFocus())
        focusList();
    else
        QWidget::keyPressEvent(event);
}

} // namespace etcdscope
