// SPDX-License-Identifier: Apache-2.0
#include "ui/window/help/manualdialog.h"

#include "ui/widgets/fields/filterfield.h"
#include "ui/widgets/plaintext.h"
#include "ui/window/help/manualpage.h"

#include <QAction>
#include <QDesktopServices>
#include <QDir>
#include <QFile>
#include <QFileInfo>
#include <QGridLayout>
#include <QKeyEvent>
#include <QLabel>
#include <QListWidget>
#include <QRegularExpression>
#include <QScreen>

#include <algorithm>

namespace etcdscope {

namespace {

constexpr int markdownRole = Qt::UserRole;
constexpr int pathRole = Qt::UserRole + 1;

QString readManualFile(const QString &path)
{
    QFile file(path);
    return file.open(QIODevice::ReadOnly | QIODevice::Text) ? QString::fromUtf8(file.readAll()) : QString();
}

} // namespace

ManualDialog::ManualDialog(const QString &folder, const QString &fileName, QWidget *parent)
    : QDialog(parent)
    , m_folder(folder)
    , m_search(new FilterField(this))
    , m_chapters(new QListWidget(this))
    , m_nothing(makeSentences(QStringLiteral("manual.nothing"), this))
    , m_page(new ManualPage(this))
{
    setObjectName(QStringLiteral("manual"));
    setWindowTitle(tr("Manual"));
    setAttribute(Qt::WA_DeleteOnClose);
    m_search->setObjectName(QStringLiteral("manual.search"));
    m_search->setAccessibleName(tr("Search the manual"));
    m_search->setPlaceholderText(tr("Search the manual"));
    m_search->showFindShortcut();
    m_chapters->setFrameShape(QFrame::NoFrame);
    m_chapters->setObjectName(QStringLiteral("manual.chapters"));
    m_chapters->setAccessibleName(tr("Chapters"));
    m_page->setObjectName(QStringLiteral("manual.page"));
    m_nothing->setText(tr("No matching chapters."));
    m_nothing->hide();
    readChapters();
    m_chapters->setFixedWidth(std::clamp(m_chapters->sizeHintForColumn(0) + 16, 220, 340));

    auto *const layout = new QGridLayout(this);
    layout->addWidget(m_search, 0, 0);
    layout->addWidget(m_nothing, 1, 0);
    layout->addWidget(m_chapters, 2, 0);
    layout->addWidget(m_page, 0, 1, 3, 1);
    layout->setColumnStretch(1, 1);
    layout->setRowStretch(2, 1);
    resize(QSize(1'040, 680).boundedTo(screen()->availableSize() - QSize(32, 64)));

    auto *const find = new QAction(this);
    find->setShortcut(QKeySequence::Find);
    addAction(find);
    connect(find, &QAction::triggered, this, [this] { m_search->setFocus(Qt::ShortcutFocusReason); });
    connect(m_search, &QLineEdit::textChanged, this, &ManualDialog::search);
    connect(m_search, &FilterField::listRequested, this, [this] { m_chapters->setFocus(); });
    connect(m_search, &FilterField::left, this, &QDialog::reject);
    connect(m_chapters, &QListWidget::currentRowChanged, this, &ManualDialog::showChapter);
    // Queued, because the page must not replace its text while it handles the click.
    connect(m_page, &QTextBrowser::anchorClicked, this, &ManualDialog::followLink, Qt::QueuedConnection);
    turnTo(fileName);
    m_chapters->setCurrentRow(std::max(0, m_chapters->currentRow()));
}

void ManualDialog::readChapters()
{
    static const QRegularExpression link(QStringLiteral(R"(\]\(([\w./-]+)\.md\))"));
    for (auto links = link.globalMatch(readManualFile(m_folder + QLatin1String("/index.md")));
         links.hasNext();) {
        const QString name = QDir::cleanPath(m_folder + u'/' + links.next().captured(1));
        addPage(name + QLatin1String(".md"));
        for (const QFileInfo &file : QDir(name).entryInfoList({QStringLiteral("*.md")}, QDir::Files)) {
            QListWidgetItem *const item = addPage(file.filePath());
            item->setText(QLatin1String("    ") + item->text());
        }
    }
}

QListWidgetItem *ManualDialog::addPage(const QString &path)
{
    const QString markdown = readManualFile(path);
    auto *const item = new QListWidgetItem(markdown.section(u'\n', 0, 0).mid(2), m_chapters);
    item->setData(markdownRole, markdown);
    item->setData(pathRole, path);
    return item;
}

/// A page that the index does not name, such as one on the design, joins the list when a link leads to it.
void ManualDialog::openPage(const QString &path)
{
    m_search->clear();
    const QModelIndexList rows =
        m_chapters->model()->match(m_chapters->model()->index(0, 0), pathRole, path, 1, Qt::MatchExactly);
    if (!rows.isEmpty())
        m_chapters->setCurrentRow(rows.first().row());
    else if (QFile::exists(path))
        m_chapters->setCurrentItem(addPage(path));
}

void ManualDialog::turnTo(const QString &fileName)
{
    openPage(m_folder + u'/' + fileName);
}

void ManualDialog::followLink(const QUrl &link)
{
    if (!link.isRelative()) {
        QDesktopServices::openUrl(link);
        return;
    }
    if (!link.path().isEmpty())
        openPage(m_page->pathOf(link));
    m_page->scrollToHeading(link.fragment());
}

QStringList ManualDialog::words() const
{
    return m_search->text().simplified().split(u' ', Qt::SkipEmptyParts);
}

/// Shows a chapter that has the words in its title, or else the first chapter that has them.
void ManualDialog::search()
{
    static const QRegularExpression unseen(QStringLiteral(R"(!\[.*\]\(.*\)|\]\([^\s)]+\)|[*`])"));
    const QStringList wanted = words();
    const auto hasAll = [&wanted](const QString &text) {
        return std::ranges::all_of(
            wanted, [&](const QString &word) { return text.contains(word, Qt::CaseInsensitive); });
    };
    int best = wanted.isEmpty() ? std::max(0, m_chapters->currentRow()) : -1;
    for (int row = 0; row < m_chapters->count(); ++row) {
        QListWidgetItem *const item = m_chapters->item(row);
        item->setHidden(!hasAll(item->data(markdownRole).toString().remove(unseen)));
        if (!item->isHidden() &&
            (best < 0 || (hasAll(item->text()) && !hasAll(m_chapters->item(best)->text()))))
            best = row;
    }
    m_nothing->setVisible(best < 0);
    if (best != m_chapters->currentRow())
        m_chapters->setCurrentRow(best);
    else
        m_page->mark(wanted);
}

void ManualDialog::showChapter()
{
    const QListWidgetItem *const item = m_chapters->currentItem();
    m_page->setAccessibleName(item ? item->text() : tr("Manual"));
    m_page->showChapter(item ? item->data(markdownRole).toString() : QString(),
                        item ? item->data(pathRole).toString() : QString());
    m_page->mark(words());
}

void ManualDialog::goToNextMatch()
{
    if (words().isEmpty() || m_page->goToNextMark() || m_chapters->currentRow() < 0)
        return;
    int row = m_chapters->currentRow();
    do
        row = (row + 1) % m_chapters->count();
    while (m_chapters->item(row)->isHidden());
    m_chapters->setCurrentRow(row);
    m_page->mark(words());
}

void ManualDialog::keyPressEvent(QKeyEvent *event)
{
    if (event->key() == Qt::Key_Return || event->key() == Qt::Key_Enter ||
        event->matches(QKeySequence::FindNext))
        goToNextMatch();
    else
        QDialog::keyPressEvent(event);
}

} // namespace etcdscope
