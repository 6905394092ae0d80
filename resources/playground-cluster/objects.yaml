# The invented Kubernetes cluster of the playground. app/tour/samplecluster.cpp stores these objects as an API
# server would, and adds uids, creation times and managedFields. It takes these members out of the metadata:
#
#   manager     who wrote the object; kubectl-create if there is none
#   owner       the controller, which must stand earlier in this file: KIND/NAME
#   encrypted   PROVIDER/KEY of encryption-config.yaml
#
# The namespace staging is deleted after it was written. An object that occurs twice gets two versions.

- {apiVersion: v1, kind: Namespace, metadata: {name: default, manager: kube-apiserver},
   spec: {finalizers: [kubernetes]}, status: {phase: Active}}
- {apiVersion: v1, kind: Namespace, metadata: {name: kube-system, manager: kube-apiserver},
   spec: {finalizers: [kubernetes]}, status: {phase: Active}}
- apiVersion: v1
  kind: Node
  metadata: {name: kettle-1, manager: kubelet, labels: {kubernetes.io/hostname: kettle-1}}
  spec: {podCIDR: 10.244.0.0/24}
  status:
    capacity: {cpu: "4", memory: 16Gi, pods: "110"}
    conditions: [{type: Ready, status: "True", reason: KubeletReady}]
    addresses: [{type: InternalIP, address: 192.0.2.11}]
    nodeInfo: {kubeletVersion: v1.34.3, operatingSystem: linux, architecture: amd64}
- apiVersion: apiextensions.k8s.io/v1
  kind: CustomResourceDefinition
  metadata: {name: teas.shop.example}
  spec:
    group: shop.example
    scope: Namespaced
    names: {kind: Tea, listKind: TeaList, plural: teas, singular: tea}
    versions:
      - name: v1
        served: true
        storage: true
        schema:
          openAPIV3Schema:
            type: object
            properties: {spec: {type: object, properties: {degrees: {type: integer}, minutes: {type: integer}}}}

# --- shop ---

- {apiVersion: v1, kind: Namespace, metadata: {name: shop}, spec: {finalizers: [kubernetes]}, status: {phase: Active}}
- {apiVersion: v1, kind: ServiceAccount, metadata: {name: default, namespace: shop, manager: kube-controller-manager}}
- apiVersion: v1
  kind: ConfigMap
  metadata: {name: storefront, namespace: shop, labels: {app: storefront, fox: awake}}
  data: {LOG_LEVEL: info, storefront.properties: "kettle.degrees=92\nfox.raincoat=auto\n"}
- {apiVersion: v1, kind: Secret, metadata: {name: database, namespace: shop}, type: Opaque,
   data: {password: b25seS1hLXNhbXBsZQ==, username: c2hvcA==}}
- {apiVersion: v1, kind: Secret, metadata: {name: payment-token, namespace: shop, encrypted: aescbc/key1}, type: Opaque,
   data: {token: aW52ZW50ZWQtdG9rZW4=}}
- {apiVersion: v1, kind: Secret, metadata: {name: smtp, namespace: shop, encrypted: aesgcm/key2}, type: Opaque,
   data: {password: cGFwZXItcGxhbmU=}}
- apiVersion: v1
  kind: PersistentVolumeClaim
  metadata: {name: orders, namespace: shop}
  spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 10Gi}}, storageClassName: standard}
  status: {phase: Pending}
- apiVersion: v1
  kind: Service
  metadata: {name: storefront, namespace: shop}
  spec:
    type: ClusterIP
    clusterIP: 10.96.0.21
    clusterIPs: [10.96.0.21]
    selector: {app: storefront}
    ports: [{name: http, port: 80, targetPort: 8080, protocol: TCP}]
- apiVersion: apps/v1
  kind: Deployment
  metadata: {name: storefront, namespace: shop, generation: 1, labels: {app: storefront}}
  spec:
    replicas: 2
    selector: {matchLabels: {app: storefront}}
    template:
      metadata: {labels: {app: storefront}}
      spec: {containers: [{name: storefront, image: "registry.shop.example/storefront:4.2"}]}
  status: {replicas: 2, readyReplicas: 1, updatedReplicas: 2, availableReplicas: 1}
- apiVersion: apps/v1
  kind: ReplicaSet
  metadata: {name: storefront-7c9d6b, namespace: shop, manager: kube-controller-manager, owner: Deployment/storefront,
             labels: {app: storefront}}
  spec:
    replicas: 2
    selector: {matchLabels: {app: storefront}}
    template:
      metadata: {labels: {app: storefront}}
      spec: {containers: [{name: storefront, image: "registry.shop.example/storefront:4.2"}]}
  status: {replicas: 2, readyReplicas: 1}
- apiVersion: v1
  kind: Pod
  metadata: {name: storefront-7c9d6b-f4x2k, namespace: shop, manager: kube-controller-manager,
             owner: ReplicaSet/storefront-7c9d6b, labels: {app: storefront}}
  spec: {nodeName: kettle-1, containers: [{name: storefront, image: "registry.shop.example/storefront:4.2"}]}
  status:
    phase: Running
    podIP: 10.244.0.12
    containerStatuses:
      - {name: storefront, ready: true, restartCount: 0, state: {running: {startedAt: "2024-02-29T09:01:00Z"}}}
