// SPDX-License-Identifier: Apache-2.0
#include "ui/connections/form/endpointsgroup.h"

#include "core/base/async/onworker.h"
#include "core/client/net/endpoints/endpointset.h"
#include "core/client/net/endpoints/pathprefix.h"
#include "core/connections/profiles/profileimport.h"
#include "core/text/textinput.h"
#include "ui/text/connections/importtext.h"
#include "ui/widgets/plaintext.h"
#include "ui/widgets/style/palette.h"

#include <QComboBox>
#include <QKeyEvent>
#include <QLineEdit>
#include <QMimeData>
#include <QPlainTextEdit>
#include <QRegularExpression>

#include <functional>
#include <utility>

namespace etcdscope {

namespace {

/// A line that is no list stays in one piece between its commas, so that it is named as wrong.
QStringList addressesInLine(const QString &line)
{
    if (QStringList listed = listedAddresses(line); !listed.isEmpty())
        return listed;
    QStringList parts = line.split(QLatin1Char(','));
    for (QString &part : parts)
        part = part.trimmed();
    parts.removeAll(QString());
    return parts;
}

/// Hands out a pasted command, and a first list of addresses that says more than the field can hold.
class AddressField final : public QPlainTextEdit
{
public:
    AddressField(std::function<void(const ProfileImport &)> handOut, QWidget *parent)
        : QPlainTextEdit(parent)
        , m_handOut(std::move(handOut))
    {
    }

protected:
    /// Enter is left to the form. Shift+Enter begins a line.
    void keyPressEvent(QKeyEvent *event) override
    {
        if (event->matches(QKeySequence::InsertParagraphSeparator))
            event->ignore();
        else
            QPlainTextEdit::keyPressEvent(event);
    }

    void insertFromMimeData(const QMimeData *source) override
    {
        const QString text = pastedText(source->text());
        m_parsing.cancel();
        if (text.size() <= maxReadAtOnce)
            return take(text, ProfileImport::fromText(text));
        m_parsing = onWorker(
            this, [text] { return ProfileImport::fromText(text); },
            [this, text](const ProfileImport &read) { take(text, read); });
    }

private:
    void take(const QString &text, const ProfileImport &read)
    {
        static const QRegularExpression blankOrEquals(QStringLiteral("[\\s=]"));
        const QStringList listed =
            read.has(ProfileImport::Note::Kind::TooLarge) ? QStringList() : listedAddresses(text);
        const bool isFirst = toPlainText().trimmed().isEmpty();
        const bool saysMore = isFirst && !read.profile.endpoints.isEmpty() && text.contains(u"://") &&
                              !EndpointSet::parse(listed);
        const bool isCommand =
            text.trimmed().contains(blankOrEquals) || text.size() > ProfileImport::maxTextSize;
        if (listed.isEmpty() ? isCommand : saysMore)
            m_handOut(read);
        else
            insertPlainText(isFirst && !listed.isEmpty() ? listed.join(u'\n') : text);
    }

