// SPDX-License-Identifier: Apache-2.0
#include "core/base/files/owneronly.h"

#ifdef Q_OS_WIN

#include "core/base/files/fileaccess.h"
#include "core/base/files/windowsfile.h"

#include <QDir>
#include <QFile>
#include <QFileInfo>
#include <QScopeGuard>

#include <array>
#include <string>

#include <qt_windows.h>

#include <aclapi.h>

namespace etcdscope {

namespace {

/// Reads TokenUser, not TokenOwner: in an elevated process, the token's owner is the Administrators group.
PSID currentUserSid()
{
    alignas(TOKEN_USER) static std::array<char, sizeof(TOKEN_USER) + SECURITY_MAX_SID_SIZE> buffer;
    static const PSID sid = []() -> PSID {
        HANDLE token = nullptr;
        if (!::OpenProcessToken(::GetCurrentProcess(), TOKEN_QUERY, &token))
            return nullptr;
        DWORD size = 0;
        const bool isKnown =
            ::GetTokenInformation(token, TokenUser, buffer.data(), DWORD(buffer.size()), &size);
        ::CloseHandle(token);
        return isKnown ? reinterpret_cast<TOKEN_USER *>(buffer.data())->User.Sid : nullptr;
    }();
    return sid;
}

class OwnerOnlySecurity final
{
    Q_DISABLE_COPY_MOVE(OwnerOnlySecurity)

public:
    enum class Place { ThisComputer, Server };

    OwnerOnlySecurity(Place place, DWORD inheritance)
    {
        auto *const acl = reinterpret_cast<ACL *>(m_acl.data());
        ::InitializeAcl(acl, DWORD(m_acl.size()), ACL_REVISION);
        ::InitializeSecurityDescriptor(&m_descriptor, SECURITY_DESCRIPTOR_REVISION);
        const PSID user = currentUserSid();
        if (user)
            ::AddAccessAllowedAceEx(acl, ACL_REVISION, inheritance, FILE_ALL_ACCESS, user);
        if (place == Place::Server) {
            // A file server may know the user under another account. So also allow whoever owns the file.
            SID ownerRights{
                SID_REVISION, 1, {SECURITY_CREATOR_SID_AUTHORITY}, {SECURITY_CREATOR_OWNER_RIGHTS_RID}};
            ::AddAccessAllowedAceEx(acl, ACL_REVISION, inheritance, FILE_ALL_ACCESS, &ownerRights);
        } else {
            ::SetSecurityDescriptorOwner(&m_descriptor, user, FALSE);
        }
        ::SetSecurityDescriptorDacl(&m_descriptor, TRUE, acl, FALSE);
        ::SetSecurityDescriptorControl(&m_descriptor, SE_DACL_PROTECTED, SE_DACL_PROTECTED);
    }

