// SPDX-License-Identifier: Apache-2.0
#include "ui/transfer/placeform.h"

#include "core/base/printable.h"
#include "core/edit/keyspace.h"
#include "ui/transfer/transfertext.h"
#include "ui/widgets/filefield.h"
#include "ui/widgets/glyphs.h"
#include "ui/widgets/noteline.h"
#include "ui/widgets/palette.h"
#include "ui/widgets/plaintext.h"
#include "ui/widgets/taborder.h"
#include "ui/workspace/keytext.h"
#include "ui/workspace/storetext.h"
#include "ui/workspace/writetarget.h"

#include <QComboBox>
#include <QGridLayout>
#include <QLabel>
#include <QLineEdit>
#include <QSignalBlocker>

#include <utility>

namespace etcdscope {

namespace {

/// The data of an entry in the list of places. It is only compared, because the key space may be gone.
QVariant entryOf(const KeySpace *keys)
{
    return QVariant::fromValue(quintptr(keys));
}

} // namespace

PlaceForm::PlaceForm(const QString &name, const QString &placeLabel, const QString &prefixLabel,
                     OpenPlaces &places, const Offer &offer, QWidget *parent)
    : QWidget(parent)
    , m_places(places)
    , m_offer(offer)
    , m_grid(new QGridLayout)
    , m_place(new QComboBox(this))
    , m_note(new NoteLine(Glyph::Information, name + QLatin1String("Note"), this))
{
    auto *const column = new QVBoxLayout(this);
    column->setContentsMargins(0, 0, 0, 0);
    column->setSpacing(4);
    column->addLayout(m_grid);
    column->addWidget(m_note);
    column->addStretch();
    m_grid->setColumnStretch(1, 1);
    m_grid->setHorizontalSpacing(8);
    m_place->setObjectName(name + QLatin1String("Place"));
    addRow(placeLabel, m_place);
    if (offer.hasFile) {
        m_file = new FileField(qPrintable(name + QLatin1String("File")), tr("File"), this);
        addRow(tr("F&ile"), m_file);
        connect(m_file, &FileField::changed, this, &PlaceForm::readHead);
        connect(m_file->line(), &QLineEdit::returnPressed, this, [this] {
            m_entersAfterHead = m_head.isActive();
            if (!m_entersAfterHead)
                emit entered();
        });
    }
    m_prefix =
        addLine(prefixLabel, name + QLatin1String("Prefix"), offer.isSource ? tr("all keys") : tr("none"));
    if (offer.isSource) {
        m_revision = addLine(tr("Re&vision"), name + QLatin1String("Revision"), tr("now"));
        m_hidden = addLine(tr("Hidden pat&hs"), name + QLatin1String("Hidden"),
                           tr("none; for example /app/_secrets"));
        m_hidden->setToolTip(tr("The v2 API does not list names that begin with “_”. Enter their full paths, "
                                "with spaces or commas between them."));
    }
    setFirstFocus(*this, m_prefix);
    const auto dropSelection = [this] {
        m_selection = {};
        arrange();
    };
    connect(m_place, &QComboBox::currentIndexChanged, this, dropSelection);
    connect(m_prefix, &QLineEdit::textEdited, this, dropSelection);
    connect(m_note, &NoteLine::linkClicked, this, dropSelection);
    connect(&places, &OpenPlaces::changed, this, &PlaceForm::fillPlaces);
    fillPlaces();
    arrange();
}

PlaceForm::~PlaceForm() = default;

void PlaceForm::addRow(const QString &label, QWidget *field)
{
    QLabel *const words = plainLabel(label, this);
    words->setBuddy(field);
    if (!label.isEmpty())
        field->setAccessibleName(withoutMnemonic(label));
    if (auto *const box = qobject_cast<QComboBox *>(field))
        box->setSizeAdjustPolicy(QComboBox::AdjustToMinimumContentsLengthWithIcon);
    const int row = m_grid->count() / 2;
    m_grid->addWidget(words, row, 0);
    m_grid->addWidget(field, row, 1);
}

QLineEdit *PlaceForm::addLine(const QString &label, const QString &name, const QString &example)
{
    auto *const line = new QLineEdit(this);
    line->setObjectName(name);
    line->setFont(monospaceFont());
    line->setPlaceholderText(example);
    addRow(label, line);
    connect(line, &QLineEdit::textChanged, this, &PlaceForm::changed);
    connect(line, &QLineEdit::returnPressed, this, &PlaceForm::entered);
    return line;
}

void PlaceForm::setShown(QWidget *field, bool isShown)
{
    if (!field)
        return;
    m_grid->itemAt(m_grid->indexOf(field) - 1)->widget()->setVisible(isShown);
    field->setVisible(isShown);
}

/// When the chosen session is closed, no other takes its place unasked.
void PlaceForm::fillPlaces()
{
    const bool wasEmpty = m_place->count() == 0;
    const QVariant chosen = m_place->currentData();
    {
        const QSignalBlocker quiet(m_place);
        m_place->clear();
        if (m_offer.hasFile)
            m_place->addItem(tr("An exported file"), entryOf(nullptr));
        for (const Place &place : m_places.all()) {
            if (!m_offer.only || place.workspace == m_offer.only)
                m_place->addItem(place.target->text(), entryOf(place.keys));
        }
        m_place->setCurrentIndex(wasEmpty ? 0 : m_place->findData(chosen));
    }
    if (m_place->currentData() != chosen)
        arrange();
}

void PlaceForm::choose(const KeySpace *keys, const QByteArray &prefix, const KeyRanges &selection)
{
    restore(keys, prefix, {.ranges = selection});
}

void PlaceForm::setFile(const QString &path)
{
    m_file->setPath(path);
}

void PlaceForm::restore(const KeySpace *keys, const QByteArray &prefix, const SourceChoice &choice)
{
    const bool isClosed = !keys && choice.file.isEmpty() && !choice.ranges.isEmpty();
    m_place->setCurrentIndex(isClosed ? -1 : m_place->findData(entryOf(keys)));
    if (m_file)
        m_file->setPath(choice.file);
    m_head.cancel();
    m_prefix->setText(printable(prefix));
    if (m_offer.isSource) {
        m_revision->setText(choice.at.isValid() ? QString::number(choice.at.value) : QString());
        QStringList paths;
        for (const QByteArray &path : choice.hidden)
            paths +=
                printable(path).replace(u' ', QLatin1String("\\x20")).replace(u',', QLatin1String("\\x2c"));
        m_hidden->setText(paths.join(u' '));
    }
    m_selection = choice.ranges == KeyRanges(KeyRange::prefix(prefix)) ? KeyRanges() : choice.ranges;
    arrange();
}

void PlaceForm::propose(const QByteArray &prefix)
{
    if (!m_prefix->isModified())
        m_prefix->setText(printable(prefix));
}

/// A file knows the prefix of its keys.
void PlaceForm::readHead()
{
    m_head.cancel();
    emit changed();
    if (m_file->path().isEmpty())
        return;
    m_headSource = KeySource::open({.file = m_file->path()}, nullptr);
    m_head = m_headSource->next().then(this, [this](const Result<SharedPart> &head) {
        if (head)
            propose(m_headSource->facts().prefix);
        if (std::exchange(m_entersAfterHead, false))
            emit entered();
    });
}

void PlaceForm::arrange()
{
    const std::optional<StoreFeatures> features =
        keys() ? std::optional(keys()->store().features()) : std::nullopt;
    setShown(m_file, isFile());
    setShown(m_revision, features && features->history);
    setShown(m_hidden, features && features->hiddenKeys);
    // The page that offers a file is that of a copy, whose preview warns of hidden keys.
    const bool hidesKeys = m_hidden && !m_offer.hasFile && features && features->hiddenKeys;
    if (!m_selection.isEmpty())
        m_note->setText(tr("Only the keys that you have selected."), tr("All with This Prefix"));
    else
        m_note->setText(hidesKeys ? TransferText::hiddenKeys() : QString());
    emit changed();
}

bool PlaceForm::isFile() const
{
    return m_offer.hasFile && m_place->currentIndex() == 0;
}

std::optional<Place> PlaceForm::place() const
{
    return m_places.find(reinterpret_cast<const KeySpace *>(m_place->currentData().value<quintptr>()));
}

QByteArray PlaceForm::prefix() const
{
    return fromPrintable(m_prefix->text().trimmed());
}

SourceChoice PlaceForm::choice() const
{
    if (isFile())
        return {.file = m_file->path()};
    SourceChoice chosen{.ranges = m_selection.isEmpty() ? KeyRange::prefix(prefix()) : m_selection};
    if (m_revision && !m_revision->isHidden())
        chosen.at = {readPosition(m_revision->text())};
    if (m_hidden && !m_hidden->isHidden()) {
        for (const QString &path : m_hidden->text().replace(u',', u' ').split(u' ', Qt::SkipEmptyParts))
            chosen.hidden += fromPrintable(path);
    }
    return chosen;
}

QString PlaceForm::problem() const
{
    if (isFile())
        return m_file->path().isEmpty() ? tr("Choose a file.") : QString();
    if (!place())
        return tr("Choose a connection.");
    if (m_revision && !m_revision->isHidden() && !m_revision->text().trimmed().isEmpty() &&
        !choice().at.isValid())
        return tr("Enter the revision as a number, or leave it empty for now.");
    for (const QByteArray &path : choice().hidden) {
        if (!path.startsWith('/') || !choice().ranges.contains(path))
            return tr("The hidden path %1 is not among the keys with this prefix.").arg(shortName(path));
    }
    return {};
}

} // namespace etcdscope
