// SPDX-License-Identifier: Apache-2.0
#include "core/kubernetes/servedversion.h"

#include "core/kubernetes/objectmembers.h"

#include <algorithm>
#include <cstddef>
#include <optional>
#include <string>
#include <string_view>
#include <utility>

namespace etcdscope {

namespace {

void moveMember(Datum &from, std::string_view name, Datum &to, std::string_view newName)
{
    if (std::optional<Datum> value = takeMember(from, name))
        setMember(to, newName, std::move(*value));
}

/// Marks every object in `schema` to keep unknown fields. A v1 CRD has no global switch for that, and nested
/// properties do not inherit the mark.
void preserveUnknownFields(Datum &schema, bool isRoot)
{
    if (isRoot || memberAt(schema, {"type"}).text == "object")
        setMember(schema, "x-kubernetes-preserve-unknown-fields", Datum::ofBoolean(true));
    for (const char *const name : {"items", "additionalProperties"}) {
        if (Datum *const inner = writableMember(schema, name))
            preserveUnknownFields(*inner, false);
    }
    Datum *const properties = writableMember(schema, "properties");
    for (size_t i = 0; properties != nullptr && i + 1 < properties->items.size(); i += 2) {
        if (!isRoot || properties->items[i].text != "metadata")
            preserveUnknownFields(properties->items[i + 1], false);
    }
}

void convertDefinedVersion(Datum &version, bool preserves)
{
    if (Datum *const columns = writableMember(version, "additionalPrinterColumns")) {
        for (Datum &column : columns->items)
            moveMember(column, "JSONPath", column, "jsonPath");
    }
    Datum schema = memberAt(version, {"schema", "openAPIV3Schema"});
    if (preserves || schema.kind == Datum::Kind::Null)
        preserveUnknownFields(schema, true);
    if (schema.find("type") == nullptr)
        setMember(schema, "type", Datum::ofText("object"));
    Datum validation;
    setMember(validation, "openAPIV3Schema", std::move(schema));
    setMember(version, "schema", std::move(validation));
}

/// Converts a CRD from v1beta1 to v1. Settings that v1beta1 has once in `spec` move into each version.
void convertDefinition(Datum &definition)
{
    Datum *const spec = writableMember(definition, "spec");
    if (spec == nullptr)
        return;
    Datum versions = takeMember(*spec, "versions").value_or(Datum());
    std::optional<Datum> onlyName = takeMember(*spec, "version");
    if (versions.items.empty() && onlyName) {
        Datum only;
        setMember(only, "name", std::move(*onlyName));
        setMember(only, "served", Datum::ofBoolean(true));
        setMember(only, "storage", Datum::ofBoolean(true));
        versions = {.kind = Datum::Kind::List, .items = {std::move(only)}};
    }
    for (const std::string_view name :
         {"validation", "subresources", "additionalPrinterColumns", "selectableFields"}) {
        if (const std::optional<Datum> common = takeMember(*spec, name)) {
            for (Datum &version : versions.items)
                setMember(version, name == "validation" ? "schema" : name, *common);
        }
    }
    const bool preserves = takeMember(*spec, "preserveUnknownFields").value_or(Datum()).text != "false";
    for (Datum &version : versions.items)
        convertDefinedVersion(version, preserves);
    setMember(*spec, "versions", std::move(versions));

    if (Datum *const conversion = writableMember(*spec, "conversion")) {
        Datum webhook;
        moveMember(*conversion, "webhookClientConfig", webhook, "clientConfig");
        moveMember(*conversion, "conversionReviewVersions", webhook, "conversionReviewVersions");
        if (memberAt(*conversion, {"strategy"}).text == "Webhook")
            setMember(*conversion, "webhook", std::move(webhook));
    }
}

/// A stored API version that can be converted to v1 of the same group.
struct UnservedVersion
{
    std::string_view apiVersion;
    std::string_view kind;
    void (*convert)(Datum &object) = nullptr; ///< null = v1 has the same fields, with the same meaning
};

/// These are converted to v1. The release that makes a kind stable still stores it as beta, for downgrades.
constexpr UnservedVersion unservedVersions[] = {
    {"apiextensions.k8s.io/v1beta1", "CustomResourceDefinition", convertDefinition},
    {"apiregistration.k8s.io/v1beta1", "APIService"},
    {"admissionregistration.k8s.io/v1beta1", "ValidatingAdmissionPolicy"},
    {"admissionregistration.k8s.io/v1beta1", "ValidatingAdmissionPolicyBinding"},
    {"batch/v1beta1", "CronJob"},
    {"networking.k8s.io/v1beta1", "IPAddress"},
    {"networking.k8s.io/v1beta1", "ServiceCIDR"},
    {"resource.k8s.io/v1beta2", "DeviceClass"},
    {"resource.k8s.io/v1beta2", "ResourceClaim"},
    {"resource.k8s.io/v1beta2", "ResourceClaimTemplate"},
    {"resource.k8s.io/v1beta2", "ResourceSlice"},
    {"storage.k8s.io/v1beta1", "CSIStorageCapacity"},
    {"storage.k8s.io/v1beta1", "VolumeAttributesClass"},
};

void setVersion(Datum &object, const std::string &version)
{
    const std::string &stored = memberAt(object, {"apiVersion"}).text;
    setMember(object, "apiVersion", {Datum::Kind::Text, stored.substr(0, stored.find('/') + 1) + version});
}

} // namespace

void convertToServedVersion(Datum &object)
{
    for (const UnservedVersion &unserved : unservedVersions) {
        if (memberAt(object, {"apiVersion"}).text != unserved.apiVersion ||
            memberAt(object, {"kind"}).text != unserved.kind)
            continue;
        if (unserved.convert != nullptr)
            unserved.convert(object);
        setVersion(object, "v1");
    }
}

void convertToServedVersion(Datum &resource, const Datum &definition)
{
    if (memberAt(definition, {"spec", "conversion", "strategy"}).text == "Webhook")
        return;
    const std::string &stored = memberAt(resource, {"apiVersion"}).text;
    std::string served;
    for (const Datum &version : memberAt(definition, {"spec", "versions"}).items) {
        const std::string &name = memberAt(version, {"name"}).text;
        if (memberAt(version, {"served"}).text != "true")
            continue;
        if (stored.ends_with('/' + name))
            return;
        if (served.empty() || memberAt(version, {"storage"}).text == "true")
            served = name;
    }
    if (!served.empty())
        setVersion(resource, served);
}

bool hasStatusSubresource(const Datum &resource, const Datum &definition)
{
    return std::ranges::any_of(memberAt(definition, {"spec", "versions"}).items, [&](const Datum &version) {
        return memberAt(resource, {"apiVersion"}).text.ends_with('/' + memberAt(version, {"name"}).text) &&
               memberAt(version, {"subresources", "status"}).kind == Datum::Kind::Map;
    });
}

} // namespace etcdscope
