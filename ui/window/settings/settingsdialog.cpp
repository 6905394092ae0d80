// SPDX-License-Identifier: Apache-2.0
#include "ui/window/settings/settingsdialog.h"

#include "core/base/printable.h"
#include "ui/connections/form/formgroup.h"
#include "ui/text/format.h"
#include "ui/widgets/accessibility/taborder.h"
#include "ui/widgets/layout/framerow.h"
#include "ui/widgets/plaintext.h"
#include "ui/widgets/style/flatstyle.h"
#include "ui/widgets/style/palette.h"
#include "ui/workspace/actionregistry.h"
#include "ui/workspace/sheets/question.h"

#include <QAction>
#include <QBoxLayout>
#include <QCheckBox>
#include <QComboBox>
#include <QDesktopServices>
#include <QDialogButtonBox>
#include <QDir>
#include <QFontDatabase>
#include <QLineEdit>
#include <QPushButton>
#include <QScreen>
#include <QScrollArea>
#include <QSpinBox>

#include <algorithm>
#include <utility>

namespace etcdscope {

namespace {

void chooseData(QComboBox &box, const QVariant &data)
{
    box.setCurrentIndex(std::max(0, box.findData(data)));
}

QCheckBox *checkBox(const QString &text, const char *name, QWidget *parent)
{
    return named(new QCheckBox(text, parent), name, text);
}

} // namespace

SettingsDialog::SettingsDialog(const ProgramSettings &saved, const ProgramSettings &running,
                               MenuSettings menu, QWidget *parent)
    : QDialog(parent)
    , m_running(running)
    , m_menu(std::move(menu))
    , m_language(named(new QComboBox(this), "settings.language", tr("Language")))
    , m_theme(named(new QComboBox(this), "settings.theme", tr("Theme")))
    , m_scale(named(new QComboBox(this), "settings.scale", tr("UI scale")))
    , m_font(named(new QComboBox(this), "settings.font", tr("Editor font")))
    , m_fontSize(named(new QSpinBox(this), "settings.fontSize", tr("Font size")))
    , m_sample(new QLabel(QStringLiteral("/config/limits.json  {\"max\": 1080}"), this))
    , m_startNote(new FieldNote(m_language))
    , m_separator(named(new QLineEdit(this), "settings.separator", tr("Separator")))
    , m_separatorNote(new FieldNote(m_separator))
    , m_proxy(named(new QComboBox(this), "settings.proxy", tr("Proxy")))
    , m_host(named(new QLineEdit(this), "settings.proxyHost", tr("Host")))
    , m_port(named(new QSpinBox(this), "settings.proxyPort", tr("Port")))
    , m_proxyNote(new FieldNote(m_proxy))
    , m_shell(named(new QComboBox(this), "settings.shell", tr("Shell for copied commands")))
    , m_editor(named(new QLineEdit(this), "settings.editor", tr("External editor")))
    , m_restores(checkBox(tr("&Restore tabs at startup"), "settings.restores", this))
    , m_keepWork(checkBox(tr("&Keep edits, change history and key cache"), "settings.keepWork", this))
    , m_delete(new QPushButton(tr("Clear Local &Data…"), this))
    , m_kept(new FieldNote(m_delete))
    , m_apps(
          named(new QPushButton(tr("Open Folder"), this), "settings.apps", tr("Open app definitions folder")))
    , m_appsNote(new FieldNote(m_apps))
{
    setObjectName(QStringLiteral("settings"));
    setWindowTitle(tr("Settings"));
    setAttribute(Qt::WA_DeleteOnClose);

    auto *const page = new QWidget(this);
    auto *const form = new FormLayout(page);
    addLooks(*form, saved);
    addConnections(*form, saved);
    addDisk(*form, saved);
    page->setMinimumHeight(1); // the form would ask for the height that it has at its least width
    QScrollArea *const scroll = inScrollArea(page, this);

    auto *const buttons = new QDialogButtonBox(this);
    m_save = buttons->addButton(tr("Save"), QDialogButtonBox::AcceptRole);
    m_save->setObjectName(QStringLiteral("settings.save"));
    m_save->setDefault(true);
    setButtonRole(*m_save, ButtonRole::Main);
    buttons->addButton(tr("Cancel"), QDialogButtonBox::RejectRole)
        ->setObjectName(QStringLiteral("settings.cancel"));
    connect(buttons, &QDialogButtonBox::accepted, this, &SettingsDialog::save);
    connect(buttons, &QDialogButtonBox::rejected, this, &QDialog::reject);
    auto *const footer = new QHBoxLayout;
    footer->addWidget(m_startNote, 1);
    footer->addWidget(buttons);
    auto *const layout = new QVBoxLayout(this);
    layout->addWidget(scroll, 1);
    layout->addWidget(newLine(this));
    layout->addLayout(footer);
    orderTabsByLayout(*this);

    for (const QComboBox *box : {m_language, m_scale, m_font, m_proxy})
        connect(box, &QComboBox::currentIndexChanged, this, &SettingsDialog::check);
    for (const QSpinBox *field : {m_fontSize, m_port})
        connect(field, &QSpinBox::valueChanged, this, &SettingsDialog::check);
    for (const QLineEdit *field : {m_separator, m_host})
        connect(field, &QLineEdit::textChanged, this, &SettingsDialog::check);
    check();
    m_language->setFocus();
    const int margins = 48;
    const int width = std::max(760, page->minimumSizeHint().width() + margins);
    const int laterNotes = 3 * fontMetrics().lineSpacing(); // what is kept on disk is still being measured
    const int height =
        page->heightForWidth(width - margins) + laterNotes + buttons->sizeHint().height() + margins;
    resize(QSize(width, height).boundedTo(screen()->availableSize() - QSize(32, 48)));
}

void SettingsDialog::addHeading(FormLayout &form, const QString &text)
{
    QLabel *const heading = plainLabel(text, this);
    makeBold(heading);
    heading->setContentsMargins(0, form.count() > 0 ? 8 : 0, 0, 0);
    form.addRow(heading, new QHBoxLayout);
}

void SettingsDialog::addLooks(FormLayout &form, const ProgramSettings &settings)
{
    m_language->addItem(tr("System default"), QString());
    // Each language has its own name, so that its speakers find it.
    m_language->addItem(QStringLiteral("English"), QStringLiteral("en"));
    m_language->addItem(QStringLiteral("Deutsch"), QStringLiteral("de"));
    m_language->addItem(QStringLiteral("简体中文"), QStringLiteral("zh_CN"));
    chooseData(*m_language, settings.language);
    for (const QAction *theme : m_menu.themes) {
        m_theme->addItem(ActionRegistry::plainTextOf(theme));
        if (theme->isChecked())
            m_theme->setCurrentIndex(m_theme->count() - 1);
    }
    m_scale->addItem(tr("System default"), 100);
    for (const int scale : {125, 150, 175, 200})
        m_scale->addItem(tr("%1 %", "per cent").arg(scale), scale);
    chooseData(*m_scale, settings.scale);

    m_font->addItem(tr("System default"), QString());
    for (const QString &family : QFontDatabase::families()) {
        if (QFontDatabase::isFixedPitch(family) && !QFontDatabase::isPrivateFamily(family))
            m_font->addItem(family, family);
    }
    chooseData(*m_font, settings.fontFamily);
    m_fontSize->setRange(ProgramSettings::leastFontSize, ProgramSettings::mostFontSize);
    m_fontSize->setSuffix(tr(" pt"));
    m_fontSize->setValue(monospaceFont({}, settings.fontSize).pointSize());
    m_sample->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Preferred);

