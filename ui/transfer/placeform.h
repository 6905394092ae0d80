// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/transfer/keysource.h"
#include "ui/transfer/openplaces.h"

#include <QWidget>

#include <memory>
#include <optional>

class QComboBox;
class QLineEdit;

namespace etcdscope {

class ApiSwitch;
class FileField;
class FormLayout;
class NoteLine;
class Session;

/// The fields for one side of a transfer: a key space or a file, a prefix, and a revision where that can be
/// had. Only fields that apply are shown.
class PlaceForm final : public QWidget
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(PlaceForm)

public:
    struct Offer
    {
        Session *only = nullptr; ///< offers only the APIs of this session; null = all open places
        bool isSource = false;   ///< with a revision, or the hidden paths of v2
        bool hasFile = false;
    };

    /// The object names of its parts are `name` + "Place", "Prefix", "Revision", "Hidden", "File" and "Note".
    /// The labels have mnemonics. `places` is borrowed.
    PlaceForm(const QString &name, const QString &placeLabel, const QString &prefixLabel, OpenPlaces &places,
              const Offer &offer, QWidget *parent);
    ~PlaceForm() override;

    /// Adds a field below the others.
    void addRow(const QString &label, QWidget *field);

    /// `keys` null = a file. Keys outside of a `selection` that is not empty are left out, until the user
    /// changes the key space or the prefix.
    void choose(const KeySpace *keys, const QByteArray &prefix, const KeyRanges &selection = {});
    /// Enters the path, as if the user had chosen it. Only for a form that offers a file.
    void setFile(const QString &path);
    /// Shows what a copy has stored.
    void restore(const KeySpace *keys, const QByteArray &prefix, const SourceChoice &choice);
    /// Takes this prefix unless the user has typed one here.
    void propose(const QByteArray &prefix);

    /// Empty for a file, and when the session was closed.
    [[nodiscard]] std::optional<Place> place() const;
    [[nodiscard]] KeySpace *keys() const { return place() ? place()->keys : nullptr; }
    [[nodiscard]] QByteArray prefix() const;
    [[nodiscard]] SourceChoice choice() const;
    /// Why the fields name no keys, as a sentence; empty when they do.
    [[nodiscard]] QString problem() const;

signals:
    void changed();
    /// Enter in a field.
    void entered();

private:
    QLineEdit *addLine(const QString &label, const QString &name, const QString &example);
    void fillPlaces();
    void readHead();
    void arrange();

    [[nodiscard]] bool isFile() const;

    OpenPlaces &m_places;
    const Offer m_offer;
    FormLayout *m_form;
    QComboBox *m_place = nullptr; // either this or m_api
    ApiSwitch *m_api = nullptr;
    FileField *m_file = nullptr;
    QLineEdit *m_prefix = nullptr;
    QLineEdit *m_revision = nullptr;
    QLineEdit *m_hidden = nullptr;
    NoteLine *m_note;
    KeyRanges m_selection;
    std::unique_ptr<KeySource> m_headSource;
    Call<SharedPart> m_head;
    bool m_entersAfterHead = false;
};

} // namespace etcdscope
