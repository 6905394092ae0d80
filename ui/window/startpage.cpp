// SPDX-License-Identifier: Apache-2.0
#include "ui/window/startpage.h"

#include "core/net/endpointcandidates.h"
#include "ui/widgets/flatstyle.h"
#include "ui/widgets/glyphs.h"
#include "ui/widgets/messagebar.h"
#include "ui/widgets/palette.h"
#include "ui/widgets/plaintext.h"

#include <QBoxLayout>
#include <QEvent>
#include <QGridLayout>
#include <QLabel>
#include <QLineEdit>
#include <QProgressBar>
#include <QPushButton>

#include <utility>

namespace etcdscope {

namespace {

QLabel *text(const QString &words, QWidget *parent)
{
    auto *label = plainLabel(words, parent);
    label->setWordWrap(true);
    return label;
}

QLabel *heading(const QString &words, double scale, QWidget *parent)
{
    QLabel *label = text(words, parent);
    QFont font = label->font();
    font.setPointSizeF(font.pointSizeF() * scale);
    font.setBold(true);
    label->setFont(font);
    return label;
}

/// A label and buttons that never widen the window. Later buttons are hidden while there is no room for them.
class RecentRow final : public QWidget
{
public:
    explicit RecentRow(QWidget *parent)
        : QWidget(parent)
    {
        setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Preferred);
    }

private:
    bool event(QEvent *event) override
    {
        const bool mayDiffer = event->type() == QEvent::Resize || event->type() == QEvent::LayoutRequest;
        for (int i = 0, needed = 0; mayDiffer && i < layout()->count(); ++i) {
            if (QWidget *const part = layout()->itemAt(i)->widget()) {
                needed += part->sizeHint().width() + layout()->spacing();
                part->setVisible(i < 2 || needed <= width());
            }
        }
        return QWidget::event(event);
    }
};

} // namespace

StartPage::StartPage(QWidget *parent)
    : QWidget(parent)
    , m_field(new QLineEdit(this))
    , m_open(new QPushButton(tr("&Open"), this))
    , m_hint(text({}, this))
    , m_recent(new RecentRow(this))
    , m_playground(new QPushButton(glyphIcon(Glyph::Playground), tr("Try the &Playground"), this))
    , m_cancel(new QPushButton(tr("&Cancel"), this))
    , m_progress(new QProgressBar(this))
    , m_problem(new MessageBar(this))
    , m_hero(new QWidget(this))
    , m_column(new QWidget(this))
    , m_parts(new QBoxLayout(QBoxLayout::TopToBottom))
    , m_layout(new QGridLayout(this))
{
    setObjectName(QStringLiteral("start"));
    m_field->setObjectName(QStringLiteral("start.endpoint"));
    m_field->setAccessibleName(tr("Endpoint"));
    m_field->setAccessibleDescription(tr("Client address of an etcd member. Separate several with commas."));
    m_field->setPlaceholderText(QStringLiteral("127.0.0.1:2379"));
    m_field->setFont(monospaceFont());
    m_field->setClearButtonEnabled(true);
    m_open->setObjectName(QStringLiteral("start.open"));
    setButtonRole(*m_open, ButtonRole::Main);
    m_open->setAccessibleName(tr("Open"));
    m_hint->setObjectName(QStringLiteral("start.hint"));
    m_playground->setObjectName(QStringLiteral("start.playground"));
    m_playground->setAccessibleName(tr("Try the Playground"));
    m_playground->setIconSize(QSize(20, 20));
    m_playground->setMinimumHeight(fontMetrics().height() * 2 + 4); // the first step of a new user
    m_cancel->setObjectName(QStringLiteral("start.cancel"));
    m_cancel->setAccessibleName(tr("Cancel"));
    m_cancel->setAccessibleDescription(tr("Stops the playground from starting"));
    m_progress->setObjectName(QStringLiteral("start.progress"));
    m_progress->setAccessibleName(tr("Starting the playground"));
    m_progress->setRange(0, 0);
    m_progress->setTextVisible(false);

    auto *hero = new QVBoxLayout(m_hero);
    hero->setContentsMargins(0, 0, 0, 16);
    hero->setSpacing(8);
    hero->addWidget(heading(QStringLiteral("Etcdscope"), 1.8, m_hero));
    hero->addWidget(text(tr("Browse, watch and edit the keys of an etcd cluster."), m_hero));
    m_parts->setSpacing(24);
    m_parts->addWidget(buildQuickOpen(), 3);
    m_parts->addWidget(buildPlayground(), 2);
    m_parts->addWidget(buildSnapshot(), 2);
    auto *column = new QVBoxLayout(m_column);
    column->setContentsMargins(0, 0, 0, 0);
    column->setSpacing(8);
    column->addWidget(m_hero);
    column->addWidget(m_problem);
    column->addLayout(m_parts);
    m_column->setMaximumWidth(fontMetrics().averageCharWidth() * 84);
    m_layout->setContentsMargins(24, 24, 24, 24);
    m_layout->addWidget(m_column, 1, 1);
    m_layout->setRowStretch(0, 2);
    m_layout->setRowStretch(2, 3);
    m_layout->setColumnStretch(0, 1);
    m_layout->setColumnStretch(1, 4);
    m_layout->setColumnStretch(2, 1);
    setTabOrder(m_field, m_open);
    setTabOrder(m_open, m_playground);
    setTabOrder(m_playground, m_cancel);
    setTabOrder(m_cancel, m_snapshot);
    setTabOrder(m_snapshot, m_snapshotCancel);

    connect(m_field, &QLineEdit::textChanged, this, &StartPage::validate);
    connect(m_field, &QLineEdit::returnPressed, this, &StartPage::submit);
    connect(m_open, &QPushButton::clicked, this, &StartPage::submit);
    connect(m_playground, &QPushButton::clicked, this, &StartPage::playgroundRequested);
    connect(m_cancel, &QPushButton::clicked, this, &StartPage::playgroundCancelled);
    setPlaygroundStarting(false);
    setSnapshotReading({});
    validate({});
}

