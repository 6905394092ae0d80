// SPDX-License-Identifier: Apache-2.0
#include "core/base/childprocess.h"

#ifdef Q_OS_WIN

#include <QFile>
#include <QProcess>
#include <QSet>
#include <QtEndian>

#include <qt_windows.h>

#include <shellapi.h>
#include <winternl.h>

#include <array>
#include <map>
#include <memory>
#include <string>
#include <vector>

namespace etcdscope {

namespace {

struct CloseProcessHandle
{
    void operator()(HANDLE handle) const { ::CloseHandle(handle); }
};
using ProcessHandle = std::unique_ptr<void, CloseProcessHandle>;

ProcessHandle openProcess(qint64 id, DWORD furtherRights = 0)
{
    return ProcessHandle(::OpenProcess(PROCESS_QUERY_INFORMATION | furtherRights, FALSE, DWORD(id)));
}

PROCESS_BASIC_INFORMATION basicsOf(HANDLE process)
{
    static const auto query =
        reinterpret_cast<decltype(&::NtQueryInformationProcess)>(reinterpret_cast<void (*)()>(
            ::GetProcAddress(::GetModuleHandleW(L"ntdll.dll"), "NtQueryInformationProcess")));
    PROCESS_BASIC_INFORMATION basics{};
    if (!query || query(process, ProcessBasicInformation, &basics, sizeof basics, nullptr) != 0)
        return {};
    return basics;
}

/// Whether the process is a GUI program, going by the subsystem in its executable's header.
bool isProgramWithWindows(HANDLE process)
{
    std::wstring path(32'768, L'\0');
    auto size = DWORD(path.size());
    if (!::QueryFullProcessImageNameW(process, 0, path.data(), &size))
        return false;
    QFile file(QString::fromWCharArray(path.data(), size));
    const auto wordAt = [&file](qint64 offset) {
        const QByteArray bytes = file.seek(offset) ? file.read(2) : QByteArray();
        return bytes.size() == 2 ? qFromLittleEndian<quint16>(bytes.constData()) : quint16(0);
    };
    return file.open(QIODevice::ReadOnly) &&
           wordAt(wordAt(offsetof(IMAGE_DOS_HEADER, e_lfanew)) +
                  qint64(offsetof(IMAGE_NT_HEADERS, OptionalHeader.Subsystem))) ==
               IMAGE_SUBSYSTEM_WINDOWS_GUI;
}

/// The job object of one QProcess, which owns it. No other process has its handle, so Windows closes the job
/// when this program ends, and kills what is in it.
class ChildJob final : public QObject
{
    Q_DISABLE_COPY_MOVE(ChildJob)

public:
    explicit ChildJob(QProcess &process)
        : QObject(&process)
        , m_job(::CreateJobObjectW(nullptr, nullptr))
    {
        SIZE_T size = 0;
        ::InitializeProcThreadAttributeList(nullptr, 1, 0, &size);
        m_attributes.resize(size);
        auto *const list = reinterpret_cast<LPPROC_THREAD_ATTRIBUTE_LIST>(m_attributes.data());
        if (::InitializeProcThreadAttributeList(list, 1, 0, &size))
            m_startup.lpAttributeList = list;
        m_isReady = m_job && m_startup.lpAttributeList && setLimits(JOB_OBJECT_LIMIT_KILL_ON_JOB_CLOSE) &&
                    ::UpdateProcThreadAttribute(list, 0, PROC_THREAD_ATTRIBUTE_JOB_LIST, &m_job, sizeof m_job,
                                                nullptr, nullptr);
    }

    ~ChildJob() override
    {
        if (killConsolePrograms())
            setLimits(0);
        if (m_startup.lpAttributeList)
            ::DeleteProcThreadAttributeList(m_startup.lpAttributeList);
        if (m_job)
            ::CloseHandle(m_job);
    }

    static ChildJob *of(const QProcess &process)
    {
        for (QObject *child : process.children()) {
            if (auto *const job = dynamic_cast<ChildJob *>(child))
                return job;
        }
        return nullptr;
    }

    /// Makes CreateProcess() start the child inside the job. If the child were assigned afterwards, a crash
    /// of this program in between would leave it running.
    void addToStartArguments(QProcess::CreateProcessArguments &arguments)
    {
        arguments.flags |= CREATE_NO_WINDOW;
        if (!m_isReady) {
            // Without a job, nothing could kill the child later. An empty name makes the start fail.
            arguments.applicationName = L"";
            return;
        }
        m_startup.StartupInfo = *arguments.startupInfo;
        m_startup.StartupInfo.cb = sizeof m_startup;
        arguments.startupInfo = &m_startup.StartupInfo;
        arguments.flags |= EXTENDED_STARTUPINFO_PRESENT;
    }

    bool containsProcess(HANDLE process) const
    {
        BOOL isInside = FALSE;
        return m_job && process && ::IsProcessInJob(process, m_job, &isInside) && isInside;
    }

    /// Kills every process in the job except GUI programs and their descendants, and repeats while new ones
    /// appear. If they keep appearing or cannot be listed, it terminates the whole job and returns false.
    bool killConsolePrograms()
    {
        QSet<qint64> killed;
        for (int round = 0; round < 10; ++round) {
            Members members;
            if (!listMembers(members))
                break;
            const qsizetype before = killed.size();
            for (const auto &[id, member] : members) {
                if (!killed.contains(id) && !isOrDescendsFromGuiProcess(id, members)) {
                    ::TerminateProcess(member.handle.get(), 1);
                    killed.insert(id);
                }
            }
            if (killed.size() == before)
                return true;
        }
        if (m_job)
            ::TerminateJobObject(m_job, 1);
        return false;
    }

private:
    struct Member
    {
        ProcessHandle handle;
        qint64 parent = 0;
        bool hasWindows = false;
    };
    using Members = std::map<qint64, Member>;

    bool setLimits(DWORD flags)
    {
        JOBOBJECT_EXTENDED_LIMIT_INFORMATION limits{};
        limits.BasicLimitInformation.LimitFlags = flags;
        return ::SetInformationJobObject(m_job, JobObjectExtendedLimitInformation, &limits, sizeof limits);
    }

    bool listMembers(Members &members) const
    {
        struct
        {
            DWORD assigned = 0;
            DWORD listed = 0;
            std::array<ULONG_PTR, 1'024> ids{};
        } found; // the layout of JOBOBJECT_BASIC_PROCESS_ID_LIST, with space for 1,024 IDs
        if (!m_job ||
            !::QueryInformationJobObject(m_job, JobObjectBasicProcessIdList, &found, sizeof found, nullptr))
            return false;
        for (DWORD i = 0; i < found.listed; ++i) {
            ProcessHandle handle = openProcess(qint64(found.ids[i]), PROCESS_TERMINATE);
            if (!containsProcess(handle.get())) // the process has ended, and its id may have been reused
                continue;
            Member &member = members[qint64(found.ids[i])];
            member.parent = qint64(basicsOf(handle.get()).InheritedFromUniqueProcessId);
            member.hasWindows = isProgramWithWindows(handle.get());
            member.handle = std::move(handle);
        }
        return true;
    }

    static bool isOrDescendsFromGuiProcess(qint64 id, const Members &members)
    {
        // Windows reuses process ids, so the chain of parents may have a cycle.
        for (size_t steps = 0; steps < members.size() && members.contains(id); ++steps) {
            if (members.at(id).hasWindows)
                return true;
            id = members.at(id).parent;
        }
        return false;
    }

    HANDLE m_job;
    std::vector<std::byte> m_attributes;
    STARTUPINFOEXW m_startup{};
    bool m_isReady = false;
};

} // namespace

void dieWithThisProgram(QProcess &process)
{
    process.setCreateProcessArgumentsModifier(
        [job = new ChildJob(process),
         before = process.createProcessArgumentsModifier()](QProcess::CreateProcessArguments *arguments) {
            if (before)
                before(arguments);
            job->addToStartArguments(*arguments);
        });
}

void killWithDescendants(QProcess &process)
{
    if (ChildJob *const job = ChildJob::of(process))
        job->killConsolePrograms();
    process.kill();
}

bool isChildOrDescendant(const QProcess &process, qint64 id)
{
    const ChildJob *const job = ChildJob::of(process);
    return job && job->containsProcess(openProcess(id).get());
}

QStringList argumentsOfParent(qint64 id)
{
    const ProcessHandle parent =
        openProcess(qint64(basicsOf(openProcess(id).get()).InheritedFromUniqueProcessId), PROCESS_VM_READ);
    const auto read = [&parent](const void *from, void *to, size_t size) {
        return parent && from && ::ReadProcessMemory(parent.get(), from, to, size, nullptr);
    };
    PEB block{};
    RTL_USER_PROCESS_PARAMETERS parameters{};
    if (!read(basicsOf(parent.get()).PebBaseAddress, &block, sizeof block) ||
        !read(block.ProcessParameters, &parameters, sizeof parameters))
        return {};
    std::wstring line(parameters.CommandLine.Length / sizeof(wchar_t), L'\0');
    return read(parameters.CommandLine.Buffer, line.data(), line.size() * sizeof(wchar_t))
               ? argumentsIn(line.c_str())
               : QStringList();
}

QStringList argumentsIn(const wchar_t *commandLine)
{
    int count = 0;
    wchar_t **const words = ::CommandLineToArgvW(commandLine, &count);
    QStringList arguments;
    for (int i = 1; words && i < count; ++i)
        arguments += QString::fromWCharArray(words[i]);
    ::LocalFree(words);
    return arguments;
}

} // namespace etcdscope

#endif
