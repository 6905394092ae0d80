// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/call.h"
#include "core/objects/namespaceplan.h"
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

/// The file that would be saved, with the selected objects marked in it. An object that is not ticked is
/// shown alone, and so is any object as it is stored. The values of Secrets are covered. All texts are made
/// on workers.
class ManifestPreview final : public QWidget
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(ManifestPreview)

public:
    explicit ManifestPreview(QWidget *parent);
    ~ManifestPreview() override;

    /// For the times of revisions. `clock` is borrowed.
    void setClock(const RevisionClock *clock) { m_clock = clock; }
    /// Null = there is nothing to show. Another plan has no selection.
    void setFile(const SharedPlan &plan, const QBitArray &ticked);
    /// Ignores objects that the plan does not have.
    void select(PlanRange objects);

signals:
    /// The file is that of the last setFile() now. Its text has masks.
    void fileMade(const etcdscope::ManifestFile &file);
    void masksCopied();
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
    /// Null unless exactly one object is selected.
    [[nodiscard]] const PlannedObject *object() const;
    [[nodiscard]] bool showsStored() const;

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
    QWidget *m_nothingArea; // a low window has no room for a long explanation
    QLabel *m_dropped;

    SharedPlan m_plan;
    QBitArray m_ticked;
    PlanRange m_selected;
    std::shared_ptr<const PreviewedFile> m_file; // covered; it may be that of former ticks
    Call<void> m_makingFile;
    Call<void> m_readingObject;
};

} // namespace etcdscope