QWidget *StartPage::buildQuickOpen()
{
    auto *part = new QWidget(m_column);
    QLabel *label = heading(tr("Open a cluster"), 1.15, part);
    label->setBuddy(m_field);
    auto *row = new QHBoxLayout;
    row->setSpacing(8);
    row->addWidget(m_field, 1);
    row->addWidget(m_open);
    auto *layout = new QVBoxLayout(part);
    layout->setContentsMargins(0, 0, 0, 0);
    layout->setSpacing(8);
    layout->addWidget(label);
    layout->addLayout(row);
    layout->addWidget(m_hint);
    layout->addWidget(m_recent);
    layout->addStretch(1);
    m_recent->setObjectName(QStringLiteral("start.recent"));
    auto *recent = new QHBoxLayout(m_recent);
    recent->setContentsMargins(0, 0, 0, 0);
    recent->setSpacing(4);
    m_recent->hide();
    return part;
}

QWidget *StartPage::buildPlayground()
{
    auto *part = new QWidget(m_column);
    QLabel *explanation = text(tr("Starts a local etcd with sample data. Closing its tab deletes it."), part);
    m_playground->setToolTip(plainToolTip(explanation->text()));
    auto *row = new QHBoxLayout;
    row->setSpacing(8);
    row->addWidget(m_playground);
    row->addWidget(m_progress, 1);
    row->addWidget(m_cancel);
    row->addStretch();
    auto *layout = new QVBoxLayout(part);
    layout->setContentsMargins(0, 0, 0, 0);
    layout->setSpacing(8);
    layout->addWidget(heading(tr("Try it out"), 1.15, part));
    layout->addWidget(explanation);
    layout->addLayout(row);
    layout->addStretch(1);
    return part;
}

QWidget *StartPage::buildSnapshot()
{
    auto *part = new QWidget(m_column);
    m_snapshotNote = text({}, part);
    m_snapshotNote->setObjectName(QStringLiteral("start.snapshotNote"));
    m_snapshot = new QPushButton(tr("Open Snapshot…"), part);
    m_snapshot->setObjectName(QStringLiteral("start.snapshot"));
    m_snapshot->setAccessibleName(tr("Open Snapshot…"));
    m_snapshot->setMinimumHeight(m_playground->minimumHeight());
    m_snapshotProgress = new QProgressBar(part);
    m_snapshotProgress->setObjectName(QStringLiteral("start.snapshotProgress"));
    m_snapshotProgress->setAccessibleName(tr("Reading the snapshot"));
    m_snapshotProgress->setTextVisible(false);
    m_snapshotCancel = new QPushButton(tr("Cancel"), part);
    m_snapshotCancel->setObjectName(QStringLiteral("start.snapshotCancel"));
    m_snapshotCancel->setAccessibleName(tr("Cancel"));
    m_snapshotCancel->setAccessibleDescription(tr("Stops reading the snapshot"));
    connect(m_snapshot, &QPushButton::clicked, this, &StartPage::fileRequested);
    connect(m_snapshotCancel, &QPushButton::clicked, this, &StartPage::snapshotCancelled);

    auto *row = new QHBoxLayout;
    row->setSpacing(8);
    row->addWidget(m_snapshot);
    row->addWidget(m_snapshotProgress, 1);
    row->addWidget(m_snapshotCancel);
    row->addStretch();
    auto *layout = new QVBoxLayout(part);
    layout->setContentsMargins(0, 0, 0, 0);
    layout->setSpacing(8);
    layout->addWidget(heading(tr("Look into a backup"), 1.15, part));
    layout->addWidget(m_snapshotNote);
    layout->addLayout(row);
    layout->addStretch(1);
    return part;
}

