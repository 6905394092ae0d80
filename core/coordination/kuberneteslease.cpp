// SPDX-License-Identifier: Apache-2.0
#include "core/coordination/kuberneteslease.h"

#include "core/values/kubernetes/protobuffields.h"
#include "core/values/kubernetes/valuemarks.h"

#include <QByteArrayView>
#include <QDateTime>
#include <QJsonDocument>
#include <QJsonObject>
#include <QStringView>

namespace etcdscope {

namespace {

bool isLeaseType(QByteArrayView apiVersion, QByteArrayView kind)
{
    return apiVersion.startsWith("coordination.k8s.io/") && kind == "Lease";
}

/// The field numbers are those of runtime.Unknown, TypeMeta, Lease, LeaseSpec and MicroTime.
std::optional<KubernetesLease> fromProtobuf(QByteArrayView bytes)
{
    bool isBroken = false;
    const ProtobufFields envelope{bytes, 0, isBroken};
    const ProtobufFields type = envelope[1];
    const ProtobufFields spec = envelope[2][2];
    const auto timeOf = [](const ProtobufFields &time) {
        constexpr quint64 year10000 = 253'402'300'800;
        return time[1].number < year10000
                   ? qint64(time[1].number * 1'000 + time[2].number / 1'000'000 % 1'000)
                   : 0;
    };
    const KubernetesLease lease{spec[1].bytes.toByteArray(), qint32(spec[2].number), timeOf(spec[3]),
                                timeOf(spec[4])};
    return isLeaseType(type[1].bytes, type[2].bytes) && !isBroken ? std::optional(lease) : std::nullopt;
}

std::optional<KubernetesLease> fromJson(const QByteArray &text)
{
    const QJsonObject object = QJsonDocument::fromJson(text).object();
    if (!isLeaseType(object[u"apiVersion"].toString().toUtf8(), object[u"kind"].toString().toUtf8()))
        return std::nullopt;
    const QJsonObject spec = object[u"spec"].toObject();
    const auto timeOf = [&spec](QStringView name) {
        const QDateTime time = QDateTime::fromString(spec[name].toString(), Qt::ISODateWithMs);
        return time.isValid() ? time.toMSecsSinceEpoch() : 0;
    };
    return KubernetesLease{spec[u"holderIdentity"].toString().toUtf8(), spec[u"leaseDurationSeconds"].toInt(),
                           timeOf(u"acquireTime"), timeOf(u"renewTime")};
}

} // namespace

std::optional<KubernetesLease> decodeKubernetesLease(const QByteArray &value)
{
    return value.startsWith(kubernetesProtobufMagic)
               ? fromProtobuf(QByteArrayView(value).sliced(kubernetesProtobufMagic.size()))
               : fromJson(value);
}

} // namespace etcdscope