    addHeading(form, tr("Appearance"));
    form.addRow(tr("&Language:"), m_language);
    form.addRow(tr("&Theme:"), m_theme);
    form.addRow(tr("UI scal&e:"), m_scale);
    auto *const fontRow = new QHBoxLayout;
    fontRow->setSpacing(8);
    fontRow->addWidget(m_font, 1);
    fontRow->addWidget(m_fontSize);
    auto *const label = new QLabel(tr("Editor &font:"), this);
    label->setBuddy(m_font);
    form.addRow(label, fontRow);
    form.addRow(QString(), m_sample);
}

void SettingsDialog::addConnections(FormLayout &form, const ProgramSettings &settings)
{
    m_separator->setFont(monospaceFont());
    m_separator->setMaxLength(4); // \xNN
    m_separator->setMaximumWidth(m_separator->fontMetrics().averageCharWidth() * 10);
    m_separator->setText(printable(QByteArray(1, settings.separator)));
    using Kind = ProxySettings::Kind;
    m_proxy->addItem(tr("System settings"), int(Kind::System));
    m_proxy->addItem(tr("None", "no proxy"), int(Kind::None));
    m_proxy->addItem(tr("HTTP"), int(Kind::Http));
    m_proxy->addItem(tr("SOCKS5"), int(Kind::Socks5));
    chooseData(*m_proxy, int(settings.proxy.kind));
    m_host->setPlaceholderText(tr("Host"));
    m_host->setText(settings.proxy.host);
    m_port->setRange(0, 65'535);
    m_port->setSpecialValueText(tr("Port"));
    m_port->setValue(settings.proxy.port);

    addHeading(form, tr("Connections"));
    form.addRow(tr("&Separator:"), m_separator);
    form.addRow(QString(), m_separatorNote);
    auto *const proxyRow = new QHBoxLayout;
    proxyRow->setSpacing(8);
    proxyRow->addWidget(m_proxy);
    proxyRow->addWidget(m_host, 1);
    proxyRow->addWidget(m_port);
    auto *const label = new QLabel(tr("&Proxy:"), this);
    label->setBuddy(m_proxy);
    form.addRow(label, proxyRow);
    form.addRow(QString(), m_proxyNote);
    m_shell->addItem(QStringLiteral("POSIX (sh, bash, zsh)"), int(Shell::Posix));
    m_shell->addItem(QStringLiteral("PowerShell"), int(Shell::PowerShell));
    chooseData(*m_shell, int(settings.shell));
    form.addRow(tr("Shell for copied &commands:"), m_shell);
    m_editor->setText(settings.editor);
    m_editor->setPlaceholderText(tr("System default, or a command such as code"));
    form.addRow(tr("E&xternal editor:"), m_editor);
    m_apps->setAutoDefault(false);
    m_apps->setSizePolicy(QSizePolicy::Fixed, QSizePolicy::Fixed);
    form.addRow(tr("App definitions:"), m_apps);
    form.addRow(QString(), m_appsNote);
}

void SettingsDialog::showAppFolder(const QString &folder)
{
    m_appsNote->explain(tr("Your own YAML files in %1.").arg(QDir::toNativeSeparators(folder)));
    connect(m_apps, &QPushButton::clicked, this, [this, folder] {
        if (!QDir().mkpath(folder) || !QDesktopServices::openUrl(QUrl::fromLocalFile(folder)))
            m_appsNote->warn(tr("%1 could not be opened.").arg(QDir::toNativeSeparators(folder)));
    });
}

void SettingsDialog::addDisk(FormLayout &form, const ProgramSettings &settings)
{
    m_restores->setChecked(m_menu.restoreSessions->isChecked());
    m_keepWork->setChecked(settings.keepWork);
    auto *const keepNote = new FieldNote(m_keepWork);
    keepNote->explain(
        tr("Can also be turned off per connection. When it is off, open tabs stop saving at once."));
    m_delete->setObjectName(QStringLiteral("settings.delete"));
    m_delete->setAutoDefault(false);
    m_delete->setEnabled(false);
    m_delete->setSizePolicy(QSizePolicy::Fixed, QSizePolicy::Fixed);
    connect(m_delete, &QPushButton::clicked, this, &SettingsDialog::confirmDeletion);

    addHeading(form, tr("Local Data"));
    for (QWidget *part : std::initializer_list<QWidget *>{m_restores, m_keepWork, keepNote, m_delete, m_kept})
        form.addRow(QString(), part);
}

void SettingsDialog::showKept(const QString &folder, qint64 bytes)
{
    m_delete->setEnabled(!folder.isEmpty());
    m_kept->explain(bytes > 0 ? tr("Uses %1 in %2. Open tabs keep their edits.", "a size, a folder")
                                    .arg(formatSize(bytes), QDir::toNativeSeparators(folder))
                              : tr("No local data."));
}

ProgramSettings SettingsDialog::chosen() const
{
    const QByteArray separator = fromPrintable(m_separator->text());
    const bool isUsualSize = m_fontSize->value() == monospaceFont({}, 0).pointSize();
    return {.language = m_language->currentData().toString(),
            .scale = m_scale->currentData().toInt(),
            .fontFamily = m_font->currentData().toString(),
            .fontSize = isUsualSize ? 0 : m_fontSize->value(),
            .separator = separator.size() == 1 ? separator.front() : '/',
            .proxy = {.kind = ProxySettings::Kind(m_proxy->currentData().toInt()),
                      .host = m_host->text().trimmed(),
                      .port = m_port->value(),
                      .user = {}},
            .keepWork = m_keepWork->isChecked(),
            .shell = Shell(m_shell->currentData().toInt()),
            .editor = m_editor->text().trimmed()};
}

void SettingsDialog::check()
{
    const ProgramSettings settings = chosen();
    m_sample->setFont(monospaceFont(settings.fontFamily, settings.fontSize));
    m_startNote->warn(settings.needsNewStart(m_running)
                          ? tr("Language, scale and font apply after a restart.")
                          : QString());

    const bool isOneByte = fromPrintable(m_separator->text()).size() == 1;
    if (isOneByte)
        m_separatorNote->explain(tr("Separates folders in keys. A saved connection has its own separator."));
    else
        m_separatorNote->complain(tr("The separator must be one byte, such as / or :"));

    const bool hasAddress = settings.proxy.kind >= ProxySettings::Kind::Http;
    m_host->setEnabled(hasAddress);
    m_port->setEnabled(hasAddress);
    // The address is saved in a file, so "user:password@host" must not pass.
    const bool isProxyWhole = !hasAddress || (!settings.proxy.host.isEmpty() && settings.proxy.port > 0);
    const bool hasLogin = settings.proxy.host.contains(u'@');
    if (hasLogin)
        m_proxyNote->complain(
            tr("Enter only the host. A proxy that needs a password is set in the connection."));
    else if (!isProxyWhole)
        m_proxyNote->complain(tr("Enter a host and port for the proxy."));
    else
        m_proxyNote->explain(tr("Default for TLS connections without their own proxy. Plain HTTP and local "
                                "addresses bypass it."));
    m_save->setEnabled(isOneByte && isProxyWhole && !hasLogin);
}

void SettingsDialog::save()
{
    if (QAction *const theme = m_menu.themes.value(m_theme->currentIndex()); theme && !theme->isChecked())
        theme->trigger();
    m_menu.restoreSessions->setChecked(m_restores->isChecked());
    emit saved(chosen());
    accept();
}

void SettingsDialog::confirmDeletion()
{
    ask(*this,
        {.name = "settings.question",
         .title = tr("Delete unsaved edits, the change history and other local data?"),
         .text =
             tr("Timelines, visits and the key cache go too. This cannot be undone. Open tabs keep their "
                "edits, history and timeline. Saved connections, favorites and clusters are not affected."),
         .answers = {{tr("Delete"), "settings.question.delete", [this] { emit deletionRequested(); }}},
         .cancel = {.name = "settings.question.cancel"}});
}

} // namespace etcdscope
