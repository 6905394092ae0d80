// SPDX-License-Identifier: Apache-2.0
// The columns of `kubectl get` for the common kinds: the kind, the heading, a function of
// kubectlcells.h, its argument, and what stands for a field that is not set.
//
// The headings and their meaning are those of Kubernetes 1.34, and are facts about its output. To add a kind,
// look at what `kubectl get` prints for it. A column whose cells would differ is left out, such as the Targets of
// a HorizontalPodAutoscaler. A Pod also has Node of `-o wide`, and Owner, which kubectl lacks.
// tests/integration/kubernetes/tst_apiserver.cpp compares the cells with those of a real API server.
//
// In the argument of `text`, {a.b} is a field, and {a|b} the first of them that is set.
// clang-format off
{"Pod", "Ready", podReady},
{"Pod", "Status", podStatus},
{"Pod", "Restarts", podRestarts},
{"Pod", "Age", age, created},
{"Pod", "Owner", owner},
{"Pod", "Node", text, "{spec.nodeName}", "<none>"},

{"Deployment", "Ready", text, "{status.readyReplicas}/{spec.replicas}", "0"},
{"Deployment", "Up-to-date", text, "{status.updatedReplicas}", "0"},
{"Deployment", "Available", text, "{status.availableReplicas}", "0"},
{"Deployment", "Age", age, created},

{"ReplicaSet", "Desired", text, "{spec.replicas}", "0"},
{"ReplicaSet", "Current", text, "{status.replicas}", "0"},
{"ReplicaSet", "Ready", text, "{status.readyReplicas}", "0"},
{"ReplicaSet", "Age", age, created},

{"StatefulSet", "Ready", text, "{status.readyReplicas}/{spec.replicas}", "0"},
{"StatefulSet", "Age", age, created},

{"DaemonSet", "Desired", text, "{status.desiredNumberScheduled}", "0"},
{"DaemonSet", "Current", text, "{status.currentNumberScheduled}", "0"},
{"DaemonSet", "Ready", text, "{status.numberReady}", "0"},
{"DaemonSet", "Up-to-date", text, "{status.updatedNumberScheduled}", "0"},
{"DaemonSet", "Available", text, "{status.numberAvailable}", "0"},
{"DaemonSet", "Node Selector", labels, "spec.template.spec.nodeSelector", "<none>"},
{"DaemonSet", "Age", age, created},

{"Job", "Status", jobStatus},
{"Job", "Completions", jobCompletions},
{"Job", "Duration", jobDuration},
{"Job", "Age", age, created},

{"CronJob", "Schedule", text, "{spec.schedule}"},
{"CronJob", "Timezone", text, "{spec.timeZone}", "<none>"},
{"CronJob", "Suspend", truth, "spec.suspend", "<unset>"},
{"CronJob", "Active", count, "status.active"},
{"CronJob", "Last Schedule", age, "status.lastScheduleTime", "<none>"},
{"CronJob", "Age", age, created},

{"Service", "Type", text, "{spec.type}"},
{"Service", "Cluster-IP", text, "{spec.clusterIP}", "<none>"},
{"Service", "External-IP", externalAddresses, "", "<none>"},
{"Service", "Port(s)", servicePorts, "", "<none>"},
{"Service", "Age", age, created},

{"Endpoints", "Endpoints", endpoints},
{"Endpoints", "Age", age, created},

{"EndpointSlice", "AddressType", text, "{addressType}"},
{"EndpointSlice", "Ports", firstThree, "ports.port", "<unset>"},
{"EndpointSlice", "Endpoints", firstThree, "endpoints.addresses", "<unset>"},
{"EndpointSlice", "Age", age, created},

{"Ingress", "Class", text, "{spec.ingressClassName}", "<none>"},
{"Ingress", "Hosts", firstThree, "spec.rules.host", "*"},
{"Ingress", "Address", balancerAddresses},
{"Ingress", "Ports", ingressPorts},
{"Ingress", "Age", age, created},

