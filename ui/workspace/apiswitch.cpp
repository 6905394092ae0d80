// SPDX-License-Identifier: Apache-2.0
#include "ui/workspace/apiswitch.h"

#include "core/connections/session/session.h"
#include "ui/text/format.h"
#include "ui/widgets/accessibility/taborder.h"
#include "ui/widgets/layout/layouts.h"
#include "ui/widgets/style/flatstyle.h"

#include <QButtonGroup>
#include <QEvent>
#include <QToolButton>

namespace etcdscope {

namespace {

constexpr const char *chosenApiProperty = "chosenApi"; // the Session's property with the chosen index

} // namespace

ApiSwitch::ApiSwitch(Session &session, const QString &name, QWidget *parent)
    : QWidget(parent)
    , m_session(session)
    , m_buttons(new QButtonGroup(this))
{
    setObjectName(name);
    setSizePolicy(QSizePolicy::Preferred, QSizePolicy::Fixed);
    QHBoxLayout *const row = newRow(this);
    row->addStretch();
    addButtons();
    connect(&session, &Session::linkAdded, this, &ApiSwitch::addButtons);
    connect(m_buttons, &QButtonGroup::idToggled, this, [this](int index, bool isChosen) {
        if (!isChosen)
            return;
        setFirstFocus(*this, m_buttons->button(index));
        emit currentIndexChanged(index);
        m_session.setProperty(chosenApiProperty, index);
    });
    connect(m_buttons, &QButtonGroup::idClicked, this, &ApiSwitch::apiButtonClicked);
    session.installEventFilter(this);
}

void ApiSwitch::syncWhileHidden()
{
    m_followsAlways = true;
    adoptSessionChoice();
}

bool ApiSwitch::isChosen() const
{
    return m_session.property(chosenApiProperty).isValid();
}

void ApiSwitch::adoptSessionChoice()
{
    if (isChosen() && (m_followsAlways || isEnabled()))
        setCurrentIndex(m_session.property(chosenApiProperty).toInt());
}

void ApiSwitch::showEvent(QShowEvent *)
{
    adoptSessionChoice();
}

bool ApiSwitch::eventFilter(QObject *, QEvent *event)
{
    if (event->type() == QEvent::DynamicPropertyChange && (m_followsAlways || isVisible()))
        adoptSessionChoice();
    return false;
}

void ApiSwitch::addButtons()
{
    const std::vector<Link *> links = m_session.links();
    for (auto index = int(m_buttons->buttons().size()); size_t(index) < links.size(); ++index) {
        const bool isV2 = links[size_t(index)]->api() == Api::V2;
        auto *const button = new QToolButton(this);
        button->setObjectName(objectName() + QLatin1String(isV2 ? "V2" : "V3"));
        button->setToolTip(
            tr("The v2 and v3 APIs have separate keys and users. The choice applies to this tab."));
        button->setCheckable(true);
        button->setChecked(index == 0);
        if (index == 0)
            setFirstFocus(*this, button);
        m_buttons->addButton(button, index);
        static_cast<QHBoxLayout *>(layout())->insertWidget(index, button);
        setCount(index, 0);
    }
    joinButtons(m_buttons->buttons());
    if (links.size() < 2 || parentWidget())
        setVisible(links.size() > 1);
}

Link &ApiSwitch::link() const
{
    return *m_session.links()[size_t(currentIndex())];
}

int ApiSwitch::currentIndex() const
{
    return m_buttons->checkedId();
}

void ApiSwitch::setCurrentIndex(int index)
{
    if (!m_buttons->button(index))
        addButtons(); // the caller may have received linkAdded() before this switch did
    QAbstractButton *const button = m_buttons->button(index);
    if (!button)
        return;
    button->setChecked(true);
    if (isChosen()) // store the index here too: setChecked() is silent if already checked
        m_session.setProperty(chosenApiProperty, index);
}

void ApiSwitch::setCount(int index, qint64 count)
{
    QAbstractButton *const button = m_buttons->button(index);
    if (!button)
        return;
    const QString api = QLatin1String(m_session.links()[size_t(index)]->api() == Api::V2 ? "v2" : "v3");
    button->setText(count > 0 ? tr("%1 (%2)").arg(api, formatNumber(count)) : api);
}

} // namespace etcdscope
