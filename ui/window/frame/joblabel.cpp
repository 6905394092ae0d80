// SPDX-License-Identifier: Apache-2.0
#include "ui/window/frame/joblabel.h"

#include "core/edit/writes/bulk/bulkrun.h"

#include <QCoreApplication>

namespace etcdscope {

namespace {

struct JobText
{
    Q_DECLARE_TR_FUNCTIONS(JobText)
};

QString bulkJobName(const BulkRun &run)
{
    return run.kind() == BulkKind::Delete   ? JobText::tr("Deleting keys")
           : run.kind() == BulkKind::Rename ? JobText::tr("Renaming keys")
                                            : JobText::tr("Duplicating keys");
}

} // namespace

JobLabel JobLabel::of(const Job &job)
{
    switch (job.type()) {
    case Job::Type::Bulk:
        return {bulkJobName(static_cast<const BulkRun &>(job)), "keys"};
    case Job::Type::Apply:
        return {JobText::tr("Applying changes"), "changes"};
    case Job::Type::Transaction:
        return {JobText::tr("Running a transaction"), "changes"};
    case Job::Type::Copy:
        return {JobText::tr("Copying keys"), "transfer"};
    case Job::Type::Maintenance:
        return {JobText::tr("Running maintenance"), "cluster"};
    case Job::Type::Accounts:
        return {JobText::tr("Changing users and roles"), "access"};
    case Job::Type::Export:
        return {JobText::tr("Exporting keys"), "transfer"};
    case Job::Type::Snapshot:
        return {JobText::tr("Saving a snapshot"), "cluster"};
    case Job::Type::Recording:
        return {JobText::tr("Recording events"), "watch"};
    case Job::Type::Usage:
        return {JobText::tr("Measuring the database"), "usage"};
    case Job::Type::ObjectCheck:
        return {JobText::tr("Checking objects"), "cluster"};
    case Job::Type::MemberDiff:
        return {JobText::tr("Comparing members"), "cluster"};
    case Job::Type::Comparison: // needs no label, because the job list never shows it
        break;
    }
    return {};
}

} // namespace etcdscope
