// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/async/call.h"
#include "core/kubernetes/namespaceplan.h"
#include "ui/transfer/namespace/planmodel.h"

#include <QBitArray>
#include <QWidget>

#include <memory>

class QButtonGroup;
class QLabel;
class QStackedWidget;

namespace etcdscope {

class EmptyView;
class FactsLabel;
class KeyLabel;
class ManifestView;
class NoteLine;
class RevisionClock;
class SecretButton;
struct PreviewedFile;
struct PreviewedObject;

/// Shows the manifest file that would be saved, and marks the selected objects in it. A selected object is
/// shown by itself if it is unchecked, or in the "As Stored" view. The values of Secrets are masked. All
/// texts are generated on workers.
class ManifestPreview final : public QWidget
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(ManifestPreview)

public:
    explicit ManifestPreview(QWidget *parent);
    ~ManifestPreview() override;

    void setClock(const RevisionClock *clock) { m_clock = clock; }
    /// A null `plan` shows nothing. Passing a different plan clears the selection.
    void setFile(const SharedPlan &plan, const QBitArray &ticked);
    /// Ignores objects that the plan does not have.
    void select(PlanRange objects);

signals:
    /// The file for the last setFile() has been generated. Secret values are masked in its text.
    void fileMade(const etcdscope::ManifestFile &file);
    void textWithMaskedSecretsCopied();
    void encryptionFileRequested();
    void revisionRequested(const QByteArray &key, qint64 revision);

private:
    void buildLayout();
    void makeFile();
    void refresh();
    void showHead();
    void showFile(const PreviewedFile *file);
    void showObject(const PreviewedObject &shown);
    void showNothing(const QString &title, const QString &explanation, const QString &button = {});
    [[nodiscard]] const PlannedObject *object() const;
    [[nodiscard]] bool showsObjectsAsStored() const;

    const RevisionClock *m_clock = nullptr;
    QLabel *m_kind;
    KeyLabel *m_name;
    SecretButton *m_showValues;
    QButtonGroup *m_forms;
    FactsLabel *m_facts;
    NoteLine *m_advice;
    QStackedWidget *m_stack;
    ManifestView *m_view;
    EmptyView *m_nothing;
    QWidget *m_nothingArea; // a scroll area around m_nothing, for long explanations in a short window
    QLabel *m_dropped;

    SharedPlan m_plan;
    QBitArray m_ticked;
    PlanRange m_selected;
    std::shared_ptr<const PreviewedFile> m_file; // with secrets masked; outdated while makeFile() runs
    Call<void> m_makingFile;
    Call<void> m_readingObject;
};

} // namespace etcdscope