    const std::function<void(const ProfileImport &)> m_handOut;
    Call<void> m_parsing;
};

} // namespace

EndpointsGroup::EndpointsGroup(QWidget *parent)
    : FormGroup(tr("DNS and API"), parent)
    , m_layout(new FormLayout(this))
    , m_endpoints(named(new AddressField([this](const ProfileImport &read) { takePasted(read); }, this),
                        "form.endpoints", tr("Address")))
    , m_endpointsNote(new FieldNote(m_endpoints))
    , m_domain(named(new QLineEdit(this), "form.domain", tr("SRV domain")))
    , m_service(named(new QLineEdit(this), "form.service", tr("Service name")))
    , m_srvScheme(named(new QComboBox(this), "form.srvScheme", tr("Encrypted")))
    , m_api(named(new QComboBox(this), "form.api", tr("API")))
    , m_basePath(named(new QLineEdit(this), "form.basePath", tr("Base path")))
    , m_basePathNote(new FieldNote(m_basePath))
    , m_versionPrefix(named(new QLineEdit(this), "form.versionPrefix", tr("Version prefix")))
    , m_versionPrefixNote(new FieldNote(m_versionPrefix))
    , m_redirects(named(new QComboBox(this), "form.redirects", tr("Redirects")))
{
    m_endpoints->setFont(monospaceFont());
    m_endpoints->setTabChangesFocus(true);
    m_endpoints->setLineWrapMode(QPlainTextEdit::NoWrap);
    m_endpoints->setPlaceholderText(QStringLiteral("https://10.0.0.4:2379\nhttps://10.0.0.5:2379"));
    m_endpoints->setFixedHeight(QFontMetrics(m_endpoints->font()).lineSpacing() * 3 + 12);
    setFieldHint(
        *m_endpoints,
        tr("Enter a host, host:port or URL. The default port is 2379. Any TLS setting implies https://."));
    setFieldHint(*m_domain, tr("Discovers addresses through DNS, such as _etcd-client-ssl._tcp. Any TLS "
                               "setting forces https://."));
    setFieldHint(*m_basePath, tr("Only needed if a proxy serves the cluster under a path prefix."));
    setFieldHint(*m_versionPrefix, tr("Replaces /v2, as in python-etcd."));
    m_domain->setPlaceholderText(QStringLiteral("example.com"));
    m_service->setPlaceholderText(tr("None"));
    m_basePath->setPlaceholderText(QStringLiteral("/"));
    m_versionPrefix->setPlaceholderText(QStringLiteral("/v2"));
    m_srvScheme->addItem(tr("From SRV records"), int(SrvScheme::AsNamed));
    m_srvScheme->addItem(tr("Always (https)"), int(SrvScheme::Https));
    m_srvScheme->addItem(tr("Never (http)"), int(SrvScheme::Http));
    m_api->addItem(tr("Detect automatically"), int(Profile::ApiChoice::Auto));
    m_api->addItem(tr("v3"), int(Profile::ApiChoice::V3));
    m_api->addItem(tr("v2"), int(Profile::ApiChoice::V2));
    m_redirects->addItem(tr("Configured addresses only"), int(Redirects::SameEndpoints));
    m_redirects->addItem(tr("Never"), int(Redirects::Refuse));
    m_redirects->addItem(tr("Any host, without password"), int(Redirects::Follow));

    m_layout->addRow(tr("SRV domain:"), m_domain);
    m_layout->addRow(tr("Service name:"), m_service);
    m_layout->addRow(tr("Encrypted:"), m_srvScheme);
    m_layout->addRow(tr("API:"), m_api);
    m_layout->addRow(tr("Base path:"), m_basePath);
    m_layout->addRow(QString(), m_basePathNote);
    m_layout->addRow(tr("Version prefix:"), m_versionPrefix);
    m_layout->addRow(QString(), m_versionPrefixNote);
    m_layout->addRow(tr("Redirects:"), m_redirects);

    connect(m_endpoints, &QPlainTextEdit::textChanged, this, [this] {
        // A base path that the user has entered stays, until the path in the addresses changes.
        if (const QString path = typed().basePath; path != std::exchange(m_proposedPath, path))
            m_basePath->setText(path);
        edited();
    });
    for (const QLineEdit *field : {m_domain, m_service, m_basePath, m_versionPrefix})
        connect(field, &QLineEdit::textChanged, this, &EndpointsGroup::edited);
    for (const QComboBox *choice : {m_srvScheme, m_api, m_redirects})
        connect(choice, &QComboBox::currentIndexChanged, this, &EndpointsGroup::edited);
    check();
}

void EndpointsGroup::present(const Profile &profile)
{
    const QSignalBlocker quiet(this);
    m_endpoints->setPlainText(profile.endpoints.join(QLatin1Char('\n')));
    m_domain->setText(profile.srv.domain);
    m_service->setText(profile.srv.serviceName);
    m_srvScheme->setCurrentIndex(m_srvScheme->findData(int(profile.srv.scheme)));
    m_api->setCurrentIndex(m_api->findData(int(profile.api)));
    m_basePath->setText(profile.basePath);
    m_versionPrefix->setText(profile.versionPrefix);
    m_redirects->setCurrentIndex(m_redirects->findData(int(profile.redirects)));
    check();
}

void EndpointsGroup::apply(Profile &profile) const
{
    profile.endpoints = typed().addresses;
    profile.srv.domain = m_domain->text().trimmed();
    profile.srv.serviceName = m_service->text().trimmed();
    profile.srv.scheme = SrvScheme(m_srvScheme->currentData().toInt());
    profile.api = Profile::ApiChoice(m_api->currentData().toInt());
    profile.basePath = m_basePath->text().trimmed();
    profile.versionPrefix =
        profile.api == Profile::ApiChoice::V3 ? QString() : m_versionPrefix->text().trimmed();
    profile.redirects = Redirects(m_redirects->currentData().toInt());
}

QString EndpointsGroup::problem() const
{
    if (const QString wrong = addressProblem(); !wrong.isEmpty())
        return wrong;
    if (typed().addresses.isEmpty() && m_domain->text().trimmed().isEmpty())
        return tr("Enter an address, or an SRV domain under Advanced.");
    for (const QLineEdit *field : {m_basePath, m_versionPrefix}) {
        if (const QString wrong = pathProblem(*field); !wrong.isEmpty())
            return wrong;
    }
    return {};
}

QWidget *EndpointsGroup::wrongFieldElsewhere() const
{
    const bool isMissing = typed().addresses.isEmpty() && m_domain->text().trimmed().isEmpty();
    return isMissing || !addressProblem().isEmpty() ? m_endpoints : nullptr;
}

void EndpointsGroup::focusFirst()
{
    (pathProblem(*m_basePath).isEmpty() ? m_domain : m_basePath)->setFocus();
}

void EndpointsGroup::addAddressesTo(FormLayout &layout)
{
    layout.addRow(tr("&Address:"), m_endpoints);
    layout.addRow(QString(), m_endpointsNote);
}

AddressesWithBasePath EndpointsGroup::typed() const
{
    QStringList found;
    const QStringList lines = m_endpoints->toPlainText().split(QLatin1Char('\n'));
    for (const QString &line : lines)
        found += addressesInLine(line);
    return splitBasePath(found);
}

QString EndpointsGroup::addressProblem() const
{
    const QStringList lines = m_endpoints->toPlainText().split(QLatin1Char('\n'));
    for (qsizetype i = 0; i < lines.size(); ++i) {
        for (const QString &part : splitBasePath(addressesInLine(lines[i])).addresses) {
            if (const auto url = EndpointSet::parseOne(part); !url)
                return tr("Line %1: %2", "what is wrong there").arg(i + 1).arg(url.error().detail);
        }
    }
    const QStringList all = typed().addresses;
    if (all.isEmpty())
        return {};
    const auto set = EndpointSet::parse(all);
    return set ? QString() : set.error().detail;
}

QString EndpointsGroup::pathProblem(const QLineEdit &field) const
{
    if (parsePathPrefix(field.text()))
        return {};
    if (!field.text().trimmed().startsWith(QLatin1Char('/')))
        return tr("%1 must start with “/”.", "base path or version prefix").arg(field.accessibleName());
    return tr("%1 must be a path like /etcd, without spaces, “?” or “#”.", "base path or version prefix")
        .arg(field.accessibleName());
}

void EndpointsGroup::check()
{
    m_endpointsNote->setToolTip({});
    if (const QString wrong = addressProblem(); !wrong.isEmpty())
        m_endpointsNote->complain(wrong);
    else if (const QString path = m_basePath->text().trimmed(); !path.isEmpty())
        m_endpointsNote->explain(tr("The base path is %1. You can change it under Advanced.").arg(path));
    else
        m_endpointsNote->explain(tr("One per line (Shift+Enter). You can also paste an etcdctl command."));
    for (QWidget *field : {static_cast<QWidget *>(m_service), static_cast<QWidget *>(m_srvScheme)})
        field->setEnabled(!m_domain->text().trimmed().isEmpty());
    m_basePathNote->complain(pathProblem(*m_basePath));
    const bool speaksV2 = m_api->currentData().toInt() != int(Profile::ApiChoice::V3);
    m_versionPrefixNote->complain(speaksV2 ? pathProblem(*m_versionPrefix) : QString());
    m_versionPrefix->setVisible(speaksV2);
    m_redirects->setVisible(speaksV2);
}

/// The note stays until the next edit.
void EndpointsGroup::takePasted(const ProfileImport &read)
{
    constexpr qsizetype maxUnused = 200;
    emit addressesPasted(read);
    if (read.notes.isEmpty() && read.unused.isEmpty() && read.unusedLines.isEmpty())
        return;
    const QString text = importLines(read, maxUnused).join(u'\n');
    if (read.notes.isEmpty())
        m_endpointsNote->explain(text);
    else
        m_endpointsNote->warn(text);
    m_endpointsNote->setToolTip(plainToolTip(allUnusedText(read, maxUnused)));
}

} // namespace etcdscope