{"ConfigMap", "Data", count, "data|binaryData"},
{"ConfigMap", "Age", age, created},

{"Secret", "Type", text, "{type}"},
{"Secret", "Data", count, "data"},
{"Secret", "Age", age, created},

{"ServiceAccount", "Secrets", count, "secrets"},
{"ServiceAccount", "Age", age, created},

{"Node", "Status", nodeStatus},
{"Node", "Roles", nodeRoles, "", "<none>"},
{"Node", "Age", age, created},
{"Node", "Version", text, "{status.nodeInfo.kubeletVersion}"},

{"Namespace", "Status", text, "{status.phase}"},
{"Namespace", "Age", age, created},

{"PersistentVolume", "Capacity", text, "{spec.capacity.storage}", "0"},
{"PersistentVolume", "Access Modes", accessModes, "spec.accessModes"},
{"PersistentVolume", "Reclaim Policy", text, "{spec.persistentVolumeReclaimPolicy}"},
{"PersistentVolume", "Status", volumeStatus, "", "Pending"},
{"PersistentVolume", "Claim", reference, "{spec.claimRef.namespace}/{spec.claimRef.name}"},
{"PersistentVolume", "StorageClass", text, storageClass},
{"PersistentVolume", "VolumeAttributesClass", text, "{spec.volumeAttributesClassName}", "<unset>"},
{"PersistentVolume", "Reason", text, "{status.reason}"},
{"PersistentVolume", "Age", age, created},

{"PersistentVolumeClaim", "Status", volumeStatus, "", "Pending"},
{"PersistentVolumeClaim", "Volume", text, "{spec.volumeName}"},
{"PersistentVolumeClaim", "Capacity", claimCapacity},
{"PersistentVolumeClaim", "Access Modes", accessModes, "status.accessModes"},
{"PersistentVolumeClaim", "StorageClass", text, storageClass},
{"PersistentVolumeClaim", "VolumeAttributesClass", text, "{spec.volumeAttributesClassName}", "<unset>"},
{"PersistentVolumeClaim", "Age", age, created},

{"StorageClass", "Provisioner", text, "{provisioner}"},
{"StorageClass", "ReclaimPolicy", text, "{reclaimPolicy}", "Delete"},
{"StorageClass", "VolumeBindingMode", text, "{volumeBindingMode}", "Immediate"},
{"StorageClass", "AllowVolumeExpansion", text, "{allowVolumeExpansion}", "false"},
{"StorageClass", "Age", age, created},

{"Event", "Last Seen", age, "series.lastObservedTime|lastTimestamp|firstTimestamp|eventTime", "<unknown>"},
{"Event", "Type", text, "{type}"},
{"Event", "Reason", text, "{reason}"},
{"Event", "Object", eventObject},
{"Event", "Message", text, "{message}"},

{"Lease", "Holder", text, "{spec.holderIdentity}"},
{"Lease", "Age", age, created},

{"HorizontalPodAutoscaler", "Reference", text, "{spec.scaleTargetRef.kind}/{spec.scaleTargetRef.name}"},
{"HorizontalPodAutoscaler", "MinPods", text, "{spec.minReplicas}", "<unset>"},
{"HorizontalPodAutoscaler", "MaxPods", text, "{spec.maxReplicas}", "0"},
{"HorizontalPodAutoscaler", "Replicas", text, "{status.currentReplicas}", "0"},
{"HorizontalPodAutoscaler", "Age", age, created},

{"RoleBinding", "Role", text, "{roleRef.kind}/{roleRef.name}"},
{"RoleBinding", "Age", age, created},

{"ClusterRoleBinding", "Role", text, "{roleRef.kind}/{roleRef.name}"},
{"ClusterRoleBinding", "Age", age, created},

{"CustomResourceDefinition", "Created At", text, "{metadata.creationTimestamp}"},
// clang-format on