- apiVersion: v1
  kind: Pod
  metadata: {name: storefront-7c9d6b-t8q5m, namespace: shop, manager: kube-controller-manager,
             owner: ReplicaSet/storefront-7c9d6b, labels: {app: storefront}}
  spec: {nodeName: kettle-1, containers: [{name: storefront, image: "registry.shop.example/storefront:4.2"}]}
  status:
    phase: Running
    podIP: 10.244.0.13
    containerStatuses:
      - {name: storefront, ready: false, restartCount: 7, state: {waiting: {reason: CrashLoopBackOff}}}
- {apiVersion: shop.example/v1, kind: Tea, metadata: {name: sencha, namespace: shop}, spec: {degrees: 70, minutes: 2}}

# --- what Check Objects finds ---

# The limit is stored as 2GB, which is no quantity.
- apiVersion: v1
  kind: Pod
  metadata: {name: sales-report, namespace: default}
  spec: {containers: [{name: report, image: "registry.shop.example/report:1.0", resources: {limits: {memory: 2Gi}}}]}
  status: {phase: Pending}
- {apiVersion: v1, kind: Namespace, metadata: {name: winter-sale, deletionTimestamp: "2024-03-01T08:00:00Z"},
   spec: {finalizers: [kubernetes]}, status: {phase: Terminating}}
- apiVersion: shop.example/v1
  kind: Tea
  metadata: {name: spiced-chai, namespace: winter-sale, deletionTimestamp: "2024-03-01T08:00:05Z",
             finalizers: [shop.example/return-tins]}
  spec: {degrees: 100, minutes: 8}

# --- staging ---

- {apiVersion: v1, kind: Namespace, metadata: {name: staging}, spec: {finalizers: [kubernetes]}, status: {phase: Active}}
- {apiVersion: v1, kind: ServiceAccount, metadata: {name: default, namespace: staging, manager: kube-controller-manager}}
- {apiVersion: v1, kind: ConfigMap, metadata: {name: checkout, namespace: staging}, data: {GIFT_WRAP: "true"}}
- {apiVersion: v1, kind: Secret, metadata: {name: db-login, namespace: staging, encrypted: aesgcm/key2}, type: Opaque,
   data: {password: c3RlZXAtdGhyZWUtbWludXRlcw==, username: Y2hlY2tvdXQ=}}
- {apiVersion: v1, kind: Secret, metadata: {name: smtp, namespace: staging}, type: Opaque,
   data: {password: Y2Fycmllci1waWdlb24=}}
- apiVersion: v1
  kind: PersistentVolumeClaim
  metadata: {name: baskets, namespace: staging}
  spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}, storageClassName: standard}
  status: {phase: Pending}
- apiVersion: v1
  kind: Service
  metadata: {name: checkout, namespace: staging}
  spec:
    type: ClusterIP
    clusterIP: 10.96.0.34
    clusterIPs: [10.96.0.34]
    selector: {app: checkout}
    ports: [{name: http, port: 80, targetPort: 8080, protocol: TCP}]
- apiVersion: apps/v1
  kind: Deployment
  metadata: {name: checkout, namespace: staging, generation: 1, labels: {app: checkout}}
  spec:
    replicas: 1
    selector: {matchLabels: {app: checkout}}
    template:
      metadata: {labels: {app: checkout}}
      spec: {containers: [{name: checkout, image: "registry.shop.example/checkout:5.0-rc1"}]}
  status: {replicas: 1, readyReplicas: 1, updatedReplicas: 1, availableReplicas: 1}
- apiVersion: apps/v1
  kind: ReplicaSet
  metadata: {name: checkout-5f8b4d, namespace: staging, manager: kube-controller-manager, owner: Deployment/checkout,
             labels: {app: checkout}}
  spec:
    replicas: 1
    selector: {matchLabels: {app: checkout}}
    template:
      metadata: {labels: {app: checkout}}
      spec: {containers: [{name: checkout, image: "registry.shop.example/checkout:5.0-rc1"}]}
  status: {replicas: 1, readyReplicas: 1}
- apiVersion: v1
  kind: Pod
  metadata: {name: checkout-5f8b4d-w7n3p, namespace: staging, manager: kube-controller-manager,
             owner: ReplicaSet/checkout-5f8b4d, labels: {app: checkout}}
  spec: {nodeName: kettle-1, containers: [{name: checkout, image: "registry.shop.example/checkout:5.0-rc1"}]}
  status: {phase: Running, podIP: 10.244.0.20}
- apiVersion: v1
  kind: Event
  metadata: {name: checkout.17b84a2c, namespace: staging, manager: kube-controller-manager}
  involvedObject: {apiVersion: apps/v1, kind: Deployment, namespace: staging, name: checkout}
  type: Normal
  reason: ScalingReplicaSet
  message: checkout-5f8b4d now has one replica
  count: 1
- {apiVersion: shop.example/v1, kind: Tea, metadata: {name: iced-oolong, namespace: staging}, spec: {degrees: 4, minutes: 480}}
- {apiVersion: v1, kind: Namespace, metadata: {name: staging, deletionTimestamp: "2024-03-04T16:20:00Z"},
   spec: {finalizers: [kubernetes]}, status: {phase: Terminating}}
