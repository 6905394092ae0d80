# SPDX-License-Identifier: Apache-2.0
# Objects that do not come back as they ran if their stored form is simply applied again.
apiVersion: v1
kind: List
items:
- {apiVersion: v1, kind: Namespace, metadata: {name: billing}}
- {apiVersion: v1, kind: ServiceAccount, metadata: {name: till, namespace: billing}, automountServiceAccountToken: false}
- {apiVersion: example.org/v1, kind: Payout, metadata: {name: may, namespace: billing}, status: paid}
- {apiVersion: v1, kind: Service, metadata: {name: door, namespace: billing}, spec: {type: NodePort, ports: [{port: 80}]}}
- apiVersion: v1
  kind: ConfigMap
  metadata: {name: chart, namespace: billing, annotations: {meta.helm.sh/release-name: billing}}
  data: {release: first}
- apiVersion: v1
  kind: Pod
  metadata: {name: keys, namespace: billing, labels: {app: keys, tenant: a}}
  spec:
    serviceAccountName: till
    containers: &containers [{name: main, image: "db:15"}]
    affinity:
      podAntiAffinity:
        requiredDuringSchedulingIgnoredDuringExecution:
        - {topologyKey: zone, labelSelector: {}, matchLabelKeys: [app], mismatchLabelKeys: [tenant]}
    topologySpreadConstraints:
    - {topologyKey: zone, maxSkew: 1, whenUnsatisfiable: DoNotSchedule, labelSelector: {}, matchLabelKeys: [app]}
- apiVersion: apps/v1
  kind: StatefulSet
  metadata: {name: db, namespace: billing}
  spec:
    updateStrategy: {rollingUpdate: {partition: 1}}
    selector: {matchLabels: {app: db}}
    template: {metadata: {labels: {app: db}}, spec: {serviceAccountName: till, containers: *containers}}
- apiVersion: apps/v1
  kind: Deployment
  metadata: {name: web, namespace: billing}
  spec:
    selector: {matchLabels: {app: web}}
    template: {metadata: {labels: {app: web}}, spec: {serviceAccountName: till, containers: *containers}}