    [[nodiscard]] SECURITY_ATTRIBUTES *attributes() { return &m_attributes; }

private:
    alignas(DWORD)
        std::array<char, sizeof(ACL) + 2 * (sizeof(ACCESS_ALLOWED_ACE) + SECURITY_MAX_SID_SIZE)> m_acl{};
    SECURITY_DESCRIPTOR m_descriptor{};
    SECURITY_ATTRIBUTES m_attributes{sizeof(SECURITY_ATTRIBUTES), &m_descriptor, FALSE};
};

template<DWORD inheritance> SECURITY_ATTRIBUTES *ownerOnlyAttributesFor(const QString &path)
{
    static OwnerOnlySecurity local(OwnerOnlySecurity::Place::ThisComputer, inheritance);
    static OwnerOnlySecurity remote(OwnerOnlySecurity::Place::Server, inheritance);
    return (!path.isEmpty() && isOnNetworkDrive(path) ? remote : local).attributes();
}

bool letsAnotherUserRead(ACCESS_ALLOWED_ACE &entry, PSID owner)
{
    constexpr ACCESS_MASK leadsToReading =
        FILE_READ_DATA | GENERIC_READ | GENERIC_ALL | WRITE_DAC | WRITE_OWNER;
    const bool allows = entry.Header.AceType == ACCESS_ALLOWED_ACE_TYPE ||
                        entry.Header.AceType == ACCESS_ALLOWED_CALLBACK_ACE_TYPE;
    if (!allows || !(entry.Mask & leadsToReading))
        return false;
    const PSID sid = &entry.SidStart;
    for (const PSID own : {owner, currentUserSid()}) {
        if (own && ::EqualSid(sid, own))
            return false;
    }
    return !::IsWellKnownSid(sid, WinLocalSystemSid) && !::IsWellKnownSid(sid, WinBuiltinAdministratorsSid) &&
           !::IsWellKnownSid(sid, WinCreatorOwnerSid) && !::IsWellKnownSid(sid, WinCreatorOwnerRightsSid);
}

bool driveHasAcls(const QString &path)
{
    const HANDLE file = ::CreateFileW(widePath(path).c_str(), 0, 0, nullptr, OPEN_EXISTING,
                                      FILE_FLAG_BACKUP_SEMANTICS, nullptr);
    if (file == INVALID_HANDLE_VALUE)
        return false;
    DWORD features = 0;
    ::GetVolumeInformationByHandleW(file, nullptr, 0, nullptr, nullptr, &features, nullptr, 0);
    ::CloseHandle(file);
    return features & FILE_PERSISTENT_ACLS;
}

} // namespace

SECURITY_ATTRIBUTES *ownerOnlyFileAttributes(const QString &path)
{
    return ownerOnlyAttributesFor<0>(path);
}

SECURITY_ATTRIBUTES *ownerOnlyFolderAttributes(const QString &path)
{
    return ownerOnlyAttributesFor<OBJECT_INHERIT_ACE | CONTAINER_INHERIT_ACE>(path);
}

bool makeOwnerOnlyFolder(const QString &path)
{
    if (path.isEmpty())
        return false;
    if (QFileInfo(path).isDir())
        return true;
    QDir().mkpath(QFileInfo(QDir::cleanPath(path)).absolutePath());
    return ::CreateDirectoryW(widePath(path).c_str(), ownerOnlyFolderAttributes(path)) ||
           QFileInfo(path).isDir(); // another thread or program may have created the folder meanwhile
}

Result<void> openOwnerOnly(QFile &file, QIODevice::OpenMode mode)
{
    if (mode & (QIODevice::Append | QIODevice::NewOnly))
        mode |= QIODevice::WriteOnly;
    HANDLE created = INVALID_HANDLE_VALUE;
    if (mode.testFlag(QIODevice::WriteOnly) && !mode.testFlag(QIODevice::ExistingOnly)) {
        // Create the file first. While this handle is open, nobody can replace it before QFile opens it.
        const std::wstring path = widePath(file.fileName());
        created = ::CreateFileW(path.c_str(), GENERIC_READ, FILE_SHARE_READ | FILE_SHARE_WRITE,
                                ownerOnlyFileAttributes(file.fileName()), CREATE_NEW, FILE_ATTRIBUTE_NORMAL,
                                nullptr);
        const DWORD code = ::GetLastError();
        if (created == INVALID_HANDLE_VALUE &&
            (code != ERROR_FILE_EXISTS || mode.testFlag(QIODevice::NewOnly)))
            return Error::local(qt_error_string(int(code)));
    }
    const bool isOpen = openFile(file, (mode & ~QIODevice::NewOnly) | QIODevice::ExistingOnly);
    if (created != INVALID_HANDLE_VALUE)
        ::CloseHandle(created);
    return isOpen ? Result<void>() : Error::local(file.errorString());
}

bool restrictToOwner(const QString &path)
{
    const SECURITY_ATTRIBUTES *const attributes =
        QFileInfo(path).isDir() ? ownerOnlyFolderAttributes(path) : ownerOnlyFileAttributes(path);
    return ::SetFileSecurityW(widePath(path).c_str(),
                              DACL_SECURITY_INFORMATION | PROTECTED_DACL_SECURITY_INFORMATION,
                              attributes->lpSecurityDescriptor);
}

bool isOwnerOnly(const QString &path)
{
    PSID owner = nullptr;
    ACL *acl = nullptr;
    PSECURITY_DESCRIPTOR descriptor = nullptr;
    if (::GetNamedSecurityInfoW(widePath(path).c_str(), SE_FILE_OBJECT,
                                OWNER_SECURITY_INFORMATION | DACL_SECURITY_INFORMATION, &owner, nullptr, &acl,
                                nullptr, &descriptor) != ERROR_SUCCESS)
        return false;
    const auto release = qScopeGuard([descriptor] { ::LocalFree(descriptor); });
    if (!acl) // a null DACL allows everybody everything
        return false;
    for (DWORD i = 0; i < acl->AceCount; ++i) {
        void *entry = nullptr;
        if (!::GetAce(acl, i, &entry) ||
            letsAnotherUserRead(*static_cast<ACCESS_ALLOWED_ACE *>(entry), owner))
            return false;
    }
    return true;
}

bool driveIgnoresRights(const QString &path)
{
    const QFileInfo saved(path);
    return saved.exists() && !(saved.isDir() ? driveHasAcls(path) : isOwnerOnly(path));
}

} // namespace etcdscope

#endif
