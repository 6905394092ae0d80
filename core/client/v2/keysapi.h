// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/async/call.h"
#include "core/client/v2/client.h"

#include <QByteArray>
#include <QDateTime>

#include <memory>
#include <optional>
#include <vector>

namespace etcdscope::v2 {

/// A key or directory, as the v2 API returns it.
struct Node
{
    QByteArray key; ///< UTF-8; begins with '/' and does not end with one, except the root "/"
    std::optional<QByteArray>
        value; ///< UTF-8; only keys have one; missing in answers without values (after a delete)
    bool isDirectory = false;
    qint64 createdIndex = 0;
    qint64 modifiedIndex = 0;
    std::optional<qint64> timeToLive; ///< seconds, rounded up by the server
    QDateTime expiration;             ///< UTC; invalid = never
    std::vector<Node> nodes;          ///< the directory's contents, as far as the answer includes them
};

enum class Action { Get, Set, Create, Update, CompareAndSwap, Delete, CompareAndDelete, Expire, Unknown };

struct KeysAnswer
{
    Action action = Action::Unknown;
    Node node;
    std::optional<Node> previous; ///< the key before the change
    bool isAbsent = false;        ///< there is no such key; of the other fields only `headers` is valid
    Headers headers;
};

enum class Consistency {
    Local, ///< the member in use answers at once, and its data may be old
    /// One member answers, but not before it has everything that this client has written or read. If the user
    /// has chosen quorum reads, a read that is not automatic is one.
    Monotonic,
    /// Adds an entry to the raft log, so it is only for a write of the user, see GetOptions::origin.
    Quorum,
};

struct GetOptions
{
    bool recursive = false;
    bool sorted = false;
    bool wantAbsence = false; ///< a missing key sets KeysAnswer::isAbsent; otherwise it is an error
    Consistency consistency = Consistency::Monotonic;
    int deadline = 10'000;
    bool isAutomatic = false;                    ///< as CallInfo::isAutomatic
    CallOrigin origin = CallOrigin::Unrequested; ///< an unrequested quorum read is refused
};

/// The options of a read that a write of the user depends on, or that finds out how it has ended.
[[nodiscard]] constexpr GetOptions quorumRead(CallOrigin origin)
{
    return {.wantAbsence = true, .consistency = Consistency::Quorum, .origin = origin};
}

/// Options of a PUT. KeysApi avoids some traps of the API:
/// - previousIndex is never sent as 0, and a value is never left out by accident.
/// - A directory never replaces a key. previousExists must be set for a directory. If it is true, and this is
///   no refresh, the directory is read first.
struct SetOptions
{
    std::optional<QByteArray> value = {}; ///< absent only for directories and with `refresh`
    std::optional<bool> previousExists = {};
    std::optional<QByteArray> previousValue = {}; ///< not empty: the API cannot compare with that
    std::optional<qint64> previousIndex = {};     ///< 1 or more
    std::optional<qint64> timeToLive =
        {}; ///< seconds, 0..1'000'000'000; absent = none, which removes an existing one
    bool isDirectory = false;
    bool refresh = false; ///< changes only the time to live and does not notify watchers; since etcd 2.3
    int deadline = 10'000;
    bool isAutomatic = false;                      ///< as CallInfo::isAutomatic
    std::shared_ptr<const CallPermit> permit = {}; ///< as CallInfo::permit
};

struct RemoveOptions
{
    bool isDirectory = false; ///< removes an empty directory
    bool recursive = false;
    std::optional<QByteArray> previousValue = {};
    std::optional<qint64> previousIndex = {};
    int deadline = 10'000;
    bool isAutomatic = false;                      ///< as CallInfo::isAutomatic
    std::shared_ptr<const CallPermit> permit = {}; ///< as CallInfo::permit
};

struct PollOptions
{
    bool recursive = false;
    std::optional<qint64> waitIndex = {}; ///< the first index to report; absent = the next event
};

/// Keys and directories: /v2/keys. Keys are UTF-8 paths. Some keys are refused with ErrorKind::Local before
/// anything is sent: keys that the API would change ("//", ".", "..") and keys that are not UTF-8. Values
/// that are not UTF-8 are refused too. One '/' at the end of a directory is sent as it is, because a user's
/// permissions may depend on it. https://etcd.io/docs/v2.3/api/
class KeysApi final
{
public:
    explicit KeysApi(std::shared_ptr<Client> client);

    [[nodiscard]] Call<KeysAnswer> get(const QByteArray &key, const GetOptions &options = {}) const;
    /// Like get(), but returns the body unparsed. For large listings, which readV2Listing() parses.
    [[nodiscard]] Call<Response> getRaw(const QByteArray &key, const GetOptions &options = {}) const;
    [[nodiscard]] Call<KeysAnswer> set(const QByteArray &key, const SetOptions &options) const;
    /// Creates a key whose name the server chooses (POST). Later names are greater than earlier ones.
    [[nodiscard]] Call<KeysAnswer> createInOrder(const QByteArray &directory, const QByteArray &value,
                                                 std::optional<qint64> timeToLive = std::nullopt) const;
    [[nodiscard]] Call<KeysAnswer> remove(const QByteArray &key, const RemoveOptions &options = {}) const;
    [[nodiscard]] std::unique_ptr<Poll> poll(const QByteArray &key, const PollOptions &options) const;

    /// Parses the response to any of these requests.
    [[nodiscard]] static Result<KeysAnswer> parse(const Response &response);
    /// Returns why the API cannot store this key (technical text); empty when it can.
    [[nodiscard]] static QString keyProblem(QByteArrayView key);

    [[nodiscard]] Client &client() const { return *m_client; }

private:
    std::shared_ptr<Client> m_client;
};

} // namespace etcdscope::v2
