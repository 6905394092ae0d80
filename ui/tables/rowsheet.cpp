// SPDX-License-Identifier: Apache-2.0
#include "ui/tables/rowsheet.h"

#include "core/tables/slots.h"
#include "core/values/keptmasks.h"
#include "core/values/secret.h"
#include "ui/text/formatname.h"
#include "ui/text/keytext.h"
#include "ui/text/storetext.h"
#include "ui/values/valueeditor.h"
#include "ui/widgets/noteline.h"
#include "ui/widgets/palette.h"
#include "ui/widgets/tabcapture.h"
#include "ui/widgets/taborder.h"
#include "ui/workspace/stagekey.h"

#include <QDateTime>
#include <QLabel>
#include <QLineEdit>
#include <QPushButton>
#include <QUuid>

namespace etcdscope {

namespace {

/// The emptiest value that the format has.
QByteArray blankValue(const Encoding &encoding)
{
    using enum Datum::Kind;
    for (const Datum::Kind kind : {Map, List, Text, Bytes, Null}) {
        if (const EncodedValue blank = encodeValue({encoding}, {kind}); !blank.error)
            return blank.bytes;
    }
    return {};
}

} // namespace

RowSheet::RowSheet(WriteTarget &target, const StoreFeatures &features, const TableLayout &layout,
                   const Entry *example)
    : Sheet(target, QStringLiteral("row"), Kind::Form)
    , m_features(features)
    , m_layout(layout)
    , m_value(new ValueEditor(QStringLiteral("rowValue"), this))
{
    setWritesNothing();
    const QString table = layout.scope.isSlot ? tr("slot %1").arg(slotNumber(layout.scope.prefix))
                                              : shortName(layout.scope.prefix);
    title().setText(
        example ? tr("New row in %1, copied from row “%2”").arg(table, layout.nameOf(example->key).left(80))
                : tr("New row in %1").arg(table));
    confirmButton().setText(tr("Stage Row"));
    new StageKey(*this, confirmButton());
    auto *const note = new NoteLine(Glyph::Warning, QStringLiteral("rowProblem"), this);
    const auto update = [this, note] {
        check();
        note->setText(m_isEdited && objection() != m_value->problem() ? objection() : QString());
    };
    const auto edited = [this, update] {
        m_isEdited = true;
        update();
    };
    for (const ScalarType type : layout.keyType.parts) {
        auto *const field = new QLineEdit(this);
        field->setObjectName(QStringLiteral("rowKey%1").arg(m_parts.size()));
        field->setFont(monospaceFont());
        if (type == ScalarType::Uuid)
            field->setText(QUuid::createUuid().toString(QUuid::WithoutBraces));
        else if (type == ScalarType::Timestamp || type == ScalarType::LittleTimestamp)
            field->setText(utcText(QDateTime::currentSecsSinceEpoch()));
        field->selectAll();
        addField(
            (m_parts.isEmpty() ? tr("Ke&y (%1)") : tr("Second &part (%1)")).arg(formatName(scalarName(type))),
            field);
        connect(field, &QLineEdit::textChanged, this, edited);
        m_parts += field;
    }
    add(note);
    addWide(m_value);
    escapeToNextControl(*this);
    const QByteArray value = example ? example->value : blankValue(layout.encoding);
    m_value->maskSecrets();
    m_value->openValue(value, {}, layout.encodingOf(example ? example->key : layout.scope.prefix));
    m_value->setSaved(value);
    connect(m_value, &ValueEditor::edited, this, edited);
    connect(m_value, &ValueEditor::problemChanged, this, update);
    setFirstFocus(*this, m_parts.first());
    check();
}

QByteArray RowSheet::key() const
{
    QByteArray bytes = m_layout.scope.prefix;
    for (qsizetype i = 0; i < m_parts.size(); ++i)
        bytes += scalarBytes(m_layout.keyType.parts[i], m_parts[i]->text()).value_or(QByteArray());
    return bytes;
}

QString RowSheet::objection() const
{
    for (qsizetype i = 0; i < m_parts.size(); ++i) {
        if (const ScalarType type = m_layout.keyType.parts[i];
            !scalarBytes(type, m_parts[i]->text()) || key() == m_layout.scope.prefix)
            return type == ScalarType::Oid ? tr("Enter an OID: a whole number from 0 to 2^53.")
                   : type == ScalarType::Binary || scalarSize(type) > 16
                       ? tr("Enter the key as hexadecimal digits (%1).").arg(formatName(scalarName(type)))
                       : tr("Enter a key of the type %1.").arg(formatName(scalarName(type)));
    }
    if (const QString problem = valueProblem(m_features, m_value->value()); !problem.isEmpty())
        return problem;
    return m_value->isBlocked() ? m_value->problem() : keyProblem(m_features, key());
}

QString RowSheet::typed() const
{
    return m_isEdited ? tr("The new row is not staged yet.") : QString();
}

void RowSheet::confirm()
{
    const QByteArray value = m_value->value();
    if (const Encoding &edited = m_value->chosenEncoding(); hasKeptMasks(edited))
        edited.secrets->keptMasks()->add(key(), edited.secrets->keptMasks()->of(edited.key));
    emit accepted({.key = key(), .value = value});
}

} // namespace etcdscope
