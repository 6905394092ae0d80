// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/transfer/keysource.h"
#include "ui/transfer/openplaces.h"
#include "ui/workspace/fields/typedrevision.h"

#include <QWidget>

#include <memory>
#include <optional>

class QComboBox;
class QLineEdit;

namespace etcdscope {

class ApiSwitch;
class FileField;
class FormLayout;
class ImportOptions;
class NoteLine;
class PrefixField;
class QueryRows;
class Session;
class SkippedFileList;
class Survey;
struct TransferSource;

/// The fields for one side of a transfer: a key space, a file or a folder, a prefix, and a revision where
/// that can be had. Only fields that apply are shown.
class PlaceForm final : public QWidget
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(PlaceForm)

public:
    struct Offer
    {
        Session *only = nullptr;  ///< offers only the APIs of this session; null = all open places
        bool isSource = false;    ///< with a query, and a revision or the hidden paths of v2
        bool hasRevision = false; ///< although it is no source
        bool hasFile = false;
        bool hasFolder = false; ///< with a file for each key
    };

    /// The object names of its parts are `name` + "Place", "Prefix", "Revision", "Hidden", "File", "Folder",
    /// "Skipped" and "Note". The labels have mnemonics. `places` is borrowed.
    PlaceForm(const QString &name, const QString &placeLabel, const QString &prefixLabel, OpenPlaces &places,
              const Offer &offer, QWidget *parent);
    ~PlaceForm() override;

    /// Adds a field below the others.
    void addRow(const QString &label, QWidget *field);

    /// `keys` null = a file.
    void choose(const KeySpace *keys, const QByteArray &prefix);
    /// Shows the source of a request. Keys outside of its selection are left out, until the user changes the
    /// key space or the prefix.
    void present(const TransferSource &source);
    /// Enters the path, as if the user had chosen it. Only for a form that offers files and folders.
    void setFile(const QString &path);
    /// Opens the dialog for choosing a file. Only for a form that offers files.
    void browseFile();
    /// Offers pasting in the file field: `button` stands beside it, and `keyFilter` becomes an event filter
    /// of its text. Only for a form that offers files.
    void addPasting(QWidget *button, QObject &keyFilter);
    /// Emits entered(), as soon as isReading() is false.
    void enter();
    /// Shows what a copy has stored.
    void restore(const KeySpace *keys, const QByteArray &prefix, const SourceChoice &choice);
    /// Shows the side that `other` shows. If that cannot be chosen here, as a file in Compare, nothing is
    /// chosen. With `isPrefixTyped`, propose() leaves the prefix alone.
    void copyFrom(const PlaceForm &other, bool isPrefixTyped);
    /// Takes this prefix unless the user has typed one here.
    void propose(const QByteArray &prefix);

    /// The prefix that the file may still propose is not taken, because it would end a preview.
    void keepPrefix() { m_awaitsPrefix = m_entersAfterHead = false; }
    /// Whether the format and the prefix of the file are still being found out.
    [[nodiscard]] bool isReading() const { return m_head.isActive(); }
    /// Shows what a survey of this source has found out about the file or folder. changed() is not emitted.
    void takeSurvey(const Survey &survey);
    /// Null unless the form offers a file. The page gives them a place; the form shows and hides them.
    [[nodiscard]] ImportOptions *options() const { return m_options; }

    /// Null unless the form is a source.
    [[nodiscard]] QueryRows *queryRows() const { return m_query; }
    /// The widget with queryRows(), to which the page gives a place. Null if they stand in the form itself,
    /// as they do with Offer::only.
    [[nodiscard]] QWidget *queryForm() const { return m_queryForm; }

    [[nodiscard]] bool isFile() const;
    [[nodiscard]] bool isFolder() const;
    /// Empty for a file or a folder, and when the session was closed.
    [[nodiscard]] std::optional<Place> place() const;
    [[nodiscard]] KeySpace *keys() const { return place() ? place()->keys : nullptr; }
    [[nodiscard]] QByteArray prefix() const; ///< empty for a folder
    [[nodiscard]] SourceChoice choice() const;
    /// The name of the connection, the file or the folder.
    [[nodiscard]] QString title() const;
    /// The prefix, the revision, and whether only some of these keys are meant.
    [[nodiscard]] QString details() const;
    /// Whether choice() has only some of the keys with the prefix, see present().
    [[nodiscard]] bool hasSelection() const { return !m_selection.isEmpty(); }
    /// Why the fields name no keys, as a sentence; empty when they do.
    [[nodiscard]] QString problem() const;
    /// The same without a look at the query.
    [[nodiscard]] QString problemOfPlace() const;

signals:
    void changed();
    /// See isReading().
    void readingChanged();
    /// Enter in a field other than that of the query.
    void entered();

private:
    QLineEdit *addLine(const QString &label, const QString &name, const QString &example);
    void addQuery(const QString &name);
    [[nodiscard]] SourceChoice choiceOfPlace() const;
    [[nodiscard]] TypedRevision typedRevision() const;
    void explainRevision();
    void fillPlaces();
    FileField *addPath(const QString &label, const QString &name, bool isForFolder);
    void takePlace();
    void takeFile();
    void readHead();
    void arrange();

    OpenPlaces &m_places;
    const Offer m_offer;
    FormLayout *m_form;
    QComboBox *m_place = nullptr; // either this or m_api
    ApiSwitch *m_api = nullptr;
    FileField *m_file = nullptr;
    FileField *m_folder = nullptr;
    ImportOptions *m_options = nullptr;
    SkippedFileList *m_skipped = nullptr;
    PrefixField *m_prefix = nullptr;
    QLineEdit *m_revision = nullptr;
    RevisionReader m_revisionReader;
    NoteLine *m_revisionNote = nullptr;
    QLineEdit *m_hidden = nullptr;
    QueryRows *m_query = nullptr;
    QWidget *m_queryForm = nullptr;
    NoteLine *m_note;
    KeyRanges m_selection;
    std::unique_ptr<KeySource> m_headSource;
    Call<SharedPart> m_head;
    bool m_entersAfterHead = false;
    bool m_awaitsPrefix = false;
};

} // namespace etcdscope