void StartPage::setConnections(QWidget *connections, std::function<bool()> focusFirst)
{
    m_focusConnections = std::move(focusFirst);
    m_hero->hide();
    m_parts->setDirection(QBoxLayout::LeftToRight);
    m_column->setMaximumWidth(QWIDGETSIZE_MAX);
    setButtonRole(*m_open, ButtonRole::Ordinary); // to open a connection is what one comes for
    auto *line = new QWidget(this);
    line->setAutoFillBackground(true);
    line->setBackgroundRole(QPalette::Midlight);
    line->setFixedHeight(1);
    m_layout->setContentsMargins(0, 0, 0, 0);
    m_layout->setVerticalSpacing(0);
    m_layout->removeWidget(m_column);
    m_column->layout()->setContentsMargins(16, 12, 16, 12);
    m_layout->addWidget(connections, 0, 0, 1, 3);
    m_layout->addWidget(line, 1, 0, 1, 3);
    m_layout->addWidget(m_column, 2, 0, 1, 3);
    m_layout->setRowStretch(0, 1);
    m_layout->setRowStretch(2, 0);
}

void StartPage::setRecent(const QStringList &addresses)
{
    auto *row = static_cast<QHBoxLayout *>(m_recent->layout());
    while (QLayoutItem *former = row->takeAt(0)) {
        if (former->widget())
            former->widget()->deleteLater(); // perhaps the one that was clicked
        delete former;
    }
    row->addWidget(plainLabel(tr("Recent:"), m_recent));
    QWidget *before = m_open;
    for (const QString &address : addresses) {
        const QString shown = fontMetrics().elidedText(address, Qt::ElideMiddle, 260);
        auto *button = new QPushButton(QString(shown).replace(u'&', QLatin1String("&&")), m_recent);
        button->setObjectName(QStringLiteral("start.recentAddress"));
        button->setToolTip(plainToolTip(address));
        setButtonRole(*button, ButtonRole::Link);
        connect(button, &QPushButton::clicked, this, [this, address] { openAddress(address); });
        row->addWidget(button);
        setTabOrder(before, button);
        before = button;
    }
    row->addStretch(1);
    m_recent->setVisible(!addresses.isEmpty());
}

void StartPage::focusFirst()
{
    if (!m_focusConnections || !m_focusConnections())
        m_field->setFocus();
}

void StartPage::setPlaygroundStarting(bool starting)
{
    if (starting)
        m_problem->dismiss();
    m_playground->setEnabled(!starting);
    m_progress->setVisible(starting);
    m_cancel->setVisible(starting);
}

void StartPage::setSnapshotReading(const QString &name, double share)
{
    const bool isReading = !name.isEmpty();
    const bool begins = isReading && m_snapshotCancel->isHidden();
    const bool hadFocus = m_snapshotCancel->hasFocus();
    m_snapshotNote->setText(isReading
                                ? tr("Reading %1…").arg(fontMetrics().elidedText(name, Qt::ElideMiddle, 160))
                                : tr("Shows the keys of a snapshot file. It needs no server."));
    m_snapshotProgress->setValue(int(share * m_snapshotProgress->maximum()));
    m_snapshotProgress->setVisible(isReading);
    m_snapshotCancel->setVisible(isReading);
    m_snapshot->setVisible(!isReading);
    if (begins) {
        m_problem->dismiss();
        m_snapshotCancel->setFocus();
    } else if (hadFocus && !isReading) {
        m_snapshot->setFocus();
    }
}

void StartPage::showProblem(const QString &text, const QString &details)
{
    m_problem->showMessage(MessageBar::Severity::Error, text, details);
}

void StartPage::changeEvent(QEvent *event)
{
    if (event->type() == QEvent::PaletteChange)
        validate(m_field->text());
    QWidget::changeEvent(event);
}

void StartPage::submit()
{
    const QString typed = m_field->text().trimmed();
    openAddress(typed.isEmpty() ? m_field->placeholderText() : typed);
}

void StartPage::openAddress(const QString &typed)
{
    m_problem->dismiss();
    const QStringList texts{typed};
    auto endpoints = EndpointSet::parse(texts);
    if (!endpoints)
        validate(typed);
    else
        emit openRequested(*endpoints, olderEndpoints(texts));
}

void StartPage::validate(const QString &typed)
{
    const QString usual = tr("Host, host:port or URL. Separate several members with commas.");
    const auto endpoints = typed.trimmed().isEmpty() ? Result<EndpointSet>(EndpointSet())
                                                     : EndpointSet::parse({typed.trimmed()});
    m_open->setEnabled(endpoints.ok());
    m_hint->setText(endpoints ? usual : tr("This address is not valid: %1").arg(endpoints.error().detail));
    QPalette colours = palette();
    colours.setColor(QPalette::WindowText,
                     toneText(palette(), endpoints ? Tone::Muted : Tone::Error, QPalette::Window));
    m_hint->setPalette(colours);
}

} // namespace etcdscope
