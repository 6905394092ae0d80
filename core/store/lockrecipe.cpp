// SPDX-License-Identifier: Apache-2.0
#include "core/store/lockrecipe.h"

#include "core/values/kubernetes/knownkeys.h"

#include <QUuid>

#include <algorithm>
#include <array>
#include <charconv>

namespace etcdscope {

namespace {

QByteArrayView lastPart(QByteArrayView key)
{
    qsizetype begin = key.size();
    while (begin > 0 && key[begin - 1] != '/')
        --begin;
    return key.sliced(begin);
}

/// This runs for every leased key of a load, so it allocates nothing.
bool endsWithLease(QByteArrayView key, qint64 lease)
{
    std::array<char, 20> text{'/'};
    const char *const end = std::to_chars(text.data() + 1, text.data() + text.size(), lease, 16).ptr;
    return key.endsWith(QByteArrayView(text.data(), end - text.data()));
}

} // namespace

QByteArrayView usualPrefix(LockRecipe recipe)
{
    switch (recipe) {
    case LockRecipe::Etcd:
    case LockRecipe::LeaderKey:
    case LockRecipe::TtlLeaderKey:
        break;
    case LockRecipe::SingleKey:
        return "/locks/";
    case LockRecipe::Kubernetes:
        return defaultLeaseObjectFolder;
    case LockRecipe::InOrderLock:
        return "/_locks/";
    case LockRecipe::InOrderElection:
        return "/_elections/";
    }
    return {};
}

QByteArray etcdLockKey(const QByteArray &name, qint64 lease)
{
    return name + '/' + QByteArray::number(lease, 16);
}

bool hasShapeOf(LockRecipe recipe, QByteArrayView key, qint64 lease)
{
    switch (recipe) {
    case LockRecipe::Etcd:
        return lease != 0 && endsWithLease(key, lease);
    case LockRecipe::SingleKey:
        return lease != 0 && key.startsWith(usualPrefix(recipe)) && !endsWithLease(key, lease);
    case LockRecipe::Kubernetes:
        return mayBeLeaseObject(key);
    case LockRecipe::LeaderKey:
        return lease != 0 && hasLeaderKeyName(key);
    case LockRecipe::TtlLeaderKey:
        return hasLeaderKeyName(key);
    case LockRecipe::InOrderLock:
    case LockRecipe::InOrderElection:
        break;
    }
    const QByteArrayView name = lastPart(key);
    return !name.isEmpty() && std::ranges::all_of(name, [](char c) { return c >= '0' && c <= '9'; });
}

bool hasLeaderKeyName(QByteArrayView key)
{
    constexpr QByteArrayView end("/leader");
    return key.size() > end.size() && key.endsWith(end);
}

bool isLeaderName(QByteArrayView value)
{
    return !value.isEmpty() && value.front() != '{' && value.front() != '[' &&
           std::ranges::none_of(value, [](char c) { return uchar(c) < ' '; });
}

bool isUuid(QByteArrayView value)
{
    if (value.size() == 16)
        return QUuid::fromRfc4122(value).variant() == QUuid::DCE;
    return value.size() == 36 && !QUuid::fromString(QLatin1String(value.data(), value.size())).isNull();
}

std::optional<LockRecipe> recipeOf(QByteArrayView key, qint64 lease, QByteArrayView value)
{
    if (hasShapeOf(LockRecipe::Etcd, key, lease))
        return LockRecipe::Etcd;
    if (hasShapeOf(LockRecipe::SingleKey, key, lease) && isUuid(value))
        return LockRecipe::SingleKey;
    if (isLeaseObject(key, value))
        return LockRecipe::Kubernetes;
    return std::nullopt;
}

std::optional<LockRecipe> likelyRecipeOf(QByteArrayView key, qint64 lease, QByteArrayView value)
{
    const std::optional<LockRecipe> recipe = recipeOf(key, lease, value);
    return !recipe && hasShapeOf(LockRecipe::LeaderKey, key, lease) && isLeaderName(value)
               ? LockRecipe::LeaderKey
               : recipe;
}

} // namespace etcdscope
