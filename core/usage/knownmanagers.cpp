// SPDX-License-Identifier: Apache-2.0
#include "core/usage/knownmanagers.h"

#include "core/base/chained.h"
#include "core/base/onworker.h"
#include "core/base/steadytime.h"
#include "core/edit/keyspace.h"
#include "core/preferences/preferences.h"
#include "core/usage/usagecollector.h"

#include <utility>

namespace etcdscope {

namespace {

constexpr qint64 managerLifetime = 60'000; // milliseconds until a cached manager is read again
constexpr size_t maxKnownManagers = 256;

} // namespace

KnownManagers::KnownManagers(KeySpace &keys, bool isFile)
    : m_keys(keys)
    , m_isFile(isFile)
{
}

QByteArray KnownManagers::lastFieldManagerOf(const QByteArray &key)
{
    if (key.isEmpty())
        return {};
    if (m_known.size() >= maxKnownManagers && !m_known.contains(key))
        m_known.clear();
    Known &known = m_known[key];
    if (known.askedTime > 0 && (m_isFile || steadyNow() - known.askedTime < managerLifetime))
        return known.name;
    known.askedTime = steadyNow();
    known.call = chained<QByteArray>(
        m_keys.store().get(key, {.isAutomatic = true}), this, [this, key](const Result<ReadResult> &read) {
            if (!read)
                return answered<QByteArray>(read.error());
            return onWorker<QByteArray>(
                this, [key, value = read->entry.value_or(Entry()).value,
                       rules = m_keys.preferences().rules()] { return newestManager(key, value, rules); });
        });
    known.call.then(this, [this, &known](const Result<QByteArray> &name) {
        if (name && std::exchange(known.name, *name) != *name)
            emit lastFieldManagerChanged();
    });
    return known.name;
}

} // namespace etcdscope
