// SPDX-License-Identifier: Apache-2.0
#include "ui/connections/form/generalgroup.h"

#include "core/connections/profiles/production.h"
#include "ui/connections/environmentchip.h"
#include "ui/text/connections/profiletext.h"
#include "ui/widgets/layout/layouts.h"
#include "ui/workspace/environmentlook.h"

#include <QBoxLayout>
#include <QCheckBox>
#include <QColorDialog>
#include <QComboBox>
#include <QLabel>
#include <QLineEdit>
#include <QMenu>
#include <QPainter>
#include <QToolButton>

#include <array>
#include <utility>

namespace etcdscope {

namespace {

QIcon swatch(const QColor &colour, const QWidget &widget)
{
    const int side = 16;
    QPixmap pixmap(QSize(side, side) * widget.devicePixelRatioF());
    pixmap.setDevicePixelRatio(widget.devicePixelRatioF());
    pixmap.fill(Qt::transparent);
    QPainter painter(&pixmap);
    painter.setRenderHint(QPainter::Antialiasing);
    painter.setPen(widget.palette().color(QPalette::Mid));
    if (colour.isValid())
        painter.setBrush(colour);
    painter.drawRoundedRect(QRectF(1.5, 1.5, side - 3, side - 3), 3, 3);
    return QIcon(pixmap);
}

} // namespace

GeneralGroup::GeneralGroup(const QList<QStringList> &folders, bool isNew, QWidget *parent)
    : FormGroup(tr("Start Page"), parent)
    , m_isNew(isNew)
    , m_name(named(new QLineEdit(this), "form.name", tr("Name")))
    , m_folder(named(new QComboBox(this), "form.folder", tr("Folder")))
    , m_kind(named(new QComboBox(this), "form.environment", tr("Environment")))
    , m_label(named(new QLineEdit(this), "form.label", tr("Label")))
    , m_colourButton(named(new QToolButton(this), "form.colour", tr("Color")))
    , m_chip(new EnvironmentChip(this))
    , m_readOnly(named(new QCheckBox(tr("Open &read-only"), this), "form.readOnly", tr("Open read-only")))
    , m_autoOpen(named(new QCheckBox(tr("Open at startup"), this), "form.autoOpen", tr("Open at startup")))
    , m_keepWork(named(new QCheckBox(tr("Keep unsaved edits, change history and key cache"), this),
                       "form.keepWork", tr("Keep unsaved edits, change history and key cache")))
    , m_localData(new QWidget(this))
    , m_keepSecrets(named(new QCheckBox(tr("Include secret values"), this), "form.keepSecrets",
                          tr("Include secret values")))
    , m_keepHistory(named(new QCheckBox(tr("Keep only the encrypted change history"), this),
                          "form.keepHistory", tr("Keep only the encrypted change history")))
    , m_keepVisits(named(new QCheckBox(tr("Remember the time and revision of visits"), this),
                         "form.keepVisits", tr("Remember the time and revision of visits")))
{
    m_folder->setEditable(true);
    m_folder->setInsertPolicy(QComboBox::NoInsert);
    m_folder->addItem(QString());
    for (const QStringList &folder : folders)
        m_folder->addItem(folderText(folder));
    m_folder->lineEdit()->setObjectName(QStringLiteral("form.folder.text"));
    m_folder->lineEdit()->setAccessibleName(tr("Folder"));
    m_folder->lineEdit()->setPlaceholderText(tr("None. Use “/” for subfolders."));
    using Kind = Environment::Kind;
    for (const Kind kind : {Kind::Unspecified, Kind::Development, Kind::Test, Kind::Production, Kind::Own})
        m_kind->addItem(environmentKindName(kind), int(kind));
    m_colourButton->setPopupMode(QToolButton::InstantPopup);
    m_colourButton->setToolButtonStyle(Qt::ToolButtonTextBesideIcon);
    m_colourButton->setFocusPolicy(Qt::StrongFocus);
    m_colourButton->setText(tr("Color"));
    buildColours();
    setFieldHint(*m_keepHistory, tr("The history is kept only if a keychain can encrypt it."));
    setFieldHint(
        *m_keepWork,
        tr("Edits survive a restart, and the tree opens faster. The files hold key names and some values, "
           "and only you can read them. Favorites and format choices are always saved."));

    setFieldHint(*m_keepSecrets,
                 tr("When off, Kubernetes Secrets are never stored, and other secrets only in "
                    "encrypted files, which need a keychain."));
    m_keepSecrets->setEnabled(false);

    auto *environmentRow = new QHBoxLayout;
    environmentRow->setSpacing(8);
    environmentRow->addWidget(m_label, 1);
    environmentRow->addWidget(m_colourButton);
    environmentRow->addWidget(m_chip);
    auto *layout = new FormLayout(this);
    layout->addRow(tr("Folder:"), m_folder);
    auto *labelTitle = new QLabel(tr("Label:"), this);
    labelTitle->setBuddy(m_label);
    layout->addRow(labelTitle, environmentRow);
    layout->addRow(QString(), m_autoOpen);
    QVBoxLayout *const kept = newColumn(m_localData, 8);
    for (QCheckBox *const box : {m_keepWork, m_keepSecrets, m_keepHistory, m_keepVisits})
        kept->addWidget(box);

    connect(m_keepWork, &QCheckBox::toggled, m_keepHistory, &QWidget::setDisabled);
    connect(m_keepVisits, &QCheckBox::clicked, this, &FormGroup::changed);
    connect(m_keepWork, &QCheckBox::toggled, m_keepSecrets, &QWidget::setEnabled);
    connect(m_keepSecrets, &QCheckBox::clicked, this, &FormGroup::changed);
    connect(m_name, &QLineEdit::textEdited, this, &FormGroup::changed);
    connect(m_folder, &QComboBox::editTextChanged, this, &FormGroup::changed);
    connect(m_kind, &QComboBox::activated, this, &GeneralGroup::environmentChosen);
    connect(m_label, &QLineEdit::textEdited, this, [this] {
        updateEnvironment();
        emit changed();
    });
    connect(m_autoOpen, &QCheckBox::clicked, this, &FormGroup::changed);
    connect(m_readOnly, &QCheckBox::clicked, this, [this] {
        m_readOnlyChosen = true;
        emit changed();
    });
    for (const QCheckBox *box : {m_keepWork, m_keepHistory}) {
        connect(box, &QCheckBox::clicked, this, [this] {
            m_keepWorkChosen = true;
            emit changed();
        });
    }
}

void GeneralGroup::present(const Profile &profile)
{
    const QSignalBlocker quiet(this);
    m_name->setText(profile.name);
    m_folder->setEditText(folderText(profile.folder));
    m_kind->setCurrentIndex(m_kind->findData(int(profile.environment.kind)));
    m_label->setText(profile.environment.label);
    m_colour = profile.environment.colour;
    m_presented = profile;
    m_readOnly->setChecked(profile.readOnly);
    m_autoOpen->setChecked(profile.autoOpen);
    m_keepWork->setChecked(profile.keepWork);
    m_keepSecrets->setChecked(profile.keepSecrets);
    m_keepHistory->setChecked(profile.keepHistory);
    m_keepVisits->setChecked(profile.keepVisits);
    updateEnvironment();
}

void GeneralGroup::apply(Profile &profile) const
{
    profile.name = m_name->text().trimmed();
    profile.folder = folderFromText(m_folder->currentText());
    profile.environment = environment();
    profile.readOnly = m_readOnly->isChecked();
    profile.autoOpen = m_autoOpen->isChecked();
    profile.keepWork = m_keepWork->isChecked();
    profile.keepSecrets = m_keepSecrets->isChecked();
    profile.keepHistory = m_keepHistory->isChecked();
    profile.keepVisits = m_keepVisits->isChecked();
}

void GeneralGroup::focusFirst()
{
    m_folder->setFocus();
}

void GeneralGroup::focusName()
{
    m_name->setFocus();
}

void GeneralGroup::addNameTo(FormLayout &layout)
{
    auto *const nameLabel = new QLabel(tr("&Name:"), this);
    nameLabel->setBuddy(m_name);
    auto *const kindLabel = new QLabel(tr("&Environment:"), this);
    kindLabel->setBuddy(m_kind);
    auto *const row = new QHBoxLayout;
    row->setSpacing(8);
    row->addWidget(m_name, 1);
    row->addWidget(kindLabel);
    row->addWidget(m_kind);
    layout.addRow(nameLabel, row);
}

void GeneralGroup::addReadOnlyTo(FormLayout &layout)
{
    layout.addRow(QString(), m_readOnly);
}

void GeneralGroup::setNamePlaceholder(const QString &text)
{
    m_name->setPlaceholderText(text);
}

Environment GeneralGroup::environment() const
{
    return {.kind = Environment::Kind(m_kind->currentData().toInt()),
            .label = m_label->text().trimmed(),
            .colour = m_colour};
}

void GeneralGroup::environmentChosen()
{
    const bool production = environment().isProduction();
    Profile usual = m_isNew ? Profile() : m_presented;
    if (production && !usual.environment.isProduction()) {
        makeProduction(usual);
        usual.readOnly = true;
    }
    if (!m_keepWorkChosen) {
        m_keepWork->setChecked(usual.keepWork);
        m_keepHistory->setChecked(usual.keepHistory);
    }
    if (!m_readOnlyChosen)
        m_readOnly->setChecked(usual.readOnly);
    updateEnvironment();
    emit changed();
}

void GeneralGroup::chooseColour(const QString &colour)
{
    m_colour = colour;
    updateEnvironment();
    emit changed();
}

void GeneralGroup::buildColours()
{
    auto *menu = new QMenu(this);
    menu->addAction(tr("&Default"), this, [this] { chooseColour({}); });
    const std::array<std::pair<QString, const char *>, 8> colours{{{tr("&Red"), "#d1332e"},
                                                                   {tr("&Orange"), "#d9822b"},
                                                                   {tr("&Yellow"), "#c9a800"},
                                                                   {tr("&Green"), "#3b9a57"},
                                                                   {tr("&Teal"), "#1f8a8a"},
                                                                   {tr("&Blue"), "#2f7fc1"},
                                                                   {tr("&Violet"), "#8a5cc2"},
                                                                   {tr("Gr&ay"), "#777777"}}};
    for (const auto &[name, colour] : colours) {
        const QString value = QLatin1String(colour);
        menu->addAction(swatch(QColor(value), *this), name, this, [this, value] { chooseColour(value); });
    }
    menu->addSeparator();
    menu->addAction(tr("&Custom…"), this, [this] {
        auto *dialog = new QColorDialog(environmentColour(environment()), this);
        dialog->setAttribute(Qt::WA_DeleteOnClose);
        connect(dialog, &QColorDialog::colorSelected, this,
                [this](const QColor &colour) { chooseColour(colour.name()); });
        dialog->open();
    });
    m_colourButton->setMenu(menu);
}

void GeneralGroup::updateEnvironment()
{
    const Environment now = environment();
    m_label->setPlaceholderText(
        now.kind == Environment::Kind::Unspecified ? tr("None") : environmentLabel({now.kind, {}, {}}));
    m_colourButton->setIcon(swatch(environmentColour(now), *this));
    m_chip->setEnvironment(now);
}

} // namespace etcdscope
