// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/result.h"
#include "core/connections/profiles/profile.h"

#include <QByteArray>
#include <QJsonArray>
#include <QJsonObject>
#include <QList>

namespace etcdscope {

/// A field of a profile that could not be read. The profile has the default instead, or the most careful
/// value. The file keeps the original until the field is changed.
struct UnreadField
{
    QUuid profile;
    QString name;  ///< name of the profile
    QString field; ///< as in the file: "tls.keyFile", or "id" when the id was missing or a duplicate

    bool operator==(const UnreadField &) const = default;
};

/// The contents of a profile file, version 1. Everything in the file that this program does not know is kept.
struct ProfileDocument
{
    struct Entry
    {
        Profile profile;
        QJsonObject json; ///< as in the file, with unknown fields

        bool operator==(const Entry &) const = default;
    };

    static constexpr int Version = 1;
    static constexpr int DeepestFolder = 32; ///< levels; what lies deeper in a file moves up

    QList<Entry> entries;       ///< in the order in which they are shown
    QList<QStringList> folders; ///< all folders, including empty ones and those that contain others
    QJsonArray strangers;       ///< entries that are no profiles; kept unread
    QJsonObject rest;           ///< all other fields of the file

    bool operator==(const ProfileDocument &) const = default;

    [[nodiscard]] const Entry *find(const QUuid &id) const;
    [[nodiscard]] qsizetype indexOf(const QUuid &id) const; ///< -1 when there is none
    /// Adds `folder` and the folders around it, if they are missing.
    void ensureFolder(const QStringList &folder);

    /// Parses a file. The error is of kind Unsupported when a newer version of this program wrote the file,
    /// and Local when the file is damaged.
    [[nodiscard]] static Result<ProfileDocument> fromBytes(const QByteArray &bytes,
                                                           QList<UnreadField> *unread = nullptr);
    [[nodiscard]] QByteArray toBytes() const;

    /// Merges two documents, `mine` and `theirs`, that were both made from `base`.
    /// - What only one side changed, added or removed is taken from that side.
    /// - If both changed the same field, `mine` wins, and the profile's id is added to `contested`.
    /// - If one side removed a profile and the other changed it, the profile stays, and its id is added to
    ///   `contested`.
    [[nodiscard]] static ProfileDocument merged(const ProfileDocument &base, const ProfileDocument &mine,
                                                const ProfileDocument &theirs,
                                                QList<QUuid> *contested = nullptr);
};

} // namespace etcdscope
