// SPDX-License-Identifier: Apache-2.0
#include "ui/keyeditor/conflictsheet.h"

#include "core/edit/keyspace.h"
#include "ui/review/threesides.h"
#include "ui/text/storetext.h"
#include "ui/widgets/flatstyle.h"
#include "ui/workspace/clocktext.h"
#include "ui/workspace/writetarget.h"

#include <QHBoxLayout>
#include <QKeyEvent>
#include <QLabel>
#include <QPushButton>

#include <utility>

namespace etcdscope {

namespace {
constexpr int readingTime =
    300; // milliseconds; a click that comes sooner was meant for what was there before
} // namespace

ConflictSheet::ConflictSheet(const StoreFeatures &features, WriteTarget &target, QWidget *parent)
    : Sheet(target, QStringLiteral("conflict"), Kind::Question, parent)
    , m_features(features)
    , m_sides(new ThreeSides(QStringLiteral("conflictView"), features, this))
    , m_reload(new QPushButton(this))
    , m_resolve(new QPushButton(tr("Resolve Conflicts"), this))
    , m_mergeBoth(new QPushButton(tr("Merge Both Changes"), this))
{
    setObjectName(QStringLiteral("conflictSheet"));
    connect(m_sides, &ThreeSides::compared, this, &ConflictSheet::compared);
    m_reading.setSingleShot(true);
    m_reading.setInterval(readingTime);
    connect(&m_reading, &QTimer::timeout, this, [this] { m_isUnseen = false; });

    backButton().setText(tr("Back to Editor"));
    backButton().setObjectName(QStringLiteral("conflictBack"));
    confirmButton().setObjectName(QStringLiteral("conflictOverwrite"));
    m_reload->setObjectName(QStringLiteral("conflictReload"));
    m_mergeBoth->setObjectName(QStringLiteral("conflictMergeBoth"));
    m_resolve->setObjectName(QStringLiteral("conflictMerge"));
    m_resolve->setToolTip(
        tr("Merges all changes that do not conflict. You edit the rest, with both versions shown above."));
    m_mergeBoth->setToolTip(tr("Merges both changes in the editor. You check the result and save it."));
    setButtonRole(*m_mergeBoth, ButtonRole::Main);
    // In a row of their own: beside the two others they would leave no room for the name of a revision.
    auto *const ways = new QHBoxLayout;
    ways->setSpacing(8);
    ways->addStretch(1);
    for (QPushButton *const button : {m_reload, m_mergeBoth, m_resolve}) {
        button->setAutoDefault(true); // Enter presses it while it has the focus
        ways->addWidget(button);
    }
    add(ways);
    addWide(m_sides); // last, so that a short window scrolls the values and not the choices
    connect(m_reload, &QPushButton::clicked, this, &ConflictSheet::reloadChosen);
    connect(m_resolve, &QPushButton::clicked, this, &ConflictSheet::resolveChosen);
    connect(m_mergeBoth, &QPushButton::clicked, this, [this] { emit mergeChosen(m_sides->merged()); });
}

void ConflictSheet::present(const Draft &mine, const std::optional<Entry> &theirs, const Encoding &encoding)
{
    m_theirRevision = theirs ? theirs->modRevision : 0;
    const QByteArray theirValue = theirs ? theirs->value : QByteArray();
    if (std::exchange(m_theirValue, theirValue) != theirValue) {
        m_reading.stop();
        m_isUnseen = true;
    }
    const QString their = withRevisionTime(positionText(m_features, m_theirRevision),
                                           &target().keys().feed().clock(), m_theirRevision);
    const QString base = positionText(m_features, mine.base.modRevision);
    if (m_armed && theirs)
        nameTheirs();
    else
        disarm();
    if (!theirs)
        title().setText(
            tr("Another client deleted this key after %1. Your edit is kept but not saved.").arg(base));
    else if (mine.base.modRevision == 0)
        title().setText(
            tr("Another client created this key at %1. Your text is kept but not saved.").arg(their));
    else if (theirs->modRevision <= mine.base.modRevision)
        title().setText(tr("This key has another value now, probably from a restored backup. Your edit is "
                           "kept but not saved."));
    else
        title().setText(tr("Another client changed this key from %1 to %2. Your edit is kept but not saved.")
                            .arg(base, their));
    m_reload->setText(theirs ? tr("Accept Theirs") : tr("Accept Deletion"));
    m_reload->setToolTip(tr("Discards your edit. You can undo that."));
    m_resolve->setVisible(theirs.has_value());
    m_mergeBoth->setVisible(false);
    m_sides->present(mine, theirs, encoding);
    check();
}

void ConflictSheet::compared()
{
    m_mergeBoth->setVisible(m_sides->isWhole());
    setButtonRole(*m_resolve, m_sides->isWhole() ? ButtonRole::Ordinary : ButtonRole::Main);
    if (m_armed && m_isUnseen)
        m_reading.start();
    else
        m_isUnseen = false;
}

void ConflictSheet::focusFirst()
{
    backButton().setFocus();
}

void ConflictSheet::confirm()
{
    // Creating again destroys nothing, so it needs no second click.
    if (m_theirRevision == 0 || (m_armed && !m_isUnseen)) {
        disarm();
        emit overwriteChosen();
        return;
    }
    m_armed = true;
    nameTheirs();
}

void ConflictSheet::nameTheirs()
{
    confirmButton().setText(
        tr("Click Again to Overwrite %1", "revision 812").arg(positionText(m_features, m_theirRevision)));
    setButtonRole(confirmButton(), ButtonRole::Danger);
}

void ConflictSheet::disarm()
{
    m_armed = false;
    confirmButton().setText(m_theirRevision == 0 ? tr("Recreate") : tr("Overwrite Theirs…"));
    setButtonRole(confirmButton(), m_theirRevision == 0 ? ButtonRole::Main : ButtonRole::Ordinary);
}

/// Tab and two spaces may be the indentation of a line that the user types on, so overwriting takes Enter.
bool ConflictSheet::eventFilter(QObject *watched, QEvent *event)
{
    const bool isSpace =
        event->type() == QEvent::KeyPress && static_cast<QKeyEvent *>(event)->key() == Qt::Key_Space;
    return (isSpace && watched == &confirmButton() && m_theirRevision != 0) ||
           Sheet::eventFilter(watched, event);
}

void ConflictSheet::hideEvent(QHideEvent *event)
{
    disarm();
    QWidget::hideEvent(event);
}

} // namespace etcdscope
